//! Failures with etcdctl's messages and exit codes.

use etcdtool_client::Error;
use etcdtool_client::base::{Outcome, Reporter, exit};

pub type Result<T = Outcome> = std::result::Result<T, Failure>;

/// What etcdctl prints after `Error: `, and its exit code.
#[derive(Debug)]
pub struct Failure {
    /// `None` if the output already explains the failure.
    message: Option<String>,
    code: u8,
}

impl Failure {
    pub fn new(message: impl Into<String>) -> Self {
        Self { message: Some(message.into()), code: exit::etcdctl::ERROR }
    }

    /// A failure caused by invalid arguments.
    pub fn usage(message: impl Into<String>) -> Self {
        Self::new(message).with_code(exit::etcdctl::BAD_ARGS)
    }

    /// A failure without a message, because the output already explains it.
    pub fn already_reported() -> Self {
        Self { message: None, code: exit::etcdctl::ERROR }
    }

    /// Puts the object in front of the message.
    #[must_use]
    pub fn about(self, object: &str) -> Self {
        let message = format!("{object}: {}", self.message());
        Self { message: Some(message), ..self }
    }

    /// Whether the login failed, so that etcdctl could not create its client and would exit at
    /// once.
    pub fn has_no_client(&self) -> bool {
        self.code == exit::etcdctl::BAD_CONNECTION
    }

    #[must_use]
    pub fn with_code(self, code: u8) -> Self {
        Self { code, ..self }
    }

    pub fn message(&self) -> &str {
        self.message.as_deref().unwrap_or_default()
    }
}

/// Reports the end of a command, and returns its exit code.
pub fn finish(ended: std::result::Result<Outcome, impl Into<Failure>>, reporter: &Reporter) -> u8 {
    let Failure { message, code } = match ended {
        Ok(outcome) => return outcome.code(),
        Err(error) => error.into(),
    };
    if let Some(message) = message {
        reporter.line(&format!("Error: {message}"));
    }
    code
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self {
            message: (!error.is_silent()).then(|| error.etcdctl_text()),
            code: error.code_of_etcdctl(),
        }
    }
}
