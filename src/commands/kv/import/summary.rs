//! The result of `import`, `revert` and `undelete` on a terminal.

use std::io::{self, Write};

use etcd_client::proto::PbKeyValue;

use crate::base::{MAX_LISTED_KEYS, counted, printable};
use crate::keys::diff::KeyDifference;
use crate::keys::import::ImportStats;
use crate::kubernetes::KeyNames;
use crate::output::undecided::UndecidedKey;
use crate::output::{Text, readable_size};

/// Maximum number of characters of a value that is shown.
const MAX_VALUE: usize = 60;
/// A value is not shown if it or its key contains one of these: the user has not asked to see it.
const SECRET_WORDS: [&str; 8] = [
    "secret",
    "pass",
    "pwd",
    "token",
    "credential",
    "private",
    "auth",
    "key",
];

/// The plan of a command that restores keys, as far as its output needs it.
#[derive(Debug, Default)]
pub struct RestoredKeys {
    /// The number of keys to restore, if it is known.
    pub total: Option<u64>,
    /// A line for each of the first keys.
    lines: Vec<String>,
    /// The keys that a write-ahead log does not decide; none for other sources.
    pub undecided: Option<Vec<UndecidedKey>>,
}

impl RestoredKeys {
    /// The old side of each difference is the state to restore.
    pub fn new(differences: &[KeyDifference], undecided: Option<Vec<UndecidedKey>>) -> Self {
        let lines = differences.iter().take(MAX_LISTED_KEYS).map(|it| {
            let state = it
                .old
                .as_ref()
                .map_or_else(|| "(deleted)".to_owned(), value);
            format!("{} {state}", printable(it.key()))
        });
        Self {
            total: Some(differences.len() as u64),
            lines: lines.collect(),
            undecided,
        }
    }

    /// Without the names of the keys.
    pub fn counted(total: Option<u64>) -> Self {
        Self {
            total,
            ..Self::default()
        }
    }
}

fn may_be_secret(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes).to_lowercase();
    let has_login = text
        .split_once(':')
        .is_some_and(|(_, rest)| rest.contains('@'));
    has_login || SECRET_WORDS.iter().any(|word| text.contains(word))
}

/// The value in one short line. Binary values, Kubernetes objects and likely secrets have only their size.
fn value(kv: &PbKeyValue) -> String {
    let size = readable_size(kv.value.len() as u64);
    let text = str::from_utf8(&kv.value).ok();
    let is_secret = may_be_secret(&kv.key) || may_be_secret(&kv.value);
    let is_hidden = is_secret || KeyNames::object(&kv.key).is_some();
    let text = text.filter(|it| !it.contains('\0') && !is_hidden);
    let Some(text) = text.filter(|it| !it.is_empty()) else {
        return format!("({size})");
    };
    let start = String::from_iter(text.chars().take(MAX_VALUE));
    let shown = printable(start.as_bytes());
    if start.len() < text.len() {
        format!("= {shown}… ({size})")
    } else {
        format!("= {shown}")
    }
}

pub(super) fn write(
    tally: &ImportStats,
    restored: Option<&RestoredKeys>,
    out: &mut Text<'_>,
) -> io::Result<()> {
    let verb = restored.map_or("imported", |_| "restored");
    let keys = |count: u64| counted(count, "key", "keys");
    let mut sentence = match (tally.written.saturating_sub(tally.deleted), tally.deleted) {
        (written, 0) => format!("{verb} {}", keys(written)),
        (0, deleted) => format!("deleted {}", keys(deleted)),
        (written, deleted) => format!("{verb} {} and deleted {deleted}", keys(written)),
    };
    match (tally.first_revision, tally.last_revision) {
        (_, 0) => {}
        (first, last) if first == last => sentence += &format!(" in revision {last}"),
        (first, last) => sentence += &format!(" in revisions {first} to {last}"),
    }
    for (count, state) in [
        (tally.unchanged, "already equal"),
        (tally.skipped, "skipped"),
        (tally.conflicts, "changed by other clients and not written"),
        (tally.failed, "failed"),
    ] {
        if count > 0 {
            sentence += &format!("; {count} {state}");
        }
    }
    out.sentence(&sentence)?;
    // After a conflict, a failure or a signal, some of the planned keys have another value.
    let done = tally.written + tally.unchanged;
    let Some(RestoredKeys { lines, .. }) = restored.filter(|it| it.total == Some(done)) else {
        return Ok(());
    };
    lines.iter().try_for_each(|it| writeln!(out, "  {it}"))?;
    match done.saturating_sub(lines.len() as u64) {
        more @ 1.. if !lines.is_empty() => writeln!(out, "  … and {more} more"),
        _ => Ok(()),
    }
}
