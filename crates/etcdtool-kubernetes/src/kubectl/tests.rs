use kube_objects::Manifest;
use serde_json::{Value, json};

use super::*;

fn missing(key: &str, kind: &str, mut object: Value) -> Planned {
    let (version, kind) = kind.split_once(' ').unwrap();
    (object["apiVersion"], object["kind"]) = (version.into(), kind.into());
    object["metadata"]["name"] = key.rsplit('/').next().into();
    Planned {
        key: key.to_owned(),
        manifest: Manifest::of(object),
        owners: Vec::new(),
        exists: false,
    }
}

fn existing(mut object: Planned) -> Planned {
    object.exists = true;
    object
}

fn plain() -> Planned {
    missing("/configmaps/shop/plain", "v1 ConfigMap", json!({}))
}

fn applied_metadata() -> Value {
    json!({"annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}"}})
}

fn applied() -> Planned {
    let object = json!({"metadata": applied_metadata()});
    missing("/configmaps/shop/applied", "v1 ConfigMap", object)
}

fn account(name: &str) -> Planned {
    let key = format!("/serviceaccounts/shop/{name}");
    missing(&key, "v1 ServiceAccount", json!({}))
}

fn with_duplicate(metadata: Value) -> Planned {
    let spec = json!({"containers": [{"env": [{"name": "MODE"}, {"name": "MODE"}]}]});
    let pod = json!({"metadata": metadata, "spec": spec});
    missing("/pods/shop/twice", "v1 Pod", pod)
}

fn plan(objects: &[Planned]) -> KubectlPlan {
    KubectlPlan::new(objects, &Conflicts::default())
}

fn verb_with(objects: &[Planned], change: impl FnOnce(&mut Conflicts)) -> Option<Verb> {
    let mut conflicts = Conflicts::default();
    change(&mut conflicts);
    KubectlPlan::new(objects, &conflicts).verb
}

#[test]
fn missing_objects_are_created() {
    let plan = plan(&[plain(), account("builder"), existing(applied())]);
    assert_eq!((plan.verb, plan.all_exist), (Some(Verb::Create), false));
    assert_eq!(plan.existing, [applied().manifest.name()]);
}

#[test]
fn missing_object_with_the_annotation_of_apply_is_applied() {
    assert_eq!(plan(&[plain(), applied()]).verb, Some(Verb::Apply));
}

#[test]
fn default_account_is_applied_unless_the_cluster_has_a_changed_one() {
    assert_eq!(plan(&[account("default")]).verb, Some(Verb::Apply));
    let objects = [plain(), existing(account("default"))];
    assert_eq!(plan(&objects).verb, Some(Verb::Create));
    let verb = verb_with(&objects, |conflicts| conflicts.has_new_account = true);
    assert_eq!(verb, Some(Verb::Apply));
}

#[test]
fn new_definition_precedes_its_resources() {
    let key = "/apiextensions.k8s.io/customresourcedefinitions/things.example.com";
    let kind = "apiextensions.k8s.io/v1 CustomResourceDefinition";
    let definition = || missing(key, kind, json!({}));
    let thing = || missing("/example.com/things/a", "example.com/v1 Thing", json!({}));
    let both = plan(&[definition(), thing()]);
    assert_eq!(both.verb, Some(Verb::Apply));
    assert_eq!(both.new_definitions, ["things.example.com"]);
    for objects in [[existing(definition()), thing()], [definition(), plain()]] {
        let plan = plan(&objects);
        assert_eq!(plan.verb, Some(Verb::Create));
        assert!(plan.new_definitions.is_empty());
    }
}

#[test]
fn existing_objects_are_replaced_unless_that_drops_fields() {
    let objects = [existing(plain())];
    assert_eq!(plan(&objects).verb, Some(Verb::Replace));
    let verb = verb_with(&objects, |conflicts| conflicts.needs_merge = true);
    assert_eq!(verb, Some(Verb::Overwrite));
    let objects = [existing(plain()), existing(applied())];
    assert_eq!(plan(&objects).verb, Some(Verb::Overwrite));
}

#[test]
fn existing_objects_with_an_immutable_difference_get_no_command() {
    let immutable = |conflicts: &mut Conflicts| conflicts.is_immutable = true;
    assert_eq!(verb_with(&[existing(applied())], immutable), None);
    let objects = [existing(applied()), plain()];
    assert_eq!(verb_with(&objects, immutable), Some(Verb::Create));
}

#[test]
fn only_a_freed_volume_overwrites_while_an_object_is_missing() {
    for flags in 0..16 {
        let objects = [existing(applied()), plain()];
        let frees_volume = flags & 8 != 0;
        let verb = verb_with(&objects, |conflicts| {
            conflicts.needs_merge = flags & 1 != 0;
            conflicts.is_immutable = flags & 2 != 0;
            conflicts.has_new_account = flags & 4 != 0;
            let volume = frees_volume.then(|| Manifest::freeing(&json!({})));
            conflicts.volumes.extend(volume);
        });
        assert_eq!(verb == Some(Verb::Overwrite), frees_volume, "{flags}");
        assert!(!matches!(verb, None | Some(Verb::Replace)), "{flags}");
    }
}

#[test]
fn nothing_is_overwritten_if_the_cluster_could_not_be_read() {
    let mut objects = [existing(plain())];
    let conflicts = Conflicts::unknown(&mut objects);
    let plan = KubectlPlan::new(&objects, &conflicts);
    assert_eq!(plan.verb, Some(Verb::Create));
}

#[test]
fn only_apply_refuses_a_duplicate_item() {
    let pod = || with_duplicate(json!({}));
    assert!(plan(&[pod()]).refused.is_empty());
    assert!(plan(&[existing(pod())]).refused.is_empty());

    let created_later = plan(&[pod(), applied()]);
    assert_eq!(created_later.refused[0].duplicate, "spec.containers.env[MODE]");
    assert!(created_later.needs_create_afterwards() && !created_later.refused[0].is_applied);

    let overwritten = plan(&[existing(with_duplicate(applied_metadata()))]);
    assert!(overwritten.refused[0].is_applied && !overwritten.needs_create_afterwards());
}

#[test]
fn fields_of_a_created_object_return_to_helm_unless_the_command_is_too_long() {
    for (key, is_complete) in [("color".to_owned(), true), ("x".repeat(20_000), false)] {
        let field = format!("f:{key}");
        let entry = json!({
            "manager": "helm", "operation": "Apply", "apiVersion": "v1",
            "fieldsType": "FieldsV1", "fieldsV1": {"f:data": {field: {}}},
        });
        let object = json!({"metadata": {"managedFields": [entry]}, "data": {key: "red"}});
        let objects = [plain(), missing("/configmaps/shop/chart", "v1 ConfigMap", object)];

        let steps = crate::handover::plan(&objects, &Conflicts::default(), Some(Verb::Create));
        let [step] = steps.as_slice() else { panic!("{steps:?}") };
        assert_eq!(step.is_complete, is_complete);
        assert_eq!(step.command.contains("helm"), is_complete, "{}", step.command);
    }
}
