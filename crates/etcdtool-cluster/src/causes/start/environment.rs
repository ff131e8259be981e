//! Causes that lie outside the member's data. Their remedies keep the data.

use etcd_client::proto::PbMember;
use etcdtool_client::base::pattern::constant_regex;
use etcdtool_client::base::{Suggestion, message, readable_size};
use regex::Regex;

use super::case::Case;
use super::remedy::shell_path;
use crate::causes::{Cause, RemedyAction};
use crate::joining_member::list_for_joining;
use crate::logs::LogEvent;
use crate::member_files::{Disk, State};
use crate::{naming, peer_urls};

/// etcd reserves this number of bytes for the next file of its write-ahead log.
const RESERVED: u64 = 64_000_000;

pub(super) fn unknown_flag(case: &Case<'_>) -> Option<Cause> {
    // Unless etcd's usage text follows, the line may come from another program.
    if !case.has(LogEvent::Usage) && case.log?.end.is_some() {
        return None;
    }
    let (_, flag) = case.event(LogEvent::UnknownFlag)?.text.split_once(": -")?;
    let flag = format!("--{}", flag.trim_start_matches('-'));
    let summary =
        format!("{} was started with {flag}, which its etcd version does not support", case.who());
    let cause = case.cause("unknown-flag", summary, [case.line(LogEvent::UnknownFlag)])?;
    Some(cause.now(RemedyAction::advice(format!("remove or rename {flag}, and start etcd again"))))
}

pub(super) fn port_in_use(case: &Case<'_>) -> Option<Cause> {
    let summary = format!("another process is listening on one of {}'s ports", case.who());
    let mut cause = case.cause("port-in-use", summary, [case.line(LogEvent::PortInUse)])?;
    let (before, _) =
        case.event(LogEvent::PortInUse)?.text.split_once(": bind").unwrap_or_default();
    if let Some(port) = before.rsplit(':').next().and_then(|port| port.parse::<u16>().ok()) {
        cause.now.push(RemedyAction::Shell(format!("ss -ltnp 'sport = :{port}'")));
    }
    Some(cause.now(RemedyAction::advice(
        "unless that process is a working member, stop it or change the port, and start etcd again",
    )))
}

/// Returns the disk information, unless etcd is running on the files.
fn disk<'a>(case: &Case<'a>) -> Option<&'a Disk> {
    case.files.filter(|it| it.state != State::InUse).map(|it| &it.disk)
}

pub(super) fn wrong_permissions(case: &Case<'_>) -> Option<Cause> {
    // An etcd that runs as root can open any file, so a given log must confirm that access was
    // denied.
    let can_be_denied = case.has(LogEvent::Denied) || case.log.is_none();
    let mut owners = None;
    let mut remedy = RemedyAction::advice("give the user that runs etcd access to that path");
    if can_be_denied
        && let Some(files) = case.files
        && let Some(disk) = disk(case)
        && let Some((path, owner)) = &disk.foreign_file
    {
        let (user, group) = disk.owner;
        owners = Some(format!(
            "{} belongs to user {owner}, but member/ belongs to user {user}",
            path.display()
        ));
        // Limit chown to `member/` and the log, because the given directories may hold other
        // users' files. The trailing slash follows a symlink.
        let mut paths = vec![shell_path(&files.data_dir.join("member/"))];
        if files.stray_path.is_none()
            && let Some(wal_dir) = &files.wal_dir
        {
            paths.push(shell_path(wal_dir));
        }
        remedy = RemedyAction::Shell(format!("chown -R {user}:{group} {}", paths.join(" ")));
    }
    let summary = format!("{} does not have permission to open a file", case.who());
    let cause = case.cause("wrong-permissions", summary, [case.line(LogEvent::Denied), owners])?;
    Some(cause.now(remedy).now(RemedyAction::advice("start etcd again")))
}

pub(super) fn disk_full(case: &Case<'_>) -> Option<Cause> {
    let free = disk(case).and_then(|it| it.free).filter(|free| *free < RESERVED);
    let shortage = free.map(|free| {
        let free = readable_size(free);
        format!("only {free} free; etcd reserves 64 MB for its next write-ahead log file")
    });
    let summary = format!("the disk of {} is full", case.who());
    let cause = case.cause("disk-full", summary, [case.line(LogEvent::NoSpace), shortage])?;
    Some(
        cause
            .now(RemedyAction::advice(
                "move other files off that disk (but nothing from member/ or --wal-dir), and start etcd again",
            ))
            .then(RemedyAction::advice("give etcd a disk of its own")),
    )
}

pub(super) fn newer_data(case: &Case<'_>) -> Option<Cause> {
    let summary = format!("{}'s data is from a newer etcd version than its binary", case.who());
    let cause = case.cause("data-of-newer-version", summary, [case.line(LogEvent::NewerData)])?;
    Some(cause.now(RemedyAction::advice("start the newer etcd again")).then(RemedyAction::advice(
        message!(
            "to go back to the older version, downgrade the cluster first: see `{}`",
            Suggestion::local("help upgrades")
        ),
    )))
}

pub(super) fn wrong_list(case: &Case<'_>) -> Option<Cause> {
    let summary =
        format!("{}'s --initial-cluster does not match the cluster's member list", case.who());
    let text = &case.event(LogEvent::WrongList)?.text;
    let (_, reason) = text.rsplit_once("}: ").unwrap_or(("", "they differ"));
    let line = format!("{}: error validating peerURLs: {reason}", case.log?.source);
    let cause = case.cause("join-wrong-list", summary, [Some(line)])?;
    let mut members = members_in_log(text);
    // The joining member has no name yet, unless it has run before. Its peer URLs tell it from
    // others.
    let own_urls = &case.log?.flags.peer_urls;
    let joining = members
        .iter_mut()
        .filter(|it| it.name.is_empty() || it.name == case.who())
        .min_by_key(|it| (!peer_urls::is_at(it, own_urls), !it.name.is_empty()));
    let advice = if let Some(joining) = joining {
        joining.name = case.who().to_owned();
        let id = joining.id;
        message!("start it with --initial-cluster {}", list_for_joining(&members, id))
    } else if members.is_empty() {
        message!("compare its --initial-cluster with `{}`", Suggestion::on_cluster("member list"))
    } else {
        message!(
            "add it with `{}`, and start it with the variables that the command prints",
            Suggestion::on_cluster("member add")
        )
    };
    Some(cause.now(RemedyAction::advice(advice)))
}

/// The cluster's members, as etcd logs them when it refuses a list.
fn members_in_log(text: &str) -> Vec<PbMember> {
    let member: Regex = constant_regex(
        r"\{ID:([0-9a-f]+) RaftAttributes:\{PeerURLs:\[([^\]]*)\][^{]*\{Name:([^ ]*) ",
    );
    let mut members = Vec::new();
    for (_, [id, urls, name]) in member.captures_iter(text).map(|it| it.extract()) {
        members.push(PbMember {
            id: naming::parse_id(id).unwrap_or_default(),
            name: name.to_owned(),
            peer_ur_ls: urls.split(' ').map(str::to_owned).collect(),
            ..PbMember::default()
        });
    }
    members
}

pub(super) fn other_error(case: &Case<'_>) -> Option<Cause> {
    let summary = format!("{} exited with an error", case.who());
    let cause = case.cause("fatal-error", summary, [case.line(LogEvent::Fatal)])?;
    Some(
        cause.now(RemedyAction::advice(
            "keep its files, and fix the problem described in the message",
        )),
    )
}
