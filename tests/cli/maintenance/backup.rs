//! `backup`: checked snapshots in a directory, with retention and monitoring.

mod azure;
mod bucket;
mod credentials;
mod documented;
mod encrypted;
mod faults;
pub(crate) mod follow;
mod laws;
mod named_cluster;
mod pipe;
mod profiles;
mod restore;
mod slow_receiver;
mod source;
mod transfers;

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::{Duration, SystemTime};

use rustix::process::Signal;
use serde_json::Value;

use super::snapshot::Folder;
use super::snapshot::interrupted::{damaging_endpoint, large, stalling_endpoint};
use crate::conventions::schema::check;
use crate::support::{
    Cluster, Finished, Program, Running, Servers, Terminal, in_parallel, newest, offline, tool,
    wait_for, words,
};

static SERVERS: Servers = Servers::new();

fn create(server: &Cluster, folder: &Folder, flags: &str) -> Program {
    let directory = folder.path("");
    let line = ["backup", "create", directory.to_str().unwrap()];
    tool(server, line.into_iter().chain(words(flags)))
}

/// Runs a command that only reads or removes backups.
fn run(command: &str, folder: &Folder, flags: &str) -> Finished {
    program(command, folder, flags).run()
}

fn program(command: &str, folder: &Folder, flags: &str) -> Program {
    let directory = folder.path("");
    let line = ["backup", command, directory.to_str().unwrap()];
    offline(line.into_iter().chain(words(flags)))
}

/// Copies a backup to the name of another time and cluster.
fn copy(folder: &Folder, from: &str, to: &str) {
    for extension in ["db", "json"] {
        let path = |name: &str| folder.path(&format!("{name}.{extension}"));
        std::fs::copy(path(from), path(to)).unwrap();
    }
}

fn listed(folder: &Folder) -> Vec<Value> {
    let list = run("list", folder, "-o json").expect(0).json();
    check("backup-list", &list);
    assert_eq!(list.get("ok"), None);
    list["backups"].as_array().unwrap().clone()
}

#[test]
fn backup_is_complete_checked_and_listed() {
    SERVERS.each(|server| {
        let folder = Folder::new();
        tool(server, ["put", "backup", "1"]).run().expect(0);
        let created = create(server, &folder, "-o json").run().expect(0).json();
        check("backup-create", &created);
        let name = created["name"].as_str().unwrap();
        let files = [format!("{name}.db"), format!("{name}.json")];
        assert_eq!(folder.names(), files);
        let record = std::fs::read(folder.path(&files[1])).unwrap();
        let record: Value = serde_json::from_slice(&record).unwrap();
        check("backup-file", &record);
        assert_eq!(created["backup"], record);
        let file = created["file"].as_str().unwrap();
        let status = ["snapshot", "status", file, "-o", "json"];
        let status = offline(status).run().expect(0).json();
        assert_eq!(status["revision"], record["revision"]);
        assert_eq!(status["keys"], record["keys"]);

        let second = create(server, &folder, "").run().expect(0);
        assert!(second.stdout_text().starts_with("saved "), "{second}");
        let list = listed(&folder);
        assert_eq!(list.len(), 2);
        assert_eq!(list[0]["name"], name);
        assert_eq!(list[0]["error"], Value::Null);
        assert_eq!(list[0]["etcd_version"], server.version.to_string());

        let fresh = run("status", &folder, "-o json").expect(0).json();
        check("backup-status", &fresh);
        assert_eq!(fresh["clusters"][0]["newest"], list[1]);
        let etcd = server.version.program("etcd");
        let boot = format!("--boot --etcd {}", etcd.display());
        let booted = run("check", &folder, &boot).expect(0);
        let expected = format!("etcd {} started on a copy", server.version);
        assert!(booted.stderr_text().contains(&expected), "{booted}");
        assert_eq!(booted.stdout_text().lines().count(), 1);
    });
}

/// Starts a backup into a missing directory, and waits for the offer to create that.
fn offered(directory: &Path) -> Terminal {
    let line = ["backup", "create", directory.to_str().unwrap()];
    let mut terminal = Terminal::start(tool(SERVERS.newest(), line));
    terminal.wait_for("Create it? [y/N] ");
    terminal
}

#[test]
fn missing_directory_is_created_with_yes_only_on_a_terminal() {
    let folder = tempfile::tempdir().unwrap();
    let directory = folder.path().join("new");
    let line = ["backup", "create", directory.to_str().unwrap(), "--yes"];
    assert_ne!(tool(SERVERS.newest(), line).run().code, 0);
    assert!(!directory.exists());
    assert_eq!(Terminal::start(tool(SERVERS.newest(), line)).end().1, 0);
    assert_eq!(std::fs::read_dir(directory).unwrap().count(), 2);
}

#[test]
fn missing_directory_is_created_if_a_person_agrees() {
    let folder = tempfile::tempdir().unwrap();
    let directory = folder.path().join("backups/etcd");
    let line = ["backup", "create", directory.to_str().unwrap()];
    for script in [r#""$@"; exit"#, r#"set -m; "$@" & wait $!"#] {
        let program = tool(SERVERS.newest(), line).started_by(&["bash", "-c", script, "bash"]);
        let (shown, code) = Terminal::start(program).end();
        assert_eq!((code, shown.contains("[y/N]")), (2, false), "{shown}");
    }
    for (answer, code) in [("n", 2), ("y", 0)] {
        let mut terminal = offered(&directory);
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        assert_eq!(directory.exists(), answer == "y");
    }
    let mode = directory.metadata().unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o700);
}

#[test]
#[ignore = "slow: waits until the offer expires"]
fn unattended_job_with_a_terminal_fails_for_a_missing_directory() {
    let folder = tempfile::tempdir().unwrap();
    let directory = folder.path().join("unmounted");
    assert_eq!((offered(&directory).end().1, directory.exists()), (2, false));
}

#[test]
fn backups_in_a_subdirectory_are_mentioned() {
    let folder = Folder::new();
    let below = folder.path("production");
    std::fs::create_dir(&below).unwrap();
    std::fs::create_dir(folder.path("empty")).unwrap();
    let line = ["backup", "create", below.to_str().unwrap()];
    tool(SERVERS.newest(), line).run().expect(0);
    let listed = run("list", &folder, "").expect(0);
    let note = format!("specify {}\n", below.display());
    assert!(listed.stderr_text().contains(&note), "{listed}");
}

#[test]
fn concurrent_backups_do_not_overwrite_each_other() {
    let server = SERVERS.newest();
    let folder = Folder::new();
    run("check", &folder, "").expect(6);
    in_parallel(&[(); 3], |()| {
        create(server, &folder, "").run().expect(0);
    });
    let backups = listed(&folder);
    assert_eq!(backups.len(), 3);
    assert!(backups.iter().all(|backup| backup["error"].is_null()));
    assert_eq!(folder.names().len(), 6);
}

#[test]
fn old_backups_are_removed_after_the_new_one_is_complete() {
    let server = SERVERS.newest();
    let folder = Folder::new();
    let first = create(server, &folder, "-o json").run().expect(0).json();
    let first = first["name"].as_str().unwrap();
    let (_, cluster) = first.rsplit_once('-').unwrap();
    let old = format!("etcd-20260801T100000Z-{cluster}");
    let other_cluster = ["etcd-20260731T100000Z-1", "etcd-20260801T100000Z-1"];
    copy(&folder, first, &old);
    for name in other_cluster {
        copy(&folder, first, name);
    }
    std::fs::write(folder.path("notes.db"), "not a backup").unwrap();
    create(server, &folder, "--keep-last 1 --endpoints 127.0.0.1:1").run().expect(3);
    assert_eq!(listed(&folder).len(), 4);
    let second = create(server, &folder, "--keep-last 1 -o json");
    let second = second.run().expect(0).json();
    assert_eq!(second["removed"], serde_json::json!([old, first]));
    let names: Vec<_> = listed(&folder).iter().map(|it| it["name"].clone()).collect();
    let second = second["name"].as_str().unwrap();
    assert_eq!(names, [other_cluster[0], other_cluster[1], second]);
    assert!(folder.names().contains(&"notes.db".to_owned()));
}

#[test]
fn prune_shows_reasons_and_asks() {
    let folder = Folder::new();
    let created = create(SERVERS.newest(), &folder, "-o json").run().expect(0);
    let created = created.json();
    let names = [
        "etcd-20260730T100000Z-1",
        "etcd-20260801T100000Z-1",
        "etcd-20260801T110000Z-1",
        "etcd-20260801T120000Z-2",
    ];
    for name in names {
        copy(&folder, created["name"].as_str().unwrap(), name);
    }
    let empty = run("prune", &folder, "--cluster-id 1").expect(2);
    assert!(empty.stderr_text().contains("the policy is empty"), "{empty}");
    let flags = "--cluster-id 1 --keep-last 1 --keep-daily 1";
    let dry = run("prune", &folder, &format!("{flags} --dry-run")).expect(0);
    let expected = "remove etcd-20260730T100000Z-1\nremove etcd-20260801T100000Z-1\n\
                    keep   etcd-20260801T110000Z-1: last, daily 2026-08-01\n";
    assert_eq!(dry.stdout_text(), expected);
    let dry = run("prune", &folder, &format!("{flags} --dry-run -o json"));
    check("backup-prune", &dry.expect(0).json());
    assert_eq!(listed(&folder).len(), 5);
    for (answer, code, left) in [("n", 5, 5), ("y", 0, 3)] {
        let mut terminal = Terminal::start(program("prune", &folder, flags));
        let shown = terminal.wait_for("Remove 2 backups out of 3? [y/N] ");
        assert!(shown.contains(names[0]) && !shown.contains(names[2]), "{shown}");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        assert_eq!(listed(&folder).len(), left);
    }
    run("prune", &folder, flags).expect(0);
    assert_eq!(listed(&folder).len(), 3);
}

#[test]
fn problems_are_listed_and_do_not_count_as_backups() {
    let folder = Folder::new();
    let created = create(SERVERS.newest(), &folder, "-o json").run().expect(0);
    let created = created.json();
    let good = created["name"].as_str().unwrap();
    let name = |hour: u32| format!("etcd-20260801T{hour:02}0000Z-1");
    for hour in 0..6 {
        copy(&folder, good, &name(hour));
    }
    let path = |hour: u32, extension: &str| folder.path(&format!("{}.{extension}", name(hour)));
    let record = std::fs::read_to_string(path(1, "json")).unwrap();
    std::fs::write(path(1, "json"), &record[..100]).unwrap();
    let newer = record.replace("\"format_version\": 1", "\"format_version\": 3");
    std::fs::write(path(2, "json"), newer).unwrap();
    std::fs::remove_file(path(3, "json")).unwrap();
    std::fs::remove_file(path(4, "db")).unwrap();
    let snapshot = std::fs::read(path(5, "db")).unwrap();
    std::fs::write(path(5, "db"), &snapshot[..snapshot.len() / 2]).unwrap();
    let list = listed(&folder);
    for (hour, problem) in [
        (1, "the JSON file cannot be used: damaged: EOF"),
        (2, "format version 3, but this etcdtool only reads up to version 2"),
        (3, "the JSON file is missing"),
        (4, "the snapshot is missing"),
        (5, "the snapshot does not match its JSON file"),
    ] {
        let backup = &list[hour];
        let shown = backup["error"].as_str().unwrap();
        assert!(shown.contains(problem), "{backup}");
        assert_eq!(backup["revision"], list[0]["revision"], "{backup}");
    }
    let status = run("status", &folder, "--cluster-id 1 -o json").expect(6).json();
    assert_eq!(status["clusters"][0]["newest"], list[0]);
    run("prune", &folder, "--cluster-id 1 --keep-last 1").expect(0);
    assert_eq!(listed(&folder), list);
    for (flags, code) in [("--cluster-id 1", 6), ("", 6), ("--all", 6)] {
        let checked = run("check", &folder, &format!("-o json {flags}")).expect(code).json();
        assert_eq!(checked["ok"], false);
    }
    copy(&folder, good, "etcd-20990801T100000Z-3");
    let future = run("status", &folder, "--cluster-id 3").expect(6);
    assert!(future.stdout_text().contains("no good backup"), "{future}");
    let (_, cluster) = good.rsplit_once('-').unwrap();
    let good_one =
        run("check", &folder, &format!("--cluster-id {cluster} -o json")).expect(0).json();
    check("backup-check", &good_one);
    assert_eq!(good_one["ok"], true);
    // The size and the checksum at the end are still right.
    let mut damaged = snapshot;
    damaged[0] ^= 1;
    std::fs::write(folder.path(&format!("{good}.db")), damaged).unwrap();
    let damaged = run("check", &folder, &format!("--cluster-id {cluster}")).expect(6);
    assert!(damaged.stdout_text().contains("damaged: "), "{damaged}");
    // Now it does not count as a good one.
    let status = run("status", &folder, &format!("--cluster-id {cluster}")).expect(6);
    assert!(status.stdout_text().contains("no good backup: damaged: "), "{status}");
}

/// The cluster has lost its data, and has the same ID again. The last backup before that is from a
/// machine whose clock is ahead.
#[test]
fn backups_with_a_higher_revision_are_not_replaced() {
    let server = SERVERS.newest();
    let folder = Folder::new();
    let first = create(server, &folder, "-o json").run().expect(0).json();
    let first = first["name"].as_str().unwrap();
    let (_, cluster) = first.rsplit_once('-').unwrap();
    let ahead = jiff::Timestamp::now() + Duration::from_mins(5);
    let old = format!("etcd-{}-{cluster}", ahead.strftime("%Y%m%dT%H%M%SZ"));
    copy(&folder, first, &old);
    let record = folder.path(&format!("{old}.json"));
    let text = std::fs::read_to_string(&record).unwrap();
    std::fs::write(&record, text.replace("\"revision\": ", "\"revision\": 9")).unwrap();
    for extension in ["db", "json"] {
        std::fs::remove_file(folder.path(&format!("{first}.{extension}"))).unwrap();
    }
    for is_first in [true, false] {
        let created = create(server, &folder, "--keep-last 1 -q").run().expect(0);
        let warning = format!("behind the backup {old}: ");
        assert_eq!(created.stderr_text().contains(&warning), is_first, "{created}");
        let backups = listed(&folder);
        assert_eq!(backups.len(), 2);
        assert_eq!(backups[0]["name"], *old);
    }
}

#[test]
fn status_fails_without_a_young_backup() {
    let folder = Folder::new();
    let none = run("status", &folder, "").expect(6);
    assert_eq!(none.stdout_text(), "no backup\n");
    run("check", &folder, "").expect(6);
    let created = create(SERVERS.newest(), &folder, "-o json").run().expect(0);
    let created = created.json();
    let good = created["name"].as_str().unwrap();
    let fresh = run("status", &folder, "--max-age 1h").expect(0);
    assert!(fresh.stdout_text().contains(": last backup "), "{fresh}");
    copy(&folder, good, "etcd-20200801T100000Z-1");
    let old = run("status", &folder, "").expect(6);
    assert_eq!(old.stdout_text().lines().count(), 2, "{old}");
    assert!(old.stdout_text().contains(": older than 26h0m0s\n"), "{old}");
    run("status", &folder, "--cluster-id 2").expect(6);
    let absent = offline(["backup", "status", "/no/such/folder"]).run().expect(2);
    assert!(absent.stderr_text().contains("no such file"), "{absent}");
    assert!(!absent.stderr_text().contains("mkdir"), "{absent}");
    let create = ["backup", "create", "/no/such/folder"];
    let absent = tool(SERVERS.newest(), create).run().expect(2);
    let hint = "`mkdir -m 700 /no/such/folder` creates it";
    assert!(absent.stderr_text().contains(hint), "{absent}");
}

#[test]
fn interrupted_or_damaged_backup_leaves_no_file() {
    let server = large();
    let folder = Folder::new();
    for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143)] {
        let (endpoint, is_held) = stalling_endpoint(&server);
        let flags = format!("--endpoints {endpoint}");
        let saving = Running::start(create(&server, &folder, &flags));
        wait_for("half of the snapshot", || is_held.load(Ordering::SeqCst));
        assert_eq!(saving.signal(number).0, code);
        assert!(folder.names().is_empty());
    }
    let flags = format!("--endpoints {}", damaging_endpoint(&server));
    create(&server, &folder, &flags).run().expect(1);
    assert!(folder.names().is_empty());
    // `kill -9` leaves an unfinished file, which a later backup removes.
    let names = ["etcd-20260801T100000Z-1.db.AbCdEf.part", "other.db.AbCdEf.part"];
    for name in names {
        std::fs::write(folder.path(name), "").unwrap();
        set_old(&folder.path(name));
    }
    let recent = "etcd-20260801T110000Z-1.db.AbCdEf.part";
    std::fs::write(folder.path(recent), "").unwrap();
    let created = create(&server, &folder, "").run().expect(0);
    assert!(created.stderr_text().contains(names[0]), "{created}");
    let left = folder.names();
    assert!(!left.contains(&names[0].to_owned()), "{left:?}");
    assert_eq!(left.len(), 4, "{left:?}");
}

fn set_old(path: &Path) {
    let time = SystemTime::now() - Duration::from_hours(25);
    let file = std::fs::File::options().write(true).open(path).unwrap();
    file.set_modified(time).unwrap();
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_without_a_leader_is_not_backed_up() {
    let cluster = Cluster::start(&newest(), 2, &[]);
    let folder = Folder::new();
    crate::support::signal(cluster.pids[0], Signal::KILL);
    let endpoint = format!("--endpoints {}", cluster.endpoints[1]);
    wait_for("the loss to be seen", || {
        let refused = create(&cluster, &folder, &endpoint).run();
        refused.code == 3 && refused.stderr_text().contains("it has no leader")
    });
}

#[test]
fn status_has_metrics_and_the_time_of_the_last_check() {
    let folder = Folder::new();
    let none = run("status", &folder, "-o metrics").expect(6);
    assert!(none.stdout_text().contains("\netcdtool_backup_status 0\n"), "{none}");
    let created = create(SERVERS.newest(), &folder, "-o json").run().expect(0).json();
    let (name, record) = (created["name"].as_str().unwrap(), &created["backup"]);
    let metrics = run("status", &folder, "-o metrics").expect(0);
    for (metric, value) in
        [("ok", &1.into()), ("last_good", &1.into()), ("size_bytes", &record["size"])]
    {
        let line =
            format!("\netcdtool_backup_{metric}{{cluster_id={}}} {value}\n", record["cluster_id"]);
        assert!(metrics.stdout_text().contains(&line), "{line}: {metrics}");
    }
    let (path, checked) = (folder.path(&format!("{name}.json")), "2020-01-01T00:00:00Z");
    let mut record = record.clone();
    record["checked"] = checked.into();
    std::fs::write(&path, record.to_string()).unwrap();
    std::fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    let is_old = || run("status", &folder, "").expect(0).stderr_text().contains(checked);
    assert!(is_old());
    run("check", &folder, "").expect(0);
    assert!(!is_old());
    assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o640);
}

#[test]
fn wrong_names_and_commands_lead_to_the_right_ones() {
    let folder = Folder::new();
    for (line, code, text) in [
        ("snapshot save plain.db.age --yes", 5, "add --encrypt-to"),
        ("snapshot status plain.db.age", 2, "no such file"),
        ("snapshot save plain.db.age --force", 0, "is not encrypted"),
        ("export s3://backups/keys.jsonl", 2, "writes only files"),
        ("snapshot save s3:b", 2, "s3://BUCKET/PATH"),
        ("snapshot save ./s3:b", 0, "checksum verified"),
        ("export az:keys.jsonl", 2, "az://CONTAINER/PATH"),
        ("backup create s3:/c", 2, "s3://BUCKET/PATH"),
        ("backup list etcd-20260801T100000Z-1", 2, "take DIRECTORY/NAME"),
        ("snapshot restore plain.db.age --members a=http://a:1", 0, "not restored yet"),
        ("snapshot status https://a/b?sig=c2ln", 2, "sig=(hidden)"),
        ("snapshot salvage plain.db.age az://backups/keys.jsonl", 2, "writes only files"),
    ] {
        let program = tool(SERVERS.newest(), words(line)).in_folder(&folder.path(""));
        let finished = program.run().expect(code);
        assert!(finished.stderr_text().contains(text), "{finished}");
    }
}

#[test]
fn printed_commands_are_not_called_restored_in_a_pipe() {
    let folder = Folder::new();
    let run = |line: &str| tool(SERVERS.newest(), words(line)).in_folder(&folder.path("")).run();
    run("snapshot save saved.db").expect(0);
    run("backup create .").expect(0);
    for command in ["snapshot restore saved.db", "backup restore ."] {
        let printed = run(&format!("{command} --members a=http://a:1")).expect(0);
        let first = printed.stdout_text().lines().next().unwrap();
        assert!(first.contains(", not restored yet; "), "{printed}");
    }
}
