//! Fits the changed fields of `kube diff` and `kube log` into a terminal.

use std::cell::Cell;

use etcdtool_client::Result;
use etcdtool_client::base::counted;
use etcdtool_client::base::wrap::fill;
use unicode_width::UnicodeWidthStr;

use super::excerpts::{self, Values};
use crate::output::Printer;
use crate::settings::options::OutputChoice;

/// The most space that an output puts before a line.
const INDENT: usize = 4;
const MIN_WIDTH: usize = 40;
/// The maximum width in a table, so that a wide terminal has room for the other columns.
const MAX_CELL: usize = 96;
/// The number of differences that are shown of one value.
const MAX_DIFFERENCES: usize = 10;
/// The start of the line with a new value.
const ARROW: &str = "  -> ";

#[derive(Debug)]
pub(super) struct Screen {
    /// The maximum width of a line; `None` with `-o wide`.
    width: Option<usize>,
    has_cut: Cell<bool>,
}

impl Screen {
    /// `None` in a pipe, and for formats whose bytes are fixed.
    pub(super) fn of(printer: &Printer) -> Option<Self> {
        let room = printer.columns().unwrap_or(MAX_CELL).saturating_sub(INDENT).max(MIN_WIDTH);
        let width = if printer.audience().is_person_with(&[OutputChoice::Auto]) {
            Some(room)
        } else if printer.audience().is_person_with(&[OutputChoice::Table]) {
            (!printer.is_wide()).then_some(room.min(MAX_CELL))
        } else {
            return None;
        };
        Some(Self { width, has_cut: Cell::new(false) })
    }

    pub(super) fn is_wide(&self) -> bool {
        self.width.is_none()
    }

    /// Wraps a text between its words.
    pub(super) fn wrapped(&self, text: &str) -> Vec<String> {
        fill(text.split_inclusive(' '), self.width.unwrap_or(usize::MAX), 2)
    }

    /// A changed field on one line if that fits. Otherwise each new value is below the old one.
    pub(super) fn field(&self, name: &str, values: Values<'_>) -> Vec<String> {
        let width = self.width.unwrap_or(usize::MAX);
        let whole = excerpts::whole(values);
        let differences = excerpts::differences(&whole, width - ARROW.len());
        if differences != [whole] {
            self.has_cut.set(true);
        }

        if let [[old, new]] = differences.as_slice() {
            let line = format!("{name}: {old} -> {new}");
            if line.width() <= width {
                return vec![line];
            }
        }

        let mut lines = vec![format!("{name}:")];
        for [old, new] in differences.iter().take(MAX_DIFFERENCES) {
            lines.push(format!("{}{old}", " ".repeat(ARROW.len())));
            lines.push(format!("{ARROW}{new}"));
        }
        if let more @ 1.. = differences.len().saturating_sub(MAX_DIFFERENCES) {
            lines.push(format!("  and {}", counted(more, "more difference", "more differences")));
        }
        lines
    }

    /// Reports that values were cut, and names the `flag` that shows them.
    pub(super) fn note_cuts(&self, flag: &str, printer: &mut Printer) -> Result<()> {
        if !self.has_cut.get() {
            return Ok(());
        }
        printer.note(&format!("long values are cut ({flag} shows all)"))
    }
}
