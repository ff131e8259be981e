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
    /// Whether such a run may have delivered any key.
    repeats_initial_keys: bool,
    /// If a compaction has interrupted their repetition, the last key that was delivered again.
    pub(super) repeated_up_to: Option<Vec<u8>>,
    keys_file: Option<KeysFile>,
    position: Cursor,
    cursor: Option<CursorFile>,
    /// The last delivered revision according to the cursor on the disk.
    saved_revision: Option<i64>,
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
        cursor: Option<CursorFile>,
        resync: bool,
        initial: bool,
        request: &mut WatchRequest,
        connection: &Connection,
    ) -> Result<Self> {
        let start = Position::ask_for(connection, &request.range).await?;
        let missing = match &cursor {
            Some(cursor) => cursor.missing_write(connection).await?,
            None => None,
        };
        let mut tracker = Self::open(cursor, resync, initial, request, start, missing)?;
        if resync && tracker.keys.is_none() && !tracker.is_restored {
            tracker.keys = list_keys(&request.range, request.revision - 1, connection).await?;
        }
        tracker.begin_keys_file()?;
        tracker.save()?;
        Ok(tracker)
    }

    /// Reads the files for a cluster at `start`, which no longer has the cursor's `missing` write.
    pub(super) fn open(
        mut cursor: Option<CursorFile>,
        resync: bool,
        initial: bool,
        request: &mut WatchRequest,
        start: Position,
        missing: Option<Witness>,
    ) -> Result<Self> {
        let range = request.range.clone();
        let saved = match &mut cursor {
            Some(cursor) => cursor.resume(&start, missing, resync)?,
            None => None,
        };

        let saved_revision = saved.as_ref().map(|saved| saved.position.next_revision - 1);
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
        let mut gone = Keys::new();
        let mut keys_file = None;
        if resync && let Some(cursor) = &cursor {
            let header = Cursor::new(start.cluster, &range, 1);
            let header = serde_json::to_string(&header).map_err(anyhow::Error::from)?;
            let file = KeysFile::new(cursor.beside(".keys"), header);
            if awaits_initial_keys {
                gone = file.read_initial().unwrap_or_default();
            } else {
                keys = file.read(next);
            }
            keys_file = Some(file);
        }

        Ok(Self {
            range,
            resync,
            shows_progress,
            start,
            is_restored,
            awaits_initial_keys,
            keys,
            repeats_initial_keys: !gone.is_empty(),
            repeated_up_to: None,
            gone,
            keys_file,
            position,
            cursor,
            saved_revision,
            is_saved: false,
        })
    }

    /// Writes the file of keys if they will be delivered before the cursor is saved, so that the
    /// next run can report their deletion if this one is interrupted.
    pub(super) fn begin_keys_file(&mut self) -> Result<()> {
        let Some(file) = &mut self.keys_file else {
            return Ok(());
        };
        if self.is_restored {
            file.extend(self.position.next_revision - 1, None, self.keys.as_ref())?;
        }
        if !self.awaits_initial_keys {
            return Ok(());
        }

        // The resync after this compaction lists all keys, but cannot tell which earlier ones are
        // gone.
        if self.keys.is_none() && self.repeats_initial_keys {
            return Err(Error::failed(
                "the history was compacted while the keys were being listed",
            )
            .with_reason(Reason::Compacted)
            .hint("run the command again"));
        }
        let none = Keys::new();
        let current = self.keys.as_ref().unwrap_or(&none);
        self.gone.retain(|key| !current.contains(key));
        file.save_initial(current, &self.gone)
    }

    /// Whether a resync could report deletions.
    pub fn knows_keys(&self) -> bool {
        self.keys.is_some()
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

    /// Makes the next resync report the keys after `last` as new, because a compaction has
    /// interrupted the initial keys there.
    pub fn resync_initial_keys_after(&mut self, last: Option<Vec<u8>>) {
        let last = last.unwrap_or_default();
        let keys = self.keys.get_or_insert_default();
        if self.repeats_initial_keys {
            // An earlier run may have delivered the later keys, so their deletions still count.
            self.repeated_up_to = Some(last);
        } else {
            keys.retain(|key| **key <= *last);
        }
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
        while self.write_next()? {}
        Ok(())
    }

    /// Makes the next write of a save, and returns false if none is left. The process may be killed
    /// after any of them.
    pub(super) fn write_next(&mut self) -> Result<bool> {
        // After a restore, the file must still reveal it until all keys have been reported.
        if self.awaits_initial_keys || self.is_restored {
            return Ok(false);
        }
        let Some(cursor) = &self.cursor else {
            return Ok(false);
        };
        let revision = self.position.next_revision - 1;
        if let Some(file) = &mut self.keys_file
            && file.extend(revision, self.saved_revision, self.keys.as_ref())?
        {
            return Ok(true);
        }
        if !self.is_saved {
            cursor.save(&self.position)?;
            self.saved_revision = Some(revision);
            self.is_saved = true;
            return Ok(true);
        }
        match (&mut self.keys_file, &self.keys) {
            (Some(file), Some(keys)) => file.shrink(revision, keys),
            _ => Ok(false),
        }
    }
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
