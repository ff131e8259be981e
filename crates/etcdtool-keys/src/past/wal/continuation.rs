//! Checks whether a log continues a backup, and whether a replay matches the member's own data.

use etcd_files::{Action, Backend, Damage, LogEntry, Request};
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{counted, shell_word};
use etcdtool_client::cluster::Minor;
use etcdtool_client::{Error, Result};
use memchr::memmem;

use super::WriteAheadLog;

/// A database's position in its cluster's timeline.
#[derive(Clone)]
pub struct Position {
    pub revision: i64,
    /// The index of the last applied entry.
    pub index: u64,
    /// The cluster version. A new cluster has none yet.
    pub version: Option<Minor>,
    pub(super) term: Option<u64>,
    members: Vec<u64>,
    /// See [`Backend::last_put`]. The value can be a secret.
    last_put: Option<Vec<u8>>,
}

impl Position {
    pub(super) fn has_member(&self, id: u64) -> bool {
        self.members.contains(&id)
    }

    pub fn of(backup: &Backend<'_>) -> std::result::Result<Self, Damage> {
        let version = backup.cluster_version()?.and_then(|it| it.parse().ok());
        let has_term = version >= Some(Minor::new(3, 5));
        let revision = backup.revision()?;
        let index = backup.applied_index()?;
        let term = backup.applied_term()?;
        Ok(Self {
            revision,
            index,
            version,
            term: if has_term { term } else { None },
            members: backup.members()?.iter().map(|it| it.id).collect(),
            last_put: backup.last_put()?,
        })
    }
}

/// The result of comparing a replayed database with the member's database.
#[derive(Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The member has the revision, with the same keys.
    Equal,
    /// The first revision that is known to differ.
    Differs(i64),
    /// The reason why the comparison is not complete.
    Incomplete(String),
}

/// What the entries of a log show about a backup.
#[derive(Default)]
struct Evidence {
    /// An entry after the backup's index adds or changes the member that wrote the log.
    has_joined: bool,
    /// An entry adds or changes a member that the backup lists.
    has_common_member: bool,
    /// An entry up to the backup's index may have created a revision.
    has_earlier_write: bool,
    /// An entry up to the backup's index contains the backup's last put.
    has_last_put: bool,
    /// An upper bound on how many revisions the member's database can be ahead of the backup,
    /// judging by the log entries.
    later_revisions: u64,
}

impl WriteAheadLog {
    /// Fails unless the log has the entries that follow the backup.
    pub fn check_continues(&self, backup: &Position) -> Result<()> {
        let index = backup.index;
        if index > self.committed {
            self.check_intact()
                .map_err(|it| it.hint("use the write-ahead log of another member"))?;
        }
        if index < self.content.start_index {
            let start = self.content.start_index;
            let revision = backup.revision;
            return Err(self.does_not_continue(self.reach(backup)).hint(format!(
                "nothing after revision {revision} can be replayed: use a snapshot taken at entry {start} or later, or another member's write-ahead log"
            )));
        }
        match self.contradiction(backup, &self.evidence(backup)?) {
            Some(reason) => Err(self.of_other_cluster(reason)),
            None => Ok(()),
        }
    }

    fn reach(&self, backup: &Position) -> String {
        let index = backup.index;
        let log = self.describe();
        format!("the snapshot ends with entry {index}, and {log}")
    }

    fn evidence(&self, backup: &Position) -> Result<Evidence> {
        let applied = self.member.as_ref().map_or(0, |it| it.index);
        let mut found = Evidence {
            later_revisions: applied.saturating_sub(self.committed.max(backup.index)),
            ..Evidence::default()
        };
        let last_put = backup.last_put.as_ref().map(memmem::Finder::new);
        self.each_entry(0, u64::MAX, |entry| {
            if let Some(member) = entry.changed_member {
                found.has_joined |= member == self.content.member && entry.index > backup.index;
                found.has_common_member |= backup.members.contains(&member);
            } else if entry.index <= backup.index {
                found.has_earlier_write = found.has_earlier_write || can_write(entry);
                found.has_last_put |= last_put.iter().any(|it| it.find(entry.request).is_some());
            } else if entry.index <= applied.min(self.committed) && can_write(entry) {
                found.later_revisions = found.later_revisions.saturating_add(1);
            }
            Ok(())
        })?;
        Ok(found)
    }

    /// Returns a reason why the backup and the log belong to different timelines, if there is one.
    /// The evidence is indirect: a backup has no cluster ID, and a restore restarts entries and
    /// terms at 1 and can keep the member IDs.
    fn contradiction(&self, backup: &Position, found: &Evidence) -> Option<String> {
        let log = &self.content;
        let index = backup.index;
        let revision = backup.revision;
        let is_whole = log.start_index == 0;

        // A complete log starts by adding the initial members, so it must also share a member with
        // the backup.
        let is_member = backup.members.contains(&log.member)
            || (found.has_joined && (found.has_common_member || !is_whole));
        let terms = log.term_of(index).zip(backup.term);
        let grown = self
            .member
            .as_ref()
            .filter(|it| it.index >= index)
            .map_or(0, |it| it.revision.saturating_sub(revision).max(0));

        // A complete log must contain the backup's last put. But if the log starts with a restore
        // and every write since then failed, that put is older than the log. So after a restore,
        // require the put only if an entry up to the backup's index may have written, and there is
        // no member database to check against.
        let needs_last_put = is_whole
            && backup.last_put.is_some()
            && (log.restore_index().is_none()
                || (found.has_earlier_write && self.member.is_none()));

        let reason = if !is_member {
            format!("its member {:x} is not in the snapshot", log.member)
        } else if index > log.last_index {
            self.reach(backup)
        } else if terms.is_some_and(|(log, backup)| log != backup) {
            format!("entry {index} has a different term in the snapshot")
        } else if log.restore_index().is_some_and(|it| index < it) {
            "it begins with a restore, and the snapshot is older".to_owned()
        } else if needs_last_put && !found.has_last_put {
            format!("revision {revision} has different changes in the snapshot")
        } else if grown.cast_unsigned() > found.later_revisions {
            format!(
                "the member is {} ahead of the snapshot, but the entries after {index} can account for at most {}",
                counted(grown, "revision", "revisions"),
                found.later_revisions
            )
        } else {
            return None;
        };
        Some(reason)
    }

    fn does_not_continue(&self, reason: String) -> Error {
        let message = format!(
            "the write-ahead log in {} does not continue the snapshot",
            self.directory.display()
        );
        Error::new(Kind::ConditionNotMet, message).local_cause(reason)
    }

    pub(super) fn of_other_cluster(&self, reason: String) -> Error {
        self.does_not_continue(reason)
            .hint("use another snapshot of the same cluster; a restore starts a new cluster, whose write-ahead log only continues snapshots taken after the restore")
    }

    /// The indexes of the committed entries after `index` that can create a revision. Each entry
    /// creates at most one.
    pub fn writing_entries(&self, index: u64) -> Result<Vec<u64>> {
        let mut indexes = Vec::new();
        self.each_entry(index, self.committed, |entry| {
            if can_write(entry) {
                indexes.push(entry.index);
            }
            Ok(())
        })?;
        Ok(indexes)
    }

    /// The entry at which a replay comes closest to the member's database. `None` without a
    /// database.
    pub fn member_index(&self) -> Option<u64> {
        let applied = self.member.as_ref().map_or(u64::MAX, |it| it.index);
        self.database.as_ref().map(|_| applied.min(self.committed))
    }

    /// Compares a replayed database with the member's database.
    pub fn compare(&self, replayed: &[u8]) -> Comparison {
        let Some(database) = &self.database else {
            return Comparison::Incomplete("--wal does not point to a data directory".to_owned());
        };

        let snapshot = Snapshot::of_member(database, &self.reporter);
        let compared = snapshot.inspect(Verify::PagesRead, |member: &Backend<'_>| {
            let replayed = Backend::parse(replayed)?;
            let index = replayed.applied_index()?;
            let revision = replayed.revision()?;
            // If one side has more revisions without having applied more entries, the extra
            // revisions count as a difference.
            let is_uneven = |other: &&Position| {
                (index >= other.index && revision < other.revision)
                    || (index <= other.index && revision > other.revision)
            };
            let first_extra = self
                .member
                .as_ref()
                .filter(is_uneven)
                .map(|other| other.revision.min(revision).saturating_add(1));

            let first = member.compact_revision()?.max(1);
            let last = member.revision()?;
            Ok(match replayed.first_difference(member)?.or(first_extra) {
                Some(revision) => Comparison::Differs(revision),
                None if revision > last => Comparison::Incomplete(format!(
                    "the member's database ends earlier, at revision {last}"
                )),
                None if revision < first => Comparison::Incomplete(format!(
                    "the replay ends at revision {revision}, but the member has compacted the revisions before {first}"
                )),
                None => Comparison::Equal,
            })
        });

        match compared.map(|it| it.content) {
            Ok(Ok(comparison)) => comparison,
            Ok(Err(damage)) => {
                Comparison::Incomplete(format!("{} is damaged: {damage}", database.display()))
            }
            Err(error) if snapshot.file().is_ok_and(|it| it.is_in_use()) => {
                Comparison::Incomplete(format!(
                    "{}; pass a new snapshot to --wal instead of the data directory, and the write-ahead log's directory to --wal-dir",
                    error.message()
                ))
            }
            Err(error) => Comparison::Incomplete(error.message().to_owned()),
        }
    }

    /// The error for [`Comparison::Differs`]. `can_end_before` is true if a replay that stops
    /// earlier can still be verified.
    pub fn difference(&self, revision: i64, backup: &Position, can_end_before: bool) -> Error {
        if revision <= backup.revision {
            let reason = format!("revision {revision} has different changes in the snapshot");
            return self.of_other_cluster(reason);
        }
        let database = self.database.as_ref().unwrap_or(&self.path).display();
        let message = format!("the replay differs from {database} in revision {revision}");
        let remedy = if can_end_before {
            format!("--until-rev {} stops before that revision", revision - 1)
        } else {
            "use another snapshot, and the same etcd version as the cluster".to_owned()
        };
        Error::new(Kind::Unhealthy, message).hint(format!(
            "{remedy}; if the member's database is the wrong one, --wal {} alone replays without it",
            shell_word(&self.directory.to_string_lossy())
        ))
    }
}

/// Whether the entry can create a revision.
fn can_write(entry: LogEntry<'_>) -> bool {
    let action = Request::decode(entry.request).map(|it| it.action);
    matches!(action, None | Some(Action::Write(_) | Action::RevokeLease(_)))
}
