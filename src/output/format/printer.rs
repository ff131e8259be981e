//! Prints outputs in the requested format. A format that a command lacks is refused before any
//! request is sent, except by the drop-in.

use std::io::{self, Write};

use clap::ValueEnum as _;
use etcdtool_client::base::{Outcome, Reporter, exit};
use etcdtool_client::{Error, Result};

use super::failed_write::{Work, Writes, Written};
use super::layout::TableStyle;
use super::sink::Notes;
use super::{Audience, Auto, Lines, Output, Sink, Text, json, yaml};
use crate::settings::Format;
use crate::settings::options::{OutputChoice, WriteOut};

/// Standard output and its format.
pub struct Printer {
    pub(super) out: Sink,
    pub(super) format: Format,
    pub(super) hex: bool,
    pub(super) color: bool,
    is_terminal: bool,
    /// `-o wide`. The format is then a table.
    is_wide: bool,
    /// `--decode`.
    decodes: bool,
    /// The format to use if the output does not support the requested one; `None` makes that an
    /// error.
    fallback: Option<OutputChoice>,
    /// Whether an unsupported format is refused only after the command has run.
    checks_late: bool,
    pub(super) writes: Writes,
}

impl Printer {
    pub fn new(
        out: Box<dyn Write + Send>,
        format: Format,
        hex: bool,
        color: bool,
        is_terminal: bool,
    ) -> Self {
        let is_wide = format == Format::Ours(OutputChoice::Wide);
        Self {
            out: Sink::new(out, is_terminal),
            format: if is_wide { Format::Ours(OutputChoice::Table) } else { format },
            is_wide,
            hex,
            color,
            is_terminal,
            decodes: false,
            fallback: None,
            checks_late: false,
            writes: Writes::default(),
        }
    }

    /// Applies `--force-tty`. The formats for scripts stay as they are.
    pub fn force_terminal(&mut self, columns: Option<usize>) {
        if matches!(self.format, Format::Ours(OutputChoice::Auto | OutputChoice::Table)) {
            self.out.force_terminal(columns);
        }
    }

    /// Undoes `--force-tty` for data, such as an export or a bare value, which escaping would
    /// corrupt.
    pub fn keep_piped_bytes(&mut self) {
        if !self.is_terminal {
            self.allow_controls();
        }
    }

    /// Lets tables report what they hide or cut. `color` is whether stderr has colours.
    #[must_use]
    pub fn with_notes(mut self, reporter: Reporter, color: bool) -> Self {
        self.out.notes = Some(Notes { reporter, color });
        self
    }

    /// Sets the format for outputs that do not support the requested one. Use it if the format did
    /// not come from a flag, because an environment variable applies to all commands.
    #[must_use]
    pub fn or(self, fallback: OutputChoice) -> Self {
        Self { fallback: Some(fallback), ..self }
    }

    /// Runs a command even if its output does not support the format, as etcdctl does. Scripts
    /// ignore the error and rely on the change.
    #[must_use]
    pub fn checking_late(self) -> Self {
        Self { checks_late: true, ..self }
    }

    #[must_use]
    pub fn for_work(mut self, work: Work) -> Self {
        self.writes.work = work;
        self
    }

    /// Lets any write to a closed pipe end the command, as SIGPIPE ends a Go program.
    pub fn stop_at_closed_pipe(&mut self) {
        self.writes.stops_at_closed_pipe = true;
    }

    pub(super) fn record(&mut self, written: Written, result: io::Result<()>) -> Result<()> {
        if result.is_err() {
            // Write nothing more, because output with a gap could pass for complete.
            self.out.discard();
        }
        self.writes.record(written, result)
    }

    /// Fails if any write has failed. Call it before a step that relies on the output, such as
    /// saving a position or holding a lock.
    pub fn require_written(&mut self) -> Result<()> {
        self.writes.require_written()
    }

    /// The command's result, considering any failed write.
    pub fn conclude(&self, result: Result<Outcome>) -> Result<Outcome> {
        self.writes.conclude(result)
    }

    /// A printer of plain text on stderr, for the subject of a confirmation prompt.
    pub fn on_stderr(&self) -> Self {
        let plain = Format::Ours(OutputChoice::Plain);
        Self::new(Box::new(io::stderr()), plain, false, self.is_colorful(), true)
    }

    pub fn format(&self) -> Format {
        self.format
    }

    /// The format that a flag requests, for output that has only one format. A format from an
    /// environment variable is ignored.
    pub fn requested_format(&mut self) -> Format {
        self.fall_back();
        self.format
    }

    /// Switches to the fallback format, and returns whether there is one.
    pub(super) fn fall_back(&mut self) -> bool {
        if let Some(fallback) = self.fallback {
            self.format = Format::Ours(fallback);
        }
        self.fallback.is_some()
    }

    /// Whether an output of this type is printed as plain text or in one of etcdctl's formats.
    pub fn is_plain<O: Output>(&self) -> bool {
        match self.format {
            Format::Ours(choice) => {
                decided(choice, O::AUTO, self.has_terminal_layout()) == OutputChoice::Plain
            }
            Format::Etcdctl(_) => true,
        }
    }

    /// The reader of the output.
    pub fn audience(&self) -> Audience {
        match self.format {
            Format::Ours(OutputChoice::Table) => Audience::Person(OutputChoice::Table),
            Format::Ours(choice) if self.out.escapes_controls() => Audience::Person(choice),
            _ => Audience::Script,
        }
    }

    /// Whether a table hides and cuts nothing, as with `-o wide` or in a pipe.
    pub fn is_wide(&self) -> bool {
        self.is_wide || self.has_borders()
    }

    /// Whether `-o table` goes into a pipe.
    fn has_borders(&self) -> bool {
        self.format == Format::Ours(OutputChoice::Table)
            && !self.is_wide
            && !self.has_terminal_layout()
    }

    /// Whether `--hex` was given.
    pub fn is_hex(&self) -> bool {
        self.hex
    }

    /// Whether JSON, YAML or a table was requested, which show fields that plain text leaves out.
    pub fn shows_fields(&self) -> bool {
        use OutputChoice::{Json, Jsonl, Table, Yaml};
        matches!(self.format, Format::Ours(Json | Jsonl | Yaml | Table))
    }

    pub fn is_colorful(&self) -> bool {
        self.color
    }

    /// Whether standard output really is a terminal, as a full screen needs. For the look of the
    /// output, use [`Printer::audience`].
    pub fn is_terminal(&self) -> bool {
        self.is_terminal
    }

    /// Whether there is a terminal or `--force-tty`.
    pub(super) fn has_terminal_layout(&self) -> bool {
        self.is_terminal || self.out.escapes_controls()
    }

    /// The width of the terminal, if there is one.
    pub fn columns(&self) -> Option<usize> {
        if self.has_terminal_layout() { self.out.columns() } else { None }
    }

    pub(super) fn table_style(&self) -> TableStyle {
        TableStyle {
            color: self.color,
            columns: self.columns(),
            is_wide: self.is_wide(),
            has_borders: self.has_borders(),
        }
    }

    /// Prints a remark on the output as a dim line on stderr.
    pub fn note(&mut self, text: &str) -> Result<()> {
        let result = self.out.note(text);
        self.record(Written::Whole, result)
    }

    /// The height of the terminal, if there is one.
    pub fn rows(&self) -> Option<usize> {
        let size = self.is_terminal.then(terminal_size::terminal_size)?;
        size.map(|(_, height)| height.0.into())
    }

    /// Shows Kubernetes objects as YAML from now on, as on a terminal.
    pub fn decode_objects(&mut self) {
        self.decodes = true;
    }

    /// Whether plain text has Kubernetes objects as YAML. etcdctl prints their bytes.
    pub(super) fn decodes(&self) -> bool {
        (self.decodes || self.has_terminal_layout()) && matches!(self.format, Format::Ours(_))
    }

    /// Stops escaping control characters, so that the output can control a terminal.
    pub fn allow_controls(&mut self) {
        self.out.allow_controls();
    }

    /// Runs a command, and prints its output.
    pub async fn run<O: Output, E: From<Error>>(
        &mut self,
        command: impl Future<Output = std::result::Result<O, E>>,
    ) -> std::result::Result<Outcome, E> {
        self.check::<O>()?;
        let output = command.await?;
        self.print(&output)?;
        Ok(Outcome::unless(output.failure())?)
    }

    /// Fails if `O` does not support the requested output format. Call it before the command
    /// changes anything.
    pub fn check<O: Output>(&mut self) -> Result<()> {
        if self.checks_late {
            return Ok(());
        }
        self.require::<O>()
    }

    pub(super) fn require<O: Output>(&mut self) -> Result<()> {
        if O::HAS_METRICS && self.format == Format::Ours(OutputChoice::Metrics) {
            return Ok(());
        }
        self.check_write_out(O::WRITE_OUT)
    }

    /// Prints the only output of a command.
    pub fn print<O: Output>(&mut self, output: &O) -> Result<()> {
        self.require::<O>()?;
        let result = self.write(output);
        self.record(Written::Whole, result)?;

        if self.format == Format::Ours(OutputChoice::Table)
            && let Some(notes) = &self.out.notes
        {
            for reason in output.reasons_beside_table() {
                notes.reporter.problem(&reason);
            }
        }
        Ok(())
    }

    fn write<O: Output>(&mut self, output: &O) -> io::Result<()> {
        let style = self.table_style();
        let choice = match self.format {
            Format::Ours(choice) => Some(decided(choice, O::AUTO, self.has_terminal_layout())),
            Format::Etcdctl(_) => None,
        };
        match choice {
            Some(OutputChoice::Json) => json::document(&mut self.out, &output.view())?,
            Some(OutputChoice::Yaml) => yaml::document(&mut self.out, &output.view())?,
            Some(OutputChoice::Table) => output.table().write(&mut self.out, style)?,
            _ => self.write_text(output)?,
        }
        self.out.flush()
    }

    /// Writes an output in a format that is the same for a single output and in a stream.
    pub(super) fn write_text<O: Output>(&mut self, output: &O) -> io::Result<()> {
        let decodes = self.decodes();
        let audience = self.audience();
        // `--hex` is for etcdctl's lines of keys and values, so it keeps them on a terminal.
        let is_for_person = audience.is_person_with(&[OutputChoice::Auto]) && !self.hex;
        let text = Text::new(&mut self.out, self.hex);
        let mut text = text.in_color(self.color).decoding(decodes).read_by(audience);
        match self.format {
            Format::Etcdctl(format) => output.write_out(format, &mut text),
            Format::Ours(OutputChoice::Jsonl) => output.lines(&mut Lines(&mut self.out)),
            Format::Ours(OutputChoice::Metrics) => output.metrics(&mut text),
            Format::Ours(_) if is_for_person => output.on_terminal(&mut text),
            Format::Ours(_) => output.plain(&mut text),
        }
    }

    /// Refuses a format requested with `-o` or `-w`, for output that has only one format. `text`
    /// names that output in the error.
    pub fn refuse_formats(&mut self, text: &str) -> Result<()> {
        if self.fall_back() || self.format == Format::Ours(OutputChoice::Auto) {
            return Ok(());
        }
        let message = format!("{text} has only one format: remove -o and -w");
        Err(Error::usage(message))
    }

    /// Writes bytes without any formatting.
    pub fn raw(&mut self, bytes: &[u8]) -> Result<()> {
        let result = self.write_bytes(bytes);
        self.record(Written::Whole, result)
    }

    /// Writes a sentence as the only output, whatever the format is.
    pub fn sentence(&mut self, text: &str) -> Result<()> {
        self.text(|out| out.sentence(text))
    }

    /// Writes text as the only output, whatever the format is.
    pub fn text(&mut self, write: impl FnOnce(&mut Text<'_>) -> io::Result<()>) -> Result<()> {
        let result = self.write_with(write);
        self.record(Written::Whole, result)
    }

    /// Like [`Printer::text`], for a part of the output.
    pub fn text_part(&mut self, write: impl FnOnce(&mut Text<'_>) -> io::Result<()>) -> Result<()> {
        let result = self.write_with(write);
        self.record(Written::Part, result)
    }

    fn write_with(
        &mut self,
        write: impl FnOnce(&mut Text<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        let decodes = self.decodes();
        let audience = self.audience();
        let out = Text::new(&mut self.out, self.hex);
        let mut out = out.in_color(self.color).decoding(decodes).read_by(audience);
        write(&mut out).and_then(|()| out.flush())
    }

    /// Writes a part of the output without any formatting.
    pub fn chunk(&mut self, bytes: &[u8]) -> Result<()> {
        let result = self.write_bytes(bytes);
        self.record(Written::Part, result)
    }

    /// Unformatted bytes are data, so this ends `--force-tty` for the rest of the command.
    fn write_bytes(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.keep_piped_bytes();
        self.out.write_all(bytes).and_then(|()| self.out.flush())
    }

    /// Refuses `-o metrics`, `-o name`, and any etcdctl format that is not in `formats`, unless
    /// there is a fallback.
    pub(super) fn check_write_out(&mut self, formats: &[WriteOut]) -> Result<()> {
        match self.refusal(formats) {
            Err(_) if self.fall_back() => Ok(()),
            checked => checked,
        }
    }

    fn refusal(&self, formats: &[WriteOut]) -> Result<()> {
        let format = match self.format {
            Format::Ours(OutputChoice::Metrics) => {
                return Err(Error::usage("only 'health' and 'backup status' support -o metrics"));
            }
            Format::Ours(OutputChoice::Name) => {
                return Err(Error::usage("only 'kube get' supports -o name"));
            }
            Format::Ours(_) => return Ok(()),
            Format::Etcdctl(format) => format,
        };
        if formats.contains(&format) {
            return Ok(());
        }
        let name = |format: WriteOut| {
            let value = format.to_possible_value();
            value.map_or_else(String::new, |value| value.get_name().to_owned())
        };
        let error = Error::usage(format!("{} not supported as output format", name(format)))
            .etcdctl_code(exit::etcdctl::BAD_FEATURE);
        let known: Vec<_> = formats.iter().copied().map(name).collect();
        Err(if known.is_empty() {
            error.hint("etcdctl has no such command: use -o")
        } else {
            error.hint(format!(
                "for this command, etcdctl supports {}; -o wide shows everything",
                known.join(", ")
            ))
        })
    }
}

/// Resolves `auto` to a concrete format.
pub(super) fn decided(choice: OutputChoice, auto: Auto, is_terminal: bool) -> OutputChoice {
    match (choice, auto) {
        (OutputChoice::Auto, Auto::Table) if is_terminal => OutputChoice::Table,
        (OutputChoice::Auto, _) => OutputChoice::Plain,
        (choice, _) => choice,
    }
}
