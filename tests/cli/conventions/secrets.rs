//! Passwords, tokens and keys never appear in output, files, `Debug` text or child processes.

mod child_processes;
mod debug;
mod search;

use crate::support::{
    Authority, Cluster, Finished, Program, certificate, file, folder, in_parallel, newest, offline,
    offline_line, tool_as, words,
};
use search::assert_absent;

/// All secrets of a test. Each contains the name of its source.
struct Secrets(Vec<String>);

impl Secrets {
    /// Creates a secret.
    fn create(&mut self, source: &str) -> String {
        let secret = format!("cAn4ry/{source}+%");
        self.0.push(secret.clone());
        secret
    }

    /// Creates a secret in a file; returns the path.
    fn file(&mut self, source: &str) -> String {
        let secret = self.create(source);
        let name = format!("secret-{source}");
        file(&name, &format!("{secret}\n")).display().to_string()
    }
}

/// A source of credentials: flags, variables, standard input.
#[derive(Default)]
struct Credentials {
    flags: Vec<String>,
    variables: Vec<(&'static str, String)>,
    stdin: String,
}

fn credentials(secrets: &mut Secrets) -> Vec<Credentials> {
    let mut credentials = Vec::new();
    let mut flags = |flags: &[&str], stdin: &str| {
        credentials.push(Credentials {
            flags: flags.iter().map(|&flag| flag.to_owned()).collect(),
            stdin: stdin.to_owned(),
            ..Credentials::default()
        });
    };
    let root = format!("root:{}", secrets.create("user"));
    flags(&["--user", &root], "");
    flags(&["--user", "root", "--password", &secrets.create("password")], "");
    flags(&["--user", "root", "--password-file", &secrets.file("password-file")], "");
    flags(&["--user", "root", "--password-stdin"], &secrets.create("password-stdin"));
    flags(&["--auth-jwt-token", &secrets.create("token")], "");
    flags(&["--auth-jwt-token-file", &secrets.file("token-file")], "");
    // Flags with a mistake.
    let misplaced = format!("--password-stdin={}", secrets.create("misplaced"));
    flags(&["--user", "root", &misplaced], "");
    let mistyped = format!("--pasword={}", secrets.create("mistyped"));
    flags(&["--user", "root", &mistyped], "");
    flags(&["--user", "root", "--passwd", &secrets.create("mistyped-apart")], "");
    for variables in [
        vec![("ETCDTOOL_USER", format!("root:{}", secrets.create("user-variable")))],
        vec![("ETCDCTL_USER", format!("root:{}", secrets.create("etcdctl-variable")))],
        vec![
            ("ETCDTOOL_USER", "root".to_owned()),
            ("ETCDTOOL_PASSWORD", secrets.create("password-variable")),
        ],
        vec![("ETCDTOOL_AUTH_JWT_TOKEN", secrets.create("token-variable"))],
        vec![
            ("ETCDTOOL_PASSWORD_STDIN", secrets.create("not-a-boolean")),
            ("ETCDTOOL_USER", "root".to_owned()),
        ],
    ] {
        credentials.push(Credentials { variables, ..Credentials::default() });
    }
    credentials
}

/// Endpoints that fail: a closed port, a port without TLS, and one that refuses the credentials.
fn targets(guarded: &Cluster) -> [String; 3] {
    let plain = guarded.endpoint_list();
    let tls = plain.replace("http:", "https:");
    ["127.0.0.1:1 --command-timeout 300ms".to_owned(), format!("{tls} --command-timeout 1s"), plain]
}

const VERBOSITIES: [&str; 3] = ["", "-o json --debug", "-o yaml -vv"];

fn run_with(way: &Credentials, program: Program) -> Finished {
    let add = |program: Program, (name, value): &(&'static str, String)| program.env(name, value);
    let program = way.variables.iter().fold(program, add);
    program.stdin(format!("{}\n", way.stdin)).run()
}

#[test]
#[ignore = "slow: many cases"]
fn errors_never_contain_credentials() {
    let mut secrets = Secrets(Vec::new());
    let guarded = Cluster::start(&newest(), 1, &["--auth"]);
    let credentials = credentials(&mut secrets);
    for target in targets(&guarded) {
        in_parallel(&credentials, |way| {
            for verbosity in VERBOSITIES {
                let line = format!("get k --endpoints {target} {verbosity}");
                let line = words(&line).map(str::to_owned).chain(way.flags.clone());
                let finished = run_with(way, offline(line));
                assert_ne!(finished.code, 0, "{finished}");
                assert_absent(&secrets.0, &[&finished.stdout[..], &finished.stderr].concat());
            }
            for command in ["put k v", "auth status"] {
                let line = format!("{command} --endpoints {target} --debug");
                let line = words(&line).map(str::to_owned).chain(way.flags.clone());
                let finished = run_with(way, tool_as("etcdctl", line));
                // etcdctl's message quotes unknown flags, and so does the drop-in's.
                if way.flags.iter().all(|flag| !flag.contains("assw"))
                    || !finished.stderr_text().contains("flag")
                {
                    assert_absent(&secrets.0, &[&finished.stdout[..], &finished.stderr].concat());
                }
            }
        });
    }
}

/// New passwords, and credentials for another cluster.
#[test]
fn errors_never_contain_new_passwords() {
    let mut secrets = Secrets(Vec::new());
    let mut lines: Vec<(Vec<String>, String)> = Vec::new();
    let mut line = |line: &[&str], stdin: &str| {
        let words = line.iter().map(|&word| word.to_owned());
        lines.push((words.collect(), stdin.to_owned()));
    };
    let named = format!("alice:{}", secrets.create("new"));
    line(&["user", "add", &named], "");
    line(&["user", "add", "alice", &named], "");
    line(&["user", "add", "alice", "--new-user-password", &secrets.create("new-flag")], "");
    line(&["user", "add", "alice", "--new-password-file", &secrets.file("new-file")], "");
    line(&["user", "add", "alice", "--new-password-stdin"], &secrets.create("new-stdin"));
    line(&["user", "add", "alice", "--interactive=false"], &secrets.create("new-word"));
    line(&["user", "add", "alice", &secrets.create("new-beside")], "");
    line(&["user", "passwd", "alice", &secrets.create("passwd-beside")], "");
    line(&["user", "passwd", "alice", "--new-password-stdin"], &secrets.create("passwd-stdin"));
    line(&["auth", "enable", &format!("root:{}", secrets.create("enable"))], "");
    let there = ["make-mirror", "127.0.0.1:1"];
    let to = |flags: &[&str]| {
        [&there[..], flags].concat().iter().map(|&word| word.to_owned()).collect::<Vec<_>>()
    };
    let dest = format!("root:{}", secrets.create("dest-user"));
    lines.push((to(&["--dest-user", &dest]), String::new()));
    let dest = secrets.create("dest-password");
    lines.push((to(&["--dest-user", "root", "--dest-password", &dest]), String::new()));
    let endpoint = format!(
        "http://root:{}@127.0.0.1:1",
        secrets.create("endpoint").replace(['/', '+', '%'], "-")
    );
    secrets.0.push(secrets.0.last().unwrap().replace(['/', '+', '%'], "-"));
    lines.push((
        vec!["get".to_owned(), "k".to_owned(), format!("--endpoints={endpoint}")],
        String::new(),
    ));
    for (line, stdin) in &lines {
        for verbosity in VERBOSITIES {
            let unreachable =
                ["--endpoints", "127.0.0.1:1", "--command-timeout=300ms"].map(str::to_owned);
            let unreachable = if line.iter().any(|word| word.contains("endpoints")) {
                &unreachable[2..]
            } else {
                &unreachable[..]
            };
            let flags = words(verbosity).map(str::to_owned);
            let whole = line.iter().cloned().chain(unreachable.to_vec()).chain(flags);
            let finished = offline(whole).stdin(format!("{stdin}\n")).run();
            assert_ne!(finished.code, 0, "{finished}");
            assert_absent(&secrets.0, &[&finished.stdout[..], &finished.stderr].concat());
        }
    }
}

/// Damaged and encrypted key files.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn errors_never_contain_private_keys() {
    let mut secrets = Secrets(Vec::new());
    let folder = folder("secret-keys");
    let authority = Authority::new(&folder.join("authority"), "authority");
    let pair = authority.sign("ours", &certificate(&[], "ours"));
    let good = std::fs::read_to_string(&pair.key).unwrap();
    let inner: Vec<_> = good.lines().filter(|line| !line.starts_with("--")).collect();
    secrets.0.extend(inner.iter().map(|&line| line.to_owned()));
    let key = secrets.create("key");
    for (name, text) in [
        ("cut", inner.join("\n")),
        ("foreign", good.replace("PRIVATE KEY", "PRIVATE NOTE")),
        ("open", good.replace("-----END", "-----EN")),
        ("words", key.clone()),
        ("not-base64", format!("-----BEGIN PRIVATE KEY-----\n{key}\n-----END PRIVATE KEY-----\n")),
        ("encrypted", good.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY")),
    ] {
        let path = folder.join(name);
        std::fs::write(&path, text).unwrap();
        for (cert, key) in [(&pair.cert, &path), (&path, &pair.key), (&path, &path)] {
            for verbosity in VERBOSITIES {
                let line = format!(
                    "get k --endpoints https://127.0.0.1:1 --cert {} --key {} {verbosity}",
                    cert.display(),
                    key.display()
                );
                let finished = offline_line(&line).run();
                assert_ne!(finished.code, 0, "{finished}");
                assert_absent(&secrets.0, &[&finished.stdout[..], &finished.stderr].concat());
            }
        }
    }
}
