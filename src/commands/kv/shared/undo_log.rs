//! Opens the file that `--undo` writes.

use std::path::Path;

use etcdtool_client::base::counted;
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::undo::file::{UndoFile, UndoLog};

use crate::settings::context::Context;

pub async fn start_undo_log(path: Option<&Path>, cx: &Context) -> Result<Option<UndoLog>> {
    let Some(path) = path else {
        return Ok(None);
    };
    check_undo_name(path)?;
    let cluster_id = cluster_id(&cx.connection()).await?;
    let log = UndoLog::open(path, cluster_id)?;
    if log.earlier > 0 {
        let path = path.display();
        let writes = counted(log.earlier, "earlier write", "earlier writes");
        let message = format!("appending to {path}: importing it also undoes {writes}");
        cx.reporter().status(&message);
    }
    Ok(Some(log))
}

/// Fails if the file of `--undo` is known to be unusable, without touching it.
pub async fn check_undo_log(path: &Path, cx: &Context) -> Result<()> {
    check_undo_name(path)?;
    UndoLog::check(path)?;
    if UndoFile::is_undo_file(path) {
        UndoFile::open(path)?.check_cluster(cluster_id(&cx.connection()).await?)?;
    }
    Ok(())
}

fn check_undo_name(path: &Path) -> Result<()> {
    if path == Path::new("-") {
        return Err(Error::usage("--undo needs a file, not standard output"));
    }
    Ok(())
}

pub async fn cluster_id(connection: &Connection) -> Result<u64> {
    let members = cluster::list_members(connection, Listing::Local).await?;
    Ok(members.header.map_or(0, |header| header.cluster_id))
}
