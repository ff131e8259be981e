//! Many keys of 200 bytes as a table and as YAML beside JSON, and `--grep` beside grep.

use crate::load::load;
use crate::measure::{side_by_side, sizes};
use crate::support::{Cluster, newest, tool, words};

const REPETITIONS: usize = 5;
const GET: &str = "get bench/ --prefix";

pub(crate) fn main() {
    for keys in sizes(200_000) {
        let cluster = Cluster::start(&newest(), 1, &[]);
        load(&cluster, "bench/", keys);
        println!("{keys} keys");
        let get = |flags: &str| tool(&cluster, words(GET).chain(words(flags)));
        for format in ["-o table", "-o yaml"] {
            let (runs, json) = side_by_side(REPETITIONS, || get(format), || get("-o json"));
            runs.print_beside(format, &json, "-o json");
        }
        for pattern in ["needle", "(?i)n[a-e]+dle", r"\w+[0-9]{3}x"] {
            let script = format!("\"$@\" | grep -P '{pattern}'; test $? = 1");
            let piped = || get("").started_by(&["sh", "-c", &script, "sh"]);
            let flags = format!("--grep {pattern}");
            let (runs, grep) = side_by_side(REPETITIONS, || get(&flags), piped);
            runs.print_beside(&flags, &grep, "get | grep");
        }
    }
}
