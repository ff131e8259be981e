//! Reads the earlier states of a key until its last change is found.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Unit, printable};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::past::deletion::{LastDeletion, last_deletion};
use etcdtool_keys::past::revert::{LastChange, Search, check_has_last_change};

use crate::commands::kv::shared::missing;
use crate::settings::context::Context;

pub(super) async fn find(key: &KeyRange, cx: &Context) -> Result<LastChange> {
    check_has_last_change(key)?;
    let cluster = cx.endless_connection();
    let Some(current) = read(&cluster, key, 0).await? else {
        return find_deletion(key, cx).await.map(LastChange::deletion);
    };
    let progress = cx.reporter().progress("searching", None, Unit::Items);
    let mut search = Search::new(current);
    loop {
        let earlier = read(&cluster, key, search.next_revision()).await;
        if let Some(change) = search.step(earlier)? {
            return Ok(change);
        }
        progress.advance(1);
    }
}

async fn read(cluster: &Connection, key: &KeyRange, revision: i64) -> Result<Option<PbKeyValue>> {
    let request = GetRequest { revision, ..GetRequest::of(key.clone()) };
    let mut kv = cluster.with_command_timeout().kv().await?;
    let found = kv.get(key.key(), Some(request.options())).await?;
    Ok(found.0.kvs.into_iter().next())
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
    let message = format!("the history has no changes to '{}'", printable(key.key()));
    Err(Error::new(Kind::NotFound, message)
        .hint("after a compaction, use --from FILE to read the earlier state from a snapshot"))
}
