//! Problems between members. A log can reveal them for its own member and for its peers.

use etcdtool_client::base::{Suggestion, joined_with_and, message};

use super::case::{Case, quote, works};
use super::data::OTHER_CLUSTER;
use crate::causes::{Cause, RemedyAction};
use crate::logs::{LogEvent, LoggedPeer, Tally};
use crate::quorum::majority;

pub(super) const ALONE: &str = "alone";
pub(super) const UNREACHABLE: &str = "peer-unreachable";
const EXPIRED: &str = "peer-cert-expired";
/// etcd's default peer URL. A member logs it if the flag is omitted, which is fine after the first
/// start.
const DEFAULT_PEER_URL: &str = "http://localhost:2380";

/// Returns the failed probes if there are enough to call the peer unreachable. etcd logs two every
/// 5 seconds. A few are tolerated, because they are logged once more after the peer is back, and
/// briefly while it is busy.
fn failed_probes<'a>(case: &Case<'_>, peer: &'a LoggedPeer) -> Option<&'a Tally> {
    let is_excerpt = case.members.is_empty() && case.log?.is_excerpt();
    let dial = if is_excerpt { peer.last_dial.as_ref() } else { None };
    let probes = peer.events.get(&LogEvent::PeerUnreachable).or(dial)?;
    let tolerated = if peer.is_active {
        6
    } else if is_excerpt || case.has(LogEvent::Waits) {
        0
    } else {
        2
    };
    (probes.count > tolerated).then_some(probes)
}

/// Returns the cause ID and description if a probe failed because of the peer's certificate.
fn certificate_fault(probes: &Tally) -> Option<(&'static str, &'static str)> {
    let (_, reason) = probes.text.split_once("x509: ")?;
    Some(if reason.starts_with("certificate has expired") {
        (EXPIRED, "has expired, or is not valid yet")
    } else if reason.contains("valid for") || reason.contains("IP SANs") {
        ("peer-cert-wrong-address", "is not valid for its address")
    } else {
        ("peer-cert-refused", "is rejected")
    })
}

/// Returns a suffix for the summary if all probes failed at the DNS lookup.
fn in_dns<'a>(probes: impl IntoIterator<Item = &'a Tally>) -> &'static str {
    if probes.into_iter().all(|it| it.text.contains(": lookup ")) {
        "; the host name does not resolve"
    } else {
        ""
    }
}

fn renew(cause: Cause) -> Cause {
    cause.now(RemedyAction::advice(
        "replace the files that --peer-cert-file and --peer-key-file point to; you do not need to restart etcd",
    ))
}

/// What the log of a member shows about the others.
pub(super) fn of_others(case: &Case<'_>) -> Vec<Cause> {
    let Some(log) = case.log else {
        return Vec::new();
    };

    let others = log.others().filter(|(id, _)| !case.sources.listed(id).is_some_and(works));
    let causes = others.filter_map(|(id, peer)| {
        let name = case.sources.name_of(id);
        let cause = |id, summary: String, tally: &Tally| {
            Cause::new(id, Some(&name), summary).evidence(quote(log, tally))
        };
        let ask = || {
            RemedyAction::advice(format!(
                "run this command with {name}'s --log and --data-dir"
            ))
        };

        if let Some(tally) = peer.events.get(&LogEvent::PeerForeign) {
            let summary = format!("{name} has data from a different cluster than {}", case.who());
            return Some(cause(OTHER_CLUSTER, summary, tally).now(ask()));
        }

        let probes = failed_probes(case, peer)?;
        Some(match certificate_fault(probes) {
            Some((id, fault)) => renew(cause(
                id,
                format!("the peer certificate of {name} {fault}"),
                probes,
            )),
            None => cause(
                UNREACHABLE,
                format!("{} cannot reach {name}{}", case.who(), in_dns([probes])),
                probes,
            )
            .now(RemedyAction::advice(message!(
                "start {name} with its existing data, or open its peer port; if it has moved, see `{}`", Suggestion::on_cluster("member update")
            )))
            .now(ask()),
        })
    });
    causes.collect()
}

/// Detects that peers reject this member's certificate. Its own log shows only the rejection, so
/// the reason comes from a peer's log.
pub(super) fn own_certificate(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    if !case.has(LogEvent::Waits) || log.others().any(|(_, it)| it.is_active) {
        return None;
    }
    let probes = log.others().filter_map(|(_, it)| it.events.get(&LogEvent::PeerUnreachable));
    let refusal = probes
        .chain(log.get(LogEvent::Handshake))
        .find(|it| it.text.contains("remote error: tls"))?;
    let of_peers = case.sources.logs.iter().find_map(|other| {
        let probes = other.peers.get(case.id.as_ref()?)?.events.get(&LogEvent::PeerUnreachable)?;
        Some((certificate_fault(probes)?, quote(other, probes)))
    });
    let ((id, fault), reason) = match of_peers {
        Some((fault, reason)) => (fault, Some(reason)),
        None if refusal.text.contains("expired certificate") => {
            ((EXPIRED, "has expired, or is not valid yet"), None)
        }
        None => {
            (("peer-cert-refused", "is rejected; see another member's log for the reason"), None)
        }
    };
    let summary = format!("the peer certificate of {} {fault}", case.who());
    Some(renew(case.cause(id, summary, [reason, Some(quote(log, refusal))])?))
}

pub(super) fn url_changed(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let flags = &log.flags.peer_urls;
    let listed = case.listed.map_or(case.stored_urls(), |it| &it.peer_urls);
    let differ = !listed.is_empty()
        && !flags.is_empty()
        && flags.iter().all(|url| url != DEFAULT_PEER_URL && !listed.contains(url));
    // Require an active peer, because a member that has moved can still connect to the others.
    if !differ || !case.has(LogEvent::Waits) || log.others().all(|(_, it)| !it.is_active) {
        return None;
    }

    let flags = flags.join(",");
    let listed = listed.join(",");
    let urls = format!("its flags specify {flags}, but the member list has {listed}");
    let summary = format!("the other members are still using {}'s old peer URL", case.who());
    let cause =
        case.cause("peer-url-changed", summary, [Some(urls), case.line(LogEvent::Waits)])?;

    let member = match case.check_change() {
        Ok(_) => case.listed?.id,
        Err(blocker) => {
            let later =
                message!("give it the new URL with `{}`", Suggestion::on_cluster("member update"));
            return Some(case.keep(cause, blocker).then(RemedyAction::advice(later)));
        }
    };

    Some(
        cause
            .now(RemedyAction::Tool(
                Suggestion::on_cluster("member update")
                    .arg(member)
                    .words("--peer-urls")
                    .arg(&flags),
            ))
            // On an idle etcd 3.7, the member finishes starting only after a new log entry follows
            // its snapshot. `alarm list` creates one.
            .now(RemedyAction::Tool(Suggestion::on_cluster("alarm list")))
            .now(RemedyAction::advice(format!(
                "repeat the last command until {} responds",
                case.who()
            ))),
    )
}

pub(super) fn alone(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let failed: Vec<_> = log
        .others()
        .filter_map(|(id, peer)| Some((id, failed_probes(case, peer)?)))
        .filter(|(_, it)| certificate_fault(it).is_none())
        .collect();

    // A log without its start does not show the member count, and a single peer may be a learner,
    // so require more evidence.
    let is_certain = case.has(LogEvent::Waits) || (log.has(LogEvent::Start) && failed.len() > 1);
    let peers = log.others().filter(|(id, peer)| {
        !peer.urls.is_empty() || failed.iter().any(|(failed_id, _)| failed_id == id)
    });
    if !is_certain || failed.len() < majority(peers.count()) {
        return None;
    }

    let names: Vec<_> = failed.iter().map(|(id, _)| case.sources.name_of(id)).collect();
    let names = joined_with_and(&names.iter().map(String::as_str).collect::<Vec<_>>());
    let who = case.who();
    let evidence = failed.iter().map(|(_, probes)| Some(quote(log, probes)));
    let cause = case.cause(
        ALONE,
        format!(
            "{who} has no majority: it cannot reach {names}{}",
            in_dns(failed.iter().map(|(_, probes)| *probes))
        ),
        evidence,
    )?;

    let keep = RemedyAction::advice(format!(
        "keep all of {who}'s files: it may have the only copy of the latest writes"
    ));
    Some(match case.quorum() {
        Some(_) => cause.now(RemedyAction::advice(format!(
            "the other members are running: allow connections from {who} to their peer ports"
        ))),
        None => cause
            .now(keep)
            .now(RemedyAction::advice(format!(
                "start {names} with the existing data, or open the peer ports"
            )))
            .then(RemedyAction::lost_majority()),
    })
}
