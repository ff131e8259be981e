//! Bulk work on a million keys with 200 random hex digits each, for each build. The baselines are
//! etcd's own tools, and the work that no program can avoid. `BENCH_KEYS=N` changes the number of
//! keys.

use std::cell::RefCell;
use std::fs::{self, File};
use std::path::Path;

use etcd_files::{Checksum, MappedFile};

use crate::builds::{Builds, print_row, with_speed};
use crate::load::load_pairs;
use crate::measure::{Runs, timed, with_range};
use crate::support::{Cluster, Program, newest, tool, words};

const REPETITIONS: usize = 3;

struct Bench<'a> {
    builds: Builds,
    cluster: Cluster,
    folder: &'a Path,
}

pub(crate) fn main() {
    let keys: usize = std::env::var("BENCH_KEYS").map_or(1_000_000, |keys| keys.parse().unwrap());
    let folder = tempfile::tempdir().unwrap();
    let bench = Bench { builds: Builds::new(), cluster: empty(), folder: folder.path() };
    let mut random = fastrand::Rng::with_seed(1);
    let mut value = || String::from_iter((0..25).map(|_| format!("{:08x}", random.u32(..))));
    let pairs = (0..keys).map(|number| (format!("bench/{number:09}"), value().into_bytes()));
    load_pairs(&bench.cluster, pairs);
    bench.builds.print_heading(&format!("{keys} keys, etcd {}", bench.cluster.version));
    bench.beside_etcdctl("get of one key", "get bench/000000000", 100);
    let (name, end) = (format!("get -w json of {} keys", keys * 3 / 10), keys * 3 / 10);
    bench.beside_etcdctl(&name, &format!("get bench/ bench/{end:09} -w json"), 7);
    bench.cpu_times();
    bench.snapshots();
}

fn empty() -> Cluster {
    Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=8589934592"])
}

impl Bench<'_> {
    fn placed(&self, program: Program) -> Program {
        let program = program.at(&self.cluster).in_folder(self.folder);
        program.env("ETCDTOOL_COMMAND_TIMEOUT", "60s")
    }

    fn original(&self, name: &str, line: &str) -> Program {
        // Use the flag, because etcdctl 3.7 can time out despite ETCDCTL_COMMAND_TIMEOUT.
        let timeout = (name == "etcdctl").then_some("--command-timeout=60s");
        Program::new(self.cluster.version.program(name), words(line).chain(timeout))
    }

    fn beside_etcdctl(&self, name: &str, line: &str, repetitions: usize) {
        let mut real = Runs::default();
        let baseline = || real.measure_time(self.placed(self.original("etcdctl", line)));
        let runs = self.builds.in_turns(repetitions, line, |it| self.placed(it), baseline);
        let cells = runs.iter().map(|it| with_speed(it, &real));
        print_row(name, cells, &format!("etcdctl {}", real.wall_with_range()));
    }

    fn cpu_times(&self) {
        let print = |name: &str, runs: &[Runs], baseline: &str| {
            let cells = runs.iter().map(Runs::cpu_with_range);
            print_row(&format!("{name}, CPU time"), cells, baseline);
        };
        let placed = |program| self.placed(program);
        let mut real = Runs::default();
        let json = || placed(self.original("etcdctl", "get bench/ --prefix -w json"));
        let line = "get bench/ --prefix -o jsonl";
        let runs = self.builds.in_turns(REPETITIONS, line, placed, || real.measure_time(json()));
        print("get -o jsonl", &runs, &format!("etcdctl -w json {}", real.cpu_with_range()));

        self.placed(tool(&self.cluster, ["export", "keys.jsonl"])).run().expect(0);
        let (text, mut sums) = (fs::read(self.folder.join("keys.jsonl")).unwrap(), Vec::new());
        let sum = || sums.push(timed(|| ring::digest::digest(&ring::digest::SHA256, &text)));
        let runs = self.builds.in_turns(REPETITIONS, "export keys.jsonl.zst --yes", placed, sum);
        let checksum = format!("its checksum alone {}", with_range(&sums));
        print("export to .zst", &runs, &checksum);

        let into_empty_cluster = |runs: &mut Runs, program: Program| {
            let target = empty();
            runs.measure_time(program.at(&target).in_folder(self.folder));
        };
        let line = "import keys.jsonl";
        let runs = self.builds.measure_in_turns(REPETITIONS, line, into_empty_cluster, || {});
        print("import", &runs, &checksum);
    }

    fn snapshots(&self) {
        self.placed(tool(&self.cluster, words("snapshot save backup.db"))).run().expect(0);
        let (backup, data) = (self.folder.join("backup.db"), self.folder.join("data"));
        let clean = || {
            if data.exists() {
                fs::remove_dir_all(&data).unwrap();
            }
            // The disk is idle when a run begins.
            rustix::fs::sync();
        };
        let placed = |program: Program| {
            clean();
            program.in_folder(self.folder)
        };
        let (sums, copies) = (RefCell::new(Vec::new()), RefCell::new(Vec::new()));
        let limits = || {
            let sum = || Checksum::verify(&MappedFile::open(&backup).unwrap());
            sums.borrow_mut().push(timed(sum));
            clean();
            fs::create_dir(&data).unwrap();
            copies.borrow_mut().push(timed(|| {
                fs::copy(&backup, data.join("db")).unwrap();
                File::open(data.join("db")).unwrap().sync_all().unwrap();
            }));
        };
        let megabytes = fs::metadata(&backup).unwrap().len() / 1_000_000;
        for (command, flags) in [("status", ""), ("restore", "--data-dir data")] {
            let (line, mut real) =
                (format!("snapshot {command} backup.db {flags}"), Runs::default());
            let runs = self.builds.in_turns(REPETITIONS, &line, placed, || {
                real.measure_time(placed(self.original("etcdutl", &line)));
                limits();
            });
            let (sum, copy) = (with_range(&sums.take()), with_range(&copies.take()));
            print_row(
                &format!("snapshot {command} of {megabytes} MB"),
                runs.iter().map(|it| with_speed(it, &real)),
                &format!(
                    "etcdutl {}, checksum alone {sum}, copy alone {copy}",
                    real.wall_with_range()
                ),
            );
        }
    }
}
