//! Prints several outputs of one command as they arrive, such as the events of a watch.

use std::io::{self, Write};
use std::marker::PhantomData;

use etcdtool_client::{Error, Result};

use super::drawing::LongTable;
use super::failed_write::{Work, Written};
use super::reader::is_piped;
use super::{Audience, Output, Printer, Table, json, yaml};
use crate::settings::Format;
use crate::settings::options::{OutputChoice, WriteOut};

impl Printer {
    /// Prepares to print a stream of outputs, which can be long. Fails if the command lacks the
    /// format.
    pub fn stream<O: Output>(&mut self) -> Result<Show<'_, O>> {
        let is_table = self.format == Format::Ours(OutputChoice::Table) && !self.fall_back();
        if is_table && !O::HAS_STREAMED_TABLE {
            return Err(Error::usage(
                "a stream cannot be shown as a table: use -o plain, json, jsonl or yaml",
            ));
        }
        self.series()
    }

    /// Prepares to print a short series of outputs, whose table follows at the end. Fails if the
    /// command lacks the format.
    pub fn series<O: Output>(&mut self) -> Result<Show<'_, O>> {
        self.require::<O>()?;
        Ok(Show { output: self, written: 0, table: None, answers: PhantomData })
    }
}

/// Prints a stream of outputs.
pub struct Show<'a, O> {
    output: &'a mut Printer,
    written: usize,
    table: Option<LongTable>,
    answers: PhantomData<O>,
}

impl<O: Output> Show<'_, O> {
    /// Writes the next output of a stream, and flushes.
    pub fn next(&mut self, output: &O) -> Result<()> {
        self.add(output)?;
        self.flush()
    }

    /// Writes the next output of a stream into the buffer.
    pub fn add(&mut self, output: &O) -> Result<()> {
        let is_first = self.written == 0;
        self.written += 1;
        if is_first {
            self.suggest_jsonl();
        }

        let out = &mut self.output.out;
        let written = match self.output.format {
            Format::Ours(OutputChoice::Json) => json::item(out, &output.view(), is_first),
            Format::Ours(OutputChoice::Yaml) => yaml::item(out, &output.view()),
            Format::Ours(OutputChoice::Table) => self.add_rows(output.table()),
            _ => self.output.write_text(output),
        };
        self.output.record(Written::Part, written)
    }

    /// Warns that the reader of an endless JSON array, such as jq, probably waits for its end.
    fn suggest_jsonl(&self) {
        if self.needs_end()
            && self.output.writes.work == Work::Endless
            && is_piped()
            && let Some(notes) = &self.output.out.notes
        {
            notes.reporter.warn(
                "-o json prints one array, which jq shows only when the command ends: -o jsonl shows each event at once",
            );
        }
    }

    fn add_rows(&mut self, rows: Table) -> io::Result<()> {
        match &mut self.table {
            Some(table) => table.add(rows, &mut self.output.out),
            None => {
                self.table = Some(LongTable::new(rows, self.output.table_style()));
                Ok(())
            }
        }
    }

    /// Shows the outputs so far. The table of a short series still waits for the end.
    pub fn flush(&mut self) -> Result<()> {
        let out = &mut self.output.out;
        let flushed = match &mut self.table {
            Some(table) if O::HAS_STREAMED_TABLE => {
                table.flush(out).and_then(|()| table.announce_losses(out))
            }
            _ => out.flush(),
        };
        self.output.record(Written::Part, flushed)
    }

    /// The reader of the output, after a format that streams lack has been dropped.
    pub fn audience(&self) -> Audience {
        self.output.audience()
    }

    /// See [`Printer::require_written`].
    pub fn require_written(&mut self) -> Result<()> {
        self.output.require_written()
    }

    /// Ends a stream.
    pub fn end(self) -> Result<()> {
        let out = &mut self.output.out;
        let ended = match (self.output.format, self.table) {
            (Format::Ours(OutputChoice::Json), _) => json::end(out, self.written == 0),
            (_, Some(table)) => table.end(out),
            _ => Ok(()),
        };
        let flushed = ended.and_then(|()| out.flush());
        self.output.record(Written::LastPart, flushed)
    }

    /// Whether the output is one JSON document, which is invalid without its end.
    pub fn needs_end(&self) -> bool {
        self.output.format == Format::Ours(OutputChoice::Json)
    }

    /// Whether the output uses this etcdctl format.
    pub fn is_etcdctls(&self, format: WriteOut) -> bool {
        self.output.format == Format::Etcdctl(format)
    }
}
