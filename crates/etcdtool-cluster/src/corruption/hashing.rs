//! Asks the voters for the hashes of their keys.

use std::time::Duration;

use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connector, Deadline};
use futures_util::future::join_all;

use super::rule::{Corruption, Hash, Voter};
use crate::comparison::{self, compacted_at, hashed_revision};
use crate::{Id, MemberStatus, Survey, naming};

/// How many bytes of its database a member hashes per second, even on a slow disk.
const SLOWEST_RATE: u64 = 20_000_000;

/// Reads the CORRUPT alarms from the survey. Hashes the voters' keys only if there is one.
pub async fn examine(survey: &Survey, connector: &Connector) -> Corruption {
    let alarms = survey.alarms().into_iter().filter(|alarm| alarm.kind == AlarmKind::Corrupt);
    let named: Vec<_> = alarms.map(|alarm| alarm.member).collect();

    // A copy of a member has the same ID, so a hash could clear the wrong server.
    if named.is_empty() || survey.copies().next().is_some() {
        return Corruption { named, voters: Vec::new() };
    }

    let voters = survey.members.iter().filter(|it| !it.member.is_learner);
    let voters = join_all(voters.map(async |voter| Voter {
        id: Id(voter.member.id),
        name: naming::short_name(&voter.member),
        hash: hash(voter, connector).await,
    }));
    Corruption { named, voters: voters.await }
}

/// Like [`examine`], for a caller that has seen the alarm but has no survey. Returns no voters if
/// they cannot be listed.
pub async fn hash_voters(connector: &Connector) -> Vec<Voter> {
    match Box::pin(Survey::for_findings(connector, connector.fresh_deadline())).await {
        Ok(survey) => Box::pin(examine(&survey, connector)).await.voters,
        Err(_) => Vec::new(),
    }
}

/// Hashes at the member's current revision, because an earlier one could leave out the damage. One
/// attempt is enough, since etcd refuses writes and compactions during the alarm.
async fn hash(voter: &MemberStatus, connector: &Connector) -> Option<Hash> {
    let (endpoint, status) = voter.answer.as_ref().ok()?;

    // Use a fixed limit, because the usual one lets a hash that hangs delay a backup for an hour.
    let reading = Duration::from_secs(status.db_size.unsigned_abs() / SLOWEST_RATE);
    let deadline = Deadline::after(connector.command_timeout().saturating_add(reading));
    let connection = connector.connection_to([endpoint.clone()], deadline);
    let response = comparison::hash(&connection, 0).await.ok()?;

    Some(Hash {
        revision: hashed_revision(&response, 0),
        compact_revision: compacted_at(&response),
        value: response.hash,
    })
}
