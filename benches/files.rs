//! `import` and `apply` of a directory with files of 200 bytes, beside loops of `etcdctl put`, and
//! `apply` of documents beside raw files with as many keys.

use std::fs;
use std::path::Path;

use crate::measure::Runs;
use crate::support::{Cluster, Program, count_keys, newest, tool, words};

const REPETITIONS: usize = 5;
const LOOP: &str = r#"for file in */*; do "$0" put "loop/$file" < "$file" || exit; done"#;

pub(crate) fn main() {
    import_all();
    deploy_few_changes();
    deploy_documents();
}

fn write_file(folder: &Path, number: u64, version: usize) {
    let file = folder.join(format!("{}/{number}", number / 100));
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, format!("{number:0190}{version:010}")).unwrap();
}

/// Each run changes 10 keys, which are spread over the directory.
fn deploy_few_changes() {
    for files in [10_000, 100_000] {
        let cluster = Cluster::start(&newest(), 1, &[]);
        let folder = tempfile::tempdir().unwrap();
        for number in 0..files {
            write_file(folder.path(), number, 0);
        }
        let here = |line: &str| tool(&cluster, words(line)).in_folder(folder.path());
        here("import . --format files --add-prefix app/").run().expect(0);

        let lines = [
            "apply . --prefix app/ --prune",
            "import . --format files --add-prefix app/ --prune --atomic",
        ];
        let mut runs = [Runs::default(), Runs::default()];
        for run in 0..2 * REPETITIONS {
            for change in 0..10 {
                write_file(folder.path(), change * files / 10, run + 1);
            }
            runs[run % 2].measure_time_and_own_memory(here(lines[run % 2]));
            here("diff . --format files --new-prefix app/").run().expect(0);
        }
        for (name, runs) in ["apply", "import --atomic"].iter().zip(runs) {
            let (time, memory) = (runs.wall_with_range(), runs.memory() >> 20);
            println!("{files} files, 10 changes: {name} {time}, {memory} MiB");
        }
    }
}

const SETTINGS: [&str; 5] = ["host", "image", "level", "port", "user"];

/// Writes the five settings of a service: as one document, or as a raw file for each.
fn write_service(folder: &Path, number: u64, version: usize, is_document: bool) {
    let path = folder.join(format!("{}/{number}", number / 100));
    fs::create_dir_all(if is_document { path.parent().unwrap() } else { &path }).unwrap();
    let mut text = String::new();
    for name in SETTINGS {
        let value = format!("{name}-{number}-{}", if name == "image" { version } else { 0 });
        if is_document {
            text += &format!("{name}: {value}\n");
        } else {
            fs::write(path.join(name), value).unwrap();
        }
    }
    if is_document {
        fs::write(path.with_extension("yaml"), text).unwrap();
    }
}

/// Each run changes 10 keys. `expand` gives five keys for each file and `json` and `merge` one, so
/// each takes turns with a raw directory that has as many keys.
fn deploy_documents() {
    for files in [1_000, 10_000] {
        let cluster = Cluster::start(&newest(), 1, &[]);
        let folder = tempfile::tempdir().unwrap();
        let cases = [
            ("raw", files, 5 * files),
            ("expand", files, 5 * files),
            ("raw", files / 5, files),
            ("json", files, files),
            ("merge", files, files),
        ];
        let mut runs = cases.map(|_| Runs::default());
        for run in 0..=REPETITIONS {
            for (case, (layout, services, keys)) in cases.into_iter().enumerate() {
                let step = if run == 0 { 1 } else { services as usize / 10 };
                for number in (0..services).step_by(step) {
                    write_service(
                        &folder.path().join(case.to_string()),
                        number,
                        run,
                        layout != "raw",
                    );
                }
                let line = format!("apply {case} --prefix {case}/ --documents {layout} --prune");
                let here = |line: &str| tool(&cluster, words(line)).in_folder(folder.path());
                if run == 0 {
                    here(&format!("{line} --batched")).run().expect(0);
                } else {
                    runs[case].measure_time_and_own_memory(here(&line));
                }
                here(&format!("{line} --dry-run --exit-code")).run().expect(0);
                assert_eq!(count_keys(&cluster, &format!("{case}/")), keys);
            }
        }
        for ((layout, _, keys), runs) in cases.into_iter().zip(runs) {
            let (time, memory) = (runs.wall_with_range(), runs.memory() >> 20);
            println!("{keys} keys, 10 changes: --documents {layout} {time}, {memory} MiB");
        }
    }
}

fn import_all() {
    for files in [1_000, 10_000] {
        let cluster = Cluster::start(&newest(), 1, &[]);
        let folder = tempfile::tempdir().unwrap();
        for number in 0..files {
            write_file(folder.path(), number, 0);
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
