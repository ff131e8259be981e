//! Sockets through `kubectl port-forward`: one process for each pod and port.

mod certificate_name;
mod context;
mod find_pods;
mod pods;
mod port_forward;

use std::collections::HashMap;
use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use etcd_client::proto::PbMemberListResponse;
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;

pub use self::context::{ApiServer, KubeRecord, api_server, current_context};
use self::context::{Choice, KUBECTL};
use self::pods::{Advertised, Pod, Slot};
use self::port_forward::PortForward;
use super::program::{self, START_TIMEOUT, Supervisor};
use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::base::error::Stage;
use crate::base::protection::Protection;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::error::DialError;
use crate::dial::read_ahead::ReadAhead;
use crate::dial::stream::Stream;
use crate::dial::trace::{ConnectionStep, Trace};
use crate::dial::via::KubeObject;
use crate::tls::Tls;

/// Minimum time between two lists of the pods, and between two searches for the pod of a member.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);

pub(super) struct Kube {
    object: KubeObject,
    dial_timeout: Duration,
    /// The context chosen at the start, so that a running command does not follow
    /// `kubectl config use-context` to another cluster.
    choice: OnceLock<Choice>,
    record: KubeRecord,
    /// The TLS settings for probing. Set only until a pod's certificate has shown which name to
    /// expect.
    unnamed: Mutex<Option<Tls>>,
    state: Mutex<State>,
    /// Held while [`Kube::refresh`] lists the pods.
    refreshing: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct State {
    slots: Vec<Slot>,
    advertised: Vec<Advertised>,
    forwards: HashMap<(String, u16), Arc<Supervisor<PortForward>>>,
    /// The position in [`Pod::certificate_names`], if the endpoints use TLS.
    certificate_name: Option<usize>,
    /// Why the pods could not be listed.
    failure: Option<DialError>,
    listed: Option<Instant>,
    searched: Option<Instant>,
}

impl Kube {
    pub(super) fn new(object: KubeObject, record: KubeRecord, dial_timeout: Duration) -> Self {
        Self {
            object,
            dial_timeout,
            choice: OnceLock::new(),
            record,
            unnamed: Mutex::default(),
            state: Mutex::default(),
            refreshing: tokio::sync::Mutex::default(),
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lists the pods and forwards a port to each. A failed forward is reported later, when its pod
    /// is dialled. With `needs_one`, this fails if no forward works.
    pub(super) async fn open(&self, needs_one: bool, reporter: &Reporter) -> Result<(), DialError> {
        if self.choice.get().is_none() {
            let choice = self.record.choose().await;
            if let Some(warning) = &choice.warning {
                reporter.warn_always(warning);
            }
            let _ = self.choice.set(choice);
        }

        self.list(Some(reporter)).await?;
        let mut starting: FuturesUnordered<_> = self
            .pods()
            .into_iter()
            .map(async |pod| self.forward(&pod.name, pod.port).ready_with(Some(reporter)).await)
            .collect();

        let mut limit = Deadline::never();
        let mut has_one = false;
        let mut failure = None;
        while let Some(Some(ready)) = limit.limit(starting.next()).await {
            // Once one pod is ready, wait only briefly for the rest, so that a pod on a dead node
            // does not delay the command.
            if ready.is_ok() {
                limit = limit.or(self.dial_timeout.min(START_TIMEOUT) / 2);
                has_one = true;
            }
            failure = ready.err().or(failure);
        }

        match failure {
            Some(error) if needs_one && !has_one => Err(error),
            _ => Ok(()),
        }
    }

    /// kubectl's context, and the recorded API server. The server is `None` if the context may lead
    /// elsewhere.
    pub(super) fn identity(&self) -> (Option<&str>, Option<&str>) {
        let Some(choice) = self.choice.get() else {
            return (None, None);
        };
        let server = if choice.is_doubtful { None } else { self.record.server.as_deref() };
        (choice.context.as_deref(), server)
    }

    pub(super) fn protection(&self) -> Option<Protection> {
        if !self.choice.get()?.is_doubtful {
            return None;
        }
        let owner = self.record.owner.clone()?;
        Some(Protection::in_doubt(owner, self.record.confirmed.clone()))
    }

    /// Fails unless the API server lists the pods.
    pub(super) async fn check(self: &Arc<Self>) -> Result<(), DialError> {
        let limit = Deadline::after(self.dial_timeout.min(START_TIMEOUT).max(REFRESH_INTERVAL));
        let listed = async {
            self.refresh().await;
            // Wait for any other refresh that is in progress.
            drop(self.refreshing.lock().await);
        };
        limit.limit(listed).await.ok_or_else(|| program::still_starting(KUBECTL, limit))?;
        self.state().failure.clone().map_or(Ok(()), Err)
    }

    fn pods(&self) -> Vec<Pod> {
        self.state().slots.iter().map(|slot| slot.pod.clone()).collect()
    }

    fn flags(&self) -> Vec<String> {
        let (context, _) = self.identity();
        let mut flags = Vec::new();
        if let Some(context) = context {
            flags.push(format!("--context={context}"));
        }
        flags.push(format!("--namespace={}", self.object.namespace));
        flags
    }

    /// Updates the pods, unless they were listed a short time ago.
    async fn list(&self, reporter: Option<&Reporter>) -> Result<(), DialError> {
        if is_due(&mut self.state().listed) {
            let found = self.find_pods(reporter).await;
            let state = &mut *self.state();
            state.failure = found.map(|pods| pods::update(&mut state.slots, &pods)).err();
            state
                .forwards
                .retain(|(pod, _), _| state.slots.iter().any(|slot| slot.pod.name == *pod));
        }
        self.state().failure.clone().map_or(Ok(()), Err)
    }

    /// Lists the pods again, and returns whether that succeeded. Keeps running if the future is
    /// dropped, because with a credential plugin kubectl can take longer than any dial.
    async fn refresh(self: &Arc<Self>) -> bool {
        let kube = Arc::clone(self);
        let task = tokio::spawn(async move {
            let Ok(_turn) = kube.refreshing.try_lock() else {
                return false;
            };
            kube.list(None).await.is_ok()
        });
        task.await.unwrap_or(false)
    }

    fn forward(&self, pod: &str, port: u16) -> Arc<Supervisor<PortForward>> {
        let flags = self.flags();
        let pod = pod.to_owned();
        let mut state = self.state();
        let forward = state.forwards.entry((pod.clone(), port));
        Arc::clone(
            forward.or_insert_with(|| Arc::new(Supervisor::new(PortForward { flags, pod, port }))),
        )
    }

    pub(super) async fn endpoints(
        &self,
        given: &[Endpoint],
        is_default: bool,
        tls: &Tls,
    ) -> Vec<Endpoint> {
        if given.iter().any(Endpoint::is_tls) {
            self.state().certificate_name = Some(0);
            *self.unnamed() = Some(tls.clone());
            Deadline::after(self.dial_timeout).limit(self.name_certificates()).await;
        }
        let state = self.state();
        let of_pods = state.slots.iter().filter_map(|slot| state.endpoint(slot));
        if is_default {
            return of_pods.collect();
        }
        let with_name = |given: &Endpoint| {
            of_pods.clone().find(|pod| pod.is_same_address(given)).unwrap_or_else(|| given.clone())
        };
        given.iter().map(with_name).collect()
    }

    pub(super) fn current_endpoint(&self, endpoint: &Endpoint) -> Option<Endpoint> {
        let state = self.state();
        let mut of_pods = state.slots.iter().filter_map(|slot| state.endpoint(slot));
        of_pods.find(|pod| pod.is_same_address(endpoint))
    }

    pub(super) async fn unmatched(self: &Arc<Self>, list: &PbMemberListResponse) -> Vec<Endpoint> {
        let is_needed = {
            let state = &mut *self.state();
            state.advertised = advertised(list);
            let lacks_pod =
                |url: &Advertised| state.slots.iter().all(|slot| slot.member != Some(url.member));
            state.advertised.iter().any(lacks_pod) && is_due(&mut state.searched)
        };
        if !is_needed {
            return Vec::new();
        }
        // Ignore a failure, and continue with the known pods.
        let _ = Deadline::after(self.dial_timeout).limit(self.refresh()).await;
        let state = self.state();
        let is_unmatched =
            |slot: &&Slot| list.members.iter().all(|member| slot.member != Some(member.id));
        state.slots.iter().filter(is_unmatched).filter_map(|slot| state.endpoint(slot)).collect()
    }

    pub(super) fn set_member(&self, pod: &Endpoint, member: u64) {
        let is_pod =
            |slot: &&mut Slot| matches!(pod.address(), Address::Tcp(host, _) if *host == slot.name);
        if let Some(slot) = self.state().slots.iter_mut().find(is_pod) {
            slot.member = Some(member);
        }
    }

    /// Waits for the endpoint's port-forward, for `expected` plus the dial timeout. The dial
    /// reports a failure.
    pub(super) async fn open_port(&self, endpoint: &Endpoint, expected: Duration) {
        if let Ok(forward) = self.forward_to(endpoint) {
            Deadline::after(expected + self.dial_timeout).limit(forward.ready()).await;
        }
    }

    pub(super) async fn connect(
        self: &Arc<Self>,
        endpoint: &Endpoint,
        limit: Deadline,
        trace: &mut Trace,
    ) -> Result<Box<dyn Stream>, DialError> {
        let ready = async {
            let ready = async { self.forward_to(endpoint)?.ready().await }.await;
            // The pod may have been replaced, so list the pods again and retry.
            if ready.is_err() && self.refresh().await {
                return self.forward_to(endpoint)?.ready().await;
            }
            ready
        };
        let late = || program::still_starting(KUBECTL, limit);
        let (port, log) = limit.limit(ready).await.ok_or_else(late)??;
        // Use at most half of the time, so that a silent pod leaves enough for the dial itself.
        let naming = Deadline::after(limit.left().unwrap_or(START_TIMEOUT) / 2);
        naming.limit(Box::pin(self.name_certificates())).await;
        trace.begin(ConnectionStep::Connect);
        trace.forwarder = Some((log, Instant::now()));
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await;
        // A failure means that kubectl has just exited. Report it as closed, so that a redial
        // restarts kubectl.
        let stream = stream
            .map_err(|error| DialError::closed(Stage::Connect, format!("{KUBECTL}: {error}")))?;
        let _ = stream.set_nodelay(true);
        trace.is_tunneled = true;
        Ok(Box::new(ReadAhead::new(stream)))
    }

    fn forward_to(&self, endpoint: &Endpoint) -> Result<Arc<Supervisor<PortForward>>, DialError> {
        let (pod, port) = {
            let state = self.state();
            let Some((pod, port)) = pods::route(endpoint, &state.slots, &state.advertised) else {
                if state.slots.is_empty()
                    && let Some(failure) = &state.failure
                {
                    return Err(failure.clone());
                }
                let error =
                    DialError::of_intermediary("none of the --via pods responds for this address");
                return Err(error.hint(
                    "use a service that selects the pods of all members; kube:// does not need --endpoints",
                ));
            };
            (pod.name.clone(), port)
        };
        Ok(self.forward(&pod, port))
    }
}

impl State {
    fn endpoint(&self, Slot { name, pod, .. }: &Slot) -> Option<Endpoint> {
        let parse =
            |scheme| Endpoint::parse(&format!("{scheme}://{name}:{}", pod.port), false).ok();
        match self.certificate_name {
            None => parse("http"),
            Some(position) => {
                Some(parse("https")?.with_server_name(pod.certificate_names.get(position)?))
            }
        }
    }
}

/// Returns true at most once in [`REFRESH_INTERVAL`].
fn is_due(last: &mut Option<Instant>) -> bool {
    let is_due = last.is_none_or(|last| last.elapsed() >= REFRESH_INTERVAL);
    if is_due {
        *last = Some(Instant::now());
    }
    is_due
}

fn advertised(list: &PbMemberListResponse) -> Vec<Advertised> {
    let mut all = Vec::new();
    for member in &list.members {
        for (urls, is_for_peers) in [(&member.client_ur_ls, false), (&member.peer_ur_ls, true)] {
            let endpoints = urls.iter().filter_map(|url| Endpoint::parse(url, false).ok());
            all.extend(endpoints.map(|endpoint| Advertised {
                address: endpoint.address().clone(),
                member: member.id,
                is_for_peers,
            }));
        }
    }
    all
}
