//! `backup follow` under the fastest writes, restoring its changes compared with restoring a
//! snapshot with the same content, and the readers of a week of files.

mod week;

use std::time::Instant;

use crate::load::{load, load_singly};
use crate::measure::{side_by_side, sizes};
use crate::support::{
    Cluster, Running, newest, offline_line, peak_memory, put, tool, wait_for, words, write_keys,
};

const REPETITIONS: usize = 5;
const LARGE_VALUE: usize = 1_000_000;

pub(crate) fn main() {
    let [_, changes] = sizes(1_000_000);
    follow_and_restore("single puts", changes, |server| {
        load_singly(server, "follow/", changes);
    });
    follow_and_restore("puts in transactions", changes, |server| {
        load(server, "follow/", changes);
    });
    let large = changes / 2000;
    follow_and_restore("puts of 1 MB", large, |server| {
        let keys = (0..large).map(|number| format!("follow/{number}").into());
        write_keys(server, keys, &vec![b'v'; LARGE_VALUE]);
    });
    week::main((week::HOURS * changes / 1_000_000).max(2));
}

fn follow_and_restore(name: &str, changes: usize, write: impl Fn(&Cluster)) {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("backups")).unwrap();
    let at_server = |line: &str| tool(&server, words(line)).in_folder(folder.path());
    let mut follower = Running::start(at_server("backup follow backups --interval 1s"));
    follower.wait_for_stderr("saved etcd-");
    let start = Instant::now();
    write(&server);
    let (last, written) = (put(&server, "last", "1"), start.elapsed());
    wait_for("the follower", || {
        let status = at_server("backup status backups -o json").run().json();
        status["clusters"][0]["changes"]["periods"][0]["last_revision"] == last
    });
    println!("{changes} {name}, {:.0} a second", changes as f64 / written.as_secs_f64());
    println!(
        "  saved {:.1} s after the last one, with {:.1} s of CPU time, in {} MiB (target: 100)",
        (start.elapsed() - written).as_secs_f64(),
        cpu_seconds(&follower),
        peak_memory(follower.pid().cast_unsigned()) >> 20,
    );
    drop(follower);
    at_server("snapshot save all.db").run().expect(0);
    drop(server);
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
    let (ours, plain) = (ours.cpu().as_secs_f64(), plain.cpu().as_secs_f64());
    println!("  its CPU time: {ours:.2} s, and {plain:.2} s for the snapshot");
}

/// User and system time together.
fn cpu_seconds(process: &Running) -> f64 {
    let stat = std::fs::read_to_string(format!("/proc/{}/stat", process.pid())).unwrap();
    let ticks = stat.rsplit_once(") ").unwrap().1.split(' ').skip(11).take(2);
    ticks.map(|it| it.parse::<f64>().unwrap()).sum::<f64>() / 100.0
}
