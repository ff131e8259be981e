//! Commands for earlier values, when the member dies while it sends them.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use super::three_members;
use crate::support::{Action, Proxy, offline, put, run, stdout_of, wait_for, words};

#[test]
#[ignore = "slow: faults and timeouts"]
fn earlier_values_come_from_another_member() {
    let cluster = three_members();
    let is_dead = Arc::new(AtomicBool::new(false));
    let dies = Arc::clone(&is_dead);
    let dying = Proxy::filtering(&cluster.endpoints[0], move |chunk, _| {
        if chunk.windows(9).any(|part| part == b"precious/") {
            dies.store(true, Ordering::SeqCst);
        }
        if dies.load(Ordering::SeqCst) { Action::Disconnect } else { Action::Forward }
    });
    // The other member is silent at first, so that the command connects to the dying one.
    let has_died = Arc::clone(&is_dead);
    let other = Proxy::gated(&cluster.endpoints[1], move |_| {
        wait_for("the first member to die", || has_died.load(Ordering::SeqCst));
    });
    let endpoints = [dying.url(), other.url()].join(",");
    let first = put(&cluster, "precious/a", "old");
    let second = put(&cluster, "precious/a", "new");
    put(&cluster, "precious/b", "deleted");
    run(&cluster, "del precious/b").expect(0);
    let history = format!(
        "revision {first}: put precious/a\n    old\nrevision {second}: put precious/a\n    new\n"
    );
    let revert = format!("revert precious/a --rev {first}");
    for (line, printed) in [
        ("history precious/a", history.as_str()),
        (&revert, "restored 1 key "),
        ("undelete precious/b", "restored 1 key "),
        ("edit precious/a", "OK\n"),
        ("wait precious/a --value edited", "precious/a\nedited\n"),
    ] {
        is_dead.store(false, Ordering::SeqCst);
        let flags = ["--endpoints", &endpoints, "--dial-timeout=10s", "--command-timeout=30s"];
        let program = offline(words(line).chain(flags));
        let program = program.env("EDITOR", "sh -c 'echo edited > $1' editor");
        let ran = program.run().expect(0);
        assert!(ran.stdout_text().starts_with(printed), "{ran}");
        assert!(is_dead.load(Ordering::SeqCst), "{line}");
    }
    let left = stdout_of(&cluster, "get precious/ --prefix");
    assert_eq!(left, "precious/a\nedited\nprecious/b\ndeleted\n");
}
