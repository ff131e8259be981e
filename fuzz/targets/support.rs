//! Shared by the targets: a context without a cluster, and checks of the output.

use std::io;
use std::sync::{Arc, Mutex};

use etcdtool::internal::output::{Output, Printer, Style, report};
use etcdtool::internal::settings::{Context, Format, OutputChoice, Settings, Terminals, WriteOut};
use etcdtool_client::Error;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_keys::txn::SyntaxError;

/// A context without a cluster and with empty standard input.
pub(super) fn context(mode: Mode, variables: &[(&str, &str)]) -> Result<Context, Error> {
    let variables = variables.iter();
    let variables = variables.map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let environment = Environment::new(mode, variables);
    Ok(Context::new(
        Settings::resolve(&Default::default(), &environment, mode)?,
        environment,
        reporter(Written::default(), mode),
        Terminals::default(),
        Box::new(io::empty()),
        Box::new(io::sink()),
    ))
}

pub(super) fn reporter(written: Written, mode: Mode) -> Reporter {
    Reporter::new(Box::new(written), mode.program(), false, 2)
}

/// Output that stays readable.
#[derive(Clone, Default)]
pub(super) struct Written(Arc<Mutex<Vec<u8>>>);

impl io::Write for Written {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Checks that the error can be printed in every style, without control characters.
pub(super) fn is_reported(error: &Error) {
    for structured in [false, true] {
        let written = Written::default();
        let style = Style { structured, color: false, exit_code: None };
        report(error, style, &reporter(written.clone(), Mode::Native));
        let written = written.0.lock().unwrap();
        assert!(match structured {
            _ if error.is_silent() => written.is_empty(),
            true => is_json(&written),
            false => is_harmless(&written),
        });
    }
}

/// Returns whether the text has no control characters but line ends.
pub(super) fn is_harmless(text: &[u8]) -> bool {
    let is_harmless = |c: char| c == '\n' || !c.is_control();
    std::str::from_utf8(text).is_ok_and(|text| text.chars().all(is_harmless))
}

/// Returns whether the text is one JSON document of any depth.
pub(super) fn is_json(text: &[u8]) -> bool {
    serde_json::from_slice::<serde::de::IgnoredAny>(text).is_ok()
}

/// Checks that a mistake's line and column are in the text, or one past its end.
pub(super) fn is_placed(error: &SyntaxError, text: &str) {
    let number = error.line.unwrap();
    assert!((1..=text.split('\n').count() + 1).contains(&number));
    let line = text.split('\n').nth(number - 1).unwrap_or_default();
    assert!((1..=line.chars().count() + 1).contains(&error.column));
}

pub(super) const FORMATS: [Format; 11] = [
    Format::Ours(OutputChoice::Auto),
    Format::Ours(OutputChoice::Table),
    Format::Ours(OutputChoice::Plain),
    Format::Ours(OutputChoice::Json),
    Format::Ours(OutputChoice::Jsonl),
    Format::Ours(OutputChoice::Yaml),
    Format::Etcdctl(WriteOut::Simple),
    Format::Etcdctl(WriteOut::Fields),
    Format::Etcdctl(WriteOut::Json),
    Format::Etcdctl(WriteOut::Protobuf),
    Format::Etcdctl(WriteOut::Table),
];

pub(super) fn show<A: Output>(answer: &A, byte: u8) {
    written(byte, |printer| printer.print(answer));
}

/// Checks the output in the format that the byte selects.
pub(super) fn written(byte: u8, write: impl FnOnce(&mut Printer) -> Result<(), Error>) {
    let (written, flag) = (Written::default(), byte % 2 == 1);
    let format = FORMATS[usize::from(byte) % FORMATS.len()];
    let sink = Box::new(written.clone());
    let mut out = Printer::new(sink, format, byte >= 64, false, flag);
    let shown = write(&mut out);
    let written = written.0.lock().unwrap();
    match shown {
        Ok(()) => assert!(match format {
            Format::Ours(OutputChoice::Json) => is_json(&written),
            Format::Ours(OutputChoice::Jsonl) =>
                written.split_inclusive(|&b| b == b'\n').all(is_json),
            Format::Ours(OutputChoice::Table) => is_harmless(&written),
            _ => true,
        }),
        // Only a format that the answer doesn't have can fail.
        Err(error) => assert_eq!(error.kind(), Kind::Usage, "{error}"),
    }
}
