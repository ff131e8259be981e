//! `auth enable`, and the passwords and permissions that etcdctl accepts.

use etcd_client::{AuthClient, AuthEnableResponse};
use etcdtool_client::Error;
use etcdtool_client::base::error::ServerError;
use secrecy::{ExposeSecret, SecretString};

use super::{Failure, Result};
use crate::commands::auth::role::permission::{
    self, Care, GrantPermissionArgs, PermissionOptions, RevokePermissionArgs,
};
use crate::commands::auth::user::add::{AddArgs, add};
use crate::commands::auth::user::{self, DeleteArgs, PasswdArgs, RevokeRoleArgs};
use crate::output::{DoneOutput, DoneTextOutput, Printer};
use crate::settings::context::Context;

const ROOT: &str = "root";

pub async fn enable(cx: &Context) -> Result<DoneTextOutput> {
    let mut auth = cx.connection().auth().await?;
    let response = enable_with_root(&mut auth).await?;
    let done = DoneOutput::new(response.0.header, "Authentication Enabled");
    Ok(DoneTextOutput(done))
}

/// Enables authentication, first granting the role root to the user root if etcd refuses for that
/// reason.
async fn enable_with_root(auth: &mut AuthClient) -> Result<AuthEnableResponse> {
    loop {
        match auth.auth_enable().await.map_err(Error::from) {
            Err(error) if error.is(ServerError::RootLacksRole) => {}
            enabled => return Ok(enabled?),
        }
        auth.role_add(ROOT).await.map_err(Error::from)?;
        let granted = auth.user_grant_role(ROOT, ROOT).await;
        granted.map_err(Error::from)?;
    }
}

/// `user add`. As in etcdctl, the password may be empty unless it is typed at a prompt.
pub async fn add_user(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result {
    let given =
        args.new_user_password.clone().filter(|password| !password.expose_secret().is_empty());
    let (name, password) = match args.name.expose_secret().split_once(':') {
        _ if args.no_password => (args.name.expose_secret(), None),
        _ if given.is_some() => (args.name.expose_secret(), given),
        Some(("", _)) => return Err(Failure::usage("empty user name is not allowed")),
        Some((name, password)) => (name, Some(password.into())),
        None => {
            let name = args.name.expose_secret();
            (name, Some(new_password(name, args.source.interactive, cx)?))
        }
    };
    cx.identify()?;
    Ok(printer.run(add(name, password, cx)).await?)
}

pub async fn change_password(args: &PasswdArgs, cx: &Context, printer: &mut Printer) -> Result {
    let password = new_password(&args.name, args.source.interactive, cx)?;
    cx.identify()?;
    Ok(printer.run(user::change_password(&args.name, &password, &cx.connection())).await?)
}

fn new_password(name: &str, is_interactive: bool, cx: &Context) -> Result<SecretString> {
    if !is_interactive {
        return Ok(cx.read_piped_secret()?);
    }
    let first = cx.ask_secret(&format!("Password of {name}: "), "")?;
    if first.expose_secret().is_empty() {
        return Err(Failure::usage("empty password"));
    }
    let again = format!("Type password of {name} again for confirmation: ");
    let second = cx.ask_secret(&again, "")?;
    if first.expose_secret() != second.expose_secret() {
        return Err(Failure::usage("given passwords are different"));
    }
    Ok(first)
}

pub async fn grant_permission(args: &GrantPermissionArgs, cx: &Context) -> Result<DoneOutput> {
    args.permission_type()?;
    let mut args = args.clone();
    args.keys = checked(&args.keys)?;
    Ok(permission::grant(&args, Care::AsEtcdctl, cx).await?)
}

pub async fn revoke_permission(args: &RevokePermissionArgs, cx: &Context) -> Result<DoneOutput> {
    let mut args = args.clone();
    args.keys = checked(&args.keys)?;
    Ok(permission::revoke(&args, Care::AsEtcdctl, cx).await?)
}

/// Validates the range flags with etcdctl's messages. If the start key is empty, the range end is
/// ignored.
fn checked(keys: &PermissionOptions) -> Result<PermissionOptions> {
    let has_end = keys.range_end.is_some() && !keys.key.is_empty();
    if keys.prefix && has_end {
        return Err(Failure::usage("unexpected endkey argument with --prefix flag"));
    }
    if keys.from_key && has_end {
        return Err(Failure::usage("unexpected endkey argument with --from-key flag"));
    }
    if keys.prefix && keys.from_key {
        return Err(Failure::usage("--from-key and --prefix flags are mutually exclusive"));
    }
    let range_end = if has_end { keys.range_end.clone() } else { None };
    Ok(PermissionOptions { range_end, ..keys.clone() })
}

/// Deletes the user without a look at the caller's own access.
pub async fn delete_user(args: &DeleteArgs, cx: &Context) -> Result<DoneOutput> {
    Ok(args.send(cx.connection().auth().await?).await?)
}

/// Revokes the role without a look at the caller's own access.
pub async fn revoke_role(args: &RevokeRoleArgs, cx: &Context) -> Result<DoneOutput> {
    Ok(args.send(cx.connection().auth().await?).await?)
}
