//! Import of several files, such as the parts of an export.

use std::io::Write;
use std::path::Path;

use super::{SERVERS, count, data, fill, import, lines, state};
use crate::support::{Cluster, Finished, Running, count_keys, file, run, tool, wait_for};

/// Imports several files with one command.
fn import_all(server: &Cluster, files: &[&Path], flags: &str) -> Finished {
    let files = files.iter().map(|file| file.to_str().unwrap());
    let words = ["import"].into_iter().chain(files);
    tool(server, words.chain(flags.split_whitespace())).run()
}

#[test]
fn several_files_are_imported_together() {
    SERVERS.each(|server| {
        let folder = tempfile::tempdir().unwrap();
        let at = |name: &str| folder.path().join(name);
        fill(server, "several/");
        let whole = run(server, "export --prefix several/").expect(0).stdout;
        let export = |name: &str| {
            let path = at(name);
            let words = ["export", "--prefix", "several/", "--jobs", "3", path.to_str().unwrap()];
            tool(server, words).run().expect(0);
        };
        export("keys.jsonl.zst");
        let parts = [1, 2, 3].map(|number| at(&format!("keys.{number}-of-3.jsonl.zst")));
        let [first, second, third] = parts.each_ref().map(|part| part.as_path());
        run(server, "del several/ --prefix").expect(0);

        let dry_run = import_all(server, &[first, second, third], "--dry-run -o json").expect(0);
        assert_eq!(count(&dry_run, "new"), 300, "{dry_run}");
        let undo = format!("--undo {} -o json", at("undo").display());
        let imported = import_all(server, &[third, first, second], &undo).expect(0);
        assert_eq!(count(&imported, "written"), 300, "{imported}");
        assert_eq!(imported.json()["complete"], true, "{imported}");
        assert_eq!(imported.stderr_text(), "");
        let again = run(server, "export --prefix several/").expect(0).stdout;
        assert_eq!(data(&again), data(&whole));
        import(server, &at("undo"), "").expect(0);
        assert!(state(server, "several/").is_empty());

        // Missing parts need --partial, and are reported also with --quiet.
        for flags in ["", "--dry-run", "--keep-going", "--force"] {
            let refused = import_all(server, &[first, second], flags).expect(1);
            assert!(refused.stderr_text().contains("--partial"), "{refused}");
            let line = ["import", "-"].into_iter().chain(flags.split_whitespace());
            tool(server, line).stdin(std::fs::read(first).unwrap()).run().expect(1);
        }
        assert!(state(server, "several/").is_empty());
        let some = import_all(server, &[second], "--partial -o json").expect(0);
        assert_eq!(some.json()["complete"], false, "{some}");
        let some = import_all(server, &[second], "--partial --quiet").expect(0);
        let stderr = some.stderr_text();
        assert!(stderr.contains("missing parts of the export: 1, 3 of 3"), "{some}");
        let some = state(server, "several/").len();
        assert!((80..=120).contains(&some), "{some}");

        // The keys of a missing part would be deleted.
        let prune = "--prefix several/ --prune --yes";
        let refused = import_all(server, &[first, third], prune).expect(2);
        let message = "--prune needs all parts of the export";
        assert!(refused.stderr_text().contains(message), "{refused}");
        assert_eq!(state(server, "several/").len(), some);

        // Files that don't belong together are refused before anything is sent.
        export("later.jsonl.zst");
        let later = at("later.1-of-3.jsonl.zst");
        for (files, message) in [
            ([first, second, second], "part 2 of the export is given twice"),
            ([&later, second, third], "parts of different exports"),
            ([first, &at("undo"), third], "is an undo file: import it separately"),
            ([first, Path::new("-"), third], "can be read only once"),
            ([first, Path::new("/dev/null"), third], "can be read only once"),
            ([first, &at("none"), third], "cannot read"),
        ] {
            let refused = import_all(server, &files, "").expect(2);
            assert!(refused.stderr_text().contains(message), "{refused}");
        }
        assert_eq!(state(server, "several/").len(), some);
    });
}

#[test]
fn import_names_the_file_of_each_problem() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let [one, other] = ["one.jsonl", "other.jsonl"].map(|name| folder.path().join(name));
    std::fs::write(&one, lines("problems/", 0..3)).unwrap();
    std::fs::write(&other, lines("problems/", 3..5) + "no JSON\n").unwrap();
    let files = [one.as_path(), other.as_path()];
    let refused = import_all(server, &files, "").expect(1);
    let place = "other.jsonl: line 3: ";
    assert!(refused.stderr_text().contains(place), "{refused}");
    assert!(state(server, "problems/").is_empty());
    let others = import_all(server, &files, "--keep-going").expect(1);
    assert!(others.stderr_text().contains(place), "{others}");
    let others = import_all(server, &files, "--keep-going -o json").expect(1);
    assert_eq!(others.json()["problems"][0]["file"], other.to_str().unwrap());
    assert_eq!(count(&others, "written"), 5, "{others}");
}

#[test]
fn overridden_values_are_never_written() {
    let server = SERVERS.newest();
    let base = file("layers-base.yaml", "layers:\n  db: dev\n  color: blue\n");
    let prod = file("layers-prod.yaml", "layers:\n  db: prod\n");
    for flags in ["", "--skip-equal", "--prefix layers/ --prune"] {
        run(server, "del layers/ --prefix").expect(0);
        let imported = import_all(server, &[&base, &prod], &format!("{flags} -o json")).expect(0);
        assert_eq!([count(&imported, "written"), count(&imported, "skipped")], [2, 1]);
        let stored = run(server, "get layers/db -o json").expect(0).json();
        assert_eq!(stored["kvs"][0]["value"], "prod");
        assert_eq!(stored["kvs"][0]["version"], 1);
        let dry_run = format!("{flags} --dry-run -o json");
        let dry_run = import_all(server, &[&base, &prod], &dry_run).expect(0);
        assert_eq!([count(&dry_run, "changed"), count(&dry_run, "equal")], [0, 2]);
    }
    let leased = file("layers-leased.jsonl", r#"{"key":"layers/db","value":"x","lease":"12"}"#);
    import_all(server, &[&base, &leased], "--skip-equal --skip-leased").expect(0);
    assert_eq!(run(server, "get layers/db --raw").stdout_text(), "dev");
}

#[test]
fn list_in_a_later_file_replaces_that_of_an_earlier_one() {
    let server = SERVERS.newest();
    let base = file("lists-base.yaml", "lists:\n  hosts: [a, b, {name: c}]\n  ports: [1, 2]\n");
    let short = file("lists-short.toml", "[lists]\nhosts = ['x']\n");
    let empty = file("lists-empty.json", r#"{"lists": {"hosts": []}}"#);
    let values =
        || run(server, "get lists/ --prefix --print-value-only").stdout_text().replace('\n', " ");
    for (later, expected) in [(&short, "x 1 2 "), (&empty, "1 2 ")] {
        run(server, "del lists/ --prefix").expect(0);
        import_all(server, &[&base, later], "").expect(0);
        assert_eq!(values(), expected);
    }

    // Items of the earlier list that are in the cluster already can only be pruned.
    import_all(server, &[&short, &base], "").expect(0);
    for flags in ["", "--dry-run"] {
        let refused = import_all(server, &[&base, &short], flags).expect(5);
        assert!(refused.stderr_text().contains("earlier list would remain"), "{refused}");
    }
    assert_eq!(values(), "a b c 1 2 ");
    import_all(server, &[&base, &short], "--prefix lists/ --prune").expect(0);
    assert_eq!(values(), "x 1 2 ");
}

#[test]
fn with_if_absent_the_earlier_file_wins_for_values_and_whole_lists() {
    let server = SERVERS.newest();
    let own = file("absent-own.yaml", "absent:\n  port: 1\n  hosts: [own]\n");
    let defaults =
        file("absent-defaults.yaml", "absent:\n  port: 2\n  hosts: [a, b]\n  name: shop\n");
    let preview = import_all(server, &[&own, &defaults], "--if-absent --dry-run -o json").expect(0);
    let imported = import_all(server, &[&own, &defaults], "--if-absent -o json").expect(0);
    assert_eq!([count(&preview, "new"), count(&imported, "written")], [3, 3]);
    let values = run(server, "get absent/ --prefix --print-value-only");
    assert_eq!(values.stdout_text(), "own\nshop\n1\n");
}

#[test]
fn keep_going_writes_keys_before_standard_input_ends() {
    let server = SERVERS.newest();
    let (import, mut stdin) =
        Running::start_with_stdin(tool(server, ["import", "-", "--skip-equal", "--keep-going"]));
    let value = "v".repeat(500);
    for number in 0..5000 {
        writeln!(stdin, r#"{{"key":"streamed/{number}","value":"{value}"}}"#).unwrap();
    }
    wait_for("the first keys", || count_keys(server, "streamed/") > 0);
    drop(stdin);
    assert_eq!(import.end().0, 0);
}
