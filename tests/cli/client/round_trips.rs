//! The connections and requests of short commands, each of which costs time on a distant cluster.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use crate::support::{
    Action, Cluster, Link, Proxy, Terminal, calls_with_code, grant_leases, metric, newest, put,
    run, stdout_of, successful_calls, tool, versions, wait_for, words, write_keys,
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
    assert!(shown.contains("--prefix finds 1 key under 'missing/'"), "{shown}");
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

        let line = format!("lock job --ttl 10m {timeouts} --endpoints {endpoints} -- true");
        run(&server, &line).expect(0);
        assert_eq!(links.each_ref().map(Link::connections), [1, 1, 1], "{flags:?}");
        assert_eq!(successful_calls(&server, "Authenticate") - log_ins, flags.len() as u64);
    }
}

#[test]
fn lock_tries_a_wrong_password_once() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let link = Link::new(&server.endpoints[0], Duration::ZERO, None);
    let line = format!("lock job --endpoints {},{} -- true", server.endpoints[0], link.address());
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

#[test]
fn thousand_small_keys_take_two_requests() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        let keys = Vec::from_iter((0..3_000).map(|number| format!("jobs/{number:04}")));
        write_keys(&server, keys.iter().map(|key| key.clone().into_bytes()), b"waiting");
        let reads = || received_calls(&server.endpoints[0], "KV", "Range");

        for range in ["jobs/0 --prefix", "jobs/ --prefix --limit 1000"] {
            let before = reads();
            let line = format!("get {range} --keys-only --dial-timeout 1m --command-timeout 1m");
            let listed = stdout_of(&server, &line);
            assert_eq!(Vec::from_iter(listed.split_whitespace()), keys[..1_000]);
            assert_eq!(reads() - before, 2, "{range} on etcd {version}");
        }
    }
}

#[test]
fn get_each_requests_16_keys_at_once_and_keeps_their_order() {
    let server = Cluster::start(&newest(), 1, &[]);
    let keys = Vec::from_iter((0..40).rev().map(|number| format!("app/{number}")));
    write_keys(&server, keys.iter().map(|key| key.clone().into_bytes()), b"v");
    let endpoint = server.endpoints[0].clone();
    let before = received_calls(&endpoint, "KV", "Range");
    let in_flight = Arc::new(OnceLock::new());
    let counted = Arc::clone(&in_flight);

    // The first key fixes the revision. Hold back the second one until the member has the batch.
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, _| {
        let requests = || (received_calls(&endpoint, "KV", "Range") - before).saturating_sub(1);
        if counted.get().is_none() && requests() > 0 {
            wait_for("16 requests", || requests() >= 16);
            counted.get_or_init(requests);
        }
        Action::Forward
    });

    let flags = "--keys-only --dial-timeout 1m --command-timeout 1m";
    let line = format!("get --each {} {flags} --endpoints {}", keys.join(" "), proxy.endpoint());
    assert_eq!(Vec::from_iter(stdout_of(&server, &line).split_whitespace()), keys);
    assert_eq!(in_flight.get(), Some(&16));
}

#[test]
fn get_each_stops_at_the_first_denied_key_and_explains_only_that_one() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "put app/a 1",
        "put app/b 2",
        "put app/c 3",
        "role add app",
        "role grant-permission app read app/ --prefix",
        "user add app:secret",
        "user grant-role app app",
    ] {
        run(&server, line).expect(0);
    }
    let get = |keys: &str| {
        let line = format!("get --each {keys} --dial-timeout 1m --command-timeout 1m");
        let mut program = tool(&server, words(&line));
        for prefix in ["ETCDTOOL", "ETCDCTL"] {
            program = program.env(&format!("{prefix}_USER"), "app");
            program = program.env(&format!("{prefix}_PASSWORD"), "secret");
        }
        program.run().expect(7)
    };
    let lookups = || received_calls(&server.endpoints[0], "Auth", "UserGet");

    let at_first = lookups();
    let alone = get("other/1");
    let for_one_key = lookups() - at_first;
    let among_others = get("app/a app/b other/1 app/c other/2 other/3");
    assert_eq!(among_others.stdout_text(), "app/a\n1\napp/b\n2\n");
    assert_eq!(among_others.stderr_text(), alone.stderr_text());
    assert_eq!(lookups() - at_first, 2 * for_one_key);
}
