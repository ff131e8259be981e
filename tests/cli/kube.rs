//! `kube`, on the values that a real API server has written: a namespace in `before.jsonl.zst`, and what was left and made
//! after its deletion in `after.jsonl.zst`.

mod checking;
mod comparing;
mod encrypting;
mod judging;
mod reading;
mod restoring;

use std::path::Path;

use crate::support::{Cluster, Version, newest, tool, words};

/// Objects of one cluster, and a backup of it.
struct Kubernetes {
    server: Cluster,
    folder: tempfile::TempDir,
}

const KEYS: &str = concat!(
    "--encryption-config ",
    env!("CARGO_MANIFEST_DIR"),
    "/tests/cli/kube/encryption.yaml"
);

impl Kubernetes {
    fn start() -> Self {
        Self::of_version(&newest())
    }

    fn of_version(version: &Version) -> Self {
        let kubernetes = Self {
            server: Cluster::start(version, 1, &[]),
            folder: tempfile::tempdir().unwrap(),
        };
        kubernetes.import(include_bytes!("kube/before.jsonl.zst"));
        let backup = kubernetes.backup();
        tool(&kubernetes.server, ["snapshot", "save", &backup])
            .run()
            .expect(0);
        kubernetes
    }

    fn import(&self, objects: &[u8]) {
        tool(&self.server, ["import", "-"])
            .stdin(objects)
            .run()
            .expect(0);
    }

    fn backup(&self) -> String {
        self.path("monday.db")
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    /// Deletes the namespace as Kubernetes does. Its volume stays, and another service takes over its address.
    fn lose_namespace(&self) {
        let keys = tool(&self.server, words("get /registry/ --prefix --keys-only"))
            .run()
            .expect(0);
        for key in keys
            .stdout_text()
            .lines()
            .filter(|key| key.contains("/shop"))
        {
            tool(&self.server, ["del", key]).run().expect(0);
        }
        self.import(include_bytes!("kube/after.jsonl.zst"));
    }
}

/// Fails the test unless docs/kubernetes.md has the command with this output.
fn assert_documented(command: &str, output: &str) {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/kubernetes.md");
    let page = std::fs::read_to_string(page).unwrap();
    let example = format!("$ {command}\n{output}");
    assert!(
        page.contains(&example),
        "docs/kubernetes.md lacks this example:\n{example}"
    );
}
