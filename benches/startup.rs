//! Short commands from start to end, for each build, compared with the newest installed etcdctl.

use crate::builds::{Builds, print_row, with_speed};
use crate::measure::Runs;
use crate::support::{Cluster, Program, etcdctl, newest, tool, words};

const REPETITIONS: usize = 100;

/// Pairs of equivalent command lines: first for etcdtool, then for etcdctl.
const LINES: &[(&str, &str)] = &[
    ("get k", "get k"),
    ("put k v", "put k v"),
    ("endpoint health", "endpoint health"),
    ("member list", "member list"),
    ("--version", "version"),
    ("--help", "--help"),
    ("get --help", "get --help"),
    ("completion bash", "completion bash"),
];

pub(crate) fn main() {
    let (builds, cluster) = (Builds::new(), Cluster::start(&newest(), 1, &[]));
    tool(&cluster, ["put", "k", "v"]).run().expect(0);
    let original = |line| etcdctl(&cluster.version, &cluster, words(line));
    builds.print_heading(&format!("etcd {}", cluster.version));
    for (line, line_of_etcdctl) in LINES {
        let mut real = Runs::default();
        let baseline = || real.measure_time(original(line_of_etcdctl));
        let runs = builds.in_turns(REPETITIONS, line, |it| it.at(&cluster), baseline);
        let cells = runs.iter().map(|it| with_speed(it, &real));
        print_row(line, cells, &format!("etcdctl {}", real.wall_with_range()));
    }
    let baseline = format!("etcdctl {}", size(original("version")));
    print_row("size", builds.programs("--version").map(size), &baseline);
}

fn size(program: Program) -> String {
    let file = std::fs::metadata(program.command().get_program()).unwrap();
    format!("{:.1} MB", file.len() as f64 / 1e6)
}
