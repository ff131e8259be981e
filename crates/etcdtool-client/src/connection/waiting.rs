//! Prints why a command waits for the cluster, each cause once.

use crate::Error;
use crate::base::Reporter;
use crate::base::error::{Cause, DialFailure, ServerError, Stage};
use crate::connection::Connection;

const STILL_WAITING: &str = "still waiting: ";

impl Connection {
    /// Prints the causes of an error that is being retried, except those printed recently.
    pub fn report_wait(&self, error: &Error) {
        self.report_wait_to(self.reporter(), error);
    }

    pub(crate) fn report_wait_to(&self, reporter: &Reporter, error: &Error) {
        for cause in self.lasting_causes(error) {
            self.report_cause(reporter, cause);
        }
    }

    /// Prints that a stream works again. If a wait was reported, this is printed in every format,
    /// and so is the next wait, even if it has the same cause.
    pub(crate) fn report_recovery(&self, reporter: &Reporter, message: &str) {
        if !self.report_end_of_wait(reporter, message) {
            reporter.status(message);
        }
    }

    /// Like [`Connection::report_recovery`], but prints nothing unless a wait was reported. Returns
    /// whether one was.
    pub(crate) fn report_end_of_wait(&self, reporter: &Reporter, message: &str) -> bool {
        let has_waited = self.forget_messages(STILL_WAITING);
        if has_waited {
            reporter.status_in_every_format(message);
        }
        has_waited
    }

    /// Like [`Connection::report_wait`], but prints only problems with credentials, and not members
    /// that are down.
    pub(crate) fn report_refused_credentials(&self, error: &Error) {
        for cause in self.lasting_causes(error).iter().filter(|it| is_about_credentials(it)) {
            self.report_cause(self.reporter(), cause);
        }
    }

    /// The causes worth printing. An expired token is left out, because that is routine and the
    /// next attempt logs in again.
    fn lasting_causes<'a>(&self, error: &'a Error) -> &'a [Cause] {
        let is_expiry =
            self.has_user() && error.server_error().is_some_and(ServerError::is_about_token);
        if is_expiry { &[] } else { error.causes() }
    }

    fn report_cause(&self, reporter: &Reporter, cause: &Cause) {
        let line = format!("{STILL_WAITING}{cause}");
        if !self.record_message(&line) {
            return;
        }
        if is_about_credentials(cause) {
            reporter.warn_always(&line);
        } else {
            reporter.status_in_every_format(&line);
        }
    }
}

/// Whether the cause is about credentials. It needs a person to fix it, so it is printed in every
/// format and mode, even with `--quiet`.
fn is_about_credentials(cause: &Cause) -> bool {
    cause.stage == Stage::Authentication || cause.dial == Some(DialFailure::Certificate)
}
