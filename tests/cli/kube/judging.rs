//! The causes and remedies of `kube check`.

use serde_json::{Value, json};

use super::{KEYS, Kubernetes, assert_says};
use crate::support::{offline, run, stderr_of, tool, words};

const LONG_AGO: &str = "2024-05-01T10:00:00Z";
const WIDGETS: &str = "apiextensions.k8s.io/customresourcedefinitions/widgets.demo.example.com";
const DEFINITION: &str = "apiextensions.k8s.io/v1beta1/CustomResourceDefinition";
const API_SERVICE: &str = "apiregistration.k8s.io/v1/APIService";

impl Kubernetes {
    fn put_value(&self, key: &str, value: &[u8]) {
        let put = tool(&self.server, ["put", &format!("/registry/{key}"), "--force"]);
        put.stdin(value).run().expect(0);
    }

    /// Stores an object as JSON, which the API server reads for every kind. `key` is
    /// `RESOURCE/[shop/]NAME`.
    fn put_object(&self, key: &str, kind: &str, mut object: Value) {
        let (version, kind) = kind.rsplit_once('/').unwrap_or(("v1", kind));
        object["apiVersion"] = version.into();
        object["kind"] = kind.into();
        object["metadata"]["name"] = key.rsplit('/').next().into();
        if key.contains("/shop/") {
            object["metadata"]["namespace"] = "shop".into();
        }
        self.put_value(key, object.to_string().as_bytes());
    }

    fn checked(&self, code: i32) -> String {
        let found = run(&self.server, &format!("kube check {KEYS}")).expect(code);
        found.stdout_text().to_owned()
    }

    /// Fails the test unless there are exactly these findings, each with its reason's end and its
    /// command's beginning.
    #[track_caller]
    fn assert_findings(&self, expected: &[(&str, &str)]) {
        let found = self.checked(if expected.is_empty() { 0 } else { 6 });
        let unindented = found.lines().filter(|it| !it.starts_with(' '));
        assert_eq!(unindented.count(), expected.len() + 1, "{found}");
        for (reason, command) in expected {
            let lines = format!("{reason}\n    {command}");
            assert!(found.contains(&lines), "no '{lines}' in:\n{found}");
        }
    }
}

fn deleted(finalizers: &[&str]) -> Value {
    json!({"deletionTimestamp": LONG_AGO, "finalizers": finalizers})
}

#[test]
fn a_wrong_prefix_is_an_error() {
    let kubernetes = Kubernetes::start();
    for command in ["check", "encryption"] {
        let line = ["kube", command, "--etcd-prefix", "/other"];
        let error = stderr_of(tool(&kubernetes.server, line), 4);
        assert!(error.contains("no Kubernetes objects under /other"));
    }
}

#[test]
fn every_command_points_to_another_prefix() {
    let kubernetes = Kubernetes::start();
    run(&kubernetes.server, "rename /registry/ /tenant/ --prefix --yes").expect(0);
    let assert_points = |line, code| {
        let finished = kubernetes.kube(line).expect(code);
        super::assert_says(&finished, &["no Kubernetes objects under /registry", "--etcd-prefix"]);
    };
    assert_points("diff monday.db", 5);
    assert_points("restore cm/settings -n shop --from monday.db", 0);

    kubernetes.save();
    run(&kubernetes.server, "put other x").expect(0);
    run(&kubernetes.server, "compaction --latest --physical").expect(0);
    for line in ["du", "get ns", "log -A"] {
        assert_points(line, 0);
    }
    for line in [
        "get ns/shop",
        "log ns/shop",
        "restore ns/shop --from monday.db",
        "restore cm --from monday.db",
    ] {
        assert_points(line, 4);
    }
}

#[test]
fn remedies_for_damaged_values_keep_everything_else() {
    let kubernetes = Kubernetes::start();
    let owner = json!({"kind": "ConfigMap", "name": "owner", "uid": "1"});
    let owned = json!({"metadata": {"ownerReferences": [owner]}});
    kubernetes.put_object("configmaps/shop/owned", "ConfigMap", owned);
    kubernetes.put_object("configmaps/shop/settings", "Secret", json!({}));
    kubernetes.put_value("configmaps/shop/owner", b"garbage");
    kubernetes.put_value("persistentvolumeclaims/shop/files", b"garbage");
    let garbage = "the value is not a Kubernetes object";
    kubernetes.assert_findings(&[
        ("an object of the wrong kind", "etcdtool rename --exact /registry/configmaps/shop/settings /damaged/"),
        (garbage, "etcdtool get /registry/configmaps/shop/owner --from BACKUP --keys-only --exit-code && etcdtool revert /registry/configmaps/shop/owner --from BACKUP --undo damaged_configmaps_shop_owner.jsonl"),
        (garbage, "etcdtool get /registry/persistentvolumeclaims/shop/files --from BACKUP"),
    ]);
}

#[test]
fn a_damaged_key_can_be_moved_without_a_backup() {
    let kubernetes = Kubernetes::start();
    let markers =
        ["services/specs/shop", "pods/shop/", "demo.example.com/widgets/shop", "ranges/serviceips"];
    for key in markers.iter().chain(&["services/specs/shop/new"]) {
        kubernetes.put_value(key, b"marker");
    }
    let found = run(&kubernetes.server, &format!("kube check {KEYS} -o json")).expect(6).json();
    let problems = found["problems"].as_array().unwrap();
    assert_eq!(problems.len(), 5, "{found}");
    for problem in problems {
        // Other objects can depend on this one, so that moving it is only the second choice.
        let is_object = problem["object"] == "service/new -n shop";
        assert_eq!(problem["fallback"].is_string(), is_object, "{problem}");
        let command = &problem[if is_object { "fallback" } else { "command" }];
        let (comment, rename) = command.as_str().unwrap().split_once("etcdtool ").unwrap();
        assert_eq!(comment.starts_with("# if no backup has"), is_object);
        run(&kubernetes.server, rename).expect(0);
    }
    kubernetes.assert_findings(&[]);
    run(&kubernetes.server, "get /damaged/registry/services/specs/shop/new --exit-code").expect(0);
}

#[test]
fn objects_that_do_not_belong_at_their_key_are_damaged() {
    let kubernetes = Kubernetes::start();
    let put = |key, version, kind, metadata| {
        let object = json!({"apiVersion": version, "kind": kind, "metadata": metadata});
        kubernetes.put_value(key, object.to_string().as_bytes());
    };
    let named = |name| json!({"name": name, "namespace": "shop"});
    put("configmaps/shop/a", "v1", "ConfigMap", named("b"));
    put("configmaps/shop/b", "v1", "ConfigMap", json!({"name": "b"}));
    put("configmaps/shop/c", "v1", "configMap", named("c"));
    put("configmaps/shop/d", "v3", "ConfigMap", named("d"));
    put("demo.example.com/widgets/shop/e", "demo.example.com/v1", "Widgdt", named("e"));
    kubernetes.put_object("apiregistration.k8s.io/apiservices/v1.", API_SERVICE, json!({}));
    kubernetes.assert_findings(&[
        ("differs from its key", "etcdtool rename --exact /registry/configmaps/shop/a"),
        ("differs from its key", "etcdtool rename --exact /registry/configmaps/shop/b"),
        ("its kind or version is invalid", "etcdtool rename --exact /registry/configmaps/shop/c"),
        ("its kind or version is invalid", "etcdtool rename --exact /registry/configmaps/shop/d"),
        ("an object of the wrong kind", "etcdtool get /registry/demo.example.com/widgets/shop/e"),
    ]);
}

#[test]
fn objects_need_their_namespace_unless_another_etcd_has_the_namespaces() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("secrets/gone/db", "v1 Secret", json!({}));
    kubernetes.store("events/gone/late", "v1 Event", json!({}));
    kubernetes.assert_findings(&[(
        "secrets: 1 object in the namespace gone, which does not exist: gone/db",
        "# to use them, or to delete them all at once: kubectl create namespace gone",
    )]);
    run(&kubernetes.server, "del /registry/namespaces/ --prefix").expect(0);
    kubernetes.assert_findings(&[]);
}

#[test]
fn the_address_of_an_api_server_needs_a_lease() {
    let kubernetes = Kubernetes::start();
    let address = r#"{"apiVersion":"v1","kind":"Endpoints"}"#;
    run(&kubernetes.server, &format!("put /registry/masterleases/192.0.2.1 {address} --ttl 1h"))
        .expect(0);
    kubernetes.put_value("masterleases/192.0.2.9", address.as_bytes());
    kubernetes.assert_findings(&[(
        "even if it is gone",
        "etcdtool del /registry/masterleases/192.0.2.9",
    )]);
}

#[test]
fn an_object_with_a_finalizer_needs_room_for_its_deletion() {
    let kubernetes = Kubernetes::start();
    // `room` is what the limit of a request leaves beside the value and three copies of the key.
    let put = |name: &str, finalizers: &[&str], room: usize| {
        let key = format!("configmaps/shop/{name}");
        let metadata = json!({"name": name, "namespace": "shop", "finalizers": finalizers});
        let mut value = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
            .to_string()
            .into_bytes();
        value.resize(1536 * 1024 - 3 * ("/registry/".len() + key.len()) - room, b' ');
        kubernetes.put_value(&key, &value);
    };
    put("full", &["example.com/cleanup"], 105);
    put("large", &["example.com/cleanup"], 145);
    put("immediate", &[], 105);
    kubernetes.assert_findings(&[(
        "in an etcd request",
        "# make it smaller: kubectl edit configmap/full",
    )]);
}

#[test]
fn objects_of_removed_resources_are_ignored_unless_they_are_served() {
    let kubernetes = Kubernetes::start();
    let policy = b"k8s\0\n\x23\n\x0epolicy/v1beta1\x12\x11PodSecurityPolicy\x12\x05\n\x03\n\x01a";
    kubernetes.put_value("podsecuritypolicy/a", policy);
    assert_says(&kubernetes.kube("check").expect(0), &["podsecuritypolicy: 1 object ignored"]);
    kubernetes.put_object(
        "apiregistration.k8s.io/apiservices/v1beta1.policy",
        API_SERVICE,
        json!({}),
    );
    kubernetes
        .assert_findings(&[("is unknown: a", "# etcdtool supports the types of Kubernetes 1.30")]);
}

#[test]
fn json_that_the_api_server_cannot_decode_is_damaged() {
    let kubernetes = Kubernetes::start();
    let secret = json!({"data": {"password": "not base64"}});
    kubernetes.put_object("secrets/shop/a", "Secret", secret);
    let spec = json!({"spec": {"replicas": "3"}});
    kubernetes.put_object("deployments/shop/a", "apps/v1/Deployment", spec);
    kubernetes.put_object("demo.example.com/gadgets/a", "other/v1/Gadget", json!({}));
    let gadget = json!({"apiVersion": "demo.example.com/v1", "kind": "Gadget", "metadata": 7});
    kubernetes.put_value("demo.example.com/gadgets/b", gadget.to_string().as_bytes());
    kubernetes.assert_findings(&[
        ("a field has the wrong type", "etcdtool rename"),
        ("a field has the wrong type", "etcdtool get"),
        ("an object of the wrong kind", "etcdtool get"),
        ("its metadata is invalid", "etcdtool get"),
    ]);
}

#[test]
fn unknown_objects_are_no_problems_and_no_success() {
    let kubernetes = Kubernetes::start();
    let newer = b"k8s\0\n\x18\n\x0dnew.k8s.io/v1\x12\x07Novelty\x12\x05\n\x03\n\x01a";
    kubernetes.put_value("novelties/a", newer);
    kubernetes.put_value("other/a", b"1");
    kubernetes.put_object("daemonsets/shop/a", "apps/v9/DaemonSet", json!({}));
    let removed = "resource.k8s.io/v1alpha3/DeviceClass";
    kubernetes.put_object("deviceclasses/a", removed, json!({}));
    kubernetes.put_value(WIDGETS, b"k8s:enc:kms:v2:vault:");
    let kms = "- {resources: ['*.apiextensions.k8s.io'], providers: [kms: {apiVersion: v2, name: vault}, identity: {}]}";
    let file = kubernetes.path("kms.yaml");
    std::fs::write(&file, format!("{}{kms}", include_str!("encryption.yaml"))).unwrap();
    let line = format!("kube check --encryption-config {file} -o json");
    let found = run(&kubernetes.server, &line).expect(6).json();
    assert_eq!(found["problems"], json!([]));
    let unchecked = found["unchecked"].as_array().unwrap();
    assert_eq!(unchecked.len(), 4, "{found}");
    let is_comment = |it: &Value| it["command"].as_str().unwrap().starts_with('#');
    assert!(unchecked.iter().all(is_comment), "{found}");
}

#[test]
fn stuck_deletions_have_their_cause() {
    let kubernetes = Kubernetes::start();
    let put = |key, kind, object| kubernetes.put_object(key, kind, object);
    let conditions = json!([
        {"type": "NamespaceDeletionDiscoveryFailure", "status": "True", "message": "1 failing: metrics.k8s.io/v1beta1"},
        {"type": "NamespaceContentRemaining", "status": "False", "message": "All content removed"},
    ]);
    let namespace = json!({"metadata": deleted(&[]), "spec": {"finalizers": ["kubernetes"]}, "status": {"conditions": conditions}});
    put("namespaces/old", "Namespace", namespace);
    let namespace =
        json!({"metadata": deleted(&[]), "spec": {"finalizers": ["example.com/tenant"]}});
    put("namespaces/tenant", "Namespace", namespace);
    for (key, status) in [("minions/up", "True"), ("minions/down", "Unknown")] {
        let conditions = json!([{"type": "Ready", "status": status}]);
        put(key, "Node", json!({"status": {"conditions": conditions}}));
    }
    let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "used"}}]);
    let spec = json!({"nodeName": "up", "volumes": volumes});
    put("pods/shop/user", "Pod", json!({"spec": spec}));
    for (key, node) in [("pods/shop/a", "up"), ("pods/shop/b", "down"), ("pods/shop/c", "gone")] {
        let mut metadata = deleted(&["example.com/cleanup"]);
        metadata["deletionGracePeriodSeconds"] = 30.into();
        put(key, "Pod", json!({"metadata": metadata, "spec": {"nodeName": node}}));
    }
    let claim = json!({"metadata": deleted(&["kubernetes.io/pvc-protection"])});
    put("persistentvolumeclaims/shop/used", "PersistentVolumeClaim", claim);
    let spec = json!({"claimRef": {"namespace": "shop", "name": "used"}});
    let volume = json!({"metadata": deleted(&["kubernetes.io/pv-protection"]), "spec": spec, "status": {"phase": "Bound"}});
    put("persistentvolumes/disk2", "PersistentVolume", volume);
    let owner = json!({"metadata": deleted(&["example.com/cleanup", "orphan"])});
    put("configmaps/shop/owner", "ConfigMap", owner);
    kubernetes.assert_findings(&[
        ("ago: 1 failing: metrics.k8s.io/v1beta1", "kubectl get apiservices"),
        (
            "the finalizer example.com/tenant: is its controller running?",
            "# if the controller is gone for good: kubectl patch namespace/tenant",
        ),
        ("node up has not stopped it", "kubectl describe pod/a"),
        ("its node down is not ready", "# once you are sure that the machine is"),
        ("its node gone no longer exists", "# once you are sure that the machine is"),
        ("the pod user is still using it", "kubectl describe pod/user"),
        ("bound to the claim shop/used", "kubectl describe pvc/used"),
        ("the release of the objects it owns", "kubectl describe"),
    ]);
}

#[test]
fn a_backup_is_judged_at_its_own_time() {
    let kubernetes = Kubernetes::start();
    run(&kubernetes.server, "del /registry/ --prefix").expect(0);
    let pod = json!({"metadata": deleted(&["example.com/cleanup"])});
    kubernetes.put_object("pods/shop/web", "Pod", pod);
    let check_at = |time: &str| {
        let metadata = json!({"namespace": "kube-system"});
        let lease = json!({"metadata": metadata, "spec": {"renewTime": format!("2024-05-01T{time}.000000Z")}});
        kubernetes.put_object(
            "leases/kube-system/kube-scheduler",
            "coordination.k8s.io/v1/Lease",
            lease,
        );
        let file = kubernetes.path(&time.replace(':', ""));
        run(&kubernetes.server, &format!("snapshot save {file}")).expect(0);
        offline(words("kube check --from").chain([&*file])).run()
    };
    check_at("10:00:02").expect(0);
    let found = check_at("10:07:00").expect(6);
    for text in ["deleted 7 minutes ago", "# after a restore of this backup: kubectl"] {
        assert!(found.stdout_text().contains(text), "{found}");
    }
}

#[test]
fn services_that_the_api_server_calls_need_endpoints() {
    let kubernetes = Kubernetes::start();
    let put = |key, kind, object| kubernetes.put_object(key, kind, object);
    let service = json!({"service": {"namespace": "shop", "name": "hook"}});
    let webhook = |name, policy| json!({"name": name, "failurePolicy": policy, "rules": [{}], "clientConfig": service});
    let webhooks = json!({"webhooks": [webhook("strict", "Fail"), webhook("lax", "Ignore")]});
    put(
        "mutatingwebhookconfigurations/policy",
        "admissionregistration.k8s.io/v1/MutatingWebhookConfiguration",
        webhooks,
    );
    put("apiregistration.k8s.io/apiservices/v1.metrics", API_SERVICE, json!({"spec": service}));
    let versions = json!([{"name": "v1", "storage": true}, {"name": "v2"}]);
    let spec = json!({"versions": versions, "conversion": {"webhookClientConfig": service}});
    put(WIDGETS, DEFINITION, json!({"spec": spec}));
    let assert_all = |cause| {
        let patch = r#"kubectl patch mutatingwebhookconfiguration.admissionregistration.k8s.io/policy -p '{"webhooks":[{"failurePolicy":"Ignore","name":"strict"}]}'"#;
        let commands = [patch, "# start the service's pods;", "# start the service's pods:"];
        kubernetes.assert_findings(&commands.map(|command| (cause, command)));
    };
    assert_all("shop/hook does not exist");
    put("services/specs/shop/hook", "Service", json!({}));
    let put_slice = |is_ready| {
        let metadata = json!({"labels": {"kubernetes.io/service-name": "hook"}});
        let slice =
            json!({"metadata": metadata, "endpoints": [{"conditions": {"ready": is_ready}}]});
        put("endpointslices/shop/hook-1", "discovery.k8s.io/v1/EndpointSlice", slice);
    };
    put_slice(false);
    assert_all("shop/hook has no ready endpoints");
    put_slice(true);
    kubernetes.assert_findings(&[]);
}

#[test]
fn custom_resources_in_other_versions_are_named() {
    let kubernetes = Kubernetes::start();
    let define = |versions: Value| {
        let definition = json!({"spec": {"versions": versions}});
        kubernetes.put_object(WIDGETS, DEFINITION, definition);
    };
    let names = "shop/left, shop/new-key-1, shop/old-key-1";
    define(json!([{"name": "v1"}, {"name": "v2", "storage": true}]));
    kubernetes.assert_findings(&[(
        &format!("3 objects stored as v1, but the storage version is v2: {names}"),
        "kubectl get widgets.demo.example.com -A -o json | kubectl patch --type merge -p '{}' -f -",
    )]);
    define(json!([{"name": "v2", "storage": true}]));
    kubernetes.assert_findings(&[(
        &format!("3 objects stored as v1, which is missing from the definition: {names}"),
        "kubectl patch crd/widgets.demo.example.com --type json",
    )]);
}
