//! Reads the facts of `kube undelete` from a cluster.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Result;
use etcdtool_client::kv::{KeyRange, KeyValue, Pair};
use kube_objects::Resource;

use super::facts::{DEFINITIONS, Facts, is_claim, is_volume};
use super::object::{Kinds, partner};
use super::owned::{OwnedClaims, Scope};
use crate::deletion::{Rewind, before_termination, is_terminating};
use crate::fields::text;
use crate::{ObjectRange, ObjectReader, Selected};

/// The state of the cluster at one revision.
#[derive(Default)]
pub struct Reading {
    pub facts: Facts,
    pub(super) revision: i64,
    /// The stored values that a plan may change, by key.
    pub(super) values: BTreeMap<String, KeyValue>,
    /// The ranges of the contents of the named namespaces and definitions, by their keys.
    pub(super) contents: BTreeMap<String, ObjectRange>,
    /// The named namespaces and definitions that have a deletion in the history, even a cancelled
    /// one.
    pub(super) deletions: BTreeMap<String, DeletionStart>,
    kinds: Kinds,
}

/// When the deletion of a namespace or a definition began.
#[derive(Clone, Copy)]
pub(super) enum DeletionStart {
    /// Holds the last revision before the deletion.
    After(i64),
    /// The revision before the deletion is compacted.
    Compacted,
}

impl DeletionStart {
    /// The last revision before the deletion, unless it is compacted.
    pub(super) fn revision_before(self) -> Option<i64> {
        match self {
            Self::After(revision) => Some(revision),
            Self::Compacted => None,
        }
    }

    /// Whether the deletion is known to have begun after `revision`.
    fn is_after(self, revision: i64) -> bool {
        self.revision_before().is_some_and(|before| before >= revision)
    }
}

/// The keys of the named objects, plus any other selected objects that are terminating or cannot be
/// decoded.
pub async fn selected_keys(reader: &ObjectReader, selected: &[Selected]) -> Result<Vec<String>> {
    let mut keys = BTreeSet::new();
    for Selected { range, .. } in selected {
        if range.is_single && range.labels.is_none() {
            keys.insert(range.key.clone());
            continue;
        }
        let read = reader.each(range, |object| {
            if is_terminating(&object) || object.content.is_err() {
                keys.insert(object.key);
            }
            Ok(())
        });
        read.await?;
    }
    Ok(keys.into_iter().collect())
}

/// The keys of the claims that will be, or may be, deleted along with one of these owners.
pub(crate) async fn ending_claims(
    reader: &ObjectReader,
    roots: &[String],
) -> Result<BTreeSet<String>> {
    let scope = Scope::of(roots);
    if scope.is_empty() {
        return Ok(BTreeSet::new());
    }
    let mut reading = Reading::start(reader).await?;
    reading.follow(reader, &scope, Vec::new()).await?;
    let OwnedClaims { certain, possible } = OwnedClaims::of(&reading.facts, roots);
    let ending = certain.into_iter().chain(possible).filter(|it| reading.facts.is_ending(it));
    Ok(ending.map(str::to_owned).collect())
}

impl Reading {
    /// Starts a reading by loading the cluster's CRDs and aggregated APIs.
    pub(super) async fn start(reader: &ObjectReader) -> Result<Self> {
        let mut reading = Self { revision: reader.revision(), ..Self::default() };
        for kind in ["customresourcedefinitions", "apiservices"] {
            let range = ObjectRange::of_kind(kind);
            let read = reader.each(&range, |object| {
                match &object.content {
                    Ok(json) if text(json, "/spec/service/name").is_empty() => {
                        reading.kinds.custom.extend(Resource::of_definition(json));
                    }
                    // The names are PLURAL.GROUP and VERSION.GROUP, so the group follows the first
                    // dot.
                    _ => {
                        let group = object.name.name.split_once('.').unwrap_or_default().1;
                        reading.kinds.unread_groups.insert(group.to_owned());
                    }
                }
                Ok(())
            });
            read.await?;
        }
        Ok(reading)
    }

    /// Reads all volumes, and each object that can delete one of them. The reader must have a fixed
    /// revision.
    pub async fn of_volumes(reader: &ObjectReader) -> Result<Self> {
        let mut reading = Self::start(reader).await?;
        reading.follow(reader, &Scope::whole_cluster(), Vec::new()).await?;
        Ok(reading)
    }

    /// Reads the named objects with their contents, the `others`, the volumes of their namespaces,
    /// and each object that can delete one of them. The reader must have a fixed revision.
    pub async fn read(
        reader: &mut ObjectReader,
        named: &[String],
        others: &[String],
    ) -> Result<Self> {
        let mut reading = Self::start(reader).await?;
        let mut wanted = [named, others].concat();
        let contents: BTreeMap<_, _> =
            named.iter().filter_map(|key| Some((key.clone(), reading.contents_of(key)?))).collect();
        for key in contents.keys() {
            let deletion = latest_deletion(reader, key).await;
            reader.move_to(reading.revision);
            if let Some(start) = deletion? {
                reading.deletions.insert(key.clone(), start);
            }
        }

        let reader = &*reader;
        // Read several ranges in one pass over all keys, because a namespace's objects are spread
        // over the whole key space.
        let range = if contents.len() > 1 {
            Some(ObjectRange::all())
        } else {
            contents.values().next().cloned()
        };
        if let Some(range) = range {
            let read = reader.each_value(&range, |key, pair| {
                let has_key = |range: &ObjectRange| {
                    key.starts_with(&range.key) && range.may_contain(pair.key)
                };
                if contents.values().any(has_key) {
                    let is_deleting = reading.add(reader, pair);
                    if is_deleting {
                        wanted.push(key.to_owned());
                    }
                }
                Ok(())
            });
            read.await?;
        }
        reading.contents = contents;

        // For a named volume, use the namespace of its claim.
        let mut touched: Vec<_> = named.iter().filter(|key| !is_volume(key)).cloned().collect();
        for key in named.iter().filter(|key| is_volume(key)) {
            if let Some(volume) = reader.get(key).await?
                && let Ok(json) = &volume.content
                && let Some(claim) = partner(key, json)
            {
                touched.push(claim.key);
            }
        }
        reading.follow(reader, &Scope::around(&touched), wanted).await?;
        Ok(reading)
    }

    /// Reads the wanted objects, the claims and volumes of the scope, and all objects that these
    /// refer to.
    pub(super) async fn follow(
        &mut self,
        reader: &ObjectReader,
        scope: &Scope,
        mut wanted: Vec<String>,
    ) -> Result<()> {
        let mut kinds = Vec::new();
        if scope.is_whole_cluster() {
            kinds.push("namespaces");
        }
        kinds.extend(["statefulsets", "persistentvolumeclaims", "persistentvolumes"]);

        for kind in kinds {
            let range = ObjectRange::of_kind(kind);
            let read = reader.each_value(&range, |key, pair| {
                let is_in_scope = if is_volume(key) {
                    match reader.object(pair).content {
                        Ok(json) => {
                            partner(key, &json).is_some_and(|claim| scope.contains(&claim.key))
                        }
                        // A volume that cannot be decoded can belong to any namespace.
                        Err(_) => true,
                    }
                } else {
                    scope.contains(key)
                };
                if is_in_scope {
                    self.add(reader, pair);
                    if is_claim(key) || is_volume(key) {
                        wanted.push(key.to_owned());
                    }
                }
                Ok(())
            });
            read.await?;
        }

        self.read_related(reader, wanted).await
    }

    /// Reads the wanted objects, and all objects that these refer to.
    pub(super) async fn read_related(
        &mut self,
        reader: &ObjectReader,
        mut wanted: Vec<String>,
    ) -> Result<()> {
        let mut seen = BTreeSet::new();
        while let Some(key) = wanted.pop() {
            if !seen.insert(key.clone()) {
                continue;
            }
            if !self.facts.0.contains_key(&key) {
                let read = reader.scan(KeyRange::single(reader.full_key(&key)), |pair| {
                    self.add(reader, &pair);
                    Ok(())
                });
                read.await?;
            }
            if let Some(object) = self.facts.0.get(&key) {
                let references = object.owners.iter().chain(&object.partner);
                wanted.extend(references.map(|it| &it.key).chain(&object.parents).cloned());
                if let Some((set, pod)) = self.facts.surplus_pod(&key) {
                    wanted.push(set.to_owned());
                    wanted.push(pod);
                }
            }
        }
        Ok(())
    }

    fn contents_of(&self, key: &str) -> Option<ObjectRange> {
        if let Some(name) = key.strip_prefix("/namespaces/") {
            return Some(ObjectRange::namespace(name));
        }
        let (plural, group) = key.strip_prefix(DEFINITIONS)?.split_once('.')?;
        let is_defined = |it: &&Resource| it.plural == plural && it.group == group;
        self.kinds.custom.iter().find(is_defined).map(ObjectRange::of)
    }

    /// Adds an object to the facts, and returns whether it is being deleted.
    fn add(&mut self, reader: &ObjectReader, pair: &Pair<'_>) -> bool {
        let stored = reader.object(pair);
        let mut object = self.kinds.object(&stored, &mut self.facts);
        let mut deletions =
            object.parents.iter().filter_map(|parent| self.deletions.get(parent)).peekable();
        let predates_deletion =
            deletions.peek().is_some() && deletions.all(|start| start.is_after(stored.revision));
        // Setting a `deletionTimestamp` takes a write after the creation, so an object that was
        // written only once has none.
        object.is_untouched = predates_deletion || stored.writes == 1;
        object.created = pair.create_revision;
        let is_deleting = object.is_deleting;
        if is_deleting || object.destructive_policy.is_some() || object.lacks_finalizer {
            self.values.insert(stored.key.clone(), (*pair).into());
        }
        self.facts.0.insert(stored.key, object);
        is_deleting
    }
}

/// Computes the entry of a namespace or a definition in [`Reading::deletions`]. Leaves the reader
/// at another revision.
async fn latest_deletion(reader: &mut ObjectReader, key: &str) -> Result<Option<DeletionStart>> {
    let mut version = reader.get(key).await?;
    while let Some(object) = version {
        if is_terminating(&object) {
            let range = ObjectRange::single(key);
            let marked = reader.revision();
            let before =
                before_termination(reader, &range, marked, Rewind::NamespacesAndDefinitions)
                    .await?;
            let start = if before < marked {
                DeletionStart::After(before)
            } else {
                DeletionStart::Compacted
            };
            return Ok(Some(start));
        }
        reader.move_to(object.revision - 1);
        // Treat an error as the end of the history, because compacted revisions cannot be read.
        version = match reader.get(key).await {
            Ok(Some(earlier)) if earlier.revision < object.revision => Some(earlier),
            _ => None,
        };
    }
    Ok(None)
}
