//! Finds the revision before a deletion. `kube log` shows the revision of the deletion itself, at
//! which the object is already gone.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use etcdtool_client::Result;
use kube_objects::{LeftOut, ObjectName, changes};
use serde_json::Value;

use crate::fields::{list, text};
use crate::history::{ObjectWrite, each_change};
use crate::{ObjectRange, ObjectReader, Selected, StoredObject};

/// A part of the selection, and the revision at which its objects are read.
pub struct Part {
    pub selected: Selected,
    pub revision: i64,
}

/// The kinds of terminating objects for which [`before_termination`] goes back in the history.
#[derive(Clone, Copy)]
pub(super) enum Rewind {
    AnyKind,
    NamespacesAndDefinitions,
}

/// Moves each part back to the revision before its deletion began, if the reader's revision deleted
/// a selected object or a named namespace or definition was being deleted. A part is not moved if
/// the earlier revision is compacted.
pub async fn go_before(reader: &mut ObjectReader, parts: &mut [Part]) -> Result<()> {
    let asked = reader.revision();
    for Part { selected, revision } in &mut *parts {
        let range = &selected.range;
        let is_deleted = asked > 1 && deletes(reader, range, asked).await;
        *revision = if is_deleted {
            before_termination(reader, range, asked - 1, Rewind::AnyKind).await?
        } else {
            before_termination(reader, range, asked, Rewind::NamespacesAndDefinitions).await?
        };
    }
    // Move the other parts back too, because one kubectl command or namespace deletion removes its
    // objects over several revisions.
    if parts.iter().any(|part| part.revision != asked) {
        for Part { selected, revision } in parts.iter_mut().filter(|it| it.revision == asked) {
            let range = &selected.range;
            reader.move_to(asked);
            let mut start = asked;
            if selected.named.is_some() && reader.each(range, |_| Ok(())).await? == 0 {
                let deletion = last_deletion(reader, range, asked).await?;
                start = deletion.map_or(asked, |revision| revision - 1);
            }
            *revision = before_termination(reader, range, start, Rewind::AnyKind).await?;
        }
    }
    reader.move_to(asked);
    Ok(())
}

/// Whether `revision` deleted a key in the range. Comparing key counts is enough, because an API
/// server writes only one key per revision.
async fn deletes(reader: &ObjectReader, range: &ObjectRange, revision: i64) -> bool {
    let after = reader.count(range, revision).await;
    let before = reader.count(range, revision - 1).await;
    before.is_ok_and(|before| after.is_ok_and(|after| before > after))
}

/// The last revision up to `end` that has deleted an object of the range, if the revision before it
/// can be read.
pub(super) async fn last_deletion(
    reader: &ObjectReader,
    range: &ObjectRange,
    end: i64,
) -> Result<Option<i64>> {
    let mut last = None;
    let read = each_change(reader, range, |change| {
        if change.old.is_some() && change.new.is_none() && (end == 0 || change.revision <= end) {
            last = Some(change.revision);
        }
        Ok(())
    });
    read.await?;
    Ok(last)
}

/// The last revision up to `start` at which the object had no `deletionTimestamp`; later versions
/// have different finalizers. Returns `start` if that revision cannot be read, or if `rewind` does
/// not include the object's kind.
pub(super) async fn before_termination(
    reader: &mut ObjectReader,
    range: &ObjectRange,
    start: i64,
    rewind: Rewind,
) -> Result<i64> {
    if !range.is_single {
        return Ok(start);
    }
    let is_late = |object: &StoredObject| match rewind {
        Rewind::AnyKind => is_terminating(object),
        Rewind::NamespacesAndDefinitions => is_losing_objects(object),
    };
    reader.move_to(start);
    let mut object = reader.get(&range.key).await?;
    while let Some(version) = object.filter(is_late) {
        reader.move_to(version.revision - 1);
        object = reader.get(&range.key).await.ok().flatten();
        if object.as_ref().is_none_or(|it| it.revision >= version.revision) {
            return Ok(start);
        }
    }
    Ok(reader.revision())
}

/// An object that was deleted before the revision at which its part is read.
pub(super) struct EarlierDeletion {
    pub(super) name: ObjectName,
    /// The last revision with the object; none if that is compacted.
    pub(super) last_revision: Option<i64>,
    /// The revision that created the object; 0 if that is compacted.
    created: i64,
}

#[derive(Default)]
pub(super) struct EarlierDeletions {
    /// The deleted objects, by key.
    pub(super) objects: BTreeMap<String, EarlierDeletion>,
    /// The revision that created the newest restored object; 0 if that is compacted.
    last_creation: i64,
    /// The revision before the last `helm uninstall` marked its release.
    before_uninstall: Option<i64>,
    /// The revision of the last change to each object's manifest, by key.
    updates: BTreeMap<String, i64>,
}

impl EarlierDeletions {
    pub(super) fn latest_first(&self) -> Vec<&EarlierDeletion> {
        let mut deletions: Vec<_> = self.objects.values().collect();
        deletions.sort_by_key(|deletion| Reverse(deletion.last_revision));
        deletions
    }

    /// The restored and deleted objects of which `revision` has an outdated version.
    pub(super) fn changed_after(&self, revision: i64) -> impl Iterator<Item = ObjectName> {
        let later = self.updates.iter().filter(move |(_, update)| **update > revision);
        later.map(|(key, _)| ObjectName::of_key(key))
    }

    /// The earliest revision to go back to without losing a newer object, and the number of deleted
    /// objects that it has.
    pub(super) fn best_revision(&self) -> Option<(i64, usize)> {
        let mut earliest = self.last_creation;
        let mut best = None;
        for (index, deletion) in self.latest_first().into_iter().enumerate() {
            match deletion.last_revision {
                Some(revision) if revision >= earliest => best = Some((revision, index + 1)),
                _ => break,
            }
            earliest = earliest.max(deletion.created);
        }

        let (revision, count) = best?;
        let before_uninstall = self.before_uninstall.filter(|it| (earliest..revision).contains(it));
        Some((before_uninstall.unwrap_or(revision), count))
    }
}

/// The objects of these parts that were deleted since the last compaction, need a manifest, and are
/// not restored. One command of kubectl or Helm deletes its objects in several revisions, and etcd
/// does not record which deletions belong together.
pub(super) async fn earlier_deletions(
    reader: &ObjectReader,
    parts: &[Part],
    is_restored: impl Fn(&str) -> bool,
) -> Result<EarlierDeletions> {
    let mut deleted = EarlierDeletions::default();
    let range = match parts {
        [] => return Ok(deleted),
        // Read without the labels, because the removal of a label would look like a deletion.
        [part] => ObjectRange { labels: None, ..part.selected.range.clone() },
        _ => ObjectRange::all(),
    };

    let mut creations = BTreeMap::new();
    let read = each_change(reader, &range, |change| {
        if !parts.iter().any(|part| part.includes(&change)) {
            return Ok(());
        }
        if let Some(new) = &change.new {
            deleted.objects.remove(&change.key);
            if new.writes == 1 {
                creations.insert(change.key, change.revision);
            } else if is_uninstalling(new) {
                deleted.before_uninstall = Some(change.revision - 1);
            } else if changes_manifest(change.old.as_ref(), new) {
                deleted.updates.insert(change.key, change.revision);
            }
            return Ok(());
        }

        let created = creations.remove(&change.key).unwrap_or(0);
        let content = change.old.as_ref().and_then(|it| it.content.as_ref().ok());
        let name = match content {
            Some(content) => ObjectName::of(content),
            None => ObjectName::of_key(&change.key),
        };
        if name.kind != "event" && content.and_then(LeftOut::of).is_none() {
            let last_revision = change.old.map(|_| change.revision - 1);
            deleted.objects.insert(change.key, EarlierDeletion { name, last_revision, created });
        }
        Ok(())
    });
    read.await?;

    deleted.objects.retain(|key, _| !is_restored(key));
    deleted.updates.retain(|key, _| is_restored(key) || deleted.objects.contains_key(key));
    creations.retain(|key, _| is_restored(key));
    deleted.last_creation = creations.into_values().max().unwrap_or(0);
    Ok(deleted)
}

/// Whether an update may have changed more than the status, and is not a step of a deletion.
fn changes_manifest(old: Option<&StoredObject>, new: &StoredObject) -> bool {
    match (old.map(|it| &it.content), &new.content) {
        _ if is_terminating(new) => false,
        (Some(Ok(old)), Ok(new)) => !changes(old, new, false).is_empty(),
        _ => true,
    }
}

impl Part {
    /// Whether the change affects one of this part's objects and is not after the part's revision.
    fn includes(&self, change: &ObjectWrite) -> bool {
        let range = &self.selected.range;
        let object = change.new.as_ref().or(change.old.as_ref());
        change.revision <= self.revision
            && change.key.starts_with(&range.key)
            && range.may_contain(change.key.as_bytes())
            && object.is_none_or(|it| range.contains(it))
    }
}

/// Whether the object is a terminating namespace or definition, whose contents are deleted before
/// it is.
pub fn is_losing_objects(object: &StoredObject) -> bool {
    let kinds = ["namespace", "customresourcedefinition.apiextensions.k8s.io"];
    kinds.contains(&object.name.kind.as_str()) && is_terminating(object)
}

/// Whether the object is the record of a Helm release that is being uninstalled. Helm marks it
/// before it deletes the release's objects, and cannot upgrade it afterwards.
pub(super) fn is_uninstalling(object: &StoredObject) -> bool {
    object.content.as_ref().is_ok_and(|it| {
        text(it, "/metadata/labels/owner") == "helm"
            && text(it, "/metadata/labels/status") == "uninstalling"
    })
}

/// Whether `kube undelete` applies to this object, which is being deleted.
pub(super) fn can_cancel(object: &Value) -> bool {
    let has = |pointer| !list(object, pointer).is_empty();
    match ObjectName::of(object).kind.as_str() {
        "pod" => false,
        "namespace" => has("/spec/finalizers") || has("/metadata/finalizers"),
        _ => has("/metadata/finalizers"),
    }
}

pub(crate) fn is_terminating(object: &StoredObject) -> bool {
    let content = object.content.as_ref();
    content.is_ok_and(|it| {
        it.pointer("/metadata/deletionTimestamp").is_some_and(|time| !time.is_null())
    })
}
