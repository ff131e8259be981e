//! `role`.

mod changes;

use serde_json::json;

use crate::support::{Cluster, Servers, Terminal, drop_in, newest, run, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn permissions_have_a_scope() {
    SERVERS.each(|server| {
        run(server, "role add scopes").expect(0);
        let grants = [
            ("read '' --prefix --all", "all", "\0", "\0"),
            ("write one", "key", "one", ""),
            ("readwrite p/ --prefix", "prefix", "p/", "p0"),
            ("READ q r", "range", "q", "r"),
            ("Read z --from-key", "from_key", "z", "\0"),
        ];
        for (grant, ..) in grants {
            run(server, &format!("role grant-permission scopes {grant}")).expect(0);
        }
        let role = run(server, "role get scopes -o json").expect(0).json();
        let permissions = role["permissions"].as_array().unwrap();
        assert_eq!(permissions.len(), grants.len(), "{role}");
        for (grant, scope, key, end) in grants {
            let kind = grant.split(' ').next().unwrap().to_lowercase();
            let expected = json!({"type": kind, "scope": scope, "key": key, "range_end": end});
            // A range that covers exactly one prefix is shown as a prefix.
            let expected = match scope {
                "range" => json!({"type": kind, "scope": "prefix", "key": key, "range_end": end}),
                _ => expected,
            };
            assert!(permissions.contains(&expected), "{expected} in {role}");
        }
        for keys in ["'' --prefix", "one", "p/ --prefix", "q r", "z --from-key"] {
            run(server, &format!("role revoke-permission scopes {keys}")).expect(0);
        }
        let role = run(server, "role get scopes").expect(0);
        assert_eq!(role.stdout_text(), "Role scopes\nKV Read:\nKV Write:\n");
    });
}

#[test]
fn permissions_accept_binary_keys() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;
    let server = SERVERS.newest();
    run(server, "role add bytes").expect(0);
    let key = OsStr::from_bytes(b"\xff\x80");
    let grant = ["role", "grant-permission", "bytes", "read"].map(OsStr::new);
    tool(server, grant.into_iter().chain([key])).run().expect(0);
    let role = run(server, "role get bytes -o json").expect(0).json();
    assert_eq!(
        role["permissions"],
        json!([{"type": "read", "scope": "key", "key_base64": "/4A=", "range_end": ""}])
    );
    let table = run(server, "role get bytes -o table").expect(0);
    assert!(table.stdout_text().contains(r"\xff\x80"), "{table}");
    let revoke = ["role", "revoke-permission", "bytes"].map(OsStr::new);
    let revoked = tool(server, revoke.into_iter().chain([key])).run().expect(0);
    assert_eq!(revoked.stdout, b"Permission of key \xff\x80 is revoked from role bytes\n");
}

#[test]
fn root_role_has_all_permissions() {
    SERVERS.each(|server| {
        run(server, "role add root").expect(0);
        let role = run(server, "role get root -o json").expect(0).json();
        let all = json!([{"type": "readwrite", "scope": "all", "key": "", "range_end": "\0"}]);
        assert_eq!(role["permissions"], all);
        for line in ["grant-permission root read k", "revoke-permission root k"] {
            let done = run(server, &format!("role {line}")).expect(0);
            assert!(done.stderr_text().contains("root role always has all permissions"), "{done}");
        }
        run(server, "role delete root").expect(0);
    });
}

#[test]
fn grants_without_effect_are_reported() {
    SERVERS.each(|server| {
        let check = |line: &str, message: &str| {
            let done = run(server, line).expect(0);
            let expected = if message.is_empty() { String::new() } else { format!("{message}\n") };
            assert_eq!(done.stderr_text(), expected, "{line}");
        };
        run(server, "role add same").expect(0);
        run(server, "user add same --no-password").expect(0);
        check("role grant-permission same read p/ --prefix", "");
        check(
            "role grant-permission same read p/ --prefix",
            "the role same already has this permission",
        );
        check(
            "role grant-permission same write p/ --prefix",
            "this replaces the read permission of the role same for the same keys",
        );
        check("role grant-permission same read p", "");
        check("role grant-permission same readwrite p q", "");
        check(
            "role grant-permission same read p q",
            "this replaces the readwrite permission of the role same for the same keys",
        );
        check("user grant-role same same", "");
        check("user grant-role same same", "the user same already has the role same");
        run(server, "role delete same").expect(0);
    });
}

/// A role's permissions, each as its type and its scope.
fn permissions(server: &Cluster, role: &str) -> Vec<String> {
    let found = run(server, &format!("role get {role} -o json")).expect(0).json();
    let granted = found["permissions"].as_array().unwrap().iter();
    let mut all = Vec::from_iter(
        granted.map(|it| format!("{} {}", it["type"], it["scope"]).replace('"', "")),
    );
    all.sort();
    all
}

/// Adds a role with two permissions that start at `cfg/`. etcd replaces only the first one.
fn add_role_with_shared_start(server: &Cluster, role: &str) {
    run(server, &format!("role add {role}")).expect(0);
    for keys in ["cfg/", "cfg/ --prefix"] {
        run(server, &format!("role grant-permission {role} readwrite {keys}")).expect(0);
    }
}

#[test]
fn lower_permission_replaces_the_old_one_in_every_format() {
    SERVERS.each(|server| {
        for (role, access, flags) in
            [("plain", "read", ""), ("quiet", "write", "--quiet"), ("json", "read", "-o json")]
        {
            add_role_with_shared_start(server, role);
            run(server, &format!("user add {role} --no-password --role {role}")).expect(0);
            let line = format!("role grant-permission {role} {access} cfg/ --prefix {flags}");
            run(server, &line).expect(0);

            let mut expected = [format!("{access} prefix"), "readwrite key".to_owned()];
            expected.sort();
            assert_eq!(permissions(server, role), expected);
            let user = run(server, &format!("user get {role} -o json")).expect(0);
            assert!(!user.stdout_text().contains("__etcdtool"), "{user}");
        }

        add_role_with_shared_start(server, "original");
        drop_in(server, words("role grant-permission original read cfg/ --prefix")).run().expect(0);
        assert_eq!(permissions(server, "original").len(), 3, "etcdctl adds a duplicate");
    });
}

#[test]
fn lowering_reuses_a_leftover_role_and_keeps_its_other_permissions() {
    let server = SERVERS.newest();
    for (role, kept) in [("resumed", "cfg/ --prefix"), ("mixed", "other")] {
        add_role_with_shared_start(server, role);
        let leftover = format!("__etcdtool/apply/permission/{role}");
        run(server, &format!("role add {leftover}")).expect(0);
        run(server, &format!("role grant-permission {leftover} write {kept}")).expect(0);
        run(server, &format!("role grant-permission {role} read cfg/ --prefix")).expect(0);
        assert_eq!(permissions(server, role), ["read prefix", "readwrite key"]);
    }
    run(server, "role get __etcdtool/apply/permission/resumed").expect(4);
    assert_eq!(permissions(server, "__etcdtool/apply/permission/mixed"), ["write key"]);
}

/// The role has lost its permission, as if a lowering had been interrupted before its last steps.
#[test]
fn grant_and_revocation_take_the_same_keys_from_a_leftover_role() {
    let server = SERVERS.newest();
    for (role, lines, code) in [
        ("lowered", &["grant-permission {} read cfg/"][..], 0),
        ("raised", &["grant-permission {} readwrite cfg/"], 0),
        ("revoked", &["grant-permission {} read cfg/", "revoke-permission {} cfg/"], 0),
        ("lost", &["revoke-permission {} cfg/"], 4),
    ] {
        let leftover = format!("__etcdtool/apply/permission/{role}");
        let (last, earlier) = lines.split_last().unwrap();
        run(server, &format!("role add {role}")).expect(0);
        for line in earlier {
            run(server, &format!("role {} --prefix", line.replace("{}", role))).expect(0);
        }
        run(server, &format!("role add {leftover}")).expect(0);
        run(server, &format!("role grant-permission {leftover} read cfg/ --prefix")).expect(0);
        run(server, &format!("role {} --prefix", last.replace("{}", role))).expect(code);
        run(server, &format!("role get {leftover}")).expect(4);
    }

    let leftover = "__etcdtool/apply/permission/lost";
    run(server, &format!("role add {leftover}")).expect(0);
    for key in ["one", "other"] {
        run(server, &format!("role grant-permission {leftover} read {key}")).expect(0);
    }
    drop_in(server, words("role grant-permission lost read one")).run().expect(0);
    drop_in(server, words("role revoke-permission lost one")).run().expect(0);
    assert_eq!(permissions(server, leftover).len(), 2, "etcdctl knows no temporary roles");
    run(server, "role grant-permission lost read one").expect(0);
    assert_eq!(permissions(server, leftover), ["read key"]);
}

#[test]
fn role_contradictions_are_usage_errors() {
    let server = SERVERS.newest();
    run(server, "role add strict").expect(0);
    for line in [
        "role grant-permission strict nope k",
        "role grant-permission strict read",
        "role grant-permission strict read k --prefix --from-key",
        "role grant-permission strict read a b --prefix",
        "role grant-permission strict read a b --from-key",
        "role grant-permission strict read a b c",
        "role grant-permission strict read '' z",
        "role revoke-permission strict a b --prefix",
        "role revoke-permission strict",
        "role add",
        "role get a b",
        "role list x",
        "auth status x",
    ] {
        run(server, line).expect(2);
    }
    assert_eq!(run(server, "role get strict").stdout_text(), "Role strict\nKV Read:\nKV Write:\n");
    // The drop-in accepts it like etcdctl.
    let grant = words("role grant-permission strict read '' z");
    drop_in(server, grant).run().expect(0);
}

#[test]
fn grant_of_every_key_needs_all() {
    let server = &Cluster::start(&newest(), 1, &[]);
    for role in ["shop", "root"] {
        run(server, &format!("role add {role}")).expect(0);
    }
    for line in [
        "role grant-permission shop readwrite '' --prefix --yes",
        "role grant-permission shop read '' --from-key",
        "role grant-permission shop read '' z",
        "user add other --no-password --read ''",
    ] {
        let refused = run(server, line).expect(2);
        assert!(refused.stderr_text().contains("--all"), "{refused}");
    }
    assert!(permissions(server, "shop").is_empty());

    run(server, "role grant-permission shop read '' --from-key --all").expect(0);
    assert_eq!(permissions(server, "shop"), ["read all"]);
    run(server, "role revoke-permission shop '' --prefix").expect(0);
    run(server, "role grant-permission root readwrite '' --prefix").expect(0);
    drop_in(server, words("role grant-permission shop readwrite '' --prefix")).run().expect(0);
}

#[test]
fn revoke_permission_needs_an_existing_permission() {
    SERVERS.each(|server| {
        run(server, "role add partly").expect(0);
        run(server, "role grant-permission partly read p/ --prefix").expect(0);
        run(server, "role revoke-permission partly p/a").expect(4);
        run(server, "role add partly").expect(1);
    });
}

#[test]
fn unknown_write_out_format_is_a_usage_error() {
    let server = SERVERS.newest();
    run(server, "role add untouched -w table").expect(2);
    run(server, "role get untouched").expect(4);
    run(server, "user list -w fields").expect(2);
    run(server, "auth disable -w table").expect(0);
}

#[test]
fn control_characters_in_role_names_are_escaped() {
    SERVERS.each(|server| {
        let name = "red\u{1b}[31m\u{7}";
        tool(server, ["role", "add", name]).run().expect(0);
        let listed = tool(server, ["role", "list", "-o", "table"]).run();
        let listed = listed.expect(0);
        assert!(listed.stdout_text().contains(r"red\x1b[31m\a"), "{listed}");
        assert!(!listed.stdout.contains(&0x1b));
        tool(server, ["role", "delete", name]).run().expect(0);
    });
}

#[test]
fn every_way_to_grant_warns_of_likely_mistakes() {
    let server = SERVERS.newest();
    run(server, "role add likely").expect(0);
    let warns = |line: &str, warning: &str| {
        let done = run(server, line).expect(0);
        assert!(done.stderr_text().contains(warning), "{done}");
    };
    let grant = "role grant-permission likely read";
    warns(&format!("{grant} *"), "'' --prefix --all");
    warns(&format!("{grant} a/*"), "use a/ --prefix");
    warns(&format!("{grant} a/"), "use a/ --prefix");
    warns(&format!("{grant} it's/*"), r"use 'it'\''s/' --prefix");
    warns(&format!("{grant} a b*"), "not a wildcard");
    for (prefix, warning) in
        [("a/*", "not a wildcard"), ("a/*/b/", "not a wildcard"), ("shop", "use shop/")]
    {
        warns(&format!("{grant} {prefix} --prefix"), warning);
        let add = format!("user add other --no-password --dry-run --write {prefix}");
        warns(&add, warning);
    }
    let plain = run(server, &format!("{grant} shop: --prefix")).expect(0);
    assert_eq!(plain.stderr_text(), "");
}

#[test]
fn likely_mistake_in_a_grant_asks_on_a_terminal() {
    let server = SERVERS.newest();
    run(server, "role add asked").expect(0);
    let line = "role grant-permission asked read shop --prefix";
    let mut terminal = Terminal::start(tool(server, words(line)));
    terminal.wait_for("Grant this permission? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
    let role = run(server, "role get asked -o json").expect(0).json();
    assert_eq!(role["permissions"], json!([]));
    let confirmed = tool(server, words(line).chain(["--yes"]));
    let (shown, code) = Terminal::start(confirmed).end();
    let granted = "granted read on shop* (prefix) to role asked";
    assert!(code == 0 && shown.contains(granted), "{shown}");
}
