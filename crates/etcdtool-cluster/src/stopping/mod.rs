//! Whether the cluster keeps its quorum if some members stop. This file gathers the facts, and
//! `verdict.rs` judges them.

#[cfg(test)]
mod tests;
mod verdict;

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::{Connection, Connector, Deadline, Error, Result, kv};
use futures_util::future::join_all;

pub use self::verdict::{StopFacts, StopVerdict, Voter};
use crate::links::Links;
use crate::metrics::Sample;
use crate::{MemberStatus, Survey, naming};

/// How long a voter gets for its read, and again for its metrics.
const TIMEOUT: Duration = Duration::from_secs(2);

/// Checks the voters that would remain without the members in `stopping`. Fails only if the cluster
/// refuses the login.
pub async fn gather(survey: &Survey, stopping: &[u64], connector: &Connector) -> Result<StopFacts> {
    let mut voters: Vec<_> = survey.members.iter().filter(|it| !it.member.is_learner).collect();
    let voter_count = voters.len();
    voters.retain(|it| !stopping.contains(&it.member.id));
    voters.sort_by_key(|it| naming::order(&it.member));

    let reads = join_all(voters.iter().map(|voter| read_at(voter, connector))).await;
    if reads.iter().all(Result::is_err) {
        let mut errors = reads.iter().filter_map(|read| read.as_ref().err());
        if let Some(refusal) = errors.find(|error| error.kind() == Kind::Refused) {
            return Err(refusal.clone());
        }
    }

    let needs_election = survey.leader().is_none_or(|it| stopping.contains(&it.member.id));
    let remaining = voters.into_iter().zip(reads).map(async |(voter, read)| {
        let id = voter.member.id;
        let links = match &read {
            Ok(connection) if needs_election => links_of(id, connection).await,
            _ => None,
        };
        let read_failure = read.err().map(|error| error.reason());
        Voter { id, name: naming::short_name(&voter.member), read_failure, links }
    });
    Ok(StopFacts { voters: voter_count, remaining: join_all(remaining).await, needs_election })
}

/// Sends a linearizable read to this voter alone, and returns the connection that has served it.
/// The status cannot replace the read: it looks healthy on a voter that was just cut off, or that
/// is missing a few large entries.
async fn read_at(voter: &MemberStatus, connector: &Connector) -> Result<Connection> {
    let endpoint = voter.endpoint()?;
    // Skip a voter without a leader, because it would count each retry as a failed request.
    if voter.status().is_some_and(|status| status.leader == 0) {
        return Err(Error::failed("it has no leader"));
    }
    let deadline = Deadline::after(connector.side_timeout(TIMEOUT));
    let connection = connector.connection_to([endpoint.clone()], deadline);
    kv::read_at_member(&connection).await?;
    Ok(connection)
}

/// The links of member `id`; `None` if its metrics cannot be read.
async fn links_of(id: u64, connection: &Connection) -> Option<Links> {
    let connection = connection.with_fixed_timeout(connection.side_timeout(TIMEOUT));
    let sample = Sample::take(&connection).await.ok()?;
    // A load balancer can return the metrics of another member.
    if sample.member() == Some(id) { Links::new(None, &sample) } else { None }
}
