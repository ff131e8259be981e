//! `user`: the users of the cluster.

pub mod new_password;
pub mod output;

use clap::{Args, Subcommand};
use etcd_client::{AuthClient, UserAddOptions};
use secrecy::{ExposeSecret, SecretString};

use self::new_password::{NewPasswordOptions, check_not_empty};
use self::output::{UserDetailOutput, UserGetOutput, UserListOutput};
use super::connect;
use super::role::output::RoleGetOutput;
use crate::base::error::{Error, Result};
use crate::base::{Outcome, printable};
use crate::output::{DoneOutput, Printer};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, secret};

/// Add, change and list users
#[derive(Clone, Debug, Subcommand)]
pub enum UserCommand {
    Add(AddArgs),
    Delete(DeleteArgs),
    Get(GetArgs),
    List(ListArgs),
    Passwd(PasswdArgs),
    GrantRole(GrantRoleArgs),
    RevokeRole(RevokeRoleArgs),
}

/// Add a user without roles
///
/// It prompts for the password unless a flag gives it. NAME:PASSWORD and --new-user-password work as in
/// etcdctl, but are visible in the process list.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user add alice                 # prompts for the password
  etcdtool user add alice --new-password-file alice.txt
  pass show etcd/alice | etcdtool user add alice --new-password-stdin
  etcdtool user add alice --no-password   # certificate log-in only")]
pub struct AddArgs {
    /// Name of the user
    #[arg(value_name = "NAME[:PASSWORD]", value_parser = secret)]
    pub(crate) name: SecretString,
    #[command(flatten)]
    pub(crate) source: NewPasswordOptions,
    /// Password; visible in the process list
    #[arg(long, value_name = "PASSWORD", value_parser = secret, help_heading = "New password",
        conflicts_with_all = ["new_password_file", "new_password_stdin"])]
    pub(crate) new_user_password: Option<SecretString>,
    /// Add a user without a password, for log-ins with a client certificate
    #[arg(long, help_heading = "New password",
        conflicts_with_all = ["new_password_file", "new_password_stdin"])]
    pub(crate) no_password: bool,
}

/// Delete a user
///
/// Asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user delete alice
  etcdtool user delete alice --dry-run     # show the user, delete nothing
  etcdtool user delete alice --yes         # without confirmation")]
pub struct DeleteArgs {
    /// Name of the user
    #[arg(value_name = "NAME", add = Candidates::Users)]
    name: String,
    #[command(flatten)]
    guard: GuardOptions,
}

/// Show the roles of a user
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
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user list
  etcdtool user list -o json | jq -r '.users[]'")]
pub struct ListArgs {}

/// Change the password of a user
///
/// Clients logged in as that user have to log in again.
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
}

impl UserCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Add(args) => run_add(args, cx, printer).await,
            Self::Delete(args) => delete(args, cx, printer).await,
            Self::Get(args) => get(args, cx, printer).await,
            Self::List(_) => list(cx, printer).await,
            Self::Passwd(args) => passwd(args, cx, printer).await,
            Self::GrantRole(args) => grant_role(args, cx, printer).await,
            Self::RevokeRole(args) => revoke_role(args, cx, printer).await,
        }
    }
}

async fn run_add(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let (name, password) = args.name_and_password(cx)?;
    cx.identify()?;
    if name == "root" && password.is_none() {
        cx.reporter().warn_always(
            "this user can log in only with a client certificate for the name root: without one, 'auth enable' locks everybody out",
        );
    }
    printer.run(add(name, password, cx)).await
}

pub(crate) async fn add(
    name: &str,
    password: Option<SecretString>,
    cx: &Context,
) -> Result<DoneOutput> {
    let without_password = UserAddOptions::new().with_no_pwd();
    let options = password.is_none().then_some(without_password);
    let password = password.unwrap_or_default();
    let mut auth = connect(cx).await?;
    // The password is sent as it is: servers ignore the field for a hashed one, and would set an empty password.
    let response = auth
        .user_add(name, password.expose_secret(), options)
        .await?;
    Ok(DoneOutput::new(
        response.0.header,
        format!("User {name} created"),
    ))
}

impl AddArgs {
    /// The name, and the password unless the user has none.
    fn name_and_password(&self, cx: &Context) -> Result<(&str, Option<SecretString>)> {
        let name = self.name.expose_secret();
        let warn = |flag| cx.reporter().warn_of_visible("password", flag);
        if self.no_password {
            return Ok((name, None));
        }
        if let Some(password) = &self.new_user_password
            && !password.expose_secret().is_empty()
        {
            warn("--new-user-password");
            return Ok((name, Some(password.clone())));
        }
        let Some((name, password)) = name.split_once(':') else {
            return Ok((name, Some(self.source.password(name, cx)?)));
        };
        if name.is_empty() {
            return Err(Error::usage("empty user name is not allowed"));
        }
        warn("NAME:PASSWORD");
        let password = SecretString::from(password);
        check_not_empty(&password)?;
        Ok((name, Some(password)))
    }
}

async fn delete(args: &DeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let name = args.name.as_str();
    if args.guard.dry_run {
        printer.check::<UserGetOutput>()?;
        let user = read(name, &mut connect(cx).await?).await?;
        super::enable::check_deletion(name, cx).await?;
        cx.reporter().status("this user would be deleted");
        printer.print(&user)?;
        return Ok(Outcome::DONE);
    }
    printer.check::<DoneOutput>()?;
    let mut auth = connect(cx).await?;
    if cx.must_ask(args.guard) {
        let roles = read(name, &mut auth).await?.roles;
        let roles = match roles.as_slice() {
            [] => "no roles".to_owned(),
            roles => format!("the roles {}", roles.join(", ")),
        };
        let question = format!("Delete the user {name}, who has {roles}?");
        cx.agree(&printable(question.as_bytes()))?;
        auth = cx.connection_after_question().client().await?.auth_client();
    }
    let response = auth.user_delete(name).await?;
    let message = format!("User {name} deleted");
    printer.print(&DoneOutput::new(response.0.header, message))?;
    Ok(Outcome::DONE)
}

async fn get(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if !args.detail {
        printer.check::<UserGetOutput>()?;
        printer.print(&read(&args.name, &mut connect(cx).await?).await?)?;
        return Ok(Outcome::DONE);
    }
    printer.check::<UserDetailOutput>()?;
    let mut auth = connect(cx).await?;
    let user = read(&args.name, &mut auth).await?;
    let mut roles = Vec::new();
    for name in &user.roles {
        let response = auth.role_get(name.as_str()).await?.0;
        roles.push(RoleGetOutput::new(name, response));
    }
    printer.print(&UserDetailOutput::new(user, roles))?;
    Ok(Outcome::DONE)
}

async fn read(name: &str, auth: &mut AuthClient) -> Result<UserGetOutput> {
    Ok(UserGetOutput::new(name, auth.user_get(name).await?.0))
}

async fn list(cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<UserListOutput>()?;
    let response = connect(cx).await?.user_list().await?.0;
    printer.print(&UserListOutput::from(response))?;
    Ok(Outcome::DONE)
}

async fn passwd(args: &PasswdArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let password = args.source.password(&args.name, cx)?;
    cx.identify()?;
    printer
        .run(change_password(&args.name, &password, cx))
        .await
}

pub(crate) async fn change_password(
    name: &str,
    password: &SecretString,
    cx: &Context,
) -> Result<DoneOutput> {
    let mut auth = connect(cx).await?;
    let response = auth
        .user_change_password(name, password.expose_secret())
        .await?;
    Ok(DoneOutput::new(response.0.header, "Password updated"))
}

async fn grant_role(args: &GrantRoleArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let (user, role) = (args.name.as_str(), args.role.as_str());
    let mut auth = connect(cx).await?;
    // etcd accepts a role that the user has already.
    if cx.reporter().shows_status()
        && let Ok(known) = auth.user_get(user).await
        && known.roles().iter().any(|known| known == role)
    {
        let reporter = cx.reporter();
        reporter.status(&format!("the user {user} already has the role {role}"));
    }
    let response = auth.user_grant_role(user, role).await?;
    let message = format!("Role {role} is granted to user {user}");
    printer.print(&DoneOutput::new(response.0.header, message))?;
    Ok(Outcome::DONE)
}

async fn revoke_role(
    args: &RevokeRoleArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<DoneOutput>()?;
    let (user, role) = (args.name.as_str(), args.role.as_str());
    let response = connect(cx).await?.user_revoke_role(user, role).await?;
    let message = format!("Role {role} is revoked from user {user}");
    printer.print(&DoneOutput::new(response.0.header, message))?;
    Ok(Outcome::DONE)
}
