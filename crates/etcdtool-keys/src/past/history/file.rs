//! Reads the key changes that a snapshot still holds.

use std::collections::HashMap;

use etcd_files::{Backend, Record};
use etcdtool_backups::snapshot::error::{cannot_read, damaged};
use etcdtool_backups::snapshot::{check_complete, damage_of};
use etcdtool_client::Result;
use etcdtool_client::kv::{KeyRange, KeyValue};
use etcdtool_client::watch::{DELETE, Event, PUT};

use crate::KeyFile;

/// Calls `handle` with each change since the last compaction and its previous value, the oldest
/// first.
pub fn each_change_in(
    file: &KeyFile,
    range: &KeyRange,
    mut handle: impl FnMut(Event) -> Result<()>,
) -> Result<()> {
    let path = file.snapshot().path();
    let content = file.verified()?;

    let mut read = || {
        let backend = Backend::parse(&content)?;
        let compacted = backend.compact_revision()?;
        let mut previous = HashMap::new();
        for record in backend.records() {
            let record = record?;
            if !range.contains(record.key) {
                continue;
            }
            let old = previous.insert(record.key, record);
            if record.revision.main < compacted {
                continue;
            }
            let handled = handle(Event {
                r#type: if record.is_deletion { DELETE } else { PUT },
                kv: Some(key_value(&record)),
                prev_kv: old.filter(|old| !old.is_deletion).as_ref().map(key_value),
            });
            if handled.is_err() {
                return Ok(handled);
            }
        }
        Ok(Ok(()))
    };

    let read = damage_of(read()).map_err(|error| cannot_read(path, &error))?;
    check_complete(path, &content)?;
    read.map_err(|damage| damaged(path, &damage.to_string()))?
}

pub(super) fn key_value(record: &Record<'_>) -> KeyValue {
    KeyValue {
        key: record.key.to_vec().into(),
        value: record.value.to_vec().into(),
        create_revision: record.create_revision,
        mod_revision: record.revision.main,
        version: record.version,
        lease: record.lease,
    }
}
