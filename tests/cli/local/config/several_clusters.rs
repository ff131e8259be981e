//! A user with contexts, and with variables for one cluster in a profile.

use std::fs;
use std::os::unix::fs::FileTypeExt;

use super::{Home, SERVERS};
use crate::support::{
    Authority, Cluster, Program, binary, count_keys, folder, newest, offline, offline_line,
    stderr_of, words,
};

/// A home whose current context `prod` is dead, and whose context `dev` is the server.
fn home(name: &str, server: &Cluster) -> Home {
    let endpoint = server.endpoint_list().replace("http://", "");
    let text = format!(
        "current-context = 'prod'\n[contexts.prod]\nendpoints = ['127.0.0.1:1']\nuser = 'root'\n[contexts.dev]\nendpoints = ['{endpoint}']\n"
    );
    Home::with(name, &text)
}

#[test]
fn relative_path_that_commands_will_not_find_is_reported() {
    let (home, work) = (Home::with("relative", ""), folder("config-relative-work"));
    for file in ["ca.pem", "c.pem", "k.pem", "pass"] {
        fs::write(work.join(file), "").unwrap();
    }
    fs::write(home.0.join("etcdtool/beside.pem"), "").unwrap();
    let set = |line: &str| stderr_of(home.run(&format!("config set {line}")).in_folder(&work), 0);

    let warning = set("a cacert=ca.pem cert=c.pem key=k.pem -q");
    assert_eq!(warning.lines().count(), 1, "{warning}");
    assert!(warning.contains("which lacks ca.pem, c.pem and k.pem;"), "{warning}");
    assert!(home.text().contains("cacert = \"ca.pem\""));
    let advice = warning.split('`').nth(1).unwrap().strip_prefix("etcdtool config set ");
    assert_eq!(set(advice.unwrap()), "");
    assert_eq!(home.text().matches(work.canonicalize().unwrap().to_str().unwrap()).count(), 3);

    assert!(set("a user=u password-command=./pass").contains("password-command=/"));
    let secret = set("b user=u password-file=hunter2");
    assert!(secret.contains("which lacks") && !secret.contains("hunter"), "{secret}");
    for line in [
        "a cacert=beside.pem",
        "a cacert=~/later.pem",
        "a cacert=",
        "a password-command=pass",
        "c via=ssh://node cacert=via:/etc/ca.pem",
    ] {
        assert_eq!(set(line), "", "{line}");
    }
}

#[test]
fn protected_context_without_an_address_is_reported() {
    let home = Home::with("no-address", "");
    let set = |line: &str| stderr_of(home.run(&format!("config set prod {line} -q")), 0);
    assert!(set("protected=true").contains("has no endpoints, discovery-srv or via"));
    assert_eq!(set("discovery-srv=shop.test"), "");
    assert!(set("discovery-srv=").contains("has no endpoints"));
}

#[test]
fn command_that_would_use_another_cluster_is_reported() {
    let server = SERVERS.newest();
    let home = home("child", server);
    let lock = |flags: &str, script: &str| {
        let line = format!("lock child -q {flags} -- sh -c");
        home.configure(offline(words(&line).chain([script])))
    };

    let warning = stderr_of(lock("--context dev", ": etcdtool del a"), 0);
    assert!(warning.starts_with("warning: the command does not get --context"), "{warning}");
    assert!(warning.ends_with("set ETCDTOOL_CONTEXT instead\n"), "{warning}");
    let beside = lock("--context dev", ": etcdtool del a").env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1");
    assert!(stderr_of(beside, 0).ends_with(", and unset ETCDTOOL_ENDPOINTS\n"));
    let empty = lock("--context=", ": etcdtool del a").env("ETCDTOOL_CONTEXT", "prod");
    let warning = stderr_of(empty.env("ETCDCTL_ENDPOINTS", server.endpoint_list()), 0);
    assert!(warning.ends_with("pass --context to that etcdtool, too\n"), "{warning}");
    for line in [
        "elect child v --context dev --exec echo etcdtool",
        "watch k --context dev --timeout 1s -- echo etcdtool",
    ] {
        let stderr = home.run(line).run().stderr_text().to_owned();
        assert!(stderr.contains("does not get --context"), "{line}: {stderr}");
    }

    let script = format!("'{}' put child-wrote 1", binary().display());
    for silent in [
        lock("", &script).env("ETCDTOOL_CONTEXT", "dev"),
        lock("--context dev", ": etcdtool del a").env("ETCDCTL_ENDPOINTS", server.endpoint_list()),
        lock("--context dev", ": etcdtool del a --context prod"),
        lock("--context dev", ": pg_dump"),
    ] {
        assert_eq!(stderr_of(silent, 0), "");
    }
    assert_eq!(count_keys(server, "child-wrote"), 1);
}

#[test]
fn failure_names_the_variables_of_another_cluster() {
    let server = SERVERS.newest();
    let home = home("profile", server);
    let authority = Authority::new(&folder("config-profile-ca"), "authority");
    let with_profile = |line: &str, endpoints: &str| {
        let program = home.run(line).env("ETCDCTL_CACERT", authority.file("ca.pem"));
        program.env("ETCDCTL_ENDPOINTS", endpoints)
    };
    let hint = "ETCDCTL_ENDPOINTS names another cluster, but ETCDCTL_CACERT also applies";

    let error = stderr_of(with_profile("get k --context dev", "127.0.0.1:1"), 3);
    assert!(error.contains(hint) && !error.contains("TLS flags"), "{error}");
    for command in ["ping", "endpoint health", "endpoint status", "health", "diagnose"] {
        let checked = with_profile(&format!("{command} --context dev"), "127.0.0.1:1").run();
        assert!(checked.stderr_text().contains(hint), "{checked}");
    }
    let same = stderr_of(with_profile("get k --context dev", &server.endpoint_list()), 3);
    assert!(!same.contains("another cluster"), "{same}");
}

#[test]
fn refused_login_names_the_variables_of_another_cluster() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let get = home("profile-user", &server).run("get k --context dev");
    let get = get.env("ETCDCTL_ENDPOINTS", "127.0.0.1:1").env("ETCDCTL_USER", "root:hunter");
    let error = stderr_of(get, 7);
    assert!(error.contains("but ETCDCTL_USER also applies to the context dev"), "{error}");
    assert!(!error.contains("hunter"), "{error}");
}

#[test]
fn list_of_contexts_reports_a_variable_that_overrides_the_current_one() {
    let home = home("overridden", SERVERS.newest());
    let stderr = |name, value| stderr_of(home.run("config get-contexts").env(name, value), 0);
    for (name, value) in [("ETCDTOOL_CONTEXT", "dev"), ("ETCDCTL_ENDPOINTS", "127.0.0.1:2")] {
        assert!(stderr(name, value).starts_with(&format!("warning: {name} has priority")));
    }
    assert_eq!(stderr("ETCDTOOL_CONTEXT", "prod"), "");
}

#[test]
fn playground_ignores_only_the_current_context() {
    let server = SERVERS.newest();
    let home = home("playground", server);
    home.run("config set dev protected=true").run().expect(0);
    let script = r#"set -e
        "$0" put k v
        ETCDTOOL_CONTEXT= "$0" put k v
        "$0" get playground-none --context dev
        ! "$0" put playground-none v --context dev 2>/dev/null
        "$0" config explain --endpoints 127.0.0.1:2 2>&1 | grep prod >/dev/null
        "$0" config set -q own endpoints="$ETCDTOOL_ENDPOINTS" protected=true >/dev/null
        "$0" config use -q own >/dev/null
        "$0" config explain | grep -qw own"#;

    let etcd = newest().program("etcd");
    let line = ["playground", "--etcd", etcd.to_str().unwrap(), "--", "sh", "-c", script];
    let ran = home.configure(offline(line.into_iter().chain(binary().to_str()))).run().expect(0);
    assert_eq!((ran.stdout_text(), ran.stderr_text()), ("OK\nOK\n", ""));
    assert_eq!(count_keys(server, "playground-none"), 0);
}

#[test]
fn null_device_is_an_empty_config_file_that_stays_a_device() {
    let server = SERVERS.newest();
    let home = Home::with("null", "not TOML");
    let with_null = |line: &str| -> Program { home.run(line).env("ETCDTOOL_CONFIG", "/dev/null") };
    assert_eq!(stderr_of(with_null("get none").at(server), 0), "");
    with_null("config get-contexts").run().expect(0);

    assert!(stderr_of(with_null("config set a user=u"), 2).contains("cannot store contexts"));
    assert!(stderr_of(with_null("get k --context a"), 2).contains("choose another file"));
    assert!(fs::metadata("/dev/null").unwrap().file_type().is_char_device());
    let other = stderr_of(offline_line("config get-contexts --config /dev/zero"), 2);
    assert!(other.contains("it is a device") && !other.contains("chmod"), "{other}");
}
