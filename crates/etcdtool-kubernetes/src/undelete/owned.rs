//! Finds the claims that the garbage collector deletes together with other objects.

use std::collections::BTreeSet;

use kube_objects::ObjectName;

use super::facts::{Facts, Reference, is_claim, is_volume, parents_of};

/// The namespaces in which the given objects can own claims. `None` stands for all namespaces.
pub(super) struct Scope(BTreeSet<Option<String>>);

impl Scope {
    pub(super) fn of(roots: &[String]) -> Self {
        let roots = roots.iter().filter(|it| !is_claim(it) && !is_volume(it));
        Self::around(roots)
    }

    /// The namespaces of these objects, including claims. A cluster-scoped object other than a
    /// namespace widens the scope to the whole cluster.
    pub(super) fn around<'a>(keys: impl IntoIterator<Item = &'a String>) -> Self {
        let namespace = |key: &String| match key.strip_prefix("/namespaces/") {
            Some(name) => Some(name.to_owned()),
            None => ObjectName::of_key(key).namespace,
        };
        Self(keys.into_iter().map(namespace).collect())
    }

    pub(super) fn whole_cluster() -> Self {
        Self(BTreeSet::from([None]))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the scope is the whole cluster. A cluster-scoped object can also own namespaces.
    pub(super) fn is_whole_cluster(&self) -> bool {
        self.0.contains(&None)
    }

    pub(super) fn contains(&self, key: &str) -> bool {
        let namespace = key.split('/').nth(2).map(str::to_owned);
        self.is_whole_cluster() || self.0.contains(&namespace)
    }
}

/// The keys of claims that a deletion has reached, or will reach.
#[derive(Default)]
pub(super) struct OwnedClaims<'a> {
    /// Claims owned, directly or indirectly, by one of the `roots` passed to `of`, or by an object
    /// in a root namespace or CRD. The owner may already be deleted, and may own the claim's
    /// namespace instead of the claim itself.
    pub(super) certain: Vec<&'a str>,
    /// Claims that may have belonged to one of the `roots`: unreadable claims, and claims about to
    /// be deleted whose owner chain ends at another deleted or unreadable owner.
    pub(super) possible: Vec<&'a str>,
}

impl<'a> OwnedClaims<'a> {
    pub(super) fn of(facts: &'a Facts, roots: &[String]) -> Self {
        let scope = Scope::of(roots);
        let mut claims = Self::default();
        let is_root = |key: &str| {
            roots.iter().any(|root| root == key)
                || parents_of(key).iter().any(|it| roots.contains(it))
        };
        let is_gone_or_unread =
            |owner: &&Reference| facts.find(owner).is_none_or(|object| object.name.is_none());

        for (key, claim) in facts.0.iter().filter(|(key, _)| is_claim(key) && scope.contains(key)) {
            let mut owners = facts.ancestors(key);
            let is_ending = facts.is_ending(key);
            let set = facts.scaled_down_by(key);
            if let Some(set) = set {
                owners.extend(facts.ancestors(set));
            }
            if scope.is_whole_cluster() {
                for namespace in claim.parents.iter().filter(|parent| facts.is_ending(parent)) {
                    owners.extend(facts.ancestors(namespace));
                }
            }

            let volume = facts.partner(key).and_then(|it| facts.0.get(it));
            let is_reached = is_ending || volume.is_some_and(|volume| volume.is_deleting);
            let mut causes = owners.iter().map(|owner| owner.key.as_str()).chain(set);
            if is_reached && causes.any(is_root) {
                claims.certain.push(key);
            } else if claim.name.is_none() || (is_ending && owners.iter().any(is_gone_or_unread)) {
                claims.possible.push(key);
            }
        }
        claims
    }
}
