use std::path::Path;

use super::*;
use crate::corruption::{Hash, Voter};
use crate::health;
use crate::member_files::{Disk, Ids};

/// The intact files of the member `3`, whose writes the cluster has.
pub(crate) fn files() -> MemberFiles {
    MemberFiles {
        data_dir: "/data".into(),
        wal_dir: None,
        ids: Some(Ids { member: 3, cluster: 9 }),
        members: Vec::new(),
        applied_index: 40,
        state: State::Sound,
        disk: Disk::default(),
        alarms: Vec::new(),
        write_verdict: WriteVerdict::Shared("the cluster has them".to_owned()),
        stray_path: None,
    }
}

/// The members `1`, `2` and so on. `u` is up, `d` is down, `l` is a learner that is up, and `w`
/// responds but serves no reads.
fn cluster(states: &str) -> Observation {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/incidents/member-down.json");
    let mut seen = health::load(&path).unwrap();
    let recorded = seen.members.clone().unwrap();
    let find = |is_up| recorded.iter().find(|member| member.is_up() == is_up);
    let (up, down) = (find(true).unwrap(), find(false).unwrap());
    let members = (1..).zip(states.chars()).map(|(id, state)| Member {
        id: Id(id),
        name: format!("m{id}"),
        is_learner: state == 'l',
        read_seconds: if "dw".contains(state) { down } else { up }.read_seconds.clone(),
        ..if state == 'd' { down } else { up }.clone()
    });
    seen.members = Ok(members.collect());
    seen
}

/// The reason against moving the files of the member `3`; empty for none.
fn objection(files: &MemberFiles, seen: &Observation) -> String {
    let checked = check_member(files, Id(3), seen, seen.taken);
    checked.err().map(|obstacle| obstacle.reason).unwrap_or_default()
}

#[test]
fn other_voters_must_be_a_majority_that_serves_reads() {
    for (states, has_quorum) in [
        ("uud", true),
        ("udd", false),
        ("uwd", false),
        ("uld", false),
        ("uudd", false),
        ("uudud", true),
        ("uuddl", false),
        // The member was removed.
        ("uu", true),
    ] {
        let expected =
            if has_quorum { "" } else { "could not confirm that the other members have a quorum" };
        assert_eq!(objection(&files(), &cluster(states)), expected, "{states}");
    }
}

#[test]
fn quorum_of_an_old_report_does_not_count() {
    let seen = cluster("uud");
    let after = |seconds| quorum(&seen, Some(Id(3)), seen.taken + seconds);
    assert_eq!(after(MAX_AGE), Some(vec!["m1".to_owned(), "m2".to_owned()]));
    assert_eq!(after(MAX_AGE + 1), None);
}

#[test]
fn member_can_stop_if_a_majority_of_other_voters_runs() {
    for (states, expected) in [("uuu", true), ("wwu", true), ("udu", false), ("ulu", false)] {
        let members = cluster(states).members.unwrap();
        assert_eq!(can_stop(&members, Id(3)), expected, "{states}");
    }
}

#[test]
fn member_that_responds_keeps_its_files() {
    assert_eq!(objection(&files(), &cluster("uuu")), "member 3 is still responding");
}

#[test]
fn copies_of_the_cluster_are_an_obstacle() {
    let mut seen = cluster("uud");
    seen.copies.push(["a:1", "b:1"].map(str::to_owned));
    assert!(objection(&files(), &seen).contains("the same IDs"));
}

#[test]
fn only_the_corruption_of_another_member_is_an_obstacle() {
    for (place, alarm, is_obstacle) in
        [(0, "CORRUPT", true), (2, "CORRUPT", false), (0, "NOSPACE", false)]
    {
        let mut seen = cluster("uud");
        seen.members.as_mut().unwrap()[place].alarms.push(alarm.to_owned().into());
        let objection = objection(&files(), &seen);
        assert_eq!(!objection.is_empty(), is_obstacle, "{place} {alarm}");
    }
}

#[test]
fn alarm_of_another_member_is_no_obstacle_if_the_hashes_clear_it() {
    for (states, hashes, expected) in [
        ("uud", "77-", ""),
        ("uud", "87-", "the one that was the leader"),
        ("uud", "7--", "the one that was the leader"),
        ("uuduu", "87-77", "m1's data"),
        ("uuduu", "77-78", "m5's data"),
    ] {
        let mut seen = cluster(states);
        seen.members.as_mut().unwrap()[0].alarms.push(AlarmKind::Corrupt);
        for (id, digit) in (1..).zip(hashes.chars()) {
            let hash =
                digit.to_digit(10).map(|value| Hash { revision: 9, compact_revision: None, value });
            seen.hashes.push(Voter { id: Id(id), name: format!("m{id}"), hash });
        }

        let objection = objection(&files(), &seen);
        assert!(objection.contains(expected), "{hashes}: {objection}");
        assert_eq!(objection.is_empty(), expected.is_empty(), "{hashes}: {objection}");
    }
}

#[test]
fn files_without_an_id_must_be_those_of_the_only_member_that_is_down() {
    let files = MemberFiles { ids: None, ..files() };
    // The second cluster has left the member out.
    for states in ["uud", "uu"] {
        assert_eq!(objection(&files, &cluster(states)), "");
    }
    assert!(objection(&files, &cluster("uudud")).contains("no member ID"));
}

#[test]
fn directory_must_be_the_unused_data_of_that_member() {
    type Change = fn(&mut MemberFiles);
    let cases: [(Change, &str); 6] = [
        (|files| files.ids = Some(Ids { member: 0xa, cluster: 9 }), "member a, not to 3"),
        (|files| files.state = State::InUse, "running on /data"),
        (|files| files.state = State::Unreadable("denied".to_owned()), "denied"),
        (|files| files.state = State::Empty, "no etcd data"),
        (|files| files.data_dir = "/k3s/db/etcd-tmp".into(), "temporary copy"),
        (|files| files.stray_path = Some("/wal/notes".into()), "/wal/notes"),
    ];
    for (change, expected) in cases {
        let mut files = files();
        change(&mut files);
        let objection = objection(&files, &cluster("uud"));
        assert!(objection.contains(expected), "{expected}: {objection}");
    }
}

#[test]
fn write_that_may_be_lost_is_an_obstacle() {
    for (write_verdict, is_obstacle) in [
        (WriteVerdict::Shared(String::new()), false),
        (WriteVerdict::Incomplete(String::new()), false),
        (WriteVerdict::Unconfirmed(String::new()), true),
        (WriteVerdict::Differs(String::new()), true),
        (WriteVerdict::default(), true),
    ] {
        let files = MemberFiles { write_verdict, ..files() };
        assert_eq!(check_writes(&files).is_err(), is_obstacle, "{files:?}");
    }
}
