//! `user`: the users of the cluster.

mod account;
pub mod add;
mod existing;
pub mod new_password;
pub mod output;

use clap::{Args, Subcommand};
use etcd_client::AuthClient;
use etcdtool_auth::ROOT;
use etcdtool_client::Result;
use etcdtool_client::base::error::Reason;
use etcdtool_client::base::{Outcome, printable};

use self::new_password::NewPasswordOptions;
use self::output::{UserDetailOutput, UserGetOutput, UserListOutput, UserRoles};
use super::if_exists::{report_gone, require_name};
use super::own_access::warn_of_lockout;
use super::role::read_roles;
pub(crate) use super::send::change_password;
use super::{connect, if_quick, with_roles};
use crate::commands::shared::detail;
use crate::output::{DoneOutput, Printer};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, OutputChoice};

/// Add, change and list users
#[derive(Clone, Debug, Subcommand)]
pub enum UserCommand {
    Add(add::AddArgs),
    Delete(DeleteArgs),
    Get(GetArgs),
    List(ListArgs),
    Passwd(PasswdArgs),
    GrantRole(GrantRoleArgs),
    RevokeRole(RevokeRoleArgs),
}

/// Delete a user
///
/// Asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user delete alice
  etcdtool user delete alice --dry-run     # show the user, delete nothing
  etcdtool user delete alice --yes         # without confirmation
  etcdtool user delete alice --if-exists   # in a script that can run again")]
pub struct DeleteArgs {
    /// Name of the user
    #[arg(value_name = "NAME", add = Candidates::Users)]
    name: String,
    /// Succeed if the user does not exist
    #[arg(long)]
    if_exists: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

/// Show the roles of a user
///
/// The table also shows the permissions of each role.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user get alice
  etcdtool user get alice --detail -o table
  etcdtool user get alice --detail -o json |
    jq '.permissions[] | select(.type != \"read\")'")]
pub struct GetArgs {
    /// Name of the user
    #[arg(value_name = "NAME", add = Candidates::Users)]
    name: String,
    /// Show the permissions of each role
    #[arg(long)]
    detail: bool,
}

/// List the users
///
/// The table also shows their roles.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user list
  etcdtool user list -o json | jq -r '.users[]'")]
pub struct ListArgs {
    /// Add each user's roles to JSON and YAML, as `details`
    #[arg(long)]
    detail: bool,
}

/// Change the password of a user
///
/// Clients logged in as that user have to log in again. etcd ignores the password of a user that
/// was added with --no-password: while authentication is on, the command detects that and fails.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user passwd alice   # prompts for the password
  etcdtool user passwd alice --new-password-file alice.txt")]
pub struct PasswdArgs {
    /// Name of the user
    #[arg(value_name = "NAME", add = Candidates::Users)]
    pub(crate) name: String,
    #[command(flatten)]
    pub(crate) source: NewPasswordOptions,
}

/// Grant a role to a user
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user grant-role alice readers")]
pub struct GrantRoleArgs {
    /// Name of the user
    #[arg(value_name = "USER", add = Candidates::Users)]
    name: String,
    /// Name of the role
    #[arg(value_name = "ROLE", add = Candidates::Roles)]
    role: String,
}

/// Revoke a role from a user
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user revoke-role alice readers")]
pub struct RevokeRoleArgs {
    /// Name of the user
    #[arg(value_name = "USER", add = Candidates::Users)]
    name: String,
    /// Name of the role
    #[arg(value_name = "ROLE", add = Candidates::Roles)]
    role: String,
    /// Succeed if the user does not have the role, or does not exist
    #[arg(long)]
    if_exists: bool,
}

impl UserCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Add(args) => add::run(args, cx, printer).await,
            Self::Delete(args) if args.if_exists => delete_if_exists(args, cx, printer).await,
            Self::Delete(args) => delete(args, cx, printer).await,
            Self::Get(args) => get(args, cx, printer).await,
            Self::List(args) => list(args, cx, printer).await,
            Self::Passwd(args) => passwd(args, cx, printer).await,
            Self::GrantRole(args) => grant_role(args, cx, printer).await,
            Self::RevokeRole(args) if args.if_exists => revoke_if_granted(args, cx, printer).await,
            Self::RevokeRole(args) => revoke_role(args, cx, printer).await,
        }
    }
}

async fn delete(args: &DeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let name = args.name.as_str();
    if args.guard.dry_run {
        printer.check::<UserGetOutput>()?;
        let user = read(name, &mut connect(cx).await?).await?;
        super::enable::check_deletion(name, cx).await?;
        warn_of_lockout(name, cx).await;
        cx.reporter().status("this user would be deleted");
        printer.print(&user)?;
        return Ok(Outcome::DONE);
    }
    printer.check::<DoneOutput>()?;
    let mut auth = connect(cx).await?;
    warn_of_lockout(name, cx).await;
    if cx.must_ask(args.guard) {
        let roles = read(name, &mut auth).await?.roles;
        let roles = match roles.as_slice() {
            [] => "no roles".to_owned(),
            roles => format!("the roles {}", roles.join(", ")),
        };
        let prompt = format!("Delete the user {name}, who has {roles}?");
        cx.agree(&printable(prompt.as_bytes()))?;
        auth = cx.connection_after_prompt().auth().await?;
    }
    printer.run(args.send(auth)).await
}

async fn delete_if_exists(
    args: &DeleteArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    require_name("user", &args.name)?;
    match delete(args, cx, printer).await {
        Err(error) if error.reported_reason() == Some(Reason::UserNotFound) => {
            report_gone(format!("user {} does not exist", args.name), cx, printer).await
        }
        deleted => deleted,
    }
}

impl DeleteArgs {
    pub(crate) async fn send(&self, mut auth: AuthClient) -> Result<DoneOutput> {
        let name = self.name.as_str();
        let response = auth.user_delete(name).await?;
        let done = DoneOutput::new(response.0.header, format!("User {name} deleted"));
        Ok(done.on_terminal(format!("deleted user {name}")))
    }
}

async fn get(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.detail {
        printer.check::<UserDetailOutput>()?;
    } else {
        printer.check::<UserGetOutput>()?;
    }
    let mut auth = connect(cx).await?;
    let user = read(&args.name, &mut auth).await?;

    // etcdctl fails if the role root was never added.
    let assumes_root = matches!(printer.format(), Format::Ours(_));
    let roles = if args.detail {
        Some(read_roles(&user.roles, assumes_root, &auth).await?)
    } else if printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table]) {
        if_quick(read_roles(&user.roles, assumes_root, &auth), cx).await
    } else {
        None
    };
    match roles {
        Some(roles) => printer.print(&UserDetailOutput::new(user, roles))?,
        None => printer.print(&user)?,
    }
    Ok(Outcome::DONE)
}

async fn read(name: &str, auth: &mut AuthClient) -> Result<UserGetOutput> {
    Ok(UserGetOutput::new(name, auth.user_get(name).await?.0))
}

async fn list(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<UserListOutput>()?;
    let mut auth = connect(cx).await?;
    let mut users = UserListOutput::from(auth.user_list().await?.0);
    if detail::is_requested_for_names::<UserListOutput>(args.detail, cx, printer)
        || printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table])
    {
        let found = with_roles(&users.users, &auth).await?.into_iter();
        users.details = Some(found.map(|(user, roles)| UserRoles { user, roles }).collect());
    }
    printer.print(&users)?;
    Ok(Outcome::DONE)
}

async fn passwd(args: &PasswdArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let password = args.source.password(&args.name, cx)?;
    cx.identify()?;
    let connection = cx.connection();
    let done = change_password(&args.name, &password, &connection).await?;
    new_password::check_effect(&args.name, &password, &connection).await?;
    printer.print(&done)?;
    Ok(Outcome::DONE)
}

async fn grant_role(args: &GrantRoleArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let user = args.name.as_str();
    let role = args.role.as_str();
    let mut auth = connect(cx).await?;
    // etcd silently accepts a role that the user already has, so point that out here.
    if cx.reporter().shows_status()
        && let Ok(known) = auth.user_get(user).await
        && known.roles().iter().any(|known| known == role)
    {
        let reporter = cx.reporter();
        reporter.status(&format!("the user {user} already has the role {role}"));
    }
    let response = auth.user_grant_role(user, role).await?;
    let done = DoneOutput::new(response.0.header, format!("Role {role} is granted to user {user}"));
    printer.print(&done.on_terminal(format!("granted role {role} to user {user}")))?;
    Ok(Outcome::DONE)
}

async fn revoke_role(
    args: &RevokeRoleArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let auth = connect(cx).await?;
    if args.role == ROOT {
        warn_of_lockout(&args.name, cx).await;
    }
    printer.run(args.send(auth)).await
}

async fn revoke_if_granted(
    args: &RevokeRoleArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let user = args.name.as_str();
    let role = args.role.as_str();
    require_name("user", user)?;
    require_name("role", role)?;
    let Err(error) = revoke_role(args, cx, printer).await else {
        return Ok(Outcome::DONE);
    };
    let sentence = match error.reported_reason() {
        Some(Reason::UserNotFound) => format!("user {user} does not exist"),
        Some(Reason::NotGranted) => format!("user {user} does not have role {role}"),
        _ => return Err(error),
    };
    report_gone(sentence, cx, printer).await
}

impl RevokeRoleArgs {
    pub(crate) async fn send(&self, mut auth: AuthClient) -> Result<DoneOutput> {
        let user = self.name.as_str();
        let role = self.role.as_str();
        let response = auth.user_revoke_role(user, role).await?;
        let message = format!("Role {role} is revoked from user {user}");
        let done = DoneOutput::new(response.0.header, message);
        Ok(done.on_terminal(format!("revoked role {role} from user {user}")))
    }
}
