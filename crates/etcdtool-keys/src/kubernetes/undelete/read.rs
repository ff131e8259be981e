//! Reads the facts of `kube undelete` from a cluster.

use std::collections::{BTreeMap, BTreeSet};

use kube_objects::{Error as DecodeError, LeftOut, ObjectName, Resource};
use serde_json::Value;

use super::facts::{
    DEFINITIONS, Facts, Object, Reference, is_claim, is_named_claim, is_volume, parents_of,
};
use super::owned::{OwnedClaims, Scope};
use crate::base::error::Result;
use crate::client::request::KeyRange;
use crate::client::{KeyValue, Pair};
use crate::kubernetes::deletion::is_terminating;
use crate::kubernetes::fields::{list, text};
use crate::kubernetes::volumes::destructive_policy;
use crate::kubernetes::{ObjectRange, ObjectReader, Selected, StoredObject};

/// The state of the cluster at one revision.
#[derive(Default)]
pub struct Reading {
    pub facts: Facts,
    pub(super) revision: i64,
    /// The stored values that a plan may change, by key.
    pub(super) values: BTreeMap<String, KeyValue>,
    /// The ranges of the contents of the named namespaces and definitions, by their keys.
    pub(super) contents: BTreeMap<String, ObjectRange>,
    /// The custom resources that the cluster defines.
    custom: Vec<Resource>,
    /// The groups of aggregated APIs, and of definitions that cannot be decoded.
    unread_groups: BTreeSet<String>,
}

/// The keys of the objects that are named, and of the other selected ones that are being deleted or cannot be decoded.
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

/// The keys of the claims that end, or may end, with one of these objects as their owner.
pub(crate) async fn ending_claims(
    reader: &ObjectReader,
    roots: &[String],
) -> Result<BTreeSet<String>> {
    if Scope::of(roots).is_empty() {
        return Ok(BTreeSet::new());
    }
    let mut reading = Reading::start(reader).await?;
    reading.follow(reader, roots, Vec::new()).await?;
    let OwnedClaims { certain, possible } = OwnedClaims::of(&reading.facts, roots);
    let claims = certain.into_iter().chain(possible);
    let ending = claims.filter(|it| reading.facts.is_ending(it));
    Ok(ending.map(str::to_owned).collect())
}

impl Reading {
    /// Reads which kinds the cluster has.
    async fn start(reader: &ObjectReader) -> Result<Self> {
        let mut reading = Self {
            revision: reader.revision(),
            ..Self::default()
        };
        for kind in ["customresourcedefinitions", "apiservices"] {
            let range = ObjectRange::of_kind(kind);
            let read = reader.each(&range, |object| {
                match &object.content {
                    Ok(json) if text(json, "/spec/service/name").is_empty() => {
                        reading.custom.extend(Resource::of_definition(json));
                    }
                    // The names are PLURAL.GROUP and VERSION.GROUP.
                    _ => {
                        let group = object.name.name.split_once('.').unwrap_or_default().1;
                        reading.unread_groups.insert(group.to_owned());
                    }
                }
                Ok(())
            });
            read.await?;
        }
        Ok(reading)
    }

    /// Reads the named objects with their contents and claims, the `others`, and each object that can delete one of them. The
    /// reader must have a fixed revision.
    pub async fn read(reader: &ObjectReader, named: &[String], others: &[String]) -> Result<Self> {
        let mut reading = Self::start(reader).await?;
        let mut wanted = [named, others].concat();
        let ranges = named
            .iter()
            .filter_map(|key| Some((key.clone(), reading.contents_of(key)?)));
        let contents = BTreeMap::from_iter(ranges);
        // The objects of a namespace are spread over all keys, so that one pass serves all ranges.
        let range = match Vec::from_iter(contents.values()).as_slice() {
            [] => None,
            [range] => Some((*range).clone()),
            _ => Some(ObjectRange::all()),
        };
        if let Some(range) = range {
            let read = reader.each_value(&range, |key, pair| {
                let has_key =
                    |it: &ObjectRange| key.starts_with(&it.key) && it.may_contain(pair.key);
                if contents.values().any(has_key) && (reading.add(reader, pair) || is_claim(key)) {
                    wanted.push(key.to_owned());
                }
                Ok(())
            });
            read.await?;
        }
        reading.contents = contents;
        // Only its volume refers to a claim that is gone.
        if named
            .iter()
            .any(|it| is_claim(it) || it.starts_with("/namespaces/"))
        {
            let range = ObjectRange::of_kind("persistentvolumes");
            let read = reader.each(&range, |volume| {
                let claim = volume.content.ok().and_then(|it| partner(&volume.key, &it));
                if claim.is_some_and(|it| is_named_claim(&it.key, named)) {
                    wanted.push(volume.key);
                }
                Ok(())
            });
            read.await?;
        }
        reading.follow(reader, named, wanted).await?;
        Ok(reading)
    }

    /// Reads the wanted objects, the claims that the roots can own, and all objects that these refer to.
    async fn follow(
        &mut self,
        reader: &ObjectReader,
        roots: &[String],
        mut wanted: Vec<String>,
    ) -> Result<()> {
        let (scope, claims) = (
            Scope::of(roots),
            ObjectRange::of_kind("persistentvolumeclaims"),
        );
        if scope.is_whole_cluster() {
            let namespaces = ObjectRange::of_kind("namespaces");
            let read = reader.each_value(&namespaces, |_, pair| {
                self.add(reader, pair);
                Ok(())
            });
            read.await?;
        }
        if !scope.is_empty() {
            let read = reader.each_value(&claims, |key, pair| {
                if scope.contains(key) {
                    self.add(reader, pair);
                    let is_owned = |key: &str| {
                        self.facts
                            .0
                            .get(key)
                            .is_some_and(|it| !it.owners.is_empty())
                    };
                    if is_owned(key) || parents_of(key).iter().any(|it| is_owned(it.as_str())) {
                        wanted.push(key.to_owned());
                    }
                }
                Ok(())
            });
            read.await?;
        }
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
        self.custom.iter().find(is_defined).map(ObjectRange::of)
    }

    /// Returns whether the object is being deleted.
    fn add(&mut self, reader: &ObjectReader, pair: &Pair<'_>) -> bool {
        let stored = reader.object(pair);
        let object = self.object(&stored);
        let is_deleting = object.is_deleting;
        if is_deleting || object.destructive_policy.is_some() {
            self.values.insert(stored.key.clone(), (*pair).into());
        }
        self.facts.0.insert(stored.key, object);
        is_deleting
    }

    fn object(&mut self, stored: &StoredObject) -> Object {
        let (key, namespace) = (stored.key.as_str(), stored.name.namespace.as_deref());
        let parents = parents_of(key);
        let json = match &stored.content {
            Ok(json) => json,
            Err(error) => {
                let hint = match error {
                    DecodeError::Encrypted { provider, .. } if provider != "kms" => {
                        "; pass --encryption-config"
                    }
                    _ => "",
                };
                return Object {
                    parents,
                    problem: Some(format!("{error}{hint}")),
                    ..Object::default()
                };
            }
        };
        let mut finalizers = Vec::from_iter(list(json, "/metadata/finalizers"));
        if stored.name.kind == "namespace" {
            finalizers.extend(list(json, "/spec/finalizers"));
        }
        let owners = list(json, "/metadata/ownerReferences").iter();
        Object {
            name: Some(stored.name.clone()),
            uid: text(json, "/metadata/uid").to_owned(),
            is_deleting: is_terminating(stored),
            finalizers: finalizers
                .iter()
                .map(|it| text(it, "").to_owned())
                .collect(),
            parents,
            owners: owners.map(|it| self.owner(it, namespace)).collect(),
            partner: partner(key, json),
            destructive_policy: destructive_policy(json)
                .filter(|_| is_volume(key))
                .map(str::to_owned),
            is_derived: LeftOut::of(json).is_some(),
            problem: None,
        }
    }

    /// An owner of an unknown kind gets a key that etcd lacks. It is gone with its definition, unless its group can have
    /// kinds that are not known here.
    fn owner(&mut self, reference: &Value, namespace: Option<&str>) -> Reference {
        let kind = ObjectName::of(reference).kind;
        let (kind, group) = kind.split_once('.').unwrap_or((&kind, ""));
        let is_kind = |it: &Resource| it.singular == kind && it.group == group;
        let custom = self.custom.iter().find(|it| is_kind(it));
        let resource = custom.or_else(|| Resource::built_in().find(|it| is_kind(it)));
        let (name, uid) = (text(reference, "/name"), text(reference, "/uid").to_owned());
        if let Some(resource) = resource.filter(|it| namespace.is_some() || !it.is_namespaced) {
            let key = resource.key(namespace, Some(name));
            return Reference { key, uid };
        }
        let parts = [group, kind, namespace.unwrap_or_default(), name];
        let parts = parts.iter().filter(|it| !it.is_empty());
        let key = parts.fold(String::new(), |key, part| key + "/" + part);
        let is_built_in = Resource::built_in().any(|it| it.group == group);
        if resource.is_some() || is_built_in || self.unread_groups.contains(group) {
            let unread = Object {
                problem: Some("it is unknown where its kind is stored".to_owned()),
                ..Object::default()
            };
            self.facts.0.entry(key.clone()).or_insert(unread);
        }
        Reference { key, uid }
    }
}

fn partner(key: &str, json: &Value) -> Option<Reference> {
    let (key, uid) = match (
        text(json, "/spec/volumeName"),
        json.pointer("/spec/claimRef"),
    ) {
        (volume, _) if is_claim(key) && !volume.is_empty() => {
            (format!("/persistentvolumes/{volume}"), "")
        }
        (_, Some(claim)) if is_volume(key) => {
            let (namespace, name) = (text(claim, "/namespace"), text(claim, "/name"));
            (
                format!("/persistentvolumeclaims/{namespace}/{name}"),
                text(claim, "/uid"),
            )
        }
        _ => return None,
    };
    let uid = uid.to_owned();
    Some(Reference { key, uid })
}
