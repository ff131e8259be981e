//! The findings that no rule covers: messages without a rule, the age of a log, and a cluster that
//! was not reached.

use std::cmp::Reverse;

use etcdtool_client::LEARNER_HINT;
use etcdtool_client::base::{counted, time};

use super::case::{Case, Sources, quote};
use super::transfers;
use crate::causes::{Cause, Gap, RemedyAction};
use crate::health::ProblemKind;
use crate::logs::{LogEvent, LogOutput, Order, Precision, Side};

const MIN_WARNINGS: u64 = 3;
/// This many refused tokens or slow requests in ten minutes are a symptom. Fewer also occur in a
/// healthy cluster.
const FLOOD: u64 = 50;
/// A burst of fewer seconds is no symptom, because all clients have a refused token after a
/// restart.
const MIN_FLOOD_SECONDS: i64 = 30;
/// This many are enough if they are at least half of the log.
const SMALL_FLOOD: u64 = 20;
const MAX_MESSAGES: usize = 5;
const HOUR: i64 = 3600;

pub(super) fn of_log(log: &LogOutput, causes: &[Cause]) -> Vec<Gap> {
    let mut gaps: Vec<_> = messages(log, causes).collect();
    if log.is_of_earlier_start {
        gaps.push(Gap {
            subject: format!(
                "the last start in {}: it has no result yet, so the cause shown is from the previous start",
                log.source
            ),
            needs: "try again with a fresh log in 15 seconds".into(),
            is_essential: true,
        });
    }
    gaps.extend(age(log));
    gaps
}

/// Returns a gap if the log's timestamps go backwards and that may affect the result.
pub(super) fn order(case: &Case<'_>) -> Option<Gap> {
    let log = case.log?;
    let effect = match log.order {
        Order::Certain => return None,
        Order::FailedByTime => "this failure only shows up when the lines are sorted by time",
        Order::FailedByPosition => {
            "it ends with a failure, but a successful start has a later timestamp"
        }
        Order::TooLong => "it has too many warnings to sort",
    };
    Some(Gap {
        subject: format!("the order of {}: its timestamps go backwards, and {effect}", log.source),
        needs: "if you concatenated several files, pass them separately; if the clock was set back, pass only the lines since then".into(),
        is_essential: !case.works(),
    })
}

/// Returns gaps for timeouts, delays, refused tokens and failed handshakes that are too rare for a
/// cause or have no known reason. Used only if the diagnosis has no cause.
pub(super) fn symptoms(case: &Case<'_>) -> Vec<Gap> {
    let Some(log) = case.log else {
        return Vec::new();
    };

    let is_shown = |count| count >= MIN_WARNINGS || log.is_excerpt();
    let measure = "run this command with --endpoints while the problem is happening";
    let mut gaps = Vec::new();
    if let Some(timeouts) = log.get(LogEvent::Timeout)
        && is_shown(timeouts.count)
    {
        let count = counted(timeouts.count, "timeout", "timeouts");
        gaps.push(Gap {
            subject: format!("the reason for {count} in {}", quote(log, timeouts)),
            needs: measure.into(),
            is_essential: !case.works() && (log.is_excerpt() || log.ends_with(timeouts)),
        });
    }
    gaps.extend(floods(log));

    if let Some(delays) = log.get(LogEvent::Delay)
        && is_shown(delays.count)
    {
        let count = counted(delays.count, "short delay", "short delays");
        gaps.push(Gap {
            subject: format!("the reason for {count} in {}", log.source),
            needs: measure.into(),
            is_essential: false,
        });
    }

    for (refusal, tally, host) in log.refusals.iter() {
        if refusal.side != Side::Dialed && is_shown(tally.count) {
            let count = counted(tally.count, "refused connection", "refused connections");
            let host = host.unwrap_or("an unknown address");
            gaps.push(Gap {
                subject: format!("{count}, the last from {host}, in {}", quote(log, tally)),
                needs: "unless that host is a port scanner, correct its TLS settings".into(),
                is_essential: false,
            });
        }
    }
    gaps
}

/// Returns gaps for refused tokens and slow requests, if the log is full of them.
fn floods(log: &LogOutput) -> Vec<Gap> {
    let kinds = [
        (
            LogEvent::RefusedToken,
            "rejected auth tokens",
            "find the clients that are not logging in again: tokens expire, and simple tokens also become invalid when their member restarts",
        ),
        (
            LogEvent::SlowRequest,
            "warnings about slow requests",
            "read those lines, and run this command with --endpoints while the problem is happening",
        ),
    ];

    let mut gaps = Vec::new();
    for (event, name, needs) in kinds {
        let Some(window) = log.get(event) else {
            continue;
        };
        let count = window.count;
        let is_lasting = count >= FLOOD && window.span() >= MIN_FLOOD_SECONDS;
        let fills_log = count >= SMALL_FLOOD && count * 2 >= log.lines;
        if is_lasting || fills_log {
            gaps.push(Gap {
                subject: format!("the reason for {count} {name} in {}", log.source),
                needs: needs.into(),
                is_essential: true,
            });
        }
    }
    gaps
}

/// Returns gaps for messages that no rule explains: errors first, then the most frequent warnings.
fn messages(log: &LogOutput, causes: &[Cause]) -> impl Iterator<Item = Gap> {
    let mut all: Vec<_> = log
        .unexplained
        .iter()
        .filter(|(it, is_error)| *is_error || it.count >= MIN_WARNINGS)
        .collect();
    all.sort_by_key(|(it, is_error)| Reverse((*is_error, it.count)));
    // Show nothing after a failed start, because the earlier errors only repeat the fatal one.
    all.truncate(if log.has_failed() { 0 } else { MAX_MESSAGES });
    all.retain(|(tally, _)| !transfers::is_evidence(log, tally, causes));

    all.into_iter().map(|(tally, is_error)| {
        let count = if is_error {
            counted(tally.count, "unrecognized error", "unrecognized errors")
        } else {
            counted(tally.count, "unrecognized warning", "unrecognized warnings")
        };
        let last = tally.time.map(|it| format!(", last on {}", time::date(it)));
        Gap {
            subject: format!("{count}{}, in {}", last.unwrap_or_default(), quote(log, tally)),
            needs: "read the lines around that message".into(),
            is_essential: is_error,
        }
    })
}

fn age(log: &LogOutput) -> Option<Gap> {
    let seconds = time::now() - log.end?;
    if seconds < HOUR + log.uncertainty() {
        return None;
    }
    let age = match seconds / HOUR {
        hours @ ..48 => counted(hours, "hour", "hours"),
        hours => counted(hours / 24, "day", "days"),
    };
    let end = match log.precision {
        Precision::NoYear => "has no year in its timestamps, but ended at least".to_owned(),
        _ => format!("ended on {},", time::date(log.end?)),
    };
    Some(Gap {
        subject: format!("the current state: {} {end} {age} ago", log.source),
        needs: "pass a recent log, if there is one".into(),
        is_essential: false,
    })
}

/// The failure of this program's own connection.
pub(super) fn connection(sources: Sources<'_>) -> Option<Cause> {
    let problem = sources.seen?.members.as_ref().err()?;
    if problem.kind != ProblemKind::Failed {
        return None;
    }
    let cause = Cause::new("connection-failed", None, "the connection to the cluster failed");
    let advice = if sources.seen?.is_at_learner {
        LEARNER_HINT
    } else {
        "correct the endpoints or certificates mentioned in the error, or start the member"
    };
    Some(cause.evidence(&problem.reason).now(RemedyAction::advice(advice)))
}
