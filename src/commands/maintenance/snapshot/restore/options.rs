//! The flags that describe the new cluster of a restore, and their checks.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use clap::Args;
use etcd_files::{Member, NewCluster};
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::{Reporter, Suggestion, is_shell_pipe, message, shell_bytes};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::InPlace;
use etcdtool_cluster::new_members;

use super::bump::Bump;
use super::output::SnapshotRestoreOutput;
use super::write::check_empty;
use crate::output::Printer;

/// The new cluster, and where its data is written.
#[derive(Args, Clone, Debug)]
pub struct RestoreOptions {
    /// Data directory to create [default: NAME.etcd]
    #[arg(long, value_name = "DIR", conflicts_with = "into")]
    data_dir: Option<PathBuf>,
    /// Directory for the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", conflicts_with = "into")]
    pub(super) wal_dir: Option<PathBuf>,
    /// Replace the data in --data-dir, and keep the old data in member.old
    ///
    /// etcd must be stopped. The new files get the old files' owner. A single member keeps its name
    /// and peer URLs, unless flags override them. After an interruption, etcd either has its old
    /// data or refuses to start; run the command again.
    #[arg(long, requires = "data_dir", conflicts_with = "into")]
    pub(super) in_place: bool,
    /// Name of the member
    #[arg(long, value_name = "NAME", default_value = DEFAULT_NAME)]
    pub(super) name: String,
    /// All members of the new cluster, as NAME=URL,… [default: only this one]
    #[arg(long, value_name = "MEMBERS")]
    initial_cluster: Option<String>,
    /// Text that makes the new cluster's ID unique [default: from the snapshot]
    #[arg(long, value_name = "TOKEN")]
    initial_cluster_token: Option<String>,
    /// Peer URLs of the member [default: those in --initial-cluster]
    #[arg(long, value_name = "URLS", value_delimiter = ',')]
    initial_advertise_peer_urls: Vec<String>,
    /// Show how to restore all these members, as NAME=URL,…
    #[arg(long, value_name = "MEMBERS", conflicts_with_all = ["name", "initial_cluster", "initial_advertise_peer_urls"])]
    pub(super) members: Option<String>,
    /// Write a data directory under DIR for each of the --members
    #[arg(long, value_name = "DIR", requires = "members")]
    pub(super) into: Option<PathBuf>,
    /// Accept a file whose checksum is wrong or missing
    #[arg(long)]
    pub(super) skip_hash_check: bool,
    /// Raise the revision by N and mark it as compacted; 0 turns this off
    ///
    /// By default, the revision of a cluster with several members is raised by 1,000,000,000. For a
    /// single member, or with --members if there are Kubernetes objects, it is raised to 10,000
    /// times the number of seconds since 2020, or by 1,000,000,000 if it is already higher.
    #[arg(long, value_name = "N")]
    pub(super) bump_revision: Option<u64>,
    /// For etcdutl scripts; a raised revision is always marked compacted
    #[arg(long, requires = "bump_revision")]
    mark_compacted: bool,
    /// Restore even if writes are lost, or if revisions are used again
    #[arg(long)]
    pub(in crate::commands) force: bool,
}

pub(super) const DEFAULT_NAME: &str = "default";
const DEFAULT_URL: &str = "http://localhost:2380";
const TOKEN_START: &str = "restored-";

/// The error for --in-place without --initial-cluster if the old cluster has several members.
/// Running that command on every machine would create separate clusters, and running it on one
/// would create a second cluster next to the old one.
fn one_of_several(members: &[Member]) -> Error {
    let mut urls: Vec<_> = members
        .iter()
        .filter(|it| !it.name.is_empty())
        .flat_map(|it| it.peer_urls.iter().map(|url| format!("{}={url}", it.name)))
        .collect();
    urls.sort();
    let message = format!("the old cluster has {} members; nothing was changed", members.len());
    Error::usage(message).hint(message!(
        "stop them all, and add --members {} to get the commands for each member; to give the new cluster different members, use --name and --initial-cluster. If only this member is lost, use `{}`",
        shell_bytes(urls.join(",").as_bytes()),
        Suggestion::on_cluster("member replace")
    ))
}

impl RestoreOptions {
    /// Whether the command writes nothing, and only prints the commands for each machine.
    pub(super) fn is_plan(&self) -> bool {
        self.members.is_some() && self.into.is_none()
    }

    /// Finds mistakes in the flags before a source is built, which can take a while.
    pub(in crate::commands) fn check_early(
        &self,
        reporter: &Reporter,
        printer: &mut Printer,
    ) -> Result<()> {
        printer.check::<SnapshotRestoreOutput>()?;
        self.members()?;
        if !self.is_plan() {
            self.check_directories(reporter)?;
        }
        Ok(())
    }

    /// Returns the options with the replaced member's name and peer URLs as defaults, unless the
    /// flags describe a different member.
    pub(super) fn with_defaults_of(&self, old: Option<&Member>) -> Self {
        let mut options = self.clone();
        if let Some(old) = old
            && self.initial_cluster.is_none()
            && [DEFAULT_NAME, &old.name].contains(&self.name.as_str())
            && !old.name.is_empty()
        {
            options.name.clone_from(&old.name);
            if self.initial_advertise_peer_urls.is_empty() {
                options.initial_advertise_peer_urls.clone_from(&old.peer_urls);
            }
        }
        options
    }

    /// The cluster token, which determines the new cluster's ID. `hash` is the backup's hash.
    pub(super) fn token(&self, hash: u32, reporter: &Reporter) -> String {
        // Derive the token from the backup, so that it is the same on every machine but differs
        // from the old cluster's.
        let own = format!("{TOKEN_START}{hash:08x}");
        let Some(token) = &self.initial_cluster_token else {
            return own;
        };
        match suffix_of_plan(token) {
            // The token was generated for another backup, so replace it; otherwise members with
            // different data would form one cluster.
            Some(suffix) if !token.starts_with(&own) => {
                reporter.warn_always("this command was generated for a different backup: the member can only join members restored from the backup used here");
                format!("{own}{suffix}")
            }
            _ => token.clone(),
        }
    }

    /// Names and peer URLs of all members of the new cluster.
    pub(super) fn members(&self) -> Result<Vec<(String, Vec<String>)>> {
        if let Some(list) = &self.members {
            return new_members::parse("--members", list);
        }
        if self.name.is_empty() {
            return Err(Error::usage("--name is empty"));
        }

        let advertised: Vec<_> = self
            .initial_advertise_peer_urls
            .iter()
            .map(|url| format!("{}={url}", self.name))
            .collect();
        let own = if advertised.is_empty() {
            None
        } else {
            Some(new_members::parse("--initial-advertise-peer-urls", &advertised.join(","))?)
        };

        let Some(list) = &self.initial_cluster else {
            let default = || vec![(self.name.clone(), vec![DEFAULT_URL.to_owned()])];
            return Ok(own.unwrap_or_else(default));
        };
        let members = new_members::parse("--initial-cluster", list)?;
        let Some((_, urls)) = members.iter().find(|(name, _)| *name == self.name) else {
            let message = format!("--initial-cluster does not contain --name '{}'", self.name);
            return Err(Error::usage(message));
        };

        let listed: BTreeSet<_> = urls.iter().collect();
        for (_, own_urls) in own.iter().flatten() {
            if own_urls.iter().collect::<BTreeSet<_>>() != listed {
                return Err(Error::usage(
                    "--initial-advertise-peer-urls differs from the URLs in --initial-cluster",
                ));
            }
        }
        Ok(members)
    }

    /// Refuses existing data before the backup is read, which can take a while. Returns the
    /// directory for the new data.
    pub(super) fn check_directories(
        &self,
        reporter: &Reporter,
    ) -> Result<(PathBuf, Option<InPlace>)> {
        let data_dir = match &self.into {
            Some(into) => into.clone(),
            None => self.data_dir_of(&self.name)?,
        };
        if self.in_place {
            let in_place = InPlace::open(&data_dir, self.wal_dir.as_deref(), reporter)?;
            if in_place.members.len() > 1 && self.initial_cluster.is_none() {
                return Err(one_of_several(&in_place.members));
            }
            return Ok((data_dir, Some(in_place)));
        }
        check_empty(&data_dir)?;
        if let Some(wal_dir) = &self.wal_dir {
            check_empty(wal_dir)?;
        }
        Ok((data_dir, None))
    }

    pub(super) fn data_dir_of(&self, name: &str) -> Result<PathBuf> {
        Ok(match (&self.into, &self.data_dir) {
            (Some(_), _) if Path::new(name).file_name() != Some(OsStr::new(name)) => {
                let message = format!("'{name}' can't be used as a directory name");
                return Err(Error::usage(message));
            }
            (Some(into), _) => into.join(name),
            (None, Some(data_dir)) => data_dir.clone(),
            (None, None) => format!("{name}.etcd").into(),
        })
    }

    /// The command that restores the member on its own machine.
    pub(super) fn restore_command(
        &self,
        arguments: &[String],
        identities: &[PathBuf],
        cluster: &NewCluster,
        token: &str,
        member: &Member,
        bump: Bump,
    ) -> Vec<String> {
        let urls: Vec<_> = cluster
            .members()
            .iter()
            .flat_map(|member| member.peer_urls.iter().map(|url| format!("{}={url}", member.name)))
            .collect();
        let path = |path: &Path| path.display().to_string();
        let flags = [
            ("name", Some(member.name.clone())),
            ("data-dir", self.data_dir.as_deref().map(path)),
            ("wal-dir", self.wal_dir.as_deref().map(path)),
            ("initial-cluster", Some(urls.join(","))),
            ("initial-cluster-token", Some(token.to_owned())),
            // Also name the default, because an earlier release on another machine has none.
            ("bump-revision", Some(bump.revisions.to_string())),
        ];

        let mut command = vec!["etcdtool".to_owned()];
        command.extend_from_slice(arguments);
        for file in identities {
            command.push("--identity".to_owned());
            command.push(reusable_name(file, "KEY-FILE"));
        }
        for (name, value) in flags {
            if let Some(value) = value {
                command.extend([format!("--{name}"), value]);
            }
        }
        if self.in_place {
            command.push("--in-place".to_owned());
        }
        if self.skip_hash_check {
            command.push("--skip-hash-check".to_owned());
        }
        if self.force {
            command.push("--force".to_owned());
        }
        command
    }
}

/// The name of a file for a printed command, or `placeholder` if the name is valid only in this
/// process.
pub(super) fn reusable_name(file: &Path, placeholder: &str) -> String {
    if is_shell_pipe(file.as_os_str().as_encoded_bytes()) {
        return placeholder.to_owned();
    }
    shown_name(file).into_owned()
}

/// The part of the token after the backup's hash; `None` unless the token looks generated by
/// `--members`.
fn suffix_of_plan(token: &str) -> Option<&str> {
    let (hash, suffix) = token.strip_prefix(TOKEN_START)?.split_at_checked(8)?;
    let is_hex = |text: &str| text.len() >= 8 && text.bytes().all(|it| it.is_ascii_hexdigit());
    let is_suffix = suffix.is_empty() || suffix.strip_prefix('-').is_some_and(is_hex);
    (is_hex(hash) && is_suffix).then_some(suffix)
}
