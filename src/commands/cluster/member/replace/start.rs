//! Starts the new member on this machine, and detects a start that has gone wrong.

use std::ffi::OsString;
use std::future::pending;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use etcd_client::proto::PbMember;
use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::{Suggestion, message, process};
use etcdtool_client::maintenance::PeerPort;
use etcdtool_cluster::member_files::read_ids;
use tokio::time::sleep;

use super::super::set_aside::shown;
use super::CONTINUE;
use super::listener::peer_port;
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
                cx.reporter().warn_always("the start command succeeded, but etcd is not running, or is not listening at its peer URL: check its log, and start it again");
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
    let message = format!(
        "etcd has started, but {} does not contain the new member's write-ahead log",
        shown(wal)
    );
    Error::new(Kind::ConditionNotMet, message).hint(
        "stop etcd now, because it may be serving an old or an empty cluster. Then repeat the command with the --data-dir, --wal-dir and --settings that etcd actually uses",
    )
}
