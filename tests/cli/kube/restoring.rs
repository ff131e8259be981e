//! `kube restore`.

use serde_json::json;

use super::{KEYS, Kubernetes, assert_documented, assert_says, messages, owned_by};
use crate::support::{offline, put, run, tool, words};

#[test]
fn a_deleted_namespace_becomes_a_manifest() {
    let kubernetes = Kubernetes::start();
    kubernetes.lose_namespace();
    let line = "kube restore ns/shop --from monday.db";
    let restore = |format: &str| {
        let line = format!("{line} {format} {KEYS}");
        tool(&kubernetes.server, words(&line)).in_folder(kubernetes.folder.path()).run().expect(0)
    };
    let restored = restore("");
    assert_documented(
        &format!("etcdtool {line} > shop.yaml"),
        &messages(&restored).replace("-f -", "-f shop.yaml"),
    );

    let list = restore("-o json").json();
    let objects = list["items"].as_array().unwrap();
    let kinds: Vec<_> = objects.iter().map(|object| object["kind"].as_str().unwrap()).collect();
    assert_eq!(kinds[..2], ["Namespace", "ServiceAccount"]);
    assert_eq!(restored.stdout_text().split("---\n").count(), kinds.len());
    for object in objects {
        assert!(
            object.get("status").is_none() && object["metadata"].get("uid").is_none(),
            "{object}"
        );
    }
    let service = objects.iter().find(|object| object["kind"] == "Service").unwrap();
    assert!(service["spec"].get("clusterIP").is_none(), "{service}");
    let secret = objects.iter().find(|object| object["metadata"]["name"] == "boxed").unwrap();
    assert_eq!(secret["data"]["password"], "Ym94ZWQ=");
}

#[test]
fn the_next_command_depends_on_the_cluster() {
    let kubernetes = Kubernetes::start();
    let backup = kubernetes.backup();
    let line = "kube restore cm/settings role/reader -n shop --from";
    let restore = || tool(&kubernetes.server, words(line).chain([&*backup])).run().expect(0);
    assert_says(&restore(), &["etcdtool-5f3a9c1e --force-conflicts -f -"]);
    run(&kubernetes.server, "del /registry/configmaps/shop/settings").expect(0);
    let one = restore();
    assert!(one.stderr_text().contains("1 object already exists"), "{one}");
    assert_says(&one, &["--field-manager etcdtool-5f3a9c1e -f -"]);
    // The manager of an earlier restore would overwrite its fields.
    let again = restore();
    assert_eq!(messages(&again), messages(&one));
    assert_ne!(again.stderr, one.stderr);
    // The cluster can be lost, too.
    let alone =
        offline(words(line).chain([&*backup, "--endpoints", "127.0.0.1:1"])).run().expect(0);
    assert_eq!(alone.stdout, one.stdout);
    assert_says(&alone, &["could not check for existing objects"]);
    assert!(alone.stderr_text().contains("could not check for conflicts"), "{alone}");
}

#[test]
fn history_has_objects_that_were_just_deleted() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let key = "/registry/configmaps/shop/colors";
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"colors","namespace":"shop"},"data":{"wall":"blue"}}"#;
    tool(server, ["put", key, object]).run().expect(0);
    run(server, &format!("del {key}")).expect(0);
    let now = put(server, "later", "x") - 1;
    let restore = |rev| run(server, &format!("kube restore cm/colors -n shop --rev {rev}"));
    let restored = restore(now - 1).expect(0);
    assert!(restored.stdout_text().contains("wall: blue\n"), "{restored}");
    // `kube log` shows the revision of the deletion.
    let log = kubernetes.kube("log cm/colors -n shop -o json").expect(0).json();
    assert_eq!(log["changes"][0]["revision"], now);
    assert_eq!(restore(now).expect(0).stdout, restored.stdout);
    let missing = restore(now + 1).expect(4);
    let reason = format!("revision {} has no configmap colors in the namespace shop", now + 1);
    assert!(missing.stderr_text().contains(&reason), "{missing}");
    run(server, "kube restore cm/colors").expect(2);
}

#[test]
fn what_cannot_come_back_is_an_error() {
    let kubernetes = Kubernetes::start();
    let backup = kubernetes.backup();
    for (line, code, message) in [
        (
            "kube restore cm/nothing -n shop",
            4,
            "the snapshot has no configmap nothing in the namespace shop",
        ),
        ("kube restore rs -n shop", 5, "created by Deployment web"),
    ] {
        let error =
            tool(&kubernetes.server, words(line).chain(["--from", &*backup])).run().expect(code);
        assert!(error.stderr_text().contains(message), "{error}");
        assert!(error.stdout.is_empty(), "{error}");
    }
}

#[test]
fn a_claim_without_its_volume_gets_a_new_one() {
    let kubernetes = Kubernetes::start();
    kubernetes.lose_namespace();
    run(&kubernetes.server, "del /registry/persistentvolumes/disk1").expect(0);
    let backup = kubernetes.backup();
    let line = "kube restore pvc/files -n shop --from";
    let restored = tool(&kubernetes.server, words(line).chain([&*backup])).run().expect(0);
    let note = "PersistentVolumeClaim files: its PV disk1 no longer exists; a new, empty one will be assigned";
    assert!(restored.stderr_text().contains(note), "{restored}");
    assert!(!restored.stdout_text().contains("disk1"), "{restored}");
}

#[test]
fn a_namespace_is_read_from_before_its_deletion_began() {
    let kubernetes = Kubernetes::start();
    let expected = kubernetes.kube("restore ns/shop --from monday.db").expect(0);
    let deleted = json!({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}});
    kubernetes.store("namespaces/shop", "v1 Namespace", deleted.clone());
    run(&kubernetes.server, "del /registry/secrets/shop/ --prefix --yes").expect(0);
    let last = kubernetes.store("namespaces/shop", "v1 Namespace", deleted);
    run(&kubernetes.server, "del /registry/namespaces/shop").expect(0);
    kubernetes.save();
    for source in ["", "--from monday.db"] {
        let restored = kubernetes.kube(&format!("restore ns/shop --rev {} {source}", last + 1));
        assert_eq!(restored.expect(0).stdout_text(), expected.stdout_text());
    }
    run(&kubernetes.server, &format!("compaction {last} --physical")).expect(0);
    let late = kubernetes.kube(&format!("restore ns/shop --rev {last}"));
    assert_says(&late.expect(0), &["namespace/shop was already being deleted"]);
}

#[test]
fn owned_data_and_named_objects_come_back() {
    let kubernetes = Kubernetes::start();
    let claim = owned_by("apps/v1 StatefulSet");
    kubernetes.store("persistentvolumeclaims/shop/data", "v1 PersistentVolumeClaim", claim);
    kubernetes.store("secrets/shop/password", "v1 Secret", owned_by("example.com/v1 Database"));
    let settings = json!({"imagePullSecrets": [{"name": "login"}]});
    kubernetes.store("serviceaccounts/shop/default", "v1 ServiceAccount", settings);
    kubernetes.save();
    kubernetes.lose_namespace();
    let restored = kubernetes.kube("restore ns/shop pod/db-0 -n shop --from monday.db").expect(0);
    assert_says(
        &restored,
        &[
            "owner dropped: persistentvolumeclaim/data -n shop: StatefulSet db\n",
            "owner dropped: secret/password -n shop: Database db\n",
            "owner dropped: pod/db-0 -n shop: StatefulSet db\n",
            "24 objects, 9 left out\n",
            "next: kubectl apply --server-side",
        ],
    );
    // Controllers must find the data that they would otherwise make anew.
    let order = [
        "- name: login\n",
        "name: password\n",
        "kind: PersistentVolumeClaim\n",
        "kind: StatefulSet\n",
        "kind: Widget\n",
    ];
    let places = order.map(|text| restored.stdout_text().find(text));
    assert!(places[0].is_some() && places.is_sorted(), "{restored}");
    assert!(!restored.stdout_text().contains("ownerReferences"), "{restored}");
}

#[test]
fn objects_that_the_manifest_lacks_are_named() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let route = r#"{"apiVersion":"route.openshift.io/v1","kind":"Route"}"#;
    // Keys of another cluster and of another program do not count.
    put(server, "/second/namespaces/shop", route);
    put(server, "/second/routes/shop/web", route);
    put(server, "/app/shop/color", "blue");
    let restore = || {
        kubernetes.save();
        kubernetes.kube("restore ns/shop --from monday.db")
    };
    let complete = restore().expect(0);
    put(server, "/openshift.io/routes/shop/web", route);
    put(server, "/zone/routes/shop/web", route);
    let restored = restore().expect(1);
    assert_says(&restored, &["/openshift.io/routes/shop/web is left out", "is missing 2 objects"]);
    assert_eq!(restored.stdout, complete.stdout);
    for number in 10..22 {
        put(server, &format!("/registry/novelties/shop/n{number}"), "unknown");
    }
    assert_says(&restore().expect(1), &["novelties/n10 in shop", "novelties/n21 in shop"]);
}
