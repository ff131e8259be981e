//! Draws a table whose rows may arrive one by one. The first rows determine the columns.

use std::io::{self, Write};

use super::layout::TableStyle;
use super::terminal::{MoreRows, TerminalTable};
use super::{Sink, Table};

/// A long table's columns are chosen after this many rows or `FIRST_BYTES` bytes, whichever comes
/// first.
const FIRST_ROWS: usize = 1000;
const FIRST_BYTES: usize = 1 << 20;

/// A table that buffers its first rows to choose the columns, and then writes rows as they arrive.
pub(super) struct LongTable {
    /// The rows that are not written yet.
    table: Table,
    bytes: usize,
    style: TableStyle,
    drawing: Option<TerminalTable>,
}

impl LongTable {
    pub(super) fn new(table: Table, style: TableStyle) -> Self {
        Self { table, bytes: 0, style, drawing: None }
    }

    pub(super) fn add(&mut self, mut rows: Table, out: &mut Sink) -> io::Result<()> {
        self.bytes += rows.bytes();
        self.table.append(&mut rows);
        let is_ready = self.table.len() >= FIRST_ROWS || self.bytes >= FIRST_BYTES;
        if self.drawing.is_some() || is_ready {
            self.write(MoreRows::Possible, out)?;
        }
        Ok(())
    }

    /// Writes the rows so far, although more may follow.
    pub(super) fn flush(&mut self, out: &mut Sink) -> io::Result<()> {
        if self.table.len() > 0 {
            self.write(MoreRows::Possible, out)?;
        }
        out.flush()
    }

    /// Reports once what a terminal has hidden or cut so far. A stream needs this, because it may
    /// never end.
    pub(super) fn announce_losses(&mut self, out: &mut Sink) -> io::Result<()> {
        match &mut self.drawing {
            Some(table) => table.announce_losses(MoreRows::Possible, out),
            None => Ok(()),
        }
    }

    pub(super) fn end(mut self, out: &mut Sink) -> io::Result<()> {
        self.write(MoreRows::None, out)?.end(out)
    }

    fn write(&mut self, more: MoreRows, out: &mut Sink) -> io::Result<&mut TerminalTable> {
        let mut drawing = match self.drawing.take() {
            Some(drawing) => drawing,
            None => TerminalTable::begin(&mut self.table, more, self.style, out)?,
        };
        for row in self.table.rows.drain(..) {
            drawing.write_row(&row, out)?;
        }
        Ok(self.drawing.insert(drawing))
    }
}

impl Table {
    /// Writes a complete table.
    pub(super) fn write(self, out: &mut Sink, style: TableStyle) -> io::Result<()> {
        LongTable::new(self, style).end(out)
    }
}
