//! The warnings of `kube restore`, and the commands that it advises.

use serde_json::json;

use super::{KEYS, Kubernetes, assert_says};
use crate::support::{put, run, tool, words};

const APPLY: &str = "kubectl apply --server-side --field-manager etcdtool-5f3a9c1e";
const TERMINATING: &str = "2026-01-01T00:00:00Z";

#[test]
fn a_volume_that_still_exists_is_freed() {
    let kubernetes = Kubernetes::start();
    kubernetes.lose_namespace();
    let patch = "first: kubectl patch pv disk1";
    let named = kubernetes.kube("restore pvc/files pv/disk1 -n shop --from monday.db");
    assert_says(&named.expect(0), &[patch]);

    let line = "restore ns/shop --from monday.db --free-volumes -o json";
    let freed = kubernetes.kube(line).expect(0);
    let next = format!(r#"{{"next":"{APPLY} --force-conflicts -f -"}}"#);
    assert_says(&freed, &[&next]);
    assert!(!freed.stderr_text().contains("kubectl patch"), "{freed}");
    let volume = &freed.json()["items"][0];
    assert_eq!(volume["spec"]["claimRef"]["uid"], "");
    assert!(volume["metadata"]["resourceVersion"].is_string(), "{volume}");

    // --force-conflicts would overwrite this object.
    kubernetes.store("configmaps/shop/settings", "v1 ConfigMap", json!({}));
    let careful = kubernetes.kube("restore ns/shop --from monday.db --free-volumes");
    assert_says(
        &careful.expect(0),
        &[patch, &format!("next: {APPLY} -f"), "exists: configmap/settings -n shop"],
    );
}

#[test]
fn a_namespace_that_is_being_deleted_is_reported_before_the_manifest() {
    let kubernetes = Kubernetes::start();
    let deleted = json!({"metadata": {"deletionTimestamp": TERMINATING}});
    kubernetes.store("namespaces/shop", "v1 Namespace", deleted);
    let claim = json!({"namespace": "shop", "name": "files", "uid": "1"});
    let volume = json!({"spec": {"claimRef": claim, "persistentVolumeReclaimPolicy": "Delete"}});
    kubernetes.store("persistentvolumes/disk1", "v1 PersistentVolume", volume);
    let line = format!("kube restore ns/shop {KEYS} --from {}", kubernetes.backup());
    let merged =
        tool(&kubernetes.server, words(&line)).started_by(&["sh", "-c", r#""$@" 2>&1"#, "sh"]);
    let merged = merged.run().expect(0);
    let places = [
        "warning: namespace/shop is still being deleted",
        "apiVersion: v1",
        r#""persistentVolumeReclaimPolicy":"Retain""#,
        "first: kubectl wait --for delete namespace/shop",
        "first: kubectl patch pv disk1 --type json",
        "next: kubectl apply",
    ]
    .map(|text| merged.stdout_text().find(text));
    assert!(places[0].is_some() && places.is_sorted(), "{merged}");

    let part = kubernetes.kube("restore cm/settings -n shop --from monday.db --quiet");
    assert_says(&part.expect(0), &["namespace/shop is needed"]);
}

#[test]
fn existing_objects_keep_what_the_cluster_has_assigned() {
    let kubernetes = Kubernetes::start();
    let job = kubernetes.kube("restore job/migrate -n shop --from monday.db");
    assert_says(&job.expect(0), &[&format!("next: {APPLY} --force-conflicts")]);

    let other = json!({"spec": {"volumeName": "empty"}});
    kubernetes.store("persistentvolumeclaims/shop/files", "v1 PersistentVolumeClaim", other);
    let claim = kubernetes.kube("restore pvc/files -n shop --from monday.db").expect(0);
    assert_says(&claim, &["a different spec.volumeName"]);
    assert!(!claim.stderr_text().contains("next:"), "{claim}");
}

#[test]
fn a_definition_comes_with_its_resources_on_request() {
    let kubernetes = Kubernetes::start();
    let key = "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.demo.example.com";
    run(&kubernetes.server, &format!("del {key}")).expect(0);
    let line = "restore crd/widgets.demo.example.com --from monday.db";
    assert_says(&kubernetes.kube(line).expect(0), &["--with-resources adds them", "1 object\n"]);
    let all = kubernetes.kube(&format!("{line} --with-resources")).expect(0);
    let wait = "|| kubectl wait --for condition=established crd widgets.demo.example.com\n";
    assert_says(&all, &["4 objects\n", wait, &format!("next: {APPLY} -f")]);
    let alone = kubernetes.kube("restore wd/left -n shop --from monday.db").expect(0);
    assert_says(&alone, &["widgets.demo.example.com is needed"]);
}

#[test]
fn secrets_in_a_file_that_others_can_read_get_a_warning() {
    let kubernetes = Kubernetes::start();
    for (object, mask, expected) in [
        ("secret/boxed", "022", true),
        ("secret/boxed", "077", false),
        ("cm/settings", "022", false),
    ] {
        let line = format!("kube restore {object} -n shop --from monday.db --quiet {KEYS}");
        let script = format!(r#"rm -f out.yaml; umask {mask}; "$@" >out.yaml"#);
        let program =
            tool(&kubernetes.server, words(&line)).started_by(&["sh", "-c", &script, "sh"]);
        let restored = program.in_folder(kubernetes.folder.path()).run().expect(0);
        let is_warned = restored.stderr_text().contains("other users can read it");
        assert_eq!(is_warned, expected, "{restored}");
    }
}

#[test]
fn retain_precedes_the_wait_whichever_of_claim_and_volume_is_named() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(false, false);
    kubernetes.save();
    kubernetes.store_disk(true, true);
    for objects in ["pvc/data", "pv/data", "pvc/data pv/data", "ns/shop pv/data"] {
        let line = format!("restore {objects} -n shop --from monday.db");
        let restored = kubernetes.kube(&line).expect(0);
        let places = [
            "still intact",
            "persistentvolumeclaim/data -n shop` cancels its deletion",
            r#"first: kubectl patch pv data -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#,
            "first: kubectl wait --for delete",
        ]
        .map(|text| restored.stderr_text().find(text));
        assert!(places[0].is_some() && places.is_sorted(), "{restored}");
        assert!(!restored.stdout_text().contains(": Delete"), "{restored}");
    }
    let check = kubernetes.kube("check").expect(6);
    assert_says(&check, &["mistake: etcdtool kube undelete"]);
    let danger = "the reclaim policy of the volume data will destroy its data";
    assert_eq!(check.stdout_text().matches(danger).count(), 2, "{check}");

    for key in ["persistentvolumeclaims/shop", "persistentvolumes"] {
        run(&kubernetes.server, &format!("del /registry/{key}/data")).expect(0);
    }
    for objects in ["pvc/data", "pv/data", "pvc/data pv/data"] {
        let line = format!("restore {objects} -n shop --from monday.db");
        assert_says(&kubernetes.kube(&line).expect(0), &["probably been destroyed"]);
    }
}

#[test]
fn rollback_names_the_fields_that_it_keeps() {
    let kubernetes = Kubernetes::start();
    let store = |data| {
        let annotations = json!({"kubectl.kubernetes.io/last-applied-configuration": "{}"});
        let object = json!({"metadata": {"annotations": annotations}, "data": data});
        kubernetes.store("configmaps/shop/app", "v1 ConfigMap", object);
    };
    store(json!({"a": "1"}));
    kubernetes.save();
    store(json!({"a": "2", "broken": "1"}));
    let restored = kubernetes.kube("restore cm/app -n shop --from monday.db");
    let kept = "kept: configmap/app -n shop: data.broken\n";
    assert_says(&restored.expect(0), &[kept]);
}

#[test]
fn check_names_the_pod_of_a_stuck_namespace_and_an_unused_stored_version() {
    let kubernetes = Kubernetes::start();
    let namespace = json!({"metadata": {"deletionTimestamp": TERMINATING}, "spec": {"finalizers": ["kubernetes"]}});
    kubernetes.store("namespaces/app", "v1 Namespace", namespace);
    kubernetes.store("pods/app/db", "v1 Pod", json!({}));
    let versions = json!([{"name": "v1", "storage": false}, {"name": "v2", "storage": true}]);
    let spec = json!({"group": "a.io", "scope": "Cluster", "names": {"kind": "Gadget", "plural": "gadgets"}, "versions": versions});
    let definition = json!({"apiVersion": "apiextensions.k8s.io/v1beta1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "gadgets.a.io"}, "spec": spec, "status": {"storedVersions": ["v1", "v2"]}});
    let key = "/registry/apiextensions.k8s.io/customresourcedefinitions/gadgets.a.io";
    put(&kubernetes.server, key, &definition.to_string());
    let check = kubernetes.kube("check").expect(6);
    let cause = "pods to terminate, such as db";
    assert!(check.stdout_text().contains(cause), "{check}");
    assert_says(&check, &[r#"{"status":{"storedVersions":["v2"]}}"#]);
}

#[test]
fn first_backup_of_a_location_names_the_keys_of_the_cluster() {
    let kubernetes = Kubernetes::start();
    for is_first in [true, false] {
        let line = format!("backup create {}", kubernetes.folder.path().display());
        let created = run(&kubernetes.server, &line).expect(0);
        let is_named = created.stderr_text().contains("service account key");
        assert_eq!(is_named, is_first, "{created}");
    }
}
