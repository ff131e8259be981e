//! `kube undelete`. `control_plane.rs` has its effect on a real API server.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use kube_objects::{EncryptionKeys, Envelope};
use rustix::process::Signal;
use serde_json::{Value, json};

use super::{KEYS, Kubernetes, assert_documented, assert_says, held, owned_by};
use crate::conventions::schema::check;
use crate::support::{Finished, Program, Running, Terminal, put, run, tool, wait_for, words};

pub(super) const CLAIM: &str = "persistentvolumeclaims/shop/data";
pub(super) const SET: &str = "apps/v1 StatefulSet";
pub(super) const RETAIN: &str =
    r#"kubectl patch pv data -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#;
pub(super) const VOLUME: &str = "persistentvolumes/data";

impl Kubernetes {
    pub(super) fn undelete_program(&self, line: &str) -> Program {
        let line = format!("kube undelete {line} -n shop --verify-after 1ms");
        tool(&self.server, words(&line)).in_folder(self.folder.path())
    }

    pub(super) fn undelete(&self, line: &str) -> Finished {
        self.undelete_program(&format!("{line} {KEYS}")).run()
    }

    pub(super) fn object(&self, key: &str) -> Value {
        serde_json::from_slice(&self.raw(key)).unwrap()
    }

    pub(super) fn is_deleted(&self, key: &str) -> bool {
        self.object(key)["metadata"]["deletionTimestamp"].is_string()
    }

    /// Stores the claim with an owner `db` of this `API-VERSION KIND`, and its volume.
    fn store_owned_disk(&self, kind: &str, is_deleted: bool) {
        self.store_disk(is_deleted, false);
        let mut claim = self.object(CLAIM);
        let mut owners = owned_by(kind)["metadata"]["ownerReferences"].take();
        owners[0]["uid"] = "db".into();
        claim["metadata"]["ownerReferences"] = owners;
        self.store(CLAIM, "v1 PersistentVolumeClaim", claim);
    }

    pub(super) fn policy(&self) -> Value {
        self.object(VOLUME)["spec"]["persistentVolumeReclaimPolicy"].take()
    }
}

#[track_caller]
pub(super) fn assert_prints(finished: &Finished, texts: &[&str]) {
    for text in texts {
        assert!(finished.stdout_text().contains(text), "{text}: {finished}");
    }
}

#[test]
fn claim_and_volume_are_kept_together_after_retain() {
    let kubernetes = Kubernetes::start();
    for named in ["pvc/data", "pv/data"] {
        kubernetes.store_disk(true, true);
        let start = put(&kubernetes.server, "start", "1");
        let planned = kubernetes.undelete(&format!("{named} --dry-run -o json"));
        let planned = planned.expect(0).json();
        check("kube-undelete", &planned);
        assert_eq!(planned["objects"][1]["replaced_policy"], "Delete");

        let done = kubernetes.undelete(named).expect(0);
        let command = "etcdtool kube undelete pvc/data -n shop";
        assert_documented(command, done.stdout_text());
        assert_says(&done, &["kubectl patch pv data", "not verified yet", "the old values are in"]);
        let writes = [(VOLUME, true), (CLAIM, false), (VOLUME, false)];
        for ((key, is_deleted), revision) in writes.into_iter().zip(start + 1..) {
            let line = format!("get --raw /registry/{key} --rev {revision}");
            let value = run(&kubernetes.server, &line).expect(0);
            let value = value.stdout_text();
            assert_eq!(value.contains("deletionTimestamp"), is_deleted, "{value}");
            assert_eq!(value.contains("Retain"), key == VOLUME, "{value}");
        }
        let again = kubernetes.undelete(named).expect(0);
        assert_prints(&again, &["persistentvolume/data: it is not being deleted"]);
        assert_eq!(put(&kubernetes.server, "start", "2"), start + 4);
    }
}

#[test]
fn volume_of_a_claim_that_is_gone_gets_retain() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(true, false);
    run(&kubernetes.server, &format!("del /registry/{CLAIM}")).expect(0);
    let late = kubernetes.undelete("pvc/data").expect(5);
    let restore = "persistentvolumeclaim/data -n shop --rev";
    assert_prints(&late, &["check that the disk still exists", restore]);
    assert_eq!(kubernetes.policy(), "Retain");
}

#[test]
fn old_values_are_saved_first_in_a_private_file() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(true, true);
    let old = [CLAIM, VOLUME].map(|key| kubernetes.raw(key));
    for file in ["monday.db", "missing/old.jsonl"] {
        let refused = kubernetes.undelete(&format!("pvc/data --save-to {file}"));
        assert!(refused.code != 0 && kubernetes.policy() == "Delete", "{refused}");
    }
    let done = kubernetes.undelete("pvc/data -o json").expect(0).json();
    check("kube-undelete", &done);
    assert_eq!(done["ok"], true);
    let file = kubernetes.path(done["saved_to"].as_str().unwrap());
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o77, 0);
    let import = |flags: &str| run(&kubernetes.server, &format!("import {file}{flags}"));
    assert_says(&import("").expect(1), &["could destroy disks"]);
    assert_ne!(import(" --format jsonl").code, 0);
    assert!(!kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Retain");
    let saved = fs::read_to_string(&file).unwrap();
    kubernetes.import(saved.replace("old_object_", "value_").as_bytes());
    assert_eq!([CLAIM, VOLUME].map(|key| kubernetes.raw(key)), old);
}

#[test]
fn terminal_asks_and_a_changed_key_is_not_written() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(true, true);
    let ask = || {
        let mut terminal = Terminal::start(kubernetes.undelete_program("pvc/data"));
        let plan = terminal.wait_for("[y/N]");
        assert!(plan.contains("set the reclaim policy to Retain"), "{plan}");
        terminal
    };
    let mut declined = ask();
    declined.type_line("n");
    assert_eq!((declined.end().1, kubernetes.policy()), (5, json!("Delete")));

    let mut late = ask();
    run(&kubernetes.server, &format!("del /registry/{CLAIM}")).expect(0);
    late.type_line("y");
    let (shown, code) = late.end();
    assert!(code == 5 && shown.contains("not kept"), "{shown}");
    let claim = format!("get /registry/{CLAIM} --exit-code");
    run(&kubernetes.server, &claim).expect(4);
    assert_eq!(kubernetes.policy(), "Retain");
}

#[test]
fn protected_context_is_not_written_without_confirmation() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(true, true);
    let (config, at) = (kubernetes.path("config"), kubernetes.server.endpoint_list());
    let text = format!("[contexts.live]\nendpoints = ['{at}']\nprotected = true\n");
    fs::write(&config, text).unwrap();
    let line = format!("pvc/data --config {config} --context live");
    assert_says(&kubernetes.undelete(&line).expect(2), &["protected"]);
    assert!(kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Delete");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn deletion_and_lost_finalizer_after_the_write_fail_the_command() {
    let kubernetes = Kubernetes::start();
    for name in ["gone", "kept", "robbed"] {
        let key = format!("configmaps/shop/{name}");
        kubernetes.store(&key, "v1 ConfigMap", held(name, true));
    }
    let line = words("kube undelete cm -n shop --verify-after 3s -o json");
    let program = tool(&kubernetes.server, line).in_folder(kubernetes.folder.path());
    let running = Running::start(program);
    wait_for("the last write", || !kubernetes.is_deleted("configmaps/shop/robbed"));
    running.send(Signal::STOP);
    run(&kubernetes.server, "del /registry/configmaps/shop/gone").expect(0);
    let robbed = json!({"metadata": {"uid": "robbed"}});
    kubernetes.store("configmaps/shop/robbed", "v1 ConfigMap", robbed);
    running.send(Signal::CONT);
    let (code, stdout, _) = running.end();
    let output: Value = serde_json::from_str(&stdout).unwrap();
    let result = |place: usize| {
        let object = &output["objects"][place];
        (object["state"].as_str().unwrap(), object["error"].is_string())
    };
    let expected = [("gone", true), ("cancelled", false), ("cancelled", true)];
    assert_eq!((code, [0, 1, 2].map(result)), (5, expected), "{output}");
    assert_eq!(output["ok"], false);
}

#[test]
fn pods_and_objects_that_would_be_deleted_again_are_refused() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("pods/shop/db", "v1 Pod", held("pod", true));
    assert_prints(&kubernetes.undelete("pod/db").expect(5), &["cannot be cancelled"]);
    let unknown = kubernetes.undelete("cm/nothing").expect(4);
    assert_says(&unknown, &["the namespace (-n)"]);
    kubernetes.undelete("secrets").expect(4);

    kubernetes.store_disk(true, false);
    kubernetes.store("namespaces/shop", "v1 Namespace", held("shop", true));
    run(&kubernetes.server, "del /registry/configmaps/shop/settings").expect(0);
    let alone = kubernetes.undelete("pvc/data").expect(5);
    assert_prints(&alone, &["will be deleted with namespace/shop"]);
    assert_says(&alone, &["do not set Delete again"]);
    assert!(!alone.stderr_text().contains("kubectl patch"), "{alone}");
    assert!(kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Retain");

    let all = kubernetes.undelete("ns/shop").expect(0);
    let gone = "configmap/settings -n shop: it is gone";
    assert_prints(&all, &[gone, "pod/db -n shop: it is still being deleted"]);
    assert!(!kubernetes.is_deleted(CLAIM) && kubernetes.is_deleted("pods/shop/db"));
    let namespace = kubernetes.object("namespaces/shop");
    assert_eq!(namespace["status"]["phase"], "Active");
    let (_, restore) = all.stdout_text().split_once("objects: etcdtool ").unwrap();
    let restored = run(&kubernetes.server, restore.trim()).expect(0);
    assert_prints(&restored, &["name: settings"]);
}

#[test]
fn encrypted_object_keeps_its_key_or_is_refused() {
    let kubernetes = Kubernetes::start();
    let secret = "Zmlyc3Qta2V5LTMyLWJ5dGVzLWxvbmctMDEyMzQ1Njc=";
    let old_key = json!({"aescbc": {"keys": [{"name": "key1", "secret": secret}]}});
    let resources = json!([{"resources": ["secrets"], "providers": [old_key]}]);
    let config = json!({"kind": "EncryptionConfiguration", "resources": resources});
    let has_old_key = |value: &Vec<u8>| value.starts_with(b"k8s:enc:aescbc:v1:key1:");
    let secrets = run(&kubernetes.server, "get /registry/secrets/ --prefix --keys-only").expect(0);
    let secrets = secrets.stdout_text().lines().filter_map(|it| it.strip_prefix("/registry/"));
    let model = secrets.map(|it| kubernetes.raw(it)).find(has_old_key).unwrap();
    let key = "secrets/shop/held";
    kubernetes.store(key, "v1 Secret", held("secret", true));
    let (keys, model) =
        (EncryptionKeys::from_config(&config).unwrap(), Envelope::of(&model).unwrap());
    let old = keys.encrypt_like(b"", model, &kubernetes.raw(key), &[7; 24]).unwrap();
    let write = tool(&kubernetes.server, ["put", &format!("/registry/{key}")]);
    write.stdin(old.clone()).run().expect(0);

    let refused = kubernetes.undelete_program("secret/held").run().expect(5);
    assert_prints(&refused, &["not kept"]);
    assert_eq!(kubernetes.raw(key), old);
    // The first key of this configuration is key3.
    kubernetes.undelete("secret/held").expect(0);
    let new = kubernetes.raw(key);
    assert!(new != old && has_old_key(&new));
}

#[test]
fn claim_is_kept_with_its_owner() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("statefulsets/shop/db", SET, held("db", true));
    kubernetes.store_owned_disk(SET, true);
    let done = kubernetes.undelete("sts/db").expect(0);
    assert_says(&done, &["will not be deleted with its owner"]);
    assert!(!kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Retain");

    run(&kubernetes.server, "del /registry/statefulsets/shop/db").expect(0);
    for (kind, named, code) in [
        (SET, "sts/db", 5),
        ("demo.example.com/v1 Widget", "crd/widgets.demo.example.com", 0),
        ("uninstalled.io/v1 Store", "pvc/data", 0),
    ] {
        kubernetes.store_owned_disk(kind, true);
        let done = kubernetes.undelete(named).expect(code);
        assert_prints(&done, &["the reference to its deleted owner"]);
        assert!(!kubernetes.object(CLAIM).to_string().contains(r#""db""#));
        assert!(!kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Retain");
    }
}

#[test]
fn claim_behind_a_gone_owner_or_an_owned_namespace_only_gets_retain() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_owned_disk(SET, true);
    let done = kubernetes.undelete("crd/widgets.demo.example.com").expect(5);
    assert_prints(&done, &["to keep the claim"]);
    assert!(kubernetes.is_deleted(CLAIM) && kubernetes.policy() == "Retain");

    kubernetes.store_disk(false, false);
    let role = "rbac.authorization.k8s.io/v1 ClusterRole";
    kubernetes.store("clusterroles/db", role, held("db", true));
    let mut namespace = held("shop", true);
    namespace["metadata"]["ownerReferences"] = owned_by(role)["metadata"]["ownerReferences"].take();
    kubernetes.store("namespaces/shop", "v1 Namespace", namespace);
    let done = kubernetes.undelete("clusterrole/db").expect(5);
    assert_prints(&done, &["will be deleted with namespace/shop"]);
    assert_eq!(kubernetes.policy(), "Retain");
}

#[test]
fn restore_of_an_owner_begins_with_retain() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("statefulsets/shop/db", SET, held("db", false));
    kubernetes.save();
    let assert_retains = |is_claim_deleted| {
        kubernetes.store_owned_disk(SET, is_claim_deleted);
        let restored = kubernetes.kube("restore sts/db -n shop --from monday.db").expect(0);
        let (_, first) = restored.stderr_text().split_once("first: ").unwrap();
        assert!(first.starts_with(RETAIN), "{restored}");
        assert_says(&restored, &["data -n shop will be deleted with its owner"]);
    };
    kubernetes.store("statefulsets/shop/db", SET, held("db", true));
    assert_retains(false);
    run(&kubernetes.server, "del /registry/statefulsets/shop/db").expect(0);
    assert_retains(true);
}

#[test]
fn owner_reference_is_patched_only_after_retain() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_owned_disk("v1 Pod", false);
    let orphan = kubernetes.undelete("pvc/data --dry-run").expect(5);
    assert_prints(&orphan, &[&format!("`{RETAIN} && kubectl patch")]);
    kubernetes.store("pods/shop/db", "v1 Pod", held("db", true));
    let scaled = kubernetes.undelete("pvc/data --dry-run").expect(5);
    assert_prints(&scaled, &[&format!("`{RETAIN} && kubectl patch")]);

    let assert_remedy = |text: &str| assert_prints(&kubernetes.kube("check").expect(6), &[text]);
    assert_remedy(&format!("{RETAIN} && kubectl patch pod/db"));
    run(&kubernetes.server, "del /registry/pods/shop/db").expect(0);
    let keep = format!("{RETAIN} && kubectl patch persistentvolumeclaim/data");
    assert_says(&kubernetes.kube("check").expect(0), &[&keep]);
    kubernetes.store_owned_disk("v1 Pod", true);
    let cancel = "if this deletion is a mistake: etcdtool kube undelete";
    assert_says(&kubernetes.kube("check").expect(6), &[cancel]);
}

#[test]
fn owner_that_cannot_be_read_fails_the_command() {
    let kubernetes = Kubernetes::start();
    put(&kubernetes.server, "/registry/statefulsets/shop/db", "k8s:enc:aesgcm:v1:lost:data");
    let service = json!({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
        "metadata": {"name": "v1.remote.io"}, "spec": {"service": {"name": "api"}}});
    put(
        &kubernetes.server,
        "/registry/apiregistration.k8s.io/apiservices/v1.remote.io",
        &service.to_string(),
    );
    for (kind, reason) in
        [(SET, "pass --encryption-config"), ("remote.io/v1 Store", "storage location of its kind")]
    {
        kubernetes.store_owned_disk(kind, true);
        let done = kubernetes.undelete("pvc/data").expect(5);
        assert_prints(&done, &["is cancelled, but it may be deleted with", reason]);
        assert!(kubernetes.object(CLAIM).to_string().contains(r#""db""#));
        assert_eq!(kubernetes.policy(), "Retain");
    }
}

#[test]
fn destroyed_disk_of_a_namespace_fails_the_command() {
    let kubernetes = Kubernetes::start();
    kubernetes.store_disk(false, false);
    kubernetes.store("namespaces/shop", "v1 Namespace", held("shop", true));
    for key in [CLAIM, VOLUME] {
        run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);
    }
    let late = kubernetes.undelete("ns/shop").expect(5);
    assert_prints(&late, &["the volume data is gone", "probably been destroyed"]);
}
