//! The output of `txn`.

use std::io::{self, Write};

use etcd_client::proto::{PbTxnOpResponse, PbTxnResponse};
use etcdtool_client::Result;
use etcdtool_client::kv::TxnRequest;
use schemars::JsonSchema;
use serde::Serialize;

use super::terminal;
use crate::commands::kv::{del, get, put};
use crate::output::etcdctl::{self, fields};
use crate::output::key_value::{self, KeyValue};
use crate::output::{Header, Output, Printer, Table, Text, View};
use crate::settings::options::{OutputChoice, WriteOut};

#[derive(Debug)]
pub struct TxnOutput {
    pub request: TxnRequest,
    pub response: PbTxnResponse,
}

impl TxnOutput {
    /// Prints the output. A table gets a headline, because its rows do not show which branch ran.
    pub fn print(&self, printer: &mut Printer) -> Result<()> {
        if printer.audience().is_person_with(&[OutputChoice::Table]) {
            printer.text(|out| terminal::write_headline(&self.request, &self.response, out))?;
        }
        printer.print(self)
    }
}

/// The output of `txn`.
#[derive(Serialize, JsonSchema)]
pub struct TxnDocument<'a> {
    /// Response header.
    header: Header,
    /// Whether all compares were true, so that the success requests were executed.
    succeeded: bool,
    /// The responses to the executed requests, in their order.
    responses: Vec<OperationView<'a>>,
}

/// The response to one request of a transaction.
#[derive(Serialize, JsonSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
enum OperationView<'a> {
    /// A put.
    Put {
        /// The previous key and value, if requested; null if the key did not exist.
        prev_kv: Option<KeyValue<'a>>,
    },
    /// A get.
    Get {
        /// The keys.
        kvs: Vec<KeyValue<'a>>,
        /// Number of keys in the range, regardless of the limit.
        count: i64,
        /// Whether the limit left out keys.
        more: bool,
    },
    /// A delete.
    Delete {
        /// Number of deleted keys.
        deleted: i64,
        /// The deleted keys and their values, if requested.
        prev_kvs: Vec<KeyValue<'a>>,
    },
    /// A response that this version does not support.
    Other,
}

impl<'a> From<&'a Option<PbTxnOpResponse>> for OperationView<'a> {
    fn from(response: &'a Option<PbTxnOpResponse>) -> Self {
        match response {
            Some(PbTxnOpResponse::ResponsePut(put)) => {
                Self::Put { prev_kv: put.prev_kv.as_ref().map(KeyValue::from) }
            }
            Some(PbTxnOpResponse::ResponseRange(range)) => Self::Get {
                kvs: key_value::views(&range.kvs),
                count: range.count,
                more: range.more,
            },
            Some(PbTxnOpResponse::ResponseDeleteRange(delete)) => Self::Delete {
                deleted: delete.deleted,
                prev_kvs: key_value::views(&delete.prev_kvs),
            },
            Some(PbTxnOpResponse::ResponseTxn(_)) | None => Self::Other,
        }
    }
}

impl View for TxnOutput {
    fn view(&self) -> TxnDocument<'_> {
        TxnDocument {
            header: (&self.response.header).into(),
            succeeded: self.response.succeeded,
            responses: self.response.responses.iter().map(|one| (&one.response).into()).collect(),
        }
    }
}

impl Output for TxnOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        write_text(&self.response, out)
    }

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        terminal::write(&self.request, &self.response, out)
    }

    fn table(&self) -> Table {
        terminal::table(&self.request, &self.response)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => write_fields(&self.response, out),
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}

fn write_text(response: &PbTxnResponse, out: &mut Text<'_>) -> io::Result<()> {
    let result = if response.succeeded { "SUCCESS" } else { "FAILURE" };
    writeln!(out, "{result}")?;
    for operation in &response.responses {
        out.write_all(b"\n")?;
        match &operation.response {
            Some(PbTxnOpResponse::ResponseRange(range)) => get::output::write_text(range, out)?,
            Some(PbTxnOpResponse::ResponsePut(put)) => put::output::write_text(put, out)?,
            Some(PbTxnOpResponse::ResponseDeleteRange(delete)) => {
                del::output::write_text(delete, out)?
            }
            Some(PbTxnOpResponse::ResponseTxn(txn)) => write_text(txn, out)?,
            None => {}
        }
    }
    Ok(())
}

fn write_fields(response: &PbTxnResponse, out: &mut Text<'_>) -> io::Result<()> {
    fields::header(out, response.header)?;
    fields::bare(out, "Succeeded", response.succeeded)?;
    for operation in &response.responses {
        match &operation.response {
            Some(PbTxnOpResponse::ResponseRange(range)) => get::output::write_fields(range, out)?,
            Some(PbTxnOpResponse::ResponsePut(put)) => put::output::write_fields(put, out)?,
            Some(PbTxnOpResponse::ResponseDeleteRange(delete)) => {
                del::output::write_fields(delete, out)?
            }
            // etcdctl's grammar has no nested transactions.
            Some(PbTxnOpResponse::ResponseTxn(_)) | None => {}
        }
    }
    Ok(())
}
