//! `role`: the roles of the cluster.

pub mod output;
pub mod permission;

use clap::{Args, Subcommand};
use etcd_client::AuthClient;
use etcd_client::proto::{PbAuthRoleGetResponse, PbAuthUserListResponse};
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::{Outcome, printable, some_of};
use etcdtool_client::{Error, Result};
use futures_util::{StreamExt, TryStreamExt, stream};

use self::output::{RoleDetails, RoleGetOutput, RoleListOutput};
use self::permission::{Care, GrantPermissionArgs, RevokePermissionArgs};
use super::if_exists::{report_gone, require_name};
use super::user::output::UserListOutput;
use super::{CONCURRENT, ROOT, connect, if_quick, with_roles};
use crate::commands::shared::detail;
use crate::output::{DoneOutput, Printer};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, OutputChoice};

/// How many users a confirmation prompt names.
const MAX_NAMED: usize = 10;

/// Add, change and list roles and their permissions
#[derive(Clone, Debug, Subcommand)]
pub enum RoleCommand {
    Add(AddArgs),
    Delete(DeleteArgs),
    Get(GetArgs),
    List(ListArgs),
    GrantPermission(GrantPermissionArgs),
    RevokePermission(RevokePermissionArgs),
}

/// Add a role without permissions
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role add readers
  etcdtool role add readers --if-absent   # in a script that can run again")]
pub struct AddArgs {
    /// Name of the role
    #[arg(value_name = "NAME")]
    role: String,
    /// Succeed without a change if the role exists
    #[arg(long)]
    if_absent: bool,
}

/// Delete a role and revoke it from all users
///
/// Asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role delete readers
  etcdtool role delete readers --dry-run     # show who has it, delete nothing
  etcdtool role delete readers --yes         # without confirmation
  etcdtool role delete readers --if-exists   # in a script that can run again")]
pub struct DeleteArgs {
    /// Name of the role
    #[arg(value_name = "NAME", add = Candidates::Roles)]
    role: String,
    /// Succeed if the role does not exist
    #[arg(long)]
    if_exists: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

/// Show the permissions of a role
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role get readers
  etcdtool role get readers -o json |
    jq '.permissions[] | select(.scope == \"prefix\") | .key'")]
pub struct GetArgs {
    /// Name of the role
    #[arg(value_name = "NAME", add = Candidates::Roles)]
    role: String,
}

/// List the roles
///
/// The table also shows their users and permissions.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role list
  etcdtool role list -o jsonl")]
pub struct ListArgs {
    /// Add each role's users and permissions to JSON and YAML, as `details`
    #[arg(long)]
    detail: bool,
}

impl RoleCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Add(args) => add(args, cx, printer).await,
            Self::Delete(args) if args.if_exists => delete_if_exists(args, cx, printer).await,
            Self::Delete(args) => delete(args, cx, printer).await,
            Self::Get(args) => get(args, cx, printer).await,
            Self::List(args) => list(args, cx, printer).await,
            Self::GrantPermission(args) => {
                printer.run(permission::grant(args, Care::Checked, cx)).await
            }
            Self::RevokePermission(args) => {
                printer.run(permission::revoke(args, Care::Checked, cx)).await
            }
        }
    }
}

async fn add(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let role = args.role.as_str();
    let mut auth = connect(cx).await?;
    let done = match auth.role_add(role).await.map_err(Error::from) {
        Err(error) if args.if_absent && error.is(ServerError::RoleExists) => {
            let header = auth.role_get(role).await?.0.header;
            let done = DoneOutput::new(header, format!("Role {role} already exists"));
            done.on_terminal(format!("role {role} already exists"))
        }
        response => {
            let done = DoneOutput::new(response?.0.header, format!("Role {role} created"));
            done.on_terminal(format!("added role {role}"))
        }
    };
    printer.print(&done)?;
    Ok(Outcome::DONE)
}

async fn delete(args: &DeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let role = args.role.as_str();
    if args.guard.dry_run {
        printer.check::<UserListOutput>()?;
        let response = holders(role, &mut connect(cx).await?).await?;
        super::enable::check_deletion(role, cx).await?;
        cx.reporter().status(if response.users.is_empty() {
            "this role would be deleted; no user has it"
        } else {
            "this role would be deleted, and revoked from these users"
        });
        printer.print(&UserListOutput::from(response))?;
        return Ok(Outcome::DONE);
    }
    printer.check::<DoneOutput>()?;
    let mut auth = connect(cx).await?;
    if cx.must_ask(args.guard) {
        cx.agree(&deletion_prompt(role, &holders(role, &mut auth).await?.users))?;
        auth = cx.connection_after_prompt().auth().await?;
    }
    let response = auth.role_delete(role).await?;
    let done = DoneOutput::new(response.0.header, format!("Role {role} deleted"));
    printer.print(&done.on_terminal(format!("deleted role {role}")))?;
    Ok(Outcome::DONE)
}

async fn delete_if_exists(
    args: &DeleteArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let role = args.role.as_str();
    require_name("role", role)?;
    match delete(args, cx, printer).await {
        Err(error) if error.reported_reason() == Some(Reason::RoleNotFound) => {
            // Users can have the root role even if it was never added, so it is not simply gone.
            super::enable::check_deletion(role, cx).await?;
            report_gone(format!("role {role} does not exist"), cx, printer).await
        }
        deleted => deleted,
    }
}

/// The users who have the role; an error if the role doesn't exist.
async fn holders(role: &str, auth: &mut AuthClient) -> Result<PbAuthUserListResponse> {
    auth.role_get(role).await?;
    super::holders(role, auth).await
}

fn deletion_prompt(role: &str, users: &[String]) -> String {
    let prompt = if users.is_empty() {
        format!("Delete the role {role}, which no user has?")
    } else {
        let named = some_of(users.iter().take(MAX_NAMED), users.len());
        format!("Delete the role {role}, and revoke it from {named}?")
    };
    printable(prompt.as_bytes()).into_owned()
}

async fn get(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<RoleGetOutput>()?;

    let stored = match connect(cx).await?.role_get(&*args.role).await.map_err(Error::from) {
        // This stays an error, because scripts use it to decide whether to add the role.
        Err(error) if error.kind() == Kind::NotFound && args.role == ROOT => {
            return Err(error.hint("users with the root role have all permissions, even though the role was never added"));
        }
        response => response?.0,
    };

    printer.print(&RoleGetOutput::new(&args.role, stored))?;
    Ok(Outcome::DONE)
}

async fn list(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<RoleListOutput>()?;
    let mut auth = connect(cx).await?;
    let mut roles = RoleListOutput::from(auth.role_list().await?.0);
    if detail::is_requested_for_names::<RoleListOutput>(args.detail, cx, printer) {
        roles.details = Some(read_details(&roles.roles, &mut auth).await?);
    } else if printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table]) {
        roles.details = if_quick(read_details(&roles.roles, &mut auth), cx).await;
    }
    printer.print(&roles)?;
    Ok(Outcome::DONE)
}

/// Reads the permissions of the roles, and which users have them.
async fn read_details(roles: &[String], auth: &mut AuthClient) -> Result<Vec<RoleDetails>> {
    let users = with_roles(&auth.user_list().await?.0.users, auth).await?;

    // Users can have the role root even if it was never added.
    let mut roles = roles.to_vec();
    roles.extend(users.iter().flat_map(|(_, held)| held).find(|role| *role == ROOT).cloned());
    roles.sort();
    roles.dedup();

    let mut details = Vec::new();
    for role in read_roles(&roles, true, auth).await? {
        let users = users
            .iter()
            .filter(|(_, held)| held.iter().any(|it| it == role.name()))
            .map(|(user, _)| user.clone())
            .collect();
        details.push(RoleDetails::new(role, users));
    }
    Ok(details)
}

/// Reads the permissions of each role. With `assumes_root`, it is no error that the role root was
/// never added, because its users have all permissions anyway.
pub(super) async fn read_roles(
    roles: &[String],
    assumes_root: bool,
    auth: &AuthClient,
) -> Result<Vec<RoleGetOutput>> {
    let requests = roles.iter().map(async |role| {
        let response = match auth.clone().role_get(role.as_str()).await.map_err(Error::from) {
            Err(error) if assumes_root && role == ROOT && error.kind() == Kind::NotFound => {
                PbAuthRoleGetResponse::default()
            }
            response => response?.0,
        };
        Ok(RoleGetOutput::new(role, response))
    });
    stream::iter(requests).buffered(CONCURRENT).try_collect().await
}
