//! A cluster of one member that a test can stop and restart.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Child;

use rustix::process::Signal;

use super::cluster::{FAST_ELECTIONS, FAST_PASSWORDS};
use super::environment::scratch;
use super::etcd_line::EtcdLine;
use super::ports::free_url;
use super::process::{print_log_after_failure, signal, wait_while_running};
use super::program::{Program, offline};
use super::runner::IS_TEST;
use super::storage_version::wait_for_storage_version;
use super::versions::Version;

/// A flag of etcd. The member then has an address with TLS.
pub(crate) const AUTO_TLS: &str = "--auto-tls";

/// The member's process. It ends when dropped, and with the test run at the latest.
pub(crate) struct Member {
    pub(crate) url: String,
    peer_url: String,
    version: Version,
    flags: Vec<String>,
    folder: PathBuf,
    process: Option<Child>,
}

impl Member {
    /// Starts the member with additional flags of etcd, and waits until it answers.
    pub(crate) fn start(version: &Version, flags: &[&str]) -> Self {
        let folder = tempfile::tempdir_in(scratch());
        let url = free_url();
        let mut member = Self {
            url: if flags.contains(&AUTO_TLS) { url.replace("http:", "https:") } else { url },
            peer_url: free_url(),
            version: version.clone(),
            flags: flags.iter().map(ToString::to_string).collect(),
            folder: folder.unwrap().keep(),
            process: None,
        };
        member.restart();
        member.wait_until_ready();
        wait_for_storage_version(&member.peer_url);
        member
    }

    /// Our program, pointed at the member.
    pub(crate) fn tool<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> Program {
        let program = offline(words).env("ETCDTOOL_ENDPOINTS", &self.url);
        program.env("ETCDTOOL_INSECURE_SKIP_TLS_VERIFY", "true")
    }

    /// Waits until the member has a leader and answers reads.
    pub(crate) fn wait_until_ready(&self) {
        let process = self.process.as_ref().unwrap();
        wait_while_running(process, "the member to answer", || {
            self.tool(["get", "k"]).run().code == 0
        });
    }

    /// Sends the process a signal.
    pub(crate) fn signal(&self, number: Signal) {
        let process = self.process.as_ref().unwrap();
        signal(process.id() as i32, number);
    }

    /// Stops the member with this signal, and waits for its end.
    pub(crate) fn end(&mut self, number: Signal) {
        self.signal(number);
        self.process.take().unwrap().wait().unwrap();
    }

    /// Starts the member again with its data.
    pub(crate) fn restart(&mut self) {
        let line = EtcdLine::new(&self.version, &self.folder.join("data"), &self.url)
            .peer_url(&self.peer_url)
            .flags(["--initial-cluster", &format!("default={}", self.peer_url), FAST_PASSWORDS])
            .flags(FAST_ELECTIONS.iter().filter(|_| IS_TEST))
            .flags(self.version.no_fsync())
            .flags(&self.flags);
        let log = File::create(self.log()).unwrap();
        self.process = Some(line.spawn_by(&[], log));
    }

    /// The file with the log of the last start.
    fn log(&self) -> PathBuf {
        self.folder.join("etcd.log")
    }

    /// Kills the member and starts it without its data but with the same cluster ID; waits until it
    /// answers.
    pub(crate) fn restart_empty(&mut self) {
        self.end(Signal::KILL);
        std::fs::remove_dir_all(self.folder.join("data")).unwrap();
        self.restart();
        self.wait_until_ready();
    }

    /// The same, but with another cluster ID.
    pub(crate) fn restart_as_other_cluster(&mut self) {
        self.flags.push("--initial-cluster-token=other".to_owned());
        self.restart_empty();
    }

    /// Stops the member, exchanges its data directory with another one or with none, and starts it.
    pub(crate) fn exchange_data(&mut self, other: &Path) {
        self.end(Signal::KILL);
        let (data, aside) = (self.folder.join("data"), self.folder.join("aside"));
        std::fs::rename(&data, &aside).unwrap();
        if other.exists() {
            move_directory(other, &data);
        }
        move_directory(&aside, other);
        self.restart();
        self.wait_until_ready();
    }

    /// Replaces the data with a snapshot, at a much higher revision and with the same cluster ID.
    pub(crate) fn restore_raised(&mut self, snapshot: &Path) {
        self.end(Signal::KILL);
        let data = self.folder.join("data");
        std::fs::remove_dir_all(&data).unwrap();
        let (snapshot, data) = (snapshot.to_str().unwrap(), data.to_str().unwrap());
        let members = format!("default={}", self.peer_url);
        let line =
            ["snapshot", "restore", snapshot, "--data-dir", data, "--initial-cluster", &members];
        let flags = [
            "--initial-advertise-peer-urls",
            &self.peer_url,
            "--initial-cluster-token=etcd-cluster",
            "--bump-revision=1000000",
        ];
        offline(line.into_iter().chain(flags)).run().expect(0);
        self.restart();
        self.wait_until_ready();
    }
}

/// Unlike `fs::rename`, this also works if `TMPDIR` and `target/` are on different file systems.
fn move_directory(from: &Path, to: &Path) {
    Program::new("mv", ["-T", from.to_str().unwrap(), to.to_str().unwrap()]).run().expect(0);
}

impl Drop for Member {
    fn drop(&mut self) {
        if let Some(process) = &mut self.process {
            let _ = process.kill();
            let _ = process.wait();
        }
        print_log_after_failure(&self.log());
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}
