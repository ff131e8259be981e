//! The output of `put`.

use std::io::{self, Write};

use etcd_client::proto::{PbKeyValue, PbPutResponse, PbResponseHeader};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::entry::{LargeBinary, write_key_value};
use crate::output::etcdctl::{self, fields};
use crate::output::key_value::{self, OwnedKeyValue, Values};
use crate::output::{Cell, Header, Output, Table, Text, entry, table};
use crate::settings::options::WriteOut;

/// The output of `put`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct PutOutput {
    /// Response header.
    pub header: Header,
    /// Whether the key was written; false if a condition was not met, or if the filter of `edit`
    /// has not changed the value.
    pub written: bool,
    /// ID of the key's lease, in hex; null without a lease, with `--ignore-lease`, and if nothing
    /// was written.
    lease: Option<String>,
    /// The previous key and value, with `--prev-kv`; null if the key did not exist.
    prev_kv: Option<OwnedKeyValue>,
    /// The current key and value, with `--prev-kv`, if a condition was not met.
    pub present: Option<OwnedKeyValue>,
    /// Whether the lease was granted for this key, so that the user does not know its ID yet.
    #[serde(skip)]
    pub(super) has_new_lease: bool,
}

impl From<PbPutResponse> for PutOutput {
    fn from(response: PbPutResponse) -> Self {
        Self {
            header: response.header.into(),
            written: true,
            lease: None,
            prev_kv: response.prev_kv.map(OwnedKeyValue),
            present: None,
            has_new_lease: false,
        }
    }
}

impl PutOutput {
    /// The output for a write whose condition was not met. `present` is the current key and value.
    pub fn refused(header: Option<PbResponseHeader>, present: Option<PbKeyValue>) -> Self {
        Self {
            header: header.into(),
            written: false,
            lease: None,
            prev_kv: None,
            present: present.map(OwnedKeyValue),
            has_new_lease: false,
        }
    }

    /// Adds the lease of a written key; 0 is none.
    #[must_use]
    pub(crate) fn with_lease(self, lease: i64) -> Self {
        let lease = if self.written { key_value::lease_id(lease) } else { None };
        Self { lease, ..self }
    }

    fn response(&self) -> PbPutResponse {
        PbPutResponse {
            header: Some(self.header.into()),
            prev_kv: self.prev_kv.as_ref().map(|kv| kv.0.clone()),
        }
    }
}

impl Output for PutOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        match &self.present {
            Some(present) => write_key_value(out, &present.0, false),
            None if self.written => write_text(&self.response(), out),
            None => Ok(()),
        }
    }

    /// Shows a new lease, and labels the previous value, which would otherwise look like the new
    /// one.
    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        if !self.written {
            return self.plain(out);
        }
        match &self.lease {
            Some(lease) if self.has_new_lease => writeln!(out, "OK (lease {lease})")?,
            _ => writeln!(out, "OK")?,
        }
        match &self.prev_kv {
            Some(previous) => entry::write_previous(out, (&previous.0).into(), LargeBinary::Whole),
            None => Ok(()),
        }
    }

    fn table(&self) -> Table {
        match (&self.present, &self.prev_kv) {
            (Some(kv), _) => key_value::table([&kv.0], Values::Whole, None),
            (None, Some(kv)) => key_value::table([&kv.0], Values::Previous, None),
            (None, None) => table!("WRITTEN" => Cell::flag(self.written)),
        }
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => write_text(&self.response(), out),
            WriteOut::Fields => write_fields(&self.response(), out),
            _ => etcdctl::response(format, out, &self.response()),
        }
    }
}

pub(crate) fn write_text(response: &PbPutResponse, out: &mut Text<'_>) -> io::Result<()> {
    out.write_all(b"OK\n")?;
    response.prev_kv.iter().try_for_each(|kv| write_key_value(out, kv, false))
}

pub(crate) fn write_fields(response: &PbPutResponse, out: &mut Text<'_>) -> io::Result<()> {
    fields::header(out, response.header)?;
    response.prev_kv.iter().try_for_each(|kv| fields::key_value(out, "Prev", kv))
}
