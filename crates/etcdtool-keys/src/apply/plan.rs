//! Compares the desired state with the keys of the cluster, and finds what forbids the changes.

use std::collections::btree_map;
use std::iter::Peekable;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::{Refusal, printable, shell_bytes};
use etcdtool_client::{Error, Result};
use schemars::JsonSchema;
use serde::Serialize;

use super::forgotten_layout::ForgottenLayout;
use super::stretches::Stretches;
use super::value::{Update, Value};
use super::{Desired, Source};
use crate::CountedKeys;
use crate::KeyChange;
use crate::kubernetes::BrokenObjects;
use crate::mirror::is_checkpoint;
use crate::records::{FileWarning, JsonValue};
use crate::write::pruning::{other_pages, outside_of_directories};

/// The number of keys by what happens to them.
#[derive(Clone, Copy, Debug, Default, Serialize, JsonSchema)]
pub struct Counts {
    /// Number of keys that do not exist yet.
    pub added: usize,
    /// Number of keys that get another value.
    pub changed: usize,
    /// Number of keys that `--prune` deletes.
    pub deleted: usize,
    /// Number of keys that already have the value of the sources.
    pub equal: usize,
    /// Number of files and folders that are not read, and of the sources' keys below `--exclude`.
    pub ignored: u64,
    /// Number of other keys below the prefix, which stay. Those below `--exclude` are not counted.
    pub kept: usize,
}

#[derive(Debug, Default)]
pub struct Plan {
    /// The revision at which the cluster was read.
    pub revision: i64,
    /// In the order of the keys.
    pub changes: Vec<KeyChange>,
    pub counts: Counts,
    /// The keys that stay although the sources have another value, because they have a lease.
    pub leased: CountedKeys,
    pub broken_objects: BrokenObjects,
    pub refusals: Vec<Refusal>,
    pub(super) stretches: Stretches,
}

impl Plan {
    /// Whether both plans make the same changes to the same versions of their keys.
    pub fn is_same(&self, other: &Self) -> bool {
        self.changes == other.changes
    }

    /// Fails if the sources differ from a key that has a lease, and so belongs to a running
    /// program.
    pub fn check_leased(&self) -> Result<()> {
        if self.leased.count == 0 {
            return Ok(());
        }
        let message =
            format!("nothing was written: the sources differ from {} with a lease", self.leased);
        Err(Error::blocked(message).hint(
            "a key with a lease belongs to a running program: remove it from the sources, or add --skip-leased",
        ))
    }
}

/// Builds a plan from the cluster's keys, which it does not keep unless they change.
pub(super) struct Planner<'a> {
    desired: &'a Desired<'a>,
    /// The names and values after the last key.
    rest: Peekable<btree_map::Iter<'a, &'a [u8], Value<'a>>>,
    /// The excluded prefixes after the last key.
    excluded: &'a [Vec<u8>],
    /// The keys that stay in the cluster although an overlay or a shorter list has removed them.
    surplus: CountedKeys,
    /// The keys that an overlay or a list removes although the patterns protect them.
    protected: CountedKeys,
    forgotten_layout: ForgottenLayout<'a>,
    /// The keys whose JSON object or array is replaced with something that is not JSON.
    broken_json: CountedKeys,
    /// The keys that `--documents merge` would have to replace.
    unmergeable: CountedKeys,
    /// Whether a key of the sources exists in the cluster.
    has_common_key: bool,
    plan: Plan,
}

impl<'a> Planner<'a> {
    pub(super) fn new(desired: &'a Desired<'a>) -> Self {
        Self {
            desired,
            rest: desired.merged.values.iter().peekable(),
            excluded: &desired.scope.excluded,
            surplus: CountedKeys::default(),
            protected: CountedKeys::default(),
            forgotten_layout: ForgottenLayout::new(desired),
            broken_json: CountedKeys::default(),
            unmergeable: CountedKeys::default(),
            has_common_key: false,
            plan: Plan::default(),
        }
    }

    /// Takes the next key in the scope. They must come in ascending order.
    pub(super) fn add(&mut self, current: PbKeyValue) {
        let name = current.key.trim_prefix(self.desired.scope.prefix.as_slice());
        while let Some((name, value)) = self.rest.next_if(|(next, _)| **next < name) {
            self.add_new(name, &value.when_new());
        }
        self.pass_excluded(&current.key);
        let wanted = self.rest.next_if(|(next, _)| **next == name).map(|(_, value)| value);
        self.has_common_key |= wanted.is_some() && !self.desired.only_set.contains(name);
        let has_lease = current.lease != 0;
        let plan = &mut self.plan;

        let update = wanted.map(|value| value.update_of(&current.value));
        match &update {
            Some(Update::Equal) => {
                plan.counts.equal += 1;
                if has_lease {
                    plan.stretches.cut(current.mod_revision);
                } else {
                    plan.stretches.add(&current.key, current.mod_revision, false);
                }
            }
            Some(_) if has_lease => {
                plan.leased.add(&current.key);
                self.keep(&current);
            }
            Some(Update::To(value) | Update::Unmergeable(value)) => {
                plan.counts.changed += 1;
                if matches!(update, Some(Update::Unmergeable(_))) {
                    self.unmergeable.add(&current.key);
                }
                if JsonValue::is_object_or_array(&current.value) && !JsonValue::is_valid(value) {
                    self.broken_json.add(&current.key);
                }
                plan.broken_objects.check(&current.key, &current.value, value);
                let new = new_state(current.key.clone(), value);
                self.change(Some(current), Some(new));
            }
            None if has_lease || is_checkpoint(&current.value) => self.keep(&current),
            None => self.add_other(current),
        }
    }

    /// Takes a permanent key that the sources do not have.
    fn add_other(&mut self, current: PbKeyValue) {
        let desired = self.desired;
        let name = current.key.trim_prefix(desired.scope.prefix.as_slice());
        self.forgotten_layout.add_other_key(name, desired);
        let is_removed = desired.is_removed(name);
        if is_removed && desired.is_protected(name) && !desired.is_in_dropped_item(name) {
            self.protected.add(&current.key);
        }

        if desired.inputs.prunes && desired.speaks_for(name) {
            self.plan.counts.deleted += 1;
            self.change(Some(current), None);
        } else {
            if is_removed {
                self.surplus.add(&current.key);
            }
            self.keep(&current);
        }
    }

    fn add_new(&mut self, name: &[u8], value: &[u8]) {
        let key = [&self.desired.scope.prefix, name].concat();
        self.pass_excluded(&key);
        self.plan.counts.added += 1;
        self.change(None, Some(new_state(key, value)));
    }

    fn pass_excluded(&mut self, key: &[u8]) {
        while let [first, rest @ ..] = self.excluded
            && first.as_slice() < key
        {
            self.plan.stretches.cut_at_excluded();
            self.excluded = rest;
        }
    }

    fn change(&mut self, current: Option<PbKeyValue>, wanted: Option<PbKeyValue>) {
        let change = KeyChange { current, wanted };
        self.plan.stretches.add(change.key(), change.revision(), true);
        self.plan.changes.push(change);
    }

    fn keep(&mut self, current: &PbKeyValue) {
        self.plan.counts.kept += 1;
        self.plan.stretches.cut(current.mod_revision);
    }

    pub(super) fn finish(mut self, revision: i64) -> Plan {
        while let Some((name, value)) = self.rest.next() {
            self.add_new(name, &value.when_new());
        }
        self.plan.revision = revision;
        self.plan.counts.ignored = self.desired.ignored;
        let refusals = [
            self.doubled_prefix(),
            self.forgotten_layout.refusal(&self.desired.scope.prefix, |name| self.is_added(name)),
            self.wrong_deletions(),
            self.desired.empty_map.clone(),
            self.broken_json(),
            self.unmergeable_keys(),
            self.protected_keys(),
            self.surplus_keys(),
        ];
        Plan { refusals: refusals.into_iter().flatten().collect(), ..self.plan }
    }

    fn is_added(&self, name: &[u8]) -> bool {
        let key = [&self.desired.scope.prefix, name].concat();
        let found = self.plan.changes.binary_search_by(|change| change.key().cmp(&key));
        found
            .ok()
            .and_then(|index| self.plan.changes.get(index))
            .is_some_and(|it| it.current.is_none())
    }

    /// Detects a source with whole keys, whose `app/a` would become `app/app/a`.
    fn doubled_prefix(&self) -> Option<Refusal> {
        let prefix = self.desired.scope.prefix.as_slice();
        let has_whole_keys = |source: &Source| {
            source.names().next().is_some()
                && source.names().all(|name| name.starts_with(prefix) && self.is_added(name))
        };
        if prefix.is_empty() || !self.desired.inputs.sources.iter().any(has_whole_keys) {
            return None;
        }
        let shown = printable(prefix);
        let danger = format!(
            "the keys in one source already begin with '{shown}', and would become '{shown}{shown}…'"
        );
        Some(Refusal::new(
            danger,
            format!(
                "if the source has full key names, export it again with --strip-prefix {0}, or use import with --prefix {0}",
                shell_bytes(prefix)
            ),
        ))
    }

    fn deleted_keys(&self) -> impl Iterator<Item = &[u8]> + Clone {
        self.plan.changes.iter().filter(|change| change.wanted.is_none()).map(KeyChange::key)
    }

    /// The most specific reason why the sources probably do not cover the keys to delete.
    fn wrong_deletions(&self) -> Option<Refusal> {
        let keys = self.deleted_keys();
        let mut deleted = CountedKeys::default();
        for key in keys.clone() {
            deleted.add(key);
        }
        if deleted.count == 0 {
            return None;
        }

        let Desired { inputs, directories, .. } = self.desired;
        let mut documents = inputs.sources.iter().flat_map(|source| &source.documents);
        if documents.any(|document| document.warnings.contains(&FileWarning::Partial)) {
            return Some(other_pages(&deleted));
        }
        let prefix = self.desired.scope.prefix.as_slice();
        let paths = keys.map(|key| (key, key.trim_prefix(prefix).to_vec()));
        if let Some(refusal) = outside_of_directories(directories, inputs.layout, paths) {
            return Some(refusal);
        }
        (!self.has_common_key).then(|| {
            let danger = format!(
                "none of the sources' keys exist under '{}', and --prune deletes {deleted}",
                printable(prefix)
            );
            Refusal::new(danger, "check the sources and --prefix")
        })
    }

    fn broken_json(&self) -> Option<Refusal> {
        let danger = format!("the plan replaces JSON with invalid JSON in {}", self.broken_json);
        let remedy = "check the syntax of the new value, and look for an empty file, a merge conflict or a byte order mark";
        (self.broken_json.count > 0).then(|| Refusal::new(danger, remedy))
    }

    fn unmergeable_keys(&self) -> Option<Refusal> {
        let danger = format!(
            "the documents cannot be merged into {}, because the stored value is not a JSON object",
            self.unmergeable
        );
        let remedy = "check the prefix, or use --documents json to replace the whole value";
        (self.unmergeable.count > 0).then(|| Refusal::new(danger, remedy))
    }

    /// Keeping such a key would be as wrong as deleting it, because it could pass to the next item
    /// of its list.
    fn protected_keys(&self) -> Option<Refusal> {
        let danger = format!(
            "an overlay or a list removes {} that a pattern protects (.*, *~ or one in .etcdignore)",
            self.protected
        );
        let remedy = "if such a key is in a list, use a map instead, because the key could pass to another item; otherwise keep it with --exclude, or delete it with del first";
        (self.protected.count > 0).then(|| Refusal::new(danger, remedy))
    }

    fn surplus_keys(&self) -> Option<Refusal> {
        let danger = format!(
            "an overlay or a shorter list removes {} from the sources, but not from the cluster",
            self.surplus
        );
        (self.surplus.count > 0)
            .then(|| Refusal::new(danger, "add --prune, and check its plan with --dry-run"))
    }
}

fn new_state(key: Vec<u8>, value: &[u8]) -> PbKeyValue {
    PbKeyValue { key, value: value.to_vec(), ..PbKeyValue::default() }
}
