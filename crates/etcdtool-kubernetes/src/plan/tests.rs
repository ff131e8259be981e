use serde_json::json;

use super::*;

const DEFINITION: &str = "/apiextensions.k8s.io/customresourcedefinitions/things.example.com";
const DEPLOYMENT: &str = "/deployments/shop/web";
const REPLICA_SET: &str = "/replicasets/shop/web-1";

/// `kind` is `API-VERSION KIND`.
fn stored(key: &str, kind: &str, mut object: Value) -> StoredObject {
    let (version, kind) = kind.split_once(' ').unwrap();
    (object["apiVersion"], object["kind"]) = (version.into(), kind.into());
    object["metadata"]["name"] = key.rsplit('/').next().into();
    if key.contains("/shop/") {
        object["metadata"]["namespace"] = "shop".into();
    }
    StoredObject {
        key: key.to_owned(),
        name: ObjectName::of(&object),
        revision: 1,
        size: 0,
        writes: 1,
        content: Ok(object),
        unknown_fields: Vec::new(),
    }
}

fn owned_by(version: &str, kind: &str) -> Value {
    let owner = json!({"apiVersion": version, "kind": kind, "name": "web", "controller": true});
    json!({"metadata": {"ownerReferences": [owner]}})
}

fn replica_set() -> StoredObject {
    let fields = owned_by("apps/v1", "Deployment");
    stored(REPLICA_SET, "apps/v1 ReplicaSet", fields)
}

/// The plan for these objects, each with whether the user has named it.
fn plan_of(selected: impl IntoIterator<Item = (StoredObject, bool)>) -> KubeRestorePlan {
    let (mut plan, mut objects) = (KubeRestorePlan::default(), BTreeMap::new());
    for (object, is_named) in selected {
        plan.select(object, is_named, &mut objects);
    }
    plan.objects = in_order(objects);
    plan
}

fn keys(plan: &KubeRestorePlan) -> Vec<&str> {
    Vec::from_iter(plan.objects.iter().map(|object| object.key.as_str()))
}

#[test]
fn object_that_a_controller_makes_is_left_out() {
    let plan = plan_of([(replica_set(), false)]);
    assert!(plan.objects.is_empty());
    let error = plan.nothing_to_restore();
    assert_eq!(error.kind(), Kind::ConditionNotMet);
    assert!(error.message().contains("Deployment web"));
    assert_eq!(KubeRestorePlan::default().nothing_to_restore().kind(), Kind::NotFound);
}

#[test]
fn named_object_is_always_restored() {
    for is_first in [false, true] {
        let plan = plan_of([(replica_set(), is_first), (replica_set(), !is_first)]);
        assert_eq!(keys(&plan), [REPLICA_SET]);
        assert!(plan.left_out.is_empty());
    }
}

#[test]
fn named_version_of_an_object_wins_over_that_of_its_namespace() {
    let version = |is_named: bool| {
        let data = json!({"data": {"named": is_named}});
        (stored("/configmaps/shop/a", "v1 ConfigMap", data), is_named)
    };
    for is_first in [false, true] {
        let plan = plan_of([version(is_first), version(!is_first)]);
        assert_eq!(plan.objects[0].manifest.json()["data"]["named"], true);
    }
}

#[test]
fn objects_follow_those_that_they_need_and_precede_their_owners() {
    let expected = [
        ("/namespaces/shop", "v1 Namespace", json!({})),
        ("/secrets/shop/z", "v1 Secret", owned_by("example.com/v1", "Thing")),
        ("/secrets/shop/a", "v1 Secret", json!({})),
        (DEPLOYMENT, "apps/v1 Deployment", json!({})),
        ("/example.com/things/shop/web", "example.com/v1 Thing", json!({})),
    ];
    let objects = expected.clone().map(|(key, kind, fields)| (stored(key, kind, fields), false));
    assert_eq!(keys(&plan_of(objects)), expected.map(|(key, ..)| key));
}

#[test]
fn owners_are_followed_to_the_missing_controller() {
    const POD: &str = "/pods/shop/web";
    let pod = stored(POD, "v1 Pod", owned_by("apps/v1", "ReplicaSet"));
    let (mut plan, objects) = (plan_of([(pod, false)]), BTreeMap::new());
    let mut owners = Owners::of(&plan);
    let unread = plan.follow_owners(&objects, &owners).unwrap_err();
    assert_eq!(unread.plural, "replicasets");
    let reason = LeftOut::of(&replica_set().content.unwrap()).unwrap();
    owners.left_out.insert("/replicasets/shop/web".to_owned(), reason);
    let unread = plan.follow_owners(&objects, &owners).unwrap_err();
    assert_eq!(unread.plural, "deployments");
    owners.read_kinds.insert("deployments");
    assert!(plan.follow_owners(&objects, &owners).is_ok());
    let expected = [(DEPLOYMENT.to_owned(), vec![POD.to_owned()])];
    assert_eq!(plan.controllers, expected.into());
}

#[test]
fn controller_that_the_cluster_lacks_is_named() {
    for has_controller in [false, true] {
        let mut plan = plan_of([(replica_set(), false)]);
        let dependents = vec![REPLICA_SET.to_owned()];
        plan.controllers.insert(DEPLOYMENT.to_owned(), dependents);
        let mut conflicts = Conflicts::default();
        let controller = has_controller.then(|| DEPLOYMENT.to_owned());
        conflicts.controllers.extend(controller);
        plan.complete(&conflicts);
        let is_needed = matches!(plan.left_out[REPLICA_SET].1, LeftOut::NeedsController(_));
        assert_eq!(is_needed, !has_controller);
        assert_eq!(plan.warnings.len(), usize::from(!has_controller));
    }
}

#[test]
fn definition_of_the_cluster_wins_over_the_earlier_one() {
    let serving = |version| {
        let definition = json!({"spec": {"versions": [{"name": version, "served": true}]}});
        BTreeMap::from([(DEFINITION.to_owned(), definition)])
    };
    for (current, version) in [(BTreeMap::new(), "v2"), (serving("v3"), "v3")] {
        let thing = stored("/example.com/things/a", "example.com/v1 Thing", json!({}));
        let mut plan = plan_of([(thing, true)]);
        plan.definitions = serving("v2");
        let mut conflicts = Conflicts::default();
        conflicts.definitions = current;
        plan.complete(&conflicts);
        let version = format!("example.com/{version}");
        assert_eq!(plan.objects[0].manifest.version(), version);
        assert!(plan.warnings[0].ends_with(&format!("the manifest uses {version}")));
    }
}

#[test]
fn namespace_has_contents_and_a_definition_only_on_request() {
    let namespace = stored("/namespaces/shop", "v1 Namespace", json!({}));
    let range = contents(&namespace, false).unwrap();
    assert_eq!(range.namespace.as_deref(), Some("shop"));
    assert!(contents(&replica_set(), true).is_none());

    let names = json!({"kind": "Thing", "plural": "things"});
    let spec = json!({"group": "example.com", "scope": "Namespaced", "names": names});
    let kind = "apiextensions.k8s.io/v1 CustomResourceDefinition";
    let definition = stored(DEFINITION, kind, json!({"spec": spec}));
    assert!(contents(&definition, false).is_none());
    assert_eq!(contents(&definition, true).unwrap().key, "/example.com/things/");
}
