//! Short commands from start to end, beside the newest installed etcdctl.

use crate::measure::side_by_side;
use crate::support::{Cluster, Program, etcdctl, newest, offline, tool, words};
use crate::table::{self, Row, Targets};

const REPETITIONS: usize = 100;

/// Commands that call the server.
const CALL: Targets = Targets {
    wall: 4.0,
    ..Targets::NONE
};
/// Commands that call no server.
const LOCAL: Targets = Targets {
    milliseconds: 3.0,
    ..Targets::NONE
};

/// The line of etcdtool, that of etcdctl, and the targets.
const LINES: &[(&str, &str, Targets)] = &[
    ("get k", "get k", CALL),
    ("put k v", "put k v", CALL),
    ("endpoint health", "endpoint health", CALL),
    ("member list", "member list", CALL),
    ("--version", "version", LOCAL),
    ("--help", "--help", LOCAL),
    ("get --help", "get --help", LOCAL),
    ("completion bash", "completion bash", LOCAL),
];

pub(crate) fn main() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    tool(&cluster, ["put", "k", "v"]).run().expect(0);
    let real = |line| etcdctl(&cluster.version, &cluster, words(line));
    let mut rows: Vec<_> = LINES
        .iter()
        .map(|&(line, line_of_etcdctl, targets)| {
            let ours = || tool(&cluster, words(line));
            let runs = side_by_side(REPETITIONS, ours, || real(line_of_etcdctl));
            Row::new(line, targets, runs)
        })
        .collect();
    let empty = || Program::new("true", [""; 0]);
    let runs = side_by_side(REPETITIONS, empty, || real("version"));
    rows.push(Row::new("an empty process", Targets::NONE, runs));
    table::print(&format!("etcdctl {}", cluster.version), &rows);
    let program = offline([""; 0]).command();
    let size = std::fs::metadata(program.get_program()).unwrap().len() as f64 / 1e6;
    println!("binary: {size:.1} MB");
}
