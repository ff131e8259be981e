//! Queries endpoints, and adds the names of their members, which most responses lack.

use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::{Connection, Endpoint};
use etcdtool_cluster::naming::Names;

use crate::settings::context::Context;

/// Lists the members in order to show their names. Returns an empty list on error, because the
/// names are optional.
pub(crate) async fn known(connection: &Connection) -> Vec<PbMember> {
    list(connection).await.members
}

async fn list(connection: &Connection) -> PbMemberListResponse {
    let listed = cluster::list_members(connection, Listing::Local).await;
    listed.unwrap_or_default()
}

/// Queries all endpoints at once. Returns the responses in the order of the endpoints, and the
/// names of their members.
pub(crate) async fn ask_each<T, F: Future<Output = T>>(
    endpoints: &[Endpoint],
    cx: &Context,
    ask: impl Fn(Connection) -> F,
) -> (Vec<(String, T)>, Names) {
    let ask = |connection: Connection| {
        let answer = ask(connection.clone());
        async move {
            let answer = answer.await;
            // List the members only if `ask` connected, because a second connection attempt would
            // take just as long to fail.
            let listed = match connection.endpoint() {
                Some(_) => list(&connection).await,
                None => PbMemberListResponse::default(),
            };
            (answer, listed)
        }
    };
    let answers = cx.connector().ask_each(endpoints, ask).await;

    // Search all lists, because a responding member's list also names the members that are down.
    let members = answers.iter().flat_map(|(_, (_, listed))| &listed.members);
    let names = endpoints.iter().zip(&answers).map(|(endpoint, (_, (_, listed)))| {
        let id = endpoint.member().map(|it| it.member).or(listed.header.map(|it| it.member_id));
        let is_meant = |member: &&PbMember| match id {
            Some(id) => member.id == id,
            None => etcdtool_cluster::client_urls(member, cx.connector())
                .any(|it| it.as_str() == endpoint.as_str() || it.is_same_address(endpoint)),
        };
        let member = listed.members.iter().chain(members.clone()).find(is_meant)?;
        Some(member.name.clone()).filter(|name| !name.is_empty())
    });
    let names = Names(names.collect());
    (answers.into_iter().map(|(endpoint, (answer, _))| (endpoint, answer)).collect(), names)
}
