//! A follower whose connection ends: by a fault, or by a signal.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use etcdtool_client::base::time;
use rustix::process::Signal;

use super::Followed;
use crate::support::{Action, Proxy, Running, metric, wait_for};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn follower_continues_after_a_new_connection_that_takes_longer_than_its_interval() {
    let it = Followed::start();
    let (cuts, is_slow) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicBool::new(false)));
    let (must_cut, must_wait) = (Arc::clone(&cuts), Arc::clone(&is_slow));
    let proxy = Proxy::filtering(&it.member.url, move |_, before| {
        if must_cut.swap(false, SeqCst) {
            must_wait.store(true, SeqCst);
            return Action::Disconnect;
        }
        if before == 0 && must_wait.load(SeqCst) {
            // This time is the subject of the test: a probe and the end of an interval fall into
            // it.
            std::thread::sleep(Duration::from_millis(1200));
        }
        Action::Forward
    });
    let follow = it.tool("backup follow b --interval 700ms");
    let _follower = Running::start(follow.env("ETCDTOOL_ENDPOINTS", proxy.url()));
    wait_for("a snapshot", || it.newest_snapshot().is_some());
    cuts.store(true, SeqCst);
    wait_for("the cut", || is_slow.load(SeqCst));
    it.wait_until_saved(it.write("put k 1"));
}

#[test]
fn states_up_to_a_signal_can_be_read() {
    let it = Followed::start();
    let mut follower = Running::start(it.tool("backup follow b --interval 1m --metrics-addr :0"));
    follower.wait_for_stderr("serving metrics at ");
    let metrics = follower.stderr_line();
    let metrics = metrics.strip_suffix("/metrics").unwrap();
    wait_for("a snapshot", || it.newest_snapshot().is_some());
    let revision = it.write("put k 1");
    // The write is dated when the follower receives it, so choose the second only after that.
    wait_for("the follower to receive the write", || {
        metric(metrics, "etcdtool_follow_received_revision") == revision as f64
    });
    let second = time::now() + 1;
    wait_for("the next second", || time::now() >= second);
    let (code, _, stderr) = follower.signal(Signal::TERM);
    assert_eq!(code, 143, "{stderr}");
    assert_eq!(it.value(&format!("k --at @{second} --backups b")), "1");
}
