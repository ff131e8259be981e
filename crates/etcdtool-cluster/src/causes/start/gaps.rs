//! The questions that the logs and the files do not answer.

use etcdtool_client::base::error::system_reason;

use super::case::{Case, Sources, quote};
use crate::causes::Gap;
use crate::logs::{LogEvent, LogOutput};
use crate::member_files::State;

fn essential(subject: impl Into<String>, needs: &str) -> Gap {
    Gap { subject: subject.into(), needs: needs.into(), is_essential: true }
}

fn optional(subject: impl Into<String>, needs: &str) -> Gap {
    Gap { is_essential: false, ..essential(subject, needs) }
}

/// Returns a gap for each source that is missing or unusable.
pub(super) fn of_sources(sources: Sources<'_>) -> Vec<Gap> {
    let mut gaps: Vec<_> = sources.logs.iter().filter_map(of_unusable_log).collect();
    if sources.seen.is_none() {
        gaps.push(optional("the cluster: no endpoints are set", "add --endpoints"));
    }
    gaps
}

fn of_unusable_log(log: &LogOutput) -> Option<Gap> {
    let source = &log.source;
    if let Some(error) = &log.read_error {
        Some(essential(
            format!("the end of {source}: {}", system_reason(error)),
            "pass the whole log, so that its last start can be diagnosed",
        ))
    } else if let Some(error) = &log.script_error {
        Some(essential(
            format!("etcd has logged nothing, but there is an error in {}", quote(log, error)),
            "fix the startup script, or pass etcd's own log",
        ))
    } else if !log.has_entries {
        Some(essential(
            format!("{source}: it contains no etcd log lines"),
            "pass etcd's own log, as JSON or in the text format of etcd 3.4",
        ))
    } else if log.is_cut {
        Some(essential(
            format!("the messages in {source}: its lines are truncated"),
            "pipe the log into this command, or save it with journalctl --no-pager",
        ))
    } else if log.is_mixed {
        Some(essential(
            format!("all but the last start in {source}: it contains lines from several members"),
            "pass a separate file for each member",
        ))
    } else {
        None
    }
}

/// Asks for the data directory if files were lost, because etcd logs the same message for several
/// kinds of loss.
pub(super) fn of_loss(case: &Case<'_>) -> Option<Gap> {
    let is_open = case.files.is_none()
        && !case.works()
        && (case.has(LogEvent::Bootstrapped) || case.has(LogEvent::DatabaseBehind));
    let subject = format!("which files {} has lost", case.who());
    is_open.then(|| optional(subject, "add --data-dir"))
}

/// The open questions about a member whose sources show no cause.
pub(super) fn of_case(case: &Case<'_>) -> Vec<Gap> {
    let mut gaps: Vec<_> = of_files(case).into_iter().chain(of_log(case)).collect();
    let is_reached = case.sources.seen.is_some_and(|it| it.members.is_ok());
    if is_reached && case.members.is_empty() {
        let subject =
            format!("the cluster of {}: the endpoints belong to a different cluster", case.who());
        gaps.push(essential(subject, "set --endpoints to its cluster"));
    }
    gaps
}

fn of_files(case: &Case<'_>) -> Option<Gap> {
    let path = case.files?.data_dir.display();
    Some(match case.state()? {
        State::InUse => Gap {
            subject: format!("the files in {path}: etcd is using them"),
            needs: "they can only be checked while the member is stopped; do not stop it if the cluster would lose its quorum"
                .into(),
            is_essential: !case.works() && case.log.is_none(),
        },
        State::Unreadable(reason) => essential(
            format!("the data directory: {reason}"),
            "run this command as the user that runs etcd",
        ),
        State::Empty => essential(
            format!("{path}: it contains no etcd data"),
            "check the path and its mount, and add --log",
        ),
        State::NoWalDir | State::NoWalFiles => essential(
            format!("{path}: it has no write-ahead log"),
            "add --wal-dir if the member uses that flag, and --log if it does not start",
        ),
        _ if case.is_contradicted() && !case.works() => essential(
            format!("the lost or damaged files reported in the log: the files in {path} are intact"),
            "pass the log of the last start, and the --data-dir that it used",
        ),
        _ if case.log.is_some() || case.works() => return None,
        _ => optional(
            format!("the flags, ports and peers of {}: its files are intact", case.who()),
            "add --log",
        ),
    })
}

fn of_log(case: &Case<'_>) -> Option<Gap> {
    let log = case.log?;
    let source = &log.source;
    let who = case.who();
    if let Some(report) = &log.ended_unit
        && !case.works()
    {
        let subject = format!("whether {who} is running: {source} ends with {report}");
        let needs = "if that unit runs etcd, start it again; if it was killed, check whether it ran out of memory";
        Some(essential(subject, needs))
    } else if case.has(LogEvent::Stop) && case.listed.is_none() {
        Some(Gap {
            subject: format!(
                "whether {who} is running: {source} ends with a shutdown caused by a signal"
            ),
            needs: "start it if it is not running".into(),
            is_essential: !case.has(LogEvent::Ready),
        })
    } else if case.works() || case.has(LogEvent::Ready) || case.is_contradicted() {
        None
    } else if case.has(LogEvent::Waits) {
        let subject = format!("why {who} is not getting a response from a majority");
        Some(essential(subject, "add another member's log with --log"))
    } else if case.has(LogEvent::Start) {
        let subject = format!("the last start of {who}: {source} ends before it succeeds or fails");
        Some(essential(
            subject,
            "try again with a fresh log in 15 seconds, or pass the log of the previous start",
        ))
    } else {
        let subject = format!("the start of {who}: {source} begins after it");
        Some(optional(subject, "pass a log that goes further back"))
    }
}
