//! `snapshot save`: complete and verified files.

mod compressed;
mod contents;
mod damage;
mod data_directory;
mod in_place;
pub(crate) mod interrupted;
mod leftovers;
mod owner;
mod replaced;
mod restored;
mod stopped;
mod zip;

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use rustix::process::Signal;

use crate::conventions::schema::check;
use crate::support::{
    Cluster, EtcdLine, Program, Running, Servers, Terminal, Version, free_url, isolated_command,
    newest, normalize, run, signal, tool, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// The size of a value that makes a snapshot come in many pieces.
const LARGE: usize = 1_000_000;

/// A test's temporary folder.
pub(crate) struct Folder(tempfile::TempDir);

impl Folder {
    pub(crate) fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn names(&self) -> Vec<String> {
        let entries = std::fs::read_dir(self.0.path()).unwrap();
        let mut names: Vec<_> =
            entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }
}

fn save(server: &Cluster, file: &Path, flags: &str) -> Program {
    let line = ["snapshot", "save", file.to_str().unwrap()];
    tool(server, line.into_iter().chain(words(flags)))
}

pub(crate) fn fill(server: &Cluster) {
    let put = tool(server, ["put", "large"]).stdin(vec![b'x'; LARGE]);
    put.run().expect(0);
}

/// Restores the snapshot with the real etcdutl, which verifies the checksum.
fn restore(version: &Version, file: &Path, folder: &Path) {
    // etcd 3.4 has no etcdutl.
    let has_etcdutl = version.at_least(&[3, 5]);
    let program = version.program(if has_etcdutl { "etcdutl" } else { "etcdctl" });
    let mut command = isolated_command(program);
    command.env("ETCDCTL_API", "3").args(["snapshot", "restore"]);
    let status = command.arg(file).arg("--data-dir").arg(folder).output().unwrap();
    assert!(status.status.success(), "{}", String::from_utf8_lossy(&status.stderr));
}

#[test]
fn snapshot_is_complete_and_readable_only_by_its_owner() {
    SERVERS.each(|server| {
        let folder = Folder::new();
        let file = folder.path("backup.db");
        fill(server);
        let saved = save(server, &file, "-o json").run().expect(0);
        let document = saved.json();
        check("snapshot-save", &document);
        let metadata = file.metadata().unwrap();
        assert_eq!(metadata.permissions().mode() & 0o777, 0o600);
        assert_eq!(document["size"], metadata.len());
        assert_eq!(document["endpoint"], server.endpoints[0].as_str());
        assert_eq!(document["version"], server.version.to_string().as_str());
        let has_version = !document["storage_version"].as_str().unwrap().is_empty();
        assert_eq!(has_version, server.version.at_least(&[3, 6]));
        let checksum: String = std::fs::read(&file)
            .unwrap()
            .iter()
            .rev()
            .take(32)
            .rev()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        assert_eq!(document["sha256"], checksum.as_str());
        restore(&server.version, &file, &folder.path("data"));
        let streamed = save(server, Path::new("-"), "").run().expect(0);
        std::fs::write(&file, &streamed.stdout).unwrap();
        restore(&server.version, &file, &folder.path("streamed"));
        let plain = save(server, &file, "").run().expect(0);
        assert!(
            plain.stdout_text().starts_with(&format!("Snapshot saved at {}\n", file.display())),
            "{plain}"
        );
        for format in ["table", "jsonl", "yaml"] {
            let shown = save(server, &file, &format!("-o {format}")).run().expect(0);
            assert!(shown.stdout_text().contains("backup.db"), "{shown}");
        }
        assert_eq!(folder.names(), ["backup.db", "data", "streamed"]);
    });
}

#[test]
fn restored_snapshot_has_the_keys() {
    let server = SERVERS.newest();
    run(server, "put kept over").expect(0);
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(server, &file, "").run().expect(0);
    let data = folder.path("data");
    restore(&server.version, &file, &data);
    let url = free_url();
    let _member = Running::start(EtcdLine::new(&server.version, &data, &url).program());
    let line = format!("get kept --raw --endpoints {url}");
    wait_for("the restored member", || run(server, &line).stdout == b"over");
}

#[test]
fn snapshot_to_stdout_has_no_other_output() {
    let server = SERVERS.newest();
    let line = format!("{} snapshot save - > /dev/full", env!("CARGO_BIN_EXE_etcdtool"));
    let full = Program::new("sh", ["-c", &line]).at(server).run().expect(1);
    assert!(full.stderr_text().contains("it is incomplete"), "{full}");
    let folder = Folder::new();
    let (it, pipe) = (folder.path("it"), folder.path("pipe"));
    let (it_is, pipe_is) = (it.display(), pipe.display());
    let save_to = format!("{} snapshot save", env!("CARGO_BIN_EXE_etcdtool"));
    for (number, line) in [
        format!("{save_to} /dev/stdout > {it_is}"),
        format!("mkfifo {pipe_is}; cat {pipe_is} > {it_is} & {save_to} {pipe_is}; wait"),
    ]
    .iter()
    .enumerate()
    {
        let streamed = Program::new("sh", ["-c", line]).at(server).run().expect(0);
        assert!(streamed.stderr_text().contains("checksum verified"), "{streamed}");
        restore(&newest(), &it, &folder.path(&number.to_string()));
        std::fs::remove_file(&it).unwrap();
    }
    for flags in ["-o json", "-o table", "-w simple"] {
        save(server, Path::new("-"), flags).run().expect(2);
    }
    let mut terminal = Terminal::start(save(server, Path::new("-"), ""));
    terminal.wait_for("a snapshot can't be written to a terminal");
    assert_eq!(terminal.end().1, 2);
}

#[test]
fn snapshot_save_refuses_invalid_paths() {
    let server = SERVERS.newest();
    for line in ["save", "save a b", "save /", "save /no/such/folder/x", "save ''"] {
        let refused = run(server, &format!("snapshot {line} --endpoints 127.0.0.1:1"));
        refused.expect(2);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn snapshot_is_taken_from_a_follower() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let folder = Folder::new();
    let leader = |cluster: &Cluster| {
        let status = run(cluster, "endpoint status -o json").json();
        let rows = status["endpoints"].as_array().unwrap();
        let leads = |row: &&serde_json::Value| row["status"]["is_leader"] == true;
        let leader = rows.iter().find(leads).unwrap();
        leader["endpoint"].as_str().unwrap().to_owned()
    };
    let chosen = || {
        let saved = save(&cluster, &folder.path("backup.db"), "").run();
        let stderr = normalize(saved.expect(0).stderr_text());
        assert!(stderr.starts_with("from http://127.0.0.1:[port] at revision 1: "), "{stderr}");
        let saved = save(&cluster, &folder.path("backup.db"), "-o json").run();
        let saved = saved.expect(0);
        assert_eq!(saved.stderr_text(), "");
        saved.json()["endpoint"].as_str().unwrap().to_owned()
    };
    assert_ne!(chosen(), leader(&cluster));
    signal(cluster.pids[0], Signal::KILL);
    wait_for("a leader without it", || run(&cluster, "put a b --command-timeout 1s").code == 0);
    let rest = [cluster.endpoints[1].clone(), cluster.endpoints[2].clone()];
    let flags = format!("-o json --endpoints 127.0.0.1:1,{}", rest.join(","));
    let saved = save(&cluster, &folder.path("backup.db"), &flags).run().expect(0);
    let endpoint = saved.json()["endpoint"].as_str().unwrap().to_owned();
    assert!(rest.contains(&endpoint));
    // It also works without a quorum, when the snapshot may be all that is left of the cluster.
    signal(cluster.pids[1], Signal::KILL);
    let last = format!("--endpoints {}", cluster.endpoints[2]);
    let alone = || save(&cluster, &folder.path("backup.db"), &last).run().expect(6);
    wait_for("the loss to be seen", || alone().stderr_text().contains("has no leader"));
    let unreachable =
        save(&cluster, &folder.path("backup.db"), "--endpoints 127.0.0.1:1,127.0.0.1:2");
    let unreachable = unreachable.run().expect(3);
    assert_eq!(unreachable.stderr_text().matches("cause: ").count(), 2, "{unreachable}");
}
