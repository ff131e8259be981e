//! The position of a mirror, saved so that no change is lost or repeated after a restart.

mod cluster;
mod data;
mod file;

use std::sync::Arc;
use std::time::Duration;

use ring::digest::{SHA256, digest};
use tokio::time::Instant;

pub(super) use self::cluster::{Cluster, OtherMirror};
pub(super) use self::data::CheckpointData;
use self::data::DestinationState;
pub(crate) use self::data::is_checkpoint;
pub use self::file::CheckpointFile;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{printable, to_hex};
use etcdtool_client::cluster::{Position, Witness};
use etcdtool_client::kv::{Batch, Compare, KeyRange, NESTED_OPERATIONS, OPERATIONS, Write};
use etcdtool_client::{Backoff, Error, Result};

use super::leases::LeaseState;
use super::{CHECKPOINT_PREFIX, write_error};
use crate::retry::{RETRY_DELAY, Repetition};
use crate::{PrefixRewrite, at_revision};

/// Where the checkpoint is saved.
#[derive(Clone, Debug)]
pub enum CheckpointLocation {
    /// At the destination, below [`CHECKPOINT_PREFIX`].
    DefaultKey,
    /// At the destination.
    Key(Vec<u8>),
    File(Arc<CheckpointFile>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Committed {
    Done,
    /// The destination refuses the size of the transaction.
    TooLarge,
    /// Another mirror has written the checkpoint, so nothing was written.
    TakenOver,
}

/// The checkpoint of a running mirror.
pub(super) struct Checkpoint {
    destination: Cluster,
    data: CheckpointData,
    storage: Storage,
    /// Whether the destination was restored from a snapshot after the saved checkpoint.
    is_destination_restored: bool,
}

enum Storage {
    /// Written in the same transactions as the changes.
    Key {
        key: Vec<u8>,
        /// The revision of the last checkpoint; 0 if there is none.
        mod_revision: i64,
    },
    /// A checkpoint file, written after each transaction. No checkpoint key shows whether a
    /// transaction was applied, so the transaction is retried if its response is lost. Each write
    /// requires its key to be unchanged since the last response, so a late copy cannot overwrite or
    /// delete a newer value. It can still bring back a deleted key, which looks unchanged.
    File {
        file: Arc<CheckpointFile>,
        /// The destination's last known position.
        destination: Position,
        keys: KeyRange,
        /// When the destination was last checked for a restore.
        checked: Instant,
    },
}

/// How often a mirror with a checkpoint file checks for a restored destination. It may write to one
/// for this long.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// The maximum number of attempts to take over from a running mirror, which writes its checkpoint
/// all the time.
const MAX_CLAIMS: usize = 100;

fn default_key(source_cluster: u64, rewrite: &PrefixRewrite) -> Vec<u8> {
    let prefixes = [rewrite.from(), b"\0", rewrite.to()].concat();
    let digest = digest(&SHA256, &prefixes);
    let key = format!("{source_cluster:x}/{:.16}", to_hex(digest.as_ref()));
    [CHECKPOINT_PREFIX, key.as_bytes()].concat()
}

impl Checkpoint {
    /// Reads the checkpoint from which a run would resume, without writing anything. Its revision
    /// is 0 if there is none.
    pub(super) async fn read(
        destination: Cluster,
        place: &CheckpointLocation,
        source_cluster: u64,
        rewrite: &PrefixRewrite,
    ) -> Result<Self> {
        let data = CheckpointData::new(source_cluster, rewrite);
        let key = match place {
            CheckpointLocation::DefaultKey => default_key(source_cluster, rewrite),
            CheckpointLocation::Key(key) => key.clone(),
            CheckpointLocation::File(file) => {
                return Self::read_file(destination, file, data, rewrite).await;
            }
        };

        let mut checkpoint = Self {
            destination,
            data,
            storage: Storage::Key { key: key.clone(), mod_revision: 0 },
            is_destination_restored: false,
        };
        checkpoint.resume_from_key(&key).await?;
        Ok(checkpoint)
    }

    /// Takes over the checkpoint. Any other process running this mirror then fails on its next
    /// transaction.
    pub(super) async fn claim(&mut self) -> Result<()> {
        for _ in 0..MAX_CLAIMS {
            if self.advance(self.data.clone(), &[]).await? == Committed::Done {
                return Ok(());
            }
            if let Storage::Key { key, .. } = &self.storage {
                self.resume_from_key(&key.clone()).await?;
            }
        }
        Err(self.taken_over())
    }

    async fn resume_from_key(&mut self, key: &[u8]) -> Result<()> {
        let Some((saved, revision)) = self.read_key(key).await? else {
            return Ok(());
        };
        if !saved.has_same_mirror(&self.data) {
            let message = format!("'{}' is the checkpoint of another mirror", printable(key));
            return Err(Error::new(Kind::ConditionNotMet, message)
                .hint(format!("it belongs to {}", saved.mirror())));
        }
        self.data.resume_from(&saved);
        self.set_mod_revision(revision);
        Ok(())
    }

    async fn read_file(
        destination: Cluster,
        file: &Arc<CheckpointFile>,
        mut data: CheckpointData,
        rewrite: &PrefixRewrite,
    ) -> Result<Self> {
        let keys = KeyRange::prefix(rewrite.to());
        let position = destination.position(&keys).await;
        let position = position.map_err(|error| error.about("reading the checkpoint"))?;
        let cluster = format!("{:x}", position.cluster);

        let mut is_destination_restored = false;
        if let Some(saved) = file.read()? {
            if !saved.has_same_mirror(&data) {
                return Err(file.unusable(format!("it belongs to {}", saved.mirror())));
            }
            let state = saved.destination.as_ref();
            let Some(state) = state.filter(|state| state.cluster == cluster) else {
                return Err(file.unusable("it belongs to a mirror with a different destination"));
            };
            // A restored destination lacks changes, so all keys must be compared.
            is_destination_restored = position.has_left(&state.position());
            if !is_destination_restored {
                data.resume_from(&saved);
            }
        }

        Ok(Self {
            destination,
            data,
            storage: Storage::File {
                file: Arc::clone(file),
                destination: position,
                keys,
                checked: Instant::now(),
            },
            is_destination_restored,
        })
    }

    pub(super) fn data(&self) -> &CheckpointData {
        &self.data
    }

    /// The maximum number of changes in a transaction with default server settings.
    pub(super) async fn max_changes(&self) -> usize {
        match &self.storage {
            Storage::Key { .. } => {
                if self.destination.connection.may_nest().await {
                    NESTED_OPERATIONS - 1
                } else {
                    OPERATIONS - 1
                }
            }
            // Every change has a condition, and conditions cannot be nested, so the plain operation
            // limit applies.
            Storage::File { .. } => OPERATIONS,
        }
    }

    pub(super) fn is_in_file(&self) -> bool {
        matches!(self.storage, Storage::File { .. })
    }

    pub(super) fn is_destination_restored(&self) -> bool {
        self.is_destination_restored
    }

    /// Whether an earlier run has completed the first copy.
    pub(super) fn is_started(&self) -> bool {
        self.data.revision > 0 || self.data.extra.is_some() || self.is_destination_restored
    }

    /// Saves the state of the source with the next checkpoint.
    pub(super) fn set_source(&mut self, source: &Position) {
        self.data.set_source(source);
    }

    /// Raises the lower bound on the source's surplus (raft index minus revision), to be saved with
    /// the next checkpoint.
    pub(super) fn note_source_surplus(&mut self, surplus: Option<i64>) {
        self.data.source_surplus = self.data.source_surplus.max(surplus);
    }

    /// Records a newer write at the source, to be saved with the next checkpoint.
    pub(super) fn note_write(&mut self, write: Option<&Witness>) {
        Witness::note(&mut self.data.last_writes, write);
    }

    /// Records that a compaction has hidden changes, to be saved with the next checkpoint.
    pub(super) fn note_gap(&mut self) {
        self.data.has_gap = true;
    }

    /// Accepts this number of keys that only the destination has, with the next checkpoint.
    pub(super) fn accept_extra(&mut self, keys: u64) {
        self.data.extra = Some(keys);
        self.data.has_gap = false;
    }

    /// Saves the state of the copies' leases with the next checkpoint.
    pub(super) fn set_leases(&mut self, state: LeaseState) {
        self.data.leases = state;
    }

    /// The destination's revision when the checkpoint was last written.
    pub(super) fn destination_revision(&self) -> i64 {
        match &self.storage {
            Storage::Key { mod_revision, .. } => *mod_revision,
            Storage::File { destination, .. } => destination.revision,
        }
    }

    pub(super) fn forget_write(&mut self) {
        self.data.last_writes = None;
    }

    /// Records that the source was restored, so that every run fails until one has `--force`. The
    /// source's revision alone would soon catch up and hide the restore.
    pub(super) async fn save_restored_source(&mut self) -> Result<()> {
        self.data.mark_source_restored();
        self.save(self.data.revision).await
    }

    /// The conditions that fail after another mirror has taken over.
    pub(super) fn guard(&self) -> Vec<Compare> {
        match &self.storage {
            Storage::Key { key, mod_revision } => vec![at_revision(key, *mod_revision)],
            Storage::File { .. } => Vec::new(),
        }
    }

    /// The content of a checkpoint at this position.
    pub(super) fn at(&self, revision: i64, within: usize) -> CheckpointData {
        let mut data = self.data.clone();
        data.revision = revision;
        data.within = within;
        data
    }

    pub(super) async fn save(&mut self, revision: i64) -> Result<()> {
        self.save_data(self.at(revision, 0)).await
    }

    /// Saves the checkpoint at its present position, which can be within a revision.
    pub(super) async fn save_in_place(&mut self) -> Result<()> {
        self.save_data(self.data.clone()).await
    }

    async fn save_data(&mut self, data: CheckpointData) -> Result<()> {
        match self.advance(data, &[]).await? {
            Committed::TakenOver => Err(self.taken_over()),
            Committed::Done | Committed::TooLarge => Ok(()),
        }
    }

    /// Writes the changes and the checkpoint that follows them. With a checkpoint key, both are
    /// applied exactly once, even if responses are lost. With a file, changes may be applied again
    /// after a crash.
    pub(super) async fn advance(
        &mut self,
        mut data: CheckpointData,
        writes: &[Write<'_>],
    ) -> Result<Committed> {
        data.number = self.data.number + 1;
        let value = serde_json::to_vec(&data).map_err(|error| Error::failed(error.to_string()))?;

        let start = Instant::now();
        let mut has_reconnected = false;
        let mut backoff = Backoff::new(RETRY_DELAY);
        while !(self.is_in_file() && writes.is_empty()) {
            let mut batch = Batch::guarded(&self.conditions(writes));
            if let Storage::Key { key, .. } = &self.storage {
                let value = &value;
                let lease = 0;
                batch.add(&[], &[Write::Put { key, value, lease }]);
            }
            batch.add(&[], writes);

            let connection = self.destination.connection.with_command_timeout();
            let written = if self.is_in_file() {
                connection.write(&batch).await
            } else {
                connection.write_atomically(&batch).await
            };

            match written {
                Ok(answer) => {
                    let is_applied = match &mut self.storage {
                        // Record this revision, because later writes require their keys to be
                        // unchanged since this response.
                        Storage::File { .. } => {
                            self.note_destination(Some(answer.revision), has_reconnected).await?;
                            answer.succeeded
                        }
                        Storage::Key { mod_revision, .. } if answer.succeeded => {
                            *mod_revision = answer.revision;
                            true
                        }
                        // The guard failed. Check whether our own earlier attempt was applied and
                        // only its response was lost.
                        Storage::Key { key, .. } => {
                            let key = key.clone();
                            match self.read_key(&key).await? {
                                Some((saved, revision)) if saved == data => {
                                    self.set_mod_revision(revision);
                                    true
                                }
                                _ => return Ok(Committed::TakenOver),
                            }
                        }
                    };
                    if is_applied {
                        break;
                    }
                }
                Err(error) if error.is_request_too_large() => return Ok(Committed::TooLarge),
                Err(error) => {
                    self.wait_for_retry(error.into(), start, &mut backoff).await?;
                    has_reconnected = true;
                }
            }
        }

        if writes.is_empty() {
            // A comparison may have written keys, so refresh the destination's revision.
            self.note_destination(None, true).await?;
        }
        if let Storage::File { file, destination, .. } = &self.storage {
            data.destination = Some(DestinationState::new(destination));
            file.save(&data)?;
        }

        self.destination.stats.update(|stats| {
            stats.destination_reconnects += u64::from(has_reconnected);
            stats.revision = data.revision;
            stats.has_unfenced_write = false;
        });
        self.data = data;
        Ok(Committed::Done)
    }

    /// Records the destination's revision after a write, or asks for it. Fails if the destination
    /// was restored. Only a checkpoint file needs this check, because a checkpoint key is rolled
    /// back together with the data.
    async fn note_destination(&mut self, written: Option<i64>, must_ask: bool) -> Result<()> {
        let Storage::File { destination, keys, checked, .. } = &mut self.storage else {
            return Ok(());
        };
        let mut now = Position { revision: written.unwrap_or_default(), ..Position::default() };
        if must_ask || checked.elapsed() >= CHECK_INTERVAL {
            now = self.destination.position(keys).await?;
            *checked = Instant::now();
        }
        now.revision = written.unwrap_or(now.revision);
        if now.has_left(destination) {
            let message = "the destination is missing mirrored changes, probably because it was restored from a snapshot";
            return Err(Error::new(Kind::ConditionNotMet, message)
                .hint("start the mirror again, which compares all keys"));
        }
        destination.advance(&now);
        Ok(())
    }

    fn conditions(&self, writes: &[Write<'_>]) -> Vec<Compare> {
        match &self.storage {
            Storage::Key { .. } => self.guard(),
            Storage::File { destination, .. } => writes
                .iter()
                .map(|write| Compare::unchanged_since(write.key(), destination.revision))
                .collect(),
        }
    }

    fn set_mod_revision(&mut self, revision: i64) {
        if let Storage::Key { mod_revision, .. } = &mut self.storage {
            *mod_revision = revision;
        }
    }

    /// Records a write without a response, which only the next checkpoint fences.
    pub(super) fn note_error(&self, error: &Error) {
        if error.kind() == Kind::OutcomeUnknown && !self.is_in_file() {
            self.destination.stats.update(|stats| stats.has_unfenced_write = true);
        }
    }

    async fn wait_for_retry(
        &self,
        error: Error,
        start: Instant,
        backoff: &mut Backoff,
    ) -> Result<()> {
        self.note_error(&error);
        let repetition =
            if self.is_in_file() { Repetition::WithWarning } else { Repetition::Harmless };
        if !repetition.allows(&error) {
            return Err(write_error(error));
        }
        if !self.destination.retry_policy.allows(start.elapsed()) {
            // Report an unknown outcome as unreachable, because after a restart the checkpoint
            // shows whether the transaction was applied.
            return Err(if error.kind() == Kind::OutcomeUnknown {
                Error::new(Kind::Unreachable, "writing to the destination failed").because(&error)
            } else {
                write_error(error)
            });
        }
        let pause = backoff.pause(self.destination.retry_policy.time_left(start.elapsed()));
        repetition.prepare(&self.destination.connection, &error, pause).await;
        Ok(())
    }

    /// Returns the checkpoint at the destination, and its revision.
    async fn read_key(&self, key: &[u8]) -> Result<Option<(CheckpointData, i64)>> {
        let response = self.destination.read(KeyRange::single(key)).await?;
        let Some(kv) = response.kvs.first() else {
            return Ok(None);
        };
        let data = CheckpointData::parse(&kv.value).map_err(|_| {
            let key = printable(key);
            let message = format!("'{key}' is not a checkpoint that this version supports");
            Error::new(Kind::ConditionNotMet, message).hint("use another key with --checkpoint-key")
        })?;
        Ok(Some((data, kv.mod_revision)))
    }

    pub(super) fn taken_over(&self) -> Error {
        let message = "another mirror has taken over";
        let (message, hint) = match &self.storage {
            Storage::Key { key, .. } => (
                format!("{message}: '{}' has changed", printable(key)),
                "only one process can run a mirror; use --checkpoint-key to separate two mirrors",
            ),
            Storage::File { .. } => (message.to_owned(), "run only one process for each mirror"),
        };
        Error::new(Kind::ConditionNotMet, message).hint(hint)
    }
}
