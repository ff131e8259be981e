//! The command line of an etcd that a test starts itself.

use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::process::{Child, Stdio};

use super::program::Program;
use super::spawn;
use super::versions::Version;

/// Later flags override earlier ones.
pub(crate) struct EtcdLine(Vec<OsString>);

impl EtcdLine {
    /// A member that serves clients at this URL, and peers at any free port.
    pub(crate) fn new(version: &Version, data: &Path, client_url: &str) -> Self {
        Self(vec![version.program("etcd").into(), "--data-dir".into(), data.into()])
            .flags(["--listen-client-urls", client_url, "--advertise-client-urls", client_url])
            .flags(["--listen-peer-urls", "http://127.0.0.1:0"])
    }

    /// Makes it one of the members `m1`, `m2` and so on of a new cluster, which have these peer
    /// URLs.
    pub(crate) fn member(self, place: usize, peer_urls: &[String]) -> Self {
        let name = |place: usize| format!("m{}", place + 1);
        let all = peer_urls.iter().enumerate();
        let all = Vec::from_iter(all.map(|(place, url)| format!("{}={url}", name(place))));
        self.flags(["--name", &name(place), "--initial-cluster", &all.join(",")])
            .peer_url(&peer_urls[place])
    }

    pub(crate) fn peer_url(self, url: &str) -> Self {
        self.flags(["--listen-peer-urls", url, "--initial-advertise-peer-urls", url])
    }

    pub(crate) fn flags(mut self, flags: impl IntoIterator<Item: AsRef<OsStr>>) -> Self {
        self.0.extend(flags.into_iter().map(|flag| flag.as_ref().to_owned()));
        self
    }

    pub(crate) fn program(&self) -> Program {
        Program::new(&self.0[0], &self.0[1..])
    }

    /// Starts etcd through the program whose command line begins with `words`, if there are any. It
    /// ends with the test run at the latest.
    pub(crate) fn spawn_by(&self, words: &[&str], log: impl Into<Stdio>) -> Child {
        spawn(|command| {
            command.args(words).args(&self.0);
            command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        })
    }
}
