//! Looks for members that still run. Silence proves nothing: a member can be hidden from this machine.

use etcd_client::proto::PbMember;
use etcd_files::Member;

use crate::base::error::{Error, Kind, ServerError, Stage};
use crate::client::{Connection, Connector, Deadline, Endpoint, read_from_majority};
use crate::cluster::client_urls;

/// An address at which something responds.
#[derive(Debug, PartialEq, Eq)]
pub enum Sighting {
    /// A majority has confirmed a read.
    Quorum(String),
    /// The address of an old member, and why it has shown no quorum.
    Member(String, String),
    /// The same for another address, which can be that of a balancer.
    Server(String, String),
}

/// Reads at the `given` endpoints, and at the client URLs of the `others`.
pub async fn look_for_members<'a>(
    given: &[Endpoint],
    others: impl Iterator<Item = &'a Member>,
    connector: &Connector,
) -> Vec<Sighting> {
    let (mut endpoints, mut of_members) = (given.to_vec(), Vec::new());
    for member in others {
        let client_ur_ls = member.client_urls.clone();
        for endpoint in client_urls(
            &PbMember {
                client_ur_ls,
                ..PbMember::default()
            },
            connector,
        ) {
            of_members.push(endpoint.as_str().to_owned());
            if !endpoints.contains(&endpoint) {
                endpoints.push(endpoint);
            }
        }
    }
    let read = async |connection: Connection| read_from_majority(&connection).await;
    let deadline = Deadline::after(connector.command_timeout());
    let answers = connector.ask_each_within(deadline, &endpoints, read).await;
    let sightings = answers
        .into_iter()
        .filter_map(|(endpoint, answer)| match answer {
            // etcd looks at the user only after a majority has confirmed the read.
            Err(error) if !error.is(ServerError::NoUser) => {
                let is_member = of_members.contains(&endpoint);
                let sighting = if is_member {
                    Sighting::Member
                } else {
                    Sighting::Server
                };
                is_response(&error).then(|| sighting(endpoint, error.reason()))
            }
            _ => Some(Sighting::Quorum(endpoint)),
        });
    sightings.collect()
}

fn is_response(error: &Error) -> bool {
    let is_of_tls = error.causes().iter().any(|cause| cause.stage == Stage::Tls);
    is_of_tls || error.kind() == Kind::Refused || !error.is_unconnected()
}
