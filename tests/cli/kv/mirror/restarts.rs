//! `mirror` after restarts, crashes, compactions and restores.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use fastrand::Rng;
use rustix::process::Signal;

use super::{cluster, keys, once, start, versions_of_keys, wait_until_equal, write_random};
use crate::support::{
    Action, Cluster, Member, Proxy, Running, newest, run, signal, tool, versions, wait_for, words,
};

/// Kills the mirror and the members of both clusters. The transactions are larger than the
/// destination accepts.
#[test]
#[ignore = "slow: faults and timeouts"]
fn mirror_loses_and_repeats_nothing_after_crashes() {
    let mut source = Member::start(&newest(), &[]);
    let mut destination = Member::start(&newest(), &["--max-txn-ops=8"]);
    let seed = fastrand::u64(..);
    println!("seed {seed}");
    let mut random = Rng::with_seed(seed);
    let start = |source: &Member, destination: &Member| {
        Running::start(source.tool(["mirror", "--prefix", "k/", &destination.url]))
    };
    // The mirror starts before the first write, so that it follows every change and the keys'
    // versions are equal.
    let mut mirror = start(&source, &destination);
    wait_for("the checkpoint", || {
        let words = ["get", "__etcdtool/mirror/", "--prefix", "--print-value-only"];
        let mark = destination.tool(words).run().expect(0);
        mark.stdout_text().contains("\"number\":2")
    });
    for round in 0..5_u64 {
        for _ in 0..20 {
            write_random(&source, &mut random, 20);
        }
        let victim = match round {
            1 => Some(&mut source),
            3 => Some(&mut destination),
            _ => None,
        };
        if let Some(victim) = victim {
            victim.end(Signal::KILL);
            victim.restart();
            wait_for("it to answer", || victim.tool(["get", "k"]).run().code == 0);
        }
        mirror.signal(Signal::KILL);
        mirror = start(&source, &destination);
    }
    // Only the last mirror can copy this key, so the copy shows that it has claimed the checkpoint.
    source.tool(["put", "k/claimed", "1"]).run().expect(0);
    wait_for("equal keys on both sides", || {
        versions_of_keys(&source) == versions_of_keys(&destination)
    });

    // A second mirror takes over, and the first one ends.
    let other = start(&source, &destination);
    let ended = std::thread::spawn(move || mirror.end());
    while !ended.is_finished() {
        write_random(&source, &mut random, 3);
    }
    let (code, _, stderr) = ended.join().unwrap();
    assert_eq!(code, 5, "{stderr}");
    assert!(stderr.contains("another mirror has taken over"), "{stderr}");
    wait_for("equal keys on both sides", || {
        versions_of_keys(&source) == versions_of_keys(&destination)
    });
    let (code, ..) = other.signal(Signal::INT);
    assert_eq!(code, 130);
}

#[test]
fn mirror_compares_all_keys_after_a_compaction() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put k/a 1").expect(0);
    run(&source, "put k/gone 1").expect(0);
    let mirror = start(&source, &destination, "--prefix k/");
    wait_until_equal(&source, &destination);
    mirror.signal(Signal::INT);
    run(&source, "put k/a 2").expect(0);
    run(&source, "del k/gone").expect(0);
    run(&source, "put k/b 1").expect(0);
    run(&source, "compact --latest").expect(0);
    let mirror = start(&source, &destination, "--prefix k/");
    // A key that was deleted in the meantime stays: it could be the destination's own.
    wait_for("what the source has", || {
        let mut there = keys(&destination, "k/");
        there.remove("k/gone").is_some() && there == keys(&source, "k/")
    });
    run(&source, "put k/c 1").expect(0);
    wait_for("the change", || keys(&destination, "k/").contains_key("k/c"));
    let (_, _, stderr) = mirror.signal(Signal::INT);
    assert!(stderr.contains("compacted before they were mirrored"), "{stderr}");
    assert!(stderr.contains("1 key exists only at the destination"), "{stderr}");
    let _mirror = start(&source, &destination, "--prefix k/ --prune");
    wait_until_equal(&source, &destination);
}

/// Versions before 3.6 silently omit deletions at the compacted revision.
#[test]
fn mirror_notices_deletions_at_the_compacted_revision() {
    for version in versions() {
        println!("on etcd {version}");
        let (source, destination) = (Cluster::start(&version, 1, &[]), cluster());
        run(&source, "put k/gone 1").expect(0);
        run(&source, "put k/stays 1").expect(0);
        let mut mirror = start(&source, &destination, "--prefix k/");
        mirror.wait_for_stderr("copied all keys as of revision 3");
        mirror.signal(Signal::INT);
        run(&source, "del k/gone").expect(0);
        run(&source, "compact --latest").expect(0);
        run(&source, "put k/new 1").expect(0);
        let mirror = start(&source, &destination, "--prefix k/");
        wait_for("the key", || keys(&destination, "k/").contains_key("k/new"));
        let (_, _, stderr) = mirror.signal(Signal::INT);
        let is_gone = !keys(&destination, "k/").contains_key("k/gone");
        let is_told = stderr.contains("compacted before they were mirrored");
        let is_sent = version.at_least(&[3, 6]);
        assert_eq!((is_gone, is_told), (is_sent, !is_sent), "{stderr}");
    }
}

#[test]
fn mirror_prune_compares_all_keys_at_each_start() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put k/a 1").expect(0);
    once(&source, &destination, "--prefix k/").expect(0);
    run(&destination, "put k/extra 1").expect(0);
    let mirror = start(&source, &destination, "--prefix k/");
    run(&source, "put k/b 1").expect(0);
    wait_for("the key", || keys(&destination, "k/").contains_key("k/b"));
    let (_, _, stderr) = mirror.signal(Signal::INT);
    assert!(!stderr.contains("copied all keys"), "{stderr}");
    assert_eq!(keys(&destination, "k/").len(), 3);
    let _mirror = start(&source, &destination, "--prefix k/ --prune --yes");
    wait_until_equal(&source, &destination);
    run(&source, "put k/c 1").expect(0);
    wait_until_equal(&source, &destination);
}

/// The source starts without data but with the same cluster ID.
#[test]
fn mirror_refuses_a_restored_source_until_it_is_forced() {
    let (mut source, destination) = (Member::start(&newest(), &[]), cluster());
    let words = ["mirror", "--prefix", "k/", "--once", &destination.endpoints[0]];
    let mirror = |source: &Member, names: &[&str]| {
        for key in names {
            source.tool(["put", key, "1"]).run().expect(0);
        }
        source.tool(words).run().expect(0)
    };
    mirror(&source, &["k/a", "k/b", "k/c", "k/d"]);
    source.restart_empty();
    // The keys that the source has lost are not deleted at the destination.
    let prune = words.into_iter().chain(["--prune", "--yes"]);
    for _ in 0..2 {
        let finished = source.tool(prune.clone()).run().expect(5);
        assert!(finished.stderr_text().contains("--prune would delete"), "{finished}");
        // Raise the source's revision above the checkpoint's revision before the next run.
        for key in 0..8 {
            source.tool(["put", "other", &key.to_string()]).run().expect(0);
        }
    }
    source.tool(["put", "k/a", "0"]).run().expect(0);
    source.tool(words).run().expect(5);
    assert_eq!(keys(&destination, "k/")["k/a"].value, "1");

    let finished = source.tool(words.into_iter().chain(["--force"])).run().expect(0);
    mirror(&source, &["k/e"]);
    assert!(finished.stderr_text().contains("the source is missing changes"), "{finished}");
    let names = run(&destination, "get k/ --prefix --count-only").expect(0);
    assert_eq!(names.stdout_text(), "5\n");
}

/// Otherwise the mirror would miss all changes up to the old revision.
#[test]
fn running_mirror_notices_a_restore_of_the_source() {
    let (mut source, destination) = (Member::start(&newest(), &[]), cluster());
    for key in ["k/a", "k/b", "k/c", "k/d"] {
        source.tool(["put", key, "1"]).run().expect(0);
    }
    let url = destination.endpoints[0].as_str();
    let [mut mirror, mut unforced] = ["--force", "--dest-prefix=l/"]
        .map(|flag| Running::start(source.tool(["mirror", "--prefix=k/", flag, url])));
    for mirror in [&mut mirror, &mut unforced] {
        mirror.wait_for_stderr("copied all keys as of revision 5");
    }
    source.restart_empty();
    source.tool(["put", "k/e", "1"]).run().expect(0);
    assert_eq!(unforced.end().0, 5);
    assert!(!keys(&destination, "l/").contains_key("l/e"));

    mirror.wait_for_stderr("the source is missing changes");
    mirror.wait_for_stderr("copied all keys");
    source.tool(["put", "k/f", "1"]).run().expect(0);
    wait_for("both keys", || {
        let copied = keys(&destination, "k/");
        copied.contains_key("k/e") && copied.contains_key("k/f")
    });
}

/// The source's revision is higher than before, but its raft term is lower.
#[test]
fn mirror_notices_a_restored_source_with_a_higher_revision() {
    let (mut source, destination) = (Member::start(&newest(), &[]), cluster());
    source.end(Signal::KILL);
    source.restart();
    let put = |source: &Member, key: &str| {
        let put = || source.tool(["put", key, "1"]).run().code == 0;
        wait_for("the source to take a key", put);
    };
    let once = |source: &Member| {
        let url = destination.endpoints[0].as_str();
        let words = ["mirror", "--prefix=k/", "--once", "--force", url];
        source.tool(words).run().expect(0)
    };
    put(&source, "k/a");
    once(&source);
    source.restart_empty();
    for key in ["k/b", "k/c", "k/d"] {
        put(&source, key);
    }
    let finished = once(&source);
    assert!(finished.stderr_text().contains("the source is missing changes"), "{finished}");
    let finished = once(&source);
    let url = &destination.endpoints[0];
    let expected = format!(
        "mirroring to {url}\ncopied all keys as of revision 4\n1 key exists only at the destination; --prune deletes it\n"
    );
    assert_eq!(finished.stderr_text(), expected);
}

/// A service manager may start the mirror before the clusters.
#[test]
fn mirror_waits_for_a_source_that_is_down() {
    let (mut source, destination) = (Member::start(&newest(), &[]), cluster());
    source.tool(["put", "k/a", "1"]).run().expect(0);
    source.end(Signal::KILL);
    let url = destination.endpoints[0].as_str();
    let words = ["mirror", "--prefix=k/", url];
    let late = ["mirror", "--prefix=k/", "--give-up-after=300ms", url];
    source.tool(late).run().expect(3);
    let mut mirror = Running::start(source.tool(words));
    mirror.wait_for_stderr("waiting until both clusters respond");
    source.restart();
    mirror.wait_for_stderr("copied all keys as of revision 2");
    run(&destination, "get k/a --exit-code").expect(0);
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn mirror_gives_up_on_a_frozen_destination() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put k/a 1").expect(0);
    let limit = "--give-up-after=4s --command-timeout=4s";
    let line = format!("mirror --prefix=k/ {} {limit}", destination.endpoints[0]);
    let mut mirror = Running::start(tool(&source, words(&line)));
    mirror.wait_for_stderr("copied all keys");
    signal(destination.pids[0], Signal::STOP);
    run(&source, "put k/b 1").expect(0);
    let written = Instant::now();
    let (code, _, stderr) = mirror.end();
    signal(destination.pids[0], Signal::CONT);
    assert_eq!(code, 3, "{stderr}");
    assert!(written.elapsed() < Duration::from_secs(7), "{stderr}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn mirror_count_is_a_minimum_after_a_lost_response() {
    let folder = tempfile::tempdir().unwrap();
    let file = format!("--checkpoint-file={}", folder.path().join("mark").display());
    let source = cluster();
    for number in 0..20 {
        run(&source, &format!("put k/{number} v")).expect(0);
    }
    for flag in ["--once", &file] {
        let destination = Arc::new(cluster());
        let (there, is_lost) = (Arc::clone(&destination), Arc::new(AtomicBool::new(false)));
        let proxy = Proxy::filtering(&destination.endpoints[0], move |_, _| {
            let is_done = || run(&there, "count k/ --prefix").stdout_text() == "20\n";
            if !is_lost.load(Ordering::SeqCst) && is_done() {
                is_lost.store(true, Ordering::SeqCst);
                Action::Disconnect
            } else {
                Action::Forward
            }
        });
        let at = proxy.endpoint();
        let line = ["mirror", "--once", "--prefix=k/", "-o", "json", flag, &at];
        let mirror = tool(&source, line).run().expect(0);
        let warning = r#"{"warning":"at least 0 keys: more may have been written"#;
        assert!(mirror.stderr_text().contains(warning), "{mirror}");
        assert_eq!(keys(&source, "k/"), keys(&destination, "k/"));
    }
}
