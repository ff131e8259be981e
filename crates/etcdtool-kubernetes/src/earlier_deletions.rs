//! The objects that were deleted before the moment of a restore, and the advice on a better moment.
//!
//! The history and the write-ahead log both record their writes here. For the log, each "revision"
//! is the index of an entry.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use etcdtool_client::Result;
use etcdtool_client::base::some_of;
use kube_objects::{LeftOut, ObjectName, changes};

use crate::conflicts::arguments;
use crate::deletion::{Part, is_terminating, is_uninstalling};
use crate::history::{ObjectWrite, each_change};
use crate::{ObjectRange, ObjectReader, StoredObject};

/// The maximum number of objects that one warning lists.
const MAX_LISTED: usize = 20;

/// An object that was deleted before the revision at which its part is read.
struct EarlierDeletion {
    name: ObjectName,
    /// The last revision with the object; none if that is compacted.
    last_revision: Option<i64>,
    /// The revision that created the object; 0 if that is compacted.
    created: i64,
}

#[derive(Default)]
pub(crate) struct EarlierDeletions {
    /// The deleted objects, by key.
    objects: BTreeMap<String, EarlierDeletion>,
    /// The revision that created each object, by key, unless that is compacted.
    creations: BTreeMap<String, i64>,
    /// The revision before the last `helm uninstall` marked its release.
    before_uninstall: Option<i64>,
    /// The revision of the last change to each object's manifest, by key.
    updates: BTreeMap<String, i64>,
}

impl EarlierDeletions {
    /// Records the next write of a selected object.
    pub(crate) fn record(&mut self, change: ObjectWrite) {
        if let Some(new) = &change.new {
            self.objects.remove(&change.key);
            if new.writes == 1 {
                self.creations.insert(change.key, change.revision);
            } else if is_uninstalling(new) {
                self.before_uninstall = Some(change.revision - 1);
            } else if changes_manifest(change.old.as_ref(), new) {
                self.updates.insert(change.key, change.revision);
            }
            return;
        }

        let created = self.creations.remove(&change.key).unwrap_or(0);
        let content = change.old.as_ref().and_then(|it| it.content.as_ref().ok());
        let name = match content {
            Some(content) => ObjectName::of(content),
            None => ObjectName::of_key(&change.key),
        };
        if name.kind != "event" && content.and_then(LeftOut::of).is_none() {
            let last_revision = change.old.map(|_| change.revision - 1);
            self.objects.insert(change.key, EarlierDeletion { name, last_revision, created });
        }
    }

    /// Keeps only what matters for a manifest with the restored objects.
    pub(crate) fn finish(&mut self, is_restored: impl Fn(&str) -> bool) {
        self.objects.retain(|key, _| !is_restored(key));
        self.updates.retain(|key, _| is_restored(key) || self.objects.contains_key(key));
        self.creations.retain(|key, _| is_restored(key));
    }

    /// The revision before a `helm uninstall` that has deleted no selected object yet.
    pub(crate) fn before_bare_uninstall(&self) -> Option<i64> {
        let revision = self.before_uninstall?;
        let loses_nothing = self.creations.values().all(|created| *created <= revision);
        (loses_nothing && self.best_revision().is_none()).then_some(revision)
    }

    fn latest_first(&self) -> Vec<&EarlierDeletion> {
        let mut deletions: Vec<_> = self.objects.values().collect();
        deletions.sort_by_key(|deletion| Reverse(deletion.last_revision));
        deletions
    }

    /// The restored and deleted objects of which `revision` has an outdated version.
    fn changed_after(&self, revision: i64) -> impl Iterator<Item = ObjectName> {
        let later = self.updates.iter().filter(move |(_, update)| **update > revision);
        later.map(|(key, _)| ObjectName::of_key(key))
    }

    /// The earliest revision to go back to without losing a newer object, and the number of deleted
    /// objects that it has.
    fn best_revision(&self) -> Option<(i64, usize)> {
        let mut earliest = self.creations.values().copied().max().unwrap_or(0);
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
pub(crate) async fn earlier_deletions(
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

    let read = each_change(reader, &range, |change| {
        if parts.iter().any(|part| part.includes(&change)) {
            deleted.record(change);
        }
        Ok(())
    });
    read.await?;

    deleted.finish(is_restored);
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

/// Names the objects that an earlier revision would add, and what else that revision changes. Older
/// deletions are rarely related, so they share one warning. `flag` selects a revision.
pub(crate) fn deletion_warnings(deleted: &EarlierDeletions, flag: &str) -> Vec<String> {
    let (revision, count) = deleted.best_revision().unwrap_or_default();
    let mut warnings = Vec::new();
    let mut older = Vec::new();
    for (index, deletion) in deleted.latest_first().into_iter().enumerate() {
        let name = arguments(&deletion.name);
        let source = match deletion.last_revision {
            Some(revision) => format!("{flag} {revision} includes it"),
            None => "use an earlier snapshot".to_owned(),
        };
        if index < count {
            warnings.push(format!("{name} is missing: it was deleted before the others; {source}"));
        } else {
            older.push(format!("{name} ({source})"));
        }
    }

    if count > 1 || deleted.before_uninstall == Some(revision) {
        let objects = if count > 1 { format!("these {count} objects") } else { "it".to_owned() };
        warnings.push(format!("to add {objects}, run the command again with {flag} {revision}"));
    }
    let outdated: Vec<_> = deleted.changed_after(revision).map(|name| arguments(&name)).collect();
    if count > 0 && !outdated.is_empty() {
        warnings.push(format!(
            "{flag} {revision} does not include later changes to {}: to keep them, restore each missing object by name with its own {flag}",
            listed(&outdated)
        ));
    }
    if !older.is_empty() {
        warnings.push(format!("deleted earlier, and not in the manifest: {}", listed(&older)));
    }
    warnings
}

fn listed(items: &[String]) -> String {
    some_of(items.iter().take(MAX_LISTED), items.len())
}
