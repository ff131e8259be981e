//! `lease keep-alive`

use rustix::process::Signal;

use super::{SERVERS, grant};
use crate::support::{Cluster, Running, drop_in, newest, newest_since, run, signal, tool, words};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn keep_alive_renews_a_lease_until_it_is_revoked() {
    let server = SERVERS.newest();
    let lease = grant(server, "3");
    let renewed = format!("lease {lease} keepalived with TTL(3)");
    let mut keeping = Running::start(tool(server, ["lease", "keep-alive", &lease]));
    assert_eq!(keeping.line(), renewed);
    run(server, &format!("put kept/1 v --lease {lease}")).expect(0);
    // The fifth renewal comes after the original TTL.
    for _ in 1..5 {
        assert_eq!(keeping.line(), renewed);
    }
    run(server, "get kept/1 --exit-code").expect(0);
    run(server, &format!("lease revoke {lease}")).expect(0);
    let (code, rest, stderr) = keeping.end();
    assert_eq!((code, rest.as_str()), (4, ""));
    let expected = format!("error: the lease {lease} has expired or was revoked\n");
    assert_eq!(stderr, expected);
}

#[test]
fn drop_in_keep_alive_exits_with_0_after_a_revocation() {
    let server = SERVERS.newest();
    let lease = grant(server, "3");
    let mut keeping = Running::start(drop_in(server, ["lease", "keep-alive", &lease]));
    keeping.line();
    run(server, &format!("lease revoke {lease}")).expect(0);
    let (code, rest, stderr) = keeping.end();
    let last = format!("lease {lease} expired or revoked.\n");
    assert!(rest.ends_with(&last), "{rest}");
    assert_eq!((code, stderr.as_str()), (0, ""));
}

#[test]
fn interrupted_keep_alive_leaves_the_lease() {
    let server = SERVERS.newest();
    let lease = grant(server, "60");
    for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143)] {
        let line = format!("lease keep-alive {lease} -o json --quiet");
        let mut keeping = Running::start(tool(server, words(&line)));
        assert_eq!(keeping.line(), "[");
        keeping.byte();
        let (ended, rest, stderr) = keeping.signal(number);
        assert_eq!((ended, stderr.as_str()), (code, ""));
        let renewals: serde_json::Value = serde_json::from_str(&format!("[{{{rest}")).unwrap();
        assert_eq!(renewals[0]["id"], *lease);
    }
    run(server, &format!("lease timetolive {lease}")).expect(0);
    let mut keeping = Running::start(tool(server, ["lease", "keep-alive", &lease]));
    keeping.line();
    assert_eq!(keeping.close_stdout(), (0, String::new()));
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn keep_alive_fails_over_to_another_member() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let members = run(&cluster, "member list -o json").json();
    let lease = grant(&cluster, "6");
    let mut keeping =
        Running::start(tool(&cluster, ["lease", "keep-alive", &lease, "-o", "jsonl"]));
    let first: serde_json::Value = serde_json::from_str(&keeping.line()).unwrap();
    let asked = members["members"]
        .as_array()
        .unwrap()
        .iter()
        .find(|member| member["id"] == first["header"]["member_id"])
        .unwrap();
    let place = cluster.endpoints.iter().position(|url| asked["client_urls"][0] == *url).unwrap();
    signal(cluster.pids[place], Signal::STOP);
    // Another member renews the lease now, past its TTL.
    for _ in 0..3 {
        let next: serde_json::Value = serde_json::from_str(&keeping.line()).unwrap();
        assert_ne!(next["header"]["member_id"], first["header"]["member_id"]);
    }
    signal(cluster.pids[place], Signal::CONT);
    let (code, _, _) = keeping.signal(Signal::TERM);
    assert_eq!(code, 143);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn keep_alive_gives_up_after_the_ttl() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let lease = grant(&cluster, "4");
    let mut keeping = Running::start(tool(&cluster, ["lease", "keep-alive", &lease]));
    keeping.line();
    signal(cluster.pids[0], Signal::STOP);
    let (code, _, stderr) = keeping.end();
    signal(cluster.pids[0], Signal::CONT);
    assert_eq!(code, 3, "{stderr}");
    let expected = format!("the lease {lease} could not be renewed within its 4 seconds");
    assert!(stderr.contains(&expected), "{stderr}");
}

#[test]
#[ignore = "slow: the proxy tries to renew for several seconds"]
fn renewal_that_the_proxy_ignores_is_a_failure() {
    let version = newest_since(&[3, 7]);
    let mut cluster = Cluster::start(&version, 1, &["--auth"]);
    let proxy = cluster.start_proxy(&version, &[]);
    run(&cluster, "lease grant 600 --id 7").expect(0);
    run(&cluster, "lease keep-alive 7 --once").expect(0);

    for (line, code) in [
        ("lease keep-alive 7 --once --command-timeout 30s", 1),
        ("lock detached --detach --ttl 600 --command-timeout 30s", 0),
        ("lock job --ttl 3 -- sleep 60", 8),
    ] {
        let failed = run(&cluster, &format!("--endpoints {proxy} {line}")).expect(code);
        assert!(failed.stderr_text().contains("grpc-proxy"), "{failed}");
    }
}
