//! The plan of `apply`.

use std::io::{self, Write};

use etcdtool_client::base::printable;
use etcdtool_keys::KeyChange;
use etcdtool_keys::apply::{Counts, Plan, without_final_line_break};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::diff::{DiffDocument, write_key, write_values};
use crate::output::{Output, Table, Text, View, table};

const ONLY_LINE_BREAK: &str = "only the final line break differs";

pub(super) struct ApplyOutput<'a> {
    pub(super) plan: &'a Plan,
    pub(super) with_values: bool,
    pub(super) secret_keys: Vec<Vec<u8>>,
    pub(super) dry_run: bool,
    pub(super) revision: Option<i64>,
    pub(super) undo_command: Option<String>,
}

/// The output of `apply`.
#[derive(Serialize, JsonSchema)]
pub struct ApplyDocument<'a> {
    /// Whether this was a dry run, which writes nothing.
    dry_run: bool,
    /// Every key of the plan. `old` is its state in the cluster, and `new` the one in the sources.
    changes: Vec<PlannedChange<'a>>,
    #[serde(flatten)]
    counts: Counts,
    /// Revision of the write, or of the last one with `--batched`; null if none was confirmed.
    revision: Option<i64>,
    /// The command that undoes the writes; null without writes.
    undo_command: Option<&'a str>,
}

/// A key that is added, changed or deleted.
#[derive(Serialize, JsonSchema)]
struct PlannedChange<'a> {
    #[serde(flatten)]
    difference: DiffDocument<'a>,
    /// Whether the two values differ only in a line break at their end.
    only_line_break: bool,
}

fn is_only_line_break(change: &KeyChange) -> bool {
    let (Some(old), Some(new)) = (&change.current, &change.wanted) else {
        return false;
    };
    without_final_line_break(&old.value) == without_final_line_break(&new.value)
}

impl ApplyOutput<'_> {
    fn shows_values(&self, change: &KeyChange) -> bool {
        self.with_values && !self.secret_keys.iter().any(|key| key == change.key())
    }

    fn summary(&self) -> String {
        let Counts { added, changed, deleted, equal, ignored, kept } = self.plan.counts;
        format!(
            "{added} to add, {changed} to change, {deleted} to delete; {equal} equal, {ignored} ignored, {kept} kept"
        )
    }
}

impl View for ApplyOutput<'_> {
    fn view(&self) -> ApplyDocument<'_> {
        let changes = self.plan.changes.iter().map(|change| PlannedChange {
            difference: DiffDocument::of_change(change, self.shows_values(change)),
            only_line_break: is_only_line_break(change),
        });
        ApplyDocument {
            dry_run: self.dry_run,
            changes: changes.collect(),
            counts: self.plan.counts,
            revision: self.revision,
            undo_command: self.undo_command.as_deref(),
        }
    }
}

impl Output for ApplyOutput<'_> {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for change in &self.plan.changes {
            let difference = change.clone().into();
            write_key(&difference, out)?;
            if is_only_line_break(change) {
                write!(out, " ({ONLY_LINE_BREAK})")?;
            }
            if self.with_values && !self.shows_values(change) {
                write!(out, " (secret, not shown)")?;
            }
            writeln!(out)?;
            if self.shows_values(change) {
                write_values(&difference, out)?;
            }
        }
        writeln!(out, "{}", self.summary())
    }

    fn table(&self) -> Table {
        table!(&self.plan.changes, |change| {
            "CHANGE" => match (&change.current, &change.wanted) {
                (None, _) => "add",
                (_, None) => "delete",
                _ if is_only_line_break(change) => "change the final line break",
                _ => "change",
            },
            "KEY" => printable(change.key()),
        })
        .if_empty("no changes")
    }

    fn reasons_beside_table(&self) -> Vec<String> {
        vec![self.summary()]
    }
}
