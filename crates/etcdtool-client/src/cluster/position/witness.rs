//! The newest writes that a watch or a mirror has seen. A cluster that lacks one of them is in a
//! different timeline, even if its revision, term and surplus have not decreased, as happens when a
//! restore is undone.

use etcd_client::GetOptions;
use serde::{Deserialize, Serialize};

use crate::base::error::{Kind, ServerError};
use crate::base::golang::quote::{quote, unquote};
use crate::kv::{KeyRange, Pair};
use crate::watch::{DELETE, Message};
use crate::{Connection, Error, Result};

/// How many leading bytes of a value are hashed.
const COMPARED: usize = 1024;
/// Keys with more bytes are skipped, because a mirror saves the witness with each transaction.
const MAX_KEY: usize = 1024;
/// How many writes to keep. One is not enough, because the last key is often a lock or a heartbeat.
const KEYS: usize = 3;

/// The newest writes seen, kept to detect a restore later. Stored in cursors and checkpoints.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Witness {
    /// One write per key, oldest first.
    writes: Vec<Write>,
    /// The keys are unchanged up to this revision. The check reads at this revision, because the
    /// older revisions of the writes are compacted sooner.
    until: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
struct Write {
    /// The key as a Go quoted string.
    key: String,
    revision: i64,
    /// None for a deletion. 16 bits are enough to tell writes apart, and too few to confirm a guess
    /// of the value.
    short_hash: Option<u16>,
}

impl Witness {
    /// Records the newest writes in a watch message. `whole` is the watch's range, or `None` if the
    /// watch filters events.
    pub(crate) fn note_message(
        newest: &mut Option<Self>,
        message: &Message,
        whole: Option<&KeyRange>,
    ) {
        let known = newest.get_or_insert_default();
        let events = message
            .response
            .events
            .iter()
            .filter_map(|event| Some((event.r#type, event.kv.as_ref()?)))
            .filter(|(_, pair)| pair.mod_revision > known.until && pair.key.len() <= MAX_KEY);

        let mut writes = Vec::new();
        let mut seen = Vec::new();
        let max_writes = if whole.is_some() { KEYS } else { 1 };
        let mut earlier = events.clone();
        while writes.len() < max_writes
            && let Some((kind, pair)) = earlier.next_back()
        {
            if seen.contains(&&pair.key) {
                continue;
            }
            seen.push(&pair.key);
            let mut same_revision = earlier
                .clone()
                .rev()
                .take_while(|(_, other)| other.mod_revision == pair.mod_revision);
            // Skip a key that was put and deleted in one transaction, because no read can show that
            // it existed.
            let is_deletion = kind == DELETE;
            let was_put_and_deleted =
                is_deletion && same_revision.any(|(_, other)| other.key == pair.key);
            if !was_put_and_deleted {
                writes.insert(0, Write::of(&pair.into(), is_deletion));
            }
        }

        let is_watched = |write: &Write| match (whole, write.key()) {
            (Some(range), Ok(key)) => range.contains(&key),
            _ => false,
        };
        let continues =
            message.next_revision <= known.until + 1 && known.writes.iter().all(is_watched);
        let until = match (whole, writes.last()) {
            (Some(_), Some(_)) => message.next_after - 1,
            (Some(_), None) if continues => known.until.max(message.next_after - 1),
            (None, Some(write)) => write.revision,
            (_, None) => return,
        };

        let is_untouched = |write: &Write| {
            write.key().is_ok_and(|key| !events.clone().any(|(_, pair)| pair.key == key))
        };
        let mut all = Vec::new();
        if continues {
            all.extend(known.writes.iter().filter(|write| is_untouched(write)).cloned());
        }
        all.append(&mut writes);
        let writes = all.split_off(all.len().saturating_sub(max_writes));
        *known = Self { writes, until };
    }

    /// Records the pair's write if it is among the newest that a read has returned so far.
    pub fn note_pair(newest: &mut Option<Self>, pair: &Pair<'_>) {
        let writes = &mut newest.get_or_insert_default().writes;
        let index = writes.partition_point(|write| write.revision < pair.mod_revision);
        let is_among_newest = index > 0 || writes.len() < KEYS;
        if is_among_newest && pair.key.len() <= MAX_KEY {
            writes.insert(index, Write::of(pair, false));
            writes.drain(..writes.len().saturating_sub(KEYS));
        }
    }

    /// Sets the revision at which the keys were read.
    #[must_use]
    pub fn read_at(self, until: i64) -> Self {
        Self { until, ..self }
    }

    /// Replaces `newest` with `other` if `other` is valid up to a later revision. Returns whether
    /// it was replaced.
    pub fn note(newest: &mut Option<Self>, other: Option<&Self>) -> bool {
        let Some(other) = other else {
            return false;
        };
        let is_newer = !other.writes.is_empty()
            && newest.as_ref().is_none_or(|newest| newest.until < other.until);
        if is_newer {
            *newest = Some(other.clone());
        }
        is_newer
    }

    /// The reason to print when the cluster is missing one of the writes.
    pub fn reason(&self) -> String {
        let revision = self.writes.last().map_or(self.until, |write| write.revision);
        format!("the cluster's keys at revision {revision} are not the same as before")
    }

    /// Whether the cluster is missing one of the recorded writes. Fails if the cluster does not
    /// respond.
    ///
    /// This can miss a rollback if no write was seen since the restore, if the old data has the
    /// same writes or is compacted beyond them, or behind the gRPC proxy. With `watch --only`, a
    /// transaction that puts and deletes one key can look like a restore.
    pub async fn is_missing_in(&self, connection: &Connection) -> Result<bool> {
        for write in &self.writes {
            match write.is_missing_at(self.until, connection).await {
                Ok(true) => return Ok(true),
                Err(error) if error.is(ServerError::FutureRevision) => return Ok(true),
                Err(error) if error.kind() == Kind::Unreachable => return Err(error),
                // Ignore other errors: a compaction leaves nothing to compare, and the watch itself
                // reports a missing permission.
                Ok(false) | Err(_) => {}
            }
        }
        Ok(false)
    }
}

impl Write {
    fn of(pair: &Pair<'_>, is_deletion: bool) -> Self {
        Self {
            key: quote(pair.key),
            revision: pair.mod_revision,
            short_hash: (!is_deletion).then(|| short_hash(pair)),
        }
    }

    async fn is_missing_at(&self, until: i64, connection: &Connection) -> Result<bool> {
        let expected = self.short_hash.map(|hash| (self.revision, hash));
        let at = |revision| self.read(GetOptions::new().with_revision(revision), connection);
        match at(until).await {
            // That revision is compacted, so check the current key. It proves something only if it
            // has not changed since.
            Err(error) if error.is(ServerError::Compacted) => {
                match self.read(GetOptions::new().with_keys_only(), connection).await? {
                    Some((revision, _)) if revision == self.revision => {
                        let now = at(0).await?;
                        Ok(now.is_some_and(|(revision, _)| revision == self.revision)
                            && now != expected)
                    }
                    now => Ok(now.is_some_and(|(revision, _)| revision <= until)),
                }
            }
            // The write was a deletion, so the key must have existed one revision earlier.
            Ok(None) if expected.is_none() => Ok(at(self.revision - 1).await?.is_none()),
            then => Ok(then? != expected),
        }
    }

    fn key(&self) -> Result<Vec<u8>> {
        let (key, _) = unquote(&self.key).map_err(|_| Error::failed("the key is not quoted"))?;
        Ok(key)
    }

    /// The revision and the hash of the key's last write.
    async fn read(
        &self,
        options: GetOptions,
        connection: &Connection,
    ) -> Result<Option<(i64, u16)>> {
        let mut kv = connection.with_command_timeout().kv().await?;
        let got = kv.get(self.key()?, Some(options)).await?.0;
        let pair = got.kvs.first();
        Ok(pair.map(|pair| (pair.mod_revision, short_hash(&pair.into()))))
    }
}

/// A 16-bit FNV-1a hash. It is stored in files, so the standard library's hasher, which may change,
/// cannot be used.
fn short_hash(pair: &Pair<'_>) -> u16 {
    let numbers = [pair.version, pair.lease, pair.value.len() as i64].map(i64::to_be_bytes);
    let value = pair.value.iter().take(COMPARED);
    let hash =
        numbers.as_flattened().iter().chain(value).fold(0x811c_9dc5_u32, |hash, byte| {
            (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
        });
    (hash >> 16 ^ hash) as u16
}
