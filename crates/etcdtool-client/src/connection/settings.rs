//! How to connect to a cluster.

use std::sync::Arc;
use std::time::Duration;

use crate::base::error::Result;
use crate::base::{ConnectionFlags, Reporter};
use crate::connection::login::token_cache::TokenCache;
use crate::{
    Deadline, Discovery, Endpoint, EndpointMap, PasswordCommand, ProtectedContexts, Proxy, Secret,
    Tls, Tunnel,
};

#[derive(Clone, Debug)]
pub struct ConnectionSettings {
    pub endpoints: Vec<Endpoint>,
    /// Whether no setting has named the endpoints.
    pub has_default_endpoints: bool,
    pub discovery: Option<Discovery>,
    pub proxy: Option<Proxy>,
    pub tunnel: Option<Arc<Tunnel>>,
    /// For host name lookup, connecting, TLS and the server's first byte together.
    pub dial_timeout: Duration,
    pub command_timeout: Duration,
    /// For long work, which has no limit by default.
    pub long_timeout: Option<Duration>,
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
    /// False for the drop-in. It makes no further calls to find out why a call waits or was refused, prints no warnings, has fixed
    /// deadlines, and accepts advertised addresses without TLS.
    pub is_native: bool,
    /// Whether the names of its TLS flags begin with `--dest-`.
    pub is_destination: bool,
    /// For a second cluster: the flags that reach it. Those of the running command would send a suggestion to the first one.
    pub own_flags: Option<Arc<ConnectionFlags>>,
    /// Whether the first connection is tried again until its time is up, since the server may be starting.
    pub redials: bool,
}

impl ConnectionSettings {
    /// Finds the endpoints in DNS, and opens the tunnel, if these are set. It can prompt, so no deadline must have begun.
    pub async fn discover(&mut self, reporter: &Reporter) -> Result<()> {
        self.discover_in_dns(reporter).await?;
        self.open_tunnel(self.wait_for_server, reporter).await
    }

    /// The second step of [`ConnectionSettings::discover`]. After a failure, each dial reports it, too. `patience` is the
    /// time to wait for a host or pods that are not there yet.
    pub async fn open_tunnel(&mut self, patience: Duration, reporter: &Reporter) -> Result<()> {
        let Some(tunnel) = &self.tunnel else {
            return Ok(());
        };
        let opened = Box::pin(tunnel.open(patience, reporter)).await;
        self.wait_for_server = self.wait_for_server.saturating_sub(tunnel.waited());
        if let Some(protection) = tunnel.protection().filter(|_| reporter.is_terminal()) {
            // The question of a protected context stays: the tunnel can lead to that cluster.
            let is_protected = match &self.protected {
                Some(contexts) => contexts
                    .find(&self.endpoints, Some(tunnel.via()))
                    .await
                    .is_some(),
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

    /// The first step of [`ConnectionSettings::discover`].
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

    /// Whether only the user can choose an address without TLS, and not a member that advertises one: all endpoints have TLS.
    /// Under the name etcdctl, such addresses are refused only if they would receive a password or a token.
    pub(crate) fn requires_tls(&self) -> bool {
        let may_refuse = self.is_native || self.identity.is_some();
        may_refuse && self.endpoints.iter().all(Endpoint::is_tls)
    }

    /// A new deadline of a command. Unless the user has set it, it only limits calls that make no progress, except in the
    /// drop-in.
    pub fn deadline(&self) -> Deadline {
        self.deadline_after(self.command_timeout)
    }

    /// Like `deadline`, for another time. Less than the command timeout is a fixed limit.
    pub(crate) fn deadline_after(&self, allowed: Duration) -> Deadline {
        let is_default = self.is_native && self.long_timeout.is_none();
        if is_default && allowed >= self.command_timeout {
            Deadline::soft(allowed)
        } else {
            Deadline::after(allowed)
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
