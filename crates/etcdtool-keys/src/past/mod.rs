//! Earlier states of keys, and the changes between those states and the current one.
//!
//! ```text
//! let state = args.source.when.get().open(&range, Purpose::Show, &cx.access()).await?;
//! ```
//!
//! | type | in | is |
//! |---|---|---|
//! | `WhenOptions`, `WalOptions` | `settings/options/when.rs` of etcdtool | the flags `--rev`, `--from`, `--at`, `--backups`, `--wal`, `--wal-dir`, `--base` and `--until-index` |
//! | [`When`] | here | what the flags mean, with a variant for each source. `open` returns a `State`: a `KeySource`, and the revision to ask it for |
//! | `LoggedHistory` | `wal/` | a write-ahead log with its start. `model/` of etcd-files applies its requests; the `State` then has `Doubts`, and `KeyRules` add what Kubernetes shows about a key |
//! | `Purpose` | here | whether the keys are shown or written to a cluster, which decides how the backups' cluster is chosen and checked |
//! | `Address` | `address.rs` of etcdtool-backups | a file, standard input or an object; made once from an argument |
//! | `Snapshot` | `snapshot/` of etcdtool-backups | the database at an address. `read` fails for damage; `inspect` returns the damage |
//! | `Catalog`, `KnownTimes` | `catalog/` of etcdtool-backups | the backups of a location, and the rules that choose one |
//! | `Changes`, `Route` | `changes/` of etcdtool-backups | the files of `backup follow` with their links. `route` finds the snapshot and the files for a time or a revision, or names the gap; `Route::open` builds the database |
//!
//! Each command has its own default: `undelete` finds the last deletion and `revert` the last
//! change, and each then builds a `When`. `history` and `kube log` show changes instead of a state,
//! so they use `ChosenTimeline`.
//!
//! A write-ahead log has requests, a watch has results, and snapshots have gaps, so these three
//! have no common type. `tests/cli/kv/sources.rs` runs each command with each source.

pub mod backups;
pub mod deletion;
pub mod earlier;
#[cfg(test)]
mod fixtures;
pub mod history;
pub mod newest;
pub mod restoration;
pub mod revert;
mod revision;
mod time;
pub mod undelete;
pub mod wal;

use std::collections::HashMap;
use std::sync::Arc;

use etcd_files::Backend;
use etcdtool_backups::changes::{Damage, Route};
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_backups::{Address, Storage, snapshot_or_newest_backup};
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Connector, Result};

use self::backups::Backups;
use self::newest::LaterChanges;
use self::wal::{Doubts, KeyRules, LoggedHistory};
use crate::{KeyFile, KeySource};

/// Which state of the keys a command should read. Revision 0 means the latest.
#[derive(Clone)]
pub enum When {
    Cluster {
        revision: i64,
    },
    Snapshot {
        address: Address,
        /// The cluster to read, if the address is a location of backups.
        cluster: Option<u64>,
        revision: i64,
    },
    Time {
        at: TypedTime,
        backups: Backups,
    },
    /// A revision that the cluster or the backups have.
    Revision {
        revision: i64,
        backups: Backups,
    },
    /// A snapshot with the changes of `backup follow`.
    Changes(Arc<Route>),
    /// The state after the log entry `index`. The log is already open, because commands search it
    /// to find their default entry.
    Wal {
        log: Arc<LoggedHistory>,
        index: u64,
        rules: Option<Arc<dyn KeyRules>>,
    },
}

/// Why an earlier state is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Show,
    /// The keys will be written to a cluster.
    Restore,
}

/// Access to the cluster and to backup storage.
pub struct Access<'a> {
    pub connector: &'a Connector,
    pub storage: Storage,
    /// Set by a command that overwrites keys, to refuse the backups of another cluster. Otherwise
    /// they only cause a warning.
    pub cluster_guard: Option<ClusterGuard>,
    /// Set by a command that writes keys, to refuse the newest backup of a location if the cluster
    /// may have lost its data before it.
    pub guards_timeline: bool,
}

/// The flags that let a command overwrite keys from another cluster's backups.
#[derive(Clone, Copy)]
pub struct ClusterGuard {
    /// The cluster that `--cluster-id` names.
    pub allowed: Option<u64>,
    pub is_forced: bool,
}

/// An opened [`When`]: the source to read its keys from.
pub struct State {
    pub keys: KeySource,
    /// The revision to ask `keys` for.
    pub revision: i64,
    /// What is uncertain about the keys. Set only for a write-ahead log.
    pub doubts: Option<Doubts>,
    /// Set if the keys are restored from a location's newest snapshot, without a revision, and
    /// `backup follow` has continued that snapshot.
    pub later_changes: Option<LaterChanges>,
}

impl State {
    /// The TTL of each lease in a snapshot or log. Empty for a cluster, which keeps no record of
    /// ended leases.
    pub fn ttls(&self) -> Result<HashMap<i64, i64>> {
        let read = |backend: &Backend<'_>| {
            let leases = backend.leases().map(|it| it.map(|it| (it.id, it.ttl)));
            Ok(leases.collect::<std::result::Result<_, _>>()?)
        };
        match (&self.doubts, &self.keys) {
            (Some(doubts), _) => Ok(doubts.ttls.clone()),
            (None, KeySource::File(file)) => file.snapshot().read(Verify::PagesRead, read),
            (None, KeySource::Cluster(_)) => Ok(HashMap::new()),
        }
    }
}

impl When {
    pub const NOW: Self = Self::Cluster { revision: 0 };

    /// The latest state in a snapshot.
    pub fn snapshot(address: Address) -> Self {
        Self::Snapshot { address, cluster: None, revision: 0 }
    }

    /// The state after an entry of a log.
    pub fn entry(log: &Arc<LoggedHistory>, index: u64) -> Self {
        Self::Wal { log: Arc::clone(log), index, rules: None }
    }

    /// Resolves this state to a key source, which may lack keys outside `range`. A local snapshot
    /// or the cluster is not read yet.
    pub async fn open(
        &self,
        range: &KeyRange,
        purpose: Purpose,
        access: &Access<'_>,
    ) -> Result<State> {
        let mut later_changes = None;
        let (keys, revision, doubts) = match self {
            Self::Cluster { revision } => {
                (access.connector.endless_connection().into(), *revision, None)
            }
            Self::Snapshot { address, cluster, revision } if purpose == Purpose::Restore => {
                let (snapshot, later) =
                    Box::pin(newest::to_restore(address, *cluster, access)).await?;
                if *revision == 0 {
                    later_changes = later;
                }
                (KeyFile::new(snapshot).into(), *revision, None)
            }
            Self::Snapshot { address, cluster, revision } => {
                (access.file_or_newest_backup(address, *cluster), *revision, None)
            }
            Self::Time { at, backups } => {
                if let Some(warning) = &at.warning {
                    access.warn(warning, purpose);
                }
                let backups = backups.clone().at(Some(at));
                let known = Box::pin(time::resolve(at.seconds, &backups, purpose, access)).await?;
                match known {
                    // `resolve` has already checked the cluster of this backup.
                    Self::Snapshot { address, .. } => (access.file(&address), 0, None),
                    known => return Box::pin(known.open(range, purpose, access)).await,
                }
            }
            Self::Revision { revision, backups } => {
                let request =
                    revision::Request { revision: *revision, backups, range, purpose, access };
                (Box::pin(request.open()).await?, *revision, None)
            }
            Self::Changes(route) => {
                let snapshot = route.open(u64::MAX, Damage::Report, &access.storage)?;
                (KeyFile::new(snapshot).into(), 0, None)
            }
            Self::Wal { log, index, rules } => {
                let (keys, doubts) = log.keys_at(range, *index, rules.as_deref())?;
                (keys, 0, Some(doubts))
            }
        };
        Ok(State { keys, revision, doubts, later_changes })
    }
}

impl Access<'_> {
    /// Warns that the state may not be the intended one. If keys will be written, the warning
    /// ignores `--quiet`.
    fn warn(&self, message: &str, purpose: Purpose) {
        match purpose {
            Purpose::Restore => self.storage.reporter().warn_always_once(message),
            Purpose::Show => self.storage.reporter().warn(message),
        }
    }

    /// The keys of a snapshot, which is not read yet.
    pub fn file(&self, address: &Address) -> KeySource {
        KeyFile::new(Snapshot::new(address, &self.storage)).into()
    }

    /// The keys of a snapshot, or of a location's newest backup, without asking the live cluster.
    pub fn file_or_newest_backup(&self, address: &Address, cluster: Option<u64>) -> KeySource {
        KeyFile::new(snapshot_or_newest_backup(address, cluster, &self.storage)).into()
    }

    /// The snapshot at `address` if one is given, otherwise the cluster.
    pub fn file_or_cluster(&self, address: Option<&Address>) -> KeySource {
        match address {
            Some(address) => self.file_or_newest_backup(address, None),
            None => self.connector.endless_connection().into(),
        }
    }
}
