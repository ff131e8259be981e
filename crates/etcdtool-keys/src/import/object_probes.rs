//! Finds the records that could overwrite Kubernetes objects. One probe for each top-level folder
//! saves reading the keys of all folders without objects.

use std::collections::HashMap;

use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Result};

use crate::kubernetes::{BrokenObjects, has_objects, is_suspicious};
use crate::records::Record;
use crate::{ScanOptions, retry_unreachable};

/// The maximum number of folders that are probed for one file.
pub(super) const MAX_FOLDERS: usize = 16;

/// The part of a key up to its second slash.
pub(super) fn first_folder(key: &[u8]) -> Option<&[u8]> {
    let end = memchr::memchr(b'/', key.get(1..)?)?;
    key.get(..end + 2)
}

/// The probes for a stream, whose folders become known only while it is written.
#[derive(Default)]
pub(super) struct ObjectProbes {
    /// Whether each probed folder has objects.
    folders: HashMap<Vec<u8>, bool>,
    was_denied: bool,
}

impl ObjectProbes {
    /// Finds the objects that these records would replace with other data.
    pub(super) async fn find_broken(
        &mut self,
        records: &[Record],
        connection: &Connection,
        reading: ScanOptions,
    ) -> Result<BrokenObjects> {
        let mut writes = Vec::new();
        for Record { key, value, .. } in records {
            if key.starts_with(b"/")
                && let Some(folder) = first_folder(key)
                && self.folders.get(folder) != Some(&false)
                && is_suspicious(key, value)
                && self.may_have_objects(folder, connection, reading).await?
            {
                writes.push((key.as_slice(), value.as_slice()));
            }
        }
        BrokenObjects::find(connection, reading, writes.into_iter()).await
    }

    async fn may_have_objects(
        &mut self,
        folder: &[u8],
        connection: &Connection,
        reading: ScanOptions,
    ) -> Result<bool> {
        if let Some(is_found) = self.folders.get(folder) {
            return Ok(*is_found);
        }
        if self.folders.len() >= MAX_FOLDERS {
            // A user who may only write would otherwise send a denied read for every key.
            return Ok(!self.was_denied);
        }

        let policy = reading.retry_policy.unwrap_or(RetryPolicy::NEVER);
        let probe = async || has_objects(connection, folder).await;
        let is_found = match retry_unreachable(connection, policy, probe).await {
            Err(error) if error.is_denial() => {
                self.was_denied = true;
                false
            }
            probed => probed?,
        };
        self.folders.insert(folder.to_vec(), is_found);
        Ok(is_found)
    }
}
