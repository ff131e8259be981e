//! The output of commands that only report success.

use std::io::{self, Write};

use etcd_client::proto::{PbMoveLeaderResponse, PbResponseHeader};
use etcdtool_client::base::printable;
use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use super::etcdctl::{self, fields};
use super::{Header, Output, Table, Text, View, table};
use crate::settings::options::WriteOut;

/// The output of commands that only report success.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DoneOutput {
    /// Response header.
    header: Header,
    /// What was done.
    // Not a `String`, since it may name a key that is not UTF-8.
    #[serde(serialize_with = "text")]
    #[schemars(with = "String")]
    message: Vec<u8>,
    /// Replaces the message for people.
    #[serde(skip)]
    sentence: Option<String>,
}

/// Success, for which etcdctl prints the same message in every format.
#[derive(Debug)]
pub struct DoneTextOutput(pub DoneOutput);

impl DoneOutput {
    pub fn new(header: Option<PbResponseHeader>, message: impl Into<Vec<u8>>) -> Self {
        Self { header: header.into(), message: message.into(), sentence: None }
    }

    /// Sets the sentence that replaces etcdctl's message on a terminal: a verb in the past tense,
    /// then the thing and its name.
    #[must_use]
    pub fn on_terminal(self, sentence: String) -> Self {
        let sentence = Some(sentence);
        Self { sentence, ..self }
    }
}

pub(crate) fn text<S: Serializer>(message: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&String::from_utf8_lossy(message))
}

impl Output for DoneOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if let Some(sentence) = &self.sentence
            && out.audience().is_person()
        {
            return out.sentence(sentence);
        }
        out.write_all(&self.message)?;
        out.write_all(b"\n")
    }

    fn table(&self) -> Table {
        table!("DONE" => printable(&self.message))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => fields::header(out, self.header),
            _ => {
                // All responses with only a header are encoded alike, so any such type will do.
                let header = Some(self.header.into());
                etcdctl::response(format, out, &PbMoveLeaderResponse { header })
            }
        }
    }
}

impl View for DoneTextOutput {
    fn view(&self) -> &DoneOutput {
        &self.0
    }
}

impl Output for DoneTextOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.0.plain(out)
    }

    fn table(&self) -> Table {
        self.0.table()
    }
}
