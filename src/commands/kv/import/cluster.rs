//! Checks that the keys and the cluster belong together.

use etcdtool_client::{Error, Result};
use etcdtool_keys::import::{ImportOptions, WriteIf};
use etcdtool_keys::records::Header;

use crate::commands::kv::shared::undo_log::cluster_id;
use crate::settings::context::Context;

/// Fails if `--if-unchanged` would compare revisions of another cluster.
pub(super) async fn check_cluster(
    options: &ImportOptions,
    headers: &[Header],
    cx: &Context,
) -> Result<()> {
    if options.write_if != WriteIf::Unchanged || headers.is_empty() {
        return Ok(());
    }
    let cluster_id = cluster_id(&cx.connection()).await?;
    let mut clusters = headers.iter().map(|header| header.cluster_id);
    match clusters.find(|id| *id != cluster_id) {
        None => Ok(()),
        Some(other) => {
            let message = format!(
                "--if-unchanged cannot compare revisions: the keys are from cluster {other:x}, but this is cluster {cluster_id:x}"
            );
            Err(Error::usage(message).hint("run it without --if-unchanged"))
        }
    }
}
