//! A watch continues at another member when its own one ends, and prints each event once and in
//! order.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use rustix::process::Signal;

use super::watch::Watch;
use super::writer::in_order;
use crate::support::{Cluster, Program, Proxy, drop_in, newest, signal, tool, versions, wait_for};

/// The keys that are written between two faults.
const KEYS: usize = 60;
/// Longer than any election takes.
const PATIENCE: Duration = Duration::from_mins(1);

/// A cluster behind proxies that record the member of the watch.
struct WatchedCluster {
    cluster: Cluster,
    proxies: Vec<Proxy>,
    /// The number of the member that received the last request, from 1; 0 for none.
    member: Arc<AtomicUsize>,
    written: usize,
}

impl WatchedCluster {
    fn new(cluster: Cluster) -> Self {
        let member = Arc::new(AtomicUsize::new(0));
        let proxy = |(index, endpoint): (usize, &String)| {
            let member = Arc::clone(&member);
            Proxy::on_first_request(endpoint, move || member.store(index + 1, Ordering::SeqCst))
        };
        let proxies = cluster.endpoints.iter().enumerate().map(proxy).collect();
        Self { cluster, proxies, member, written: 0 }
    }

    fn watch(&self, program: impl Fn(&Cluster, &[&str]) -> Program) -> Watch {
        let urls: Vec<_> = self.proxies.iter().map(Proxy::url).collect();
        let words = ["watch", "n/", "--prefix", "--rev=2"];
        let program = program(&self.cluster, &words);
        Watch::start(
            program.env("ETCDCTL_ENDPOINTS", urls.join(",")).without_env("ETCDTOOL_ENDPOINTS"),
        )
    }

    /// Writes the next keys, each once. `keys` later returns those that were applied.
    fn write(&mut self) {
        let end = Instant::now() + PATIENCE;
        let mut done = 0;
        while done < KEYS {
            assert!(Instant::now() < end, "writes keep failing");
            self.written += 1;
            let key = format!("n/{:05}", self.written);
            let put = tool(&self.cluster, ["put", &key, "v", "--command-timeout=2s"]).run();
            done += usize::from(put.code == 0);
        }
    }

    /// Sends a signal to the member of the watch.
    fn end_member_of_watch(&self, how: Signal) {
        wait_for("the request of the watch", || self.member.load(Ordering::SeqCst) > 0);
        let index = self.member.swap(0, Ordering::SeqCst);
        signal(self.cluster.pids[index - 1], how);
    }

    /// The keys in the order of their revisions.
    fn keys(&self) -> Vec<String> {
        let line = ["get", "n/", "--prefix", "-o", "json", "--command-timeout=30s"];
        in_order(&tool(&self.cluster, line).run().expect(0).json())
    }
}

/// Writes keys and ends the member of the watch with each of the signals.
fn check_watch(
    watched: &mut WatchedCluster,
    program: impl Fn(&Cluster, &[&str]) -> Program,
    ends: &[Signal],
) {
    let watching = watched.watch(program);
    watched.write();
    for &how in ends {
        watched.end_member_of_watch(how);
        watched.write();
    }
    for key in watched.keys() {
        watching.expect(&["PUT", &key, "v"]);
    }
    watching.expect_nothing();
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn watch_continues_without_gaps_when_its_member_dies() {
    let version = newest();
    let mut watched = WatchedCluster::new(Cluster::start(&version, 5, &[]));
    check_watch(&mut watched, |cluster, words| tool(cluster, words), &[Signal::KILL, Signal::TERM]);
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn drop_in_watch_continues_without_gaps_when_its_member_dies() {
    for version in versions() {
        let mut watched = WatchedCluster::new(Cluster::start(&version, 3, &[]));
        check_watch(&mut watched, |cluster, words| drop_in(cluster, words), &[Signal::KILL]);
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn mirror_misses_no_change_when_its_member_dies() {
    let version = newest();
    let destination = Cluster::start(&version, 1, &[]);
    let mut watched = WatchedCluster::new(Cluster::start(&version, 3, &[]));
    let url = destination.endpoints[0].as_str();
    let _mirroring = watched.watch(|cluster, _| tool(cluster, ["make-mirror", url]));
    watched.write();
    watched.end_member_of_watch(Signal::KILL);
    watched.write();
    let line = ["get", "n/", "--prefix", "--print-value-only=false", "--command-timeout=30s"];
    let keys = |cluster: &Cluster| tool(cluster, line).run().expect(0).stdout;
    wait_for("the destination to hold all keys", || keys(&destination) == keys(&watched.cluster));
}
