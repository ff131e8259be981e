//! `kube`, on the values that a real API server has written: a namespace in `before.jsonl.zst`, and
//! what was left and made after its deletion in `after.jsonl.zst`.

mod advising;
mod changing;
mod checking;
mod comparing;
mod completeness;
mod compressed;
mod control_plane;
mod dangers;
mod disks;
mod encrypting;
mod from_log;
mod judging;
mod managing;
mod reading;
mod restore_outputs;
mod restoring;
mod screens;
mod undeleting;
mod unknown_fields;

use serde_json::{Value, json};

use crate::support::{Cluster, Finished, Version, newest, put, tool, words};

/// Objects of one cluster, and a backup of it.
struct Kubernetes {
    server: Cluster,
    folder: tempfile::TempDir,
}

const KEYS: &str =
    concat!("--encryption-config ", env!("CARGO_MANIFEST_DIR"), "/tests/cli/kube/encryption.yaml");

impl Kubernetes {
    fn start() -> Self {
        Self::of_version(&newest())
    }

    fn of_version(version: &Version) -> Self {
        let kubernetes =
            Self { server: Cluster::start(version, 1, &[]), folder: tempfile::tempdir().unwrap() };
        kubernetes.import(include_bytes!("before.jsonl.zst"));
        kubernetes.save();
        kubernetes
    }

    /// Replaces the backup.
    fn save(&self) {
        tool(&self.server, ["snapshot", "save", "--yes", &self.backup()]).run().expect(0);
    }

    /// Runs a subcommand of `kube` with the encryption keys, in the folder of the backup.
    fn kube(&self, line: &str) -> Finished {
        let line = format!("kube {line} {KEYS}");
        tool(&self.server, words(&line)).in_folder(self.folder.path()).run()
    }

    /// Stores an object with these fields, and returns the revision. `key` is
    /// `RESOURCE/[NAMESPACE/]NAME`, `kind` is `API-VERSION KIND`.
    fn store(&self, key: &str, kind: &str, mut object: Value) -> i64 {
        let (version, kind) = kind.split_once(' ').unwrap();
        (object["apiVersion"], object["kind"]) = (version.into(), kind.into());
        for (field, value) in
            ["name", "namespace"].iter().zip(key.split_once('/').unwrap().1.rsplit('/'))
        {
            object["metadata"][field] = value.into();
        }
        put(&self.server, &format!("/registry/{key}"), &object.to_string())
    }

    /// Stores these bytes. `key` is `RESOURCE/[NAMESPACE/]NAME`.
    fn store_raw(&self, key: &str, value: &[u8]) {
        tool(&self.server, ["put", &format!("/registry/{key}")]).stdin(value).run().expect(0);
    }

    fn raw(&self, key: &str) -> Vec<u8> {
        tool(&self.server, ["get", "--raw", &format!("/registry/{key}")]).run().expect(0).stdout
    }

    /// Stores the claim `shop/data` and its volume `data`, which has the reclaim policy Delete.
    fn store_disk(&self, is_claim_deleted: bool, is_volume_deleted: bool) {
        let mut claim = held("claim", is_claim_deleted);
        claim["spec"] = json!({"volumeName": "data"});
        let key = "persistentvolumeclaims/shop/data";
        self.store(key, "v1 PersistentVolumeClaim", claim);
        let mut volume = held("volume", is_volume_deleted);
        let claim = json!({"namespace": "shop", "name": "data", "uid": "claim"});
        volume["spec"] = json!({"claimRef": claim, "persistentVolumeReclaimPolicy": "Delete"});
        self.store("persistentvolumes/data", "v1 PersistentVolume", volume);
    }

    fn import(&self, objects: &[u8]) {
        tool(&self.server, ["import", "-"]).stdin(objects).run().expect(0);
    }

    fn backup(&self) -> String {
        self.path("monday.db")
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    /// Deletes the namespace as Kubernetes does. Its volume stays, and another service takes over
    /// its address.
    fn lose_namespace(&self) {
        let keys = tool(&self.server, words("get /registry/ --prefix --keys-only")).run().expect(0);
        for key in keys.stdout_text().lines().filter(|key| key.contains("/shop")) {
            tool(&self.server, ["del", key]).run().expect(0);
        }
        self.import(include_bytes!("after.jsonl.zst"));
    }
}

fn varint(number: usize) -> Vec<u8> {
    match number {
        ..0x80 => vec![number as u8],
        _ => [vec![number as u8 | 0x80], varint(number >> 7)].concat(),
    }
}

/// The fields of an object with a finalizer.
fn held(uid: &str, is_deleted: bool) -> Value {
    let mut object = json!({"metadata": {"uid": uid, "finalizers": ["example.com/hold"]}});
    if is_deleted {
        object["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z".into();
    }
    object
}

/// The fields of an object whose controller is `db` of this `API-VERSION KIND`.
fn owned_by(kind: &str) -> Value {
    let (version, kind) = kind.split_once(' ').unwrap();
    json!({"metadata": {"ownerReferences": [{"apiVersion": version, "kind": kind, "name": "db", "controller": true}]}})
}

/// Fails the test unless stderr has each of the texts.
#[track_caller]
fn assert_says(finished: &Finished, texts: &[&str]) {
    for text in texts {
        assert!(messages(finished).contains(text), "{text}: {finished}");
    }
}

/// Stderr, with a fixed name in place of the random field manager.
fn messages(finished: &Finished) -> String {
    let manager = regex::Regex::new("--field-manager etcdtool-[0-9a-f]{8}").unwrap();
    let fixed = "--field-manager etcdtool-5f3a9c1e";
    manager.replace_all(finished.stderr_text(), fixed).into_owned()
}

/// Fails the test unless docs/kubernetes.md has the command with this output, or after a line `…`
/// with its end.
fn assert_documented(command: &str, output: &str) {
    let page = crate::manual::page("kubernetes");
    let (_, shown) = page.split_once(&format!("$ {command}\n")).unwrap();
    let shown = shown.split("```").next().unwrap();
    let end = shown.strip_prefix("…\n");
    let is_same = end.map_or(shown == output, |end| output.ends_with(end));
    assert!(is_same, "docs/kubernetes.md differs from:\n$ {command}\n{output}");
}
