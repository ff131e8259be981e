//! `snapshot save` of 400 MB from a near and a distant member, compared with the newest installed
//! etcdctl. `BENCH_MEGABYTES=N` changes the size.

use std::path::Path;
use std::time::Duration;

use etcdtool_client::kv::Write;
use etcdtool_keys::write::bulk::{BulkOptions, BulkWriter, Entry};

use crate::measure::side_by_side;
use crate::support::{Cluster, Link, Program, block_on, connection, drop_in, etcdctl, newest};
use crate::table::{self, Row, Targets};

const REPETITIONS: usize = 3;
const VALUE: usize = 1 << 20;
const ROUND_TRIP: Duration = Duration::from_millis(40);

const NEAR: Targets = Targets { wall: 1.4, cpu: 2.5, memory: 24.0 };
const FAR: Targets = Targets { wall: 3.0, memory: 24.0, ..Targets::NONE };

pub(crate) fn main() {
    let megabytes = std::env::var("BENCH_MEGABYTES").map_or(400, |size| size.parse().unwrap());
    let cluster = Cluster::start(&newest(), 1, &[]);
    load(&cluster, megabytes);
    let folder = tempfile::tempdir().unwrap();
    let far = Link::new(&cluster.endpoints[0], ROUND_TRIP, None).address();
    let rows = [
        row("snapshot save", NEAR, &cluster, folder.path(), None),
        row("the same with 40 ms round trip", FAR, &cluster, folder.path(), Some(&far)),
    ];
    println!("{megabytes} MB of values");
    table::print(&format!("etcdctl {}", cluster.version), &rows);
}

fn row(
    name: &'static str,
    targets: Targets,
    cluster: &Cluster,
    folder: &Path,
    endpoint: Option<&str>,
) -> Row {
    let file = folder.join("snapshot");
    let words = ["snapshot", "save", file.to_str().unwrap()];
    let at = |program: Program| match endpoint {
        Some(endpoint) => program.env("ETCDCTL_ENDPOINTS", endpoint),
        None => program,
    };
    let runs = side_by_side(
        REPETITIONS,
        || at(drop_in(cluster, words)),
        || at(etcdctl(&cluster.version, cluster, words)),
    );
    Row::new(name, targets, runs)
}

/// Writes values of 1 MB.
fn load(cluster: &Cluster, megabytes: usize) {
    block_on(async {
        let mut bulk =
            BulkWriter::new(connection(cluster, Duration::from_hours(1)), BulkOptions::default());
        for number in 0..megabytes {
            let (key, value) = (format!("bench/{number}"), vec![number as u8; VALUE - 1000]);
            let writes = [Write::Put { key: key.as_bytes(), value: &value, lease: 0 }];
            bulk.write(Entry::of(&writes), ()).await.unwrap();
            bulk.results();
        }
        bulk.finish().await.unwrap();
    });
}
