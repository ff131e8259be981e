//! After a kill or a failed sync, a command names the files that are left, and their state.

use super::stopped::set_cluster_version;
use super::{Folder, SERVERS, save};
use crate::support::{Program, offline_line, skip, stderr_of, tool, words};

/// A folder with the snapshot `backup.db`.
fn folder_with_snapshot() -> Folder {
    let folder = Folder::new();
    save(SERVERS.newest(), &folder.path("backup.db"), "").run().expect(0);
    folder
}

fn program(folder: &Folder, line: &str) -> Program {
    offline_line(line).in_folder(&folder.path(""))
}

pub(super) fn require_strace() {
    if Program::new("sh", ["-c", "strace -o /dev/null true"]).run().code != 0 {
        skip("needs strace");
    }
}

/// Injects a fault into `fsync`, in the notation of strace.
fn with_failing_sync(program: Program, fault: &str) -> Program {
    require_strace();
    let inject = format!("inject=fsync:{fault}");
    program.started_by(&["strace", "-f", "-o", "/dev/null", "-e", "trace=fsync", "-e", &inject])
}

#[test]
#[ignore = "needs: strace"]
fn killed_restore_is_named_and_kept() {
    let folder = folder_with_snapshot();
    for (flags, repetitions) in [
        ("--data-dir", &["", "--in-place"][..]),
        ("--members a=http://127.0.0.1:1 --into", &[""]),
        ("--data-dir new --wal-dir", &[""]),
    ] {
        let volume = Folder::new();
        let line = format!("snapshot restore backup.db {flags} {}", volume.path("").display());
        with_failing_sync(program(&folder, &line), "signal=KILL:when=1").run().expect(137);
        let left = volume.names();
        for flag in repetitions {
            let refused = stderr_of(program(&folder, &format!("{line} {flag}")), 2);
            assert!(refused.contains("an unfinished restore left behind"), "{refused}");
            assert!(refused.contains(&left[0]) && !refused.contains("member's"), "{refused}");
            assert_eq!(volume.names(), left);
        }
        std::fs::remove_dir_all(volume.path(&left[0])).unwrap();
        program(&folder, &line).run().expect(0);
    }
}

#[test]
#[ignore = "needs: strace"]
fn killed_restore_beside_a_missing_directory_is_named_and_kept() {
    let folder = folder_with_snapshot();
    for flags in ["--data-dir @/a", "--data-dir @/a/b", "--members a=http://127.0.0.1:1 --into @/a"]
    {
        let volume = Folder::new();
        let flags = flags.replace('@', volume.path("").to_str().unwrap());
        let restore = || program(&folder, &format!("snapshot restore backup.db {flags}"));
        with_failing_sync(restore(), "signal=KILL:when=1").run().expect(137);
        let left = volume.names().remove(0);
        let noted = stderr_of(restore(), 0);
        assert!(noted.contains("note: an unfinished restore left behind"), "{noted}");
        assert!(noted.contains(&left) && volume.path(&left).exists(), "{noted}");
    }
}

#[test]
fn unfinished_restore_does_not_hide_a_member_below() {
    let folder = folder_with_snapshot();
    for name in ["deb/default", "deb/.memberAbc123.part"] {
        std::fs::create_dir_all(folder.path(name).join("member/snap")).unwrap();
    }
    let refused = stderr_of(program(&folder, "snapshot restore backup.db --data-dir deb"), 2);
    assert!(refused.contains("left behind deb/.memberAbc123.part, which"), "{refused}");
    assert!(refused.contains("a member's data is in deb/default:"), "{refused}");
}

#[test]
#[ignore = "needs: strace"]
fn failed_last_sync_of_a_replacement_names_the_way_back() {
    let folder = folder_with_snapshot();
    let restore = |name: &str, flag: &str| {
        program(&folder, &format!("snapshot restore backup.db --data-dir {name} {flag}"))
    };
    require_strace();
    let sh = |script: &str| Program::new("sh", ["-c", script]).in_folder(&folder.path("")).run();
    restore("counted", "").run().expect(0);
    let trace = ["strace", "-f", "-o", "syncs", "-e", "trace=fsync"];
    restore("counted", "--in-place").started_by(&trace).run().expect(0);
    // strace counts the calls of each thread separately.
    let syncs = std::fs::read_to_string(folder.path("syncs")).unwrap();
    let threads = Vec::from_iter(
        syncs.lines().filter(|it| it.contains("fsync(")).map(|it| it.split(' ').next()),
    );
    let last = threads.iter().filter(|it| Some(*it) == threads.last()).count();

    restore("data", "").run().expect(0);
    sh("touch data/member/snap/original").expect(0);
    let fault = format!("error=EIO:when={last}");
    let failed = stderr_of(with_failing_sync(restore("data", "--in-place"), &fault), 1);
    assert!(failed.contains("the new data is in"), "{failed}");
    assert!(failed.contains("/data/member.old; to go back"), "{failed}");
    sh(failed.split('`').nth(1).unwrap()).expect(0);
    assert!(folder.path("data/member/snap/original").exists());
}

#[test]
#[ignore = "needs: strace"]
fn failed_final_sync_is_reported_as_a_change() {
    let folder = folder_with_snapshot();
    let program = |line| program(&folder, line);
    program("snapshot restore backup.db --data-dir data").run().expect(0);
    set_cluster_version(&folder.path("data"), "3.5.0");
    program("migrate --data-dir data --target-version 3.5").run().expect(0);

    let (defrag, migrate) =
        ("defrag --data-dir data", "migrate --data-dir data --target-version 3.6");
    for (line, fault, text) in [
        (defrag, "error=EIO:when=1", "was not changed"),
        (defrag, "error=EIO:when=2", "was changed, but"),
        (migrate, "error=EIO:when=1", "was changed, but"),
    ] {
        let failed = stderr_of(with_failing_sync(program(line), fault), 1);
        assert!(failed.contains(text), "{failed}");
    }
    assert!(program(migrate).run().expect(0).stdout_text().contains("3.6 -> 3.6"));
    // Some file systems cannot sync a directory at all.
    with_failing_sync(program(defrag), "error=EINVAL:when=2").run().expect(0);
}

#[test]
#[ignore = "needs: strace"]
fn backup_names_its_snapshot_after_a_failed_sync_of_the_directory() {
    let folder = Folder::new();
    let create = tool(SERVERS.newest(), words("backup create . -q")).in_folder(&folder.path(""));
    let failed = stderr_of(with_failing_sync(create, "error=EIO:when=2"), 1);
    let left = format!("{} may have been stored", folder.names()[0]);
    assert!(failed.contains(&left) && failed.contains("backup list ."), "{failed}");
}
