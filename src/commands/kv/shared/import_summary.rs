//! The result of `import`, `revert` and `undelete` as text.

use std::io::{self, Write};

use etcdtool_client::base::{ConnectionFlags, MAX_LISTED_KEYS, Suggestion, counted, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::KeyChange;
use etcdtool_keys::import::ImportStats;

use crate::output::undecided::UndecidedKey;
use crate::output::{Text, readable_size};

/// What the output of a restoring command shows about the planned keys.
#[derive(Debug, Default)]
pub struct RestoredKeys {
    /// The number of keys to restore, if it is known.
    pub total: Option<u64>,
    /// A line for each of the first keys. It shows the size instead of the value, because any value
    /// can be a secret.
    lines: Vec<String>,
    /// The command that prints the values; none if all keys are deleted.
    get_command: Option<String>,
    /// The keys whose state the write-ahead log leaves uncertain; `None` for other sources.
    pub undecided: Option<Vec<UndecidedKey>>,
    /// The keys that `undelete` leaves out because they were created again; `None` for other
    /// commands.
    pub recreated: Option<Vec<Vec<u8>>>,
}

impl RestoredKeys {
    /// Summarizes the plan.
    pub fn new(
        writes: &[KeyChange],
        undecided: Option<Vec<UndecidedKey>>,
        range: &KeyRange,
        flags: &ConnectionFlags,
    ) -> Self {
        let lines = writes.iter().take(MAX_LISTED_KEYS).map(|change| {
            let key = printable(change.key());
            match &change.wanted {
                Some(old) => format!("{key} ({})", readable_size(old.value.len() as u64)),
                None => format!("{key} (deleted)"),
            }
        });
        let has_values = writes.iter().any(|key| key.wanted.is_some());
        Self {
            total: Some(writes.len() as u64),
            lines: lines.collect(),
            get_command: has_values.then(|| get_command(range).render(flags)),
            undecided,
            recreated: None,
        }
    }

    /// A summary with only the number of keys, not their names.
    pub fn counted(total: Option<u64>) -> Self {
        Self { total, ..Self::default() }
    }
}

fn get_command(range: &KeyRange) -> Suggestion {
    let key = range.key();
    Suggestion::on_cluster("get")
        .words(if range.is_single() { "" } else { "--prefix" })
        .operand(if range.is_whole_keyspace() { &[] } else { key })
}

pub(super) fn write(
    stats: &ImportStats,
    restored: Option<&RestoredKeys>,
    out: &mut Text<'_>,
) -> io::Result<()> {
    let verb = if restored.is_some() { "restored" } else { "imported" };
    let keys = |count: u64| counted(count, "key", "keys");
    let mut sentence = match (stats.written.saturating_sub(stats.deleted), stats.deleted) {
        (written, 0) => format!("{verb} {}", keys(written)),
        (0, deleted) => format!("deleted {}", keys(deleted)),
        (written, deleted) => format!("{verb} {} and deleted {deleted}", keys(written)),
    };
    match (stats.first_revision, stats.last_revision) {
        (_, 0) => {}
        (first, last) if first == last => sentence += &format!(" in revision {last}"),
        (first, last) => sentence += &format!(" in revisions {first} to {last}"),
    }
    for (count, state) in [
        (stats.equal, "already equal"),
        (stats.skipped, "skipped"),
        (stats.conflicts, "changed by other clients and not written"),
        (stats.failed, "failed"),
    ] {
        if count > 0 {
            sentence += &format!("; {count} {state}");
        }
    }
    out.sentence(&sentence)?;

    // List the keys only if all were restored. After a conflict, a failure or a signal, some have
    // another value.
    let done = stats.written + stats.equal;
    let Some(keys) = restored.filter(|keys| keys.total == Some(done)) else {
        return Ok(());
    };
    for line in &keys.lines {
        writeln!(out, "  {line}")?;
    }
    let more = done.saturating_sub(keys.lines.len() as u64);
    if more > 0 && !keys.lines.is_empty() {
        writeln!(out, "  … and {more} more")?;
    }

    match &keys.get_command {
        Some(command) => writeln!(out, "values: {command}"),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn get_command_selects_the_same_keys() {
        for (range, arguments) in [
            (KeyRange::single("a b"), "get 'a b'"),
            (KeyRange::prefix("-a"), "get --prefix -- -a"),
            (KeyRange::prefix(""), "get --prefix ''"),
        ] {
            assert_eq!(get_command(&range).quoted_arguments(), arguments);
        }
    }
}
