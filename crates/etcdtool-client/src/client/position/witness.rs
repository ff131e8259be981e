//! The newest write that a watch or a mirror has seen. A cluster that lacks it has another history, even if none of its numbers has
//! fallen, as after the way back from a restore.

use etcd_client::GetOptions;
use serde::{Deserialize, Serialize};

use crate::base::error::{Error, Kind, Result, ServerError};
use crate::base::golang::quote::{quote, unquote};
use crate::client::request::KeyRange;
use crate::client::watcher::Message;
use crate::client::{Connection, DELETE, Pair};

/// The number of bytes of a value that are compared.
const COMPARED: usize = 1024;
/// In bytes. A mirror saves the key with each transaction.
const MAX_KEY: usize = 1024;

/// Cursors and checkpoints store it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Witness {
    /// Quoted.
    key: String,
    revision: i64,
    /// None for a deletion. 16 bits are enough to tell writes apart, and too few to confirm a guess of the value.
    short_hash: Option<u16>,
    /// The key has not changed again up to this revision, which outlasts more compactions than that of the write.
    until: i64,
}

impl Witness {
    /// Adds a message of a watch. `whole` is its range, if the watch gets all kinds of events.
    pub(in crate::client) fn note_message(
        newest: &mut Option<Self>,
        message: &Message,
        whole: Option<&KeyRange>,
    ) {
        let events = message.response.events.iter();
        let mut events = events.filter_map(|event| Some((event.r#type, event.kv.as_ref()?)));
        if let Some((kind, last)) = events.rfind(|(_, pair)| pair.key.len() <= MAX_KEY) {
            let mut write = Self::of(&last.into());
            // A key that one transaction has put and deleted leaves no trace.
            let is_traceless = kind == DELETE
                && events.any(|(_, pair)| {
                    pair.mod_revision == last.mod_revision && pair.key == last.key
                });
            if is_traceless {
                *newest = newest.take().filter(|newest| newest.until >= write.until);
                return;
            }
            write.short_hash = write.short_hash.filter(|_| kind != DELETE);
            Self::note(newest, Some(&write));
        }
        let last = message.next_after - 1;
        if let Some(witness) = newest
            && witness.until < last
            && message.next_revision <= witness.until + 1
            && whole.is_some_and(|range| witness.key().is_ok_and(|key| range.contains(&key)))
        {
            witness.until = last;
        }
    }

    /// Keeps the write of a pair if it is the newest one of a read so far.
    pub fn note_pair(newest: &mut Option<Self>, pair: &Pair<'_>) {
        let is_newer = newest
            .as_ref()
            .is_none_or(|newest| newest.revision < pair.mod_revision);
        if is_newer && pair.key.len() <= MAX_KEY {
            *newest = Some(Self::of(pair));
        }
    }

    fn of(pair: &Pair<'_>) -> Self {
        Self {
            key: quote(pair.key),
            revision: pair.mod_revision,
            short_hash: Some(short_hash(pair)),
            until: pair.mod_revision,
        }
    }

    /// Adds the revision of the read.
    #[must_use]
    pub fn read_at(self, until: i64) -> Self {
        Self { until, ..self }
    }

    /// Keeps the one that is known up to the later revision. Returns whether that is `other`.
    pub fn note(newest: &mut Option<Self>, other: Option<&Self>) -> bool {
        let newer = other.filter(|other| {
            newest
                .as_ref()
                .is_none_or(|newest| newest.until < other.until)
        });
        newer.map(|newer| *newest = Some(newer.clone())).is_some()
    }

    /// The reason for a message about a cluster that lacks the write.
    pub fn reason(&self) -> String {
        let revision = self.revision;
        format!("the cluster has other keys at revision {revision} than before")
    }

    /// Fails if the cluster does not respond.
    pub async fn is_missing_in(&self, connection: &Connection) -> Result<bool> {
        match self.compare(connection).await {
            Err(error) if error.is(ServerError::FutureRevision) => Ok(true),
            // A compaction leaves nothing to compare, and the watch itself reports a missing permission.
            Err(error) if error.kind() != Kind::Unreachable => Ok(false),
            is_missing => is_missing,
        }
    }

    async fn compare(&self, connection: &Connection) -> Result<bool> {
        let expected = self.short_hash.map(|hash| (self.revision, hash));
        match self.read(self.until, connection).await {
            // Only a key that has not changed since can still show the difference.
            Err(error) if error.is(ServerError::Compacted) => {
                let options = GetOptions::new().with_keys_only();
                match self.get(options, connection).await? {
                    Some((revision, _)) if revision == self.revision => {
                        let now = self.read(0, connection).await?;
                        Ok(now.is_some_and(|(revision, _)| revision == self.revision)
                            && now != expected)
                    }
                    now => Ok(now.is_some_and(|(revision, _)| revision <= self.until)),
                }
            }
            // A deleted key has existed before.
            Ok(None) if expected.is_none() => {
                Ok(self.read(self.revision - 1, connection).await?.is_none())
            }
            then => Ok(then? != expected),
        }
    }

    fn key(&self) -> Result<Vec<u8>> {
        let (key, _) = unquote(&self.key).map_err(|_| Error::failed("the key is not quoted"))?;
        Ok(key)
    }

    /// The revision and the hash of the key's last write.
    async fn read(&self, revision: i64, connection: &Connection) -> Result<Option<(i64, u16)>> {
        self.get(GetOptions::new().with_revision(revision), connection)
            .await
    }

    async fn get(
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

/// FNV-1a. Files keep the result, so the hasher of the standard library does not serve.
fn short_hash(pair: &Pair<'_>) -> u16 {
    let numbers = [pair.version, pair.lease, pair.value.len() as i64].map(i64::to_be_bytes);
    let value = pair.value.iter().take(COMPARED);
    let bytes = numbers.as_flattened().iter().chain(value);
    let hash = bytes.fold(0x811c_9dc5_u32, |hash, byte| {
        (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
    });
    (hash >> 16 ^ hash) as u16
}
