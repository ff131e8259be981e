//! `kube restore --wal` and `kube log --wal`.

use etcd_client::{Client, DeleteOptions, Txn, TxnOp};
use serde_json::{Value, json};

use super::KEYS;
use crate::recovery::{Logged, assert_ends};
use crate::support::{block_on, newest};

/// Changes a key as the API server does: if it has the expected revision. None deletes it.
fn update(logged: &Logged, key: &str, value: Option<&Value>) {
    let current = logged.tool(&format!("get {key} -o json")).run();
    let current = serde_json::from_slice(&current.stdout).unwrap_or(Value::Null);
    let revision = current["kvs"][0]["mod_revision"].as_i64().unwrap_or(0);
    let operation = match value {
        Some(value) => format!("put {key} {:?}", value.to_string()),
        None => format!("del {key}"),
    };
    let script = format!("mod(\"{key}\") = \"{revision}\"\n\n{operation}\n\n\n");
    logged.tool("txn").stdin(script).run().expect(0);
}

fn terminating_namespace() -> Value {
    let metadata = json!({"name": "shop", "deletionTimestamp": "2027-01-31T14:03:00Z"});
    json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_compacted_namespace_comes_back_from_the_log() {
    let logged = Logged::start(&newest());
    let import = logged.tool("import -").stdin(*include_bytes!("before.jsonl.zst"));
    import.run().expect(0);
    // This deletion is not undone.
    update(&logged, "/registry/configmaps/shop/settings", None);
    logged.run("snapshot save before.db");
    update(&logged, "/registry/namespaces/shop", Some(&terminating_namespace()));
    let keys = logged.run("get /registry/ --prefix --keys-only");
    for key in keys.stdout_text().lines().filter(|key| key.contains("/shop/")) {
        logged.run(&format!("del {key}"));
    }
    let during = logged.mark();
    update(&logged, "/registry/namespaces/shop", None);
    logged.run("compaction --latest");
    logged.flush();

    let restore = |line: &str| logged.tool(&format!("kube restore {line} {KEYS}")).run();
    let restored = assert_ends(
        restore("ns/shop --from m1 --wal"),
        0,
        &["before the deletion", "configmap/settings -n shop is missing"],
    );
    assert!(restored.stdout_text().contains("kind: Deployment"), "{restored}");
    assert_eq!(restored.stdout_text(), restore("ns/shop --from before.db").expect(0).stdout_text());
    let chosen = restore(&format!("ns/shop --from m1 --wal --until-index {during}"));
    assert_eq!(chosen.expect(0).stdout_text(), restored.stdout_text());
    let earlier = restore("cm/settings -n shop --from m1 --wal").expect(0);
    let changes = logged.changes("/registry/configmaps/shop/settings");
    let deletion = &changes.last().unwrap()["index"];
    let until = "cm/settings -n shop --from m1 --wal --until-index";
    let chosen = restore(&format!("{until} {deletion}")).expect(0);
    assert_eq!(chosen.stdout_text(), earlier.stdout_text());
    let hint = format!("--until-index {deletion} selects");
    assert_ends(restore(&format!("{until} {during}")), 4, &[&hint]);
    assert!(earlier.stdout_text().contains("name: settings"), "{earlier}");
    assert_ends(restore("cm -n shop --from m1 --wal"), 2, &["--until-index"]);
    assert_ends(restore("cm/other -n shop --from m1 --wal"), 4, &["no deletion"]);
}

fn object(kind: &str, name: &str, uid: &str, text: &str) -> Value {
    let metadata = json!({"name": name, "namespace": "shop", "uid": uid});
    json!({"apiVersion": "v1", "kind": kind, "metadata": metadata, "data": {"v": text}})
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn objects_that_are_older_than_the_log_are_named() {
    let logged = Logged::start(&newest());
    let (namespace, settings) = ("/registry/namespaces/shop", "/registry/configmaps/shop/a");
    let (secret, event) = ("/registry/secrets/shop/old", "/registry/events/shop/a.1");
    let shop = |uid: &str, mut namespace: Value| {
        namespace["metadata"]["uid"] = uid.into();
        namespace["metadata"]["labels"] = json!({"uid": uid});
        namespace
    };
    let plain = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    update(&logged, namespace, Some(&shop("stored", plain.clone())));
    update(&logged, settings, Some(&object("ConfigMap", "a", "1", "good")));
    update(&logged, secret, Some(&object("Secret", "old", "2", "b2xk")));
    update(&logged, event, Some(&object("Event", "a.1", "3", "")));
    let endpoints = "/registry/services/endpoints/shop/web";
    update(&logged, endpoints, Some(&object("Endpoints", "web", "4", "")));
    logged.run("snapshot save gap.db");
    let start = logged.mark();
    let refused = shop("refused", plain).to_string();
    let create = format!("mod(\"{namespace}\") = \"0\"\n\nput {namespace} {refused:?}\n\n\n");
    logged.tool("txn").stdin(create).run();
    let before_mistake = logged.mark();
    update(&logged, settings, Some(&object("ConfigMap", "a", "1", "mistake")));
    let certain = object("ConfigMap", "new", "5", "certain");
    let put = logged.tool("put /registry/configmaps/shop/new");
    put.stdin(certain.to_string()).run().expect(0);
    update(&logged, namespace, Some(&shop("stored", terminating_namespace())));
    for key in [settings, secret, event, endpoints, namespace] {
        update(&logged, key, None);
    }
    logged.copy_log("cut", start);
    let restore = |line: &str| logged.tool(&format!("kube restore {line} --from cut --wal")).run();

    let texts = [
        "secret/old -n shop is left out",
        "namespace/shop uses the later version",
        "skipping 1 object with no value",
        "is missing 1 object",
    ];
    let restored = assert_ends(restore("ns/shop"), 1, &texts);
    let manifest = restored.stdout_text();
    assert!(
        manifest.contains("uid: stored") && !manifest.contains("deletionTimestamp"),
        "{restored}"
    );
    for text in ["already being deleted", "the cluster has later entries"] {
        assert!(!restored.stderr_text().contains(text), "{restored}");
    }
    let texts = ["namespace/shop is left out", "hint: omit --certain"];
    let restored = assert_ends(restore("ns/shop --certain --base gap.db"), 1, &texts);
    assert!(restored.stdout_text().contains("certain"), "{restored}");

    let log = logged.run("kube log -n shop --from cut --wal -o json").json();
    let changes = log["changes"].as_array().unwrap();
    let indexes = changes.iter().map(|it| it["index"].as_u64().unwrap());
    assert!(indexes.is_sorted(), "{log}");
    for (change, name, undecided) in [(&changes[0], "a", true), (&changes[1], "new", false)] {
        assert!(change["name"] == name && change["undecided"] == undecided, "{log}");
    }
    let log = logged.run("kube log cm/a -n shop --from cut --wal");
    assert!(log.stdout_text().contains("(undecided) written"), "{log}");

    logged.mark();
    let texts = ["the cluster has later entries", "secret/old -n shop may be outdated"];
    let restored = assert_ends(restore("ns/shop --base gap.db"), 0, &texts);
    assert!(restored.stdout_text().contains("b2xk"), "{restored}");

    let earlier = format!("cm/a -n shop --until-index {before_mistake}");
    assert_ends(restore(&earlier), 4, &["configmap/a -n shop is left out"]);
    let restored = restore(&format!("{earlier} --base gap.db")).expect(0);
    assert!(restored.stdout_text().contains("good"), "{restored}");
}

#[test]
fn an_object_that_one_transaction_writes_and_deletes_is_deleted() {
    let logged = Logged::start(&newest());
    let key = "/registry/configmaps/shop/a";
    let value = object("ConfigMap", "a", "a", "text").to_string();
    // etcd accepts this only for a range without a limit, and `txn` never does.
    let delete = TxnOp::delete(key, Some(DeleteOptions::new().with_from_key()));
    let txn = Txn::new().and_then([TxnOp::put(key, value, None), delete]);
    block_on(async {
        let client = Client::connect(&logged.server.endpoints, None).await;
        client.unwrap().txn(txn).await.unwrap();
    });
    logged.flush();
    let log = logged.run("kube log -n shop --from m1 --wal -o json").json();
    let changes = log["changes"].as_array().unwrap().iter();
    // A watch has both events, too.
    let changes = Vec::from_iter(changes.map(|it| &it["change"]));
    assert_eq!(changes, ["set", "deleted"]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn objects_have_their_own_entries_and_times() {
    let logged = Logged::start(&newest());
    let write = |name: &str, text: Option<&str>| {
        let value = text.map(|text| object("ConfigMap", name, name, text));
        update(&logged, &format!("/kubernetes.io/configmaps/shop/{name}"), value.as_ref());
    };
    let renew = |minute: u32| {
        let spec = json!({"renewTime": format!("2027-01-31T14:{minute:02}:00.000000Z")});
        let lease = json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "l"}, "spec": spec});
        update(&logged, "/kubernetes.io/leases/kube-system/l", Some(&lease));
    };
    write("a", Some("only"));
    write("b", Some("outdated"));
    renew(1);
    write("a", None);
    write("b", Some("latest"));
    renew(3);
    write("b", None);
    logged.run("compaction --latest");
    logged.flush();
    let run = |line: &str| logged.tool(&format!("{line} --from m1 --wal")).run();
    let assert_has = |line: &str, texts: &[&str]| {
        let finished = run(line).expect(0);
        let has_texts = texts.iter().all(|text| finished.stdout_text().contains(text));
        assert!(has_texts && !finished.stderr_text().contains("warning: config"), "{finished}");
    };

    assert_has("kube restore cm/a cm/b -n shop", &["only", "latest"]);
    assert_has("kube restore cm -n shop --at 2027-01-31T14:02:00Z", &["only", "outdated"]);
    assert_has(
        "undelete /kubernetes.io/configmaps/shop/b --at 2027-01-31T14:02:00Z --dry-run --values",
        &["outdated"],
    );
    assert_ends(
        run("kube restore cm -n shop --at 2027-01-31T14:00:00Z"),
        4,
        &["no timestamp before"],
    );
    assert_has(
        "history /kubernetes.io/ --prefix --at 2027-01-31T14:02:00Z",
        &["(configmap/b -n shop)"],
    );
    assert_has("kube log -n shop", &["data.v: outdated -> latest", "configmap/a -n shop  deleted"]);
    let log = run("kube log cm/b -n shop -o json").expect(0).json();
    crate::conventions::schema::check("kube-log", &log);
    let logged = logged.changes("/kubernetes.io/configmaps/shop/b");
    for field in ["index", "revision"] {
        assert_eq!(log["changes"][2][field], logged[2][field], "{log}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn selection_by_label_names_its_earlier_deletions() {
    let logged = Logged::start(&newest());
    for (name, app) in [("kept", "web"), ("other", "db"), ("early", "web")] {
        let key = format!("/registry/configmaps/shop/{name}");
        let mut value = object("ConfigMap", name, name, "");
        value["metadata"]["labels"] = json!({"app": app});
        update(&logged, &key, Some(&value));
        if name != "kept" {
            update(&logged, &key, None);
        }
    }
    let index = logged.mark();
    logged.flush();

    let line = format!("kube restore cm -l app=web -n shop --from m1 --wal --until-index {index}");
    let restored =
        assert_ends(logged.tool(&line).run(), 0, &["configmap/early -n shop is missing"]);
    assert!(!restored.stderr_text().contains("configmap/other"), "{restored}");
}

#[test]
fn history_and_log_advise_the_same_objects_after_helm_uninstall() {
    let logged = Logged::start(&newest());
    let keys = ["configmaps/shop/a", "configmaps/shop/b", "secrets/shop/release"]
        .map(|key| format!("/registry/{key}"));
    let record = |status| {
        let mut record = object("Secret", "release", "r", "");
        record["metadata"]["labels"] = json!({"owner": "helm", "status": status});
        update(&logged, &keys[2], Some(&record));
    };
    update(&logged, &keys[0], Some(&object("ConfigMap", "a", "1", "")));
    update(&logged, &keys[1], Some(&object("ConfigMap", "b", "2", "")));
    record("deployed");
    record("uninstalling");
    let marked = logged.mark();
    update(&logged, &keys[0], None);
    update(&logged, &keys[1], None);
    let index = logged.mark();
    let revision = logged.run("get a -o json").json()["header"]["revision"].clone();
    logged.flush();

    let sources =
        [("--rev", revision.to_string()), ("--from m1 --wal --until-index", index.to_string())];
    let [from_history, from_log] = sources.map(|(flags, late)| {
        let restore =
            |moment: &str| logged.run(&format!("kube restore cm,secret -n shop {flags} {moment}"));
        let first = restore(&late);
        let advice = first.stderr_text().lines().find(|line| line.contains("again with")).unwrap();
        restore(advice.rsplit(' ').next().unwrap()).stdout_text().to_owned()
    });
    assert!(from_log.contains("name: a\n") && from_log.contains("deployed"), "{from_log}");
    assert_eq!(from_history, from_log);

    let early =
        logged.run(&format!("kube restore secret -n shop --from m1 --wal --until-index {marked}"));
    assert_ends(early, 0, &["selects the state before `helm uninstall`"]);
}

#[test]
fn advised_entry_loses_no_object_whose_earlier_value_is_older_than_the_log() {
    let logged = Logged::start(&newest());
    let key = |name| format!("/registry/configmaps/shop/{name}");
    let store =
        |name, text| update(&logged, &key(name), Some(&object("ConfigMap", name, name, text)));
    store("c", "old");
    let start = logged.mark();
    store("a", "");
    store("b", "");
    update(&logged, &key("a"), None);
    store("c", "new");
    update(&logged, &key("b"), None);
    let end = logged.mark();
    logged.copy_log("cut", start);

    let restored =
        logged.run(&format!("kube restore cm -n shop --from cut --wal --until-index {end}"));
    assert_ends(
        restored,
        0,
        &["configmap/b -n shop is missing", "not in the manifest: configmap/a"],
    );
}
