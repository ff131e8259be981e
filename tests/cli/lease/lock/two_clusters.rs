//! Endpoints of two clusters, each of which would have a holder of its own.

use std::time::Duration;

use crate::faults::endpoints::{BlackHole, Refusing};
use crate::support::{
    Cluster, Proxy, Servers, count_keys, drop_in, run, run_within, tool, versions, words,
};

static ONE: Servers = Servers::new();
static OTHER: Servers = Servers::new();

const DIFFERENT: &str = "the endpoints belong to different clusters";

/// The endpoints of both clusters. The timeout for the second response grows with the first
/// response's latency, so with these delays a busy machine makes no difference.
fn both(clusters: [&Cluster; 2]) -> String {
    let slow = |it: &Cluster| Proxy::slow(&it.endpoints[0], Duration::from_millis(100)).endpoint();
    clusters.map(slow).join(",")
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn locks_and_elections_refuse_endpoints_of_two_clusters() {
    let clusters = [ONE.newest(), OTHER.newest()];
    let endpoints = both(clusters);
    for line in [
        "lock two/l",
        "lock two/l --detach --ttl 1m",
        "lock --renew two/l/5c4e",
        "lock --release two/l/5c4e",
        "put two/k v --fence two/l/5c4e",
        "elect two/e v",
        "elect two/e --leader",
        "elect two/e --listen",
        "elect two/e v --proclaim",
    ] {
        let program = tool(clusters[0], words(line).chain(["--endpoints", &endpoints]))
            .env("ETCD_LOCK_KEY", "two/e/5c4e")
            .env("ETCD_LOCK_REV", "1");
        let refused = program.run().expect(2);
        assert!(refused.stderr_text().contains(DIFFERENT), "{line}: {refused}");
    }
    assert_eq!(clusters.map(|it| count_keys(it, "two/")), [0, 0]);
    let as_etcdctl = drop_in(clusters[0], words("lock etcdctl true"));
    let locked = as_etcdctl.env("ETCDCTL_ENDPOINTS", &endpoints).run();
    assert!(!locked.stderr_text().contains(DIFFERENT), "{locked}");
}

/// The token of one cluster is of no use in the other, and newer servers refuse the status without
/// one.
#[test]
fn two_clusters_with_authentication_are_refused() {
    for version in versions() {
        let clusters = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
        for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
            for cluster in &clusters {
                drop_in(cluster, words(line)).run().expect(0);
            }
        }
        let endpoints = both(clusters.each_ref());
        let line = format!("lock l --user root:secret --endpoints {endpoints} -- true");
        let refused = run(&clusters[0], &line).expect(2);
        assert!(refused.stderr_text().contains(DIFFERENT), "{refused}");
    }
}

#[test]
fn dead_endpoints_do_not_hold_up_a_lock() {
    let server = ONE.newest();
    let (refusing, silent) = (Refusing::new(), BlackHole::new());
    let endpoints = [refusing.url(), silent.url(), server.endpoint_list()].join(",");
    let line =
        format!("lock dead --dial-timeout 1m --command-timeout 1m --endpoints {endpoints} true");
    let (locked, _) = run_within(Duration::from_secs(30), tool(server, words(&line)));
    assert_eq!(locked.expect(0).stderr_text(), "");
}

#[test]
fn commands_for_each_endpoint_warn_of_two_clusters() {
    let (one, other) = (ONE.newest(), OTHER.newest());
    let endpoints = [one.endpoint_list(), other.endpoint_list()].join(",");
    for line in ["endpoint status", "endpoint health", "endpoint hashkv -o json"] {
        let warned = run(one, &format!("{line} --endpoints {endpoints}")).expect(0);
        assert_eq!(warned.stderr_text().matches(DIFFERENT).count(), 1, "{warned}");
    }
}
