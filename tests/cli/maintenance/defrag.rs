//! `defrag`: one member after the other, the leader last.

mod other_runs;

use std::cell::OnceCell;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use rustix::process::Signal;
use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Action, Cluster, Members, Proxy, Running, Servers, free_url, newest, run, signal, tool,
    versions, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// Runs one test at a time on the shared servers, since a defragmentation frees the space of all
/// tests.
fn each_alone(test: impl Fn(&Cluster)) {
    static ONE: Mutex<()> = Mutex::new(());
    let _one = ONE.lock().unwrap_or_else(PoisonError::into_inner);
    SERVERS.each(test);
}

/// Makes the members keep free space in their databases.
fn fragment(server: &Cluster) {
    // After a commit, the pages that it has freed count as used: much more than half has to be
    // free.
    for _ in 0..10 {
        let put = tool(server, ["put", "large"]).stdin(vec![b'x'; 1_000_000]);
        put.run().expect(0);
    }
    run(server, "compaction --latest --physical").expect(0);
    wait_for("free space", || {
        // Members update the size after another write.
        run(server, "put nudge x").expect(0);
        let mut members = members(server);
        members.all(|status| size(&status, "db_size") > 2 * size(&status, "db_size_in_use"))
    });
}

fn size(document: &Value, field: &str) -> i64 {
    document[field].as_i64().unwrap()
}

/// The status of each member.
fn members(server: &Cluster) -> impl Iterator<Item = Value> {
    let status = run(server, "endpoint status --cluster -o json").json();
    let endpoints = status["endpoints"].as_array().unwrap().clone();
    endpoints.into_iter().map(|row| row["status"].clone())
}

fn leader(server: &Cluster) -> String {
    let leader = members(server).find(|status| status["is_leader"] == true);
    leader.unwrap()["member_id"].as_str().unwrap().to_owned()
}

#[test]
fn defrag_frees_space_and_shows_sizes() {
    each_alone(|server| {
        fragment(server);
        // The member reports the free space after the next commit.
        wait_for("the free space", || {
            run(server, "put nudge x").expect(0);
            let planned = run(server, "defrag --dry-run --if-free 50% -o json").expect(0);
            planned.json()[0]["state"] == "planned"
        });
        let planned = run(server, "defrag --dry-run -o json").expect(0).json();
        let before = size(&planned[0], "db_size_before");
        let status = members(server).next().unwrap();
        assert_eq!(size(&status, "db_size"), before, "nothing was done yet");
        for free in ["100%", "1GB"] {
            let skipped = run(server, &format!("defrag --cluster --if-free {free}")).expect(0);
            assert_eq!(skipped.stdout_text(), "");
            let reason = skipped.stderr_text();
            assert!(
                reason.starts_with("skipping m1: ")
                    && reason.contains(" are in use; a recent compaction")
            );
        }
        // A commit in between can change the reported space.
        let defragmented = OnceCell::new();
        wait_for("the member to be worth it again", || {
            let done = run(server, "defrag --cluster --if-free 50% -o json").expect(0);
            done.json()[0].is_object() && defragmented.set(done).is_ok()
        });
        let done = defragmented.into_inner().unwrap();
        let mut lines = done.stderr_text().lines();
        assert!(
            lines.all(|line| line.starts_with(r#"{"warning":"etcd 3."#)),
            "with a structured output, only the known faults of this version: {done}"
        );
        let done = done.json();
        check("defrag", &done[0]);
        assert_eq!((&done[0]["state"], &done[0]["name"]), (&"done".into(), &"m1".into()));
        assert_eq!(size(&done[0], "db_size_before"), before);
        assert!(2 * size(&done[0], "db_size_after") < before, "{done}");
        // The member may write internal data right after it.
        wait_for("the reported size", || {
            let done = run(server, "defrag -o json").expect(0).json();
            let after = members(server).next().unwrap();
            after["db_size"] == done[0]["db_size_after"]
        });
        let plain = run(server, "defrag").expect(0);
        let line = plain.stdout_text();
        assert!(line.starts_with(&format!("{}, m1, ", server.endpoints[0])), "{plain}");
        assert!(line.contains(" MB -> ") && line.contains(", took "), "{plain}");
        assert!(plain.stderr_text().contains("m1 (1 of 1): defragmenting "), "{plain}");
        for (format, text) in
            [("jsonl", "db_size_after"), ("yaml", "db_size_after"), ("table", " SIZE ")]
        {
            let shown = run(server, &format!("defrag -o {format}")).expect(0);
            assert!(shown.stdout_text().contains(text), "{shown}");
        }
    });
}

#[test]
fn defrag_that_frees_little_names_the_next_step_on_a_terminal() {
    each_alone(|server| {
        let names_reclaim = |flags: &str| {
            let done = run(server, &format!("defrag {flags}")).expect(0);
            assert!(!done.stdout_text().contains("reclaim"), "{done}");
            let stderr = done.stderr_text();
            stderr.contains("space reclaim --dry-run`") && stderr.contains("drops the history")
        };
        fragment(server);
        assert!(!names_reclaim("--force-tty"));
        assert!(names_reclaim("--force-tty"));
        assert!(!names_reclaim("--force-tty --if-free 100%"));
        assert!(!names_reclaim(""));
    });
}

#[test]
fn defrag_of_an_unreachable_member_exits_with_3_or_6() {
    let server = &Cluster::start(&newest(), 1, &[]);
    for wrong in ["--if-free 200%", "--timeout x", "extra"] {
        run(server, &format!("defrag {wrong}")).expect(2);
    }
    run(server, "defrag --endpoints 127.0.0.1:1").expect(3);
    run(server, "defrag --cluster --endpoints 127.0.0.1:1").expect(3);
    let both = format!("{},127.0.0.1:1", server.endpoints[0]);
    let none = run(server, &format!("defrag --endpoints {both}")).expect(6);
    assert_eq!(none.stdout_text(), "");
    let one = run(server, &format!("defrag --keep-going --endpoints {both}")).expect(6);
    assert_eq!(one.stdout_text().lines().count(), 1, "{one}");
    assert!(one.stderr_text().contains("failed on 127.0.0.1:1"), "{one}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn defrag_cluster_takes_the_leader_last_and_stops_at_a_timeout() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    fragment(&cluster);
    // One endpoint is enough to find all members.
    let flags = format!("--cluster --endpoints {}", cluster.endpoints[2]);
    for flags in [format!("{flags} --dry-run"), flags] {
        let rows = run(&cluster, &format!("defrag -o json {flags}")).expect(0).json();
        let rows = rows.as_array().unwrap();
        let leads: Vec<_> = rows.iter().map(|row| row["is_leader"].as_bool().unwrap()).collect();
        assert_eq!(leads, [false, false, true]);
        assert_eq!(rows[2]["member_id"], leader(&cluster).as_str());
        let mut names: Vec<_> = rows.iter().map(|row| row["name"].as_str().unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, ["m1", "m2", "m3"]);
    }
    let slow = run(&cluster, "defrag --cluster --timeout 1ns").expect(5);
    assert_eq!(slow.stdout_text().lines().count(), 1, "{slow}");
    assert!(slow.stderr_text().contains("longer than 1ns"), "{slow}");
    assert!(slow.stderr_text().contains("hint: not attempted: m"), "{slow}");
    let all = run(&cluster, "defrag --cluster --timeout 1ns --keep-going").expect(5);
    assert_eq!(all.stdout_text().lines().count(), 3, "{all}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn defrag_cluster_starts_only_if_all_members_are_up() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    fragment(&cluster);
    signal(cluster.pids[1], Signal::KILL);
    wait_for("a leader without it", || run(&cluster, "put a b --command-timeout 1s").code == 0);
    let none = run(&cluster, "defrag --cluster").expect(6);
    assert_eq!(none.stdout_text(), "");
    assert!(none.stderr_text().contains("none was defragmented"), "{none}");
    assert!(none.stderr_text().contains("--keep-going"), "{none}");
    let two = run(&cluster, "defrag --cluster --keep-going -o jsonl").expect(6);
    assert_eq!(two.stdout_text().matches("\"state\":\"done\"").count(), 2, "{two}");
}

/// Whether these bytes have the response to Defragment: an empty message.
fn is_done(chunk: &[u8]) -> bool {
    let empty = |frame: &[u8]| frame[..4] == [0, 0, 5, 0] && frame[9..] == [0; 5];
    chunk.windows(14).any(empty)
}

#[test]
fn defrag_waits_for_the_member_after_a_lost_response() {
    each_alone(|server| {
        fragment(server);
        let proxy = Proxy::filtering(&server.endpoints[0], |chunk, _| {
            if is_done(chunk) { Action::Disconnect } else { Action::Forward }
        });
        let line = format!("defrag --endpoints {}", proxy.endpoint());
        let followed = run(server, &line).expect(0);
        assert!(
            followed.stderr_text().contains("m1: no response, waiting until it serves reads again"),
            "{followed}"
        );
        let done = followed.stdout_text();
        assert!(done.contains(" MB -> "), "{followed}");
    });
}

#[test]
fn interrupted_defrag_reports_that_the_member_continues() {
    let server = &Cluster::start(&newest(), 2, &[]);
    let proxies = [0, 1].map(|member| {
        Proxy::filtering(&server.endpoints[member], |chunk, _| {
            if is_done(chunk) { Action::Hold } else { Action::Forward }
        })
    });
    let endpoints = proxies.each_ref().map(Proxy::endpoint).join(",");
    for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143)] {
        let line = format!("defrag --endpoints {endpoints}");
        let mut defrag = Running::start(tool(server, words(&line)));
        defrag.wait_for_stderr("defragmenting");
        let (ended, _, stderr) = defrag.signal(number);
        assert_eq!(ended, code);
        assert!(
            stderr.contains(" keeps defragmenting in the background: this cannot be stopped"),
            "{stderr}"
        );
        let others = "interrupted: 1 member was not defragmented; run the same command again";
        assert!(stderr.contains(others), "{stderr}");
    }
}

#[test]
fn size_without_a_unit_causes_a_warning() {
    for (free, is_suspect) in
        [("20", true), ("0.5", true), ("20%", false), ("0", false), ("1000000", false)]
    {
        for flag in ["--if-free", "--if-size"] {
            let line = format!("defrag --dry-run {flag} {free}");
            let planned = run(SERVERS.newest(), &line).expect(0);
            let has_warning = planned.stderr_text().contains("add a unit");
            assert_eq!(has_warning, is_suspect, "{planned}");
        }
    }
}

#[test]
fn if_size_skips_a_smaller_database() {
    for version in versions() {
        let server = &Cluster::start(&version, 1, &["--etcd-arg=--quota-backend-bytes=40000000"]);
        fragment(server);
        for (flags, is_selected) in [
            ("--if-size 100MB", false),
            ("--if-size 80%", false),
            ("--if-size 1GB --if-free 1MB", false),
            ("--if-size 1MB --if-free 1GB", false),
            ("--if-size 10% --dry-run", true),
            ("--if-size 1MB --if-free 0", true),
            ("--if-size 5MB", false),
        ] {
            let done = run(server, &format!("defrag {flags} -o json")).expect(0);
            assert_eq!(done.json()[0].is_object(), is_selected, "{done}");
        }
    }
}

#[test]
fn share_of_an_unlimited_quota_is_an_error() {
    let server = &Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=-1"]);
    for flags in ["", "--dry-run"] {
        let failed = run(server, &format!("defrag --if-size 80% {flags}")).expect(1);
        assert!(failed.stdout.is_empty() && failed.stderr_text().contains("quota"), "{failed}");
    }
    run(server, "defrag --if-size 1kB").expect(0);
}

#[test]
fn member_that_the_quorum_needs_is_defragmented_without_a_warning() {
    let members = Members::start(&newest(), 2, &[]);
    let defrag = members.tool(["defrag"]).env("ETCDTOOL_ENDPOINTS", &members.client_urls[0]);
    let defragmented = defrag.run().expect(0);
    assert!(!defragmented.stderr_text().contains("quorum"), "{defragmented}");
}

#[test]
#[ignore = "full: waits 15 seconds for a member that may restart"]
fn member_that_dies_after_the_request_has_an_unknown_outcome() {
    static IS_GONE: AtomicBool = AtomicBool::new(false);
    let server = Cluster::start(&newest(), 1, &[]);
    let proxy = Proxy::filtering(&server.endpoints[0], |chunk, _| {
        IS_GONE.fetch_or(is_done(chunk), Ordering::Relaxed);
        if IS_GONE.load(Ordering::Relaxed) { Action::Disconnect } else { Action::Forward }
    });
    let failed = run(&server, &format!("defrag --endpoints {}", proxy.endpoint())).expect(8);
    assert!(failed.stderr_text().contains("may have been defragmented"), "{failed}");
}

#[test]
fn wrong_password_is_not_called_a_member_that_does_not_respond() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let defrag = |line: &str| tool(&server, words(line)).env("ETCDTOOL_USER", "root:wrong").run();
    let denied = defrag("defrag").expect(7);
    assert!(denied.stderr_text().contains("a member denied access: none was"), "{denied}");

    let with_dead = format!("defrag --endpoints {},{}", server.endpoints[0], free_url());
    let both = defrag(&with_dead).expect(7);
    assert!(both.stderr_text().contains("error: no response from "), "{both}");
}
