//! kine, the server of k3s and k0s: a version that lists only directories, and a later one.

mod listing;
mod order;
mod requests;
mod txn;

use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

use etcdtool_client::Deadline;
use etcdtool_client::base::Reporter;
use tempfile::TempDir;

use crate::support::{
    Cluster, Finished, Program, Running, Terminal, block_on, both, connection_to, in_parallel,
    in_target, lines, newest, offline, offline_etcdctl, run, skip, spawn, wait_for, words,
};

/// A running kine, which listens only at a socket.
struct Kine {
    process: Child,
    folder: TempDir,
    endpoint: String,
    is_old: bool,
}

impl Kine {
    fn start(version: &str) -> Self {
        Self::start_in(version, tempfile::tempdir().unwrap())
    }

    /// Starts on the file `state.db` in this folder, which kine creates if it is missing.
    fn start_in(version: &str, folder: TempDir) -> Self {
        Self::start_program(&program(version), version, folder)
    }

    fn start_program(program: &Path, version: &str, folder: TempDir) -> Self {
        let endpoint = format!("unix://{}/kine.sock", folder.path().display());
        let process = spawn(|command| {
            command
                .arg(program)
                .args(["--listen-address", &endpoint, "--metrics-bind-address", "0"])
                // Without an interval, it compacts on request.
                .args(["--compact-interval", "0", "--compact-min-retain", "0", "--endpoint"])
                .arg(format!("sqlite://{}/state.db?_journal_mode=WAL", folder.path().display()))
                .stdin(Stdio::null())
                .stderr(Stdio::null());
        });
        let is_old = version == "0.14";
        let kine = Self { process, folder, endpoint, is_old };
        kine.run("get /k --wait-for-server 60s").expect(0);
        kine
    }

    fn tool(&self, line: &str) -> Program {
        offline(words(line)).env("ETCDTOOL_ENDPOINTS", &self.endpoint)
    }

    fn run(&self, line: &str) -> Finished {
        self.tool(line).run()
    }

    fn stdout(&self, line: &str) -> String {
        self.run(line).expect(0).stdout_text().to_owned()
    }

    /// Returns the revision.
    fn put(&self, key: &str, value: &str) -> i64 {
        let put = self.run(&format!("put {key} {value} -o json")).expect(0);
        put.json()["header"]["revision"].as_i64().unwrap()
    }

    fn mod_revision(&self, key: &str) -> i64 {
        self.run(&format!("get {key} -o json")).json()["kvs"][0]["mod_revision"].as_i64().unwrap()
    }

    /// Deletes a key as the API server does.
    fn delete(&self, key: &str) {
        let revision = self.mod_revision(key);
        let txn = format!("mod(\"{key}\") = \"{revision}\"\n\ndel {key}\n\nget {key}\n\n");
        self.tool("txn").stdin(txn).run().expect(0);
    }
}

impl Drop for Kine {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn program(version: &str) -> PathBuf {
    let program = in_target(&format!("kine/{version}/kine"));
    if !program.exists() {
        skip("needs kine, which `make servers` builds with Go");
    }
    program
}

const VERSIONS: [&str; 2] = ["0.14", "0.18"];

fn each(test: impl Fn(&Kine) + Sync) {
    in_parallel(&VERSIONS, |version| test(&Kine::start(version)));
}

#[test]
#[ignore = "full: kine"]
fn terminal_claims_no_state_of_members() {
    each(|kine| {
        for (line, expected) in
            [("member list", "not checked"), ("health", "checked kine: reads\r")]
        {
            let (shown, code) = Terminal::start(kine.tool(line)).end();
            assert!(code == 0 && shown.contains(expected), "{shown}");
        }
    });
}

#[test]
#[ignore = "full: kine"]
fn preview_works_without_the_lookup_of_a_lease() {
    each(|kine| {
        let preview = kine.run("put /k v --lease 3c --dry-run").expect(0);
        assert!(!preview.stderr_text().contains("does not exist"), "{preview}");
        kine.run("put /k v --lease 3c").expect(0);
    });
}

#[test]
#[ignore = "full: kine"]
fn reads_are_those_of_etcd() {
    each(|kine| {
        let etcd = Cluster::start(&newest(), 1, &[]);
        let keys = ["/a/", "/a/b", "/a/b/c", "/a/b_c", "/a/bxc", "/a/B", "/a/é", "/ab", "/b/1"];
        // The second write of a key is not the last write of all.
        for (key, value) in keys.iter().chain(&keys[1..3]).zip((0..20).rev()) {
            kine.put(key, &value.to_string());
            run(&etcd, &format!("put {key} {value}")).expect(0);
        }
        for line in [
            "get /a --prefix",
            "get /a/ --prefix --keys-only",
            "get /a/b_ --prefix",
            "get /a/b /a/bxc",
            "get /a/b /b --limit 6 --keys-only",
            "get /a/ --prefix --limit 2",
            "get /a/ --prefix --sort-by MODIFY --order DESCEND --limit 3",
            "get /a/ --prefix --sort-by VALUE --keys-only",
            "get /a/b --consistency s",
            "get /none/ --prefix",
            "count /a/ --prefix",
            "count /a/b --prefix",
            "ls /a/",
            "tree /a/",
        ] {
            let expected = run(&etcd, line);
            let found = kine.run(line).expect(expected.code);
            assert_eq!(found.stdout_text(), expected.stdout_text(), "{found}");
        }
        // A key outside of a directory can be listed only by later versions.
        kine.put("plain", "1");
        let listed = kine.run("get pla --prefix --keys-only");
        assert_eq!(
            (listed.code, listed.stdout_text().trim()),
            if kine.is_old { (1, "") } else { (0, "plain") }
        );
    });
}

#[test]
#[ignore = "full: kine"]
fn export_has_all_keys_of_several_pages() {
    each(|kine| {
        let keys = 1200;
        block_on(async {
            let connection =
                connection_to(&[&kine.endpoint], Deadline::never(), Reporter::silent());
            let mut kv = connection.kv().await.unwrap();
            for number in 0..keys {
                kv.put(format!("/registry/pods/p{number}"), "v", None).await.unwrap();
            }
        });
        let file = kine.folder.path().join("all.jsonl");
        let export = format!("export {}", file.display());
        let all = kine.run(&export).expect(i32::from(kine.is_old));
        if kine.is_old {
            assert!(all.stderr_text().contains("keys start with /"), "{all}");
            kine.run(&format!("{export} --prefix /")).expect(0);
        }
        let text = std::fs::read_to_string(file).unwrap();
        assert_eq!(text.matches("/registry/pods/p").count(), keys);
        assert_eq!(kine.stdout("count /registry/pods/p1 --prefix").trim(), "311");
    });
}

#[test]
#[ignore = "full: kine"]
fn history_and_watch_have_the_changes_of_their_range() {
    each(|kine| {
        let first = kine.put("/h/a1", "old");
        kine.put("/h/b", "other");
        let mut past = Running::start(kine.tool(&format!("watch /h/a --prefix --rev {first}")));
        assert_eq!(lines(&mut past, 3), ["PUT", "/h/a1", "old"]);
        kine.put("/h/b", "more");
        let second = kine.put("/h/a1", "new");
        kine.delete("/h/a1");
        assert_eq!(lines(&mut past, 6), ["PUT", "/h/a1", "new", "DELETE", "/h/a1", ""]);
        // A watch of new events has none of the past.
        kine.put("/w/k", "past");
        let is_done = AtomicBool::new(false);
        let watch = || {
            let first = lines(&mut Running::start(kine.tool("watch /w/k")), 3);
            is_done.store(true, Ordering::SeqCst);
            first
        };
        let write = || {
            wait_for("an event", || {
                kine.put("/w/k", "new");
                is_done.load(Ordering::SeqCst)
            });
        };
        assert_eq!(both(watch, write).0, ["PUT", "/w/k", "new"]);
        let kinds = |line: &str| {
            let changes = kine.stdout(&format!("history {line} -o jsonl"));
            ["\"old\"", "\"new\"", "/h/b"].map(|text| changes.contains(text))
        };
        assert_eq!(kinds("/h/a --prefix"), [true, true, false]);
        assert_eq!(kine.stdout("history /h/none"), "");

        kine.put("/h/a2", "new");
        let last = kine.put("/h/b", "last");
        let compact = format!("compaction {} --endpoints {}", last - 1, kine.endpoint);
        offline_etcdctl(&newest(), words(&compact)).run().expect(0);
        wait_for("the compaction", || kine.run(&format!("get /h/a1 --rev {second}")).code != 0);
        assert_eq!(kinds("/h/a --prefix"), [false, true, false]);
    });
}

#[test]
#[ignore = "full: kine"]
fn kube_commands_show_living_objects() {
    each(|kine| {
        let namespace = r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}"#;
        kine.put("/registry/namespaces/default", namespace);
        for color in ["blue", "green"] {
            let map = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"colors","namespace":"default"},"data":{"wall":"COLOR"}}"#;
            kine.put("/registry/configmaps/default/colors", &map.replace("COLOR", color));
        }
        assert!(kine.stdout("kube get cm -A").contains("colors"));
        let log = kine.stdout("kube log cm/colors -n default");
        assert!(log.contains("blue -> green") && !log.contains("deleted"), "{log}");
        let held = r#"{"apiVersion":"v1","kind":"PersistentVolume","spec":{"persistentVolumeReclaimPolicy":"Delete"},"metadata":{"name":"held","finalizers":["a.io/b"],"deletionTimestamp":"2026-01-01T00:00:00Z"}}"#;
        kine.put("/registry/persistentvolumes/held", held);
        let folder = tempfile::tempdir().unwrap();
        let undelete = kine.tool("kube undelete pv/held --verify-after 1ms");
        undelete.in_folder(folder.path()).run().expect(0);
        kine.run("kube check").expect(0);
        kine.delete("/registry/configmaps/default/colors");
        assert!(kine.stdout("kube log cm/colors -n default").contains("deleted"));
    });
}

#[test]
#[ignore = "full: kine"]
fn kine_is_healthy_and_other_commands_name_it() {
    each(|kine| {
        assert_eq!(kine.stdout("health"), "healthy\n");
        for line in ["health --ready", "health --live", "endpoint health --cluster", "ping"] {
            kine.run(line).expect(0);
        }
        kine.run("health --deep").expect(6);
        let revision = kine.put("/k", "v");
        let backup = kine.folder.path().join("backup.db");
        for line in [
            "del /k",
            "put /k w --if-value v",
            "put /k w --ttl 9 --keep-alive -- true",
            "lease list",
            "lock /l -- true",
            "alarm list",
            "defrag",
            "defrag --cluster",
            "space",
            "top --count 1",
            "upgrade check",
            "member remove 1",
            "move-leader",
            "endpoint hashkv",
            "user list",
            &format!("compaction {revision}"),
            &format!("snapshot save {}", backup.display()),
            &format!("backup create {}", kine.folder.path().display()),
            &format!("backup follow {}", kine.folder.path().display()),
        ] {
            let failed =
                offline(["--endpoints", &kine.endpoint].into_iter().chain(words(line))).run();
            assert!(
                failed.code != 0 && failed.to_string().contains("the server is kine"),
                "{failed}"
            );
        }
        assert_eq!(kine.stdout("get /k --print-value-only"), "v\n");
    });
}

#[test]
fn database_file_is_named_and_not_called_damaged() {
    let file = crate::support::file("state.db", &[&b"SQLite format 3\0"[..], &[0; 8176]].concat());
    let failed = offline(["kube", "get", "ns", "--from", file.to_str().unwrap()]).run().expect(1);
    assert!(failed.stderr_text().contains("kine.sock"), "{failed}");
    assert!(!failed.stderr_text().contains("damaged"), "{failed}");
}
