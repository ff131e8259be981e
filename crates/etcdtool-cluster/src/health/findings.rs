//! Findings, and the verdict that follows from them.

use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::{Message, Suggestion, message, readable_duration};
use etcdtool_client::identify_reported;
use schemars::JsonSchema;
use serde::Serialize;

use super::check::Check;
use super::observation::{Member, Observation};
use crate::thresholds::Severity;

/// The remedy for a check that the cluster has refused for this reason.
pub(crate) fn login_advice(reason: &str, seen: &Observation) -> &'static str {
    match identify_reported(reason) {
        Some(ServerError::WrongPassword | ServerError::NoPassword) => {
            "check the user name and password"
        }
        Some(ServerError::UsersChanged) => "get a new token, or log in with --user",
        Some(ServerError::PermissionDenied) => "log in as a user with the root role",
        Some(ServerError::NoUser) if seen.has_client_certificate => {
            "log in with --user, or run etcd with --client-cert-auth, so that it takes the user from the client certificate"
        }
        // Any user is usually enough, and advising root would put its password into CI jobs.
        _ => "log in with --user",
    }
}

/// How bad a finding is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    /// No problem was found.
    #[default]
    Ok,
    /// Does not affect the verdict, but is slower than it should be, or has a rare fault.
    Note,
    /// Not measured.
    Unknown,
    /// The cluster works, but needs attention.
    Warn,
    /// The cluster does not work, or is about to stop working.
    Critical,
}

impl From<Severity> for Level {
    fn from(severity: Severity) -> Self {
        match severity {
            Severity::Normal => Self::Ok,
            Severity::Warning => Self::Warn,
            Severity::Critical => Self::Critical,
        }
    }
}

impl Level {
    pub fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Note => "note",
            Self::Unknown => "unknown",
            Self::Warn => "warn",
            Self::Critical => "critical",
        }
    }
}

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub level: Level,
    pub check: Check,
    /// Name of the member, or its ID; `None` for the whole cluster.
    pub member: Option<String>,
    /// A sentence that names the member.
    pub message: String,
    /// Unix time in seconds; `None` if it cannot be derived.
    pub since: Option<i64>,
    /// The command that helps; `None` if nothing needs attention.
    pub command: Option<Suggestion>,
    /// A further remedy, which follows the message.
    pub advice: Option<Message>,
    /// Whether the user has excluded the check from the verdict.
    pub is_excluded: bool,
    /// Whether this is a note that `health` keeps out of a script's stdout.
    pub is_aside: bool,
}

impl Finding {
    pub fn new(level: Level, check: Check, message: impl Into<String>) -> Self {
        Self {
            level,
            check,
            member: None,
            message: message.into(),
            since: None,
            command: None,
            advice: None,
            is_excluded: false,
            is_aside: false,
        }
    }

    /// A finding about a member, whose name stands before `message`.
    pub(crate) fn of(
        member: &Member,
        level: Level,
        check: Check,
        message: impl std::fmt::Display,
    ) -> Self {
        let name = member.shown_name();
        let message = format!("{name} {message}");
        Self { member: Some(name), ..Self::new(level, check, message) }
    }

    /// Whether the finding is a note about the release of etcd, which stays until the next upgrade.
    pub fn is_release_note(&self) -> bool {
        self.level == Level::Note && self.check == Check::Versions
    }

    /// Keeps a note out of a script's stdout, because a sound cluster can have the note for good,
    /// and scripts compare stdout with `healthy`. Changes no finding of another level.
    #[must_use]
    pub(super) fn aside(self) -> Self {
        Self { is_aside: self.level == Level::Note, ..self }
    }

    #[must_use]
    pub fn since(self, time: Option<i64>) -> Self {
        Self { since: time, ..self }
    }

    #[must_use]
    pub fn command(self, command: Suggestion) -> Self {
        Self { command: (self.level != Level::Ok).then_some(command), ..self }
    }

    #[must_use]
    pub fn advice(self, advice: Message) -> Self {
        Self { advice: Some(advice), ..self }
    }

    /// The message with the advice.
    pub fn sentence(&self) -> Message {
        match &self.advice {
            Some(advice) => message!("{}; {}", &self.message, advice),
            None => Message::from(&self.message),
        }
    }
}

/// Selects which of one check's per-member findings to report: all that need attention, or else the
/// one with the highest measured value.
pub(super) fn notable(findings: impl Iterator<Item = (f64, Finding)>) -> Vec<Finding> {
    let (good, bad): (Vec<_>, Vec<_>) = findings.partition(|(_, it)| it.level == Level::Ok);
    let highest = good.into_iter().max_by(|one, other| one.0.total_cmp(&other.0));
    if bad.is_empty() {
        highest.into_iter().map(|(_, finding)| finding).collect()
    } else {
        bad.into_iter().map(|(_, finding)| finding).collect()
    }
}

/// A duration with three digits, such as `2.15ms` or `3h20m0s`.
pub(crate) fn readable(seconds: f64) -> String {
    readable_duration(Duration::try_from_secs_f64(seconds).unwrap_or_default())
}

/// The health of the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// No finding is `warn` or `critical`.
    Healthy,
    /// The worst finding is `warn`.
    Degraded,
    /// A finding is `critical`.
    Unhealthy,
    /// The quorum, a member or the requested comparison of the data could not be checked.
    Unknown,
}

impl Verdict {
    pub const ALL: [Self; 4] = [Self::Healthy, Self::Degraded, Self::Unhealthy, Self::Unknown];

    pub fn name(self) -> &'static str {
        match self {
            Self::Healthy => "healthy",
            Self::Degraded => "degraded",
            Self::Unhealthy => "unhealthy",
            Self::Unknown => "unknown",
        }
    }
}

pub fn verdict(findings: &[Finding]) -> Verdict {
    let has = |level| not_excluded(findings).any(|finding| finding.level == level);
    if has(Level::Critical) {
        Verdict::Unhealthy
    } else if !is_working(findings) {
        Verdict::Unknown
    } else if has(Level::Warn) {
        Verdict::Degraded
    } else if is_unknown(findings, Check::Members) {
        Verdict::Unknown
    } else {
        Verdict::Healthy
    }
}

/// Whether the cluster was shown to work. Single members may be down, or not reached from here.
pub fn is_working(findings: &[Finding]) -> bool {
    let is_open = |it: &Finding| it.level == Level::Unknown && it.check.is_needed_for_verdict();
    not_excluded(findings).all(|it| it.level < Level::Critical && !is_open(it))
}

fn is_unknown(findings: &[Finding], check: Check) -> bool {
    not_excluded(findings).any(|it| it.check == check && it.level == Level::Unknown)
}

/// The findings that count for the verdict.
pub fn not_excluded(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| !finding.is_excluded)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn root_is_advised_only_after_a_denial() {
        let seen = Observation::new(Ok(Vec::new()), Duration::ZERO);
        assert_eq!(login_advice("user name is empty", &seen), "log in with --user");
        let denial = "permission denied: 'ci' may not do this";
        assert!(login_advice(denial, &seen).contains("root"));
    }

    #[test]
    fn verdict_is_that_of_the_worst_finding() {
        let finding = |level, check| Finding::new(level, check, "");
        let optional = finding(Level::Unknown, Check::Metrics);
        let open = finding(Level::Unknown, Check::Quorum);
        let warning = finding(Level::Warn, Check::Space);
        let critical = finding(Level::Critical, Check::Alarms);
        let unreached = finding(Level::Unknown, Check::Members);
        for (findings, expected) in [
            (vec![finding(Level::Note, Check::Disk)], Verdict::Healthy),
            (vec![finding(Level::Unknown, Check::Data)], Verdict::Unknown),
            (vec![unreached.clone()], Verdict::Unknown),
            (vec![unreached, warning.clone()], Verdict::Degraded),
            (vec![optional.clone()], Verdict::Healthy),
            (vec![optional, warning.clone()], Verdict::Degraded),
            (vec![open.clone(), warning.clone()], Verdict::Unknown),
            (vec![open, warning, critical], Verdict::Unhealthy),
            (vec![finding(Level::Unknown, Check::Leader)], Verdict::Unknown),
        ] {
            assert_eq!(verdict(&findings), expected, "{findings:?}");
        }
    }

    #[test]
    fn cluster_works_with_a_warning_but_not_with_a_critical_finding() {
        assert!(is_working(&[Finding::new(Level::Warn, Check::Space, "")]));
        assert!(!is_working(&[Finding::new(Level::Critical, Check::Space, "")]));
    }

    #[test]
    fn excluded_finding_of_any_level_does_not_count() {
        for level in [Level::Unknown, Level::Warn, Level::Critical] {
            for check in [Check::Members, Check::Leader, Check::Data] {
                let excluded = Finding { is_excluded: true, ..Finding::new(level, check, "") };
                let findings = [excluded, Finding::new(Level::Warn, Check::Space, "")];
                assert_eq!(verdict(&findings[..1]), Verdict::Healthy, "{findings:?}");
                assert_eq!(verdict(&findings), Verdict::Degraded, "{findings:?}");
            }
        }
    }
}
