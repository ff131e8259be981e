use etcdtool_client::base::error::Kind;
use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::survivor::{Survivor, TermStart, best};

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
            id: id.to_string(),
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
        let chosen = &nodes[best(&survivors).unwrap().id.parse::<usize>().unwrap()];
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
    assert_eq!(best(&survivors).unwrap().id, "1");
    let survivors = [node(&[1, 2, 2], 1).survivor(0), node(&[1, 3], 1).survivor(1)];
    assert_eq!(best(&survivors).unwrap().id, "1");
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
