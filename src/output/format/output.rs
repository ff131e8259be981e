//! The output of a command, which every format can print.

use std::io;

use etcdtool_client::base::error::Kind;
use serde::Serialize;

use super::{Lines, Table, Text};
use crate::settings::options::WriteOut;

/// The meaning of `-o auto`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Auto {
    /// A table on a terminal, plain text in a pipe.
    Table,
    /// Plain text in both.
    Plain,
}

/// The document that JSON and YAML show. An output that derives `Serialize` is its own document.
pub trait View {
    fn view(&self) -> impl Serialize;
}

impl<T: Serialize> View for T {
    fn view(&self) -> impl Serialize {
        self
    }
}

/// A command's output, with a method for each format.
pub trait Output: View {
    /// The meaning of `-o auto`.
    const AUTO: Auto = Auto::Plain;
    /// The formats that etcdctl's `-w` has for this command; none if etcdctl has no such command.
    const WRITE_OUT: &'static [WriteOut] = &[];

    /// Whether `-o metrics` exists.
    const HAS_METRICS: bool = false;

    /// Whether a stream of these outputs has `-o table`.
    const HAS_STREAMED_TABLE: bool = false;

    /// Writes plain text.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()>;

    /// Writes the text that a terminal shows if no format was requested. Defaults to the plain
    /// text.
    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.plain(out)
    }

    /// The table for `-o table`.
    fn table(&self) -> Table;

    /// The reasons for a failure that the table does not show. They follow the table on stderr.
    fn reasons_beside_table(&self) -> Vec<String> {
        Vec::new()
    }

    /// Writes one JSON object per line for `-o jsonl`: the items of a list, or the whole document.
    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.line(&self.view())
    }

    /// Writes Prometheus's text format if the output has it.
    fn metrics(&self, _out: &mut Text<'_>) -> io::Result<()> {
        Ok(())
    }

    /// The failure that the output shows, for the exit code.
    fn failure(&self) -> Option<Kind> {
        None
    }

    /// Writes what etcdctl prints in one of the `WRITE_OUT` formats. Defaults to the plain text.
    fn write_out(&self, _format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        self.plain(out)
    }
}
