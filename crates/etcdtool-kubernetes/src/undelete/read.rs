//! Reads the facts of `kube undelete` from a cluster.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Result;
use etcdtool_client::kv::{KeyRange, KeyValue, Pair};
use kube_objects::Resource;

use super::facts::{DEFINITIONS, Facts, is_claim, is_volume};
use super::object::{Kinds, partner};
use super::owned::{OwnedClaims, Scope};
use crate::deletion::{before_termination, is_terminating};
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
    /// one. The value is the last revision before that deletion; `None` if it is compacted.
    pub(super) deletions: BTreeMap<String, Option<i64>>,
    kinds: Kinds,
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
    Ok(Vec::from_iter(keys))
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
        let ranges = named.iter().filter_map(|key| Some((key.clone(), reading.contents_of(key)?)));
        let contents = BTreeMap::from_iter(ranges);
        for key in contents.keys() {
            let deletion = latest_deletion(reader, key).await;
            reader.move_to(reading.revision);
            reading.deletions.extend(deletion?.map(|revision| (key.clone(), revision)));
        }
        let reader = &*reader;
        // Read several ranges in one pass over all keys, because a namespace's objects are spread
        // over the whole key space.
        let range = match Vec::from_iter(contents.values()).as_slice() {
            [] => None,
            [range] => Some((*range).clone()),
            _ => Some(ObjectRange::all()),
        };
        if let Some(range) = range {
            let read = reader.each_value(&range, |key, pair| {
                let has_key =
                    |it: &ObjectRange| key.starts_with(&it.key) && it.may_contain(pair.key);
                if contents.values().any(has_key) && reading.add(reader, pair) {
                    wanted.push(key.to_owned());
                }
                Ok(())
            });
            read.await?;
        }
        reading.contents = contents;
        // For a named volume, use the namespace of its claim.
        let mut touched: Vec<_> = named.iter().filter(|key| !is_volume(key)).cloned().collect();
        for key in named.iter().filter(|key| is_volume(key)) {
            let volume = reader.get(key).await?.and_then(|volume| volume.content.ok());
            touched.extend(volume.and_then(|json| Some(partner(key, &json)?.key)));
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
        let namespaces = scope.is_whole_cluster().then_some("namespaces");
        for kind in namespaces.into_iter().chain([
            "statefulsets",
            "persistentvolumeclaims",
            "persistentvolumes",
        ]) {
            let range = ObjectRange::of_kind(kind);
            let read = reader.each_value(&range, |key, pair| {
                // A volume that cannot be decoded can belong to any namespace.
                let is_in_scope = match is_volume(key).then(|| reader.object(pair).content) {
                    Some(Ok(json)) => {
                        partner(key, &json).is_some_and(|claim| scope.contains(&claim.key))
                    }
                    Some(Err(_)) => true,
                    None => scope.contains(key),
                };
                if is_in_scope {
                    self.add(reader, pair);
                    wanted.extend((is_claim(key) || is_volume(key)).then(|| key.to_owned()));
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
                let surplus = self.facts.surplus_pod(&key).into_iter();
                wanted.extend(surplus.flat_map(|(set, pod)| [set.to_owned(), pod]));
            }
        }
        Ok(())
    }

    fn contents_of(&self, key: &str) -> Option<ObjectRange> {
        if let Some(name) = key.strip_prefix("/namespaces/") {
            return Some(ObjectRange::namespace(name));
        }
        let name = key.strip_prefix(DEFINITIONS)?.split_once('.')?;
        let is_defined = |it: &&Resource| (it.plural.as_str(), it.group.as_str()) == name;
        self.kinds.custom.iter().find(is_defined).map(ObjectRange::of)
    }

    /// Adds an object to the facts, and returns whether it is being deleted.
    fn add(&mut self, reader: &ObjectReader, pair: &Pair<'_>) -> bool {
        let stored = reader.object(pair);
        let mut object = self.kinds.object(&stored, &mut self.facts);
        let mut deletions =
            object.parents.iter().filter_map(|parent| self.deletions.get(parent)).peekable();
        let is_older =
            deletions.peek().is_some() && deletions.all(|start| *start >= Some(stored.revision));
        // Setting a `deletionTimestamp` takes a write after the creation, so an object that was
        // written only once has none.
        object.is_untouched = is_older || stored.writes == 1;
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
async fn latest_deletion(reader: &mut ObjectReader, key: &str) -> Result<Option<Option<i64>>> {
    let mut version = reader.get(key).await?;
    while let Some(object) = version {
        if is_terminating(&object) {
            let range = ObjectRange::single(key);
            let marked = reader.revision();
            let before = before_termination(reader, &range, marked, false).await?;
            return Ok(Some(Some(before).filter(|before| *before < marked)));
        }
        reader.move_to(object.revision - 1);
        // Treat an error as the end of the history, because compacted revisions cannot be read.
        version = reader
            .get(key)
            .await
            .ok()
            .flatten()
            .filter(|earlier| earlier.revision < object.revision);
    }
    Ok(None)
}
