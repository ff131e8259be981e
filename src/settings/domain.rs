//! Identifies a cluster by its SRV records.

use etcdtool_client::Discovery;

/// `discovery-srv` with `discovery-srv-name`. Equal values name the same records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Domain {
    name: String,
    service_name: Option<String>,
}

impl Domain {
    /// Ignores the case and a final dot, as DNS does.
    pub(super) fn new(name: &str, service_name: Option<&str>) -> Self {
        Self {
            name: name.trim_end_matches('.').to_ascii_lowercase(),
            service_name: service_name.map(str::to_ascii_lowercase),
        }
    }

    pub(super) fn of_discovery(discovery: &Discovery) -> Self {
        Self::new(&discovery.domain, discovery.service_name.as_deref())
    }
}
