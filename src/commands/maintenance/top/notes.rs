//! Findings about the cluster that the view shows below the members, and those for stderr.

use etcdtool_client::base::{ConnectionFlags, Suggestion, counted, message};
use etcdtool_cluster::health::{Finding, Level, MEMBERS, QUORUM};
use etcdtool_cluster::thresholds::ELECTIONS;

use super::output::TopOutput;

/// Number of findings: the others would leave no room for the writes.
const MAX_FINDINGS: usize = 6;

/// The worst first.
pub(super) fn notes(load: &TopOutput, flags: &ConnectionFlags) -> Vec<(Level, String)> {
    let findings = load
        .findings
        .iter()
        .filter(|it| it.level > Level::Ok && !it.is_release_note());
    // With a quorum, the summary has the number of voters.
    let findings = findings.filter(|it| it.check != QUORUM || !load.has_quorum);
    let mut notes: Vec<_> = findings
        .map(|finding| (finding.level, finding.sentence().render(flags)))
        .collect();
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

/// The reasons why the numbers of a document do not cover all servers: members that are not reached, and copies.
pub(super) fn warnings(load: &TopOutput) -> Vec<String> {
    let is_uncovered = |it: &&Finding| {
        it.level == Level::Critical || it.level == Level::Unknown && it.member.is_some()
    };
    // Behind a tunnel that is not open, no member is known.
    let findings = load.findings.iter();
    findings
        .filter(|it| {
            it.check == MEMBERS && is_uncovered(it) || it.check == QUORUM && load.members.is_empty()
        })
        .map(|it| it.message.clone())
        .collect()
}
