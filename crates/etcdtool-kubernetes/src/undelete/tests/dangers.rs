//! The warnings about disks and pods.

use super::*;

const DEPLOYMENT: &str = "/deployments/shop/web";
const REPLICA_SET: &str = "/replicasets/shop/web-1";

#[test]
fn bound_or_reserved_volume_gets_no_warning() {
    let mut facts = shop();
    assert!(facts.disk_warnings().is_empty() && !facts.has_lost_claim(VOLUME));

    facts.0.remove(CLAIM);
    facts.edit(VOLUME).partner = Some(reference_by_name(CLAIM));
    assert!(facts.disk_warnings().is_empty() && !facts.has_lost_claim(VOLUME));
}

#[test]
fn disk_warning_names_what_happened_to_the_claim() {
    assert_contains(&deleting(&[CLAIM]).disk_warnings()[VOLUME], "shop is being deleted");
    assert_contains(&deleting(&[NAMESPACE]).disk_warnings()[VOLUME], "is about to be deleted");

    let mut facts = shop();
    facts.edit(CLAIM).uid = "new".to_owned();
    assert_contains(&facts.disk_warnings()[VOLUME], "was replaced");
    facts.0.remove(CLAIM);
    assert_contains(&facts.disk_warnings()[VOLUME], "is gone");
}

#[test]
fn unreadable_volume_or_claim_gets_a_warning() {
    for (key, name) in [(VOLUME, "persistentvolume/a"), (CLAIM, "data-db-0 -n shop")] {
        let mut facts = shop();
        facts.encrypt(key);
        let reason = format!("{name} cannot be read: encrypted");
        assert_contains(&facts.disk_warnings()[VOLUME], &reason);
    }
}

#[test]
fn scale_down_endangers_a_disk_only_if_it_deletes_the_claim() {
    let mut facts = shop();
    facts.edit(SET).scale = Some(scale(0));
    assert!(facts.disk_warnings().contains_key(VOLUME));

    let retaining = Scale { deletes_claims: false, ..scale(0) };
    let other_template = Scale { templates: vec!["logs".to_owned()], ..scale(0) };
    for harmless in [retaining, other_template] {
        facts.edit(SET).scale = Some(harmless);
        assert!(facts.disk_warnings().is_empty());
    }
}

#[test]
fn scale_down_spares_a_matching_pod_of_another_owner() {
    let mut facts = shop();
    facts.edit(SET).scale = Some(scale(0));
    facts.create(REPLICA_SET);
    facts.edit(POD).owners = vec![reference(REPLICA_SET)];
    assert!(facts.disk_warnings().is_empty());
}

#[test]
fn stopping_pod_is_lost_only_if_nothing_recreates_it() {
    let mut facts = deleting(&[POD, CLAIM]);
    facts.create("/pods/shop/running");
    facts.create("/pods/shop/bare").is_deleting = true;
    facts.create("/jobs/shop/once").has_no_retry = true;
    let job_pod = facts.create("/pods/shop/once-a");
    job_pod.owners = vec![reference("/jobs/shop/once")];
    job_pod.is_deleting = true;

    let lost = [("/pods/shop/bare", None), ("/pods/shop/once-a", Some("/jobs/shop/once"))];
    assert_eq!(facts.lost_pods(NAMESPACE), lost.into());
}

#[test]
fn deployment_gets_one_warning_once_a_pod_stops() {
    let mut facts = shop();
    facts.create(DEPLOYMENT).wanted_pods = Some(2);
    facts.edit(DEPLOYMENT).can_restart = true;
    facts.create(REPLICA_SET).wanted_pods = Some(2);
    facts.edit(REPLICA_SET).owners = vec![reference(DEPLOYMENT)];
    for pod in ["/pods/shop/web-1-a", "/pods/shop/web-1-b"] {
        facts.create(pod).owners = vec![reference(REPLICA_SET)];
    }
    assert!(facts.pod_warnings(NAMESPACE).is_empty());

    facts.edit("/pods/shop/web-1-b").is_deleting = true;
    let warnings = facts.pod_warnings(NAMESPACE);
    assert_eq!(warnings.len(), 1);
    assert_contains(&warnings[DEPLOYMENT], "has 1 of 2 pods");
}

#[test]
fn advice_for_an_orphaned_claim_protects_its_disk_first() {
    for (key, sets_policy) in [(CLAIM, true), (VOLUME, false)] {
        let mut facts = shop();
        facts.edit(key).owners = vec![reference(DEPLOYMENT)];
        let advice = facts.blocker(key, &[].into()).unwrap();
        assert_eq!(advice.contains("Retain"), sets_policy, "{advice}");
    }
}
