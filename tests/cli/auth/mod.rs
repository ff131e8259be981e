//! `auth enable`, `disable` and `status`, and commands with authentication on.

mod access;
mod file;
mod if_exists;
mod keys;
mod role;
mod user;

use std::sync::Arc;

use etcdtool::internal::settings::Settings;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{Connection, Deadline};
use serde_json::json;

use crate::support::{
    Cluster, Program, Terminal, drop_in, etcdctl, every_version, newest, offline, run, tool,
    versions, words,
};

/// Adds the user root with the password `pw` and the role root.
fn add_root(cluster: &Cluster) {
    let add = tool(cluster, words("user add root --new-password-stdin"));
    add.stdin("pw").run().expect(0);
    run(cluster, "role add root").expect(0);
    run(cluster, "user grant-role root root").expect(0);
}

/// The program with the user in place of the cluster's.
pub(crate) fn as_user(cluster: &Cluster, user: &str, line: &str) -> Program {
    tool(cluster, words(line).chain(["--user", user]))
        .without_env("ETCDTOOL_PASSWORD")
        .without_env("ETCDCTL_PASSWORD")
}

/// This user may not read the revisions that the prompt depends on.
#[test]
fn compaction_prompts_a_user_without_permissions() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    add_root(&cluster);
    let add = tool(&cluster, words("user add ops --new-password-stdin"));
    add.stdin("pw").run().expect(0);
    for value in ["put k 2", "put k 3"] {
        run(&cluster, value).expect(0);
    }
    run(&cluster, "auth enable").expect(0);
    let mut terminal = Terminal::start(as_user(&cluster, "ops:pw", "compaction 3"));
    terminal.wait_for("Drop the history before revision 3? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
}

#[test]
fn hint_on_a_wrong_password_names_the_endpoint() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    add_root(&cluster);
    run(&cluster, "auth enable").expect(0);
    let endpoint = &cluster.endpoints[0];
    for command in ["status", "health"] {
        let line = format!("endpoint {command} --endpoints {endpoint}");
        let refused = as_user(&cluster, "root:wrong", &line).run().expect(7);
        let hint = format!("`etcdtool --endpoints {endpoint} user list`");
        assert!(refused.stderr_text().contains(&hint), "{refused}");
    }
}

#[test]
fn auth_enable_offers_to_create_root_on_a_terminal() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &[]);
        let offer = |answer: &str| {
            let mut terminal = Terminal::start(tool(&cluster, words("auth enable")));
            terminal.wait_for("Create it with the root role, and turn authentication on? [y/N] ");
            terminal.type_line(answer);
            terminal
        };
        assert_eq!(offer("n").end().1, 5);
        assert_eq!(run(&cluster, "user list").expect(0).stdout_text(), "");
        let mut terminal = offer("y");
        for prompt in ["Password of root: ", "for confirmation: "] {
            terminal.wait_for(prompt);
            terminal.type_line("pw");
        }
        let (shown, code) = terminal.end();
        assert_eq!(code, 0, "{shown}");
        run(&cluster, "get a").expect(7);
        as_user(&cluster, "root:pw", "put a 1").run().expect(0);
    }
}

#[test]
fn auth_enable_with_yes_acts_on_a_terminal_as_in_a_script() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let enable = || Terminal::start(tool(&cluster, words("auth enable --yes"))).end();
    let (shown, code) = enable();
    assert!(code == 5 && shown.contains("no root user"), "{shown}");
    let add = tool(&cluster, words("user add root --new-password-stdin"));
    add.stdin("pw\n").run().expect(0);
    assert_eq!(enable().1, 0);
    as_user(&cluster, "root:pw", "user list").run().expect(0);
    run(&cluster, "get a").expect(7);
}

#[test]
fn auth_enable_needs_the_user_root_and_grants_its_role() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &[]);
        let refused = run(&cluster, "auth enable").expect(5);
        let hint = "first run `etcdtool user add root`\n";
        assert!(refused.stderr_text().ends_with(hint), "{refused}");
        run(&cluster, "get a").expect(0);

        let add = tool(&cluster, words("user add root --interactive=false"));
        add.stdin("pw\n").run().expect(0);
        let enabled = run(&cluster, "auth enable").expect(0);
        assert_eq!(enabled.stdout_text(), "Authentication Enabled\n");
        run(&cluster, "get a").expect(7);
        as_user(&cluster, "root:pw", "auth enable").run().expect(0);
        let disabled = as_user(&cluster, "root:pw", "auth disable").run().expect(0);
        assert_eq!(disabled.stdout_text(), "Authentication Disabled\n");
        run(&cluster, "get a").expect(0);
    }
}

#[test]
fn dry_run_refuses_to_delete_root_while_authentication_is_on() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let delete = |code| {
        for line in ["user delete root", "role delete root"] {
            run(&cluster, &format!("{line} --dry-run")).expect(code);
            run(&cluster, line).expect(code);
        }
    };
    delete(1);
    run(&cluster, "auth disable").expect(0);
    delete(0);
}

#[test]
fn auth_status_works_since_etcd_3_5() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        if !version.at_least(&[3, 5]) {
            let old = run(&cluster, "auth status").expect(1);
            assert!(old.stderr_text().contains("needs etcd 3.5"), "{old}");
            continue;
        }
        let status = run(&cluster, "auth status -o json").expect(0).json();
        assert_eq!(status["enabled"], true);
        assert!(status["auth_revision"].as_u64().unwrap() > 1, "{status}");
        let table = run(&cluster, "auth status -o table").expect(0);
        assert!(table.stdout_text().contains("enabled"), "{table}");
        let dry = run(&cluster, "auth disable --dry-run").expect(0);
        assert!(dry.stdout_text().starts_with("Authentication Status: true\n"), "{dry}");
        run(&cluster, "auth disable").expect(0);
        let lines = run(&cluster, "auth status -o jsonl").expect(0).json();
        assert_eq!(lines["enabled"], false);
    }
}

#[test]
fn permission_denied_error_names_the_endpoint() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        for line in [
            "user add alice:pw",
            "user add carl --no-password",
            "role add readers",
            "role grant-permission readers read open",
            "user grant-role alice readers",
            "put open 1",
        ] {
            run(&cluster, line).expect(0);
        }
        as_user(&cluster, "alice:pw", "get open").run().expect(0);
        as_user(&cluster, "alice:pw", "user get alice").run().expect(0);
        for (user, line) in [
            ("alice:wrong", "get open"),
            ("missing:pw", "get open"),
            ("carl:pw", "get open"),
            ("alice:pw", "get shut"),
            ("alice:pw", "put open 2"),
            ("alice:pw", "user list"),
            ("alice:pw", "user add bob:pw"),
            ("alice:pw", "user delete alice"),
            ("alice:pw", "role get root"),
            ("alice:pw", "role add more"),
            ("alice:pw", "role grant-permission readers read shut"),
            ("alice:pw", "auth disable"),
        ] {
            let refused = as_user(&cluster, user, &format!("{line} -v -o json")).run().expect(7);
            let report = refused.stderr_text().lines().last().unwrap();
            let report: serde_json::Value = serde_json::from_str(report).unwrap();
            assert_eq!(report["stage"], "authentication", "{refused}");
            assert_eq!(report["endpoint"], json!(cluster.endpoints[0]), "{refused}");
            assert!(!refused.stderr_text().contains("wrong\""), "{refused}");
        }
    }
}

#[test]
fn changed_password_is_valid_at_once() {
    for version in every_version() {
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        run(&cluster, "user add alice:old").expect(0);
        run(&cluster, "role add all").expect(0);
        run(&cluster, "role grant-permission all readwrite '' --prefix --all").expect(0);
        run(&cluster, "user grant-role alice all").expect(0);
        as_user(&cluster, "alice:old", "put a 1").run().expect(0);
        let change = tool(&cluster, words("user passwd alice --new-password-stdin"));
        change.stdin("new").run().expect(0);
        as_user(&cluster, "alice:old", "put a 2").run().expect(7);
        as_user(&cluster, "alice:new", "put a 3").run().expect(0);
        // Also for the user that changes it.
        let root = tool(&cluster, words("user passwd root --new-password-stdin"));
        root.stdin("new").run().expect(0);
        as_user(&cluster, "root:new", "get a").run().expect(0);
    }
}

/// Tokens are invalid after `auth disable`, so the next call on the same connection has to log in
/// again.
#[tokio::test]
async fn invalid_token_is_renewed_on_the_same_connection() {
    for version in every_version() {
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        let connection = connection(&cluster);
        let mut kv = connection.kv().await.unwrap();
        kv.put("renewed", "1", None).await.unwrap();
        for round in ["2", "3"] {
            run(&cluster, "auth disable").expect(0);
            run(&cluster, "auth enable").expect(0);
            kv.put("renewed", round, None).await.unwrap();
            let got = kv.get("renewed", None).await.unwrap();
            assert_eq!(got.kvs()[0].value_str().unwrap(), round);
        }
        assert_eq!(run(&cluster, "get renewed -o json").json()["kvs"][0]["version"], 3);

        let change = tool(&cluster, words("user passwd root --new-password-stdin"));
        change.stdin("another").run().expect(0);
        let denied = kv.put("renewed", "4", None).await.unwrap_err();
        let denied = etcdtool_client::Error::from(denied);
        assert_eq!(denied.kind().code(), 7, "{denied}");
    }
}

/// A connection of this process as root.
fn connection(cluster: &Cluster) -> Connection {
    let environment = Environment::new(Mode::Native, cluster.environment.clone());
    let settings = Settings::resolve(&Default::default(), &environment, Mode::Native).unwrap();
    let connection = Arc::new(settings.connection);
    Connection::new(
        connection.endpoints.clone(),
        connection,
        Deadline::never(),
        Reporter::new(Box::new(std::io::sink()), "etcdtool", true, 0),
    )
}

#[test]
fn auth_disable_prompts_on_a_terminal() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let answer = |answer: &str| {
        let mut terminal = Terminal::start(tool(&cluster, words("auth disable")));
        terminal.wait_for("Every client will then be able to read and write everything. [y/N] ");
        terminal.type_line(answer);
        terminal.end().1
    };
    let anonymous = || offline(["get", "k", "--endpoints", &cluster.endpoint_list()]).run();
    assert_eq!(answer(""), 5);
    anonymous().expect(7);
    assert_eq!(answer("y"), 0);
    anonymous().expect(0);
}

#[test]
fn missing_password_is_prompted_for() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    run(&cluster, "user add alice:pw").expect(0);
    let typed = |password: &str| {
        let mut terminal = Terminal::start(as_user(&cluster, "alice", "user get alice"));
        terminal.wait_for("Password: ");
        terminal.type_line(password);
        terminal.end()
    };
    let (shown, code) = typed("pw");
    assert_eq!(code, 0, "{shown}");
    assert!(shown.contains("no roles") && !shown.contains("pw"), "{shown}");
    assert_eq!(typed("wrong").1, 7);
    // A command without a cluster needs no password.
    let version = as_user(&cluster, "alice", "version").run().expect(0);
    assert!(!version.stderr_text().contains("Password"), "{version}");
}

/// As etcdctl, which has no check for the role.
#[test]
fn drop_in_auth_enable_grants_root_its_role() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    etcdctl(&cluster.version, &cluster, words("user add root:pw")).run().expect(0);
    let enable = drop_in(&cluster, words("auth enable")).run().expect(0);
    assert_eq!(enable.stdout_text(), "Authentication Enabled\n");
    let root = as_user(&cluster, "root:pw", "user get root").run().expect(0);
    assert_eq!(root.stdout_text(), "User: root\nRoles: root\n");
}
