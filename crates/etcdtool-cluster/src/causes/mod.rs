//! The causes of a slow or broken cluster, each with its evidence and its remedy.

mod live;
pub mod safety;
mod separate;
mod start;
#[cfg(test)]
mod tests;

use schemars::JsonSchema;
use serde::Serialize;

pub use self::start::Sources;
use etcdtool_client::base::{Message, Suggestion, message};

use crate::health::{Check, Finding, Level, Observation};

/// The cause ID for a member that does not respond. Its log or its files can show why.
pub(crate) const MEMBER_DOWN: &str = "member-down";
/// The cause ID for a cluster without a majority.
pub(crate) const NO_QUORUM: &str = "no-quorum";

/// The remedy for overload. On Kubernetes all requests come from the API servers, which must keep
/// running.
const THROTTLE: &str = "throttle the client; if it is a Kubernetes API server, leave it running and throttle its caller instead";

/// A reason why the cluster is slow, or why a member does not work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// A stable identifier, listed in docs/causes.md.
    pub id: &'static str,
    /// Name of the member, or its ID; `None` for the whole cluster, or if it is unknown.
    pub member: Option<String>,
    /// The cause as a sentence.
    pub summary: String,
    /// The measurements or log lines that show the cause.
    pub evidence: Vec<String>,
    /// Steps that help immediately.
    pub now: Vec<RemedyAction>,
    /// Steps that fix the problem permanently.
    pub then: Vec<RemedyAction>,
}

/// A step of a remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyAction {
    /// A command of this program.
    Tool(Suggestion),
    /// A command of this program whose preconditions were not all checked. It is printed in a form
    /// that does nothing if pasted.
    Unchecked(Suggestion),
    /// Any other command, quoted for the shell.
    Shell(String),
    /// An instruction for a person.
    Advice(Message),
}

impl RemedyAction {
    pub fn advice(text: impl Into<Message>) -> Self {
        Self::Advice(text.into())
    }

    /// The last resort for a cluster without a quorum.
    fn lost_majority() -> Self {
        Self::Advice(message!(
            "if a majority is permanently lost, rebuild the cluster from a surviving member with `{}`: see `{}`",
            Suggestion::local("member recover"),
            Suggestion::local("help lost-majority")
        ))
    }
}

impl Cause {
    pub fn new(id: &'static str, member: Option<&str>, summary: impl Into<String>) -> Self {
        Self {
            id,
            member: member.map(str::to_owned),
            summary: summary.into(),
            evidence: Vec::new(),
            now: Vec::new(),
            then: Vec::new(),
        }
    }

    #[must_use]
    pub fn evidence(mut self, line: impl Into<String>) -> Self {
        self.evidence.push(line.into());
        self
    }

    #[must_use]
    pub fn now(mut self, step: RemedyAction) -> Self {
        self.now.push(step);
        self
    }

    #[must_use]
    pub fn then(mut self, step: RemedyAction) -> Self {
        self.then.push(step);
        self
    }
}

/// Something that could not be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// What was not checked, and why.
    pub subject: String,
    /// The source or flag that would close the gap, as an instruction.
    pub needs: Message,
    /// Whether this gap prevents the verdict "nothing found".
    pub is_essential: bool,
}

/// Something in a log that is no cause of the present state, but can explain an earlier problem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogNote {
    pub kind: NoteKind,
    /// The name of the log.
    pub source: String,
    /// What happened, and when.
    pub summary: String,
    /// Unix times of the first and the last line.
    pub first: Option<i64>,
    pub last: Option<i64>,
    /// The number of lines.
    pub count: u64,
    /// The last message; empty if it could contain keys or values.
    pub line: String,
}

/// What a note about a log reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NoteKind {
    /// A series of known warnings that has ended, or that belongs to an earlier start.
    Incident,
    /// A repeated warning or error for which there is no rule.
    RepeatedMessage,
    /// A request to a peer that failed during an unfinished start, or a failed transfer of the
    /// database.
    FailedRequest,
}

/// The result of all sources.
#[derive(Clone, Debug, Default)]
pub struct Diagnosis {
    /// Ordered by likelihood, the most likely first.
    pub causes: Vec<Cause>,
    pub gaps: Vec<Gap>,
    /// Notes on each log, oldest first.
    pub notes: Vec<LogNote>,
    /// What `health` finds in the same measurements.
    findings: Vec<Finding>,
}

impl Diagnosis {
    /// Diagnoses a cluster from its measurements. `seen.members` is an error if the cluster was not
    /// reached.
    pub fn of(seen: &Observation) -> Self {
        live::diagnose(seen)
    }

    /// Returns the `health` findings that need attention and are not already covered by a cause or
    /// a gap.
    pub fn further_findings(&self) -> Vec<Finding> {
        let is_named = |finding: &Finding| {
            let restates = |cause: &Cause| match cause.id {
                NO_QUORUM => {
                    [Check::Quorum, Check::Members, Check::Leader].contains(&finding.check)
                }
                MEMBER_DOWN if finding.check == Check::Quorum => true,
                MEMBER_DOWN => finding.check == Check::Members && finding.member == cause.member,
                separate::ID if cause.member.is_some() => {
                    finding.check == Check::Quorum
                        || (finding.check == Check::Members && finding.member == cause.member)
                }
                _ => cause.summary == finding.message,
            };
            self.causes.iter().any(restates)
                || self.gaps.iter().any(|it| it.subject.ends_with(&finding.message))
        };
        let mut found: Vec<_> = self
            .findings
            .iter()
            .filter(|it| it.level >= Level::Warn)
            .filter(|it| !is_named(it))
            .cloned()
            .collect();
        for finding in &mut found {
            finding.command.take_if(|it| *it == Suggestion::on_cluster("diagnose"));
        }
        found
    }
}
