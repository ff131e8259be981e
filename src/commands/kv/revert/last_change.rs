//! Finds the last change of a key, which `revert` takes back by default.

use etcd_client::proto::PbKeyValue;

use super::restore::{BACKUP_HINT, mention_backup};
use crate::base::error::{Error, Kind, Result, ServerError};
use crate::base::{Unit, counted, printable};
use crate::client::Connection;
use crate::client::request::{GetRequest, KeyRange};
use crate::commands::kv::shared::missing;
use crate::keys::diff::KeyDifference;
use crate::keys::past::deletion::{LastDeletion, last_deletion};
use crate::settings::context::Context;

#[derive(Clone, Copy)]
pub(super) struct LastChange {
    pub(super) revision: i64,
    /// The revision of the key's last write or deletion. It is a later one if the write was repeated.
    last_write: i64,
}

/// Finds the key's last change, and reports it.
pub(super) async fn find(key: &KeyRange, cx: &Context) -> Result<LastChange> {
    if !key.is_single() {
        // Its keys were last changed at different times, perhaps by different clients.
        let error = Error::usage("--prefix needs the state to restore: --rev, --at or --from");
        return Err(error.hint("`etcdtool history` lists the revisions"));
    }
    let cluster = cx.endless_connection();
    let Some(mut kv) = read(&cluster, key, 0).await? else {
        let revision = find_deletion(key, cx).await?;
        report(revision, "deleted", 0, cx);
        return Ok(LastChange {
            revision,
            last_write: revision,
        });
    };
    let (last_write, mut repetitions) = (kv.mod_revision, 0);
    let progress = cx.reporter().progress("searching", None, Unit::Items);
    let verb = loop {
        let earlier = read(&cluster, key, kv.mod_revision - 1).await;
        match earlier {
            Ok(Some(earlier)) if is_repetition(&earlier, &kv) => kv = earlier,
            Ok(Some(_)) => break "wrote",
            Ok(None) if repetitions == 0 => break "created",
            // The last write has not created the key, so a deletion would be a guess.
            Ok(None) => {
                let message = "nothing was written: the key has had this value since its creation";
                return Err(
                    Error::new(Kind::ConditionNotMet, message).hint("`etcdtool del` deletes it")
                );
            }
            Err(error) if repetitions > 0 && error.is(ServerError::Compacted) => {
                let message = "nothing was written: the value has not changed since the compaction";
                return Err(Error::new(Kind::ConditionNotMet, message).hint(BACKUP_HINT));
            }
            Err(error) => return Err(mention_backup(error)),
        }
        repetitions += 1;
        progress.advance(1);
    };
    drop(progress);
    let revision = kv.mod_revision;
    report(revision, verb, repetitions, cx);
    Ok(LastChange {
        revision,
        last_write,
    })
}

async fn read(cluster: &Connection, key: &KeyRange, revision: i64) -> Result<Option<PbKeyValue>> {
    let request = GetRequest {
        revision,
        ..GetRequest::of(key.clone())
    };
    let mut kv = cluster.with_command_timeout().kv().await?;
    let found = kv.get(key.key(), Some(request.options())).await?;
    Ok(found.0.kvs.into_iter().next())
}

fn is_repetition(earlier: &PbKeyValue, later: &PbKeyValue) -> bool {
    earlier.mod_revision < later.mod_revision
        && earlier.value == later.value
        && earlier.lease == later.lease
}

fn report(revision: i64, verb: &str, repetitions: u64, cx: &Context) {
    let mut message = format!("last change: revision {revision}, which {verb} the key");
    if repetitions > 0 {
        let writes = counted(repetitions, "later write has", "later writes have");
        message += &format!("; {writes} the same value");
    }
    cx.reporter().status(&message);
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
        .hint("after a compaction, --from FILE takes the earlier state from a snapshot"))
}

impl LastChange {
    /// Fails if the key was written after the change was found: that write would be taken back, too.
    pub(super) fn check_still_last(self, differences: &[KeyDifference]) -> Result<()> {
        let mut current = differences.iter().filter_map(|it| it.new.as_ref());
        if differences.is_empty() || current.any(|kv| kv.mod_revision > self.last_write) {
            let message = "nothing was written: another client has just changed the key";
            return Err(Error::new(Kind::ConditionNotMet, message));
        }
        Ok(())
    }
}
