//! Clients that overload a member.

use etcdtool_client::base::counted;
use etcdtool_client::base::golang::humanize;

use super::subject::Subject;
use crate::causes::{Cause, RemedyAction, THROTTLE};
use crate::health::{Member, Work};

/// Logins per second that count as overload. Each costs 50 to 80 ms of CPU time.
const LOGINS: f64 = 3.0;
/// Watch events per second that count as overload.
const EVENTS: f64 = 10_000.0;
const EVENTS_PER_PUT: f64 = 100.0;
/// Bytes read per second that count as overload.
const READ_BYTES: f64 = 20e6;
/// Expired leases per second that count as overload. Each costs a database commit.
const EXPIRED_LEASES: f64 = 50.0;
/// Writes per second in the whole cluster that count as overload, if more than `WAITING_WRITES` are
/// also waiting.
const WRITES: f64 = 500.0;
const WAITING_WRITES: f64 = 50.0;
/// Unsent events at which a watcher counts as slow. A stream buffers 128 responses; a watcher that
/// lags without filling the buffer is only catching up.
const UNSENT_EVENTS: f64 = 100.0;

/// Adds the effect on clients and the remedies to an overload cause. `for_good` is the permanent
/// fix.
fn overload(subject: &Subject<'_>, cause: Cause, for_good: &str) -> Cause {
    let throttle = RemedyAction::advice(THROTTLE);
    subject.with_effect(cause).now(throttle).then(RemedyAction::advice(for_good))
}

pub(super) fn logins(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work().filter(|it| it.login_rate >= LOGINS)?;
    let cause = subject.cause("clients are logging in too often at", "").evidence(format!(
        "{:.0} logins per second, each of which hashes a password; the member is using {:.1} cores",
        work.login_rate, work.cpu
    ));
    Some(overload(
        subject,
        cause,
        "have clients reuse their connection and token, or use client certificates",
    ))
}

pub(super) fn watchers(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work()?;
    let per_put = work.event_rate / work.put_rate.max(1.0);
    if work.event_rate <= EVENTS || per_put <= EVENTS_PER_PUT {
        return None;
    }
    let watchers = subject.member.metrics.as_ref().ok()?.activity.watchers.unwrap_or(0.0);
    let cause = subject.cause("", "has too many watchers on the same keys").evidence(format!(
        "{watchers:.0} watchers are receiving {:.0} events per second, {per_put:.0} for each put",
        work.event_rate
    ));
    Some(overload(
        subject,
        cause,
        "have clients share one watch, or watch through etcd's gRPC proxy",
    ))
}

pub(super) fn ranges(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work().filter(|it| it.read_byte_rate > READ_BYTES)?;
    let bytes = humanize::bytes(work.read_byte_rate as i64);
    let cause = subject
        .cause("clients are reading large ranges from", "")
        .evidence(format!("it is sending {bytes} per second, not counting events and snapshots"))
        .now(RemedyAction::advice(
            "measure again, and continue only if the load persists: a one-off list request will finish on its own",
        ));
    Some(overload(subject, cause, "have clients read in pages, or read once and then watch"))
}

pub(super) fn leases(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work().filter(|it| it.lease_expiry_rate > EXPIRED_LEASES)?;
    let cause = subject.cause("", "is revoking too many expired leases").evidence(format!(
        "{:.0} leases expire per second, and each one costs a database commit",
        work.lease_expiry_rate
    ));
    let cause = overload(subject, cause, "attach the keys to a shared lease, and renew it");
    Some(cause.now(RemedyAction::advice("wait until the remaining leases have expired")))
}

/// Detects a flood of writes, and attributes it to the member that receives the most.
pub(super) fn writes(subject: &Subject<'_>) -> Option<Cause> {
    let all = || subject.members.iter().filter_map(Member::work);
    let sum = |value: fn(&Work) -> f64| all().map(value).sum::<f64>();
    let own = subject.member.work()?.write_rate;
    let rate = sum(|it| it.write_rate);
    // The number of pending proposals fluctuates, so also estimate its mean as rate times duration.
    let duration =
        subject.leader.and_then(|it| Some(it.own_time(it.latency.write?))).unwrap_or(0.0);
    let waiting = sum(|it| it.pending_proposals).max(rate * duration);
    if rate <= WRITES || waiting <= WAITING_WRITES || all().any(|it| it.write_rate > own) {
        return None;
    }
    let cause = subject.cause("clients are sending too many writes through", "").evidence(format!(
        "the cluster is receiving {rate:.0} write requests per second, {own:.0} of them through this member; about {waiting:.0} are pending at any time"
    ));
    Some(overload(
        subject,
        cause,
        "have clients write less often, or batch several keys into one transaction",
    ))
}

pub(super) fn slow_watcher(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject
        .member
        .work()
        .filter(|it| it.slow_watchers > 0.0 && it.unsent_events >= UNSENT_EVENTS)?;
    let watchers = counted(work.slow_watchers as u64, "watcher was", "watchers were");
    let cause = subject
        .cause("a client of", "is not reading its events fast enough")
        .evidence(format!(
            "{watchers} behind at both the start and the end of the sample, with {:.0} events queued",
            work.unsent_events
        ))
        .now(RemedyAction::advice(
            "find out why that client is busy; other clients are not slowed down",
        ))
        .then(RemedyAction::advice("have it read events as they arrive, or watch fewer keys"));
    Some(cause)
}
