//! How far a cluster is, and whether it can have the history of a file.
//!
//! An entry of the raft log makes at most one revision, so the index minus the revision never falls within one history. A restore
//! counts entries from 1 again and keeps the revision, so that this surplus falls.

use super::name::ChangeFile;
use crate::base::error::Result;
use crate::client::request::KeyRange;
use crate::client::{Connection, HEALTH_KEY, status, watcher};

const MAX_MEMBERS: usize = 9;

#[derive(Clone, Copy, Debug)]
pub struct Position {
    /// Unix milliseconds. No revision after `revision` was made before then.
    pub time: i64,
    pub cluster: u64,
    pub revision: i64,
    /// A lower bound of the surplus.
    pub surplus: i64,
    /// An upper bound; none if different members have answered.
    pub(super) max_surplus: Option<i64>,
}

impl Position {
    /// Needs a majority.
    pub async fn ask(connection: &Connection) -> Result<Self> {
        let connection = connection.with_command_timeout();
        let before = status(&connection).await?;
        let time = jiff::Timestamp::now().as_millisecond();
        let now = watcher::now(&connection, &KeyRange::single(HEALTH_KEY)).await?;
        let mut max_index = None;
        // A proxy passes each call to another member, which can be behind.
        for _ in 0..MAX_MEMBERS {
            let after = status(&connection).await?;
            if after.header.is_some_and(|it| it.member_id == now.member_id) {
                max_index = Some(after.raft_index);
                break;
            }
        }
        let surplus = |index: u64| index.cast_signed().saturating_sub(now.revision);
        Ok(Self {
            time,
            cluster: now.cluster_id,
            revision: now.revision,
            surplus: surplus(before.raft_applied_index),
            max_surplus: max_index.map(surplus),
        })
    }

    /// False if the cluster was restored or replaced since a state that was known before this position was asked for.
    pub(crate) fn can_follow(&self, earlier: &ChangeFile) -> bool {
        self.cluster == earlier.cluster
            && self.revision >= earlier.last
            && self.max_surplus.is_none_or(|it| it >= earlier.surplus)
    }
}
