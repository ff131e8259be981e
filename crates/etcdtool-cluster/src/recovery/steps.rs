//! The commands that start the recovered member, and add the others again.

use std::path::{Path, PathBuf};

use etcd_files::Member;
use etcdtool_client::base::{ConnectionFlags, Suggestion, shell_bytes};
use schemars::JsonSchema;
use serde::Serialize;

use super::machine::Owner;
use crate::member_url::{MemberUrl, is_loopback};
use crate::new_members::{client_urls, start_command};

/// One command.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "Step")]
pub struct RecoveryStep {
    /// Name of the member on whose machine the command runs.
    pub member: String,
    /// What the command does.
    pub purpose: &'static str,
    /// Whether the command starts etcd, which then keeps running.
    pub starts_etcd: bool,
    /// The command line, for a Unix shell.
    pub command: String,
}

/// The directories that hold a member's files.
#[derive(Clone, Copy)]
pub struct Directories<'a> {
    pub data_dir: &'a Path,
    pub wal_dir: Option<&'a Path>,
}

/// The members involved in a recovery, and the connection flags for the suggested commands.
pub struct Site<'a> {
    pub new: (&'a Member, Directories<'a>),
    /// The survivor as the old cluster lists it.
    pub old: (Option<&'a Member>, Directories<'a>),
    /// The other old members that have a name. Their directories are assumed to be laid out like
    /// the survivor's.
    pub others: &'a [Member],
    pub flags: &'a ConnectionFlags,
}

const START_SERVICE: &str = "systemctl start etcd";

impl RecoveryStep {
    fn new(member: &Member, purpose: &'static str, command: String) -> Self {
        Self { member: member.name.clone(), purpose, starts_etcd: false, command }
    }
}

impl Site<'_> {
    /// Builds a command for the new cluster that works from any machine.
    fn on_new(&self, words: &'static str) -> Suggestion {
        let (new, _) = self.new;
        let mut urls: Vec<_> = client_urls(new, &[], self.old_member())
            .into_iter()
            .map(|url| with_known_host(&url, &new.peer_urls))
            .collect();
        if !urls.iter().all(|url| is_loopback(url)) {
            urls.retain(|url| !is_loopback(url));
        }
        Suggestion::on_cluster(words).without_endpoints().words("--endpoints").arg(urls.join(","))
    }

    /// The survivor as the old cluster lists it; empty if it is not listed.
    fn old_member(&self) -> &[Member] {
        let (survivor, _) = self.old;
        survivor.map(std::slice::from_ref).unwrap_or_default()
    }

    fn is_in_place(&self) -> bool {
        self.new.1.data_dir == self.old.1.data_dir
    }

    fn start_by_hand(&self, owner: Option<&Owner>) -> [RecoveryStep; 2] {
        let (new, directories) = self.new;
        let start =
            start_command(new, &[], self.old_member(), directories.data_dir, directories.wal_dir);
        let purpose = if self.is_in_place() {
            "start it, either with this command or the way you did before"
        } else {
            "start it with the new data directory"
        };
        let prefix = owner.map(Owner::words).unwrap_or_default();
        let start = RecoveryStep::new(new, purpose, line(&[prefix, start].concat()));
        let wait = self.on_new("member list").words("--wait-for-server 10m");
        [
            RecoveryStep { starts_etcd: true, ..start },
            RecoveryStep::new(new, "wait until it responds", wait.render(self.flags)),
        ]
    }

    /// Returns the other members with their directories. Learners come last, because etcd accepts
    /// only one at a time.
    fn others(&self) -> impl Iterator<Item = (&Member, PathBuf, Option<PathBuf>)> {
        let mut others: Vec<_> = self.others.iter().collect();
        others.sort_by_key(|member| (member.is_learner, &member.name));
        let (survivor, old) = self.old;
        others.into_iter().map(move |member| {
            let like = |path| for_member(path, survivor, member);
            (member, like(old.data_dir), old.wal_dir.map(like))
        })
    }

    /// Returns the commands for all machines. `settings` is this machine's environment file, if
    /// etcd runs as a service here. If etcd is started by hand, it runs as `owner`, if given.
    pub fn service_steps(
        &self,
        settings: Option<&Path>,
        owner: Option<&Owner>,
    ) -> Vec<RecoveryStep> {
        let mut steps = if settings.is_some() && self.is_in_place() {
            vec![RecoveryStep::new(self.new.0, "start it", START_SERVICE.to_owned())]
        } else {
            self.start_by_hand(owner).into()
        };

        for (member, data_dir, wal_dir) in self.others() {
            let replace = self
                .on_new("member replace")
                .arg(&member.name)
                .words("--peer-urls")
                .arg(member.peer_urls.join(","));
            let mut replace = with_directories(replace, &data_dir, wal_dir.as_deref());
            if let Some(settings) = settings {
                replace = replace
                    .words("--settings")
                    .arg(settings.display())
                    .words("--")
                    .words(START_SERVICE);
            }

            let purpose = if member.is_learner {
                "rejoin the cluster; this turns the former learner into a voter"
            } else {
                "rejoin the cluster; the members can do this in any order"
            };
            steps.push(RecoveryStep::new(member, purpose, replace.render(self.flags)));
        }
        steps
    }
}

fn with_directories(command: Suggestion, data_dir: &Path, wal_dir: Option<&Path>) -> Suggestion {
    let command = command.words("--data-dir").bytes(data_dir.as_os_str().as_encoded_bytes());
    match wal_dir {
        Some(wal_dir) => command.words("--wal-dir").bytes(wal_dir.as_os_str().as_encoded_bytes()),
        None => command,
    }
}

/// Replaces an unspecified host such as `0.0.0.0`, which would lead to the client's own machine,
/// with the host of a peer URL.
fn with_known_host(url: &str, peer_urls: &[String]) -> String {
    let peer = peer_urls.iter().find_map(|url| MemberUrl::parse(url));
    match (MemberUrl::parse(url), peer) {
        (Some(url), Some(peer)) if url.ip().is_some_and(|ip| ip.is_unspecified()) => {
            url.with_host(&peer.host).to_string()
        }
        _ => url.to_owned(),
    }
}

fn line(words: &[String]) -> String {
    words.iter().map(|word| shell_bytes(word.as_bytes())).collect::<Vec<_>>().join(" ")
}

/// Adapts the survivor's path for another member, by replacing the name in each `NAME` or
/// `NAME.SUFFIX` component.
fn for_member(path: &Path, survivor: Option<&Member>, member: &Member) -> PathBuf {
    // These names appear in the standard paths on every machine, so do not replace them.
    let survivor = survivor.filter(|it| !["etcd", "default"].contains(&it.name.as_str()));
    let renamed = path.iter().map(|part| {
        let rest = survivor.and_then(|it| part.to_str()?.strip_prefix(&it.name));
        match rest.filter(|rest| rest.is_empty() || rest.starts_with('.')) {
            Some(rest) => format!("{}{rest}", member.name).into(),
            None => part.to_owned(),
        }
    });
    renamed.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_of_all_interfaces_is_no_endpoint() {
        let peers = ["https://10.0.0.1:2380".to_owned()];
        assert_eq!(with_known_host("http://0.0.0.0:2379", &peers), "http://10.0.0.1:2379");
        assert_eq!(with_known_host("http://a:2379", &peers), "http://a:2379");
    }

    #[test]
    fn only_a_whole_name_in_a_path_is_replaced() {
        let member = |name: &str| Member {
            id: 1,
            name: name.to_owned(),
            peer_urls: Vec::new(),
            client_urls: Vec::new(),
            is_learner: false,
        };
        for (path, expected) in [
            ("/var/lib/etcd", "/var/lib/etcd"),
            ("/data/m1/wal", "/data/m2/wal"),
            ("/var/lib/etcd/m1.etcd", "/var/lib/etcd/m2.etcd"),
            ("/mnt/m10", "/mnt/m10"),
        ] {
            let renamed = for_member(Path::new(path), Some(&member("m1")), &member("m2"));
            assert_eq!(renamed, Path::new(expected));
        }
    }
}
