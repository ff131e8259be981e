//! etcd's Auth module: users, roles and their permissions. The log-in is in `connection/login/`.

pub(crate) mod permission;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_client::proto::PbResponseHeader;
use prost::Message;
use secrecy::{ExposeSecret, SecretString};

use crate::base::error::ServerError;
use crate::connection::Connection;
pub use crate::connection::call::denied::user_name;
use crate::{ConnectionSettings, Result, rpc};

impl Connection {
    /// etcd-client's Auth client: manages users and roles, and turns authentication on and off.
    pub async fn auth(&self) -> Result<etcd_client::AuthClient> {
        Ok(self.client().await?.auth_client())
    }
}

/// Whether a member has asked for the client certificate, and has received it. Call it after a
/// request.
pub fn presents_certificate(settings: &ConnectionSettings) -> bool {
    settings.tls.has_sent_certificate()
}

#[derive(Clone, PartialEq, Message)]
pub struct AuthStatusResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<PbResponseHeader>,
    #[prost(bool, tag = "2")]
    pub enabled: bool,
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

pub async fn auth_status(connection: &Connection) -> Result<AuthStatusResponse> {
    // etcd-client lacks this call.
    connection.call(rpc::AUTH_STATUS, ()).await
}

/// Whether authentication is on. Tries a login without a name, because etcd 3.4 has no call for the
/// auth status.
pub async fn has_authentication(connection: &Connection) -> Result<bool> {
    // Bypasses etcd-client, because only the connection's own error tells a refusal from a failure.
    match connection.try_call::<_, ()>(rpc::AUTHENTICATE, ()).await {
        Err(error) if error.is(ServerError::AuthDisabled) => Ok(false),
        Err(error) if !error.refuses_request() => Err(error.into()),
        _ => Ok(true),
    }
}

/// `Debug` is skipped, because it would show the hash.
#[derive(Clone, PartialEq, Message)]
#[prost(skip_debug)]
struct PasswordHashRequest {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(string, tag = "3")]
    hash_base64: String,
}

/// Sets the bcrypt hash of a user's password. Every member must have etcd 3.5 or later: 3.4 sets
/// the empty password.
pub async fn set_password_hash(
    connection: &Connection,
    user: &str,
    hash: &SecretString,
) -> Result<()> {
    // Bypasses etcd-client, which cannot send a hash instead of a password.
    let request = PasswordHashRequest {
        name: user.to_owned(),
        hash_base64: STANDARD.encode(hash.expose_secret()),
    };
    connection.call(rpc::USER_CHANGE_PASSWORD, request).await
}
