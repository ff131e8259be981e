//! The name of a file of changes. It has all that is needed to choose files and to resume, so that neither needs a private key.

use std::fmt;

use etcdtool_client::base::files::Form;
use etcdtool_client::cluster::Position;
use jiff::Timestamp;

use crate::catalog::BackupName;

const EXTENSION: &str = ".changes";
const NO_SNAPSHOT: &str = "none";
/// The `until` of a file is its parent's plus this number if no later time was confirmed.
pub(super) const UNCONFIRMED: i64 = 1;
/// The same for a file with revisions that were received late. Readers without a private key see an outage only by that.
pub(super) const RECEIVED_LATE: i64 = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChangeFile {
    /// Unix milliseconds. All revisions that were made before then are in this file or in earlier ones. It is before the
    /// parent's only if the clock was set back.
    pub until: i64,
    pub cluster: u64,
    /// The file has the revisions after `after` up to `last`. The two are equal in a sign of life.
    pub after: i64,
    pub last: i64,
    /// The `id` of the file before it; 0 at the start of a history.
    pub parent: u64,
    /// The start of the SHA-256 of the stored bytes.
    pub id: u64,
    /// A short hash of the revision `last`; 0 if that is unknown.
    pub mark: u32,
    /// A lower bound of the raft index minus the revision.
    pub surplus: i64,
    /// A snapshot of the same history that was complete before `until`.
    pub snapshot: Option<BackupName>,
    /// Changes with the users and roles: those of that snapshot, and else the cluster's. 0 if they are unknown.
    pub users: u64,
    pub form: Form,
    /// Whether a check has found damage. Another file shows that; see `damage.rs`.
    pub is_damaged: bool,
}

impl ChangeFile {
    /// The revision after which a reader can get all revisions up to `last`.
    pub(super) fn readable_after(&self) -> i64 {
        if self.is_damaged {
            self.last
        } else {
            self.after
        }
    }

    /// The cluster was at least this far when the file was written.
    pub(super) fn position(&self) -> Position {
        Position {
            cluster: self.cluster,
            revision: self.last,
            min_surplus: Some(self.surplus),
            ..Position::default()
        }
    }

    /// Where the first file of a history begins. The follower has not verified a link to an earlier file, so the lower bound of
    /// the surplus can serve as the upper one.
    pub(super) fn start(&self) -> Position {
        Position {
            revision: self.after,
            max_surplus: Some(self.surplus),
            ..self.position()
        }
    }

    /// Whether a follower has begun anew at the last revision of another file, and has not seen other events there.
    pub(super) fn resumes(&self, before: &Self) -> bool {
        let are_marked = ![before.mark, self.mark].contains(&0);
        let has_other_events = self.last == self.after && are_marked && before.mark != self.mark;
        self.parent == 0 && self.after == before.last && !has_other_events
    }

    /// None for all other names, also for other spellings.
    pub fn parse(name: &str) -> Option<Self> {
        let (fields, suffix) = name.split_once(EXTENSION)?;
        let fields = Vec::from_iter(fields.split('_'));
        let [
            until,
            cluster,
            after,
            last,
            parent,
            id,
            mark,
            surplus,
            snapshot,
            users,
        ] = *fields
        else {
            return None;
        };
        let hex = |text| u64::from_str_radix(text, 16).ok();
        let file = Self {
            until: until.parse::<Timestamp>().ok()?.as_millisecond(),
            cluster: hex(cluster)?,
            after: after.parse().ok()?,
            last: last.parse().ok()?,
            parent: hex(parent)?,
            id: hex(id)?,
            mark: hex(mark)?.try_into().ok()?,
            surplus: surplus.parse().ok()?,
            snapshot: format!("etcd-{snapshot}-{cluster}").parse().ok(),
            users: users.parse().ok()?,
            form: Form::ALL.into_iter().find(|it| it.suffix() == suffix)?,
            is_damaged: false,
        };
        let is_possible = file.until > 0 && (1..=file.last).contains(&file.after);
        (is_possible && file.to_string() == name).then_some(file)
    }
}

impl fmt::Display for ChangeFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            cluster,
            after,
            last,
            parent,
            id,
            mark,
            surplus,
            users,
            ..
        } = self;
        let until = Timestamp::from_millisecond(self.until).unwrap_or_default();
        let until = format!("{until:.3}").replace(['-', ':'], "");
        let snapshot = self
            .snapshot
            .map(|it| it.timestamp().replace(['-', ':'], ""));
        let (snapshot, suffix) = (
            snapshot.as_deref().unwrap_or(NO_SNAPSHOT),
            self.form.suffix(),
        );
        write!(
            f,
            "{until}_{cluster:x}_{after}_{last}_{parent:016x}_{id:016x}_{mark:08x}_{surplus}_{snapshot}_{users}{EXTENSION}{suffix}"
        )
    }
}
