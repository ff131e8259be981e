//! `check perf` and `check datascale`.

mod disk;

use rustix::process::Signal;

use crate::support::{
    Cluster, Running, Servers, count_keys, drop_in, etcdctl, newest_since, repeats, run, tool,
    versions, wait_for, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn check_perf_passes_or_fails_by_its_figures() {
    SERVERS.each(|server| {
        let line = "check perf --duration 1s --prefix perf/ -o json";
        let finished = tool(server, words(line)).run();
        let seen = finished.json();
        crate::conventions::schema::check("check-perf", &seen);
        let enough = seen["writes_per_second"].as_f64().unwrap() > 135.0;
        let latency = |name: &str| seen["latency"][name].as_f64().unwrap();
        let passed = enough && latency("max_seconds") <= 0.5 && latency("stddev_seconds") <= 0.1;
        assert_eq!(seen["ok"], passed, "{finished}");
        assert_eq!(finished.code, if passed { 0 } else { 6 }, "{finished}");
        assert!(seen["writes"].as_u64().unwrap() > 10, "{finished}");
        let rising =
            ["p50", "p90", "p95", "p99", "p999", "max"].map(|name| format!("{name}_seconds"));
        assert!(rising.is_sorted_by_key(|name| latency(name)), "{finished}");
        assert_eq!(seen["clean_up"]["removed"], true);
        assert_eq!(count_keys(server, "perf/"), 0);
    });
}

#[test]
fn failed_check_perf_exits_with_6() {
    let server = SERVERS.newest();
    // 1000 clients need longer than this for their first write.
    let line = "check perf --load xl --duration 100ms --prefix much/";
    let finished = tool(server, words(line)).run().expect(6);
    let text = finished.stdout_text();
    assert!(text.contains("FAIL: Throughput too low: "), "{finished}");
    assert!(text.ends_with("\nFAIL\n"), "{finished}");
    let theirs = drop_in(server, words(line)).run().expect(1);
    assert!(theirs.stdout_text().ends_with("\nFAIL\n"), "{theirs}");
}

#[test]
fn check_perf_shows_the_result_in_every_format() {
    let server = SERVERS.newest();
    for (format, expected) in [
        ("-o plain", "PASS: Throughput is "),
        ("-o table", "│ standard deviation ┆ "),
        ("-o jsonl", "\"p99_seconds\":"),
        ("-o yaml", "\n  p99_seconds: "),
        ("-w json", "PASS: Throughput is "),
    ] {
        // On a busy machine it may fail.
        let line = format!("check perf --duration 300ms --prefix format/ {format}");
        let shown = tool(server, words(&line)).run();
        let text =
            shown.stdout_text().replace("FAIL: Throughput too low: ", "PASS: Throughput is ");
        assert!(text.contains(expected), "{shown}");
    }
}

/// Reads the memory from the members' metrics, here with TLS.
#[test]
#[ignore = "full: size"]
fn check_datascale_measures_memory() {
    let versions = versions();
    for version in versions.iter().rev().take(repeats(1, usize::MAX)) {
        let server = Cluster::start(version, 1, &["--tls"]);
        let line = "check datascale --prefix data/ --auto-compact --auto-defrag -o json";
        let finished = tool(&server, words(line)).run().expect(0);
        let seen = finished.json();
        crate::conventions::schema::check("check-datascale", &seen);
        let number = |name: &str| seen[name].as_i64().unwrap();
        assert_eq!(number("keys"), 10_000, "{finished}");
        let before = number("memory_before_bytes");
        assert!(before > 1 << 20, "{finished}");
        assert_eq!(number("memory_used_bytes"), number("memory_after_bytes") - before);
        assert!(seen["clean_up"]["compacted_revision"].as_i64() > Some(10_000));
        assert_eq!(seen["clean_up"]["defragmented"], serde_json::json!(server.endpoints));
        assert_eq!(count_keys(&server, "data/"), 0);
    }
}

#[test]
#[ignore = "full: size"]
fn check_datascale_prints_a_table() {
    let shown = run(SERVERS.newest(), "check datascale -o table").expect(0);
    assert!(shown.stdout_text().contains("│ memory used "), "{shown}");
}

/// On a server of its own, since both compact it.
#[test]
#[ignore = "full: comparison with etcdctl"]
fn check_datascale_prints_the_same_as_etcdctl() {
    // etcdctl 3.4 prints its progress bar on stdout.
    let server = &Cluster::start(&newest_since(&[3, 6]), 1, &[]);
    let lines = |text: &str| -> Vec<String> {
        let number = |word: &str| word.parse::<f64>().is_ok() && word != "10000";
        let line = |line: &str| {
            let words = line.split(' ').map(|word| if number(word) { "N" } else { word });
            words.collect::<Vec<_>>().join(" ")
        };
        text.lines().map(line).collect()
    };
    let line = "check datascale --prefix both/ --auto-compact --auto-defrag";
    let theirs = etcdctl(&server.version, server, words(line)).run().expect(0);
    let ours = drop_in(server, words(line)).run().expect(0);
    assert_eq!(lines(ours.stdout_text()), lines(theirs.stdout_text()));
}

#[test]
fn check_refuses_a_prefix_in_use() {
    SERVERS.each(|server| {
        run(server, "put used/1 x").expect(0);
        for check in ["perf", "datascale"] {
            let line = format!("check {check} --prefix used/");
            let refused = tool(server, words(&line)).run().expect(5);
            assert!(refused.stderr_text().contains("'used/'"), "{refused}");
            drop_in(server, words(&line)).run().expect(3);
        }
        assert_eq!(count_keys(server, "used/"), 1);
    });
}

#[test]
fn check_usage_errors_exit_with_2() {
    let server = SERVERS.newest();
    for line in [
        "check perf --load huge",
        "check perf --duration 0",
        "check perf --duration -1s",
        "check perf --duration x",
        "check perf --prefix ''",
        "check datascale --prefix ''",
        "check perf word",
        "check",
    ] {
        let line = line.replace("''", "");
        let refused = tool(server, line.split(' ')).run();
        let code = if line == "check" { 0 } else { 2 };
        refused.expect(code);
    }
}

#[test]
fn check_perf_warns_of_other_keys() {
    let server = SERVERS.newest();
    run(server, "put warned x").expect(0);
    let line = "check perf --duration 100ms --prefix warned-of/";
    let warned = tool(server, words(line)).run();
    assert!(warned.stderr_text().contains("warning: the cluster holds "), "{warned}");
    let line = format!("{line} --quiet");
    assert_eq!(tool(server, words(&line)).run().stderr_text(), "");
}

#[test]
fn check_perf_leaves_out_an_unreachable_endpoint() {
    let server = SERVERS.newest();
    let endpoints = format!("127.0.0.1:1,{}", server.endpoint_list());
    let line = format!("check perf --duration 100ms --prefix part/ --endpoints {endpoints}");
    let warned = tool(server, words(&line)).run();
    let warning = "warning: skipping 127.0.0.1:1: ";
    assert!(warned.stderr_text().contains(warning), "{warned}");
    assert!(warned.stdout_text().contains("Throughput"), "{warned}");
    let line = "check perf --endpoints 127.0.0.1:1";
    tool(server, words(line)).run().expect(3);
}

#[test]
fn interrupted_check_perf_removes_its_keys() {
    SERVERS.each(|server| {
        for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143)] {
            let running = Running::start(tool(server, words("check perf --prefix cut/")));
            wait_for("the first keys", || count_keys(server, "cut/") > 20);
            let (ended, stdout, stderr) = running.signal(number);
            assert_eq!((ended, stdout.as_str()), (code, ""), "{stderr}");
            assert_eq!(count_keys(server, "cut/"), 0);
        }
    });
}

#[test]
fn interrupted_drop_in_check_perf_prints_its_results() {
    let server = SERVERS.newest();
    let running = Running::start(drop_in(server, words("check perf --prefix half/")));
    wait_for("the first keys", || count_keys(server, "half/") > 20);
    let (_, stdout, stderr) = running.signal(Signal::INT);
    assert!(stdout.contains("Throughput"), "{stdout}{stderr}");
    assert_eq!(count_keys(server, "half/"), 0);
}
