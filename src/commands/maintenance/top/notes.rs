//! Findings about the cluster that the view shows below the members, and those for stderr.

use etcdtool_client::base::{ConnectionFlags, Suggestion, counted, message};
use etcdtool_cluster::health::{Finding, Level, MEMBERS, QUORUM};
use etcdtool_cluster::thresholds::ELECTIONS;

use super::output::TopOutput;

/// The maximum number of findings to show, so that there is room left for the writes.
const MAX_FINDINGS: usize = 6;

/// The findings to show below the members, worst first.
pub(super) fn notes(load: &TopOutput, flags: &ConnectionFlags) -> Vec<(Level, String)> {
    let findings = load.findings.iter().filter(|it| it.level > Level::Ok && !it.is_release_note());
    // Hide the quorum finding while there is a quorum, because the summary line already shows the
    // number of voters.
    let findings = findings.filter(|it| it.check != QUORUM || !load.has_quorum);
    let mut notes: Vec<_> =
        findings.map(|finding| (finding.level, finding.sentence().render(flags))).collect();
    if load.elections > 0 {
        let elections = counted(load.elections as u64, "election", "elections");
        let level = ELECTIONS.severity(load.elections as f64).into();
        notes.push((level, format!("{elections} within 15 minutes")));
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
            it.check == MEMBERS && is_uncovered(it) || it.check == QUORUM && load.members.is_empty()
        })
        .map(|it| it.message.clone())
        .collect()
}
