//! A cluster continues from its only survivor with the commands of the manual.

use std::path::Path;
use std::process::{Child, Stdio};

use rustix::process::Signal;

use crate::maintenance::snapshot::Folder;
use crate::manual::{scripts, section};
use crate::support::{
    Finished, Members, Program, Version, free_url, in_parallel, offline, signal, spawn, versions,
    wait_for,
};

/// The commands of the page, with the addresses and files of the test.
struct Page {
    replaced: Vec<(&'static str, String)>,
    path: String,
    endpoint: String,
    folder: Folder,
}

impl Page {
    /// The only block that contains `text`.
    fn block(&self, text: &str) -> String {
        let adding = section("maintenance", "Add a member").replace("/var/lib/etcd", "m2");
        let blocks = scripts(&(section("restore", "The majority is lost") + &adding));
        let mut found = blocks.into_iter().filter(|block| block.contains(text));
        let block = found.next().unwrap();
        assert!(found.next().is_none(), "{text}");
        let replaced = self.replaced.iter();
        replaced.fold(block, |block, (from, to)| block.replace(from, to))
    }

    fn run(&self, text: &str) -> Finished {
        let program = Program::new("sh", ["-euc", &self.block(text)]);
        let program = program.in_folder(&self.folder.path(""));
        let program = program.env("ETCDTOOL_ENDPOINTS", &self.endpoint);
        program.env("PATH", &self.path).run().expect(0)
    }

    fn start(&self, block: &str) -> Server {
        let block = block.replace("etcd --data-dir", "exec etcd --data-dir");
        Server(spawn(|command| {
            command
                .args(["sh", "-euc", &block])
                .current_dir(self.folder.path(""))
                .env("PATH", &self.path)
                .stdin(Stdio::null())
                .stdout(Stdio::null())
                .stderr(Stdio::null());
        }))
    }
}

/// A member's process.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        signal(self.0.id() as i32, Signal::TERM);
        let _ = self.0.wait();
    }
}

fn continue_from_survivor(version: &Version) {
    let mut old = Members::start(version, 3, &[]);
    old.tool(["put", "kept", "1"]).run().expect(0);
    let listed = old.tool(["member", "list", "-o", "json"]).run().json();
    let mut members = listed["members"].as_array().unwrap().iter();
    let survivor = members.find(|it| it["name"] == "m1").unwrap();
    let client_url = old.client_urls[0].clone();
    let has_key = || {
        let get = [
            "get",
            "kept",
            "--raw",
            "--consistency",
            "s",
            "--endpoints",
            &client_url,
        ];
        offline(get).run().stdout_text() == "1"
    };
    wait_for("the write at m1", has_key);
    old.stop(2);
    old.stop(1);
    wait_for("a hint at the page", || {
        let refused = old.tool(["move-leader"]).run();
        refused.stderr_text().contains("help lost-majority")
    });
    old.stop(0);

    let data = old.database(0).ancestors().nth(3).unwrap().to_owned();
    let ours = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let etcd = version.program("etcd");
    let path = [ours, etcd.parent().unwrap()].map(|it| it.display().to_string());
    let page = Page {
        replaced: vec![
            ("http://10.0.0.1:2379", client_url.clone()),
            (
                "http://10.0.0.1:2380",
                survivor["peer_urls"][0].as_str().unwrap().to_owned(),
            ),
            ("http://10.0.0.2:2379", free_url()),
            ("http://10.0.0.2:2380", free_url()),
            ("/var/lib/etcd", data.display().to_string()),
        ],
        path: format!("{}:{}", path.join(":"), std::env::var("PATH").unwrap()),
        endpoint: client_url.clone(),
        folder: Folder::new(),
    };
    let forced = page.block("--force-new-cluster");
    let alone = page.start(&forced);
    let listed = page.run("member list");
    assert_eq!(listed.stdout_text().lines().count(), 1, "{listed}");
    drop(alone);
    let _survivor = page.start(
        &forced
            .split_once('\n')
            .unwrap()
            .1
            .replace("--force-new-cluster", ""),
    );
    wait_for("the survivor", has_key);
    page.run("member add");
    let _new = page.start(&page.block("set -a"));
    page.run("member promote");
    let listed = page.run("member list");
    assert_eq!(
        listed.stdout_text().matches(", started, ").count(),
        2,
        "{listed}"
    );
    assert!(has_key());
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn cluster_continues_from_its_only_survivor() {
    in_parallel(&versions(), continue_from_survivor);
}
