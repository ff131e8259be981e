//! Log lines in etcdutl's format and wording: time, level, source, message and fields, separated by
//! tabs.

use std::io::{self, Write};

use etcdtool_client::base::Reporter;
use etcdtool_client::base::time::{date_and_time, now};
use serde::Serializer;
use serde_json::Value;
use serde_json::ser::Formatter;

/// The name and the value of each field.
type Fields<'a> = &'a [(&'a str, Value)];

/// Writes log lines to stderr.
pub(super) struct Log<'a>(pub(super) &'a Reporter);

impl Log<'_> {
    pub(super) fn info(&self, message: &str, fields: Fields<'_>) {
        self.write("info", message, fields);
    }

    pub(super) fn warn(&self, message: &str, fields: Fields<'_>) {
        self.write("warn", message, fields);
    }

    pub(super) fn error(&self, message: &str, fields: Fields<'_>) {
        self.write("error", message, fields);
    }

    fn write(&self, level: &str, message: &str, fields: Fields<'_>) {
        // The real etcdutl prints a source location in the third column.
        let mut line = format!("{}\t{level}\tetcdutl\t{message}", date_and_time(now()));
        if !fields.is_empty() {
            line.push('\t');
            line += &json(fields);
        }
        self.0.line(&line);
    }
}

fn json(fields: Fields<'_>) -> String {
    let mut text = Vec::new();
    let mut serializer = serde_json::Serializer::with_formatter(&mut text, Spaced);
    // Writing to memory does not fail.
    let _ = serializer.collect_map(fields.iter().map(|(name, value)| (name, value)));
    String::from_utf8_lossy_owned(text)
}

/// JSON in one line with a space after each comma and colon.
struct Spaced;

impl Formatter for Spaced {
    fn begin_array_value<W: ?Sized + Write>(&mut self, out: &mut W, first: bool) -> io::Result<()> {
        separate(out, first)
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, out: &mut W, first: bool) -> io::Result<()> {
        separate(out, first)
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        out.write_all(b": ")
    }
}

fn separate(out: &mut (impl ?Sized + Write), first: bool) -> io::Result<()> {
    if first { Ok(()) } else { out.write_all(b", ") }
}
