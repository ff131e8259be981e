//! How to connect to a cluster.

use std::sync::Arc;
use std::time::Duration;

use crate::base::{ConnectionFlags, Reporter};
use crate::connection::login::token_cache::TokenCache;
use crate::connection::metrics_history::MetricsHistory;
use crate::connection::round_trip::RoundTrip;
use crate::connection::second_cluster::SecondCluster;
use crate::{
    Deadline, Discovery, Endpoint, EndpointMap, PasswordCommand, ProtectedContexts, Proxy, Result,
    Secret, Tls, Tunnel,
};

#[derive(Clone, Debug)]
pub struct ConnectionSettings {
    pub endpoints: Vec<Endpoint>,
    /// Whether the endpoints are the defaults, because no setting named any.
    pub has_default_endpoints: bool,
    pub discovery: Option<Discovery>,
    pub proxy: Option<Proxy>,
    pub tunnel: Option<Arc<Tunnel>>,
    /// Total timeout for host name lookup, connecting, TLS and the server's first byte.
    pub dial_timeout: Duration,
    /// Whether no setting has chosen `dial_timeout`.
    pub has_default_dial_timeout: bool,
    pub command_timeout: Duration,
    /// Whether a flag, a variable or the config file has set `command_timeout`.
    pub has_explicit_timeout: bool,
    /// Maximum time to wait for a starting server, before `command_timeout` begins.
    pub wait_for_server: Duration,
    /// Maximum number of retries; `None` for any number until the deadline.
    pub retries: Option<u32>,
    pub keepalive_time: Duration,
    pub keepalive_timeout: Duration,
    /// Maximum size of a request; `None` for the server's limit.
    pub max_request_bytes: Option<usize>,
    pub max_recv_bytes: usize,
    pub tls: Tls,
    pub identity: Option<Identity>,
    pub token_cache: Option<TokenCache>,
    pub endpoint_map: EndpointMap,
    pub protected: Option<Arc<ProtectedContexts>>,
    /// The context that `--confirm-context` names, if this is not that context's cluster. A write
    /// is then refused, unless that context turns out to protect the endpoints.
    pub unmatched_confirmation: Option<String>,
    /// False in drop-in mode. That mode makes no extra calls to explain a slow or refused call,
    /// prints no warnings, has fixed deadlines, and accepts advertised addresses without TLS.
    pub is_native: bool,
    /// Whether this is a command's destination cluster, whose TLS flags begin with `--dest-`.
    pub is_destination: bool,
    /// The flags that reach this cluster, if it is a command's second one. Suggested commands would
    /// otherwise go to the first.
    pub own_flags: Option<Arc<ConnectionFlags>>,
    /// Whether to retry the first connection until the deadline, because the server may be
    /// starting.
    pub redials: bool,
    /// The measured distance, which all connections to this cluster share.
    pub round_trip: Arc<RoundTrip>,
    /// Which endpoints have served metrics. All connections to this cluster share it.
    pub metrics_history: Arc<MetricsHistory>,
}

impl ConnectionSettings {
    /// Discovers endpoints in DNS and opens the tunnel, if configured. It can prompt, so call it
    /// before any deadline starts.
    pub async fn discover(&mut self, reporter: &Reporter) -> Result<()> {
        self.discover_in_dns(reporter).await?;
        self.open_tunnel(self.wait_for_server, reporter).await
    }

    /// Opens the tunnel: the second step of [`ConnectionSettings::discover`]. If it fails, later
    /// dials report the failure too. `timeout` is how long to wait for a host or pods that are not
    /// up yet.
    pub async fn open_tunnel(&mut self, timeout: Duration, reporter: &Reporter) -> Result<()> {
        let Some(tunnel) = &self.tunnel else {
            return Ok(());
        };
        let opened = Box::pin(tunnel.open(timeout, reporter)).await;
        self.wait_for_server = self.wait_for_server.saturating_sub(tunnel.waited());
        if let Some(protection) = tunnel.protection()
            && reporter.is_terminal()
        {
            // Keep the prompt of a matching protected context, because the tunnel may still lead to
            // that cluster.
            let is_protected = match &self.protected {
                Some(contexts) => {
                    let via = Some(tunnel.via());
                    contexts
                        .find(&self.endpoints, via, self.command_timeout, reporter)
                        .await
                        .is_some()
                }
                None => false,
            };
            if !is_protected {
                self.protected = Some(Arc::new(ProtectedContexts::in_use(protection)));
            }
        }
        opened?;
        Box::pin(self.read_host_files()).await?;
        reporter.detail(&format!("opened the tunnel {}", tunnel.via()));
        let endpoints = tunnel.endpoints(&self.endpoints, self.has_default_endpoints, &self.tls);
        self.endpoints = Box::pin(endpoints).await;
        Ok(())
    }

    /// Reads the certificates and the key that are on the SSH host.
    pub(crate) async fn read_host_files(&self) -> Result<()> {
        if let Some(tunnel) = &self.tunnel {
            let paths = self.tls.settings().paths_on_host();
            let mut contents = Vec::new();
            for path in &paths {
                contents.push(tunnel.read_on_host(path, &paths).await?);
            }
            self.tls.set_host_files(contents);
        }
        Ok(())
    }

    /// Looks up the endpoints in DNS: the first step of [`ConnectionSettings::discover`].
    pub async fn discover_in_dns(&mut self, reporter: &Reporter) -> Result<()> {
        let Some(discovery) = &self.discovery else {
            return Ok(());
        };
        let found = discovery.endpoints(self.dial_timeout, reporter);
        let found = found.await?;
        if !found.is_empty() {
            let map = &self.endpoint_map;
            self.endpoints = found.into_iter().map(|found| map.reached(found)).collect();
        }
        Ok(())
    }

    /// Whether to refuse advertised addresses without TLS, because all of the user's endpoints use
    /// TLS, and such an address would expose passwords. As etcdctl, they are refused only if they
    /// would receive a password or a token.
    pub(crate) fn requires_tls(&self) -> bool {
        let may_refuse = self.is_native || self.identity.is_some();
        may_refuse && self.endpoints.iter().all(Endpoint::is_tls)
    }

    /// The command timeout if the user has set it. It then also limits work that has another
    /// default, or none.
    pub fn explicit_timeout(&self) -> Option<Duration> {
        self.has_explicit_timeout.then_some(self.command_timeout)
    }

    /// A new command deadline. It is soft, unless the user set the timeout or this is drop-in mode.
    pub fn deadline(&self) -> Deadline {
        self.deadline_after(self.command_timeout)
    }

    /// Like `deadline`, with a custom timeout. A timeout shorter than the command timeout is never
    /// soft.
    pub(crate) fn deadline_after(&self, allowed: Duration) -> Deadline {
        let is_default = self.is_native && !self.has_explicit_timeout;
        if is_default && allowed >= self.command_timeout {
            Deadline::soft(allowed)
        } else {
            Deadline::after(allowed)
        }
    }

    /// The time limit for a request that the command can do without. It is `near` on a near
    /// cluster and in drop-in mode, and grows with the round trip on a distant one.
    pub fn side_timeout(&self, near: Duration) -> Duration {
        if self.is_native { self.round_trip.side_timeout(near) } else { near }
    }

    /// The time limit for the next connection attempt. The default grows once a call has shown that
    /// the cluster is distant.
    pub(crate) fn dial_limit(&self) -> Duration {
        if self.has_default_dial_timeout {
            self.side_timeout(self.dial_timeout)
        } else {
            self.dial_timeout
        }
    }

    /// The user name; `None` for a certificate or a token.
    pub fn user(&self) -> Option<&str> {
        match &self.identity {
            Some(Identity::User { name, .. }) => Some(name),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
pub enum Identity {
    User { name: String, password: Password },
    Token(Secret),
}

#[derive(Clone, Debug)]
pub enum Password {
    Known(Secret),
    Asked,
    FirstLine,
    Command(PasswordCommand),
}

impl Password {
    pub fn known(&self) -> Option<&Secret> {
        match self {
            Self::Known(password) => Some(password),
            Self::Asked | Self::FirstLine | Self::Command(_) => None,
        }
    }
}

impl ConnectionSettings {
    /// `None` for a command's first cluster.
    pub(crate) fn second_cluster(&self) -> Option<SecondCluster> {
        Some(SecondCluster { is_destination: self.is_destination, flags: self.own_flags.clone()? })
    }
}
