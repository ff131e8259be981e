//! The root user of a cluster with authentication.

use std::path::Path;
use std::{fs, io};

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use etcd_client::{AuthClient, Error};
use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::files::{Limited, SMALL};
use etcdtool_client::identify;
use secrecy::{ExposeSecret, SecretString};

use super::folder;

/// The name of the user and of its role.
pub(super) const USER: &str = "root";

/// Reads the password of this cluster, or creates it at the first start.
pub(super) fn provide_password(root: &Path) -> anyhow::Result<SecretString> {
    let path = root.join("password");
    let read = fs::File::open(&path).and_then(|it| io::read_to_string(Limited::new(it, SMALL)));
    let known = match read {
        Ok(password) => password,
        Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
        Err(error) => return Err(error).with_context(|| format!("cannot read {}", path.display())),
    };
    if !known.is_empty() {
        return Ok(known.into());
    }
    let mut random = [0; 18];
    getrandom::fill(&mut random).map_err(anyhow::Error::msg)?;
    let password = URL_SAFE_NO_PAD.encode(random);
    folder::write_private(&path, &password)?;
    Ok(password.into())
}

/// Turns authentication on, unless an earlier start has done that.
pub(super) async fn enable(client: &mut AuthClient, password: &SecretString) -> Result<(), Error> {
    let password = password.expose_secret();
    match client.user_add(USER, password, None).await {
        Ok(_) => {}
        Err(error) if is_error(&error, ServerError::NoUser) => return Ok(()),
        Err(error) if is_error(&error, ServerError::UserExists) => {
            client.user_change_password(USER, password).await?;
        }
        Err(error) => return Err(error),
    }
    match client.role_add(USER).await {
        Err(error) if !is_error(&error, ServerError::RoleExists) => return Err(error),
        _ => {}
    }
    client.user_grant_role(USER, USER).await?;
    client.auth_enable().await?;
    Ok(())
}

fn is_error(error: &Error, expected: ServerError) -> bool {
    matches!(error, Error::GRpcStatus(status) if identify(status.message()) == Some(expected))
}
