//! `undelete --wal`: the values of deleted keys in the write-ahead log of a member.

use std::sync::Arc;

use super::{Terms, UndeleteArgs, accept, describe, keep_missing};
use crate::base::error::{Error, Kind, Result};
use crate::base::{MAX_LISTED_KEYS, counted, printable};
use crate::client::{self, Pair};
use crate::commands::kv::revert::restore::Restoration;
use crate::keys::diff::KeyDifference;
use crate::keys::past::When;
use crate::keys::past::deletion::Deletion;
use crate::keys::past::wal::{Chosen, Doubts, LoggedHistory, MemberLog};
use crate::output::undecided::UndecidedKey;
use crate::settings::context::Context;

const LOG: Terms = Terms {
    source: "write-ahead log",
    step: "entry",
    steps: "entries",
    flag: "--until-index",
    elsewhere: "it has only the keys that were written since its first entry; --base FILE adds those of a snapshot",
};

/// The keys to restore. `index` is that of the state, or else the end of the search for the last deletion.
pub(super) async fn missing_keys(
    args: &UndeleteArgs,
    log: &Arc<LoggedHistory>,
    mut index: u64,
    cx: &Context,
) -> Result<Restoration> {
    let (range, reporter) = (args.options.range(), cx.reporter());
    let (mut deletion, mut has_unnamed_keys) = (None, true);
    if !args.wal.has_end(&args.options.when) {
        let (found, last_incomplete, undecided) = log.last_deletion(&range, index)?;
        let found = accept(found, &range, &LOG, cx)?;
        let (first, last) = found.revisions;
        let is_part = |index: &&u64| (first..=last).contains(&index.cast_signed());
        if let Some(entry) = undecided.iter().rfind(is_part) {
            reporter.warn_always(&format!(
                "etcd may have refused the deletion in entry {entry}: --until-index restores the keys of an earlier one"
            ));
        }
        check_is_last(args, log, &found, index, cx).await?;
        index = found.revisions.0.cast_unsigned().saturating_sub(1);
        (deletion, has_unnamed_keys) = (Some(found), last_incomplete > index);
    }
    let state = args.options.open(&When::entry(log, index), cx).await?;
    let changes = args.options.changes(&state, cx).await?;
    if changes.keys.0 == 0 {
        let keys = describe(&range);
        let message = format!("the write-ahead log does not have {keys} at entry {index}");
        return Err(Error::new(Kind::NotFound, message).hint(LOG.elsewhere));
    }
    let none = Doubts::default();
    let doubts = state.doubts.as_ref().unwrap_or(&none);
    if doubts.may_lack && has_unnamed_keys && !range.is_single() {
        let reach = log.log().describe();
        reporter.warn_always(&format!(
            "{reach}; keys that were last written before can be missing"
        ));
    }
    let mut differences = changes.differences;
    let existing = differences.iter().filter(|it| it.old.is_none());
    let existing = Vec::from_iter(existing.map(|it| it.key().to_vec()));
    let all = format!("--until-index {index}");
    keep_missing(&mut differences, args, deletion.as_ref(), &all, cx);

    let filter = args.filter.patterns();
    let undecided = Vec::from_iter(doubts.undecided.iter().filter(|(key, it)| {
        let values = it.candidates.iter().filter_map(|it| it.value.as_deref());
        let is_accepted = |value| {
            filter.accepts(&Pair {
                key,
                value,
                ..Pair::default()
            })
        };
        match it.chosen {
            Chosen::Lacking | Chosen::Absent => {
                deletion.as_ref().is_none_or(|it| it.keys.contains(*key))
                    && existing.binary_search(key).is_err()
                    && values.chain([&[][..]]).any(is_accepted)
            }
            _ => differences
                .binary_search_by_key(&&key[..], KeyDifference::key)
                .is_ok(),
        }
    }));
    let guessed = if args.wal.certain {
        differences.retain(|it| !doubts.undecided.contains_key(it.key()));
        "leaving out the undecided value of"
    } else {
        "the write-ahead log does not decide the value of"
    };
    for (chosen, problem) in [
        (&[Chosen::Likely, Chosen::Outdated][..], guessed),
        (&[Chosen::Lacking], "the write-ahead log has no value of"),
        (&[Chosen::Absent], "assuming the absence of"),
    ] {
        let keys = undecided
            .iter()
            .filter(|(_, it)| chosen.contains(&it.chosen));
        warn_of(keys.map(|(key, _)| &key[..]).collect(), problem, cx);
    }
    if !undecided.is_empty() {
        reporter.status("-o json lists the candidates of these keys; --base FILE decides more with a snapshot, and --certain restores only decided keys");
    }
    let mut restoration = Restoration::plan(&args.options, differences, &state, cx).await?;
    let undecided = undecided
        .into_iter()
        .map(|(key, it)| UndecidedKey::new(key, &it.candidates));
    restoration.undecided = Some(undecided.collect());
    Ok(restoration)
}

/// Fails if the cluster has lost keys that the log still has at its end. A copy is soon behind, and so is a member that is down.
async fn check_is_last(
    args: &UndeleteArgs,
    log: &Arc<LoggedHistory>,
    deletion: &Deletion,
    end: u64,
    cx: &Context,
) -> Result<()> {
    if !has_gone_on(log.log(), cx).await? {
        return Ok(());
    }
    let state = args.options.open(&When::entry(log, end), cx).await?;
    let changes = args.options.changes(&state, cx).await?;
    let is_decided = |key: &[u8]| {
        state
            .doubts
            .iter()
            .all(|it| !it.undecided.contains_key(key))
    };
    let lost = changes
        .differences
        .iter()
        .filter(|it| it.new.is_none() && it.old.as_ref().is_some_and(|old| old.lease == 0));
    let Some(lost) = lost.min_by_key(|it| !is_decided(it.key())) else {
        return Ok(());
    };
    let (key, before) = (printable(lost.key()), deletion.revisions.0 - 1);
    let choice = format!(
        "--until-index {end} restores the keys of later deletions, and --until-index {before} those that existed before the write-ahead log's last one"
    );
    // etcd may have refused the write of an undecided key.
    if !is_decided(lost.key()) {
        cx.reporter().warn_always(&format!(
            "'{key}' was probably deleted after the end of the write-ahead log: {choice}"
        ));
        return Ok(());
    }
    let message =
        format!("nothing was restored: '{key}' was deleted after the end of the write-ahead log");
    Err(Error::new(Kind::ConditionNotMet, message).hint(choice))
}

/// Whether the cluster is that of the log, and has later entries.
async fn has_gone_on(log: &MemberLog, cx: &Context) -> Result<bool> {
    let connection = cx.endless_connection().with_command_timeout();
    // Some versions allow the status only for root.
    let status = client::status(&connection).await;
    if status.is_ok_and(|it| it.raft_index <= log.content().last_index) {
        return Ok(false);
    }
    match client::list_members(&connection, false).await {
        Ok(list) => Ok(list.members.iter().any(|it| it.id == log.content().member)),
        Err(error) if error.kind() == Kind::Unreachable => Err(error),
        Err(_) => Ok(true),
    }
}

fn warn_of(keys: Vec<&[u8]>, problem: &str, cx: &Context) {
    if keys.is_empty() {
        return;
    }
    let count = counted(keys.len(), "key", "keys");
    let more = if keys.len() > MAX_LISTED_KEYS {
        ", …"
    } else {
        ""
    };
    let listed = keys.into_iter().take(MAX_LISTED_KEYS).map(printable);
    let keys = Vec::from_iter(listed).join(", ");
    cx.reporter()
        .warn_always(&format!("{problem} {count}: {keys}{more}"));
}
