//! `bench`: its figures, prompts and usage errors.

mod interrupted;

use serde_json::Value;

use crate::conventions::schema;
use crate::support::{
    Cluster, Servers, Terminal, count_keys, drop_in, measure_memory, newest, run, tool, words,
};

static SERVERS: Servers = Servers::new();

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

#[test]
fn bench_measures_each_load_and_cleans_up() {
    SERVERS.each(|server| {
        for work in [
            "put --distribution uniform",
            "get --keys 50 --serializable",
            "range --keys 50 --length 7 --distribution zipf",
            "txn --keys 50 --txn-ops 40 --distribution zipf --conns 2",
            "watch --watchers 5 --streams 2 --distribution uniform",
            "lease --keep-alives 2 --conns 2",
            "lock --locks 3",
        ] {
            let prefix = if work.starts_with("lease") { "" } else { "--prefix load/" };
            let line = format!("bench {work} --total 200 {prefix} -o json");
            let finished = tool(server, words(&line)).run().expect(0);
            let seen = finished.json();
            schema::check("bench", &seen);
            assert_eq!(seen["requests"], 200, "{finished}");
            let names = ["min", "p50", "p90", "p95", "p99", "p999", "max"];
            let latencies =
                names.map(|name| number(&seen["latency"][format!("{name}_seconds").as_str()]));
            assert!(latencies.is_sorted() && latencies[0] > 0.0, "{finished}");
            let buckets = seen["histogram"].as_array().unwrap();
            let counted: f64 = buckets.iter().map(|bucket| number(&bucket["count"])).sum();
            assert_eq!(counted, 200.0, "{finished}");
            let parts = seen["parts"].as_array().unwrap();
            let parts: Vec<_> =
                parts.iter().map(|part| (part["name"].clone(), part["count"].clone())).collect();
            assert_eq!(parts, parts_of(work), "{finished}");
            assert_eq!(count_keys(server, "load/"), 0, "{finished}");
        }
    });
}

/// The steps that are measured separately, and their number in 200 requests.
fn parts_of(work: &str) -> Vec<(Value, Value)> {
    let parts: &[(&str, u64)] = match work.split(' ').next() {
        Some("watch") => &[("event", 1000)],
        Some("lease") => &[("grant", 200), ("keep-alive", 400), ("revoke", 200)],
        Some("lock") => &[("lock", 200), ("unlock", 200)],
        _ => &[],
    };
    let values = parts.iter().copied();
    values.map(|(name, count)| (name.into(), count.into())).collect()
}

#[test]
fn bench_watch_per_key_counts_events_of_each_watcher() {
    let line = "bench watch --keys 4 --watchers 6 --per-key --total 200 --prefix each/ -o json";
    let seen = tool(SERVERS.newest(), words(line)).run().expect(0).json();
    // 50 puts a key: two keys have two watchers.
    assert_eq!(seen["parts"][0]["count"], 300, "{seen}");
    let watching = serde_json::json!({"watchers": 6, "streams": 1, "missing": 0});
    assert_eq!(seen["watching"], watching);
}

#[test]
fn bench_lock_waits_for_other_clients() {
    let line = "bench lock --locks 1 --clients 4 --total 40 --prefix one/ -o json";
    let seen = tool(SERVERS.newest(), words(line)).run().expect(0).json();
    // Three other clients lock and unlock before.
    let [lock, unlock] = [0, 1].map(|part| number(&seen["parts"][part]["latency"]["p50_seconds"]));
    assert!(lock > 2.0 * unlock, "{seen}");
}

#[test]
fn bench_keeps_the_rate() {
    let line = "bench put --rate 100 --total 100 --prefix rate/ -o json";
    let seen = tool(SERVERS.newest(), words(line)).run().expect(0).json();
    // The last request is due after 0.99 s.
    assert!(number(&seen["seconds"]) >= 0.98, "{seen}");
    assert!(number(&seen["requests_per_second"]) <= 102.0, "{seen}");
    assert_eq!(seen["wanted_per_second"], 100);
}

#[test]
fn bench_formats_have_a_histogram() {
    for (format, expected) in [
        ("plain", "requests: 20 in "),
        ("table", "│ p99.9 "),
        ("jsonl", "\"histogram\":["),
        ("yaml", "\nhistogram:\n"),
    ] {
        let line = format!("bench put --total 20 --prefix bars/ -o {format}");
        let shown = tool(SERVERS.newest(), words(&line)).run().expect(0);
        let text = shown.stdout_text();
        let bars = matches!(format, "plain" | "table");
        let has_histogram = text.contains(expected) && text.contains('#') == bars;
        assert!(has_histogram, "{shown}");
    }
}

#[test]
fn bench_counts_failed_requests() {
    let server = SERVERS.newest();
    // More than a server takes in one transaction.
    let line = "bench txn --txn-ops 129 --total 5 --prefix fail/ -o json";
    let finished = tool(server, words(line)).run().expect(6);
    let seen = finished.json();
    assert_eq!(seen["requests"], 0, "{finished}");
    assert_eq!(seen["errors"][0]["count"], 5, "{finished}");
    // There is no latency without a response.
    assert_eq!(seen["latency"], Value::Null, "{finished}");
    let line = "bench txn --txn-ops 129 --total 1 --prefix fail/ -o plain";
    let failed = tool(server, words(line)).run().expect(6);
    let text = failed.stdout_text();
    let is_short = text.contains("failed: 1 time: ") && !text.contains("ms");
    assert!(is_short, "{failed}");
    assert_eq!(count_keys(server, "fail/"), 0);
}

#[test]
fn bench_refuses_a_prefix_in_use_and_warns_of_other_keys() {
    let server = SERVERS.newest();
    run(server, "put inuse/1 x").expect(0);
    let line = "bench get --total 5 --keys 5 --prefix";
    let refused = tool(server, words(&format!("{line} inuse/"))).run();
    refused.expect(5);
    assert_eq!(count_keys(server, "inuse/"), 1);
    let warned = tool(server, words(&format!("{line} other/"))).run().expect(0);
    for message in ["warning: the cluster holds ", "writing 5 keys for the benchmark"] {
        assert!(warned.stderr_text().contains(message), "{warned}");
    }
}

#[test]
fn bench_prompts_on_a_cluster_with_other_keys() {
    let server = SERVERS.newest();
    for key in ["others/1", "others/2"] {
        run(server, &format!("put {key} x")).expect(0);
    }
    for work in ["put --prefix asked/", "lease", "lock --prefix asked/"] {
        for (answer, code) in [("n", 5), ("y", 0)] {
            let line = format!("bench {work} --total 5");
            let mut terminal = Terminal::start(tool(server, words(&line)));
            terminal.wait_for("Run the benchmark on a cluster that holds ");
            terminal.wait_for(" keys? [y/N] ");
            terminal.type_line(answer);
            let (rest, ended) = terminal.end();
            assert_eq!(ended, code, "{rest}");
            assert_eq!(rest.contains("nothing was changed"), code == 5, "{rest}");
        }
    }
    let terminal = Terminal::start(tool(server, words("bench lock --total 5 --yes")));
    let (shown, code) = terminal.end();
    assert!(code == 0 && !shown.contains("[y/N]"), "{shown}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn bench_works_with_permission_for_the_prefix_only() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for line in [
        "user add root:pw",
        "user grant-role root root",
        "user add some:pw",
        "role add some",
        "role grant-permission some readwrite load/ --prefix",
        "user grant-role some some",
        "auth enable",
    ] {
        run(&cluster, line).expect(0);
    }
    let bench = |work: &str| {
        let line = format!("bench {work} --total 5 --user some:pw");
        tool(&cluster, words(&line))
    };
    for work in ["put --prefix load/", "watch --prefix load/", "lease", "lock --prefix load/"] {
        let measured = bench(work).run().expect(0);
        let warning = "will slow down its other clients";
        assert!(measured.stderr_text().contains(warning), "{measured}");
    }
    bench("put --prefix other/").run().expect(7);
    let check = words("check perf --prefix load/ --duration 1s --user some:pw");
    let checked = tool(&cluster, check).run();
    assert!([0, 6].contains(&checked.code), "{checked}");
    let mut terminal = Terminal::start(bench("put --prefix load/"));
    terminal.wait_for("Run the benchmark on a cluster that may hold keys? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
}

#[test]
fn bench_usage_errors_exit_with_2() {
    let server = SERVERS.newest();
    for line in [
        "bench put --clients 0",
        "bench put --rate 0",
        "bench put --total 1 --duration 1s",
        "bench put --keys 1000 --key-size 2",
        "bench put --prefix=",
        "bench put --distribution normal",
        "bench txn --keys 3 --txn-ops 4",
        "bench put word",
        "bench watch --watchers 0",
        "bench watch --value-size 7",
        "bench watch --streams 0",
        "bench lease --ttl 0",
        "bench lock --locks 0",
        "bench lock --ttl 0",
        "bench lock --prefix=",
    ] {
        let unreachable = format!("{line} --endpoints 127.0.0.1:1");
        tool(server, words(&unreachable)).run().expect(2);
    }
    // etcdctl has no such command.
    let unknown = drop_in(server, words("bench put")).run();
    unknown.expect_unknown(1);
}

/// A call in progress has no buffer of the maximum size.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn bench_needs_little_memory_per_client() {
    const CLIENTS: u64 = 500;
    const EACH: u64 = 64 << 10;
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let held = |clients| {
        let line =
            format!("bench lock --prefix held/ --clients {clients} --total {clients} --ttl 600");
        measure_memory(&folder.path().join("shown"), tool(server, words(&line)))
    };
    let (one, many) = (held(1), held(CLIENTS));
    assert!(many > one, "{one} and {many}");
    let each = many.saturating_sub(one) / CLIENTS;
    assert!(each < EACH, "{each} bytes a client");
}
