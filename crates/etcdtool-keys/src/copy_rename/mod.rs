//! `copy` and `rename`: writes keys with another prefix.

mod rename;

use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use schemars::JsonSchema;
use serde::Serialize;
use tokio_util::sync::CancellationToken;

pub use self::rename::{
    RenamePreview, are_targets_unchanged, check_rename, preview_rename, rename_atomically,
};
use etcdtool_client::base::Progress;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{Compare, GetRequest, KeyRange, Pair, Write};
use etcdtool_client::{Connection, Error, Result};

use crate::kubernetes::BrokenObjects;
use crate::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use crate::write::expiry::LeaseChanges;
use crate::{PrefixRewrite, SortedKeys, at_revision, count_keys};

#[derive(Clone)]
pub struct CopyRequest {
    pub source: Connection,
    pub destination: Connection,
    /// Whether source and destination are the same cluster. If not, no lease can be kept.
    pub is_one_cluster: bool,
    pub leased: LeasePolicy,
    pub rewrite: PrefixRewrite,
    /// Whether `rewrite` holds exact key names instead of prefixes.
    pub is_exact: bool,
    /// The timeout for each part of a response.
    pub timeout: Duration,
}

/// What happens to a source key that has a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeasePolicy {
    /// The copy gets the same lease. The lease does not exist in another cluster, so the key is
    /// left out there.
    Keep,
    /// Like `Keep`, but leaves the key out if its copy could lock the lease's owner out.
    KeepIfHarmless,
    Skip,
    /// The copy has no lease, and never expires.
    Drop,
}

impl CopyRequest {
    /// The keys that are read.
    pub fn source_keys(&self) -> KeyRange {
        self.range(self.rewrite.from())
    }

    /// The keys that can be written.
    pub fn destination_keys(&self) -> KeyRange {
        self.range(self.rewrite.to())
    }

    fn range(&self, name: &[u8]) -> KeyRange {
        if self.is_exact { KeyRange::single(name) } else { KeyRange::prefix(name) }
    }

    /// The lease of the copy of a key with this lease; `None` if the key is left out.
    async fn new_lease(&self, lease: i64) -> Result<Option<i64>> {
        let keeps = match self.leased {
            _ if lease == 0 => true,
            LeasePolicy::Drop => return Ok(Some(0)),
            LeasePolicy::Skip => false,
            _ if !self.is_one_cluster => false,
            LeasePolicy::Keep => true,
            LeasePolicy::KeepIfHarmless => {
                Box::pin(self.rewrite.may_share_lease(&self.destination)).await?
            }
        };
        Ok(keeps.then_some(lease))
    }

    /// The number of keys in a range at the source.
    pub async fn count(&self, keys: KeyRange) -> Result<u64> {
        let request = GetRequest::of(keys);
        let counted = count_keys(self.source.clone(), request, self.timeout).await?;
        Ok(counted.keys)
    }
}

/// How keys are written.
#[derive(Clone, Copy)]
pub struct CopyOptions<'a> {
    /// Whether to keep keys that already exist at the destination.
    pub if_absent: bool,
    /// The destination revision at which the user confirmed. Keys written after it are not
    /// overwritten.
    pub confirmed_at: Option<i64>,
    pub is_dry_run: bool,
    pub stop: &'a CancellationToken,
    /// Receives the number of keys.
    pub progress: &'a Progress,
}

/// The number of keys by result.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct CopyStats {
    /// Number of keys that did not exist at the destination.
    pub new: u64,
    /// Number of keys that had another value or lease at the destination.
    pub changed: u64,
    /// Number of keys with the same value and lease at the destination: `copy` does not write them,
    /// `rename` does.
    pub equal: u64,
    /// Number of keys left alone because their condition was not met.
    pub unmet: u64,
    /// Number of keys that the servers refused.
    pub refused: u64,
    /// Number of keys that lost their lease.
    pub leases_dropped: u64,
    /// Number of keys that `copy` left out because they have a lease.
    pub left_out: u64,
    /// Whether a key was left alone because it is newer than [`CopyOptions::confirmed_at`].
    #[serde(skip)]
    pub has_kept_later_write: bool,
    /// The first error of a refused key.
    #[serde(skip)]
    pub refusal: Option<Box<Error>>,
    /// Whether a denied key has a lease, whose other keys can be the cause.
    #[serde(skip)]
    pub has_denied_lease: bool,
    #[serde(skip)]
    pub broken_objects: BrokenObjects,
    /// The keys at the destination that would begin or cease to expire. Only a dry run counts them.
    #[serde(skip)]
    pub lease_changes: LeaseChanges,
}

impl CopyStats {
    /// Counts a write that a dry run leaves out.
    fn add_planned(&mut self, copy: &KeyCopy) {
        self.add_written(copy.result());
        self.lease_changes.add(&copy.new_key, copy.target_lease, copy.new_lease != 0);
    }

    fn add_written(&mut self, effect: Effect) {
        match effect.state {
            TargetState::Absent => self.new += 1,
            TargetState::Different => self.changed += 1,
            TargetState::Equal => self.equal += 1,
        }
        self.leases_dropped += u64::from(effect.drops_lease);
    }

    /// Counts the results since the last call.
    fn add_results(&mut self, bulk: &mut BulkWriter<Effect>) {
        for (effect, result) in bulk.results() {
            match result {
                WriteResult::Written(_) => self.add_written(effect),
                WriteResult::Unmet { .. } => self.unmet += 1,
                WriteResult::Refused(error) => {
                    self.refused += 1;
                    self.has_denied_lease |= effect.has_lease && error.kind() == Kind::Refused;
                    self.refusal.get_or_insert(error);
                }
            }
        }
    }

    /// The keys that are at the destination now.
    pub fn done(&self) -> u64 {
        self.new + self.changed + self.equal
    }

    pub fn all(&self) -> u64 {
        self.done() + self.unmet + self.refused + self.left_out
    }
}

/// The current state of a destination key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TargetState {
    Absent,
    Different,
    /// The key already has the value and lease that it would get.
    Equal,
}

/// The facts about a write that [`CopyStats`] counts.
#[derive(Clone, Copy, Debug)]
struct Effect {
    state: TargetState,
    has_lease: bool,
    drops_lease: bool,
}

#[derive(Clone, Debug)]
pub struct KeyCopy {
    kv: PbKeyValue,
    new_key: Vec<u8>,
    new_lease: i64,
    /// Whether the key must not be written, because of its lease.
    is_left_out: bool,
    state: TargetState,
    /// The destination key's modification revision; 0 if it is absent.
    target_revision: i64,
    /// The destination key's lease; `None` if the key is absent.
    target_lease: Option<i64>,
}

impl KeyCopy {
    /// A condition that the source key has not changed since it was read.
    fn is_unchanged(&self) -> Compare {
        at_revision(&self.kv.key, self.kv.mod_revision)
    }

    fn is_absent(&self) -> Compare {
        at_revision(&self.new_key, 0)
    }

    fn put(&self) -> Write<'_> {
        Write::Put { key: &self.new_key, value: &self.kv.value, lease: self.new_lease }
    }

    fn delete(&self) -> Write<'_> {
        Write::Delete { key: &self.kv.key }
    }

    fn result(&self) -> Effect {
        Effect {
            state: self.state,
            has_lease: self.new_lease != 0,
            drops_lease: self.kv.lease != self.new_lease,
        }
    }
}

/// Reads source and destination keys side by side. This works because replacing the prefix keeps
/// the key order.
struct KeyCopies {
    source: SortedKeys,
    destination: SortedKeys,
    request: CopyRequest,
    /// Kubernetes objects at the destination that would be overwritten with other data.
    broken_objects: BrokenObjects,
}

impl KeyCopies {
    async fn start(request: &CopyRequest) -> Result<Self> {
        let timeout = request.timeout;
        let read = async |connection: &Connection, keys| {
            let request = GetRequest::of(keys);
            let convert = Box::new(|pair: Pair<'_>| Some(pair.into()));
            SortedKeys::start(connection.clone(), request, timeout, convert).await
        };
        Ok(Self {
            source: read(&request.source, request.source_keys()).await?,
            destination: read(&request.destination, request.destination_keys()).await?,
            request: request.clone(),
            broken_objects: BrokenObjects::default(),
        })
    }

    async fn next(&mut self) -> Result<Option<KeyCopy>> {
        self.source.peek().await?;
        let Some(kv) = self.source.take() else {
            return Ok(None);
        };
        let new_key = self.request.rewrite.apply(&kv.key);
        let new_lease = self.request.new_lease(kv.lease).await?;
        let is_left_out = new_lease.is_none();
        if !is_left_out {
            let reporter = self.request.source.reporter();
            self.request.rewrite.warn_if_undecryptable(&new_key, &kv.value, reporter);
        }
        let new_lease = new_lease.unwrap_or(0);
        let current = self.destination.find(&new_key).await?;
        let target_revision = current.as_ref().map_or(0, |current| current.mod_revision);
        let target_lease = current.as_ref().map(|current| current.lease);
        let state = match current {
            None => TargetState::Absent,
            Some(current)
                if current.value == kv.value && (is_left_out || current.lease == new_lease) =>
            {
                TargetState::Equal
            }
            Some(_) if is_left_out => TargetState::Different,
            Some(current) => {
                let broken = &mut self.broken_objects;
                broken.check(&new_key, &current.value, &kv.value);
                TargetState::Different
            }
        };
        Ok(Some(KeyCopy {
            kv,
            new_key,
            new_lease,
            is_left_out,
            state,
            target_revision,
            target_lease,
        }))
    }
}

/// Copies the keys that differ, or only counts them. Returns the source's revision. With
/// `if_absent`, existing keys are kept.
pub async fn copy(request: &CopyRequest, options: CopyOptions<'_>) -> Result<(i64, CopyStats)> {
    write_all(request, false, options).await
}

/// Renames one key after the other. Each key always exists under one of its names.
pub async fn rename_one_by_one(
    request: &CopyRequest,
    options: CopyOptions<'_>,
) -> Result<(i64, CopyStats)> {
    write_all(request, true, options).await
}

/// Copies or renames all keys. After a stop, waits for the writes that were already sent.
async fn write_all(
    request: &CopyRequest,
    is_rename: bool,
    options: CopyOptions<'_>,
) -> Result<(i64, CopyStats)> {
    let if_absent = options.if_absent;
    let is_dry_run = options.is_dry_run;
    let confirmed_at = options.confirmed_at.unwrap_or(i64::MAX);
    let mut copies = KeyCopies::start(request).await?;
    let bulk_options = BulkOptions { stop: options.stop.clone(), ..BulkOptions::default() };
    let mut bulk = BulkWriter::new(request.destination.clone(), bulk_options);
    let mut stats = CopyStats::default();
    let stop = options.stop;

    let written = async {
        loop {
            let copy = tokio::select! {
                biased;
                () = stop.cancelled() => break,
                copy = copies.next() => copy?,
            };
            let Some(copy) = copy else {
                break;
            };

            options.progress.advance(1);
            match copy.state {
                TargetState::Equal if !is_rename => stats.equal += 1,
                TargetState::Different if !is_rename && if_absent => stats.unmet += 1,
                _ if copy.is_left_out => stats.left_out += 1,
                _ if copy.target_revision > confirmed_at => {
                    stats.unmet += 1;
                    stats.has_kept_later_write = true;
                }
                _ if is_dry_run => stats.add_planned(&copy),
                _ => {
                    let unchanged = is_rename.then(|| copy.is_unchanged());
                    let absent = if_absent.then(|| copy.is_absent());
                    let conditions: Vec<_> = unchanged.into_iter().chain(absent).collect();
                    let delete = is_rename.then(|| copy.delete());
                    let writes: Vec<_> = [copy.put()].into_iter().chain(delete).collect();
                    let entry = Entry { conditions: &conditions, writes: &writes };
                    bulk.write(entry, copy.result()).await?;
                    stats.add_results(&mut bulk);
                }
            }
        }
        Ok(())
    };
    let written: Result<()> = written.await;

    // Even after an error, the writes in flight are counted.
    let finished = bulk.finish().await;
    stats.add_results(&mut bulk);
    match finished.and(written) {
        Ok(()) => {}
        // After a signal, the command stops waiting for the cluster, so being unreachable is not an
        // error.
        Err(error) if options.stop.is_cancelled() && error.kind() == Kind::Unreachable => {}
        Err(error) if is_dry_run => return Err(error),
        Err(error) => {
            let renamed = if is_rename { stats.equal } else { 0 };
            return Err(error.after_writing(stats.new + stats.changed + renamed));
        }
    }

    if !if_absent {
        stats.broken_objects = copies.broken_objects;
    }
    Ok((copies.source.revision(), stats))
}
