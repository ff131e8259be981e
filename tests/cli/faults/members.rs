//! A cluster whose members can be killed, restarted and frozen.

use std::ffi::OsString;
use std::fs::File;
use std::process::{Child, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use rustix::process::Signal;
use tempfile::TempDir;

use super::endpoints::Frozen;
use crate::support::{Program, Version, free_url, offline, scratch, signal, spawn};

/// The heartbeat interval and the election timeout in milliseconds.
pub(super) type Intervals = [&'static str; 2];

/// A new leader after about half a second.
pub(super) const SHORT: Intervals = ["40", "400"];
/// The defaults of etcd, for a stable leader on a busy machine.
pub(super) const DEFAULT: Intervals = ["100", "1000"];

const SIZE: usize = 3;
/// Longer than a restart takes on a busy machine.
const PATIENCE: Duration = Duration::from_mins(1);

/// The members. They end when this is dropped, or with the test run.
pub(super) struct Members {
    pub(super) version: Version,
    all: Vec<Mutex<Member>>,
    /// Their client URLs.
    pub(super) endpoints: Vec<String>,
    folder: TempDir,
}

struct Member {
    arguments: Vec<OsString>,
    process: Child,
}

impl Members {
    /// Starts three members. `advertise` returns the advertised peer URL for the index and the peer
    /// URL of a member.
    pub(super) fn start(
        version: &Version,
        [heartbeat, election]: Intervals,
        advertise: impl Fn(usize, &str) -> String,
    ) -> Self {
        let folder = tempfile::tempdir_in(scratch()).unwrap();
        let listening: Vec<_> = (0..SIZE).map(|_| free_url()).collect();
        let numbered = listening.iter().enumerate();
        let peers: Vec<_> = numbered.map(|(index, url)| advertise(index, url)).collect();
        let named = peers.iter().enumerate();
        let named: Vec<_> = named.map(|(index, url)| format!("m{index}={url}")).collect();
        let endpoints: Vec<_> = (0..SIZE).map(|_| free_url()).collect();
        let member = |index: usize| {
            let flags = [
                ("--heartbeat-interval", heartbeat.to_owned()),
                ("--election-timeout", election.to_owned()),
                ("--name", format!("m{index}")),
                ("--listen-peer-urls", listening[index].clone()),
                ("--initial-advertise-peer-urls", peers[index].clone()),
                ("--listen-client-urls", endpoints[index].clone()),
                ("--advertise-client-urls", endpoints[index].clone()),
                ("--initial-cluster", named.join(",")),
                ("--initial-cluster-token", peers.join(",")),
            ];
            let data = folder.path().join(format!("m{index}"));
            // The data of a killed process stays in the kernel's cache.
            let mut arguments: Vec<OsString> =
                vec!["--unsafe-no-fsync".into(), "--data-dir".into(), data.into()];
            for (name, value) in flags {
                arguments.extend([name.into(), value.into()]);
            }
            let process = spawn_member(version, &folder, index, &arguments);
            Mutex::new(Member { arguments, process })
        };
        let all = (0..SIZE).map(member).collect();
        let members = Self { version: version.clone(), all, endpoints, folder };
        members.wait_until_healthy();
        members
    }

    /// The program with all members as endpoints.
    pub(super) fn at(&self, program: Program) -> Program {
        program.env("ETCDCTL_ENDPOINTS", self.endpoints.join(","))
    }

    /// etcdtool with all members as endpoints.
    pub(super) fn tool(&self, line: &[&str]) -> Program {
        self.at(offline(line))
    }

    /// Kills and restarts a member.
    pub(super) fn kill(&self, index: usize) {
        let mut member = self.all[index].lock().unwrap();
        member.process.kill().unwrap();
        member.process.wait().unwrap();
        member.process = spawn_member(&self.version, &self.folder, index, &member.arguments);
    }

    /// Restarts a member with SIGTERM, as in an upgrade.
    pub(super) fn restart(&self, index: usize) {
        let mut member = self.all[index].lock().unwrap();
        signal(member.process.id() as i32, Signal::TERM);
        member.process.wait().unwrap();
        member.process = spawn_member(&self.version, &self.folder, index, &member.arguments);
    }

    /// Stops a member until the result is dropped.
    pub(super) fn freeze(&self, index: usize) -> Frozen {
        Frozen::member(self.pid(index))
    }

    pub(super) fn pid(&self, index: usize) -> i32 {
        self.all[index].lock().unwrap().process.id() as i32
    }

    /// The index of the member with this client port.
    pub(super) fn with_port(&self, port: u16) -> Option<usize> {
        let end = format!(":{port}");
        self.endpoints.iter().position(|url| url.ends_with(&end))
    }

    /// The index of the leader; waits until there is one.
    pub(super) fn leader(&self) -> usize {
        let end = Instant::now() + PATIENCE;
        loop {
            let status = self.tool(&["endpoint", "status", "-o", "json"]).run();
            let rows = status.json()["endpoints"].clone();
            let leads = |row: &serde_json::Value| row["status"]["is_leader"] == true;
            if let Some(row) = rows.as_array().unwrap().iter().find(|row| leads(row)) {
                let endpoint = row["endpoint"].as_str().unwrap();
                return self.endpoints.iter().position(|url| url == endpoint).unwrap();
            }
            assert!(Instant::now() < end, "there is no leader: {status}");
        }
    }

    /// Waits until each member answers a linearizable read.
    pub(super) fn wait_until_healthy(&self) {
        let end = Instant::now() + PATIENCE;
        for url in &self.endpoints {
            while offline(["get", "k", "--endpoints", url]).run().code != 0 {
                assert!(Instant::now() < end, "{url} does not recover");
            }
        }
    }
}

fn spawn_member(
    version: &Version,
    folder: &TempDir,
    index: usize,
    arguments: &[OsString],
) -> Child {
    let log = folder.path().join(format!("m{index}.log"));
    let log = File::options().create(true).append(true).open(log).unwrap();
    spawn(|command| {
        command
            .arg(version.program("etcd"))
            .args(arguments)
            .args(["--logger", "zap", "--log-level", "warn"])
            .stdin(Stdio::null())
            .stdout(log.try_clone().unwrap())
            .stderr(log);
    })
}

impl Drop for Members {
    fn drop(&mut self) {
        for member in &mut self.all {
            let member = member.get_mut().unwrap();
            let _ = member.process.kill();
            let _ = member.process.wait();
        }
    }
}
