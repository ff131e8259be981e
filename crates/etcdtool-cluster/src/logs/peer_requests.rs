//! Failed requests to peers: startup requests and database transfers.

use super::entry::{Entry, has_any};
use super::peers::MAX_PEERS;
use super::{LogEvent, LogOutput, Tally};

/// A member that starts asks its peers for the members, their versions and their hashes.
const FAILED_REQUESTS: [&str; 5] = [
    "cluster response",
    "failed to reach the peer",
    "failed to read body of response",
    "failed hash kv request",
    "hash-kv error",
];
const NOT_SENT: [&str; 2] = ["failed to send database snapshot", "] failed to be sent out"];
const NOT_RECEIVED: [&str; 2] =
    ["failed to save incoming database snapshot", "failed to save KV snapshot"];
const TRANSFERRED: [&str; 3] =
    ["sent database snapshot", "] sent out successfully", "received and saved database snapshot"];
/// Identifies lines about the sender's own pipe. They are skipped, because they repeat the
/// transfer's result.
const TO_WRITER: &str = "to writer";

/// The transfers of the database to one member.
#[derive(Debug, Default)]
pub struct Transfers {
    /// The transfers that failed since the last success. They can be hours apart.
    pub failed: Tally,
    /// Unix time of the last success.
    pub succeeded: Option<i64>,
}

impl LogOutput {
    /// Records a line that is about a request to a peer.
    pub(super) fn add_peer_request(&mut self, entry: &Entry<'_>) {
        let message = entry.message.as_str();
        if has_any(message, &FAILED_REQUESTS) && !self.has(LogEvent::Ready) {
            let tally = self.failed_request.get_or_insert_default();
            tally.add(self.end, 0.0, message);
        }
        if !message.contains("snapshot") || message.contains(TO_WRITER) {
            return;
        }
        let is_receiver = has_any(message, &NOT_RECEIVED) || message.starts_with("received");
        let in_text = || entry.between("to: ", "]").map(str::to_owned);
        let to: Option<String> =
            if is_receiver { None } else { entry.field("remote-peer-id").or_else(in_text) };
        let has_failed =
            has_any(message, &NOT_RECEIVED) || (has_any(message, &NOT_SENT) && to.is_some());
        let has_room = self.transfers.len() < MAX_PEERS || self.transfers.contains_key(&to);
        if has_room && has_any(message, &TRANSFERRED) {
            let transfers = self.transfers.entry(to).or_default();
            transfers.failed = Tally::default();
            transfers.succeeded = self.end;
        } else if has_room && has_failed {
            let transfers = self.transfers.entry(to).or_default();
            transfers.failed.extend(self.end, 0.0, message);
        }
    }
}
