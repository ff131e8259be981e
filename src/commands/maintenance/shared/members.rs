//! Queries endpoints, and adds the names of their members, which most responses lack.

use etcd_client::proto::{PbMember, PbMemberListResponse};

use super::names::Names;
use crate::client::{self, Connection, Endpoint};
use crate::settings::context::Context;

/// The members, or an empty list if only their names would be missing: after an error.
pub(crate) async fn known(connection: &Connection) -> Vec<PbMember> {
    list(connection).await.members
}

async fn list(connection: &Connection) -> PbMemberListResponse {
    let listed = client::list_members(connection, false).await;
    listed.unwrap_or_default()
}

/// Queries all endpoints at once. Returns the responses in the order of the endpoints, and the names of their members.
pub(crate) async fn ask_each<T, F: Future<Output = T>>(
    endpoints: &[Endpoint],
    cx: &Context,
    ask: impl Fn(Connection) -> F,
) -> (Vec<(String, T)>, Names) {
    let ask = |connection: Connection| {
        let answer = ask(connection.clone());
        async move {
            let answer = answer.await;
            // Only if `ask` has connected: another attempt would take as long.
            let listed = match connection.endpoint() {
                Some(_) => list(&connection).await,
                None => PbMemberListResponse::default(),
            };
            (answer, listed)
        }
    };
    let answers = cx.connector().ask_each(endpoints, ask).await;
    let mut names = Names::new();
    // The list of one member also has the names of members that are down.
    let members = answers.iter().flat_map(|(_, (_, listed))| &listed.members);
    let map = &cx.settings().connection.endpoint_map;
    for member in members.filter(|member| !member.name.is_empty()) {
        for endpoint in member
            .client_ur_ls
            .iter()
            .filter_map(|url| map.reach(url).ok())
        {
            names.insert(endpoint.as_str().to_owned(), member.name.clone());
        }
    }
    let answers = answers.into_iter().map(|(endpoint, (answer, listed))| {
        let own = listed.header.unwrap_or_default().member_id;
        let mut members = listed.members.into_iter();
        if let Some(member) = members.find(|member| member.id == own && !member.name.is_empty()) {
            names.insert(endpoint.clone(), member.name);
        }
        (endpoint, answer)
    });
    let answers = answers.collect();
    (answers, names)
}
