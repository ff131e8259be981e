//! Facts about all objects, for findings that depend on other objects.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::hash::{BuildHasher, RandomState};

use etcdtool_client::base::time;
use kube_objects::{Resource, metadata_time};
use serde_json::Value;

use super::item::Item;
use crate::fields::{list, text};
use crate::volumes::destructive_policy;

/// A fact about the cluster. A pair of strings is a namespace and a name, unless noted.
#[derive(Clone, Copy, Hash)]
pub(super) enum Fact<'a> {
    Uid(&'a str),
    /// An object with this name cannot be decoded, so that its UID is unknown.
    UnreadName(&'a str),
    /// An object of this built-in resource cannot be decoded.
    UnreadResource(&'a str),
    /// The object with this lowercase kind and this name owns another object.
    Owner(&'a str, &'a str),
    /// The encryption key with this name decrypts at least one object of this resource.
    Decrypts {
        key: &'a str,
        resource: &'a str,
    },
    /// At least one object of this resource is encrypted.
    Encrypted(&'a str),
    /// An aggregated API server serves this group.
    Aggregated(&'a str),
    /// An APIService has this name: `VERSION.GROUP`.
    Served(&'a str),
    /// This etcd has objects of the built-in resource. `--etcd-servers-overrides` can move a
    /// resource to another etcd.
    Stored(&'a str),
    /// The volume with this name loses its data when its claim is gone.
    Destructive(&'a str),
    Claim(&'a str, &'a str),
    Namespace(&'a str),
    Node(&'a str),
    ReadyNode(&'a str),
    Service(&'a str, &'a str),
    ReachableService(&'a str, &'a str),
}

/// The definition of a custom resource.
pub(super) struct Definition {
    /// `None` if the definition is inconsistent, so that a damaged definition does not make its
    /// intact objects look damaged.
    pub(super) resource: Option<Resource>,
    pub(super) kind: String,
    pub(super) versions: Vec<String>,
    pub(super) storage: String,
    /// The other versions in `status.storedVersions`.
    pub(super) old_stored: Vec<String>,
}

#[derive(Default)]
pub(super) struct Facts {
    /// The hashes of all facts. Only hashes are kept, because a large cluster has millions of
    /// facts.
    hashes: HashSet<u64>,
    hasher: RandomState,
    /// The definitions by name; none for one that cannot be decoded.
    pub(super) definitions: HashMap<String, Option<Definition>>,
    /// The volume claims that are being deleted, each with a pod that uses it.
    deleted_claims: HashMap<(String, String), Option<String>>,
    /// The namespaces that are being deleted, each with one of its pods.
    deleted_namespaces: HashMap<String, Option<String>>,
    /// Pairs of hashes: an object's UID or a namespace's name, and an object that can be deleted
    /// along with it.
    dependents: BTreeSet<(u64, u64)>,
    /// The name of the volume of each claim, by the hash of the claim.
    volumes: HashMap<u64, String>,
    /// When the last relevant pod's grace period ends, keyed by the hash of a pod's UID, its
    /// namespace or a claim that it uses.
    grace_ends: HashMap<u64, i64>,
    /// The latest creation time or `kube-system` lease renewal among the objects, as Unix time.
    pub(super) last_write: i64,
    pub(super) has_encrypted: bool,
}

impl Facts {
    pub(super) fn has(&self, fact: Fact<'_>) -> bool {
        self.hashes.contains(&self.hasher.hash_one(fact))
    }

    fn insert(&mut self, fact: Fact<'_>) {
        self.hashes.insert(self.hasher.hash_one(fact));
    }

    /// Records that deleting `first` can delete `second`.
    fn link(&mut self, first: Fact<'_>, second: Fact<'_>) {
        if !matches!(first, Fact::Uid("")) {
            let pair = (self.hasher.hash_one(first), self.hasher.hash_one(second));
            self.dependents.insert(pair);
        }
    }

    /// The volumes whose data can be destroyed by deleting this object: the object is the volume or
    /// its claim, or owns, contains or uses that claim.
    pub(super) fn volumes_at_risk<'a>(&'a self, item: &'a Item<'_>) -> BTreeSet<&'a str> {
        let namespace = item.namespace();
        let name = item.name.name.as_str();
        let start = match item.plural() {
            "persistentvolumeclaims" => Fact::Claim(namespace, name),
            // Start at the whole namespace, because its other objects are deleted once its pods are
            // gone.
            "pods" if self.deleted_namespaces.contains_key(namespace) => Fact::Namespace(namespace),
            _ => Fact::Uid(text(item.json(), "/metadata/uid")),
        };
        let mut volumes: BTreeSet<_> = self
            .with_dependents(start)
            .into_iter()
            .filter_map(|hash| Some(&**self.volumes.get(&hash)?))
            .collect();
        if item.plural() == "persistentvolumes" {
            volumes.insert(name);
        }
        volumes.retain(|it| self.has(Fact::Destructive(it)));
        volumes
    }

    /// The hashes of an object and of all objects that can be deleted along with it.
    fn with_dependents(&self, start: Fact<'_>) -> HashSet<u64> {
        let mut waiting = vec![self.hasher.hash_one(start)];
        let mut seen = HashSet::new();
        while let Some(hash) = waiting.pop() {
            if seen.insert(hash) {
                let dependents = self.dependents.range((hash, 0)..=(hash, u64::MAX));
                waiting.extend(dependents.map(|it| it.1));
            }
        }
        seen
    }

    /// The Unix time at which the last grace period ends among the stopping pods that hold up the
    /// deletion of this object.
    pub(super) fn grace_end(&self, item: &Item<'_>) -> Option<i64> {
        let json = item.json();
        let name = item.name.name.as_str();
        let is_foreground =
            list(json, "/metadata/finalizers").contains(&"foregroundDeletion".into());
        let of = |fact| self.grace_ends.get(&self.hasher.hash_one(fact)).copied();
        match item.plural() {
            "namespaces" => of(Fact::Namespace(name)),
            "persistentvolumeclaims" => of(Fact::Claim(item.namespace(), name)),
            "persistentvolumes" => of(Fact::Claim(
                text(json, "/spec/claimRef/namespace"),
                text(json, "/spec/claimRef/name"),
            )),
            _ if is_foreground => {
                let owned = self.with_dependents(Fact::Uid(text(json, "/metadata/uid")));
                owned.iter().filter_map(|hash| self.grace_ends.get(hash).copied()).max()
            }
            _ => None,
        }
    }

    /// Records that the deletion of `waiting` waits for this pod, if the pod is stopping.
    fn note_grace(&mut self, waiting: Fact<'_>, pod: &Value) {
        if let Some(end) = metadata_time(pod, "deletionTimestamp") {
            let known = self.grace_ends.entry(self.hasher.hash_one(waiting)).or_insert(end);
            *known = end.max(*known);
        }
    }

    /// Whether an APIService registers this `apiVersion`.
    pub(super) fn is_served(&self, api_version: &str) -> bool {
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        self.has(Fact::Served(&format!("{version}.{group}")))
    }

    pub(super) fn definition_of(&self, item: &Item<'_>) -> Option<&Definition> {
        self.definitions.get(&item.resource.name)?.as_ref()
    }

    /// The built-in or custom resource that the item's key belongs to.
    pub(super) fn resource_of(&self, item: &Item<'_>) -> Option<&Resource> {
        let defined = || self.definition_of(item)?.resource.as_ref();
        item.resource.built_in.or_else(defined)
    }

    /// A pod that uses a claim that is being deleted.
    pub(super) fn user_of_claim(&self, namespace: &str, name: &str) -> Option<&str> {
        let claim = (namespace.to_owned(), name.to_owned());
        self.deleted_claims.get(&claim)?.as_deref()
    }

    /// A pod of a namespace that is being deleted.
    pub(super) fn pod_in(&self, namespace: &str) -> Option<&str> {
        self.deleted_namespaces.get(namespace)?.as_deref()
    }

    pub(super) fn add(&mut self, item: &Item<'_>) {
        let name = item.name.name.as_str();
        let key_name = item.key.rsplit('/').next().unwrap_or_default();
        if item.envelope.is_some() {
            self.has_encrypted = true;
            self.insert(Fact::Encrypted(&item.resource.name));
        }
        if item.plural() == "customresourcedefinitions" {
            let definition = item.content.as_ref().ok().map(definition);
            self.definitions.insert(key_name.to_owned(), definition);
        }

        // Record these facts from the key alone, so that they are known even if the value cannot be
        // decoded.
        self.insert(Fact::Stored(item.plural()));
        match item.plural() {
            "apiservices" => self.insert(Fact::Served(key_name)),
            "namespaces" => self.insert(Fact::Namespace(key_name)),
            // Pod keys sort after namespace keys, so the deleted namespaces are already known.
            "pods" => {
                if let Some(pod) = self.deleted_namespaces.get_mut(item.namespace()) {
                    pod.get_or_insert_with(|| name.to_owned());
                }
            }
            _ => {}
        }

        let Ok(json) = &item.content else {
            self.insert(Fact::UnreadName(name));
            self.insert(Fact::UnreadResource(item.plural()));
            return;
        };

        self.insert(Fact::Uid(text(json, "/metadata/uid")));
        for owner in list(json, "/metadata/ownerReferences") {
            let kind = text(owner, "/kind").to_lowercase();
            self.insert(Fact::Owner(&kind, text(owner, "/name")));
        }
        if let (Some(envelope), None) = (item.envelope, item.refusal) {
            let key = envelope.key;
            let resource = item.resource.name.as_str();
            self.insert(Fact::Decrypts { key, resource });
        }
        let created = metadata_time(json, "creationTimestamp");
        self.last_write = self.last_write.max(created.unwrap_or_default());
        self.add_links(item, json);
        self.add_of_kind(item, json);
    }

    fn add_links(&mut self, item: &Item<'_>, json: &Value) {
        let namespace = item.namespace();
        let name = item.name.name.as_str();
        let uid = Fact::Uid(text(json, "/metadata/uid"));
        for owner in list(json, "/metadata/ownerReferences") {
            self.link(Fact::Uid(text(owner, "/uid")), uid);
        }
        match item.plural() {
            "namespaces" => self.link(uid, Fact::Namespace(name)),
            "persistentvolumeclaims" => {
                let claim = Fact::Claim(namespace, name);
                self.link(uid, claim);
                self.link(Fact::Namespace(namespace), claim);
                let volume = text(json, "/spec/volumeName").to_owned();
                self.volumes.insert(self.hasher.hash_one(claim), volume);
            }
            _ => {}
        }
    }

    fn add_of_kind(&mut self, item: &Item<'_>, json: &Value) {
        let namespace = item.namespace();
        let name = item.name.name.as_str();
        let has_items = |value, pointer| !list(value, pointer).is_empty();

        match item.plural() {
            "apiservices" if !text(json, "/spec/service/name").is_empty() => {
                self.insert(Fact::Aggregated(text(json, "/spec/group")));
            }
            "endpoints" => {
                let subsets = list(json, "/subsets");
                if subsets.iter().any(|it| has_items(it, "/addresses")) {
                    self.insert(Fact::ReachableService(namespace, name));
                }
            }
            "endpointslices" => {
                let is_ready = |it: &Value| it.pointer("/conditions/ready") != Some(&false.into());
                if list(json, "/endpoints").iter().any(is_ready) {
                    let service = text(json, "/metadata/labels/kubernetes.io~1service-name");
                    self.insert(Fact::ReachableService(namespace, service));
                }
            }
            // Use only `kube-system` leases, because node leases are stamped by the clocks of the
            // nodes.
            "leases" if namespace == "kube-system" => {
                let renewed = time::parse(text(json, "/spec/renewTime"));
                self.last_write = self.last_write.max(renewed.unwrap_or_default());
            }
            "namespaces" if metadata_time(json, "deletionTimestamp").is_some() => {
                self.deleted_namespaces.insert(name.to_owned(), None);
            }
            "persistentvolumes" if destructive_policy(json).is_some() => {
                self.insert(Fact::Destructive(name));
            }
            "nodes" => {
                self.insert(Fact::Node(name));
                let is_ready = |it| (text(it, "/type"), text(it, "/status")) == ("Ready", "True");
                if list(json, "/status/conditions").iter().any(is_ready) {
                    self.insert(Fact::ReadyNode(name));
                }
            }
            "persistentvolumeclaims" if metadata_time(json, "deletionTimestamp").is_some() => {
                let claim = (namespace.to_owned(), name.to_owned());
                self.deleted_claims.insert(claim, None);
            }
            // Pod keys sort after claim keys, so the deleted claims are already known. A pod
            // without a node uses no claim yet.
            "pods" if !text(json, "/spec/nodeName").is_empty() => {
                self.note_grace(Fact::Uid(text(json, "/metadata/uid")), json);
                self.note_grace(Fact::Namespace(namespace), json);
                for volume in list(json, "/spec/volumes") {
                    let claim = match volume.get("ephemeral") {
                        Some(_) => format!("{name}-{}", text(volume, "/name")),
                        None => text(volume, "/persistentVolumeClaim/claimName").to_owned(),
                    };
                    let key = (namespace.to_owned(), claim);
                    if let Some(user) = self.deleted_claims.get_mut(&key) {
                        *user = Some(name.to_owned());
                        let pod = Fact::Uid(text(json, "/metadata/uid"));
                        self.link(pod, Fact::Claim(namespace, &key.1));
                        self.note_grace(Fact::Claim(namespace, &key.1), json);
                    }
                }
            }
            "services" => {
                self.insert(Fact::Service(namespace, name));
                if text(json, "/spec/type") == "ExternalName" {
                    self.insert(Fact::ReachableService(namespace, name));
                }
            }
            _ => {}
        }
    }
}

fn definition(definition: &Value) -> Definition {
    let versions = list(definition, "/spec/versions").iter();
    let name = |version: &Value| text(version, "/name").to_owned();
    let is_storage = |version: &&Value| version.get("storage") == Some(&true.into());
    let kind = text(definition, "/spec/names/kind");
    let is_consistent = |it: &Resource| {
        text(definition, "/metadata/name") == format!("{}.{}", it.plural, it.group)
            && text(definition, "/status/acceptedNames/kind") == kind
            && ["Cluster", "Namespaced"].contains(&text(definition, "/spec/scope"))
    };
    let storage = match versions.clone().find(is_storage) {
        Some(version) => name(version),
        // Old definitions have only `version`.
        None => text(definition, "/spec/version").to_owned(),
    };
    let stored =
        list(definition, "/status/storedVersions").iter().map(|it| text(it, "").to_owned());
    Definition {
        old_stored: stored.filter(|it| *it != storage).collect(),
        resource: Resource::of_definition(definition).filter(is_consistent),
        kind: kind.to_owned(),
        storage,
        versions: versions.map(name).collect(),
    }
}
