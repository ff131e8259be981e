//! The facts that decide whether Kubernetes deletes an object.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use kube_objects::ObjectName;

use crate::KeyResource;
use crate::wording::{arguments, policy_command};

pub(super) const DEFINITIONS: &str = "/apiextensions.k8s.io/customresourcedefinitions/";

const KEEP_CLAIMS: &str =
    "change persistentVolumeClaimRetentionPolicy to Retain, and run the command again";

/// How many levels of owners to follow. The limit is needed because owners can form a cycle.
const MAX_OWNERS: usize = 10;

/// Objects by their key below the API server's prefix. Everything that a relevant object refers to
/// is included, so a missing key means that the object is gone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Facts(pub(super) BTreeMap<String, Object>);

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Object {
    /// `None` if the value cannot be decoded or is not in etcd. The name and the parents then come
    /// from the key, and all other facts are unknown.
    pub(super) name: Option<ObjectName>,
    pub(super) uid: String,
    pub(super) is_deleting: bool,
    /// The finalizers, including those in a namespace's `spec`.
    pub(super) finalizers: Vec<String>,
    /// The keys of its namespace and its definition.
    pub(super) parents: Vec<String>,
    pub(super) owners: Vec<Reference>,
    /// The volume of a claim, or the claim of a volume.
    pub(super) partner: Option<Reference>,
    /// Whether Kubernetes has chosen the volume of this claim, as it does for a claim that a
    /// StatefulSet creates.
    pub(super) is_bound_by_controller: bool,
    /// Whether a provisioner has created this volume for a claim.
    pub(super) is_provisioned: bool,
    /// The revision at which the key was created.
    pub(super) created: i64,
    /// The reclaim policy of a volume, if it destroys the data.
    pub(super) destructive_policy: Option<String>,
    /// Whether `kube restore` leaves it out, for example because a controller makes it again.
    pub(super) is_derived: bool,
    /// Why the value cannot be decoded, or cannot be written.
    pub(super) problem: Option<String>,
    /// Whether the object is known to have no `deletionTimestamp` without decoding it: it was
    /// written only once, or was last written before the deletion of its namespace or CRD began.
    /// Used only for undecodable values.
    pub(super) is_untouched: bool,
    /// Whether it is a namespace without the finalizer `kubernetes`. Its deletion would leave its
    /// objects behind.
    pub(super) lacks_finalizer: bool,
    /// The number of pods that a workload wants.
    pub(super) wanted_pods: Option<i64>,
    /// Whether `kubectl rollout restart` recreates its pods.
    pub(super) can_restart: bool,
    pub(super) scale: Option<Scale>,
    /// Whether it is a running Job that fails if one more pod is lost.
    pub(super) has_no_retry: bool,
}

/// The StatefulSet settings that decide which pods and claims it keeps.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Scale {
    /// The ordinals of its pods.
    pub(super) ordinals: Range<i64>,
    /// The names of its claim templates.
    pub(super) templates: Vec<String>,
    /// Whether a scale-down deletes the claims of the removed pods.
    pub(super) deletes_claims: bool,
}

/// The position of a pod or a claim in a StatefulSet.
pub(super) struct SetPosition<'a> {
    /// The key of the StatefulSet.
    pub(super) set: &'a str,
    pub(super) scale: &'a Scale,
    pub(super) ordinal: i64,
    /// Whether the StatefulSet wants a pod with this ordinal.
    is_wanted: bool,
    /// The key of that pod.
    pod: String,
}

impl Object {
    /// Whether the value cannot be decoded or is not in etcd.
    pub(super) fn is_unreadable(&self) -> bool {
        self.name.is_none()
    }

    /// Whether the object cannot be read and may have a `deletionTimestamp`.
    pub(super) fn is_doubtful(&self) -> bool {
        self.is_unreadable() && !self.is_untouched
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Reference {
    pub(super) key: String,
    /// The object's UID; empty to match any object with this key.
    pub(super) uid: String,
}

/// The keys of objects whose deletion is being cancelled. Cancelling also removes their references
/// to deleted owners.
pub(super) type Cancelled<'a> = BTreeSet<&'a str>;

pub(super) fn is_claim(key: &str) -> bool {
    key.starts_with("/persistentvolumeclaims/")
}

pub(super) fn is_volume(key: &str) -> bool {
    key.starts_with("/persistentvolumes/")
}

/// Whether the user named this claim or its namespace.
pub(super) fn is_named_claim(claim: &str, named: &[String]) -> bool {
    let namespace = claim.split('/').nth(2);
    let is_named = |key: &String| key == claim || key.strip_prefix("/namespaces/") == namespace;
    is_claim(claim) && named.iter().any(is_named)
}

/// The keys of an object's namespace and CRD. They are derived from its key, so the object need not
/// exist.
pub(super) fn parents_of(key: &str) -> Vec<String> {
    let resource = KeyResource::of(key);
    let mut parents = Vec::new();
    if let Some(namespace) = ObjectName::of_key(key).namespace {
        parents.push(format!("/namespaces/{namespace}"));
    }
    if resource.is_custom {
        parents.push(format!("{DEFINITIONS}{}", resource.name));
    }
    parents
}

/// Splits a key of the form `/RESOURCE/NAMESPACE/STEM-ORDINAL` into these four parts.
fn split_ordinal_key(key: &str) -> Option<(&str, &str, &str, i64)> {
    let (resource, rest) = key.strip_prefix('/')?.split_once('/')?;
    let (namespace, name) = rest.split_once('/')?;
    let (stem, ordinal) = name.rsplit_once('-')?;
    Some((resource, namespace, stem, ordinal.parse().ok()?))
}

impl Facts {
    pub(super) fn name(&self, key: &str) -> ObjectName {
        let name = self.0.get(key).and_then(|it| it.name.clone());
        name.unwrap_or_else(|| ObjectName::of_key(key))
    }

    /// The object that a reference points to. An undecodable object matches any UID.
    pub(super) fn find(&self, reference: &Reference) -> Option<&Object> {
        let Reference { key, uid } = reference;
        let object = self.0.get(key)?;
        let is_same = uid.is_empty() || object.is_unreadable() || object.uid == *uid;
        is_same.then_some(object)
    }

    pub(super) fn is_gone(&self, owner: &Reference) -> bool {
        self.find(owner).is_none()
    }

    /// The key of the volume or the claim that is bound to this object, or was bound and is gone.
    pub(super) fn partner(&self, key: &str) -> Option<&str> {
        let object = self.0.get(key)?;
        let partner = object.partner.as_ref()?;
        let is_ours = |back: &Reference| back.key == key && self.find(back).is_some();
        let is_bound = match self.0.get(&partner.key) {
            // A volume that refers to another claim is not bound to this one.
            Some(volume) if is_claim(key) => volume.partner.as_ref().is_none_or(is_ours),
            // A new claim with the same name has another UID, so it does not count.
            Some(_) => self.find(partner).is_some(),
            // Without a UID, the volume is only reserved for a future claim.
            None => is_claim(key) || !partner.uid.is_empty(),
        };
        is_bound.then_some(&partner.key)
    }

    /// The StatefulSets whose naming scheme matches this pod or claim, each with the ordinal from
    /// the name. A pod is named `SET-ORDINAL`, and a claim `TEMPLATE-SET-ORDINAL`.
    fn positions_in_sets<'a>(&'a self, key: &str) -> impl Iterator<Item = SetPosition<'a>> {
        split_ordinal_key(key).into_iter().flat_map(move |(resource, namespace, stem, ordinal)| {
            let start = format!("/statefulsets/{namespace}/");
            let sets = self
                .0
                .range(start.clone()..)
                .map_while(move |(set, object)| Some((set, set.strip_prefix(&start)?, object)));
            sets.filter_map(move |(set, name, object)| {
                let scale = object.scale.as_ref()?;
                let is_template = |template: &String| stem == format!("{template}-{name}");
                let is_own = match resource {
                    "pods" => stem == name,
                    _ => is_claim(key) && scale.templates.iter().any(is_template),
                };
                is_own.then(|| SetPosition {
                    set,
                    scale,
                    ordinal,
                    is_wanted: scale.ordinals.contains(&ordinal),
                    pod: format!("/pods/{namespace}/{name}-{ordinal}"),
                })
            })
        })
    }

    /// If a scale-down removes this pod or claim, returns the keys of the StatefulSet and of the
    /// surplus pod. That pod may already be gone.
    pub(super) fn surplus_pod(&self, key: &str) -> Option<(&str, String)> {
        let is_deleted = |position: &SetPosition<'_>| {
            !position.is_wanted && (position.scale.deletes_claims || !is_claim(key))
        };
        let position = self.positions_in_sets(key).find(is_deleted)?;
        Some((position.set, position.pod))
    }

    /// Whether this pod or claim has the name that one of these StatefulSets would give it.
    pub(super) fn is_named_after_set(&self, key: &str, is_set: impl Fn(&str) -> bool) -> bool {
        self.positions_in_sets(key).any(|position| is_set(position.set))
    }

    /// The StatefulSet that creates this claim if it is missing.
    pub(super) fn set_that_needs(&self, claim: &str) -> Option<SetPosition<'_>> {
        self.positions_in_sets(claim)
            .find(|position| position.is_wanted && !self.is_ending(position.set))
    }

    /// The key of the StatefulSet that is about to delete this pod or claim. A StatefulSet stops
    /// its pods one by one, and keeps the claim of a pod that is gone already.
    pub(super) fn scaled_down_by(&self, key: &str) -> Option<&str> {
        let (set, pod) = self.surplus_pod(key)?;
        let owners = &self.0.get(&pod)?.owners;
        let is_pod_of_set = owners.iter().any(|owner| owner.key == set && !self.is_gone(owner));
        is_pod_of_set.then_some(set)
    }

    /// Why a controller will delete this object even if it has no `deletionTimestamp` itself, and
    /// how to prevent that.
    pub(super) fn blocker(&self, key: &str, cancelled: &Cancelled<'_>) -> Option<String> {
        let cause = self.deleted_with(key, cancelled, MAX_OWNERS)?;
        let object = self.0.get(key)?;
        let name = arguments(&self.name(cause));
        if object.parents.iter().any(|parent| parent == cause) {
            return Some(format!("it will be deleted with {name}: add that object to the command"));
        }
        if self.scaled_down_by(key) == Some(cause) {
            let remedy = if is_claim(key) { KEEP_CLAIMS } else { "scale it back up" };
            return Some(format!("it will be deleted because {name} is scaling down: {remedy}"));
        }
        let disown = self.disown_command(key);
        if object.owners.iter().all(|owner| self.is_gone(owner)) {
            return Some(format!(
                "its owner {name} is gone, so it will be deleted: run `{disown}`"
            ));
        }
        let remedy = if cause.starts_with("/pods/") {
            // Removing the reference is safe here, because only a scale-down adds it again. It is
            // also necessary, because nothing else removes it while the pod stops, even after a
            // scale-up or a change of the retention policy.
            &format!("a pod cannot be kept, so run `{disown}`, then run this command again")
        } else {
            // A patch would not last, because the controller of an existing owner adds the
            // reference again.
            "add the owner to the command"
        };
        Some(format!("it will be deleted with its owner {name}: {remedy}"))
    }

    /// The command that removes an object's owner references. For a claim, it first sets the
    /// volume's policy to Retain.
    fn disown_command(&self, key: &str) -> String {
        let retain = match self.partner(key) {
            Some(partner) if is_volume(partner) => {
                policy_command(&self.name(partner).name, "Retain") + " && "
            }
            _ => String::new(),
        };
        let patch = r#"--type merge -p '{"metadata":{"ownerReferences":null}}'"#;
        format!("{retain}kubectl patch {} {patch}", arguments(&self.name(key)))
    }

    /// The references to the owners of an object, to their owners, and so on. A chain ends at an
    /// owner that is gone.
    pub(super) fn ancestors(&self, key: &str) -> Vec<&Reference> {
        let Some(object) = self.0.get(key) else {
            return Vec::new();
        };
        let mut waiting: Vec<_> = object.owners.iter().collect();
        let mut found = Vec::new();
        while let Some(owner) = waiting.pop() {
            if found.contains(&owner) {
                continue;
            }
            if let Some(existing) = self.find(owner) {
                waiting.extend(&existing.owners);
            }
            found.push(owner);
        }
        found
    }

    /// Why it is unknown whether the object will survive. Reading it again cannot settle that,
    /// because the garbage collector can act much later.
    pub(super) fn doubt(&self, key: &str) -> Option<String> {
        let owners_and_object = self
            .ancestors(key)
            .into_iter()
            .map(|owner| owner.key.as_str())
            .chain([key])
            .filter_map(|key| self.0.get_key_value(key));
        let is_unread = |key: &&String| self.0.get(*key).is_some_and(Object::is_unreadable);
        // Each of them is also deleted with its namespace or CRD, so check those too.
        let unread = owners_and_object
            .flat_map(|(key, object)| object.parents.iter().chain([key]))
            .find(is_unread)?;
        let name = arguments(&self.name(unread));
        let problem = self.0.get(unread)?.problem.as_ref()?;
        Some(format!("it may be deleted with {name}, which cannot be read: {problem}"))
    }

    /// Whether the object is gone, is being deleted, or will be deleted with another one.
    pub(super) fn is_ending(&self, key: &str) -> bool {
        !self.stays(key, &Cancelled::new(), MAX_OWNERS)
    }

    /// The key of the parent, StatefulSet or owner whose deletion also deletes this object. One
    /// surviving owner is enough to keep it. `depth` is the number of levels left to follow.
    fn deleted_with(&self, key: &str, cancelled: &Cancelled<'_>, depth: usize) -> Option<&str> {
        let object = self.0.get(key)?;
        let depth = depth.checked_sub(1)?;
        let is_ending = |key: &str| self.0.contains_key(key) && !self.stays(key, cancelled, depth);
        if let Some(parent) = object.parents.iter().find(|parent| is_ending(parent)) {
            return Some(parent);
        }
        if let Some(set) = self.scaled_down_by(key) {
            return Some(set);
        }
        let is_dropped = |owner: &Reference| cancelled.contains(key) && self.is_gone(owner);
        let owners = || object.owners.iter().filter(|owner| !is_dropped(owner));
        let has_surviving_owner =
            owners().any(|owner| !self.is_gone(owner) && !is_ending(&owner.key));
        if has_surviving_owner {
            return None;
        }
        // Every owner is ending or gone. Prefer an existing one, because it may still be kept.
        let existing_owner = owners().find(|owner| !self.is_gone(owner));
        let owner = existing_owner.or_else(|| owners().next())?;
        Some(&owner.key)
    }

    /// Whether the object survives once the `cancelled` deletions are cancelled.
    fn stays(&self, key: &str, cancelled: &Cancelled<'_>, depth: usize) -> bool {
        let is_gone_or_deleting = self.0.get(key).is_none_or(|object| object.is_deleting);
        let is_deleted = is_gone_or_deleting && !cancelled.contains(key);
        !is_deleted && self.deleted_with(key, cancelled, depth).is_none()
    }

    /// The objects of a namespace or a definition.
    pub(super) fn contents<'a>(
        &'a self,
        parent: &str,
    ) -> impl Iterator<Item = (&'a String, &'a Object)> {
        self.0.iter().filter(move |(_, object)| object.parents.iter().any(|key| key == parent))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Objects with the keys `0`, `1` and so on, each with the number of its owner.
    fn owned_by(owners: impl IntoIterator<Item = Option<usize>>) -> Facts {
        let object = |owner: Option<usize>| Object {
            owners: Vec::from_iter(
                owner.map(|owner| Reference { key: owner.to_string(), uid: String::new() }),
            ),
            ..Object::default()
        };
        let keys = (0..).map(|number: usize| number.to_string());
        Facts(keys.zip(owners.into_iter().map(object)).collect())
    }

    #[test]
    fn deletion_reaches_an_object_through_ten_owners() {
        let mut facts = owned_by((1..=10).map(Some).chain([None]));
        assert!(!facts.is_ending("0"));
        facts.0.get_mut("10").unwrap().is_deleting = true;
        assert!(facts.is_ending("0"));
    }

    #[test]
    fn objects_that_own_each_other_stay() {
        assert!(!owned_by([Some(1), Some(0)]).is_ending("0"));
    }
}
