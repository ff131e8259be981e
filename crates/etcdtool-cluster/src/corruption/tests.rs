use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::{Corruption, Hash, Standing, Voter};
use crate::Id;

/// The members `1`, `2` and so on. Each digit of `hashes` is a hash, and `-` is none.
fn cluster(hashes: &str, named: &str) -> Corruption {
    let voters = (1..).zip(hashes.chars()).map(|(id, hash)| Voter {
        id: Id(id),
        name: format!("m{id}"),
        hash: hash.to_digit(10).map(|value| Hash { revision: 9, compact_revision: None, value }),
    });
    let id_of = |digit: char| Id(digit.to_digit(10).unwrap().into());
    Corruption { named: named.chars().map(id_of).collect(), voters: voters.collect() }
}

/// The first letter of each voter's standing.
fn standings(corruption: &Corruption) -> String {
    let standings = corruption.voters.iter().map(|voter| corruption.standing(voter.id));
    standings.map(|standing| format!("{standing:?}").remove(0)).collect()
}

#[test]
fn only_a_majority_of_all_voters_overrules_the_alarm() {
    for (hashes, named, expected) in [
        ("877", "2", "OCC"),
        ("787", "2", "COC"),
        ("877", "0", "OCC"),
        ("-77", "2", "UCC"),
        ("7-7", "2", "CNC"),
        ("87-", "2", "UNU"),
        ("789", "2", "UNU"),
        ("877--", "2", "UNUUU"),
        ("8877", "3", "UUNU"),
        ("77", "2", "CC"),
        ("7", "1", "N"),
    ] {
        assert_eq!(standings(&cluster(hashes, named)), expected, "{hashes} {named}");
    }
}

#[test]
fn hashes_of_other_revisions_prove_nothing() {
    for (revision, compact_revision) in [(8, None), (9, Some(5))] {
        for (hashes, expected) in [("777", "CNC"), ("787", "CNC"), ("877", "UNU")] {
            let mut corruption = cluster(hashes, "2");
            let hash = corruption.voters[1].hash.as_mut().unwrap();
            *hash = Hash { revision, compact_revision, ..*hash };
            assert_eq!(standings(&corruption), expected, "{hashes}");
        }
    }
}

#[test]
fn replacement_warns_unless_the_others_have_the_right_data() {
    for (hashes, named, replaced, expected) in [
        ("-77", "2", "1", ""),
        ("877", "2", "1", ""),
        ("---", "", "1", ""),
        ("8-7", "2", "2", "(m1, m3) differ from each other"),
        ("8--", "2", "2", "the one that was the leader"),
        ("7-7--", "0", "2", "could not determine"),
        ("8-777", "2", "2", "stop m1 first"),
    ] {
        let warning = cluster(hashes, named).replacement_warning(replaced.parse().ok().map(Id));
        let warning = warning.as_ref().map_or("", |it| it.without_flags());
        assert!(warning.contains(expected), "{hashes}: {warning}");
        assert_eq!(warning.is_empty(), expected.is_empty(), "{hashes}: {warning}");
    }
}

#[test]
fn replacement_is_refused_only_if_a_remaining_voter_is_shown_to_differ() {
    for (hashes, replaced, is_refused) in [
        ("877", "2", true),
        ("877", "", true),
        ("8-7", "2", true),
        ("8-777", "2", true),
        ("877", "1", false),
        ("-77", "1", false),
        ("-77", "", false),
        ("87", "1", false),
        ("8--", "2", false),
        ("---", "2", false),
    ] {
        let refusal = cluster(hashes, "2").replacement_refusal(replaced.parse().ok().map(Id));
        assert_eq!(refusal.is_some(), is_refused, "{hashes} {replaced}");
    }
}

#[test]
fn disarming_is_refused_while_voters_differ_and_warns_without_proof() {
    for (hashes, is_refused, warns) in [
        ("877", true, true),
        ("777", false, false),
        ("-77", false, false),
        ("8-7", true, true),
        ("7", false, true),
        ("", false, true),
    ] {
        let corruption = cluster(hashes, "2");
        assert_eq!(corruption.disarm_refusal().is_some(), is_refused, "{hashes}");
        assert_eq!(corruption.disarm_warning().is_some(), warns, "{hashes}");
    }
}

#[test]
fn member_that_has_lost_writes_is_named_beside_the_majority() {
    let mut corruption = cluster("8-777", "2");
    corruption.voters[0].hash.as_mut().unwrap().revision = 5;
    let warning = corruption.replacement_warning(Some(Id(2))).unwrap();
    let warning = warning.without_flags();
    assert!(warning.ends_with("m1 is at another revision; stop m1 first"), "{warning}");
    assert!(corruption.replacement_refusal(Some(Id(2))).is_some());
    assert!(corruption.replacement_warning(Some(Id(1))).is_none());
}

/// A simulated member. `values` has the value that each revision has written.
struct Node {
    values: Vec<u32>,
    compacted: usize,
    responds: bool,
}

const WRITTEN: [u32; 4] = [1, 2, 3, 4];

impl Node {
    fn is_damaged(&self) -> bool {
        !WRITTEN.starts_with(&self.values)
    }

    fn is_ready(&self) -> bool {
        self.responds && self.values.len() == WRITTEN.len() && self.compacted == 0
    }

    /// Like etcd's, the hash changes with the revision and with a compaction.
    fn voter(&self, id: usize) -> Voter {
        let digits = self.values.iter().fold(0, |sum, value| sum * 10 + value);
        let hash = Hash {
            revision: self.values.len() as i64,
            compact_revision: (self.compacted > 0).then_some(self.compacted as i64),
            value: digits * 10 + self.compacted as u32,
        };
        Voter { id: Id(id as u64), name: String::new(), hash: self.responds.then_some(hash) }
    }
}

/// Members that can lag or be down. At most half of them are damaged, often in the same way, as
/// after one has copied the database of another.
fn random_nodes(rng: &mut Rng) -> Vec<Node> {
    let size = rng.usize(1..=7);
    let damaged = rng.usize(..=(size / 2).max(1));

    let mut nodes = Vec::new();
    for place in 0..size {
        let mut values = WRITTEN.to_vec();
        if place < damaged {
            values[rng.usize(2..4)] = 9;
        }
        if rng.u8(..6) == 0 {
            values.pop();
        }
        nodes.push(Node {
            values,
            compacted: usize::from(rng.u8(..6) == 0),
            responds: rng.u8(..6) > 0,
        });
    }
    nodes
}

#[test]
fn simulation_never_clears_a_damaged_member_or_outvotes_a_healthy_one() {
    for_each_seed(20_000, |rng| {
        let nodes = random_nodes(rng);
        let corruption = Corruption {
            named: vec![Id(rng.usize(..nodes.len()) as u64)],
            voters: nodes.iter().enumerate().map(|(id, node)| node.voter(id)).collect(),
        };
        let witnesses = nodes.iter().filter(|node| node.is_ready() && !node.is_damaged()).count();
        let is_decidable = witnesses > 1 && witnesses > nodes.len() - witnesses;

        if corruption.disarm_refusal().is_some() {
            assert!(nodes.iter().any(|node| node.responds && node.is_damaged()));
        }
        for (id, node) in nodes.iter().enumerate() {
            if is_decidable && node.responds && node.is_damaged() {
                assert!(corruption.replacement_refusal(None).is_some());
            }
            match corruption.standing(Id(id as u64)) {
                Standing::Cleared => assert!(!node.is_damaged()),
                Standing::Outvoted => assert!(node.is_damaged()),
                Standing::Unknown | Standing::Named => assert!(!is_decidable || !node.is_ready()),
            }
        }
    });
}
