//! Writes whose response was lost: a read finds out whether they were applied.
//!
//! An unanswered write may still be applied after any read, and another client may have written the
//! same value. So a change counts as applied only if the read proves it; otherwise the outcome
//! stays unknown (exit code 8).

use std::time::Duration;

use etcd_client::proto::{PbMember, PbMemberAddResponse, PbMemberListResponse};
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::{Connection, Result, maintenance};
use etcdtool_cluster::peer_urls::is_at;

use crate::settings::context::Context;

/// How long to wait for the unresponsive member to report its cluster ID.
const STATUS_TIMEOUT: Duration = Duration::from_millis(500);
/// How many times to check. A few reads are enough, because a write in flight is applied either
/// soon or never.
const READS: usize = 7;
const PAUSE: Duration = Duration::from_millis(100);

/// Returns the response to a write. If it was lost, `find_applied` checks whether the write was
/// applied, on another member if possible, and returns what the response would have been.
pub async fn recover<A>(
    cx: &Context,
    connection: &Connection,
    answer: Result<A>,
    find_applied: impl AsyncFn(&Connection) -> Result<Option<A>>,
) -> Result<A> {
    let lost = match answer {
        Err(error) if error.kind() == Kind::OutcomeUnknown => error,
        answer => return answer,
    };

    let failed = lost.causes().iter().find_map(|cause| cause.endpoint.as_deref());
    // Try to learn the member's cluster ID, so that the reads below reject members of other
    // clusters.
    if let Some(member) = failed.and_then(|failed| connection.cluster_id_probe(failed)) {
        let _ = maintenance::status(&member.with_capped_timeout(STATUS_TIMEOUT)).await;
    }

    let reading = connection.elsewhere(failed);
    let reading = if lost.is(ServerError::TimedOut) {
        // The member only timed out and answers once the large change is complete, so allow the
        // full command timeout.
        reading.with_command_timeout()
    } else {
        reading.with_capped_timeout(reading.dial_timeout())
    };

    for _ in 0..READS {
        match find_applied(&reading).await {
            Ok(Some(answer)) => {
                let endpoint = failed.unwrap_or("the cluster");
                cx.reporter().status(&format!(
                    "the response from {endpoint} was lost, but the change was applied"
                ));
                return Ok(answer);
            }
            Ok(None) => tokio::time::sleep(PAUSE).await,
            Err(error) => {
                let message = format!("cannot check whether the change was applied: {error}");
                cx.reporter().detail(&message);
                break;
            }
        }
    }
    Err(lost)
}

/// Reconstructs the response to `member add` if a member with these peer URLs exists whose ID is
/// not in `before`.
pub async fn added(
    reading: &Connection,
    urls: &[String],
    learner: bool,
    before: &[u64],
) -> Result<Option<PbMemberAddResponse>> {
    let list = list_members(reading, Listing::Linearizable).await?;
    let added = list.members.iter().find(|member| {
        is_at(member, urls) && member.is_learner == learner && !before.contains(&member.id)
    });
    Ok(added.cloned().map(|member| PbMemberAddResponse {
        header: list.header,
        member: Some(member),
        members: list.members,
    }))
}

/// Returns the member list if it already shows the change.
pub async fn changed(
    reading: &Connection,
    is_applied: impl Fn(&[PbMember]) -> bool,
) -> Result<Option<PbMemberListResponse>> {
    let list = list_members(reading, Listing::Linearizable).await?;
    Ok(is_applied(&list.members).then_some(list))
}
