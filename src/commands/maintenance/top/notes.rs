//! Findings about the cluster that the view shows below the members, and those for stderr.

use etcdtool_client::base::{ConnectionFlags, Suggestion, counted, message};
use etcdtool_cluster::health::{Check, Finding, Level};
use etcdtool_cluster::thresholds::ELECTIONS;

use super::output::TopOutput;

/// The maximum number of findings to show, so that there is room left for the writes.
const MAX_FINDINGS: usize = 6;

/// The findings to show below the members, worst first.
pub(super) fn notes(load: &TopOutput, flags: &ConnectionFlags) -> Vec<(Level, String)> {
    let findings = load.findings.iter().filter(|it| it.level > Level::Ok && !it.is_release_note());
    // Hide the quorum finding while there is a quorum, because the summary line already shows the
    // number of voters.
    let findings = findings.filter(|it| it.check != Check::Quorum || !load.has_quorum);
    let mut notes: Vec<_> =
        findings.map(|finding| (finding.level, finding.sentence().render(flags))).collect();
    if load.elections > 0 {
        notes.push(elections(load));
        notes.sort_by_key(|(level, _)| std::cmp::Reverse(*level));
    }
    if notes.len() > MAX_FINDINGS {
        let more = notes.len() - (MAX_FINDINGS - 1);
        notes.truncate(MAX_FINDINGS - 1);
        let note = message!("{more} more: see `{}`", Suggestion::on_cluster("health"));
        notes.push((Level::Ok, note.render(flags)));
    }
    notes
}

/// The note on recent elections. Each restarted voter explains one of them, so that a rolling
/// restart is no warning.
fn elections(load: &TopOutput) -> (Level, String) {
    let unexplained = load.elections.saturating_sub(load.restarted_voters);
    let level = ELECTIONS.severity(unexplained as f64).into();

    let elections = counted(load.elections, "election", "elections");
    let text = match load.restarted_voters {
        0 => format!("{elections} within 15 minutes"),
        count => {
            let voters = counted(count, "voter", "voters");
            format!("{elections} within 15 minutes, and {voters} restarted")
        }
    };
    (level, text)
}

/// Warnings that a document's numbers do not cover all servers, because of unreachable members or
/// copies of members.
pub(super) fn warnings(load: &TopOutput) -> Vec<String> {
    let is_uncovered = |it: &&Finding| {
        it.level == Level::Critical || it.level == Level::Unknown && it.member.is_some()
    };
    // Include the quorum finding if no member is known, as happens when a tunnel is not open.
    load.findings
        .iter()
        .filter(|it| {
            it.check == Check::Members && is_uncovered(it)
                || it.check == Check::Quorum && load.members.is_empty()
        })
        .map(|it| it.message.clone())
        .collect()
}
