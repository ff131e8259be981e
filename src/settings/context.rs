//! The context of a command: settings, the connector, standard input, and messages on stderr.
//!
//! Connections differ in their deadline:
//!
//! | connection | right for |
//! |---|---|
//! | `cx.connection()` | the calls of a short command, which share its deadline |
//! | `cx.connection_after_prompt()` | the same calls after a prompt, with a new deadline |
//! | `cx.endless_connection()` | streams and long work; `.with_command_timeout()` limits a single call |
//! | `connector.connection_within(deadline)` | a step with a deadline of its own |
//! | `connector.connection_to(endpoints, deadline)`, `.endless_connection_to(endpoint)` | chosen members |
//! | `cx.silent_connection()` | one attempt without a log-in or messages |

use std::io::{BufRead, BufReader, Read, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Once, OnceLock, PoisonError};
use std::time::Duration;

use etcdtool_backups::Storage;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::{Pipeline, is_foreground_job};
use etcdtool_client::base::{ConnectionFlags, Reporter, files, prompt};
use etcdtool_client::{
    Connection, ConnectionSettings, Connector, Deadline, Error, Identity, Password, Result,
};
use etcdtool_keys::past::Access;
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::mpsc;

use crate::settings::options::{GuardOptions, OutputChoice};
use crate::settings::{Format, Settings};

/// An offer, such as creating a missing backup directory, counts as declined if it gets no answer
/// within this time.
const OFFER_TIMEOUT: Duration = Duration::from_secs(20);

/// Which standard streams are terminals.
#[derive(Clone, Copy, Debug, Default)]
pub struct Terminals {
    pub stdin: bool,
    pub stdout: bool,
    pub stderr: bool,
}

pub type Stdin = Box<dyn Read + Send>;

/// Everything a command needs to run.
pub struct Context {
    settings: Settings,
    connector: OnceLock<Connector>,
    environment: Environment,
    reporter: Reporter,
    terminals: Terminals,
    stdin: Mutex<Stdin>,
    /// Whether the command reads its data from standard input. Reading a secret does not count.
    reads_stdin: AtomicBool,
    /// Whether `--yes` has answered all confirmation prompts.
    yes: bool,
    /// Ensures that [`Context::must_ask`] warns only once.
    unasked: Once,
    etcdctls_prompts: Mutex<Box<dyn Write + Send>>,
}

impl Context {
    /// Creates the context without connecting. `etcdctls_prompts` is unbuffered standard output.
    pub fn new(
        settings: Settings,
        environment: Environment,
        reporter: Reporter,
        terminals: Terminals,
        stdin: Stdin,
        etcdctls_prompts: Box<dyn Write + Send>,
    ) -> Self {
        Self {
            settings,
            connector: OnceLock::new(),
            environment,
            reporter,
            terminals,
            stdin: Mutex::new(stdin),
            reads_stdin: AtomicBool::new(false),
            yes: false,
            unasked: Once::new(),
            etcdctls_prompts: Mutex::new(etcdctls_prompts),
        }
    }

    #[must_use]
    pub fn with_yes(self, yes: bool) -> Self {
        Self { yes, ..self }
    }

    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn environment(&self) -> &Environment {
        &self.environment
    }

    pub fn reporter(&self) -> &Reporter {
        &self.reporter
    }

    /// The flags for suggested commands that appear in results. For messages and hints, the
    /// `Reporter` adds them itself.
    pub fn connection_flags(&self) -> &ConnectionFlags {
        self.reporter.connection_flags()
    }

    pub fn storage(&self) -> Storage {
        Storage::new(&self.settings.storage, &self.reporter)
    }

    pub fn access(&self) -> Access<'_> {
        Access { connector: self.connector(), storage: self.storage() }
    }

    /// Whether both standard input and stderr are terminals.
    pub fn is_interactive(&self) -> bool {
        self.terminals.stdin && self.terminals.stderr
    }

    /// Whether standard output is a terminal that shows tables in our own format.
    pub fn shows_terminal_tables(&self) -> bool {
        use OutputChoice::{Auto, Table, Wide};
        self.terminals.stdout
            && matches!(self.settings.output.format, Format::Ours(Auto | Table | Wide))
    }

    /// Whether a person is at the terminal, and has not skipped the prompts with `--yes`.
    pub fn can_ask(&self) -> bool {
        self.is_interactive() && !self.yes
    }

    /// Where the pipe on standard input comes from, if a person may have typed it. `None` in CI,
    /// since some CI jobs have a terminal.
    fn pipeline(&self) -> Option<Pipeline> {
        let may_be_typed = !self.terminals.stdin
            && self.terminals.stderr
            && self.settings.mode.is_native()
            && !self.environment.is_ci();
        if may_be_typed { Pipeline::of_process() } else { None }
    }

    /// Waits for the first data on standard input if a prompt may follow, because until then the
    /// other end of the pipe may be using the terminal, as ssh does for a password. For commands
    /// that do not read standard input through this context before prompting.
    pub fn expect_input(&self) {
        // Ignore errors and empty input here, because the code that reads the data reports them.
        let has_data = || std::io::stdin().lock().fill_buf().is_ok_and(|data| !data.is_empty());
        if self.pipeline().is_some() && has_data() {
            self.reads_stdin.store(true, Ordering::Relaxed);
        }
    }

    /// Whether standard input is a terminal.
    pub fn has_keyboard(&self) -> bool {
        self.terminals.stdin
    }

    /// Gets the client key's passphrase if the key is encrypted and the passphrase is not known
    /// yet. For `instead`, see [`Context::ask_secret`].
    pub fn unlock_key(&self, settings: &ConnectionSettings, instead: &str) -> Result<()> {
        settings.tls.unlock(|key| {
            let prompt = format!("Passphrase of {}: ", key.display());
            self.ask_secret(&prompt, instead)
        })
    }

    /// Reads or prompts for the user's password and the key's passphrase, unless they are already
    /// known.
    pub fn identify(&self) -> Result<()> {
        if self.connector.get().is_some() {
            return Ok(());
        }
        self.settings.check_password()?;
        let mut settings = self.settings.connection.clone();
        self.unlock_key(&settings, etcdtool_client::PASSPHRASE_SOURCES)?;
        if let Some(Identity::User { name, password }) = &mut settings.identity
            && password.known().is_none()
        {
            let known = match password {
                Password::Known(known) => known.read(),
                Password::Asked => self.ask_secret(
                    "Password: ",
                    &format!(
                        "set the password for {name} with --password-file, --password-stdin or ETCDTOOL_PASSWORD"
                    ),
                )?,
                Password::Command(command) => command.run()?,
                Password::FirstLine => {
                    let line = self.read_secret_line()?;
                    if line.expose_secret().is_empty() {
                        return Err(Error::usage("the first line of standard input is empty"));
                    }
                    line
                }
            };
            *password = Password::Known(known.into());
        }
        if self.settings.mode.is_drop_in() {
            settings.identity.take_if(|identity| is_anonymous(identity));
        }
        self.connector.get_or_init(|| Connector::new(settings, self.reporter.clone()));
        Ok(())
    }

    /// The connector. Call [`Context::identify`] first, otherwise it may lack the password.
    pub fn connector(&self) -> &Connector {
        let new = || Connector::new(self.settings.connection.clone(), self.reporter.clone());
        self.connector.get_or_init(new)
    }

    pub fn connection(&self) -> Connection {
        self.connector().connection()
    }

    pub fn endless_connection(&self) -> Connection {
        self.connector().endless_connection()
    }

    /// A new connection with a new deadline, for use after a prompt: a proxy may have dropped an
    /// idle connection.
    pub fn connection_after_prompt(&self) -> Connection {
        let connector = self.connector();
        connector.connection_within(connector.fresh_deadline())
    }

    pub fn command_timeout(&self) -> Duration {
        self.settings.connection.command_timeout
    }

    /// Prompts for a secret on stderr and reads it from the terminal. In drop-in mode it behaves
    /// like etcdctl: it prompts on standard output and reads a line from standard input, terminal
    /// or not. `instead` explains how to pass the secret without a terminal.
    pub fn ask_secret(&self, prompt: &str, instead: &str) -> Result<SecretString> {
        if self.settings.mode.is_drop_in() {
            self.etcdctls_prompt(prompt);
            let secret = prompt::from_stdin(&mut *self.lock_stdin(), self.terminals.stdin)?;
            self.etcdctls_prompt("\n");
            return Ok(secret.expose_secret().trim().into());
        }
        let secret = prompt::from_terminal(|| self.reporter.prompt(prompt));
        self.reporter.text("\n");
        secret.map_err(|error| match error.kind() {
            Kind::Interrupted => error,
            _ => error.hint(format!("without a terminal, {instead}")),
        })
    }

    /// Reads a secret from the next line of standard input, without a prompt.
    pub fn read_secret_line(&self) -> Result<SecretString> {
        prompt::first_line(&mut *self.lock_stdin())
    }

    /// Reads a secret that a script writes to standard input: the next line. The drop-in reads a
    /// word instead, and exactly as many bytes as etcdctl.
    pub fn read_piped_secret(&self) -> Result<SecretString> {
        if self.settings.mode.is_drop_in() {
            prompt::word(&mut *self.lock_stdin())
        } else {
            self.read_secret_line()
        }
    }

    fn etcdctls_prompt(&self, text: &str) {
        let mut out = self.etcdctls_prompts.lock().unwrap_or_else(PoisonError::into_inner);
        // etcdctl ignores write errors here.
        let _ = out.write_all(text.as_bytes()).and_then(|()| out.flush());
    }

    /// Waits until a member is ready, up to `--wait-for-server`.
    pub async fn wait_for_server(&self) -> Result<()> {
        let deadline = Deadline::after(self.settings.connection.wait_for_server);
        etcdtool_client::wait_for_server(&self.anonymous_connection(deadline)).await
    }

    /// Stops the tunnel from prompting. Call this before starting a user's program that reads the
    /// terminal.
    pub fn lend_terminal(&self) {
        if let Some(tunnel) = &self.settings.connection.tunnel {
            tunnel.end_prompts();
        }
    }

    /// Waits until a server listens.
    pub async fn dial_without_end(&self) -> Result<()> {
        self.anonymous_connection(Deadline::never()).connect().await
    }

    /// A connection that does not log in, because logging in needs a leader and a password.
    fn anonymous_connection(&self, deadline: Deadline) -> Connection {
        let settings = ConnectionSettings { identity: None, ..self.settings.connection.clone() };
        let endpoints = settings.endpoints.clone();
        let reporter = self.reporter.clone();
        Connection::new(endpoints, Arc::new(settings), deadline, reporter)
    }

    /// A connection for one attempt, which neither logs in nor prints anything.
    pub fn silent_connection(&self) -> Connection {
        Connection::silent(&self.settings.connection)
    }

    /// Prints that the program is waiting for input, if both standard input and stderr are
    /// terminals.
    pub fn announce_stdin(&self, what: &str) {
        if self.is_interactive() {
            let message = format!("reading {what} from standard input; Ctrl-D ends it");
            self.reporter.status(&message);
        }
    }

    /// The limit for a value or a transaction that is read from a file or from standard input.
    pub fn request_limit(&self) -> u64 {
        let allowed = self.settings.connection.max_request_bytes;
        files::LARGE.max(allowed.unwrap_or(0) as u64)
    }

    /// All of standard input, which must not be larger than `limit`.
    pub fn read_stdin(&self, limit: u64) -> Result<Vec<u8>> {
        files::read_at_most(limit, &mut *self.lock_input()).map_err(unreadable)
    }

    /// Returns a function that reads the next line of standard input, including its line break, or
    /// nothing at the end. `limit` applies to all lines together. It reads ahead, so a later reader
    /// may miss any input that was already available.
    pub fn line_reader(&self, limit: u64) -> impl FnMut() -> Result<Vec<u8>> {
        let mut stdin = BufReader::new(files::Limited::new(SharedStdin(self), limit));
        let is_drop_in = self.settings.mode.is_drop_in();
        move || read_line(&mut stdin, is_drop_in).map_err(unreadable)
    }

    /// Streams the lines of standard input, including their line breaks. Later readers find
    /// standard input empty.
    pub fn lines(&self) -> mpsc::UnboundedReceiver<Result<Vec<u8>>> {
        let stdin = self.take_stdin();
        let is_drop_in = self.settings.mode.is_drop_in();
        let (sender, receiver) = mpsc::unbounded_channel();
        // Reading cannot be cancelled: the thread ends with the input or with the process.
        std::thread::spawn(move || {
            let mut stdin = BufReader::new(files::Limited::new(stdin, files::SMALL));
            loop {
                let read = read_line(&mut stdin, is_drop_in);
                // The limit applies to each line, because the input can go on for days.
                stdin.get_mut().renew();
                let is_over = match &read {
                    // etcdctl drops a last line without a break.
                    Ok(line) if is_drop_in => !line.ends_with(b"\n"),
                    Ok(line) => line.is_empty(),
                    Err(error) => is_drop_in && error.kind() != std::io::ErrorKind::FileTooLarge,
                };
                if is_over || sender.send(read.map_err(unreadable)).is_err() {
                    return;
                }
            }
        });
        receiver
    }

    /// Takes the rest of standard input. Later readers find it empty.
    pub fn take_stdin(&self) -> Stdin {
        std::mem::replace(&mut *self.lock_input(), Box::new(std::io::empty()))
    }

    /// Whether a destructive command must ask for confirmation. Drop-in mode never asks. Warns once
    /// if the prompt is skipped although a person may have typed the command.
    pub fn must_ask(&self, guard: GuardOptions) -> bool {
        if !self.settings.mode.is_native() || guard.yes || self.yes {
            return false;
        }
        // If the command does not read the pipe, assume a script, as in `while read` or `yes |`.
        let reads_stdin = self.reads_stdin.load(Ordering::Relaxed);
        let pipeline = if reads_stdin { self.pipeline() } else { None };
        if pipeline == Some(Pipeline::Unclear) && !guard.dry_run {
            let warning = "no confirmation is requested, because a script may run this pipeline; --yes hides this warning";
            self.unasked.call_once(|| self.reporter.warn(warning));
        }
        self.is_interactive() || pipeline == Some(Pipeline::Typed)
    }

    /// Asks for confirmation, unless `--yes` is given. Any answer other than `y` or `yes` is an
    /// error.
    pub fn agree(&self, question: &str) -> Result<()> {
        if self.yes {
            return Ok(());
        }
        let ask = || self.reporter.prompt(&format!("{question} [y/N] "));
        let answer = if self.terminals.stdin {
            ask();
            // A terminal delivers one line at a time, so this does not consume later input.
            String::from_utf8_lossy(&self.line_reader(files::SMALL)()?).into_owned()
        } else {
            prompt::line_from_terminal(ask)?
        };
        if is_yes(&answer) {
            return Ok(());
        }
        Err(Error::declined("not confirmed: nothing was changed"))
    }

    /// Offers on the terminal to fix the cause of an error, and returns whether the user or `--yes`
    /// accepted. The prompt times out, so that an unattended job with a terminal still gets the
    /// error.
    pub fn offer(&self, question: &str) -> bool {
        if !self.is_interactive() || self.environment.is_ci() || !is_foreground_job() {
            return false;
        }
        if self.yes {
            self.reporter.warn(&format!("accepted by --yes: {question}"));
            return true;
        }
        let reporter = self.reporter.clone();
        let prompt = format!("{question} [y/N] ");
        let (sender, receiver) = std::sync::mpsc::channel();
        // Reading cannot be cancelled: the thread ends with the process.
        let ask = move || prompt::line_from_terminal(|| reporter.prompt(&prompt));
        std::thread::spawn(move || sender.send(ask()));
        let Ok(answer) = receiver.recv_timeout(OFFER_TIMEOUT) else {
            self.reporter.text("\n");
            return false;
        };
        answer.is_ok_and(|answer| is_yes(&answer))
    }

    fn lock_input(&self) -> std::sync::MutexGuard<'_, Stdin> {
        self.reads_stdin.store(true, Ordering::Relaxed);
        self.lock_stdin()
    }

    fn lock_stdin(&self) -> std::sync::MutexGuard<'_, Stdin> {
        self.stdin.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Reads a context's standard input, and locks it only during each read so that other readers can
/// use it in between.
struct SharedStdin<'a>(&'a Context);

impl Read for SharedStdin<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.0.lock_input().read(buffer)
    }
}

/// The next line with its line break. The drop-in does not decode UTF-16, because etcdctl does not.
fn read_line(input: &mut dyn BufRead, is_drop_in: bool) -> std::io::Result<Vec<u8>> {
    if !is_drop_in {
        return files::read_line(input);
    }
    let mut line = Vec::new();
    input.read_until(b'\n', &mut line).map(|_| line)
}

fn is_yes(answer: &str) -> bool {
    matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
}

/// Whether the user name or the password is empty, in which case etcdctl does not log in.
fn is_anonymous(identity: &Identity) -> bool {
    let Identity::User { name, password } = identity else {
        return false;
    };
    let is_empty = |password: &etcdtool_client::Secret| password.read().expose_secret().is_empty();
    name.is_empty() || password.known().is_some_and(is_empty)
}

fn unreadable(error: std::io::Error) -> Error {
    match error.kind() {
        std::io::ErrorKind::FileTooLarge => Error::usage("cannot read standard input"),
        _ => Error::failed("reading standard input failed"),
    }
    .local_cause(error.to_string())
}
