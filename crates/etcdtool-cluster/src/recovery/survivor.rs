//! Describes a stopped member's files, picks the best survivor, and decides how much of its log to
//! apply.

use std::collections::BTreeSet;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, counted, message, printable};
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Error, Result};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Id;
use crate::corruption::{Corruption, Standing};

/// Hex digits per entry checksum: enough to distinguish timelines, but too few to confirm a guessed
/// secret.
pub(super) const CHECKSUM_DIGITS: usize = 2;

/// The cluster ID of a survivor whose write-ahead log is empty. Only the log records that ID.
const UNKNOWN_CLUSTER: Id = Id(0);

/// A stopped member. Its JSON is read on other machines.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct Survivor {
    /// Member ID in hex.
    pub id: Id,
    /// Name; empty if the files do not list the member.
    pub name: String,
    /// ID of the old cluster, in hex.
    pub cluster_id: Id,
    /// Data directory on the member's machine.
    pub data_dir: String,
    /// Whether the member is a learner.
    pub is_learner: bool,
    /// Number of voters in the old cluster.
    pub voters: usize,
    /// Raft term of the last entry.
    pub term: u64,
    /// Index of the last entry.
    pub last_index: u64,
    /// Index of the last entry that is known to be committed.
    pub commit_index: u64,
    /// Index of the last entry that the database has applied.
    pub applied_index: u64,
    /// Revision of the database, without the writes that are only in the write-ahead log.
    pub revision: i64,
    /// Number of keys in the database.
    pub keys: u64,
    /// Checksums of up to 1,000 entries ending at `commit_index`, two hex digits each.
    pub checksums: String,
    /// The term of the entry `commit_index`, and the first entry of each later term.
    pub terms: Vec<TermStart>,
    /// Why the end of the write-ahead log cannot be read; null if it is intact.
    pub damage: Option<String>,
    /// The alarms of all members, as far as the files show them.
    #[serde(default)]
    pub alarms: Vec<KnownAlarm>,
    /// Number of writes that are only in the write-ahead log.
    pub logged_writes: u64,
    /// Number of logged writes that are not known to be committed.
    pub uncommitted_writes: u64,
    /// The first 1,000 of the writes that are not known to be committed.
    pub uncommitted: Vec<LoggedRequest>,
}

/// An alarm in the files of a survivor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct KnownAlarm {
    /// ID of the member that the alarm is about, in hex.
    pub member_id: Id,
    /// `NOSPACE` or `CORRUPT`.
    #[schemars(with = "String")]
    pub alarm: AlarmKind,
}

/// An entry of the write-ahead log with its term.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
pub struct TermStart {
    /// Raft index.
    pub index: u64,
    /// Raft term.
    pub term: u64,
}

/// A request in the write-ahead log. etcd can still refuse it, for example if a condition fails.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LoggedRequest {
    /// Raft index.
    pub index: u64,
    /// The request in words, with its keys and without values.
    pub request: String,
}

impl Survivor {
    pub fn label(&self) -> String {
        let label = format!("{} ({})", self.name, self.id);
        printable(label.trim_start().as_bytes()).into_owned()
    }

    /// Whether the files show which cluster the member belongs to.
    pub fn has_cluster_id(&self) -> bool {
        self.cluster_id != UNKNOWN_CLUSTER
    }

    /// Whether the files of any survivor have a CORRUPT alarm that names this member.
    pub fn is_named_by_alarm(&self, all: &[Self]) -> bool {
        corruption(all).standing(self.id) == Standing::Named
    }

    /// Whether the log has each entry that `other` has recorded as committed.
    fn has_commits_of(&self, other: &Self) -> bool {
        let index = other.commit_index;
        if index <= self.commit_index {
            return true;
        }
        // In raft, two logs with the same term at an index are identical up to that index.
        index <= self.last_index && self.term_at(index) == other.term_at(index)
    }

    /// The term of the entry `index`, which must be between `commit_index` and `last_index`.
    fn term_at(&self, index: u64) -> Option<u64> {
        self.terms.iter().rfind(|start| start.index <= index).map(|start| start.term)
    }

    /// Whether the two members have conflicting timelines. This can happen under one cluster ID
    /// after `--force-new-cluster`, or after members without data have bootstrapped the cluster
    /// again.
    fn contradicts(&self, other: &Self) -> bool {
        self.has_other_entries_than(other)
            || self.has_lost_revisions_of(other)
            || other.has_lost_revisions_of(self)
    }

    /// Whether the checksums differ for an entry that both members have committed.
    fn has_other_entries_than(&self, other: &Self) -> bool {
        if self.commit_index < other.commit_index {
            return other.has_other_entries_than(self);
        }
        // The checksums end at `commit_index`, so align them by skipping the entries that only this
        // member has committed.
        let ahead = usize::try_from(self.commit_index - other.commit_index).unwrap_or(usize::MAX);
        let own_checksums = self.checksums.as_bytes().rchunks(CHECKSUM_DIGITS).skip(ahead);
        let other_checksums = other.checksums.as_bytes().rchunks(CHECKSUM_DIGITS);
        own_checksums.zip(other_checksums).any(|(own, other)| own != other)
    }

    /// Whether this member has applied more entries than `other`, but has a lower revision. Within
    /// one timeline, the revision never decreases.
    fn has_lost_revisions_of(&self, other: &Self) -> bool {
        self.applied_index > other.applied_index && self.revision < other.revision
    }

    /// The index of the last entry to apply. `until` is the user's choice.
    pub fn end(&self, until: Option<u64>) -> Result<u64> {
        let applied = self.applied_index;
        let last = self.last_index;
        match (until, &self.damage) {
            (None, None) => Ok(last),
            (None, Some(damage)) => {
                let message =
                    format!("the write-ahead log cannot be read beyond entry {last}: {damage}");
                Err(Error::new(Kind::Unhealthy, message).hint(format!(
                    "use another survivor, or pass --until-index {last} to continue without the later writes"
                )))
            }
            (Some(until), _) if (applied..=last).contains(&until) => Ok(until),
            (Some(_), _) => Err(Error::usage(format!(
                "--until-index must be between {applied} (the last applied entry) and {last} (the last entry)"
            ))),
        }
    }
}

/// Whether several survivors need no recovery, because they can elect a leader.
pub fn are_quorum(survivors: &[Survivor]) -> bool {
    let intact_voters: BTreeSet<_> = survivors
        .iter()
        .filter(|survivor| !survivor.is_learner && survivor.damage.is_none())
        .map(|survivor| survivor.id)
        .collect();
    let count = intact_voters.len();
    count > 1 && survivors.iter().all(|survivor| count > survivor.voters / 2)
}

/// The CORRUPT alarms in the survivors' files. There are no hashes, because a recovery lacks the
/// majority that could clear a member.
pub fn corruption(survivors: &[Survivor]) -> Corruption {
    let alarms = survivors.iter().flat_map(|survivor| &survivor.alarms);
    let corrupt = alarms.filter(|known| known.alarm == AlarmKind::Corrupt);
    Corruption { named: corrupt.map(|known| known.member_id).collect(), voters: Vec::new() }
}

/// How good a survivor is. Ranks compare field by field, so the most important field comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    has_no_corrupt_alarm: bool,
    has_all_commits: bool,
    term: u64,
    last_index: u64,
    has_intact_log: bool,
}

/// Picks the survivor with the most complete log, or the first one in a tie.
///
/// This follows raft's election rule: highest term, then longest log. But a later term can also
/// come from a leader whose entries were dropped, so it matters more that a survivor has every
/// entry that any survivor recorded as committed. A member that a CORRUPT alarm names comes last.
pub fn best(survivors: &[Survivor]) -> Result<&Survivor> {
    check_one_cluster(survivors)?;
    check_one_timeline(survivors)?;
    let rank = |survivor: &&Survivor| Rank {
        has_no_corrupt_alarm: !survivor.is_named_by_alarm(survivors),
        has_all_commits: survivors.iter().all(|other| survivor.has_commits_of(other)),
        term: survivor.term,
        last_index: survivor.last_index,
        has_intact_log: survivor.damage.is_none(),
    };
    // `max_by_key` returns the last maximum, so reverse the order to get the first one.
    let best = survivors.iter().rev().max_by_key(rank);
    best.ok_or_else(|| Error::usage("the reports do not list any members"))
}

fn check_one_cluster(survivors: &[Survivor]) -> Result<()> {
    let known = || survivors.iter().filter(|survivor| survivor.has_cluster_id());
    let mut pairs = known().zip(known().skip(1));
    if let Some((one, other)) = pairs.find(|(one, other)| one.cluster_id != other.cluster_id) {
        let one = one.label();
        let other = other.label();
        let error = Error::usage(format!("{one} and {other} belong to different clusters"));
        return Err(error.hint("one of them may already have been recovered or restored"));
    }
    Ok(())
}

fn check_one_timeline(survivors: &[Survivor]) -> Result<()> {
    let describe = |survivor: &Survivor| {
        let keys = counted(survivor.keys, "key", "keys");
        format!("{} with {keys} at revision {}", survivor.label(), survivor.revision)
    };
    for one in survivors {
        if let Some(other) = survivors.iter().find(|other| one.contradicts(other)) {
            let message =
                format!("{} and {} have different timelines", describe(one), describe(other));
            return Err(Error::blocked(message).hint(message!(
                "one of them was started with --force-new-cluster or without its data. `{}` shows the keys of each; recover the right one, and do not pass the other one as an argument",
                Suggestion::local("ls --from")
            )));
        }
    }
    Ok(())
}
