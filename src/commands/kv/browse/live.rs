//! Watches the shown keys.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};

use super::tree::Change;
use crate::base::error::Result;
use crate::client::request::{KeyRange, WatchRequest};
use crate::client::watcher::{Message, RetryPolicy, Watcher};
use crate::client::{Connection, DELETE};

/// Changes are collected for this time, so that the screen is not drawn for each of them.
const PAUSE: Duration = Duration::from_millis(100);

pub(super) struct Live(Watcher);

/// The end of the watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ended {
    /// Changes were compacted before they arrived.
    Outdated,
    /// The watch is not allowed, or not possible.
    Refused,
}

impl Live {
    /// Watches the ranges from this revision on. Members are waited for without end.
    pub(super) fn new(connection: Connection, ranges: &[KeyRange], revision: i64) -> Self {
        let reporter = connection.reporter().clone();
        let policy = RetryPolicy::Native {
            give_up_after: None,
        };
        let mut watcher = Watcher::new(connection, reporter, policy);
        for range in ranges {
            watcher.add(WatchRequest {
                range: range.clone(),
                revision,
                prev_kv: false,
                progress_notify: false,
            });
        }
        Self(watcher)
    }

    /// The next changes.
    pub(super) async fn next(&mut self) -> std::result::Result<Vec<Change>, Ended> {
        let mut changes = changes(self.0.next().await)?;
        let end = Instant::now() + PAUSE;
        while let Ok(message) = timeout_at(end, self.0.next()).await {
            changes.extend(self::changes(message)?);
        }
        Ok(changes)
    }
}

fn changes(message: Result<Message>) -> std::result::Result<Vec<Change>, Ended> {
    let response = message.map_err(|_| Ended::Refused)?.response;
    if response.canceled {
        return Err(match response.compact_revision {
            0 => Ended::Refused,
            _ => Ended::Outdated,
        });
    }
    let changes = response.events.into_iter().filter_map(|event| {
        let kv = event.kv?;
        Some(Change {
            key: kv.key.to_vec(),
            is_deletion: event.r#type == DELETE,
            revision: kv.mod_revision,
        })
    });
    Ok(changes.collect())
}
