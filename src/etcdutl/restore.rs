//! `etcdutl snapshot restore`.

use std::fs::File;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::path::{Path, PathBuf};

use clap::Args;
use etcd_files::{Backend, Checksum, Database, MappedFile, NewCluster, Restore, RestoreError};
use etcdtool_backups::snapshot::open::{self, Opened};
use etcdtool_backups::{Address, Storage};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::golang::integer;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Outcome, Reporter};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::new_members;
use ring::digest::{SHA256, digest};
use serde_json::json;

use super::file_args::{FileArgs, refuse_leading_text};
use super::log::Log;
use crate::commands::maintenance::snapshot::restore::{cancellable, explain};

#[derive(Args, Clone, Debug)]
pub(super) struct RestoreArgs {
    #[command(flatten)]
    files: FileArgs,
    /// Data directory to create [default: NAME.etcd]
    #[arg(long, value_name = "DIR")]
    data_dir: Option<PathBuf>,
    /// Directory for the write-ahead log [default: in the data directory]
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
    /// Name of the member
    #[arg(long, value_name = "NAME", default_value = "default")]
    name: String,
    /// All members of the new cluster
    #[arg(long, value_name = "NAME=URL,…", default_value = "default=http://localhost:2380")]
    initial_cluster: String,
    /// Token that makes the new cluster's IDs unique
    #[arg(long, value_name = "TOKEN", default_value = "etcd-cluster")]
    initial_cluster_token: String,
    /// Peer URLs of the member, as in --initial-cluster
    #[arg(
        long,
        value_name = "URLS",
        value_delimiter = ',',
        default_value = "http://localhost:2380"
    )]
    initial_advertise_peer_urls: Vec<String>,
    /// Accept a file with a wrong or missing checksum
    #[arg(long)]
    skip_hash_check: bool,
    /// Raise the revision by N; needs --mark-compacted
    #[arg(long, value_name = "N", value_parser = integer::parse_unsigned, default_value = "0")]
    bump_revision: u64,
    /// Mark the raised revision as compacted; needs --bump-revision
    #[arg(long)]
    mark_compacted: bool,
    /// Accepted and ignored
    #[arg(long, value_name = "BYTES", value_parser = integer::parse_unsigned)]
    initial_memory_map_size: Option<u64>,
}

impl RestoreArgs {
    pub(super) fn run(&self, log: &Log<'_>) -> Result<Outcome> {
        let file = self.files.only("restore")?.to_owned();
        if (self.bump_revision > 0) != self.mark_compacted {
            return Err(Error::usage("--mark-compacted required if --revision-bump > 0"));
        }
        let written = self.restore(file, log);
        written.map_err(super::without_bad_args)
    }

    fn restore(&self, file: PathBuf, log: &Log<'_>) -> Result<Outcome> {
        let cluster = self.cluster()?;
        let given = |dir: &Option<PathBuf>| dir.clone().filter(|dir| !dir.is_empty());
        let data_dir = given(&self.data_dir);
        let data_dir = data_dir.unwrap_or_else(|| format!("{}.etcd", self.name).into());
        let wal_dir = given(&self.wal_dir);

        let has_files = |dir: &Path| dir.read_dir().is_ok_and(|mut it| it.next().is_some());
        let quoted = |dir: &Path| quote(dir.as_os_str().as_encoded_bytes());
        if has_files(&data_dir) {
            let message = format!("data-dir {} not empty or could not be read", quoted(&data_dir));
            return Err(Error::failed(message));
        }
        if let Some(wal_dir) = wal_dir.as_ref().filter(|dir| has_files(dir)) {
            return Err(Error::failed(format!("wal-dir {} exists", quoted(wal_dir))));
        }

        let member_dir = data_dir.join("member");
        let log_dir = wal_dir.clone();
        let directories = [
            ("path", json!(file)),
            ("wal-dir", json!(log_dir.unwrap_or_else(|| member_dir.join("wal")))),
            ("data-dir", json!(data_dir)),
            ("snap-dir", json!(member_dir.join("snap"))),
        ];
        log.info("restoring snapshot", &directories);

        let args = self.clone();
        let members = cluster.clone();
        let source = file.clone();
        block_on(cancellable(move |is_cancelled| {
            File::open(&source).map_err(|error| unreadable(&source, &error))?;
            let opened = open::open(
                &Address::local(&source),
                None,
                &Storage::files_only(&Reporter::silent()),
            )?;
            refuse_leading_text(&source, &opened.transfer)?;
            let restore = Restore {
                cluster: &members,
                name: &args.name,
                data_dir: &data_dir,
                wal_dir: wal_dir.as_deref(),
                skip_hash_check: args.skip_hash_check,
                bump_revision: args.bump_revision,
                disable_auth: false,
            };
            let checked = args.check(&opened);
            let restored = checked.and_then(|()| restore.run(&opened.file, is_cancelled));
            restored.map_err(|error| refusal(error, &data_dir, &opened.file))
        }))?;

        self.log_steps(&file, &cluster, log);
        log.info("restored snapshot", &directories);
        Ok(Outcome::DONE)
    }

    /// Refuses the damage that the real etcdutl refuses, and that `Restore` would not find.
    fn check(&self, opened: &Opened) -> std::result::Result<(), RestoreError> {
        let file = &opened.file;
        if let Some(damage) = &opened.transfer.damage {
            return Err(damage.clone().into());
        }
        if opened.transfer.after.is_some() && !self.skip_hash_check {
            return Err(RestoreError::NoChecksum);
        }
        if file.is_in_use() {
            return Err(RestoreError::InUse);
        }
        let Err(damage) = Database::parse(file)?.check() else {
            return Ok(());
        };
        // The original verifies the checksum first, so its error takes precedence.
        Err(match Checksum::verify(file) {
            Checksum::Wrong if !self.skip_hash_check => RestoreError::WrongChecksum,
            Checksum::Missing if !self.skip_hash_check => RestoreError::NoChecksum,
            _ => damage.into(),
        })
    }

    fn cluster(&self) -> Result<NewCluster> {
        let members = new_members::parse("--initial-cluster", &self.initial_cluster)?;
        let Some((_, urls)) = members.iter().find(|(name, _)| *name == self.name) else {
            let message = format!(
                "couldn't find local name {} in the initial cluster configuration",
                quote(self.name.as_bytes())
            );
            return Err(Error::usage(message));
        };
        let advertised = &self.initial_advertise_peer_urls;
        let is_known = |url: &String| urls.iter().any(|known| is_same_address(url, known));
        if advertised.len() != urls.len() || !advertised.iter().all(is_known) {
            let urls = urls.iter().map(|url| format!("{}={url}", self.name));
            return Err(Error::usage(format!(
                "--initial-cluster has {} but missing from --initial-advertise-peer-urls={}",
                urls.collect::<Vec<_>>().join(","),
                advertised.join(",")
            )));
        }
        let cluster = NewCluster::new(members, &self.initial_cluster_token);
        cluster.ok_or_else(|| {
            let list = &self.initial_cluster;
            Error::usage(format!("initial cluster {list} has duplicate url"))
        })
    }

    fn log_steps(&self, file: &Path, cluster: &NewCluster, log: &Log<'_>) {
        log.info("Trimming membership information from the backend...", &[]);
        let latest = || {
            let file = MappedFile::open(file).ok()?;
            Some(Backend::parse(&file).ok()?.latest_revision().ok()?.main)
        };
        if self.bump_revision > 0
            && let Some(latest) = latest()
        {
            let new = latest.saturating_add_unsigned(self.bump_revision);
            let fields = [
                ("latest-revision", json!(latest)),
                ("bump-amount", json!(self.bump_revision)),
                ("new-latest-revision", json!(new)),
            ];
            log.info("bumping latest revision", &fields);
            log.info("marking revision compacted", &[("revision", json!(new))]);
        }
        for member in cluster.members() {
            let fields = [
                ("cluster-id", json!(format!("{:x}", cluster.id()))),
                ("local-member-id", json!("0")),
                ("added-peer-id", json!(format!("{:x}", member.id))),
                ("added-peer-peer-urls", json!(member.peer_urls)),
                ("added-peer-is-learner", json!(false)),
            ];
            log.info("added member", &fields);
        }
    }
}

fn unreadable(file: &Path, error: &io::Error) -> Error {
    let reason = system_reason(error).to_lowercase();
    Error::failed(format!("open {}: {reason}", file.display()))
}

/// Converts a restore error, using the real etcdutl's wording where it has the same error.
fn refusal(error: RestoreError, data_dir: &Path, snapshot: &[u8]) -> Error {
    let message = match &error {
        RestoreError::NoChecksum => "snapshot missing hash but --skip-hash-check=false".to_owned(),
        RestoreError::WrongChecksum => {
            let end = snapshot.len().saturating_sub(SHA256.output_len());
            let (content, expected) = snapshot.split_at(end);
            let numbers =
                |checksum: &[u8]| checksum.iter().map(u8::to_string).collect::<Vec<_>>().join(" ");
            let expected = numbers(expected);
            let found = numbers(digest(&SHA256, content).as_ref());
            format!("expected sha256 [{expected}], got [{found}]")
        }
        _ => return explain(error, data_dir),
    };
    explain(error, data_dir).etcdctl_message(message)
}

/// Whether two URLs are equal, if necessary after a look-up of their host names.
fn is_same_address(url: &str, other: &str) -> bool {
    let parts = |url: &str| -> Option<(String, Vec<SocketAddr>)> {
        let (scheme, host) = url.split_once("://")?;
        Some((scheme.to_owned(), host.to_socket_addrs().ok()?.collect()))
    };
    if url == other {
        return true;
    }
    match (parts(url), parts(other)) {
        (Some((scheme, addresses)), Some((other, others))) => {
            scheme == other && addresses.iter().any(|address| others.contains(address))
        }
        _ => false,
    }
}
