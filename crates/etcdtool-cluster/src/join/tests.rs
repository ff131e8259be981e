use std::sync::LazyLock;

use etcd_files::Member;
use etcdtool_client::base::simulation::for_each_seed;

use super::*;
use crate::member_files::{Disk, Ids, WriteVerdict};

fn urls(host: &str) -> Vec<String> {
    vec![format!("http://{host}:2380")]
}

fn voter(id: u64, name: &str, host: &str) -> PbMember {
    PbMember { id, name: name.to_owned(), peer_ur_ls: urls(host), ..PbMember::default() }
}

fn learner(id: u64, name: &str, host: &str) -> PbMember {
    PbMember { is_learner: true, ..voter(id, name, host) }
}

/// The sound files of the member with this ID in a cluster.
fn files(cluster: u64, id: u64, members: &[PbMember]) -> MemberFiles {
    let members = members.iter().map(|it| Member {
        id: it.id,
        name: it.name.clone(),
        peer_urls: it.peer_ur_ls.clone(),
        client_urls: Vec::new(),
        is_learner: it.is_learner,
    });
    MemberFiles {
        data_dir: "/data".into(),
        wal_dir: None,
        ids: Some(Ids { member: id, cluster }),
        members: members.collect(),
        applied_index: 50,
        state: State::Sound,
        disk: Disk::default(),
        alarms: Vec::new(),
        write_verdict: WriteVerdict::default(),
        stray_path: None,
    }
}

fn without_log(files: MemberFiles) -> MemberFiles {
    MemberFiles { ids: None, state: State::NoWalDir, ..files }
}

fn in_use(files: MemberFiles) -> MemberFiles {
    MemberFiles { state: State::InUse, ..files }
}

/// The facts for replacing m3, on the host c, in cluster 7.
fn facts<'a>(members: &'a [PbMember], files: Option<&'a MemberFiles>) -> Facts<'a> {
    static URLS: LazyLock<Vec<String>> = LazyLock::new(|| urls("c"));
    Facts {
        name: "m3",
        urls: &URLS,
        cluster_id: 7,
        revision: 20,
        members,
        files,
        own_revision: 20,
        is_unwritten: false,
        configured_urls: Vec::new(),
        is_forced: false,
    }
}

/// The IDs of the member to remove and of its replacement, and what the files are.
fn outcome(facts: &Facts) -> (Option<u64>, Option<u64>, OldFiles) {
    let Join { old, new, data } = facts.plan().unwrap();
    (old.map(|old| old.id), new.map(|new| new.id), data)
}

#[test]
fn files_show_a_survivor_that_joined_after_the_settings_were_written() {
    let members = [voter(2, "m2", "b")];
    let files = files(6, 13, &[voter(12, "m2", "b"), voter(13, "m3", "c")]);
    for files in [Some(&files), None] {
        let configured_urls = [urls("a"), urls("c")].concat();
        let facts = Facts { configured_urls, ..facts(&members, files) };
        assert_eq!(facts.plan().is_ok(), files.is_some());
    }
}

#[test]
fn settings_of_another_cluster_are_refused_unless_the_member_is_known() {
    let is_accepted = |members: &[PbMember], hosts: &[&str], is_forced| {
        let configured_urls = hosts.iter().flat_map(|host| urls(host)).collect();
        Facts { configured_urls, is_forced, ..facts(members, None) }.plan().is_ok()
    };
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    let others = &members[..1];

    assert!(!is_accepted(others, &["x", "c"], false));
    assert!(is_accepted(others, &["x", "c"], true));
    assert!(is_accepted(others, &["x", "a", "c"], false));
    assert!(is_accepted(others, &["c"], false));
    assert!(is_accepted(&members, &["x", "c"], false));
}

#[test]
fn second_run_keeps_the_learner_that_the_first_one_added() {
    let members = [voter(1, "m1", "a"), learner(4, "", "c")];
    assert_eq!(outcome(&facts(&members, None)), (None, Some(4), OldFiles::Stays));
}

#[test]
fn files_without_a_log_show_an_earlier_cluster_by_their_member_ids() {
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    for (stored_id, expected) in [(1, OldFiles::OfMember(3)), (11, OldFiles::OfEarlierCluster)] {
        let files = without_log(files(7, 3, &[voter(stored_id, "m1", "a")]));
        assert_eq!(outcome(&facts(&members, Some(&files))), (Some(3), None, expected));
    }
}

#[test]
fn old_member_is_found_by_its_name_or_else_by_its_peer_urls() {
    for (member, expected) in [
        (voter(3, "m3", "old"), Some(3)),
        (voter(3, "", "c"), Some(3)),
        (learner(3, "m3", "c"), Some(3)),
        (learner(3, "", "d"), None),
    ] {
        let members = [voter(1, "m1", "a"), member];
        assert_eq!(outcome(&facts(&members, None)), (expected, None, OldFiles::Stays));
    }
}

#[test]
fn no_member_is_removed_if_the_name_or_the_peer_urls_are_ambiguous() {
    for other in [voter(4, "m3", "d"), learner(4, "", "c"), voter(4, "m4", "c")] {
        let members = [voter(3, "m3", "old"), other];
        assert!(facts(&members, None).plan().is_err(), "{members:?}");
    }
}

#[test]
fn hint_for_a_shared_name_has_the_id_of_the_member_at_the_peer_urls() {
    let members = [voter(1, "m3", "a"), voter(2, "m3", "b"), voter(0xc3, "m3", "c")];
    let error = facts(&members, None).plan().unwrap_err();
    assert!(error.hint_text().unwrap().contains("member replace c3`"), "{error:?}");
}

#[test]
fn started_member_is_the_replacement_only_if_it_can_continue_on_its_files() {
    let own = || files(7, 3, &[]);
    let damaged = MemberFiles { state: State::WalDamaged(String::new()), ..own() };
    for (is_learner, files, is_new) in [
        (false, in_use(own()), true),
        (false, own(), false),
        (false, in_use(files(6, 3, &[])), false),
        (true, own(), true),
        (true, damaged, false),
        (true, files(7, 9, &[]), false),
    ] {
        let members = [voter(1, "m1", "a"), PbMember { is_learner, ..voter(3, "m3", "c") }];
        let (old, new, data) = outcome(&facts(&members, Some(&files)));
        let expected = if is_new { (None, Some(3)) } else { (Some(3), None) };
        assert_eq!((old, new), expected, "{is_learner} {:?}", files.state);
        assert_eq!(data == OldFiles::Stays, is_new);
    }
}

#[test]
fn files_without_ids_stay_only_while_the_replacement_is_starting_on_them() {
    let members = [voter(1, "m1", "a"), learner(4, "", "c")];
    for (files, expected) in [
        (in_use(without_log(files(7, 4, &[]))), OldFiles::Stays),
        (without_log(files(7, 3, &[])), OldFiles::OfMember(0)),
        (in_use(files(7, 3, &[])), OldFiles::OfMember(3)),
    ] {
        assert_eq!(outcome(&facts(&members, Some(&files))), (None, Some(4), expected));
    }
}

#[test]
fn unwritten_files_are_blank_only_if_their_log_shows_another_cluster_of_one_member() {
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    let is_blank = |files, is_unwritten| {
        let plan = Facts { is_unwritten, ..facts(&members, Some(&files)) }.plan();
        plan.is_ok_and(|join| join.data == OldFiles::Blank)
    };
    let of_package = || files(6, 13, &[voter(13, "default", "localhost")]);

    assert!(is_blank(of_package(), true));
    assert!(!is_blank(of_package(), false));
    assert!(!is_blank(without_log(of_package()), true));
    assert!(!is_blank(files(6, 13, &[voter(11, "m1", "a"), voter(13, "m3", "c")]), true));
    assert!(!is_blank(files(7, 3, &members[1..]), true));
}

#[test]
fn files_without_a_log_are_blank_only_if_their_database_is_unused() {
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    for (has_log, applied_index, own_revision, expected) in [
        (false, 0, 1, OldFiles::Blank),
        (false, 0, 2, OldFiles::OfMember(3)),
        (false, 50, 1, OldFiles::OfMember(3)),
        (true, 0, 1, OldFiles::OfMember(3)),
    ] {
        let files = MemberFiles { applied_index, ..files(7, 3, &members) };
        let files = if has_log { files } else { without_log(files) };
        let facts = Facts { own_revision, ..facts(&members, Some(&files)) };
        assert_eq!(outcome(&facts).2, expected, "{has_log} {applied_index} {own_revision}");
    }
}

#[test]
fn files_of_another_member_are_refused_with_the_step_that_fits() {
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    let of_m9 = |cluster| files(cluster, 9, &[voter(9, "m9", "d")]);
    for (files, ending) in [
        (files(7, 1, &[]), "m3's machine, with that member's --data-dir"),
        (of_m9(7), "m3's machine, with that member's --data-dir"),
        (of_m9(6), "member set-aside 9 --data-dir /data --force`"),
        (in_use(of_m9(6)), "stop that etcd, and run the same command again"),
    ] {
        let error = facts(&members, Some(&files)).plan().unwrap_err();
        assert!(error.hint_text().unwrap().ends_with(ending), "{:?}", error.hint_text());
    }

    let unnamed = files(7, 9, &[voter(9, "", "c")]);
    assert_eq!(outcome(&facts(&members, Some(&unnamed))).2, OldFiles::OfMember(9));
}

#[test]
fn earlier_cluster_needs_a_voter_on_one_of_its_other_machines() {
    let files = files(6, 13, &[voter(11, "m1", "a"), voter(13, "m3", "c")]);
    for (other, expected) in [
        (voter(1, "m1", "a"), OldFiles::OfEarlierCluster),
        (learner(1, "m1", "a"), OldFiles::OfMember(13)),
        (voter(1, "m1", "x"), OldFiles::OfMember(13)),
    ] {
        let members = [other, voter(3, "m3", "c")];
        assert_eq!(outcome(&facts(&members, Some(&files))).2, expected, "{members:?}");
    }
}

#[test]
fn files_without_ids_or_members_are_not_taken_for_an_earlier_cluster() {
    let members = [voter(1, "m1", "a"), voter(3, "m3", "c")];
    let files = without_log(files(7, 3, &[]));
    let facts = Facts { configured_urls: urls("a"), ..facts(&members, Some(&files)) };
    assert_eq!(outcome(&facts).2, OldFiles::OfMember(3));
}

/// What the directory really is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Truth {
    OfDeadMember,
    OfNewLearner,
    OfOtherMember,
    BeforeRecovery,
    OfStranger,
}

#[test]
fn files_move_without_a_comparison_only_after_a_recovery() {
    let mut confirmed = 0;
    for_each_seed(2000, |rng| {
        let all = [
            Truth::OfDeadMember,
            Truth::OfNewLearner,
            Truth::OfOtherMember,
            Truth::BeforeRecovery,
            Truth::OfStranger,
        ];
        let truth = rng.choice(all).unwrap();
        let mut members = vec![voter(1, "m1", "a"), voter(2, "m2", "b")];
        match truth {
            Truth::OfDeadMember => members.push(voter(3, "m3", "c")),
            Truth::OfNewLearner => members.push(learner(3, "m3", "c")),
            _ if rng.bool() => members.push(learner(3, "", "c")),
            _ => {}
        }
        let mut files = match truth {
            Truth::OfDeadMember | Truth::OfNewLearner => files(7, 3, &members),
            Truth::OfOtherMember => files(7, 2, &members),
            Truth::BeforeRecovery => files(6, 13, &[voter(11, "m1", "a"), voter(13, "m3", "c")]),
            Truth::OfStranger => files(5, 23, &[voter(21, "m1", "x"), voter(23, "m3", "c")]),
        };
        match rng.u8(..4) {
            0 => files = without_log(files),
            1 => (files.members, files.state) = (Vec::new(), State::DatabaseDamaged(String::new())),
            _ => {}
        }

        let facts = Facts { revision: rng.i64(1..100), ..facts(&members, Some(&files)) };
        let Ok(Join { old, data, .. }) = facts.plan() else {
            return assert_eq!(truth, Truth::OfOtherMember);
        };
        assert!(old.as_ref().is_none_or(|old| old.id == 3), "{truth:?} removes {old:?}");
        match data {
            OldFiles::Stays => assert!(truth == Truth::OfNewLearner && old.is_none()),
            OldFiles::OfEarlierCluster => {
                assert!(truth == Truth::BeforeRecovery && facts.revision >= 20)
            }
            OldFiles::OfMember(_) => assert!(truth != Truth::OfOtherMember || files.ids.is_none()),
            OldFiles::Blank => panic!("{truth:?} has writes"),
        }
        confirmed += usize::from(data == OldFiles::OfEarlierCluster);
    });
    assert!(confirmed > 100);
}
