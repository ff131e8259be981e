//! Finds the last change of a key, which `revert` takes back by default.

use crate::base::error::{Error, Kind, Result};
use crate::base::{Unit, printable};
use crate::client::request::{GetRequest, KeyRange};
use crate::commands::kv::shared::missing;
use crate::keys::deletion::{LastDeletion, last_deletion};
use crate::keys::diff::KeyDifference;
use crate::settings::context::Context;

/// Returns the revision of the key's last write or deletion, and reports it.
pub(super) async fn find(key: &KeyRange, cx: &Context) -> Result<i64> {
    if !key.is_single() {
        // Its keys were last changed at different times, perhaps by different clients.
        let error = Error::usage("--prefix needs the state to restore: --rev, --at or --from");
        return Err(error.hint("`etcdtool history` lists the revisions"));
    }
    let found = cx.connection().kv().await?.get(key.key(), None).await?.0;
    let (revision, verb) = match found.kvs.first() {
        Some(kv) if kv.version == 1 => (kv.mod_revision, "created"),
        Some(kv) => (kv.mod_revision, "wrote"),
        None => (find_deletion(key, cx).await?, "deleted"),
    };
    let message = format!("last change: revision {revision}, which {verb} the key");
    cx.reporter().status(&message);
    Ok(revision)
}

async fn find_deletion(key: &KeyRange, cx: &Context) -> Result<i64> {
    let progress = cx.reporter().progress("searching", None, Unit::Items);
    let found = last_deletion(&cx.endless_connection(), key, &progress).await?;
    drop(progress);
    if let LastDeletion::Found(deletion) = found {
        return Ok(deletion.revisions.1);
    }
    let now = GetRequest::of(key.clone());
    missing::mention_prefix(cx.endless_connection().into(), &now, cx).await;
    let message = format!("the history has no change of '{}'", printable(key.key()));
    Err(Error::new(Kind::NotFound, message)
        .hint("after a compaction, --from FILE takes the earlier state from a backup"))
}

/// Fails if the key was written after the change was found: that write would be taken back, too.
pub(super) fn check_still_last(revision: i64, differences: &[KeyDifference]) -> Result<()> {
    let mut current = differences.iter().filter_map(|it| it.new.as_ref());
    if current.any(|kv| kv.mod_revision > revision) {
        let message = "nothing was written: another client has just changed the key";
        return Err(Error::new(Kind::ConditionNotMet, message));
    }
    Ok(())
}
