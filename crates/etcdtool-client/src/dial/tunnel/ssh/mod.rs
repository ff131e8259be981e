//! Sockets through OpenSSH. One master process logs in, and each socket is an `ssh -W` that shares
//! its connection.

mod command;
mod forward;
mod master;

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use tokio_util::io::InspectReader;

use self::command::{SSH, destination, shown_destination, through};
use self::forward::forward;
use self::master::Master;
use super::program::{self, RETRY_DELAY, START_TIMEOUT, Supervisor};
use crate::base::deadline::Deadline;
use crate::base::error::DialFailure;
use crate::base::process::Log;
use crate::base::{Reporter, no_response_within};
use crate::dial::error::DialError;
use crate::dial::stream::Stream;
use crate::dial::trace::{ConnectionStep, Trace};
use crate::dial::via::SshHost;

/// Prints ssh's configuration. Without `-N`, this fails if `ForkAfterAuthentication` is set.
const PRINT_CONFIG: [&str; 2] = ["-G", "-N"];
const CHECK: [&str; 2] = ["-O", "check"];
/// The default dial timeout is for a member nearby. An SSH host can be distant, and starts a
/// process before it responds.
const MIN_CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// ssh's keepalive interval. Three unanswered probes close the connection, so a dead one is noticed
/// after about 8 seconds.
const ALIVE_INTERVAL: Duration = Duration::from_secs(2);
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
/// The address for probing the SSH connection. Nothing listens there, so the host refuses it at
/// once.
const PROBE_ADDRESS: &str = "127.0.0.1:1";
/// The loopback's broadcast address, for a host whose firewall drops the usual probe. Linux refuses
/// it without sending a packet.
const UNROUTABLE_ADDRESS: &str = "127.255.255.255:1";
const UNREACHED: &str = "the SSH host cannot connect to this address: check the address, that etcd is running there, and sshd's AllowTcpForwarding setting";

/// A tunnel through ssh. On Windows, ssh logs in again for each socket, and never prompts.
pub(super) struct Ssh {
    host: SshHost,
    dial_timeout: Duration,
    keepalive_time: Option<Duration>,
    /// The master process, set up from the user's configuration. `None` if the system cannot share
    /// connections.
    master: OnceLock<Result<Option<Arc<Supervisor<Master>>>, DialError>>,
    /// Whether the user's own master runs, and is used instead.
    is_shared: Arc<AtomicBool>,
    /// The user at the host, according to the configuration.
    user: OnceLock<String>,
    /// Held while a command runs on the host, because sshd's `MaxSessions` can be as low as 1 or 2.
    session: tokio::sync::Mutex<()>,
    /// Held while our own master is probed.
    probe: Arc<tokio::sync::Mutex<()>>,
    /// Whether any socket has received data since that probe began.
    has_received: Arc<AtomicBool>,
}

impl Ssh {
    pub(super) fn new(
        host: SshHost,
        dial_timeout: Duration,
        keepalive_time: Option<Duration>,
    ) -> Self {
        let master = OnceLock::new();
        Self {
            host,
            dial_timeout,
            keepalive_time,
            master,
            is_shared: Arc::default(),
            user: OnceLock::new(),
            session: tokio::sync::Mutex::default(),
            probe: Arc::default(),
            has_received: Arc::default(),
        }
    }

    pub(super) async fn open(&self, reporter: &Reporter) -> Result<(), DialError> {
        if let Some(master) = self.master(reporter.is_terminal()).await? {
            let (socket, _) = master.ready_with(Some(reporter)).await?;
            self.wait_for_session(&socket).await;
        }
        Ok(())
    }

    /// Waits until the host answers a request for a socket. A host can need seconds after the login
    /// to set up the session, which would otherwise count against the first member. If the host
    /// stays silent, the dial reports that.
    async fn wait_for_session(&self, socket: &Path) {
        let probe = |address| responds(self.forwarding(Some(socket), address), START_TIMEOUT);
        let past_a_firewall = async {
            tokio::time::sleep(RETRY_DELAY).await;
            probe(UNROUTABLE_ADDRESS).await
        };
        tokio::select! {
            _ = probe(PROBE_ADDRESS) => {}
            _ = past_a_firewall => {}
        }
    }

    async fn master(&self, can_prompt: bool) -> Result<Option<&Supervisor<Master>>, DialError> {
        let master = match self.master.get() {
            Some(master) => master,
            None => {
                let configured = self.configure(can_prompt).await;
                self.master.get_or_init(|| configured)
            }
        };
        match master {
            Err(error) => Err(error.clone()),
            Ok(Some(master)) if !self.is_shared.load(Ordering::Relaxed) => Ok(Some(master)),
            Ok(_) => Ok(None),
        }
    }

    /// Stops using the user's master if it has ended. Otherwise each socket would log in, without a
    /// delay after a refusal.
    async fn check_shared(&self) {
        if self.is_shared.load(Ordering::Relaxed) {
            let checked = Deadline::after(RETRY_DELAY).limit(ask(&self.host, &CHECK)).await;
            if matches!(checked, Some(Err(_))) {
                self.is_shared.store(false, Ordering::Relaxed);
            }
        }
    }

    /// Reads the user's ssh configuration, and prepares the master. A connect timeout is added only
    /// if none is configured.
    async fn configure(
        &self,
        can_prompt: bool,
    ) -> Result<Option<Arc<Supervisor<Master>>>, DialError> {
        let config = ask(&self.host, &PRINT_CONFIG).await?;
        let config: HashMap<_, _> =
            config.lines().filter_map(|line| line.split_once(' ')).collect();
        let is_set =
            |key| config.get(key).is_some_and(|value| !["none", "0", "no"].contains(value));
        let _ = self.user.set(config.get("user").copied().unwrap_or("USER").to_owned());
        if cfg!(windows) {
            return Ok(None);
        }

        // Do not use the user's master with `StdinNull`, because a socket through it could not send
        // anything.
        let is_shared =
            is_set("controlpath") && !is_set("stdinnull") && ask(&self.host, &CHECK).await.is_ok();
        self.is_shared.store(is_shared, Ordering::Relaxed);

        let seconds = |time: Duration| time.as_millis().div_ceil(1000).clamp(1, 3600) as u64;
        let mut options = Vec::new();
        // Keep the user's own timeout. Add none for a jump host or proxy command, because their
        // prompts would count against it.
        if !["connecttimeout", "proxyjump", "proxycommand"].into_iter().any(is_set) {
            let timeout = self.dial_timeout.max(MIN_CONNECT_TIMEOUT);
            options.push(format!("-oConnectTimeout={}", seconds(timeout)));
        }
        // Pass this option only if it is set, because older versions reject it.
        if is_set("forkafterauthentication") {
            options.push("-oForkAfterAuthentication=no".to_owned());
        }

        let master = Master {
            host: self.host.clone(),
            options,
            alive_seconds: seconds(self.keepalive_time.unwrap_or(ALIVE_INTERVAL)),
            can_prompt: can_prompt.into(),
            has_long_keepalive: AtomicBool::default(),
        };
        Ok(Some(Arc::new(Supervisor::new(master))))
    }

    pub(super) fn end_prompts(&self) {
        if let Some(Ok(Some(master))) = self.master.get() {
            master.daemon.can_prompt.store(false, Ordering::Relaxed);
        }
    }

    pub(super) fn user(&self) -> Option<&str> {
        self.user.get().map(String::as_str)
    }

    /// The destination arguments for an ssh command shown to the user.
    pub(super) fn command_line(&self) -> String {
        shown_destination(&self.host)
    }

    /// Waits for the log-in. None if the user's master is used, or if each ssh logs in.
    async fn ready(&self) -> Result<Option<(PathBuf, Log)>, DialError> {
        self.check_shared().await;
        match self.master(false).await? {
            Some(master) => master.ready().await.map(Some),
            None => Ok(None),
        }
    }

    fn forwarding(&self, socket: Option<&Path>, address: &str) -> Command {
        let mut command = through(socket);
        command.args(["-oLogLevel=DEBUG2", "-W", address]);
        command.args(destination(&self.host));
        command
    }

    /// The output of a command on the host.
    pub(super) async fn run(&self, line: &str) -> Result<Vec<u8>, DialError> {
        let _only_session = self.session.lock().await;
        let master = self.ready().await?;
        let mut command = through(master.as_ref().map(|(socket, _)| socket.as_path()));
        command.args(["-T", "-oRemoteCommand=none", "-oClearAllForwardings=yes"]);
        command.args(destination(&self.host)).arg(line);
        program::output(SSH, command, None).await
    }

    /// Fails unless the host responds through the connection.
    pub(super) async fn check(&self) -> Result<(), DialError> {
        let limit = Deadline::after(PROBE_TIMEOUT);
        let late = || program::still_starting(SSH, limit);
        let master = limit.limit(self.ready()).await.ok_or_else(late)??;
        let socket = master.as_ref().map(|(socket, _)| socket.as_path());
        if !responds(self.forwarding(socket, PROBE_ADDRESS), PROBE_TIMEOUT).await {
            self.is_shared.store(false, Ordering::Relaxed);
            self.test_own(socket, PROBE_TIMEOUT);
            return Err(program::failure(SSH, [no_response_within(PROBE_TIMEOUT)]));
        }
        // Check that the master is still the same, because the probe also returns when the master
        // exits.
        let now = limit.limit(self.ready()).await.ok_or_else(late)??;
        let is_same = now.map(|(socket, _)| socket) == master.map(|(socket, _)| socket);
        if !is_same {
            return Err(program::failure(SSH, ["it has lost its connection"]));
        }
        Ok(())
    }

    /// Probes the user's master in the background, and stops using it if it is silent, as after a
    /// network change. Only a slow dial starts the probe, so a silent master is noticed only after
    /// a request or a keepalive ping has timed out.
    fn test_shared(&self) {
        if self.is_shared.load(Ordering::Relaxed) {
            let probe = self.forwarding(None, PROBE_ADDRESS);
            let is_shared = Arc::clone(&self.is_shared);
            tokio::spawn(async move {
                is_shared.fetch_and(responds(probe, PROBE_TIMEOUT).await, Ordering::Relaxed)
            });
        }
    }

    /// Like [`Ssh::test_shared`] for our own master, if it has the long keepalive for prompts. A
    /// running ssh cannot change its keepalive, so the master is replaced if it is silent for as
    /// long as the usual keepalive allows. `waited` is how long the caller has had no response.
    fn test_own(&self, socket: Option<&Path>, waited: Duration) {
        if let (Some(Ok(Some(master))), Some(socket)) = (self.master.get(), socket)
            && master.daemon.has_long_keepalive.load(Ordering::Relaxed)
            && let Ok(only_probe) = Arc::clone(&self.probe).try_lock_owned()
        {
            let probe = self.forwarding(Some(socket), PROBE_ADDRESS);
            let master = Arc::clone(master);
            let socket = socket.to_owned();
            let within = master.daemon.max_response_time().saturating_sub(waited);
            let has_received = Arc::clone(&self.has_received);
            has_received.store(false, Ordering::Relaxed);

            tokio::spawn(async move {
                let has_responded = responds(probe, within.max(RETRY_DELAY)).await;
                // On a narrow link, the response waits behind a download, so any data counts.
                if !has_responded && !has_received.load(Ordering::Relaxed) {
                    master.stop(&socket);
                }
                drop(only_probe);
            });
        }
    }

    /// Makes the socket record that it receives data.
    fn observed(&self, stream: Box<dyn Stream>) -> Box<dyn Stream> {
        let has_received = Arc::clone(&self.has_received);
        Box::new(InspectReader::new(stream, move |bytes: &[u8]| {
            has_received.fetch_or(!bytes.is_empty(), Ordering::Relaxed);
        }))
    }

    pub(super) async fn connect(
        &self,
        host: &str,
        port: u16,
        limit: Deadline,
        trace: &mut Trace,
    ) -> Result<Box<dyn Stream>, DialError> {
        let late = || program::still_starting(SSH, limit);
        let master = limit.limit(self.ready()).await.ok_or_else(late)??;

        trace.begin(ConnectionStep::Connect);
        let socket = master.as_ref().map(|(socket, _)| socket.as_path());
        let command = self.forwarding(socket, &format!("[{host}]:{port}"));
        let since = Instant::now();
        let slow = (RETRY_DELAY / 2).min(limit.left().unwrap_or(RETRY_DELAY) / 2);
        let opening = async {
            let mut opening = std::pin::pin!(forward(command, master.is_some()));
            if let Some(opened) = Deadline::after(slow).limit(&mut opening).await {
                return opened;
            }
            // Probe beside the dial, because a lock's TTL may not outlast one after the other.
            self.test_shared();
            self.test_own(socket, slow);
            opening.await
        };

        let error = match limit.limit(opening).await {
            Some(Ok(stream)) => {
                trace.is_tunneled = true;
                return Ok(self.observed(stream));
            }
            Some(Err(error)) => {
                let reason = match &master {
                    Some((_, log)) => limit.limit(host_reason(log, since)).await.flatten(),
                    None => None,
                };
                match reason {
                    Some(reason) => reason.of_forwarding(),
                    None if error.message.contains(OPEN_FAILED) => error.of_forwarding(),
                    // ssh may not have reached the host, which says nothing about the member.
                    None => error,
                }
            }
            None => {
                let late = program::failure(SSH, [no_response_within(limit.allowed())]);
                DialError { failure: DialFailure::Silent, ..late }
            }
        };

        let hint = if self.is_shared.load(Ordering::Relaxed) {
            format!("your ControlMaster has lost its connection, or {UNREACHED}")
        } else {
            UNREACHED.to_owned()
        };
        Err(error.hint(&hint))
    }
}

/// In ssh's output, these words precede the reason why the host could not open a socket.
const OPEN_FAILED: &str = "open failed: ";

/// Why the host could not open a socket. Only the master prints that reason.
async fn host_reason(master: &Log, since: Instant) -> Option<DialError> {
    let line = master.find(|time, line| time >= since && line.contains(OPEN_FAILED)).await?;
    Some(program::failure(SSH, [line.split_once(OPEN_FAILED)?.1]))
}

/// The output of an ssh that does not connect.
async fn ask(host: &SshHost, words: &[&str]) -> Result<String, DialError> {
    let mut command = Command::new(SSH);
    command.args(words).args(destination(host));
    let output = program::output(SSH, command, None).await?;
    Ok(String::from_utf8_lossy_owned(output))
}

/// The name or address that the user's configuration gives to an alias.
pub(super) async fn host_name(host: &SshHost) -> Option<String> {
    let config = ask(host, &PRINT_CONFIG).await.ok()?;
    let name = config.lines().find_map(|line| line.strip_prefix("hostname "));
    name.map(str::to_owned)
}

/// Whether the SSH host responds to the probe in time. A refusal counts as a response.
async fn responds(probe: Command, within: Duration) -> bool {
    Deadline::after(within).limit(forward(probe, true)).await.is_some()
}
