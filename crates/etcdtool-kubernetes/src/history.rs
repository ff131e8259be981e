//! The versions of an object that etcd and backups still have.

use std::collections::{BTreeMap, HashMap, VecDeque};

use etcdtool_backups::Storage;
use etcdtool_backups::changes::{Lineage, Receipt};
use etcdtool_client::base::Unit;
use etcdtool_client::kv::{KeyValue, Pair};
use etcdtool_client::watch::{DELETE, Event};
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeySource;
use kube_objects::Object;

use crate::{Decryptor, ObjectRange, ObjectReader, StoredObject};

/// The placeholder revision in a [`History`] for a deletion whose real revision was compacted. It
/// sorts after all others.
pub const UNKNOWN_REVISION: i64 = i64::MAX;

/// An object's versions by revision. `None` marks a deletion.
pub type History = BTreeMap<i64, Option<Object>>;

/// Adds a version to the history. Fails if the object cannot be decoded.
pub fn add(history: &mut History, object: StoredObject) -> Result<()> {
    let name = object.name.to_string();
    let revision = object.revision;
    let version = object.decoded().map_err(|error| {
        let failure =
            Error::failed(format!("{name} could not be decoded")).local_cause(error.to_string());
        match Decryptor::needed_for(&error) {
            Some(decryptor) => failure.hint(decryptor.hint()),
            None => failure,
        }
    })?;
    history.insert(revision, Some(version));
    Ok(())
}

/// A write or a deletion of an object.
pub struct ObjectWrite {
    /// The key below the API server's prefix.
    pub key: String,
    /// None if the write created the object, or if this version is compacted.
    pub old: Option<StoredObject>,
    /// None for a deletion.
    pub new: Option<StoredObject>,
    pub revision: i64,
}

/// Reads the versions that are not compacted.
pub async fn read(reader: &ObjectReader, key: &str, history: &mut History) -> Result<()> {
    let range = ObjectRange::single(key);
    let current = reader.get(key).await?;
    each_change(reader, &range, |change| {
        let ObjectWrite { old, new, revision, .. } = change;
        if let Some(old) = old.filter(|it| !history.contains_key(&it.revision)) {
            add(history, old)?;
        }
        match new {
            Some(new) => add(history, new),
            None => {
                history.insert(revision, None);
                Ok(())
            }
        }
    })
    .await?;
    let is_deleted = history.last_key_value().is_some_and(|(_, version)| version.is_none());
    match current {
        Some(object) => add(history, object)?,
        None if !history.is_empty() && !is_deleted => {
            history.insert(UNKNOWN_REVISION, None);
        }
        None => {}
    }
    Ok(())
}

/// Calls `handle` with each change of the range that is not compacted, the oldest first.
pub async fn each_change(
    reader: &ObjectReader,
    range: &ObjectRange,
    mut handle: impl FnMut(ObjectWrite) -> Result<()>,
) -> Result<()> {
    each_event(reader, range, |event| write_of(event, reader, range).map_or(Ok(()), &mut handle))
        .await
}

/// Like [`each_change`], but also includes the changes saved in backups, with the times at which
/// they were received. `start` reads the state before those changes. Changes received before the
/// Unix time `since` are skipped.
pub async fn each_saved_change(
    [reader, start]: [&ObjectReader; 2],
    range: &ObjectRange,
    (lineage, storage): (&Lineage, &Storage),
    since: Option<i64>,
    mut handle: impl FnMut(ObjectWrite, Option<Receipt>) -> Result<()>,
) -> Result<()> {
    let revision = |event: &Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
    let keys = reader.key_range(range);

    // Track each object's latest version, because saved events do not include the previous one.
    let mut latest = HashMap::new();
    let read = start.scan(keys.clone(), |pair| {
        if range.may_contain(pair.key) {
            let kv = KeyValue::from(pair);
            latest.insert(kv.key.clone(), kv);
        }
        Ok(())
    });
    read.await?;

    let mut unsaved = VecDeque::new();
    let read = each_event(reader, range, |event| {
        unsaved.extend(Some(event).filter(|it| !lineage.has(revision(it))));
        Ok(())
    });
    read.await?;

    let mut add = |mut event: Event, receipt: Option<Receipt>| {
        let Some(kv) = event.kv.as_ref().filter(|kv| range.may_contain(&kv.key)) else {
            return Ok(());
        };
        let previous = if event.r#type == DELETE {
            latest.remove(&kv.key)
        } else {
            latest.insert(kv.key.clone(), kv.clone())
        };
        // Ignore a tracked version that is not the predecessor: the snapshot can be newer than the
        // first changes, and a deletion can be in a gap.
        let previous = previous.filter(|it| it.mod_revision < kv.mod_revision && kv.version != 1);
        event.prev_kv = event.prev_kv.take().or(previous);
        if receipt.is_some_and(|it| Some(it.time / 1000) < since) {
            return Ok(());
        }
        write_of(event, reader, range).map_or(Ok(()), |write| handle(write, receipt))
    };

    lineage.each(&keys, storage, |event, receipt| {
        let count = unsaved.partition_point(|it| revision(it) < revision(&event));
        unsaved.drain(..count).try_for_each(|it| add(it, None))?;
        add(event, Some(receipt))
    })?;
    unsaved.into_iter().try_for_each(|it| add(it, None))
}

/// Converts an event to a write; `None` if the object is outside the range.
fn write_of(event: Event, reader: &ObjectReader, range: &ObjectRange) -> Option<ObjectWrite> {
    let kv = event.kv.filter(|kv| range.may_contain(&kv.key))?;
    let pair = Pair::from(&kv);
    let is_write = event.r#type != DELETE;
    let is_known = event.prev_kv.is_some() || is_write;
    let selected =
        |pair: &Pair<'_>| Some(reader.object(pair)).filter(|object| range.contains(object));
    let write = ObjectWrite {
        key: reader.key_of(&pair).into_owned(),
        old: event.prev_kv.and_then(|kv| selected(&(&kv).into())),
        new: is_write.then(|| selected(&pair)).flatten(),
        revision: kv.mod_revision,
    };
    (write.old.is_some() || write.new.is_some() || !is_known).then_some(write)
}

async fn each_event(
    reader: &ObjectReader,
    range: &ObjectRange,
    mut handle: impl FnMut(Event) -> Result<()>,
) -> Result<()> {
    let progress = reader.reporter.progress("reading the history", None, Unit::Items);
    let mut handle_event = |event: Event| {
        progress.advance(1);
        handle(event)
    };
    let keys = reader.key_range(range);
    let connection = match reader.source() {
        KeySource::Cluster(connection) => connection,
        KeySource::File(file) => return etcdtool_keys::each_change_in(file, &keys, handle_event),
    };
    let mut history = etcdtool_keys::History::uncompacted(connection.clone(), keys, 0).await?;
    while let Some(events) = history.next().await? {
        events.into_iter().try_for_each(&mut handle_event)?;
    }
    Ok(())
}

/// Adds the versions in saved events.
pub fn add_events(history: &mut History, events: &[Event], reader: &ObjectReader) -> Result<()> {
    for event in events {
        match &event.kv {
            Some(kv) if event.r#type == DELETE => drop(history.insert(kv.mod_revision, None)),
            Some(kv) => add(history, reader.object(&kv.into()))?,
            None => {}
        }
    }
    Ok(())
}
