//! Finds the protected context that endpoints belong to, also if they name its servers differently.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, UdpSocket};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::future::join_all;
use tokio::sync::OnceCell;

use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::base::protection::Protection;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::tunnel::{is_same_host, outside_endpoints};
use crate::dial::via::Via;

/// Timeout for all host name lookups together. A protected context's name server may be
/// unreachable, for example without a VPN, and that must not stop writes to other clusters.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);
/// Timeout for ssh to print its configuration for a context that is not in use. A `Match exec`
/// there can need the network.
const CONFIG_TIMEOUT: Duration = Duration::from_secs(2);

/// The protected contexts. They are compared with the endpoints only before the first write.
#[derive(Debug)]
pub struct ProtectedContexts {
    /// Each context's name and endpoints.
    contexts: Vec<(String, Vec<Endpoint>)>,
    /// The contexts that use a tunnel. Their endpoints can be loopback addresses on the tunnel's
    /// host.
    tunneled: Vec<(String, Vec<Endpoint>, Via)>,
    /// `--confirm-context`.
    confirmed: Option<String>,
    found: OnceCell<Option<Protection>>,
    /// Whether a lookup has run out of time.
    has_timed_out: AtomicBool,
}

/// A normalized address, so that different spellings compare equal.
#[derive(PartialEq, Eq)]
enum Location {
    Name(String, u16),
    Ip(IpAddr, u16),
    ThisMachine(u16),
    Socket(PathBuf),
}

impl ProtectedContexts {
    pub fn new(contexts: Vec<(String, Vec<Endpoint>)>, confirmed: Option<String>) -> Self {
        Self {
            contexts,
            tunneled: Vec::new(),
            confirmed,
            found: OnceCell::new(),
            has_timed_out: AtomicBool::new(false),
        }
    }

    #[must_use]
    pub fn with_tunnels(self, tunneled: Vec<(String, Vec<Endpoint>, Via)>) -> Self {
        Self { tunneled, ..self }
    }

    /// Creates the protection for a protected context that the user selected. It applies whatever
    /// the endpoints are.
    pub fn in_use(protection: Protection) -> Self {
        Self { found: Some(protection).into(), ..Self::new(Vec::new(), None) }
    }

    /// The result of an earlier search.
    pub fn found(&self) -> Option<&Protection> {
        self.found.get()?.as_ref()
    }

    /// Searches once for the context that protects the endpoints. Warns if a lookup
    /// ran out of time, because the endpoints may then be protected after all.
    pub(crate) async fn find(
        &self,
        endpoints: &[Endpoint],
        via: Option<&Via>,
        command_timeout: Duration,
        reporter: &Reporter,
    ) -> Option<&Protection> {
        let search = || {
            Box::pin(async move {
                if let Some(found) = self.search_on_host(endpoints, via).await {
                    return Some(found);
                }

                // Leave time for the write itself within a short --command-timeout.
                let allowed = LOOKUP_TIMEOUT.min(command_timeout / 2);
                let found = self.search_by_address(endpoints, via, allowed).await;
                if found.is_none() && self.has_timed_out.load(Ordering::Relaxed) {
                    reporter.warn("could not check whether these endpoints belong to a protected context, because a host name lookup timed out");
                }
                found
            })
        };
        self.found.get_or_init(search).await.as_ref()
    }

    /// Waits for a lookup, and records if it runs out of time.
    async fn look_up<T>(&self, limit: Deadline, lookup: impl Future<Output = T>) -> Option<T> {
        let result = limit.limit(lookup).await;
        self.has_timed_out.fetch_or(result.is_none(), Ordering::Relaxed);
        result
    }

    /// Finds a protected context that reaches one of `endpoints` through the same SSH host as
    /// `via`. That host's own addresses are unknown, so two endpoints also match if they have the
    /// same port and either is a loopback address.
    async fn search_on_host(
        &self,
        endpoints: &[Endpoint],
        via: Option<&Via>,
    ) -> Option<Protection> {
        let via = via?;
        let mut similar = None;
        for (name, own, own_via) in &self.tunneled {
            let is_own = |given: &Endpoint| own.iter().any(|own| own.address() == given.address());
            let may_be_own = |given: &Endpoint| {
                own.iter()
                    .any(|own| port(own) == port(given) && (own.is_local() || given.is_local()))
            };
            let same = endpoints.iter().find(|given| is_own(given));
            let Some(given) = same.or_else(|| endpoints.iter().find(|given| may_be_own(given)))
            else {
                continue;
            };
            if is_same_host(via, own_via).await {
                let endpoint = Some(format!("{} through {via}", given.as_str()));
                let protection = Protection::new(name.clone(), endpoint, self.confirmed.clone());
                if same.is_some() {
                    return Some(protection);
                }
                similar.get_or_insert(protection);
            }
        }
        similar
    }

    /// Searches by address. A server on an SSH host's loopback usually listens on the host's own
    /// address too, so that address is added for both the given endpoints and the contexts.
    async fn search_by_address(
        &self,
        endpoints: &[Endpoint],
        via: Option<&Via>,
        allowed: Duration,
    ) -> Option<Protection> {
        let mut given = endpoints.to_vec();
        let mut contexts = self.contexts.clone();
        if let Some(via) = via {
            given.extend(outside_endpoints(via, endpoints).await);
        }
        for (name, own, own_via) in &self.tunneled {
            // Running ssh is slow, so skip contexts that cannot match because their ports differ.
            if shares_port(own, endpoints) {
                let limit = Deadline::after(CONFIG_TIMEOUT);
                let outside = self.look_up(limit, outside_endpoints(own_via, own)).await;
                contexts.push((name.clone(), outside.unwrap_or_default()));
            }
        }
        self.search(&contexts, &given, allowed).await
    }

    async fn search(
        &self,
        contexts: &[(String, Vec<Endpoint>)],
        endpoints: &[Endpoint],
        allowed: Duration,
    ) -> Option<Protection> {
        let protection = |name: &String, endpoint: &Endpoint| {
            let endpoint = Some(endpoint.as_str().to_owned());
            Protection::new(name.clone(), endpoint, self.confirmed.clone())
        };

        let protected: Vec<_> = contexts
            .iter()
            .flat_map(|(name, own)| own.iter().map(move |own| (name, own)))
            .filter(|(_, own)| endpoints.iter().any(|given| port(given) == port(own)))
            .collect();
        if protected.is_empty() {
            return None;
        }

        // Try exact matches first: they need no lookup, and pick the right context if several have
        // the same server.
        for (name, own) in &protected {
            if let Some(given) = endpoints.iter().find(|it| it.address() == own.address()) {
                return Some(protection(name, given));
            }
        }

        let limit = Deadline::after(allowed);
        let all: Vec<_> = endpoints
            .iter()
            .chain(protected.iter().map(|(_, own)| *own))
            .map(|endpoint| self.locations(endpoint, limit))
            .collect();
        let all = join_all(all).await;
        let (given, own) = all.split_at_checked(endpoints.len())?;
        protected.iter().zip(own).find_map(|((name, _), own)| {
            let is_own = |given: &Vec<Location>| given.iter().any(|it| own.contains(it));
            let index = given.iter().position(is_own)?;
            Some(protection(name, endpoints.get(index)?))
        })
    }

    async fn locations(&self, endpoint: &Endpoint, limit: Deadline) -> Vec<Location> {
        let (host, port) = match endpoint.address() {
            Address::Tcp(host, port) => (host.as_str(), *port),
            Address::Unix(path) => {
                let path = path.canonicalize().unwrap_or_else(|_| path.clone());
                return vec![Location::Socket(path)];
            }
        };
        let name = host.trim_end_matches('.').to_ascii_lowercase();
        if name == "localhost" {
            return vec![Location::ThisMachine(port)];
        }
        let found = self.look_up(limit, tokio::net::lookup_host((host, port))).await;
        found
            .and_then(Result::ok)
            .into_iter()
            .flatten()
            .map(|address| match address.ip().to_canonical() {
                ip if is_this_machine(ip, port) => Location::ThisMachine(port),
                ip => Location::Ip(ip, port),
            })
            .chain([Location::Name(name, port)])
            .collect()
    }
}

fn shares_port(own: &[Endpoint], given: &[Endpoint]) -> bool {
    own.iter().any(|own| given.iter().any(|given| port(given) == port(own)))
}

fn port(endpoint: &Endpoint) -> Option<u16> {
    match endpoint.address() {
        Address::Tcp(_, port) => Some(*port),
        Address::Unix(_) => None,
    }
}

/// Whether `ip` belongs to this machine, where one server usually listens on several addresses.
/// IPv4 loopback addresses other than 127.0.0.1 do not count, because they are used to tell local
/// servers apart.
fn is_this_machine(ip: IpAddr, port: u16) -> bool {
    if ip.is_loopback() || ip.is_unspecified() {
        return ip.is_ipv6() || ip.is_unspecified() || ip == Ipv4Addr::LOCALHOST;
    }
    let any: IpAddr = match ip {
        IpAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        IpAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    // Connecting a UDP socket sends nothing, but picks a source address, which equals `ip` if `ip`
    // is local.
    let source = UdpSocket::bind((any, 0)).and_then(|socket| {
        socket.connect((ip, port))?;
        socket.local_addr()
    });
    source.is_ok_and(|source| source.ip() == ip)
}
