//! The write-ahead log as a source: `history --wal`, `undelete --wal` and `snapshot replay`.

mod cut;
mod limits;
mod members;
mod proof;
mod requests;
mod stories;
mod undelete;
mod workloads;

use std::path::PathBuf;

use serde_json::Value;

use crate::support::{Cluster, Finished, Program, Version, offline, tool, words};

/// A cluster of one member, whose data directory is `m1` in the folder in which commands run.
pub(crate) struct Logged {
    pub(crate) server: Cluster,
    folder: tempfile::TempDir,
}

impl Logged {
    pub(crate) fn start(version: &Version) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let server = Cluster::start(version, 1, &["--data-dir", folder.path().to_str().unwrap()]);
        Self { server, folder }
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub(crate) fn tool(&self, line: &str) -> Program {
        tool(&self.server, words(line)).in_folder(self.folder.path())
    }

    pub(crate) fn run(&self, line: &str) -> Finished {
        self.tool(line).run().expect(0)
    }

    /// Makes etcd write its database, which then proves that the last entry is committed.
    pub(crate) fn flush(&self) {
        self.run("snapshot save flushed.db --yes");
    }

    /// Runs `snapshot replay` with the etcd of the cluster, and without its address.
    fn replay(&self, line: &str) -> Finished {
        let etcd = self.server.version.program("etcd");
        let line = words("snapshot replay").chain(words(line));
        let program = offline(line.chain(["--etcd", etcd.parent().unwrap().to_str().unwrap()]));
        program.in_folder(self.folder.path()).run()
    }

    /// The requests of the log for these keys.
    pub(crate) fn changes(&self, keys: &str) -> Vec<Value> {
        let history = self.run(&format!("history {keys} --from m1 --wal -o json")).json();
        crate::conventions::schema::check("history-wal", &history);
        history["changes"].as_array().unwrap().clone()
    }
}

/// Fails the test unless the program has this exit code, and stderr has each of the texts.
#[track_caller]
pub(crate) fn assert_ends(finished: Finished, code: i32, texts: &[&str]) -> Finished {
    for text in texts {
        assert!(finished.stderr_text().contains(text), "{text}: {finished}");
    }
    finished.expect(code)
}
