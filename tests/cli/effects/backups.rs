//! Reading another cluster's backups, and replacing a backup's file.

use super::Site;
use crate::support::{put, stdout_of};

#[test]
fn directory_of_backups_is_matched_with_the_connected_cluster() {
    let [staging, production] = ["staging", "production"].map(|name| {
        let site = Site::start(&[]);
        let object = r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}"#;
        put(&site.cluster, "/registry/namespaces/shop", object);
        put(&site.cluster, "db", name);
        site
    });
    let directory = staging.folder.path().display();
    let created = staging.run("backup create . -o json").expect(0).json();
    let file = format!("{directory}/{}", created["name"].as_str().unwrap());
    let header = staging.run("get db -o json").json()["header"].clone();
    let selected = format!("--cluster-id {}", header["cluster_id"].as_str().unwrap());
    let revision = put(&staging.cluster, "later", "v") - 1;
    let sources = [format!("--from {directory}"), format!("--backups {directory} --at now")];
    let single_file = format!("--from {file}");
    for source in sources.iter().chain([&single_file]) {
        for command in ["undelete db --dry-run", "kube restore ns/shop"] {
            production.expect(&format!("{command} {source}"), 0, "backups belong to cluster");
        }
        for (flags, code, message) in [
            ("--yes", 5, selected.as_str()),
            ("--dry-run", 5, "backups belong to cluster"),
            ("--dry-run --force", 0, "backups belong to cluster"),
            (&format!("--dry-run {selected}"), 0, "backups belong to cluster"),
        ] {
            production.expect(&format!("revert db {source} {flags}"), code, message);
        }
        staging.expect(&format!("revert db {source}"), 0, "");
    }
    let compacted = put(&production.cluster, "later", "v");
    production.run(&format!("compaction {compacted} --yes")).expect(0);
    for flag in ["--rev", "--changes"] {
        let line = format!("revert db {flag} {revision} --backups {directory}");
        production.expect(&line, 5, &selected);
    }
    assert_eq!(stdout_of(&production.cluster, "get db --raw"), "production");

    production.run(&format!("backup create {directory}")).expect(0);
    for source in &sources {
        for (flag, value) in [(selected.as_str(), "staging"), ("--yes", "production")] {
            production.run(&format!("revert db {source} {flag}")).expect(0);
            assert_eq!(stdout_of(&production.cluster, "get db --raw"), value);
        }
    }
    for command in ["get db", "history db"] {
        let read = production.run(&format!("{command} --from {directory} {selected}")).expect(0);
        assert!(read.stdout_text().contains("staging"), "{read}");
    }
    for message in [selected.as_str(), "no good backup of cluster 1"] {
        production.expect(&format!("revert db --from {directory} --cluster-id 1"), 2, message);
    }
}

#[test]
fn file_of_a_backup_is_never_replaced_silently() {
    let site = Site::start(&[]);
    site.run("backup create .").expect(0);
    let files: Vec<_> =
        site.folder.path().read_dir().unwrap().map(|it| it.unwrap().path()).collect();
    assert_eq!(files.len(), 2);
    site.expect("snapshot save own.db", 0, "");
    site.expect("snapshot save own.db", 0, "");

    for file in files {
        for (command, code) in [
            ("export", 2),
            ("auth export", 2),
            ("health --save", 2),
            ("snapshot salvage own.db", 2),
            ("snapshot save", 0),
        ] {
            site.expect(&format!("{command} {}", file.display()), code, "belongs to a backup");
        }
    }
}
