//! `--backups` and `--at` with backups of another cluster, or from before a restore.

use std::path::Path;

use crate::support::{Finished, Member, newest, words};

fn run(member: &Member, folder: &Path, line: &str) -> Finished {
    member.tool(words(line)).in_folder(folder).run()
}

/// Writes these values of a key, and saves a backup.
fn back_up(member: &Member, folder: &Path, values: &[&str], flags: &[&str]) {
    for value in values {
        member.tool(["put", "config", value]).run().expect(0);
    }
    let line = words("backup create .").chain(flags.iter().copied());
    member.tool(line).in_folder(folder).run().expect(0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn history_leaves_out_backups_from_before_a_restore() {
    let mut member = Member::start(&newest(), &[]);
    // The revision is lower than in the backup, or has passed it again.
    for later in [&["current"][..], &["new1", "new2", "new3", "current"]] {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        member.restart_empty();
        back_up(&member, folder, &["lost1", "lost2", "lost3"], &[]);
        member.restart_empty();
        back_up(&member, folder, later, &[]);
        let shown = run(&member, folder, "history config --backups .").expect(0);
        let values = shown.stdout_text().lines();
        let values: Vec<_> = values.filter_map(|it| it.strip_prefix("    ")).collect();
        assert_eq!(values, later);
        let warning = "leaving out 1 backup from before a restore";
        assert!(shown.stderr_text().contains(warning), "{shown}");
    }
}

#[test]
fn revision_of_a_piped_backup_is_not_read_in_another_timeline() {
    let mut member = Member::start(&newest(), &[]);
    let [piped, saved] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let (piped, saved) = (piped.path(), saved.path());
    back_up(&member, piped, &["1", "then"], &["--pipe", "cat >/dev/null"]);
    back_up(&member, saved, &[], &[]);
    let line = "get config --print-value-only --at 2999-01-01T12:00:00+01:00 --backups .";
    assert_eq!(run(&member, piped, line).expect(0).stdout_text(), "then\n");
    let check = |member: &Member, code, reason: &str| {
        let refused = run(member, piped, line).expect(code);
        assert!(refused.stderr_text().contains(reason), "{refused}");
        // The file has the state of its time.
        let read = run(member, saved, line).expect(0);
        assert_eq!(read.stdout_text(), "then\n");
        assert!(read.stderr_text().contains(reason), "{read}");
    };
    member.restart_empty();
    check(&member, 4, "from before a restore");
    member.restart_as_other_cluster();
    for _ in 0..3 {
        member.tool(["put", "config", "other"]).run().expect(0);
    }
    check(&member, 2, "the backups belong to cluster");
}
