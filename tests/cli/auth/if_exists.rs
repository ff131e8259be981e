//! `--if-exists` of `user delete`, `user revoke-role`, `role delete` and `lease revoke`.

use crate::conventions::schema;
use crate::recovery::assert_ends;
use crate::support::{
    Authority, Cluster, NAMES, Terminal, TlsMember, certificate, count_keys, drop_in, folder,
    free_url, newest, offline_line, run, stdout_of, tool, versions, words,
};

#[test]
fn removal_succeeds_if_the_thing_is_gone() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        run(&server, "user add shop --no-password --readwrite shop/").expect(0);
        run(&server, "lease grant 600 --id a").expect(0);
        run(&server, "put shop/session v --lease a").expect(0);

        let lease = "lease 000000000000000a";
        for (line, first, again) in [
            (
                "user revoke-role shop shop",
                "Role shop is revoked from user shop",
                "User shop does not have role shop",
            ),
            ("user delete shop", "User shop deleted", "User shop does not exist"),
            ("role delete shop", "Role shop deleted", "Role shop does not exist"),
            ("lease revoke a", &format!("{lease} revoked"), &format!("{lease} does not exist")),
        ] {
            let repeatable = format!("{line} --if-exists");
            assert_eq!(stdout_of(&server, &repeatable).trim_end(), first);
            assert_eq!(stdout_of(&server, &repeatable).trim_end(), again);
            run(&server, line).expect(4);

            let json = run(&server, &format!("{repeatable} -o json")).expect(0);
            let name = if line.starts_with("lease") { "lease-revoke" } else { "done" };
            schema::check(name, &json.json());
            assert!(json.json()["header"]["revision"].as_i64() > Some(1), "{json}");
            assert_eq!(json.stderr_text(), "");

            let (shown, code) = Terminal::start(tool(&server, words(&repeatable))).end();
            assert_eq!((shown.trim_end(), code), (again.to_lowercase().as_str(), 0));
            if !line.contains("revoke-role") {
                assert_eq!(
                    stdout_of(&server, &format!("{repeatable} --dry-run")).trim_end(),
                    again
                );
            }
        }

        assert_eq!(count_keys(&server, "shop/"), 0);
        assert_eq!(run(&server, "lease revoke a --if-exists -o json").json()["revoked"], false);
        let without_user = stdout_of(&server, "user revoke-role shop shop --if-exists");
        assert_eq!(without_user, "User shop does not exist\n");
    }
}

#[test]
fn empty_name_is_a_usage_error() {
    for line in [
        "user delete ''",
        "user delete '' --dry-run",
        "role delete ''",
        "user revoke-role '' readers",
        "user revoke-role shop ''",
        "lease revoke ''",
    ] {
        offline_line(&format!("{line} --if-exists --endpoints {}", free_url())).run().expect(2);
    }
}

#[test]
fn other_commands_and_etcdctl_do_not_have_the_flag() {
    let server = Cluster::start(&newest(), 1, &[]);
    for line in ["role revoke-permission shop shop/", "member remove m9"] {
        run(&server, &format!("{line} --if-exists")).expect_unknown(2);
    }
    for line in ["user delete a", "user revoke-role a b", "role delete a", "lease revoke a"] {
        drop_in(&server, words(&format!("{line} --if-exists"))).run().expect_unknown(1);
    }
}

#[test]
fn root_role_that_was_never_added_does_not_count_as_removed() {
    let server = Cluster::start(&newest(), 1, &[]);
    for line in ["user add root:pw", "user grant-role root root", "auth enable"] {
        run(&server, line).expect(0);
    }
    run(&server, "role get root --user root:pw").expect(4);
    for flags in ["", "--dry-run"] {
        run(&server, &format!("role delete root --if-exists --user root:pw {flags}")).expect(1);
    }
}

/// etcd answers "user name not found" both for the user to be removed and for the caller.
#[test]
fn unknown_caller_is_denied() {
    for version in versions() {
        let folder = folder(&format!("if-exists-{version}"));
        let authority = Authority::new(&folder, "ca");
        let [node, root, former] =
            ["node", "root", "former"].map(|name| authority.sign(name, &certificate(NAMES, name)));
        let flags = [
            "--client-cert-auth".to_owned(),
            format!("--trusted-ca-file={}", authority.file("ca.pem").display()),
            format!("--cert-file={}", node.cert.display()),
            format!("--key-file={}", node.key.display()),
        ];
        let member = TlsMember::start(&version, &folder, &flags);
        let connection = format!("--endpoints https://{} {}", member.tls, authority.flag());
        let as_root = |line| offline_line(&format!("{line} {connection} {}", root.flags())).run();
        for line in ["user add root:pw --role root", "user add shop:pw --read shop/", "auth enable"]
        {
            as_root(line).expect(0);
        }

        for line in [
            "user revoke-role shop shop",
            "user delete shop --dry-run",
            "user delete shop",
            "user delete former --dry-run",
            "role delete shop",
        ] {
            let line = format!("{line} --if-exists -o json {connection} {}", former.flags());
            let denied = offline_line(&line).run();
            assert_eq!(denied.stdout_text(), "", "{denied}");
            assert_ends(denied, 7, &[r#""reason":"permission_denied""#]);
        }
        assert_eq!(as_root("user get shop -o json").expect(0).json()["roles"][0], "shop");
    }
}
