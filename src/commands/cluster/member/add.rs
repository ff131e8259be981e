//! `member add`: adds a member, and prints the variables to start it with.

use std::io::{self, Write};

use clap::Args;
use etcd_client::MemberAddOptions;
use etcd_client::proto::{PbMember, PbMemberAddResponse, PbResponseHeader};
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::{Outcome, Suggestion, message, printable, unix_word};
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::maintenance::status;
use etcdtool_client::{Connection, Error, Result, check_one_cluster, headers};
use etcdtool_cluster::joining_member::list_for_joining;
use etcdtool_cluster::plan::{MembershipPlan, NewRole, name_in_use};
use etcdtool_cluster::{Survey, naming, peer_urls};
use schemars::JsonSchema;
use serde::Serialize;

use super::change::ChangeOptions;
use super::output::Member;
use super::waiting::{Waiting, is_unsettled};
use crate::commands::shared::lost_response;
use crate::output::etcdctl::{self, json};
use crate::output::{Header, Output, Printer, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::WriteOut;

const EXAMPLES: &str = "\
Examples:
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 --learner
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 --dry-run
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 --if-absent
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 > m4.env
  set -a; . ./m4.env             # on the new member's machine
  etcd --listen-peer-urls http://10.0.0.4:2380 ...

Prints the environment variables for starting the new member; everything else goes to stderr.
A learner has no vote, so adding it is safe; 'member promote --wait' makes it a voter. A voter
counts as down until it has started. Exit code 5 if the cluster would lose its quorum meanwhile,
or if another member has the same name or serves clients at one of the peer URLs.";

/// Add a member to the cluster before starting it
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct AddArgs {
    /// Name of the new member
    pub(crate) name: String,
    /// Peer URLs of the member, separated by commas
    #[arg(long, value_name = "URLS", default_value = "", hide_default_value = true)]
    pub(crate) peer_urls: String,
    /// Add it as a learner, which has no vote until it is promoted
    #[arg(long)]
    pub(crate) learner: bool,
    /// If a member already has these peer URLs, only print its variables
    ///
    /// If a member has this name but different peer URLs, exit with code 5.
    #[arg(long)]
    if_absent: bool,
    #[command(flatten)]
    change: ChangeOptions,
}

pub(super) async fn run(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let urls = peer_urls::parse(&args.peer_urls)?;
    args.change.check_format::<MemberAddOutput>(printer)?;

    let survey = match Survey::before_change(cx.connector(), cx.connector().deadline()).await {
        Ok(survey) => survey,
        // An earlier run may have added a voter that has not started, which can cost the quorum. So
        // check the member list.
        Err(error) if error.kind() == Kind::Unreachable => {
            return show_if_listed(args, &urls, error, cx, printer).await;
        }
        Err(error) => return Err(error),
    };

    let members = survey.members.iter().map(|it| it.member.clone());
    if args.if_absent
        && let Some(existing) = find(&urls, survey.header, members.collect())
    {
        return show_existing(args, existing, cx, printer);
    }
    if args.if_absent
        && let Some(namesake) =
            survey.members.iter().find(|it| it.member.name == args.name && !args.name.is_empty())
    {
        return Err(has_other_urls(&namesake.member, args));
    }

    let role = if args.learner { NewRole::Learner } else { NewRole::Voter };
    let mut plan = MembershipPlan::add(survey, &args.name, &urls, role);
    let plan_again = async |survey| Ok(MembershipPlan::add(survey, &args.name, &urls, role));
    let confirmed = args.change.check_and_confirm(&mut plan, plan_again, cx, printer);
    let Some(deadline) = confirmed.await? else {
        return Ok(Outcome::DONE);
    };

    let before: Vec<_> = plan.survey.members.iter().map(|it| it.member.id).collect();
    let connection = cx.connector().connection_within(deadline);
    let add = async |connection: &Connection| add(&urls, role, &before, connection, cx).await;
    let response = Waiting::for_change(&plan, cx).repeat(&connection, cx, is_unsettled, add).await;
    let response = match response {
        Ok(response) => response,
        Err(error) if error.is(ServerError::MemberExists) && !args.if_absent => {
            return Err(error.hint("--if-absent prints the variables of the existing member"));
        }
        // A concurrent run may have added the member.
        Err(error) => return show_if_listed(args, &urls, error, cx, printer).await,
    };

    let added = MemberAddOutput::new(&args.name, &args.peer_urls, response);
    cx.reporter().status(&added.sentence());
    printer.print(&added)?;
    if args.learner && cx.reporter().is_human_readable() {
        let promote = Suggestion::on_cluster("member promote").operand(&args.name).words("--wait");
        cx.reporter().status(&message!("once it has started, `{}` makes it a voter", promote));
    }
    Ok(Outcome::DONE)
}

/// The error if a member has the requested name but other peer URLs. etcd would start neither as a
/// second member with that name, nor with URLs that the cluster does not list.
fn has_other_urls(member: &PbMember, args: &AddArgs) -> Error {
    let name = naming::name(member);
    let urls = member.peer_ur_ls.join(",");
    let message = format!("member {name} already exists at {urls}: nothing was changed");
    let dry_run = |command| {
        Suggestion::on_cluster(command)
            .operand(&args.name)
            .words("--peer-urls")
            .arg(&args.peer_urls)
            .words("--dry-run")
    };
    Error::new(Kind::ConditionNotMet, message).with_reason(Reason::AlreadyExists).hint(message!(
        "if it has moved with its data, see `{}`; if its data is lost, see `{}`",
        dry_run("member update"),
        dry_run("member replace")
    ))
}

/// Finds the member with exactly these peer URLs, and builds a response as if it had just been
/// added.
fn find(
    urls: &[String],
    header: Option<PbResponseHeader>,
    members: Vec<PbMember>,
) -> Option<PbMemberAddResponse> {
    let member = members.iter().find(|it| peer_urls::is_at(it, urls))?;
    Some(PbMemberAddResponse { header, member: Some(member.clone()), members })
}

/// With --if-absent, shows the new member if the connected member already lists it. Otherwise
/// returns `error`.
async fn show_if_listed(
    args: &AddArgs,
    urls: &[String],
    error: Error,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.if_absent
        && let Ok(list) =
            list_members(&cx.connection().with_command_timeout(), Listing::Local).await
        && let Some(existing) = find(urls, list.header, list.members)
    {
        // Without a quorum, the list may come from an old member that returned after a recovery, so
        // compare cluster IDs.
        let connector = cx.connector();
        let ask = async |connection: Connection| status(&connection).await;
        let answers = connector
            .ask_each_within(connector.fresh_deadline(), &connector.settings().endpoints, ask)
            .await;
        check_one_cluster(headers(&answers))?;
        return show_existing(args, existing, cx, printer);
    }
    Err(error)
}

/// Prints the variables of a member that was added before. Fails if it has another name.
fn show_existing(
    args: &AddArgs,
    existing: PbMemberAddResponse,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let member = existing.member.clone().unwrap_or_default();
    let name = naming::name(&member);
    // A member gets its name at its first start.
    let has_started = !member.name.is_empty();
    if has_started && member.name != args.name {
        let error = Error::usage(format!("--peer-urls: member {name} has the same URL"));
        return Err(error
            .with_reason(Reason::AlreadyExists)
            .hint("use that name, or other peer URLs"));
    }

    cx.reporter().status(&format!("member {name} already exists: nothing was changed"));
    if has_started {
        cx.reporter().status("it has run before, so it needs its data directory; if that is lost, use 'member replace'");
    }
    let mut others = existing.members.iter().filter(|it| it.id != member.id);
    if !has_started && others.any(|it| it.name == args.name) {
        let problem = name_in_use(&args.name);
        cx.reporter().warn(&format!("{problem}; choose another name"));
    }
    if member.is_learner && !args.learner {
        cx.reporter()
            .warn(&format!("member {name} is a learner: 'member promote' makes it a voter"));
    }

    printer.print(&MemberAddOutput {
        added: false,
        ..MemberAddOutput::new(&args.name, &args.peer_urls, existing)
    })?;
    Ok(Outcome::DONE)
}

/// Adds a member. `before` has the IDs of the existing members, to recognize the new one if the
/// response is lost.
pub(super) async fn add(
    urls: &[String],
    role: NewRole,
    before: &[u64],
    connection: &Connection,
    cx: &Context,
) -> Result<PbMemberAddResponse> {
    let is_learner = role == NewRole::Learner;
    let mut options = MemberAddOptions::new();
    if is_learner {
        options = options.with_is_learner();
    }
    let mut cluster = connection.cluster().await?;
    let answer = cluster.member_add(urls.to_vec(), Some(options)).await;
    let answer = answer.map(|answer| answer.0).map_err(Error::from);
    let look =
        async |reading: &Connection| lost_response::added(reading, urls, is_learner, before).await;
    lost_response::recover(cx, connection, answer, look).await
}

/// The output of `member add`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MemberAddOutput {
    /// Response header.
    header: Header,
    /// Whether the member was added; false if `--if-absent` found an existing one.
    added: bool,
    /// The new member; its name is empty until it starts.
    member: Option<Member>,
    /// All members, in etcd's order.
    members: Vec<Member>,
    /// Environment variables for the new member.
    environment: Environment,
}

/// Environment variables of etcd.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
struct Environment {
    /// Name of the new member.
    etcd_name: String,
    /// All members, each as NAME=URL.
    etcd_initial_cluster: String,
    /// Peer URLs of the new member.
    etcd_initial_advertise_peer_urls: String,
    /// `existing`: the new member joins a cluster.
    etcd_initial_cluster_state: &'static str,
}

impl MemberAddOutput {
    /// `name` and `peer_urls` come from the command line, because etcd does not know the name until
    /// the member starts.
    pub fn new(name: &str, peer_urls: &str, response: PbMemberAddResponse) -> Self {
        Self::with_list(name, peer_urls, response, list_for_joining)
    }

    /// Like [`Self::new`], but `list` builds `ETCD_INITIAL_CLUSTER` from the members and the new
    /// one's ID.
    pub(crate) fn with_list(
        name: &str,
        peer_urls: &str,
        response: PbMemberAddResponse,
        list: fn(&[PbMember], u64) -> String,
    ) -> Self {
        let new = response.member.as_ref().map_or(0, |member| member.id);
        let mut members = response.members.clone();
        if let Some(member) = members.iter_mut().find(|member| member.id == new) {
            name.clone_into(&mut member.name);
        }
        let environment = Environment {
            etcd_name: name.to_owned(),
            etcd_initial_cluster: list(&members, new),
            etcd_initial_advertise_peer_urls: peer_urls.to_owned(),
            etcd_initial_cluster_state: "existing",
        };
        Self {
            header: response.header.into(),
            added: true,
            member: response.member.map(Member::from),
            members: response.members.into_iter().map(Member::from).collect(),
            environment,
        }
    }

    /// The status line that reports the new member.
    pub fn sentence(&self) -> String {
        let member = self.new_id();
        let learner = if self.is_learner() { " as a learner" } else { "" };
        let name = printable(self.environment.etcd_name.as_bytes());
        let cluster = self.header.cluster_id;
        format!("added member {name} ({member:x}) to cluster {cluster}{learner}")
    }

    fn new_id(&self) -> u64 {
        self.member.as_ref().map_or(0, |member| member.id.0)
    }

    fn is_learner(&self) -> bool {
        self.member.as_ref().is_some_and(|member| member.is_learner)
    }

    /// The names and values of the variables, in etcdctl's order.
    fn variables(&self) -> [(&'static str, &str); 4] {
        let variables = &self.environment;
        let urls = &variables.etcd_initial_advertise_peer_urls;
        let state = variables.etcd_initial_cluster_state;
        [
            ("ETCD_NAME", &variables.etcd_name),
            ("ETCD_INITIAL_CLUSTER", &variables.etcd_initial_cluster),
            ("ETCD_INITIAL_ADVERTISE_PEER_URLS", urls),
            ("ETCD_INITIAL_CLUSTER_STATE", state),
        ]
    }
}

impl Output for MemberAddOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    /// Writes only the variables, so that a shell can read the output.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.variables()
            .into_iter()
            .try_for_each(|(name, value)| writeln!(out, "{name}={}", unix_word(value)))
    }

    fn table(&self) -> Table {
        let member = self.member.iter().map(|member| ("MEMBER ID", member.id.to_string()));
        let variables = self.variables().into_iter().map(|(name, value)| (name, value.to_owned()));
        table!(member.chain(variables), |(name, value)| { "NAME" => name, "VALUE" => value })
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        if format == WriteOut::Simple {
            let id = self.new_id();
            let learner = if self.is_learner() { " as learner" } else { "" };
            let cluster = self.header.cluster_id.0;
            writeln!(out, "Member {id:16x} added{learner} to cluster {cluster:16x}\n")?;
            return self
                .variables()
                .into_iter()
                .try_for_each(|(name, value)| writeln!(out, "{name}={}", quote(value.as_bytes())));
        }
        let response = PbMemberAddResponse {
            header: Some(self.header.into()),
            member: self.member.as_ref().map(PbMember::from),
            members: self.members.iter().map(PbMember::from).collect(),
        };
        match format {
            WriteOut::Json => json::write_members(out, &response),
            _ => etcdctl::response(format, out, &response),
        }
    }
}
