//! The output of `import --dry-run`.

use std::io::{self, Write};

use etcdtool_client::base::printable;
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::import::ImportPreview;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::kv::shared::import_output::{ProblemView, names, problems};
use crate::output::diff::{DiffDocument, DiffOutput};
use crate::output::key_value::Key;
use crate::output::{Output, Table, Text, View, table};

/// The output of `import --dry-run`.
#[derive(Serialize, JsonSchema)]
pub struct ImportDryRunDocument<'a> {
    /// Number of keys that do not exist.
    new: u64,
    /// Number of keys with a different value.
    changed: u64,
    /// Number of keys that already have the file's value.
    equal: u64,
    /// Number of keys that `--prune` deletes.
    pruned: u64,
    /// Number of keys skipped with `--if-absent` or because of a lease, and of values that a later
    /// one overrides.
    skipped: u64,
    /// Number of keys that `--if-unchanged` leaves alone, because they have changed.
    conflicts: u64,
    /// Number of lines that could not be compared.
    failed: u64,
    /// The first failures, at most 20.
    problems: Vec<ProblemView<'a>>,
    /// The format of each file, as a value of `--format`.
    formats: Vec<String>,
    /// The first keys that would be created or changed, at most 5.
    first_keys: Vec<Key<'a>>,
    /// The first keys that would be overwritten, at most 5.
    first_changes: Vec<DiffDocument<'a>>,
    /// The first keys that `--prune` deletes, at most 10.
    first_pruned: Vec<Key<'a>>,
}

pub(super) struct ImportDryRunOutput<'a> {
    preview: &'a ImportPreview,
    first_changes: Vec<DiffOutput>,
}

impl<'a> ImportDryRunOutput<'a> {
    /// `replaces_leases` means that the import grants a new lease for each one in the files.
    pub(super) fn new(
        preview: &'a ImportPreview,
        replaces_leases: bool,
        with_values: bool,
    ) -> Self {
        let mut first_changes = Vec::new();
        for difference in preview.first_changes.iter().cloned().map(KeyDifference::from) {
            let has_lease = difference.new.as_ref().is_some_and(|new| new.lease != 0);
            let is_lease_new = has_lease && replaces_leases;
            first_changes.push(DiffOutput { difference, with_values, is_lease_new });
        }
        Self { preview, first_changes }
    }
}

impl View for ImportDryRunOutput<'_> {
    fn view(&self) -> ImportDryRunDocument<'_> {
        let preview = self.preview;
        ImportDryRunDocument {
            new: preview.new,
            changed: preview.changed,
            equal: preview.stats.equal,
            pruned: preview.pruned,
            skipped: preview.stats.skipped,
            conflicts: preview.stats.conflicts,
            failed: preview.stats.failed,
            problems: problems(&preview.stats),
            formats: names(&preview.formats),
            first_keys: preview.first_keys.iter().map(Key::from).collect(),
            first_changes: self.first_changes.iter().map(DiffDocument::from).collect(),
            first_pruned: preview.first_pruned.iter().map(Key::from).collect(),
        }
    }
}

impl Output for ImportDryRunOutput<'_> {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let preview = self.preview;
        let new = preview.new;
        let changed = preview.changed;
        let equal = preview.stats.equal;
        write!(out, "new {new}, changed {changed}, equal {equal}")?;
        if preview.pruned > 0 {
            write!(out, ", deleted {}", preview.pruned)?;
        }
        if preview.stats.skipped > 0 {
            write!(out, ", skipped {}", preview.stats.skipped)?;
        }
        if preview.stats.conflicts > 0 {
            write!(out, ", conflicts {}", preview.stats.conflicts)?;
        }
        if preview.stats.failed > 0 {
            write!(out, ", failed {}", preview.stats.failed)?;
        }
        let mut formats = names(&preview.formats);
        formats.dedup();
        writeln!(out, "\nformat: {}", formats.join(", "))?;
        write_keys("first keys:", &preview.first_keys, out)?;
        write_keys("first deleted keys:", &preview.first_pruned, out)?;
        if !preview.first_changes.is_empty() {
            writeln!(out, "first changes:")?;
        }
        self.first_changes.iter().try_for_each(|change| change.plain(out))
    }

    fn table(&self) -> Table {
        let preview = self.preview;
        let mut formats = names(&preview.formats);
        formats.dedup();
        table!(
            "NEW" => preview.new,
            "CHANGED" => preview.changed,
            "EQUAL" => preview.stats.equal,
            "DELETED" => preview.pruned,
            "SKIPPED" => preview.stats.skipped,
            "CONFLICTS" => preview.stats.conflicts,
            "FAILED" => preview.stats.failed,
            "FORMAT" => formats.join(", "),
        )
    }

    fn reasons_beside_table(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (title, keys) in [
            ("first keys", &self.preview.first_keys),
            ("first deleted keys", &self.preview.first_pruned),
        ] {
            if !keys.is_empty() {
                let keys: Vec<_> = keys.iter().map(|key| printable(key)).collect();
                lines.push(format!("{title}: {}", keys.join(", ")));
            }
        }
        lines
    }
}

fn write_keys(title: &str, keys: &[Vec<u8>], out: &mut Text<'_>) -> io::Result<()> {
    if !keys.is_empty() {
        writeln!(out, "{title}")?;
    }
    for key in keys {
        out.write_all(b"  ")?;
        out.key(key)?;
        out.write_all(b"\n")?;
    }
    Ok(())
}
