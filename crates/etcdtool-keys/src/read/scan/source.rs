//! Where keys are read from.

use std::sync::Arc;

use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::Address;
use etcdtool_client::Connection;
use etcdtool_client::base::error::Kind;
use etcdtool_client::maintenance;
use etcdtool_client::{Error, Result};

use crate::read::key_file::KeyFile;

#[derive(Clone)]
pub enum KeySource {
    Cluster(Connection),
    File(Arc<KeyFile>),
}

impl From<Connection> for KeySource {
    fn from(cluster: Connection) -> Self {
        Self::Cluster(cluster)
    }
}

impl From<KeyFile> for KeySource {
    fn from(file: KeyFile) -> Self {
        Self::File(Arc::new(file))
    }
}

impl KeySource {
    /// The file's address; `None` for a cluster.
    pub fn address(&self) -> Option<&Address> {
        match self {
            Self::Cluster(_) => None,
            Self::File(file) => Some(file.snapshot().address()),
        }
    }

    /// Fails for a stopped member's database that is known to lack writes of its write-ahead log.
    pub fn check_complete(&self) -> Result<()> {
        let Self::File(file) = self else {
            return Ok(());
        };
        if file.snapshot().missing_writes().is_none_or(|missing| missing.refusal.is_none()) {
            return Ok(());
        }
        let message =
            "the result is missing the latest writes, which are only in the write-ahead log";
        Err(Error::new(Kind::Unhealthy, message))
    }

    /// Returns this source with its connection replaced by `cluster`. A file source stays the same.
    #[must_use]
    pub fn with_connection(&self, cluster: Connection) -> Self {
        match self {
            Self::Cluster(_) => Self::Cluster(cluster),
            Self::File(file) => Self::File(Arc::clone(file)),
        }
    }

    /// The status of the connected member; `None` for a file, or if the request fails.
    pub async fn server_status(&self) -> Option<PbStatusResponse> {
        match self {
            Self::Cluster(cluster) => {
                maintenance::status(&cluster.with_command_timeout()).await.ok()
            }
            Self::File(_) => None,
        }
    }
}
