//! The writer for plain text and for etcdctl's formats.

use std::io::{self, Write};

use etcdtool_client::base::printable;
use etcdtool_client::base::wrap::{fill, words, wrap_message};
use unicode_width::UnicodeWidthStr;

use super::layout::TableStyle;
use super::terminal::TerminalTable;
use super::{Audience, Sink, Table, Tone};
use crate::output::with_human_durations;

/// A writer for text.
pub struct Text<'a> {
    out: &'a mut Sink,
    /// `--hex`.
    pub hex: bool,
    color: bool,
    decodes: bool,
    audience: Audience,
}

impl<'a> Text<'a> {
    pub(crate) fn new(out: &'a mut Sink, hex: bool) -> Self {
        Self { out, hex, color: false, decodes: false, audience: Audience::Script }
    }

    /// Turns colours on or off.
    pub(super) fn in_color(self, color: bool) -> Self {
        Self { color, ..self }
    }

    /// Sets whether values that are Kubernetes objects are shown as YAML.
    pub(super) fn decoding(self, decodes: bool) -> Self {
        Self { decodes, ..self }
    }

    /// Whether Kubernetes objects are shown as YAML.
    pub fn decodes(&self) -> bool {
        self.decodes
    }

    pub(super) fn read_by(self, audience: Audience) -> Self {
        Self { audience, ..self }
    }

    pub fn audience(&self) -> Audience {
        self.audience
    }

    /// Writes a sentence and a line break. On a terminal, wraps it and makes its durations
    /// human-readable.
    pub fn sentence(&mut self, text: &str) -> io::Result<()> {
        if !self.audience.is_person() {
            return writeln!(self, "{text}");
        }
        let text = wrap_message(&with_human_durations(text), self.columns());
        writeln!(self, "{text}")
    }

    /// Like [`Text::sentence`], but after a label and with a hanging indent, so that list items
    /// line up.
    pub fn item(&mut self, label: &str, tone: Tone, text: &str) -> io::Result<()> {
        self.in_tone(tone, |out| write!(out, "{label}"))?;
        if !self.audience.is_person() {
            return writeln!(self, " {text}");
        }
        let margin = " ".repeat(label.width());
        let line = format!("{margin} {}", with_human_durations(text));
        let lines = fill(words(&line), self.columns(), margin.len() + 3).join("\n");
        writeln!(self, "{}", lines.get(margin.len()..).unwrap_or_default())
    }

    /// Writes a table without borders between other text. In a pipe, nothing is hidden or cut.
    pub fn table(&mut self, table: Table) -> io::Result<()> {
        table.write(self.out, self.table_style())
    }

    /// Whether [`Text::table`] would show all of the table, with each row on one line of the
    /// terminal.
    pub fn fits_whole(&self, table: &Table) -> bool {
        TerminalTable::fits_whole(table, self.table_style())
    }

    fn table_style(&self) -> TableStyle {
        let is_wide = !self.out.escapes_controls();
        TableStyle { color: self.color, columns: self.width(), is_wide, has_borders: false }
    }

    /// The width of the terminal; `None` in a pipe, even if stderr is a terminal.
    fn width(&self) -> Option<usize> {
        if self.out.escapes_controls() { self.out.columns() } else { None }
    }

    /// The width of the terminal; unlimited if it is unknown.
    pub fn columns(&self) -> usize {
        self.width().unwrap_or(usize::MAX)
    }

    /// A key for a cell of [`Text::table`], as [`Text::key`] writes it.
    pub fn key_text(&self, key: &[u8]) -> String {
        if self.hex {
            key.iter().map(|byte| format!("\\x{byte:02x}")).collect()
        } else {
            printable(key).into_owned()
        }
    }

    /// Writes the line with the names of columns.
    pub fn heading(&mut self, names: &str) -> io::Result<()> {
        let tone = if self.audience.is_person() { Tone::Heading } else { Tone::Plain };
        self.in_tone(tone, |out| write!(out, "{names}"))?;
        writeln!(self)
    }

    /// Writes text in the tone's colour. Keep line breaks outside of it, because pagers colour each
    /// line separately.
    pub fn in_tone(
        &mut self,
        tone: Tone,
        write: impl FnOnce(&mut Self) -> io::Result<()>,
    ) -> io::Result<()> {
        if !self.color || tone == Tone::Plain {
            return write(self);
        }
        self.out.start_tone(tone)?;
        write(self)?;
        self.out.end_tone(tone)
    }

    /// Returns the member's name on a terminal, if it has one. Otherwise returns `id`, which
    /// scripts parse.
    pub fn member(&self, name: &str, id: String) -> String {
        if self.out.escapes_controls() && !name.is_empty() { name.to_owned() } else { id }
    }

    /// Writes a key like [`Text::bytes`], but on a terminal in one line.
    pub fn key(&mut self, key: &[u8]) -> io::Result<()> {
        if self.out.escapes_controls() && !self.hex {
            self.write_all(printable(key).as_bytes())
        } else {
            self.bytes(key)
        }
    }

    /// Writes bytes, with `--hex` as `\x6b\x65\x79`.
    pub fn bytes(&mut self, bytes: &[u8]) -> io::Result<()> {
        if !self.hex {
            return self.write_all(bytes);
        }
        bytes.iter().try_for_each(|byte| write!(self.out, "\\x{byte:02x}"))
    }
}

impl Write for Text<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.out.write(bytes)
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.out.write_all(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}
