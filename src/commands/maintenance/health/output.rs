//! The output of `health`.

use std::collections::BTreeMap;
use std::io::{self, Write};

use etcdtool_client::base::{ConnectionFlags, MetricsText, Suggestion, time};
use etcdtool_cluster::health::{Check, Finding, Level, Observation, Verdict, unmeasured, verdict};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Audience, Cell, Id, Output, Table, Text, Tone, table};

/// The output of `health`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct HealthOutput {
    /// Whether the verdict is `healthy`.
    ok: bool,
    /// The health of the whole cluster.
    pub verdict: Verdict,
    /// Cluster ID in hex; null if no member responds.
    cluster_id: Option<Id>,
    /// Time of the measurement in UTC, as in `2027-01-31T12:00:00Z`.
    measured_at: String,
    /// The results of all checks, the worst first.
    findings: Vec<HealthFinding>,
    /// The checks that have no finding because nothing was measured. They do not affect the
    /// verdict.
    pub unmeasured: Vec<&'static str>,
    /// Unix time of the measurement, in seconds.
    #[serde(skip)]
    taken: i64,
    /// Whether the first line has the worst finding, too. Monitoring systems show only that line in
    /// lists and notifications.
    #[serde(skip)]
    pub is_for_plugin: bool,
}

/// The result of a check, and whether it counts for the verdict.
#[derive(Debug, Serialize, JsonSchema)]
struct HealthFinding {
    #[serde(flatten)]
    result: CheckResult,
    /// Whether `--exclude` leaves the finding out of the verdict.
    excluded: bool,
}

/// The result of a check.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct CheckResult {
    /// Severity of the finding.
    level: Level,
    /// Name of the check, such as `quorum` or `space`.
    check: &'static str,
    /// Name of the member, or its ID; null for the whole cluster.
    member: Option<String>,
    /// The finding as a sentence.
    message: String,
    /// When the condition began, in UTC; null if unknown.
    since: Option<String>,
    /// A command that shows more or helps; null if nothing needs attention.
    command: Option<String>,
    #[serde(skip)]
    is_release_note: bool,
    #[serde(skip)]
    is_aside: bool,
    /// The level as text and tables show it.
    #[serde(skip)]
    label: (String, Tone),
}

impl CheckResult {
    pub(crate) fn new(finding: Finding, flags: &ConnectionFlags) -> Self {
        let is_release_note = finding.is_release_note();
        let message = finding.sentence().render(flags);
        let level = finding.level.name();
        let label = if finding.is_excluded {
            (format!("{level} (excluded)"), Tone::Plain)
        } else {
            (level.to_owned(), tone(finding.level))
        };
        Self {
            is_release_note,
            is_aside: finding.is_aside,
            label,
            level: finding.level,
            check: finding.check.name(),
            member: finding.member,
            message,
            since: finding.since.map(time::date_and_time),
            command: finding.command.map(|command| command.render(flags)),
        }
    }

    pub(crate) fn line(&self) -> String {
        let (level, _) = &self.label;
        let mut line = format!("{level}: {}", self.message);
        if let Some(since) = &self.since {
            line += &format!(" since {since}");
        }
        if let Some(command) = &self.command {
            line += &format!("; run `{command}`");
        }
        line
    }
}

impl HealthOutput {
    pub fn new(seen: &Observation, findings: &[Finding], flags: &ConnectionFlags) -> Self {
        let shown = |finding: &Finding| HealthFinding {
            result: CheckResult::new(finding.clone(), flags),
            excluded: finding.is_excluded,
        };
        Self {
            ok: verdict(findings) == Verdict::Healthy,
            verdict: verdict(findings),
            unmeasured: unmeasured(seen, findings),
            cluster_id: seen.cluster_id,
            measured_at: time::date_and_time(seen.taken),
            findings: findings.iter().map(shown).collect(),
            taken: seen.taken,
            is_for_plugin: false,
        }
    }

    /// Whether the text has all notes. Scripts get fewer, because they compare a healthy cluster's
    /// output with the bare verdict.
    fn shows_all_notes(&self, audience: Audience) -> bool {
        audience.is_person() && !self.is_for_plugin
    }

    /// The notes that the text leaves out for this audience, except those about etcd's release.
    pub(super) fn notes_for_stderr(&self, audience: Audience) -> Vec<String> {
        if self.shows_all_notes(audience) {
            return Vec::new();
        }
        self.findings.iter().filter(|it| it.result.is_aside).map(|it| it.result.line()).collect()
    }
}

/// If the quorum is lost, suggests only `diagnose`, which has the remedy, because the other
/// findings are consequences.
pub(super) fn reduce_commands(findings: &mut [Finding]) {
    let is_lost =
        |finding: &Finding| finding.check == Check::Quorum && finding.level == Level::Critical;
    // Leave a single finding alone, because its command already fits its cause.
    if findings.len() < 2 || !findings.iter().any(is_lost) {
        return;
    }
    for finding in findings {
        finding.command = is_lost(finding).then(|| Suggestion::on_cluster("diagnose"));
        finding.advice = None;
    }
}

impl Output for HealthOutput {
    const HAS_METRICS: bool = true;

    /// Writes the verdict and what needs attention.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.in_tone(tone_of_verdict(self.verdict), |out| write!(out, "{}", self.verdict.name()))?;
        let shows_all_notes = self.shows_all_notes(out.audience());
        let is_shown = |it: &CheckResult| {
            let is_optional = it.is_release_note || it.is_aside;
            it.level != Level::Ok && (shows_all_notes || !is_optional)
        };
        let mut findings = self.findings.iter().filter(|it| is_shown(&it.result));
        if self.is_for_plugin
            && let Some(worst) = findings.clone().find(|it| !it.excluded)
        {
            write!(out, ": {}", worst.result.message)?;
        }
        writeln!(out)?;
        findings.try_for_each(|finding| out.sentence(&finding.result.line()))
    }

    fn metrics(&self, out: &mut Text<'_>) -> io::Result<()> {
        let mut levels: BTreeMap<_, u32> = BTreeMap::new();
        for HealthFinding { result, excluded } in &self.findings {
            let member = result.member.as_deref().unwrap_or_default();
            *levels.entry((result.check, member, result.level.name(), *excluded)).or_default() += 1;
        }
        let mut text = MetricsText::new("etcdtool_");
        text.family("health", "Whether this is the health of the cluster.");
        for verdict in Verdict::ALL {
            text.sample(&[("verdict", verdict.name())], u8::from(verdict == self.verdict));
        }
        text.family("health_findings", "Number of results of a check.");
        for ((check, member, level, is_excluded), count) in levels {
            let mut labels = vec![("check", check), ("member", member), ("level", level)];
            // Add the label only to excluded findings; otherwise users without --exclude would get
            // new time series.
            if is_excluded {
                labels.push(("excluded", "true"));
            }
            text.sample(&labels, count);
        }
        text.single("health_measured_seconds", "Unix time of the measurement.", self.taken);
        out.write_all(text.finish().as_bytes())
    }

    /// A table of all checks.
    fn table(&self) -> Table {
        let mut table = finding_rows(self.findings.iter().map(|it| &it.result));
        let verdict = Cell::new(self.verdict.name(), tone_of_verdict(self.verdict));
        table.row([verdict, "verdict".into(), "".into(), "".into(), "".into()]);
        table
    }
}

/// A table with a row per finding.
pub(crate) fn finding_rows<'a>(findings: impl IntoIterator<Item = &'a CheckResult>) -> Table {
    let table = table!(findings, |finding| {
        "LEVEL" => Cell::new(&finding.label.0, finding.label.1),
        "CHECK" => finding.check,
        "FINDING" => &finding.message,
        "SINCE" => finding.since.as_deref().unwrap_or_default(),
        "COMMAND" => Cell::command(finding.command.as_deref().unwrap_or_default()),
    });
    table.expendable(["COMMAND", "SINCE"])
}

fn tone_of_verdict(verdict: Verdict) -> Tone {
    match verdict {
        Verdict::Healthy => Tone::Good,
        _ => Tone::Bad,
    }
}

fn tone(level: Level) -> Tone {
    match level {
        Level::Ok => Tone::Good,
        Level::Note | Level::Unknown => Tone::Plain,
        Level::Warn | Level::Critical => Tone::Bad,
    }
}
