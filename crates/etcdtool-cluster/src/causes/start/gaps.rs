//! The questions that the logs and the files do not answer.

use etcdtool_client::base::error::system_reason;

use super::case::{Case, Sources, quote};
use crate::causes::Gap;
use crate::logs::LogEvent;
use crate::member_files::State;

fn gap(subject: impl Into<String>, needs: &str, is_essential: bool) -> Gap {
    Gap { subject: subject.into(), needs: needs.into(), is_essential }
}

/// Returns a gap for each source that is missing or unusable.
pub(super) fn of_sources(sources: Sources<'_>) -> Vec<Gap> {
    let logs = sources.logs.iter().filter_map(|log| match &log.read_error {
        Some(error) => {
            let subject = format!("the end of {}: {}", log.source, system_reason(error));
            Some(gap(
                subject,
                "give the whole log: its last start counts",
                true,
            ))
        }
        None if log.script_error.is_some() => {
            let error = quote(log, log.script_error.as_ref()?);
            Some(gap(
                format!("etcd has logged nothing, but there is an error in {error}"),
                "if a start script has failed with it, fix that error; otherwise give etcd's standard error",
                true,
            ))
        }
        None if !log.has_entries => {
            let subject = format!("{}: it has no line of etcd", log.source);
            Some(gap(
                subject,
                "give etcd's standard error, as JSON or as the text of etcd 3.4",
                true,
            ))
        }
        None if log.is_cut => {
            let subject = format!("the messages in {}: its lines are cut off", log.source);
            Some(gap(
                subject,
                "pipe the log into this command, or save it with journalctl --no-pager",
                true,
            ))
        }
        None if log.is_mixed => {
            let subject = format!(
                "all but the last start in {}: it has lines of several members",
                log.source
            );
            Some(gap(subject, "give a file for each member", true))
        }
        None => None,
    });
    let cluster = sources
        .seen
        .is_none()
        .then(|| gap("the cluster: no endpoints are set", "add --endpoints", false));
    logs.chain(cluster).collect()
}

/// Asks for the data directory if files were lost, because etcd logs the same message for several
/// kinds of loss.
pub(super) fn of_loss(case: &Case<'_>) -> Option<Gap> {
    let is_open = case.files.is_none()
        && !case.works()
        && (case.has(LogEvent::Bootstrapped) || case.has(LogEvent::DatabaseBehind));
    let subject = format!("which files {} has lost", case.who());
    is_open.then(|| gap(subject, "add --data-dir", false))
}

/// The open questions about a member whose sources show no cause.
pub(super) fn of_case(case: &Case<'_>) -> Vec<Gap> {
    let mut gaps: Vec<_> = of_files(case).into_iter().chain(of_log(case)).collect();
    let is_reached = case.sources.seen.is_some_and(|it| it.members.is_ok());
    if is_reached && case.members.is_empty() {
        let subject = format!("the cluster of {}: the endpoints belong to another one", case.who());
        gaps.push(gap(subject, "set --endpoints to its cluster", true));
    }
    gaps
}

fn of_files(case: &Case<'_>) -> Option<Gap> {
    let path = case.files?.data_dir.display();
    Some(match case.state()? {
        State::InUse => gap(
            format!("the files in {path}: etcd runs on them"),
            "they are checked only if the member is stopped, which must not cost the quorum",
            !case.works() && case.log.is_none(),
        ),
        State::Unreadable(reason) => gap(
            format!("the data directory: {reason}"),
            "run this command as the user of etcd",
            true,
        ),
        State::Empty => gap(
            format!("{path}: it has no data of etcd"),
            "check the path and its mount, and add --log",
            true,
        ),
        State::NoWalDir | State::NoWalFiles => gap(
            format!("{path}: it has no write-ahead log"),
            "add --wal-dir if the member has that flag, and --log if it does not start",
            true,
        ),
        _ if case.is_contradicted() && !case.works() => gap(
            format!("the lost or damaged files that the log shows: those in {path} are intact"),
            "give the log of the last start, and the directory that its --data-dir names",
            true,
        ),
        _ if case.log.is_some() || case.works() => return None,
        _ => gap(
            format!("the flags, ports and peers of {}: its files are intact", case.who()),
            "add --log",
            false,
        ),
    })
}

fn of_log(case: &Case<'_>) -> Option<Gap> {
    let source = &case.log?.source;
    let who = case.who();
    if let Some(report) = case.log?.ended_unit.as_ref().filter(|_| !case.works()) {
        let subject = format!("whether {who} runs: {source} ends with {report}");
        let needs =
            "if that unit runs etcd, start it again; after a kill, look for a lack of memory";
        Some(gap(subject, needs, true))
    } else if case.has(LogEvent::Stop) && case.listed.is_none() {
        let subject = format!("whether {who} runs: {source} ends with a shutdown by a signal");
        Some(gap(subject, "start it if it does not", !case.has(LogEvent::Ready)))
    } else if case.works() || case.has(LogEvent::Ready) || case.is_contradicted() {
        None
    } else if case.has(LogEvent::Waits) {
        Some(gap(
            format!("why {who} gets no answer from a majority"),
            "add the --log of another member",
            true,
        ))
    } else if case.has(LogEvent::Start) {
        let subject = format!("the last start of {who}: {source} ends before it succeeds or fails");
        Some(gap(subject, "give the log again after 15 seconds, or that of the start before", true))
    } else {
        Some(gap(
            format!("the start of {who}: {source} begins after it"),
            "give a longer log",
            false,
        ))
    }
}
