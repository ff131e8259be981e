//! Each dangerous effect, with a table of the commands that lead to it.

mod backups;
mod damaged_member;
mod deleting;
mod failed_key_lookups;
mod failed_member_lookups;
mod late_write;
mod root_role;
mod shrinking;
mod two_clusters;
mod unknown_user;

use tempfile::TempDir;

use crate::support::{Cluster, Finished, newest, tool, words};

/// A cluster of one member, and a folder in which commands run.
struct Site {
    cluster: Cluster,
    folder: TempDir,
}

impl Site {
    fn start(flags: &[&str]) -> Self {
        Self { cluster: Cluster::start(&newest(), 1, flags), folder: tempfile::tempdir().unwrap() }
    }

    fn run(&self, line: &str) -> Finished {
        tool(&self.cluster, words(line)).in_folder(self.folder.path()).run()
    }

    fn write(&self, file: &str, text: &str) {
        std::fs::write(self.folder.path().join(file), text).unwrap();
    }

    /// Runs the line with `--quiet`. An empty `message` means that stderr must be empty.
    fn expect(&self, line: &str, code: i32, message: &str) {
        let ended = self.run(&format!("{line} --quiet")).expect(code);
        let stderr = ended.stderr_text();
        assert!(stderr.contains(message) && stderr.is_empty() == message.is_empty(), "{ended}");
    }
}
