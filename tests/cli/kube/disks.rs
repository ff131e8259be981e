//! What the commands of `kube restore` and `kube undelete` would do to disks and pods, and which
//! deletions `kube check` accepts.

use etcdtool_client::base::time;
use serde_json::{Value, json};

use super::undeleting::{SET, assert_prints};
use super::{Kubernetes, assert_says, held};
use crate::support::{revision, run};

const PVC: &str = "v1 PersistentVolumeClaim";

fn owners(kind: &str, name: &str) -> Value {
    let (version, kind) = kind.split_once(' ').unwrap();
    json!([{"apiVersion": version, "kind": kind, "name": name, "uid": name, "controller": true}])
}

impl Kubernetes {
    /// Stores the StatefulSet `db`, whose scale-down deletes claims.
    fn store_set(&self, replicas: u32) {
        let spec = json!({"replicas": replicas,
            "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}]});
        self.store("statefulsets/shop/db", SET, json!({"metadata": {"uid": "db"}, "spec": spec}));
    }

    /// Stores a pod of that StatefulSet, its claim, and a volume with the reclaim policy Delete.
    fn store_replica(&self, ordinal: u32, volume: &str) {
        let (pod, claim) = (format!("db-{ordinal}"), format!("data-db-{ordinal}"));
        let metadata = json!({"uid": pod, "ownerReferences": owners(SET, "db")});
        let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]);
        let fields = json!({"metadata": metadata, "spec": {"volumes": volumes}});
        self.store(&format!("pods/shop/{pod}"), "v1 Pod", fields);
        let fields = json!({"metadata": {"uid": volume}, "spec": {"volumeName": volume}});
        self.store(&format!("persistentvolumeclaims/shop/{claim}"), PVC, fields);
        let reference = json!({"namespace": "shop", "name": claim, "uid": volume});
        let spec = json!({"claimRef": reference, "persistentVolumeReclaimPolicy": "Delete"});
        self.store(
            &format!("persistentvolumes/{volume}"),
            "v1 PersistentVolume",
            json!({"spec": spec}),
        );
    }

    /// Stores a pod whose grace period ends this many seconds from now.
    fn store_stopping_pod(&self, name: &str, owners: Value, seconds: i64) {
        let end = time::date_and_time(time::now() + seconds);
        let mut pod = json!({"metadata": {"uid": name, "deletionTimestamp": end}});
        pod["metadata"]["ownerReferences"] = owners;
        self.store(&format!("pods/shop/{name}"), "v1 Pod", pod);
    }
}

#[test]
fn restore_that_scales_down_sets_retain_first() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    kubernetes.store_replica(0, "zero");
    kubernetes.save();
    let restore = || kubernetes.kube("restore sts/db -n shop --from monday.db").expect(0);
    assert!(!restore().stderr_text().contains("Retain"));
    kubernetes.store_set(2);
    kubernetes.store_replica(1, "one");
    let grown = restore();
    assert_says(
        &grown,
        &[
            "the disk of the PV one will be in danger",
            "whenScaled: Delete",
            "first: kubectl patch pv one",
        ],
    );
    assert!(!grown.stderr_text().contains("pv zero"), "{grown}");
}

#[test]
fn both_commands_name_the_old_volume_of_a_recreated_claim() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    kubernetes.store_replica(0, "old");
    kubernetes.save();
    let restore = || kubernetes.kube("restore sts/db -n shop --from monday.db");
    let old = "the old data is on persistentvolume/old";
    run(&kubernetes.server, "del /registry/persistentvolumeclaims/shop/data-db-0").expect(0);
    for finished in [restore(), kubernetes.undelete("sts/db --dry-run")] {
        assert_says(&finished, &["will start on a new, empty disk", old]);
    }
    assert_says(&restore(), &["restore persistentvolumeclaim/data-db-0 as well"]);
    kubernetes.store_replica(0, "new");
    for finished in [restore(), kubernetes.undelete("pvc/data-db-0")] {
        assert_says(&finished, &["running on a new and probably empty disk", old]);
    }
    // The steps must keep the StatefulSet from recreating the claim, and from deleting others.
    let claim = kubernetes.kube("restore pvc/data-db-0 -n shop --from monday.db");
    let steps = [
        "run `kubectl patch pv new --type json",
        "&& kubectl patch pv old",
        r#"{"op":"test","path":"/spec/replicas","value":1},{"op":"replace","path":"/spec/replicas","value":0}"#,
        r#"whenScaled","value":"Retain"}]' && kubectl delete persistentvolumeclaim/data-db-0 -n shop`"#,
        r#"{"op":"test","path":"/spec/replicas","value":0},{"op":"replace","path":"/spec/replicas","value":1}"#,
        r#"whenScaled","value":"Delete"}"#,
    ];
    assert_says(&claim, &steps);
    // After these steps, the released volume is the empty one.
    kubernetes.store_replica(0, "old");
    let repaired = kubernetes.undelete("pvc/data-db-0");
    assert!(!repaired.stderr_text().contains("empty disk"), "{repaired}");
    kubernetes.store_replica(0, "new");
    run(&kubernetes.server, "del /registry/persistentvolumes/old").expect(0);
    let lost = kubernetes.undelete("pvc/data-db-0");
    assert_says(&lost, &["the old persistentvolume/old is gone"]);
    assert!(!lost.stderr_text().contains("prints the steps"), "{lost}");
}

#[test]
fn interrupted_steps_to_the_old_disk_do_not_lead_to_the_empty_one() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    kubernetes.store_replica(0, "old");
    kubernetes.save();
    kubernetes.store_replica(0, "new");
    let key = "persistentvolumes/old";
    let mut freed = kubernetes.object(key);
    freed["spec"]["claimRef"] = json!({"namespace": "shop", "name": "data-db-0"});
    kubernetes.store(key, "v1 PersistentVolume", freed);
    let restore = || kubernetes.kube("restore pvc/data-db-0 -n shop --from monday.db");
    let again = restore();
    assert_says(&again, &["To bring the old PVC back"]);
    assert!(!again.stderr_text().contains("patch pv old"), "{again}");
    let claim = "/registry/persistentvolumeclaims/shop/data-db-0";
    let before = revision(&kubernetes.server, "/registry/persistentvolumes/new");
    run(&kubernetes.server, &format!("del {claim}")).expect(0);
    let empty = kubernetes.kube(&format!("restore pvc/data-db-0 -n shop --rev {before}"));
    assert_says(&empty, &["the older persistentvolume/old also belonged to this PVC"]);
}

#[test]
fn restore_warns_of_a_claim_that_ends_with_its_stopping_pod() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    kubernetes.store_replica(0, "zero");
    kubernetes.save();
    kubernetes.store_set(0);
    kubernetes.store_stopping_pod("db-0", owners(SET, "db"), 30);
    let key = "persistentvolumeclaims/shop/data-db-0";
    let mut claim = kubernetes.object(key);
    claim["metadata"]["ownerReferences"] = owners("v1 Pod", "db-0");
    kubernetes.store(key, PVC, claim);
    let restore = kubernetes.kube("restore sts/db -n shop --from monday.db");
    let warnings = [
        "may start on a new, empty disk",
        "persistentvolumeclaim/data-db-0 -n shop` cancels its deletion",
    ];
    assert_says(&restore, &warnings);
}

#[test]
fn apply_keeps_the_first_ordinal_of_a_stateful_set() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    let key = "statefulsets/shop/db";
    let mut set = kubernetes.object(key);
    set["metadata"]["annotations"] =
        json!({"kubectl.kubernetes.io/last-applied-configuration": "{}"});
    kubernetes.store(key, SET, set.clone());
    kubernetes.save();
    set["spec"]["ordinals"] = json!({"start": 5});
    kubernetes.store(key, SET, set);
    kubernetes.store_replica(5, "five");
    let restore = kubernetes.kube("restore sts/db -n shop --from monday.db");
    assert_says(&restore, &["--force-conflicts"]);
    assert!(!restore.stderr_text().contains("in danger"), "{restore}");
}

#[test]
fn claim_of_a_stopping_pod_gets_a_remedy_that_removes_its_owner() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_set(1);
    kubernetes.store_replica(0, "zero");
    kubernetes.store_stopping_pod("db-0", owners(SET, "db"), 30);
    let key = "persistentvolumeclaims/shop/data-db-0";
    let mut claim = kubernetes.object(key);
    claim["metadata"]["ownerReferences"] = owners("v1 Pod", "db-0");
    kubernetes.store(key, PVC, claim.clone());
    let patch = r#"kubectl patch persistentvolumeclaim/data-db-0 -n shop --type merge -p '{"metadata":{"ownerReferences":null}}'"#;
    assert_prints(&kubernetes.undelete("sts/db").expect(5), &[patch]);
    claim["metadata"]["ownerReferences"] = json!([]);
    kubernetes.store(key, PVC, claim);
    let again = kubernetes.undelete("sts/db");
    assert!(!again.stdout_text().contains("kubectl patch"), "{again}");
}

#[test]
fn restore_warns_that_it_undoes_a_restart() {
    let kubernetes = Kubernetes::start();
    let store = |annotations: Value| {
        let spec = json!({"replicas": 1, "template": {"metadata": {"annotations": annotations}}});
        kubernetes.store(
            "deployments/shop/api",
            "apps/v1 Deployment",
            json!({"metadata": {"uid": "api"}, "spec": spec}),
        );
    };
    store(json!({"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}));
    kubernetes.save();
    store(json!({"kubectl.kubernetes.io/restartedAt": "2026-01-02T00:00:00Z"}));
    let restore = kubernetes.kube("restore deploy/api -n shop --from monday.db").expect(0);
    assert_says(&restore, &["kubectl rollout restart deployment.apps/api -n shop"]);
}

#[test]
fn namespace_names_the_pods_that_nothing_recreates() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("namespaces/shop", "v1 Namespace", held("shop", true));
    for (name, retries) in [("once", 0), ("often", 6)] {
        let job = json!({"metadata": {"uid": name}, "spec": {"backoffLimit": retries}});
        kubernetes.store(&format!("jobs/shop/{name}"), "batch/v1 Job", job);
        kubernetes.store_stopping_pod(&format!("{name}-1"), owners("batch/v1 Job", name), 30);
    }
    kubernetes.store_stopping_pod("single", json!([]), 30);
    let done = kubernetes.undelete("ns/shop");
    assert_says(
        &done,
        &[
            "job.batch/once -n shop has no retries left",
            "pod/single -n shop is stopping and has no owner",
        ],
    );
    assert!(!done.stderr_text().contains("often -n shop has no retries"), "{done}");
}

#[test]
fn check_accepts_a_deletion_until_it_is_stuck() {
    let kubernetes = Kubernetes::start();
    for (seconds, code) in [(30, 0), (3600, 0), (-3600, 6)] {
        kubernetes.store_stopping_pod("api-1", owners("apps/v1 ReplicaSet", "api"), seconds);
        let checked = kubernetes.kube("check").expect(code);
        assert!(!checked.stderr_text().contains("its owner"), "{checked}");
    }
}
