//! Watches the shown keys.

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{self, DELETE, Message, RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Connection, Result};
use tokio::time::{Instant, sleep, timeout_at};

use super::filter::Filter;
use super::reader::Reader;
use super::tree::TreeChange;

/// Changes are collected for this time, so that the screen is not drawn for each of them.
const PAUSE: Duration = Duration::from_millis(100);

/// How long the watch waits for a reachable member with a leader before giving up.
const GIVE_UP_AFTER: Duration = Duration::from_secs(4);
const RETRY_DELAY: Duration = Duration::from_secs(1);

pub(super) struct Live {
    watcher: Watcher,
    filter: Option<Filter>,
}

/// A written or deleted key.
pub(super) struct Change {
    /// The change to apply to the tree, in which a key that does not pass the filter counts as
    /// deleted.
    pub(super) shown: TreeChange,
    /// 1 for a new key, -1 for a deleted one, otherwise 0.
    pub(super) added_keys: i64,
}

/// Why the watch has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Ended {
    /// Changes were missed, so the keys must be read again.
    Outdated,
    /// No member can be used, for this reason.
    Lost(String),
    /// The watch is not allowed or not possible, for this reason.
    Refused(String),
}

impl Live {
    /// Watches the keys of the reader from this revision on.
    pub(super) fn new(connection: Connection, reader: &Reader, revision: i64) -> Self {
        let reporter = connection.reporter().clone();
        let policy = RetryPolicy::Native { give_up_after: Some(GIVE_UP_AFTER) };
        let mut watcher = Watcher::new(connection, reporter, policy);
        for range in &reader.ranges {
            watcher.add(WatchRequest {
                range: range.clone(),
                revision,
                prev_kv: false,
                progress_notify: false,
                only: None,
            });
        }
        Self { watcher, filter: reader.filter.clone() }
    }

    /// Waits for a change, then returns it with all others that arrive within `PAUSE`.
    pub(super) async fn next(&mut self) -> std::result::Result<Vec<Change>, Ended> {
        let first = self.watcher.next().await;
        let mut changes = self.changes(first)?;
        let end = Instant::now() + PAUSE;
        while let Ok(message) = timeout_at(end, self.watcher.next()).await {
            changes.extend(self.changes(message)?);
        }
        Ok(changes)
    }

    fn changes(&self, message: Result<Message>) -> std::result::Result<Vec<Change>, Ended> {
        let message = message.map_err(|error| match error.kind() {
            Kind::Unreachable => Ended::Lost(error.reason()),
            _ => Ended::Refused(error.reason()),
        });
        let response = message?.response;
        if response.canceled {
            return Err(match response.compact_revision {
                0 => Ended::Refused(response.cancel_reason),
                _ => Ended::Outdated,
            });
        }
        let changes = response.events.into_iter().filter_map(|event| {
            let kv = event.kv?;
            let is_shown = self.filter.as_ref().is_none_or(|it| it.matches(&kv.key, &kv.value));
            let is_deletion = event.r#type == DELETE;
            let is_new = kv.create_revision == kv.mod_revision;
            Some(Change {
                shown: TreeChange {
                    key: kv.key.to_vec(),
                    is_deletion: is_deletion || !is_shown,
                    revision: kv.mod_revision,
                },
                added_keys: if is_deletion { -1 } else { is_new.into() },
            })
        });
        Ok(changes.collect())
    }
}

/// Waits until a majority of the members confirms a read of the range.
pub(super) async fn wait_for_cluster(connection: &Connection, range: &KeyRange) {
    loop {
        sleep(RETRY_DELAY).await;
        match watch::now(&connection.with_command_timeout(), range).await {
            Err(error) if error.kind() == Kind::Unreachable => connection.leave_endpoint(),
            _ => return,
        }
    }
}
