//! Election calls that do not need a campaign.

use etcd_client::proto::{PbLeaderResponse, PbResponseHeader};
use etcd_client::{LeaderKey, ProclaimOptions};

use crate::{Connection, Result};

/// Returns the election's leader, or `Kind::NotFound` if there is none.
pub async fn leader(connection: &Connection, name: &[u8]) -> Result<PbLeaderResponse> {
    let mut elections = connection.client().await?.election_client();
    Ok(elections.leader(name).await?.0)
}

/// Changes the proposal of a leader; `Kind::ConditionNotMet` if it is no longer the leader.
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
