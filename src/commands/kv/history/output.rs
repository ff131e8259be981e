//! The output of `history`.

use std::collections::BTreeMap;
use std::io::{self, Write};

use etcd_client::proto::PbResponseHeader;
use etcdtool_backups::changes::Receipt;
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{DELETE, Event};
use etcdtool_keys::diff::KeyDifference;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::diff::{write_value, write_values};
use crate::output::key_value::KeyValue;
use crate::output::{Cell, Header, List, Table, Text, Tone, table};

/// The output of `history`. With jsonl each change is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct HistoryOutput {
    /// Response header. The history ends at its revision.
    header: Header,
    /// The changes, the newest one last.
    // Always empty, because the changes are printed as they arrive.
    changes: Vec<Change<'static>>,
    /// Revision of the last compaction that has removed changes; 0 if none has.
    pub compact_revision: i64,
    /// The warnings on standard error.
    pub warnings: Vec<String>,
    /// Whether to show how each change differs from the previous value.
    #[serde(skip)]
    with_diff: bool,
    /// Revisions with their times, the oldest one first.
    #[serde(skip)]
    times: Vec<(i64, String)>,
    /// The times of the revisions that `backup follow` has saved.
    #[serde(skip)]
    pub receipts: BTreeMap<i64, Receipt>,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum ChangeType {
    Put,
    Delete,
}

/// A change.
#[derive(Debug, Serialize, JsonSchema)]
struct Change<'a> {
    r#type: ChangeType,
    /// The key and its new value. Its `mod_revision` is that of the change.
    kv: KeyValue<'a>,
    /// The previous key and value, with `--diff` and if they are not compacted.
    prev_kv: Option<KeyValue<'a>>,
    /// The last known time before the change, with `--backups`; null if there is none.
    after: Option<String>,
    /// The first known time after the change, with `--backups`; null if there is none.
    before: Option<String>,
    /// The time at which `backup follow` received the change, with `--backups`; null if it is
    /// unknown.
    time: Option<String>,
    /// Whether the change was received after an outage, so that `time` is only an upper bound.
    late: bool,
}

impl ChangeType {
    fn of(event: &Event) -> Self {
        if event.r#type == DELETE { Self::Delete } else { Self::Put }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Put => "put",
            Self::Delete => "delete",
        }
    }

    pub(super) fn tone(self) -> Tone {
        match self {
            Self::Put => Tone::Plain,
            Self::Delete => Tone::Bad,
        }
    }
}

fn pair(event: &Event) -> Pair<'_> {
    event.kv.as_ref().map_or_else(Pair::default, Pair::from)
}

fn value_cell(event: &Event) -> Cell {
    match ChangeType::of(event) {
        ChangeType::Put => Cell::value(pair(event).value),
        ChangeType::Delete => "".into(),
    }
}

impl HistoryOutput {
    /// Creates an empty list. `times` pairs revisions with their times, oldest first.
    pub fn new(header: PbResponseHeader, with_diff: bool, times: Vec<(i64, String)>) -> Self {
        Self {
            header: Some(header).into(),
            changes: Vec::new(),
            compact_revision: 0,
            warnings: Vec::new(),
            with_diff,
            times,
            receipts: BTreeMap::new(),
        }
    }

    fn has_times(&self) -> bool {
        !self.times.is_empty() || !self.receipts.is_empty()
    }

    /// The last known time before this revision, and the first known time at or after it.
    fn times_around(&self, revision: i64) -> (Option<&str>, Option<&str>) {
        let next = self.times.partition_point(|(known, _)| *known < revision);
        let time = |index: usize| self.times.get(index).map(|(_, time)| time.as_str());
        (next.checked_sub(1).and_then(time), time(next))
    }

    /// When this revision was made; empty without `--backups`.
    fn time(&self, revision: i64) -> String {
        if let Some(receipt) = self.receipts.get(&revision) {
            let bound = if receipt.is_late { "at or before " } else { "" };
            return format!("{bound}{}", receipt.timestamp());
        }
        match self.times_around(revision) {
            (Some(after), Some(before)) => format!("between {after} and {before}"),
            (Some(after), None) => format!("after {after}"),
            (None, Some(before)) => format!("before {before}"),
            (None, None) => String::new(),
        }
    }
}

impl List for HistoryOutput {
    const ITEMS: &'static str = "changes";
    type Item<'i> = &'i Event;

    fn view(&self, event: Self::Item<'_>) -> impl Serialize {
        let (after, before) = self.times_around(pair(event).mod_revision);
        let receipt = self.receipts.get(&pair(event).mod_revision);
        Change {
            time: receipt.map(Receipt::timestamp),
            late: receipt.is_some_and(|it| it.is_late),
            r#type: ChangeType::of(event),
            kv: KeyValue::new(pair(event), event.r#type != DELETE),
            prev_kv: match &event.prev_kv {
                Some(previous) if self.with_diff => Some(KeyValue::new(previous, true)),
                _ => None,
            },
            after: after.map(str::to_owned),
            before: before.map(str::to_owned),
        }
    }

    fn plain(&self, event: &Event, out: &mut Text<'_>) -> io::Result<()> {
        let change = ChangeType::of(event);
        let kv = pair(event);
        write!(out, "revision {}: ", kv.mod_revision)?;
        out.in_tone(change.tone(), |out| {
            write!(out, "{} ", change.name())?;
            out.key(kv.key)
        })?;
        if self.has_times() {
            write!(out, " ({})", self.time(kv.mod_revision))?;
        }
        out.write_all(b"\n")?;
        if self.with_diff {
            let old = event.prev_kv.as_ref().map(|kv| Pair::from(kv).into());
            let new = (event.r#type != DELETE).then(|| kv.into());
            return write_values(&KeyDifference { old, new }, out);
        }
        match change {
            ChangeType::Put => write_value(kv.value, out),
            ChangeType::Delete => Ok(()),
        }
    }

    fn table<'i>(&self, events: impl IntoIterator<Item = &'i Event>) -> Table {
        if self.has_times() {
            return table!(events, |event| {
                "REV" => pair(event).mod_revision,
                "TIME" => self.time(pair(event).mod_revision),
                "CHANGE" => ChangeType::of(event).name(),
                "KEY" => Cell::key(pair(event).key),
                "VALUE" => value_cell(event),
            })
            .expendable(["CHANGE", "TIME"])
            .if_empty("no changes");
        }
        table!(events, |event| {
            "REV" => pair(event).mod_revision,
            "CHANGE" => ChangeType::of(event).name(),
            "KEY" => Cell::key(pair(event).key),
            "VALUE" => value_cell(event),
        })
        .expendable(["CHANGE"])
        .if_empty("no changes")
    }
}
