//! `config set`, `use`, `delete` and `import-env`.

use super::Home;
use crate::conventions::schema;
use crate::support::{offline, stderr_of};

fn check_schemas(home: &Home) {
    for (line, name) in [
        ("config get-contexts -o json", "config-get-contexts"),
        ("config view -o json", "config-view"),
        ("config set z user=u -o json", "config-change"),
    ] {
        schema::check(name, &home.run(line).run().expect(0).json());
    }
}

#[test]
fn context_is_created_used_changed_and_deleted() {
    let home = Home::with("life", "# mine\n");
    std::fs::remove_dir_all(home.0.join("etcdtool")).unwrap();
    let done = |line: &str| home.run(line).run().expect(0).stdout_text().to_owned();
    assert_eq!(
        done("config set prod endpoints=https://a:1,b:2 protected=true"),
        "the context prod is created\n"
    );
    assert_eq!(done("config set dev endpoints=c:3 user=me"), "the context dev is created\n");
    assert_eq!(done("config use dev"), "the current context is dev\n");
    assert_eq!(done("config set dev user= dial-timeout=3s"), "the context dev is changed\n");
    assert_eq!(done("config get-contexts"), "prod\ndev\n");
    assert_eq!(
        done("config view --context dev"),
        "current-context = \"dev\"\n\n[contexts.dev]\nendpoints = [\"c:3\"]\ndial-timeout = \"3s\"\n"
    );
    insta::assert_snapshot!(done("config get-contexts -o table"), @r#"
        ┌─────────┬──────┬─────────────┬──────┬───────────┐
        │ CURRENT ┆ NAME ┆ ENDPOINTS   ┆ USER ┆ PROTECTED │
        ╞═════════╪══════╪═════════════╪══════╪═══════════╡
        │         ┆ prod ┆ https://a:1 ┆ -    ┆ yes       │
        │         ┆      ┆ b:2         ┆      ┆           │
        │ *       ┆ dev  ┆ c:3         ┆ -    ┆ no        │
        └─────────┴──────┴─────────────┴──────┴───────────┘
        "#);
    check_schemas(&home);
    assert_eq!(
        done("config delete dev"),
        "the context dev is deleted; there is no current context\n"
    );
    done("config use prod");
    let elsewhere = home.run("config use prod").env("ETCDCTL_ENDPOINTS", "c:3");
    let warning = "ETCDCTL_ENDPOINTS takes precedence over the current context";
    assert!(stderr_of(elsewhere, 0).contains(warning));
    assert_eq!(done("config use ''"), "there is no current context\n");
    assert!(!home.text().contains("current-context"), "{}", home.text());
    use std::os::unix::fs::PermissionsExt;
    let mode = |path: &std::path::Path| path.metadata().unwrap().permissions().mode() & 0o777;
    assert_eq!(mode(&home.file()), 0o600);
    assert_eq!(mode(home.file().parent().unwrap()), 0o700);
}

#[test]
fn config_set_refuses_invalid_values() {
    let home = Home::with("unset", "");
    for (line, message) in [
        ("config set a", "required"),
        ("config set a b", "expected KEY=VALUE"),
        ("config set a endpoint=x:1", "did you mean endpoints?"),
        ("config set a password=s3cr3t", "password-file or password-command"),
        ("config set a user=root:s3cr3t", "passwords cannot be stored"),
        ("config set a dial-timeout=5", "expected a unit"),
        ("config set '' user=a", "a context needs a name"),
        ("config set a password-file=x", "no effect without user"),
    ] {
        let error = stderr_of(home.run(line), 2);
        assert!(error.contains(message), "{line}: {error}");
        assert!(!error.contains("s3cr3t"), "{error}");
    }
    assert_eq!(home.text(), "");
}

#[test]
fn concurrent_config_changes_are_all_kept() {
    let home = Home::with("at-once", "# mine\n");
    let running: Vec<_> = (0..8)
        .map(|number| {
            let program = home.run(&format!("config set c{number} user=u"));
            std::thread::spawn(move || drop(program.run().expect(0)))
        })
        .collect();
    running.into_iter().for_each(|it| it.join().unwrap());
    let text = home.text();
    assert!(text.starts_with("# mine\n"), "{text}");
    assert_eq!(text.matches("[contexts.c").count(), 8, "{text}");
}

#[test]
fn config_import_env_stores_no_secrets() {
    let home = Home::with("import", "");
    let import = |name: &str| home.run(&format!("config import-env {name}"));
    let full = import("staging")
        .env("ETCDCTL_ENDPOINTS", "https://a:1,https://b:1")
        .env("ETCDTOOL_ENDPOINTS", "https://c:1")
        .env("ETCDCTL_CACERT", "/etc/hosts")
        .env("ETCDCTL_USER", "root:s3cr3t")
        .env("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true")
        .env("ETCDCTL_DIAL_TIMEOUT", "3s");
    let finished = full.run().expect(0);
    assert!(finished.stderr_text().contains("is not stored"), "{finished}");
    assert_eq!(
        home.text(),
        "[contexts.staging]\nendpoints = [\"https://c:1\"]\ncacert = \"/etc/hosts\"\ninsecure-skip-tls-verify = true\nuser = \"root\"\ndial-timeout = \"3s\"\n"
    );
    let again = stderr_of(import("staging").env("ETCDCTL_ENDPOINTS", "a:1"), 2);
    assert!(again.contains("the context staging already exists"), "{again}");
    let token = import("t").env("ETCDCTL_AUTH_JWT_TOKEN", "s3cr3t").env("ETCDCTL_ENDPOINTS", "a:1");
    assert!(stderr_of(token, 0).contains("the token is not stored"));
    assert!(!home.text().contains("s3cr3t"));
    // The current context has no effect here, even if its files are missing.
    home.run("config set gone cacert=/gone").run().expect(0);
    home.run("config use gone").run().expect(0);
    import("t2").env("ETCDCTL_ENDPOINTS", "a:1").run().expect(0);
    let unread = stderr_of(import("t3").env("ETCDCTL_CACERT", "/gone"), 2);
    assert!(unread.contains("cannot read /gone"), "{unread}");
    let nothing = stderr_of(import("none"), 2);
    assert!(nothing.contains("no environment variables to import"), "{nothing}");
    // The variables that the playground prints are enough.
    let server = super::SERVERS.newest();
    let play = crate::support::tool(server, ["config", "import-env", "play"]);
    home.configure(play).run().expect(0);
    home.configure(offline(["get", "k", "--context", "play"])).run().expect(0);
}
