//! Prints why a command waits for the cluster, each cause once.

use crate::base::Reporter;
use crate::base::error::{Cause, Error, ServerError, Stage};
use crate::connection::Connection;

impl Connection {
    /// Prints the new causes of an error after which the command tries again.
    pub fn report_wait(&self, error: &Error) {
        self.report_wait_to(self.reporter(), error);
    }

    pub(crate) fn report_wait_to(&self, reporter: &Reporter, error: &Error) {
        for cause in self.lasting_causes(error) {
            self.report_cause(reporter, cause);
        }
    }

    /// Like [`Connection::report_wait`] for a command that is silent about members that are down.
    pub(crate) fn report_refused_credentials(&self, error: &Error) {
        for cause in self
            .lasting_causes(error)
            .iter()
            .filter(|it| is_about_credentials(it))
        {
            self.report_cause(self.reporter(), cause);
        }
    }

    /// Tokens expire regularly, and the next attempt logs in again.
    fn lasting_causes<'a>(&self, error: &'a Error) -> &'a [Cause] {
        let is_expiry = self.has_user()
            && error
                .server_error()
                .is_some_and(ServerError::is_about_token);
        if is_expiry { &[] } else { error.causes() }
    }

    fn report_cause(&self, reporter: &Reporter, cause: &Cause) {
        let line = format!("still waiting: {cause}");
        if !self.record_message(&line) {
            return;
        }
        if is_about_credentials(cause) {
            reporter.warn_always(&line);
        } else {
            reporter.status(&line);
        }
    }
}

/// Such a cause lasts until a person acts, so it is printed in every format, with `--quiet`, and under every name.
fn is_about_credentials(cause: &Cause) -> bool {
    match cause.stage {
        // A handshake also fails at a member that stops or hangs.
        Stage::Tls => cause.message.contains("certificate"),
        stage => stage == Stage::Authentication,
    }
}
