//! The disks, pods and objects that a deletion takes along, as `kube undelete` and `kube check`
//! report them.

use serde_json::{Value, json};

use super::undeleting::{CLAIM, RETAIN, SET, VOLUME, assert_prints};
use super::{Kubernetes, assert_says, held};
use crate::support::{Terminal, put, run};

const NAMESPACE: &str = "namespaces/shop";
const PVC: &str = "v1 PersistentVolumeClaim";

fn owned(uid: &str, kind: &str, owner: &str) -> Value {
    let (version, kind) = kind.split_once(' ').unwrap();
    let owner = json!({"apiVersion": version, "kind": kind, "name": owner, "uid": owner});
    json!({"metadata": {"uid": uid, "ownerReferences": [owner]}})
}

#[test]
fn volume_of_a_replaced_claim_gets_retain_or_a_warning() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(false, false);
    assert!(!kubernetes.kube("check").stderr_text().contains("in danger"));
    kubernetes.store(CLAIM, PVC, held("new", false));
    let warning = ["data -n shop was replaced by a new one", RETAIN];
    assert_says(&kubernetes.kube("check"), &warning);
    kubernetes.store("configmaps/shop/other", "v1 ConfigMap", held("other", true));
    for line in ["cm/other --dry-run", "cm/other"] {
        assert_says(&kubernetes.undelete(line).expect(0), &warning);
        assert_eq!(kubernetes.policy(), "Delete");
    }
    let named = kubernetes.undelete("pvc/data").expect(5);
    assert_prints(&named, &["check that the disk still exists"]);
    assert_eq!(kubernetes.policy(), "Retain");
}

#[test]
fn claim_that_a_scale_down_has_not_reached_yet_is_in_danger() {
    let kubernetes = Kubernetes::start();
    let mut claim = held("claim", false);
    claim["spec"] = json!({"volumeName": "data"});
    kubernetes.store("persistentvolumeclaims/shop/data-db-3", PVC, claim);
    let claim = json!({"namespace": "shop", "name": "data-db-3", "uid": "claim"});
    let spec = json!({"claimRef": claim, "persistentVolumeReclaimPolicy": "Delete"});
    kubernetes.store(VOLUME, "v1 PersistentVolume", json!({"spec": spec}));
    kubernetes.store("pods/shop/db-3", "v1 Pod", owned("pod", SET, "db"));
    for (first, policy, code, result) in
        [(3, "Delete", 0, "Delete"), (0, "Retain", 0, "Delete"), (0, "Delete", 5, "Retain")]
    {
        let spec = json!({"replicas": 1, "ordinals": {"start": first},
            "persistentVolumeClaimRetentionPolicy": {"whenScaled": policy},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}]});
        kubernetes.store(
            "statefulsets/shop/db",
            SET,
            json!({"metadata": {"uid": "db"}, "spec": spec}),
        );
        let done = kubernetes.undelete("sts/db").expect(code);
        assert_eq!(kubernetes.policy(), result, "{done}");
        assert_eq!(done.stdout_text().contains("scaling down"), code == 5, "{done}");
    }
}

#[test]
fn volume_that_changes_during_the_question_gets_retain_and_no_wrong_author() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(true, false);
    let mut terminal = Terminal::start(kubernetes.undelete_program("pvc/data"));
    terminal.wait_for("[y/N]");
    run(&kubernetes.server, &format!("del /registry/{CLAIM}")).expect(0);
    let mut volume = kubernetes.object(VOLUME);
    let fields = json!({"f:spec": {"f:persistentVolumeReclaimPolicy": {}}});
    volume["metadata"]["managedFields"] = json!([{"manager": "provisioner", "fieldsV1": fields}]);
    kubernetes.store(VOLUME, "v1 PersistentVolume", volume);
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    assert_eq!((code, kubernetes.policy()), (5, json!("Retain")));
    assert!(shown.contains("do not set Delete again"), "{shown}");
    let log = kubernetes.kube("log pv/data").expect(0);
    let line = log.stdout_text().lines().find(|line| line.contains("Delete -> Retain"));
    assert!(!line.unwrap().contains("provisioner"), "{log}");
}

#[test]
fn each_run_names_the_losses_of_a_namespace_and_repairs_its_finalizer() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(false, false);
    let workload = json!({"metadata": {"uid": "api"}, "spec": {"replicas": 2}});
    kubernetes.store("deployments/shop/api", "apps/v1 Deployment", workload);
    kubernetes.store(NAMESPACE, "v1 Namespace", held("shop", true));
    let restart = "has 0 of 2 pods and might not replace the lost ones; to bring them back: kubectl rollout restart deployment.apps/api -n shop";
    assert_says(&kubernetes.undelete("ns/shop").expect(0), &[restart]);

    // The pass of the controller goes on after the write.
    for key in ["configmaps/shop/settings", CLAIM, VOLUME] {
        run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);
    }
    let mut namespace = kubernetes.object(NAMESPACE);
    namespace["spec"] = json!({});
    kubernetes.store(NAMESPACE, "v1 Namespace", namespace);
    let second = kubernetes.undelete("ns/shop").expect(5);
    assert_prints(&second, &["configmap/settings -n shop: it is gone", "probably been destroyed"]);
    assert_says(&second, &[restart, "has the kubernetes finalizer again"]);
    assert_eq!(kubernetes.object(NAMESPACE)["spec"]["finalizers"], json!(["kubernetes"]));
}

#[test]
fn unreadable_object_fails_only_if_the_deletion_can_have_marked_it() {
    let kubernetes = Kubernetes::start();
    let write_secret =
        || put(&kubernetes.server, "/registry/secrets/shop/vault", "k8s:enc:kms:v2:vault:0123");
    write_secret();
    write_secret();
    kubernetes.store(NAMESPACE, "v1 Namespace", held("shop", true));
    for _ in 0..2 {
        let done = kubernetes.undelete("ns/shop").expect(0);
        assert!(!done.stdout_text().contains("secret/vault"), "{done}");
    }
    write_secret();
    assert_prints(&kubernetes.undelete("ns/shop").expect(5), &["secret/vault"]);
}

#[test]
fn prefix_without_a_cluster_is_named() {
    let kubernetes = Kubernetes::start();
    for line in ["pvc/data", "pvc"] {
        let refused = kubernetes.undelete(&format!("{line} --etcd-prefix /other"));
        assert_says(&refused.expect(4), &["no Kubernetes objects under /other"]);
    }
}

#[test]
fn disk_that_a_stateful_set_has_lost_fails_the_command() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(false, false);
    let mut claim = owned("claim", "v1 Pod", "db-1");
    claim["spec"] = json!({"volumeName": "data"});
    kubernetes.store(CLAIM, PVC, claim.clone());
    run(&kubernetes.server, &format!("del /registry/{CLAIM}")).expect(0);
    kubernetes.store(CLAIM, PVC, claim);
    let last = kubernetes.store("statefulsets/shop/db", SET, held("db", true)) + 1;
    for key in [CLAIM, VOLUME] {
        run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);
    }
    for _ in 0..2 {
        let done = kubernetes.undelete("sts/db").expect(5);
        assert_prints(
            &done,
            &["data -n shop: it is gone", "probably been destroyed", &format!("--rev {last}")],
        );
    }
}

#[test]
fn run_after_a_compaction_names_what_it_cannot_know_and_the_missing_pods() {
    let kubernetes = Kubernetes::start();
    let daemons = json!({"status": {"desiredNumberScheduled": 1}});
    kubernetes.store("daemonsets/shop/logs", "apps/v1 DaemonSet", daemons);
    run(&kubernetes.server, "compact --latest").expect(0);
    let pods = "logs -n shop has 0 of 1 pods and might not replace the lost ones; restart kube-controller-manager";
    assert_says(
        &kubernetes.undelete("ns/shop").expect(0),
        &["earlier deletion cannot be listed", pods],
    );
}
