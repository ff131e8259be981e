//! Errors: what failed, at which stage and endpoint, why, and what would help.

mod dial_failure;
mod reason;
mod text;

use schemars::JsonSchema;
use serde::Serialize;

pub use self::dial_failure::DialFailure;
pub use self::reason::Reason;
use self::text::as_ours;
pub use self::text::{Report, system_reason};
use crate::base::exit;
pub use crate::base::server_error::ServerError;
use crate::base::{Message, message, shortened};

pub type Result<T> = std::result::Result<T, Error>;

/// The category of a failure. Each kind has its own exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Any other failure.
    Failed,
    /// The command line or the settings are wrong; nothing was sent.
    Usage,
    /// No member could be reached, or none responded in time; nothing was changed.
    Unreachable,
    /// The requested object does not exist.
    NotFound,
    /// A condition of the command did not hold.
    ConditionNotMet,
    /// A check found a problem.
    Unhealthy,
    /// Authentication failed, or a permission is missing.
    Refused,
    /// A write was sent and its outcome is unknown.
    OutcomeUnknown,
    /// The reader of standard output has closed it.
    ClosedPipe,
    /// The user pressed Ctrl-C at a prompt.
    Interrupted,
}

impl Kind {
    /// Exit code when the program runs under its own name.
    pub fn code(self) -> u8 {
        match self {
            Self::Failed => exit::FAILED,
            Self::Usage => exit::USAGE,
            Self::Unreachable => exit::UNREACHABLE,
            Self::NotFound => exit::NOT_FOUND,
            Self::ConditionNotMet => exit::CONDITION_NOT_MET,
            Self::Unhealthy => exit::UNHEALTHY,
            Self::Refused => exit::REFUSED,
            Self::OutcomeUnknown => exit::OUTCOME_UNKNOWN,
            Self::ClosedPipe => exit::OK,
            Self::Interrupted => exit::SIGINT,
        }
    }
}

/// The stage at which a command failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// Flags, environment variables and the files that they name.
    Settings,
    /// Host name lookup.
    Dns,
    /// Connecting to the address.
    Connect,
    /// TLS handshake.
    Tls,
    /// Authentication and permissions.
    Authentication,
    /// Finding a majority or a leader.
    Quorum,
    /// Refusal by the server.
    ServerRefusal,
    /// Timeout.
    Timeout,
    /// Lost connection.
    Transport,
    /// This machine: a file, a process or the output.
    Local,
}

/// One reason for a failure. There are several if several endpoints were tried.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Cause {
    /// The stage that failed.
    pub stage: Stage,
    /// The endpoint as the user wrote it; null if none is involved.
    pub endpoint: Option<String>,
    /// The reason.
    pub message: String,
    /// What happened, if this cause is a failed dial.
    #[serde(skip)]
    pub dial: Option<DialFailure>,
}

/// What an error is about, for callers that refine the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The settings for the user's own password or token.
    Credentials,
    /// The key of an encrypted file: none was given, none fits, or the file's header is damaged.
    DecryptionKey,
    /// A login at a member that has no leader, or leads alone.
    CutOffLogin,
}

/// A first line that names the subject of an error, such as "there is no user 'bob'". Only the
/// final report prints it: warnings, the `error` fields of outputs and etcdctl's texts are built
/// from the message.
#[derive(Clone, Debug)]
pub struct Headline {
    pub text: String,
    /// The user or role that does not exist, so that a similar name can be suggested.
    pub missing_name: Option<String>,
}

impl From<String> for Headline {
    fn from(text: String) -> Self {
        Self { text: shortened(text), missing_name: None }
    }
}

#[derive(Clone, Debug)]
pub struct Error(Box<Inner>);

#[derive(Clone, Debug)]
struct Inner {
    kind: Kind,
    message: String,
    headline: Option<Headline>,
    causes: Vec<Cause>,
    server_error: Option<ServerError>,
    reason: Option<Reason>,
    subject: Option<Subject>,
    is_unconnected: bool,
    is_of_login: bool,
    is_defragmenting: bool,
    is_declined: bool,
    hint: Option<Message>,
    /// What etcdctl prints and exits with, if that differs from `message` and 1.
    etcdctl_message: Option<String>,
    etcdctl_code: u8,
    /// The result has already been printed, so only the exit code remains.
    silent: bool,
    signal_code: Option<u8>,
    /// The exit code that the user chose instead of the kind's.
    chosen_code: Option<u8>,
}

impl Error {
    pub fn new(kind: Kind, message: impl Into<String>) -> Self {
        Self(Box::new(Inner {
            kind,
            message: shortened(message.into()),
            headline: None,
            causes: Vec::new(),
            server_error: None,
            reason: None,
            subject: None,
            is_unconnected: false,
            is_of_login: false,
            is_defragmenting: false,
            is_declined: false,
            hint: None,
            etcdctl_message: None,
            etcdctl_code: exit::etcdctl::ERROR,
            silent: false,
            signal_code: None,
            chosen_code: None,
        }))
    }

    pub fn usage(message: impl Into<String>) -> Self {
        Self::new(Kind::Usage, message).etcdctl_code(exit::etcdctl::BAD_ARGS)
    }

    pub fn failed(message: impl Into<String>) -> Self {
        Self::new(Kind::Failed, message)
    }

    /// An error for a change that one of our checks has stopped.
    pub fn blocked(message: impl Into<String>) -> Self {
        Self::new(Kind::ConditionNotMet, message).with_reason(Reason::Blocked)
    }

    /// An error for a wait that has reached its time limit.
    pub fn timed_out(message: impl Into<String>) -> Self {
        Self::new(Kind::ConditionNotMet, message).with_reason(Reason::TimedOut)
    }

    /// An error for a prompt that the user declined before anything was changed.
    pub fn declined(message: impl Into<String>) -> Self {
        let mut error = Self::new(Kind::ConditionNotMet, message);
        error.0.is_declined = true;
        error
    }

    pub fn is_declined(&self) -> bool {
        self.0.is_declined
    }

    /// An exit code without a message: the answer has been printed already.
    pub fn already_reported(kind: Kind) -> Self {
        let mut error = Self::new(kind, "");
        error.0.silent = true;
        error
    }

    /// An error for a command that a signal ended. It has no message, only the signal's exit code.
    pub(super) fn of_signal(exit_code: u8) -> Self {
        let mut error = Self::already_reported(Kind::Interrupted);
        error.0.signal_code = Some(exit_code);
        error
    }

    /// Adds a cause. Operating system messages are normalized as by [`system_reason`].
    #[must_use]
    pub fn cause(
        mut self,
        stage: Stage,
        endpoint: Option<String>,
        message: impl Into<String>,
    ) -> Self {
        let message = shortened(as_ours(message.into()));
        self.0.causes.push(Cause { stage, endpoint, message, dial: None });
        self
    }

    /// Records what happened to the dial that the last cause describes.
    #[must_use]
    pub fn with_dial_failure(mut self, failure: DialFailure) -> Self {
        if let Some(cause) = self.0.causes.last_mut() {
            cause.dial = Some(failure);
        }
        self
    }

    /// Adds a cause that occurred on this machine.
    #[must_use]
    pub fn local_cause(self, message: impl Into<String>) -> Self {
        self.cause(Stage::Local, None, message)
    }

    #[must_use]
    pub fn because(mut self, other: &Self) -> Self {
        self.0.causes.extend_from_slice(&other.0.causes);
        self.0.server_error = self.0.server_error.or(other.0.server_error);
        self.0.reason = self.0.reason.or(other.0.reason);
        self
    }

    #[must_use]
    pub fn with_server_error(mut self, error: impl Into<Option<ServerError>>) -> Self {
        self.0.server_error = error.into();
        self.0.reason = self.0.server_error.and_then(Reason::of);
        self
    }

    /// Sets `reason` of the JSON error, for a cause that the program detected itself. A refusal by
    /// the server already has its reason, and [`Error::because`] passes it on.
    #[must_use]
    pub fn with_reason(mut self, reason: impl Into<Option<Reason>>) -> Self {
        self.0.reason = reason.into();
        self
    }

    pub fn reason_code(&self) -> Option<Reason> {
        self.0.reason
    }

    #[must_use]
    pub fn with_headline(mut self, headline: impl Into<Headline>) -> Self {
        self.0.headline = Some(headline.into());
        self
    }

    /// The user or role that the headline reports as missing.
    pub fn missing_name(&self) -> Option<&str> {
        self.0.headline.as_ref()?.missing_name.as_deref()
    }

    #[must_use]
    pub fn with_subject(mut self, subject: Subject) -> Self {
        self.0.subject = Some(subject);
        self
    }

    pub fn is_about(&self, subject: Subject) -> bool {
        self.0.subject == Some(subject)
    }

    /// Prefixes the message with `what`, the object that it is about.
    #[must_use]
    pub fn about(mut self, what: &str) -> Self {
        self.0.message = format!("{what}: {}", self.0.message);
        if let Some(headline) = &mut self.0.headline {
            headline.text = format!("{what}: {}", headline.text);
        }
        self
    }

    #[must_use]
    pub fn hint(mut self, hint: impl Into<Message>) -> Self {
        self.0.hint = Some(hint.into());
        self
    }

    /// Appends to the hint, or sets it if there is none.
    #[must_use]
    pub fn add_hint(mut self, hint: impl Into<Message>) -> Self {
        let hints = self.0.hint.take().into_iter().chain([hint.into()]);
        self.hint(Message::join(hints, "; "))
    }

    /// Whether the write that has failed with this error may have been applied.
    pub fn may_have_written(&self) -> bool {
        self.kind() == Kind::OutcomeUnknown || self.is(ServerError::NoSpace)
    }

    /// Adds the number of keys already written. If any were, the error must not claim that nothing
    /// changed.
    #[must_use]
    pub fn after_writing(self, keys: u64) -> Self {
        self.after_changing(keys, "write", "written")
    }

    /// Like [`Error::after_writing`], for work that deletes keys.
    #[must_use]
    pub fn after_deleting(self, keys: u64) -> Self {
        self.after_changing(keys, "delete", "deleted")
    }

    fn after_changing(self, keys: u64, verb: &str, done: &str) -> Self {
        if (self.kind() == Kind::Usage || self.is(ServerError::Kine)) && keys == 0 {
            // Do not suggest running the command again, because it would fail the same way.
            return self;
        }
        if self.kind() == Kind::OutcomeUnknown {
            // Replace the usual "check before you try again" hint, because a rerun finishes the
            // work.
            return self.hint(format!(
                "keys {done}: {keys}, perhaps more, and some changes may still be applied later; run the command again to {verb} the rest, or with --dry-run to count them"
            ));
        }
        let more = if self.may_have_written() { ", perhaps more" } else { "" };
        let far = format!("keys {done}: {keys}{more}; run the command again to {verb} the rest");
        let hint = match self.hint_message() {
            Some(advice) => message!("{}; {far}", advice),
            None => far.into(),
        };
        if self.kind() == Kind::Unreachable && keys > 0 {
            return Self::failed(self.message()).because(&self).hint(hint);
        }
        self.hint(hint)
    }

    #[must_use]
    pub fn etcdctl_code(mut self, code: u8) -> Self {
        self.0.etcdctl_code = code;
        self
    }

    /// Sets the message that etcdctl would print. Call it where the error arises, because only that
    /// code has the details.
    #[must_use]
    pub fn etcdctl_message(mut self, message: impl Into<String>) -> Self {
        self.0.etcdctl_message = Some(message.into());
        self
    }

    pub fn kind(&self) -> Kind {
        self.0.kind
    }

    #[must_use]
    pub fn with_kind(mut self, kind: Kind) -> Self {
        self.0.kind = kind;
        self
    }

    /// Replaces the kind's exit code with one that the user chose.
    #[must_use]
    pub fn with_exit_code(mut self, code: Option<u8>) -> Self {
        self.0.chosen_code = code;
        self
    }

    /// The exit code when the program runs under its own name.
    pub fn exit_code(&self) -> u8 {
        self.0.chosen_code.unwrap_or(self.0.kind.code())
    }

    /// The exit code of the signal that ended the work. It takes precedence over every other code.
    pub fn signal_code(&self) -> Option<u8> {
        self.0.signal_code
    }

    pub fn is_signal(&self) -> bool {
        self.0.signal_code.is_some()
    }

    pub fn server_error(&self) -> Option<ServerError> {
        self.0.server_error
    }

    /// Whether the server refused a call for this reason.
    pub fn is(&self, error: ServerError) -> bool {
        self.0.server_error == Some(error)
    }

    pub fn message(&self) -> &str {
        &self.0.message
    }

    pub fn causes(&self) -> &[Cause] {
        &self.0.causes
    }

    /// Marks a failure to connect.
    #[must_use]
    pub fn unconnected(mut self) -> Self {
        self.0.is_unconnected = true;
        self
    }

    /// Whether connecting failed, in which case the error proves nothing about the member's state.
    pub fn is_unconnected(&self) -> bool {
        self.0.is_unconnected
    }

    /// Whether the caller has no access. An outdated token does not show that, because a new one
    /// may already be in its file.
    pub fn is_denial(&self) -> bool {
        self.0.kind == Kind::Refused && !self.is(ServerError::UsersChanged)
    }

    /// Whether the TLS handshake has failed, or the user was refused.
    pub fn is_about_tls_or_login(&self) -> bool {
        self.0.kind == Kind::Refused || self.0.causes.iter().any(|it| it.stage == Stage::Tls)
    }

    /// Whether a member has answered, but no majority has confirmed the request.
    pub fn lacks_quorum(&self) -> bool {
        self.0.causes.iter().any(|cause| cause.stage == Stage::Quorum)
    }

    /// Marks a failure of the login, which precedes the command's own requests.
    #[must_use]
    pub(crate) fn of_login(mut self) -> Self {
        self.0.is_of_login = true;
        self
    }

    /// Whether the login itself lacked a quorum, so that requests that need none cannot help.
    pub fn login_lacks_quorum(&self) -> bool {
        self.0.is_of_login && self.lacks_quorum() && !self.is(ServerError::TooManyRequests)
    }

    #[must_use]
    pub(crate) fn with_defragmenting(mut self, is_defragmenting: bool) -> Self {
        self.0.is_defragmenting = is_defragmenting;
        self
    }

    /// Whether a call has timed out because its member is defragmenting.
    pub fn is_defragmenting(&self) -> bool {
        self.0.is_defragmenting
    }

    /// Whether the settings kept the program from contacting any endpoint.
    pub fn is_untried(&self) -> bool {
        let is_unreachable = self.0.kind == Kind::Unreachable && !self.0.causes.is_empty();
        is_unreachable && self.0.causes.iter().all(|cause| cause.stage == Stage::Settings)
    }

    pub fn hint_message(&self) -> Option<&Message> {
        self.0.hint.as_ref()
    }

    /// The hint without connection flags, for tests. Code that prints or extends a hint uses
    /// [`Error::hint_message`].
    pub fn hint_text(&self) -> Option<&str> {
        self.hint_message().map(Message::without_flags)
    }

    pub fn code_of_etcdctl(&self) -> u8 {
        match self.0.kind {
            Kind::ClosedPipe => exit::etcdctl::CLOSED_PIPE,
            Kind::Interrupted => self.signal_code().unwrap_or(exit::etcdctl::INTERRUPTED_PROMPT),
            _ => self.0.etcdctl_code,
        }
    }

    pub fn is_silent(&self) -> bool {
        self.0.silent || matches!(self.0.kind, Kind::ClosedPipe | Kind::Interrupted)
    }
}

impl std::error::Error for Error {}

impl From<anyhow::Error> for Error {
    fn from(error: anyhow::Error) -> Self {
        let mut chain = error.chain();
        let message = chain.next().map_or_else(String::new, ToString::to_string);
        chain.fold(Self::failed(message), |error, cause| error.local_cause(cause.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_error_before_any_write_needs_no_hint() {
        let hint = |error: Error, keys| error.after_writing(keys).hint_text().map(str::to_owned);
        assert_eq!(hint(Error::usage("x"), 0), None);
        assert!(hint(Error::usage("x"), 1).unwrap().contains("written: 1"));
        assert!(hint(Error::failed("x"), 0).unwrap().contains("written: 0"));
    }
}
