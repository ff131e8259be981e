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
    let incidents = log.incidents().into_iter();
    // Skip unexplained errors after a failed start, because they only repeat the fatal error.
    let is_news = |tally| !log.has_failed() && !is_quoted(tally);
    let incidents = incidents.filter(|it| it.name.is_some() || is_news(it.tally));
    let mut notes = Vec::from_iter(incidents.map(|it| of_incident(log, &it)));
    let request = log
        .failed_request
        .as_ref()
        .filter(|it| !log.has(LogEvent::Ready) && !case.works() && !is_quoted(it));
    notes.extend(request.map(|tally| {
        let summary = "a request to a peer failed during the last start".to_owned();
        note(NoteKind::FailedRequest, summary, log, tally)
    }));
    for (name, failed) in transfers::unresolved(case).filter(|(_, it)| !is_quoted(it)) {
        let who = name.as_deref().unwrap_or("the member");
        let summary = format!("the last transfer of a database snapshot to {who} failed");
        notes.push(note(NoteKind::FailedRequest, summary, log, failed));
    }
    notes
}

fn of_incident(log: &LogOutput, Incident { name, tally }: &Incident<'_>) -> LogNote {
    let (kind, name) = match name {
        Some(name) => (NoteKind::Incident, *name),
        None => (NoteKind::RepeatedMessage, "a message that no rule explains"),
    };
    let longest = Duration::try_from_secs_f64(tally.largest).unwrap_or_default();
    let longest = (!longest.is_zero()).then(|| format!(", up to {:?}", rounded(longest)));
    let when = match (tally.first.map(shown_time), tally.time.map(shown_time)) {
        (Some(first), Some(last)) if first != last => format!(" from {first} to {last}"),
        (_, Some(last)) => format!(" at {last}"),
        _ => String::new(),
    };
    let count = counted(tally.count, "line", "lines");
    let summary = format!("{name}{when} ({count}{})", longest.unwrap_or_default());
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
