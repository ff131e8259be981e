//! Changes of members and `alarm disarm` while a voter has damaged data.

use std::fs;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client};
use regex::bytes::Regex;

use crate::recovery::assert_ends;
use crate::support::{
    Finished, Members, Version, block_on, free_url, in_parallel, newest, tool_as, versions,
    wait_for, words,
};

const M1_DIFFERS: &str = "the data of m1 differs";

/// Three members, of which m1 has a wrong value. The alarm CORRUPT is raised.
fn with_damaged_m1(version: &Version) -> Members {
    let mut members = Members::start(version, 3, &[]);
    run(&members, "put balance GOODVALUE").expect(0);
    wait_for_reads(&members, 0..1);
    members.stop(0);
    let bytes = fs::read(members.database(0)).unwrap();
    let damaged = Regex::new("GOODVALUE").unwrap().replace_all(&bytes, b"EVILVALUE");
    fs::write(members.database(0), damaged).unwrap();
    members.start_one(0, version, &[]);
    wait_for_reads(&members, 0..3);
    raise(&members, AlarmType::Corrupt);
    members
}

fn run(members: &Members, line: &str) -> Finished {
    members.tool(words(line)).in_folder(members.folder()).run()
}

fn wait_for_reads(members: &Members, places: std::ops::Range<usize>) {
    for url in &members.client_urls[places] {
        wait_for("a read", || run(members, &format!("get balance --endpoints {url}")).code == 0);
    }
}

fn raise(members: &Members, alarm: AlarmType) {
    let mut options = AlarmOptions::new();
    options.with_member(7);
    // Each member has applied the alarm once its own request returns.
    for url in &members.client_urls {
        block_on(async {
            let mut client = Client::connect([url], None).await.unwrap();
            client.alarm(AlarmAction::Activate, alarm, Some(options.clone())).await.unwrap();
        });
    }
}

fn alarms(members: &Members) -> String {
    run(members, "alarm list").expect(0).stdout_text().to_owned()
}

#[test]
#[ignore = "slow, plain: three members, and a restart"]
fn change_is_refused_while_a_remaining_voter_differs() {
    let mut members = with_damaged_m1(&newest());
    let add = format!("member add m4 --learner --peer-urls {}", free_url());
    for line in ["member remove m2", &add] {
        for flags in ["", "--yes", "--dry-run"] {
            let refused = run(&members, &format!("{line} {flags}"));
            assert_ends(refused, 5, &[M1_DIFFERS, "stop m1 first", "--force"]);
        }
        assert_ends(run(&members, &format!("{line} --force --dry-run")), 0, &[M1_DIFFERS]);
    }
    assert_eq!(run(&members, "member remove m1 --dry-run").expect(0).stderr_text(), "");

    members.stop(2);
    wait_for_reads(&members, 0..2);
    for line in ["member replace m3 --wait=1s", "member replace m3 --wait=1s --data-dir m3"] {
        assert_ends(run(&members, line), 5, &["(m1, m2) differ from each other"]);
    }
    assert_ends(run(&members, "alarm disarm"), 5, &["one of them is damaged", "--force"]);
    assert!(alarms(&members).contains("CORRUPT"));
    assert!(members.database(2).exists());
    assert_eq!(run(&members, "member list").expect(0).stdout_text().lines().count(), 3);
}

#[test]
#[ignore = "slow, plain: three members, and a restart"]
fn corrupt_stays_raised_while_a_running_voter_is_outvoted() {
    in_parallel(&versions(), |version| {
        let mut members = with_damaged_m1(version);
        for flags in ["", "--yes", "--type corrupt", "--member 7"] {
            let refused = run(&members, &format!("alarm disarm {flags}"));
            assert_ends(refused, 5, &[M1_DIFFERS, "--force"]);
        }

        for (line, code) in [("alarm disarm", 5), ("alarm disarm --type nospace", 0)] {
            raise(&members, AlarmType::Nospace);
            let disarmed = run(&members, line).expect(code);
            assert!(disarmed.stdout_text().contains("NOSPACE"), "{disarmed}");
            let left = alarms(&members);
            assert!(left.contains("CORRUPT") && !left.contains("NOSPACE"), "{left}");
        }

        assert_ends(run(&members, "alarm disarm --force"), 0, &[M1_DIFFERS]);
        assert_eq!(alarms(&members), "");

        raise(&members, AlarmType::Corrupt);
        let line = ["alarm", "disarm", "--endpoints", &members.client_urls[1]];
        assert_eq!(tool_as("etcdctl", line).run().expect(0).stderr_text(), "");
        assert_eq!(alarms(&members), "");

        raise(&members, AlarmType::Corrupt);
        members.stop(0);
        wait_for_reads(&members, 1..3);
        assert_eq!(run(&members, "alarm disarm").expect(0).stderr_text(), "");
    });
}
