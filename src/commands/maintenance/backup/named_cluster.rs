//! Selects the backups of the cluster that `--context`, `--endpoints` or their like name. Otherwise
//! pruning one cluster would remove the backups of another.

use etcdtool_backups::catalog::{Catalog, Location};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::joined_with_and;
use etcdtool_client::{Connection, Error, Result};

use super::SelectionArgs;
use crate::settings::context::Context;

/// A cluster that the line or `ETCDTOOL_CONTEXT` names.
pub(super) struct NamedCluster {
    /// `None` if the cluster has not responded.
    pub(super) id: Option<u64>,
}

impl SelectionArgs {
    /// Asks the named cluster for its ID. `None` if no cluster is named, or `--cluster-id` decides.
    pub(super) async fn named_cluster(&self, cx: &Context) -> Result<Option<NamedCluster>> {
        if self.cluster.is_some() {
            return Ok(None);
        }
        let named = cx.settings().of_named_cluster(cx.environment());
        let named =
            named.map_err(|error| error.add_hint("or select the backups with --cluster-id"))?;
        let Some(mut settings) = named else {
            return Ok(None);
        };

        let mut id = None;
        if settings.connection.discover(cx.reporter()).await.is_ok() {
            let connection = Connection::silent(&settings.connection, cx.reporter());
            id = connection.ask_for_cluster_id().await?;
        }
        Ok(Some(NamedCluster { id }))
    }

    /// This selection with the ID of the named cluster as its `--cluster-id`, unless it has one.
    pub(super) async fn of_named_cluster(&self, cx: &Context) -> Result<Self> {
        let Some(NamedCluster { id }) = self.named_cluster(cx).await? else {
            return Ok(self.clone());
        };
        if id.is_none() {
            self.require_one_cluster(cx)?;
        }
        Ok(Self { cluster: id, is_of_named_cluster: true, ..self.clone() })
    }

    fn require_one_cluster(&self, cx: &Context) -> Result<()> {
        let catalog =
            Catalog::read_first(&Location::new(&self.location, &cx.storage())?, |_| true)?;
        if catalog.clusters().len() < 2 {
            return Ok(());
        }
        let message = format!(
            "the specified cluster did not return its ID, and {} has backups of clusters {}",
            self.location,
            cluster_ids(&catalog)
        );
        Err(Error::new(Kind::ConditionNotMet, message).hint("select one with --cluster-id"))
    }

    /// Lists the location's clusters if the named cluster is none of them, as after a restore.
    pub(super) fn warn_of_other_clusters(&self, catalog: &Catalog, cx: &Context) {
        let clusters = catalog.clusters();
        if let Some(id) = self.cluster
            && self.is_of_named_cluster
            && !clusters.is_empty()
            && !clusters.contains(&id)
        {
            cx.reporter().warn_always(&format!(
                "the specified cluster has ID {id:x}, but the backups belong to {}: to use those, pass --cluster-id",
                cluster_ids(catalog)
            ));
        }
    }
}

fn cluster_ids(catalog: &Catalog) -> String {
    let ids: Vec<_> = catalog.clusters().iter().map(|id| format!("{id:x}")).collect();
    joined_with_and(&ids)
}
