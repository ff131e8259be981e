//! The output of `get`: as a whole, or key by key.

use std::io::{self, Write};

use etcd_client::proto::{PbRangeResponse, PbResponseHeader};
use etcdtool_client::kv::Pair;
use prost::Message;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::entry::write_key_value;
use crate::output::etcdctl::{self, fields, json};
use crate::output::key_value::{self, KeyValue, LeaseTimes, OwnedKeyValue, Values};
use crate::output::{Header, Lines, List, ListPart, Output, Table, Text, table};
use crate::settings::options::WriteOut;

/// The output of `get`.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub struct GetOutput {
    /// Response header.
    pub header: Header,
    /// The keys.
    // Long lists leave this empty, and write the keys as they arrive.
    pub kvs: Vec<OwnedKeyValue>,
    /// Number of keys in the range, regardless of `--limit`.
    pub count: i64,
    /// Whether `--limit` left out keys.
    pub more: bool,
    #[serde(skip)]
    pub style: GetStyle,
    /// When the keys expire, for a table on a terminal.
    #[serde(skip)]
    pub lease_times: Option<LeaseTimes>,
}

/// What `get` shows of the keys.
#[derive(Clone, Copy, Debug, Default)]
pub struct GetStyle {
    pub keys_only: bool,
    /// `--print-value-only`.
    pub value_only: bool,
    pub count_only: bool,
}

impl From<PbRangeResponse> for GetOutput {
    fn from(response: PbRangeResponse) -> Self {
        Self {
            header: response.header.into(),
            kvs: response.kvs.into_iter().map(OwnedKeyValue).collect(),
            count: response.count,
            more: response.more,
            style: GetStyle::default(),
            lease_times: None,
        }
    }
}

impl GetOutput {
    fn response(&self) -> PbRangeResponse {
        PbRangeResponse {
            header: Some(self.header.into()),
            kvs: self.kvs.iter().map(|kv| kv.0.clone()).collect(),
            count: self.count,
            more: self.more,
        }
    }
}

impl Output for GetOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.style.count_only {
            return writeln!(out, "{}", self.count);
        }
        write_text(&self.response(), out)
    }

    fn table(&self) -> Table {
        if self.style.count_only {
            table!("COUNT" => self.count)
        } else {
            key_value::table(self.kvs.iter().map(|kv| &kv.0), Values::Cut, None)
        }
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        if self.style.count_only { out.line(self) } else { out.all(&self.kvs) }
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => write_text(&self.response(), out),
            WriteOut::Fields => write_fields(&self.response(), out),
            _ => etcdctl::response(format, out, &self.response()),
        }
    }
}

pub(crate) fn write_text(response: &PbRangeResponse, out: &mut Text<'_>) -> io::Result<()> {
    response.kvs.iter().try_for_each(|kv| write_key_value(out, kv, false))
}

pub(crate) fn write_fields(response: &PbRangeResponse, out: &mut Text<'_>) -> io::Result<()> {
    fields::header(out, response.header)?;
    response.kvs.iter().try_for_each(|kv| fields::key_value(out, "", kv))?;
    fields::bare(out, "More", response.more)?;
    fields::bare(out, "Count", response.count)
}

impl List for GetOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;
    const ITEMS: &'static str = "kvs";
    type Item<'i> = Pair<'i>;

    fn view(&self, item: Self::Item<'_>) -> impl Serialize {
        KeyValue::new(item, !self.style.keys_only)
    }

    fn plain(&self, item: Pair<'_>, out: &mut Text<'_>) -> io::Result<()> {
        if self.style.keys_only {
            out.key(item.key)?;
            return out.write_all(b"\n");
        }
        write_key_value(out, item, self.style.value_only)
    }

    fn table<'i>(&self, items: impl IntoIterator<Item = Pair<'i>>) -> Table {
        let values = if self.style.keys_only { Values::Absent } else { Values::Cut };
        key_value::table(items, values, self.lease_times.as_ref())
    }

    /// Writes the parts of a `RangeResponse`.
    fn write_out(
        &self,
        format: WriteOut,
        part: ListPart<Pair<'_>>,
        out: &mut Text<'_>,
    ) -> io::Result<()> {
        let header = Some(PbResponseHeader::from(self.header));
        match (format, part) {
            (WriteOut::Simple | WriteOut::Table, ListPart::Item { item, .. }) => {
                write_key_value(out, item, self.style.value_only)
            }
            (WriteOut::Simple | WriteOut::Table, _) => Ok(()),

            (WriteOut::Fields, ListPart::Begin) => fields::header(out, header),
            (WriteOut::Fields, ListPart::Item { item, .. }) => fields::key_value(out, "", item),
            (WriteOut::Fields, ListPart::End { .. }) => {
                fields::bare(out, "More", self.more)?;
                fields::bare(out, "Count", self.count)
            }

            (WriteOut::Json, ListPart::Begin) => {
                out.write_all(b"{\"header\":")?;
                json::part(out, &header, false)
            }
            (WriteOut::Json, ListPart::Item { item, is_first }) => {
                let before: &[u8] = if is_first { b",\"kvs\":[" } else { b"," };
                out.write_all(before)?;
                json::part(out, &item, false)
            }
            (WriteOut::Json, ListPart::End { is_empty }) => {
                out.write_all(if is_empty { b"" } else { b"]" })?;
                if self.more {
                    out.write_all(b",\"more\":true")?;
                }
                if self.count != 0 {
                    write!(out, ",\"count\":{}", self.count)?;
                }
                out.write_all(b"}\n")
            }

            // Concatenated protobuf encodings form one message, so the response can be written part
            // by part.
            (WriteOut::Protobuf, ListPart::Begin) => {
                let range = PbRangeResponse { header, ..PbRangeResponse::default() };
                out.write_all(&range.encode_to_vec())
            }
            (WriteOut::Protobuf, ListPart::Item { item, .. }) => out.write_all(item.wire),
            (WriteOut::Protobuf, ListPart::End { .. }) => {
                let range = PbRangeResponse {
                    more: self.more,
                    count: self.count,
                    ..PbRangeResponse::default()
                };
                out.write_all(&range.encode_to_vec())
            }
        }
    }
}
