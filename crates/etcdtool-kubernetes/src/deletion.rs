//! Finds the revision before a deletion. `kube log` shows the revision of the deletion itself, at
//! which the object is already gone.

use etcdtool_client::Result;
use kube_objects::ObjectName;
use serde_json::Value;

use crate::fields::{list, text};
use crate::history::each_change;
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
