//! `member replace --data-dir`: refusals, interruptions, and settings that are flags. The runbooks
//! have the usual course.

use std::fs;

use rustix::process::Signal;

use crate::manual::{scripts, section};
use crate::recovery::assert_ends;
use crate::support::{
    FAST_PASSWORDS, Finished, Members, Program, Running, binary, free_url, newest, signal,
    versions, wait_for, words,
};

/// Three members, of which m3 is dead.
struct Site(Members);

impl Site {
    fn start() -> Self {
        let mut site = Self(Members::start(&newest(), 3, &[FAST_PASSWORDS]));
        site.run("put k v").expect(0);
        site.0.stop(2);
        wait_for("a leader", || site.run("put k w").code == 0);
        site
    }

    fn tool(&self, line: &str) -> Program {
        self.0.tool(words(line)).in_folder(self.0.folder())
    }

    fn run(&self, line: &str) -> Finished {
        self.tool(line).run()
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.folder().join(file), text).unwrap();
    }

    fn is_learner(&self, name: &str) -> bool {
        let list = self.run("member list -o json").expect(0).json();
        let mut members = list["members"].as_array().unwrap().iter();
        members.find(|it| it["name"] == name).unwrap()["is_learner"] == true
    }

    fn has(&self, file: &str) -> bool {
        self.0.folder().join(file).exists()
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn wrong_machine_changes_nothing() {
    let site = Site::start();
    site.write("of-m2", "ETCD_NAME=m2\n");
    site.write("elsewhere", "ETCD_DATA_DIR=/var/lib/other\n");
    site.write("own", "ETCD_NAME=m3\n");
    let real = site.0.folder().join("m3");
    site.write("yaml", &format!("name: m3\ndata-dir: {}\n", real.display()));
    site.write("compose", "environment:\n  ETCD_NAME: m3\n  ETCD_FORCE_NEW_CLUSTER:\n");
    site.write("mention", "ETCD_NAME=m3\nMARKER=/run/force-new-cluster\n");
    site.write("forced", "ETCD_NAME=m3\nDAEMON_ARGS=--force-new-cluster\n");
    site.write("with-log", "name: m3\nwal-dir: /var/lib/wal\n");
    site.write(
        "stranger",
        "ETCD_NAME=m4\nETCD_INITIAL_CLUSTER=p1=http://127.0.0.1:1,m4=http://127.0.0.1:2\n",
    );
    for (flags, code, text) in [
        ("m3 --data-dir m2", 5, "m2"),
        ("m2 --data-dir m3", 5, "belongs to m3"),
        ("m3 --data-dir m3 --settings of-m2", 5, "the settings are for m2"),
        ("m3 --data-dir m3 --settings elsewhere", 2, "the settings specify /var/lib/other"),
        ("m3 --data-dir typo --settings yaml", 2, "the settings specify /"),
        ("m3 --data-dir .", 2, "is not an etcd data directory"),
        ("m3 --data-dir m3 --settings elsewhere", 2, "in a container"),
        ("m3 --data-dir m3 --settings missing", 2, "omit --settings"),
        ("m3 --data-dir missing/m3", 2, "check the path"),
        ("m4", 4, "member add"),
        ("m4 --peer-urls http://127.0.0.1:2", 4, "member add"),
        ("m3 --data-dir m3 --settings with-log", 2, "--wal-dir"),
        (
            "m4 --data-dir m4 --settings stranger --peer-urls http://127.0.0.1:2",
            5,
            "none of the members",
        ),
        ("m3 --data-dir typo --dry-run", 0, "typo has no data"),
        ("--data-dir m3 --settings own -- true", 2, "no member was specified"),
        ("m4 --data-dir m4", 4, "--peer-urls"),
        ("m3 --data-dir m3 -- true", 2, "needs --data-dir and --settings"),
        ("m3 --data-dir m3 --settings own -- ./missing", 2, "cannot run"),
        ("m3 --data-dir m3 --settings own --dry-run -- false", 0, "member.old"),
        ("m3 --data-dir m3 --settings compose", 5, "Compose takes it from your shell"),
        ("m3 --data-dir m3 --settings mention --dry-run -q", 0, "line 2 of the settings mentions"),
        ("m3 --data-dir m3 --settings forced", 5, "remove force-new-cluster from line 2"),
        ("--dry-run -- m3", 0, ""),
    ] {
        let way_forward = if code == 0 { "" } else { "hint:" };
        let finished = site.run(&format!("member replace {flags}"));
        assert_ends(finished, code, &[text, way_forward]);
        assert!(
            !site.has("m3/member.old") && !site.has("m2/member.old") && !site.has("own.old"),
            "{flags}"
        );
    }
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn user_without_the_role_root_changes_no_file() {
    let site = Site::start();
    for line in [
        "user add root:secret --role root",
        "role add app",
        "role grant-permission app read k",
        "user add app:secret --role app",
        "auth enable",
    ] {
        site.run(line).expect(0);
    }
    site.write("own", "ETCD_NAME=m3\n");
    let local = "member replace m3 --data-dir m3 --settings own";
    let assert_is_denied = |line: &str| {
        let denied = site.run(&format!("{line} --user app:secret --wait=1s"));
        assert_ends(denied, 7, &["the root role", "nothing was changed"]);
        assert!(site.has("m3/member") && !site.has("own.old") && !site.has("m3.env"), "{line}");
    };

    assert_is_denied(local);
    assert_is_denied("member replace m3");
    let dry_run = site.run(&format!("{local} --user app:secret --dry-run"));
    assert_ends(dry_run, 0, &["the command would fail"]);

    // After root's run has added the learner, its promotion still needs the role.
    let mut first =
        Running::start(site.tool("member replace m3 --env root.env --user root:secret"));
    first.wait_for_stderr("copy root.env");
    drop(first);
    assert_is_denied(local);
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn same_command_continues_after_a_failed_start() {
    let mut site = Site::start();
    site.write("own", "ETCD_NAME=m3\n");
    let line = "member replace m3 --data-dir m3 --settings own";
    assert_ends(
        site.run(&format!("{line} -- false")),
        1,
        &["added learner", "the start command failed"],
    );
    let mut second = Running::start(site.tool(&format!("{line} -- touch started")));
    second.wait_for_stderr("but etcd is not running");
    assert!(site.has("started"));
    site.0.start_one(2, &newest(), &["--initial-cluster-state=existing"]);
    assert!(second.line().contains("promoted"));
    assert!(site.has("m3/member.old") && !site.has("m3/member.old2") && !site.has("own.old2"));
    wait_for("a healthy voter", || site.run(&format!("{line} -- false")).code == 0);
    signal(site.0.pid(2), Signal::STOP);
    assert_ends(site.run(&format!("{line} -- false")), 5, &["etcd is running"]);
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn forgotten_wal_dir_is_named_and_the_advice_works() {
    let mut site = Site::start();
    let wal = site.0.folder().join("wal");
    fs::rename(site.0.folder().join("m3/member/wal"), &wal).unwrap();
    fs::remove_dir_all(site.0.folder().join("m3")).unwrap();
    site.write("own", "ETCD_NAME=m3\n");
    let line = "member replace m3 --data-dir m3 --settings own";
    let texts = ["added learner", "repeat this command with the same --wal-dir"];
    assert_ends(site.run(&format!("{line} -- false")), 1, &texts);
    let wal_flag = format!("--wal-dir={}", wal.display());
    let flags = ["--initial-cluster-state=existing", &wal_flag];
    site.0.start_one(2, &newest(), &flags);
    site.0.wait_for_end(2);

    let mut second = Running::start(site.tool(&format!("{line} {wal_flag}")));
    second.wait_for_stderr("start etcd now");
    site.0.start_one(2, &newest(), &flags);
    assert!(second.line().contains("promoted"));
}

#[test]
#[ignore = "slow: starts a member as a cluster of its own"]
fn member_that_runs_apart_is_neither_down_nor_from_before_a_restore() {
    let mut site = Site::start();
    fs::remove_dir_all(site.0.folder().join("m3")).unwrap();
    let alone = format!("--initial-cluster=m3={}", site.0.peer_urls[2]);
    site.0.start_one(2, &newest(), &[&alone]);
    let put = format!("put orders/1 paid --endpoints {}", site.0.client_urls[2]);
    wait_for("a write", || site.run(&put).code == 0);
    let diagnose = format!("diagnose -o json --endpoints {}", site.0.client_urls[0]);
    let assert_is_named = |site: &Site| {
        let found = site.run(&diagnose).expect(6);
        let first = &found.json()["causes"][0];
        assert!(
            first["cause"] == "separate-clusters"
                && first["member"] == "m3"
                && !found.stdout_text().contains("m3 is down"),
            "{found}"
        );
    };
    assert_is_named(&site);

    site.0.stop(2);
    let peers = &site.0.peer_urls;
    let members = format!("m1={},m2={},m3={}", peers[0], peers[1], peers[2]);
    site.write("own", &format!("ETCD_INITIAL_CLUSTER={members}\n"));
    let replace = site.run("member replace m3 --data-dir m3 --settings own");
    assert_ends(replace, 5, &["the files are from another cluster"]);

    // Without a quorum.
    site.0.start_one(2, &newest(), &[]);
    wait_for("a write", || site.run(&put).code == 0);
    site.0.kill(1);
    assert_is_named(&site);
    // The separate cluster could be a restored one, so a recovery is not the next step.
    let without_quorum = site.run(&diagnose).expect(6);
    assert!(without_quorum.stdout_text().contains("do not recover them"), "{without_quorum}");
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn flags_are_left_to_a_person() {
    let mut site = Site::start();
    let manifest =
        format!("command:\n- etcd\n- --name=m3\n- --initial-cluster=m3={}\n", site.0.peer_urls[2]);
    site.write("etcd.yaml", &manifest);
    let line = "member replace m3 --data-dir m3 --settings etcd.yaml";
    let texts = ["line 4 with --initial-cluster=m", "add --initial-cluster-state=existing"];
    let refused = assert_ends(site.run(line), 5, &texts);
    assert!(!site.has("m3/member.old"));
    let settings =
        refused.stderr_text().split_whitespace().filter(|it| it.starts_with("--initial-"));
    let kept = "command:\n- etcd\n- --name=m3\n".to_owned();
    site.write("etcd.yaml", &settings.fold(kept, |text, setting| format!("{text}- {setting}\n")));
    let mut waiting = Running::start(site.tool(line));
    waiting.wait_for_stderr("start etcd now");
    site.0.start_one(2, &newest(), &["--initial-cluster-state=existing"]);
    assert_eq!(waiting.end().0, 0);
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn start_with_other_data_is_an_error() {
    let mut site = Site::start();
    let mut waiting = Running::start(site.tool("member replace m3 --data-dir typo"));
    waiting.wait_for_stderr("and then start etcd");
    let other = format!("member replace m4 --data-dir m4 --peer-urls {}", free_url());
    assert_ends(site.run(&other), 5, &["is still a learner"]);
    fs::remove_dir_all(site.0.folder().join("m3")).unwrap();
    let alone = format!("--initial-cluster=m3={}", site.0.peer_urls[2]);
    site.0.start_one(2, &newest(), &[&alone]);
    let (code, _, stderr) = waiting.end();
    assert!(code == 5 && stderr.contains("stop etcd now"), "{stderr}");
    let local = format!("member replace m3 --data-dir m3 --endpoints {}", site.0.client_urls[2]);
    wait_for("the refusal", || site.run(&local).stderr_text().contains("as the only member"));
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn new_name_is_refused_before_any_change_while_a_dead_voter_blocks_it() {
    let site = Site::start();
    site.write("own", "ETCD_NAME=m4\n");
    let url = free_url();
    let line = format!("member replace m4 --data-dir m4 --settings own --peer-urls {url}");
    assert_ends(site.run(&line), 5, &["while m3 is down", "member remove m3"]);
    site.run(&format!("{line} --dry-run")).expect(5);
    assert!(!site.has("own.old"));
    let mut waiting = Running::start(site.tool(&format!("{line} --wait")));
    waiting.wait_for_stderr("waiting until etcd accepts the change");
}

#[test]
#[ignore = "full: a wait gets its advice after 15 s"]
fn long_waits_say_what_to_do() {
    let site = Site::start();
    let url = free_url();
    let line = format!("member replace m4 --data-dir m4 --peer-urls {url} --settings unit --wait");
    let unit = "[Service]\nEnvironment=ETCD_NAME=m4\n".to_owned();
    site.write("unit", &unit);
    let refused = assert_ends(site.run(&line), 5, &["systemctl daemon-reload"]);
    let added = refused.stderr_text().lines();
    let added = added.filter_map(|line| line.strip_prefix("  add "));
    site.write("unit", &added.fold(unit, |unit, line| unit + line + "\n"));
    let mut waiting = Running::start(site.tool(&line));
    waiting.wait_for_stderr("remove those that are lost for good");
    wait_for("the removal", || site.run("member remove m3").code == 0);
    waiting.wait_for_stderr("and then run `systemctl daemon-reload`, and start etcd");
    waiting
        .wait_for_stderr("still waiting for the learner to start: run `systemctl daemon-reload`");
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn member_that_does_not_listen_at_its_peer_url_stays_a_learner() {
    let mut site = Site::start();
    let other = free_url();
    site.write("own", &format!("ETCD_NAME=m3\nETCD_LISTEN_PEER_URLS={other}\n"));
    let line = "member replace m3 --data-dir m3 --settings own";
    let mut first = Running::start(site.tool(line));
    first.wait_for_stderr("start etcd now");
    let listen = format!("--listen-peer-urls={other}");
    let flags = ["--initial-cluster-state=existing", &listen];
    site.0.start_one(2, &newest(), &flags);
    let (code, _, stderr) = first.end();
    let correction = format!("ETCD_LISTEN_PEER_URLS={}", site.0.peer_urls[2]);
    assert!(code == 5 && stderr.contains(&correction), "{stderr}");

    // The corrected file has no effect until etcd restarts.
    site.write("own", &format!("ETCD_NAME=m3\n{correction}\n"));
    assert_ends(site.run(line), 5, &["remains a learner", "restart etcd"]);
    assert!(site.is_learner("m3"));
    assert_ends(site.run(&format!("{line} --force")), 0, &["not listening"]);
    wait_for("the promotion", || !site.is_learner("m3"));
}

#[test]
#[ignore = "slow: starts a separate cluster twice with each version"]
fn data_of_a_separate_cluster_is_set_aside_only_without_writes() {
    let site = Site::start();
    for version in versions() {
        // Its member is called m1, which is the name of another member here.
        let mut separate = Members::start(&version, 1, &[]);
        let data_dir = separate.folder().join("m1");
        let line = format!("member replace m3 --data-dir {} --dry-run", data_dir.display());
        assert_ends(site.run(&line), 5, &["stop that etcd"]);
        separate.stop(0);
        assert_ends(site.run(&line), 0, &["member.old"]);

        let mut with_role = Members::start(&version, 1, &[]);
        with_role.tool(words("role add reader")).run().expect(0);
        with_role.kill(0);
        let other_dir = with_role.folder().join("m1");
        let refused =
            site.run(&format!("member replace m3 --data-dir {} --dry-run", other_dir.display()));
        assert_ends(refused, 5, &["belongs to m1"]);

        // After the kill, the write is usually only in the write-ahead log.
        separate.start_one(0, &version, &["--backend-batch-interval=1h"]);
        wait_for("a write", || separate.tool(words("put k v")).run().code == 0);
        separate.kill(0);
        assert_ends(site.run(&line), 5, &["belongs to m1", "member set-aside"]);
    }
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn entrypoint_of_the_manual_joins_with_an_emptied_volume() {
    let site = Site::start();
    let script = scripts(&section("members", "Run a member in a container")).remove(0);
    let (peers, client) = (&site.0.peer_urls, &site.0.client_urls[2]);
    let (etcd, volume) = (newest().program("etcd"), site.0.folder().join("m3"));
    let folders = [binary(), &etcd].map(|it| it.parent().unwrap().display().to_string());
    let path = format!("{}:{}", folders.join(":"), std::env::var("PATH").unwrap());
    let members = format!("m1={},m2={},m3={}", peers[0], peers[1], peers[2]);
    let container = |others: &str| {
        Program::new("sh", ["-c", &script])
            .env("PATH", &path)
            .env("TMPDIR", site.0.folder())
            .env("ETCDTOOL_ENDPOINTS", others)
            .env("ETCD_NAME", "m3")
            .env("ETCD_DATA_DIR", &volume)
            .env("ETCD_LOG_LEVEL", "error")
            .env("ETCD_INITIAL_CLUSTER", &members)
            .env("ETCD_INITIAL_ADVERTISE_PEER_URLS", &peers[2])
            .env("ETCD_LISTEN_PEER_URLS", &peers[2])
            .env("ETCD_ADVERTISE_CLIENT_URLS", client)
            .env("ETCD_LISTEN_CLIENT_URLS", client)
    };
    let others = site.0.client_urls[..2].join(",");
    let serves = || site.run(&format!("get k --endpoints {client}")).stdout_text() == "k\nw\n";

    // With its data, the member only starts.
    let running = Running::start(container(&others));
    wait_for("the old member", serves);
    assert!(!running.signal(Signal::KILL).2.contains("added learner"));
    let wal = site.0.folder().join("wal");
    fs::rename(volume.join("member/wal"), &wal).unwrap();
    let running = Running::start(container(&others).env("ETCD_WAL_DIR", &wal));
    wait_for("the old member with a separate log", serves);
    assert!(!running.signal(Signal::KILL).2.contains("added learner"));

    fs::remove_dir_all(volume.join("member")).unwrap();
    // Without the other members, it must not bootstrap a cluster.
    assert_ne!(container(&free_url()).run().code, 0);
    assert!(!volume.join("member").exists());
    // etcd refuses discovery together with a list of members.
    let with_discovery = container(&others).env("ETCD_DISCOVERY_SRV", "etcd.invalid");
    let mut running = Running::start(with_discovery);
    assert!(running.line().contains("promoted"));
    wait_for("the new member", serves);
}
