//! `downgrade status`

use std::io;

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_cluster::Survey;
use etcdtool_cluster::downgrade::{Phase, Progress, version};
use schemars::JsonSchema;
use serde::Serialize;

use super::output::MemberVersion;
use crate::output::{Output, Table, Text, table};
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool downgrade status
  etcdtool downgrade status -o json | jq -r .next_member

Run it again after each step. Exit code 6 if a member does not respond or has no leader.";

/// Show a downgrade's progress and the next step
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct StatusArgs {}

pub(super) async fn run(cx: &Context) -> Result<DowngradeStatusOutput> {
    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    let progress = Progress::of(&survey);

    // Mixed versions can go back without a downgrade, so check the flags in that case too.
    let oldest = survey.members.iter().filter_map(version).min();
    if let Some(target) = progress.target.or(oldest) {
        super::flags::warn(&survey, target, cx);
    }

    Ok(DowngradeStatusOutput {
        phase: progress.phase,
        target_version: progress.target.map(|target| target.to_string()),
        members: survey.members.iter().map(MemberVersion::from).collect(),
        next_member: progress.next_member,
        next_step: progress.next_step.render(cx.connection_flags()),
    })
}

/// The output of `downgrade status`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DowngradeStatusOutput {
    /// Phase of the downgrade.
    phase: Phase,
    /// Minor version to downgrade to; null if no member that responds reports a downgrade.
    target_version: Option<String>,
    /// The members' versions.
    members: Vec<MemberVersion>,
    /// Name of the member to restart with the target version; null unless the phase is `replacing`.
    next_member: Option<String>,
    /// What to do next.
    next_step: String,
}

impl DowngradeStatusOutput {
    fn headline(&self) -> String {
        let state = match self.phase {
            Phase::None => return "no downgrade is in progress".to_owned(),
            Phase::Converting => "the members are converting their data",
            Phase::Replacing => "the data is converted",
            Phase::Finishing => "all members run that version",
            Phase::Unknown => "the state is unknown",
        };
        match &self.target_version {
            Some(target) => format!("downgrade to {target}: {state}"),
            None => state.to_owned(),
        }
    }
}

impl Output for DowngradeStatusOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.sentence(&self.headline())?;
        for member in &self.members {
            out.sentence(&format!("  {member}"))?;
        }
        out.sentence(&format!("next: {}", self.next_step))
    }

    fn table(&self) -> Table {
        let members: Vec<_> = self.members.iter().map(ToString::to_string).collect();
        table!("STATE" => self.headline(), "MEMBERS" => members.join("\n"), "NEXT" => &self.next_step)
    }

    fn failure(&self) -> Option<Kind> {
        (self.phase == Phase::Unknown).then_some(Kind::Unhealthy)
    }
}
