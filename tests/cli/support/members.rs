//! A cluster whose members a test can stop and restart, also with another version.

use std::cell::RefCell;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Child;

use rustix::process::Signal;

use super::etcd_line::EtcdLine;
use super::metrics::http_get;
use super::ports::free_url;
use super::process::{print_log_after_failure, signal, wait_for, wait_while_running};
use super::program::{Program, offline};
use super::storage_version::wait_for_storage_version;
use super::versions::Version;

/// The members `m1`, `m2` and so on. They end when dropped, and with the test run at the latest.
pub(crate) struct Members {
    pub(crate) client_urls: Vec<String>,
    pub(crate) peer_urls: Vec<String>,
    folder: PathBuf,
    processes: Vec<Option<Child>>,
}

impl Members {
    /// Starts them with additional flags of etcd, and waits until each serves reads.
    pub(crate) fn start(version: &Version, size: usize, flags: &[&str]) -> Self {
        let mut members = Self::planned(size);
        for place in 0..size {
            members.start_one(place, version, flags);
        }
        for (place, url) in members.client_urls.iter().enumerate() {
            members.wait_while_running(place, "the member to answer", || {
                let get = offline(["get", "k", "--endpoints", url]);
                get.run().code == 0
            });
        }
        if size > 1 {
            members.wait_for_cluster_version();
        }
        // A member that does not commit its database records no storage version.
        if !flags.iter().any(|flag| flag.starts_with("--backend-batch-interval")) {
            for url in &members.peer_urls {
                wait_for_storage_version(url);
            }
        }
        members
    }

    /// Waits until each member reports the final cluster version. If a member misses the first
    /// election, the version is 3.0 for some seconds, and would stay so if the test stopped a
    /// member during that time.
    pub(crate) fn wait_for_cluster_version(&self) {
        for (place, url) in self.client_urls.iter().enumerate() {
            self.wait_while_running(place, "the version of the cluster", || {
                let versions = http_get(url, "/version");
                versions.contains(r#""etcdcluster":"3."#) && !versions.contains("\"3.0.0\"")
            });
        }
    }

    /// Members that have their addresses, and do not run yet.
    pub(crate) fn planned(size: usize) -> Self {
        let urls = || (0..size).map(|_| free_url()).collect();
        Self {
            client_urls: urls(),
            peer_urls: urls(),
            folder: tempfile::tempdir().unwrap().keep(),
            processes: (0..size).map(|_| None).collect(),
        }
    }

    /// It is removed with the members.
    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    pub(crate) fn pid(&self, place: usize) -> i32 {
        self.processes[place].as_ref().unwrap().id() as i32
    }

    /// Ends a member at once, and waits for its end.
    pub(crate) fn kill(&mut self, place: usize) {
        let mut process = self.processes[place].take().unwrap();
        process.kill().unwrap();
        process.wait().unwrap();
    }

    /// Our program, pointed at all members.
    pub(crate) fn tool<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> Program {
        offline(words).env("ETCDTOOL_ENDPOINTS", self.client_urls.join(","))
    }

    /// Starts a member that does not run, with the data that it has. Its flags override the usual
    /// ones.
    pub(crate) fn start_one(&mut self, place: usize, version: &Version, flags: &[&str]) {
        self.start_by(&[], place, version, flags);
    }

    /// The same through another program, whose command line begins with `words`.
    pub(crate) fn start_by(
        &mut self,
        words: &[&str],
        place: usize,
        version: &Version,
        flags: &[&str],
    ) {
        let log = File::options().create(true).append(true).open(self.log(place));
        let data = self.folder.join(format!("m{}", place + 1));
        let line = EtcdLine::new(version, &data, &self.client_urls[place])
            .member(place, &self.peer_urls)
            .flags(version.no_fsync())
            .flags(flags);
        self.processes[place] = Some(line.spawn_by(words, log.unwrap()));
    }

    /// Stops a member, and waits for its end.
    pub(crate) fn stop(&mut self, place: usize) {
        let mut process = self.processes[place].take().unwrap();
        signal(process.id() as i32, Signal::TERM);
        process.wait().unwrap();
    }

    /// The file with the log of all starts of a member.
    pub(crate) fn log(&self, place: usize) -> PathBuf {
        self.folder.join(format!("m{}.log", place + 1))
    }

    /// Waits until the log of a member contains the text this many times.
    pub(crate) fn wait_for_log(&self, place: usize, count: usize, text: &str) {
        self.wait_while_running(place, &format!("{text:?} in the log"), || {
            let log = std::fs::read_to_string(self.log(place)).unwrap();
            log.matches(text).count() >= count
        });
    }

    fn wait_while_running(&self, place: usize, what: &str, condition: impl Fn() -> bool) {
        wait_while_running(self.processes[place].as_ref().unwrap(), what, condition);
    }

    /// Waits until a member ends by itself.
    pub(crate) fn wait_for_end(&mut self, place: usize) {
        let process = RefCell::new(self.processes[place].as_mut().unwrap());
        wait_for("the member to end", || process.borrow_mut().try_wait().unwrap().is_some());
        self.processes[place] = None;
    }

    /// The database file of a member.
    pub(crate) fn database(&self, place: usize) -> PathBuf {
        let folder = self.folder.join(format!("m{}", place + 1));
        folder.join("member/snap/db")
    }
}

impl Drop for Members {
    fn drop(&mut self) {
        for process in self.processes.iter_mut().flatten() {
            let _ = process.kill();
            let _ = process.wait();
        }
        for place in 0..self.processes.len() {
            print_log_after_failure(&self.log(place));
        }
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}
