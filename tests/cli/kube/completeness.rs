//! `kube restore` names each object and each field that its manifest lacks.

use serde_json::{Value, json};

use super::{Kubernetes, assert_says, owned_by};
use crate::support::{Finished, free_ports, offline, put, run, tool, words};

const DEFINITION: &str = "apiextensions.k8s.io/customresourcedefinitions/things.example.com";

impl Kubernetes {
    /// Returns the revision of the deletion.
    fn delete(&self, key: &str) -> i64 {
        run(&self.server, &format!("del /registry/{key}")).expect(0);
        put(&self.server, "later", "x") - 1
    }

    fn define_things(&self, mut spec: Value) {
        (spec["group"], spec["scope"]) = ("example.com".into(), "Namespaced".into());
        spec["names"] = json!({"kind": "Thing", "plural": "things"});
        let definition = json!({
            "apiVersion": "apiextensions.k8s.io/v1beta1", "kind": "CustomResourceDefinition",
            "metadata": {"name": "things.example.com"}, "spec": spec,
        });
        let key = format!("/registry/{DEFINITION}");
        put(&self.server, &key, &definition.to_string());
    }
}

fn terminating() -> Value {
    json!({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["foregroundDeletion"]}})
}

#[track_caller]
fn assert_lacks(finished: &Finished, text: &str) {
    let output = format!("{}{}", finished.stdout_text(), finished.stderr_text());
    assert!(!output.contains(text), "{text}: {finished}");
}

#[test]
fn objects_that_were_deleted_before_their_namespace_are_named() {
    let kubernetes = Kubernetes::start();
    let store = |key, kind| kubernetes.store(key, kind, json!({}));
    store("namespaces/app", "v1 Namespace");
    store("configmaps/app/settings", "v1 ConfigMap");
    store("events/app/started", "v1 Event");
    store("deployments/app/db", "apps/v1 Deployment");
    kubernetes.store("replicasets/app/db", "apps/v1 ReplicaSet", owned_by("apps/v1 Deployment"));
    kubernetes.store("pods/app/db", "v1 Pod", owned_by("apps/v1 ReplicaSet"));
    store("secrets/app/renewed", "v1 Secret");
    kubernetes.delete("secrets/app/renewed");
    store("secrets/app/renewed", "v1 Secret");
    kubernetes.delete("events/app/started");
    kubernetes.delete("roles/shop/reader");
    let complete = kubernetes.delete("configmaps/app/settings") - 1;
    kubernetes.delete("deployments/app/db");
    kubernetes.store("namespaces/app", "v1 Namespace", terminating());
    let last = kubernetes.delete("namespaces/app");
    kubernetes.save();
    for source in ["", "--from monday.db"] {
        let restored = kubernetes.kube(&format!("restore ns/app --rev {last} {source}")).expect(0);
        assert_says(
            &restored,
            &[
                &format!(
                    "configmap/settings -n app is missing: it was deleted before the others; --rev {complete} includes it"
                ),
                "deployment.apps/db -n app is missing",
                "deployment.apps/db -n app is not being restored, but is needed to recreate 2 objects",
                "pod/db -n app: it is recreated only if deployment.apps/db",
            ],
        );
        assert_eq!(restored.stderr_text().matches("is missing").count(), 2, "{restored}");
    }
    let all = kubernetes.kube(&format!("restore ns/app --rev {complete}")).expect(0);
    assert_says(&all, &["4 objects, 2 left out", "created by ReplicaSet db"]);
    assert_lacks(&all, "warning");
}

#[test]
fn a_controller_counts_only_if_the_manifest_or_the_cluster_has_it() {
    let kubernetes = Kubernetes::start();
    let restore = |kinds| kubernetes.kube(&format!("restore {kinds} -n shop --from monday.db"));
    let warning = "deployment.apps/web -n shop is not being restored";
    assert_lacks(&restore("pods,cm").expect(0), warning);
    kubernetes.delete("deployments/shop/web");
    assert_says(&restore("pods,cm").expect(0), &[warning]);
    assert_says(&restore("rs").expect(5), &[warning]);
    assert_lacks(&restore("pods,deploy").expect(0), warning);
}

#[test]
fn each_named_object_is_read_from_before_its_own_deletion() {
    let kubernetes = Kubernetes::start();
    let store = |name: &str, value: &str| {
        let key = format!("configmaps/shop/{name}");
        kubernetes.store(&key, "v1 ConfigMap", json!({"data": {"value": value}}))
    };
    kubernetes.store("namespaces/app", "v1 Namespace", json!({}));
    store("deleted", "outdated");
    store("kept", "outdated");
    kubernetes.store("namespaces/app", "v1 Namespace", terminating());
    store("kept", "latest");
    let latest = store("deleted", "latest");
    kubernetes.store("configmaps/shop/deleted", "v1 ConfigMap", terminating());
    kubernetes.delete("configmaps/shop/deleted");
    let last = kubernetes.delete("namespaces/app");
    store("kept", "later");
    let line = format!("restore ns/app cm/deleted cm/kept -n shop --rev {last}");
    let restored = kubernetes.kube(&line).expect(0);
    assert_eq!(restored.stdout_text().matches("value: latest").count(), 2, "{restored}");
    assert_says(
        &restored,
        &[&format!("revision {latest}, before the deletion of the configmap deleted")],
    );
    assert_lacks(&restored, "foregroundDeletion");
}

#[test]
fn a_custom_resource_follows_the_definition_of_the_cluster_or_the_backup() {
    let kubernetes = Kubernetes::start();
    let version = |name, served| json!({"name": name, "served": served, "storage": served});
    kubernetes.define_things(json!({"versions": [version("v1", true)]}));
    let thing = r#"{"apiVersion":"example.com/v1","kind":"Thing","metadata":{"name":"a","namespace":"shop"},"status":{"share":0.21291890726713458}}"#;
    put(&kubernetes.server, "/registry/example.com/things/shop/a", thing);
    kubernetes.save();
    kubernetes.delete("example.com/things/shop/a");
    let restore = || kubernetes.kube("restore thing/a -n shop --from monday.db").expect(0);

    let versions = json!([version("v1", false), version("v2", true)]);
    kubernetes.define_things(json!({"versions": versions, "subresources": {"status": {}}}));
    let converted = restore();
    assert_says(
        &converted,
        &["the manifest uses example.com/v2", "dropped: thing.example.com/a -n shop: status\n"],
    );
    assert!(converted.stdout_text().starts_with("apiVersion: example.com/v2\n"), "{converted}");
    assert_lacks(&converted, "share");

    kubernetes.define_things(json!({"versions": versions, "conversion": {"strategy": "Webhook"}}));
    assert_says(&restore(), &["example.com/v1, which is not served: kubectl will fail"]);

    kubernetes.delete(DEFINITION);
    let unchanged = restore();
    assert!(unchanged.stdout_text().contains("share: 0.21291890726713458\n"), "{unchanged}");
    assert_lacks(&unchanged, "not served");
}

#[test]
fn fields_that_the_cluster_would_refuse_are_named() {
    let kubernetes = Kubernetes::start();
    let managers = json!([{"manager": "kubectl", "fieldsV1": {"f:spec": {"f:nodeName": {}}}}]);
    let env = json!([{"name": "MODE"}, {"name": "MODE"}]);
    let spec = json!({"nodeName": "n1", "ephemeralContainers": [{}], "containers": [{"env": env}]});
    let pod = json!({"metadata": {"managedFields": managers}, "spec": spec});
    kubernetes.store("pods/shop/pinned", "v1 Pod", pod);
    kubernetes.save();
    kubernetes.lose_namespace();
    let restore =
        |names| kubernetes.kube(&format!("restore {names} -n shop --from monday.db")).expect(0);
    let created = restore("pod/pinned");
    assert_says(
        &created,
        &[
            "dropped: pod/pinned -n shop: spec.ephemeralContainers\n",
            "node n1, which is not in the cluster",
        ],
    );
    assert!(created.stdout_text().contains("nodeName: n1"), "{created}");
    assert_lacks(&created, "twice");

    kubernetes.store("minions/n1", "v1 Node", json!({}));
    let applied = restore("pod/pinned sa/default");
    assert_says(
        &applied,
        &["has spec.containers.env[MODE] twice", "next: kubectl apply", "then: kubectl create"],
    );
    assert_lacks(&applied, "not in the cluster");
}

#[test]
fn a_service_keeps_its_free_addresses() {
    let kubernetes = Kubernetes::start();
    let store = |name: &str, ports: Value| {
        let metadata = json!({"name": name, "namespace": "shop"});
        let spec = json!({"clusterIPs": ["10.0.9.9"], "ports": ports});
        let service =
            json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec});
        put(
            &kubernetes.server,
            &format!("/registry/services/specs/shop/{name}"),
            &service.to_string(),
        )
    };
    store("old", json!([{"nodePort": 31001}, {"nodePort": 31002}]));
    let deletion = kubernetes.delete("services/specs/shop/old");
    store("new", json!([{"nodePort": 31002}]));
    let restored = kubernetes.kube(&format!("restore svc/old -n shop --rev {deletion}")).expect(0);
    assert_says(&restored, &["10.0.9.9 is taken", "node port 31002 is taken"]);
    assert!(
        restored.stdout_text().ends_with("spec:\n  ports:\n  - nodePort: 31001\n  - {}\n"),
        "{restored}"
    );
}

#[test]
fn selection_by_label_names_the_revision_with_all_objects() {
    let kubernetes = Kubernetes::start();
    let store =
        |key, kind, app| kubernetes.store(key, kind, json!({"metadata": {"labels": {"app": app}}}));
    store("configmaps/default/relabelled", "v1 ConfigMap", "web");
    store("configmaps/default/relabelled", "v1 ConfigMap", "db");
    store("roles/default/old", "rbac.authorization.k8s.io/v1 Role", "web");
    kubernetes.delete("roles/default/old");
    store("configmaps/default/web", "v1 ConfigMap", "web");
    store("deployments/default/web", "apps/v1 Deployment", "web");
    store("secrets/default/web", "v1 Secret", "web");
    let complete = kubernetes.delete("configmaps/default/web") - 1;
    kubernetes.delete("deployments/default/web");
    let last = kubernetes.delete("secrets/default/web");
    let restore =
        |kinds, revision| kubernetes.kube(&format!("restore {kinds} -l app=web --rev {revision}"));

    let again = format!("objects, run the command again with --rev {complete}\n");
    let partial = restore("cm,deploy,secret", last).expect(0);
    assert_says(&partial, &["configmap/web -n default is missing", &format!("these 2 {again}")]);
    let none = restore("cm,deploy,secret", last + 1).expect(4);
    assert_says(&none, &[&format!("these 3 {again}")]);
    let with_old = restore("cm,deploy,secret,role", last).expect(0);
    assert_says(&with_old, &[&format!("these 2 {again}"), "not in the manifest: role"]);
    assert_lacks(&with_old, "later changes");

    assert_says(&restore("cm,deploy,secret", complete).expect(0), &["3 objects"]);
    assert_lacks(&restore("cm", complete).expect(0), "deleted before");
}

#[test]
fn fields_that_the_definition_has_dropped_are_named_and_left_out() {
    let kubernetes = Kubernetes::start();
    let define = |schema| {
        let versions = json!([{"name": "v1", "served": true}]);
        kubernetes.define_things(
            json!({"versions": versions, "validation": {"openAPIV3Schema": schema}}),
        );
    };
    let free = json!({"x-kubernetes-preserve-unknown-fields": true});
    define(free.clone());
    let thing = json!({
        "apiVersion": "example.com/v1", "kind": "Thing", "metadata": {"name": "a", "namespace": "shop"},
        "old": "lost", "free": {"a": "kept"}, "any": {"a": {"b": "kept"}}, "inner": {"kind": "kept"},
        "map": {"a": [{"size": "kept", "old": "lost"}]},
    });
    put(&kubernetes.server, "/registry/example.com/things/shop/a", &thing.to_string());
    kubernetes.save();
    define(json!({"properties": {
        "free": free, "any": {"additionalProperties": true}, "inner": {"x-kubernetes-embedded-resource": true},
        "map": {"additionalProperties": {"items": {"properties": {"size": {}}}}},
    }}));

    let restored = kubernetes.kube("restore thing/a -n shop --from monday.db").expect(0);
    assert_says(&restored, &["omits map.a[0].old, old, which"]);
    assert_eq!(restored.stdout_text().matches("kept").count(), 4, "{restored}");
    assert_lacks(&restored, "lost");

    let line = "restore crd/things.example.com --with-resources --from monday.db";
    let rolled_back = kubernetes.kube(line).expect(0);
    assert_eq!(rolled_back.stdout_text().matches("lost").count(), 2, "{rolled_back}");

    let (backup, port) = (kubernetes.backup(), free_ports(1));
    let line = format!("kube restore thing/a -n shop --from {backup} --endpoints 127.0.0.1:{port}");
    let without_cluster = offline(words(&line)).run().expect(0);
    assert_says(&without_cluster, &["next: kubectl create --validate=warn"]);
}

#[test]
fn field_that_kubernetes_has_removed_is_no_loss() {
    let kubernetes = Kubernetes::start();
    let start = b"k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap\x12\x0e\x0a\x0c\x0a\x01a\x1a\x04shop";
    // Empty fields of the metadata: 15 (clusterName), 16 (initializers) and 30.
    for (field, is_reported) in
        [(b"\xfa\x00\x00", false), (b"\x82\x01\x00", false), (b"\xf2\x01\x00", true)]
    {
        let put = tool(&kubernetes.server, ["put", "/registry/configmaps/shop/a"]);
        put.stdin([start.as_slice(), field].concat()).run().expect(0);
        for line in ["get cm/a -n shop", "get cm -n shop -l !app"] {
            let found = kubernetes.kube(line).expect(0);
            assert_eq!(found.stderr_text().contains("newer Kubernetes"), is_reported, "{found}");
        }
    }
}

#[test]
fn advised_revision_names_the_changes_that_it_lacks() {
    let kubernetes = Kubernetes::start();
    let store = |key, value| kubernetes.store(key, "v1 ConfigMap", json!({"data": {"a": value}}));
    store("configmaps/default/wanted", "old");
    let earlier = store("configmaps/default/temporary", "");
    kubernetes.delete("configmaps/default/temporary");
    let last = store("configmaps/default/wanted", "new");

    let restored = kubernetes.kube(&format!("restore cm --rev {last}")).expect(0);
    assert_says(
        &restored,
        &[&format!("--rev {earlier} does not include later changes to configmap/wanted")],
    );
}

#[test]
fn advised_revision_is_before_helm_began_to_uninstall() {
    let kubernetes = Kubernetes::start();
    let keys = ["configmaps/default/a", "configmaps/default/b", "secrets/default/release"];
    let release = |status| {
        let labels = json!({"owner": "helm", "status": status});
        kubernetes.store(keys[2], "v1 Secret", json!({"metadata": {"labels": labels}}))
    };
    kubernetes.store(keys[0], "v1 ConfigMap", json!({}));
    kubernetes.store(keys[1], "v1 ConfigMap", json!({}));
    let deployed = release("deployed");
    release("uninstalling");
    let [.., last] = keys.map(|key| kubernetes.delete(key));
    let restore =
        |revision| kubernetes.kube(&format!("restore cm,secret --rev {revision}")).expect(0);

    let late = restore(last);
    assert_says(
        &late,
        &[&format!("again with --rev {deployed}\n"), &format!("use --rev {deployed}\n")],
    );
    assert_lacks(&late, "later changes to");
    assert_lacks(&restore(deployed), "warning");
}

#[test]
fn object_of_a_helm_release_names_what_its_selection_can_lack() {
    let kubernetes = Kubernetes::start();
    let annotations =
        json!({"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "chart"});
    let labels = json!({"owner": "helm", "name": "web"});
    kubernetes.store("namespaces/chart", "v1 Namespace", json!({}));
    kubernetes.store("secrets/chart/record", "v1 Secret", json!({"metadata": {"labels": labels}}));
    let owned = json!({"metadata": {"annotations": annotations}});
    let revision = kubernetes.store("configmaps/chart/web", "v1 ConfigMap", owned);
    let restore = |selection| kubernetes.kube(&format!("restore {selection} --rev {revision}"));
    assert_lacks(&restore("cm/web -n chart").expect(0), "helm uninstall");

    kubernetes.delete("configmaps/chart/web");
    let record = "secret -n chart -l owner=helm,name=web";
    let namespace = restore("ns/chart").expect(0);
    assert_says(&namespace, &["cluster-wide objects"]);
    assert_lacks(&namespace, record);
    assert_says(&restore("cm -n chart").expect(0), &[record]);
    assert!(restore(record).expect(0).stdout_text().contains("name: record"));
    assert_says(&restore("all -n chart").expect(4), &["list the kinds"]);
}
