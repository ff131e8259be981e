//! `member replace`: removes a dead member and adds a new one, which gets a vote once it has caught
//! up.
//!
//! Each run resumes from the cluster's state. Between the removal and the addition, the cluster has
//! neither member, so the environment file is the evidence that an earlier run removed the old one.
//! `local.rs`, which runs on the member's own machine, needs no environment file.

mod listener;
mod local;
mod local_files;
mod permission;
mod settings_file;
mod start;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbMember;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::Draft;
use etcdtool_client::base::{Message, Outcome, Suggestion, message, printable, shell_word};
use etcdtool_client::kv::read_from_majority;
use etcdtool_client::{Connection, Endpoint, Error, Result};
use etcdtool_cluster::join::Settings;
use etcdtool_cluster::joining_member::{EnvironmentFile, JoiningMember};
use etcdtool_cluster::plan::{MembershipPlan, NewRole};
use etcdtool_cluster::{MemberStatus, Survey, naming, peer_urls};

use super::add::add;
use super::change::{ChangeOptions, REPLACING, endpoints_without, find_again};
use super::output::MemberChangeOutput;
use super::promote::{self, PromoteArgs};
use super::remove::remove;
use super::waiting::{Waiting, is_unsettled};
use crate::output::{Id, Printer};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, not_negative};

const EXAMPLES: &str = "\
Examples:
  etcdtool member replace m3 --dry-run
  # On its machine, also after 'member recover'
  etcdtool member replace m3 --data-dir /var/lib/etcd/default \\
    --settings /etc/default/etcd -- systemctl start etcd
  # From anywhere; the variables to start it with go to m3.env
  etcdtool member replace m3
  etcdtool member replace m3 --peer-urls http://10.0.0.4:2380
It removes the member, adds a learner with the same name, waits until it has started and caught
up, and promotes it. With --data-dir, it also sets the old data aside, after the checks of 'member
set-aside'. You can interrupt it at any time; run the same command again to continue.
Exit code 5 if the member still responds to clients or peers, if the cluster would lose its quorum,
if etcd could refuse the new member because there is another learner or another voter is down, or
if the new member cannot be reached at its peer URL, in which case it remains a learner.";

const CONTINUE: &str = "run the same command again to continue";

/// Replace a dead member with a new one
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ReplaceArgs {
    /// Dead member (name, or ID in hex)
    #[arg(value_name = "ID|NAME", add = Candidates::Members, required_unless_present = "start")]
    member: Option<String>,
    /// Peer URLs of the new member, separated by commas [default: the old ones]
    #[arg(long, value_name = "URLS")]
    peer_urls: Option<String>,
    /// File for the variables that start the new member [default: NAME.env]
    #[arg(long, value_name = "FILE")]
    env: Option<PathBuf>,
    /// Wait at most DURATION for the new member [default: no limit]
    ///
    /// With this flag, the command also waits while etcd refuses new members because another
    /// voter is down.
    #[arg(long, value_name = "DURATION", num_args = 0..=1, value_parser = not_negative)]
    wait: Option<Option<Duration>>,
    /// The member's data directory on this machine; its data is set aside
    #[arg(long, value_name = "DIR", conflicts_with = "env", value_hint = clap::ValueHint::DirPath)]
    data_dir: Option<PathBuf>,

    /// Directory of its write-ahead log, if that is not in --data-dir
    #[arg(long, value_name = "DIR", requires = "data_dir", value_hint = clap::ValueHint::DirPath)]
    wal_dir: Option<PathBuf>,

    /// Its settings file, which is edited so that the member can join
    ///
    /// A copy of the file is kept. If the file contains flags, as a manifest does, the command
    /// shows the lines that you must change first.
    #[arg(long, value_name = "FILE", requires = "data_dir")]
    settings: Option<PathBuf>,

    /// Command that starts etcd with these settings
    #[arg(last = true, value_name = "START")]
    start: Vec<OsString>,

    #[command(flatten)]
    change: ChangeOptions,
}

impl ReplaceArgs {
    /// Returns the member and its start command. A single word after `--` can also be a member name
    /// that looks like a flag.
    fn operands(&self) -> Result<(&str, &[OsString])> {
        let missing = || Error::usage("no member was specified").hint("specify it before --");
        match (&self.member, self.start.as_slice()) {
            (Some(_), [_, ..]) if self.settings.is_none() => {
                Err(Error::usage("a command after -- needs --data-dir and --settings")
                    .hint("with its old settings, the member can bootstrap an empty cluster"))
            }
            (Some(member), start) => Ok((member, start)),
            (None, [member]) if self.data_dir.is_none() => {
                Ok((member.to_str().ok_or_else(missing)?, &[]))
            }
            (None, _) => Err(missing()),
        }
    }

    fn waiting(&self) -> Waiting {
        Waiting::up_to(self.wait.flatten())
    }

    /// Plans the membership change. `old` is `None` if an earlier run has removed the member, or if
    /// the name is new.
    async fn plan(
        &self,
        mut survey: Survey,
        old: Option<&PbMember>,
        name: &str,
        urls: &[String],
        cx: &Context,
    ) -> MembershipPlan {
        let Some(old) = old else {
            return MembershipPlan::add_replacement(survey, name, urls, self.wait.is_some());
        };
        survey.check_silent_member(old.id, cx.connector()).await;
        MembershipPlan::replace(survey, old.clone(), urls)
    }

    /// Repeats [`Self::plan`] after the prompt.
    async fn plan_again(
        &self,
        survey: Survey,
        old: Option<&PbMember>,
        name: &str,
        urls: &[String],
        cx: &Context,
    ) -> Result<MembershipPlan> {
        let old = old.map(|old| find_again(old.id, &survey)).transpose()?;
        // Another member at these URLs would make etcd refuse the addition after the removal.
        peer_urls::check_unused(urls, members_except(old.as_ref(), &survey).iter())?;
        Ok(self.plan(survey, old.as_ref(), name, urls, cx).await)
    }

    /// Waits for the learner, and promotes it. `settings` is set only when the command runs on the
    /// learner's own machine.
    async fn promote(
        &self,
        new: &PbMember,
        settings: Option<&Settings>,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<Outcome> {
        let is_dry_run = self.change.is_dry_run();
        let promote = PromoteArgs {
            member: Id(new.id).to_string(),
            wait: if is_dry_run { None } else { Some(self.wait.flatten()) },
            is_added: true,
            has_unit: settings.is_some_and(Settings::is_unit),
            change: self.change.confirmed(),
        };
        let check = async || match settings {
            Some(settings) => {
                listener::check_peer_urls(new, settings, self.change.is_forced(), cx).await
            }
            None => Ok(()),
        };
        let promoted = Box::pin(promote::run_after(check, &promote, cx, printer)).await;
        promoted.map_err(|error| if is_dry_run { error } else { error.add_hint(CONTINUE) })
    }
}

/// The old and the new member, each only if the cluster currently lists it.
struct Progress {
    old: Option<PbMember>,
    new: Option<PbMember>,
    /// All other members.
    others: Vec<PbMember>,
}

pub(super) async fn run(
    args: &ReplaceArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let given = args.peer_urls.as_deref().map(peer_urls::parse).transpose()?;
    args.change.check_format::<MemberChangeOutput>(printer)?;
    let (member, start) = args.operands()?;
    if member.contains("://") {
        // A URL cannot be used, because the argument also names the new member and its environment
        // file.
        let error = Error::usage("the member to replace cannot be specified by its peer URL");
        return Err(error.hint(message!(
            "use its name or ID, which `{}` shows",
            Suggestion::on_cluster("member list")
        )));
    }
    if let Some(data_dir) = &args.data_dir {
        return Box::pin(local::run(args, (member, given), data_dir, start, cx, printer)).await;
    }
    let is_dry_run = args.change.is_dry_run();
    let default = || PathBuf::from(format!("{member}.env"));
    let path = args.env.clone().unwrap_or_else(default);
    let earlier_file = if path.exists() { EnvironmentFile::read(&path)? } else { None };
    if earlier_file.is_none() && path.exists() {
        let message = format!("{} exists, but is not a member's environment file", path.display());
        return Err(Error::usage(message).hint("use --env FILE to choose another file"));
    }
    // Open the file now, so that an unwritable path fails before any change.
    let file = if is_dry_run { None } else { Some(Draft::beside(&path)?) };

    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    let cluster_id = survey.header.unwrap_or_default().cluster_id;
    let recorded = earlier_file.and_then(|file| member_in(file, &path, &survey, cx));
    let urls = match given {
        Some(urls) => urls,
        None => default_urls(&survey, member, recorded.as_ref())?,
    };
    let recorded_urls = recorded.as_ref().map(|it| it.peer_urls.join(","));
    // Resume the earlier run only if it used the same peer URLs.
    let earlier = recorded.filter(|it| it.peer_urls == urls);
    let progress = Progress::find(&survey, member, &urls, earlier.as_ref());
    let Progress { old, new, mut others } = progress.map_err(|error| match &recorded_urls {
        Some(urls) if error.kind() == Kind::NotFound => {
            let path = path.display();
            error.hint(format!(
                "{path} is from an earlier run with --peer-urls {urls}: pass the same URLs to continue"
            ))
        }
        _ => error,
    })?;
    if new.as_ref().is_some_and(|new| new.name.is_empty()) && earlier.is_none() {
        cx.reporter().status(&format!(
            "note: {} from the earlier run was not found: check the client URLs in the new one",
            path.display()
        ));
    }
    let mut joining = match &earlier {
        Some(earlier) if old.is_none() && !earlier.client_urls.is_empty() => earlier.clone(),
        _ => successor(old.as_ref(), &others, member, &urls),
    };
    if let Some(earlier) = earlier {
        joining.keep_listen_urls(earlier);
    }
    let is_lost = |new: &PbMember| {
        !new.name.is_empty()
            && survey.members.iter().any(|seen| seen.member.id == new.id && !seen.is_healthy())
    };
    if new.as_ref().is_some_and(is_lost) {
        cx.reporter().status(&format!(
            "note: the new member has run before: start it again with its existing data; if that is lost, delete {}, then run the same command again",
            path.display()
        ));
    }
    let endpoints = endpoints_without(old.as_ref().map_or(0, |old| old.id), &survey, cx);
    permission::check(new.as_ref(), &endpoints, args.change, cx).await?;
    if new.is_none() {
        let mut plan = args.plan(survey, old.as_ref(), &joining.name, &urls, cx).await;
        let plan_again =
            async |survey| args.plan_again(survey, old.as_ref(), &joining.name, &urls, cx).await;
        if args.change.check_and_confirm(&mut plan, plan_again, cx, printer).await?.is_none() {
            return Ok(Outcome::DONE);
        }
        // The members can have changed during the prompt, and etcd requires the exact list.
        others = members_except(old.as_ref(), &plan.survey);
    }
    let is_started = new.as_ref().is_some_and(|new| !new.name.is_empty());
    if let Some(mut file) = file
        && !is_started
    {
        // A resumed run has shown no prompt yet, and would otherwise ask only at the promotion.
        cx.connection().confirm(REPLACING).await?;
        file.write(joining.environment(cluster_id, &others).as_bytes())?;
        file.finish()?;
    }
    let mut waiting = args.waiting();
    let new = match new {
        Some(new) => new,
        None => {
            let replaced = replace(old.as_ref(), &others, &urls, &endpoints, &mut waiting, cx);
            replaced.await.map_err(|error| error.add_hint(CONTINUE))?
        }
    };
    if !is_started && !is_dry_run {
        explain_start(&path, &urls, cx);
    }
    args.promote(&new, None, cx, printer).await
}

fn members_except(old: Option<&PbMember>, survey: &Survey) -> Vec<PbMember> {
    let members = survey.members.iter().map(|it| &it.member);
    members.filter(|it| old.is_none_or(|old| old.id != it.id)).cloned().collect()
}

/// Returns the member from an earlier run's environment file. Warns and returns `None` if that run
/// was in another cluster.
fn member_in(
    file: EnvironmentFile,
    path: &Path,
    survey: &Survey,
    cx: &Context,
) -> Option<JoiningMember> {
    let cluster_id = survey.header.unwrap_or_default().cluster_id;
    if file.is_for(cluster_id, survey.members.iter().map(|it| &it.member)) {
        return Some(file.member);
    }
    cx.reporter().warn(&format!(
        "{} is for another cluster or other members: that run will not be resumed, and a new replacement will overwrite the file",
        path.display()
    ));
    None
}

/// Describes the new member. If it keeps the old member's peer URLs, it also inherits the client
/// URLs.
fn successor(
    old: Option<&PbMember>,
    others: &[PbMember],
    given_name: &str,
    urls: &[String],
) -> JoiningMember {
    let model = old.into_iter().chain(others).flat_map(|it| &it.client_ur_ls).next();
    let name = match old {
        Some(old) if !old.name.is_empty() => &old.name,
        _ => given_name,
    };
    let mut new = JoiningMember::like(model.map_or("", String::as_str), name, urls);
    if let Some(old) = old
        && peer_urls::is_at(old, urls)
        && !old.client_ur_ls.is_empty()
    {
        new.client_urls.clone_from(&old.client_ur_ls);
    }
    new
}

/// The old member's peer URLs or, if an earlier run has removed the member, the URLs which that run
/// used.
fn default_urls(
    survey: &Survey,
    member: &str,
    earlier: Option<&JoiningMember>,
) -> Result<Vec<String>> {
    match (survey.find(member), earlier) {
        (Ok(old), _) => Ok(old.member.peer_ur_ls.clone()),
        (Err(error), Some(earlier)) if error.kind() == Kind::NotFound => {
            Ok(earlier.peer_urls.clone())
        }
        (Err(error), _) if error.kind() == Kind::NotFound => Err(no_such_member(error)),
        (Err(error), _) => Err(error),
    }
}

fn no_such_member(error: Error) -> Error {
    error.add_hint(message!(
        "specify the dead member, or add a member with a new name with `{}`",
        Suggestion::on_cluster("member add")
    ))
}

impl Progress {
    fn find(
        survey: &Survey,
        member: &str,
        urls: &[String],
        earlier: Option<&JoiningMember>,
    ) -> Result<Self> {
        let name = earlier.map_or(member, |it| &it.name);

        // A dead member at these URLs is the old one, unless an earlier run has added it.
        let is_new = |seen: &&MemberStatus| {
            let is_added = if seen.member.is_learner {
                earlier.is_some() || seen.member.name.is_empty() || seen.is_healthy()
            } else {
                earlier.is_some() && seen.member.name == name && seen.is_healthy()
            };
            is_added && peer_urls::is_at(&seen.member, urls)
        };
        let new = survey.members.iter().find(is_new).map(|seen| seen.member.clone());

        let mut others: Vec<_> = survey.members.iter().map(|it| it.member.clone()).collect();
        others.retain(|it| Some(it.id) != new.as_ref().map(|new| new.id));
        let old = match naming::find(&others, member) {
            Ok(old) => Some(old.clone()),
            Err(error) if error.kind() == Kind::NotFound => {
                if new.is_some() || earlier.is_some() {
                    None
                } else {
                    return Err(no_such_member(error));
                }
            }
            Err(error) => return Err(error),
        };

        others.retain(|it| Some(it.id) != old.as_ref().map(|old| old.id));
        peer_urls::check_unused(urls, others.iter())?;
        if let (Some(old), Some(new)) = (&old, &new) {
            let old = naming::name(old);
            let new = naming::name(new);
            let message = format!("the new member {new} was added before {old} was removed");
            let error = Error::blocked(message);
            return Err(error.hint(message!(
                "remove the old one with `{}` first",
                Suggestion::on_cluster("member remove")
            )));
        }
        Ok(Self { old, new, others })
    }
}

/// Removes the old member, if it is still there, and adds the new one.
async fn replace(
    old: Option<&PbMember>,
    others: &[PbMember],
    urls: &[String],
    voters: &[Endpoint],
    waiting: &mut Waiting,
    cx: &Context,
) -> Result<PbMember> {
    let connector = cx.connector();
    let connection = connector.connection_to(voters.to_vec(), connector.fresh_deadline());
    if let Some(old) = old {
        let remove = async |connection: &Connection| remove(old.id, connection, cx).await;
        waiting.repeat(&connection, cx, is_unsettled, remove).await?;
        cx.reporter().status(&format!("removed member {}", naming::name(old)));
        // A follower can respond before the leader has finished the removal. Until then, the leader
        // drops further changes of members without an error, and confirms no read. If the read
        // fails, the addition can still succeed.
        let _ = read_from_majority(&connection.with_command_timeout()).await;
    }
    let before: Vec<_> = others.iter().map(|it| it.id).collect();
    let add =
        async |connection: &Connection| add(urls, NewRole::Learner, &before, connection, cx).await;
    let connection = connection.with_command_timeout();
    let added = waiting.repeat(&connection, cx, is_refused_for_now, add);
    let new = added.await?.member.unwrap_or_default();
    cx.reporter().status(&format!("added learner {}", naming::name(&new)));

    // A new etcd exits if the member that it asks does not list it yet. A member answers this read
    // only after it has applied the addition. If a read fails, the start can still succeed.
    let read = async |member: Connection| read_from_majority(&member).await;
    connector.ask_each_within(connector.fresh_deadline(), voters, read).await;
    Ok(new)
}

/// Whether adding the member is worth retrying. Right after a removal, etcd 3.7 can answer that the
/// member was not found.
fn is_refused_for_now(error: &Error) -> bool {
    error.kind() == Kind::NotFound || is_unsettled(error)
}

fn explain_start(path: &Path, urls: &[String], cx: &Context) {
    let file = path.file_name().unwrap_or_default().to_string_lossy();
    let tls = if urls.iter().any(|url| url.starts_with("https:")) {
        ", and add the TLS flags of the other members"
    } else {
        ""
    };
    let lines = [
        message!(
            "copy {} to the new machine, and start etcd there{tls}:",
            printable(path.as_os_str().as_encoded_bytes())
        ),
        message!(
            "  # if it still has the old member's data, first use: {}",
            Suggestion::on_cluster("member set-aside")
        ),
        message!("  set -a; . ./{}; etcd --data-dir /var/lib/etcd", shell_word(&file)),
    ];
    cx.reporter().status(&Message::join(lines, "\n"));
    cx.reporter().status(
        "ETCD_LISTEN_CLIENT_URLS in that file replaces other listeners, such as 127.0.0.1; to keep them, run this command on the member's machine with --data-dir and --settings",
    );
    cx.reporter()
        .status("if this command is interrupted, run the same command again in this directory");
}
