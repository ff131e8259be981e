//! The context of a command: its settings, its environment, and messages on stderr.
//!
//! The files of this folder add the methods for connections, secrets, standard input and
//! confirmation prompts. `connections.rs` lists the kinds of connections.

mod confirmation;
mod connections;
mod secrets;
mod stdin;

use std::ffi::{OsStr, OsString};
use std::io::{Read, Write};
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, Once, OnceLock};

use etcdtool_backups::Storage;
use etcdtool_client::Connector;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::{ConnectionFlags, Reporter, process};
use etcdtool_keys::past::Access;
use tokio::process::Command;

use crate::settings::Settings;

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

    /// After a failure of TLS or the login, names the variables that were ignored.
    pub fn warn_of_foreign_variables(&self) {
        if let Some(note) = &self.settings.ignored_variables {
            self.reporter().warn_always_once(note);
        }
    }

    /// Builds the user's own command, in which etcdtool inherits this connection.
    pub fn user_command(&self, program: &OsStr, arguments: &[OsString]) -> Command {
        let mut command = process::command(program, arguments);
        self.settings.pass_on(&mut command, &self.environment);
        command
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
        Access {
            connector: self.connector(),
            storage: self.storage(),
            cluster_guard: None,
            guards_timeline: false,
        }
    }

    /// Whether both standard input and stderr are terminals.
    pub fn is_interactive(&self) -> bool {
        self.terminals.stdin && self.terminals.stderr
    }

    /// Whether standard input is a terminal.
    pub fn has_keyboard(&self) -> bool {
        self.terminals.stdin
    }
}
