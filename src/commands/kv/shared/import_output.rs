//! The result of `import`, `revert` and `undelete`.

use std::io;

use etcdtool_keys::import::{ImportStats, ProblemKind};
use etcdtool_keys::records::RecordFormat;
use schemars::JsonSchema;
use serde::Serialize;

use super::import_summary::{self, RestoredKeys};
use crate::output::key_value::Key;
use crate::output::undecided::UndecidedKey;
use crate::output::{Output, Table, Text, View, table};

#[derive(Debug)]
pub struct ImportOutput {
    pub stats: ImportStats,
    /// Whether all files were read to their end and no part of their export was missing.
    pub is_complete: bool,
    /// The format of each file.
    pub formats: Vec<RecordFormat>,
    pub warnings: Vec<String>,
    /// The restored keys of `revert`, `undelete` or an undo file; `None` for a normal import.
    pub restored: Option<RestoredKeys>,
    pub undo_command: Option<String>,
}

/// The output of `import`.
#[derive(Serialize, JsonSchema)]
pub struct ImportDocument<'a> {
    /// Whether all files were read to their end and no part of their export was missing.
    complete: bool,
    /// Number of keys written.
    written: u64,
    /// How many of the written keys were deleted: by `--prune`, or to restore a state without them.
    deleted: u64,
    /// Number of keys that already had the file's value.
    unchanged: u64,
    /// How many of the unchanged keys this command may have written: a write was repeated after its
    /// response was lost.
    perhaps_written: u64,
    /// Number of keys skipped with `--if-absent` or because of a lease, and of values that a later
    /// one overrides.
    skipped: u64,
    /// Number of keys left alone because another client changed them.
    conflicts: u64,
    /// Number of lines that could not be written.
    failed: u64,
    /// Revision of the first write; 0 without writes.
    first_revision: i64,
    /// Revision of the last write; 0 without writes.
    last_revision: i64,
    /// The command that undoes `import --prune`; null without writes, and for other commands.
    undo_command: Option<&'a str>,
    /// The first conflicts and failures, at most 20.
    problems: Vec<ProblemView<'a>>,
    /// The format of each file, as a value of `--format`.
    formats: Vec<String>,
    /// The warnings on standard error.
    warnings: &'a [String],
    /// Only for `undelete --wal`: the selected keys whose state cannot be determined from the log.
    #[serde(skip_serializing_if = "Option::is_none")]
    undecided: Option<&'a [UndecidedKey]>,
    /// The keys that `undelete` has not restored, because they exist with another value since a
    /// deletion or a restore; null for other commands.
    recreated: Option<Vec<Key<'a>>>,
}

/// Why a line was not written. The key is text if it is UTF-8, else base64; both fields are absent
/// if it can't be read.
#[derive(Serialize, JsonSchema)]
pub struct ProblemView<'a> {
    /// The file; null if there is only one.
    file: Option<&'a str>,
    /// Line number, from 1; 0 if there is no file.
    line: u64,
    #[serde(flatten)]
    key: Option<Key<'a>>,
    /// `failed` or `conflict`.
    kind: &'static str,
    /// The reason.
    reason: &'a str,
}

pub fn problems(stats: &ImportStats) -> Vec<ProblemView<'_>> {
    let problems = stats.problems().into_iter().map(|problem| ProblemView {
        file: problem.file.as_deref(),
        line: problem.line,
        key: (!problem.key.is_empty()).then(|| Key::from(&problem.key)),
        kind: match problem.kind {
            ProblemKind::Failed => "failed",
            ProblemKind::Conflict => "conflict",
        },
        reason: &problem.reason,
    });
    problems.collect()
}

pub fn names(formats: &[RecordFormat]) -> Vec<String> {
    formats.iter().map(|format| format.name()).collect()
}

impl View for ImportOutput {
    fn view(&self) -> ImportDocument<'_> {
        let stats = &self.stats;
        let recreated = self.restored.as_ref().and_then(|it| it.recreated.as_ref());
        ImportDocument {
            complete: self.is_complete,
            written: stats.written,
            deleted: stats.deleted,
            unchanged: stats.equal,
            perhaps_written: stats.perhaps_written,
            skipped: stats.skipped,
            conflicts: stats.conflicts,
            failed: stats.failed,
            first_revision: stats.first_revision,
            last_revision: stats.last_revision,
            undo_command: self.undo_command.as_deref(),
            problems: problems(stats),
            formats: names(&self.formats),
            warnings: &self.warnings,
            undecided: self.restored.as_ref().and_then(|it| it.undecided.as_deref()),
            recreated: recreated.map(|keys| keys.iter().map(Key::from).collect()),
        }
    }
}

impl Output for ImportOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        import_summary::write(&self.stats, self.restored.as_ref(), out)
    }

    fn table(&self) -> Table {
        table!(
            "WRITTEN" => self.stats.written,
            "DELETED" => self.stats.deleted,
            "UNCHANGED" => self.stats.equal,
            "SKIPPED" => self.stats.skipped,
            "CONFLICTS" => self.stats.conflicts,
            "FAILED" => self.stats.failed,
            "FIRST REVISION" => self.stats.first_revision,
            "LAST REVISION" => self.stats.last_revision,
        )
        .expendable(["FIRST REVISION", "LAST REVISION"])
    }
}
