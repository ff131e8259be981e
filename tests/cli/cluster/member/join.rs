//! `member replace --data-dir`: refusals, interruptions, and settings that are flags. The runbooks have the usual course.

use std::fs;

use rustix::process::Signal;

use crate::recovery::assert_ends;
use crate::support::{
    Finished, Members, Program, Running, free_url, newest, signal, wait_for, words,
};

/// Three members, of which m3 is dead.
struct Site(Members);

impl Site {
    fn start() -> Self {
        let mut site = Self(Members::start(&newest(), 3, &[]));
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

    fn has(&self, file: &str) -> bool {
        self.0.folder().join(file).exists()
    }
}

#[test]
fn wrong_machine_changes_nothing() {
    let site = Site::start();
    site.write("of-m2", "ETCD_NAME=m2\n");
    site.write("elsewhere", "ETCD_DATA_DIR=/var/lib/other\n");
    site.write("own", "ETCD_NAME=m3\n");
    let real = site.0.folder().join("m3");
    site.write("yaml", &format!("name: m3\ndata-dir: {}\n", real.display()));
    site.write("with-log", "name: m3\nwal-dir: /var/lib/wal\n");
    site.write(
        "stranger",
        "ETCD_NAME=m4\nETCD_INITIAL_CLUSTER=p1=http://127.0.0.1:1,m4=http://127.0.0.1:2\n",
    );
    for (flags, code, text) in [
        ("m3 --data-dir m2", 5, "m2"),
        ("m2 --data-dir m3", 5, "belongs to m3"),
        (
            "m3 --data-dir m3 --settings of-m2",
            5,
            "the settings are for m2",
        ),
        (
            "m3 --data-dir m3 --settings elsewhere",
            2,
            "the settings have /var/lib/other",
        ),
        (
            "m3 --data-dir typo --settings yaml",
            2,
            "the settings have /",
        ),
        ("m3 --data-dir .", 2, "is no data directory"),
        ("m3 --data-dir m3 --settings with-log", 2, "--wal-dir"),
        (
            "m4 --data-dir m4 --settings stranger --peer-urls http://127.0.0.1:2",
            5,
            "none of the members",
        ),
        ("m3 --data-dir typo --dry-run", 0, "typo has no data"),
        (
            "--data-dir m3 --settings own -- true",
            2,
            "the member is missing",
        ),
        ("m4 --data-dir m4", 4, "--peer-urls"),
        (
            "m3 --data-dir m3 -- true",
            2,
            "needs --data-dir and --settings",
        ),
        (
            "m3 --data-dir m3 --settings own -- ./missing",
            2,
            "cannot run",
        ),
        (
            "m3 --data-dir m3 --settings own --dry-run -- false",
            0,
            "member.old",
        ),
        ("--dry-run -- m3", 0, ""),
    ] {
        assert_ends(site.run(&format!("member replace {flags}")), code, &[text]);
        assert!(
            !site.has("m3/member.old") && !site.has("m2/member.old") && !site.has("own.old"),
            "{flags}"
        );
    }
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
        &["added learner", "the start command has failed"],
    );
    let mut second = Running::start(site.tool(&format!("{line} -- touch started")));
    second.wait_for_stderr("but etcd is not running");
    assert!(site.has("started"));
    site.0
        .start_one(2, &newest(), &["--initial-cluster-state=existing"]);
    assert!(second.line().contains("promoted"));
    assert!(site.has("m3/member.old") && !site.has("m3/member.old2") && !site.has("own.old2"));
    wait_for("a healthy voter", || {
        site.run(&format!("{line} -- false")).code == 0
    });
    signal(site.0.pid(2), Signal::STOP);
    assert_ends(
        site.run(&format!("{line} -- false")),
        5,
        &["etcd is running"],
    );
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn flags_are_left_to_a_person() {
    let mut site = Site::start();
    let manifest = format!(
        "command:\n- etcd\n- --name=m3\n- --initial-cluster=m3={}\n",
        site.0.peer_urls[2]
    );
    site.write("etcd.yaml", &manifest);
    let line = "member replace m3 --data-dir m3 --settings etcd.yaml";
    let texts = [
        "in line 4 with --initial-cluster=m",
        "add --initial-cluster-state=existing",
    ];
    let refused = assert_ends(site.run(line), 5, &texts);
    assert!(!site.has("m3/member.old"));
    let settings = refused
        .stderr_text()
        .split_whitespace()
        .filter(|it| it.starts_with("--initial-"));
    let kept = "command:\n- etcd\n- --name=m3\n".to_owned();
    site.write(
        "etcd.yaml",
        &settings.fold(kept, |text, setting| format!("{text}- {setting}\n")),
    );
    let mut waiting = Running::start(site.tool(line));
    waiting.wait_for_stderr("start etcd now");
    site.0
        .start_one(2, &newest(), &["--initial-cluster-state=existing"]);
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
    let local = format!(
        "member replace m3 --data-dir m3 --endpoints {}",
        site.0.client_urls[2]
    );
    wait_for("the refusal", || {
        site.run(&local)
            .stderr_text()
            .contains("as the only member")
    });
}
