//! `snapshot status` and `snapshot restore` of backups of several sizes, compared with the newest
//! installed etcdutl.

use std::path::Path;

use crate::measure::side_by_side;
use crate::support::{Program, cargo, newest, offline, words};
use crate::table::{self, Row, Targets};

const REPETITIONS: usize = 7;
const STATUS: Targets = Targets { wall: 3.0, ..Targets::NONE };
const RESTORE: Targets = Targets { wall: 2.5, ..Targets::NONE };

/// A name, the number of keys, and the size of their values.
const BACKUPS: &[(&str, u32, u32)] = &[
    ("1,000 keys of 200 bytes", 1_000, 200),
    ("100,000 keys of 2 kB", 100_000, 2_000),
    ("1 million keys of 200 bytes", 1_000_000, 200),
    ("3 million keys of 16 bytes", 3_000_000, 16),
];

pub(crate) fn main() {
    let version = newest();
    let rows = BACKUPS.iter().map(|&(name, keys, size)| {
        let folder = tempfile::tempdir().unwrap();
        let (backup, data_dir) = (folder.path().join("backup.db"), folder.path().join("data"));
        generate(&backup, keys, size);
        let line = || {
            if data_dir.exists() {
                std::fs::remove_dir_all(&data_dir).unwrap();
            }
            // The disk is idle when a run begins.
            rustix::fs::sync();
            let (backup, data_dir) = (backup.to_str().unwrap(), data_dir.to_str().unwrap());
            ["snapshot", "restore", backup, "--data-dir", data_dir]
        };
        let real = || Program::new(version.program("etcdutl"), line());
        let restores = side_by_side(REPETITIONS, || offline(line()), real);
        let line = ["snapshot", "status", backup.to_str().unwrap()];
        let real = || Program::new(version.program("etcdutl"), line);
        let statuses = side_by_side(REPETITIONS, || offline(line), real);
        (Row::new(name, STATUS, statuses), Row::new(name, RESTORE, restores))
    });
    let (statuses, restores): (Vec<_>, Vec<_>) = rows.unzip();
    for (command, rows) in [("status", statuses), ("restore", restores)] {
        println!("snapshot {command}");
        table::print(&format!("etcdutl {version}"), &rows);
    }
}

fn generate(backup: &Path, keys: u32, size: u32) {
    let line = words("run --quiet --profile bench --package etcd-files --example generate");
    let numbers = [keys, keys, size].map(|number| number.to_string());
    let line = line.chain(backup.to_str());
    cargo(line.chain(numbers.iter().map(String::as_str)));
}
