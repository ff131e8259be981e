//! `--token-cache`: reuse and replacement of tokens, and the files in the cache.

mod folder;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use etcdtool_client::token_cache::{Purpose, TokenCache, TokenFile};
use secrecy::{ExposeSecret, SecretString};

use crate::support::{
    Cluster, Finished, Program, Running, Version, folder, jwt, newest, repeats, successful_calls,
    tool, versions, words,
};

const LOG_IN: &str = "Authenticate";
const TOKEN_EXPIRY: Duration = Duration::from_secs(3);

/// A cluster with authentication and a token cache.
struct CachedCluster {
    cluster: Cluster,
    folder: PathBuf,
}

impl CachedCluster {
    fn new(name: &str, version: &Version, flags: &[&str]) -> Self {
        let flags: Vec<_> = [&["--auth"], flags].concat();
        Self {
            cluster: Cluster::start(version, 1, &flags),
            folder: folder(&format!("tokens-{name}-{version}")),
        }
    }

    /// Runs the program with the cache as root.
    fn run(&self, line: &str) -> Finished {
        self.program(line).run()
    }

    fn program(&self, line: &str) -> Program {
        let program = tool(&self.cluster, words(line)).env("XDG_RUNTIME_DIR", &self.folder);
        // Checking passwords takes long on a busy machine.
        let program = program.env("ETCDTOOL_COMMAND_TIMEOUT", "60s");
        program.env("ETCDTOOL_TOKEN_CACHE", "true")
    }

    fn as_guest(&self, line: &str, password: &str) -> Program {
        let guest = self.program(line).env("ETCDTOOL_USER", "guest");
        guest.env("ETCDTOOL_PASSWORD", password)
    }

    fn tokens(&self) -> PathBuf {
        self.folder.join("etcdtool/tokens")
    }

    /// The only file in the cache.
    fn only_file(&self) -> PathBuf {
        let files: Vec<_> = fs::read_dir(self.tokens()).unwrap().collect();
        assert_eq!(files.len(), 1, "{files:?}");
        files.into_iter().next().unwrap().unwrap().path()
    }

    /// The program's token file for root.
    fn file(&self) -> TokenFile {
        let endpoint = self.cluster.endpoint_list();
        let nothing = ["None", "None", "None", "None", "false"];
        let purpose = Purpose {
            user: "root",
            endpoints: vec![&endpoint],
            tls: nothing.map(str::to_owned).into(),
        };
        let password = self.cluster.environment["ETCDTOOL_PASSWORD"].as_str();
        TokenCache::new(self.tokens()).file(&purpose, password.into())
    }

    fn token(&self) -> Option<SecretString> {
        self.file().read().unwrap()
    }

    /// Runs the command, a watch until its first event; fails the test if it mentions tokens.
    fn run_silently(&self, line: &str) {
        if line.starts_with("watch") {
            let mut watching = Running::start(self.program(line));
            assert_eq!(watching.line(), "PUT");
        } else {
            let done = self.run(line).expect(0);
            assert!(is_silent(&done), "{done}");
        }
    }

    fn log_ins(&self) -> u64 {
        successful_calls(&self.cluster, LOG_IN)
    }
}

/// Whether stderr does not mention tokens. It may report a slow server.
fn is_silent(finished: &Finished) -> bool {
    !finished.stderr_text().contains("token")
}

fn mode(path: &Path) -> u32 {
    fs::symlink_metadata(path).unwrap().permissions().mode() & 0o777
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn cached_token_saves_the_next_log_in() {
    for version in versions() {
        let cluster = CachedCluster::new("next", &version, &[]);
        let before = cluster.log_ins();
        for line in ["put k v", "get k", "get k -w json", "member list", "watch k --rev 1 -q"] {
            cluster.run_silently(line);
            assert_eq!(cluster.log_ins() - before, 1, "{line}");
        }
        let file = cluster.only_file();
        assert_eq!((mode(&cluster.tokens()), mode(&file)), (0o700, 0o600));
        assert_eq!(mode(&cluster.folder.join("etcdtool")), 0o700);
        let token = cluster.token().unwrap();
        let bytes = fs::read(&file).unwrap();
        let password = &cluster.cluster.environment["ETCDTOOL_PASSWORD"];
        for secret in [token.expose_secret(), password] {
            let holds =
                |bytes: &[u8]| bytes.windows(secret.len()).any(|part| part == secret.as_bytes());
            assert!(!holds(&bytes) && !holds(file.as_os_str().as_encoded_bytes()));
            let finished = cluster.run("get k -vv --debug -o json").expect(0);
            assert!(!holds(&finished.stdout) && !holds(&finished.stderr), "{finished}");
        }
    }
}

#[test]
fn wrong_password_never_uses_the_cached_token() {
    for version in versions() {
        let cluster = CachedCluster::new("wrong", &version, &[]);
        cluster.run("user add guest:old").expect(0);
        cluster.as_guest("get k", "old").run().expect(7);
        // The server checks the token for some of these calls only.
        for line in ["get k", "put k v", "member list", "endpoint status", "watch k"] {
            let refused = cluster.as_guest(line, "wrong").run().expect(7);
            let expected = format!("{}{}", refused.stdout_text(), refused.stderr_text());
            assert!(expected.contains("authentication failed, invalid user"), "{refused}");
        }
        let passwd = cluster.program("user passwd guest --interactive=false");
        passwd.stdin("new\n").run().expect(0);
        let before = cluster.log_ins();
        let refused = cluster.as_guest("get k", "old").run().expect(7);
        assert!(refused.stderr_text().contains("authentication failed, invalid user"), "{refused}");
        for _ in 0..2 {
            let denied = cluster.as_guest("get k", "new").run().expect(7);
            assert!(denied.stderr_text().contains("permission denied"), "{denied}");
        }
        assert_eq!(cluster.log_ins() - before, 1);
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn expired_cached_token_is_replaced_silently() {
    for version in versions() {
        let flags = ["--etcd-arg=--auth-token-ttl=1"];
        let mut cluster = CachedCluster::new("expired", &version, &flags);
        let lines = ["get k", "put k v", "watch k --rev 1 -q"];
        let caches = [0, 1, 2].map(|number| folder(&format!("tokens-expired-{version}-{number}")));
        let old = caches.each_ref().map(|cache| {
            cluster.folder.clone_from(cache);
            cluster.run("put k v").expect(0);
            cluster.token().unwrap()
        });
        std::thread::sleep(TOKEN_EXPIRY);
        for ((line, cache), old) in lines.iter().zip(&caches).zip(old) {
            cluster.folder.clone_from(cache);
            let before = cluster.log_ins();
            cluster.run_silently(line);
            assert_eq!(cluster.log_ins() - before, 1, "{line}");
            let new = cluster.token().unwrap();
            assert_ne!(old.expose_secret(), new.expose_secret());
            cluster.only_file();
        }
    }
}

#[test]
#[ignore = "full: many cases"]
fn cached_jwt_is_replaced_after_a_change_of_roles() {
    for version in versions() {
        let keys = folder(&format!("tokens-keys-{version}"));
        let flag = format!("--etcd-arg=--auth-token={}", jwt(&keys));
        let cluster = CachedCluster::new("jwt", &version, &[&flag]);
        let before = cluster.log_ins();
        cluster.run("put k v").expect(0);
        cluster.run("put k v").expect(0);
        assert_eq!(cluster.log_ins() - before, 1);
        cluster.run("role add other").expect(0);
        for _ in 0..2 {
            let got = cluster.run("get k").expect(0);
            assert!(is_silent(&got), "{got}");
        }
        assert_eq!(cluster.log_ins() - before, 2);
    }
}

#[test]
fn unknown_cached_token_is_replaced() {
    let cluster = CachedCluster::new("unheard", &newest(), &[]);
    // The number is a raft index. A member waits for an index that it has not reached, which a new
    // cluster at the same endpoint would do for a long time.
    for token in ["abcdefghijklmnop.1", "abcdefghijklmnop.999999999", "nonsense"] {
        cluster.file().write(&token.into()).unwrap();
        let before = cluster.log_ins();
        cluster.run("put k v").expect(0);
        assert_eq!(cluster.log_ins() - before, 1, "{token}");
        assert_ne!(cluster.token().unwrap().expose_secret(), token);
    }
}

/// Prints the times, but checks only the number of log-ins.
#[test]
fn many_reads_need_one_log_in() {
    let reads = repeats(10, 50) as u64;
    let cluster = CachedCluster::new("gain", &newest(), &[]);
    let measure = |cached: &str| {
        let before = cluster.log_ins();
        let start = Instant::now();
        for _ in 0..reads {
            let got = cluster.program("get k").env("ETCDTOOL_TOKEN_CACHE", cached);
            got.run().expect(0);
        }
        (start.elapsed(), cluster.log_ins() - before)
    };
    let ((without, all), (with, one)) = (measure("false"), measure("true"));
    assert_eq!((all, one), (reads, 1));
    let ratio = without.as_secs_f64() / with.as_secs_f64();
    println!(
        "{reads} reads: {without:?} without the cache, {with:?} with it: {ratio:.1} times as fast"
    );
}
