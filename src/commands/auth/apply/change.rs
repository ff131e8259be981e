//! One change of users or roles, and its requests.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_client::{AuthClient, Permission, RoleRevokePermissionOptions};
use secrecy::SecretString;

use crate::base::error::{Error, Result, ServerError};
use crate::client::{self, Connection};
use crate::commands::auth::definitions::{
    Access, Keys, keeping_role, pending_role, read_permissions,
};
use crate::commands::auth::holders;
use crate::commands::auth::user::add::create;
use crate::commands::auth::user::change_password;

#[derive(Debug)]
pub(super) enum Change {
    AddRole(String),
    DeleteRole(String),
    /// `result` is the access of the role to the keys afterwards.
    Grant {
        role: String,
        keys: Keys,
        access: Access,
        result: Access,
    },
    Revoke {
        role: String,
        keys: Keys,
        access: Access,
        result: Option<Access>,
    },
    AddUser(String, Option<Password>),
    DeleteUser(String),
    SetPassword(String, Password),
    GrantRole {
        user: String,
        role: String,
    },
    RevokeRole {
        user: String,
        role: String,
    },
}

#[derive(Debug)]
pub(super) enum Password {
    Plain(SecretString),
    Hash(SecretString),
}

impl Change {
    pub(super) async fn make(&self, connection: &Connection) -> Result<()> {
        let auth = &mut connection.client().await?.auth_client();
        match self {
            Self::AddRole(role) => _ = auth.role_add(role.as_str()).await?,
            Self::DeleteRole(role) => _ = auth.role_delete(role.as_str()).await?,
            Self::Grant {
                role, keys, result, ..
            } => grant(role, keys, *result, auth).await?,
            Self::Revoke {
                role, keys, result, ..
            } => match result {
                Some(result) => Box::pin(reduce(role, keys, *result, auth)).await?,
                None => revoke(role, keys, auth).await?,
            },
            Self::AddUser(user, None) => _ = create(user, None, auth).await?,
            Self::AddUser(user, Some(Password::Plain(password))) => {
                create(user, Some(password.clone()), auth).await?;
            }
            Self::AddUser(user, Some(Password::Hash(hash))) => {
                Box::pin(add_with_hash(user, hash, auth, connection)).await?;
            }
            Self::DeleteUser(user) => _ = auth.user_delete(user.as_str()).await?,
            Self::SetPassword(user, Password::Plain(password)) => {
                change_password(user, password, connection).await?;
            }
            Self::SetPassword(user, Password::Hash(hash)) => {
                client::set_password_hash(connection, user, hash).await?;
            }
            Self::GrantRole { user, role } => {
                auth.user_grant_role(user.as_str(), role.as_str()).await?;
            }
            Self::RevokeRole { user, role } => {
                auth.user_revoke_role(user.as_str(), role.as_str()).await?;
            }
        }
        Ok(())
    }
}

async fn grant(role: &str, keys: &Keys, access: Access, auth: &mut AuthClient) -> Result<()> {
    let permission = Permission::new(access.permission_type(), keys.key.clone());
    let permission = permission.with_range_end(keys.end.clone());
    auth.role_grant_permission(role, permission).await?;
    Ok(())
}

async fn revoke(role: &str, keys: &Keys, auth: &mut AuthClient) -> Result<()> {
    let options = RoleRevokePermissionOptions::new().with_range_end(keys.end.clone());
    auth.role_revoke_permission(role, keys.key.clone(), Some(options))
        .await?;
    Ok(())
}

/// Reduces readwrite to `access`. A grant replaces only the first permission with its start key, and otherwise adds a
/// duplicate. Then both must be revoked, and a temporary role keeps the access until it is granted again.
async fn reduce(role: &str, keys: &Keys, access: Access, auth: &mut AuthClient) -> Result<()> {
    grant(role, keys, access, auth).await?;
    let stored = read_permissions(role, auth).await?.unwrap_or_default();
    if stored.get(keys) == Some(&access) {
        return Ok(());
    }
    let temporary = keeping_role(role);
    auth.role_add(temporary.as_str()).await?;
    grant(&temporary, keys, access, auth).await?;
    for user in holders(role, auth).await?.users {
        auth.user_grant_role(user, temporary.as_str()).await?;
    }
    revoke(role, keys, auth).await?;
    grant(role, keys, access, auth).await?;
    auth.role_delete(temporary).await?;
    Ok(())
}

/// etcd ignores the hash of a new user, and would set the empty password. So the user first gets a random one.
async fn add_with_hash(
    user: &str,
    hash: &SecretString,
    auth: &mut AuthClient,
    connection: &Connection,
) -> Result<()> {
    let pending = pending_role(user);
    match auth.role_add(pending.as_str()).await.map_err(Error::from) {
        Err(error) if !error.is(ServerError::RoleExists) => return Err(error),
        _ => {}
    }
    if let Err(error) = create(user, Some(random_password()?), auth).await {
        // Another client has added the user, whose password the next run must keep.
        if error.is(ServerError::UserExists) {
            auth.role_delete(pending).await?;
        }
        return Err(error);
    }
    client::set_password_hash(connection, user, hash).await?;
    auth.role_delete(pending).await?;
    Ok(())
}

pub(super) fn random_password() -> Result<SecretString> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes)
        .map_err(|error| Error::failed(format!("cannot make a random password: {error}")))?;
    Ok(STANDARD.encode(bytes).into())
}
