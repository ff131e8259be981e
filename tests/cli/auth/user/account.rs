//! `user add` with roles and permissions.

use serde_json::json;

use crate::auth::as_user;
use crate::conventions::schema::check;
use crate::support::{Cluster, Servers, Terminal, drop_in, run, stdout_of, tool, versions, words};

static SERVERS: Servers = Servers::new();

#[test]
fn user_gets_exactly_the_access_of_its_flags() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &[]);
        let line =
            "user add shop:pw --readwrite shop/ --read config/ --write log/ --read ü/ --write ü/";
        let planned = run(&cluster, &format!("{line} --dry-run -o json")).expect(0).json();
        check("user-get", &planned);
        assert_eq!(stdout_of(&cluster, "role list"), "");
        let added = run(&cluster, line).expect(0);
        assert_eq!(added.stdout_text(), "User shop created with the role shop\n");
        assert!(added.stderr_text().contains("only after `etcdtool auth enable`"), "{added}");
        let stored = run(&cluster, "user get shop --detail -o json").expect(0).json();
        assert_eq!(stored["permissions"], planned["permissions"]);
        for line in ["user add twin:pw --role shop", "user add root:pw --role root", "auth enable"]
        {
            run(&cluster, line).expect(0);
        }
        for (line, code) in [
            ("put shop/a 1", 0),
            ("get shop/ --prefix", 0),
            ("put shopping 1", 7),
            ("get config/a", 0),
            ("put config/a 1", 7),
            ("put log/a 1", 0),
            ("get log/a", 7),
            ("put ü/a 1 --prev-kv", 0),
        ] {
            for user in ["shop:pw", "twin:pw"] {
                as_user(&cluster, user, line).run().expect(code);
            }
        }
    }
}

#[test]
fn user_add_changes_nothing_if_the_access_would_differ() {
    let server = SERVERS.newest();
    for line in [
        "user add used --no-password --read used/",
        "user add sharer --no-password --role used",
        "user delete used",
        "role add wide",
        "role grant-permission wide write other/ --prefix",
    ] {
        run(server, line).expect(0);
    }
    for (name, flags, code, reason) in [
        ("used", "--readwrite used/", 5, "has other permissions"),
        ("used", "--read used/ --read more/", 5, "other users have it"),
        ("wide", "--read wide/", 5, "has other permissions"),
        ("typo", "--read typo/ --role wied", 4, "'wied'"),
        ("unset", "--readwrite ''", 2, "the prefix is empty"),
        ("root", "--read a/", 2, "always has all permissions"),
    ] {
        let role = || run(server, &format!("role get {name}")).stdout;
        let before = role();
        let refused = run(server, &format!("user add {name}:pw {flags}")).expect(code);
        assert!(refused.stderr_text().contains(reason), "{refused}");
        run(server, &format!("user get {name}")).expect(4);
        assert_eq!(role(), before, "{refused}");
    }
    let code = run(server, "user add sharer --no-password").code;
    run(server, "user add sharer --no-password --read a/").expect(code);
    run(server, "role get sharer").expect(4);
}

#[test]
fn user_add_continues_with_the_role_of_an_interrupted_run() {
    let server = SERVERS.newest();
    run(server, "role add again").expect(0);
    run(server, "role grant-permission again read a/ --prefix").expect(0);
    run(server, "user add again --no-password --read a/ --read b/").expect(0);
    let user = run(server, "user get again --detail -o json").expect(0).json();
    assert_eq!(user["roles"], json!(["again"]));
    assert_eq!(user["permissions"][1]["key"], "b/");
}

#[test]
fn terminal_shows_a_preview_and_the_roles_of_users() {
    let server = SERVERS.newest();
    for (answer, code) in [("n", 5), ("y", 0)] {
        run(server, "role get seen").expect(4);
        let line = "user add seen --no-password --readwrite seen/";
        let mut terminal = Terminal::start(tool(server, words(line)));
        let shown = terminal.wait_for("Add the user seen with these permissions? [y/N] ");
        assert_eq!(shown.trim(), "new role seen: readwrite seen/* (prefix)");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
    }
    let (shown, _) = Terminal::start(tool(server, words("user list"))).end();
    let has_role = |line: &str| line.matches("seen").count() == 2;
    assert!(shown.contains("ROLES") && shown.lines().any(has_role), "{shown}");
    assert!(stdout_of(server, "user list -o table").contains("ROLES"));
}

#[test]
fn permission_on_a_directory_without_prefix_causes_a_warning() {
    let server = SERVERS.newest();
    run(server, "role add slash").expect(0);
    for (keys, warns) in
        [("a/", true), ("b/*", true), ("c/ --prefix", false), ("d/ e", false), ("f", false)]
    {
        let line = format!("role grant-permission slash read {keys}");
        let granted = run(server, &line).expect(0);
        assert_eq!(granted.stderr_text().contains("/ --prefix"), warns, "{granted}");
        assert_eq!(drop_in(server, words(&line)).run().expect(0).stderr_text(), "");
    }
}
