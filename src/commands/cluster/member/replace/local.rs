//! `member replace --data-dir`: the member joins again on its own machine.
//!
//! The settings are changed first, so that etcd cannot bootstrap an empty cluster no matter when it
//! starts. An interrupted run is resumed from the state of the files and the member list.

use std::ffi::OsString;
use std::path::Path;

use etcd_client::proto::PbMember;
use etcdtool_client::base::{Outcome, Suggestion, message, printable, process};
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::{Endpoint, Error, Result};
use etcdtool_cluster::causes::safety;
use etcdtool_cluster::corruption::{self, Corruption, Standing, compare_members};
use etcdtool_cluster::in_place::running;
use etcdtool_cluster::join::{Change, Facts, Join, OldFiles};
use etcdtool_cluster::joining_member::initial_cluster;
use etcdtool_cluster::member_files::{MemberFiles, State, WriteVerdict};
use etcdtool_cluster::plan::MembershipPlan;
use etcdtool_cluster::set_aside::{self, SetAsidePlan};
use etcdtool_cluster::{MemberStatus, Survey, naming, write_check};

use super::super::change::{REPLACING, endpoints_without};
use super::super::set_aside::{compare, exists, move_aside, refusal, shown, warn_of_risks};
use super::local_files::{Local, read_local};
use super::{CONTINUE, ReplaceArgs, members_except, permission, replace, start};
use crate::output::{Id, Printer};
use crate::settings::context::Context;

const EARLIER_CLUSTER: &str = "the files are from another cluster, or from before a recovery or a restore, and were not compared: they may contain writes that this cluster does not have";

/// The member that is replaced, and its place in the cluster.
struct Replacement<'a> {
    name: &'a str,
    urls: Vec<String>,
    join: Join,
    /// The members apart from the old and the new one.
    others: Vec<PbMember>,
    /// The endpoints for changes of the membership.
    endpoints: Vec<Endpoint>,
}

pub(super) async fn run(
    args: &ReplaceArgs,
    (name, given_urls): (&str, Option<Vec<String>>),
    data_dir: &Path,
    start: &[OsString],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    process::check_command(start).map_err(|error| {
        error.add_hint("correct the command after --, or omit it and start etcd yourself")
    })?;
    let mut local = read_local(args, data_dir, cx)?;
    let survey = Survey::before_change(cx.connector(), cx.connector().fresh_deadline()).await?;
    let replacement = plan_replacement(args, name, given_urls, &local, &survey, cx)?;
    let Join { old, new, data } = &replacement.join;

    let corruption = Box::pin(corruption::examine(&survey, cx.connector())).await;
    let is_running = local.files.as_ref().is_some_and(|it| it.state == State::InUse);
    if let Some(new) = new
        && is_running
        && *data == OldFiles::Stays
    {
        check_running(new, &survey, &corruption, data_dir, cx)?;
        cx.reporter()
            .status(&format!("etcd is already running on {}: nothing to replace", shown(data_dir)));
        return args.promote(new, Some(&local.file.settings), cx, printer).await;
    }

    args.change.check_hashes(&corruption, old.as_ref().map(|old| old.id), cx)?;
    check_before_changes(args, &replacement, &local, cx).await?;
    Box::pin(prepare_files(args, &replacement, &mut local, survey, cx, printer)).await?;
    if args.change.is_dry_run() {
        return match new {
            Some(new) => args.promote(new, Some(&local.file.settings), cx, printer).await,
            None => Ok(Outcome::DONE),
        };
    }

    let changed = change_membership(args, &replacement, cx).await;
    let (new, all) = changed.map_err(|error| error.add_hint(CONTINUE))?;
    let changes = local.file.settings.changes(name, &replacement.urls, &all);
    let left = local.file.apply(changes, cx)?;
    start_and_promote(args, &new, &local, &left, start, cx, printer).await
}

/// Finds the old and the new member in the cluster, and classifies the files.
fn plan_replacement<'a>(
    args: &ReplaceArgs,
    name: &'a str,
    given_urls: Option<Vec<String>>,
    local: &Local<'_>,
    survey: &Survey,
    cx: &Context,
) -> Result<Replacement<'a>> {
    let settings = &local.file.settings;
    let files = local.files.as_ref();
    let urls = peer_urls(name, given_urls.or(settings.peer_urls()), survey, files)?;
    if args.settings.is_some() {
        settings.check_member(name, &urls)?;
    }

    let members: Vec<_> = survey.members.iter().map(|it| it.member.clone()).collect();
    let revisions = survey.answers().filter_map(|(_, status)| Some(status.header?.revision));
    let facts = Facts {
        name,
        urls: &urls,
        cluster_id: survey.header.unwrap_or_default().cluster_id,
        revision: revisions.max().unwrap_or(0),
        members: &members,
        files,
        own_revision: files.map_or(0, MemberFiles::revision),
        is_unwritten: files.is_some_and(write_check::is_unwritten),
        configured_urls: settings.member_urls(),
        is_forced: args.change.is_forced(),
    };
    let join = facts.plan()?;

    let old_id = join.old.as_ref().map(|old| old.id);
    let new_id = join.new.as_ref().map(|new| new.id);
    let is_other = |member: &PbMember| Some(member.id) != old_id && Some(member.id) != new_id;
    let others = members.into_iter().filter(is_other).collect();
    let endpoints = endpoints_without(old_id.unwrap_or(0), survey, cx);
    Ok(Replacement { name, urls, join, others, endpoints })
}

/// Fails if etcd would refuse the new member or this user, and warns if the directory has no data.
async fn check_before_changes(
    args: &ReplaceArgs,
    replacement: &Replacement<'_>,
    local: &Local<'_>,
    cx: &Context,
) -> Result<()> {
    let Join { old, new, .. } = &replacement.join;
    if old.is_none() && new.is_none() && !args.change.is_forced() {
        check_no_learner(&replacement.others)?;
    }
    if local.files.is_none() && new.is_none() {
        cx.reporter().warn_always(&format!(
            "{} has no data: check that etcd uses it as its data directory",
            shown(local.data_dir)
        ));
    }
    permission::check(new.as_ref(), &replacement.endpoints, args.change, cx).await
}

/// Shows the steps and asks for confirmation. Unless this is a dry run, it then changes the
/// settings, and moves the old data aside.
async fn prepare_files(
    args: &ReplaceArgs,
    replacement: &Replacement<'_>,
    local: &mut Local<'_>,
    survey: Survey,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    let Replacement { name, urls, join: Join { old, new, data }, others, .. } = replacement;
    let changes = local.file.settings.changes(name, urls, &initial_cluster(others, name, urls));
    let mut aside = plan_moves(args, local, data, cx).await?;
    local.file.check_changed(&changes, cx)?;

    let mut steps: Vec<_> = aside
        .iter()
        .flat_map(|plan| &plan.moves)
        .map(|it| format!("move {} to {}", shown(&it.from), shown(&it.to)))
        .collect();
    steps.extend(local.file.describe(&changes));

    let plan = match new {
        Some(_) => None,
        None => Some(args.plan(survey, old.as_ref(), name, urls, cx).await),
    };
    let plan_again = async |survey: Survey| {
        if old.is_none() {
            check_no_learner(&members_except(None, &survey))?;
        }
        args.plan_again(survey, old.as_ref(), name, urls, cx).await
    };
    let has_asked = Box::pin(confirm(args, plan, plan_again, &steps, cx, printer)).await?;
    if args.change.is_dry_run() {
        return Ok(());
    }

    if has_asked && !args.change.is_forced() {
        // A resumed run has no plan, so `confirm` has not surveyed the members again.
        if new.is_some() {
            let connector = cx.connector();
            let survey = Survey::before_change(connector, connector.fresh_deadline()).await?;
            let corruption = Box::pin(corruption::examine(&survey, connector)).await;
            args.change.check_hashes(&corruption, None, cx)?;
        }
        aside = plan_moves(args, local, data, cx).await?;
    }

    local.file.apply(changes, cx)?;
    if let Some(plan) = &aside
        && let Some(files) = &local.files
    {
        move_aside(plan, files, cx)?;
    }
    Ok(())
}

/// Replaces the member in the cluster, unless an earlier run has done so. Returns the new member,
/// and its value of `--initial-cluster`.
async fn change_membership(
    args: &ReplaceArgs,
    replacement: &Replacement<'_>,
    cx: &Context,
) -> Result<(PbMember, String)> {
    let Replacement { name, urls, join: Join { old, new, .. }, others, endpoints } = replacement;
    let new = match new {
        Some(new) => new.clone(),
        None => replace(old.as_ref(), others, urls, endpoints, &mut args.waiting(), cx).await?,
    };

    // List the members again, because another one may have joined meanwhile and etcd requires the
    // exact list.
    let connection =
        cx.connector().connection_to(endpoints.clone(), cx.connector().fresh_deadline());
    let mut others =
        list_members(&connection.with_command_timeout(), Listing::Linearizable).await?.members;
    let old_id = old.as_ref().map(|old| old.id);
    others.retain(|it| it.id != new.id && Some(it.id) != old_id);
    Ok((new, initial_cluster(&others, name, urls)))
}

/// Starts etcd, or asks the user to, and promotes the member once it has caught up. `left` are the
/// changes of the settings that the user still has to make, so etcd must not start before them.
async fn start_and_promote(
    args: &ReplaceArgs,
    new: &PbMember,
    local: &Local<'_>,
    left: &[Change],
    start: &[OsString],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let file = &local.file;
    if !left.is_empty() {
        file.instruct(left, &format!(", and then {}start etcd", file.reload_step()), cx);
    } else if start.is_empty() {
        cx.reporter().line(&format!("{}start etcd now", file.reload_step()));
    }

    let start = if left.is_empty() { start } else { &[] };
    let wal = local.wal_dir.clone().unwrap_or_else(|| local.data_dir.join("member/wal"));
    tokio::select! {
        error = start::failure_of(start, new, local.wal_dir.is_some(), cx) => Err(error),
        error = start::other_member(new, &wal, cx) => Err(error),
        promoted = args.promote(new, Some(&file.settings), cx, printer) => promoted,
    }
}

/// Checks an etcd that already runs on the member's files, as after an earlier run. Succeeds only
/// if the cluster has other members, and this member is a learner, or a healthy voter whose data
/// is not in doubt.
fn check_running(
    member: &PbMember,
    survey: &Survey,
    corruption: &Corruption,
    data_dir: &Path,
    cx: &Context,
) -> Result<()> {
    if survey.members.len() == 1 {
        let message = format!(
            "etcd is running on {} as the only member of its cluster; nothing was changed",
            shown(data_dir)
        );
        return Err(Error::blocked(message)
            .hint("if it was meant to join, stop etcd now, and repeat the command with the --endpoints of the other members"));
    }
    if member.is_learner {
        return Ok(());
    }

    let standing = corruption.standing(Id(member.id));
    if corruption.has_alarm() && matches!(standing, Standing::Unknown | Standing::Named) {
        cx.reporter().warn_always(&message!(
            "the CORRUPT alarm is raised: {}; `{}` shows which one differs",
            corruption.caveat(),
            compare_members()
        ));
    }

    let is_suspect = match standing {
        Standing::Cleared => false,
        Standing::Unknown => corruption.names_no_member(),
        Standing::Named | Standing::Outvoted => true,
    };
    let seen = survey.members.iter().find(|it| it.member.id == member.id);
    if seen.is_some_and(MemberStatus::is_healthy) && !is_suspect {
        return Ok(());
    }
    if seen.is_some_and(MemberStatus::is_defragmenting) {
        return Err(running(data_dir).hint("it is only defragmenting: wait for that to finish"));
    }
    Err(running(data_dir))
}

/// Fails if another member is still a learner, because etcd accepts only one learner at a time by
/// default.
fn check_no_learner(others: &[PbMember]) -> Result<()> {
    let Some(learner) = others.iter().find(|it| it.is_learner) else {
        return Ok(());
    };
    let urls = learner.peer_ur_ls.join(",");
    let message = format!(
        "the member at {} is still a learner; nothing was changed",
        printable(urls.as_bytes())
    );
    Err(Error::blocked(message).hint(message!(
        "let it finish joining, or remove it with `{}`; --force is for a cluster that allows more learners",
        Suggestion::on_cluster("member remove").arg(Id(learner.id))
    )))
}

/// Returns the given peer URLs, or else the ones that the cluster or the old files list for this
/// name.
fn peer_urls(
    name: &str,
    given: Option<Vec<String>>,
    survey: &Survey,
    files: Option<&MemberFiles>,
) -> Result<Vec<String>> {
    let listed = survey.find(name).map(|it| &it.member);
    if let Ok(member) = &listed
        && member.name != name
    {
        let message = format!(
            "with --data-dir, specify the member's name, not the ID of {}",
            naming::name(member)
        );
        return Err(
            Error::usage(message).hint("use the --name that etcd is started with on this machine")
        );
    }
    let stored = files.and_then(|files| files.members.iter().find(|it| it.name == name));
    match (given, listed, stored) {
        (Some(urls), ..) => Ok(urls),
        (None, Ok(member), _) => Ok(member.peer_ur_ls.clone()),
        (None, Err(_), Some(member)) => Ok(member.peer_urls.clone()),
        (None, Err(error), None) => Err(error.hint(
            "check the name; if the cluster does not list the member, also pass --peer-urls",
        )),
    }
}

/// Plans how to move the old files aside. Returns `None` if they stay in place.
async fn plan_moves(
    args: &ReplaceArgs,
    local: &mut Local<'_>,
    data: &OldFiles,
    cx: &Context,
) -> Result<Option<SetAsidePlan>> {
    let Some(files) = &mut local.files else {
        return Ok(None);
    };
    let guard = args.change.guard();
    let is_forced = args.change.is_forced();
    let id = Id(files.ids.map_or(0, |ids| ids.member));
    match data {
        OldFiles::Stays => return Ok(None),
        OldFiles::OfMember(id) => {
            compare(files, Id(*id), cx).await?;
        }
        OldFiles::Blank => files.write_verdict = WriteVerdict::Shared(String::new()),
        OldFiles::OfEarlierCluster => {
            files.write_verdict = WriteVerdict::Incomplete(EARLIER_CLUSTER.to_owned())
        }
    }

    safety::check_directory(files, id).map_err(refusal)?;
    let is_confirmed = guard.yes || guard.dry_run || is_forced || cx.must_ask(guard);
    if *data == OldFiles::OfEarlierCluster && !is_confirmed {
        let error = Error::blocked(format!("nothing was moved: {EARLIER_CLUSTER}"));
        return Err(error.hint("--yes moves them aside"));
    }

    let mut plan = set_aside::plan(files, is_forced, exists).map_err(refusal)?;
    plan.moves.retain(|it| exists(&it.from));
    if args.settings.is_some() {
        plan.warnings.retain(|warning| *warning != set_aside::EMPTY_CLUSTER);
    }
    warn_of_risks(&plan, cx);
    Ok(Some(plan))
}

/// Shows one prompt for both the local `steps` and the membership change, if that is still pending,
/// and then asks for the name of a protected context. Returns whether it has shown either prompt.
async fn confirm(
    args: &ReplaceArgs,
    plan: Option<MembershipPlan>,
    plan_again: impl AsyncFn(Survey) -> Result<MembershipPlan>,
    steps: &[String],
    cx: &Context,
    printer: &mut Printer,
) -> Result<bool> {
    let guard = args.change.guard();
    let has_changes = plan.is_some() || !steps.is_empty();
    let asks = !guard.dry_run && cx.must_ask(guard) && has_changes;
    let asks_for_name = !guard.dry_run && cx.connection().needs_confirmation().await;

    let is_refused =
        plan.as_ref().is_some_and(|plan| plan.refusal().is_some()) && !args.change.is_forced();
    if !is_refused {
        for step in steps {
            if asks || guard.dry_run {
                cx.reporter().line(step);
            } else {
                cx.reporter().status(step);
            }
        }
    }

    if let Some(mut plan) = plan {
        args.change.check_and_confirm(&mut plan, plan_again, cx, printer).await?;
    } else if !guard.dry_run {
        if asks {
            cx.agree("Continue the replacement with these steps?")?;
        }
        cx.connection().confirm(REPLACING).await?;
    }
    Ok(asks || asks_for_name)
}
