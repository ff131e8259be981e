//! Restores earlier states of keys, except for keys that were changed since.

use std::collections::{HashMap, HashSet};
use std::hash::BuildHasher;
use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::Progress;
use etcdtool_client::kv::Pair;
use etcdtool_client::{Connection, Result, lease};
use foldhash::fast::RandomState;
use tokio_util::sync::CancellationToken;

use crate::KeyChange;
use crate::read::lookup::without_duplicates;
use crate::undo::file::{KeyState, UndoFile, UndoLog, Undoable};
use crate::write::bulk::BulkOptions;
use crate::write::decision::Decision;
use crate::write::expiry::{LeaseChanges, missing_leases};
use crate::write::line_writer::{LineChange, LineWriter};
use crate::write::stats::{ImportStats, LineProblem};

/// The number of keys that are read together.
const MAX_PART: usize = 2048;

/// Hashes of the states that a dry run would have restored so far. Needed because an undo file can
/// have several writes per key.
#[derive(Default)]
struct Simulation {
    hasher: RandomState,
    states: HashMap<u64, u64>,
    lease_changes: LeaseChanges,
}

impl Simulation {
    fn restore(&mut self, undoable: &Undoable) {
        let key = self.hasher.hash_one(&undoable.key);
        let state = self.hasher.hash_one(&undoable.old);
        self.states.insert(key, state);

        if let Some(restored) = &undoable.old {
            let current = undoable.new.as_ref().map(|current| current.lease);
            self.lease_changes.add(&undoable.key, current, restored.lease != 0);
        }
    }

    /// Whether the key would have this state. `None` if the dry run has not restored the key.
    fn has(&self, key: &[u8], state: &Option<KeyState>) -> Option<bool> {
        let restored = self.states.get(&self.hasher.hash_one(key))?;
        Some(*restored == self.hasher.hash_one(state))
    }
}

pub struct Revert {
    writer: LineWriter<Undoable>,
    undo: Option<UndoLog>,
    /// Set in a dry run.
    simulation: Option<Simulation>,
    /// Caches whether each lease has expired.
    leases: HashMap<i64, bool>,
}

impl Revert {
    /// The connection must have no deadline; `timeout` applies to each response.
    pub fn new(
        connection: Connection,
        timeout: Duration,
        options: BulkOptions,
        undo: Option<UndoLog>,
        is_dry_run: bool,
    ) -> Self {
        Self {
            writer: LineWriter::new(connection, timeout, options, false),
            undo,
            simulation: is_dry_run.then(Simulation::default),
            leases: HashMap::new(),
        }
    }

    pub fn stats(&self) -> &ImportStats {
        &self.writer.stats
    }

    /// The keys that would begin or cease to expire; `None` unless this is a dry run.
    pub fn lease_changes(&self) -> Option<&LeaseChanges> {
        self.simulation.as_ref().map(|simulation| &simulation.lease_changes)
    }

    /// Counts keys as conflicts: they are not restored, because another client changed them.
    pub fn add_conflicts(&mut self, conflicts: &[KeyChange]) {
        for conflict in conflicts {
            let current = conflict.current.as_ref().map(Pair::from);
            let problem = LineProblem::changed(0, conflict.key(), current);
            self.writer.stats.add_problem(problem);
        }
    }

    /// Undoes an import, last write first. Restores only keys that still have the state that the
    /// import gave them.
    pub async fn run(
        &mut self,
        file: &mut UndoFile,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        let written = async {
            while let Some(undoables) = file.next()? {
                let undoables = self.without_expired(undoables).await;
                self.write(undoables, stop, progress).await?;
            }
            Ok(())
        }
        .await;
        let finished = self.writer.finish().await;
        written.and(finished)
    }

    /// Gives each key its wanted state, unless it has changed since the plan was made. Skips a
    /// key whose old lease ends in the meantime, because the key would have expired with it.
    pub async fn restore(
        &mut self,
        changes: Vec<KeyChange>,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        self.writer.skips_ended_leases = true;
        let written = async {
            let mut rest = changes.into_iter().map(Undoable::from);
            while rest.len() > 0 && !stop.is_cancelled() {
                let mut part = rest.by_ref().take(MAX_PART).collect();
                self.skip_ended_leases(&mut part, progress).await;
                self.write(part, stop, progress).await?;
            }
            Ok(())
        }
        .await;
        let finished = self.writer.finish().await;
        written.and(finished)
    }

    /// Adjusts the writes to the leases that have ended since they were planned.
    async fn skip_ended_leases(&mut self, undoables: &mut Vec<Undoable>, progress: &Progress) {
        let mut leases = HashSet::new();
        for undoable in undoables.iter().filter(|undoable| undoable.old.is_some()) {
            leases.extend(undoable.old.iter().chain(&undoable.new).map(|state| state.lease));
        }
        leases.remove(&0);
        // If a lookup fails, assume that the leases exist, and leave the decision to the writes.
        let ended = missing_leases(leases, &self.writer.connection).await.unwrap_or_default();

        let planned = undoables.len();
        undoables.retain_mut(|undoable| {
            // An expiry is no change by another client, so expect the key to be gone.
            undoable.new.take_if(|new| ended.contains(&new.lease));
            undoable.old.as_ref().is_none_or(|old| !ended.contains(&old.lease))
        });
        let skipped = (planned - undoables.len()) as u64;
        self.writer.stats.skipped += skipped;
        progress.advance(skipped);
    }

    /// Treats an old state whose lease has expired as absent, because the key would be gone by now.
    async fn without_expired(&mut self, mut undoables: Vec<Undoable>) -> Vec<Undoable> {
        for undoable in &mut undoables {
            let lease = undoable.old.as_ref().map_or(0, |old| old.lease);
            if lease != 0 && self.is_expired(lease).await {
                undoable.old = None;
            }
        }
        undoables
    }

    async fn is_expired(&mut self, lease: i64) -> bool {
        if let Some(&is_expired) = self.leases.get(&lease) {
            return is_expired;
        }
        // If the lookup fails, assume that the lease exists; the write will fail if it does not.
        let found =
            lease::time_to_live(&self.writer.connection.with_command_timeout(), lease, false).await;
        let is_expired = found.is_ok_and(|found| found.ttl < 0);
        self.leases.insert(lease, is_expired);
        is_expired
    }

    async fn write(
        &mut self,
        undoables: Vec<Undoable>,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        let undoables: Vec<_> = undoables.into_iter().map(Arc::new).collect();
        let parts = without_duplicates(&undoables, |undoable| undoable.key());
        for part in parts.into_iter().flat_map(|part| part.chunks(MAX_PART)) {
            if stop.is_cancelled() {
                return Ok(());
            }

            let undo = &mut self.undo;
            let simulation = &self.simulation;
            let decide = |undoable: &Undoable, current: Option<Pair<'_>>| {
                let has = |state: &Option<KeyState>| {
                    let simulated = simulation.as_ref().and_then(|it| it.has(&undoable.key, state));
                    simulated.unwrap_or_else(|| KeyState::is_same(state.as_ref(), current))
                };
                if has(&undoable.old) {
                    return Ok(Decision::Equal);
                }
                if !has(&undoable.new) {
                    return Ok(Decision::Conflict);
                }
                if let Some(undo) = undo {
                    let restored = undoable.old.as_ref().map(KeyState::pair);
                    undo.add(&undoable.key, current, restored)?;
                }
                Ok(Decision::Write)
            };

            let selected = self.writer.select(part, decide).await?;
            if let Some(undo) = &mut self.undo {
                undo.sync()?;
            }

            progress.advance((part.len() - selected.len()) as u64);
            for (undoable, revision) in selected {
                progress.advance(1);
                if let Some(simulation) = &mut self.simulation {
                    self.writer.stats.written += 1;
                    self.writer.stats.deleted += u64::from(undoable.old.is_none());
                    simulation.restore(&undoable);
                } else {
                    self.writer.write(&undoable, Some(revision)).await?;
                }
            }
        }
        self.writer.count_results().await
    }
}
