//! Replaces advertised addresses that cannot be reached from here: behind NAT or a forwarded port.

use etcd_client::proto::{PbMember, PbMemberListResponse};

use crate::Result;
use crate::base::member_id::MemberId;
use crate::dial::endpoint::{Address, Endpoint};

#[derive(Clone, Debug, Default)]
pub struct EndpointMap(Vec<(Address, String)>);

impl EndpointMap {
    /// Builds the map from (advertised, replacement) pairs. Each address is `HOST:PORT` or a URL.
    pub fn new<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> Result<Self> {
        let pair = |(from, to): (&str, &str)| {
            Endpoint::parse(to.trim(), false)?;
            let from = Endpoint::parse(from.trim(), false)?;
            Ok((lower(from.address()), to.trim().to_owned()))
        };
        Ok(Self(pairs.map(pair).collect::<Result<_>>()?))
    }

    /// The endpoint for an advertised URL. Its scheme is kept unless the map has another one, and
    /// the certificate must be for the advertised host.
    pub fn reach(&self, advertised: &str) -> Result<Endpoint> {
        Ok(self.reached(Endpoint::parse(advertised, false)?.advertised()))
    }

    /// The client URLs of a listed member as they are reached from here. Only that member can
    /// answer at them.
    pub fn client_urls(
        &self,
        list: &PbMemberListResponse,
        member: &PbMember,
    ) -> impl Iterator<Item = Result<Endpoint>> {
        let id = MemberId::listed(list, member.id);
        member.client_ur_ls.iter().map(move |url| Ok(self.reach(url)?.for_member(id)))
    }

    /// Returns `endpoints` plus the members' advertised client addresses, mapped and without
    /// duplicates.
    pub fn with_advertised<'a>(
        &self,
        endpoints: &[Endpoint],
        members: impl IntoIterator<Item = &'a PbMember>,
    ) -> Vec<Endpoint> {
        let mut addresses = endpoints.to_vec();
        let urls = members.into_iter().flat_map(|member| &member.client_ur_ls);
        for candidate in urls.filter_map(|url| self.reach(url).ok()) {
            let is_known = |known: &Endpoint| {
                known.is_same_address(&candidate) && known.server_name() == candidate.server_name()
            };
            if !addresses.iter().any(is_known) {
                addresses.push(candidate);
            }
        }
        addresses
    }

    pub fn reached(&self, advertised: Endpoint) -> Endpoint {
        let address = lower(advertised.address());
        let Some((_, to)) = self.0.iter().find(|(from, _)| *from == address) else {
            return advertised;
        };
        let scheme = if advertised.is_tls() { "https" } else { "http" };
        let has_scheme = to.contains("://") || to.starts_with("unix");
        let to = if has_scheme { to.clone() } else { format!("{scheme}://{to}") };
        match Endpoint::parse(&to, advertised.is_tls()) {
            Ok(reached) => reached.standing_for(&advertised, !has_scheme),
            Err(_) => advertised,
        }
    }
}

fn lower(address: &Address) -> Address {
    match address {
        Address::Tcp(host, port) => Address::Tcp(host.to_ascii_lowercase(), *port),
        Address::Unix(path) => Address::Unix(path.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn advertised_addresses_are_replaced() {
        let pairs = [
            ("10.0.0.1:2379", "127.0.0.1:12379"),
            ("https://Etcd-2.internal", "http://gate:1"),
            ("10.0.0.3:2379", "unix:///run/three.sock"),
        ];
        let map = EndpointMap::new(pairs.into_iter()).unwrap();
        for (advertised, expected, tls, name) in [
            ("http://10.0.0.1:2379", "http://127.0.0.1:12379", false, "10.0.0.1"),
            ("https://10.0.0.1:2379/", "https://127.0.0.1:12379", true, "10.0.0.1"),
            ("https://etcd-2.INTERNAL:2379", "http://gate:1", false, "etcd-2.INTERNAL"),
            ("https://10.0.0.3:2379", "unix:///run/three.sock", true, "10.0.0.3"),
            ("http://10.0.0.1:2380", "http://10.0.0.1:2380", false, "10.0.0.1"),
        ] {
            let reached = map.reach(advertised).unwrap();
            assert_eq!(reached.as_str(), expected);
            assert_eq!((reached.is_tls(), reached.server_name()), (tls, name));
        }
    }
}
