//! Asks for confirmation before the first write to a protected context.

use std::sync::OnceLock;

use tokio::sync::Mutex;
use tokio::time::Instant;

use crate::base::Reporter;
use crate::base::error::{Error, Kind, Reason, Result, Stage};
use crate::base::printable;
use crate::base::prompt;

#[derive(Debug)]
pub struct Protection {
    context: String,
    /// The endpoint that matched the context, if the user did not select the context itself.
    endpoint: Option<String>,
    confirmed: Option<String>,
    /// Why a write needs confirmation; printed after the context's name.
    state: &'static str,
    asking: Mutex<()>,
    since: OnceLock<Instant>,
}

impl Protection {
    pub fn new(context: String, endpoint: Option<String>, confirmed: Option<String>) -> Self {
        Self {
            context,
            endpoint,
            confirmed,
            state: "is protected",
            asking: Mutex::new(()),
            since: OnceLock::new(),
        }
    }

    /// Protection for a context whose tunnel may lead to a different cluster.
    pub(crate) fn in_doubt(context: String, confirmed: Option<String>) -> Self {
        Self { state: "may lead to another cluster", ..Self::new(context, None, confirmed) }
    }

    /// When the user confirmed it at the terminal. The time at the prompt does not count towards
    /// the deadline.
    pub(crate) fn answered(&self) -> Option<Instant> {
        self.since.get().copied()
    }

    /// Allows a write, or prompts for the context's name first, once per command. `doing` describes
    /// the write.
    pub(crate) async fn confirm(&self, doing: &str, reporter: &Reporter) -> Result<()> {
        match &self.confirmed {
            Some(confirmed) if *confirmed == self.context => return Ok(()),
            Some(other) => {
                let reason =
                    format!("--confirm-context is set to {} instead", printable(other.as_bytes()));
                return Err(self.refused().cause(Stage::Settings, None, reason));
            }
            None => {}
        }
        let _asking = self.asking.lock().await;
        if self.answered().is_none() {
            self.ask(doing, reporter).await?;
        }
        Ok(())
    }

    /// The context name that must still be typed before the first write, for full-screen views that
    /// prompt by themselves.
    pub fn wanted_name(&self) -> Option<&str> {
        let is_open = self.confirmed.is_none() && self.answered().is_none();
        is_open.then_some(&self.context)
    }

    /// Allows writes if the user has typed the name of the context.
    pub fn accept(&self, typed: &str) -> Result<()> {
        if typed.trim() != self.context {
            let message = format!(
                "that does not match the context name {}: nothing was changed",
                self.context
            );
            return Err(match typed.trim() {
                "" => Error::declined(message),
                _ => Error::new(Kind::ConditionNotMet, message).with_reason(Reason::Declined),
            });
        }
        let _ = self.since.set(Instant::now());
        Ok(())
    }

    #[expect(clippy::disallowed_methods, reason = "--yes must not skip this prompt")]
    async fn ask(&self, doing: &str, reporter: &Reporter) -> Result<()> {
        if !reporter.is_terminal() {
            return Err(self.refused().hint(format!(
                "without a terminal, confirm with --confirm-context '{}'",
                self.context
            )));
        }
        let belongs = match &self.endpoint {
            Some(endpoint) => format!("{endpoint} belongs to it, and "),
            None => String::new(),
        };
        let prompt_text = format!(
            "The context '{}' {}: {belongs}{doing} needs confirmation.\nType the name of the context to continue: ",
            self.context, self.state
        );
        let reporter = reporter.clone();
        // Prompt in another thread, so that signals are still handled.
        let prompted = tokio::task::spawn_blocking(move || {
            prompt::line_from_terminal(|| reporter.prompt(&prompt_text))
        });
        let answer = prompted.await.map_err(|error| {
            Error::failed("the confirmation prompt failed").local_cause(error.to_string())
        })?;
        match answer {
            Ok(typed) => self.accept(&typed),
            Err(error) => Err(self.refused().because(&error)),
        }
    }

    fn refused(&self) -> Error {
        let Self { context, state, .. } = self;
        let belongs = match &self.endpoint {
            Some(endpoint) => format!(", and {endpoint} belongs to it"),
            None => String::new(),
        };
        Error::usage(format!(
            "the context {context} {state}{belongs}: confirm writes with its name"
        ))
    }
}
