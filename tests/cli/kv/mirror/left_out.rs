//! A mirror says which keys it deletes or keeps, and which cluster has failed.

use rustix::process::Signal;

use super::{cluster, keys, once, start};
use crate::support::prometheus::{http_request, parse_samples};
use crate::support::{Cluster, free_url, newest, put, run, wait_for};

#[test]
fn dry_run_counts_the_keys_that_a_run_deletes() {
    let (source, destination) = (cluster(), cluster());
    put(&source, "k/mirrored", "1");
    put(&destination, "k/own", "1");
    once(&source, &destination, "--prefix k/").expect(0);
    run(&source, "del k/mirrored").expect(0);
    let dry_run = once(&source, &destination, "--prefix k/ --dry-run").expect(0);
    assert_eq!(dry_run.stdout_text(), "0 new, 0 changed, 0 equal, 2 at the destination only\n");
    assert!(dry_run.stderr_text().contains("would delete 1 key; 2 keys exist"), "{dry_run}");
    for (flag, deletes) in [("", 1), ("--prune", 2)] {
        let flags = format!("--prefix k/ --dry-run -o json {flag}");
        assert_eq!(once(&source, &destination, &flags).expect(0).json()["deletes"], deletes);
    }
    let mirrored = once(&source, &destination, "--prefix k/").expect(0);
    assert!(!mirrored.stderr_text().contains("warning"), "{mirrored}");
    assert_eq!(keys(&destination, "k/").len(), 1);
}

#[test]
fn once_fails_if_more_extra_keys_remain_after_a_compaction() {
    let (source, destination) = (cluster(), cluster());
    let mirror = |flags: &str| {
        once(&source, &destination, &format!("--prefix k/ --checkpoint-key mark {flags}"))
    };
    let compact = || {
        let revision = put(&source, "other", "1");
        run(&source, &format!("compaction {revision}")).expect(0);
    };
    for key in ["k/1", "k/2"] {
        put(&source, key, "1");
    }
    mirror("").expect(0);
    // The destination's own keys are no evidence, neither before nor after a compaction.
    put(&destination, "k/own", "1");
    mirror("").expect(0);
    compact();
    mirror("").expect(0);

    run(&source, "del k/1").expect(0);
    put(&source, "k/new", "1");
    compact();
    assert_eq!(mirror("--dry-run -o json").expect(5).json()["deletes"], 0);
    let failed = mirror("-o json").expect(5);
    assert_eq!(failed.json().as_array().unwrap().last().unwrap()["extra"], 2);
    assert!(failed.stderr_text().contains("deletions may have been missed"), "{failed}");
    assert!(keys(&destination, "k/").contains_key("k/new"));
    mirror("--yes").expect(5);
    mirror("--force").expect(0);
    compact();
    mirror("").expect(0);

    // A checkpoint of 1.10.0 has no number to compare with.
    let mark = keys(&destination, "mark")["mark"].value.replace(r#""extra":2,"#, "");
    put(&destination, "mark", &mark);
    run(&source, "del k/2").expect(0);
    compact();
    let warned = mirror("").expect(0);
    assert!(warned.stderr_text().contains("warning: deletions may have been missed"), "{warned}");
}

#[test]
fn running_mirror_remembers_that_it_may_have_missed_a_deletion() {
    let (source, destination) = (cluster(), cluster());
    // Runs a mirror until it follows the source, and returns its gauge and its messages.
    let follow = |flags: &str| {
        let flags = format!("--prefix k/ --metrics-addr :0 {flags}");
        let mut mirror = start(&source, &destination, &flags);
        mirror.wait_for_stderr("metrics are at http://");
        let address = mirror.stderr_line().replace("/metrics", "");
        let metric = |name: &str| {
            parse_samples(&http_request(&address, "GET /metrics").1)
                [&format!("etcdtool_mirror_{name}")]
        };
        let revision = put(&source, "k/beat", "1");
        wait_for("the mirror", || {
            metric("applied_revision") >= revision as f64
                && metric("phase{phase=\"following\"}") == 1.0
        });
        let gauge = metric("deletions_missed");
        (gauge, mirror.signal(Signal::TERM).2.contains("deletions may have been missed"))
    };
    let miss_deletion = |key: &str| {
        put(&source, key, "1");
        once(&source, &destination, "--prefix k/").expect(0);
        run(&source, &format!("del {key}")).expect(0);
        let revision = put(&source, "other", "1");
        run(&source, &format!("compaction {revision}")).expect(0);
    };

    miss_deletion("k/1");
    for _ in 0..2 {
        assert_eq!(follow(""), (1.0, true));
    }
    run(&source, &format!("mirror {} --prefix k/ --dry-run", destination.endpoints[0])).expect(0);
    once(&source, &destination, "--prefix k/").expect(5);
    run(&destination, "del k/1").expect(0);
    assert_eq!(follow(""), (0.0, false));

    for (key, flag) in [("k/2", "--prune"), ("k/3", "--force")] {
        miss_deletion(key);
        assert_eq!(follow("").0, 1.0);
        assert_eq!(follow(flag).0, 0.0);
        assert_eq!(follow(""), (0.0, false));
    }
}

#[test]
fn hint_for_the_second_cluster_does_not_name_the_settings_of_the_first() {
    let source = cluster();
    let dead = free_url();
    let locked = Cluster::start(&newest(), 1, &["--auth"]);
    for (line, expected) in [
        (format!("mirror {dead} --once --give-up-after 1s"), "check the destination's endpoints"),
        (format!("copy a/ b/ --to {dead}"), "check the destination's endpoints"),
        (format!("diff {} {dead}", source.endpoints[0]), "check that cluster's endpoints"),
        (format!("copy a/ b/ --to {}", locked.endpoints[0]), "pass --dest-user"),
    ] {
        let failed = run(&source, &line);
        assert!(failed.stderr_text().contains(expected), "{failed}");
        assert!(!failed.stderr_text().contains("ETCDTOOL_ENDPOINTS"), "{failed}");
    }
}

#[test]
fn prune_keeps_a_lock_of_the_destination_but_no_other_key_with_a_lease() {
    let (source, destination) = (cluster(), cluster());
    put(&source, "k/config", "1");
    for line in [
        "put k/config 1",
        "lease grant 600 --id 7a",
        "put k/jobs/7a held --lease 7a",
        "put k/jobs/7b other --lease 7a",
        "put k/token revoked --lease 7a",
    ] {
        run(&destination, line).expect(0);
    }
    let pruned = once(&source, &destination, "--prefix k/ --prune").expect(0);
    assert!(pruned.stderr_text().contains("--prune keeps 1 key ('k/jobs/7a')"), "{pruned}");
    assert_eq!(Vec::from_iter(keys(&destination, "k/").into_keys()), ["k/config", "k/jobs/7a"]);
}
