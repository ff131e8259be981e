//! Collects the facts needed to choose a timeline, and prints the resulting warnings.

use etcdtool_backups::changes::Selection;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::cluster::Position;

use super::{ChosenTimeline, Connected, Start, choose_cluster};
use crate::past::Access;
use crate::past::backups::{AllBackups, Backups};

impl ChosenTimeline {
    pub async fn find(backups: &Backups, start: Start, access: &Access<'_>) -> Result<Self> {
        let reporter = access.storage.reporter();
        let all = AllBackups::read(backups, start.at, access)?;
        let connected = if backups.has_end() {
            Connected::default()
        } else {
            match ask(access).await {
                Err(error) if error.kind() == Kind::Unreachable && !all.spans.is_empty() => {
                    Connected { failure: Some(error), ..Connected::default() }
                }
                connected => connected?,
            }
        };
        let (own, names_others) = choose_cluster(&all, start, &connected)?;
        if names_others {
            all.warn_of_others(own.cluster, reporter);
        }
        let chosen = Self::choose(own, backups.file, start, connected)?;
        if let Some(reason) = &chosen.backups_only_reason {
            reporter.warn_always(&format!(
                "using only the backups, and not the cluster's history: {reason}"
            ));
        }
        chosen.lineage.warn(chosen.after, chosen.route.is_some(), reporter);
        all.name_timelines(chosen.own_times().next_back(), Selection::File, reporter);
        Ok(chosen)
    }
}

/// Asks the live cluster for its ID and position. A cluster without a majority counts as
/// unreachable.
async fn ask(access: &Access<'_>) -> Result<Connected> {
    let current = Some(access.current_cluster().await?);
    match Position::ask(&access.connector.endless_connection()).await {
        Err(error) if error.kind() == Kind::Unreachable => Err(error),
        // Some etcd versions allow only root to read the status, so the position is optional.
        position => Ok(Connected { current, position: position.ok(), failure: None }),
    }
}
