//! `user add`

use clap::Args;
use etcd_client::Permission;
use etcdtool_client::auth;
use etcdtool_client::base::error::Reason;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use secrecy::{ExposeSecret, SecretString};

use super::account::{AccessOptions, Account};
use super::existing::Wanted;
use super::new_password::{NewPasswordOptions, check_not_empty};
use super::output::{UserDetailOutput, UserGetOutput};
use crate::commands::auth::own_access::require_root_certificate;
use crate::commands::auth::role::read_roles;
use crate::commands::auth::send::create;
use crate::commands::auth::{ROOT, connect, holders, if_found};
use crate::output::{DoneOutput, Printer};
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, secret};

/// Add a user
///
/// --read, --write and --readwrite put the permissions into a role named after the user. On a
/// terminal, a preview is shown first.
///
/// Prompts for the password unless a flag provides it. NAME:PASSWORD and --new-user-password work
/// as in etcdctl, but are visible in the process list.
///
/// With --if-absent, the password of an existing user is neither compared nor changed. The exit
/// code is 5 if that user is missing a role or a permission that you asked for.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user add alice                 # prompts for the password
  etcdtool user add shop --readwrite shop/ --read config/
  etcdtool user add bob --role readers --if-absent
  etcdtool user add alice --new-password-file alice.txt
  pass show etcd/alice | etcdtool user add alice --new-password-stdin
  etcdtool user add alice --no-password   # certificate login only")]
pub struct AddArgs {
    /// Name of the user
    #[arg(value_name = "NAME[:PASSWORD]", value_parser = secret)]
    pub(crate) name: SecretString,
    #[command(flatten)]
    access: AccessOptions,
    /// Succeed without a change if the user exists
    #[arg(long)]
    if_absent: bool,
    #[command(flatten)]
    guard: GuardOptions,
    /// Add root without a password, even if that locks everybody out
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    pub(crate) source: NewPasswordOptions,
    /// Password; visible in the process list
    #[arg(long, value_name = "PASSWORD", value_parser = secret, help_heading = "New password",
        conflicts_with_all = ["new_password_file", "new_password_stdin"])]
    pub(crate) new_user_password: Option<SecretString>,
    /// Add a user without a password, for logins with a client certificate
    #[arg(long, help_heading = "New password",
        conflicts_with_all = ["new_password_file", "new_password_stdin"])]
    pub(crate) no_password: bool,
}

pub(super) async fn run(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.guard.dry_run {
        return printer.run(preview(args, cx)).await;
    }
    printer.check::<DoneOutput>()?;
    let permissions = args.access.permissions(args.name()?, cx)?;
    if args.if_absent {
        return printer.run(add_if_absent(args, permissions, cx)).await;
    }
    printer.run(add_new(args, permissions, || args.password(cx), cx)).await
}

async fn preview(args: &AddArgs, cx: &Context) -> Result<UserDetailOutput> {
    let name = args.name()?;
    let permissions = args.access.permissions(name, cx)?;
    if args.if_absent && args.source.names_source() {
        // As in a real run, spare the writer of a pipe its SIGPIPE.
        let _ = args.source.password(name, cx);
    }
    cx.identify()?;
    let wanted = Wanted { name, roles: &args.access.role, permissions: &permissions };
    if args.if_absent
        && let Some(user) = wanted.find(false, cx).await?
    {
        let roles = read_roles(&user.roles, true, &connect(cx).await?).await?;
        cx.reporter().status("this user already exists, and would not be changed");
        return Ok(UserDetailOutput::new(UserGetOutput::new(name, user), roles));
    }

    let account = plan(args, permissions, cx).await?;
    cx.reporter().status("this user would be added");
    Ok(account.preview())
}

async fn add_if_absent(
    args: &AddArgs,
    permissions: Vec<Permission>,
    cx: &Context,
) -> Result<DoneOutput> {
    // Read the password even for an existing user, because the writer of a pipe would otherwise get
    // SIGPIPE. A failure to read it matters only for a new user.
    let is_on_line = args.given_password().is_some() || args.split().is_some();
    let early = (is_on_line || !args.source.prompts()).then(|| args.password(cx));
    let password = || early.unwrap_or_else(|| args.password(cx));
    cx.identify()?;

    let name = args.name()?;
    let wanted = Wanted { name, roles: &args.access.role, permissions: &permissions };
    let user = match wanted.find(false, cx).await? {
        Some(user) => user,
        None => match add_new(args, permissions.clone(), password, cx).await {
            Err(error) if error.reason_code() == Some(Reason::AlreadyExists) => {
                wanted.find(true, cx).await?.ok_or(error)?
            }
            added => return added,
        },
    };
    let done = DoneOutput::new(user.header, format!("User {name} already exists"));
    Ok(done.on_terminal(format!("user {name} already exists")))
}

async fn add_new(
    args: &AddArgs,
    permissions: Vec<Permission>,
    password: impl FnOnce() -> Result<Option<SecretString>>,
    cx: &Context,
) -> Result<DoneOutput> {
    if !args.access.is_empty() {
        let account = plan(args, permissions, cx).await?;
        if account.has_own_role() && cx.must_ask(args.guard) {
            account.confirm(cx)?;
        }
        return add_with_access(args.name()?, password()?, &account, cx).await;
    }

    let password = password()?;
    cx.identify()?;
    check_root(args, cx).await?;
    // Only --if-absent has connected before the prompt for the password.
    let connection = if args.if_absent { cx.connection_after_prompt() } else { cx.connection() };
    create(args.name()?, password, &mut connection.auth().await?).await
}

/// Refuses a root without a password, unless another user has the role root.
async fn check_root(args: &AddArgs, cx: &Context) -> Result<()> {
    if !args.no_password || args.name()? != ROOT {
        return Ok(());
    }
    let mut auth = connect(cx).await?;
    // An existing root is not replaced, so the command ends with etcd's own error.
    let has_root = if_found(auth.user_get(ROOT).await)?.is_some();
    if has_root || !holders(ROOT, &mut auth).await?.users.is_empty() {
        return Ok(());
    }
    require_root_certificate("replace --no-password with --new-password-file FILE", args.force, cx)
}

async fn plan(args: &AddArgs, permissions: Vec<Permission>, cx: &Context) -> Result<Account> {
    let name = args.name()?;
    cx.identify()?;
    check_root(args, cx).await?;
    Account::plan(name, permissions, &args.access.role, &mut connect(cx).await?).await
}

async fn add_with_access(
    name: &str,
    password: Option<SecretString>,
    account: &Account,
    cx: &Context,
) -> Result<DoneOutput> {
    let mut auth = cx.connection_after_prompt().auth().await?;
    // The user comes last, so that the same command can continue after a failure.
    account.create_roles(&mut auth).await?;
    create(name, password, &mut auth).await?;
    let done = account.grant_roles(&mut auth).await?;
    if cx.reporter().shows_status()
        && let Ok(false) = auth::has_authentication(&cx.silent_connection()).await
    {
        let note = message!(
            "note: permissions apply only after `{}`",
            Suggestion::on_cluster("auth enable")
        );
        cx.reporter().status(&note);
    }
    Ok(done)
}

pub(crate) async fn add(
    name: &str,
    password: Option<SecretString>,
    cx: &Context,
) -> Result<DoneOutput> {
    create(name, password, &mut connect(cx).await?).await
}

impl AddArgs {
    /// The password of `--new-user-password`.
    fn given_password(&self) -> Option<&SecretString> {
        let given = self.new_user_password.as_ref();
        given.filter(|password| !password.expose_secret().is_empty())
    }

    /// Splits NAME:PASSWORD. If a flag provides the password or rules one out, a colon is part of
    /// the name. `--interactive=false` does not count, because etcdctl splits the name there too.
    fn split(&self) -> Option<(&str, &str)> {
        if self.no_password || self.given_password().is_some() || self.source.names_source() {
            return None;
        }
        self.name.expose_secret().split_once(':')
    }

    fn name(&self) -> Result<&str> {
        let name = self.split().map_or(self.name.expose_secret(), |(name, _)| name);
        // etcd's refusal of an empty name is the same as for a missing login.
        if name.is_empty() {
            return Err(Error::usage("empty user name is not allowed"));
        }
        Ok(name)
    }

    /// Gets the new user's password from the command line, a file, stdin or a prompt. Returns
    /// `None` with `--no-password`.
    fn password(&self, cx: &Context) -> Result<Option<SecretString>> {
        let warn = |flag| cx.reporter().warn_of_visible("password", flag);
        if self.no_password {
            return Ok(None);
        }
        if let Some(password) = self.given_password() {
            warn("--new-user-password");
            return Ok(Some(password.clone()));
        }
        let Some((_, password)) = self.split() else {
            return self.source.password(self.name()?, cx).map(Some);
        };
        warn("NAME:PASSWORD");
        let password = SecretString::from(password);
        check_not_empty(&password)?;
        Ok(Some(password))
    }
}
