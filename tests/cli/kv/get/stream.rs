//! Reads with the RangeStream call, which etcd has since 3.7.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use crate::support::{
    Action, Cluster, NewMember, Proxy, Running, Servers, etcdctl, free_url, offline, run,
    successful_calls, tool, wait_for, write_large,
};

static SERVERS: Servers = Servers::new();
/// Separate servers, because writes of other tests would change the revision in the compared
/// output.
static SAME: Servers = Servers::new();
static CUT: Servers = Servers::new();

/// The number of keys in a test's range. With 1,100 or fewer, the range would not be streamed.
const KEYS: usize = 1_200;

/// Writes [`KEYS`] keys, 100 in each transaction.
fn seed(server: &Cluster, prefix: &str) {
    for hundred in 0..KEYS / 100 {
        let puts = (0..100).map(|number| format!("put {prefix}{hundred}{number:02} v{number}\n"));
        let txn = format!("\n{}\n\n", puts.collect::<String>());
        let program = etcdctl(&server.version, server, ["txn"]).stdin(txn);
        program.run().expect(0);
    }
}

#[test]
fn streamed_and_whole_ranges_are_equal_in_every_format() {
    SAME.each(|server| {
        seed(server, "same/");
        for flags in [
            "-o plain",
            "-o jsonl",
            "-o json",
            "-o yaml",
            "-o table",
            "-w simple",
            "-w fields",
            "-w json",
            "-w protobuf",
            "--raw",
            "-0",
            "--keys-only",
            "--print-value-only",
            "--limit 1150",
            "--limit 1150 -o json",
            "--order ascend",
        ] {
            let line = format!("get same/ --prefix {flags}");
            let chunks = run(server, &line).expect(0);
            // A range with a minimum revision isn't streamed.
            let whole = run(server, &format!("{line} --min-mod-rev 1")).expect(0);
            assert!(chunks.stdout == whole.stdout, "{chunks}\n{whole}");
        }
    });
}

#[test]
fn only_ranges_sorted_by_key_are_streamed() {
    let newest = crate::support::newest();
    let server = Cluster::start(&newest, 1, &[]);
    seed(&server, "order/");
    let streams = newest.at_least(&[3, 7]);
    let mut asked = 0;
    for (line, streamed) in [
        ("get order/ --prefix", true),
        ("get order/ --prefix --rev 13", true),
        ("get order/ --prefix --consistency s", true),
        ("get order/ --prefix --sort-by key --order ascend", true),
        ("get order/ --prefix --limit 50", false),
        ("get order/ --prefix --limit 1101", true),
        ("get order/ --prefix --limit 1100", false),
        ("get order/001", false),
        ("get order/ --prefix --count-only", false),
        ("get order/ --prefix --order descend", false),
        ("get order/ --prefix --sort-by value", false),
        ("get order/ --prefix --max-create-rev 5", false),
    ] {
        run(&server, line).expect(0);
        asked += u64::from(streamed && streams);
        assert_eq!(successful_calls(&server, "RangeStream"), asked, "{line}");
    }
}

#[test]
fn hundred_keys_take_one_request() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    seed(&server, "few/");
    let calls = || successful_calls(&server, "Range") + successful_calls(&server, "RangeStream");
    let before = calls();
    let got = run(&server, "get few/2 --prefix").expect(0);
    assert_eq!(got.stdout_text().lines().count(), 200);
    assert_eq!(calls() - before, 1);
}

#[test]
fn stream_flag_needs_etcd_3_7() {
    SERVERS.each(|server| {
        run(server, "put asked/1 one").expect(0);
        for line in ["get asked/ --prefix --stream", "get asked/1 --stream"] {
            let streamed = run(server, line);
            if server.version.at_least(&[3, 7]) {
                let streamed = streamed.expect(0);
                assert_eq!(streamed.stdout_text(), "asked/1\none\n");
            } else {
                let streamed = streamed.expect(1);
                let expected = "needs etcd 3.7, but the server is older";
                assert!(streamed.stderr_text().contains(expected), "{streamed}");
            }
        }
        for flags in ["--order descend", "--sort-by value", "--min-mod-rev 1"] {
            run(server, &format!("get asked/ --prefix --stream {flags}")).expect(2);
        }
    });
}

#[test]
fn streamed_empty_range_is_empty() {
    SERVERS.each(|server| {
        assert_eq!(run(server, "get gone/ --prefix").expect(0).stdout, b"");
        let found = run(server, "get gone/ --prefix -o json").expect(0).json();
        assert_eq!((&found["count"], &found["more"]), (&0.into(), &false.into()));
        run(server, "get gone/ --prefix --exit-code").expect(4);
        run(server, "get gone/ --prefix --rev 999999").expect(1);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn interrupted_stream_is_resumed_up_to_the_limit() {
    CUT.each(|server| {
        // Long keys, so that the response is cut several times.
        let prefix = format!("cut/{}/", "x".repeat(100));
        seed(server, &prefix);
        // After a few frames of 16 KiB, which have the first keys.
        let proxy = Proxy::filtering(&server.endpoints[0], |_, so_far| match so_far {
            ..50_000 => Action::Forward,
            _ => Action::Disconnect,
        });
        for flags in [
            "-o json",
            "-o json --limit 900",
            "-o json --limit 1150",
            "-o json --limit -1",
            "-o json --rev 13",
            "-w json --limit 900",
            "--order ascend --limit 900",
        ] {
            let line = format!("get cut/ --prefix {flags}");
            let at_proxy = format!("{line} --endpoints {}", proxy.endpoint());
            let broken = offline(at_proxy.split(' ')).run().expect(0);
            let whole = run(server, &line).expect(0);
            assert!(broken.stdout == whole.stdout, "{broken}\n{whole}");
        }
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn silence_in_the_middle_of_a_range_causes_a_timeout() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    seed(&server, "silent/");
    let silent = Arc::new(AtomicBool::new(false));
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, so_far| {
        // More than the first page.
        if so_far > 5_000 {
            silent.store(true, Ordering::SeqCst);
        }
        if silent.load(Ordering::SeqCst) { Action::Hold } else { Action::Forward }
    });
    let begin = Instant::now();
    let endpoint = proxy.endpoint();
    let line = format!(
        "get silent/ --prefix --endpoints {endpoint} --command-timeout 1s --dial-timeout 500ms"
    );
    let broken = offline(line.split(' ')).run().expect(3);
    assert!(begin.elapsed() < Duration::from_secs(30), "{broken}");
    let stderr = broken.stderr_text();
    assert!(stderr.contains(&endpoint), "{broken}");
}

#[test]
fn stream_interrupted_before_its_first_key_is_retried() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    seed(&server, "early/");
    let line = |endpoint: &str, flags: &str| {
        let line = format!("get early/ --prefix -o json --endpoints {endpoint} {flags}");
        offline(line.split_whitespace()).run()
    };
    for (flags, code) in [("", 0), ("--retries 0", 3)] {
        let broke_off = Arc::new(AtomicBool::new(false));
        // The first bytes are HTTP/2 settings.
        let proxy = Proxy::filtering(&server.endpoints[0], move |_, so_far| {
            if so_far > 100 && !broke_off.swap(true, Ordering::SeqCst) {
                Action::Disconnect
            } else {
                Action::Forward
            }
        });
        let broken = line(&proxy.endpoint(), flags).expect(code);
        if code == 0 {
            let whole = line(&server.endpoints[0], "").expect(0);
            assert!(broken.stdout == whole.stdout, "{broken}\n{whole}");
        }
    }
}

#[test]
fn compaction_during_a_read_has_a_hint_with_consistent_false() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    write_large(&server, "large/");
    for (flags, code) in [("", 1), ("--consistent=false", 0)] {
        let (proxy, resume) = Proxy::pausing(&server.endpoints[0]);
        let endpoint = proxy.endpoint();
        let line =
            format!("get large/ --prefix --endpoints {endpoint} --command-timeout 1m {flags}");
        let mut reading = Running::start(tool(&server, line.split_whitespace()));
        assert_eq!(reading.line(), "large/10");
        run(&server, "put other v").expect(0);
        run(&server, "compaction --latest").expect(0);
        resume();
        let (ended, _, stderr) = reading.end();
        assert!(!stderr.contains("too slowly"), "{stderr}");
        assert_eq!(ended, code, "{stderr}");
        assert_eq!(
            stderr.contains("continue at later revisions with --consistent=false"),
            code == 1,
            "{stderr}"
        );
    }
}

/// Learners refuse RangeStream, and so may proxies.
#[test]
fn refused_stream_is_read_in_pages() {
    let version = crate::support::newest();
    let server = Cluster::start(&version, 1, &[]);
    seed(&server, "learner/");
    let peer_url = free_url();
    let add = format!("member add learner --learner --peer-urls {peer_url}");
    let added = run(&server, &add).expect(0);
    let learner = NewMember::start(&version, added.stdout_text(), &peer_url);
    let at_it = format!("--prefix --consistency s --endpoints {}", learner.client_url);
    wait_for("the learner to have the keys", || {
        let counted = run(&server, &format!("get learner/ --count-only -o json {at_it}"));
        counted.code == 0 && counted.json()["count"] == KEYS
    });
    for flags in ["", "-o json", "--limit 1150", "--limit 1150 -o json"] {
        let whole = run(&server, &format!("get learner/ --prefix {flags}")).expect(0);
        let paged = run(&server, &format!("get learner/ {at_it} {flags}")).expect(0);
        if flags.ends_with("json") {
            assert_eq!(paged.json()["kvs"], whole.json()["kvs"]);
            assert_eq!(paged.json()["count"], whole.json()["count"]);
        } else {
            assert_eq!(paged.stdout_text(), whole.stdout_text());
        }
    }
    let export = run(&server, &format!("export {at_it}").replace("--prefix", "--prefix learner/"));
    assert_eq!(export.expect(0).stdout_text().lines().count(), KEYS + 2);
}
