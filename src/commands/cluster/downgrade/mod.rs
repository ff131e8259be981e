//! `downgrade`: prepares the cluster for members of the previous minor version.

mod flags;
pub mod output;
pub mod status;

use std::time::Duration;

use clap::{Args, Subcommand};
use etcd_client::proto::PbDowngradeResponse;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, message, printable};
use etcdtool_client::cluster::Minor;
use etcdtool_client::{Connection, Error, Result, maintenance};
use etcdtool_cluster::downgrade::{WAY_TO_3_4, has_converted, version};
use etcdtool_cluster::{MemberStatus, Survey, naming};
use tokio::time::{Instant, sleep};

use self::output::{DowngradeAction, DowngradeOutput};
use crate::commands::shared::lost_response;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Downgrade the cluster to the previous minor version
#[derive(Clone, Debug, Subcommand)]
pub enum DowngradeCommand {
    Status(status::StatusArgs),
    Validate(ValidateArgs),
    Enable(EnableArgs),
    Cancel(CancelArgs),
}

const VALIDATE_EXAMPLES: &str = "\
Examples:
  etcdtool downgrade validate 3.6
  etcdtool downgrade validate 3.6 -o json | jq '.members[].version'

A cluster can be downgraded by one minor version at a time. This changes nothing. Needs etcd 3.5
or later.";

/// Check whether the cluster can be downgraded to a version
#[derive(Args, Clone, Debug)]
#[command(after_help = VALIDATE_EXAMPLES)]
pub struct ValidateArgs {
    /// Target version, such as 3.6
    #[arg(value_name = "TARGET_VERSION")]
    version: String,
}

const ENABLE_EXAMPLES: &str = "\
Examples:
  etcdtool downgrade enable 3.6
  etcdtool downgrade enable 3.6 --dry-run    # as 'downgrade validate'

It waits until all members have converted their data for the target version. Then replace the etcd
binary on one member at a time. 'downgrade cancel' cancels it. Save a snapshot first. Needs
etcd 3.6 or later. Exit code 5 if a member has not converted its data within a minute.";

/// Start a downgrade, so that members can run the previous minor version
#[derive(Args, Clone, Debug)]
#[command(after_help = ENABLE_EXAMPLES)]
pub struct EnableArgs {
    /// Target version, such as 3.6
    #[arg(value_name = "TARGET_VERSION")]
    version: String,
    #[command(flatten)]
    guard: GuardOptions,
}

const CANCEL_EXAMPLES: &str = "\
Examples:
  etcdtool downgrade cancel

Needs etcd 3.5 or later; 3.5 reports an error if no downgrade is enabled (exit code 5).";

/// Cancel a downgrade
#[derive(Args, Clone, Debug)]
#[command(after_help = CANCEL_EXAMPLES)]
pub struct CancelArgs {}

impl DowngradeCommand {
    /// The action and the target version, or `None` for `downgrade status`, which sends no
    /// downgrade request.
    pub(crate) fn action(&self) -> Option<(DowngradeAction, Option<&str>)> {
        match self {
            Self::Status(_) => None,
            Self::Validate(args) => Some((DowngradeAction::Validate, Some(&args.version))),
            Self::Enable(args) => Some((DowngradeAction::Enable, Some(&args.version))),
            Self::Cancel(_) => Some((DowngradeAction::Cancel, None)),
        }
    }

    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        let Some((mut action, target)) = self.action() else {
            return printer.run(status::run(cx)).await;
        };
        if target == Some("") {
            return Err(Error::usage("target version not provided"));
        }
        printer.check::<DowngradeOutput>()?;
        let survey = show_versions(cx).await?;
        if let Some(target) = target {
            refuse_repeated(&survey, target)?;
        }
        if matches!(self, Self::Enable(_)) {
            refuse_missing_members(&survey)?;
            if target.is_some_and(|it| it.parse::<Minor>().is_ok()) {
                refuse_without_conversion(&survey)?;
            }
        }
        if let Some(Ok(target)) = target.map(str::parse) {
            flags::warn(&survey, target, cx);
        }

        let mut connection = cx.connection();
        if let (Self::Enable(args), Some(target)) = (self, target) {
            if args.guard.dry_run {
                action = DowngradeAction::Validate;
            } else if cx.must_ask(args.guard) {
                // Validate first, so that the user is not asked to confirm a downgrade that etcd
                // would refuse.
                let valid = maintenance::validate_downgrade(&connection, target).await?;
                let present = valid.version;
                cx.agree(&format!("Downgrade the cluster from {present} to {target}?"))?;
                connection = cx.connection_after_prompt();
            }
        }
        let response = match target {
            Some(target) => request(action, target, &connection).await?,
            None => Box::pin(cancel(&survey, &connection, cx)).await?,
        };
        let downgrade = DowngradeOutput::new(action, target, response, &survey.members);
        printer.print(&downgrade)?;
        if let (DowngradeAction::Enable, Some(target)) = (action, target) {
            // The server has accepted this version.
            let target = target.parse().map_err(Error::usage)?;
            wait_for_conversion(target, cx).await?;
            let message = message!(
                "now replace the etcd binary on each member with the newest {target}, one at a time: `{}` shows which member is next",
                Suggestion::on_cluster("downgrade status")
            );
            cx.reporter().status(&message);
        }
        Ok(Outcome::DONE)
    }
}

pub(crate) async fn request(
    action: DowngradeAction,
    target: &str,
    connection: &Connection,
) -> Result<PbDowngradeResponse> {
    match action {
        DowngradeAction::Validate => maintenance::validate_downgrade(connection, target).await,
        DowngradeAction::Enable => maintenance::enable_downgrade(connection, target).await,
        DowngradeAction::Cancel => maintenance::cancel_downgrade(connection).await,
    }
}

/// Cancels the downgrade. etcd 3.5 applies that request but never answers it, so a timeout is
/// followed by a check.
async fn cancel(
    survey: &Survey,
    connection: &Connection,
    cx: &Context,
) -> Result<PbDowngradeResponse> {
    let answer = maintenance::cancel_downgrade(connection).await;
    let Some(oldest) = survey.members.iter().filter_map(version).min() else {
        return answer;
    };

    // etcd validates a further downgrade only if none is enabled, so success is the proof.
    let further = Minor::new(oldest.major, oldest.minor.saturating_sub(1)).to_string();
    let find_applied =
        async |reading: &Connection| match maintenance::validate_downgrade(reading, &further).await
        {
            Err(error) if error.kind() == Kind::ConditionNotMet => Ok(None),
            validated => validated.map(Some),
        };
    lost_response::recover(cx, connection, answer, find_applied).await
}

/// Fails if this downgrade is already enabled. The server would only say that the target version is
/// invalid.
fn refuse_repeated(survey: &Survey, target: &str) -> Result<()> {
    let statuses = survey.members.iter().filter_map(MemberStatus::status);
    let mut downgrades = statuses.filter_map(|it| it.downgrade_info.as_ref());
    let is_same = |version: &str| matches!((version.parse::<Minor>(), target.parse()), (Ok(one), Ok(other)) if one == other);
    if !downgrades.any(|it| it.enabled && is_same(&it.target_version)) {
        return Ok(());
    }
    let message = format!("the downgrade to {target} is already enabled");
    Err(Error::blocked(message).hint(message!(
        "replace the etcd binary on each member, one at a time; `{}` cancels the downgrade",
        Suggestion::on_cluster("downgrade cancel")
    )))
}

/// Refuses to downgrade etcd 3.5. It would accept the request without converting its data, and then
/// no member of any version could start again.
fn refuse_without_conversion(survey: &Survey) -> Result<()> {
    let mut statuses = survey.members.iter().filter_map(MemberStatus::status);
    let is_3_5 = |version: &str| version.parse() == Ok(Minor::new(3, 5));
    let Some(old) = statuses.find(|it| is_3_5(&it.version)) else {
        return Ok(());
    };
    let message = format!(
        "etcd {} cannot be downgraded with this command: its members would not start again",
        old.version
    );
    Err(Error::blocked(message).hint(WAY_TO_3_4))
}

/// Fails if a member does not respond, because members convert their data only once all of them
/// have agreed.
fn refuse_missing_members(survey: &Survey) -> Result<()> {
    let missing: Vec<_> = survey
        .members
        .iter()
        .filter(|it| it.status().is_none())
        .map(|it| naming::name(&it.member))
        .collect();
    if missing.is_empty() {
        return Ok(());
    }
    let message = format!("no response from {}", missing.join(", "));
    let hint = "a downgrade needs all members: start those that are down, or add the addresses of the unreachable ones to --endpoints";
    Err(Error::blocked(message).hint(hint))
}

/// How long members may take to convert their data, which they usually do within 10 seconds.
const CONVERSION_TIME: Duration = Duration::from_mins(1);
const PAUSE: Duration = Duration::from_millis(250);

/// Waits until all members have converted their data, because the older etcd cannot start on
/// unconverted data.
async fn wait_for_conversion(target: Minor, cx: &Context) -> Result<()> {
    let reporter = cx.reporter();
    reporter.status("waiting until all members have converted their data");

    let start = Instant::now();
    loop {
        let survey = Survey::of(cx.connector(), cx.connector().fresh_deadline()).await;
        let problem = match survey {
            Ok(survey) => {
                let left: Vec<_> = survey
                    .members
                    .iter()
                    .filter(|it| !has_converted(it, target))
                    .map(|it| naming::name(&it.member))
                    .collect();
                if left.is_empty() {
                    return Ok(());
                }
                format!("the data of {} has not been converted", left.join(", "))
            }
            Err(error) => error.reason(),
        };

        if start.elapsed() >= CONVERSION_TIME {
            let message = format!("the downgrade is enabled, but {problem}");
            let hint = message!(
                "replace a member's etcd binary only when `{}` shows storage version {target}",
                Suggestion::on_cluster("downgrade status")
            );
            return Err(Error::timed_out(message).hint(hint));
        }
        sleep(PAUSE).await;
    }
}

/// Prints the versions of the members on stderr.
async fn show_versions(cx: &Context) -> Result<Survey> {
    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    for seen in &survey.members {
        let state = match seen.status() {
            Some(status) if status.storage_version.is_empty() => status.version.clone(),
            Some(status) => format!("{}, storage {}", status.version, status.storage_version),
            None => seen.answer.as_ref().err().map(Error::reason).unwrap_or_default(),
        };
        let name = naming::name(&seen.member);
        let state = printable(state.as_bytes());
        cx.reporter().status(&format!("  {name}: {state}"));
    }
    Ok(survey)
}
