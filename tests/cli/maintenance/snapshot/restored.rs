//! `snapshot restore` and `snapshot check --boot`: etcd runs on what they write.

use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};

use etcd_files::{Database, Edit};
use rustix::process::Signal;
use serde_json::Value;

use super::{Folder, SERVERS, save};
use crate::conventions::schema::check;
use crate::support::{
    Cluster, Finished, NewMember, Program, Running, Terminal, Version, every_version, free_url,
    in_parallel, newest, offline, run, spawn, tool, wait_for, words, write_script,
};

fn restore(file: &Path, flags: &str) -> Program {
    let line = ["snapshot", "restore", file.to_str().unwrap()];
    offline(line.into_iter().chain(words(flags)))
}

/// A restored member that was started with the command in the output.
struct Member {
    url: String,
    command: Vec<String>,
    version: Version,
    process: Child,
}

impl Member {
    fn start(version: &Version, restored: &Value) -> Self {
        let words = restored["start_command"].as_array().unwrap().iter();
        let words = words.map(|word| word.as_str().unwrap().to_owned());
        let (url, command) = (free_url(), words.skip(1).collect::<Vec<_>>());
        Self {
            process: Self::spawn(version, &url, &command),
            url,
            command,
            version: version.clone(),
        }
    }

    fn spawn(version: &Version, url: &str, command: &[String]) -> Child {
        spawn(|etcd| {
            etcd.arg(version.program("etcd"))
                .args(command)
                // The members have the same address, so they need other ports.
                .args(["--listen-client-urls", url, "--advertise-client-urls", url])
                .args(version.no_fsync())
                .env("ETCD_VERIFY", "all")
                .stdin(Stdio::null())
                .stdout(Stdio::null())
                .stderr(Stdio::null());
        })
    }

    fn restart(&mut self) {
        let pid = rustix::process::Pid::from_child(&self.process);
        rustix::process::kill_process(pid, Signal::TERM).unwrap();
        self.process.wait().unwrap();
        self.process = Self::spawn(&self.version, &self.url, &self.command);
    }
}

impl Drop for Member {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// A snapshot of a cluster with authentication, a learner and a lease.
fn backup(version: &Version, folder: &Folder) -> (Cluster, PathBuf) {
    let old = Cluster::start(version, 1, &["--auth"]);
    let file = folder.path("backup.db");
    for line in [
        "put kept before",
        "lease grant 1000 --id 77",
        "put leased x --lease 77",
        "member add late --learner --peer-urls http://127.0.0.1:1",
    ] {
        run(&old, line).expect(0);
    }
    save(&old, &file, "").run().expect(0);
    (old, file)
}

fn works_after_a_restore(version: &Version) {
    let folder = Folder::new();
    let (old, file) = backup(version, &folder);

    let etcd = version.program("etcd");
    let line = ["snapshot", "check", file.to_str().unwrap(), "-o", "json"];
    let line = line.into_iter().chain(["--boot", "--etcd", etcd.to_str().unwrap()]);
    let checked = offline(line).run().expect(0).json();
    check("snapshot-check", &checked);
    assert_eq!(checked["boot"]["keys"], 2);
    assert_eq!(checked["boot"]["version"], version.to_string().as_str());

    let at = |endpoints: &str, line: &str| run(&old, &format!("{line} --endpoints {endpoints}"));
    let flags = format!(
        "--data-dir {} --wal-dir {} --initial-advertise-peer-urls {} -o json",
        folder.path("data").display(),
        folder.path("log").display(),
        free_url()
    );
    let restored = restore(&file, &flags).run().expect(0).json();
    let mut single = Member::start(version, &restored["members"][0]);
    let url = single.url.clone();
    wait_for("the single member", || at(&url, "put live 1").code == 0);
    at(&url, "defrag").expect(0);
    single.restart();
    wait_for("the single member again", || at(&url, "get live").code == 0);
    assert_eq!(at(&url, "get kept --raw").expect(0).stdout, b"before");
    drop(single);

    let urls = [free_url(), free_url(), free_url()];
    let flags = format!(
        "--members m1={},m2={},m3={} --into {} --bump-revision 1000 -o json",
        urls[0],
        urls[1],
        urls[2],
        folder.path("new").display()
    );
    let restored = restore(&file, &flags).run().expect(0).json();
    check("snapshot-restore", &restored);
    let members = restored["members"].as_array().unwrap().iter();
    let mut members: Vec<_> = members.map(|member| Member::start(version, member)).collect();
    let endpoints = members.iter().map(|member| member.url.clone());
    let endpoints = endpoints.collect::<Vec<_>>().join(",");
    let new = |line: &str| at(&endpoints, line);

    wait_for("the restored cluster", || new("put live 1").code == 0);
    assert_eq!(new("get kept --raw").expect(0).stdout, b"before");
    let leased = new("lease timetolive 77 --keys -o json").expect(0).json();
    assert_eq!(leased["keys"].as_array().unwrap().len(), 1, "{leased}");
    let listed = new("member list -o json").expect(0).json();
    assert_eq!(listed["members"].as_array().unwrap().len(), 3, "{listed}");
    let live = new("get live -o json").expect(0).json();
    let revision = live["kvs"][0]["mod_revision"].as_i64().unwrap();
    assert!(revision > 1000, "{live}");
    new("watch kept --rev 2").expect(1);
    let line = format!("watch live --rev {revision} -o jsonl --endpoints {endpoints}");
    let mut watch = Running::start(crate::support::tool(&old, words(&line)));
    assert!(watch.line().contains("live"));

    let again = folder.path("again.db");
    new(&format!("snapshot save {}", again.display())).expect(0);
    let flags = format!("--data-dir {}", folder.path("alone").display());
    let alone = restore(&again, &flags).run().expect(0);
    assert!(alone.stdout_text().contains("1 of 3 members"), "{alone}");

    let peer_url = free_url();
    let added = RefCell::new(String::new());
    // etcd refuses new members in the first 5 seconds.
    wait_for("a cluster that accepts members", || {
        let add = new(&format!("member add m4 --peer-urls {peer_url}"));
        *added.borrow_mut() = add.stdout_text().to_owned();
        add.code == 0
    });
    let joined = NewMember::start(version, &added.borrow(), &peer_url);
    // Not by reading a key: new members of etcd 3.5.1 refuse tokens.
    wait_for("the new member", || {
        let status = at(&joined.client_url, "endpoint status -o json").json();
        status["endpoints"][0]["status"]["revision"].as_i64() >= Some(revision)
    });

    new("defrag").expect(0);
    members[0].restart();
    let url = members[0].url.clone();
    wait_for("the restarted member", || at(&url, "get live").code == 0);
}

#[test]
#[ignore = "slow: many cases"]
fn restored_cluster_works_on_each_version() {
    in_parallel(&every_version(), works_after_a_restore);
}

#[test]
fn plan_has_a_command_that_restores_each_member() {
    let folder = Folder::new();
    let file = folder.path("backup.db");
    let server = SERVERS.newest();
    // An object of Kubernetes, below the prefix of OpenShift.
    let key = "/kubernetes.io/pods/a";
    let put = tool(server, ["put", key]).stdin(b"k8s\0object".to_vec());
    put.run().expect(0);
    save(server, &file, "").run().expect(0);
    let data_dir = folder.path("data");
    let flags = format!(
        "--members a=http://127.0.0.1:1,b=https://b.example:2 -o json --data-dir {}",
        data_dir.display()
    );
    let plan = restore(&file, &flags).run().expect(0).json();
    assert_eq!(folder.names(), ["backup.db"]);
    let command = plan["members"][1]["restore_command"].as_array().unwrap();
    let command = command.iter().skip(1).map(|word| word.as_str().unwrap());
    let restored = offline(command.chain(["-o", "json"])).run().expect(0).json();
    assert_eq!(restored["cluster_id"], plan["cluster_id"]);
    assert_eq!(restored["members"][0]["id"], plan["members"][1]["id"]);
    assert_eq!(restored["revision"], plan["revision"]);
    // More than any cluster has written since 2020.
    assert!(restored["revision"].as_u64() > Some(2_000_000_000_000));
    // Without a plan, each machine must come to the same revision.
    let alone = "--name a --initial-cluster a=http://127.0.0.1:1,b=http://127.0.0.1:2";
    let alone = format!("{alone} --data-dir {}", folder.path("alone").display());
    let alone = restore(&file, &alone).run().expect(0);
    let text = alone.stdout_text();
    assert!(text.contains("the revision is raised by 1000000000 "), "{alone}");
    assert!(!text.contains("use --bump-revision"), "{alone}");
    let plain = restore(&file, "--members a=http://127.0.0.1:1 --bump-revision 0");
    let plain = plain.run().expect(0);
    assert!(!plain.stdout_text().contains("the revision is raised"), "{plain}");
    // The output is a shell script.
    let script = plain.stdout_text().replace("\netcd", "\n: etcd");
    Program::new("sh", ["-ec", &script]).run().expect(0);
}

fn refused(file: &Path, flags: &str, code: i32, message: &str) -> Finished {
    let refused = restore(file, flags).run().expect(code);
    assert!(refused.stderr_text().contains(message), "{refused}");
    refused
}

#[test]
fn mistakes_are_refused_and_leave_nothing() {
    let folder = Folder::new();
    let (file, data) = (folder.path("backup.db"), folder.path("data"));
    let server = SERVERS.newest();
    run(server, "put mistakes intact").expect(0);
    save(server, &file, "").run().expect(0);
    let into = format!("--data-dir {}", data.display());
    let refuse = |flags: &str, code, message| {
        refused(&file, &format!("{into} {flags}"), code, message);
        assert_eq!(folder.names(), ["backup.db"], "{flags}");
    };
    for (flags, message) in [
        ("--initial-cluster m1=http://a:1", "does not contain --name 'default'"),
        ("--initial-cluster default=a:1", "--initial-cluster: "),
        ("--initial-cluster a=http://a:1,default=http://a:1", "listed twice"),
        (
            "--initial-cluster default=http://a:1 --initial-advertise-peer-urls http://b:1",
            "differs",
        ),
        ("--bump-revision 9223372036854775807", "--bump-revision is too high"),
        ("--mark-compacted", "--bump-revision"),
        ("--name=", "--name is empty"),
    ] {
        refuse(flags, 2, message);
    }

    // A full disk.
    let sound = std::fs::read(&file).unwrap();
    let line = format!(
        "ulimit -f 10; exec {} snapshot restore {} {into}",
        env!("CARGO_BIN_EXE_etcdtool"),
        file.display()
    );
    let full = Program::new("sh", ["-c", &line]).run().expect(1);
    assert!(full.stderr_text().contains("nothing was written"), "{full}");
    assert_eq!(folder.names(), ["backup.db"]);

    let mut damaged = sound.clone();
    let place = damaged.windows(6).position(|it| it == b"intact").unwrap();
    damaged[place] = b'I';
    std::fs::write(&file, &damaged).unwrap();
    refuse("", 6, "the checksum is wrong");
    std::fs::write(&file, &sound[..sound.len() - 32]).unwrap();
    refuse("", 2, "has no checksum");

    // The database of a stopped member, with an alarm.
    let mut edit = Edit::new(&Database::parse(&sound).unwrap()).unwrap();
    let raise = edit.update("alarm", |alarms| {
        alarms.insert(b"\x08\x01\x10\x01".to_vec(), Vec::new());
    });
    raise.unwrap();
    let writer = std::fs::File::options().write(true).open(&file).unwrap();
    edit.write(&writer).unwrap();
    let accept = format!("{into} --skip-hash-check");
    let restored = restore(&file, &accept).run().expect(0);
    assert!(restored.stdout_text().contains("has an alarm"), "{restored}");
    let database = data.join("member/snap/db");
    let lock = std::fs::File::open(&database).unwrap();
    lock.lock().unwrap();
    let other = format!("--skip-hash-check --data-dir {}", folder.path("other").display());
    refused(&data, &other, 1, "etcd is running on");
    let line = ["snapshot", "check", "--boot", data.to_str().unwrap()];
    let etcd = newest().program("etcd");
    let boot = offline(line.into_iter().chain(["--etcd", etcd.to_str().unwrap()]));
    boot.run().expect(1);
    refused(&folder.path("absent"), &accept, 2, "is not empty");
}

#[test]
fn interrupted_restore_leaves_nothing() {
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(SERVERS.newest(), &file, "").run().expect(0);
    // Zeros at the end are reserved space. So much takes longer to copy than the signal.
    let large = std::fs::File::options().write(true).open(&file).unwrap();
    large.set_len(20 << 30).unwrap();
    // Without a bump, a note would depend on whether another test has stored a Kubernetes object.
    let flags =
        format!("--skip-hash-check --bump-revision 1 --data-dir {}", folder.path("data").display());
    let restoring = Running::start(restore(&file, &flags));
    wait_for("the copy", || folder.names().len() == 2);
    let (code, stdout, stderr) = restoring.signal(Signal::TERM);
    assert_eq!((code, stdout.as_str(), stderr.as_str()), (143, "", ""));
    assert_eq!(folder.names(), ["backup.db"]);
    let mut terminal = Terminal::start(restore(&file, &flags));
    terminal.wait_for("restoring");
    terminal.wait_for("/20.00 GiB");
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
    assert_eq!(folder.names(), ["backup.db"]);
}

/// Writes a program that prints this version, and otherwise runs a command.
fn fake_etcd(path: &Path, version: &str, command: &str) {
    let script = format!(
        "#!/bin/sh\n[ \"$1\" != --version ] || {{ echo 'etcd Version: {version}'; exit; }}\n{command}\n"
    );
    write_script(path, &script);
}

#[test]
fn check_names_an_etcd_that_fails() {
    let folder = Folder::new();
    let file = folder.path("backup.db");
    // Backups have the version since etcd 3.6.
    let has_version = newest().at_least(&[3, 6]);
    save(SERVERS.newest(), &file, "").run().expect(0);
    let check = |etcd: &Path| {
        let line = ["snapshot", "check", file.to_str().unwrap(), "--boot", "--etcd"];
        let line = line.into_iter().chain([etcd.to_str().unwrap()]);
        offline(line).env("TMPDIR", folder.path("")).run()
    };
    let other = check(Path::new("/bin/false")).expect(2);
    assert!(other.stderr_text().contains("/bin/false is not etcd"), "{other}");
    let etcd = folder.path("etcd");
    let unusable = (6, "etcd can't use a copy of");
    let old = if has_version { (2, "the snapshot is from etcd") } else { unusable };
    for (version, (code, message)) in [("3.0.0", old), ("3.99.0", unusable)] {
        let words = folder.path("words");
        fake_etcd(&etcd, version, &format!("echo $* > {}; exit 1", words.display()));
        let failed = check(&etcd).expect(code);
        assert!(failed.stderr_text().contains(message), "{failed}");
        // Other users of the machine must not read the backup.
        if let Ok(words) = std::fs::read_to_string(&words) {
            assert!(words.contains(" --client-cert-auth"), "{words}");
            std::fs::remove_file(folder.path("words")).unwrap();
        } else {
            assert_eq!(code, 2);
        }
    }
    std::fs::remove_file(&etcd).unwrap();
    check(&folder.path("absent")).expect(1);
    let empty = check(&folder.path("")).expect(1);
    assert!(empty.stderr_text().contains(etcd.to_str().unwrap()), "{empty}");
    check(newest().program("etcd").parent().unwrap()).expect(0);
    assert_eq!(folder.names(), ["backup.db"]);
}

#[test]
fn interrupted_check_leaves_nothing() {
    let folder = Folder::new();
    let (file, etcd) = (folder.path("backup.db"), folder.path("etcd"));
    save(SERVERS.newest(), &file, "").run().expect(0);
    fake_etcd(&etcd, "3.99.0", "exec sleep 600");
    let line = ["snapshot", "check", file.to_str().unwrap(), "--boot"];
    let line = line.into_iter().chain(["--etcd", etcd.to_str().unwrap()]);
    let temporary = tempfile::tempdir().unwrap();
    let checking = Running::start(offline(line).env("TMPDIR", temporary.path()));
    let names = || {
        let entries = temporary.path().read_dir().unwrap();
        let names = entries.map(|entry| entry.unwrap().file_name());
        names.collect::<Vec<_>>()
    };
    wait_for("etcd", || {
        let mut names = names().into_iter();
        names.any(|name| temporary.path().join(name).join("m1.log").exists())
    });
    assert_eq!(checking.signal(Signal::TERM).0, 143);
    assert!(names().is_empty(), "{:?}", names());
}

/// An older and a newer backup of one cluster.
fn two_backups(folder: &Folder) -> [PathBuf; 2] {
    let cluster = Cluster::start(&newest(), 1, &[]);
    ["monday", "tuesday"].map(|day| {
        let file = folder.path(day);
        run(&cluster, &format!("put day {day}")).expect(0);
        save(&cluster, &file, "").run().expect(0);
        file
    })
}

#[test]
fn command_of_a_plan_makes_another_cluster_from_another_backup() {
    let folder = Folder::new();
    let [monday, tuesday] = two_backups(&folder);
    let members = "m1=http://127.0.0.1:1,m2=http://127.0.0.1:2";
    let plan = restore(&tuesday, &format!("--members {members} -o json"));
    let plan = plan.run().expect(0).json();
    let token = plan["token"].as_str().unwrap();
    let member = |file: &Path, name: &str, data_dir: &str| {
        let data_dir = folder.path(data_dir);
        let flags = format!(
            "--name {name} --data-dir {} --initial-cluster {members} --initial-cluster-token {token} -o json",
            data_dir.display()
        );
        restore(file, &flags).run().expect(0)
    };

    let right = member(&tuesday, "m1", "right");
    assert_eq!(right.json()["cluster_id"], plan["cluster_id"]);
    assert_eq!(right.stderr_text(), "");
    let wrong = member(&monday, "m2", "wrong");
    assert_ne!(wrong.json()["cluster_id"], plan["cluster_id"]);
    assert!(wrong.stderr_text().contains("a different backup"), "{wrong}");
    // The commands of a runbook work with a later backup, if all members get it.
    let other = member(&monday, "m1", "other");
    assert_eq!(other.json()["cluster_id"], wrong.json()["cluster_id"]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_from_an_older_backup_has_different_data() {
    let folder = Folder::new();
    let files = two_backups(&folder);
    let cluster = format!("m1={},m2={}", free_url(), free_url());
    let members = [("m1", &files[0]), ("m2", &files[1])].map(|(name, file)| {
        let flags = format!(
            "--name {name} --data-dir {} --initial-cluster {cluster} --initial-cluster-token own --bump-revision 0 -o json",
            folder.path(name).display()
        );
        let restored = restore(file, &flags).run().expect(0).json();
        Member::start(&newest(), &restored["members"][0])
    });
    let endpoints = format!("--endpoints={},{}", members[0].url, members[1].url);
    let at = |line: &str| offline(words(line).chain([endpoints.as_str()])).run();
    wait_for("the cluster", || at("endpoint health").code == 0);

    let compared = at("endpoint hashkv --compare -o json").expect(6).json();
    assert_eq!(compared["verdict"], "differ", "{compared}");
    let health = at("health --deep --sample 0").expect(6);
    assert!(health.stdout_text().contains("different data"), "{health}");
}

#[test]
fn members_on_each_machine_makes_one_cluster_or_warns_first() {
    let folder = Folder::new();
    let (cluster, file) = (Cluster::start(&newest(), 1, &[]), folder.path("backup.db"));
    let plan = |flags: &str| {
        let members = "m1=http://127.0.0.1:1,m2=http://127.0.0.1:2";
        let plan = restore(&file, &format!("--members {members} -o json {flags}"));
        plan.run().expect(0)
    };
    let is_repeatable = |flags: &str| {
        let first = plan(flags);
        assert_eq!(first.stderr_text(), "");
        let second = etcdtool_client::base::time::now();
        wait_for("another second", || etcdtool_client::base::time::now() > second);
        let (first, second) = (first.json(), plan(flags).json());
        for field in ["revision", "cluster_id", "members"] {
            assert_eq!(first[field], second[field], "{field}");
        }
    };
    save(&cluster, &file, "").run().expect(0);
    is_repeatable("");

    let put = tool(&cluster, ["put", "/registry/pods/a"]);
    put.stdin(b"k8s\0object").run().expect(0);
    std::fs::remove_file(&file).unwrap();
    save(&cluster, &file, "").run().expect(0);
    is_repeatable("--bump-revision 1000");
    let first = plan("");
    assert!(first.stderr_text().contains("only once"), "{first}");
    let first = first.json();
    assert!(first["notes"][0].as_str().unwrap().contains("only once"));
    for flags in ["", "--initial-cluster-token own"] {
        let (first, second) = (plan(flags).json(), plan(flags).json());
        assert_ne!(first["revision"], second["revision"]);
        assert_ne!(first["cluster_id"], second["cluster_id"], "{flags}");
    }
}

#[test]
fn revision_is_raised_by_default() {
    let folder = Folder::new();
    let (cluster, file) = (Cluster::start(&newest(), 1, &[]), folder.path("backup.db"));
    run(&cluster, "put k v").expect(0);
    save(&cluster, &file, "").run().expect(0);
    let restored = |flags: &str| {
        let restore = restore(&file, &format!("{flags} -o json")).in_folder(&folder.path(""));
        restore.run().expect(0).json()
    };

    let both = "a=http://127.0.0.1:1,b=http://127.0.0.1:2";
    let plan = restored(&format!("--members {both} --initial-cluster-token own"));
    assert!(plan["revision"] == 1_000_000_002 && plan["token"] == "own", "{plan}");
    assert_eq!(restored(&format!("--name a --initial-cluster {both}"))["revision"], 1_000_000_002);
    assert_eq!(restored("--data-dir unchanged --bump-revision 0")["revision"], 2);

    let alone = restored(&format!("--initial-advertise-peer-urls {}", free_url()));
    assert!(alone["revision"].as_u64() > Some(2_000_000_000_000), "{alone}");
    let member = Member::start(&newest(), &alone["members"][0]);
    let at = |line: &str| offline(words(line).chain(["--endpoints", &member.url])).run();
    at("get k --wait-for-server 1m").expect(0);
    // A client that had seen revision 10 before the restore must read all keys again.
    let resumed = at("watch k --rev 11").expect(1);
    assert!(resumed.stderr_text().contains("compacted"), "{resumed}");
}

#[test]
fn older_backup_after_a_newer_one_has_a_higher_revision() {
    let folder = Folder::new();
    let (cluster, old) = (Cluster::start(&newest(), 1, &[]), folder.path("old.db"));
    let put = tool(&cluster, ["put", "/registry/pods/a"]);
    put.stdin(b"k8s\0object").run().expect(0);
    save(&cluster, &old, "").run().expect(0);
    let revision = |file: &Path, name: &str| {
        let data_dir = folder.path(name);
        let flags = format!("--data-dir {} --skip-hash-check -o json", data_dir.display());
        let restored = restore(file, &flags).run().expect(0).json();
        restored["revision"].as_i64().unwrap()
    };
    let revisions = [
        revision(&old, "first"),
        revision(&folder.path("first"), "second"),
        revision(&old, "third"),
    ];
    assert!(revisions.is_sorted_by(|a, b| a < b), "{revisions:?}");
}
