//! etcdtool in the command of `lock`, `elect`, `watch` and `put --keep-alive`.

use std::fs;

use super::{Home, SERVERS};
use crate::support::{
    Cluster, Finished, Program, Servers, binary, calls_with_code, count_keys, folder, newest,
    offline, put, tool_as, words,
};

static STAGING: Servers = Servers::new();

/// A home whose current context is `prod`, and which also has `staging`.
fn home(name: &str, prod: &Cluster, staging: &Cluster) -> Home {
    let (prod, staging) = (prod.endpoint_list(), staging.endpoint_list());
    let text = format!(
        "current-context = 'prod'\n[contexts.prod]\nendpoints = ['{prod}']\n[contexts.staging]\nendpoints = ['{staging}']\n"
    );
    Home::with(&format!("inherited-{name}"), &text)
}

/// Runs a script as the command of `line`. In the script, `$0` is the program.
fn under(home: &Home, line: &str, script: &str) -> Program {
    let command = ["sh", "-c", script, binary().to_str().unwrap()];
    home.configure(offline(words(line).chain(command))).in_folder(&home.0)
}

#[test]
fn command_writes_to_the_cluster_that_the_flags_name() {
    let (prod, staging) = (SERVERS.newest(), STAGING.newest());
    let home = home("same", prod, staging);
    put(staging, "inherit/event", "1");
    let endpoints = staging.endpoint_list();
    let lines = [
        "lock inherit/lock --context staging --".to_owned(),
        "lock inherit/lock --config etcdtool/config.toml --context staging --".to_owned(),
        format!("lock inherit/lock --endpoints {endpoints} --"),
        "elect inherit/election me --context staging --exec".to_owned(),
        "put inherit/service up --ttl 10 --keep-alive --context staging --".to_owned(),
        "watch inherit/event --rev 1 --context staging --".to_owned(),
    ];
    for (number, line) in lines.iter().enumerate() {
        // The exit code ends the watch.
        let script =
            format!("cd / && XDG_CONFIG_HOME=/ \"$0\" put inherit/same/{number} 1 && exit 42");
        let program = under(&home, line, &script).env("ETCDCTL_ENDPOINTS", prod.endpoint_list());
        program.run().expect(42);
    }
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/same/")), [0, 6]);
}

#[test]
fn command_that_names_a_cluster_takes_no_flag() {
    let (prod, staging) = (SERVERS.newest(), STAGING.newest());
    let home = home("own", prod, staging);
    let endpoints = prod.endpoint_list();
    // With this flag, an endpoint without a scheme would need TLS.
    let line = "lock inherit/own --context staging --insecure-transport=false --";
    let plain = endpoints.replace("http://", "");
    let scripts = [
        "\"$0\" put inherit/own/1 1 --context prod".to_owned(),
        format!("\"$0\" put inherit/own/2 1 --endpoints {plain}"),
        "ETCDTOOL_CONTEXT=prod \"$0\" put inherit/own/3 1".to_owned(),
        format!("ETCDCTL_ENDPOINTS={plain} \"$0\" put inherit/own/4 1"),
        // The inner lock has no flag, and must not pass the outer one's on.
        "ETCDTOOL_CONTEXT=prod \"$0\" lock inherit/inner -- env -u ETCDTOOL_CONTEXT \"$0\" put inherit/own/5 1".to_owned(),
    ];
    under(&home, line, &scripts.join(" && ")).run().expect(0);
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/own/")), [5, 0]);
}

#[test]
fn commands_without_a_cluster_and_etcdctl_inherit_no_connection() {
    let (prod, staging) = (SERVERS.newest(), STAGING.newest());
    let home = home("local", prod, staging);
    std::os::unix::fs::symlink(binary(), home.0.join("etcdctl")).unwrap();
    let script = r#"set -e
        "$0" snapshot save staging.db
        "$0" get none --from staging.db
        "$0" config set other user=me
        ./etcdctl put inherit/local/1 1"#;
    let line = format!("lock inherit/local --endpoints {} --", staging.endpoint_list());
    under(&home, &line, script).env("ETCDCTL_ENDPOINTS", prod.endpoint_list()).run().expect(0);

    let line = format!("lock inherit/local --wait 1m --endpoints {} --", staging.endpoint_list());
    let command = [binary().to_str().unwrap(), "put", "inherit/local/2", "1"];
    home.configure(tool_as("etcdctl", words(&line).chain(command))).run().expect(0);
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/local/")), [2, 0]);
}

#[test]
fn confirmation_is_not_inherited() {
    let (prod, staging) = (SERVERS.newest(), STAGING.newest());
    let home = home("protected", prod, staging);
    home.run("config set staging protected=true").run().expect(0);
    let line = "lock inherit/protected --context staging --confirm-context staging --";
    let refused = under(&home, line, "\"$0\" put inherit/confirmed 1").run().expect(2);
    assert!(refused.stderr_text().contains("the context staging is protected"), "{refused}");
    under(&home, line, "\"$0\" put inherit/confirmed 1 --confirm-context staging").run().expect(0);
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/confirmed")), [0, 1]);
}

/// The value of a setting in the output of `config explain -o json`.
fn explained(finished: &Finished, name: &str) -> Option<String> {
    let document = finished.json();
    let setting = document["settings"].as_array()?.iter().find(|it| it["setting"] == name)?;
    Some(setting["value"].as_str()?.to_owned())
}

#[test]
fn login_is_inherited_only_without_its_password() {
    let server = Cluster::start(&newest(), 1, &[]);
    let home = home("login", &server, &server);
    home.run("user add root:hunter --role root").run().expect(0);
    home.run("auth enable").run().expect(0);
    fs::write(home.0.join("password"), "hunter").unwrap();
    let explain = |flags: &str, before: &str, own: &str| {
        let script = format!("! env | grep hunter && {before} \"$0\" config explain -o json {own}");
        let line = format!("lock inherit/login {flags} --");
        under(&home, &line, &script).stdin("hunter\n").run().expect(0)
    };

    let with_file = "--user root --password-file password";
    let line = format!("lock inherit/login {with_file} --");
    under(&home, &line, "cd / && \"$0\" put inherit/login 1").run().expect(0);
    for flags in [
        "--user root:hunter",
        "--user root --password hunter",
        "--user root --password-stdin",
        "--user root --password-file /dev/stdin",
    ] {
        let inner = explain(flags, "", "");
        assert_eq!(explained(&inner, "user"), None, "{flags}");
        assert_eq!(explained(&inner, "password-file"), None, "{flags}");
    }

    let other_file = folder("inherited-other").join("config.toml");
    fs::write(&other_file, "").unwrap();
    let other_config = format!("--config {}", other_file.display());
    home.run("config set staging user=root").run().expect(0);
    let with_context = "--context staging --password-file password";
    for (flags, before, own, user) in [
        (with_file, "", "--user alice", Some("alice")),
        (with_file, "ETCDTOOL_USER=alice", "", Some("alice")),
        (with_context, "ETCDTOOL_USER=alice", "", Some("alice")),
        (with_file, "", "--endpoints 127.0.0.1:1", None),
        (with_file, "", &other_config, None),
    ] {
        let inner = explain(flags, before, own);
        assert_eq!(explained(&inner, "user").as_deref(), user, "{before} {own}");
        assert_eq!(explained(&inner, "password-file"), None, "{before} {own}");
    }
}

#[test]
fn login_of_the_variables_cluster_is_not_sent_to_the_inherited_one() {
    let (prod, staging) = (SERVERS.newest(), Cluster::start(&newest(), 1, &[]));
    let home = home("foreign", prod, &staging);
    for line in ["user add root:of-staging --role root", "auth enable"] {
        home.run(&format!("{line} --context staging")).run().expect(0);
    }
    fs::write(home.0.join("password"), "of-staging").unwrap();
    let lock = format!("lock foreign --endpoints {} --user root", staging.endpoint_list());
    let lock = format!("{lock} --password of-staging --");
    let wrong_logins = || calls_with_code(&staging, "Authenticate", "InvalidArgument");

    for address in [("ETCDTOOL_ENDPOINTS", &*prod.endpoint_list()), ("ETCDTOOL_CONTEXT", "prod")] {
        for (password, script, code) in [
            ("of-prod", r#""$0" put k v"#, 7),
            ("of-prod", r#"ETCDTOOL_USER=other "$0" put k v </dev/null"#, 2),
            ("of-prod", r#""$0" lock inner --user root:of-staging -- "$0" put k v"#, 7),
            ("of-prod", r#"ETCDTOOL_PASSWORD=of-staging "$0" put k v"#, 0),
            ("of-prod", r#"ETCDTOOL_PASSWORD_FILE=password "$0" put k v"#, 0),
            ("of-prod", r#"ETCDTOOL_USER=root:of-staging "$0" put k v"#, 0),
            ("of-prod", r#""$0" put k v --password-file password"#, 0),
            // The variables have the lock's login, so their address is another one of its cluster.
            ("of-staging", r#""$0" put k v"#, 0),
        ] {
            let program = under(&home, &lock, script).env(address.0, address.1);
            let program = program.env("ETCDTOOL_USER", "root").env("ETCDTOOL_PASSWORD", password);
            let done = program.without_terminal().run().expect(code);
            assert_eq!(done.stderr_text().contains("is ignored, because"), code != 0, "{done}");
            assert_eq!(wrong_logins(), 0, "{done}");
        }
    }
}

#[test]
fn inner_user_does_not_get_the_password_of_another_address() {
    let staging = Cluster::start(&newest(), 1, &["--etcd-arg=--bcrypt-cost=4"]);
    let home = home("inner-user", SERVERS.newest(), &staging);
    for line in
        ["user add root:of-staging --role root", "user add app:of-prod --role root", "auth enable"]
    {
        home.run(&format!("{line} --context staging")).run().expect(0);
    }
    fs::write(home.0.join("password"), "of-staging").unwrap();
    let in_prod = |line: &str, script: &str| {
        let line = format!("{line} --endpoints {} --", staging.endpoint_list());
        let program = under(&home, &line, script).without_terminal();
        program
            .env("ETCDTOOL_ENDPOINTS", SERVERS.newest().endpoint_list())
            .env("ETCDTOOL_USER", "root")
    };

    for line in ["lock job", "put job up --ttl 10 --keep-alive"] {
        let line = format!("{line} --password-file password");
        let run = |script| in_prod(&line, script).env("ETCDTOOL_PASSWORD", "of-prod").run();
        let refused = run(r#""$0" put k v --user app"#).expect(2);
        assert!(refused.stderr_text().contains("another address"), "{refused}");
        run(r#""$0" put k v && "$0" lock inner -- "$0" put k v"#).expect(0);
    }

    // Without a password, the name alone would only lead to a prompt.
    in_prod("lock job --user root:of-staging", r#""$0" put k v"#).run().expect(7);
    let job = in_prod("lock job --password of-staging", "cat").stdin("input");
    let done = job.env("ETCDTOOL_PASSWORD_FILE", "/dev/stdin").run().expect(0);
    assert_eq!(done.stdout_text(), "input");
}

#[test]
fn other_config_file_with_a_current_cluster_is_not_overridden() {
    let (prod, staging) = (SERVERS.newest(), STAGING.newest());
    let home = home("file", prod, staging);
    let own = home.0.join("etcdtool/config.toml");
    fs::copy(&own, home.0.join("copy.toml")).unwrap();
    std::os::unix::fs::symlink(&own, home.0.join("link.toml")).unwrap();
    fs::write(home.0.join("style.toml"), "current-context = 'a'\n[contexts.a]\ncolor = 'never'\n")
        .unwrap();
    let line = format!("lock inherit/file-lock --endpoints {} --", staging.endpoint_list());
    for script in [
        r#""$0" put inherit/file/own/flag 1 --config copy.toml"#,
        r#"ETCDTOOL_CONFIG=copy.toml "$0" put inherit/file/own/variable 1"#,
        r#""$0" put inherit/file/same/link 1 --config link.toml"#,
        r#""$0" put inherit/file/same/style 1 --config style.toml"#,
    ] {
        under(&home, &line, script).run().expect(0);
    }
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/file/own/")), [2, 0]);
    assert_eq!([prod, staging].map(|it| count_keys(it, "inherit/file/same/")), [0, 2]);
}
