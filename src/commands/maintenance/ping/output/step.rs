//! A step of a connection.

use std::time::Duration;

use etcdtool_client::base::ConnectionFlags;
use etcdtool_client::base::error::Stage;
use etcdtool_client::maintenance::{StepOutcome, StepReport};
use etcdtool_client::{ConnectionStep, Error};
use schemars::JsonSchema;
use serde::Serialize;

/// A step of the connection.
#[derive(Serialize, JsonSchema)]
pub(super) struct StepView<'a> {
    /// The step.
    pub(super) step: ConnectionStep,
    /// Result of the step.
    pub(super) result: StepResult,
    /// Duration in seconds; null for a skipped step.
    pub(super) took_seconds: Option<f64>,
    /// Details; may be empty.
    detail: String,
    /// Why the step failed; null if it did not.
    error: Option<StepError<'a>>,
}

/// The result of a step.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum StepResult {
    /// The step succeeded.
    Ok,
    /// The step was not necessary or not possible.
    Skipped,
    /// The step failed.
    Failed,
}

/// Why a step failed.
#[derive(Serialize, JsonSchema)]
struct StepError<'a> {
    /// The stage, as in the errors of other commands.
    stage: Option<Stage>,
    /// The reason.
    message: &'a str,
    /// What to do about it.
    hint: Option<String>,
}

impl<'a> StepView<'a> {
    /// `member` describes the member, for the step that requests its status.
    pub(super) fn new(
        taken: &'a StepReport,
        member: Option<&str>,
        flags: &ConnectionFlags,
    ) -> Self {
        let (result, error) = match &taken.outcome {
            StepOutcome::Ok => (StepResult::Ok, None),
            StepOutcome::Skipped => (StepResult::Skipped, None),
            StepOutcome::Failed(error) => (StepResult::Failed, Some(StepError::new(error, flags))),
        };
        let detail = match member {
            Some(member) if taken.step == ConnectionStep::Status => member,
            _ => &taken.detail,
        };
        Self {
            step: taken.step,
            result,
            took_seconds: taken.took.as_ref().map(Duration::as_secs_f64),
            detail: detail.to_owned(),
            error,
        }
    }

    /// The error, its hint and the details.
    pub(super) fn details(&self) -> Vec<String> {
        let mut details = Vec::new();
        if let Some(error) = &self.error {
            // The stage is left out if it only repeats the step.
            details.push(match error.stage.map(|stage| stage.to_string()) {
                Some(stage) if stage.to_lowercase() != name(self.step) => {
                    format!("{stage}: {}", error.message)
                }
                _ => error.message.to_owned(),
            });
            if let Some(hint) = &error.hint {
                details.push(format!("hint: {hint}"));
            }
        }
        if !self.detail.is_empty() {
            details.push(self.detail.clone());
        }
        details
    }
}

impl<'a> StepError<'a> {
    fn new(error: &'a Error, flags: &ConnectionFlags) -> Self {
        let cause = error.causes().first();
        Self {
            stage: cause.map(|cause| cause.stage),
            message: cause.map_or(error.message(), |cause| &cause.message),
            hint: error.hint_message().map(|hint| hint.render(flags)),
        }
    }
}

impl StepResult {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Skipped => "skipped",
            Self::Failed => "failed",
        }
    }
}

/// Formats a duration, always in milliseconds, so that steps are easy to compare.
pub(super) fn milliseconds(seconds: f64) -> String {
    format!("{:.1}ms", seconds * 1e3)
}

/// The name of the step, as in JSON.
pub(super) fn name(step: ConnectionStep) -> &'static str {
    match step {
        ConnectionStep::Tunnel => "tunnel",
        ConnectionStep::Dns => "dns",
        ConnectionStep::Connect => "connect",
        ConnectionStep::Tls => "tls",
        ConnectionStep::Http2 => "http2",
        ConnectionStep::Authentication => "authentication",
        ConnectionStep::Status => "status",
        ConnectionStep::SerializableRead => "serializable_read",
        ConnectionStep::LinearizableRead => "linearizable_read",
        ConnectionStep::Gateway => "gateway",
    }
}
