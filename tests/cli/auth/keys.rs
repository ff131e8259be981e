//! Commands for keys with authentication on: they work with the permissions for their keys, and
//! change nothing without them.

use super::as_user;
use crate::support::{Cluster, Program, newest, put, run, stdout_of, versions, words};

/// A cluster with the user `alice`, who may read and write the keys below `own/`.
fn cluster_with_alice(version: &crate::support::Version) -> Cluster {
    let cluster = Cluster::start(version, 1, &["--auth"]);
    for line in [
        "role add own",
        "role grant-permission own readwrite own/ --prefix",
        "user add alice:pw",
        "user grant-role alice own",
    ] {
        run(&cluster, line).expect(0);
    }
    cluster
}

fn edit(cluster: &Cluster, key: &str) -> Program {
    as_user(cluster, "alice:pw", &format!("edit {key}"))
        .env("EDITOR", "sh -c 'echo edited > $1' editor")
}

#[test]
fn earlier_values_need_only_permissions_for_their_keys() {
    for version in versions() {
        println!("on etcd {version}");
        let cluster = cluster_with_alice(&version);
        let alice = |line: &str| as_user(&cluster, "alice:pw", line);
        for folder in ["own", "other"] {
            let first = put(&cluster, &format!("{folder}/a"), "old");
            put(&cluster, &format!("{folder}/a"), "new");
            put(&cluster, &format!("{folder}/b"), "deleted");
            run(&cluster, &format!("del {folder}/b")).expect(0);
            let code = if folder == "own" { 0 } else { 7 };
            let before = stdout_of(&cluster, &format!("get {folder}/ --prefix"));
            for line in [
                format!("history {folder}/ --prefix"),
                format!("revert {folder}/a --rev {first}"),
                format!("undelete {folder}/b"),
                format!("wait {folder}/a --value old --timeout 1m"),
            ] {
                let ran = alice(&line).run().expect(code);
                let is_denied = ran.stderr_text().contains("permission denied");
                assert_eq!(is_denied, code == 7, "{ran}");
            }
            edit(&cluster, &format!("{folder}/a")).run().expect(code);
            let after = stdout_of(&cluster, &format!("get {folder}/ --prefix"));
            if code == 0 {
                assert_eq!(after, "own/a\nedited\nown/b\ndeleted\n");
            } else {
                assert_eq!(after, before);
            }
        }
    }
}

#[test]
fn readable_keys_are_those_of_the_roles() {
    for version in versions() {
        println!("on etcd {version}");
        let cluster = cluster_with_alice(&version);
        for line in [
            "role add more",
            "role grant-permission more read own/b own/d",
            "role grant-permission more read single",
            "role grant-permission more write written",
            "user grant-role alice more",
            "user add bob:pw",
        ] {
            run(&cluster, line).expect(0);
        }
        for key in ["other", "own/a", "own/c", "single", "written"] {
            put(&cluster, key, "1");
        }
        let keys = |user: &str, line: &str| {
            let found = as_user(&cluster, user, &format!("get {line} --readable --keys-only"));
            found.run().expect(0).stdout_text().replace('\n', " ")
        };
        assert_eq!(keys("alice:pw", ""), "own/a own/c single ");
        assert_eq!(keys("alice:pw", "own/b z"), "own/c single ");
        assert_eq!(keys("alice:pw", "o --prefix --match **/c"), "own/c ");
        let all = stdout_of(&cluster, "get --readable --keys-only");
        assert_eq!(all, "other\nown/a\nown/c\nsingle\nwritten\n");
        let document = as_user(&cluster, "alice:pw", "get --readable -o json").run();
        let document = document.expect(0).json();
        assert_eq!((&document["count"], document["kvs"].as_array().unwrap().len()), (&3.into(), 3));
        let denied = as_user(&cluster, "bob:pw", "get --readable").run().expect(7);
        assert!(denied.stderr_text().contains("'bob' may not read any"), "{denied}");
    }
    // Without authentication, everything is readable.
    let cluster = Cluster::start(&newest(), 1, &[]);
    put(&cluster, "a", "1");
    let all = as_user(&cluster, "alice:pw", "get --readable").run().expect(0);
    assert_eq!(all.stdout_text(), "a\n1\n");
    let words = words("get");
    crate::support::tool(&cluster, words).run().expect(2);
}
