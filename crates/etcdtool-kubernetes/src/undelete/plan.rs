//! Decides what `kube undelete` writes and in which order, and judges the result.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::base::Suggestion;
use kube_objects::{DEFINITION_CLEANUP, ObjectName};
use schemars::JsonSchema;
use serde::Serialize;

use super::facts::{Cancelled, Facts, Object, is_claim, is_named_claim, is_volume};
use super::owned::OwnedClaims;

/// The finalizers that wait for the deletion of a disk. Their controllers remove them from a volume
/// with the policy Retain.
const DISK_FINALIZERS: &[&str] =
    &["external-provisioner.volume.kubernetes.io/finalizer", "kubernetes.io/pv-controller"];
const POD_DELETION_IS_FINAL: &str = "its containers are already being stopped, and its controller will replace it: the deletion of a pod cannot be cancelled";
const LOST_NAMESPACE_FINALIZER: &str = "it has lost the kubernetes finalizer, so deleting it again would leave its objects behind: run the command again to add the finalizer";
const POSSIBLY_OWNED: &str = "its owner is gone or cannot be read, and may have belonged to an object that you specified: to keep the claim, add it to the command";

#[derive(Clone, Debug, Default)]
pub struct KubeUndeletePlan {
    /// The writes, in their order.
    pub steps: Vec<KubeUndeleteStep>,
    /// The objects to report, by key.
    pub entries: BTreeMap<String, Entry>,
    /// The keys of the objects that the user has selected.
    pub(super) named: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct KubeUndeleteStep {
    pub key: String,
    pub change: Change,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Sets the reclaim policy of a volume to Retain.
    Retain,
    /// Gives a namespace the finalizer `kubernetes` again.
    AddFinalizer,
    /// Cancels the deletion, and removes the references to the owners with these UIDs.
    Cancel(Vec<String>),
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub name: ObjectName,
    pub state: State,
    /// The reclaim policy that Retain replaces.
    pub replaced_policy: Option<String>,
    /// The owners that are gone. With a reference to them, the object would be deleted again.
    pub dropped_owners: Vec<ObjectName>,
    /// Whether it still has an owner after the cancellation.
    pub is_owned: bool,
    /// The command that brings a gone object back.
    pub restore: Option<Suggestion>,
    pub error: Option<String>,
}

/// The state of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// The deletion would be cancelled; only in a dry run.
    Planned,
    /// The deletion is cancelled.
    Cancelled,
    /// The object was not being deleted.
    NotDeleted,
    /// The deletion continues.
    Terminating,
    /// The object does not exist.
    Gone,
    /// The object cannot be decoded.
    Unknown,
}

impl Entry {
    pub(super) fn new(name: ObjectName, state: State) -> Self {
        Self {
            name,
            state,
            replaced_policy: None,
            dropped_owners: Vec::new(),
            is_owned: false,
            restore: None,
            error: None,
        }
    }

    fn fail(&mut self, state: State, error: impl Into<String>) {
        self.state = state;
        self.error = Some(error.into());
    }

    /// Updates the entry from the facts after the writes. `old` is the object before them.
    fn verify(&mut self, key: &str, old: &Object, after: &Facts, skipped: &BTreeSet<String>) {
        let should_survive = matches!(self.state, State::Planned | State::NotDeleted);
        let Some(new) = after.0.get(key).filter(|new| new.uid == old.uid) else {
            self.state = State::Gone;
            self.replaced_policy = None;
            if should_survive {
                self.fail(State::Gone, "Kubernetes finished deleting it in the meantime");
            }
            return;
        };

        // The policy is not Retain, so do not report it as replaced.
        if new.destructive_policy.is_some() {
            self.replaced_policy = None;
        }
        if new.is_doubtful() {
            if let Some(problem) = &new.problem {
                self.fail(State::Unknown, problem);
            }
            return;
        }
        if !should_survive {
            return;
        }

        if new.is_deleting {
            self.state = State::Terminating;
        } else if self.state == State::Planned {
            self.state = State::Cancelled;
        }

        let error = if new.is_deleting || after.is_disk_in_danger(new) {
            let reason = if skipped.contains(key) {
                "another client has changed it since it was read"
            } else {
                "a deletion has affected it in the meantime"
            };
            Some(format!("{reason}: run the command again"))
        } else if new.lacks_finalizer {
            Some(LOST_NAMESPACE_FINALIZER.to_owned())
        } else {
            after.blocker(key, &Cancelled::new()).or_else(|| lost_finalizers(old, new))
        };
        if error.is_some() {
            self.error = error;
        }
    }
}

impl KubeUndeletePlan {
    /// Plans the writes for the named objects. An object that cannot be kept gets an error but does
    /// not stop the others, because any delay can cost data.
    pub fn new(facts: &Facts, named: &[String]) -> Self {
        let mut plan = Self { named: named.to_vec(), ..Self::default() };
        let claims = OwnedClaims::of(facts, named);
        let selected = select(facts, named, &claims.certain);
        for key in &selected {
            plan.add(facts, key);
        }
        for claim in claims.possible.iter().filter(|claim| !selected.contains(*claim)) {
            plan.add_possibly_owned_claim(facts, claim);
        }
        // Set Retain first, because that is the urgent write.
        plan.steps.sort_by_key(|step| step.change != Change::Retain);
        let cancelled = plan.cancel_in_order(facts, &selected);
        plan.report_blockers(facts, &cancelled);
        plan
    }

    /// Adds a step for each planned cancellation that would last, and returns their keys.
    fn cancel_in_order<'a>(
        &mut self,
        facts: &Facts,
        selected: &BTreeSet<&'a str>,
    ) -> Cancelled<'a> {
        let is_planned =
            |key: &&str| self.entries.get(*key).is_some_and(|entry| entry.state == State::Planned);
        let mut waiting: Vec<_> = selected.iter().copied().filter(is_planned).collect();
        // Cancel claims first, because a claim protects its volume. Apart from that, each object
        // waits for the parents and owners that would delete it again.
        waiting.sort_by_key(|key| (is_volume(key), !is_claim(key)));
        let mut cancelled = Cancelled::new();
        // A cancellation can unblock an earlier key, so search from the start each time.
        while let Some(index) =
            waiting.iter().position(|key| try_cancel(facts, key, &mut cancelled))
        {
            self.cancel(facts, waiting.remove(index));
        }
        cancelled
    }

    /// Gives an error to each planned or undeleted object that will or may be deleted despite the
    /// cancellations.
    fn report_blockers(&mut self, facts: &Facts, cancelled: &Cancelled<'_>) {
        for (key, entry) in &mut self.entries {
            let state_if_blocked = match entry.state {
                State::Planned => State::Terminating,
                State::NotDeleted => State::NotDeleted,
                _ => continue,
            };
            if let Some(blocker) = facts.blocker(key, cancelled) {
                entry.fail(state_if_blocked, blocker);
            } else if entry.error.is_none() {
                entry.error = facts.doubt(key);
            }
        }
    }

    /// The warnings for the disks that this plan does not keep. `facts` are those after its writes,
    /// if it has made them.
    pub fn disk_warnings<'a>(&self, facts: &'a Facts) -> BTreeMap<&'a str, String> {
        let mut warnings = facts.disk_warnings();
        warnings.retain(|key, _| {
            self.entries.get(*key).is_none_or(|entry| entry.replaced_policy.is_none())
        });
        warnings
    }

    /// Protects the disk of a claim that may belong to a named object. No deletion is cancelled on
    /// a guess.
    fn add_possibly_owned_claim(&mut self, facts: &Facts, claim: &str) {
        // `add` protects the disk, but also marks the deletion as cancellable, so reset the state.
        if let Some(volume) = facts.partner(claim) {
            self.add(facts, volume);
            if let Some(entry) = self.entries.get_mut(volume)
                && entry.state == State::Planned
            {
                entry.state = State::Terminating;
            }
        }
        self.add(facts, claim);
        if let Some(entry) = self.entries.get_mut(claim)
            && entry.state != State::Unknown
        {
            entry.fail(State::Terminating, POSSIBLY_OWNED);
        }
    }

    /// Adds the entry of an object, and the step that protects its disk or restores its finalizer.
    /// Sets the state to `Planned` if the deletion can be cancelled, but adds no step for that.
    fn add(&mut self, facts: &Facts, key: &str) {
        let is_named = self.named.iter().any(|named| named == key);
        let entry = self
            .entries
            .entry(key.to_owned())
            .or_insert(Entry::new(facts.name(key), State::NotDeleted));
        let Some(object) = facts.0.get(key) else {
            entry.state = State::Gone;
            if is_named || is_volume(key) {
                entry.fail(State::Gone, "it does not exist");
            }
            return;
        };

        let is_in_danger = facts.is_disk_in_danger(object);
        if object.is_deleting {
            entry.state = State::Terminating;
        }
        if let Some(problem) = &object.problem {
            if object.is_unreadable() {
                entry.fail(State::Unknown, problem);
                return;
            }
            // The object is readable but cannot be written, which matters only if it needs a write.
            if object.is_deleting || is_in_danger {
                entry.fail(entry.state, problem);
                return;
            }
        }

        if is_in_danger {
            entry.replaced_policy.clone_from(&object.destructive_policy);
            self.steps.push(KubeUndeleteStep { key: key.to_owned(), change: Change::Retain });
            if facts.is_released(object) {
                let error = "its claim was deleted before its policy was set to Retain: check that the disk still exists";
                entry.error = Some(error.to_owned());
            }
        }

        if !object.is_deleting {
            if object.lacks_finalizer && object.problem.is_none() {
                self.steps
                    .push(KubeUndeleteStep { key: key.to_owned(), change: Change::AddFinalizer });
            }
            return;
        }

        if key.starts_with("/pods/") {
            entry.error = is_named.then(|| POD_DELETION_IS_FINAL.to_owned());
        } else if object.finalizers.is_empty() {
            entry.error =
                Some("it has no finalizers left, so it is already being removed".to_owned());
        } else {
            entry.state = State::Planned;
        }
    }

    /// Adds the step that cancels a deletion and removes the references to owners that are gone.
    fn cancel(&mut self, facts: &Facts, key: &str) {
        let owners = facts.0.get(key).into_iter().flat_map(|object| &object.owners);
        let (gone, existing): (Vec<_>, Vec<_>) = owners.partition(|owner| facts.is_gone(owner));
        if let Some(entry) = self.entries.get_mut(key) {
            entry.is_owned = !existing.is_empty();
            entry.dropped_owners = gone.iter().map(|owner| facts.name(&owner.key)).collect();
        }
        let change = Change::Cancel(gone.iter().map(|owner| owner.uid.clone()).collect());
        self.steps.push(KubeUndeleteStep { key: key.to_owned(), change });
    }

    /// Checks each object against facts read some time after the writes. A successful write proves
    /// nothing, because a request that read the earlier value can still delete the object or remove
    /// its finalizer. `skipped` holds the keys that were not written because they had changed.
    pub fn verify(&mut self, before: &Facts, after: &Facts, skipped: &BTreeSet<String>) {
        self.add_lost_contents(before, after);
        for (key, entry) in &mut self.entries {
            if let Some(old) = before.0.get(key)
                && !old.is_doubtful()
            {
                entry.verify(key, old, after, skipped);
            }
        }
    }

    /// Adds an entry for each object of a named namespace or definition that may be lost by now,
    /// because a controller that has begun to empty one does not stop. Derived objects are left
    /// out.
    fn add_lost_contents(&mut self, before: &Facts, after: &Facts) {
        for (key, old) in self.named.iter().flat_map(|parent| before.contents(parent)) {
            let new = after.0.get(key).filter(|new| new.uid == old.uid);
            let may_be_lost = new.is_none_or(|new| new.is_deleting || new.is_doubtful());
            if !old.is_derived && may_be_lost {
                let entry = Entry::new(before.name(key), State::NotDeleted);
                self.entries.entry(key.clone()).or_insert(entry);
            }
        }
    }
}

/// Selects the named objects, their terminating contents and their claims, plus the volume or claim
/// bound to each.
fn select<'a>(facts: &'a Facts, named: &'a [String], claims: &[&'a str]) -> BTreeSet<&'a str> {
    let mut selected: BTreeSet<_> = named.iter().map(String::as_str).collect();
    selected.extend(claims);
    for parent in named {
        let is_parent_deleting = facts.0.get(parent).is_some_and(|parent| parent.is_deleting);
        for (key, object) in facts.contents(parent) {
            if object.is_deleting || object.is_doubtful() || (is_parent_deleting && is_claim(key)) {
                selected.insert(key);
            }
        }
    }
    // Select a named claim's endangered volume even if the claim is gone or replaced, because its
    // disk can still exist, for example until it is detached.
    for (key, volume) in facts.0.iter().filter(|(key, _)| is_volume(key)) {
        let has_named_claim =
            volume.partner.as_ref().is_some_and(|claim| is_named_claim(&claim.key, named));
        let is_bound = facts.partner(key).is_some() || facts.is_released(volume);
        if has_named_claim && is_bound && (volume.is_deleting || facts.is_disk_in_danger(volume)) {
            selected.insert(key);
        }
    }
    let partners: Vec<_> = selected.iter().filter_map(|key| facts.partner(key)).collect();
    selected.extend(partners);
    selected
}

/// Adds the key to `cancelled`, unless the object would be deleted again.
fn try_cancel<'a>(facts: &Facts, key: &'a str, cancelled: &mut Cancelled<'a>) -> bool {
    cancelled.insert(key);
    let stays = facts.blocker(key, cancelled).is_none();
    if !stays {
        cancelled.remove(key);
    }
    stays
}

/// The error if a controller has removed its finalizer before the cancellation took effect.
fn lost_finalizers(old: &Object, new: &Object) -> Option<String> {
    if !old.is_deleting {
        return None;
    }
    let is_retained = old.destructive_policy.is_some() && new.destructive_policy.is_none();
    let is_expected =
        |name: &str| name == DEFINITION_CLEANUP || (is_retained && DISK_FINALIZERS.contains(&name));
    let lost = old
        .finalizers
        .iter()
        .filter(|name| !new.finalizers.contains(name) && !is_expected(name))
        .map(String::as_str)
        .collect::<Vec<_>>()
        .join(", ");
    if lost.is_empty() {
        return None;
    }
    Some(format!("it has lost the finalizer {lost}: check what its controller has cleaned up"))
}
