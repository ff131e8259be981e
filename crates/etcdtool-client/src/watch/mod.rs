//! etcd's Watch module. [`Watcher`] runs watches on one stream, and `watcher/reconnect.rs` resumes
//! them after a failure.
//!
//! This module bypasses etcd-client, whose stream cannot resume at another member, and holds a
//! large response in memory as a whole.

mod request;
mod splitter;
mod stream;
mod watcher;

use std::convert::identity;

use futures_util::StreamExt;
use prost::Message as _;

pub use self::request::{EventKind, WatchRequest};
use self::splitter::MAX_FRAGMENT;
use self::stream::WatchStream;
pub use self::stream::{DELETE, Event, PUT, WatchResponse};
pub use self::watcher::{Message, ProxyHandling, RetryPolicy, WatchNumber, Watcher, now};
use crate::Result;
use crate::connection::Connection;
use crate::kv::HEALTH_KEY;
use crate::rpc;

/// Requests a watch, and ends it after the first response, which confirms or refuses it.
pub(crate) async fn open_any_watch(connection: &Connection) -> Result<()> {
    // The key is field 1 of `create_request`, which is field 1 of the request.
    let request = HEALTH_KEY.to_owned().encode_to_vec();
    let requests = futures_util::stream::iter([request]).chain(futures_util::stream::pending());
    let opened = connection.open_messages::<_, ()>(rpc::WATCH, requests, usize::MAX, identity);
    Ok(opened.await.map(drop)?)
}
