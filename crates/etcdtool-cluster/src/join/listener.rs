//! Detects a new member that is certainly not listening at its peer URL.
//!
//! The member still catches up, because it opens connections to the others. But two members with
//! this fault cannot reach each other, so the cluster would stop when one other member fails.

use std::net::IpAddr;

use etcdtool_client::base::printable;

use super::Settings;
use crate::member_url::{MemberUrl, is_loopback};
use crate::new_members::listen_urls;

const FLAG: &str = "listen-peer-urls";

/// A running member whose peer URLs accept no connection, even from its own machine.
pub struct ClosedPeerPort<'a> {
    pub urls: &'a [String],
    pub settings: &'a Settings,
    /// Whether anything listens at etcd's default peer URL. This is needed because a setting that
    /// the file lacks may be given elsewhere.
    pub has_default_listener: bool,
}

impl ClosedPeerPort<'_> {
    /// Explains why other members cannot connect either. Returns `None` if they might, as behind
    /// NAT, where only this machine may be refused. `is_own` checks whether an IP address belongs
    /// to this machine.
    pub fn reason(&self, is_own: impl Fn(IpAddr) -> bool) -> Option<String> {
        let configured = self.settings.value(FLAG);
        let uses_default = self.settings.leaves_unset(FLAG) && self.has_default_listener;
        let listens_only_locally =
            uses_default || configured.is_some_and(|urls| urls.split(',').all(is_loopback));
        let is_closed_to_peers = |url: &String| {
            if listens_only_locally && !is_loopback(url) {
                return true;
            }
            // An address of this machine needs no NAT, so peers reach the same closed port.
            MemberUrl::parse(url).and_then(|url| url.ip()).is_some_and(&is_own)
        };
        if !self.urls.iter().all(is_closed_to_peers) {
            return None;
        }
        let setting = self.settings.name_of(FLAG);
        Some(match configured {
            Some(value) if value == listen_urls(self.urls) => {
                format!("etcd is not using the {setting} from its settings")
            }
            Some(value) => format!("{setting} is {}", printable(value.as_bytes())),
            None if uses_default => {
                format!("the settings do not include {setting}, so etcd listens only on localhost")
            }
            None => format!("{setting} does not include that address"),
        })
    }

    /// The setting that makes etcd listen at the URLs.
    pub fn correction(&self) -> String {
        let urls = listen_urls(self.urls);
        format!("{}={}", self.settings.name_of(FLAG), printable(urls.as_bytes()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_settings_or_an_address_of_this_machine_make_a_closed_port_certain() {
        let variables = "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://m3:2380\n";
        let listening = |url| format!("{variables}ETCD_LISTEN_PEER_URLS={url}");
        for (text, host, expected) in [
            (variables.to_owned(), "m3", Some("not include ETCD_LISTEN_PEER_URLS")),
            (listening("http://127.0.0.1:2380"), "m3", Some("is http://127.0.0.1:2380")),
            (listening("http://10.0.0.3:2390"), "10.0.0.3", Some("is http://10.0.0.3:2390")),
            (listening("http://10.0.0.3:2380"), "10.0.0.3", Some("is not using")),
            (String::new(), "10.0.0.3", Some("--listen-peer-urls does not include")),
            // Behind NAT, and with settings that are unknown.
            (listening("http://10.0.0.3:2380"), "203.0.113.3", None),
            (listening("$URLS"), "m3", None),
            (String::new(), "m3", None),
        ] {
            let closed = ClosedPeerPort {
                urls: &[format!("http://{host}:2380")],
                settings: &Settings::new(&text),
                has_default_listener: true,
            };
            let reason = closed.reason(|address| address == IpAddr::from([10, 0, 0, 3]));
            assert_eq!(reason.is_some(), expected.is_some(), "{text} {host}");
            let (reason, expected) = (reason.unwrap_or_default(), expected.unwrap_or_default());
            assert!(reason.contains(expected), "{reason}");
        }
        let set_elsewhere = ClosedPeerPort {
            urls: &["http://m3:2380".to_owned()],
            settings: &Settings::new(variables),
            has_default_listener: false,
        };
        assert_eq!(set_elsewhere.reason(|_| false), None);
    }
}
