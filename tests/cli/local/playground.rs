//! `playground`: its output, the environment of its command, and cleanup.

mod errors;
mod exits;
mod folder;

use std::io::{BufRead, BufReader};

use rustix::process::{Signal, test_kill_process};
use serde_json::Value;

use self::folder::{Running, TempFolder};
use crate::support::{Version, free_ports, newest, offline, versions};

/// Writes with etcdtool and reads with the real etcdctl, both configured by the environment.
const PUT_AND_GET: &str = r#""$0" put k v && "$1" get k"#;

/// Arguments that run a shell script with etcdtool as `$0` and the real etcdctl as `$1`.
fn script<'a>(script: &'a str, etcdctl: &'a str) -> [&'a str; 6] {
    ["--", "sh", "-c", script, env!("CARGO_BIN_EXE_etcdtool"), etcdctl]
}

fn etcdctl(version: &Version) -> String {
    version.program("etcdctl").display().to_string()
}

#[test]
fn playground_prints_its_endpoints_and_runs_until_a_signal() {
    for version in versions() {
        for (size, signal, code) in [(1, Signal::INT, 130), (3, Signal::TERM, 143)] {
            let folder = TempFolder::new();
            let arguments = ["-o", "json", "--size", &size.to_string()];
            let mut running = Running::start(folder.playground(&version, &arguments));
            let mut documents = serde_json::Deserializer::from_reader(running.stdout()).into_iter();
            let started: Value = documents.next().unwrap().unwrap();
            let endpoints = started["endpoints"].as_array().unwrap();
            let members = started["members"].as_array().unwrap();
            assert_eq!((endpoints.len(), members.len()), (size, size));
            for (member, endpoint) in members.iter().zip(endpoints) {
                assert_eq!(&member["client_url"], endpoint);
                let pid = i32::try_from(member["pid"].as_i64().unwrap()).unwrap();
                test_kill_process(rustix::process::Pid::from_raw(pid).unwrap()).unwrap();
            }
            let list = started["environment"]["ETCDCTL_ENDPOINTS"].as_str().unwrap();
            assert!(list.split(',').eq(endpoints.iter().map(|url| url.as_str().unwrap())));
            assert_eq!(folder.processes().len(), size);

            running.send(signal);
            assert_eq!(running.code(), code, "{version}, {size} members");
            folder.expect_nothing_left("a signal in the foreground");
        }
    }
}

#[test]
fn playground_output_can_be_sourced_by_a_shell() {
    let (folder, version) = (TempFolder::new(), newest());
    let arguments = ["--tls", "--auth", "--size=3"];
    let mut running = Running::start(folder.playground(&version, &arguments));
    let lines = BufReader::new(running.stdout()).lines().map(Result::unwrap);
    let lines: Vec<String> = lines.take_while(|line| !line.contains("Ctrl-C")).collect();
    assert!(!lines.concat().contains("PLAYGROUND_"), "{lines:?}");
    let script = format!("{}\n{PUT_AND_GET}", lines.join("\n"));
    let words = ["-c", &script, env!("CARGO_BIN_EXE_etcdtool"), &etcdctl(&version)];
    let done = crate::support::Program::new("sh", words).run();
    assert_eq!((done.stdout_text(), done.code), ("OK\nk\nv\n", 0), "{done}");
}

#[test]
fn playground_environment_configures_etcdctl_and_etcdtool() {
    for version in versions() {
        for flags in [&[][..], &["--tls", "--auth"]] {
            let folder = TempFolder::new();
            let etcdctl = etcdctl(&version);
            let words = [flags, &script(PUT_AND_GET, &etcdctl)].concat();
            let done = folder.playground(&version, &words).run();
            assert_eq!((done.stdout_text(), done.code), ("OK\nk\nv\n", 0), "{done}");
            folder.expect_nothing_left("its command");
        }
    }
}

#[test]
fn playground_requires_its_user_and_certificate() {
    let folder = TempFolder::new();
    let script = r#"
        env -u ETCDTOOL_USER -u ETCDTOOL_PASSWORD -u ETCDCTL_USER -u ETCDCTL_PASSWORD "$0" get k; echo "$?"
        env -u ETCDTOOL_CERT -u ETCDTOOL_KEY -u ETCDCTL_CERT -u ETCDCTL_KEY "$0" get k; echo "$?"
    "#;
    let words = ["--tls", "--auth", "--", "sh", "-c", script, env!("CARGO_BIN_EXE_etcdtool")];
    let done = folder.playground(&newest(), &words).run().expect(0);
    assert_eq!(done.stdout_text(), "7\n3\n", "{done}");
}

#[test]
fn playground_ignores_variables_of_other_clusters() {
    let (folder, version) = (TempFolder::new(), newest());
    let etcdctl = etcdctl(&version);
    let words = [&["--auth"][..], &script(PUT_AND_GET, &etcdctl)].concat();
    let mut program = folder.playground(&version, &words);
    for (name, value) in [
        ("ETCD_NAME", "somebody"),
        ("ETCD_DATA_DIR", "/nowhere"),
        ("ETCD_LISTEN_CLIENT_URLS", "http://127.0.0.1:1"),
        ("ETCD_INITIAL_CLUSTER_STATE", "existing"),
        ("ETCDCTL_API", "2"),
        ("ETCDCTL_CACERT", "/nowhere"),
        ("ETCDCTL_CERT", "/nowhere"),
        ("ETCDCTL_DISCOVERY_SRV", "nowhere.invalid"),
        ("ETCDCTL_ENDPOINTS", "http://127.0.0.1:1"),
        ("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true"),
        ("ETCDCTL_USER", "nobody"),
        ("ETCDTOOL_AUTH_JWT_TOKEN", "none"),
        ("ETCDTOOL_CACERT", "/nowhere"),
        ("ETCDTOOL_ENDPOINTS", "http://127.0.0.1:1"),
        ("ETCDTOOL_KEY", "/nowhere"),
        ("ETCDTOOL_USER", "nobody:nothing"),
        ("ETCDTOOL_VIA", "invalid"),
    ] {
        program = program.env(name, value);
    }
    let done = program.run();
    assert_eq!((done.stdout_text(), done.code), ("OK\nk\nv\n", 0), "{done}");
}

#[test]
fn playground_continues_a_data_directory() {
    for version in versions() {
        let folder = TempFolder::new();
        let kept = folder.path().join("kept");
        let flags = ["--tls", "--auth", "--data-dir", kept.to_str().unwrap()];
        for (command, stdout) in [(r#""$0" put k v"#, "OK\n"), (r#""$1" get k"#, "k\nv\n")] {
            let etcdctl = etcdctl(&version);
            let words = [&flags[..], &script(command, &etcdctl)].concat();
            let done = folder.playground(&version, &words).run();
            assert_eq!((done.stdout_text(), done.code), (stdout, 0), "{done}");
            assert_eq!(folder.processes(), Vec::<String>::new());
            assert_eq!(folder.files(), std::slice::from_ref(&kept));
        }
    }
}

#[test]
fn etcd_can_be_named_by_its_directory() {
    let etcd = newest().program("etcd");
    let directory = etcd.parent().unwrap().to_str().unwrap();
    offline([
        "playground",
        "--etcd",
        directory,
        "--base-port",
        &free_ports(2).to_string(),
        "--",
        "true",
    ])
    .run()
    .expect(0);
}
