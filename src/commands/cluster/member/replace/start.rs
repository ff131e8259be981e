//! Starts the new member on this machine, and detects a start that has gone wrong.

use std::ffi::OsString;
use std::future::pending;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use etcd_client::proto::PbMember;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::{Suggestion, message, printable, process};
use etcdtool_client::maintenance::PeerPort;
use etcdtool_client::{Connection, Endpoint, Error, Result};
use etcdtool_cluster::join::{ClosedPeerPort, Settings};
use etcdtool_cluster::member_files::read_ids;
use tokio::time::sleep;

use super::super::set_aside::shown;
use super::CONTINUE;
use crate::settings::context::Context;

/// The polling interval of `other_member`. etcd creates its WAL before it serves peers, so retries
/// only allow for a slow file system.
const PAUSE: Duration = Duration::from_secs(1);
const MAX_FAILED_CHECKS: usize = 3;
/// How long etcd usually needs to start. It can take longer, as when an image is downloaded, so
/// exceeding this is only a warning.
const USUAL_START: Duration = Duration::from_secs(10);
/// Advice after a failed start, if the command has not been given a separate directory for the
/// write-ahead log.
const OLD_LOG: &str = "if etcd runs with --wal-dir, it may still find the old member's write-ahead log there: stop etcd, and repeat this command with the same --wal-dir";

/// Runs the start command, if any, and returns only if it fails. The command can be etcd itself, so
/// it is never killed.
pub(super) async fn failure_of(
    start: &[OsString],
    new: &PbMember,
    has_wal_dir: bool,
    cx: &Context,
) -> Error {
    let Some((program, arguments)) = start.split_first() else {
        return pending().await;
    };

    let mut command = process::command(program, arguments);
    // Send the child's output to stderr, because stdout is reserved for this command's result.
    command.kill_on_drop(false).stdin(Stdio::null()).stdout(std::io::stderr());
    let reason = match command.status().await {
        Ok(status) if status.success() => {
            sleep(USUAL_START).await;
            if peer_port(new, cx).await == PeerPort::Closed {
                cx.reporter().warn_always("the start command succeeded, but etcd is not running, or does not listen at its peer URL: read its log output, and start it again");
                if !has_wal_dir {
                    cx.reporter().warn_always(OLD_LOG);
                }
            }
            return pending().await;
        }
        Ok(status) => format!("exit code {}", process::exit_code(status)),
        Err(error) => system_reason(&error),
    };

    let error = Error::failed(format!("the start command failed: {reason}")).hint(message!(
        "run `{}` to analyze etcd's log; after fixing the problem, {CONTINUE}",
        Suggestion::on_cluster("diagnose --log").arg("FILE")
    ));
    if has_wal_dir {
        return error;
    }
    error.add_hint(OLD_LOG)
}

/// Detects an etcd that responds at the new member's peer URL but does not write that member's log
/// in `wal`. Otherwise never returns.
pub(super) async fn other_member(new: &PbMember, wal: &Path, cx: &Context) -> Error {
    let mut failed_checks = 0;
    while failed_checks < MAX_FAILED_CHECKS {
        sleep(PAUSE).await;
        if read_ids(wal).is_some_and(|ids| ids.member == new.id) {
            return pending().await;
        }
        failed_checks =
            if peer_port(new, cx).await == PeerPort::Responds { failed_checks + 1 } else { 0 };
    }
    let message =
        format!("etcd has started, but {} lacks the write-ahead log of the new member", shown(wal));
    Error::new(Kind::ConditionNotMet, message).hint(
        "stop etcd now, because it may be serving an old or an empty cluster. Then repeat the command with the --data-dir, --wal-dir and --settings that etcd really uses",
    )
}

/// Tries the peer URLs of a learner that runs. Fails if the other members certainly cannot connect,
/// and warns if that is unclear.
pub(super) async fn check_peer_urls(
    learner: &PbMember,
    settings: &Settings,
    is_forced: bool,
    cx: &Context,
) -> Result<()> {
    let closed = || ClosedPeerPort {
        urls: &learner.peer_ur_ls,
        settings,
        has_default_listener: is_default_port_taken(),
    };
    let is_own = |address| UdpSocket::bind((address, 0)).is_ok();
    let (problem, reason) = match peer_port(learner, cx).await {
        PeerPort::Responds => return Ok(()),
        PeerPort::Closed => ("connection refused".to_owned(), closed().reason(is_own)),
        PeerPort::Silent(problem) => (problem, None),
    };

    let urls = printable(learner.peer_ur_ls.join(",").as_bytes()).into_owned();
    let Some(reason) = reason else {
        cx.reporter().warn_always(&format!(
            "this machine cannot reach the new member at its peer URL {urls} ({problem}): check that the other members can, because the cluster otherwise tolerates fewer failures"
        ));
        return Ok(());
    };

    let problem = format!("the new member does not listen at its peer URL {urls}: {reason}");
    if is_forced {
        cx.reporter().warn_always(&problem);
        return Ok(());
    }
    let error = Error::new(Kind::ConditionNotMet, format!("{problem}; it stays a learner"));
    let reload = if settings.is_unit() { "run `systemctl daemon-reload`, " } else { "" };
    Err(error.hint(format!(
        "set {} where etcd gets its settings, {reload}and restart etcd (--force promotes the member anyway, but the cluster then tolerates fewer failures)",
        closed().correction()
    )))
}

/// Whether a program of this machine listens at etcd's default peer URL. The check connects to
/// nothing, since that program need not be the member.
fn is_default_port_taken() -> bool {
    let bound = TcpListener::bind((Ipv4Addr::LOCALHOST, 2380));
    bound.is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
}

/// The best result among the member's peer URLs.
async fn peer_port(member: &PbMember, cx: &Context) -> PeerPort {
    let urls: Vec<_> =
        member.peer_ur_ls.iter().flat_map(|url| Endpoint::parse(url, false)).collect();
    let connector = cx.connector();
    let probe = async |it: Connection| it.peer_port().await;
    let results = connector.ask_each_within(connector.fresh_deadline(), &urls, probe).await;
    let best = results.into_iter().map(|(_, port)| port).min_by_key(|port| match port {
        PeerPort::Responds => 0,
        PeerPort::Silent(_) => 1,
        PeerPort::Closed => 2,
    });
    best.unwrap_or_else(|| PeerPort::Silent("the URL is not supported".to_owned()))
}
