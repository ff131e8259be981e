//! What a log shows besides the causes: earlier incidents, repeated messages without a rule, and a
//! request that failed during a start. None of these changes the result.

use std::time::Duration;

use etcdtool_client::base::{counted, rounded, time};

use super::case::{Case, quote};
use super::transfers;
use crate::causes::{Diagnosis, LogNote, NoteKind};
use crate::logs::{Incident, LogEvent, LogOutput, Tally};

/// The notes for a member's log, except for the lines that the diagnosis quotes already.
pub(super) fn of_case(case: &Case<'_>, diagnosis: &Diagnosis) -> Vec<LogNote> {
    let Some(log) = case.log else {
        return Vec::new();
    };

    let is_quoted = |tally: &Tally| {
        let evidence = diagnosis.causes.iter().flat_map(|it| &it.evidence);
        let subjects = diagnosis.gaps.iter().map(|it| &it.subject);
        let line = quote(log, tally);
        evidence.chain(subjects).any(|it| it.contains(&line))
    };
    // Skip unexplained errors after a failed start, because they only repeat the fatal error.
    let is_news = |tally| !log.has_failed() && !is_quoted(tally);
    let mut notes: Vec<_> = log
        .incidents()
        .into_iter()
        .filter(|it| it.name.is_some() || is_news(it.tally))
        .map(|it| of_incident(log, &it))
        .collect();

    if let Some(request) = &log.failed_request
        && !log.has(LogEvent::Ready)
        && !case.works()
        && !is_quoted(request)
    {
        let summary = "a request to a peer failed during the last start".to_owned();
        notes.push(note(NoteKind::FailedRequest, summary, log, request));
    }

    for (name, failed) in transfers::unresolved(case).filter(|(_, it)| !is_quoted(it)) {
        let who = name.as_deref().unwrap_or("the member");
        let summary = format!("the last database snapshot transfer to {who} failed");
        notes.push(note(NoteKind::FailedRequest, summary, log, failed));
    }
    notes
}

fn of_incident(log: &LogOutput, Incident { name, tally }: &Incident<'_>) -> LogNote {
    let (kind, name) = match name {
        Some(name) => (NoteKind::Incident, *name),
        None => (NoteKind::RepeatedMessage, "an unrecognized message"),
    };
    let longest = Duration::try_from_secs_f64(tally.largest).unwrap_or_default();
    let up_to =
        if longest.is_zero() { String::new() } else { format!(", up to {:?}", rounded(longest)) };
    let when = match (tally.first.map(shown_time), tally.time.map(shown_time)) {
        (Some(first), Some(last)) if first != last => format!(" from {first} to {last}"),
        (_, Some(last)) => format!(" at {last}"),
        _ => String::new(),
    };
    let count = counted(tally.count, "line", "lines");
    let summary = format!("{name}{when} ({count}{up_to})");
    note(kind, summary, log, tally)
}

fn note(kind: NoteKind, summary: String, log: &LogOutput, tally: &Tally) -> LogNote {
    LogNote {
        kind,
        source: log.source.clone(),
        summary,
        first: tally.first,
        last: tally.time,
        count: tally.count,
        line: tally.text.clone(),
    }
}

/// Formats a log time without a zone, because etcd 3.4 logs none.
pub(super) fn shown_time(time: i64) -> String {
    time::date_and_time(time).replace('T', " ").replace('Z', "")
}
