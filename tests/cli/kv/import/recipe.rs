//! The manual's recipe for keeping a prefix in Git.

use std::fs;

use serde_json::Value;

use crate::manual::{scripts, section, shell};
use crate::support::{Cluster, Running, lines, newest, put, stdout_of, tool, words};

#[test]
fn directory_is_deployed_in_one_revision_beside_a_lock_holder() {
    let script = scripts(&section("import-export", "Keep a prefix in Git")).remove(0);
    let [export, diff, deploy] = Vec::from_iter(script.lines())[..] else {
        panic!("the recipe has three lines: {script}");
    };
    let cluster = Cluster::start(&newest(), 3, &[]);
    let folder = tempfile::tempdir().unwrap();
    let run = |line: &str| shell(folder.path(), line).at(&cluster).run();
    for key in ["app/db/host", "app/equal", "app/old", "apple"] {
        put(&cluster, key, "1");
    }
    let mut holder = Running::start(tool(&cluster, words("lock app/lock")));
    let lock = holder.line();

    run(export).expect(0);
    run(diff).expect(0);
    let config = folder.path().join("config");
    fs::write(config.join("db/host"), "db2\n").unwrap();
    fs::write(config.join("new"), b"\0\xff").unwrap();
    fs::write(config.join(".gitignore"), "*.bak").unwrap();
    fs::remove_file(config.join("old")).unwrap();
    run(diff).expect(5);

    let start = put(&cluster, "apple", "2");
    let watch = format!("watch app/ --prefix --rev {start} -o jsonl");
    let mut watcher = Running::start(tool(&cluster, words(&watch)));
    run(deploy).expect(0);
    run(diff).expect(0);
    run(deploy).expect(0);
    let end = put(&cluster, "app/end", "1");

    // The lock `deploy` takes the revision before the import.
    let deployed = start + 2;
    let expected = [
        format!(r#""put" "app/db/host" {deployed}"#),
        format!(r#""put" "app/new" {deployed}"#),
        format!(r#""delete" "app/old" {deployed}"#),
        format!(r#""put" "app/end" {end}"#),
    ];
    let mut events = Vec::new();
    for line in lines(&mut watcher, expected.len()) {
        let event: Value = line.parse().unwrap();
        let kv = &event["kv"];
        events.push(format!("{} {} {}", event["type"], kv["key"], kv["mod_revision"]));
    }
    assert_eq!(events, expected);
    assert_eq!(stdout_of(&cluster, "get app/db/host --raw"), "db2\n");
    let left = format!("app/db/host\napp/end\napp/equal\n{lock}\napp/new\napple\n");
    assert_eq!(stdout_of(&cluster, "get app --prefix --keys-only"), left);
}
