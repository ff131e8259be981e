//! `kube restore --wal`.

use serde_json::{Value, json};

use super::KEYS;
use crate::recovery::{Logged, assert_ends};
use crate::support::{newest, revision, tool};

/// Changes a key as the API server does: if it has the expected revision. None deletes it.
fn update(logged: &Logged, key: &str, value: Option<&Value>) {
    let revision = revision(&logged.server, key);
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
fn a_compacted_namespace_comes_back_from_the_log() {
    let logged = Logged::start(&newest());
    let import = logged
        .tool("import -")
        .stdin(*include_bytes!("before.jsonl.zst"));
    import.run().expect(0);
    // This deletion is not undone.
    update(&logged, "/registry/configmaps/shop/settings", None);
    logged.run("snapshot save before.db");
    update(
        &logged,
        "/registry/namespaces/shop",
        Some(&terminating_namespace()),
    );
    let keys = logged.run("get /registry/ --prefix --keys-only");
    for key in keys
        .stdout_text()
        .lines()
        .filter(|key| key.contains("/shop/"))
    {
        logged.run(&format!("del {key}"));
    }
    update(&logged, "/registry/namespaces/shop", None);
    logged.run("compaction --latest");
    logged.flush();

    let restore = |line: &str| logged.tool(&format!("kube restore {line} {KEYS}")).run();
    let restored = assert_ends(
        restore("ns/shop --from m1 --wal"),
        0,
        &["before the deletion"],
    );
    assert!(
        restored.stdout_text().contains("kind: Deployment"),
        "{restored}"
    );
    assert_eq!(
        restored.stdout_text(),
        restore("ns/shop --from before.db").expect(0).stdout_text()
    );
    let earlier = restore("cm/settings -n shop --from m1 --wal").expect(0);
    assert!(
        earlier.stdout_text().contains("name: settings"),
        "{earlier}"
    );
    assert_ends(restore("cm -n shop --from m1 --wal"), 2, &["--until-index"]);
    assert_ends(
        restore("cm/other -n shop --from m1 --wal"),
        4,
        &["no deletion"],
    );
}

#[test]
fn objects_that_are_older_than_the_log_are_named() {
    let logged = Logged::start(&newest());
    // The log has the same requests as for objects that exist, and nothing before them.
    for (key, operation) in [
        (
            "/registry/namespaces/shop",
            format!("put KEY {:?}", terminating_namespace().to_string()),
        ),
        ("/registry/secrets/shop/old", "del KEY".to_owned()),
        ("/registry/secrets/other/old", "del KEY".to_owned()),
    ] {
        let script = format!("mod(\"KEY\") = \"7\"\n\n{operation}\n\n\n").replace("KEY", key);
        tool(&logged.server, ["txn"]).stdin(script).run();
    }
    logged.flush();
    let restored = logged.tool("kube restore ns/shop --from m1 --wal").run();
    let texts = ["/registry/secrets/shop/old is left out", "lacks 1 object"];
    let restored = assert_ends(restored, 1, &texts);
    let manifest = restored.stdout_text();
    assert!(
        manifest.contains("name: shop") && !manifest.contains("deletionTimestamp"),
        "{restored}"
    );
}
