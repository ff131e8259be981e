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
    production.expect(&format!("revert db --dry-run --from {file}"), 0, "are of cluster");
    let sources = [format!("--from {directory}"), format!("--backups {directory} --at now")];
    for source in &sources {
        for command in ["revert db --dry-run", "undelete db --dry-run", "kube restore ns/shop"] {
            production.expect(&format!("{command} {source}"), 0, "the backups are of cluster");
        }
        staging.expect(&format!("revert db {source}"), 0, "");
    }

    production.run(&format!("backup create {directory}")).expect(0);
    let header = staging.run("get db -o json").json()["header"].clone();
    let selected = format!("--cluster-id {}", header["cluster_id"].as_str().unwrap());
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
