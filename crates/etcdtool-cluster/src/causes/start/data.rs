//! Causes in the data of a member.

use etcd_files::Mismatch;
use etcdtool_client::base::{Suggestion, message};

use super::case::Case;
use crate::causes::{Cause, RemedyAction};
use crate::logs::LogEvent;
use crate::member_files::{State, WriteVerdict};

pub(super) const COPIED: &str = "data-of-other-member";
pub(super) const OTHER_CLUSTER: &str = "cluster-id-mismatch";
const CHECK_PATHS: &str =
    "check --data-dir, --wal-dir and their mounts first: the data may be somewhere else";
const NEWER_ETCD: &str = "etcd 3.5.5 and 3.5.6 fail on a partly written last record, which 3.5.7 and later can repair. Restoring a backup loses writes, so first copy the data directory and any --wal-dir, and start the newest etcd 3.5 on the copy; if that works, keep using the copy";

pub(super) fn removed(case: &Case<'_>) -> Option<Cause> {
    let who = case.who();
    // Require a quorum, because otherwise the member list may be stale.
    let unlisted = if let Some(id) = &case.id
        && case.cluster_id.is_some()
        && case.quorum().is_some()
        && case.members.iter().all(|member| member.id.to_string() != *id)
    {
        Some(format!("the cluster has no member {id}"))
    } else {
        None
    };
    let evidence = [case.line(LogEvent::Removed), unlisted];
    let replacement =
        case.listed.filter(|it| case.id.as_ref().is_some_and(|own| *own != it.id.to_string()));
    let cause = match replacement {
        Some(new) => {
            let summary =
                format!("{who} was added again, but still has the data from before its removal");
            let added =
                format!("the cluster lists a new member {} at {}", new.id, new.peer_urls.join(","));
            case.cause("added-with-old-data", summary, evidence)?.evidence(added)
        }
        None => {
            case.cause("member-removed", format!("{who} was removed from the cluster"), evidence)?
        }
    };
    Some(case.replace(cause))
}

pub(super) fn other_cluster(case: &Case<'_>) -> Option<Cause> {
    let ids = if let Some(own) = &case.cluster_id
        && let Some(seen) = case.sources.seen.and_then(|it| it.cluster_id)
        && *own != seen.to_string()
        && case.listed.is_some()
    {
        Some(format!("its cluster ID is {own}, but the other members have {seen}"))
    } else {
        None
    };
    // Both sides log the mismatch, so blame the member that has no active peer in its own cluster.
    let is_blamed = case.log.is_some_and(|log| {
        let foreign =
            log.others().filter(|(_, peer)| peer.events.contains_key(&LogEvent::PeerForeign));
        log.others().all(|(_, peer)| !peer.is_active)
            && (log.has(LogEvent::Start) || foreign.count() != 1)
    });
    let line = if is_blamed { case.line(LogEvent::ForeignRequest) } else { None };
    let summary = format!(
        "{} has data from a different cluster than the members connecting to it",
        case.who()
    );
    let cause = case.cause(OTHER_CLUSTER, summary, [ids, line])?;
    let warning = "keep clients away from it, and do not delete its data: it has the only copy of the writes that it accepted";
    Some(case.replace(cause.now(RemedyAction::advice(warning))))
}

pub(super) fn wal_corrupt(case: &Case<'_>) -> Option<Cause> {
    let damage = match case.state() {
        Some(State::WalDamaged(damage)) => Some(damage.clone()),
        Some(State::Mismatch(gap @ (Mismatch::EntriesMissing(_) | Mismatch::LogBehind(_)))) => {
            Some(gap.to_string())
        }
        _ => None,
    };
    let summary = format!("the write-ahead log of {} is damaged", case.who());
    let mut cause =
        case.cause("wal-corrupt", summary, [damage, case.line(LogEvent::WalCorrupt)])?;
    // With a quorum, a replacement loses no write, so the repair is not worth its risk.
    if case.stops_at_cut_record() && case.quorum().is_none() {
        cause = cause.now(RemedyAction::advice(NEWER_ETCD));
    }
    Some(case.replace(cause).then(check_disk()))
}

pub(super) fn database_corrupt(case: &Case<'_>) -> Option<Cause> {
    let damage = match case.state() {
        Some(State::DatabaseDamaged(damage)) => Some(damage.clone()),
        _ => None,
    };
    let summary = format!("the database of {} is damaged", case.who());
    let cause =
        case.cause("db-corrupt", summary, [damage, case.line(LogEvent::DatabaseCorrupt)])?;
    Some(case.replace(cause).then(check_disk()))
}

pub(super) fn snap_missing(case: &Case<'_>) -> Option<Cause> {
    let missing = match case.state() {
        Some(State::Mismatch(it @ Mismatch::SnapFileMissing(_))) => Some(it.to_string()),
        _ => None,
    };
    let summary =
        format!("{} is missing the .snap file that its write-ahead log starts from", case.who());
    let cause = case.cause("snap-missing", summary, [missing, case.line(LogEvent::WalNotFound)])?;
    Some(case.replace(cause))
}

pub(super) fn database_behind(case: &Case<'_>) -> Option<Cause> {
    let indexes = case.files.and_then(|files| match files.state {
        State::Mismatch(Mismatch::DatabaseBehind(snapshot)) => {
            Some((files.applied_index, snapshot))
        }
        _ => None,
    });
    let (id, state) = match indexes {
        Some((0, _)) => ("db-missing", "missing or empty"),
        Some(_) => ("db-old", "older than its log, which can happen when a disk loses writes"),
        None => ("db-old", "older than its log, or missing"),
    };
    let indexes = indexes.map(|(applied, snapshot)| {
        format!(
            "the database has applied entry {applied}; the log begins with a snapshot at {snapshot}"
        )
    });
    let summary = format!("the database of {} is {state}", case.who());
    let cause = case.cause(id, summary, [indexes, case.line(LogEvent::DatabaseBehind)])?;
    Some(case.replace(cause).then(check_disk()))
}

pub(super) fn wal_missing(case: &Case<'_>) -> Option<Cause> {
    let files = case.files.filter(|it| it.applied_index > 0)?;
    let is_missing = files.state == State::NoWalFiles
        || (files.state == State::NoWalDir && case.has(LogEvent::Bootstrapped));
    if !is_missing {
        return None;
    }
    let entry = files.applied_index;
    let missing = format!("the database has applied entry {entry}, but there is no .wal file");
    let summary = format!("the write-ahead log of {} is missing", case.who());
    let cause =
        case.cause("wal-missing", summary, [Some(missing), case.line(LogEvent::Bootstrapped)])?;
    Some(case.replace(cause.now(RemedyAction::advice(CHECK_PATHS))))
}

pub(super) fn wiped(case: &Case<'_>) -> Option<Cause> {
    let has_empty_log =
        case.event(LogEvent::LogTooShort).is_some_and(|it| it.text.contains("[lastIndex(0)]"));
    let mut line = case.line(LogEvent::Bootstrapped);
    if line.is_none() && has_empty_log {
        line = case.line(LogEvent::LogTooShort);
    }
    // Require an earlier start, because a member that never started has no data either. The cluster
    // lists it without a name.
    let has_started =
        line.is_some() || (case.log.is_none() && case.listed.is_some_and(|it| !it.name.is_empty()));
    let empty = if has_started
        && let Some(files) = case.files
        && files.applied_index == 0
        && matches!(files.state, State::NoWalDir | State::NoWalFiles)
    {
        Some(format!("{} has no write-ahead log and no keys", files.data_dir.display()))
    } else {
        None
    };
    let summary = format!("{} has lost its data, but the cluster still lists it", case.who());
    let cause = case.cause("data-wiped", summary, [line, empty])?;
    Some(case.replace(cause.now(RemedyAction::advice(CHECK_PATHS))))
}

pub(super) fn rolled_back(case: &Case<'_>) -> Option<Cause> {
    let summary = format!(
        "{} is missing entries that it had acknowledged, which can happen when it is started without its data or from an old copy",
        case.who()
    );
    let cause = case.cause("data-rolled-back", summary, [case.line(LogEvent::LogTooShort)])?;
    Some(
        case.replace(cause).then(RemedyAction::advice(
            "never start a single member from a backup or a disk snapshot",
        )),
    )
}

/// Detects intact files with the cluster's IDs but a different timeline, as when one side was
/// restored.
pub(super) fn other_timeline(case: &Case<'_>) -> Option<Cause> {
    let WriteVerdict::Differs(reason) = &case.files?.write_verdict else {
        return None;
    };
    case.listed?;
    let summary = format!(
        "{}'s data has a different history from the cluster's, although the IDs match",
        case.who()
    );
    let cause = case.cause("data-of-other-history", summary, [Some(reason.clone())])?;
    Some(case.replace(cause))
}

/// Detects a member that was started on a copy of another member's directory, and so has that
/// member's ID.
pub(super) fn of_other_member(case: &Case<'_>) -> Option<Cause> {
    let log = case.log.filter(|it| !it.is_mixed)?;
    let owner = case.sources.listed(log.id.as_ref()?)?;
    let member = case.members.iter().find(|member| {
        let has_logged_url = member.peer_urls.iter().any(|url| log.flags.peer_urls.contains(url));
        member.id != owner.id && has_logged_url && member.read_seconds.is_err()
    })?;
    // If the owner is down, it may instead have been started with the other member's flags by
    // mistake.
    if !owner.is_up() {
        return None;
    }
    let who = member.shown_name();
    let summary = format!("{who} is running on a copy of another member's data");
    let evidence = format!(
        "{}: it starts as member {}, but the member at its peer URL is {}",
        log.source, owner.id, member.id
    );
    Some(
        Cause::new(COPIED, Some(&who), summary)
            .evidence(evidence)
            .now(RemedyAction::advice(format!(
                "stop etcd at {}, and keep its files: two processes with the same ID can break the cluster",
                member.peer_urls.join(",")
            )))
            .then(RemedyAction::advice(
                message!("start it with its own data, or use `{}` and a new, empty --data-dir", Suggestion::on_cluster("member replace")),
            )),
    )
}

pub(super) fn wal_torn(case: &Case<'_>) -> Option<Cause> {
    // A repaired log explains only a past interruption, not why a member is down now.
    if !case.has(LogEvent::Ready) || case.listed.is_some() {
        return None;
    }
    let summary = format!(
        "etcd truncated the end of {}'s write-ahead log, which can happen after a crash during a write",
        case.who()
    );
    let cause = case.cause("wal-torn", summary, [case.line(LogEvent::WalRepaired)])?;
    Some(
        cause
            .now(RemedyAction::advice(
                "if it crashed, there is nothing to do: the write was never acknowledged",
            ))
            .then(RemedyAction::advice(
                "if there was no crash, the file was damaged: check the disk",
            )),
    )
}

fn check_disk() -> RemedyAction {
    RemedyAction::advice("check the disk, and make sure that it does not lose acknowledged writes")
}
