//! `mirror` gives each lease a counterpart at the destination, and repairs expired copies.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::time::Duration;

use fastrand::Rng;
use rustix::process::Signal;
use serde_json::Value;

use super::{cluster, keys, once, start};
use crate::support::{
    Action, Cluster, Link, Proxy, Running, SlowProxy, count_keys, grant_leases, metric_sum, newest,
    newest_since, put, revision, run, signal, started_calls, successful_calls, tool, wait_for,
    words,
};

const PERMANENT: &str = "null";

fn json(cluster: &Cluster, line: &str) -> Value {
    run(cluster, &format!("{line} -o json")).expect(0).json()
}

fn grant(cluster: &Cluster, ttl: u32) -> String {
    json(cluster, &format!("lease grant {ttl}"))["id"].as_str().unwrap().to_owned()
}

fn put_leased(cluster: &Cluster, key: &str, value: &str, lease: &str) {
    run(cluster, &format!("put {key} {value} --lease {lease}")).expect(0);
}

/// The key's lease, or [`PERMANENT`]; `None` if there is no such key.
fn lease_of(cluster: &Cluster, key: &str) -> Option<String> {
    keys(cluster, key).get(key).map(|pair| pair.lease.trim_matches('"').to_owned())
}

fn granted_ttl(cluster: &Cluster, key: &str) -> Value {
    let lease = lease_of(cluster, key).unwrap();
    json(cluster, &format!("lease timetolive {lease}"))["granted_ttl"].clone()
}

fn leases(cluster: &Cluster) -> Vec<String> {
    let listed = json(cluster, "lease list");
    let leases = listed["leases"].as_array().unwrap().iter();
    leases.map(|lease| lease["id"].as_str().unwrap().to_owned()).collect()
}

/// Ends all leases, as their TTL would.
fn expire_all(cluster: &Cluster) {
    for lease in leases(cluster) {
        // The lease can have ended by itself since it was listed.
        run(cluster, &format!("lease revoke {lease}"));
    }
}

/// Each key below `k/` with its value, and whether it has a lease.
fn contents(cluster: &Cluster) -> Vec<(String, String, bool)> {
    let keys = keys(cluster, "k/").into_iter();
    keys.map(|(key, pair)| (key, pair.value, pair.lease != PERMANENT)).collect()
}

fn wait_until_equal(source: &Cluster, destination: &Cluster) {
    wait_for("equal keys on both sides", || contents(source) == contents(destination));
}

fn renewals(cluster: &Cluster) -> u64 {
    started_calls(&cluster.endpoints[0], "LeaseKeepAlive")
}

#[test]
fn once_gives_each_lease_a_counterpart_that_the_next_run_finds() {
    let (source, destination) = (cluster(), cluster());
    let mirror = |flags: &str| once(&source, &destination, &format!("--prefix k/ {flags}"));
    let [short, long] = [50, 3_600].map(|ttl| grant(&source, ttl));
    put_leased(&source, "k/lock", "me", &short);
    put_leased(&source, "k/session", "me", &long);
    put_leased(&source, "k/token", "me", &long);
    put(&source, "k/config", "1");

    let first = mirror("").expect(0);
    let expiry = "3 copies have a lease and will expire unless the mirror runs again in time (next expiry in ";
    assert!(first.stderr_text().contains(expiry), "{first}");
    assert_eq!(contents(&source), contents(&destination));
    assert_eq!(["k/lock", "k/token"].map(|key| granted_ttl(&destination, key)), [60, 3_600]);
    assert_ne!(lease_of(&destination, "k/lock").unwrap(), short);
    assert_eq!(leases(&destination).len(), 2);

    let (before, renewed) = (keys(&destination, "k/"), renewals(&destination));
    assert!(mirror("").expect(0).stdout_text().starts_with("mirrored: 0 written, 0 deleted"));
    assert_eq!(keys(&destination, "k/"), before);
    assert!(renewals(&destination) >= renewed + 2);
    assert_eq!(started_calls(&source.endpoints[0], "LeaseTimeToLive"), 2);

    // Only the leases change, which leaves the short one without a key.
    put_leased(&source, "k/lock", "me", &long);
    put(&source, "k/token", "me");
    assert!(mirror("").expect(0).stdout_text().starts_with("mirrored: 2 written, 0 deleted"));
    assert_eq!(contents(&source), contents(&destination));
    assert_eq!(leases(&destination), [lease_of(&destination, "k/lock").unwrap()]);

    mirror("--lease-ttl 2h").expect(0);
    assert_eq!(granted_ttl(&destination, "k/lock"), 7_200);
    assert_eq!(leases(&destination).len(), 1);
    mirror("--lease-ttl 0").expect(2);
    mirror("--lease-ttl 2h --leases drop").expect(2);
}

#[test]
fn missed_deletion_of_a_copy_that_will_expire_is_only_a_warning() {
    let (source, destination) = (cluster(), cluster());
    let mirror = || once(&source, &destination, "--prefix k/ --lease-ttl 10m");
    let session = grant(&source, 600);
    put_leased(&source, "k/lock", "me", &grant(&source, 600));
    put_leased(&source, "k/session", "me", &session);
    put_leased(&source, "k/token", "me", &session);
    mirror().expect(0);

    // The copy of `k/token` stays for as long as the session does.
    for (key, code) in [("k/lock", 0), ("k/token", 5)] {
        run(&source, &format!("del {key}")).expect(0);
        let last = put(&source, "k/config", key);
        run(&source, &format!("compaction {last} --yes")).expect(0);
        let done = mirror().expect(code);
        assert!(done.stderr_text().contains("deletions may have been missed"), "{done}");
    }
}

#[test]
fn leases_drop_makes_copies_permanent_and_leaves_other_leases_alone() {
    let (source, destination) = (cluster(), cluster());
    let (original, own) = (grant(&source, 600), grant(&destination, 600));
    for key in ["k/copy", "k/expired", "k/own"] {
        put_leased(&source, key, "v", &original);
    }

    for is_running in [false, true] {
        once(&source, &destination, "--prefix k/").expect(0);
        put_leased(&destination, "k/own", "v", &own);
        run(&destination, "del k/expired").expect(0);
        if is_running {
            start(&source, &destination, "--prefix k/ --leases drop").wait_for_stderr("repaired 2");
        } else {
            once(&source, &destination, "--prefix k/ --leases drop").expect(0);
            assert_eq!(leases(&destination), [own.as_str()]);
        }
        let found =
            ["k/copy", "k/expired", "k/own"].map(|key| lease_of(&destination, key).unwrap());
        assert_eq!(found, [PERMANENT, PERMANENT, own.as_str()]);
    }
}

#[test]
fn permanent_copies_of_an_older_mirror_get_leases() {
    let (source, destination) = (cluster(), cluster());
    put_leased(&source, "k/lock", "me", &grant(&source, 600));
    put(&source, "k/config", "1");
    let flags = "--prefix k/ --checkpoint-key mark";
    once(&source, &destination, &format!("{flags} --leases drop")).expect(0);
    let mark = keys(&destination, "mark")["mark"].value.clone();
    let of_version_1 = mark.replace(r#""extra":0,"leases":"dropped","#, "");
    assert_ne!(of_version_1, mark);
    put(&destination, "mark", &of_version_1);

    start(&source, &destination, flags).wait_for_stderr("repaired 1 copy");
    assert_eq!(contents(&source), contents(&destination));
}

#[test]
fn restarted_mirror_repairs_expired_copies_and_spares_the_keys_of_others() {
    let (source, destination) = (cluster(), cluster());
    let original = grant(&source, 600);
    for key in ["k/expired", "k/ended", "k/lease", "k/permanent", "k/value"] {
        put_leased(&source, key, "v", &original);
    }
    once(&source, &destination, "--prefix k/").expect(0);
    expire_all(&destination);
    let own = grant(&destination, 600);
    put_leased(&destination, "k/lease", "v", &own);
    put_leased(&destination, "k/value", "new", &own);
    put(&destination, "k/permanent", "v");
    let others = keys(&destination, "k/");
    run(&source, "del k/ended").expect(0);

    let mut mirror = start(&source, &destination, "--prefix k/");
    mirror.wait_for_stderr("repaired 1 copy");
    mirror.wait_for_stderr("3 leased keys have a different value or lease");
    let mut copies = keys(&destination, "k/");
    assert_ne!(copies.remove("k/expired").unwrap().lease, PERMANENT);
    assert_eq!(copies, others);
}

#[test]
fn restarted_mirror_renews_copies_before_it_has_read_them() {
    let (source, destination) = (cluster(), cluster());
    tool(&source, ["put", "k/large"]).stdin(vec![b'x'; 1 << 20]).run().expect(0);
    // A mirror reads the last three writes when it starts, so keep those small.
    for key in ["k/a", "k/b"] {
        put(&source, key, "1");
    }
    put_leased(&source, "k/session", "me", &grant(&source, 600));
    once(&source, &destination, "--prefix k/").expect(0);
    // Behind this link, the repair needs minutes to get past the large value.
    let narrow = Link::new(&source.endpoints[0], Duration::ZERO, Some(5_000));

    let before = renewals(&destination);
    let line =
        format!("mirror {} --prefix k/ --endpoints {}", destination.endpoints[0], narrow.address());
    let _mirror = Running::start(tool(&source, words(&line)));
    wait_for("a renewal", || renewals(&destination) > before);
}

#[test]
fn expired_counterpart_loses_no_change() {
    let (source, destination) = (cluster(), cluster());
    let original = grant(&source, 600);
    put_leased(&source, "k/lock", "me", &original);
    put(&source, "k/revoked-user", "1");
    let mut mirror = start(&source, &destination, "--prefix k/");
    mirror.wait_for_stderr("copied all keys");

    expire_all(&destination);
    let txn = format!("\nput k/second me --lease {original}\ndel k/revoked-user\n\n\n");
    tool(&source, ["txn"]).stdin(txn).run().expect(0);
    mirror.wait_for_stderr("repaired 1 copy");
    assert_eq!(contents(&source), contents(&destination));
}

#[test]
fn counterpart_gets_the_minimum_if_the_source_does_not_report_the_ttl() {
    let (source, destination) = (cluster(), cluster());
    let silent =
        SlowProxy::delaying(&source.endpoints[0], &["LeaseTimeToLive"], Duration::from_mins(10));
    let line = format!(
        "mirror {} --prefix k/ --endpoints {} --command-timeout 10m",
        destination.endpoints[0],
        silent.endpoint()
    );
    let mut mirror = Running::start(tool(&source, words(&line)));
    mirror.wait_for_stderr("copied all keys");

    put_leased(&source, "k/session", "me", &grant(&source, 3_600));
    put(&source, "k/config", "1");
    wait_until_equal(&source, &destination);
    assert_eq!(granted_ttl(&destination, "k/session"), 60);
}

#[test]
fn mirror_without_leases_sends_no_requests_for_them() {
    let (source, destination) = (cluster(), cluster());
    let calls = |label: &str| {
        let count = |cluster: &Cluster| {
            metric_sum(&cluster.endpoints[0], "grpc_server_started_total", &[label])
        };
        count(&source) + count(&destination)
    };
    put(&source, "k/a", "1");
    once(&source, &destination, "--prefix k/ --checkpoint-key mark").expect(0);

    // A repair would save the checkpoint, too, besides the claim and the two changes.
    let saves = || json(&destination, "get mark")["kvs"][0]["version"].as_u64().unwrap();
    let before = saves();
    put(&source, "k/b", "1");
    let mirror = start(&source, &destination, "--prefix k/ --checkpoint-key mark");
    wait_until_equal(&source, &destination);
    put(&source, "k/c", "1");
    wait_until_equal(&source, &destination);
    mirror.signal(Signal::INT);
    assert_eq!((saves() - before, calls("etcdserverpb.Lease")), (3, 0));
}

#[test]
#[ignore = "slow: waits for leases to end"]
fn running_mirror_renews_copies_without_its_source_and_revokes_unused_counterparts() {
    let (source, destination) = (cluster(), cluster());
    put_leased(&source, "k/ended", "me", &grant(&source, 3_600));
    once(&source, &destination, "--prefix k/ --lease-ttl 6").expect(0);
    run(&source, "del k/ended").expect(0);
    let mirror = start(&source, &destination, "--prefix k/ --lease-ttl 6");
    put_leased(&source, "k/service", "up", &grant(&source, 6));
    wait_for("the copy", || lease_of(&destination, "k/service").is_some());

    signal(source.pids[0], Signal::STOP);
    let (written, renewed) = (revision(&destination, "k/service"), renewals(&destination));
    wait_for("two TTLs", || renewals(&destination) >= renewed + 6);
    assert_eq!(revision(&destination, "k/service"), written);
    wait_for("the revocation", || leases(&destination).len() == 1);

    mirror.signal(Signal::KILL);
    wait_for("the copy to expire", || keys(&destination, "k/").is_empty());
    signal(source.pids[0], Signal::CONT);
}

#[test]
#[ignore = "slow: waits for leases to end"]
fn mirror_within_one_cluster_keeps_no_original_alive() {
    let cluster = cluster();
    let mut mirror = start(&cluster, &cluster, "--prefix k/ --dest-prefix copy/ --lease-ttl 3");
    mirror.wait_for_stderr("copied all keys");
    put_leased(&cluster, "k/lock", "me", &grant(&cluster, 4));
    wait_for("the copy", || lease_of(&cluster, "copy/lock").is_some_and(|id| id != PERMANENT));
    wait_for("both leases to end", || leases(&cluster).is_empty());
}

#[test]
#[ignore = "slow: waits for leases to end"]
fn mirror_repairs_copies_after_an_outage_of_the_destination() {
    let (source, destination) = (cluster(), cluster());
    let is_cut = Arc::new(AtomicBool::new(false));
    let proxy = Proxy::filtering(&destination.endpoints[0], {
        let is_cut = Arc::clone(&is_cut);
        move |_, _| if is_cut.load(SeqCst) { Action::Disconnect } else { Action::Forward }
    });
    let _holder = Running::start(tool(&source, words("put k/service up --ttl 5 --keep-alive")));
    let line = format!("mirror {} --prefix k/ --lease-ttl 5", proxy.endpoint());
    let mut mirror = Running::start(tool(&source, words(&line)));
    wait_for("the copy", || lease_of(&destination, "k/service").is_some());

    is_cut.store(true, SeqCst);
    wait_for("the copy to expire", || keys(&destination, "k/").is_empty());
    is_cut.store(false, SeqCst);
    mirror.wait_for_stderr("a longer --lease-ttl prevents that");
    mirror.wait_for_stderr("repaired 1 copy");
    assert_eq!(contents(&source), contents(&destination));
}

#[test]
#[ignore = "slow: waits for leases to end"]
fn repair_writes_no_copy_with_an_expired_lease() {
    const LEASES: usize = 1500;
    let (source, destination) = (cluster(), cluster());
    grant_leases(&source, LEASES, 600);
    let keys = leases(&source)
        .into_iter()
        .map(|id| format!(r#"{{"key":"k/{id}","value":"1","lease":"{id}"}}"#));
    let import = tool(&source, words("import - --leases keep"));
    import.stdin(Vec::from_iter(keys).join("\n")).run().expect(0);
    // One short lease is due early, and starts the repair of all others.
    let _holder = Running::start(tool(&source, words("put k/service up --ttl 5 --keep-alive")));
    wait_for("the original", || lease_of(&source, "k/service").is_some());
    let line = format!("mirror {} --prefix k/ --lease-ttl 5", destination.endpoints[0]);
    let mirror = Running::start(tool(&source, words(&line)));
    let is_complete = || count_keys(&destination, "k/") > LEASES as u64;
    wait_for("the copies", is_complete);

    mirror.send(Signal::STOP);
    let revoke = tool(&destination, words("lease revoke - --with-keys --yes"));
    revoke.stdin(leases(&destination).join("\n")).run().expect(0);
    let before = started_calls(&destination.endpoints[0], "Txn");
    mirror.send(Signal::CONT);
    wait_for("the repair", is_complete);
    let transactions = started_calls(&destination.endpoints[0], "Txn") - before;
    assert!(transactions < 200, "{transactions}");
}

#[test]
fn single_renewals_end_as_successful_calls() {
    let (source, destination) = (cluster(), cluster());
    let lease = grant(&source, 600);
    put_leased(&source, "k/service", "up", &lease);
    once(&source, &destination, "--prefix k/").expect(0);
    run(&source, &format!("lease keep-alive {lease} --once")).expect(0);
    run(&source, "lease keep-alive 1 --once").expect(4);
    for cluster in [&source, &destination] {
        assert!(renewals(cluster) > 0);
        wait_for("successful calls", || {
            successful_calls(cluster, "LeaseKeepAlive") == renewals(cluster)
        });
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn destination_that_renews_no_lease_ends_the_mirror() {
    let version = newest_since(&[3, 7]);
    let (source, mut destination) = (cluster(), Cluster::start(&version, 1, &["--auth"]));
    let proxy = destination.start_proxy(&version, &[]);
    run(&destination, "user add copier:pw --role root").expect(0);
    put_leased(&source, "k/service", "up", &grant(&source, 3_600));
    let mirror = |flags: &str| {
        let line = format!("mirror {proxy} --prefix k/ --dest-user copier:pw {flags}");
        Running::start(tool(&source, words(&line))).end()
    };

    // The proxy responds after about 6 seconds, so only the first run has a timeout.
    for flags in ["--once", "--command-timeout 30s"] {
        let (code, _, stderr) = mirror(flags);
        assert_eq!(code, 1, "{stderr}");
        assert!(stderr.contains("grpc-proxy") && stderr.contains("--leases drop"), "{stderr}");
    }
    assert_eq!(mirror("--once --leases drop").0, 0);
    assert_eq!(lease_of(&destination, "k/service").unwrap(), PERMANENT);
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn copies_outlast_elections_in_both_clusters() {
    let [source, destination] = [(); 2].map(|()| Cluster::start(&newest(), 3, &[]));
    let line = format!("mirror {} --prefix k/ --lease-ttl 20", destination.endpoint_list());
    let mirror = Running::start(tool(&source, words(&line)));
    let _holder = Running::start(tool(&source, words("put k/service up --ttl 20 --keep-alive")));
    wait_for("the copy", || lease_of(&destination, "k/service").is_some());
    let written = revision(&destination, "k/service");

    for (round, cluster) in [&destination, &source, &destination].into_iter().enumerate() {
        let is_leader = |url: &String| metric_sum(url, "etcd_server_is_leader", &[]) == 1;
        wait_for("a leader", || cluster.endpoints.iter().any(is_leader));
        let leader = cluster.endpoints.iter().position(is_leader).unwrap();
        let other = &cluster.endpoints[(leader + 1) % 3];
        let lease = grant(&source, 600);

        signal(cluster.pids[leader], Signal::STOP);
        // The write can get no response, and is applied or not; both are fine.
        run(&source, &format!("put k/{round} v --lease {lease}"));
        let third = &cluster.endpoints[(leader + 2) % 3];
        wait_for("a new leader", || is_leader(other) || is_leader(third));
        signal(cluster.pids[leader], Signal::CONT);
        wait_for("one leader", || {
            cluster.endpoints.iter().filter(|url| is_leader(url)).count() == 1
        });
    }
    wait_until_equal(&source, &destination);
    assert_eq!(revision(&destination, "k/service"), written);
    assert_eq!(mirror.signal(Signal::INT).0, 130);
}

#[test]
#[ignore = "slow: many cases"]
fn random_writes_kills_and_expiries_end_with_equal_clusters() {
    let seed = std::env::var("MIRROR_SEED").map_or(fastrand::u64(..), |seed| seed.parse().unwrap());
    println!("MIRROR_SEED={seed}");
    let folder = tempfile::tempdir().unwrap();
    let file = format!("--checkpoint-file={}", folder.path().join("mark").display());

    for checkpoint in ["", &file] {
        let (source, destination) = (cluster(), cluster());
        let mut random = Rng::with_seed(seed);
        let flags = format!("--prefix k/ --lease-ttl 3 {checkpoint}");
        let mut mirror = start(&source, &destination, &flags);
        mirror.wait_for_stderr("copied all keys");

        // A counterpart of a long lease is renewed only after a third of its TTL, so each lease is
        // short, and has a holder.
        let hold = || {
            let lease = grant(&source, 6);
            (Running::start(tool(&source, ["lease", "keep-alive", &lease])), lease)
        };
        let mut sessions = [(); 4].map(|()| hold());
        for _ in 0..150 {
            let key = format!("k/{}", random.u32(0..20));
            let value = random.u32(0..2).to_string();
            let session = &mut sessions[random.usize(0..4)];
            match random.u32(0..20) {
                0..=8 => put_leased(&source, &key, &value, &session.1),
                9..=11 => _ = put(&source, &key, &value),
                12..=13 => drop(run(&source, &format!("del {key}")).expect(0)),
                14 => {
                    run(&source, &format!("lease revoke {}", session.1)).expect(0);
                    *session = hold();
                }
                // The lease expires by itself.
                15 => put_leased(&source, &key, &value, &grant(&source, 3)),
                16 => expire_all(&destination),
                kind => {
                    mirror.signal(Signal::KILL);
                    if kind == 17 {
                        expire_all(&destination);
                    }
                    mirror = start(&source, &destination, &flags);
                }
            }
        }

        wait_for("the last short lease to end", || leases(&source).len() == sessions.len());
        wait_until_equal(&source, &destination);
        assert_eq!(mirror.signal(Signal::INT).0, 130);
    }
}
