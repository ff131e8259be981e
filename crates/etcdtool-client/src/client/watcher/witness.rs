//! The last write that a watch has delivered. A cluster that lacks it has another history, even if none of its numbers has fallen,
//! as after the way back from a restore.

use std::hash::{DefaultHasher, Hash, Hasher};

use etcd_client::{EventType, GetOptions};

use crate::client::{Connection, WatchResponse};

/// The number of bytes of a value that are compared.
const COMPARED: usize = 4096;

pub(super) struct Witness {
    key: Vec<u8>,
    pub(super) revision: i64,
    digest: u64,
}

impl Witness {
    /// The last event, if it is a put. A fragment can be followed by a deletion in the same revision.
    pub(super) fn of(response: &WatchResponse) -> Option<Self> {
        let last = response.events.last().filter(|_| !response.fragment)?;
        let pair = last
            .kv
            .as_ref()
            .filter(|_| last.r#type == EventType::Put as i32)?;
        Some(Self {
            key: pair.key.to_vec(),
            revision: pair.mod_revision,
            digest: digest([pair.mod_revision, pair.version, pair.lease], &pair.value),
        })
    }

    /// False also if the revision cannot be read, as after a compaction.
    pub(super) async fn is_missing_in(&self, connection: &Connection) -> bool {
        let Ok(mut kv) = connection.with_command_timeout().kv().await else {
            return false;
        };
        let options = GetOptions::new().with_revision(self.revision);
        let got = kv.get(self.key.clone(), Some(options)).await;
        got.is_ok_and(|got| {
            let pair = got.0.kvs.first();
            pair.map(|it| digest([it.mod_revision, it.version, it.lease], &it.value))
                != Some(self.digest)
        })
    }
}

fn digest(numbers: [i64; 3], value: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    (numbers, value.get(..COMPARED).unwrap_or(value)).hash(&mut hasher);
    hasher.finish()
}
