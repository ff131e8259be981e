//! Formats errors: as one line, in etcdctl's words, and as a JSON object.

use std::fmt;

use schemars::JsonSchema;
use serde::Serialize;

use super::{Cause, Error, Kind, Reason, Stage};
use crate::base::ConnectionFlags;

impl fmt::Display for Stage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Settings => "settings",
            Self::Dns => "DNS",
            Self::Connect => "connect",
            Self::Tls => "TLS",
            Self::Authentication => "authentication",
            Self::Quorum => "quorum",
            Self::ServerRefusal => "server refusal",
            Self::Timeout => "timeout",
            Self::Transport => "connection lost",
            Self::Local => "local",
        })
    }
}

impl Cause {
    /// The message with its stage. Local and settings errors are clear without the stage.
    fn reason(&self) -> String {
        match self.stage {
            Stage::Local | Stage::Settings => self.message.clone(),
            stage => format!("{stage}: {}", self.message),
        }
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.endpoint {
            Some(endpoint) => write!(f, "{} at {endpoint}: {}", self.stage, self.message),
            None => f.write_str(&self.reason()),
        }
    }
}

impl Error {
    pub fn reason(&self) -> String {
        match self.0.causes.first() {
            Some(cause) => cause.reason(),
            None => self.0.message.clone(),
        }
    }

    /// The message with its first cause, for a warning of one line.
    pub fn summary(&self) -> String {
        match self.0.causes.first() {
            Some(cause) => format!("{}: {}", self.0.message, cause.reason()),
            None => self.0.message.clone(),
        }
    }

    /// What etcdctl prints after `Error: `.
    pub fn etcdctl_text(&self) -> String {
        let inner = &self.0;
        inner.etcdctl_message.clone().unwrap_or_else(|| match inner.causes.first() {
            Some(cause) => format!("{}: {}", inner.message, cause.message),
            None => inner.message.clone(),
        })
    }

    /// The first line of the final report.
    pub fn headline(&self) -> &str {
        self.0.headline.as_ref().map_or(&self.0.message, |headline| &headline.text)
    }

    /// The `reason` that structured output would show for this error.
    pub fn reported_reason(&self) -> Option<Reason> {
        Reason::for_report(self)
    }

    /// The form that structured output prints on stderr.
    pub fn report(&self, flags: &ConnectionFlags) -> Report<'_> {
        let first = self.0.causes.first();
        Report {
            code: self.exit_code(),
            kind: self.0.kind,
            reason: Reason::for_report(self),
            // A usage error without a cause is about the settings.
            stage: first
                .map(|cause| cause.stage)
                .or((self.0.kind == Kind::Usage).then_some(Stage::Settings)),
            endpoint: first.and_then(|cause| cause.endpoint.as_deref()),
            message: self.headline(),
            causes: &self.0.causes,
            hint: self.hint_message().map(|hint| hint.render(flags)),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.message)?;
        for cause in &self.0.causes {
            write!(f, "; {cause}")?;
        }
        Ok(())
    }
}

/// Formats an operating system error for use inside a sentence: with a lower-case first letter,
/// without Rust's `(os error N)`, and without the temporary path that `tempfile` adds.
pub fn system_reason(error: &std::io::Error) -> String {
    as_ours(error.to_string())
}

pub(super) fn as_ours(mut message: String) -> String {
    let number = message.rsplit_once(" (os error ");
    if let Some((words, rest)) = number
        && let Some((number, path)) = rest.split_once(')')
        && number.parse::<i32>().is_ok()
        && (path.is_empty() || path.starts_with(" at path "))
    {
        // Also strip the full stop that ends Windows messages.
        message.truncate(words.trim_end_matches('.').len());
        if let Some(first) = message.get_mut(..1) {
            first.make_ascii_lowercase();
        }
    }
    message
}

/// An error as structured output prints it on stderr: one JSON object.
#[derive(Debug, Serialize, JsonSchema)]
pub struct Report<'a> {
    /// The exit code.
    pub code: u8,
    /// The exit code's meaning.
    pub kind: Kind,
    /// A stable word for the cause; null if the cause has none.
    pub reason: Option<Reason>,
    /// The stage of the first cause; `settings` for every usage error without one.
    pub stage: Option<Stage>,
    /// The endpoint of the first cause.
    pub endpoint: Option<&'a str>,
    /// What failed.
    pub message: &'a str,
    /// Every cause.
    pub causes: &'a [Cause],
    /// What the user could do.
    pub hint: Option<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn system_messages_get_the_form_of_ours() {
        let missing = std::io::Error::from_raw_os_error(2);
        assert_eq!(system_reason(&missing), "no such file or directory");
        let temporary = tempfile::tempdir_in("/no/such/folder").unwrap_err();
        assert_eq!(system_reason(&temporary), "no such file or directory");
        assert_eq!(as_ours("f: gone (os error 2)".into()), "f: gone");
        assert_eq!(as_ours("Gone. (os error 2)".into()), "gone");
        for whole in ["(os error 2) f", "f (os error two)", "f (os error 2"] {
            assert_eq!(as_ours(whole.to_owned()), whole);
        }
    }
}
