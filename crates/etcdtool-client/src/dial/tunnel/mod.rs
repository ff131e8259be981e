//! `--via`: sockets through the user's own `ssh` or `kubectl`. Endpoints keep the members'
//! addresses, so certificates match.

mod host_files;
mod kube;
mod program;
mod ssh;

use std::fmt;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use etcd_client::proto::PbMemberListResponse;
use tokio::time::sleep;

use self::kube::Kube;
pub use self::kube::{ApiServer, KubeRecord, api_server, current_context};
use self::ssh::Ssh;
use super::stream::Stream;
use super::trace::{ConnectionStep, Trace};
use super::via::{Target, Via};
use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::base::error::Kind;
use crate::base::protection::Protection;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::error::DialError;
use crate::tls::Tls;
use crate::{Error, Result};

/// The tunnel that all connections of a command share. Its programs start with [`Tunnel::open`],
/// restart after a failure, and exit when it is dropped.
///
/// If etcdtool is killed on Windows, its kubectl processes keep running.
pub struct Tunnel {
    via: Via,
    transport: Transport,
    opened_in: OnceLock<Duration>,
    /// The time that [`Tunnel::open`] has waited for a host or for pods.
    waited: OnceLock<Duration>,
}

enum Transport {
    Ssh(Box<Ssh>),
    Kube(Arc<Kube>),
}

impl Tunnel {
    /// Creates a tunnel without opening it. `keepalive_time` is `None` unless the user set it.
    pub fn new(
        via: Via,
        record: KubeRecord,
        dial_timeout: Duration,
        keepalive_time: Option<Duration>,
    ) -> Self {
        let transport = match via.target.clone() {
            Target::Ssh(host) => {
                Transport::Ssh(Ssh::new(host, dial_timeout, keepalive_time).into())
            }
            Target::Kube(object) => Transport::Kube(Kube::new(object, record, dial_timeout).into()),
        };
        Self { via, transport, opened_in: OnceLock::new(), waited: OnceLock::new() }
    }

    pub fn via(&self) -> &Via {
        &self.via
    }

    /// The tunnel, and the time that it took to open before the first dial.
    pub(crate) fn describe(&self) -> String {
        match self.opened_in.get() {
            Some(took) => format!("{}, opened in {}ms", self.via, took.as_millis()),
            None => self.via.to_string(),
        }
    }

    /// A string that identifies where the tunnel leads, including kubectl's context. Part of the
    /// token cache's key.
    pub(crate) fn cache_key(&self) -> String {
        match &self.transport {
            Transport::Kube(kube) => format!("{} {:?}", self.via, kube.identity()),
            Transport::Ssh(_) => self.via.to_string(),
        }
    }

    pub fn waited(&self) -> Duration {
        self.waited.get().copied().unwrap_or_default()
    }

    /// Requires confirmation before the first write if kubectl's context may lead to a different
    /// cluster than the recorded one.
    pub(crate) fn protection(&self) -> Option<Protection> {
        match &self.transport {
            Transport::Kube(kube) => kube.protection(),
            Transport::Ssh(_) => None,
        }
    }

    /// Why the tunnel is down; `None` if it works. Check this before concluding that all members
    /// are down.
    pub async fn problem(&self) -> Option<String> {
        let checked = match &self.transport {
            Transport::Ssh(ssh) => ssh.check().await,
            Transport::Kube(kube) => kube.check().await,
        };
        Some(format!("the tunnel {} is not open: {}", self.via, checked.err()?.message))
    }

    /// Stops ssh from prompting, because a user's program is about to read the terminal and would
    /// receive the answer.
    pub fn end_prompts(&self) {
        if let Transport::Ssh(ssh) = &self.transport {
            ssh.end_prompts();
        }
    }

    /// Logs in, or finds the pods. Waits up to `timeout` for a host or pods that are not up yet.
    /// Call it before any deadline starts.
    pub async fn open(&self, timeout: Duration, reporter: &Reporter) -> Result<()> {
        let start = Instant::now();
        let (opened, waited) = loop {
            let waited = start.elapsed();
            let may_wait = waited < timeout;
            let opened = match &self.transport {
                Transport::Ssh(ssh) => ssh.open(reporter).await,
                Transport::Kube(kube) => kube.open(may_wait, reporter).await,
            };
            match opened {
                Err(failure) if may_wait && !program::is_lasting(&failure) => {
                    reporter.detail(&format!("waiting for the tunnel: {}", failure.message));
                    sleep(program::RETRY_DELAY).await;
                }
                opened => break (opened, waited.min(timeout)),
            }
        };
        // Do not count the successful login, which may have prompted. A failure uses up all the
        // time, so that a refused login is not repeated.
        self.waited.get_or_init(|| if opened.is_ok() { waited } else { timeout });
        if opened.is_ok() {
            self.opened_in.get_or_init(|| start.elapsed());
        }
        opened.map_err(|failure| {
            let message = format!("the tunnel {} could not be opened", self.via);
            let error = Error::new(Kind::Unreachable, message).unconnected();
            let error = error.cause(failure.stage, None, failure.message);
            failure.hint.into_iter().fold(error, Error::hint)
        })
    }

    /// The endpoints to use instead of `given`: the pods if `given` is the default.
    pub(crate) async fn endpoints(
        &self,
        given: &[Endpoint],
        is_default: bool,
        tls: &Tls,
    ) -> Vec<Endpoint> {
        match &self.transport {
            Transport::Ssh(_) => given.to_vec(),
            Transport::Kube(kube) => kube.endpoints(given, is_default, tls).await,
        }
    }

    /// The pod's endpoint with the current certificate name, which changes if another pod has
    /// replaced the original one.
    pub(crate) fn current_endpoint(&self, endpoint: &Endpoint) -> Option<Endpoint> {
        match &self.transport {
            Transport::Kube(kube) if !endpoint.is_advertised() => kube.current_endpoint(endpoint),
            _ => None,
        }
    }

    /// Records the advertised addresses. Returns the endpoints of the pods whose member is needed
    /// but unknown.
    pub(crate) async fn unmatched_pods(&self, list: &PbMemberListResponse) -> Vec<Endpoint> {
        match &self.transport {
            Transport::Ssh(_) => Vec::new(),
            Transport::Kube(kube) => kube.unmatched(list).await,
        }
    }

    /// Records the member that has responded at one of [`Tunnel::unmatched_pods`].
    pub(crate) fn match_pod(&self, pod: &Endpoint, member: u64) {
        if let Transport::Kube(kube) = &self.transport {
            kube.set_member(pod, member);
        }
    }

    /// Starts kubectl for a port other than the pods' client port. Returns whether the tunnel needs
    /// such a start. Waits about as long as the tunnel has needed to open, because kubectl can hang
    /// for a pod on a dead node.
    pub(crate) async fn open_port(&self, endpoint: &Endpoint) -> bool {
        let Transport::Kube(kube) = &self.transport else {
            return false;
        };
        kube.open_port(endpoint, self.opened_in.get().copied().unwrap_or_default()).await;
        true
    }

    pub(super) async fn connect(
        &self,
        endpoint: &Endpoint,
        limit: Deadline,
        trace: &mut Trace,
    ) -> std::result::Result<Box<dyn Stream>, DialError> {
        trace.begin(ConnectionStep::Tunnel);
        let Address::Tcp(host, port) = endpoint.address() else {
            let error = DialError::of_intermediary("a Unix socket cannot be reached through --via");
            return Err(error.hint("use a TCP address of the member"));
        };
        match &self.transport {
            Transport::Ssh(ssh) => ssh.connect(host, *port, limit, trace).await,
            Transport::Kube(kube) => kube.connect(endpoint, limit, trace).await,
        }
    }
}

/// Whether both tunnels lead to the same SSH host, perhaps under different aliases. Returns true if
/// in doubt.
pub(crate) async fn is_same_host(one: &Via, other: &Via) -> bool {
    let (Target::Ssh(first), Target::Ssh(second)) = (&one.target, &other.target) else {
        return false;
    };
    if one.is_same_site(other) {
        return true;
    }
    match tokio::join!(ssh::host_name(first), ssh::host_name(second)) {
        (Some(first), Some(second)) => first.eq_ignore_ascii_case(&second),
        _ => true,
    }
}

/// Rewrites endpoints on an SSH host's loopback to use the host's external name. Other endpoints
/// are left out.
pub(crate) async fn outside_endpoints(via: &Via, endpoints: &[Endpoint]) -> Vec<Endpoint> {
    let mut ports = Vec::new();
    for endpoint in endpoints {
        if let Address::Tcp(_, port) = endpoint.address()
            && endpoint.is_local()
        {
            ports.push(*port);
        }
    }
    let name = match &via.target {
        Target::Ssh(host) if !ports.is_empty() => ssh::host_name(host).await,
        _ => None,
    };
    let host = match name.as_deref() {
        // An SSH host on loopback is a forwarded port, as for a virtual machine, so it has no
        // external name.
        None | Some("localhost" | "127.0.0.1" | "::1") => return Vec::new(),
        Some(name) if name.contains(':') => format!("[{name}]"),
        Some(name) => name.to_owned(),
    };
    let parse = |port: u16| Endpoint::parse(&format!("{host}:{port}"), false).ok();
    ports.into_iter().filter_map(parse).collect()
}

impl fmt::Debug for Tunnel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Tunnel").field(&self.via).finish()
    }
}
