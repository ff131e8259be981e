//! `import` of a directory with files of 200 bytes, beside a loop that runs `etcdctl put` for each.

use std::fs;

use crate::measure::Runs;
use crate::support::{Cluster, Program, count_keys, newest, tool, words};

const REPETITIONS: usize = 5;
const LOOP: &str = r#"for file in */*; do "$0" put "loop/$file" < "$file" || exit; done"#;

pub(crate) fn main() {
    for files in [1_000, 10_000] {
        let cluster = Cluster::start(&newest(), 1, &[]);
        let folder = tempfile::tempdir().unwrap();
        for number in 0..files {
            let file = folder.path().join(format!("{}/{number}", number / 100));
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, format!("{number:0200}")).unwrap();
        }
        let here = |line: &str| tool(&cluster, words(line)).in_folder(folder.path());
        let verify = |prefix: &str| {
            assert_eq!(count_keys(&cluster, prefix), files);
            here(&format!("diff . --format files --new-prefix {prefix}")).run().expect(0);
        };

        let mut import = Runs::default();
        for run in 0..REPETITIONS {
            // Use a new prefix each time, so that every run writes all keys.
            import.measure_time(here(&format!("import . --format files --add-prefix {run}/")));
            verify(&format!("{run}/"));
        }
        let etcdctl = cluster.version.program("etcdctl");
        let script = Program::new("sh", ["-c", LOOP, etcdctl.to_str().unwrap()]);
        let puts = Runs::once(script.at(&cluster).in_folder(folder.path())).wall();
        verify("loop/");

        let speed = puts.div_duration_f64(import.wall());
        let import = import.wall_with_range();
        println!(
            "{files} files: import {import}, etcdctl put {puts:.2?}: {speed:.0} times as fast"
        );
    }
}
