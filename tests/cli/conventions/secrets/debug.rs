//! Crashes, `Debug` text and cached tokens.

use std::path::{Path, PathBuf};

use etcdtool::internal::cli::{Parsed, parse};
use etcdtool::internal::settings::Settings;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use rustix::process::Signal;

use super::search::assert_absent;
use super::{Secrets, VERBOSITIES};
use crate::support::{Cluster, Running, Servers, newest, offline_line, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn crashing_process_prints_no_secrets() {
    let server = SERVERS.newest();
    let mut secrets = Secrets(Vec::new());
    let path = secrets.file("crash");
    for signal in [Signal::ABORT, Signal::QUIT] {
        let line = format!("watch crash --rev 1 --user root --password-file {path} -vv");
        let watch = offline_line(&line).env("ETCDTOOL_ENDPOINTS", server.endpoint_list());
        let mut watching = Running::start(watch.env("RUST_BACKTRACE", "full"));
        tool(server, ["put", "crash", "v"]).run().expect(0);
        watching.line();
        let (code, rest, stderr) = watching.signal(signal);
        assert!(code > 128, "{code}");
        assert_absent(&secrets.0, [rest, stderr].concat().as_bytes());
    }
}

/// Panics and debug lines may print parsed command lines and settings.
#[test]
fn debug_text_has_no_secrets() {
    let mut secrets = Secrets(Vec::new());
    let new = format!("alice:{}", secrets.create("debug-new"));
    let dest = format!("root:{}", secrets.create("debug-dest"));
    let key = secrets.file("debug-file");
    let commands = [
        vec!["get", "k"],
        vec!["user", "add", &new],
        vec!["user", "add", "alice", "--new-user-password", &new],
        vec!["make-mirror", "127.0.0.1:1", "--dest-user", &dest],
        vec!["make-mirror", "127.0.0.1:1", "--dest-user", "a", "--dest-password", &dest],
    ];
    let user = format!("root:{}", secrets.create("debug-user"));
    let identities = [
        vec!["--user", &user],
        vec!["--user", "root", "--password", &user],
        vec!["--user", "root", "--password-file", &key],
        vec!["--auth-jwt-token", &user],
        vec!["--auth-jwt-token-file", &key],
        vec![],
    ];
    let variables = ["ETCDTOOL_USER", "ETCDCTL_USER"];
    let variables = variables.map(|name| (name.to_owned(), user.clone()));
    for mode in [Mode::Native, Mode::Etcdctl] {
        let environment = Environment::new(mode, variables.clone());
        let nothing = Environment::new(mode, []);
        for (command, identity) in
            commands.iter().flat_map(|c| identities.iter().map(move |i| (c, i)))
        {
            let line = ["etcdtool"].iter().chain(command).chain(identity);
            let Parsed::Run(cli) = parse(line.map(Into::into).collect(), mode, false) else {
                panic!("{command:?} is no command");
            };
            let environment = if identity.is_empty() { &environment } else { &nothing };
            let settings = Settings::resolve(&cli.options, environment, mode);
            let settings = settings.unwrap();
            assert!(settings.connection.identity.is_some());
            let shown = format!("{cli:?}{cli:#?}{settings:?}{settings:#?}");
            assert_absent(&secrets.0, shown.as_bytes());
        }
    }
}

/// The cache has tokens only.
#[test]
fn token_cache_has_no_passwords() {
    let guarded = Cluster::start(&newest(), 1, &["--auth"]);
    let cache = tempfile::tempdir().unwrap();
    let password = guarded.environment["ETCDTOOL_PASSWORD"].clone();
    for verbosity in VERBOSITIES {
        let line = format!("put k v --token-cache {verbosity}");
        let put = tool(&guarded, words(&line)).env("XDG_RUNTIME_DIR", cache.path());
        let finished = put.env("XDG_CACHE_HOME", cache.path()).run().expect(0);
        let output = [&finished.stdout[..], &finished.stderr].concat();
        assert_absent(std::slice::from_ref(&password), &output);
    }
    let files = files_below(cache.path());
    assert!(!files.is_empty());
    for file in files {
        let name = file.as_os_str().as_encoded_bytes();
        let kept = [name, &std::fs::read(&file).unwrap()].concat();
        assert_absent(std::slice::from_ref(&password), &kept);
    }
}

fn files_below(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let (folders, mut files): (Vec<_>, Vec<_>) = entries.partition(|path| path.is_dir());
    files.extend(folders.iter().flat_map(|folder| files_below(folder)));
    files
}
