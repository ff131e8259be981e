//! The output of `del`.

use std::io::{self, Write};

use etcd_client::proto::PbDeleteResponse;
use etcdtool_client::base::counted;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::entry::{LargeBinary, write_key_value, write_previous};
use crate::output::etcdctl::{self, fields};
use crate::output::key_value::{self, OwnedKeyValue, Values};
use crate::output::{Header, Output, Table, Text, Tone, literal, table};
use crate::settings::options::WriteOut;

/// The output of `del`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DelOutput {
    /// Response header.
    pub header: Header,
    /// Number of deleted keys.
    pub deleted: i64,
    /// The deleted keys and their values, with `--prev-kv`.
    prev_kvs: Vec<OwnedKeyValue>,
    /// The command that restores the deleted keys, with `--batched`, `--match` or `--grep`; null
    /// otherwise, and if no key was deleted.
    pub(super) undo_command: Option<String>,
}

impl From<PbDeleteResponse> for DelOutput {
    fn from(response: PbDeleteResponse) -> Self {
        Self {
            header: response.header.into(),
            deleted: response.deleted,
            prev_kvs: response.prev_kvs.into_iter().map(OwnedKeyValue).collect(),
            undo_command: None,
        }
    }
}

impl DelOutput {
    fn response(&self) -> PbDeleteResponse {
        PbDeleteResponse {
            header: Some(self.header.into()),
            deleted: self.deleted,
            prev_kvs: self.prev_kvs.iter().map(|kv| kv.0.clone()).collect(),
        }
    }
}

impl Output for DelOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        write_text(&self.response(), out)
    }

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        write_count(self.deleted, out)?;
        for OwnedKeyValue(kv) in &self.prev_kvs {
            out.in_tone(Tone::Heading, |out| write!(out, "{}", literal::key(&kv.key)))?;
            writeln!(out)?;
            write_previous(out, kv.into(), LargeBinary::Whole)?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        if self.prev_kvs.is_empty() {
            table!("DELETED" => self.deleted)
        } else {
            key_value::table(self.prev_kvs.iter().map(|kv| &kv.0), Values::Previous, None)
        }
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => write_fields(&self.response(), out),
            _ => etcdctl::response(format, out, &self.response()),
        }
    }
}

fn write_count(deleted: i64, out: &mut Text<'_>) -> io::Result<()> {
    if out.audience().is_person() {
        writeln!(out, "deleted {}", counted(deleted, "key", "keys"))
    } else {
        writeln!(out, "{deleted}")
    }
}

pub(crate) fn write_text(response: &PbDeleteResponse, out: &mut Text<'_>) -> io::Result<()> {
    write_count(response.deleted, out)?;
    response.prev_kvs.iter().try_for_each(|kv| write_key_value(out, kv, false))
}

pub(crate) fn write_fields(response: &PbDeleteResponse, out: &mut Text<'_>) -> io::Result<()> {
    fields::header(out, response.header)?;
    fields::bare(out, "Deleted", response.deleted)?;
    response.prev_kvs.iter().try_for_each(|kv| fields::key_value(out, "Prev", kv))
}
