//! The number of log-ins of one process.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures_util::future::join_all;

use crate::support::{
    Action, Cluster, Proxy, block_on, calls_with_code, connections, folder, in_parallel, jwt,
    newest, run, started_calls, successful_calls, tool, versions,
};

const LOG_IN: &str = "Authenticate";

/// Longer than the token's TTL of 3 s and etcd's interval for removing expired tokens.
const TOKEN_EXPIRY: Duration = Duration::from_secs(5);

/// Eight different endpoints for three members.
fn eight_endpoints(cluster: &Cluster) -> String {
    let ports = cluster.endpoints.iter().map(|url| &url["http://127.0.0.1:".len()..]);
    let ways = ports.flat_map(|port| {
        ["http://127.0.0.1:", "http://localhost:", "127.0.0.1:"].map(|way| format!("{way}{port}"))
    });
    ways.take(8).collect::<Vec<_>>().join(",")
}

#[test]
#[ignore = "needs: openssl"]
fn eight_endpoints_need_one_log_in() {
    // A member that is behind does not know a new simple token yet, which needs another log-in.
    // Each member can verify a JWT.
    let tokens = format!("--etcd-arg=--auth-token={}", jwt(&folder("one-log-in")));
    let cluster = Cluster::start(&newest(), 3, &["--auth", &tokens]);
    for endpoint in &cluster.endpoints {
        // After a read, the member has the users.
        let read = format!("get k --endpoints {endpoint} --command-timeout 1m");
        run(&cluster, &read).expect(0);
    }
    let endpoints = eight_endpoints(&cluster);
    let log_ins = |line| {
        let before = successful_calls(&cluster, LOG_IN);
        let asked = tool(&cluster, ["endpoint", line, "--endpoints", &endpoints, "-o", "jsonl"]);
        // With the default timeouts a busy member would cause a fail-over to another one.
        let asked = asked.env("ETCDTOOL_COMMAND_TIMEOUT", "60s");
        let asked = asked.env("ETCDTOOL_DIAL_TIMEOUT", "60s");
        let asked = asked.run().expect(0);
        assert_eq!(asked.stdout_text().lines().count(), 8, "{asked}");
        successful_calls(&cluster, LOG_IN) - before
    };
    for line in ["status", "health", "hashkv"] {
        assert_eq!(log_ins(line), 1, "{line}");
    }
    let wrong = tool(&cluster, ["endpoint", "status", "--endpoints", &endpoints]);
    let wrong = wrong.env("ETCDTOOL_DIAL_TIMEOUT", "60s");
    wrong.env("ETCDTOOL_PASSWORD", "wrong").run().expect(7);
    // A busy member gets it again, in case that it was lost.
    let refused = calls_with_code(&cluster, LOG_IN, "InvalidArgument");
    assert!((1..8).contains(&refused), "{refused}");
}

/// A lease's renewal gives up after a third of the TTL, and tries again on a new connection.
#[test]
#[ignore = "slow: an expensive password check"]
fn login_outlives_a_caller_that_gives_up() {
    let cluster = Cluster::start(&newest(), 1, &["--auth", "--etcd-arg=--bcrypt-cost=12"]);
    let logins = || started_calls(&cluster.endpoints[0], LOG_IN);
    let before = logins();
    let connections = connections(&cluster, 2);
    block_on(async {
        let has_arrived = async {
            while logins() == before {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        };
        tokio::select! {
            _ = connections[0].connect() => {}
            () = has_arrived => {}
        }
        connections[1].connect().await.unwrap();
    });
    assert_eq!(logins() - before, 1);
}

#[test]
#[ignore = "slow: waits for silent connections"]
fn login_passes_several_logins_whose_connections_are_silent() {
    let mut cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let held = Arc::new(AtomicU64::new(0));
    let counter = Arc::clone(&held);
    // A connection goes silent at each of the first two tokens: a field with 16 letters and a dot.
    let proxy = Proxy::filtering(&cluster.endpoints[0], move |response, _| {
        let is_token = |bytes: &[u8]| {
            bytes[0] == 0x12
                && bytes[2..18].iter().all(u8::is_ascii_alphabetic)
                && bytes[18] == b'.'
        };
        let is_held =
            response.windows(19).any(is_token) && counter.fetch_add(1, Ordering::SeqCst) < 2;
        if is_held { Action::Hold } else { Action::Forward }
    });
    for (name, value) in &mut cluster.environment {
        if name.ends_with("_ENDPOINTS") {
            *value = proxy.url();
        }
    }

    let connections = connections(&cluster, 3);
    block_on(async {
        for (connection, tokens) in connections.iter().zip([1, 2]) {
            let has_arrived = async {
                while held.load(Ordering::SeqCst) < tokens {
                    tokio::time::sleep(Duration::from_millis(20)).await;
                }
            };
            tokio::select! {
                connected = connection.connect() => panic!("{connected:?}"),
                () = has_arrived => {}
            }
        }
        connections[2].connect().await.unwrap();
    });
}

#[test]
#[ignore = "full: faults and timeouts"]
fn concurrent_calls_with_an_expired_token_need_one_log_in() {
    for version in versions() {
        let flags = ["--auth", "--etcd-arg=--auth-token-ttl=3"];
        let cluster = Cluster::start(&version, 1, &flags);
        let connections = connections(&cluster, 4);
        // Two calls on each connection.
        let calls = || {
            join_all(connections.iter().chain(&connections).map(async |connection| {
                let mut kv = connection.kv().await.unwrap();
                kv.get("k", None).await.unwrap();
            }))
        };
        block_on(async {
            let before = successful_calls(&cluster, LOG_IN);
            calls().await;
            assert_eq!(successful_calls(&cluster, LOG_IN) - before, 1);
            // A request would extend the token's TTL, so there is no condition to wait for.
            tokio::time::sleep(TOKEN_EXPIRY).await;
            calls().await;
            assert_eq!(successful_calls(&cluster, LOG_IN) - before, 2);
            calls().await;
            assert_eq!(successful_calls(&cluster, LOG_IN) - before, 2);
        });
    }
}

#[test]
#[ignore = "slow, timed: a login must fit into a short timeout"]
fn member_without_answer_to_the_log_in_does_not_block_others() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let good = &cluster.endpoints[0];
    let pass = |_: &mut [u8], before| {
        if before == 0 { Action::Forward } else { Action::Hold }
    };
    let silent = Proxy::filtering(good, pass).endpoint();
    // The program starts with a random endpoint.
    in_parallel(&[(); 4], |()| {
        let line =
            format!("endpoint status -o jsonl --command-timeout 2s --endpoints {silent},{good}");
        let finished = run(&cluster, &line).expect(6);
        let rows: Vec<_> = finished.stdout_text().lines().collect();
        assert!(rows[0].contains("time"), "{finished}");
        assert!(rows[1].contains(r#""version":"#), "{finished}");
    });
}

#[test]
fn endpoints_of_two_clusters_each_get_a_token() {
    let version = newest();
    let [one, other] = [0, 1].map(|_| Cluster::start(&version, 1, &["--auth"]));
    let password = one.environment["ETCDTOOL_PASSWORD"].clone();
    tool(&other, ["user", "passwd", "root", "--interactive=false"])
        .stdin(format!("{password}\n"))
        .run()
        .expect(0);
    let endpoints = format!("{},{}", one.endpoints[0], other.endpoints[0]);
    for _ in 0..3 {
        let asked = tool(&one, ["endpoint", "health", "--endpoints", &endpoints]);
        asked.run().expect(0);
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn lock_is_silent_while_its_tokens_expire() {
    let tokens = jwt(&folder("expiring-tokens")).replace("ttl=10m", "ttl=2s");
    let flags = ["--auth", &format!("--etcd-arg=--auth-token={tokens}")];
    let cluster = Cluster::start(&newest(), 1, &flags);
    let locked = run(&cluster, "lock name --ttl 9 sleep 7").expect(0);
    assert_eq!(locked.stderr_text(), "");
}
