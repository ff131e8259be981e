//! `user add`

use clap::Args;
use etcdtool_client::auth;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use secrecy::{ExposeSecret, SecretString};

use super::account::{AccessOptions, Account};
use super::new_password::{NewPasswordOptions, check_not_empty};
use super::output::UserDetailOutput;
use crate::commands::auth::own_access::require_root_certificate;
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
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user add alice                 # prompts for the password
  etcdtool user add shop --readwrite shop/ --read config/
  etcdtool user add bob --role readers
  etcdtool user add alice --new-password-file alice.txt
  pass show etcd/alice | etcdtool user add alice --new-password-stdin
  etcdtool user add alice --no-password   # certificate login only")]
pub struct AddArgs {
    /// Name of the user
    #[arg(value_name = "NAME[:PASSWORD]", value_parser = secret)]
    pub(crate) name: SecretString,
    #[command(flatten)]
    access: AccessOptions,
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
        printer.check::<UserDetailOutput>()?;
        let account = plan(args, cx).await?;
        cx.reporter().status("this user would be added");
        printer.print(&account.preview())?;
        return Ok(Outcome::DONE);
    }
    if !args.access.is_empty() {
        return printer.run(add_with_access(args, cx)).await;
    }
    printer.check::<DoneOutput>()?;
    let name = args.name()?;
    let password = args.password(cx)?;
    cx.identify()?;
    check_root(args, cx).await?;
    printer.run(add(name, password, cx)).await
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

async fn plan(args: &AddArgs, cx: &Context) -> Result<Account> {
    let name = args.name()?;
    let permissions = args.access.permissions(name, cx)?;
    cx.identify()?;
    check_root(args, cx).await?;
    Account::plan(name, permissions, &args.access.role, &mut connect(cx).await?).await
}

async fn add_with_access(args: &AddArgs, cx: &Context) -> Result<DoneOutput> {
    let name = args.name()?;
    let account = plan(args, cx).await?;
    if account.has_own_role() && cx.must_ask(args.guard) {
        account.confirm(cx)?;
    }
    let password = args.password(cx)?;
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
        match self.split() {
            Some(("", _)) => Err(Error::usage("empty user name is not allowed")),
            Some((name, _)) => Ok(name),
            None => Ok(self.name.expose_secret()),
        }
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
