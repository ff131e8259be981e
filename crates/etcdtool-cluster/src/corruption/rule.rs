//! Decides from the voters' hashes whose data can be trusted, and explains the result.

use etcdtool_client::base::{Message, Suggestion, message};
use serde::{Deserialize, Serialize};

use crate::Id;
use crate::quorum::majority;

/// The member ID of an alarm for which etcd could not identify the damaged member.
const WHOLE_CLUSTER: Id = Id(0);

/// A cluster's CORRUPT alarms, and its voters' hashes.
#[derive(Clone, Debug, Default)]
pub struct Corruption {
    /// The IDs that the alarms name; empty if no alarm is raised.
    pub named: Vec<Id>,
    /// All voters, including those without a hash; empty if no hashes were requested.
    pub voters: Vec<Voter>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Voter {
    pub id: Id,
    pub name: String,
    /// `None` if the member has not returned one.
    pub hash: Option<Hash>,
}

/// The hash of all keys that a member has. Two hashes are comparable only if both revisions match.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hash {
    pub revision: i64,
    pub compact_revision: Option<i64>,
    pub value: u32,
}

/// How far a member's data can be trusted, the most trusted first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    /// A majority of all voters has the member's hash.
    Cleared,
    /// The hashes prove nothing about the member, and no alarm names it.
    Unknown,
    /// The hashes prove nothing about the member, and an alarm names it.
    Named,
    /// A majority of all voters has another hash of the same revisions.
    Outvoted,
}

impl Corruption {
    pub fn has_alarm(&self) -> bool {
        !self.named.is_empty()
    }

    /// Judges the member with this ID. The hashes overrule the alarm.
    pub fn standing(&self, id: Id) -> Standing {
        let voter = self.voters.iter().find(|voter| voter.id == id);
        if let Some(own) = voter.and_then(|voter| voter.hash)
            && let Some(agreed) = self.majority_hash()
            && own.revision == agreed.revision
            && own.compact_revision == agreed.compact_revision
        {
            return if own.value == agreed.value { Standing::Cleared } else { Standing::Outvoted };
        }

        if self.named.contains(&id) { Standing::Named } else { Standing::Unknown }
    }

    /// The hash that a majority of all voters has. It takes at least two, because a cluster's only
    /// voter cannot confirm its own data.
    fn majority_hash(&self) -> Option<Hash> {
        let needed = majority(self.voters.len()).max(2);
        let hashes: Vec<_> = self.voters.iter().filter_map(|voter| voter.hash).collect();
        for hash in &hashes {
            if hashes.iter().filter(|other| *other == hash).count() >= needed {
                return Some(*hash);
            }
        }
        None
    }

    /// The voters that have this standing.
    pub(crate) fn voters_with(&self, standing: Standing) -> Vec<&Voter> {
        self.voters.iter().filter(|voter| self.standing(voter.id) == standing).collect()
    }

    /// The voters that have returned a hash, but not the majority's. etcd refuses writes during the
    /// alarm, so a member that stays at another revision has lost or gained writes.
    fn doubtful_voters(&self) -> Vec<&Voter> {
        let hashed = self.voters.iter().filter(|voter| voter.hash.is_some());
        hashed.filter(|voter| self.standing(voter.id) != Standing::Cleared).collect()
    }

    /// Whether the alarm is for the whole cluster.
    pub fn names_no_member(&self) -> bool {
        self.named.contains(&WHOLE_CLUSTER)
    }

    /// Says which members can be damaged, as far as the alarm alone shows.
    pub fn caveat(&self) -> &'static str {
        if self.names_no_member() {
            "etcd could not tell which member is damaged"
        } else {
            "the damaged member is either the one that the alarm names, or the one that was the leader at that time"
        }
    }

    /// Says which voters agree and which differ from them; `None` if no majority agrees.
    pub fn describe_majority(&self) -> Option<String> {
        let cleared = self.voters_with(Standing::Cleared);
        if cleared.is_empty() {
            return None;
        }

        let mut text = format!("a majority of the voters ({}) has the same data", names(&cleared));
        let outvoted = self.voters_with(Standing::Outvoted);
        if !outvoted.is_empty() {
            text += &format!(", and the data of {} differs from it", names(&outvoted));
        }

        let mut incomparable = self.doubtful_voters();
        incomparable.retain(|voter| self.standing(voter.id) != Standing::Outvoted);
        if !incomparable.is_empty() {
            text += &format!(", and the data of {} is at another revision", names(&incomparable));
        }
        Some(text)
    }

    /// The warning before the member `removed` leaves or another one is added, unless the hashes
    /// show that the others have the right data. Replacing a healthy member can give the damaged
    /// data a majority.
    pub fn replacement_warning(&self, removed: Option<Id>) -> Option<Message> {
        if !self.has_alarm() {
            return None;
        }

        let risk = "the alarm CORRUPT is raised, and a new member can copy damaged data";
        let mut doubtful = self.doubtful_voters();
        doubtful.retain(|voter| Some(voter.id) != removed);
        if let Some(result) = self.describe_majority() {
            if doubtful.is_empty() {
                return None;
            }
            return Some(message!("{risk}: {result}; stop {} first", names(&doubtful)));
        }

        let hashes: Vec<_> = doubtful.iter().map(|voter| voter.hash).collect();
        if hashes.iter().any(|hash| Some(hash) != hashes.first()) {
            return Some(message!(
                "{risk}: the remaining voters ({}) differ from each other, so this change can give the damage a majority; first start all members, and find the damaged one with `{}`",
                names(&doubtful),
                compare_members()
            ));
        }
        Some(message!(
            "{risk}: {}; while all members run, `{}` shows which one differs",
            self.caveat(),
            compare_members()
        ))
    }
}

/// The command that shows which members have the same data.
pub fn compare_members() -> Suggestion {
    Suggestion::on_cluster("endpoint hashkv --compare --cluster")
}

fn names(voters: &[&Voter]) -> String {
    let mut names: Vec<_> = voters.iter().map(|voter| voter.name.as_str()).collect();
    names.sort_unstable();
    names.join(", ")
}
