//! The maximum size of a member's database. A member that reaches it raises the NOSPACE alarm.

use std::collections::HashMap;

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::{Connector, Endpoint};
use futures_util::future::join_all;

use crate::metrics::Sample;

const METRIC: &str = "etcd_server_quota_backend_bytes";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quota {
    /// The member does not report its quota. Do not assume etcd's default, because any value is
    /// possible.
    Unknown,
    Unlimited,
    Bytes(u64),
}

impl Quota {
    /// The fraction of the quota that a database of this size uses; `None` if the quota is unknown
    /// or unlimited.
    pub fn used(self, size: u64) -> Option<f64> {
        match self {
            Self::Bytes(bytes) => Some(size as f64 / bytes as f64),
            Self::Unknown | Self::Unlimited => None,
        }
    }
}

/// Quotas from the metrics, by member ID. Before etcd 3.6, the status does not include the quota.
#[derive(Debug)]
pub struct Quotas(HashMap<u64, f64>);

impl Quotas {
    /// Reads the metrics if any member's status lacks the quota. Uses `addresses`, or the members'
    /// endpoints if that is empty.
    pub async fn read(
        members: impl IntoIterator<Item = (&Endpoint, &PbStatusResponse)>,
        addresses: &[Endpoint],
        connector: &Connector,
    ) -> Self {
        let endpoints: Vec<_> = members
            .into_iter()
            .filter(|(_, status)| status.db_size_quota == 0)
            .map(|(endpoint, _)| endpoint)
            .collect();
        if endpoints.is_empty() {
            return Self(HashMap::new());
        }
        let addresses = if addresses.is_empty() { endpoints } else { addresses.iter().collect() };
        let samples = join_all(addresses.into_iter().map(async |address| {
            let connection = connector.connection_to([address.clone()], connector.fresh_deadline());
            Sample::take(&connection).await
        }))
        .await;
        let quotas = samples
            .into_iter()
            .filter_map(Result::ok)
            .filter_map(|sample| Some((sample.member()?, sample.value(METRIC)?)));
        Self(quotas.collect())
    }

    pub fn of(&self, status: &PbStatusResponse) -> Quota {
        let member = status.header.unwrap_or_default().member_id;
        let bytes = match status.db_size_quota {
            0 => self.0.get(&member).map(|bytes| *bytes as i64),
            bytes => Some(bytes),
        };
        match bytes {
            None | Some(0) => Quota::Unknown,
            Some(bytes) => u64::try_from(bytes).map_or(Quota::Unlimited, Quota::Bytes),
        }
    }
}
