//! `kube log`, `kube diff` and `kube encryption`.

use etcdtool_client::base::time;
use serde_json::{Value, json};

use super::{KEYS, Kubernetes, assert_documented};
use crate::support::{offline, run, tool, words};

/// A config map as the API server could have stored it, written by these programs.
fn config_map(data: &Value, managers: &[(&str, &str)]) -> String {
    let managers = managers.iter().map(|(manager, time)| {
        json!({"manager": manager, "time": time, "fieldsV1": {"f:data": {"f:wall": {}}}})
    });
    let managers: Vec<_> = managers.collect();
    let metadata =
        json!({"name": "colors", "namespace": "shop", "uid": "1", "managedFields": managers});
    json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}).to_string()
}

const KEY: &str = "/registry/configmaps/shop/colors";

fn write(kubernetes: &Kubernetes, object: &str) {
    tool(&kubernetes.server, ["put", KEY, object]).run().expect(0);
}

#[test]
fn a_log_names_fields_programs_and_times() {
    let kubernetes = Kubernetes::start();
    let (create, patch) =
        (("kubectl-create", "2026-12-24T09:00:00Z"), ("kubectl-patch", "2026-12-24T09:30:00Z"));
    write(&kubernetes, &config_map(&json!({"wall": "blue"}), &[create]));
    write(&kubernetes, &config_map(&json!({"wall": "green", "door": "red"}), &[create, patch]));
    let line = "kube log cm/colors -n shop";
    let log = run(&kubernetes.server, line).expect(0);
    assert_documented(&format!("etcdtool {line}"), log.stdout_text());

    // A snapshot has the version before the compaction.
    let backup = kubernetes.path("tuesday.db");
    tool(&kubernetes.server, ["snapshot", "save", &backup]).run().expect(0);
    run(&kubernetes.server, &format!("del {KEY}")).expect(0);
    let deleted = run(&kubernetes.server, line).expect(0);
    assert_eq!(
        deleted.stdout_text(),
        format!("{}-                     -  deleted\n", log.stdout_text())
    );
    let restore = format!("undelete {KEY}");
    run(&kubernetes.server, &restore).expect(0);
    let restored = run(&kubernetes.server, line).expect(0);
    assert!(restored.stdout_text().ends_with("recreated\n"), "{restored}");
    run(&kubernetes.server, &format!("del {KEY}")).expect(0);
    run(&kubernetes.server, "compaction --latest --physical").expect(0);
    run(&kubernetes.server, "put other x").expect(0);
    run(&kubernetes.server, "compaction --latest --physical").expect(0);
    run(&kubernetes.server, line).expect(4);
    let folder = kubernetes.folder.path().to_str().unwrap();
    let log =
        run(&kubernetes.server, &format!("{line} --backups {folder} -o json")).expect(0).json();
    let changes = log["changes"].as_array().unwrap();
    let kinds: Vec<_> = changes.iter().map(|change| change["change"].as_str().unwrap()).collect();
    assert_eq!(kinds, ["set", "set", "deleted"], "{log}");
}

#[test]
fn a_log_of_several_objects_has_the_recent_changes() {
    let kubernetes = Kubernetes::start();
    let now = time::date_and_time(time::now());
    let managers = [("kubectl-create", "2020-01-01T00:00:00Z"), ("kubectl-patch", &now)];
    for color in ["green", "white"] {
        write(&kubernetes, &config_map(&json!({"wall": color}), &managers));
    }
    run(&kubernetes.server, "del /registry/roles/shop/reader").expect(0);
    let log = |flags: &str| {
        let line = format!("kube log {flags}");
        let program = tool(&kubernetes.server, words(&line));
        program.in_folder(kubernetes.folder.path()).run()
    };
    let object = "configmap/colors -n shop";
    let recent = format!(
        "{now}  kubectl-patch  {object}  set data.wall\n\
         {now}  kubectl-patch  {object}  data.wall: green -> white\n\
         -                     -  role.rbac.authorization.k8s.io/reader -n shop  deleted\n"
    );
    let all = log(&format!("-A --since 1h {KEYS}")).expect(0);
    assert_eq!(all.stdout_text(), recent);
    // Without the keys, the others are shown nevertheless.
    assert_eq!(log("-A --since 1h").expect(1).stdout_text(), recent);
    let deleted = log("role -n shop --since 1h").expect(0);
    assert!(deleted.stdout_text().ends_with("  deleted\n"), "{deleted}");
    let other = log("deploy -n default --since 1d").expect(0);
    assert_eq!(other.stdout_text(), "");
    assert!(other.stderr_text().contains("no matching objects; use -n"), "{other}");
    for kind in ["cm -A", "ns"] {
        let none = run(&kubernetes.server, &format!("kube get {kind} -l no=such")).expect(0);
        assert_eq!(none.stderr_text(), "no matching objects\n");
    }
    let older = log("cm -n shop").expect(0);
    let first = format!("2020-01-01T00:00:00Z  kubectl-create  {object}  set data.wall\n");
    assert!(older.stdout_text().starts_with(&first), "{older}");
    let one = log("cm/colors -n shop --since 1h").expect(0);
    let lines = recent.lines().take(2).collect::<String>();
    let lines = lines.replace(&format!("{object}  "), "");
    assert_eq!(one.stdout_text().replace('\n', ""), lines);
    log("cm -n shop --backups .").expect(2);
}

#[test]
fn a_diff_shows_changed_fields() {
    let kubernetes = Kubernetes::start();
    write(&kubernetes, &config_map(&json!({"wall": "blue"}), &[]));
    tool(&kubernetes.server, ["snapshot", "save", "--yes", &kubernetes.backup()]).run().expect(0);
    let diff = |flags: &str| {
        let line = format!("kube diff monday.db {flags} {KEYS}");
        tool(&kubernetes.server, words(&line)).in_folder(kubernetes.folder.path()).run()
    };
    assert_eq!(diff("").expect(0).stdout_text(), "");
    write(&kubernetes, &config_map(&json!({"wall": "green"}), &[]));
    let secrets = "/registry/secrets/shop/";
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "data": {"password": "bmV3"},
        "metadata": {"name": "plain-1", "namespace": "shop"}, "type": "Opaque"});
    tool(&kubernetes.server, ["put", &format!("{secrets}plain-1"), &secret.to_string()])
        .run()
        .expect(0);
    for key in ["roles/shop/reader", "pods/shop/db-0", "events/shop/db.18f407dca7de8308"] {
        run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);
    }
    let changed = diff("").expect(5);
    assert_documented("etcdtool kube diff monday.db", changed.stdout_text());
    let all = diff("--all").expect(5);
    assert!(all.stdout_text().contains("- pod/db-0 -n shop\n"), "{all}");
    assert_eq!(diff("-n default").expect(0).stdout_text(), "");
    let files = offline(["kube", "diff", &kubernetes.backup(), &kubernetes.backup()]);
    files.run().expect(0);
}

#[test]
fn encrypted_objects_are_counted_by_key() {
    let kubernetes = Kubernetes::start();
    let line = "kube encryption";
    let found = run(&kubernetes.server, line).expect(0);
    let output = format!("{}{}", found.stdout_text(), found.stderr_text());
    insta::assert_snapshot!(output, @r"
    secret: 1 object not encrypted
    secret: 1 object with the aescbc key key1
    secret: 1 object with the aesgcm key key2
    secret: 2 objects with the secretbox key key3
    widgets.demo.example.com: 1 object not encrypted
    widgets.demo.example.com: 1 object with the aescbc key key1
    widgets.demo.example.com: 1 object with the aesgcm key key2
    use --encryption-config to check that identity is not the first provider; if it is, the next command will decrypt the objects
    to encrypt all of them with the current key: kubectl get secret,widgets.demo.example.com -A -o json | kubectl patch --type merge -p '{}' -f -
    earlier values, unencrypted or with old keys, remain in backups and in each member's write-ahead log: change any secrets that were stored unencrypted or with a leaked key
    `etcdtool compaction --latest` and `etcdtool defrag --cluster` remove earlier values from the database, but not from backups or write-ahead logs
    ");
    let file = offline([line, "--from", &kubernetes.backup()].into_iter().flat_map(words)).run();
    assert_eq!(file.expect(0).stdout, found.stdout);
}

#[test]
fn each_context_of_a_diff_has_its_own_prefix_and_keys() {
    let (one, other) = (Kubernetes::start(), Kubernetes::start());
    run(&other.server, "rename /registry/ /other/ --prefix --yes").expect(0);
    // The stored bytes differ, so only the keys of `other` can show that the Secret is the same.
    let secret = one.kube("get secret/plain-1 -n shop -o json").expect(0).json();
    tool(&other.server, ["put", "/other/secrets/shop/plain-1", &secret.to_string()])
        .run()
        .expect(0);
    let config = one.path("config.toml");
    let with_config = |line: &str| offline(words(line)).env("ETCDTOOL_CONFIG", &config).run();
    let keys = KEYS.trim_start_matches("--").replacen(' ', "=", 1);
    for (name, kubernetes, prefix) in [("one", &one, "/registry"), ("other", &other, "/other")] {
        let endpoints = kubernetes.server.endpoint_list();
        with_config(&format!(
            "config set {name} endpoints={endpoints} etcd-prefix={prefix} {keys}"
        ))
        .expect(0);
    }
    assert_eq!(with_config("kube diff @one @other").expect(0).stdout_text(), "");
    let file = other.backup();
    other.save();
    assert_eq!(with_config(&format!("kube diff {file} @other")).expect(0).stdout_text(), "");
    one.save();
    with_config(&format!("kube diff {} @other --context one", one.backup())).expect(0);
    let endpoints = one.server.endpoint_list();
    with_config(&format!("config set lost endpoints={endpoints} encryption-config={file}"))
        .expect(0);
    std::fs::remove_file(&file).unwrap();
    with_config("kube diff @lost @one").expect(0);
    let flagged = with_config("kube diff @one @other --etcd-prefix /registry");
    assert!(flagged.stdout_text().contains("- secret/plain-1"), "{flagged}");
}
