//! Sends the requests of a change one by one, because etcd has no transactions for users and roles.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_client::{AuthClient, Permission, RoleRevokePermissionOptions, UserAddOptions};
use etcdtool_auth::change::{Change, Password, Reduction, Request, take_from_leftover};
use etcdtool_auth::{Keys, keeping_role};
use etcdtool_client::auth;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::{Connection, Error, Result};
use secrecy::{ExposeSecret as _, SecretString};

use crate::commands::auth::definitions::read_permissions;
use crate::commands::auth::holders;
use crate::output::DoneOutput;

pub(super) async fn make_change(change: &Change, connection: &Connection) -> Result<()> {
    let sent = send_all(change.requests(), connection).await;
    if let Err(error) = &sent
        && error.is(ServerError::UserExists)
        && let Some(cleanup) = change.cleanup_if_user_exists()
    {
        send_all(vec![cleanup], connection).await?;
    }
    sent?;
    match change.reduction() {
        Some(reduction) => finish_reduction(&reduction, connection).await,
        None => Ok(()),
    }
}

/// Reads a role back after a grant of less access, and removes the old access if etcd has kept it.
pub(super) async fn finish_reduction(
    reduction: &Reduction<'_>,
    connection: &Connection,
) -> Result<()> {
    let auth = &mut connection.auth().await?;
    let stored = read_permissions(reduction.role, auth).await?;
    if reduction.is_complete(&stored.unwrap_or_default()) {
        return Ok(());
    }
    let holders = holders(reduction.role, auth).await?.users;
    let leftover = read_permissions(&reduction.temporary_role(), auth).await?;
    send_all(reduction.regrant(holders, leftover.as_ref()), connection).await
}

/// Takes `keys` away from the temporary role that an interrupted reduction of `role` has left with
/// its users. Otherwise they would keep that access, whatever happens to `role`.
pub(super) async fn clean_up_leftover(
    role: &str,
    keys: &Keys,
    connection: &Connection,
) -> Result<()> {
    let temporary = keeping_role(role);
    let read = async {
        let auth = &mut connection.auth().await?;
        // List the roles first, because etcd logs a warning for each role that it cannot find.
        if !auth.role_list().await?.roles().contains(&temporary) {
            return Ok(None);
        }
        read_permissions(&temporary, auth).await
    };
    let leftover = match read.await {
        // An empty role is left alone, because a parallel grant may have just created it.
        Ok(Some(leftover)) if leftover.contains_key(keys) => leftover,
        Ok(_) => return Ok(()),
        Err(error) => {
            let whether = format!("an interrupted command has left the role {temporary} behind");
            connection.reporter().warn_of_failed_check(&whether, &error);
            return Ok(());
        }
    };
    send(take_from_leftover(role, keys, &leftover), connection).await.map_err(|error| {
        let message = format!(
            "the users of the role {role} may still have their earlier access through the temporary role {temporary}"
        );
        Error::failed(message).because(&error).hint("run the same command again")
    })
}

async fn send_all(requests: Vec<Request>, connection: &Connection) -> Result<()> {
    for request in requests {
        Box::pin(send(request, connection)).await?;
    }
    Ok(())
}

async fn send(request: Request, connection: &Connection) -> Result<()> {
    let auth = &mut connection.auth().await?;
    match request {
        Request::AddRole(role) => _ = auth.role_add(role).await?,
        Request::EnsureRole(role) => match auth.role_add(role).await.map_err(Error::from) {
            Err(error) if !error.is(ServerError::RoleExists) => return Err(error),
            _ => {}
        },
        Request::DeleteRole(role) => _ = auth.role_delete(role).await?,
        Request::Grant(role, keys, access) => {
            let permission = Permission::new(access.permission_type(), keys.key);
            auth.role_grant_permission(role, permission.with_range_end(keys.end)).await?;
        }
        Request::Revoke(role, keys) => {
            let options = RoleRevokePermissionOptions::new().with_range_end(keys.end);
            auth.role_revoke_permission(role, keys.key, Some(options)).await?;
        }
        Request::AddUser(user, password) => _ = create(&user, password, auth).await?,
        Request::AddUserWithRandomPassword(user) => {
            create(&user, Some(random_password()?), auth).await?;
        }
        Request::DeleteUser(user) => _ = auth.user_delete(user).await?,
        Request::SetPassword(user, Password::Plain(password)) => {
            change_password(&user, &password, connection).await?;
        }
        Request::SetPassword(user, Password::Hash(hash)) => {
            auth::set_password_hash(connection, &user, &hash).await?;
        }
        Request::GrantRole { user, role } => _ = auth.user_grant_role(user, role).await?,
        Request::RevokeRole { user, role } => _ = auth.user_revoke_role(user, role).await?,
    }
    Ok(())
}

pub(super) async fn create(
    name: &str,
    password: Option<SecretString>,
    auth: &mut AuthClient,
) -> Result<DoneOutput> {
    let without_password = UserAddOptions::new().with_no_pwd();
    let options = password.is_none().then_some(without_password);
    let password = password.unwrap_or_default();
    // The password is sent as it is: servers ignore the field for a hashed one, and would set an
    // empty password.
    let response = auth.user_add(name, password.expose_secret(), options).await?;
    let done = DoneOutput::new(response.0.header, format!("User {name} created"));
    Ok(done.on_terminal(format!("added user {name}")))
}

pub(crate) async fn change_password(
    name: &str,
    password: &SecretString,
    connection: &Connection,
) -> Result<DoneOutput> {
    let mut auth = connection.auth().await?;
    let response = auth.user_change_password(name, password.expose_secret()).await?;
    let done = DoneOutput::new(response.0.header, "Password updated");
    Ok(done.on_terminal(format!("changed the password of user {name}")))
}

pub(super) fn random_password() -> Result<SecretString> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes)
        .map_err(|error| Error::failed(format!("cannot generate a random password: {error}")))?;
    Ok(STANDARD.encode(bytes).into())
}
