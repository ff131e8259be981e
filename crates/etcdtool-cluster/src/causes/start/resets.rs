//! A member that has started without its data, or with `--force-new-cluster`. It works, so only its
//! log shows the loss.

use etcdtool_client::base::{Suggestion, message, time};

use super::case::{Case, quote};
use crate::causes::{Cause, Gap, RemedyAction};
use crate::logs::{LogEvent, Tally};

pub(super) const EMPTY_START: &str = "empty-start";
pub(super) const FORCED_START: &str = "forced-new-cluster";

/// An earlier empty or forced start no longer prevents "nothing found" if the log ends more than
/// this many seconds after it.
const DAY: i64 = 24 * 3600;

pub(super) fn empty_start(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let who = case.who();
    let start = log.empty_start()?;
    let line = quote(log, start);
    let earlier = format!("an earlier start in {} had data", log.source);
    let date = start.time.map(|it| format!(" on {}", time::date(it)));
    let summary = format!(
        "{who} started without its data{}, as a new, empty member",
        date.unwrap_or_default()
    );
    let cause = case.cause(EMPTY_START, summary, [Some(line), Some(earlier)])?;

    if start.time.is_some_and(|it| case.sources.now - it > DAY) {
        return Some(cause.now(RemedyAction::advice(
            "if that was intended, pass only the later log lines; otherwise keep all files, because the old data and its backups do not have the writes made since then",
        )));
    }
    Some(
        cause
            .now(RemedyAction::advice(format!(
                "unless that was intended, keep clients away from {who}, and keep its new files"
            )))
            .now(RemedyAction::advice(
                "check --data-dir, --wal-dir and their mounts: the old data may be somewhere else, and you can start etcd on it again",
            ))
            .then(RemedyAction::advice(message!(
                "if no member has the old data, restore a backup with `{}`: see `{}`",
                Suggestion::local("snapshot restore --in-place"),
                Suggestion::local("help restore")
            ))),
    )
}

/// Evidence for another cause: the member runs without its data, and the rest of its cluster still
/// connects to it.
pub(super) fn loss_beside_peers(case: &Case<'_>) -> Option<String> {
    let log = case.log.filter(|log| log.has(LogEvent::ForeignRequest) && !log.has_failed())?;
    log.empty_start()?;
    Some(format!("{} started without its earlier data: keep clients away from it", case.who()))
}

pub(super) fn forced_start(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let who = case.who();
    let line = quote(log, log.forced_start()?);
    let summary = format!(
        "{who} has --force-new-cluster set, which removes all other members every time it starts"
    );
    let cause = case.cause(FORCED_START, summary, [Some(line)])?;
    Some(
        cause
            .now(RemedyAction::advice(format!(
                "remove --force-new-cluster or ETCD_FORCE_NEW_CLUSTER from {who}'s configuration, and restart it"
            )))
            .now(RemedyAction::advice(format!(
                "keep the other members' files: they may have writes that {who} is missing"
            )))
            .then(RemedyAction::advice(
                "to add them back, run this command with each member's --log and --data-dir",
            ))
            .then(RemedyAction::advice(message!(
                "if one of them has more writes, keep clients away, and rebuild the cluster from that member with `{}`",
                Suggestion::local("member recover")
            ))),
    )
}

/// Returns gaps for empty or forced starts before the last start. Each may have been a repair or an
/// unnoticed data loss.
pub(super) fn earlier(case: &Case<'_>) -> Vec<Gap> {
    // Earlier starts do not matter if the member has since joined with new data.
    let Some(log) = case.log.filter(|it| !it.has(LogEvent::NoData)) else {
        return Vec::new();
    };

    let gap = |tally: &Tally, how: &str| {
        let date = tally.time.map(|it| format!(" on {}", time::date(it)));
        let age = log.end.zip(tally.time).map(|(end, time)| end - time);
        Gap {
            subject: format!(
                "whether keys were lost: {} started {how}{}, before its last start in {}",
                case.who(),
                date.unwrap_or_default(),
                log.source
            ),
            needs: "if that was intended, pass only the later log lines".into(),
            is_essential: age.is_none_or(|age| age <= DAY),
        }
    };

    let mut gaps = Vec::new();
    if let Some(start) = &log.resets.empty
        && !log.has_failed()
    {
        gaps.push(gap(start, "without its data"));
    }
    if let Some(start) = &log.resets.forced
        && log.forced_start().is_none()
    {
        gaps.push(gap(start, "with --force-new-cluster"));
    }
    gaps
}
