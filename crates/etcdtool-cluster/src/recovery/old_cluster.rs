//! Looks for members that are still running. Getting no response proves nothing, because a member
//! may be unreachable only from this machine.

use etcd_client::proto::PbMember;
use etcd_files::Member;
use etcdtool_client::base::error::{Kind, ServerError, Stage};
use etcdtool_client::kv::read_from_majority;
use etcdtool_client::maintenance::PeerPort;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint, Error};
use futures_util::future::join_all;

use crate::client_urls;

/// Evidence that a server is, or may be, running at an address.
#[derive(Debug, PartialEq, Eq)]
pub enum Sighting {
    /// A majority has confirmed a read.
    Quorum(String),
    /// An old member responds but shows no quorum. Holds its address and the reason.
    Member(String, String),
    /// Like `Member`, but at an address that no old member advertises, such as a load balancer's.
    Server(String, String),
    /// The name of an old member that neither responds nor refuses connections, and the reason.
    Silent(String, String),
}

/// Tries a read at the `given` endpoints and at the client URLs of the `others`. Also probes their
/// peer URLs, because a member may advertise only `localhost` to clients.
pub async fn look_for_members<'a>(
    given: &[Endpoint],
    others: impl Iterator<Item = &'a Member>,
    connector: &Connector,
) -> Vec<Sighting> {
    let others: Vec<_> = others.collect();
    let probes = join_all(others.iter().map(|member| ask_peer_port(member, connector)));
    let (mut sightings, peers) = tokio::join!(ask_clients(given, &others, connector), probes);
    for (member, peer) in others.iter().zip(peers) {
        // Report each member only once, so that a single URL in --ignore-endpoints exempts it.
        let endpoints = endpoints_of(member, connector);
        let is_seen = sightings.iter().any(|sighting| match sighting {
            Sighting::Quorum(at) | Sighting::Member(at, _) => {
                endpoints.iter().any(|own| own.as_str() == at)
            }
            Sighting::Server(..) | Sighting::Silent(..) => false,
        });
        if !is_seen {
            sightings.extend(peer);
        }
    }
    sightings
}

fn endpoints_of(member: &Member, connector: &Connector) -> Vec<Endpoint> {
    let member = PbMember { client_ur_ls: member.client_urls.clone(), ..PbMember::default() };
    client_urls(&member, connector).collect()
}

async fn ask_peer_port(member: &Member, connector: &Connector) -> Option<Sighting> {
    let urls: Vec<_> =
        member.peer_urls.iter().flat_map(|url| Endpoint::parse(url, false)).collect();
    let deadline = Deadline::after(connector.command_timeout());
    let probe = async |connection: Connection| connection.peer_port().await;
    let mut silent = None;
    for (url, port) in connector.ask_each_within(deadline, &urls, probe).await {
        match port {
            PeerPort::Responds => {
                return Some(Sighting::Member(url, "its peer port is responding".to_owned()));
            }
            PeerPort::Silent(reason) => {
                let name = if member.name.is_empty() { &url } else { &member.name };
                silent = Some(Sighting::Silent(name.clone(), reason));
            }
            PeerPort::Closed | PeerPort::ClosedBehindTunnel(_) => {}
        }
    }
    silent
}

async fn ask_clients(
    given: &[Endpoint],
    others: &[&Member],
    connector: &Connector,
) -> Vec<Sighting> {
    let mut endpoints = given.to_vec();
    let mut of_members = Vec::new();
    for endpoint in others.iter().flat_map(|member| endpoints_of(member, connector)) {
        of_members.push(endpoint.as_str().to_owned());
        if !endpoints.contains(&endpoint) {
            endpoints.push(endpoint);
        }
    }

    let read = async |connection: Connection| read_from_majority(&connection).await;
    let deadline = Deadline::after(connector.command_timeout());
    let answers = connector.ask_each_within(deadline, &endpoints, read).await;

    let mut sightings = Vec::new();
    for (endpoint, answer) in answers {
        match answer {
            Ok(_) => sightings.push(Sighting::Quorum(endpoint)),
            // etcd checks the user only after a majority has confirmed the read, so `NoUser` also
            // proves a quorum.
            Err(error) if error.is(ServerError::NoUser) => {
                sightings.push(Sighting::Quorum(endpoint))
            }
            Err(error) if !is_response(&error) => {}
            Err(error) if of_members.contains(&endpoint) => {
                sightings.push(Sighting::Member(endpoint, error.reason()))
            }
            Err(error) => sightings.push(Sighting::Server(endpoint, error.reason())),
        }
    }
    sightings
}

fn is_response(error: &Error) -> bool {
    let is_of_tls = error.causes().iter().any(|cause| cause.stage == Stage::Tls);
    is_of_tls || error.kind() == Kind::Refused || !error.is_unconnected()
}
