//! The newest write that a watch or a mirror has seen. A cluster that lacks it has another history, even if none of its numbers has
//! fallen, as after the way back from a restore.

use etcd_client::{EventType, GetOptions};
use serde::{Deserialize, Serialize};

use crate::base::error::{Error, Kind, Result, ServerError};
use crate::base::golang::quote::{quote, unquote};
use crate::client::{Connection, Pair, WatchResponse};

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
    /// 16 bits: enough to tell writes apart, and too few to confirm a guess of the value.
    short_hash: u16,
}

impl Witness {
    /// The last event, if it is a put. A fragment can be followed by a deletion in the same revision.
    pub(in crate::client) fn note_last(newest: &mut Option<Self>, response: &WatchResponse) {
        let last = response.events.last().filter(|_| !response.fragment);
        let put = last.filter(|event| event.r#type == EventType::Put as i32);
        if let Some(pair) = put.and_then(|event| event.kv.as_ref()) {
            Self::note_pair(newest, &pair.into());
        }
    }

    /// Keeps the write of the pair if it is a newer one.
    pub fn note_pair(newest: &mut Option<Self>, pair: &Pair<'_>) {
        if Self::is_older(newest.as_ref(), pair.mod_revision) && pair.key.len() <= MAX_KEY {
            *newest = Some(Self {
                key: quote(pair.key),
                revision: pair.mod_revision,
                short_hash: short_hash(pair),
            });
        }
    }

    /// Keeps the newer one of two writes. Returns whether that is `other`.
    pub fn note(newest: &mut Option<Self>, other: Option<&Self>) -> bool {
        let newer = other.filter(|other| Self::is_older(newest.as_ref(), other.revision));
        newer.map(|newer| *newest = Some(newer.clone())).is_some()
    }

    fn is_older(witness: Option<&Self>, revision: i64) -> bool {
        witness.is_none_or(|witness| witness.revision < revision)
    }

    /// The reason for a message about a cluster that lacks the write.
    pub fn reason(&self) -> String {
        let revision = self.revision;
        format!("the cluster has other keys at revision {revision} than before")
    }

    /// After a compaction, only a key that has not changed since can show that. Fails if the cluster does not respond.
    pub async fn is_missing_in(&self, connection: &Connection) -> Result<bool> {
        let is_missing = match self.read(self.revision, connection).await {
            Err(error) if error.is(ServerError::Compacted) => {
                let now = self.read(0, connection).await;
                now.map(|now| now.is_some_and(|now| now.0 <= self.revision && now != self.facts()))
            }
            Err(error) if error.is(ServerError::FutureRevision) => Ok(true),
            then => then.map(|then| then != Some(self.facts())),
        };
        match is_missing {
            // The watch itself reports a missing permission.
            Err(error) if error.kind() != Kind::Unreachable => Ok(false),
            is_missing => is_missing,
        }
    }

    fn facts(&self) -> (i64, u16) {
        (self.revision, self.short_hash)
    }

    /// The revision and the hash of the key's last write.
    async fn read(&self, revision: i64, connection: &Connection) -> Result<Option<(i64, u16)>> {
        let (key, _) = unquote(&self.key).map_err(|_| Error::failed("the key is not quoted"))?;
        let mut kv = connection.with_command_timeout().kv().await?;
        let options = GetOptions::new().with_revision(revision);
        let got = kv.get(key, Some(options)).await?.0;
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
