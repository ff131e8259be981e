//! Changes that `kube diff`, `kube log` and `kube du` must neither miss nor reveal.

use std::time::Duration;

use serde_json::{Value, json};

use super::{KEYS, Kubernetes, owned_by};
use crate::maintenance::backup::follow::while_followed;
use crate::support::{SlowProxy, Terminal, compressed, offline, put, run, tool, words, write_keys};

/// Stores a config map. Its managers are pairs of a name and a second.
fn paint(kubernetes: &Kubernetes, namespace: &str, color: &str, managers: &[(&str, u8)]) {
    let managers = managers.iter().map(|(manager, second)| {
        let time = format!("2026-01-01T00:00:0{second}Z");
        json!({"manager": manager, "time": time, "fieldsV1": {"f:data": {"f:wall": {}}}})
    });
    let fields =
        json!({"metadata": {"managedFields": Vec::from_iter(managers)}, "data": {"wall": color}});
    kubernetes.store(&format!("configmaps/{namespace}/colors"), "v1 ConfigMap", fields);
}

#[test]
fn a_diff_has_order_owned_secrets_and_the_default_account() {
    let kubernetes = Kubernetes::start();
    let store = |order: [&str; 2], password: &str, account: Value| {
        let items = order.map(|name| json!({"name": name}));
        let spec = json!({"initContainers": items, "containers": [{"name": "web", "env": items}]});
        kubernetes.store("pods/shop/one", "v1 Pod", json!({"spec": spec}));
        let mut secret = owned_by("example.com/v1 Database");
        secret["data"] = json!({"password": password});
        secret["metadata"]["annotations"] = json!({"kapp.k14s.io/original": password});
        kubernetes.store("secrets/shop/db", "v1 Secret", secret);
        kubernetes.store("serviceaccounts/shop/default", "v1 ServiceAccount", account);
    };
    store(["a", "b"], "b2xk", json!({"imagePullSecrets": [{"name": "login"}]}));
    kubernetes.save();
    store(["b", "a"], "bmV3", json!({}));
    let expected = r#"~ pod/one -n shop
    spec.containers[web].env: ["a","b"] -> ["b","a"]
    spec.initContainers: ["a","b"] -> ["b","a"]
~ secret/db -n shop
    data.password: (hidden) -> (hidden)
    metadata.annotations[kapp.k14s.io/original]: (hidden) -> (hidden)
~ serviceaccount/default -n shop
    imagePullSecrets: [{"name":"login"}] -> (none)
"#;
    assert_eq!(kubernetes.kube("diff monday.db").expect(5).stdout_text(), expected);
    for line in ["log secret/db -n shop", "log -n shop -o json"] {
        let log = kubernetes.kube(line).expect(0);
        let text = log.stdout_text();
        assert!(text.contains("kapp.k14s.io") && !text.contains("bmV3"), "{log}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_log_reads_backups_and_names_of_all_namespaces() {
    let kubernetes = Kubernetes::start();
    paint(&kubernetes, "shop", "blue", &[("create", 1)]);
    paint(&kubernetes, "shop", "green", &[("edit", 2)]);
    paint(&kubernetes, "default", "red", &[("create", 3)]);
    run(&kubernetes.server, "del /registry/configmaps/default/colors").expect(0);
    kubernetes.save();
    let all = kubernetes.kube("log cm/colors -A").expect(0);
    for line in ["-n shop  data.wall: blue -> green\n", "-n default  deleted\n"] {
        assert!(all.stdout_text().contains(line), "{all}");
    }
    kubernetes.kube("log cm/nothing -A").expect(4);
    for line in ["log cm/colors -A", "log cm/colors -n shop", "log cm/colors", "log -A -o json"] {
        let from = format!("kube {line} {KEYS} --from {}", kubernetes.backup());
        let found = offline(words(&from)).run().expect(0);
        assert_eq!(found.stdout_text(), kubernetes.kube(line).expect(0).stdout_text());
    }

    paint(&kubernetes, "shop", "white", &[("patch", 4)]);
    run(&kubernetes.server, "put other x").expect(0);
    run(&kubernetes.server, "compaction --latest --physical").expect(0);
    let snapshot = std::fs::read(kubernetes.backup()).unwrap();
    std::fs::remove_file(kubernetes.backup()).unwrap();
    std::fs::write(kubernetes.path("sunday.db.age"), "encrypted").unwrap();
    for (extension, content) in compressed("monday.db", &snapshot) {
        let file = kubernetes.path(&format!("monday.db.{extension}"));
        std::fs::write(&file, content).unwrap();
        let log = kubernetes.kube("log cm/colors -n shop --backups .").expect(0);
        assert!(log.stdout_text().ends_with("green -> white\n"), "{log}");
        assert!(log.stderr_text().contains("skipping ./sunday.db.age"), "{log}");
        std::fs::remove_file(file).unwrap();
    }
}

#[test]
fn saved_changes_have_compacted_versions_and_the_time_of_a_deletion() {
    let (kubernetes, backups) = (Kubernetes::start(), tempfile::tempdir().unwrap());
    let server = &kubernetes.server;
    paint(&kubernetes, "old", "white", &[("one", 1)]);
    while_followed(server, backups.path(), || {
        paint(&kubernetes, "shop", "red", &[("one", 1)]);
        paint(&kubernetes, "shop", "blue", &[("one", 2)]);
        run(server, "del /registry/configmaps/shop/colors").expect(0);
        paint(&kubernetes, "old", "black", &[("one", 3)]);
        put(server, "last", "1")
    });
    let last = put(server, "last", "2");
    run(server, &format!("compaction {last} --yes")).expect(0);
    let line = format!("log cm/colors -n shop --backups {} -o json", backups.path().display());
    let log = kubernetes.kube(&line).expect(0).json();
    let changes = log["changes"].as_array().unwrap();
    assert_eq!(changes[1]["fields"][0]["new"], "blue", "{log}");
    assert!(changes[2]["change"] == "deleted" && changes[2]["time"].is_string(), "{log}");

    // Only the cluster has this change.
    run(server, "del /registry/configmaps/old/colors").expect(0);
    let line = format!("log cm -A --backups {} -o json", backups.path().display());
    let log = kubernetes.kube(&line).expect(0).json();
    let rows = log["changes"].as_array().unwrap().iter();
    let rows = rows.filter(|it| it["name"] == "colors").map(|it| {
        let (field, has_time) = (&it["fields"][0], it["time"].is_string());
        json!([it["namespace"], it["change"], field["old"], has_time])
    });
    let expected = json!([
        ["old", "set", null, true],
        ["shop", "set", null, true],
        ["shop", "changed", "red", true],
        ["shop", "deleted", null, true],
        ["old", "changed", "white", true],
        ["old", "deleted", null, false],
    ]);
    assert_eq!(Value::from_iter(rows), expected, "{log}");
}

#[test]
fn each_write_counts_for_the_manager_that_made_it() {
    let kubernetes = Kubernetes::start();
    paint(&kubernetes, "shop", "0", &[("busy", 0)]);
    for second in 1..5 {
        paint(&kubernetes, "shop", &second.to_string(), &[("busy", second)]);
    }
    paint(&kubernetes, "shop", "blue", &[("busy", 4), ("once", 5)]);
    let writes = |flags: &str| {
        let document = kubernetes.kube(&format!("du -o json {flags}")).expect(0).json();
        let groups = document["groups"].as_array().unwrap();
        let of = |name: Option<&str>| {
            let groups = groups.iter().filter(|it| name.is_none_or(|name| it["name"] == name));
            groups.map(|it| it["writes"].as_u64().unwrap()).sum::<u64>()
        };
        [Some("busy"), Some("once"), None].map(of)
    };
    let [.., total] = writes("--by kind");
    assert_eq!(writes("--by manager"), [5, 1, total]);
    kubernetes.save();
    assert_eq!(writes("--by manager --from monday.db"), [5, 1, total]);
    // Only one write of each manager is certain.
    run(&kubernetes.server, "put other x").expect(0);
    run(&kubernetes.server, "compaction --latest --physical").expect(0);
    paint(&kubernetes, "shop", "red", &[("busy", 4), ("once", 6)]);
    assert_eq!(writes("--by manager"), [1, 2, total + 1]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn long_reads_show_their_progress_on_a_terminal() {
    let kubernetes = Kubernetes::start();
    let delay = Duration::from_millis(600);
    let proxy = SlowProxy::delaying(&kubernetes.server.endpoints[0], &["/registry/"], delay);
    // The bar appears with the second page.
    let keys = (0..120).map(|number| format!("/registry/secrets/other/{number}").into_bytes());
    write_keys(&kubernetes.server, keys, b"{}");
    kubernetes.save();
    let endpoint = proxy.endpoint();
    for (line, progress) in [("get -n shop", "searching"), ("diff monday.db", "comparing")] {
        let line = format!("kube {line} --etcd-prefix /registry --endpoints {endpoint}");
        let program = tool(&kubernetes.server, words(&line)).in_folder(kubernetes.folder.path());
        let (shown, code) = Terminal::start(program).end();
        assert!(code == 0 && shown.contains(progress), "{line}: {shown}");
    }
}
