//! `history --wal`: the requests in the write-ahead log of a member.

use std::io::{self, Write};

use etcd_files::model::Change;
use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::past::wal::{Doubt, LoggedHistory, LoggedWrite, WriteOutcome};
use etcdtool_kubernetes::KeyNames;
use etcdtool_kubernetes::wal::entry_before;
use schemars::JsonSchema;
use serde::Serialize;

use super::output::ChangeType;
use crate::output::diff::write_value;
use crate::output::key_value::{Key, lease_id, text_or_base64};
use crate::output::{Cell, List, Printer, Table, Text, table};
use crate::settings::context::Context;

/// Shows the logged writes to `range`. `since` is a Unix time.
pub(super) fn show(
    history: &LoggedHistory,
    range: &KeyRange,
    since: Option<i64>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let mut show = printer.list::<LogHistoryOutput>()?;
    let log = history.log();
    let mut list = LogHistoryOutput {
        first_index: log.first_index(),
        last_index: log.content().last_index,
        changes: Vec::new(),
        warnings: Vec::new(),
    };

    let mut reach = log.describe();
    if history.may_lack(range) {
        reach += "; keys last written before these entries are missing";
    }
    cx.reporter().status(&reach);

    let after = match since {
        Some(at) => entry_before(history, at, cx.reporter())?,
        None => 0,
    };
    show.begin(&list)?;
    let mut is_empty = true;
    history.each_write(range, list.last_index, |write| {
        if write.index <= after {
            return Ok(());
        }
        is_empty = false;
        show.item(&list, write)
    })?;
    list.warnings = cx.reporter().warnings();
    show.end(&list)?;

    // Replace the default hint, because it names a flag that this command does not have.
    log.check_intact().map_err(|error| error.hint("use the write-ahead log of another member"))?;
    if is_empty {
        cx.reporter().status("the write-ahead log has no matching writes");
    }
    Ok(Outcome::DONE)
}

/// The output of `history --wal`. With jsonl each change is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LogHistoryOutput {
    /// Index of the first entry of the log.
    first_index: u64,
    /// Index of its last entry.
    last_index: u64,
    /// The requested changes, the newest one last.
    // Always empty, because the changes are printed as they are read.
    changes: Vec<RequestedChange<'static>>,
    /// The warnings on standard error.
    warnings: Vec<String>,
}

/// A change that was requested. Keys and values are text if they are UTF-8, else base64.
#[derive(Debug, Serialize, JsonSchema)]
struct RequestedChange<'a> {
    /// Index of the entry in the log. The changes of a transaction have the same one.
    index: u64,
    /// The revision that the change created; null if it created none, or if the log does not
    /// determine it.
    revision: Option<i64>,
    r#type: ChangeType,
    #[serde(flatten)]
    key: Key<'a>,
    /// The exclusive end of a deleted range; a zero byte for no limit.
    range_end: Option<Key<'a>>,
    /// Missing for a deletion, and for a put that keeps the value.
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value_base64: Option<String>,
    /// ID of the attached lease, or of the lease whose revocation or expiry deletes the key, in
    /// hex.
    lease: Option<String>,
    /// The user, or the common name of the client's certificate.
    user: Option<String>,
    /// The Kubernetes object with this key, for example `configmap/settings -n shop`; null for
    /// other keys.
    object: Option<String>,
    /// Whether etcd has applied the change.
    outcome: WriteOutcome,
    /// Why the change was not applied, or may not have been; null if it was applied.
    doubt: Option<Doubt>,
}

fn change_type(write: &LoggedWrite<'_>) -> ChangeType {
    match write.change {
        Change::Put { .. } => ChangeType::Put,
        Change::Delete { .. } | Change::Revoke { .. } => ChangeType::Delete,
    }
}

fn range_end<'a>(write: &LoggedWrite<'a>) -> Option<&'a [u8]> {
    match write.change {
        Change::Delete { end } if !end.is_empty() => Some(end),
        _ => None,
    }
}

/// The notes for a write: its Kubernetes object, range, user and outcome.
fn notes(write: &LoggedWrite<'_>) -> Vec<String> {
    let change = match (write.change, range_end(write)) {
        (_, Some(end)) if KeyRange::prefix(write.key).end() == Some(end) => {
            Some("prefix".to_owned())
        }
        (_, Some(b"\0")) => Some("and all later keys".to_owned()),
        (_, Some(end)) => Some(format!("up to {}", printable(end))),
        (Change::Put { value: None, .. }, _) => Some("same value".to_owned()),
        (Change::Revoke { .. }, _) => Some("end of its lease".to_owned()),
        _ => None,
    };
    let user = (!write.user.is_empty()).then(|| format!("by {}", printable(write.user)));
    let object = KeyNames::object(write.key).map(|it| printable(it.as_bytes()).into_owned());
    [object, change, user, write.describe()].into_iter().flatten().collect()
}

impl List for LogHistoryOutput {
    const ITEMS: &'static str = "changes";
    type Item<'i> = &'i LoggedWrite<'i>;

    fn view(&self, write: Self::Item<'_>) -> impl Serialize {
        let (value, value_base64) = write.value().map_or((None, None), text_or_base64);
        RequestedChange {
            index: write.index,
            revision: write.revision,
            r#type: change_type(write),
            key: write.key.into(),
            range_end: range_end(write).map(Key::from),
            value,
            value_base64,
            lease: match write.change {
                Change::Put { lease, .. } | Change::Revoke { lease } => lease_id(lease),
                Change::Delete { .. } => None,
            },
            user: (!write.user.is_empty())
                .then(|| String::from_utf8_lossy(write.user).into_owned()),
            object: KeyNames::object(write.key),
            outcome: write.outcome(),
            doubt: write.doubt(),
        }
    }

    fn plain(&self, write: Self::Item<'_>, out: &mut Text<'_>) -> io::Result<()> {
        let change = change_type(write);
        let notes = notes(write);
        write!(out, "entry {}: ", write.index)?;
        out.in_tone(change.tone(), |out| {
            write!(out, "{} ", change.name())?;
            out.key(write.key)
        })?;
        if !notes.is_empty() {
            write!(out, " ({})", notes.join(", "))?;
        }
        out.write_all(b"\n")?;
        match write.value() {
            Some(value) => write_value(value, out),
            None => Ok(()),
        }
    }

    fn table<'i>(&self, writes: impl IntoIterator<Item = Self::Item<'i>>) -> Table {
        table!(writes, |write| {
            "INDEX" => write.index,
            "REVISION" => write.revision.map(|it| it.to_string()).unwrap_or_default(),
            "CHANGE" => change_type(write).name(),
            "KEY" => Cell::key(write.key),
            "NOTES" => notes(write).join(", "),
            "VALUE" => write.value().map_or_else(|| "".into(), Cell::value),
        })
        .if_empty("no writes")
    }
}
