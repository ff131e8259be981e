//! Connections that fail in the TLS handshake, with the side that must change.

use etcdtool_client::base::{Message, Suggestion, counted, message};

use super::case::{Case, quote};
use super::peers::UNREACHABLE;
use crate::causes::{Cause, RemedyAction};
use crate::logs::{Fault, LogEvent, RefusedHandshake, Side, Tally};

/// The minimum number of rejected handshakes in a working cluster. Fewer are usually a mistake at a
/// terminal.
const MIN_REFUSALS: u64 = 3;
/// The longest expected port scan, in seconds. A misconfigured client keeps trying for longer.
const MAX_SCAN: i64 = 60;

/// Returns the cause ID for a client, the cause ID for a peer, the summary and the remedy.
/// [`cause`] appends the command that updates a peer URL.
#[rustfmt::skip]
fn texts(fault: Fault) -> [&'static str; 4] {
    match fault {
        Fault::Expired => ["client-cert-expired", "peer-cert-expired",
            "the certificate of OTHER has expired, or is not valid yet",
            "renew the certificate of OTHER; if its dates are correct, fix the clocks"],
        Fault::Authority => ["client-cert-refused", "peer-cert-refused",
            "the certificate of OTHER was issued by a CA that MEMBER does not trust",
            "give OTHER a certificate from the CA in MEMBER's --FLAGtrusted-ca-file, or correct that file"],
        Fault::Usage => ["client-cert-refused", "peer-cert-refused",
            "the certificate of OTHER is missing a required key usage",
            "reissue the certificate of OTHER with clientAuth; a member's certificate also needs serverAuth, and a member also connects to itself"],
        Fault::Name => ["client-cert-refused", "peer-cert-wrong-address",
            "the certificate of OTHER is not valid for its address or name",
            "reissue the certificate of OTHER with its address, or with a name that resolves to it"],
        Fault::Invalid => ["client-cert-refused", "peer-cert-refused",
            "MEMBER rejects the certificate of OTHER",
            "replace the certificate of OTHER; see the message for the reason"],
        Fault::Missing => ["client-cert-missing", "peer-cert-refused",
            "OTHER does not send a certificate, but MEMBER requires one",
            "give OTHER a key and a certificate from the CA in MEMBER's --FLAGtrusted-ca-file"],
        Fault::Own => ["server-cert-refused", "peer-cert-refused",
            "OTHER rejects MEMBER's certificate",
            "look up the reason in the log of OTHER: if it is an unknown authority, correct the CA file there; otherwise renew MEMBER's --FLAGcert-file with the right names and key usage"],
        Fault::Plain => ["tls-mismatch", "tls-mismatch",
            "MEMBER and OTHER use different schemes: one uses plain HTTP, and the other TLS",
            "use the same scheme on both sides; the member list keeps the peer URLs from the first start until you run"],
        Fault::Protocol => ["tls-mismatch", "tls-mismatch",
            "MEMBER and OTHER have no TLS version or cipher suite in common",
            "update OTHER, or change MEMBER's --cipher-suites and --tls-min-version"],
    }
}

fn cause(
    case: &Case<'_>,
    refusal: RefusedHandshake,
    tally: &Tally,
    host: Option<&str>,
) -> Option<Cause> {
    let RefusedHandshake { fault, side } = refusal;
    let [of_client, of_peer, mut summary, mut remedy] = texts(fault);
    if fault == Fault::Plain && side != Side::Dialed {
        summary = "OTHER is sending plain HTTP to a TLS port on MEMBER";
        remedy = match side {
            Side::Client => "make OTHER use https and trust MEMBER's CA",
            _ => "make OTHER use https; if it is a peer, correct MEMBER's URL with",
        };
    }

    let (id, role, flag) = match side {
        Side::Client => (of_client, "client", ""),
        Side::Unknown if !case.has(LogEvent::Waits) => (of_client, "client or peer", "[peer-]"),
        _ => (of_peer, "peer", "peer-"),
    };
    let other = match host {
        Some(host) => format!("the {role} at {host}"),
        None => format!("a {role}"),
    };
    let fill = |text: &str| {
        text.replace("FLAG", flag).replace("OTHER", &other).replace("MEMBER", case.who())
    };

    let count = counted(tally.count, "connection has", "connections have");
    let evidence = [quote(case.log?, tally), format!("{count} failed this way")];
    let cause = case.cause(id, fill(summary), evidence.map(Some))?;
    let mut remedy = Message::from(fill(remedy));
    if fault == Fault::Plain && side != Side::Client {
        remedy.push(message!(" `{}`", Suggestion::on_cluster("member update")));
    }
    Some(cause.now(RemedyAction::Advice(remedy)))
}

/// Detects failed handshakes that keep a member from finding a majority or from joining.
pub(super) fn of_start(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let is_joining = case.has(LogEvent::JoinUnanswered);
    let failed_probes: Vec<_> =
        log.others().filter_map(|(_, peer)| peer.events.get(&LogEvent::PeerUnreachable)).collect();
    let are_down =
        !failed_probes.is_empty() && failed_probes.iter().all(|it| it.text.contains("dial tcp"));
    if !is_joining && (are_down || !case.has(LogEvent::Waits)) {
        return None;
    }
    // Skip the failures that the rules in `peers.rs` handle, because those rules can name the
    // member.
    let (refusal, tally, host) = log.refusals.iter().find(|(refusal, ..)| match refusal.side {
        Side::Client => false,
        Side::Dialed => is_joining || refusal.fault >= Fault::Plain,
        _ => refusal.fault != Fault::Own,
    })?;
    cause(case, refusal, tally, host)
}

/// Adds a cause for a running member's most specific handshake failure, unless an existing cause
/// covers it.
pub(super) fn add(case: &Case<'_>, causes: &mut Vec<Cause>) -> Option<()> {
    let log = case.log.filter(|it| !it.has_failed())?;
    let is_of_peers = |it: &Cause| it.id.starts_with("peer-cert-") || it.id == "tls-mismatch";
    let has_peer_cause = causes.iter().any(is_of_peers);
    let serves = case.works() || case.has(LogEvent::Ready);
    let is_starting = case.has(LogEvent::Start) || case.has(LogEvent::Waits);
    let is_enough = |refusal: &RefusedHandshake, tally: &Tally| {
        let can_be_scan = refusal.fault >= Fault::Missing;
        let is_repeated = tally.count >= MIN_REFUSALS && (!can_be_scan || tally.span() >= MAX_SCAN);
        is_repeated || (!serves && (!can_be_scan || is_starting || log.is_mostly(tally)))
    };

    // Scanners and probes also trigger these faults, so ignore them if there is another cause.
    let is_noise = |refusal: &RefusedHandshake| {
        refusal.fault >= Fault::Missing && causes.iter().any(|cause| cause.id != UNREACHABLE)
    };
    let (refusal, tally, host) = log.refusals.iter().find(|(refusal, tally, _)| {
        // Leave probe failures to the peer rules, because probes repeat their last error after the
        // peer is back.
        let is_probe = refusal.side == Side::Dialed && log.has(LogEvent::Ready);
        is_enough(refusal, tally)
            && !is_probe
            && !is_noise(refusal)
            && (refusal.side == Side::Client || !has_peer_cause)
    })?;

    if refusal.side != Side::Client {
        let is_closed = |cause: &Cause| cause.evidence.iter().any(|line| line.contains("dial tcp"));
        causes.retain(|it| it.id != UNREACHABLE || is_closed(it));
    }
    causes.push(cause(case, refusal, tally, host)?);
    Some(())
}
