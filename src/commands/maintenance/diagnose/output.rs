//! The output of `diagnose`.

use std::io::{self, Write};

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{ConnectionFlags, printable, time};
use etcdtool_cluster::causes::{Cause, Diagnosis, LogNote, NoteKind, RemedyAction};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::health::output::CheckResult;
use crate::output::{Cell, Output, Table, Text, Tone, table};

/// The output of `diagnose`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DiagnoseOutput {
    /// Whether the result is `nothing_found`.
    ok: bool,
    /// Whether a cause was found.
    result: Conclusion,
    /// The causes, the most likely first.
    causes: Vec<FoundCause>,
    /// What could not be checked.
    not_checked: Vec<NotChecked>,
    /// The `health` warnings that no cause or unchecked item covers. They do not affect the result.
    pub(super) findings: Vec<CheckResult>,
    /// Other notable events in the logs, oldest first for each log. They do not affect the result.
    pub(super) log_notes: Vec<LogNoteView>,
}

/// A log event that does not cause the current state, but may explain an earlier problem.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct LogNoteView {
    /// What the note reports.
    pub(super) kind: NoteKind,
    /// Name of the log.
    source: String,
    /// What happened, and when.
    summary: String,
    /// Time of the first line, in UTC; a time without a zone is taken as UTC. Null if the log has
    /// no times.
    first: Option<String>,
    /// Time of the last line.
    last: Option<String>,
    /// Number of lines.
    pub(super) count: u64,
    /// The last message; empty if it can contain keys or values.
    message: String,
}

impl LogNoteView {
    fn new(note: LogNote) -> Self {
        Self {
            kind: note.kind,
            source: note.source,
            summary: note.summary,
            first: note.first.map(time::date_and_time),
            last: note.last.map(time::date_and_time),
            count: note.count,
            message: note.line,
        }
    }

    /// The note as a line for stderr.
    pub(super) fn line(&self) -> String {
        let colon = if self.message.is_empty() { "" } else { ": " };
        let line = format!("in {}: {}{colon}{}", self.source, self.summary, self.message);
        printable(line.as_bytes()).into_owned()
    }
}

/// Whether a cause was found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Conclusion {
    /// There is at least one cause.
    Found,
    /// The checks have run, and show no cause.
    NothingFound,
    /// No cause was found, but too little could be checked, or a symptom is unexplained.
    Unknown,
}

/// A cause with its evidence and its remedy.
#[derive(Debug, Serialize, JsonSchema)]
struct FoundCause {
    /// Stable ID, such as `disk-slow`.
    cause: &'static str,
    /// Name of the member, or its ID; null for the whole cluster, or if it is unknown.
    member: Option<String>,
    /// The cause as a sentence.
    summary: String,
    /// The measurements or log lines that show it.
    evidence: Vec<String>,
    /// How to fix it.
    remedy: Remedy,
}

/// The steps that fix a cause, in order.
#[derive(Debug, Serialize, JsonSchema)]
struct Remedy {
    /// Steps that help immediately.
    now: Vec<RemedyStep>,
    /// Steps that fix the cause permanently.
    then: Vec<RemedyStep>,
}

/// A step of a remedy.
#[derive(Debug, Serialize, JsonSchema)]
struct RemedyStep {
    /// A command, or an instruction for a person.
    text: String,
    /// Whether `text` is a command for the shell.
    is_command: bool,
    /// Whether `text` is a command, or ends with one. Wrapping could separate that from its last
    /// flags.
    #[serde(skip)]
    is_one_line: bool,
}

/// Something that could not be checked.
#[derive(Debug, Serialize, JsonSchema)]
struct NotChecked {
    /// What was not checked, and why.
    subject: String,
    /// The source or flag that is needed to check it.
    needs: String,
}

impl DiagnoseOutput {
    /// Builds the output. `flags` are the connection flags to add to suggested commands.
    pub fn new(diagnosis: Diagnosis, flags: &ConnectionFlags) -> Self {
        let findings = diagnosis.further_findings().into_iter();
        let Diagnosis { causes, gaps, notes, .. } = diagnosis;
        let result = match () {
            () if !causes.is_empty() => Conclusion::Found,
            () if gaps.iter().any(|gap| gap.is_essential) => Conclusion::Unknown,
            () => Conclusion::NothingFound,
        };
        let causes = causes.into_iter().map(|it| FoundCause::new(it, flags));
        let gaps = gaps
            .into_iter()
            .map(|gap| NotChecked { subject: gap.subject, needs: gap.needs.render(flags) });
        Self {
            ok: result == Conclusion::NothingFound,
            result,
            causes: causes.collect(),
            not_checked: gaps.collect(),
            findings: findings.map(|it| CheckResult::new(it, flags)).collect(),
            log_notes: notes.into_iter().map(LogNoteView::new).collect(),
        }
    }
}

impl FoundCause {
    fn new(cause: Cause, flags: &ConnectionFlags) -> Self {
        let step = |step: RemedyAction| {
            let is_one_line = !matches!(step, RemedyAction::Advice(_));
            let (text, is_command) = match step {
                RemedyAction::Tool(command) => (command.render(flags), true),
                RemedyAction::Unchecked(command) => {
                    (format!("run {}", command.render(flags)), false)
                }
                RemedyAction::Shell(command) => (command, true),
                RemedyAction::Advice(text) => (text.render(flags), false),
            };
            RemedyStep { text, is_command, is_one_line }
        };
        Self {
            cause: cause.id,
            member: cause.member,
            summary: cause.summary,
            evidence: cause.evidence,
            remedy: Remedy {
                now: cause.now.into_iter().map(step).collect(),
                then: cause.then.into_iter().map(step).collect(),
            },
        }
    }

    fn write(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.item("cause:", Tone::Bad, &printable(self.summary.as_bytes()))?;
        self.evidence.iter().try_for_each(|it| line(out, " ", it))?;
        for (label, steps) in [("now: ", &self.remedy.now), ("then:", &self.remedy.then)] {
            for (index, step) in steps.iter().enumerate() {
                let label = if index == 0 { label } else { "     " };
                if step.is_one_line {
                    writeln!(out, "{label} {}", printable(step.text.as_bytes()))?;
                } else {
                    line(out, label, &step.text)?;
                }
            }
        }
        Ok(())
    }
}

/// Writes a labelled line. The text is escaped, because it can contain parts of logs, keys and
/// names.
fn line(out: &mut Text<'_>, label: &str, text: &str) -> io::Result<()> {
    out.item(label, Tone::Plain, &printable(text.as_bytes()))
}

impl Output for DiagnoseOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        match self.result {
            Conclusion::Found => {}
            Conclusion::NothingFound => {
                out.in_tone(Tone::Good, |out| write!(out, "nothing found"))?;
                writeln!(out)?;
            }
            Conclusion::Unknown => writeln!(out, "unknown: these sources do not show the cause")?,
        }
        for (index, cause) in self.causes.iter().enumerate() {
            if index > 0 {
                writeln!(out)?;
            }
            cause.write(out)?;
        }
        if !self.causes.is_empty() && !self.not_checked.is_empty() {
            writeln!(out)?;
        }
        self.not_checked.iter().try_for_each(|gap| {
            line(out, "not checked:", &gap.subject)?;
            line(out, " ", &gap.needs)
        })
    }

    fn table(&self) -> Table {
        table!(&self.causes, |cause| {
            "CAUSE" => cause.cause,
            "MEMBER" => cause.member.as_deref().unwrap_or_default(),
            "SUMMARY" => &cause.summary,
            "NOW" => match cause.remedy.now.first() {
                Some(step) if step.is_command => Cell::command(&step.text),
                step => step.map_or("", |it| &it.text).into(),
            },
        })
        .if_empty("no cause was found")
    }

    fn reasons_beside_table(&self) -> Vec<String> {
        let mut reasons = Vec::new();
        if self.result == Conclusion::Unknown {
            for gap in &self.not_checked {
                let reason = format!("not checked: {}; {}", gap.subject, gap.needs);
                reasons.push(printable(reason.as_bytes()).into_owned());
            }
        }
        reasons
    }

    fn failure(&self) -> Option<Kind> {
        (self.result != Conclusion::NothingFound).then_some(Kind::Unhealthy)
    }
}
