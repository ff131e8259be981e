//! errors.txt has the name, stage, exit code, cause and hint of each error. A test produces each
//! row, and compares it with the error of the program.

mod authentication;
mod connecting;
mod fake_servers;
mod quorum;
mod refusals;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::support::{Finished, Program, both};

/// Stands for any text in a cell.
const ANY: char = '…';

/// A line of errors.txt.
#[derive(Debug)]
struct Row {
    cause: String,
    stage: String,
    code: i32,
    hint: String,
}

fn cells<const N: usize>(line: &str) -> [&str; N] {
    let cells: Vec<_> = line.split('|').map(str::trim).collect();
    let cells = cells.try_into();
    cells.unwrap_or_else(|_| panic!("not {N} cells: {line}"))
}

fn rows() -> &'static BTreeMap<String, Row> {
    static ROWS: OnceLock<BTreeMap<String, Row>> = OnceLock::new();
    ROWS.get_or_init(|| {
        let mut rows = BTreeMap::new();
        for line in include_str!("error_table/errors.txt").lines() {
            let [name, stage, code, cause, hint] = cells(line);
            let row = Row {
                cause: cause.to_owned(),
                stage: stage.to_owned(),
                code: code.parse().unwrap(),
                hint: hint.to_owned(),
            };
            let duplicate = rows.insert(name.to_owned(), row);
            assert!(duplicate.is_none(), "{name} has two rows");
        }
        rows
    })
}

/// Fails unless the program ends with the error of this row, in JSON and as text. `program` gets
/// the flags for the format.
pub(crate) fn row(name: &str, program: impl Fn(&str) -> Program) {
    let row = rows().get(name);
    let row = row.unwrap_or_else(|| panic!("errors.txt has no row {name}"));
    let (json, text) = (program("-o json"), program(""));
    let (json, text) = both(|| json.run(), || text.run());
    check_json(name, row, &json.expect(row.code));
    check_text(name, row, &text.expect(row.code));
}

fn check_json(name: &str, row: &Row, failed: &Finished) {
    let report = failed.stderr_text().lines().last().unwrap_or_default();
    let report: serde_json::Value =
        serde_json::from_str(report).unwrap_or_else(|error| panic!("{error}: {failed}"));
    let text = |value: &serde_json::Value| value.as_str().unwrap_or_default().to_owned();
    let stage = text(&report["stage"]);
    let cause = &report["causes"][0];
    let (message, hint) = (text(&cause["message"]), text(&report["hint"]));
    let is_same = matches(&row.cause, &message) && matches(&row.hint, &hint) && row.stage == stage;
    assert!(is_same, "{name}: {row:?}\ndiffers from:\n{failed}");
    // Only errors about settings have no endpoint.
    let has_endpoint = report["endpoint"].is_string();
    assert!(has_endpoint || stage == "settings", "{name}: {failed}");
    assert_eq!(report["endpoint"], cause["endpoint"], "{name}: {failed}");
}

fn check_text(name: &str, row: &Row, failed: &Finished) {
    let line = |start: &str| {
        let mut lines = failed.stderr_text().lines();
        let line = lines.find_map(|line| line.trim_start().strip_prefix(start));
        line.unwrap_or_else(|| panic!("{name}: no {start} in {failed}"))
    };
    let cause = line("cause: ");
    assert!(matches_end(&row.cause, cause), "{name}: {row:?}\n{failed}");
    assert!(matches(&row.hint, line("hint: ")), "{name}: {row:?}\n{failed}");
}

/// Whether the cell is a pattern for the text.
fn matches(cell: &str, text: &str) -> bool {
    let mut parts = cell.split(ANY);
    let first = parts.next().unwrap_or_default();
    let Some(mut rest) = text.strip_prefix(first) else {
        return false;
    };
    for part in parts {
        // The last one ends the text.
        if part.is_empty() {
            continue;
        }
        let Some(at) = rest.find(part) else {
            return false;
        };
        rest = &rest[at + part.len()..];
    }
    rest.is_empty() || cell.ends_with(ANY)
}

/// Whether the cell is a pattern for the end of the text.
fn matches_end(cell: &str, text: &str) -> bool {
    let starts = text.char_indices().map(|(at, _)| at);
    starts.into_iter().any(|at| matches(cell, &text[at..]))
}

#[test]
fn cell_matches_text_with_ellipsis() {
    assert!(matches("a …", "a b") && matches("a … c", "a b c") && matches("a", "a"));
    assert!(!matches("a", "a b") && !matches("a … c", "a b d") && !matches("b", "a"));
    assert!(matches_end("no …", "TLS at b: no way") && !matches_end("no", "TLS at b: no way"));
}

/// The tests' sources.
fn sources() -> Vec<PathBuf> {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cli");
    let own = fs::read_dir(tests.join("conventions/error_table")).unwrap();
    let own = own.map(|entry| entry.unwrap().path());
    own.chain([tests.join("client/tls/errors.rs")]).collect()
}

#[test]
fn every_row_has_a_test() {
    let sources: String =
        sources().into_iter().map(|path| fs::read_to_string(path).unwrap()).collect();
    assert!(rows().len() > 30, "the table has lost rows");
    for name in rows().keys() {
        assert!(sources.contains(&format!("\"{name}\"")), "no test produces {name}");
    }
}

#[test]
fn manual_quotes_real_errors() {
    for heading in ["A certificate is refused", "Errors"] {
        let section = crate::manual::section("troubleshooting", heading);
        let cells = section.lines().filter_map(|it| it.strip_prefix("| `"));
        for cell in cells.filter_map(|it| it.split('`').next()) {
            let quote = cell.trim_end_matches("HOST");
            let is_real = rows().values().any(|row| row.cause.contains(quote));
            assert!(is_real, "{quote}");
        }
    }
}
