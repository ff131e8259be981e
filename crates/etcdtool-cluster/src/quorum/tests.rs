use super::*;

/// One letter per member, whose ID is its position: V is a healthy voter, v a voter that is down, L
/// and l are learners. The first healthy voter leads.
fn peers(letters: &str) -> Vec<Peer> {
    let leader = letters.find('V');
    let peer = |(place, letter): (usize, char)| Peer {
        id: place as u64 + 1,
        votes: letter.eq_ignore_ascii_case(&'v'),
        healthy: letter.is_ascii_uppercase(),
        leads: Some(place) == leader,
    };
    letters.chars().enumerate().map(peer).collect()
}

fn assess(peers: &[Peer], change: PlannedChange) -> Assessment {
    super::assess(peers, change, false)
}

fn refusal(letters: &str, change: PlannedChange) -> Option<Blocker> {
    assess(&peers(letters), change).refusal
}

#[test]
fn fault_tolerance_depends_on_healthy_voters() {
    for (letters, needed, tolerance, holds) in [
        ("V", 1, 0, true),
        ("VV", 2, 0, true),
        ("VVV", 2, 1, true),
        ("VVv", 2, 0, true),
        ("Vvv", 2, 0, false),
        ("VVVV", 3, 1, true),
        ("VVVVV", 3, 2, true),
        ("VVVvv", 3, 0, true),
        ("VVVLl", 2, 1, true),
        ("", 1, 0, false),
    ] {
        let quorum = Quorum::of(&peers(letters));
        let seen = (quorum.needed(), quorum.fault_tolerance(), quorum.holds());
        assert_eq!(seen, (needed, tolerance, holds), "{letters}");
    }
    assert_eq!(Quorum::of(&peers("VVvLl")).learners(), 2);
}

#[test]
fn a_member_is_replaced_if_etcd_accepts_the_new_one() {
    for (letters, id, expected) in [
        ("VVv", 3, None),
        ("VVVV", 2, None),
        ("VVvL", 4, Some(Blocker::OtherVoterDown)),
        ("VVVvv", 5, None),
        ("VVvL", 3, Some(Blocker::OtherLearner)),
        ("Vl", 2, None),
        ("VVv", 2, Some(Blocker::QuorumLost)),
        ("Vv", 2, Some(Blocker::NoQuorum)),
        ("V", 1, Some(Blocker::LastVoter)),
    ] {
        assert_eq!(refusal(letters, PlannedChange::Replace(id)), expected, "{letters}");
    }
    let old = super::assess(&peers("VVVvv"), PlannedChange::Replace(5), true);
    assert_eq!(old.refusal, Some(Blocker::OtherVoterDown));
    let after = assess(&peers("VVv"), PlannedChange::Replace(3)).after;
    assert_eq!((after.members, after.voters, after.healthy), (3, 2, 2));
}

#[test]
fn new_versions_add_members_while_a_quorum_of_the_larger_cluster_is_up() {
    for (letters, expected) in [
        ("V", [true, true]),
        ("VV", [true, true]),
        ("VVv", [false, false]),
        ("VVVv", [true, false]),
        ("VVVVL", [true, true]),
    ] {
        let quorum = Quorum::of(&peers(letters));
        let admits = [false, true].map(|needs_all| quorum.admits_member(needs_all));
        assert_eq!(admits, expected, "{letters}");
    }
}

#[test]
fn a_voter_is_removed_if_the_others_have_a_quorum() {
    for (letters, id, expected) in [
        ("VVV", 1, None),
        ("VV", 2, None),
        ("VVv", 3, None),
        ("VVv", 2, Some(Blocker::QuorumLost)),
        ("VVVv", 1, None),
        ("VVVvv", 1, Some(Blocker::QuorumLost)),
        ("VVVvv", 5, None),
        ("V", 1, Some(Blocker::LastVoter)),
        ("VL", 1, Some(Blocker::LastVoter)),
        ("Vv", 2, Some(Blocker::NoQuorum)),
        ("Vvv", 3, Some(Blocker::NoQuorum)),
        ("VVvL", 4, None),
        ("VVvl", 4, None),
    ] {
        assert_eq!(refusal(letters, PlannedChange::Remove(id)), expected, "{letters} {id}");
    }
}

#[test]
fn a_voter_is_added_if_the_cluster_has_a_quorum_without_it() {
    for (letters, expected) in [
        ("V", Some(Blocker::QuorumLost)),
        ("VV", None),
        ("VVV", None),
        ("VVv", Some(Blocker::QuorumLost)),
        ("VVVv", None),
        ("VVVVV", None),
        ("VVVVv", None),
        ("VVVvv", Some(Blocker::QuorumLost)),
        ("Vv", Some(Blocker::NoQuorum)),
    ] {
        assert_eq!(refusal(letters, PlannedChange::AddVoter), expected, "{letters}");
    }
}

#[test]
fn adding_a_learner_is_safe() {
    for letters in ["V", "VV", "VVv", "VVVL"] {
        assert_eq!(refusal(letters, PlannedChange::AddLearner), None, "{letters}");
    }
    let added = assess(&peers("VVV"), PlannedChange::AddLearner);
    assert_eq!((added.after.members, added.after.learners()), (4, 1));
    assert_eq!(added.before.fault_tolerance(), added.after.fault_tolerance());
    assert!(added.warnings.is_empty());
}

#[test]
fn a_learner_is_promoted_if_it_is_healthy_or_not_needed() {
    for (letters, id, expected) in [
        ("VL", 2, None),
        ("Vl", 2, Some(Blocker::QuorumLost)),
        ("VVvL", 4, None),
        ("VVvl", 4, Some(Blocker::QuorumLost)),
        ("VVVl", 4, None),
    ] {
        assert_eq!(refusal(letters, PlannedChange::Promote(id)), expected, "{letters}");
    }
    let down = assess(&peers("VVVl"), PlannedChange::Promote(4));
    assert!(down.warnings.contains(&Warning::LearnerDown));
}

#[test]
fn an_updated_member_counts_as_down() {
    for (letters, id, expected) in [
        ("V", 1, None),
        ("VV", 1, Some(Blocker::QuorumLost)),
        ("VVV", 1, None),
        ("VVv", 1, Some(Blocker::QuorumLost)),
        ("VVv", 3, None),
        ("VVvL", 4, None),
    ] {
        assert_eq!(refusal(letters, PlannedChange::Update(id)), expected, "{letters} {id}");
    }
    assert!(assess(&peers("V"), PlannedChange::Update(1)).warnings.is_empty());
}

#[test]
fn risky_changes_have_warnings() {
    let warnings = |letters, change| assess(&peers(letters), change).warnings;
    assert_eq!(
        warnings("VVV", PlannedChange::Remove(1)),
        [Warning::LeaderGoes, Warning::LessTolerance]
    );
    assert_eq!(warnings("VVv", PlannedChange::Remove(3)), []);
    assert_eq!(
        warnings("VVV", PlannedChange::AddVoter),
        [Warning::DownUntilStarted, Warning::LessTolerance]
    );
    assert_eq!(
        warnings("VVV", PlannedChange::Update(2)),
        [Warning::DownUntilReached, Warning::LessTolerance]
    );
}

#[test]
fn update_to_the_same_urls_needs_only_the_present_quorum() {
    for (letters, refusal) in [("VVv", None), ("Vvv", Some(Blocker::NoQuorum))] {
        let before = Quorum::of(&peers(letters));
        let expected = Assessment { before, after: before, refusal, warnings: Vec::new() };
        assert_eq!(Assessment::of_unchanged_urls(before), expected);
    }
}
