//! The work of a member between two samples of its metrics: for its clients, for other members and
//! on its disk.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::activity::{DEFRAG_IN_FLIGHT, WAL_FSYNC};
use crate::failed_calls::REQUESTS;
use crate::metrics::{Sample, label};

/// The minimum sample length in seconds. A shorter sample can fall between two heartbeats.
const MIN_SECONDS: f64 = 0.9;
/// The size of each message in a snapshot stream, in bytes.
const SNAPSHOT_CHUNK: f64 = 32768.0;
const START: &str = "process_start_time_seconds";

/// A member's workload during the sample. Rates are per second. A metric that the member lacks
/// counts as 0.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    /// Number of busy cores.
    pub cpu: f64,
    pub login_rate: f64,
    /// Requests that can write: puts, deletions and transactions.
    pub write_rate: f64,
    /// Keys that are put, through any member.
    pub put_rate: f64,
    /// Events that are sent to watchers.
    pub event_rate: f64,
    /// Bytes that are sent to clients, without events and snapshots.
    pub read_byte_rate: f64,
    /// Expired leases. Only the leader counts them.
    pub lease_expiry_rate: f64,
    /// Pending proposals: the higher value of the two samples.
    pub pending_proposals: f64,
    /// Lagging watchers: the lower value of the two samples.
    pub slow_watchers: f64,
    /// Events waiting to be sent: the lower value of the two samples.
    pub unsent_events: f64,
    /// Log entries that the member has saved and seen committed during the sample.
    pub committed_entries: f64,
    /// Syncs of the log during the sample.
    pub syncs: f64,
    /// Syncs during the sample that took more than 16 ms.
    pub slow_syncs: f64,
    /// Mean duration of all syncs during the sample, in seconds.
    pub sync_seconds: f64,
    /// Syncs since the start of the process that took more than a second.
    pub stalled_syncs: f64,
    /// The fraction of the time for which a compaction locked the database.
    pub compaction_share: f64,
    /// Whether a defragmentation ran during the sample. etcd 3.4 shows only one that has ended.
    pub is_defragmenting: bool,
    /// Bytes that are received from each member, by ID in hex.
    pub received_rates: BTreeMap<String, f64>,
    /// Bytes that are sent to each member, by ID in hex.
    pub sent_rates: BTreeMap<String, f64>,
}

impl Work {
    /// `None` if the samples are too close, or if the member has restarted in between.
    pub(super) fn new(first: &Sample, last: &Sample) -> Option<Self> {
        let seconds = last.seconds_since(first);
        if seconds < MIN_SECONDS || first.value(START) != last.value(START) {
            return None;
        }

        let rate = |name: &str| last.rate_since(first, name).unwrap_or(0.0);
        let both = |name| [first, last].map(|sample| sample.value(name).unwrap_or(0.0));
        let calls = |name, method: &str| {
            let is_method = |labels: &str| label(labels, "grpc_method") == Some(method);
            last.rate_since_where(first, name, is_method).unwrap_or(0.0)
        };

        let writes = ["Put", "DeleteRange", "Txn"].map(|method| calls(REQUESTS, method));
        let put_rate = rate("etcd_mvcc_put_total");
        let event_rate = rate("etcd_debugging_mvcc_events_total");
        // Double the size, because an event may also include the previous value.
        let event_size =
            2.0 * rate("etcd_debugging_mvcc_total_put_size_in_bytes") / put_rate.max(0.1);
        let snapshot_bytes = calls("grpc_server_msg_sent_total", "Snapshot") * SNAPSHOT_CHUNK;
        let sent = rate("etcd_network_client_grpc_sent_bytes_total");
        let [pending_before, pending] = both("etcd_server_proposals_pending");
        let [slow_before, slow] = both("etcd_debugging_mvcc_slow_watcher_total");
        let [unsent_before, unsent] = both("etcd_debugging_mvcc_pending_events_total");
        let syncs = last.count_above(WAL_FSYNC, 0.0) - first.count_above(WAL_FSYNC, 0.0);

        Some(Self {
            cpu: rate("process_cpu_seconds_total"),
            login_rate: calls(REQUESTS, "Authenticate"),
            write_rate: writes.iter().sum(),
            put_rate,
            event_rate,
            read_byte_rate: (sent - event_rate * event_size - snapshot_bytes).max(0.0),
            lease_expiry_rate: rate("etcd_debugging_server_lease_expired_total"),
            pending_proposals: pending.max(pending_before),
            slow_watchers: slow.min(slow_before),
            unsent_events: unsent.min(unsent_before),
            committed_entries: (rate("etcd_server_proposals_committed_total") * seconds).round(),
            syncs,
            slow_syncs: last.count_above(WAL_FSYNC, 0.016) - first.count_above(WAL_FSYNC, 0.016),
            sync_seconds: last.mean_since(first, WAL_FSYNC, 1.0).unwrap_or(0.0),
            stalled_syncs: last.count_above(WAL_FSYNC, 1.024),
            compaction_share: rate(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_sum",
            ) / 1e3,
            is_defragmenting: both(DEFRAG_IN_FLIGHT).iter().any(|it| *it > 0.0)
                || rate("etcd_disk_backend_defrag_duration_seconds_sum") * seconds >= 1.0,
            received_rates: rates_by_member(
                first,
                last,
                "etcd_network_peer_received_bytes_total",
                "From",
            ),
            sent_rates: rates_by_member(first, last, "etcd_network_peer_sent_bytes_total", "To"),
        })
    }
}

/// The rates of a counter whose label `key` is the ID of a member.
fn rates_by_member(first: &Sample, last: &Sample, name: &str, key: &str) -> BTreeMap<String, f64> {
    let rates = last.series(name).filter_map(|(labels, value)| {
        let before = first.value_where(name, |it| it == labels).unwrap_or(0.0);
        let id = label(labels, key)?;
        Some((id.to_owned(), (value - before) / last.seconds_since(first)))
    });
    rates.collect()
}
