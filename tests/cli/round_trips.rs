//! The connections and requests of short commands, each of which costs time on a distant cluster.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use crate::support::{
    Action, Cluster, Link, Proxy, Terminal, calls_with_code, grant_leases, metric, newest, put,
    run, successful_calls, tool, wait_for, words,
};

/// The number of calls of a method that a member has received. Unlike the number
/// of finished calls, it is up to date before the client has a response.
fn received_calls(endpoint: &str, service: &str, method: &str) -> u64 {
    let labels = format!(
        r#"grpc_method="{method}",grpc_service="etcdserverpb.{service}",grpc_type="unary""#
    );
    metric(endpoint, &format!("grpc_server_started_total{{{labels}}}")) as u64
}

#[test]
fn del_of_a_missing_key_reads_only_for_a_note_on_a_terminal() {
    let server = Cluster::start(&newest(), 1, &[]);
    put(&server, "missing/a", "1");
    let link = Link::new(&server.endpoints[0], Duration::ZERO, None);
    let del = || tool(&server, ["del", "missing", "--endpoints", &link.address()]);
    let reads = || received_calls(&server.endpoints[0], "KV", "Range");
    let before = reads();

    let piped = del().run().expect(0);
    assert_eq!((piped.stdout_text(), piped.stderr_text()), ("0\n", ""));
    assert_eq!((link.connections(), reads() - before), (1, 0));

    let (shown, _) = Terminal::start(del()).end();
    assert!(shown.contains("--prefix finds 1 key below 'missing/'"), "{shown}");
    assert_eq!((link.connections(), reads() - before), (2, 1));
}

#[test]
fn lock_reuses_a_connection_of_its_check_for_one_cluster() {
    for flags in [&[][..], &["--auth"]] {
        let server = Cluster::start(&newest(), 1, flags);
        // The delay lets each connection arrive before the first response.
        let link = || Link::new(&server.endpoints[0], Duration::from_millis(20), None);
        let links = [link(), link(), link()];
        let endpoints = links.each_ref().map(Link::address).join(",");
        // With long timeouts, a busy machine does not make the command try another endpoint.
        let timeouts = "--dial-timeout 1m --command-timeout 1m";
        let log_ins = successful_calls(&server, "Authenticate");

        let line = format!("lock job true --ttl 10m {timeouts} --endpoints {endpoints}");
        run(&server, &line).expect(0);
        assert_eq!(links.each_ref().map(Link::connections), [1, 1, 1], "{flags:?}");
        assert_eq!(successful_calls(&server, "Authenticate") - log_ins, flags.len() as u64);
    }
}

#[test]
fn lock_tries_a_wrong_password_once() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let link = Link::new(&server.endpoints[0], Duration::ZERO, None);
    let line = format!("lock job true --endpoints {},{}", server.endpoints[0], link.address());
    tool(&server, words(&line))
        .env("ETCDTOOL_PASSWORD", "wrong")
        .env("ETCDCTL_PASSWORD", "wrong")
        .run()
        .expect(7);
    assert_eq!(calls_with_code(&server, "Authenticate", "InvalidArgument"), 1);
}

#[test]
fn lease_list_requests_128_leases_at_once() {
    let server = Cluster::start(&newest(), 1, &[]);
    grant_leases(&server, 200, 1000);
    let endpoint = server.endpoints[0].clone();
    let in_flight = Arc::new(OnceLock::new());
    let counted = Arc::clone(&in_flight);

    // Hold back the first TTL until the member has the whole batch of requests.
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, _| {
        let requests = || received_calls(&endpoint, "Lease", "LeaseTimeToLive");
        if counted.get().is_none() && requests() > 0 {
            wait_for("128 requests", || requests() >= 128);
            counted.get_or_init(requests);
        }
        Action::Forward
    });

    // Without retries, a request that is held back is not sent again.
    let flags = "--retries 0 --command-timeout 1m";
    let line = format!("lease list -o jsonl {flags} --endpoints {}", proxy.endpoint());
    assert_eq!(run(&server, &line).expect(0).stdout_text().lines().count(), 200);
    assert_eq!(in_flight.get(), Some(&128));
}
