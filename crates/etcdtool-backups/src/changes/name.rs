//! The name of a change file. It holds everything needed to choose files and to resume, so neither
//! needs a private key.
//!
//! The name is `UNTIL_CLUSTER_AFTER_LAST_PARENT_ID_FINGERPRINT_SURPLUS_SNAPSHOT_AUTH.changes`,
//! followed by `.zst` and `.age` as for a snapshot. [`ChangeFile`] explains the fields. They are
//! written as follows:
//!
//! - `UNTIL` is a time in UTC, such as `20270131T140550.123Z`. It is 1 ms after the parent's if the
//!   follower could not confirm that it was up to date at any later time, and 2 ms after it if the
//!   file has revisions that were received late, as happens after an outage.
//! - `AFTER`, `LAST` and `SURPLUS` are decimal. If `AFTER` is higher than the parent's `LAST`, the
//!   revisions between them were compacted.
//! - `CLUSTER`, `PARENT` and `ID` are hex. `ID` is the first 16 digits of the file's SHA-256.
//! - `FINGERPRINT` is the first 8 hex digits of the SHA-256 of the length-delimited events of
//!   revision `LAST`. For an encrypted file, every byte of the values is first replaced by 0. All
//!   zeros mean unknown, so a hash that begins with eight zeros is written as `00000001`.
//! - `SNAPSHOT` is `none`, or the time in the name of a backup.
//! - `AUTH` is twice the auth revision, plus 1 if authentication is enabled. It was read just
//!   before the backup `SNAPSHOT` started, or else at the time `UNTIL`.

use std::fmt;

use etcdtool_client::base::files::Form;
use etcdtool_client::cluster::Position;
use jiff::Timestamp;

use crate::catalog::BackupName;

const EXTENSION: &str = ".changes";
const NO_SNAPSHOT: &str = "none";
/// Added to the parent's `until` to give a file's `until` if no later time was confirmed.
pub(super) const UNCONFIRMED: i64 = 1;
/// Like [`UNCONFIRMED`], for a file with revisions that were received late. This offset is the only
/// way for readers without a private key to detect an outage.
pub(super) const RECEIVED_LATE: i64 = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChangeFile {
    /// Unix milliseconds. All revisions that were made before then are in this file or in earlier
    /// ones. It is before the parent's only if the clock was set back.
    pub until: i64,
    pub cluster: u64,
    /// The file contains the revisions after `after` up to `last`. The two are equal in a heartbeat
    /// file, which has no revisions.
    pub after: i64,
    pub last: i64,
    /// The `id` of the file before it; 0 at the start of a timeline.
    pub parent: u64,
    /// The start of the SHA-256 of the stored bytes.
    pub id: u64,
    /// A short hash of the events of revision `last`; 0 if they are unknown.
    pub fingerprint: u32,
    /// A lower bound of (raft index - revision). That difference never decreases within one
    /// timeline, so a drop reveals a restore.
    pub surplus: i64,
    /// A snapshot of the same timeline that was complete before `until`.
    pub snapshot: Option<BackupName>,
    /// The auth marker, a number that changes whenever users or roles change: the snapshot's if the
    /// file names one, otherwise the cluster's. 0 if unknown.
    pub auth_marker: u64,
    pub form: Form,
    /// Whether a check has found damage. This is stored in a separate file; see `damage.rs`.
    pub is_damaged: bool,
}

impl ChangeFile {
    /// The revision after which a reader can get all revisions up to `last`.
    pub(super) fn readable_after(&self) -> i64 {
        if self.is_damaged { self.last } else { self.after }
    }

    /// A lower bound of the cluster's position when the file was written.
    pub(super) fn position(&self) -> Position {
        Position {
            cluster: self.cluster,
            revision: self.last,
            min_surplus: Some(self.surplus),
            ..Position::default()
        }
    }

    /// The position at which a timeline's first file begins. The follower has verified no link to
    /// an earlier file, so the lower bound of the surplus can also serve as the upper bound.
    pub(super) fn start(&self) -> Position {
        Position { revision: self.after, max_surplus: Some(self.surplus), ..self.position() }
    }

    /// Whether this file starts a new chain at the last revision of `before`, with no evidence of
    /// different events there.
    pub(super) fn resumes(&self, before: &Self) -> bool {
        let are_marked = before.fingerprint != 0 && self.fingerprint != 0;
        let has_other_events =
            self.last == self.after && are_marked && before.fingerprint != self.fingerprint;
        self.parent == 0 && self.after == before.last && !has_other_events
    }

    /// Parses a file name. Only the canonical spelling is accepted.
    pub fn parse(name: &str) -> Option<Self> {
        let (fields, suffix) = name.split_once(EXTENSION)?;
        let fields: Vec<_> = fields.split('_').collect();
        let [until, cluster, after, last, parent, id, fingerprint, surplus, snapshot, auth_marker] =
            *fields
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
            fingerprint: hex(fingerprint)?.try_into().ok()?,
            surplus: surplus.parse().ok()?,
            snapshot: format!("etcd-{snapshot}-{cluster}").parse().ok(),
            auth_marker: auth_marker.parse().ok()?,
            form: Form::ALL.into_iter().find(|it| it.suffix() == suffix)?,
            is_damaged: false,
        };
        let is_possible = file.until > 0 && (1..=file.last).contains(&file.after);
        (is_possible && file.to_string() == name).then_some(file)
    }
}

impl fmt::Display for ChangeFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { cluster, after, last, parent, id, fingerprint, surplus, auth_marker, .. } = self;
        let until = Timestamp::from_millisecond(self.until).unwrap_or_default();
        let until = format!("{until:.3}").replace(['-', ':'], "");
        let snapshot = match self.snapshot {
            Some(name) => name.timestamp().replace(['-', ':'], ""),
            None => NO_SNAPSHOT.to_owned(),
        };
        let suffix = self.form.suffix();
        write!(
            f,
            "{until}_{cluster:x}_{after}_{last}_{parent:016x}_{id:016x}_{fingerprint:08x}_{surplus}_{snapshot}_{auth_marker}{EXTENSION}{suffix}"
        )
    }
}
