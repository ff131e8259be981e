//! Metrics of a running mirror, and its checkpoint while no mirrored key changes.

use std::net::TcpStream;

use rustix::process::Signal;

use super::{cluster, keys};
use crate::support::prometheus::{http_request, parse_samples};
use crate::support::{
    Cluster, Member, Running, newest, offline, run, tool, versions_since, wait_for,
};

#[test]
#[ignore = "full: many cases"]
fn metrics_show_counts_lag_and_reconnects() {
    let mut source = Member::start(&newest(), &[]);
    let destination = cluster();
    let words = ["mirror", "--prefix", "k/", "--metrics-addr", ":0", &destination.endpoints[0]];
    source.tool(["put", "k/first", "12345"]).run().expect(0);
    let mut mirror = Running::start(source.tool(words));
    mirror.wait_for_stderr("metrics are at http://");
    let address = mirror.stderr_line();
    let address = address.strip_suffix("/metrics").unwrap();
    assert!(address.starts_with("127.0.0.1:"), "{address}");
    let metrics = || {
        let (head, body) = http_request(address, "GET /metrics");
        assert!(head.starts_with("HTTP/1.1 200 OK"), "{head}");
        assert!(head.contains("text/plain; version=0.0.4"), "{head}");
        let samples = parse_samples(&body);
        move |name: &str| samples[&format!("etcdtool_mirror_{name}")]
    };
    let following = || metrics()("phase{phase=\"following\"}") == 1.0;
    wait_for("the first copy", following);
    let value = metrics();
    assert_eq!(value("keys_total{change=\"put\"}"), 1.0);
    assert_eq!(value("bytes_total"), 12.0);
    assert_eq!(value("transactions_total"), 1.0);
    assert_eq!(value("resyncs_total"), 1.0);
    assert_eq!(value("phase{phase=\"comparing\"}"), 0.0);

    source.tool(["put", "k/a", "1"]).run().expect(0);
    source.tool(["del", "k/first"]).run().expect(0);
    wait_for("both changes", || metrics()("keys_total{change=\"delete\"}") == 1.0);
    let value = metrics();
    assert_eq!(value("keys_total{change=\"put\"}"), 2.0);
    assert_eq!(value("source_revision"), 4.0);
    assert_eq!(value("applied_revision"), 4.0);
    assert_eq!(value("lag_revisions"), 0.0);
    assert_eq!(value("lag_seconds"), 0.0);
    assert_eq!(value("reconnects_total{side=\"source\"}"), 0.0);

    // The metrics show the lag while the destination doesn't answer.
    crate::support::signal(destination.pids[0], Signal::STOP);
    source.tool(["put", "k/b", "1"]).run().expect(0);
    wait_for("the lag", || metrics()("lag_seconds") > 0.2);
    assert_eq!(metrics()("lag_revisions"), 1.0);
    crate::support::signal(destination.pids[0], Signal::CONT);
    wait_for("it to catch up", || metrics()("applied_revision") == 5.0);

    source.end(Signal::KILL);
    source.restart();
    let again = || metrics()("reconnects_total{side=\"source\"}") >= 1.0;
    wait_for("the source to be there again", again);

    // Silent connections don't block others; other paths and methods don't exist.
    let silent: Vec<_> = (0..20).map(|_| TcpStream::connect(address).unwrap()).collect();
    for other in ["GET /", "POST /metrics", "GET /metrics/more"] {
        let (head, _) = http_request(address, other);
        assert!(head.starts_with("HTTP/1.1 404 "), "{head}");
    }
    drop(silent);

    // A port in use is reported before anything is sent.
    let taken = offline(["mirror", "--metrics-addr", address, "127.0.0.1:1"]);
    let taken = taken.env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1").run();
    let taken = taken.expect(2);
    let stderr = taken.stderr_text();
    assert!(!stderr.contains("os error"), "{stderr}");
    assert!(stderr.contains("cannot serve metrics at 127.0.0.1:"), "{stderr}");
    for wrong in ["nowhere", "::1:9100", "a:b"] {
        let words = ["mirror", "--metrics-addr", wrong, "127.0.0.1:1"];
        offline(words).run().expect(2);
    }
}

/// Progress notifications move the checkpoint, so a compaction of other keys' revisions causes no
/// gap.
#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn checkpoint_moves_on_while_no_mirrored_key_changes() {
    let destination = cluster();
    for version in versions_since(&[3, 5]) {
        let flag = version.progress_notify();
        let source = Cluster::start(&version, 1, &[flag]);
        let key = format!("mark-{version}");
        let start = || {
            let to = format!("--dest-prefix={version}/");
            let mark = format!("--checkpoint-key={key}");
            let words = ["mirror", "--prefix=k/", &to, &mark, &destination.endpoints[0]];
            Running::start(tool(&source, words))
        };
        let revision = || {
            let words = ["get", &key, "--print-value-only"];
            let mark = tool(&destination, words).run().expect(0);
            let mark = serde_json::from_slice::<serde_json::Value>(&mark.stdout);
            mark.map_or(0, |mark| mark["revision"].as_i64().unwrap())
        };
        let mirror = start();
        wait_for("the checkpoint", || revision() > 0);
        for _ in 0..3 {
            run(&source, "put other x").expect(0);
        }
        let now = run(&source, "put other x -o json").expect(0).json();
        let now = now["header"]["revision"].as_i64().unwrap();
        wait_for("the checkpoint to move", || revision() > 1);
        mirror.signal(Signal::INT);
        let reached = revision();
        assert!(reached <= now, "{reached} {now}");
        run(&source, &format!("compact {reached}")).expect(0);
        let mut mirror = start();
        run(&source, "put k/a 1").expect(0);
        mirror.wait_for_stderr("mirroring to");
        wait_for("the change", || !keys(&destination, &format!("{version}/")).is_empty());
        let (_, _, stderr) = mirror.signal(Signal::INT);
        assert!(!stderr.contains("compacted before they were mirrored"), "{stderr}");
    }
}

/// The key would be empty without its prefix.
#[test]
fn key_equal_to_the_prefix_is_left_out() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put a/ 1").expect(0);
    run(&source, "put a/x 1").expect(0);
    let words = ["mirror", "--prefix", "a/", "--dest-prefix", ""];
    let to = [destination.endpoints[0].as_str()];
    let once = words.into_iter().chain(["--once"]).chain(to);
    let finished = tool(&source, once).run().expect(0);
    assert!(finished.stderr_text().contains("'a/' is not mirrored"), "{finished}");
    assert!(finished.stdout_text().starts_with("mirrored: 1 written, 0 deleted"));
    let mut mirror = Running::start(tool(&source, words.into_iter().chain(to)));
    mirror.wait_for_stderr("'a/' is not mirrored");
    run(&source, "put a/ 2").expect(0);
    run(&source, "put a/y 1").expect(0);
    wait_for("the change", || run(&destination, "get y --exit-code").code == 0);
    run(&destination, "get x --exit-code").expect(0);
    mirror.signal(Signal::INT);
}
