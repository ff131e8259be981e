//! A user with contexts, and with variables for one cluster in a profile.

use std::fs;
use std::os::unix::fs::FileTypeExt;

use rustix::process::Signal;

use super::{Home, SERVERS};
use crate::support::{
    Authority, Cluster, Program, Running, binary, count_keys, folder, newest, offline,
    offline_line, stderr_of,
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
    assert!(warning.contains("does not contain ca.pem, c.pem and k.pem;"), "{warning}");
    assert!(home.text().contains("cacert = \"ca.pem\""));
    let advice = warning.split('`').nth(1).unwrap().strip_prefix("etcdtool config set ");
    assert_eq!(set(advice.unwrap()), "");
    assert_eq!(home.text().matches(work.canonicalize().unwrap().to_str().unwrap()).count(), 3);

    assert!(set("a user=u password-command=./pass").contains("password-command=/"));
    let secret = set("b user=u password-file=hunter2");
    assert!(secret.contains("does not contain") && !secret.contains("hunter"), "{secret}");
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
fn tls_variables_of_another_cluster_are_ignored() {
    let server = SERVERS.newest();
    let home = home("profile", server);
    let authority = Authority::new(&folder("config-profile-ca"), "authority");
    let with_profile = |line: &str, endpoints: &str| {
        let program = home.run(line).env("ETCDCTL_CACERT", authority.file("ca.pem"));
        program.env("ETCDCTL_ENDPOINTS", endpoints)
    };

    assert_eq!(stderr_of(with_profile("get k --context dev", "127.0.0.1:1"), 0), "");
    with_profile("get k", "127.0.0.1:1").env("ETCDTOOL_CONTEXT", "dev").run().expect(0);
    // The variables of the same cluster complete the context, and so ask for TLS.
    let same = server.endpoint_list().replace("127.0.0.1", "localhost");
    let error = stderr_of(with_profile("get k --context dev", &format!("127.0.0.1:1,{same}")), 3);
    assert!(!error.contains("different cluster"), "{error}");

    let with_tls = format!("config set dev endpoints={}", same.replace("http:", "https:"));
    home.run(&with_tls).run().expect(0);
    let hint = "ETCDCTL_CACERT is ignored, because ETCDCTL_ENDPOINTS points to a different cluster";
    for command in ["get k", "ping", "endpoint health", "endpoint status", "health", "diagnose"] {
        let checked = with_profile(&format!("{command} --context dev"), "127.0.0.1:1").run();
        assert!(checked.stderr_text().contains(hint), "{checked}");
    }
}

#[test]
fn login_of_another_cluster_is_not_sent_to_a_context() {
    let server = Cluster::start(&newest(), 1, &[]);
    let home = home("profile-user", &server);
    home.run("user add root:hunter --role root --context dev").run().expect(0);
    home.run("auth enable --context dev").run().expect(0);
    let get = |flags: &str| home.run(&format!("get k --context dev {flags}"));
    let with_login = || get("").env("ETCDCTL_USER", "root:hunter");

    with_login().run().expect(0);
    with_login().env("ETCDCTL_ENDPOINTS", server.endpoint_list()).run().expect(0);
    for (variable, value) in [
        ("ETCDCTL_ENDPOINTS", "127.0.0.1:1"),
        ("ETCDTOOL_ENDPOINTS", "127.0.0.1:1"),
        ("ETCDCTL_DISCOVERY_SRV", "prod.invalid"),
    ] {
        let error = stderr_of(with_login().env(variable, value), 7);
        let hint =
            format!("ETCDCTL_USER is ignored, because {variable} points to a different cluster");
        assert!(error.contains(&hint) && !error.contains("hunter"), "{error}");
    }

    let asked = get("--user root").env("ETCDCTL_PASSWORD", "hunter").without_terminal();
    let asked = asked.env("ETCDCTL_ENDPOINTS", "127.0.0.1:1").run();
    assert!(asked.stderr_text().contains("ETCDCTL_PASSWORD is ignored"), "{asked}");
}

#[test]
fn variables_for_a_context_and_for_other_endpoints_are_refused() {
    let server = SERVERS.newest();
    let home = home("conflict", server);
    let with =
        |line: &str, context: &str| home.run(line).at(server).env("ETCDTOOL_CONTEXT", context);

    let error = stderr_of(with("put conflict 1", "prod"), 2);
    let message = "ETCDTOOL_CONTEXT and ETCDTOOL_ENDPOINTS point to different clusters";
    assert!(error.contains(message), "{error}");
    assert_eq!(count_keys(server, "conflict"), 0);
    assert!(stderr_of(with("config explain", "prod"), 0).contains(message));

    home.run("config set format output=json").run().expect(0);
    let endpoints = format!("get k --endpoints {}", server.endpoint_list());
    for (line, context) in [
        ("get k", "dev"),
        ("get k", "format"),
        ("get k --context dev", "prod"),
        (&endpoints, "prod"),
    ] {
        with(line, context).run().expect(0);
    }
}

#[test]
fn misspelled_variable_for_another_cluster_is_refused() {
    let server = SERVERS.newest();
    let home = home("misspelled", server);
    home.run("config use dev").run().expect(0);
    let with = |line: &str, name: &str, value: &str| home.run(line).env(name, value);

    for (name, value) in [
        ("ETCDTOOL_ENDPOINT", "127.0.0.1:1"),
        ("ETCDCTL_HOST", "http://127.0.0.1:1/"),
        ("ETCDCTL_VIA", "ssh://bastion.invalid"),
    ] {
        let error = stderr_of(with("put misspelled 1", name, value), 2);
        assert!(error.contains(name) && error.contains("rename it to"), "{error}");
        with("get k --context dev", name, value).run().expect(0);
        with("config explain", name, value).run().expect(0);
    }
    assert_eq!(count_keys(server, "misspelled"), 0);
    with("get k", "ETCDTOOL_ENDPOINT", &server.endpoint_list()).run().expect(0);
    with("get k", "ETCDTOOL_URL", "https://files.invalid/etcdtool.tar.gz").run().expect(0);
}

#[test]
fn confirmed_context_must_be_the_cluster_of_the_write() {
    let (server, other) = (SERVERS.newest(), Cluster::start(&newest(), 1, &[]));
    let home = home("confirmed", server);
    let endpoints = other.endpoint_list();
    home.run(&format!("config set prod endpoints={endpoints} user= protected=true"))
        .run()
        .expect(0);
    home.run(&format!("config set admin endpoints={endpoints}")).run().expect(0);
    home.run("put confirm/a 1 --context dev").run().expect(0);

    for line in [
        "put confirm/a 1 --context admin",
        "copy confirm/a confirm/b --context dev --to prod",
        "copy confirm/a confirm/c --context dev --to admin",
        "get confirm/a --context dev",
    ] {
        home.run(&format!("{line} --confirm-context prod")).run().expect(0);
    }
    let by_address = format!("put confirm/a 2 --endpoints {}", server.endpoint_list());
    home.run(&format!("{by_address} --confirm-context dev")).run().expect(0);

    let to_address = format!("copy confirm/b confirm/b --to {}", server.endpoint_list());
    for line in ["put confirm/b 1 --context dev", "copy confirm/b confirm/b --to dev", &to_address]
    {
        let error = stderr_of(home.run(&format!("{line} --confirm-context prod")), 2);
        assert!(error.contains("outside of that context"), "{line}: {error}");
    }
    assert_eq!([server, &other].map(|it| count_keys(it, "confirm/")), [1, 3]);
}

#[test]
fn printed_variables_of_a_playground_remove_the_variable_for_a_context() {
    let etcd = newest().program("etcd");
    let program = offline(["playground", "--etcd", etcd.to_str().unwrap()]);
    let mut playground = Running::start(program.env("ETCDTOOL_CONTEXT", "prod"));
    assert!(playground.line().starts_with("# m1"));
    assert_eq!(playground.line(), "unset ETCDTOOL_CONTEXT");
    playground.signal(Signal::TERM);
}

#[test]
fn list_of_contexts_reports_a_variable_that_overrides_the_current_one() {
    let home = home("overridden", SERVERS.newest());
    let stderr = |name, value| stderr_of(home.run("config get-contexts").env(name, value), 0);
    for (name, value) in [("ETCDTOOL_CONTEXT", "dev"), ("ETCDCTL_ENDPOINTS", "127.0.0.1:2")] {
        assert!(stderr(name, value).starts_with(&format!("warning: {name} takes precedence")));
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

#[test]
fn user_in_a_variable_is_not_replaced_by_that_of_the_context() {
    let server = SERVERS.newest();
    let home = home("replaced-user", server);
    home.run("config set dev user=root").run().expect(0);
    let with_user = |line: &str, user: &str| {
        let program = home.run(line).env("ETCDTOOL_CONTEXT", "dev").env("ETCDTOOL_USER", user);
        program.env("ETCDCTL_ENDPOINTS", "127.0.0.1:1").without_terminal()
    };
    let error = stderr_of(with_user("get k --password pw", "reader:hunter"), 2);
    assert!(error.contains("unclear which user") && !error.contains("hunter"), "{error}");
    with_user("get k --password pw", "root").run().expect(0);
    for line in ["get k --user root:pw", "get k --context dev --password pw", "config explain"] {
        with_user(line, "reader:hunter").run().expect(0);
    }
}

#[test]
fn backup_follow_names_the_variables_that_it_ignores() {
    let server = SERVERS.newest();
    let home = home("follow-profile", server);
    let secure = server.endpoint_list().replace("http://", "https://");
    home.run(&format!("config set dev endpoints={secure}")).run().expect(0);
    let follow =
        home.run("backup follow . --context dev").in_folder(&folder("follow-profile-backups"));
    let follow = follow.env("ETCDCTL_ENDPOINTS", "127.0.0.1:1").env("ETCDCTL_CACERT", "ca.pem");
    Running::start(follow).wait_for_stderr("ETCDCTL_CACERT is ignored");
}
