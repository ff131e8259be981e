//! Readers of a location from which the retention of another job removes files.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use rustix::fs::{CWD, FileType, Mode, mknodat};
use rustix::process::Signal;

use super::Followed;
use crate::support::Running;

impl Followed {
    /// Prunes while a command waits for the content of a file. Returns the exit code, stdout and
    /// stderr.
    fn prune_while_reading(&self, file: &Path, line: &str) -> (i32, String, String) {
        let saved = self.folder.path("saved");
        fs::rename(file, &saved).unwrap();
        mknodat(CWD, file, FileType::Fifo, Mode::RWXU, 0).unwrap();
        let reader = Running::start(self.tool(line));
        let mut pipe = File::options().write(true).open(file).unwrap();
        let content = fs::read(&saved).unwrap();
        fs::rename(&saved, file).unwrap();
        self.run("backup prune b --keep-last 1 --yes").expect(0);
        pipe.write_all(&content).unwrap();
        drop(pipe);
        reader.end()
    }

    /// More files than a reader opens at once, between two snapshots. Returns the first revision.
    fn save_many_files(&self) -> i64 {
        let follower = self.follow("");
        let first = self.write("put k first");
        for _ in 0..10 {
            self.wait_until_saved(self.write("put k middle"));
        }
        follower.signal(Signal::TERM);
        let follower = self.follow("");
        self.wait_until_saved(self.write("put k last"));
        follower.signal(Signal::TERM);
        first
    }
}

#[test]
fn history_names_the_files_that_were_removed_meanwhile() {
    let it = Followed::start();
    let file = it.path_of(it.save_many_files());
    let (code, stdout, stderr) = it.prune_while_reading(&file, "history k --backups b");
    assert!(code == 0 && stdout.contains("last"), "{stderr}");
    assert!(
        stderr.contains("were removed in the meantime")
            && stderr.contains("it was removed in the meantime"),
        "{stderr}"
    );
}

#[test]
fn check_of_changes_begins_again_after_a_removal() {
    let it = Followed::start();
    let file = it.path_of(it.save_many_files());
    let (code, _, stderr) = it.prune_while_reading(&file, "backup check b --all");
    assert!(code == 0 && stderr.contains("checking the changes again"), "{stderr}");
}

#[test]
fn check_leaves_out_a_backup_that_was_removed_meanwhile() {
    let it = Followed::start();
    let (old, new) = (it.back_up(""), it.back_up(""));
    let record = it.folder.path(&format!("b/{new}.json"));
    let (code, stdout, stderr) = it.prune_while_reading(&record, "backup check b --all");
    assert!(
        code == 0 && stderr.contains(&format!("{old} was removed during the check")),
        "{stderr}"
    );
    assert!(stdout.contains(&new) && !stdout.contains(&old), "{stdout}");
}
