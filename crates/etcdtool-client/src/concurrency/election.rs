//! Election calls that do not need a campaign.

use std::convert::Infallible;

use etcd_client::proto::{PbLeaderResponse, PbResponseHeader};
use etcd_client::{LeaderKey, ProclaimOptions};

use crate::base::error::Kind;
use crate::{Connection, Error, Result};

/// Returns the election's leader, or [`Kind::NotFound`] if there is none.
pub async fn leader(connection: &Connection, name: &[u8]) -> Result<PbLeaderResponse> {
    let mut elections = connection.client().await?.election_client();
    Ok(elections.leader(name).await?.0)
}

/// Calls `show` for the current leader, for each new one and for each new proposal, until it fails.
pub async fn observe(
    connection: &Connection,
    name: &[u8],
    mut show: impl FnMut(PbLeaderResponse) -> Result<()>,
) -> Result<Infallible> {
    let mut elections = connection.client().await?.election_client();
    let mut leaders = elections.observe(name).await?;
    while let Some(leader) = leaders.message().await? {
        show(leader.0)?;
    }
    // The server ends the stream without a reason, so make another call to find out whether access
    // was refused.
    match leader(connection, name).await {
        Err(error) if error.kind() == Kind::Refused => Err(error),
        _ => Err(Error::new(Kind::Unreachable, "the server closed the election stream")),
    }
}

/// Changes the proposal of a leader; [`Kind::ConditionNotMet`] if it is no longer the leader.
pub async fn proclaim(
    connection: &Connection,
    leader: LeaderKey,
    proposal: &[u8],
) -> Result<Option<PbResponseHeader>> {
    let mut elections = connection.client().await?.election_client();
    let options = ProclaimOptions::new().with_leader(leader);
    let answer = elections.proclaim(proposal, Some(options)).await?;
    Ok(answer.0.header)
}
