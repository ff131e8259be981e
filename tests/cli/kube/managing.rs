//! `kube restore` returns the fields of objects to the managers that have applied them.

use serde_json::{Value, json};

use super::{Kubernetes, assert_says};
use crate::support::{Finished, run};

fn entry(manager: &str, operation: &str, fields: Value) -> Value {
    json!({"manager": manager, "operation": operation, "fieldsV1": {"f:data": fields}})
}

fn store(kubernetes: &Kubernetes, name: &str, entries: Value) {
    let object = json!({"metadata": {"managedFields": entries}});
    kubernetes.store(&format!("configmaps/shop/{name}"), "v1 ConfigMap", object);
}

/// The managed fields that the printed commands set.
fn patches(restored: &Finished) -> Value {
    let lines = restored.stderr_text().lines().filter(|line| line.starts_with("then: "));
    let patches = lines.map(|line| line.split('\'').nth(3).unwrap().parse::<Value>().unwrap());
    patches.map(|patch| patch["metadata"]["managedFields"].clone()).collect()
}

#[test]
fn each_field_returns_to_the_manager_of_its_value() {
    let kubernetes = Kubernetes::start();
    let helm = entry("helm", "Apply", json!({".": {}, "f:a": {}}));
    let earlier_restore = entry("etcdtool-1", "Apply", json!({"f:a": {}}));
    store(&kubernetes, "web", json!([helm, earlier_restore]));
    store(&kubernetes, "other", json!([earlier_restore]));
    kubernetes.save();
    let edit = entry("kubectl-edit", "Update", json!({"f:a": {}}));
    let later = entry("helm", "Apply", json!({".": {}, "f:b": {}}));
    store(&kubernetes, "web", json!([later, edit]));
    let restore =
        |names| kubernetes.kube(&format!("restore cm {names} -n shop --from monday.db")).expect(0);
    let delete =
        |name| run(&kubernetes.server, &format!("del /registry/configmaps/shop/{name}")).expect(0);

    assert_eq!(patches(&restore("web")), json!([[helm]]));
    // With `settings`, the command is an apply, which keeps later fields.
    let both = entry("helm", "Apply", json!({".": {}, "f:a": {}, "f:b": {}}));
    assert_eq!(patches(&restore("web settings")), json!([[both]]));
    delete("settings");
    assert_eq!(patches(&restore("web settings")), json!([[later, edit]]));
    delete("other");
    assert_eq!(patches(&restore("web other")), json!([]));

    delete("web");
    let created = restore("web");
    assert_eq!(patches(&created), json!([[helm]]));
    assert_says(&created, &["belong to helm", "then kubectl patch configmap/web -n shop"]);
    assert!(!created.stdout_text().contains("helm"), "{created}");
}

#[test]
fn manager_of_a_large_object_is_named_with_its_next_step() {
    let kubernetes = Kubernetes::start();
    let fields = (0..2000).map(|number| (format!("f:{number}"), json!({}))).collect();
    store(&kubernetes, "web", json!([entry("helm", "Apply", fields)]));
    kubernetes.save();

    let restored = kubernetes.kube("restore cm/web -n shop --from monday.db").expect(0);
    assert_says(&restored, &["let helm apply the unchanged configuration once"]);
    assert_eq!(patches(&restored)[0][0]["manager"], "unowned");
}
