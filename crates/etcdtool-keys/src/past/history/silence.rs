//! Finds out whether a silent watch is slow, or has no events to send.
//!
//! Reads can prove that there are no events: nothing changed in a revision range if no current key
//! was written in it and the key count is the same at every revision. Comparing only both ends is
//! not enough, since a key may have been created and deleted.
//!
//! If counting takes too long, markers rule out short-lived keys instead. A marker is a watch that
//! is guaranteed a response. A member serves all watches on past revisions in rounds, and a stream
//! delivers responses in order. So once one marker is answered and a second one is sent, any events
//! for the original watch arrive before the second response. This does not hold for etcd's gRPC
//! proxy.

use std::ops::RangeInclusive;
use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::{GetRequest, KeyRange, OPERATIONS};
use etcdtool_client::watch::WatchRequest;
use etcdtool_client::{Connection, Error, Result};
use tokio::time::Instant;

use crate::{Scan, ScanOptions};

/// How long to count keys before switching to markers, where the server supports them.
const COUNTING: Duration = Duration::from_millis(500);

pub(super) enum Silence {
    NoChanges,
    /// The watch will get a response.
    Changes,
    /// The watch's start is compacted. A member does not cancel a watch that caught up before the
    /// compaction, so only a new watch is sure to get a response.
    Compacted,
    /// Undecided. Send this marker twice, one after the other: if both are answered before the
    /// watch is, there are no changes.
    Unknown(WatchRequest),
}

/// Checks whether any key in `range` changed in `revisions`, to find out whether a silent watch
/// will still get a response.
pub(super) async fn explain(
    connection: &Connection,
    range: &KeyRange,
    revisions: RangeInclusive<i64>,
    has_markers: bool,
) -> Result<Silence> {
    let first = *revisions.start();
    // The watch may start at the compacted revision. The revision before it is unreadable then, so
    // retry from `first`.
    for counted_from in [first - 1, first] {
        match read(connection, range, &revisions, counted_from, has_markers).await {
            Err(error) if error.is(ServerError::Compacted) => {}
            silence => return silence,
        }
    }
    Ok(Silence::Compacted)
}

async fn read(
    connection: &Connection,
    range: &KeyRange,
    revisions: &RangeInclusive<i64>,
    counted_from: i64,
    has_markers: bool,
) -> Result<Silence> {
    let first = *revisions.start();
    let last = *revisions.end();
    let mut scan = keys_at(connection, range.clone(), last, 0).await?;
    while let Some(chunk) = scan.next().await? {
        for pair in chunk.pairs() {
            if pair?.mod_revision >= first {
                return Ok(Silence::Changes);
            }
        }
    }

    let mut switch = has_markers.then(|| Instant::now() + COUNTING);
    let mut next = counted_from;
    // A count can be slow, so the transactions start small.
    let mut size = 1;
    let mut max_size = OPERATIONS as i64;
    while next < last {
        let end = last.min(next + size);
        match connection.with_command_timeout().count_at(range, next..end).await {
            Ok(counts) if counts.iter().all(|count| *count == scan.count()) => next = end,
            Ok(_) => return Ok(Silence::Changes),
            Err(error) if size > 1 && error.is_request_too_large() => max_size = size / 2,
            Err(error) => return Err(Error::from(error)),
        }
        size = max_size.min(size * 2);

        if switch.take_if(|time| *time < Instant::now()).is_some() {
            // Try the range itself first, because the user may not be allowed to read all keys.
            for range in [range.clone(), KeyRange::prefix("")] {
                if let Ok(Some(marker)) = marker_in(connection, range, last).await {
                    return Ok(Silence::Unknown(marker));
                }
            }
        }
    }
    Ok(Silence::NoChanges)
}

async fn keys_at(
    connection: &Connection,
    range: KeyRange,
    revision: i64,
    limit: i64,
) -> Result<Scan> {
    let request = GetRequest { revision, limit, keys_only: true, ..GetRequest::of(range) };
    let options = ScanOptions::relaxed(connection);
    Scan::start(connection.clone(), request, options).await
}

/// Builds a marker: a watch that either receives the last write of a key in `range`, or is
/// cancelled as compacted.
async fn marker_in(
    connection: &Connection,
    range: KeyRange,
    revision: i64,
) -> Result<Option<WatchRequest>> {
    let mut scan = keys_at(connection, range, revision, 1).await?;
    let found = scan.gather().await?.kvs;
    Ok(found.into_iter().next().map(|kv| WatchRequest {
        range: KeyRange::single(kv.key),
        revision: kv.mod_revision,
        prev_kv: false,
        progress_notify: false,
        only: None,
    }))
}
