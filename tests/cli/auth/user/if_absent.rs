//! `user add --if-absent` and `role add --if-absent`.

use crate::support::{Cluster, Program, binary, in_parallel, newest, run, versions};

#[test]
fn existing_user_and_role_stay_as_they_are() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--bcrypt-cost=4"]);
    for password in ["first", "second"] {
        run(&server, "role add dev --if-absent").expect(0);
        run(&server, &format!("user add root:{password} --role root --if-absent")).expect(0);
        run(&server, &format!("user add shop:{password} --read shop/ --if-absent")).expect(0);
    }
    // A prompt would fail without a terminal.
    run(&server, "user add shop --read shop/a/ --if-absent").expect(0);
    run(&server, "user add shop --if-absent --dry-run").expect(0);

    let lines = ["user add shop --role dev", "user add shop --readwrite shop/"];
    for failed in in_parallel(&lines, |line| run(&server, &format!("{line} --if-absent -o json"))) {
        let failed = failed.expect(5);
        assert!(failed.stderr_text().contains(r#""reason":"already_exists""#), "{failed}");
    }

    run(&server, "auth enable").expect(0);
    let shop = run(&server, "user get shop --detail -o json --user root:first").expect(0).json();
    assert_eq!(shop["roles"], serde_json::json!(["shop"]));
    assert_eq!(shop["permissions"][0]["type"], "read");
}

#[test]
fn hint_has_the_line_that_finishes_an_interrupted_run() {
    let server = Cluster::start(&newest(), 1, &[]);
    let add =
        |keys| run(&server, &format!("user add shop --no-password --readwrite {keys} --if-absent"));
    add("shop/").expect(0);
    run(&server, "user revoke-role shop shop").expect(0);

    // The role would not give access to the second prefix.
    for (keys, refused) in in_parallel(&["shop/", "bank/"], |keys| (*keys, add(*keys))) {
        let has_line = refused.expect(5).stderr_text().contains("user grant-role shop shop`");
        assert_eq!(has_line, keys == "shop/");
    }
    run(&server, "user revoke-role shop shop").expect(4);
}

#[test]
fn password_of_an_existing_user_is_still_read_from_a_pipe() {
    let server = Cluster::start(&newest(), 1, &[]);
    run(&server, "user add ann --no-password").expect(0);
    // The writer starts late, so it would get SIGPIPE if the command did not wait for it.
    let script = r#"set -o pipefail; { sleep 1; echo pw; } | "$0" user add ann --new-password-stdin --if-absent"#;
    Program::new("bash", ["-c", script, binary().to_str().unwrap()]).at(&server).run().expect(0);
}

#[test]
fn parallel_runs_all_succeed() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &["--etcd-arg=--bcrypt-cost=4"]);
        run(&server, "role add dev").expect(0);
        for line in ["role add ops", "user add ann:pw", "user add bob:pw --role dev --write b/"] {
            std::thread::scope(|scope| {
                for _ in 0..6 {
                    scope.spawn(|| run(&server, &format!("{line} --if-absent")).expect(0));
                }
            });
        }
        let bob = run(&server, "user get bob -o json").expect(0).json();
        assert_eq!(bob["roles"], serde_json::json!(["bob", "dev"]));
    }
}
