//! `undelete` of many keys of 200 bytes beside the same with `--rev`, and their `history` beside
//! `get`.

use crate::load::load;
use crate::measure::{side_by_side, sizes};
use crate::support::{Cluster, newest, run, tool, words};

const REPETITIONS: usize = 1;

pub(crate) fn main() {
    for keys in sizes(1_000_000) {
        let flags = ["--etcd-arg=--quota-backend-bytes=8589934592"];
        let cluster = Cluster::start(&newest(), 1, &flags);
        load(&cluster, "bench/", keys);
        let before = run(&cluster, "count bench/ --prefix -o json").expect(0);
        let before = before.json()["header"]["revision"].as_i64().unwrap();
        run(&cluster, "del bench/ --prefix --command-timeout 5m").expect(0);
        println!("{keys} keys");
        let compare = |command: &str, flags: &str, other: &str| {
            let program = |command: &str, flags: &str| {
                let line = format!("{command} bench/ --prefix -o jsonl {flags}");
                tool(&cluster, words(&line))
            };
            let at_revision = format!("{} --rev {before}", flags.replace("--diff", ""));
            let (runs, others) = side_by_side(
                REPETITIONS,
                || program(command, flags),
                || program(other, &at_revision),
            );
            let (name, other) = (format!("{command} {flags}"), format!("{other} --rev"));
            runs.print_beside(&name, &others, &other);
        };
        compare("undelete", "--dry-run", "undelete");
        compare("history", "", "get");
        compare("history", "--diff", "get");
    }
}
