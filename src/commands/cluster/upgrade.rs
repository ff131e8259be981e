//! `upgrade check`: whether a cluster can be upgraded to the next minor version, and how.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Subcommand};
use etcdtool_backups::Address;
use etcdtool_backups::catalog::Location;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::{ConnectionFlags, Outcome};
use etcdtool_client::cluster::{Minor, Release};
use etcdtool_client::{Result, auth, kv};
use etcdtool_cluster::Survey;
use etcdtool_cluster::health::{
    Check, Finding, Level, Member, Observation, Scope, collect, describe_checks, judge, known_fault,
};
use etcdtool_cluster::settings::EtcdSettings;
use etcdtool_cluster::upgrade::{
    LocalMember, RollingUpgradeStep, Upgrade, gates, incompatible_flags, local_members,
    serves_v2_api, steps, v2_data,
};
use futures_util::future::join_all;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::health::output::{CheckResult, finding_rows};
use crate::commands::shared;
use crate::output::{Cell, Output, Printer, Table, Text};
use crate::settings::context::Context;
use crate::settings::options::location;

/// Prepare for an etcd upgrade
#[derive(Clone, Debug, Subcommand)]
pub enum UpgradeCommand {
    Check(CheckArgs),
}

const EXAMPLES: &str = "\
Examples:
  etcdtool upgrade check                    # to the next minor version
  etcdtool upgrade check --to 3.7 --flags-from /etc/systemd/system/etcd.service

It checks versions and health, and searches the settings of members on this machine for flags
that the new version does not have. Then it prints the steps with their commands. Run it again
after you restart each member. Exit code 5 if the upgrade must not start or continue, 7 if the
cluster refuses the login.";

/// Check whether the cluster can be upgraded, and print the steps
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CheckArgs {
    /// Target version, such as 3.7 or 3.7.5; by default the next minor version
    #[arg(long, value_name = "VERSION")]
    to: Option<Release>,
    /// Also search FILE for removed flags: a systemd unit, a manifest, a config file
    #[arg(long, value_name = "FILE")]
    flags_from: Vec<PathBuf>,
    /// Also check the age of the newest backup in DIR, made by 'backup create'
    #[arg(long, value_name = "DIR", value_parser = location(), value_hint = clap::ValueHint::AnyPath)]
    backups: Option<Address>,
}

impl UpgradeCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Check(args) => check(args, cx, printer).await,
        }
    }
}

async fn check(args: &CheckArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<UpgradeCheckOutput>()?;
    let mut sources = read(&args.flags_from, cx)?;
    // Rates do not matter here, so no time is spent on sampling.
    let backups = args.backups.as_ref().map(|it| Location::new(it, &cx.storage()));
    let scope = Scope { sample: Duration::ZERO, backups: backups.transpose()?, ..Scope::default() };
    let seen = collect(&scope, cx.connector()).await?;
    if seen.is_kine {
        return Err(kv::missing_in_kine("checking the upgrade", None));
    }
    let upgrade = Upgrade::new(&seen, args.to);
    let mut findings = gates(&seen, upgrade);
    if let Some(upgrade) = upgrade {
        // This finds a fault only if `--to` names a patch release, such as 3.6.4.
        if let Some((_, fault)) = known_fault(&upgrade.target()) {
            cx.reporter().warn(&fault);
        }

        let members = seen.members.as_deref().unwrap_or_default();
        let urls = members.iter().map(|it| (it.shown_name(), &it.client_urls[..]));
        let local = local_members(&Vec::from_iter(urls), cx.connector());
        if args.flags_from.is_empty() {
            findings.extend(unknown_flags(&seen, &local));
        } else if sources.is_empty() {
            let message = "--flags-from did not find any etcd settings: add the file that contains etcd's flags or variables";
            findings.push(Finding::new(Level::Critical, Check::Flags, message));
        }
        for file in &sources {
            findings.extend(incompatible_flags(file, upgrade.from, upgrade.to));
        }
        for process in &local {
            let from = version_of(process, members).unwrap_or(upgrade.from);
            findings.extend(incompatible_flags(&process.settings, from, upgrade.to));
        }

        findings.extend(Box::pin(v2_api(members, &local, upgrade, cx)).await);
        findings.extend(v2_data(&seen, &local, &sources, upgrade));
        sources.extend(local.into_iter().map(|it| it.settings));
        findings.extend(authentication(upgrade, cx).await);
        findings.sort_by_key(|it| std::cmp::Reverse(it.level));
    }
    let steps = |upgrade| steps(&seen, upgrade);
    let checked = UpgradeCheckOutput::new(upgrade, findings, steps, cx.connection_flags());
    if checked.ok {
        let mut subject = describe_checks(&seen, &judge(&seen));
        if !sources.is_empty() {
            let names: Vec<_> = sources.iter().map(|it| it.source.as_str()).collect();
            subject = format!("{subject}; the flags in {}", names.join(", "));
        }
        // Report what was checked first, so that it does not end up after the verdict's steps.
        shared::checked::report(&subject, cx, printer);
    }
    printer.print(&checked)?;
    let failure = if seen.is_login_refused() { Kind::Refused } else { Kind::ConditionNotMet };
    Outcome::unless((!checked.ok).then_some(failure))
}

fn version_of(process: &LocalMember, members: &[Member]) -> Option<Minor> {
    let member = members.iter().find(|it| it.shown_name() == process.name)?;
    member.status.as_ref().ok()?.version.parse().ok()
}

/// Asks each member whether it serves the v2 API, because its settings may be on another machine.
/// Omits the members whose local settings already show it.
async fn v2_api(
    members: &[Member],
    local: &[LocalMember],
    upgrade: Upgrade,
    cx: &Context,
) -> Vec<Finding> {
    if upgrade.from != Minor::new(3, 5) || upgrade.to <= upgrade.from {
        return Vec::new();
    }

    let connector = cx.connector();
    let survey = Survey::without_leader(connector, connector.fresh_deadline()).await;
    let requests = survey.iter().flat_map(Survey::answers).map(async |(endpoint, _)| {
        let connection = connector.connection_to([endpoint.clone()], connector.fresh_deadline());
        connection.v2_api_member().await
    });
    let serving: Vec<_> = join_all(requests).await.into_iter().flatten().collect();

    let mut findings = Vec::new();
    for member in members.iter().filter(|it| serving.contains(&it.id.to_string())) {
        if !local.iter().any(|it| it.name == member.shown_name() && it.enables_v2()) {
            findings.push(serves_v2_api(member));
        }
    }
    findings
}

/// The finding for members on other machines, whose flags could not be checked.
fn unknown_flags(seen: &Observation, local: &[LocalMember]) -> Option<Finding> {
    let others: Vec<_> = seen
        .members
        .as_deref()
        .unwrap_or_default()
        .iter()
        .map(Member::shown_name)
        .filter(|name| !local.iter().any(|it| it.name == *name))
        .collect();
    if others.is_empty() {
        return None;
    }
    let message = format!(
        "the flags of {} were not searched: run this command on each member's own machine, or use --flags-from",
        others.join(", ")
    );
    Some(Finding::new(Level::Unknown, Check::Flags, message))
}

/// Reads the etcd settings in the files. A file without any proves nothing, so it is left out with
/// a warning.
fn read(files: &[PathBuf], cx: &Context) -> Result<Vec<EtcdSettings>> {
    let mut sources = Vec::new();
    for file in files {
        let saved = SavedFile::open(file)?;
        let name = saved.name();
        let settings = EtcdSettings::of_file(name, &saved.lossy_text());
        // Warn of includes only for a single file: a copy can have any name, so any other file may
        // be the included one.
        if files.len() == 1 {
            for included in settings.included_files() {
                cx.reporter().warn(&format!(
                    "{name} takes settings from {included}: add that file with --flags-from"
                ));
            }
        }
        if settings.is_template {
            let warning =
                format!("{name} is a template, whose placeholders can hide flags: render it first");
            cx.reporter().warn(&warning);
        }
        if settings.is_empty() {
            let warning = format!("{name} has no etcd settings: check that it is the right file");
            cx.reporter().warn(&warning);
        } else {
            sources.push(settings);
        }
    }
    Ok(sources)
}

/// Forbids a rolling upgrade from 3.4 with authentication on, because 3.5 writes auth log entries
/// that 3.4 cannot read.
async fn authentication(upgrade: Upgrade, cx: &Context) -> Option<Finding> {
    if upgrade.from != Minor::new(3, 4) {
        return None;
    }
    let message = match auth::has_authentication(&cx.silent_connection()).await {
        Ok(false) => return None,
        Ok(true) => "authentication is on, so 3.4 and 3.5 members cannot run together: stop all members, then start them with 3.5".to_owned(),
        Err(error) => format!("could not check whether authentication is on, which would rule out a rolling upgrade: {}", error.reason()),
    };
    Some(Finding::new(Level::Critical, Check::Authentication, message))
}

/// The output of `upgrade check`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct UpgradeCheckOutput {
    /// Whether the upgrade can start, or continue.
    ok: bool,
    /// The lowest minor version of a member; null if it is not known.
    from: Option<String>,
    /// The minor version to upgrade to; null if it is not known.
    to: Option<String>,
    /// What needs attention; a `critical` finding prevents the upgrade.
    findings: Vec<CheckResult>,
    /// The steps that are left; empty if the upgrade is not allowed or complete.
    steps: Vec<UpgradeStep>,
    #[serde(skip)]
    upgrade: Option<Upgrade>,
}

/// A step of an upgrade.
#[derive(Debug, Serialize, JsonSchema)]
struct UpgradeStep {
    /// What to do.
    action: String,
    /// Name of the member to restart; null for a command that can run anywhere.
    member: Option<String>,
    /// The command to run.
    command: String,
}

impl UpgradeCheckOutput {
    /// `upgrade` is none if no member has returned its version. `steps` is called if the upgrade
    /// can start.
    pub fn new(
        upgrade: Option<Upgrade>,
        findings: Vec<Finding>,
        steps: impl FnOnce(Upgrade) -> Vec<RollingUpgradeStep>,
        flags: &ConnectionFlags,
    ) -> Self {
        let is_critical = |finding: &Finding| finding.level == Level::Critical;
        let allowed = upgrade.is_some() && !findings.iter().any(is_critical);
        let remaining = match upgrade {
            Some(upgrade) if allowed => steps(upgrade),
            _ => Vec::new(),
        };
        let steps = remaining.into_iter().map(|step| UpgradeStep {
            command: step.command.render(flags),
            action: step.action,
            member: step.member,
        });
        Self {
            ok: allowed,
            from: upgrade.map(|upgrade| upgrade.from.to_string()),
            to: upgrade.map(|upgrade| upgrade.to.to_string()),
            findings: findings.into_iter().map(|it| CheckResult::new(it, flags)).collect(),
            steps: steps.collect(),
            upgrade,
        }
    }

    fn headline(&self) -> String {
        let Some(upgrade) = self.upgrade else {
            return "the versions of the members are unknown: do not upgrade".to_owned();
        };
        let from = upgrade.from;
        let to = upgrade.to;
        let target = upgrade.target();
        match (from == to && upgrade.is_complete, self.ok) {
            (true, true) => format!("all members run etcd {to}"),
            (true, false) => format!("all responding members run etcd {to}"),
            (false, true) => format!("from etcd {from} to {target}: the upgrade can start"),
            (false, false) => format!("from etcd {from} to {target}: do not upgrade"),
        }
    }
}

impl Output for UpgradeCheckOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.sentence(&self.headline())?;
        for finding in &self.findings {
            out.sentence(&finding.line())?;
        }
        for (number, step) in (1..).zip(&self.steps) {
            out.sentence(&format!("{number}. {}: `{}`", step.action, step.command))?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        let mut table = finding_rows(&self.findings);
        for (number, step) in (1..).zip(&self.steps) {
            let cells = [
                format!("step {number}"),
                String::new(),
                step.action.clone(),
                String::new(),
                step.command.clone(),
            ];
            table.row(cells.map(Cell::from));
        }
        let verdict = if self.ok { "allowed" } else { "refused" };
        let cells = ["", &self.headline(), "", ""].map(Cell::from);
        table.row([Cell::verdict(verdict, self.ok)].into_iter().chain(cells));
        table
    }
}
