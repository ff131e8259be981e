//! A defragmentation that somebody else has started.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use rustix::process::Signal;

use super::is_done;
use crate::support::{
    Action, Cluster, Members, Proxy, Running, SlowDisk, newest, offline_line, require_etcd, run,
    tool, wait_for, words,
};

const WARNING: &str = "another defragmentation is running at ";

/// A proxy that can add a running defragmentation to a member's metrics.
struct BusyMember {
    endpoint: String,
    is_defragmented: Arc<AtomicBool>,
}

impl BusyMember {
    /// `is_busy` gets the number of earlier responses with metrics, and whether the client has
    /// defragmented the member.
    fn start(server: &Cluster, is_busy: fn(usize, bool) -> bool) -> Self {
        const GAUGE: &[u8] = b"etcd_disk_defrag_inflight 1\n#";
        let is_defragmented = Arc::new(AtomicBool::new(false));
        let done = Arc::clone(&is_defragmented);
        let responses = Arc::new(AtomicUsize::new(0));
        let (uncompressed, _) = Proxy::replacing(&server.endpoints[0], b"gzip", b"none");
        let proxy = Proxy::filtering(&uncompressed.url(), move |chunk, before| {
            done.fetch_or(is_done(chunk), Ordering::SeqCst);
            if before == 0
                && let Some(comment) = chunk.windows(6).position(|part| part == b"# HELP")
                && is_busy(responses.fetch_add(1, Ordering::SeqCst), done.load(Ordering::SeqCst))
            {
                chunk[comment..comment + GAUGE.len()].copy_from_slice(GAUGE);
            }
            Action::Forward
        });
        Self { endpoint: proxy.endpoint(), is_defragmented }
    }
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn defrag_waits_for_another_one_before_and_after_a_member() {
    require_etcd(&[3, 5]);
    let server = Cluster::start(&newest(), 1, &[]);
    for line in ["defrag --cluster", "space reclaim --yes"] {
        let alone = run(&server, line).expect(0);
        assert!(!alone.stderr_text().contains(WARNING), "{alone}");
    }

    let before = BusyMember::start(&server, |responses, _| responses > 0);
    let after = BusyMember::start(&server, |_, is_defragmented| is_defragmented);
    for (member, expected) in [(before, false), (after, true)] {
        let line = format!("defrag --endpoints {}", member.endpoint);
        let mut defrag = Running::start(tool(&server, words(&line)));
        defrag.wait_for_stderr(WARNING);
        let (code, stdout, _) = defrag.signal(Signal::INT);
        assert_eq!((code, stdout.as_str()), (130, ""));
        assert_eq!(member.is_defragmented.load(Ordering::SeqCst), expected);
    }
}

#[test]
#[ignore = "full: waits for the timeout"]
fn defragmentation_that_never_ends_is_waited_for_once() {
    let server = Cluster::start(&newest(), 1, &[]);
    let member = BusyMember::start(&server, |_, _| true);
    for command in ["defrag --dry-run", "defrag --cluster --timeout 2s", "space reclaim --yes"] {
        let line = format!("{command} --endpoints {} --command-timeout 3s", member.endpoint);
        let done = run(&server, &line).expect(0);
        assert_eq!(done.stderr_text().matches(WARNING).count(), 1, "{done}");
    }
}

#[test]
#[ignore = "full: a defragmentation that outlasts the requests' timeout"]
fn runs_wait_for_a_busy_member_instead_of_failing() {
    require_etcd(&[3, 5]);
    let members = Members::start(&newest(), 3, &[]);
    let at = |place: usize, line: &str| {
        offline_line(&format!("{line} --endpoints {}", members.client_urls[place]))
    };
    // A defragmentation ends by renaming the new database file.
    let disk = SlowDisk::of_calls(members.pid(0), "/rename", "8s");
    let first = Running::start(at(0, "defrag"));
    wait_for("the defragmentation", || {
        let files = std::fs::read_dir(members.database(0).parent().unwrap()).unwrap();
        files.flatten().any(|file| file.file_name().to_string_lossy().starts_with("db.tmp"))
    });

    let mut later =
        ["defrag --cluster", "space reclaim --yes"].map(|line| Running::start(at(1, line)));
    for run in &mut later {
        run.wait_for_stderr(&format!("{WARNING}{}", members.client_urls[0]));
    }
    assert_eq!(first.end().0, 0);
    drop(disk);
    for run in later {
        let (code, _, stderr) = run.end();
        assert_eq!(code, 0, "{stderr}");
    }
}
