//! `endpoint status` and `endpoint health`.

mod hashkv;

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{
    Cluster, Finished, Members, Servers, free_url, newest, normalize, offline_line, run, signal,
    stdout_of, tool, wait_for,
};

static SERVERS: Servers = Servers::new();

const FORMATS: [&str; 5] = ["plain", "table", "json", "jsonl", "yaml"];

/// The endpoints in jsonl output, and whether each one is healthy.
fn rows(finished: &Finished) -> Vec<(String, bool)> {
    let row = |line: &str| {
        let row: Value = serde_json::from_str(line).unwrap();
        let is_healthy = row["healthy"].as_bool().unwrap_or(row["error"].is_null());
        (row["endpoint"].as_str().unwrap().to_owned(), is_healthy)
    };
    finished.stdout_text().lines().map(row).collect()
}

#[test]
fn endpoint_commands_exit_with_6_if_one_member_is_down() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    signal(cluster.pids[1], Signal::KILL);
    wait_for("the member's end", || {
        run(&cluster, &format!("get a --endpoints {}", cluster.endpoints[1])).code == 3
    });
    wait_for("a leader", || run(&cluster, "get a").code == 0);
    let in_order: Vec<_> = cluster
        .endpoints
        .iter()
        .enumerate()
        .map(|(place, endpoint)| (endpoint.clone(), place != 1))
        .collect();
    for command in ["endpoint status", "endpoint health"] {
        let given = run(&cluster, &format!("{command} -o jsonl")).expect(6);
        assert_eq!(rows(&given), in_order);
        assert_eq!(given.stderr_text(), "");
        let listed = run(&cluster, &format!("{command} -o jsonl --cluster")).expect(6);
        let mut listed = rows(&listed);
        listed.sort_unstable();
        let mut expected = in_order.clone();
        expected.sort_unstable();
        assert_eq!(listed, expected);
        for format in FORMATS.into_iter().filter(|format| *format != "plain") {
            let shown = run(&cluster, &format!("{command} --cluster -o {format}")).expect(6);
            for endpoint in &cluster.endpoints {
                assert_eq!(shown.stdout_text().matches(endpoint.as_str()).count(), 1, "{shown}");
            }
        }
    }
}

#[test]
fn endpoint_health_reports_a_lost_quorum() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for &pid in &cluster.pids[1..] {
        signal(pid, Signal::KILL);
    }
    let line = format!(
        "endpoint health --cluster -o jsonl --command-timeout 1s --endpoints {}",
        cluster.endpoints[0]
    );
    let health = rows(&run(&cluster, &line).expect(6));
    assert_eq!((health.len(), health.iter().any(|(_, is_healthy)| *is_healthy)), (3, false));
}

#[test]
fn unreachable_endpoints_exit_with_3_for_status_and_6_for_health() {
    let server = SERVERS.newest();
    let down = "--endpoints 127.0.0.1:1,127.0.0.1:2";
    let status = run(server, &format!("endpoint status {down}")).expect(3);
    let health = run(server, &format!("endpoint health {down}")).expect(6);
    insta::assert_snapshot!(format!("{}\n{}", status.snapshot(), health.snapshot()), @r#"
        code: 3
        --- stdout
        --- stderr
        warning: no status from 127.0.0.1:1: connect: connection refused, nothing is listening there
        warning: no status from 127.0.0.1:2: connect: connection refused, nothing is listening there
        hint: check --endpoints or ETCDTOOL_ENDPOINTS, and that etcd is running there

        code: 6
        --- stdout
        --- stderr
        warning: 127.0.0.1:1 is unhealthy: connect: connection refused, nothing is listening there
        warning: 127.0.0.1:2 is unhealthy: connect: connection refused, nothing is listening there
        hint: check --endpoints or ETCDTOOL_ENDPOINTS, and that etcd is running there
        "#);
    run(server, &format!("endpoint health --cluster {down}")).expect(3);
}

#[test]
fn endpoint_without_a_row_in_a_format_of_etcdctl_is_named_on_stderr() {
    let (server, dead) = (SERVERS.newest(), free_url());
    for line in ["status -w json", "status -w table -q", "hashkv -w fields", "health -w simple"] {
        let line = format!("endpoint {line} --endpoints {},{dead}", server.endpoints[0]);
        let shown = run(server, &line).expect(6);
        assert!(!shown.stdout_text().contains(&dead), "{shown}");
        assert!(shown.stderr_text().contains(&dead), "{shown}");
    }
}

#[test]
fn plain_output_reports_a_failed_endpoint_only_on_stderr() {
    let (server, dead) = (SERVERS.newest(), free_url());
    for command in ["health", "status", "hashkv", "hashkv --backend", "hashkv --compare"] {
        for flags in ["", "-q -o plain"] {
            let line =
                format!("endpoint {command} {flags} --endpoints {},{dead}", server.endpoints[0]);
            let shown = run(server, &line).expect(6);
            assert_eq!(shown.stdout_text().lines().count(), 1, "{shown}");
            assert!(!shown.stdout_text().contains(&dead), "{shown}");
            assert!(shown.stderr_text().contains(&dead), "{shown}");
        }
    }
}

#[test]
fn endpoint_status_has_version_leader_and_size() {
    SERVERS.each(|server| {
        let document = run(server, "endpoint status -o json").expect(0).json();
        let endpoint = &document["endpoints"][0];
        assert_eq!(endpoint["endpoint"], server.endpoints[0].as_str());
        let status = &endpoint["status"];
        assert_eq!(status["version"], server.version.to_string().as_str());
        assert_eq!(status["is_leader"], true);
        assert_eq!(status["leader"], status["member_id"]);
        assert_eq!(status["errors"], serde_json::json!([]));
        assert!(status["db_size"].as_i64().unwrap() > 0);
        for format in FORMATS {
            let shown = run(server, &format!("endpoint status -o {format}")).expect(0);
            assert!(shown.stdout_text().contains(&server.version.to_string()), "{shown}");
        }
    });
}

#[test]
fn endpoint_health_of_a_healthy_member() {
    SERVERS.each(|server| {
        let plain = run(server, "endpoint health").expect(0);
        assert_eq!(
            normalize(plain.stdout_text()),
            "http://127.0.0.1:[port] is healthy: took [time]\n"
        );
        let health = run(server, "endpoint health -o json").expect(0).json();
        assert_eq!(health["endpoints"][0]["healthy"], true);
        assert_eq!(health["endpoints"][0]["error"], Value::Null);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn endpoint_health_lists_the_same_alarm_once() {
    let quota = "--etcd-arg=--quota-backend-bytes=1048576";
    let cluster = Cluster::start(&newest(), 3, &[quota]);
    wait_for("an alarm of every member", || {
        let full = tool(&cluster, ["put", "full"]).stdin(vec![b'x'; 500_000]);
        full.run();
        stdout_of(&cluster, "alarm list -o plain").lines().count() == 3
    });
    let unhealthy = run(&cluster, "endpoint health -o json").expect(6).json();
    let endpoints = unhealthy["endpoints"].as_array().unwrap();
    assert_eq!(endpoints.len(), 3, "{unhealthy}");
    for endpoint in endpoints {
        assert_eq!(endpoint["error"], "alarm raised: NOSPACE");
    }
}

#[test]
fn hint_on_unreachable_advertised_addresses_works() {
    let advertised = free_url();
    let flag = format!("--etcd-arg=--advertise-client-urls={advertised}");
    let server = Cluster::start(&newest(), 1, &[&flag]);
    let address = advertised.trim_start_matches("http://");
    let hint = format!("--endpoint-map {address}=HOST:PORT");
    for (command, code) in [("health", 6), ("status", 3), ("hashkv", 3)] {
        let line = format!("endpoint {command} --cluster");
        let lost = run(&server, &line).expect(code);
        assert!(lost.stderr_text().contains(&hint), "{lost}");
        let reachable = server.endpoints[0].trim_start_matches("http://");
        let mapped = hint.replace("HOST:PORT", reachable);
        run(&server, &format!("{line} {mapped}")).expect(0);
    }
}

#[test]
fn voter_that_never_started_is_unhealthy_but_a_learner_is_skipped() {
    let mut members = Members::planned(3);
    for place in 0..2 {
        members.start_one(place, &newest(), &[]);
    }
    let line = format!("endpoint health --endpoints {}", members.client_urls[..2].join(","));
    wait_for("the quorum", || offline_line(&line).run().code == 0);
    let health = offline_line(&format!("{line} --cluster -o json")).run().expect(6).json();
    let rows = health["endpoints"].as_array().unwrap();
    let failed = Vec::from_iter(rows.iter().filter(|row| row["ok"] == false));
    assert_eq!((rows.len(), failed.len()), (3, 1), "{health}");
    assert_eq!(failed[0]["endpoint"], members.peer_urls[2]);

    let cluster = Cluster::start(&newest(), 1, &[]);
    run(&cluster, &format!("member add m2 --learner --peer-urls {}", free_url())).expect(0);
    run(&cluster, "endpoint health --cluster").expect(0);
}
