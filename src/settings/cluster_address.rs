//! Compares the addresses that flags, variables and contexts give for a cluster, without any
//! lookup.

use etcdtool_client::base::golang::list;
use etcdtool_client::{Address, ConnectionSettings, Endpoint, Via};

use super::domain::Domain;
use super::table::{DISCOVERY_SRV, DISCOVERY_SRV_NAME, ENDPOINTS, Setting, VIA};

/// Where one source of settings says that the cluster is.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterAddress {
    pub(super) endpoints: Vec<Endpoint>,
    pub(super) domain: Option<Domain>,
    pub(super) via: Option<Via>,
}

impl ClusterAddress {
    /// The address in the settings that `value_of` returns. Invalid values are left out.
    pub(super) fn of(value_of: impl Fn(&Setting) -> Option<String>) -> Self {
        let text = |setting| value_of(setting).filter(|it| !it.is_empty());
        let items = list::items(&text(ENDPOINTS).unwrap_or_default());
        let service_name = text(DISCOVERY_SRV_NAME);
        Self {
            endpoints: items
                .iter()
                .filter_map(|it| Endpoint::parse(it.trim(), false).ok())
                .collect(),
            domain: text(DISCOVERY_SRV).map(|it| Domain::new(&it, service_name.as_deref())),
            via: text(VIA).and_then(|it| Via::parse(&it).ok()),
        }
    }

    /// The address of a connection, before its domain is looked up.
    pub(super) fn of_connection(settings: &ConnectionSettings) -> Self {
        let domain = settings.discovery.as_ref().map(Domain::of_discovery);
        Self {
            endpoints: if domain.is_some() { Vec::new() } else { settings.endpoints.clone() },
            domain,
            via: settings.tunnel.as_ref().map(|tunnel| tunnel.via().clone()),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.endpoints.is_empty() && self.domain.is_none() && self.via.is_none()
    }

    /// Whether the two have an endpoint in common, whatever their tunnels are.
    pub(super) fn shares_endpoint(&self, other: &Self) -> bool {
        self.endpoints.iter().any(|it| other.has(it))
    }

    /// Whether the two are known to lead to one cluster.
    pub(super) fn is_same_cluster(&self, other: &Self) -> bool {
        let is_same_site = match (&self.via, &other.via) {
            (Some(one), Some(other)) => one.is_same_site(other),
            (None, None) => true,
            _ => false,
        };
        if is_same_site && self.via.is_some() && (self.is_only_tunnel() || other.is_only_tunnel()) {
            return true;
        }
        if self.domain.is_some() && self.domain == other.domain {
            return true;
        }
        // A local endpoint behind a tunnel is on the tunnel's host.
        self.endpoints.iter().any(|it| other.has(it) && (is_same_site || !it.is_local()))
    }

    /// Whether the tunnel alone says where the cluster is.
    fn is_only_tunnel(&self) -> bool {
        self.via.as_ref().is_some_and(Via::names_cluster)
            || self.endpoints.is_empty() && self.domain.is_none()
    }

    fn has(&self, endpoint: &Endpoint) -> bool {
        self.endpoints.iter().any(|own| normalized(own) == normalized(endpoint))
    }
}

/// The address in one spelling, so that `localhost` and `127.0.0.1` are equal.
fn normalized(endpoint: &Endpoint) -> Address {
    let Address::Tcp(host, port) = endpoint.address() else {
        return endpoint.address().clone();
    };
    let host = host.trim_end_matches('.').to_ascii_lowercase();
    let is_this_machine = ["127.0.0.1", "::1", "0.0.0.0"].contains(&host.as_str());
    Address::Tcp(if is_this_machine { "localhost".to_owned() } else { host }, *port)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses `KEY=VALUE` words.
    fn address(words: &str) -> ClusterAddress {
        ClusterAddress::of(|setting| {
            let mut pairs = words.split(' ').filter_map(|word| word.split_once('='));
            pairs.find(|(key, _)| *key == setting.name).map(|(_, value)| value.to_owned())
        })
    }

    #[test]
    fn addresses_are_of_one_cluster_if_they_share_a_server() {
        for (one, other, is_same) in [
            ("endpoints=a:1,b:1", "endpoints=https://B.:1,c:1", true),
            ("endpoints=localhost:1", "endpoints=127.0.0.1:1", true),
            ("endpoints=127.0.0.2:1", "endpoints=127.0.0.1:1", false),
            ("endpoints=a:1", "endpoints=a:2", false),
            ("endpoints=a:1 via=ssh://bastion", "endpoints=a:1", true),
            ("endpoints=localhost:1 via=ssh://host", "endpoints=localhost:1", false),
            ("endpoints=localhost:1 via=ssh://me@host", "via=ssh://host", true),
            ("endpoints=a:1 via=ssh://bastion", "endpoints=b:1 via=ssh://bastion", false),
            ("via=kube://shop/etcd", "via=kube://shop/pod/etcd-0", true),
            ("via=kube://shop/etcd", "via=kube://bank/etcd", false),
            ("discovery-srv=Example.com.", "discovery-srv=example.com", true),
            ("discovery-srv=example.com discovery-srv-name=b", "discovery-srv=example.com", false),
        ] {
            assert_eq!(address(one).is_same_cluster(&address(other)), is_same, "{one} {other}");
            assert_eq!(address(other).is_same_cluster(&address(one)), is_same, "{other} {one}");
        }
    }
}
