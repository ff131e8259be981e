//! Sockets through OpenSSH. One master process logs in, and each socket is an `ssh -W` that shares its connection.

use std::collections::HashMap;
use std::io;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use tokio::io::{AsyncBufReadExt, AsyncRead, BufReader, ReadBuf};
use tokio::process::Child;

use super::program::{self, Daemon, RETRY_DELAY, START_TIMEOUT, Supervisor};
use crate::base::process::{BoundChild, Guard, Log, detach};
use crate::base::{Reporter, no_response_within};
use crate::connection::deadline::Deadline;
use crate::dial::error::DialError;
use crate::dial::read_ahead::ReadAhead;
use crate::dial::stream::Stream;
use crate::dial::trace::{Step, Trace};
use crate::dial::via::SshHost;

const SSH: &str = "ssh";
/// Without `-N`, ForkAfterAuthentication makes it fail.
const PRINT_CONFIG: [&str; 2] = ["-G", "-N"];
const CHECK: [&str; 2] = ["-O", "check"];
const SOCKET: &str = "socket";
/// Timeout for a log-in that may prompt. Servers allow less.
const PROMPT_TIMEOUT: Duration = Duration::from_secs(600);
/// The default dial timeout is for a member nearby. An SSH host can be distant, and starts a process before it responds.
const MIN_CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// Servers ban addresses from which many log-ins fail.
const DELAY_AFTER_REFUSAL: Duration = Duration::from_secs(60);
/// Three unanswered requests end a connection, so a silent one ends after about 8 seconds.
const ALIVE_INTERVAL: Duration = Duration::from_secs(2);
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
/// Nothing listens there, so the SSH host refuses it at once.
const PROBE_ADDRESS: &str = "127.0.0.1:1";
/// Ends the ssh of a jump host at its first prompt for a password. Without an answer, it would send three empty ones.
const NO_PASSWORD: &str = r#"#!/bin/sh
case $SSH_ASKPASS_PROMPT:$1 in
    [!:]* | *assphrase* | *PIN* | *yes/no*) ;;
    *) echo "Permission denied: the jump host prompts" >&2; kill $PPID ;;
esac
exit 1
"#;
/// The debug messages for a socket that the host has opened, with a master and without. ssh reports that in no other way.
const OPENED: [&str; 2] = ["master session id", "open confirm"];
const UNREACHED: &str = "the SSH host cannot connect to this address: check the address, that etcd runs there, and AllowTcpForwarding of sshd";

pub(super) struct Ssh {
    host: SshHost,
    dial_timeout: Duration,
    keepalive_time: Option<Duration>,
    /// The result of reading the user's configuration. Without a master, the system cannot share connections.
    master: OnceLock<Result<Option<Supervisor<Master>>, DialError>>,
    /// Whether the user's own master runs, and is used instead.
    is_shared: Arc<AtomicBool>,
    /// The user at the host, according to the configuration.
    user: OnceLock<String>,
    /// Held while a command runs on the host, because sshd's `MaxSessions` can be as low as 1 or 2.
    session: tokio::sync::Mutex<()>,
}

struct Master {
    host: SshHost,
    options: Vec<String>,
    can_prompt: AtomicBool,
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
        }
    }

    pub(super) async fn open(&self, reporter: &Reporter) -> Result<(), DialError> {
        if let Some(master) = self.master(reporter.is_terminal()).await? {
            master.ready_with(Some(reporter)).await?;
        }
        Ok(())
    }

    async fn master(&self, can_prompt: bool) -> Result<Option<&Supervisor<Master>>, DialError> {
        let master = match self.master.get() {
            Some(master) => master,
            None => {
                let configured = self.configure(can_prompt).await;
                self.master.get_or_init(|| configured)
            }
        };
        let master = master.as_ref().map_err(Clone::clone)?.as_ref();
        Ok(master.filter(|_| !self.is_shared.load(Ordering::Relaxed)))
    }

    /// Stops using the user's master if it has ended. Otherwise each socket would log in, without a delay after a refusal.
    async fn check_shared(&self) {
        if self.is_shared.load(Ordering::Relaxed) {
            let checked = Deadline::after(RETRY_DELAY)
                .limit(ask(&self.host, &CHECK))
                .await;
            if matches!(checked, Some(Err(_))) {
                self.is_shared.store(false, Ordering::Relaxed);
            }
        }
    }

    /// Adds the timeout for connecting only if the user's configuration lacks it.
    async fn configure(&self, can_prompt: bool) -> Result<Option<Supervisor<Master>>, DialError> {
        let config = ask(&self.host, &PRINT_CONFIG).await?;
        let config: HashMap<_, _> = config
            .lines()
            .filter_map(|line| line.split_once(' '))
            .collect();
        let is_set = |key| {
            config
                .get(key)
                .is_some_and(|value| !["none", "0", "no"].contains(value))
        };
        let _ = self
            .user
            .set(config.get("user").copied().unwrap_or("USER").to_owned());
        if cfg!(windows) {
            return Ok(None);
        }
        // With StdinNull, a socket through the user's master could send nothing.
        let is_shared =
            is_set("controlpath") && !is_set("stdinnull") && ask(&self.host, &CHECK).await.is_ok();
        self.is_shared.store(is_shared, Ordering::Relaxed);
        let seconds = |time: Duration| time.as_millis().div_ceil(1000).min(3600);
        let mut options = Vec::new();
        // The prompts of a jump host would count against this timeout.
        if !["connecttimeout", "proxyjump", "proxycommand"]
            .into_iter()
            .any(is_set)
        {
            let timeout = self.dial_timeout.max(MIN_CONNECT_TIMEOUT);
            options.push(format!("-oConnectTimeout={}", seconds(timeout)));
        }
        let interval = seconds(self.keepalive_time.unwrap_or(ALIVE_INTERVAL));
        options.extend([
            format!("-oServerAliveInterval={interval}"),
            "-oServerAliveCountMax=3".to_owned(),
        ]);
        // Older versions refuse this option.
        if is_set("forkafterauthentication") {
            options.push("-oForkAfterAuthentication=no".to_owned());
        }
        let host = self.host.clone();
        Ok(Some(Supervisor::new(Master {
            host,
            options,
            can_prompt: can_prompt.into(),
        })))
    }

    pub(super) fn end_prompts(&self) {
        if let Some(Ok(Some(master))) = self.master.get() {
            master.daemon.can_prompt.store(false, Ordering::Relaxed);
        }
    }

    pub(super) fn user(&self) -> Option<&str> {
        self.user.get().map(String::as_str)
    }

    /// The last words of an ssh that a person runs.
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
        let probe = self.forwarding(
            master.as_ref().map(|(socket, _)| socket.as_path()),
            PROBE_ADDRESS,
        );
        if !responds(probe).await {
            self.is_shared.store(false, Ordering::Relaxed);
            return Err(program::failure(SSH, [no_response_within(PROBE_TIMEOUT)]));
        }
        // The probe also ends with the master.
        let now = limit.limit(self.ready()).await.ok_or_else(late)??;
        let is_same = now.map(|(socket, _)| socket) == master.map(|(socket, _)| socket);
        is_same
            .then_some(())
            .ok_or_else(|| program::failure(SSH, ["it has lost its connection"]))
    }

    /// Leaves the user's master if it is silent, as after a change of the network. The test outlasts the dial that has caused it.
    /// A silent master is therefore noticed only after a request or a keep-alive ping has timed out.
    fn test_shared(&self) {
        if self.is_shared.load(Ordering::Relaxed) {
            let (probe, is_shared) = (
                self.forwarding(None, PROBE_ADDRESS),
                Arc::clone(&self.is_shared),
            );
            tokio::spawn(
                async move { is_shared.fetch_and(responds(probe).await, Ordering::Relaxed) },
            );
        }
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
        trace.begin(Step::Connect);
        let socket = master.as_ref().map(|(socket, _)| socket.as_path());
        let command = self.forwarding(socket, &format!("[{host}]:{port}"));
        let since = Instant::now();
        let late = || Err(program::failure(SSH, [no_response_within(limit.allowed())]));
        let opening = async {
            let mut opening = std::pin::pin!(forward(command, master.is_some()));
            if let Some(opened) = Deadline::after(RETRY_DELAY / 2).limit(&mut opening).await {
                return opened;
            }
            self.test_shared();
            opening.await
        };
        match limit.limit(opening).await.unwrap_or_else(late) {
            Ok(stream) => {
                trace.is_tunneled = true;
                Ok(stream)
            }
            Err(error) => {
                let hint = if self.is_shared.load(Ordering::Relaxed) {
                    format!("your ControlMaster has lost its connection, or {UNREACHED}")
                } else {
                    UNREACHED.to_owned()
                };
                // Only the master prints the host's reason.
                let reason = master.and_then(|(_, log)| log.find(since, "open failed: "));
                let reason = reason.and_then(|line| {
                    Some(program::failure(SSH, [line.split_once("open failed: ")?.1]))
                });
                Err(reason.unwrap_or(error).hint(&hint))
            }
        }
    }
}

impl Master {
    fn can_prompt(&self) -> bool {
        self.can_prompt.load(Ordering::Relaxed)
    }
}

impl Daemon for Master {
    type Address = PathBuf;
    const NAME: &'static str = SSH;

    fn start(&self) -> io::Result<(BoundChild, Duration)> {
        let folder = socket_folder()?;
        // A view that fills the terminal reads the keyboard itself.
        let is_in_view = crossterm::terminal::is_raw_mode_enabled().unwrap_or(false);
        let (mut command, allowed) = if self.can_prompt() && !is_in_view {
            (with_prompts(), PROMPT_TIMEOUT)
        } else {
            let (mut command, script) = (without_prompts(), folder.path().join("no-password"));
            write_script(&script, NO_PASSWORD)?;
            command.env("SSH_ASKPASS", script);
            (command, START_TIMEOUT)
        };
        // These options do not reach a jump host: its master keeps running if the user's config sets `ControlPersist`.
        command.args(["-N", "-oControlMaster=yes", "-oControlPersist=no"]);
        command.args(["-oClearAllForwardings=yes", "-oLogLevel=INFO"]);
        command
            .args(&self.options)
            .arg("-S")
            .arg(folder.path().join(SOCKET));
        command.args(destination(&self.host));
        Ok((BoundChild::spawn(command, Some(folder))?, allowed))
    }

    /// ssh creates the socket after the log-in.
    fn address(child: &BoundChild) -> Option<PathBuf> {
        Some(child.folder()?.path().join(SOCKET)).filter(|socket| socket.exists())
    }

    /// A cleaner of temporary files may have removed the socket.
    fn is_broken(child: &BoundChild) -> bool {
        Self::address(child).is_none()
    }

    fn remedy(&self, message: &str) -> (String, Duration) {
        let check = format!("check that `ssh {}` logs in", shown_destination(&self.host));
        if !program::is_refusal(message) {
            (check, RETRY_DELAY)
        } else if self.can_prompt() {
            (check, DELAY_AFTER_REFUSAL)
        } else {
            let hint = format!(
                "{check} without a prompt: a script needs a known host, and a key in ssh-agent or without a passphrase"
            );
            (hint, DELAY_AFTER_REFUSAL)
        }
    }
}

/// The output of an ssh that does not connect.
async fn ask(host: &SshHost, words: &[&str]) -> Result<String, DialError> {
    let mut command = Command::new(SSH);
    command.args(words).args(destination(host));
    let output = program::output(SSH, command, None).await?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}

/// The name or address that the user's configuration gives to an alias.
pub(super) async fn host_name(host: &SshHost) -> Option<String> {
    let config = ask(host, &PRINT_CONFIG).await.ok()?;
    let name = config
        .lines()
        .find_map(|line| line.strip_prefix("hostname "));
    name.map(str::to_owned)
}

/// An ssh that uses the master with this socket, or else the user's configuration.
fn through(socket: Option<&Path>) -> Command {
    let mut command = without_prompts();
    match socket {
        // If the master has just ended, this process must not log in by itself.
        Some(socket) => command
            .args(["-F/dev/null", "-oProxyCommand=false", "-S"])
            .arg(socket),
        None => command.arg("-oControlMaster=no"),
    };
    command
}

/// A refusal is a response, too.
async fn responds(probe: Command) -> bool {
    Deadline::after(PROBE_TIMEOUT)
        .limit(forward(probe, true))
        .await
        .is_some()
}

fn write_script(path: &Path, text: &str) -> io::Result<()> {
    let mut options = std::fs::File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o700);
    io::Write::write_all(
        &mut options.write(true).create_new(true).open(path)?,
        text.as_bytes(),
    )
}

fn shown_destination(host: &SshHost) -> String {
    let words = destination(host).into_iter().filter(|word| word != "--");
    Vec::from_iter(words).join(" ")
}

/// The last arguments of each ssh.
fn destination(SshHost { user, host, port }: &SshHost) -> Vec<String> {
    let user = user.iter().flat_map(|user| ["-l".to_owned(), user.clone()]);
    let port = port
        .iter()
        .flat_map(|port| ["-p".to_owned(), port.to_string()]);
    user.chain(port)
        .chain(["--".to_owned(), host.clone()])
        .collect()
}

/// ssh in the terminal's process group. It ignores Ctrl-C, after which a command may have to release a lock.
fn with_prompts() -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", r#"trap '' INT; exec "$0" "$@""#, SSH]);
    command
}

fn without_prompts() -> Command {
    let mut command = Command::new(SSH);
    command.arg("-oBatchMode=yes");
    // The ssh for a jump host inherits the variables, but not the option.
    command
        .env("SSH_ASKPASS", "false")
        .env("SSH_ASKPASS_REQUIRE", "force");
    detach(&mut command);
    command
}

/// A private folder. The path of a socket has at most 104 bytes, and ssh expands some characters in it.
fn socket_folder() -> io::Result<tempfile::TempDir> {
    let is_plain = |path: &str| path.len() < 56 && !path.contains(['%', '$', '~']);
    let parent = Some(std::env::temp_dir()).filter(|path| path.to_str().is_some_and(is_plain));
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder
        .prefix("etcdtool-ssh-")
        .tempdir_in(parent.unwrap_or_else(|| "/tmp".into()))
}

/// Starts an `ssh -W`, and waits until the host has connected.
async fn forward(
    mut command: Command,
    ends_with_master: bool,
) -> Result<Box<dyn Stream>, DialError> {
    command.stdin(Stdio::piped()).stderr(Stdio::piped());
    let mut command = tokio::process::Command::from(command);
    command.kill_on_drop(true);
    let started = spawn_with_output(command);
    let (mut child, stdout) = started.map_err(|error| program::not_started(SSH, &error))?;
    let id = child.id().filter(|_| !ends_with_master);
    let guard = id.and_then(|id| Guard::start(id, None));
    let (Some(stdin), Some(stderr)) = (child.stdin.take(), child.stderr.take()) else {
        return Err(program::failure(SSH, ["it has no pipes"]));
    };
    let (mut lines, mut messages) = (BufReader::new(stderr).split(b'\n'), Vec::new());
    while let Ok(Some(line)) = lines.next_segment().await {
        let line = String::from_utf8_lossy(&line).into_owned();
        if !line.starts_with("debug") && !line.starts_with("OpenSSH") {
            messages.push(line);
        } else if OPENED.iter().any(|text| line.contains(text)) {
            tokio::spawn(async move { while let Ok(Some(_)) = lines.next_segment().await {} });
            let output = Output {
                stdout,
                _guard: guard,
                _child: child,
            };
            return Ok(Box::new(ReadAhead::new(tokio::io::join(output, stdin))));
        }
    }
    // The master's message is read by another thread.
    tokio::time::sleep(Duration::from_millis(10)).await;
    Err(program::failure(SSH, messages))
}

#[cfg(unix)]
type Stdout = tokio::net::UnixStream;
#[cfg(not(unix))]
type Stdout = tokio::process::ChildStdout;

/// Uses a socket with a large buffer. With the 64 KiB of a pipe, ssh and this program would wait for each other.
#[cfg(unix)]
fn spawn_with_output(mut command: tokio::process::Command) -> io::Result<(Child, Stdout)> {
    use std::os::fd::OwnedFd;
    let (ours, theirs) = std::os::unix::net::UnixStream::pair()?;
    let theirs = OwnedFd::from(theirs);
    // Only this type has the option, which applies to any socket.
    let options = tokio::net::TcpSocket::from_std_stream(theirs.try_clone()?.into());
    let _ = options.set_send_buffer_size(2 << 20);
    ours.set_nonblocking(true)?;
    Ok((command.stdout(theirs).spawn()?, Stdout::from_std(ours)?))
}

#[cfg(not(unix))]
fn spawn_with_output(mut command: tokio::process::Command) -> io::Result<(Child, Stdout)> {
    let mut child = command.stdout(Stdio::piped()).spawn()?;
    let stdout = child.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
    Ok((child, stdout))
}

/// The standard output of a process that is killed with it. At a frozen member, closing the pipes would not end it.
struct Output {
    stdout: Stdout,
    _guard: Option<Guard>,
    _child: Child,
}

impl AsyncRead for Output {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stdout).poll_read(cx, buffer)
    }
}
