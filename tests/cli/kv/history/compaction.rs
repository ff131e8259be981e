//! A compaction while the history is being read.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Once};

use super::compact;
use crate::support::{Cluster, Proxy, metric, newest, offline_line, put, run, stdout_of, wait_for};

const WATCHES: &str = "etcd_debugging_mvcc_watcher_total";
const LAGGING_WATCHES: &str = "etcd_debugging_mvcc_slow_watcher_total";

/// A proxy that compacts at `revision` before a request for the key `quiet`. It does so once, as
/// soon as `is_due` returns true for the member's endpoint.
fn compacting(
    server: &Cluster,
    revision: i64,
    is_due: impl Fn(&str) -> bool + Clone + Send + 'static,
) -> Proxy {
    let endpoint = server.endpoints[0].clone();
    let once = Arc::new(Once::new());
    Proxy::before_request_with(&server.endpoints[0], "quiet", move || {
        if !is_due(&endpoint) {
            return;
        }
        once.call_once(|| {
            wait_for("the watch to catch up", || metric(&endpoint, LAGGING_WATCHES) == 0.0);
            offline_line(&format!("compaction {revision} --endpoints {endpoint}")).run().expect(0);
        });
    })
}

/// The member does not cancel a watch that has caught up.
#[test]
fn search_ends_after_a_compaction_overtakes_its_watch() {
    for (command, code) in [("history", 0), ("undelete", 4), ("revert", 4)] {
        let server = Cluster::start(&newest(), 1, &[]);
        put(&server, "other", "1");
        let last = put(&server, "other", "2");
        let proxy = compacting(&server, last, |endpoint| metric(endpoint, WATCHES) > 0.0);
        run(&server, &format!("{command} quiet --endpoints {}", proxy.url())).expect(code);
    }
}

#[test]
fn last_write_is_read_after_a_second_compaction() {
    let server = Cluster::start(&newest(), 1, &[]);
    put(&server, "quiet", "1");
    put(&server, "other", "1");
    compact(&server, put(&server, "other", "2"));
    let last = put(&server, "other", "3");

    // The third request, after the current revision and the watch, reads the compacted revision.
    let requests = Arc::new(AtomicUsize::new(0));
    let proxy = compacting(&server, last, move |_| requests.fetch_add(1, Ordering::SeqCst) == 2);
    let history = stdout_of(&server, &format!("history quiet --endpoints {}", proxy.url()));
    assert_eq!(history, "revision 2: put quiet\n    1\n");
}
