//! `member replace --data-dir`: refusals, interruptions, and settings that are flags. The runbooks have the usual course.

use std::fs;

use crate::recovery::assert_ends;
use crate::support::{Finished, Members, Program, Running, newest, wait_for, words};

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
        ("m3 --data-dir .", 2, "is no data directory"),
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
        &["added learner", "has not started etcd"],
    );
    let mut second = Running::start(site.tool(&format!("{line} -- touch started")));
    wait_for("the start", || site.has("started"));
    site.0
        .start_one(2, &newest(), &["--initial-cluster-state=existing"]);
    assert!(second.line().contains("promoted"));
    assert!(site.has("m3/member.old") && !site.has("m3/member.old2") && !site.has("own.old2"));
    assert_ends(site.run(&format!("{line} -- false")), 0, &["already"]);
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
    let mut waiting = Running::start(
        site.tool("member replace m3 --data-dir m3 --settings etcd.yaml -- touch started"),
    );
    waiting.wait_for_stderr("change line 4 to: - --initial-cluster=m");
    waiting.wait_for_stderr("add --initial-cluster-state=existing");
    site.0
        .start_one(2, &newest(), &["--initial-cluster-state=existing"]);
    assert_eq!(waiting.end().0, 0);
    assert!(!site.has("started"));
    assert_eq!(
        fs::read_to_string(site.0.folder().join("etcd.yaml")).unwrap(),
        manifest
    );
}
