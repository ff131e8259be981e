//! Decides whether a new watch continues the last file. A restored cluster reuses revision numbers,
//! so the events of the file's last revision are compared.

use etcdtool_client::base::files::Form;
use etcdtool_client::cluster::Position;

use super::FollowState;
use crate::changes::ChangeFile;
use crate::changes::content::EncodedEvents;

/// A revision as a watch of all keys has sent it.
#[derive(Default)]
pub struct WatchedRevision {
    pub number: i64,
    pub events: EncodedEvents,
    pub leases: Vec<i64>,
    /// Whether the member has begun to read its database at this revision, because the watch was
    /// behind.
    pub is_first_of_read: bool,
}

/// How a watch relates to the last file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    Continued,
    Compacted,
    /// The position continues the last file, but that file has no fingerprint to compare.
    Unmarked,
    /// The cluster has another timeline, or there is no file.
    Unrelated,
}

impl FollowState {
    /// Whether the last file of this cluster must be read from the store before a watch starts.
    pub fn needs_listing(&self, cluster: u64) -> bool {
        self.tip.is_none_or(|tip| tip.cluster != cluster)
    }

    /// Returns the last change file's last revision, so that a watch can restart there and compare
    /// its events with the file's. If no comparison is possible, returns the reason as the error.
    pub fn resume_revision(&self, position: &Position) -> Result<i64, Start> {
        match self.tip.filter(|tip| !position.has_left(&tip.position())) {
            Some(tip) if tip.fingerprint != 0 || tip.last == 1 => Ok(tip.last),
            Some(_) => Err(Start::Unmarked),
            None => Err(Start::Unrelated),
        }
    }

    /// Whether the cluster has passed an abandoned timeline that was still ahead of the last file.
    /// A rollback to that timeline looks like this, so only matching events could justify a link to
    /// the file.
    pub(super) fn may_be_rolled_back(&self, tip: &ChangeFile, position: &Position) -> bool {
        let before = Position { revision: tip.last, ..tip.start() };
        self.abandoned.iter().any(|end| before.has_left(end) && !position.has_left(end))
    }

    /// Whether a watch from the [`FollowState::resume_revision`] with this first revision has the
    /// timeline of the last file.
    pub fn is_continued_by(&self, first: &WatchedRevision) -> bool {
        let WatchedRevision { number, events, .. } = first;
        let Some(tip) = self.tip else {
            return false;
        };
        // Revision 1 is empty in every timeline, so there is nothing to compare.
        if tip.last == 1 {
            return true;
        }
        *number == tip.last
            && events.fingerprint(tip.form) == tip.fingerprint
            && self.digest.is_none_or(|digest| digest == events.fingerprint(Form::PLAIN))
    }
}
