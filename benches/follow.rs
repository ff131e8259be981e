//! `backup follow` under the fastest writes, and a restore of its changes beside that of a snapshot with the same content.

use std::time::Instant;

use crate::load::load_singly;
use crate::measure::{side_by_side, sizes};
use crate::support::{
    Cluster, Running, newest, offline_line, peak_memory, put, tool, wait_for, words,
};

const REPETITIONS: usize = 5;

pub(crate) fn main() {
    let [_, changes] = sizes(1_000_000);
    let (server, folder) = (
        Cluster::start(&newest(), 1, &[]),
        tempfile::tempdir().unwrap(),
    );
    std::fs::create_dir(folder.path().join("backups")).unwrap();
    let at_server = |line: &str| tool(&server, words(line)).in_folder(folder.path());
    let mut follower = Running::start(at_server("backup follow backups --interval 1s"));
    follower.wait_for_stderr("saved etcd-");
    let start = Instant::now();
    load_singly(&server, "follow/", changes);
    let (last, written) = (put(&server, "last", "1"), start.elapsed());
    wait_for("the follower", || {
        let status = at_server("backup status backups -o json").run().json();
        status["clusters"][0]["changes"]["periods"][0]["last_revision"] == last
    });
    println!(
        "  {changes} changes at {:.0} a second: saved {:.1} s after the last one, in {} MiB (target: 100)",
        changes as f64 / written.as_secs_f64(),
        (start.elapsed() - written).as_secs_f64(),
        peak_memory(follower.pid().cast_unsigned()) >> 20,
    );
    drop(follower);
    at_server("snapshot save all.db").run().expect(0);
    let restore = |line: &str| {
        let _ = std::fs::remove_dir_all(folder.path().join("data"));
        rustix::fs::sync();
        offline_line(&format!("{line} --data-dir data")).in_folder(folder.path())
    };
    let (ours, plain) = side_by_side(
        REPETITIONS,
        || restore("backup restore backups"),
        || restore("snapshot restore all.db"),
    );
    ours.print_beside("restore (target: 3)", &plain, "that of a snapshot");
}
