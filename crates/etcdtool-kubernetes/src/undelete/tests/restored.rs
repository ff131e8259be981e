//! The effect of a manifest of `kube restore` on disks.

use super::*;
use crate::undelete::restored::Restored;

const NEW_VOLUME: &str = "/persistentvolumes/b";

/// A manifest with only the StatefulSet.
fn manifest(replicas: i64) -> Restored {
    Restored {
        sets: [(SET.to_owned(), scale(replicas))].into(),
        earlier_volumes: [(CLAIM.to_owned(), VOLUME.to_owned())].into(),
        ..Restored::default()
    }
}

fn warnings(facts: &Facts, restored: &Restored) -> String {
    facts.after(restored).new_disks_of(restored).concat()
}

#[test]
fn manifest_without_a_first_ordinal_keeps_the_current_one() {
    let mut facts = shop();
    facts.edit(SET).scale = Some(Scale { ordinals: 5..6, ..scale(1) });
    let mut restored = manifest(2);
    restored.keep_first_ordinal(SET, &facts);
    assert_eq!(restored.sets[SET].ordinals, 5..7);
}

#[test]
fn restore_does_not_report_the_disks_of_other_workloads() {
    let restored = Restored::default();
    assert!(deleting(&[CLAIM]).after(&restored).dangers_of(&restored).is_empty());
}

#[test]
fn ending_claim_is_reported_only_if_the_restored_set_needs_it() {
    let mut without_claim = shop();
    without_claim.0.remove(CLAIM);
    for (facts, replicas, count) in [
        (deleting(&[CLAIM]), 1, 1),
        (deleting(&[CLAIM, SET]), 1, 1),
        (deleting(&[CLAIM]), 0, 0),
        (shop(), 1, 0),
        (without_claim, 1, 0),
    ] {
        let restored = manifest(replicas);
        assert_eq!(facts.after(&restored).ending_claims_of(&restored).len(), count, "{facts:#?}");
    }
}

#[test]
fn restore_of_a_missing_claim_is_suggested_while_its_volume_exists() {
    let mut facts = shop();
    facts.0.remove(CLAIM);
    assert_contains(&warnings(&facts, &manifest(1)), "To start on that disk, restore");

    let with_claim = Restored { new_claims: [CLAIM.to_owned()].into(), ..manifest(1) };
    assert_eq!(warnings(&facts, &with_claim), "");

    facts.0.remove(VOLUME);
    assert!(warnings(&facts, &manifest(1)).ends_with("its disk may have been destroyed"));
}

#[test]
fn deletion_of_a_new_claim_is_suggested_only_if_the_manifest_has_the_old_one() {
    let mut facts = shop();
    facts.edit(CLAIM).uid = "new".to_owned();
    facts.edit(CLAIM).partner = Some(reference_by_name(NEW_VOLUME));
    facts.create(NEW_VOLUME);
    assert!(warnings(&facts, &manifest(1)).ends_with("the old data is on persistentvolume/a"));

    let with_claim = Restored { existing_claims: [CLAIM.to_owned()].into(), ..manifest(1) };
    assert_contains(&warnings(&facts, &with_claim), "kubectl delete");
}

#[test]
fn set_that_is_restored_into_a_terminating_namespace_does_not_last() {
    assert!(!deleting(&[SET]).after(&manifest(1)).is_ending(SET));
    assert!(deleting(&[SET, NAMESPACE]).after(&manifest(1)).is_ending(SET));
}
