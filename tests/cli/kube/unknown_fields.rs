//! Objects with a protobuf field that a newer Kubernetes has added.

use super::{Kubernetes, assert_says, varint};
use crate::support::run;

fn field(number: usize, body: &[u8]) -> Vec<u8> {
    [&varint(number << 3 | 2), &varint(body.len()), body].concat()
}

/// Stores the pod `new/web`. Each text that is not empty is the field 90 of a message: of the first
/// container, the second container, and the status.
fn store_pod(kubernetes: &Kubernetes, unknown: [&str; 3], owner: &[u8]) {
    let [first, second, status] =
        unknown.map(|it| if it.is_empty() { Vec::new() } else { field(90, it.as_bytes()) });
    let container = |name: &[u8], unknown| field(2, &[field(1, name), unknown].concat());
    let spec = [container(b"a", first), container(b"b", second)].concat();
    let metadata = [&field(1, b"web"), &field(3, b"new"), owner].concat();
    let pod = [field(1, &metadata), field(2, &spec), field(3, &status)].concat();
    let kind = [field(1, b"v1"), field(2, b"Pod")].concat();
    let value = [b"k8s\0".to_vec(), field(1, &kind), field(2, &pod)].concat();
    kubernetes.store_raw("pods/new/web", &value);
}

#[test]
fn changed_unknown_field_outside_the_status_is_a_difference() {
    let kubernetes = Kubernetes::start();
    let changed = "spec.containers[0].(unknown field 90): (hidden) -> (hidden)";
    let moved = "spec.containers[1].(unknown field 90): (none) -> (hidden)";
    let original = ["s3cr3t", "", "ready"];
    store_pod(&kubernetes, original, b"");
    kubernetes.save();
    store_pod(&kubernetes, ["s3cr3t", "", "failed"], b"");
    let same = kubernetes.kube("diff monday.db").expect(0);
    assert_eq!((same.stdout_text(), same.stderr_text()), ("", ""));
    let all = kubernetes.kube("diff monday.db --all").expect(5);
    assert!(all.stdout_text().contains("status.(unknown field 90)"), "{all}");

    for (unknown, line) in [(["other", "", "ready"], changed), (["", "s3cr3t", "ready"], moved)] {
        store_pod(&kubernetes, unknown, b"");
        for (command, code) in [("diff monday.db", 5), ("log pod/web -n new", 0), ("log -n new", 0)]
        {
            let found = kubernetes.kube(command).expect(code);
            let text = found.stdout_text();
            assert!(text.contains(line) && !text.contains("status"), "{command}: {found}");
        }
    }
}

#[test]
fn restore_fails_after_printing_a_manifest_without_an_unknown_field() {
    let kubernetes = Kubernetes::start();
    kubernetes.store("namespaces/new", "v1 Namespace", serde_json::json!({}));
    let controller = [field(1, b"Node"), field(3, b"a"), field(5, b"v1"), vec![6 << 3, 1]].concat();
    // The cluster makes a pod with a controller again, so the manifest does not have it.
    for (unknown, owner, code) in [
        (["", "", "ready"], Vec::new(), 0),
        (["a", "", ""], field(13, &controller), 0),
        (["a", "", ""], Vec::new(), 1),
    ] {
        store_pod(&kubernetes, unknown, &owner);
        kubernetes.save();
        run(&kubernetes.server, "del /registry/pods/new/web").expect(0);
        let restored = kubernetes.kube("restore ns/new --from monday.db").expect(code);
        assert_eq!(restored.stdout_text().contains("name: web"), owner.is_empty(), "{restored}");
        if code == 1 {
            assert_says(&restored, &["pod/web in new: 1 field is missing", "missing fields of 1"]);
        }
    }
}
