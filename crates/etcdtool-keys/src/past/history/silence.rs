//! Finds out whether a silent watch is slow, or has no events to send.
//!
//! Reads prove that: if no current key was written in some revisions, and the range has the same number of keys at each of
//! them, nothing has changed. Equal states at both ends are not enough, since a key may have come and gone.
//!
//! Where counting takes too long, markers rule out such keys. A marker is a watch that certainly gets a response. A member serves
//! all watches of past revisions in rounds, and a stream keeps the order of its responses. So the events of an earlier watch
//! arrive before the response to a marker that was requested after the response to another marker. That does not hold for
//! etcd's gRPC proxy.

use std::ops::RangeInclusive;
use std::time::Duration;

use etcdtool_client::Connection;
use etcdtool_client::base::error::{Error, Result, ServerError};
use etcdtool_client::kv::{GetRequest, KeyRange, OPERATIONS};
use etcdtool_client::watch::WatchRequest;
use tokio::time::Instant;

use crate::{Scan, ScanOptions};

/// The time for counting, if there are markers.
const COUNTING: Duration = Duration::from_millis(500);

pub(super) enum Silence {
    NoChanges,
    /// The watch will get a response.
    Changes,
    /// There are no changes if this marker, requested twice in turn, gets both responses before the watch gets one.
    Unknown(WatchRequest),
}

/// Explains the silence of a watch for the range in these revisions.
pub(super) async fn explain(
    connection: &Connection,
    range: &KeyRange,
    revisions: RangeInclusive<i64>,
    has_markers: bool,
) -> Result<Silence> {
    let first = *revisions.start();
    // A watch can begin at the compacted revision, before which nothing can be read.
    for counted_from in [first - 1, first] {
        match read(connection, range, &revisions, counted_from, has_markers).await {
            Err(error) if error.is(ServerError::Compacted) => {}
            silence => return silence,
        }
    }
    // The member is going to refuse the watch.
    Ok(Silence::Changes)
}

async fn read(
    connection: &Connection,
    range: &KeyRange,
    revisions: &RangeInclusive<i64>,
    counted_from: i64,
    has_markers: bool,
) -> Result<Silence> {
    let (first, last) = (*revisions.start(), *revisions.end());
    let mut scan = keys_at(connection, range.clone(), last, 0).await?;
    while let Some(piece) = scan.next().await? {
        for pair in piece.pairs() {
            if pair?.mod_revision >= first {
                return Ok(Silence::Changes);
            }
        }
    }
    let mut switch = has_markers.then(|| Instant::now() + COUNTING);
    // A count can be slow, so the transactions start small.
    let (mut next, mut size, mut max_size) = (counted_from, 1, OPERATIONS as i64);
    while next < last {
        let end = last.min(next + size);
        match connection
            .with_command_timeout()
            .count_at(range, next..end)
            .await
        {
            Ok(counts) if counts.iter().all(|count| *count == scan.count()) => next = end,
            Ok(_) => return Ok(Silence::Changes),
            Err(error) if size > 1 && error.is_request_too_large() => max_size = size / 2,
            Err(error) => return Err(Error::from(error)),
        }
        size = max_size.min(size * 2);
        if switch.take_if(|time| *time < Instant::now()).is_some() {
            // The user may have no permission for all keys.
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
    let request = GetRequest {
        revision,
        limit,
        keys_only: true,
        ..GetRequest::of(range)
    };
    let options = ScanOptions::relaxed(connection);
    Scan::start(connection.clone(), request, options).await
}

/// A marker that gets the last write of a key of the range, or is refused because it is compacted.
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
