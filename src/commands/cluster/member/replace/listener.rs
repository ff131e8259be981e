//! Checks that the new member listens at its peer URLs.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener, UdpSocket};

use etcd_client::proto::PbMember;
use etcdtool_client::base::printable;
use etcdtool_client::maintenance::PeerPort;
use etcdtool_client::{Connection, Endpoint, Error, Result};
use etcdtool_cluster::join::{ClosedPeerPort, Settings};

use crate::settings::context::Context;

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
        PeerPort::Silent(problem) | PeerPort::ClosedBehindTunnel(problem) => (problem, None),
    };

    let urls = printable(learner.peer_ur_ls.join(",").as_bytes()).into_owned();
    let Some(reason) = reason else {
        cx.reporter().warn_always(&format!(
            "this machine cannot reach the new member at its peer URL {urls} ({problem}): check that the other members can, or the cluster will tolerate fewer failures"
        ));
        return Ok(());
    };

    let problem = format!("the new member is not listening at its peer URL {urls}: {reason}");
    if is_forced {
        cx.reporter().warn_always(&problem);
        return Ok(());
    }
    let error = Error::blocked(format!("{problem}; it remains a learner"));
    let reload = if settings.is_unit() { "run `systemctl daemon-reload`, " } else { "" };
    Err(error.hint(format!(
        "set {} in etcd's settings, {reload}and restart etcd (--force promotes the member anyway, but the cluster then tolerates fewer failures)",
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
pub(super) async fn peer_port(member: &PbMember, cx: &Context) -> PeerPort {
    let urls: Vec<_> =
        member.peer_ur_ls.iter().flat_map(|url| Endpoint::parse(url, false)).collect();
    let connector = cx.connector();
    let probe = async |it: Connection| it.peer_port().await;
    let results = connector.ask_each_within(connector.fresh_deadline(), &urls, probe).await;
    let best = results.into_iter().map(|(_, port)| port).min_by_key(|port| match port {
        PeerPort::Responds => 0,
        PeerPort::Silent(_) | PeerPort::ClosedBehindTunnel(_) => 1,
        PeerPort::Closed => 2,
    });
    best.unwrap_or_else(|| PeerPort::Silent("the URL is not supported".to_owned()))
}
