//! Invalid config files: the error names the line and a solution.

use std::os::unix::fs::PermissionsExt;

use super::{Home, SERVERS};
use crate::support::{Cluster, newest, offline_line, stderr_of, stdout_of, tool, words};

#[test]
fn config_mistake_is_reported_with_file_and_line() {
    for (name, text, line, message) in [
        ("key", "[contexts.a]\nendpoint = ['a:1']\n", 2, "did you mean endpoints?"),
        ("type", "[contexts.a]\nprotected = 'yes'\n", 2, "without quotes"),
        ("duration", "\n[contexts.a]\ndial-timeout = '5'\n", 3, "expected a unit"),
        ("grammar", "[contexts.a]\nuser = root\n", 2, ""),
        ("password", "[contexts.a]\nuser = 'a'\npassword = 's3cr3t'\n", 3, "password-file"),
        ("current", "current-context = 'prd'\n[contexts.prod]\n", 1, "did you mean prod?"),
    ] {
        let home = Home::with(&format!("wrong-{name}"), text);
        for command in ["get a", "config explain"] {
            let error = stderr_of(home.run(command), 2);
            let place = format!("{}:{line}", home.file().display());
            assert!(error.contains(&place) && error.contains(message), "{error}");
            assert!(!error.contains("s3cr3t"), "{error}");
        }
        let json = stderr_of(home.run("get a").env("ETCDTOOL_OUTPUT", "json"), 2);
        let report: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!((&report["code"], &report["stage"]), (&2.into(), &"settings".into()));
    }
    // These work although the current context does not exist.
    let home = Home::with("wrong-current-use", "current-context = 'prd'\n[contexts.prod]\n");
    home.run("config use prod").run().expect(0);
    home.run("config explain").run().expect(0);
}

#[test]
fn unknown_context_error_lists_the_contexts() {
    let home = Home::with("no-name", "[contexts.prod]\n[contexts.dev]\n");
    for line in [
        "get a --context pord",
        "config use pord",
        "config delete pord",
        "config view --context pord",
    ] {
        let error = stderr_of(home.run(line), 2);
        assert!(error.contains("did you mean prod? the contexts are prod, dev"), "{error}");
    }
    let error = stderr_of(home.run("get a").env("ETCDTOOL_CONTEXT", "nothing-like-it"), 2);
    assert!(error.contains("hint: the contexts are prod, dev"), "{error}");
    let without_file = stderr_of(offline_line("get a --context prod"), 2);
    assert!(without_file.contains("there are none yet"), "{without_file}");
    let named = stderr_of(offline_line("get a --config /nonexistent/x.toml"), 2);
    assert!(named.contains("there is no config file /nonexistent/x.toml"), "{named}");
}

#[test]
fn config_file_writable_by_others_is_refused() {
    let home = Home::with("writable", "[contexts.a]\n");
    for mode in [0o620, 0o602, 0o666] {
        home.set_mode(mode);
        for line in ["get a", "config view", "config set a user=b"] {
            let error = stderr_of(home.run(line), 2);
            assert!(error.contains(&format!("chmod go-w {}", home.file().display())), "{error}");
        }
    }
    home.set_mode(0o644);
    home.run("config view").run().expect(0);
}

#[test]
fn unreadable_config_file_is_reported() {
    let home = Home::with("unreadable", "[contexts.a]\n");
    std::fs::write(home.file(), b"a = '\xff'\n").unwrap();
    let error = stderr_of(home.run("get a"), 2);
    assert!(error.contains("config.toml:1: this is not UTF-8 text"), "{error}");
    std::fs::remove_file(home.file()).unwrap();
    std::fs::create_dir(home.file()).unwrap();
    let error = stderr_of(home.run("get a"), 2);
    assert!(error.contains("it is a directory"), "{error}");
    let home = Home::with("unreadable-mode", "");
    home.set_mode(0o000);
    let error = stderr_of(home.run("get a").without_privileges(), 2);
    assert!(error.contains("permission denied") && error.contains("chmod u+r"), "{error}");
}

/// As after `su`, which keeps the `HOME` of the previous user.
#[test]
fn home_of_another_user_fails_only_commands_that_need_its_config_file() {
    let (source, destination) = (SERVERS.newest(), Cluster::start(&newest(), 1, &[]));
    let home = tempfile::tempdir().unwrap();
    std::fs::set_permissions(home.path(), PermissionsExt::from_mode(0o000)).unwrap();
    let program = |line: &str| {
        let program = tool(source, words(line)).env("HOME", home.path());
        program.without_privileges()
    };
    let other = destination.endpoint_list();
    for (key, line) in [
        ("su/copy", format!("copy su/copy su/copy --to {other}")),
        ("su/mirror", format!("mirror {other} --prefix su/mirror --once")),
    ] {
        program(&format!("put {key} 1")).run().expect(0);
        let warning = stderr_of(program(&line), 0);
        assert!(warning.contains("not protected by any context"), "{warning}");
        assert_eq!(stdout_of(&destination, &format!("get {key} --raw")), "1");
    }
    let named_file = format!("get a --config {}/config.toml", home.path().display());
    for line in [
        "get a --context prod",
        "copy a a --to @prod",
        "copy a a --to prod.invalid",
        "copy a a --to prod.invalid:eu",
        "mirror prod.invalid --once",
        &named_file,
    ] {
        let error = stderr_of(program(line), 2);
        assert!(error.contains("cannot read the config file"), "{error}");
        assert!(error.contains("check that HOME"), "{error}");
    }
    // Only root could remove the directory otherwise.
    std::fs::set_permissions(home.path(), PermissionsExt::from_mode(0o700)).unwrap();
}

/// As after `sudo -E`, which leaves a directory of root in the user's home.
#[test]
fn unreadable_directory_in_the_own_home_is_an_error() {
    let home = tempfile::tempdir().unwrap();
    let directory = home.path().join(".config");
    std::fs::create_dir(&directory).unwrap();
    std::fs::set_permissions(&directory, PermissionsExt::from_mode(0o000)).unwrap();
    let program = tool(SERVERS.newest(), words("put own-home 1")).env("HOME", home.path());
    let ran = program.without_privileges().run();
    std::fs::set_permissions(&directory, PermissionsExt::from_mode(0o700)).unwrap();
    let ran = ran.expect(2);
    assert!(ran.stderr_text().contains("cannot read the config file"), "{ran}");
}

#[test]
fn missing_file_of_a_context_is_reported_with_its_line() {
    let home = Home::with("files", "current-context = 'a'\n[contexts.a]\ncacert = 'no/ca.pem'\n");
    let error = stderr_of(home.run("get a"), 2);
    let folder = home.file().parent().unwrap().display().to_string();
    assert!(error.contains(&format!("cannot read {folder}/no/ca.pem")), "{error}");
    assert!(error.contains("config.toml:3"), "{error}");
    let home = Home::with("home", "current-context = 'a'\n[contexts.a]\ncacert = '~/ca.pem'\n");
    let error = stderr_of(home.run("get a").env("HOME", "/nowhere"), 2);
    assert!(error.contains("cannot read /nowhere/ca.pem"), "{error}");
}
