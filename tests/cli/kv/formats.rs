//! One sequence of `put`, `get`, `del` and `compaction` in every format. The test of each command
//! has its part of the output.

use std::sync::OnceLock;

use crate::support::{Cluster, Transcript, Version, versions};

const LINES: &[&str] = &[
    "put k/a 1",
    "put k/a 2 --prev-kv",
    "put k/b 3 --if-absent",
    "put k/b 4 --if-absent",
    "get k/ --prefix",
    "get k/none",
    "get k/ --prefix --keys-only",
    "get k/ --prefix --count-only",
    "get k/ --prefix --limit 1",
    "del k/a --prev-kv",
    "del k/ --prefix --dry-run",
    "del k/ --prefix",
    "del k/none",
    "compaction --latest",
];

/// Each line with its output. That contains revisions, so each version needs a new server.
fn record(version: &Version) -> Vec<(&'static str, String)> {
    let server = Cluster::start(version, 1, &[]);
    let mut all = Vec::new();
    for format in ["plain", "table", "json", "jsonl", "yaml"] {
        for line in LINES {
            let mut transcript = Transcript::default();
            transcript.run(&server, &format!("{line} -o {format}"));
            all.push((*line, transcript.text().to_owned()));
        }
    }
    all
}

/// The lines of this command with their output, which is the same for all versions.
pub(super) fn transcript(command: &str) -> String {
    static RECORDS: OnceLock<Vec<Vec<(&str, String)>>> = OnceLock::new();
    let versions = versions();
    let records = RECORDS.get_or_init(|| versions.iter().map(record).collect());
    let of_command = |record: &Vec<(&str, String)>| {
        let lines = record.iter().filter(|(line, _)| line.starts_with(command));
        lines.map(|(_, text)| text.as_str()).collect::<String>()
    };
    let texts: Vec<_> = records.iter().map(of_command).collect();
    for text in &texts {
        assert_eq!(*text, texts[0]);
    }
    texts[0].clone()
}
