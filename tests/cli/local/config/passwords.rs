//! `password-file` and `password-command`, and the clusters that the password is sent to.

use super::Home;
use crate::support::{Cluster, Program, stderr_of, versions};

/// A cluster with authentication, and the password of root.
fn secured(version: &crate::support::Version) -> (Cluster, String) {
    let cluster = Cluster::start(version, 1, &["--auth"]);
    let password = cluster.environment["ETCDTOOL_PASSWORD"].clone();
    (cluster, password)
}

fn home(name: &str, endpoints: &str, lines: &str) -> Home {
    let text = format!(
        "current-context = 'a'\n[contexts.a]\nendpoints = ['{endpoints}']\nuser = 'root'\n{lines}\n"
    );
    Home::with(&format!("password-{name}"), &text)
}

#[test]
fn context_password_comes_from_a_file_or_a_command() {
    for version in versions() {
        let (cluster, password) = secured(&version);
        let endpoints = cluster.endpoint_list();
        let by_file = home(&format!("file-{version}"), &endpoints, "password-file = 'secret'");
        std::fs::write(by_file.file().with_file_name("secret"), format!("{password}\nmore\n"))
            .unwrap();
        by_file.run("get k").run().expect(0);
        let runs = by_file.0.join("runs");
        let script =
            format!("echo ran >> {}; echo to stderr >&2; echo '{password}'", runs.display());
        let lines = format!("password-command = ['sh', '-c', \"\"\"{script}\"\"\"]");
        let by_program = home(&format!("command-{version}"), &endpoints, &lines);
        let got = by_program.run("endpoint status --cluster -v").run().expect(0);
        assert!(got.stderr_text().contains("to stderr"), "{got}");
        assert!(!got.stderr_text().contains(&password), "{got}");
        let count = || std::fs::read_to_string(&runs).unwrap().lines().count();
        assert_eq!(count(), 1);
        // The command runs only if its password is needed.
        by_program.run("get k").env("ETCDTOOL_PASSWORD", &password).run().expect(0);
        by_program.run(&format!("get k --user root:{password}")).run().expect(0);
        by_program.run("config explain").run().expect(0);
        by_program.run("version").run().expect(0);
        assert_eq!(count(), 1);
        // The password is only for the context's user.
        by_program.run("get k --user other --password x").run().expect(7);
        let prompted = stderr_of(by_program.run("get k --user other"), 2);
        assert!(prompted.contains("no terminal"), "{prompted}");
        assert_eq!(count(), 1);
    }
}

#[test]
fn failed_password_command_is_reported_with_its_line() {
    for (name, command, message) in [
        ("missing", "['/nonexistent/program']", "there is no such program"),
        ("unsplit", "['pass show x']", "not run through a shell"),
        ("fails", "['sh', '-c', 'echo s3cr3t; exit 3']", "it failed: exit status: 3"),
        ("silent", "['true']", "did not print a password"),
        ("empty", "['echo']", "did not print a password"),
        ("hangs", "['sleep', '60']\npassword-command-timeout = '200ms'", "a password within 200ms"),
        (
            "lingers",
            "['sh', '-c', 'echo s3cr3t; exec >&-; exec sleep 60']\npassword-command-timeout = '200ms'",
            "a password within 200ms",
        ),
    ] {
        let home = home(name, "127.0.0.1:1", &format!("password-command = {command}"));
        let error = stderr_of(home.run("get k"), 2);
        assert!(error.contains(message) && error.contains("config.toml:5"), "{error}");
        assert!(!error.contains("s3cr3t"), "{error}");
    }
    let home = home("no-file", "127.0.0.1:1", "password-file = 'none'");
    let error = stderr_of(home.run("get k"), 2);
    assert!(error.contains("config.toml:5") && error.contains("cannot read"), "{error}");
}

#[test]
#[ignore = "needs: ca-certificates"]
fn context_password_is_only_for_the_endpoints_of_the_context() {
    let home =
        home("own", "127.0.0.1:1", "password-command = ['sh', '-c', 'echo ran >&2; echo secret']");
    let ran = |program: Program| stderr_of(program, 3).contains("ran");
    let left_out = |program: Program| {
        let error = stderr_of(program, 3);
        error.contains("the user from the context a is ignored") && !error.contains("ran")
    };
    let get = |flags: &str| home.run(&format!("get k {flags}"));
    assert!(ran(get("")));
    assert!(left_out(get("--endpoints 127.0.0.1:2")));
    assert!(left_out(get("").env("ETCDTOOL_ENDPOINTS", "127.0.0.1:2")));
    assert!(left_out(get("").env("ETCDCTL_ENDPOINTS", "127.0.0.1:2")));
    assert!(left_out(get("--endpoints 127.0.0.1:1,127.0.0.1:2")));
    assert!(left_out(get("--endpoints https://127.0.0.1:1")));
    assert!(left_out(get("--endpoints 127.0.0.1:2").env("ETCDTOOL_CONTEXT", "a")));
    // The endpoint is in the context, or the context is selected explicitly.
    assert!(ran(get("--endpoints 127.0.0.1:1")));
    assert!(ran(get("--endpoints 127.0.0.1:2 --context a")));
    let one_more = get("").env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1,127.0.0.1:2");
    assert!(ran(one_more.env("ETCDTOOL_CONTEXT", "a")));
    // --context replaces the endpoints of the variable.
    let named = stderr_of(get("--context a -v").env("ETCDCTL_ENDPOINTS", "127.0.0.1:2"), 3);
    assert!(named.contains("ran") && !named.contains("127.0.0.1:2"), "{named}");
}

/// `config explain` needs no password.
#[test]
fn config_explain_reports_a_missing_password_file() {
    let home = home("gone", "127.0.0.1:1", "password-file = 'gone'");
    let document = home.run("config explain -o json").run().expect(0).json();
    crate::conventions::schema::check("config-explain", &document);
    let settings = document["settings"].as_array().unwrap();
    let of = |name: &str| settings.iter().find(|it| it["setting"] == name).unwrap();
    let problem = of("password-file")["error"].as_str().unwrap();
    assert!(problem.contains("/gone: "), "{document}");
    assert!(of("endpoints")["error"].is_null(), "{document}");
    let plain = home.run("config explain -o plain").run().expect(0);
    assert!(plain.stdout_text().contains("/gone: "), "{plain}");
    let error = stderr_of(home.run("get k"), 2);
    assert!(error.contains("config.toml:5") && error.contains("/gone"), "{error}");
}
