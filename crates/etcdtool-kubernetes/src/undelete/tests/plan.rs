//! The writes of `kube undelete`, and its verdict on each object.

use std::collections::BTreeSet;

use super::*;
use crate::undelete::{Change, KubeUndeletePlan, State};

const CANCEL: Change = Change::Cancel(Vec::new());
const SECRET: &str = "/secrets/shop/login";

fn undelete(facts: &Facts, key: &str) -> KubeUndeletePlan {
    KubeUndeletePlan::new(facts, &[key.to_owned()])
}

fn verified(before: &Facts, key: &str, after: &Facts) -> KubeUndeletePlan {
    let mut plan = undelete(before, key);
    plan.verify(before, after, &BTreeSet::new());
    plan
}

/// The healthy cluster after the volume's policy has become Retain.
fn rescued() -> Facts {
    let mut facts = shop();
    facts.edit(VOLUME).destructive_policy = None;
    facts
}

fn writes(plan: &KubeUndeletePlan) -> Vec<(&str, Change)> {
    plan.steps.iter().map(|step| (step.key.as_str(), step.change.clone())).collect()
}

#[track_caller]
fn assert_no_error(plan: &KubeUndeletePlan, key: &str, state: State) {
    assert_eq!((plan.entries[key].state, &plan.entries[key].error), (state, &None));
}

#[track_caller]
fn assert_error(plan: &KubeUndeletePlan, key: &str, state: State, part: &str) {
    assert_eq!(plan.entries[key].state, state);
    assert_contains(plan.entries[key].error.as_ref().unwrap(), part);
}

#[test]
fn disk_is_retained_first_and_claims_follow_their_namespace() {
    let mut facts = deleting(&[NAMESPACE, POD, CLAIM, VOLUME]);
    facts.create("/configmaps/shop/app").is_deleting = true;
    let plan = undelete(&facts, NAMESPACE);
    let expected = [
        (VOLUME, Change::Retain),
        (NAMESPACE, CANCEL),
        (CLAIM, CANCEL),
        ("/configmaps/shop/app", CANCEL),
        (VOLUME, CANCEL),
    ];
    assert_eq!(writes(&plan), expected);
    assert_no_error(&plan, POD, State::Terminating);
    assert!(plan.disk_warnings(&facts).is_empty());
}

#[test]
fn healthy_namespace_is_reported_without_its_contents() {
    let plan = verified(&shop(), NAMESPACE, &shop());
    assert_eq!(writes(&plan), []);
    assert_eq!(plan.entries.len(), 1);
    assert_no_error(&plan, NAMESPACE, State::NotDeleted);
}

#[test]
fn deletion_of_an_unrelated_claim_continues() {
    let mut facts = deleting(&[CLAIM, VOLUME]);
    for other in ["/namespaces/other", "/persistentvolumeclaims/shop/other"] {
        facts.create(other).is_deleting = true;
        assert_eq!(writes(&undelete(&facts, other)), [(other, CANCEL)]);
    }
}

#[test]
fn claim_does_not_select_a_volume_that_is_bound_to_another_claim() {
    let other = "/persistentvolumeclaims/shop/other";
    let mut facts = deleting(&[CLAIM, VOLUME]);
    facts.create(other).partner = Some(reference_by_name(VOLUME));
    assert_eq!(writes(&undelete(&facts, other)), []);
}

#[test]
fn volume_selects_its_claim_unless_it_is_only_reserved() {
    let mut facts = deleting(&[CLAIM]);
    assert_eq!(writes(&undelete(&facts, VOLUME)), [(VOLUME, Change::Retain), (CLAIM, CANCEL)]);

    facts.0.remove(CLAIM);
    assert_no_error(&undelete(&facts, VOLUME), CLAIM, State::Gone);

    facts.edit(VOLUME).partner = Some(reference_by_name(CLAIM));
    assert!(!undelete(&facts, VOLUME).entries.contains_key(CLAIM));
}

#[test]
fn missing_claim_or_volume_is_an_error() {
    for key in [CLAIM, VOLUME] {
        let mut facts = shop();
        facts.0.remove(key);
        assert_error(&undelete(&facts, CLAIM), key, State::Gone, "does not exist");
    }
}

#[test]
fn only_references_to_deleted_owners_are_dropped() {
    let mut facts = deleting(&[CLAIM]);
    facts.edit(CLAIM).owners = vec![reference(SET)];
    let plan = undelete(&facts, CLAIM);
    assert!(writes(&plan).contains(&(CLAIM, CANCEL)) && plan.entries[CLAIM].is_owned);

    facts.0.remove(SET);
    let plan = undelete(&facts, CLAIM);
    assert!(writes(&plan).contains(&(CLAIM, Change::Cancel(vec![SET.to_owned()]))));
    assert!(!plan.entries[CLAIM].is_owned);
}

#[test]
fn claim_with_an_unknown_owner_keeps_its_disk_but_is_not_undeleted() {
    let mut facts = deleting(&[CLAIM]);
    facts.edit(CLAIM).owners = vec![reference("/a.io/widgets/shop/gone")];
    assert_no_error(&undelete(&facts, SET), VOLUME, State::NotDeleted);

    facts.edit(VOLUME).is_deleting = true;
    let plan = undelete(&facts, SET);
    assert_eq!(writes(&plan), [(VOLUME, Change::Retain)]);
    assert_error(&plan, CLAIM, State::Terminating, "to keep the claim");
    assert_no_error(&plan, VOLUME, State::Terminating);
}

#[test]
fn blocked_claim_gets_the_remedy_for_its_cause() {
    let plan = undelete(&deleting(&[NAMESPACE, CLAIM]), CLAIM);
    assert_error(&plan, CLAIM, State::Terminating, "with namespace/shop: add");

    let mut facts = shop();
    facts.edit(SET).scale = Some(scale(0));
    assert_error(&undelete(&facts, CLAIM), CLAIM, State::NotDeleted, "RetentionPolicy to Retain");

    let mut facts = deleting(&[SET]);
    facts.edit(CLAIM).owners = vec![reference("/pods/shop/gone"), reference(SET)];
    assert_error(&undelete(&facts, CLAIM), CLAIM, State::NotDeleted, "db -n shop: add the owner");

    facts.0.remove(SET);
    assert_error(&undelete(&facts, CLAIM), CLAIM, State::NotDeleted, "run `kubectl patch pv a ");
}

#[test]
fn unreadable_object_is_an_error_unless_it_is_untouched() {
    let mut facts = deleting(&[NAMESPACE]);
    facts.encrypt(SECRET);
    assert_error(&undelete(&facts, NAMESPACE), SECRET, State::Unknown, "encrypted");

    facts.edit(SECRET).is_untouched = true;
    assert!(!undelete(&facts, NAMESPACE).entries.contains_key(SECRET));

    let mut after = rescued();
    after.encrypt(SECRET);
    assert_error(&verified(&facts, NAMESPACE, &after), SECRET, State::Unknown, "encrypted");
}

#[test]
fn claim_of_an_unreadable_owner_keeps_the_reference_and_is_not_called_safe() {
    let mut facts = deleting(&[CLAIM]);
    facts.edit(CLAIM).owners = vec![reference(SET)];
    facts.encrypt(SET);
    let plan = undelete(&facts, CLAIM);
    assert!(writes(&plan).contains(&(CLAIM, CANCEL)));
    assert_error(&plan, CLAIM, State::Planned, "cannot be read: encrypted");
}

#[test]
fn unwritable_volume_is_reported_and_does_not_stop_its_claim() {
    let mut facts = deleting(&[CLAIM]);
    facts.edit(VOLUME).problem = Some("unwritable".to_owned());
    let plan = undelete(&facts, CLAIM);
    assert_eq!(writes(&plan), [(CLAIM, CANCEL)]);
    assert_error(&plan, VOLUME, State::NotDeleted, "unwritable");
}

#[test]
fn second_run_restores_a_lost_namespace_finalizer() {
    let mut after = rescued();
    after.edit(NAMESPACE).lacks_finalizer = true;
    let plan = verified(&deleting(&[NAMESPACE]), NAMESPACE, &after);
    assert_error(&plan, NAMESPACE, State::Cancelled, "run the command again");
    assert_eq!(writes(&undelete(&after, NAMESPACE)), [(NAMESPACE, Change::AddFinalizer)]);
}

#[test]
fn contents_that_are_deleted_during_the_writes_are_reported() {
    let mut before = deleting(&[NAMESPACE]);
    before.create(SECRET);
    before.edit(POD).is_derived = true;
    let mut after = rescued();
    after.edit(SET).is_deleting = true;
    after.0.remove(POD);

    let plan = verified(&before, NAMESPACE, &after);
    assert_no_error(&plan, NAMESPACE, State::Cancelled);
    assert_error(&plan, SECRET, State::Gone, "finished deleting");
    assert_error(&plan, SET, State::Terminating, "run the command again");
    assert!(!plan.entries.contains_key(POD));
}

#[test]
fn volume_may_lose_only_the_finalizer_that_retain_makes_unnecessary() {
    let mut before = deleting(&[VOLUME]);
    before.edit(VOLUME).finalizers.push("kubernetes.io/pv-controller".to_owned());
    let mut after = rescued();
    assert_no_error(&verified(&before, VOLUME, &after), VOLUME, State::Cancelled);
    assert_error(&verified(&before, VOLUME, &shop()), VOLUME, State::Cancelled, "pv-controller");

    after.edit(VOLUME).finalizers.clear();
    assert_error(&verified(&before, VOLUME, &after), VOLUME, State::Cancelled, "finalizer hold:");
}

#[test]
fn disk_of_a_gone_claim_is_retained_if_the_claim_or_its_namespace_is_named() {
    let mut facts = shop();
    facts.0.remove(CLAIM);
    for named in [CLAIM, NAMESPACE] {
        let plan = undelete(&facts, named);
        assert_eq!(writes(&plan), [(VOLUME, Change::Retain)]);
        assert_error(&plan, VOLUME, State::NotDeleted, "check that the disk still exists");
    }
}

#[test]
fn volume_does_not_select_a_new_claim_with_the_old_name() {
    let mut facts = deleting(&[CLAIM]);
    facts.edit(CLAIM).uid = "new".to_owned();
    facts.edit(CLAIM).partner = None;
    assert_eq!(writes(&undelete(&facts, VOLUME)), [(VOLUME, Change::Retain)]);
}
