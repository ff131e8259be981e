//! Queries a cluster for its [`Position`]: the revision, raft term and raft index that are used to
//! detect a restore.

use etcd_client::proto::PbStatusResponse;

use super::Position;
use crate::base::error::Kind;
use crate::kv::{HEALTH_KEY, KeyRange};
use crate::maintenance::status;
use crate::{Connection, Result, watch};

const MAX_MEMBERS: usize = 9;

impl Position {
    /// Reads the cluster's position, which needs a quorum. The result covers all writes that were
    /// confirmed before the call.
    pub async fn ask(connection: &Connection) -> Result<Self> {
        Self::ask_for(connection, &KeyRange::single(HEALTH_KEY)).await
    }

    /// Like [`Position::ask`], for a user who can read only this range.
    pub async fn ask_for(connection: &Connection, range: &KeyRange) -> Result<Self> {
        let connection = connection.with_command_timeout();
        let before = raft_status(&connection).await?;
        let now = watch::now(&connection, range).await?;
        let Some(before) = before else {
            return Ok(Self::from(&now));
        };
        // A proxy can route each call to a different member, so try several times to get the status
        // of the member that served the read.
        for _ in 0..MAX_MEMBERS {
            let Some(after) = raft_status(&connection).await? else {
                break;
            };
            if after.header.is_some_and(|header| header.member_id == now.member_id) {
                return Ok(Self::of_read(&before, &now, Some(&after)));
            }
        }
        Ok(Self::of_read(&before, &now, None))
    }
}

/// Reads the member's status. `None` if the server has no raft log (kine), or refuses the request:
/// some versions allow it only for root.
async fn raft_status(connection: &Connection) -> Result<Option<PbStatusResponse>> {
    match status(connection).await {
        Err(error) if error.kind() == Kind::Unreachable => Err(error),
        status => Ok(status.ok().filter(|status| status.raft_index > 0)),
    }
}
