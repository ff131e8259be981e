//! Runs plans on random clusters, whose controllers go on deleting.

use std::collections::BTreeSet;

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;
use kube_objects::ObjectName;

use super::facts::{Facts, Object, Reference, Scale, is_claim, is_volume};
use super::plan::{Change, KubeUndeletePlan, KubeUndeleteStep, State};
use super::restored::Restored;

const NAMESPACE: &str = "/namespaces/shop";
const DEFINITION: &str = "/apiextensions.k8s.io/customresourcedefinitions/widgets.a.io";
const SET: &str = "/statefulsets/shop/db";
const DEPLOYMENT: &str = "/deployments/shop/web";
const REPLICA_SET: &str = "/replicasets/shop/web-1";
const WEB_POD: &str = "/pods/shop/web-1-a";
/// The pods of the StatefulSet, each with its claim and the first volume of that claim.
const MEMBERS: [[&str; 3]; 2] = [
    ["/pods/shop/db-0", "/persistentvolumeclaims/shop/data-db-0", "/persistentvolumes/a"],
    ["/pods/shop/db-1", "/persistentvolumeclaims/shop/data-db-1", "/persistentvolumes/b"],
];

#[derive(Clone, Default)]
struct Cluster {
    facts: Facts,
    /// The keys of the volumes whose disks are destroyed.
    destroyed: BTreeSet<String>,
    /// The StatefulSet's number of pods, and whether a scale-down deletes claims.
    replicas: usize,
    deletes_claims: bool,
    /// Whether the ReplicaSet waits for a pod that the namespace has refused.
    is_stuck: bool,
    /// The number of objects that controllers have made.
    made: usize,
}

fn reference(key: &str) -> Reference {
    let (key, uid) = (key.to_owned(), key.to_owned());
    Reference { key, uid }
}

fn is_owned_by(facts: &Facts, named: &[String], key: &str) -> bool {
    let mut owners = facts.0.get(key).into_iter().flat_map(|it| &it.owners);
    owners.any(|Reference { key, .. }| {
        let is_defined = key.contains("/widgets/") && named.iter().any(|it| it == DEFINITION);
        is_defined || named.contains(key) || is_owned_by(facts, named, key)
    })
}

impl Cluster {
    fn random(rng: &mut Rng) -> Self {
        let mut cluster = Self::default();
        let mut add = |key: &str, parents: &[&str], owners: &[&str], partner: Option<&str>| {
            let owners = owners.iter().filter(|_| key.contains("web") || rng.u8(..3) > 0);
            let object = Object {
                name: Some(ObjectName::of_key(key)),
                uid: key.to_owned(),
                owners: owners.map(|it| reference(it)).collect(),
                finalizers: Vec::from_iter((rng.u8(..5) > 0).then(|| "hold".to_owned())),
                parents: parents.iter().map(|it| (*it).to_owned()).collect(),
                partner: partner.map(reference),
                destructive_policy: (is_volume(key) && rng.bool()).then(|| "Delete".to_owned()),
                ..Object::default()
            };
            cluster.facts.0.insert(key.to_owned(), object);
        };
        let widget = "/a.io/widgets/shop/w";
        add(NAMESPACE, &[], &[], None);
        add(DEFINITION, &[], &[], None);
        add(widget, &[NAMESPACE, DEFINITION], &[], None);
        add(SET, &[NAMESPACE], &[widget], None);
        for [pod, claim, volume] in MEMBERS {
            add(pod, &[NAMESPACE], &[SET], None);
            add(claim, &[NAMESPACE], &[SET, pod], Some(volume));
            add(volume, &[], &[], Some(claim));
        }
        add(DEPLOYMENT, &[NAMESPACE], &[], None);
        add(REPLICA_SET, &[NAMESPACE], &[DEPLOYMENT], None);
        add(WEB_POD, &[NAMESPACE], &[REPLICA_SET], None);
        (cluster.replicas, cluster.deletes_claims) = (rng.usize(..=2), rng.bool());
        cluster.facts.0.get_mut(SET).unwrap().scale = Some(cluster.scale());
        cluster.facts.0.get_mut(DEPLOYMENT).unwrap().wanted_pods = Some(1);
        for key in cluster.some_keys(rng) {
            cluster.delete(&key);
        }
        // A pod and its claim have ended, and the StatefulSet is faster than the provisioner.
        if let Some([pod, claim, _]) = MEMBERS.get(rng.usize(..8)) {
            cluster.facts.0.retain(|key, _| key != pod && key != claim);
            cluster.reconcile(SET, false);
        }
        for _ in 0..rng.usize(..16) {
            cluster.tick(rng);
        }
        cluster
    }

    fn scale(&self) -> Scale {
        Scale {
            ordinals: 0..self.replicas as i64,
            templates: vec!["data".to_owned()],
            deletes_claims: self.deletes_claims,
        }
    }

    /// Does what kubectl and the controller do with a manifest of the StatefulSet, which has the
    /// cluster's `scale`.
    fn restore_set(&mut self) {
        self.make(SET, &[]);
        let scale = self.scale();
        let set = self.facts.0.get_mut(SET).unwrap();
        set.scale = Some(scale);
        let owner = Reference { key: SET.to_owned(), uid: set.uid.clone() };
        for [pod, ..] in MEMBERS {
            if let Some(pod) = self.facts.0.get_mut(pod).filter(|pod| pod.owners.is_empty()) {
                pod.owners.push(owner.clone());
            }
        }
    }

    fn some_keys(&self, rng: &mut Rng) -> Vec<String> {
        self.facts.0.keys().filter(|_| rng.u8(..5) == 0).cloned().collect()
    }

    fn delete(&mut self, key: &str) {
        match self.facts.0.get_mut(key) {
            Some(object) if !object.finalizers.is_empty() => object.is_deleting = true,
            _ => drop(self.facts.0.remove(key)),
        }
    }

    /// Does what the controllers do with this object. `releases` also ends the hold of its
    /// finalizer.
    fn reconcile(&mut self, key: &str, releases: bool) {
        let objects = &self.facts.0;
        let Some(object) = objects.get(key).cloned() else {
            return;
        };
        let is_deleting = |key: &String| objects.get(key).is_some_and(|it| it.is_deleting);
        let exists = |it: &Reference| objects.get(&it.key).is_some_and(|found| found.uid == it.uid);
        let is_lost = |it: &Reference| !exists(it) || is_deleting(&it.key);
        let is_released = object.partner.as_ref().is_some_and(|it| !exists(it));
        let is_orphan = !object.owners.is_empty() && object.owners.iter().all(is_lost);
        if object.destructive_policy.is_some() && is_released {
            self.destroyed.insert(key.to_owned());
            self.facts.0.remove(key);
        } else if object.is_deleting {
            let is_bound = is_volume(key) && !is_released;
            if releases && !is_bound && self.facts.contents(key).next().is_none() {
                self.facts.0.remove(key);
            }
        } else if is_orphan || object.parents.iter().any(is_deleting) {
            self.delete(key);
        }
        if self.is_active(key) && key == SET {
            self.scale_set();
        } else if self.is_active(key) && key == REPLICA_SET && !self.is_active(WEB_POD) {
            self.is_stuck |= !self.is_active(NAMESPACE);
            if !self.is_stuck {
                self.make(WEB_POD, &[REPLICA_SET]);
            }
        }
    }

    fn is_active(&self, key: &str) -> bool {
        self.facts.0.get(key).is_some_and(|it| !it.is_deleting)
    }

    /// Makes an object with a new UID, unless its name is taken or the namespace refuses it.
    fn make(&mut self, key: &str, owners: &[&str]) {
        if self.is_active(NAMESPACE) && !self.facts.0.contains_key(key) {
            self.made += 1;
            let object = Object {
                name: Some(ObjectName::of_key(key)),
                uid: self.made.to_string(),
                owners: owners.iter().map(|it| reference(it)).collect(),
                finalizers: vec!["hold".to_owned()],
                parents: vec![NAMESPACE.to_owned()],
                ..Object::default()
            };
            self.facts.0.insert(key.to_owned(), object);
        }
    }

    /// Makes the missing pods and claims. Hands the claims of all surplus pods to those, and
    /// deletes only the last of them.
    fn scale_set(&mut self) {
        let (wanted, surplus) = MEMBERS.split_at(self.replicas);
        for [pod, claim, _] in wanted {
            if !self.facts.0.contains_key(*pod) {
                self.make(claim, &[]);
                self.make(pod, &[SET]);
            }
        }
        let mut last = None;
        for [pod, claim, _] in surplus {
            if self.facts.0.get(*pod).is_some_and(|it| !it.owners.is_empty()) {
                last = Some(pod);
                if let Some(claim) = self.facts.0.get_mut(*claim).filter(|_| self.deletes_claims) {
                    claim.owners = vec![reference(pod)];
                }
            }
        }
        if let Some(pod) = last {
            self.delete(pod);
        }
    }

    fn tick(&mut self, rng: &mut Rng) {
        if let Some(key) = rng.choice(self.facts.0.keys()).cloned() {
            self.reconcile(&key, rng.bool());
        }
    }

    /// Ends every hold, and lets the controllers finish.
    fn settle(&mut self) {
        let keys: Vec<_> = self.facts.0.keys().cloned().collect();
        for key in keys.iter().cycle().take(12 * keys.len()) {
            self.reconcile(key, true);
        }
    }

    /// Makes a step if the object is as expected, and then expects the result.
    fn write(
        &mut self,
        KubeUndeleteStep { key, change }: &KubeUndeleteStep,
        expected: &mut Facts,
    ) -> bool {
        let object = self.facts.0.get_mut(key);
        let Some(object) =
            object.filter(|it| *change == Change::Retain || expected.0.get(key) == Some(it))
        else {
            return false;
        };
        match change {
            Change::Retain => object.destructive_policy = None,
            Change::AddFinalizer => object.lacks_finalizer = false,
            Change::Cancel(owners) => {
                assert!(object.is_deleting && !key.starts_with("/pods/"), "{key}");
                assert_eq!(object.destructive_policy, None, "Retain comes first");
                object.is_deleting = false;
                object.owners.retain(|it| !owners.contains(&it.uid));
            }
        }
        expected.0.insert(key.clone(), object.clone());
        true
    }

    fn write_all(&mut self, steps: &[KubeUndeleteStep]) {
        let mut expected = self.facts.clone();
        assert!(steps.iter().all(|step| self.write(step, &mut expected)));
    }

    /// Each object that is reported as safe outlasts the end of all holds.
    fn assert_reported_objects_stay(&mut self, plan: &KubeUndeletePlan) -> usize {
        self.settle();
        let is_safe =
            |state| [State::Planned, State::Cancelled, State::NotDeleted].contains(&state);
        let safe = plan.entries.iter().filter(|(_, it)| is_safe(it.state) && it.error.is_none());
        for (key, _) in safe.clone() {
            assert!(self.facts.0.get(key).is_some_and(|it| !it.is_deleting), "{key}: {plan:#?}");
        }
        safe.count()
    }
}

#[test]
fn plan_keeps_its_objects_and_their_disks_and_names_all_other_dangers() {
    let mut kept = 0;
    for_each_seed(2000, |rng| {
        let mut cluster = Cluster::random(rng);
        let before = cluster.clone();
        let named = cluster.some_keys(rng);
        let plan = KubeUndeletePlan::new(&before.facts, &named);
        assert!(plan.steps.is_sorted_by_key(|it| it.change != Change::Retain));
        let is_cancel = |step: &&KubeUndeleteStep| step.change != Change::Retain;
        let cancelled: Vec<_> = plan.steps.iter().filter(is_cancel).map(|it| &it.key).collect();
        assert!(cancelled.is_sorted_by_key(|key| is_volume(key)), "{cancelled:?}");
        cluster.write_all(&plan.steps);
        let written = cluster.facts.clone();
        kept += cluster.assert_reported_objects_stay(&plan);
        if cluster.is_stuck && cluster.is_active(DEPLOYMENT) {
            assert!(written.pod_warnings(NAMESPACE).contains_key(DEPLOYMENT));
        }
        for key in cluster.destroyed.difference(&before.destroyed) {
            let is_named = plan.disk_warnings(&before.facts).contains_key(key.as_str());
            assert!(is_named, "the disk of {key} is destroyed without a warning");
            let claim = &before.facts.0[key].partner.as_ref().unwrap().key;
            let is_covered =
                named.iter().any(|it| it == NAMESPACE && before.facts.0[it].is_deleting);
            let is_owned = is_owned_by(&before.facts, &named, claim);
            assert!(
                !named.contains(key) && !named.contains(claim) && !is_covered && !is_owned,
                "{key}"
            );
        }
    });
    assert!(kept > 0);
}

#[test]
fn second_run_completes_an_interrupted_one() {
    for_each_seed(2000, |rng| {
        let mut whole = Cluster::random(rng);
        let mut interrupted = whole.clone();
        let named = whole.some_keys(rng);
        let steps = KubeUndeletePlan::new(&whole.facts, &named).steps;
        whole.write_all(&steps);
        interrupted.write_all(&steps[..rng.usize(..=steps.len())]);
        interrupted.write_all(&KubeUndeletePlan::new(&interrupted.facts, &named).steps);
        assert_eq!(interrupted.facts, whole.facts, "{named:?}: {steps:?}");
    });
}

#[test]
fn race_is_never_reported_as_success() {
    let mut kept = 0;
    for_each_seed(2000, |rng| {
        let mut cluster = Cluster::random(rng);
        let before = cluster.facts.clone();
        let named = cluster.some_keys(rng);
        let mut plan = KubeUndeletePlan::new(&before, &named);
        let mut expected = before.clone();
        let mut skipped = BTreeSet::new();
        let mut robbed = Vec::new();
        for step in &plan.steps {
            cluster.tick(rng);
            if !cluster.write(step, &mut expected) {
                skipped.insert(step.key.clone());
            }
        }
        // Requests that have read an object before its write.
        for key in cluster.some_keys(rng) {
            let is_deleting = |key: &str| before.0.get(key).is_some_and(|it| it.is_deleting);
            if is_deleting(&key) && rng.bool() {
                cluster.facts.0.remove(&key);
            } else if is_deleting(&key) {
                cluster.facts.0.get_mut(&key).unwrap().finalizers.clear();
                robbed.push(key);
            } else if is_claim(&key) && is_deleting(NAMESPACE) {
                cluster.delete(&key);
            }
        }
        plan.verify(&before, &cluster.facts, &skipped);
        for (key, entry) in &plan.entries {
            assert_ne!(entry.state, State::Planned);
            let is_success = entry.state == State::Cancelled && entry.error.is_none();
            assert!(!is_success || !robbed.contains(key), "{key}");
        }
        kept += cluster.assert_reported_objects_stay(&plan);
    });
    assert!(kept > 0);
}

#[test]
fn printed_commands_of_a_restore_destroy_no_disk_that_no_warning_has_named() {
    let mut protected = 0;
    let mut new_disks = 0;
    for_each_seed(4000, |rng| {
        let mut cluster = Cluster::random(rng);
        // The printed commands wait for the end of these deletions.
        if !cluster.is_active(NAMESPACE)
            || cluster.facts.0.get(SET).is_some_and(|it| it.is_deleting)
        {
            return;
        }
        (cluster.replicas, cluster.deletes_claims) = (rng.usize(..=2), rng.bool());
        let mut restored = Restored::default();
        restored.sets.insert(SET.to_owned(), cluster.scale());
        for [_, claim, volume] in MEMBERS {
            restored.earlier_volumes.insert(claim.to_owned(), volume.to_owned());
            if rng.u8(..4) == 0 {
                restored.volumes.insert(volume.to_owned(), Some("Delete".to_owned()));
            }
        }
        let after = cluster.facts.after(&restored);
        let dangers = after.dangers_of(&restored);
        let warnings = after.new_disks_of(&restored).concat();
        for (key, volume) in cluster.facts.0.iter_mut().filter(|(key, _)| is_volume(key)) {
            if dangers.contains_key(key.as_str()) {
                volume.destructive_policy = None;
            } else if let Some(policy) = restored.volumes.get(key) {
                volume.destructive_policy.clone_from(policy);
            }
        }
        let before = cluster.clone();
        cluster.restore_set();
        cluster.settle();
        assert_eq!(cluster.destroyed, before.destroyed, "{restored:?} {:#?}", before.facts);
        protected += dangers.values().filter(|it| it.contains("whenScaled: Delete")).count();
        for [pod, claim, volume] in MEMBERS {
            let current = cluster.facts.0.get(claim);
            let has_old_disk = current.is_some_and(|it| it.partner.is_some());
            if cluster.is_active(pod)
                && cluster.is_active(claim)
                && cluster.is_active(SET)
                && !has_old_disk
            {
                assert!(
                    warnings.contains(&volume.replace("/persistentvolumes", "persistentvolume")),
                    "{claim}: {warnings}"
                );
                new_disks += 1;
            }
        }
    });
    assert!(protected > 100 && new_disks > 100, "{protected} {new_disks}");
}
