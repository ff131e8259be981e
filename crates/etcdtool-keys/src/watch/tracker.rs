//! Tracks the position of a watch with `--cursor` or `--resync`, and the keys that exist at that
//! position.

use etcdtool_client::base::error::{Reason, ServerError, Stage};
use etcdtool_client::cluster::{Position, Witness};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::watch::{Event, PUT, WatchRequest, WatchResponse, Watcher};
use etcdtool_client::{Connection, Error, Result};

use super::cursor::{Cursor, CursorFile, Resumption};
use super::known_keys::{self, Keys, KeysFile};
use crate::{Scan, ScanOptions};

pub struct Tracker {
    pub(super) range: KeyRange,
    /// Whether the watch continues after a compaction.
    pub resync: bool,
    /// Whether to show progress notifications. With a cursor they are requested either way, to
    /// advance it.
    pub shows_progress: bool,
    /// The cluster's position when the watch started.
    pub start: Position,
    /// Whether the cluster was restored to an earlier state, so that its whole history has to be
    /// reported.
    pub is_restored: bool,
    /// Whether the keys of `--initial` are still to be handled. The cursor is not saved until then,
    /// so that the next run begins with them again.
    pub awaits_initial_keys: bool,
    /// With `--resync`, the keys that exist at the revision the watch has reached, and later ones
    /// that may have been delivered. `None` if that revision was compacted before the keys could be
    /// listed.
    pub(super) keys: Option<Keys>,
    /// The keys that an interrupted run of `--initial` may have delivered, and that no longer
    /// exist.
    pub(super) gone: Keys,
    keys_file: Option<KeysFile>,
    position: Cursor,
    cursor: Option<CursorFile>,
    is_saved: bool,
}

/// The state that a resync has reported.
pub struct Resynced {
    pub(super) revision: i64,
    pub(super) keys: Keys,
    /// The newest write among the keys.
    pub(super) newest: Option<Witness>,
}

impl Tracker {
    /// Starts tracking, and sets the request's start revision: from the cursor file, else as
    /// requested, else the next revision. `initial` has no effect if the file has a position.
    pub async fn start(
        mut cursor: Option<CursorFile>,
        resync: bool,
        initial: bool,
        request: &mut WatchRequest,
        connection: &Connection,
    ) -> Result<Self> {
        let range = request.range.clone();
        let start = Position::ask_for(connection, &range).await?;
        let saved = match &mut cursor {
            Some(cursor) => {
                let missing = cursor.missing_write(connection).await?;
                cursor.resume(&start, missing, resync)?
            }
            None => None,
        };

        let awaits_initial_keys = initial && saved.is_none();
        let Resumption { mut position, is_restored } = match saved {
            Some(saved) => saved,
            None => {
                let next = start.revision + 1;
                let first = match request.revision {
                    revision if revision > next => {
                        let reason = format!("the cluster is at revision {}", start.revision);
                        return Err(Error::usage(format!(
                            "revision {revision} does not exist yet"
                        ))
                        .with_reason(Reason::FutureRevision)
                        .cause(Stage::Settings, None, reason));
                    }
                    1.. => request.revision,
                    _ => next,
                };
                Resumption {
                    position: Cursor::new(start.cluster, &range, first),
                    is_restored: false,
                }
            }
        };

        let known_term = if is_restored { 0 } else { position.raft_term };
        position.raft_term = start.term.unwrap_or(known_term);
        position.min_surplus = start.min_surplus;
        position.only = request.only;

        let next = position.next_revision;
        request.revision = next;
        let shows_progress = request.progress_notify;
        request.progress_notify |= cursor.is_some();

        let mut keys = None;
        let mut keys_file = None;
        if resync {
            if let Some(cursor) = &cursor {
                let header = Cursor::new(start.cluster, &range, 1);
                let header = serde_json::to_string(&header).map_err(anyhow::Error::from)?;
                let file = KeysFile::new(cursor.beside(".keys"), header);
                if !awaits_initial_keys {
                    keys = file.read(next);
                }
                keys_file = Some(file);
            }
            if keys.is_none() && !is_restored {
                keys = list_keys(&range, next - 1, connection).await?;
            }
        }

        let gone = match &mut keys_file {
            Some(file) if awaits_initial_keys => note_initial_keys(file, keys.as_ref())?,
            _ => Keys::new(),
        };

        let mut tracker = Self {
            gone,
            range,
            resync,
            shows_progress,
            start,
            is_restored,
            awaits_initial_keys,
            keys,
            keys_file,
            position,
            cursor,
            is_saved: false,
        };
        if !is_restored {
            tracker.save()?;
        } else if let (Some(file), Some(keys)) = (&mut tracker.keys_file, &tracker.keys) {
            file.rewrite(keys, next - 1)?;
        }
        Ok(tracker)
    }

    /// Saves the names of the new keys among these events. Call this before delivering them, so
    /// that the next run can report their deletion if this one is interrupted.
    pub fn announce(&mut self, events: &[Event]) -> Result<()> {
        let Some(file) = &mut self.keys_file else {
            return Ok(());
        };
        let puts = events.iter().filter(|event| event.r#type == PUT);
        let names = puts.filter_map(|event| Some(&*event.kv.as_ref()?.key));
        match &mut self.keys {
            Some(keys) => file
                .announce(names.filter(|key| !keys.contains(*key) && keys.insert((*key).into()))),
            // A resync has taken the keys. It rewrites the file, so duplicates do no harm.
            None => file.announce(names),
        }
    }

    /// Records that this response was shown, and with it all revisions before `next`.
    pub fn advance(&mut self, response: &WatchResponse, next: i64) {
        if let Some(keys) = &mut self.keys {
            for event in &response.events {
                if known_keys::apply(keys, event)
                    && let Some(file) = &mut self.keys_file
                {
                    file.add(event);
                }
            }
        }
        if next > self.position.next_revision {
            let term = response.header.map_or(0, |header| header.raft_term);
            self.position.raft_term = self.position.raft_term.max(term);
            self.position.next_revision = next;
            self.is_saved = false;
        }
    }

    /// Copies the watcher's restore-detection data (surplus and last writes) into the position,
    /// unless the cluster was restored.
    pub fn note_timeline(&mut self, watcher: &Watcher) {
        if self.is_restored {
            return;
        }
        if watcher.min_surplus() > self.position.min_surplus {
            self.position.min_surplus = watcher.min_surplus();
            self.is_saved = false;
        }
        if Witness::note(&mut self.position.last_writes, watcher.witness()) {
            self.is_saved = false;
        }
    }

    pub fn last_writes(&self) -> Option<&Witness> {
        self.position.last_writes.as_ref()
    }

    /// Forgets the keys after `last`, so that a resync reports them as new.
    pub fn forget_keys_after(&mut self, last: Option<&[u8]>) {
        let keys = self.keys.get_or_insert_default();
        keys.retain(|key| last.is_some_and(|last| **key <= *last));
    }

    /// Continues after the revision of a resync.
    pub fn resume_after(&mut self, Resynced { revision, keys, newest }: Resynced) {
        Witness::note(&mut self.position.last_writes, self.start.usable_witness(newest.as_ref()));
        self.keys = Some(keys);
        self.is_restored = false;
        self.position.next_revision = revision + 1;
        self.is_saved = false;
        if let Some(file) = &mut self.keys_file {
            file.outdate();
        }
    }

    pub fn next_revision(&self) -> i64 {
        self.position.next_revision
    }

    pub fn has_cursor(&self) -> bool {
        self.cursor.is_some()
    }

    pub fn needs_save(&self) -> bool {
        self.cursor.is_some() && !self.is_saved
    }

    pub fn save(&mut self) -> Result<()> {
        // After a restore, the file must still reveal it until all keys have been reported.
        if self.is_saved || self.awaits_initial_keys || self.is_restored {
            return Ok(());
        }
        let Some(cursor) = &self.cursor else {
            return Ok(());
        };
        let revision = self.position.next_revision - 1;
        if let Some(file) = &mut self.keys_file {
            file.save(revision)?;
        }
        cursor.save(&self.position)?;
        self.is_saved = true;
        if let (Some(file), Some(keys)) = (&mut self.keys_file, &self.keys)
            && file.needs_rewrite(keys)
        {
            file.rewrite(keys, revision)?;
        }
        Ok(())
    }
}

/// Saves the names of the `current` keys before any of them is delivered, so that the next run can
/// report their deletion if this one is interrupted. Returns the keys of earlier runs that are
/// gone.
fn note_initial_keys(file: &mut KeysFile, current: Option<&Keys>) -> Result<Keys> {
    let mut gone = file.read_initial().unwrap_or_default();
    let Some(current) = current else {
        // The resync after this compaction lists all keys, but cannot tell which earlier ones are
        // gone.
        if gone.is_empty() {
            return Ok(gone);
        }
        return Err(Error::failed("the history was compacted while the keys were being listed")
            .with_reason(Reason::Compacted)
            .hint("run the command again"));
    };
    gone.retain(|key| !current.contains(key));
    file.save_initial(current, &gone)?;
    Ok(gone)
}

/// The keys that existed at `revision`; None if that revision was compacted.
async fn list_keys(
    range: &KeyRange,
    revision: i64,
    connection: &Connection,
) -> Result<Option<Keys>> {
    let mut keys = Keys::new();
    if revision < 1 {
        return Ok(Some(keys));
    }
    let request = GetRequest { revision, keys_only: true, ..GetRequest::of(range.for_reading()) };
    let options = ScanOptions::relaxed(connection);
    let listed = async {
        let mut scan = Scan::start(connection.clone(), request, options).await?;
        while let Some(chunk) = scan.next().await? {
            for pair in chunk.pairs() {
                keys.insert(pair?.key.into());
            }
        }
        Ok::<_, Error>(())
    };
    match listed.await {
        Err(error) if error.is(ServerError::Compacted) => Ok(None),
        listed => listed.map(|()| Some(keys)),
    }
}
