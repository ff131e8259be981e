//! A file that already has the right owner needs no `chown`, which a systemd unit can forbid.

use super::leftovers::require_strace;
use super::{Folder, SERVERS, save};
use crate::support::{offline_line, tool, words};

/// Runs a command that is killed if it calls `chown`, as with `SystemCallFilter=~@privileged`.
fn run_without_chown(folder: &Folder, line: &str) {
    require_strace();
    let strace = words("strace -f -o /dev/null -e trace=/chown -e inject=/chown:signal=KILL");
    offline_line(line)
        .in_folder(&folder.path(""))
        .started_by(&Vec::from_iter(strace))
        .run()
        .expect(0);
}

#[test]
#[ignore = "needs: strace"]
fn backup_check_does_not_call_chown() {
    let folder = Folder::new();
    let create = tool(SERVERS.newest(), words("backup create ."));
    create.in_folder(&folder.path("")).run().expect(0);
    run_without_chown(&folder, "backup check .");
}

#[test]
#[ignore = "needs: strace"]
fn restore_in_place_does_not_call_chown() {
    let folder = Folder::new();
    save(SERVERS.newest(), &folder.path("backup.db"), "").run().expect(0);
    run_without_chown(&folder, "snapshot restore backup.db --data-dir m1");
    run_without_chown(&folder, "snapshot restore backup.db --data-dir m1 --in-place");
}
