//! A member that cannot catch up, because each transfer of the database to it fails.

use etcdtool_client::base::{Suggestion, counted, message};

use super::case::{Case, quote, works};
use crate::causes::{Cause, MEMBER_DOWN, RemedyAction};
use crate::logs::{LogOutput, Tally};

const ID: &str = "snapshot-transfer-fails";
/// The minimum number of failed transfers for a cause. One or two also fail when a member restarts.
const MIN_FAILURES: u64 = 3;

/// Adds the causes from the log of a sender or of a receiver, unless another cause explains the
/// receiver's state.
pub(super) fn add(case: &Case<'_>, causes: &mut Vec<Cause>) {
    let Some(log) = case.log else { return };
    for (name, failed) in unresolved(case).filter(|(_, it)| it.count >= MIN_FAILURES) {
        let cause = cause(name.as_deref(), log, failed);
        match causes.iter_mut().find(|it| it.member == name && it.id != MEMBER_DOWN) {
            Some(known) if known.id == ID => known.evidence.extend(cause.evidence),
            Some(_) => {}
            None => {
                causes.retain(|it| it.member != name);
                causes.insert(0, cause);
            }
        }
    }
}

/// Whether one of the causes is that transfers to this member fail.
pub(super) fn is_receiver(case: &Case<'_>, causes: &[Cause]) -> bool {
    causes.iter().any(|cause| cause.id == ID && cause.member == case.name)
}

/// Whether one of the causes quotes this message as evidence of failed transfers.
pub(super) fn is_evidence(log: &LogOutput, message: &Tally, causes: &[Cause]) -> bool {
    let line = quote(log, message);
    causes.iter().any(|cause| cause.id == ID && cause.evidence.contains(&line))
}

/// Lists the full disk of a receiver before its failed transfers, because the disk is their reason.
pub(super) fn put_full_disks_first(causes: &mut [Cause]) {
    for start in 0..causes.len() {
        let rest = causes.get_mut(start..).unwrap_or_default();
        let Some(transfer) = rest.first().filter(|it| it.id == ID) else {
            continue;
        };
        let is_reason = |it: &Cause| it.id == "disk-full" && it.member == transfer.member;
        if let Some(disk) = rest.iter().position(is_reason)
            && let Some(moved) = rest.get_mut(..=disk)
        {
            moved.rotate_right(1);
        }
    }
}

/// The failed transfers in a log, by the name of the receiver, unless any source shows that the
/// receiver has caught up since.
pub(super) fn unresolved<'a>(
    case: &'a Case<'a>,
) -> impl Iterator<Item = (Option<String>, &'a Tally)> {
    let all = case.log.into_iter().flat_map(|log| &log.transfers);
    all.filter_map(move |(to, transfers)| {
        let (name, is_working) = match to {
            Some(id) => {
                (Some(case.sources.name_of(id)), case.sources.listed(id).is_some_and(works))
            }
            None => (case.name.clone(), case.works()),
        };
        let receiver = to.as_ref().or(case.id.as_ref());
        let has_succeeded = case.sources.logs.iter().any(|log| {
            log.transfers.iter().any(|(to, other)| {
                receiver.is_some()
                    && to.as_ref().or(log.id.as_ref()) == receiver
                    && other.succeeded > transfers.failed.time
            })
        });
        (transfers.failed.count > 0 && !is_working && !has_succeeded)
            .then_some((name, &transfers.failed))
    })
}

fn cause(name: Option<&str>, log: &LogOutput, failed: &Tally) -> Cause {
    let who = name.unwrap_or("the member");
    let summary = format!("{who} cannot catch up: every database snapshot transfer to it fails");
    let count = counted(failed.count, "transfer has", "transfers have");
    Cause::new(ID, name, summary)
        .evidence(format!("{}: {count} failed in a row", log.source))
        .evidence(quote(log, failed))
        .now(RemedyAction::advice(format!(
            "keep all files, because a new member would need the same transfer; check {who}'s disk, and the network from the leader to its peer port: bandwidth, packet loss, and proxy timeouts"
        )))
        .then(RemedyAction::advice(message!(
            "a smaller database takes less time to transfer: see `{}`",
            Suggestion::on_cluster("space")
        )))
}
