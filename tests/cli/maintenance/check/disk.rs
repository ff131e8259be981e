//! `check disk`

use std::path::Path;

use rustix::process::Signal;

use crate::support::{Program, Running, offline, scratch, skip, tool_as, wait_for, words};

fn check(directory: &Path, flags: &str) -> Program {
    offline(["check", "disk", directory.to_str().unwrap()].into_iter().chain(words(flags)))
}

fn is_empty(directory: &Path) -> bool {
    directory.read_dir().unwrap().next().is_none()
}

#[test]
fn check_disk_passes_or_fails_by_its_figures() {
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let finished = check(folder.path(), "--duration 1ms -o json").run();
    let seen = finished.json();
    crate::conventions::schema::check("check-disk", &seen);
    let passed = seen["sync"]["p99_seconds"].as_f64().unwrap() < 0.01 && seen["in_memory"] == false;
    assert_eq!(seen["ok"], passed, "{finished}");
    assert_eq!(finished.code, if passed { 0 } else { 6 }, "{finished}");
    assert!(seen["writes"].as_u64().unwrap() >= 100, "{finished}");
    assert!(is_empty(folder.path()));
    check(&folder.path().join("missing"), "").run().expect(2);
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs: the permission to write to /dev/shm"]
fn directory_in_memory_does_not_pass() {
    let Ok(folder) = tempfile::tempdir_in("/dev/shm") else {
        skip("needs the permission to write to /dev/shm");
    };
    let finished = check(folder.path(), "--duration 1ms").run().expect(6);
    assert!(finished.stderr_text().contains("is in memory"), "{finished}");
    assert!(finished.stdout_text().ends_with("FAIL: in memory\n"), "{finished}");
}

#[test]
fn check_disk_leaves_nothing_after_a_signal() {
    for signal in [Signal::INT, Signal::TERM, Signal::KILL] {
        let folder = tempfile::tempdir_in(scratch()).unwrap();
        let running = Running::start(check(folder.path(), ""));
        // On a very fast disk, the check can end before the file is seen.
        let status = format!("/proc/{}/status", running.pid());
        wait_for("the file", || {
            let mut entries = folder.path().read_dir().unwrap().flatten();
            entries.any(|entry| entry.path().join("log").exists())
                || std::fs::read_to_string(&status).is_ok_and(|it| it.contains("(zombie)"))
        });
        running.signal(signal);
        wait_for("the removal", || is_empty(folder.path()));
    }
}

#[test]
fn etcdctl_has_no_check_disk() {
    let help = tool_as("etcdctl", words("check --help")).run().expect(0);
    assert!(!help.stdout_text().contains("  disk "), "{help}");
}
