//! The parts of a member's peer URL or client URL.

use std::fmt;
use std::net::IpAddr;

use etcdtool_client::{Address, Endpoint};

/// An HTTP or HTTPS URL, displayed as `SCHEME://HOST:PORT`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MemberUrl {
    pub(crate) is_tls: bool,
    /// A name, or an IP address without brackets.
    pub(crate) host: String,
    pub(crate) port: u16,
}

impl MemberUrl {
    /// Parses a URL. Returns `None` for a Unix socket or for invalid text.
    pub(crate) fn parse(url: &str) -> Option<Self> {
        let endpoint = http_endpoint(url)?;
        let Address::Tcp(host, port) = endpoint.address().clone() else {
            return None;
        };
        let is_tls = endpoint.is_tls();
        Some(Self { is_tls, host, port })
    }

    pub(crate) fn ip(&self) -> Option<IpAddr> {
        self.host.parse().ok()
    }

    pub(crate) fn with_host(&self, host: &str) -> Self {
        let host = host.to_owned();
        Self { host, ..*self }
    }

    /// The host as a URL spells it, with brackets around an IPv6 address.
    pub(crate) fn host_in_url(&self) -> String {
        if self.host.contains(':') { format!("[{}]", self.host) } else { self.host.clone() }
    }
}

impl fmt::Display for MemberUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scheme = if self.is_tls { "https" } else { "http" };
        write!(f, "{scheme}://{}:{}", self.host_in_url(), self.port)
    }
}

/// Whether only this machine can connect to the URL's port.
pub fn is_loopback(url: &str) -> bool {
    http_endpoint(url).is_some_and(|endpoint| endpoint.address().is_loopback())
}

/// Parses a URL that has an HTTP scheme. An endpoint may omit the scheme, but etcd requires it in a
/// member's URL.
fn http_endpoint(url: &str) -> Option<Endpoint> {
    let has_scheme = url.starts_with("http://") || url.starts_with("https://");
    if has_scheme { Endpoint::parse(url, false).ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_keeps_its_text() {
        for url in ["http://m1:2380", "https://10.0.0.1:2379", "http://[fd00::1]:1"] {
            assert_eq!(MemberUrl::parse(url).unwrap().to_string(), url);
        }
        for other in ["unix://m1:2380", "m1:2380", ""] {
            assert_eq!(MemberUrl::parse(other), None);
        }
    }

    #[test]
    fn listener_on_all_addresses_is_not_loopback() {
        assert!(is_loopback("http://localhost:1") && is_loopback("https://[::1]:1"));
        assert!(!is_loopback("http://0.0.0.0:1") && !is_loopback("unix://localhost:1"));
    }
}
