//! Writes the keys of a benchmark.

use std::time::Duration;

use etcdtool_client::kv::Write;
use etcdtool_keys::write::bulk::{BulkOptions, BulkWriter, Entry};

use crate::support::{Cluster, block_on, connection};

/// Writes keys of 200 bytes.
pub(crate) fn load(cluster: &Cluster, prefix: &str, keys: usize) {
    load_pairs(cluster, numbered(prefix, keys));
}

pub(crate) fn load_pairs(cluster: &Cluster, pairs: impl Iterator<Item = (String, Vec<u8>)>) {
    write(cluster, pairs, BulkOptions::default());
}

/// Writes keys of 200 bytes, each in its own revision.
pub(crate) fn load_singly(cluster: &Cluster, prefix: &str, keys: usize) {
    let plan = BulkOptions { in_flight: 64, max_entries: Some(1), ..BulkOptions::default() };
    write(cluster, numbered(prefix, keys), plan);
}

fn numbered(prefix: &str, keys: usize) -> impl Iterator<Item = (String, Vec<u8>)> {
    (0..keys).map(move |number| (format!("{prefix}{number:09}"), vec![b'v'; 200]))
}

fn write(cluster: &Cluster, pairs: impl Iterator<Item = (String, Vec<u8>)>, plan: BulkOptions) {
    block_on(async {
        let mut bulk = BulkWriter::new(connection(cluster, Duration::from_hours(1)), plan);
        for (key, value) in pairs {
            let (key, value, lease) = (key.as_bytes(), &value[..], 0);
            let writes = [Write::Put { key, value, lease }];
            bulk.write(Entry::of(&writes), ()).await.unwrap();
            bulk.results();
        }
        bulk.finish().await.unwrap();
    });
}
