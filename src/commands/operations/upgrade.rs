//! `upgrade check`: whether a cluster can be upgraded to the next minor version, and how.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, Subcommand};

use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result};
use crate::base::files::read_small;
use crate::client;
use crate::cluster::health::{Finding, Level, Member, Observation, Scope, collect};
use crate::cluster::upgrade::{
    LocalMember, Minor, Source, Upgrade, gates, local_members, removed_flags, steps, v2_data,
};
use crate::output::Printer;
use crate::output::operations::UpgradeCheckOutput;
use crate::settings::context::Context;

/// Prepare an upgrade of etcd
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
after each restarted member. Exit code 5 if the upgrade must not start or continue.";

/// Check whether the cluster can be upgraded, and print the steps
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CheckArgs {
    /// Minor version to upgrade to; by default the next one
    #[arg(long, value_name = "VERSION")]
    to: Option<Minor>,
    /// Also search FILE for removed flags: a systemd unit, a manifest, a config file
    #[arg(long, value_name = "FILE")]
    flags_from: Vec<PathBuf>,
    /// Also check the age of the newest backup in DIR, made by 'backup create'
    #[arg(long, value_name = "DIR")]
    backups: Option<PathBuf>,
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
    let sources = args.flags_from.iter().map(|file| read(file));
    let mut sources = sources.collect::<Result<Vec<_>>>()?;
    // Rates do not matter here.
    let scope = Scope {
        sample: Duration::ZERO,
        backups: args.backups.clone(),
        ..Scope::default()
    };
    let seen = collect(&scope, cx.connector()).await?;
    let upgrade = Upgrade::new(&seen, args.to);
    let mut findings = gates(&seen, upgrade);
    if let Some(upgrade) = upgrade {
        let local = local_members(&seen);
        if sources.is_empty() {
            findings.extend(unknown_flags(&seen, &local));
        }
        sources.extend(local.iter().map(LocalMember::source));
        findings.extend(removed_flags(&sources, upgrade.to));
        findings.extend(v2_data(&seen, &local, upgrade));
        findings.extend(authentication(upgrade, cx).await);
        findings.sort_by_key(|it| std::cmp::Reverse(it.level));
    }
    let (steps, flags) = (
        |upgrade| steps(&seen, upgrade),
        cx.settings().cluster_flags(),
    );
    let checked = UpgradeCheckOutput::new(upgrade, findings, steps, &flags);
    let failure = (!checked.allowed).then_some(Kind::ConditionNotMet);
    Outcome::of_verdict(printer.print(&checked), failure)
}

/// The members that run elsewhere, so that their flags were not searched.
fn unknown_flags(seen: &Observation, local: &[LocalMember]) -> Option<Finding> {
    let members = seen.members.as_deref().unwrap_or_default().iter();
    let names = members.map(Member::shown_name);
    let others = names.filter(|name| !local.iter().any(|it| it.name == *name));
    let others: Vec<_> = others.collect();
    (!others.is_empty()).then(|| {
        let message = format!(
            "the flags of {} were not searched: run this on their machines, or use --flags-from",
            others.join(", ")
        );
        Finding::new(Level::Unknown, "flags", message)
    })
}

fn read(file: &Path) -> Result<Source> {
    Ok(Source {
        name: file.display().to_string(),
        text: String::from_utf8_lossy(&read_small(file)?).into_owned(),
    })
}

/// etcd 3.5 writes log entries about authentication that 3.4 cannot read.
async fn authentication(upgrade: Upgrade, cx: &Context) -> Option<Finding> {
    if upgrade.from != Minor::new(3, 4) {
        return None;
    }
    let connection = cx.silent_connection();
    let mut kv = connection.kv().await.ok()?;
    let read = kv.get(client::HEALTH_KEY, None).await.map_err(Error::from);
    let is_on = read.is_err_and(|error| error.kind() == Kind::Refused);
    is_on.then(|| {
        let message = "authentication is on, so that members of 3.4 and 3.5 cannot run together: stop all members, then start them with 3.5";
        Finding::new(Level::Critical, "authentication", message)
    })
}
