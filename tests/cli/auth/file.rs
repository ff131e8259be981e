//! `auth export` and `auth apply`.

mod interrupted;
mod mistakes;
mod outputs;
mod passwords;
mod random;
mod simulated;

use etcd_client::{Client, ConnectOptions};
use rustix::process::Signal;
use serde_json::json;
use tempfile::TempDir;

use crate::support::{
    Cluster, Finished, Program, Running, Terminal, Version, block_on, drop_in, jwt, newest, signal,
    tool, versions, words,
};

/// The hash of the password `old`, with cost 4.
const HASH: &str = "$2a$04$abcdefghijklmnopqrstuu3C6u2sQjFttrT16nmXgxlk/de0mfCmu";

const SHOP: &str = "\
roles:
  shop:
    readwrite: [{prefix: shop/}]
    read:
      - key: motd
      - {from: a, to: f}
users:
  alice:
    roles: [shop]
    password_env: PASSWORD
";

/// A cluster, and a folder for files. Every user with `password_env: PASSWORD` has the password
/// `pw`.
struct Setup {
    cluster: Cluster,
    folder: TempDir,
    user: Option<&'static str>,
}

impl Setup {
    fn new(version: &Version, size: usize, arguments: &[&str]) -> Self {
        Self {
            cluster: Cluster::start(version, size, arguments),
            folder: tempfile::tempdir().unwrap(),
            user: None,
        }
    }

    /// Turns authentication on. Commands then run as root.
    fn with_auth(mut self) -> Self {
        let root = "users: {root: {roles: [root], password_env: PASSWORD}}";
        self.apply(root, "").expect(0);
        self.run("auth enable").expect(0);
        self.user = Some("root");
        self
    }

    fn program(&self, line: &str) -> Program {
        let program = tool(&self.cluster, words(line)).env("PASSWORD", "pw");
        let program = program.in_folder(self.folder.path());
        match self.user {
            Some(user) => program.env("ETCDTOOL_USER", user).env("ETCDTOOL_PASSWORD", "pw"),
            None => program,
        }
    }

    fn run(&self, line: &str) -> Finished {
        self.program(line).run()
    }

    fn stdout(&self, line: &str) -> String {
        self.run(line).expect(0).stdout_text().to_owned()
    }

    fn write(&self, name: &str, text: impl AsRef<[u8]>) {
        std::fs::write(self.folder.path().join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.folder.path().join(name)).unwrap()
    }

    fn apply(&self, text: impl AsRef<[u8]>, flags: &str) -> Finished {
        self.write("auth.yaml", text);
        self.run(&format!("auth apply auth.yaml {flags}"))
    }

    fn can_log_in(&self, user: &str, password: &str) -> bool {
        block_on(log_in(&self.cluster.endpoints[0], user, password)).is_some()
    }
}

/// Returns none if the password is refused. The client is independent of the program, and also
/// sends an empty password.
async fn log_in(endpoint: &str, user: &str, password: &str) -> Option<Client> {
    let options = ConnectOptions::new().with_user(user, password);
    match Client::connect([endpoint], Some(options)).await {
        Ok(client) => Some(client),
        Err(error) if error.to_string().contains("authentication failed") => None,
        Err(error) => panic!("{user}: {error}"),
    }
}

fn assert_error(finished: Finished, code: i32, text: &str) -> Finished {
    let finished = finished.expect(code);
    assert!(finished.stderr_text().contains(text), "{text}: {finished}");
    finished
}

#[test]
fn apply_shows_the_difference_and_changes_only_that() {
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]).with_auth();
        let added = "\
+ role shop
+ role shop: read from a up to f
+ role shop: read motd
+ role shop: readwrite shop/* (prefix)
+ user alice
+ user alice: role shop
";
        for flags in ["--dry-run", ""] {
            assert_eq!(setup.apply(SHOP, flags).expect(0).stdout_text(), added);
        }
        let again = setup.apply(SHOP, "-o json").expect(0).json();
        assert_eq!(again, json!({"applied": false, "changes": []}));

        for line in ["role add other", "user add bob --no-password"] {
            setup.run(line).expect(0);
        }
        let changed = SHOP.replace("readwrite:", "write:").replace("motd", "news");
        let document = setup.apply(&changed, "--dry-run -o json").expect(0).json();
        crate::conventions::schema::check("auth-apply", &document);
        assert_eq!(document["changes"][0]["permission"]["key"], "news");
        let table = setup.apply(&changed, "--dry-run -o table").expect(0);
        assert!(table.stdout_text().contains("revoke permission"), "{table}");
        assert_eq!(
            setup.apply(&changed, "").expect(0).stdout_text(),
            "+ role shop: read news\n- role shop: read motd\n- role shop: read shop/* (prefix)\n"
        );
        let pruned = setup.apply(&changed, "--prune").expect(0);
        assert_eq!(pruned.stdout_text(), "- user bob\n- role other\n");
        assert_eq!(setup.stdout("user list"), "alice\nroot\n");
    }
}

#[test]
fn export_then_apply_changes_nothing() {
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]);
        assert_eq!(setup.stdout("auth export"), "roles: {}\nusers: {}\n");
        let file = r#"
roles:
  007: {read: [{all: true}], write: [{from: 1.10}, {key: "a\0\n: b "}, {prefix: "null"}]}
  "a, b": {readwrite: [{prefix_base64: /w==}, {from: a, to_base64: /v8=}, {key: !!binary gA==}]}
  empty:
users:
  1e3: {roles: [007, "a, b"], no_password: true}
  "null": {no_password: true}
"#;
        setup.apply(file, "").expect(0);
        // etcd allows these roles and permissions, which have no effect.
        for line in [
            "user add root --no-password --force",
            "user grant-role 1e3 root",
            "role add root",
            "role grant-permission root read k",
        ] {
            setup.run(line).expect(0);
        }
        let exported = setup.stdout("auth export");
        assert_eq!(
            exported,
            r#"roles:
  "007":
    read:
    - all: true
    write:
    - from: "1.10"
    - key: "a\0\n: b "
    - prefix: "null"
  "a, b":
    readwrite:
    - from: a
      to_base64: /v8=
    - key_base64: gA==
    - prefix_base64: /w==
  empty: {}
  root: {}
users:
  "1e3":
    roles:
    - "007"
    - a, b
    - root
  "null":
    roles: []
  root:
    roles: []
"#
        );
        let document = setup.run("auth export -o json").expect(0).json();
        crate::conventions::schema::check("auth-export", &document);
        assert!(setup.stdout("auth export -o table").contains("read all keys"));
        setup.run("snapshot save backup.db").expect(0);
        assert_eq!(setup.stdout("auth export auth.json"), "");
        let windows = format!("\u{feff}{}", exported.replace('\n', "\r\n"));
        for text in [
            exported.into_bytes(),
            windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            windows.into_bytes(),
            setup.read("auth.json").into_bytes(),
            setup.stdout("auth export -o yaml").into_bytes(),
            setup.stdout("auth export --from backup.db").into_bytes(),
        ] {
            let applied = setup.program("auth apply - --prune").stdin(text).run();
            assert_eq!(assert_error(applied, 0, "no changes").stdout_text(), "");
        }

        // Without quotes or a tag, this name would be refused as a comment.
        setup.run("role add /*").expect(0);
        assert_error(setup.apply(setup.stdout("auth export"), "--prune"), 0, "no changes");
    }
}

#[test]
#[ignore = "slow: a large file"]
fn plan_for_many_users_needs_little_time() {
    let setup = Setup::new(&newest(), 1, &[]);
    let lines = |line: fn(u32) -> String| (0..20_000).map(line).collect::<String>();
    let roles = lines(|n| format!("  r{n}: {{read: [{{key: k{n}}}]}}\n"));
    let users = lines(|n| format!("  u{n}: {{roles: [r{n}], no_password: true}}\n"));
    setup.write("auth.yaml", format!("roles:\n{roles}users:\n{users}"));
    let program = setup.program("auth apply auth.yaml --dry-run");
    let planned = program.started_by(&["sh", "-c", r#"ulimit -t 10; exec "$@""#, "sh"]).run();
    assert_error(planned, 0, "80000 changes would be made");
}

#[test]
fn apply_asks_after_the_difference_on_a_terminal() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.write("auth.yaml", SHOP);
    for (answer, code, users) in [("n", 5, ""), ("y", 0, "alice\n")] {
        let mut terminal = Terminal::start(setup.program("auth apply auth.yaml"));
        terminal.wait_for("+ user alice: role shop");
        terminal.wait_for("Make 6 changes? [y/N] ");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        assert_eq!(setup.stdout("user list"), users);
    }
}

#[test]
fn change_of_another_client_after_the_plan_is_an_error() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.apply(SHOP, "").expect(0);
    let file = format!("{SHOP}  bob: {{password_env: PASSWORD}}");
    setup.write("auth.yaml", &file);
    let apply_during = |line: &str| {
        let mut terminal = Terminal::start(setup.program("auth apply auth.yaml"));
        terminal.wait_for("[y/N] ");
        setup.run(line).expect(0);
        terminal.type_line("y");
        terminal.end().1
    };
    assert_ne!(apply_during("user add bob:own"), 0);
    // The password of the other client stays.
    assert_eq!(setup.stdout("auth apply auth.yaml"), "");

    setup.run("user delete bob").expect(0);
    assert_eq!(apply_during("role grant-permission shop read secret"), 1);
    let again = setup.stdout("auth apply auth.yaml");
    assert_eq!(again, "- role shop: read secret\n");
}

#[test]
fn apply_continues_after_its_reader_has_gone() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.write("auth.yaml", SHOP);
    let running = Running::start(setup.program("auth apply auth.yaml"));
    assert_eq!(running.close_stdout().0, 0);
    assert_eq!(setup.stdout("user list"), "alice\n");
}

#[test]
fn apply_keeps_root_and_the_access_of_its_own_user() {
    for version in versions() {
        let mut setup = Setup::new(&version, 1, &[]).with_auth();
        let admin = "users: {admin: {roles: [root], password_env: PASSWORD}}";
        setup.apply(admin, "").expect(0);
        setup.user = Some("admin");
        let before = setup.stdout("auth export");
        for (file, flags) in [(SHOP, "--prune"), ("roles: {r: }\nusers: {admin: }", "")] {
            let reason =
                "revokes the root role from admin, and this command is running as that user";
            assert_error(setup.apply(file, flags), 5, reason);
        }
        let kept = setup.apply("users: {root: {roles: []}}", "");
        assert_error(kept, 0, "root user keeps the root role");
        assert_eq!(setup.stdout("auth export"), before);

        setup.user = Some("root");
        let pruned = setup.apply("{roles: {}, users: {}}", "--prune").expect(0);
        assert_eq!(pruned.stdout_text(), "- user admin\n");
        assert_eq!(setup.stdout("role list"), "root\n");
    }
}

#[test]
fn restricted_user_gets_the_reason_of_the_refusal() {
    for version in versions() {
        let mut setup = Setup::new(&version, 1, &[]).with_auth();
        setup.apply(SHOP, "").expect(0);
        setup.user = Some("alice");
        for line in ["auth export", "auth apply auth.yaml"] {
            assert_error(setup.run(line), 7, "needs the root role");
        }
    }
}

/// With JWT each change makes the token outdated.
#[test]
#[ignore = "needs: openssl"]
fn own_password_changes_last_with_tokens_that_each_change_invalidates() {
    for version in versions() {
        let keys = tempfile::tempdir().unwrap();
        let flag = format!("--etcd-arg=--auth-token={}", jwt(keys.path()));
        let setup = Setup::new(&version, 1, &[&flag]).with_auth();
        let zoe = "users: {zoe: {password_env: PASSWORD}}";
        setup.apply(zoe, "").expect(0);
        setup.write("new.txt", "new\n");
        let file = format!(
            "{SHOP}  root: {{roles: [root], password_file: new.txt}}\n  zoe: {{password_file: new.txt}}"
        );
        let applied = setup.apply(file, "--update-passwords").expect(0);
        let last = "~ user zoe: password\n~ user root: password\n";
        assert!(applied.stdout_text().ends_with(last), "{applied}");
        assert!(setup.can_log_in("root", "new") && setup.can_log_in("zoe", "new"));
    }
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn export_and_apply_work_with_a_dead_member() {
    for version in crate::support::versions_since(&[3, 5]) {
        let setup = Setup::new(&version, 3, &[]).with_auth();
        // Without a follower no election is needed, during which a write could get no response.
        let status = setup.run("endpoint status -o json").expect(0).json();
        let members = status["endpoints"].as_array().unwrap();
        let follower = members.iter().position(|it| it["status"]["is_leader"] == false);
        signal(setup.cluster.pids[follower.unwrap()], Signal::KILL);
        let file = format!("{SHOP}  bob: {{password_hash: '{HASH}'}}");
        setup.apply(file, "").expect(0);
        assert!(setup.stdout("auth export").contains("  bob:\n"));
        let line = "user get bob --user bob";
        let as_bob = setup.program(line).env("ETCDTOOL_PASSWORD", "old");
        as_bob.run().expect(0);
    }
}

#[test]
fn etcdctl_has_neither_export_nor_apply() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let etcdctl = |line| drop_in(&cluster, words(line)).run();
    let unknown = etcdctl("auth unknown");
    for line in ["auth export", "auth apply"] {
        let finished = etcdctl(line);
        assert_eq!(finished.code, unknown.code, "{finished}");
        assert_eq!(finished.stdout, unknown.stdout, "{finished}");
    }
    assert_eq!(etcdctl("auth e").stderr, etcdctl("auth enable").stderr);
}
