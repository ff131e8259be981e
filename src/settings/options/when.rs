//! The flags that select an earlier state of keys. A command changes their help with `mut_arg`.

use std::path::PathBuf;
use std::sync::Arc;

use clap::builder::{PathBufValueParser, Resettable, TypedValueParser};
use clap::{ArgGroup, Args};
use etcdtool_backups::catalog::BackupName;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::{Address, Storage};
use etcdtool_client::Result;
use etcdtool_client::base::golang::integer::hex_form;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::base::{Suggestion, time};
use etcdtool_keys::KeySource;
use etcdtool_keys::past::When;
use etcdtool_keys::past::backups::Backups;
use etcdtool_keys::past::wal::{LogPaths, LoggedHistory, WriteAheadLog};
use etcdtool_kubernetes::wal::entry_before;

use super::{member_id, revision};

/// Parses a directory or a bucket, which cannot be empty.
pub fn location() -> impl TypedValueParser<Value = Address> {
    PathBufValueParser::new().map(Address::new)
}

pub fn cluster_id(text: &str) -> std::result::Result<u64, String> {
    member_id(text).map_err(|_| format!("expected a cluster ID in hex{}", hex_form(text)))
}

pub fn file_id(text: &str) -> std::result::Result<u64, String> {
    u64::from_str_radix(text, 16).map_err(|_| "expected an ID in hex".to_owned())
}

#[derive(Clone, Copy, Debug)]
enum LastFile {
    Changes(u64),
    Backup(BackupName),
}

fn last_file(text: &str) -> std::result::Result<LastFile, String> {
    match BackupName::of_argument(text) {
        Some(name) => Ok(LastFile::Backup(name)),
        None => file_id(text)
            .map(LastFile::Changes)
            .map_err(|expected| expected + ", or the name of a backup"),
    }
}

/// Selects one of the timelines in `--backups`, which the command has, too.
#[derive(Args, Clone, Debug)]
pub struct TimelineOptions {
    /// Read the backups of the cluster with this ID
    #[arg(long, value_name = "ID", value_parser = cluster_id, requires = "backups")]
    pub cluster_id: Option<u64>,
    /// Read the timeline that ends with this file
    #[arg(long, value_name = "ID", value_parser = last_file, requires = "backups")]
    last_file: Option<LastFile>,
}

impl TimelineOptions {
    pub fn of(&self, location: Option<&Address>) -> Option<Backups> {
        let (file, last) = match self.last_file {
            Some(LastFile::Changes(id)) => (Some(id), None),
            Some(LastFile::Backup(name)) => (None, Some(name)),
            None => (None, None),
        };
        Some(Backups {
            location: location?.clone(),
            cluster: self.cluster_id,
            file,
            last,
            backup: None,
        })
    }
}

#[derive(Args, Clone, Debug)]
#[command(group(ArgGroup::new("locations").args(["backups", "from"]).multiple(true)))]
#[command(mut_arg("cluster_id", |id| id.requires(Resettable::Reset).requires("locations")))]
pub struct WhenOptions {
    /// Read the keys as of REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "at")]
    pub rev: Option<i64>,
    #[command(flatten)]
    pub time: TimeOptions,
    /// Read a snapshot, or a directory's newest backup
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath, conflicts_with = "at")]
    pub from: Option<Address>,
}

impl WhenOptions {
    /// The state that the flags select; `None` if none of them is given.
    pub fn given(&self) -> Option<When> {
        // Treat a negative revision as the current one, as etcdctl does.
        let revision = self.rev.map(|revision| revision.max(0));
        self.time.given().or(match (self.from.clone(), revision) {
            (Some(address), revision) => {
                let cluster = self.cluster_id();
                Some(When::Snapshot { address, cluster, revision: revision.unwrap_or(0) })
            }
            (None, revision) => revision.map(|revision| self.time.revision(revision)),
        })
    }

    pub fn get(&self) -> When {
        self.given().unwrap_or(When::NOW)
    }

    /// The cluster that `--cluster-id` names.
    pub fn cluster_id(&self) -> Option<u64> {
        self.time.timeline.cluster_id
    }

    /// These options with `revision` in place of the selected revision or time.
    pub fn at_revision(&self, revision: i64) -> Self {
        let mut options = self.clone();
        options.rev = Some(revision);
        options.time.at = None;
        options
    }

    /// These options with the backup that `keys` reads in place of its directory, whose newest
    /// backup can change before a suggested command is run.
    pub fn pinned_to(&self, keys: &KeySource) -> Self {
        let mut options = self.clone();
        if let (Some(from), KeySource::File(file)) = (&mut options.from, keys) {
            let address = file.snapshot().address();
            let name = address.as_written().file_name().and_then(|name| name.to_str());
            if name.and_then(BackupName::of_argument).is_some() {
                *from = address.clone();
            }
        }
        options
    }

    /// Appends the flags that select and decrypt the same state to a suggested command.
    pub fn add_to(&self, mut command: Suggestion, storage: &Storage) -> Suggestion {
        let TimeOptions { at, backups, timeline } = &self.time;
        if let Some(revision) = self.rev.filter(|revision| *revision > 0) {
            command = command.words("--rev").arg(revision);
        }
        if let Some(at) = at {
            // Print an absolute time, because a relative one would select another state later.
            let time = at.name.clone().unwrap_or_else(|| time::date_and_time(at.seconds));
            command = command.words("--at").arg(time);
        }
        command = match &self.from {
            // Print a placeholder, because standard input cannot be read again.
            Some(Address::Stdin) => command.words("--from FILE"),
            Some(address) => command.words("--from").arg(address),
            None => command,
        };
        if let Some(location) = backups {
            command = command.words("--backups").arg(location);
        }
        if self.from.is_some() || backups.is_some() {
            for file in storage.identity_files() {
                command = command.words("--identity").arg(file.display());
            }
        }
        if let Some(id) = timeline.cluster_id {
            command = command.words("--cluster-id").arg(format!("{id:x}"));
        }
        match timeline.last_file {
            Some(LastFile::Changes(id)) => command.words("--last-file").arg(format!("{id:x}")),
            Some(LastFile::Backup(name)) => command.words("--last-file").arg(name),
            None => command,
        }
    }
}

#[derive(Args, Clone, Debug)]
pub struct TimeOptions {
    /// Read the last state before TIME, in UTC by default
    ///
    /// TIME is like 10m, '2 hours ago', 14:02, 'yesterday 14:00' or '2027-01-31 12:00'. For a zone,
    /// write '14:02 UTC', '14:02 local' or 14:02+01:00. A command that writes needs one, unless
    /// this machine is in UTC. A backup name selects that backup.
    #[arg(long, value_name = "TIME", value_parser = TypedTime::parse, requires = "backups")]
    pub at: Option<TypedTime>,
    /// Directory or bucket with backups, for --at and --rev
    // A flag that conflicts with --at, as --rev does, lifts the requirement.
    #[arg(long, value_name = "DIR", value_parser = location(), value_hint = clap::ValueHint::DirPath, requires = "at")]
    backups: Option<Address>,
    #[command(flatten)]
    timeline: TimelineOptions,
}

impl TimeOptions {
    pub fn given(&self) -> Option<When> {
        let (at, backups) = self.at.clone().zip(self.backups())?;
        Some(When::Time { at, backups })
    }

    pub fn backups(&self) -> Option<Backups> {
        self.timeline.of(self.backups.as_ref())
    }

    /// Selects a revision in the cluster, with `--backups` as a fallback if given.
    pub fn revision(&self, revision: i64) -> When {
        match self.backups() {
            Some(backups) if revision > 0 => When::Revision { revision, backups },
            _ => When::Cluster { revision },
        }
    }
}

/// For commands that also have `--from`.
#[derive(Args, Clone, Debug)]
pub struct LogOptions {
    /// Read the write-ahead log of --from DATA_DIR
    #[arg(long, requires = "from")]
    pub wal: bool,
    /// Directory of the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath, requires = "wal")]
    wal_dir: Option<PathBuf>,
    /// Apply the write-ahead log to this earlier snapshot
    ///
    /// Exits with code 5 if the snapshot is from another cluster. A restored cluster counts as
    /// another one.
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath, requires = "wal")]
    base: Option<Address>,
}

impl LogOptions {
    pub fn has_base(&self) -> bool {
        self.base.is_some()
    }

    /// Opens the write-ahead log. `None` without `--wal`.
    pub fn open(&self, from: Option<&Address>, storage: &Storage) -> Result<Option<LoggedHistory>> {
        if !self.wal {
            return Ok(None);
        }
        let Some(data_dir) = from else {
            return Ok(None);
        };
        let path = data_dir.as_written();
        let wal_dir = self.wal_dir.as_deref();
        let log = WriteAheadLog::open(LogPaths { path, wal_dir }, None, storage.reporter())?;
        let base = self.base.as_ref().map(|base| Snapshot::new(base, storage).without_log());
        LoggedHistory::open(log, base.as_ref()).map(Some)
    }
}

/// For commands that also have [`WhenOptions`], whose --at then needs either --backups or --wal.
#[derive(Args, Clone, Debug)]
#[command(group(ArgGroup::new("times").args(["backups", "wal"])))]
#[command(mut_arg("at", |at| at.requires(Resettable::Reset).requires("times")))]
#[command(mut_arg("from", |from| from.conflicts_with(Resettable::Reset).conflicts_with("backups")))]
#[command(mut_arg("backups", |backups| backups.conflicts_with("LogOptions")))]
#[command(mut_arg("rev", |rev| rev.conflicts_with("LogOptions")))]
pub struct WalOptions {
    #[command(flatten)]
    pub log: LogOptions,
    /// Take the values as of entry INDEX [default: before the last deletion]
    #[arg(long, value_name = "INDEX", requires = "wal", conflicts_with_all = ["rev", "at"])]
    until_index: Option<u64>,
    /// Skip keys whose value is uncertain in the write-ahead log
    #[arg(long, requires = "wal", conflicts_with_all = ["rev", "backups"])]
    pub certain: bool,
}

impl WalOptions {
    /// Appends the flags that read the same log, as of the entry `index`, to a suggested command.
    pub fn add_to(&self, mut command: Suggestion, index: Option<u64>) -> Suggestion {
        if self.log.wal {
            command = command.words("--wal");
        }
        if let Some(directory) = &self.log.wal_dir {
            command = command.words("--wal-dir").arg(directory.display());
        }
        if let Some(base) = &self.log.base {
            command = command.words("--base").arg(base);
        }
        if let Some(index) = index {
            command = command.words("--until-index").arg(index);
        }
        command
    }

    /// Whether the flags select an entry of the log.
    pub fn has_end(&self, others: &WhenOptions) -> bool {
        self.until_index.is_some() || others.time.at.is_some()
    }

    /// The state that these flags and `others` select. With `--wal` but neither `--until-index` nor
    /// `--at`, that is the end of the log.
    pub fn given(&self, others: &WhenOptions, storage: &Storage) -> Result<Option<When>> {
        let Some(log) = self.log.open(others.from.as_ref(), storage)? else {
            return Ok(others.given());
        };
        let index = match (&others.time.at, self.until_index) {
            (Some(at), _) => {
                if let Some(warning) = &at.warning {
                    storage.reporter().warn_always(warning);
                }
                entry_before(&log, at.seconds, storage.reporter())?
            }
            (None, None) => log.log().end_with_tail()?,
            (None, until) => log.log().end(until)?,
        };
        Ok(Some(When::entry(&Arc::new(log), index)))
    }
}
