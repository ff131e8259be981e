//! Whether a restored database can exceed the quota of the new cluster, which no snapshot records.

use etcd_files::Summary;
use etcdtool_client::base::{Message, Suggestion, counted, message};

use crate::output::readable_size;

/// Three quarters of etcd's default quota.
const NEAR_DEFAULT: u64 = 3 << 29;
/// Databases up to this size never get the note, because a quota below twice this size is unlikely.
const SMALL: u64 = 8 << 20;

/// A note about the quota, if the restored database may exceed it. `has_changes` is true if changes
/// were appended to a snapshot.
pub fn note(summary: &Summary, database: &[u8], has_changes: bool) -> Option<Message> {
    let size = database.len() as u64;
    let history = summary.records.saturating_sub(summary.latest.len());
    if !can_exceed_quota(size, has_changes && history > 0) {
        return None;
    }
    let size = readable_size(size);
    let history = counted(history, "change", "changes");
    Some(message!(
        "the database is {size}, with a history of {history}: etcd will refuse writes unless its --quota-backend-bytes (2 GiB by default) is higher. On the new cluster, `{}` drops the history",
        Suggestion::on_cluster("space reclaim")
    ))
}

/// An appended history lowers the threshold, because the old cluster may have compacted that
/// history and never been this large.
fn can_exceed_quota(size: u64, has_added_history: bool) -> bool {
    size > NEAR_DEFAULT || (has_added_history && size > SMALL)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_added_history_or_a_large_database_can_exceed_a_quota() {
        assert!(can_exceed_quota(20 << 20, true));
        assert!(can_exceed_quota(2 << 30, false));
        assert!(!can_exceed_quota(1 << 20, true));
        assert!(!can_exceed_quota(1 << 30, false));
    }
}
