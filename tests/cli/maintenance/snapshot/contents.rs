//! `snapshot status` and `snapshot check`: backups and databases, read without a server.

use std::path::Path;

use serde_json::{Value, json};

use super::{Folder, SERVERS, restore, save};
use crate::conventions::schema::check;
use crate::support::{
    Cluster, EtcdLine, Program, Running, Version, both, free_url, offline, offline_line, run,
    wait_for, words,
};

fn read(command: &str, file: &Path, flags: &str) -> Program {
    let line = ["snapshot", command, file.to_str().unwrap()];
    offline(line.into_iter().chain(words(flags)))
}

fn status(file: &Path) -> Value {
    let status = read("status", file, "-o json").run().expect(0).json();
    check("snapshot-status", &status);
    status
}

/// The status that the tool of that version of etcd shows.
fn expected(version: &Version, file: &Path) -> Value {
    let name = if version.at_least(&[3, 5]) { "etcdutl" } else { "etcdctl" };
    let line = ["snapshot", "status", file.to_str().unwrap(), "-w", "json"];
    let program = Program::new(version.program(name), line).env("ETCDCTL_API", "3");
    program.run().expect(0).json()
}

/// Old and new values, a deleted key and a lease.
fn fill(server: &Cluster) {
    for line in [
        "put status/a/1 old",
        "put status/a/1 intact",
        "put status/a/2 x",
        "put status/b x",
        "put status/gone x",
        "del status/gone",
        "lease grant 1000",
    ] {
        run(server, line).expect(0);
    }
}

#[test]
fn status_is_that_of_etcds_own_tool() {
    SERVERS.each_version(|server| {
        fill(server);
        run(server, "user add status --no-password").expect(0);
        let folder = Folder::new();
        let file = folder.path("backup.db");
        save(server, &file, "").run().expect(0);
        run(server, "user delete status").expect(0);
        let (ours, theirs) = (status(&file), expected(&server.version, &file));
        for (field, name) in [("hash", "hash"), ("revision", "revision"), ("size", "totalSize")] {
            assert_eq!(ours[field], theirs[name], "{field}: {ours} {theirs}");
        }
        if server.version.at_least(&[3, 6]) {
            assert_eq!(ours["keys"], theirs["totalKey"]);
            // The cluster decides on it some seconds after its start.
            let version = theirs["version"].as_str().filter(|it| !it.is_empty());
            assert_eq!(ours["storage_version"].as_str(), version);
        }
        assert_eq!(ours["checksum"], "correct");
        assert_eq!(ours["in_use"], false);
        assert_eq!(ours["members"].as_array().unwrap().len(), 1);
        assert!(ours["leases"].as_u64() >= Some(1), "{ours}");
        assert!(ours["users"].as_u64() >= Some(1), "{ours}");
        let prefixes = ours["prefixes"].as_array().unwrap();
        // The size of a key and its value is 10 + 6 and 10 + 1 bytes.
        let row = json!({"key": "status/a/", "keys": 2, "bytes": 27});
        assert!(prefixes.contains(&row), "{ours}");
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_running_members_database_can_be_read() {
    let server = SERVERS.newest();
    fill(server);
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(server, &file, "").run().expect(0);
    let data = folder.path("data");
    restore(&server.version, &file, &data);
    let before = status(&data);
    assert_eq!(before["in_use"], false);
    assert_eq!(before["checksum"], "missing");
    assert_eq!(before["keys"], status(&file)["keys"]);
    let url = free_url();
    let path = data.to_str().unwrap();
    let _member = Running::start(EtcdLine::new(&server.version, &data, &url).program());
    let line = format!("put status/live x --endpoints {url}");
    wait_for("the restored member", || run(server, &line).code == 0);
    wait_for("the key in the file", || {
        let live = status(&data);
        assert_eq!(live["in_use"], true);
        live["keys"].as_u64() == before["keys"].as_u64().map(|keys| keys + 1)
    });
    for command in ["status", "check"] {
        let shown = read(command, &data, "").run().expect(0);
        let text = shown.stdout_text();
        assert!(text.contains("etcd is running on the file"), "{shown}");
    }
    // While etcd writes, each export has the keys of one revision: the backup's keys and the new
    // key. Another test may have been about to delete one of its keys.
    let export = |from: &Path| {
        let line = format!("export --prefix status/ --from {}", from.display());
        let exported = offline_line(&line).run().expect(0);
        exported.stdout_text().lines().count()
    };
    let saved = export(&file);
    for number in 0..20 {
        let line = format!("put status/live {number} --endpoints {url}");
        let (put, exported) = both(|| run(server, &line), || export(&data));
        put.expect(0);
        assert_eq!(exported, saved + 1);
    }
    wait_for("the last value in the file", || {
        offline_line(&format!("get status/live --raw --from {path}")).run().stdout == b"19"
    });
}

#[test]
fn damage_is_found_and_named() {
    let folder = Folder::new();
    let file = folder.path("backup.db");
    fill(SERVERS.newest());
    save(SERVERS.newest(), &file, "").run().expect(0);
    let sound = std::fs::read(&file).unwrap();
    let result = |code: i32| {
        let checked = read("check", &file, "-o json").run().expect(code).json();
        check("snapshot-check", &checked);
        assert_eq!(checked["ok"], code == 0);
        checked
    };
    assert_eq!(result(0)["checksum"], "correct");
    let plain = read("check", &file, "").run().expect(0);
    assert_eq!(plain.stdout_text(), format!("{}: no damage\n", file.display()));

    // A value.
    let mut damaged = sound.clone();
    let place = damaged.windows(6).position(|it| it == b"intact").unwrap();
    damaged[place] = b'I';
    std::fs::write(&file, &damaged).unwrap();
    let checked = result(6);
    assert_eq!((&checked["checksum"], &checked["damage"]), (&json!("wrong"), &Value::Null));
    read("status", &file, "").run().expect(6);

    std::fs::write(&file, &sound[..sound.len() / 2]).unwrap();
    let checked = result(6);
    assert_eq!(checked["damage"]["message"], "the end of the file is missing");
    let status = read("status", &file, "").run().expect(6);
    assert!(status.stderr_text().contains("the end of the file is missing"), "{status}");

    let absent = read("check", &folder.path("absent"), "").run().expect(2);
    assert!(absent.stderr_text().contains("no such file"), "{absent}");
}
