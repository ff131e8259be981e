//! Decides from the voters' hashes whose data can be trusted, and explains the result.

use etcdtool_client::base::{Message, Refusal, Suggestion, message};
use serde::{Deserialize, Serialize};

use crate::Id;
use crate::quorum::majority;

/// The member ID of an alarm for which etcd could not identify the damaged member.
const WHOLE_CLUSTER: Id = Id(0);

const COPY_RISK: &str =
    "the CORRUPT alarm is raised, and changing the members can spread damaged data";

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
            "etcd could not determine which member is damaged"
        } else {
            "the damaged member is either the one named in the alarm or the one that was the leader at the time"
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

    /// What the hashes show against the voters other than `removed`, and the next step. `None` if
    /// these voters agree, or if too few hashes could be read.
    fn find_difference(&self, removed: Option<Id>) -> Option<(String, Message)> {
        let mut doubtful = self.doubtful_voters();
        doubtful.retain(|voter| Some(voter.id) != removed);
        if doubtful.is_empty() {
            return None;
        }
        if let Some(result) = self.describe_majority() {
            return Some((result, message!("stop {} first", names(&doubtful))));
        }

        let hashes: Vec<_> = doubtful.iter().map(|voter| voter.hash).collect();
        if hashes.iter().all(|hash| Some(hash) == hashes.first()) {
            return None;
        }
        let result = format!(
            "the remaining voters ({}) differ from each other, so this change could leave a majority with damaged data",
            names(&doubtful)
        );
        let remedy = message!(
            "first start all members, and find the damaged one with `{}`",
            compare_members()
        );
        Some((result, remedy))
    }

    /// Refuses that the member `removed` leaves or another one joins if the hashes show that a
    /// remaining voter differs. Replacing a healthy member can give the damaged data a majority.
    pub fn replacement_refusal(&self, removed: Option<Id>) -> Option<Refusal> {
        let (result, remedy) = self.find_difference(removed)?;
        Some(Refusal::new(format!("{COPY_RISK}: {result}"), remedy))
    }

    /// The warning before the member `removed` leaves or another one is added, unless the hashes
    /// show that the others have the right data.
    pub fn replacement_warning(&self, removed: Option<Id>) -> Option<Message> {
        if !self.has_alarm() {
            return None;
        }
        if let Some((result, remedy)) = self.find_difference(removed) {
            return Some(message!("{COPY_RISK}: {result}; {}", remedy));
        }
        if self.majority_hash().is_some() {
            return None;
        }
        Some(message!(
            "{COPY_RISK}: {}; when all members are running, `{}` shows which one differs",
            self.caveat(),
            compare_members()
        ))
    }

    /// Refuses to disarm the alarm while two running voters differ.
    pub fn disarm_refusal(&self) -> Option<Refusal> {
        let outvoted = self.voters_with(Standing::Outvoted);
        if outvoted.is_empty() {
            let [one, other] = self.differing_pair()?;
            let danger = format!(
                "disarming CORRUPT lets damaged data spread through new writes: {} differ, so one of them is damaged",
                names(&[one, other])
            );
            let remedy = message!(
                "first start all members, and find the damaged one with `{}`",
                compare_members()
            );
            return Some(Refusal::new(danger, remedy));
        }
        let danger = format!(
            "disarming CORRUPT lets damaged data spread through new writes: {}",
            self.describe_majority()?
        );
        let remedy = message!(
            "stop and replace {} first: see `{}`",
            names(&outvoted),
            Suggestion::local("help troubleshooting")
        );
        Some(Refusal::new(danger, remedy))
    }

    /// Two voters with different hashes of the same revisions.
    fn differing_pair(&self) -> Option<[&Voter; 2]> {
        for one in &self.voters {
            for other in &self.voters {
                if let (Some(own), Some(theirs)) = (one.hash, other.hash)
                    && (own.revision, own.compact_revision)
                        == (theirs.revision, theirs.compact_revision)
                    && own.value != theirs.value
                {
                    return Some([one, other]);
                }
            }
        }
        None
    }

    /// The warning before the alarm is disarmed, unless a majority confirms each running voter.
    pub fn disarm_warning(&self) -> Option<Message> {
        if self.majority_hash().is_some() && self.doubtful_voters().is_empty() {
            return None;
        }
        let result = match self.find_difference(None) {
            Some(_) => "the voters do not all have the same data",
            None => "no majority of the voters has confirmed the data",
        };
        Some(message!(
            "a member may still be damaged after CORRUPT is disarmed, because {result}; `{}` compares the members",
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
