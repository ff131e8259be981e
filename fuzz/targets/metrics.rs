//! A member's metrics.

use std::time::Instant;

use etcdtool_cluster::metrics::Sample;

pub(super) fn run(bytes: &[u8]) {
    let sample = Sample::new(String::from_utf8_lossy(bytes).into_owned(), Instant::now());
    let empty = Sample::new(String::new(), Instant::now());
    let _ = sample.value("process_resident_memory_bytes");
    let _ = sample.p99_since(&empty, "etcd_disk_wal_fsync_duration_seconds");
}
