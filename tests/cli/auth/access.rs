//! `auth can-i` and `auth who-can` agree with what the server allows.

use serde_json::json;

use super::as_user;
use crate::conventions::schema::check;
use crate::support::{Cluster, Version, drop_in, in_parallel, newest, run, versions, words};

/// Those with a role.
const USERS: [&str; 3] = ["one", "root", "two"];

/// The user `two` has ranges of two roles that touch each other, and others with a gap. The role
/// root is never added.
const SETUP: &str = "
    role add first
    role grant-permission first readwrite b d
    role grant-permission first write k
    role grant-permission first read p/ --prefix
    role add second
    role grant-permission second write d f
    role grant-permission second read c e
    role grant-permission second write g h
    role grant-permission second readwrite x --from-key
    user add none:pw
    user add one:pw --role first
    user add two:pw --role first --role second
    user add root:pw
    user grant-role root root";

const KEYS: [&str; 9] =
    ["d", "k", "k --prefix", "b e", "b f", "b h", "p/a --prefix", "y --from-key", "'' --from-key"];

fn with_users(version: &Version) -> Cluster {
    let cluster = Cluster::start(version, 1, &[]);
    for line in SETUP.trim().lines() {
        run(&cluster, line).expect(0);
    }
    cluster
}

/// Tries it with etcdctl's requests, which need no other permission.
fn is_allowed(cluster: &Cluster, user: &str, access: &str, keys: &str) -> bool {
    let command = if access == "read" { "get" } else { "del" };
    let line = format!("{command} {keys} --user {user}:pw");
    let tried = drop_in(cluster, words(&line)).run();
    let is_denied = tried.stderr_text().contains("permission denied");
    assert!(tried.code == 0 || is_denied, "{tried}");
    tried.code == 0
}

#[test]
#[ignore = "full: many cases"]
fn answers_are_those_of_the_server() {
    in_parallel(&versions(), |version| {
        let cluster = with_users(version);
        run(&cluster, "auth enable").expect(0);
        let ask = |user: &str, line: &str| as_user(&cluster, &format!("{user}:pw"), line).run();
        for access in ["read", "write"] {
            for keys in KEYS {
                let mut allowed = USERS.to_vec();
                allowed.retain(|user| is_allowed(&cluster, user, access, keys));
                let listed = ask("root", &format!("auth who-can {access} {keys} -o json"));
                let users = listed.expect(0).json()["users"].take();
                let names = Vec::from_iter(users.as_array().unwrap().iter().map(|it| &it["user"]));
                assert_eq!(names, allowed, "{access} {keys}");
                let code = if allowed.contains(&"two") { 0 } else { 5 };
                ask("two", &format!("auth can-i {access} {keys}")).expect(code);
            }
        }
        let yes = ask("root", "auth can-i write b f --as two -o json").expect(0).json();
        check("auth-can-i", &yes);
        assert_eq!(yes["roles"], json!(["first", "second"]));
        let no = ask("root", "auth can-i readwrite k --as one").expect(5);
        assert_eq!(no.stdout_text(), "no\n");
        let partly = ask("root", "auth who-can write b f -o json").expect(0).json();
        check("auth-who-can", &partly);
        let one = json!({"user": "one", "roles": ["first"], "all_keys": false});
        assert_eq!(partly["partial_users"], json!([one]));
        ask("root", "auth can-i write k --as nobody").expect(4);
        ask("one", "auth can-i write k --as two").expect(7);
        ask("one", "auth who-can write k").expect(7);
        run(&cluster, "auth can-i write k").expect(2);
    });
}

#[test]
fn everything_is_allowed_without_authentication() {
    let cluster = with_users(&newest());
    for (line, printed, warning) in [
        ("can-i write k", "yes\n", "authentication is off"),
        ("can-i write z --as one", "yes\n", "once it is on, one will not be allowed"),
        ("who-can write z", "root\ntwo\n", "the list applies once it is on"),
    ] {
        let answer = run(&cluster, &format!("auth {line}")).expect(0);
        assert_eq!(answer.stdout_text(), printed);
        assert!(answer.stderr_text().contains(warning), "{answer}");
    }
    for line in ["write", "eat k", "read ''", "read b a", "read a b --prefix"] {
        run(&cluster, &format!("auth can-i {line}")).expect(2);
    }
}

#[test]
fn who_can_lists_users_with_a_part_of_the_range() {
    let cluster = with_users(&newest());
    let listed = |flags: &str| {
        let done = run(&cluster, &format!("auth who-can write {flags}")).expect(0);
        done.stdout_text().to_owned()
    };
    assert_eq!(listed("b f"), "root\ntwo\none\n");
    let lines = listed("b f -o jsonl");
    let last = lines.lines().last();
    assert_eq!(last, Some(r#"{"user":"one","roles":["first"],"all_keys":false}"#), "{lines}");
    let table = listed("b f -o table");
    assert!(table.lines().any(|row| row.contains("one") && row.contains("some")), "{table}");
    assert!(!listed("b -o table").contains("KEYS"));
}
