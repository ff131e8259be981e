//! The start of the new member on this machine. Each function ends only if the start has gone wrong.

use std::ffi::OsString;
use std::future::pending;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use etcd_client::proto::PbMember;
use tokio::time::sleep;

use super::super::set_aside::shown;
use super::CONTINUE;
use crate::base::error::{Error, Kind, system_reason};
use crate::base::{Suggestion, message, process};
use crate::client::{Endpoint, PeerPort};
use crate::cluster::member_files::read_ids;
use crate::settings::context::Context;

/// etcd creates its log before it serves its peers, so these pauses only allow for a slow file system.
const PAUSE: Duration = Duration::from_secs(1);
const STRIKES: usize = 3;
/// A start can take longer, as for the download of an image.
const USUAL_START: Duration = Duration::from_secs(10);

/// Runs the command, if there is one. It can be etcd itself, so it is never killed.
pub(super) async fn failure_of(start: &[OsString], new: &PbMember, cx: &Context) -> Error {
    let Some((program, arguments)) = start.split_first() else {
        return pending().await;
    };
    let mut command = process::command(program, arguments);
    // Standard output has the result of this command.
    command
        .kill_on_drop(false)
        .stdin(Stdio::null())
        .stdout(std::io::stderr());
    let reason = match command.status().await {
        Ok(status) if status.success() => {
            sleep(USUAL_START).await;
            if peer_port(new, cx).await == PeerPort::Closed {
                cx.reporter().warn_always("the start command has succeeded, but etcd is not running: read its log output, and start it again");
            }
            return pending().await;
        }
        Ok(status) => format!("exit code {}", process::exit_code(status)),
        Err(error) => system_reason(&error),
    };
    Error::failed(format!("the start command has failed: {reason}")).hint(message!(
        "`{}` explains the log output of etcd; after the correction, {CONTINUE}",
        Suggestion::on_cluster("diagnose --log").arg("FILE")
    ))
}

/// Notices an etcd at the member's peer URL that does not write the log of that member in `wal`.
pub(super) async fn other_member(new: &PbMember, wal: &Path, cx: &Context) -> Error {
    let mut strikes = 0;
    while strikes < STRIKES {
        sleep(PAUSE).await;
        if read_ids(wal).is_some_and(|ids| ids.member == new.id) {
            return pending().await;
        }
        strikes = if peer_port(new, cx).await == PeerPort::Responds {
            strikes + 1
        } else {
            0
        };
    }
    let message = format!(
        "etcd has started, but {} lacks the write-ahead log of the new member",
        shown(wal)
    );
    Error::new(Kind::ConditionNotMet, message).hint(
        "stop etcd now, because it can serve an old or an empty cluster. Then repeat the command with the --data-dir, --wal-dir and --settings that etcd really uses",
    )
}

async fn peer_port(member: &PbMember, cx: &Context) -> PeerPort {
    let urls = member
        .peer_ur_ls
        .iter()
        .flat_map(|url| Endpoint::parse(url, false));
    let connection = cx
        .connector()
        .connection_to(Vec::from_iter(urls), cx.connector().fresh_deadline());
    connection.peer_port().await
}
