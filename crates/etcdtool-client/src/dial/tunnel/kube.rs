//! Sockets through `kubectl port-forward`: one process for each pod and port.

use std::collections::HashMap;
use std::io;
use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use etcd_client::proto::PbMemberListResponse;
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use serde_json::Value;
use tokio::net::TcpStream;

use super::kube_context::{Choice, KUBECTL, KubeRecord, kubectl};
use super::pods::{self, Advertised, Pod, Slot};
use super::program::{self, Daemon, RETRY_DELAY, START_TIMEOUT, Supervisor};
use crate::base::error::Stage;
use crate::base::process::{BoundChild, detach};
use crate::base::{Reporter, shell_word};
use crate::connection::deadline::Deadline;
use crate::connection::protection::Protection;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::error::DialError;
use crate::dial::read_ahead::ReadAhead;
use crate::dial::stream::Stream;
use crate::dial::trace::{Step, Trace};
use crate::dial::via::KubeObject;
use crate::tls::{self, Tls};

/// Each pod needs a process. A service with more is not that of etcd.
const MAX_PODS: usize = 32;
/// Minimum time between two lists of the pods, and between two searches for the pod of a member.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);

pub(super) struct Kube {
    object: KubeObject,
    dial_timeout: Duration,
    /// The context at the start. A running command must not follow `kubectl config use-context` to another cluster.
    choice: OnceLock<Choice>,
    record: KubeRecord,
    /// Set while the name in the certificates is unknown, because no pod has shown one yet.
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

struct PortForward {
    /// The namespace and the context.
    flags: Vec<String>,
    pod: String,
    port: u16,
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

    /// Lists the pods and forwards a port to each. The dial to a pod reports why its port is not forwarded, unless the caller
    /// `needs_one` that works.
    pub(super) async fn open(&self, needs_one: bool, reporter: &Reporter) -> Result<(), DialError> {
        if self.choice.get().is_none() {
            let choice = self.record.choose().await;
            choice
                .warning
                .iter()
                .for_each(|warning| reporter.warn_always(warning));
            let _ = self.choice.set(choice);
        }
        self.list(Some(reporter)).await?;
        let forwards = self.pods().into_iter().map(async |pod| {
            self.forward(&pod.name, pod.port)
                .ready_with(Some(reporter))
                .await
        });
        let (mut starting, mut limit) = (FuturesUnordered::from_iter(forwards), Deadline::never());
        let (mut has_one, mut failure) = (false, None);
        while let Some(Some(ready)) = limit.limit(starting.next()).await {
            // A pod on a dead node must not delay the command for long.
            if ready.is_ok() {
                limit = limit.or(self.dial_timeout.min(START_TIMEOUT) / 2);
                has_one = true;
            }
            failure = ready.err().or(failure);
        }
        failure
            .filter(|_| needs_one && !has_one)
            .map_or(Ok(()), Err)
    }

    /// kubectl's context, and the recorded API server unless the context may have another one.
    pub(super) fn identity(&self) -> (Option<&str>, Option<&str>) {
        let choice = self.choice.get();
        let server = self
            .record
            .server
            .as_deref()
            .filter(|_| choice.is_some_and(|it| !it.is_doubtful));
        (choice.and_then(|choice| choice.context.as_deref()), server)
    }

    pub(super) fn protection(&self) -> Option<Protection> {
        let owner = self
            .record
            .owner
            .clone()
            .filter(|_| self.choice.get().is_some_and(|it| it.is_doubtful))?;
        Some(Protection::in_doubt(owner, self.record.confirmed.clone()))
    }

    /// Fails unless the API server lists the pods.
    pub(super) async fn check(self: &Arc<Self>) -> Result<(), DialError> {
        let limit = Deadline::after(self.dial_timeout.min(START_TIMEOUT).max(REFRESH_INTERVAL));
        let listed = async {
            self.refresh().await;
            // Another refresh can be under way.
            drop(self.refreshing.lock().await);
        };
        limit
            .limit(listed)
            .await
            .ok_or_else(|| program::still_starting(KUBECTL, limit))?;
        self.state().failure.clone().map_or(Ok(()), Err)
    }

    fn pods(&self) -> Vec<Pod> {
        self.state()
            .slots
            .iter()
            .map(|slot| slot.pod.clone())
            .collect()
    }

    fn flags(&self) -> Vec<String> {
        let context = self.identity().0.into_iter();
        let context = context.map(|name| format!("--context={name}"));
        context
            .chain([format!("--namespace={}", self.object.namespace)])
            .collect()
    }

    fn flag_words(&self) -> String {
        shell_words(&self.flags())
    }

    async fn get(
        &self,
        kind: &str,
        argument: &str,
        reporter: Option<&Reporter>,
    ) -> Result<Value, DialError> {
        let command = kubectl(&self.flags(), &["get", kind, argument, "--output=json"]);
        let output = program::output(KUBECTL, command, reporter)
            .await
            .map_err(|mut error| {
                let check = || {
                    format!(
                        "check that `kubectl get {kind} {}` works",
                        self.flag_words()
                    )
                };
                error.hint.get_or_insert_with(check);
                error
            })?;
        serde_json::from_slice(&output).map_err(|error| {
            program::failure(KUBECTL, [format!("its output is not JSON: {error}")])
        })
    }

    /// Updates the pods, unless they were listed a short time ago.
    async fn list(&self, reporter: Option<&Reporter>) -> Result<(), DialError> {
        if is_due(&mut self.state().listed) {
            let found = self.find_pods(reporter).await;
            let state = &mut *self.state();
            state.failure = found
                .map(|pods| pods::update(&mut state.slots, &pods))
                .err();
            state
                .forwards
                .retain(|(pod, _), _| state.slots.iter().any(|slot| slot.pod.name == *pod));
        }
        self.state().failure.clone().map_or(Ok(()), Err)
    }

    /// Lists the pods again, and returns whether that has succeeded. It continues if the future is dropped: with a
    /// credential plugin, kubectl can take longer than any dial.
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

    /// Includes the pods that are not ready, as all are in a cluster without a quorum.
    async fn find_pods(&self, reporter: Option<&Reporter>) -> Result<Vec<Pod>, DialError> {
        let object = &self.object;
        let KubeObject {
            namespace, name, ..
        } = object;
        let failed = |problem: &str| {
            let kind = if object.is_pod { "pod" } else { "service" };
            DialError::new(Stage::Connect, format!("the {kind} {name} {problem}"))
                .hint(&format!("`kubectl get services,pods {}` lists them; name one pod with kube://{namespace}/pod/NAME", self.flag_words()))
        };
        if object.is_pod {
            let pod = Pod::parse(
                &self.get("pod", name, reporter).await?,
                object.port.map(Value::from).as_ref(),
                object,
            );
            return Ok(vec![pod.ok_or_else(|| failed("has ended"))?]);
        }
        let service = self.get("service", name, reporter).await?;
        let selector = pods::selector(&service).ok_or_else(|| failed("has no selector"))?;
        let target = pods::target_port(&service, object.port).ok_or_else(|| {
            failed("has several ports").hint(&format!(
                "name the port for clients: kube://{namespace}/{name}:PORT"
            ))
        })?;
        let list = self
            .get("pods", &format!("--selector={selector}"), reporter)
            .await?;
        let pods = pods::items(&list, "/items").iter();
        let pods: Vec<_> = pods
            .filter_map(|pod| Pod::parse(pod, Some(&target), object))
            .collect();
        match pods.len() {
            0 => Err(failed("has no pods")),
            1..=MAX_PODS => Ok(pods),
            count => Err(failed(&format!("has {count} pods, too many for etcd"))),
        }
    }

    fn forward(&self, pod: &str, port: u16) -> Arc<Supervisor<PortForward>> {
        let (flags, pod) = (self.flags(), pod.to_owned());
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
            Deadline::after(self.dial_timeout)
                .limit(self.name_certificates())
                .await;
        }
        let state = self.state();
        let of_pods = state.slots.iter().filter_map(|slot| state.endpoint(slot));
        if is_default {
            return of_pods.collect();
        }
        let with_name = |given: &Endpoint| {
            of_pods
                .clone()
                .find(|pod| pod.is_same_place(given))
                .unwrap_or_else(|| given.clone())
        };
        given.iter().map(with_name).collect()
    }

    pub(super) fn current_endpoint(&self, endpoint: &Endpoint) -> Option<Endpoint> {
        let state = self.state();
        let mut of_pods = state.slots.iter().filter_map(|slot| state.endpoint(slot));
        of_pods.find(|pod| pod.is_same_place(endpoint))
    }

    fn unnamed(&self) -> MutexGuard<'_, Option<Tls>> {
        self.unnamed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn name_certificates(&self) {
        let Some(tls) = self.unnamed().clone() else {
            return;
        };
        if let Some(position) = self.find_certificate_name(&tls).await {
            self.state().certificate_name = Some(position);
            *self.unnamed() = None;
        }
    }

    /// Chooses among the names that Kubernetes gives to a pod. This sends nothing but the start of a handshake, and each
    /// connection then verifies the certificate for the chosen name.
    async fn find_certificate_name(&self, tls: &Tls) -> Option<usize> {
        let probes = self.pods().into_iter().map(async |pod| {
            let (port, _) = self.forward(&pod.name, pod.port).ready().await.ok()?;
            let socket = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.ok()?;
            // With an address, the handshake has no name.
            let chain = tls
                .presented_by(Box::new(socket), tls::server_name("127.0.0.1")?)
                .await;
            let names = &chain.first()?.contents.as_ref().ok()?.names;
            Some(pod.name_among(names))
        });
        let mut probes = FuturesUnordered::from_iter(probes);
        // A certificate with none of the names ends the search, too.
        let mut fallback = None;
        while let Some(shown) = probes.next().await {
            match shown {
                Some(Some(position)) => return Some(position),
                Some(None) => fallback = Some(0),
                None => {}
            }
        }
        fallback
    }

    pub(super) async fn unmatched(self: &Arc<Self>, list: &PbMemberListResponse) -> Vec<Endpoint> {
        let is_needed = {
            let state = &mut *self.state();
            state.advertised = advertised(list);
            let lacks_pod = |url: &Advertised| {
                state
                    .slots
                    .iter()
                    .all(|slot| slot.member != Some(url.member))
            };
            state.advertised.iter().any(lacks_pod) && is_due(&mut state.searched)
        };
        if !is_needed {
            return Vec::new();
        }
        // After a failure, the known pods are used.
        let _ = Deadline::after(self.dial_timeout)
            .limit(self.refresh())
            .await;
        let state = self.state();
        let is_unmatched = |slot: &&Slot| {
            list.members
                .iter()
                .all(|member| slot.member != Some(member.id))
        };
        state
            .slots
            .iter()
            .filter(is_unmatched)
            .filter_map(|slot| state.endpoint(slot))
            .collect()
    }

    pub(super) fn set_member(&self, pod: &Endpoint, member: u64) {
        let is_pod =
            |slot: &&mut Slot| matches!(pod.address(), Address::Tcp(host, _) if *host == slot.name);
        if let Some(slot) = self.state().slots.iter_mut().find(is_pod) {
            slot.member = Some(member);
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
            // The pod may have been replaced.
            if ready.is_err() && self.refresh().await {
                return self.forward_to(endpoint)?.ready().await;
            }
            ready
        };
        let late = || program::still_starting(KUBECTL, limit);
        let (port, log) = limit.limit(ready).await.ok_or_else(late)??;
        // Half of the time is left for the dial itself if another pod is silent.
        let naming = Deadline::after(limit.left().unwrap_or(START_TIMEOUT) / 2);
        naming.limit(Box::pin(self.name_certificates())).await;
        trace.begin(Step::Connect);
        trace.forwarder = Some((log, Instant::now()));
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await;
        // kubectl has just ended, and the next dial starts it again.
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
                let failure = state.failure.clone().filter(|_| state.slots.is_empty());
                return Err(failure.unwrap_or_else(|| {
                    DialError::new(Stage::Connect, "no pod of --via responds for this address")
                        .hint("name a service that has the pods of all members; kube:// needs no --endpoints")
                }));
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

impl Daemon for PortForward {
    /// On loopback.
    type Address = u16;
    const NAME: &'static str = KUBECTL;

    fn start(&self) -> io::Result<(BoundChild, Duration)> {
        let (pod, ports) = (format!("pod/{}", self.pod), format!(":{}", self.port));
        let mut command = kubectl(
            &self.flags,
            &["port-forward", "--address=127.0.0.1", &pod, &ports],
        );
        detach(&mut command);
        Ok((BoundChild::spawn(command, None)?, START_TIMEOUT))
    }

    fn address(child: &BoundChild) -> Option<u16> {
        child.log().lines().iter().find_map(|line| {
            let rest = line.strip_prefix("Forwarding from 127.0.0.1:")?;
            rest.split(' ').next()?.parse().ok()
        })
    }

    /// kubectl keeps running after it has lost the API server, and before 1.23 also after it has lost the pod.
    fn is_broken(child: &BoundChild) -> bool {
        child.log().lines().iter().any(|line| is_loss(line))
    }

    fn remedy(&self, _: &str) -> (String, Duration) {
        let (flags, Self { pod, port, .. }) = (shell_words(&self.flags), self);
        (
            format!("check that `kubectl port-forward {flags} pod/{pod} :{port}` works"),
            RETRY_DELAY,
        )
    }
}

/// Whether the line reports a lost API server or pod. A credential plugin writes to the same stderr.
fn is_loss(line: &str) -> bool {
    // Newer versions begin these messages with a capital letter.
    let line = line.to_ascii_lowercase();
    let is_of_stream = [
        "error creating error stream",
        "error creating forwarding stream",
    ];
    is_of_stream.iter().any(|sign| line.contains(sign))
        || line
            .split_once("an error occurred forwarding")
            .is_some_and(|(_, reason)| reason.contains("sandbox"))
}

fn shell_words(flags: &[String]) -> String {
    Vec::from_iter(flags.iter().map(|flag| shell_word(flag))).join(" ")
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
            let endpoints = urls
                .iter()
                .filter_map(|url| Endpoint::parse(url, false).ok());
            all.extend(endpoints.map(|endpoint| Advertised {
                address: endpoint.address().clone(),
                member: member.id,
                is_for_peers,
            }));
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_of_the_forwarding_count_as_a_loss() {
        assert!(is_loss(
            "portforward.go:347] error creating error stream for port 1 -> 2379: EOF"
        ));
        assert!(is_loss(
            "an error occurred forwarding 1 -> 2379: failed to find sandbox \"ab\" in store"
        ));
        assert!(!is_loss(
            "an error occurred forwarding 1 -> 2379: connection refused"
        ));
        assert!(is_loss(
            r#"portforward.go:476] "Error creating error stream" err="Timeout occurred""#
        ));
        assert!(!is_loss("Using profile sandbox"));
        assert!(!is_loss("error creating the cache directory"));
    }
}
