use etcdtool_client::base::error::Kind;
use etcdtool_client::base::simulation::for_each_seed;
use etcdtool_client::maintenance::AlarmKind;
use fastrand::Rng;

use super::survivor::{KnownAlarm, Survivor, TermStart, are_quorum, best};
use crate::Id;

/// A member of a simulated cluster. Its log has the term of each entry, from index 1 on.
#[derive(Clone, Default)]
struct Node {
    log: Vec<u64>,
    commit: usize,
}

impl Node {
    fn position(&self) -> (Option<u64>, usize) {
        (self.log.last().copied(), self.log.len())
    }

    fn survivor(&self, id: usize) -> Survivor {
        let entries = (1..).zip(&self.log).skip(self.commit.saturating_sub(1));
        let mut terms = Vec::from_iter(entries.map(|(index, &term)| TermStart { index, term }));
        terms.dedup_by_key(|start| start.term);
        Survivor {
            id: Id(id as u64),
            term: self.log.last().copied().unwrap_or(0),
            last_index: self.log.len() as u64,
            commit_index: self.commit as u64,
            terms,
            ..Survivor::default()
        }
    }
}

/// Raft with lost messages, and leaders that send only a part of their log.
fn random_nodes(rng: &mut Rng) -> Vec<Node> {
    let mut nodes = vec![Node::default(); [3, 5][rng.usize(..2)]];
    let size = nodes.len();
    for term in 1..rng.u64(2..9) {
        let leader = rng.usize(..size);
        let position = nodes[leader].position();
        if nodes.iter().filter(|it| it.position() <= position).count() <= size / 2 {
            continue;
        }
        nodes[leader].log.extend(vec![term; rng.usize(1..3)]);
        let (log, mut matched) = (nodes[leader].log.clone(), vec![0; size]);
        matched[leader] = log.len();
        for _ in 0..rng.usize(..8) {
            let (follower, end) = (rng.usize(..size), rng.usize(1..=log.len()));
            if !nodes[follower].log.starts_with(&log[..end]) {
                nodes[follower].log = log[..end].to_vec();
            }
            matched[follower] = matched[follower].max(end);
            if log[end - 1] == term && matched.iter().filter(|it| **it >= end).count() > size / 2 {
                nodes[leader].commit = nodes[leader].commit.max(end);
            }
            let known = nodes[leader].commit.min(matched[follower]);
            nodes[follower].commit = nodes[follower].commit.max(known);
        }
    }
    nodes
}

#[test]
fn simulation_of_raft_finds_each_recorded_commit_in_the_best_survivor() {
    for_each_seed(30_000, |rng| {
        let mut nodes = random_nodes(rng);
        rng.shuffle(&mut nodes);
        nodes.truncate(rng.usize(2..=nodes.len()));
        let survivors = nodes.iter().enumerate().map(|(id, node)| node.survivor(id));
        let survivors = Vec::from_iter(survivors);
        let chosen = &nodes[best(&survivors).unwrap().id.0 as usize];
        for node in &nodes {
            assert!(chosen.log.starts_with(&node.log[..node.commit]));
            assert!(node.log == chosen.log || !node.log.starts_with(&chosen.log));
        }
    });
}

#[test]
fn later_term_does_not_win_against_a_recorded_commit() {
    let node = |log: &[u64], commit| Node { log: log.to_vec(), commit };
    let survivors = [node(&[1, 3, 3], 1).survivor(0), node(&[1, 2], 2).survivor(1)];
    assert_eq!(best(&survivors).unwrap().id, Id(0x1));
    let survivors = [node(&[1, 2, 2], 1).survivor(0), node(&[1, 3], 1).survivor(1)];
    assert_eq!(best(&survivors).unwrap().id, Id(0x1));
}

#[test]
fn damaged_log_needs_an_explicit_end() {
    let mut survivor = Survivor { applied_index: 5, last_index: 9, ..Survivor::default() };
    assert_eq!(survivor.end(None).unwrap(), 9);
    assert!(survivor.end(Some(4)).is_err() && survivor.end(Some(10)).is_err());
    survivor.damage = Some("wrong checksum".to_owned());
    assert_eq!(survivor.end(None).unwrap_err().kind(), Kind::Unhealthy);
    assert_eq!(survivor.end(Some(9)).unwrap(), 9);
}

#[test]
fn no_survivor_is_the_best_after_a_fork() {
    let survivor = |commit_index, checksums: &str, revision| Survivor {
        commit_index,
        applied_index: commit_index,
        checksums: checksums.to_owned(),
        revision,
        ..Survivor::default()
    };
    let behind = survivor(5, "aabbcc", 4);
    for (ahead, is_fork) in [
        (survivor(6, "bbccdd", 4), false),
        (survivor(6, "bbffdd", 5), true),
        (survivor(9000, "ffffff", 5), false),
        (survivor(9000, "ffffff", 3), true),
    ] {
        assert_eq!(best(&[behind.clone(), ahead]).is_err(), is_fork);
    }
}

fn voter(id: u64, voters: usize) -> Survivor {
    Survivor { id: Id(id), voters, ..Survivor::default() }
}

#[test]
fn only_a_majority_of_several_voters_needs_no_recovery() {
    for (count, voters, is_quorum) in
        [(1, 1, false), (1, 3, false), (2, 3, true), (2, 4, false), (2, 5, false), (3, 5, true)]
    {
        let survivors = [0xa, 0xb, 0xc].map(|id| voter(id, voters));
        assert_eq!(are_quorum(&survivors[..count]), is_quorum, "{count} of {voters}");
    }
}

#[test]
fn learner_damaged_member_or_duplicate_report_does_not_complete_a_quorum() {
    let learner = Survivor { is_learner: true, ..voter(0xb, 3) };
    let damaged = Survivor { damage: Some("wrong checksum".to_owned()), ..voter(0xb, 3) };
    for second in [learner, damaged, voter(0xa, 3)] {
        assert!(!are_quorum(&[voter(0xa, 3), second]));
    }
}

#[test]
fn longest_log_loses_if_another_member_has_recorded_its_corruption() {
    for (alarm, chosen) in [(AlarmKind::Corrupt, Id(0xb)), (AlarmKind::NoSpace, Id(0xa))] {
        let longest = Survivor { last_index: 9, ..voter(0xa, 5) };
        let alarms = vec![KnownAlarm { member_id: Id(0xa), alarm }];
        let shorter = Survivor { last_index: 8, alarms, ..voter(0xb, 5) };
        assert_eq!(best(&[longest, shorter]).unwrap().id, chosen);
    }
}

#[test]
fn survivors_of_different_clusters_are_refused_by_name() {
    let first = Survivor { name: "m1".to_owned(), cluster_id: Id(1), ..voter(0xa, 3) };
    let second = Survivor { name: "m2".to_owned(), cluster_id: Id(2), ..voter(0xb, 3) };
    let error = best(&[first, second]).unwrap_err().to_string();
    assert!(error.contains("m1 (a) and m2 (b) belong to different clusters"), "{error}");
}

#[test]
fn survivor_without_a_cluster_id_is_compared_and_hides_no_other_cluster() {
    let of_cluster = |id, survivor| Survivor { cluster_id: Id(id), ..survivor };
    let empty = Survivor { damage: Some("it is empty".to_owned()), ..voter(0xa, 3) };
    let mut survivors = vec![of_cluster(1, voter(0xb, 3)), of_cluster(0, empty)];
    assert_eq!(best(&survivors).unwrap().id, Id(0xb));

    survivors.push(of_cluster(2, voter(0xc, 3)));
    assert!(best(&survivors).unwrap_err().to_string().contains("different clusters"));
}

#[test]
fn member_that_lags_by_several_entries_is_no_fork() {
    let behind = Survivor { commit_index: 5, checksums: "aabbcc".to_owned(), ..voter(0xa, 5) };
    let ahead = Survivor { commit_index: 7, checksums: "ccddee".to_owned(), ..voter(0xb, 5) };
    assert_eq!(best(&[behind, ahead]).unwrap().id, Id(0xb));
}
