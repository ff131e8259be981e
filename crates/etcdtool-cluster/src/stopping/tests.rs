use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::StopVerdict::{LinksMissing, LinksUnknown, TooFewServing, TooFewVoters, Yes};
use super::{StopFacts, Voter};
use crate::Id;
use crate::links::Links;

/// A sound cluster whose last `stopping` voters would stop, the leader among them.
fn without_leader(voters: usize, stopping: usize) -> StopFacts {
    let mut remaining = Vec::new();
    for id in 1..=(voters - stopping) as u64 {
        let peers = (1..=voters as u64).filter(|peer| *peer != id);
        let connected = peers.map(|peer| Id(peer).to_string()).collect();
        let links = Some(Links { connected, has_two_samples: false });
        remaining.push(Voter { id, name: format!("m{id}"), read_failure: None, links });
    }
    StopFacts { voters, remaining, needs_election: true }
}

/// Closes the connection that the voter at index `from` has opened to the one at index `to`.
fn close(facts: &mut StopFacts, from: usize, to: usize) {
    let peer = Id(facts.remaining[to].id).to_string();
    if let Some(links) = &mut facts.remaining[from].links {
        links.connected.remove(&peer);
    }
}

fn cut(facts: &mut StopFacts, one: usize, other: usize) {
    close(facts, one, other);
    close(facts, other, one);
}

fn problems(facts: &StopFacts) -> Vec<String> {
    facts.remaining.iter().map(|it| facts.problem(it).unwrap_or_default()).collect()
}

#[test]
fn remaining_voters_must_be_a_majority_of_all_voters() {
    for (voters, may_stop) in [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2), (6, 2), (7, 3)] {
        assert_eq!(without_leader(voters, may_stop).verdict(), Yes, "{voters}");
        assert_eq!(without_leader(voters, may_stop + 1).verdict(), TooFewVoters, "{voters}");
    }
}

#[test]
fn voter_counts_only_if_it_serves_a_read() {
    let mut facts = without_leader(5, 1);
    facts.remaining[0].read_failure = Some("down".to_owned());
    assert_eq!(facts.verdict(), Yes);
    assert_eq!(problems(&facts), ["down", "", "", ""]);

    facts.remaining[1].read_failure = Some("behind".to_owned());
    assert_eq!(facts.verdict(), TooFewServing);
}

#[test]
fn link_matters_only_for_an_election_and_one_direction_is_enough() {
    let mut facts = without_leader(3, 1);
    close(&mut facts, 0, 1);
    assert_eq!(facts.verdict(), Yes);

    close(&mut facts, 1, 0);
    assert_eq!(facts.verdict(), LinksMissing);
    assert_eq!(problems(&facts), ["it has no connection to m2", "it has no connection to m1"]);

    facts.needs_election = false;
    assert_eq!(facts.verdict(), Yes);
    assert_eq!(problems(&facts), ["", ""]);
}

#[test]
fn link_needs_the_metrics_of_a_voter_that_has_opened_it() {
    let mut facts = without_leader(3, 1);
    facts.remaining[0].links = None;
    assert_eq!(facts.verdict(), Yes);

    close(&mut facts, 1, 0);
    assert_eq!(facts.verdict(), LinksUnknown);
    facts.remaining[1].links = None;
    assert_eq!(facts.verdict(), LinksUnknown);

    facts.needs_election = false;
    assert_eq!(facts.verdict(), Yes);
}

#[test]
fn any_connected_majority_is_enough() {
    let mut facts = without_leader(5, 1);
    for other in 1..4 {
        cut(&mut facts, 0, other);
    }
    assert_eq!(facts.verdict(), Yes);

    cut(&mut facts, 2, 3);
    assert_eq!(facts.verdict(), LinksMissing);
}

#[test]
fn links_of_a_voter_that_serves_no_read_do_not_help() {
    let mut facts = without_leader(5, 1);
    cut(&mut facts, 0, 1);
    assert_eq!(facts.verdict(), Yes);

    facts.remaining[3].read_failure = Some("behind".to_owned());
    assert_eq!(facts.verdict(), LinksMissing);
}

fn make_worse(facts: &mut StopFacts, rng: &mut Rng) {
    let one = rng.usize(..facts.remaining.len());
    let other = rng.usize(..facts.remaining.len());
    match rng.u8(..10) {
        0 => facts.remaining[one].read_failure = Some("down".to_owned()),
        1 => drop(facts.remaining.remove(one)),
        2 => facts.voters += 1,
        3 => facts.remaining[one].links = None,
        4 | 5 => facts.needs_election = true,
        6 | 7 => close(facts, one, other),
        _ => cut(facts, one, other),
    }
}

#[test]
fn worse_cluster_never_gets_a_better_answer() {
    for_each_seed(2000, |rng| {
        let mut facts = without_leader(rng.usize(1..=7), 0);
        facts.needs_election = rng.bool();
        assert_eq!(facts.verdict(), Yes);

        let mut was_refused = false;
        while !facts.remaining.is_empty() {
            make_worse(&mut facts, rng);
            let is_refused = facts.verdict() != Yes;
            assert!(is_refused || !was_refused, "{facts:#?}");
            was_refused = is_refused;
        }
        assert!(was_refused);
    });
}
