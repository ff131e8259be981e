//! Buffered standard output. On a terminal it escapes control characters, because keys, values and
//! names are untrusted.

use std::io::{self, BufWriter, Write};

use etcdtool_client::base::{Reporter, without_controls};
use terminal_size::{Width, terminal_size};

use super::Tone;

const BUFFER_SIZE: usize = 1 << 16;
const DEFAULT_COLUMNS: usize = 80;

/// The buffered writer. It is a concrete type, so that small writes avoid dynamic dispatch.
pub(crate) struct Sink {
    out: BufWriter<Box<dyn Write + Send>>,
    escapes_controls: bool,
    /// The width for `--force-tty`.
    forced_columns: Option<usize>,
    pub(super) notes: Option<Notes>,
}

/// Where remarks on the output are printed.
pub(super) struct Notes {
    pub(super) reporter: Reporter,
    /// Whether stderr has colours.
    pub(super) color: bool,
}

impl Sink {
    pub(crate) fn new(out: Box<dyn Write + Send>, is_terminal: bool) -> Self {
        Self {
            out: BufWriter::with_capacity(BUFFER_SIZE, out),
            escapes_controls: is_terminal,
            forced_columns: None,
            notes: None,
        }
    }

    /// Treats the output as a terminal with this width, or else with the width of another stream's
    /// terminal.
    pub(super) fn force_terminal(&mut self, columns: Option<usize>) {
        self.escapes_controls = true;
        self.forced_columns = columns.or(self.columns()).or(Some(DEFAULT_COLUMNS));
    }

    /// Drops the buffered output, and all output from now on.
    pub(super) fn discard(&mut self) {
        let failed = std::mem::replace(&mut self.out, BufWriter::new(Box::new(io::sink())));
        // Take the writer apart, because dropping it would write its buffer.
        drop(failed.into_parts());
    }

    /// The width of the terminal, if it is known.
    pub(super) fn columns(&self) -> Option<usize> {
        self.forced_columns.or_else(|| terminal_size().map(|(Width(width), _)| width.into()))
    }

    /// Writes everything byte for byte from now on, also on a terminal.
    pub(super) fn allow_controls(&mut self) {
        self.escapes_controls = false;
    }

    pub(super) fn escapes_controls(&self) -> bool {
        self.escapes_controls
    }

    #[cfg(test)]
    pub(crate) fn buffer(&self) -> &[u8] {
        self.out.buffer()
    }

    pub(super) fn start_tone(&mut self, tone: Tone) -> io::Result<()> {
        let (start, _) = tone.escapes();
        self.out.write_all(start.as_bytes())
    }

    pub(super) fn end_tone(&mut self, tone: Tone) -> io::Result<()> {
        let (_, end) = tone.escapes();
        self.out.write_all(end.as_bytes())
    }

    /// Writes lines of a table, which may be coloured. Their cells are escaped already.
    pub(super) fn drawn(&mut self, lines: &str) -> io::Result<()> {
        writeln!(self.out, "{lines}")
    }

    /// Prints a dim line on stderr, after the output so far.
    pub(super) fn note(&mut self, text: &str) -> io::Result<()> {
        self.out.flush()?;
        if let Some(Notes { reporter, color }) = &self.notes
            && reporter.shows_status()
        {
            let tone = if *color { Tone::Dim } else { Tone::Plain };
            for line in reporter.wrapped(text).lines() {
                reporter.text(&(tone.paint(line) + "\n"));
            }
        }
        Ok(())
    }
}

impl Write for Sink {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes)?;
        Ok(bytes.len())
    }

    /// `bytes` must not end in the middle of a UTF-8 character.
    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        if self.escapes_controls {
            self.out.write_all(without_controls(bytes).as_bytes())
        } else {
            self.out.write_all(bytes)
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_our_colours_reach_a_terminal() {
        let mut out = Sink::new(Box::new(io::sink()), true);
        let name = "\x1b[2J\u{202e}\u{9b}é\n".as_bytes();
        out.start_tone(Tone::Bad).unwrap();
        out.write_all(name).unwrap();
        let shown = "\x1b[31m\\x1b[2J\\u202e\\u009bé\n";
        assert_eq!(out.buffer(), shown.as_bytes());
        out.allow_controls();
        out.write_all(name).unwrap();
        assert_eq!(out.buffer(), [shown.as_bytes(), name].concat());
    }
}
