//! Commands for authentication, users and roles.

pub mod access;
pub mod apply;
mod definitions;
pub mod disable;
mod enable;
pub mod export;
pub mod forget;
mod if_exists;
mod own_access;
pub mod role;
mod send;
pub mod status;
pub mod user;

use std::time::Duration;

use clap::Subcommand;
use etcd_client::AuthClient;
use etcd_client::proto::PbAuthUserListResponse;
use etcdtool_auth::ROOT;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Deadline, Error, Result};
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::output::Printer;
use crate::settings::context::Context;

/// Number of concurrent requests for users or roles.
const CONCURRENT: usize = 32;
/// How long a table waits for details that were not requested.
const DETAILS_TIMEOUT: Duration = Duration::from_secs(1);

/// Turn authentication on or off, check access, manage users as a file
#[derive(Clone, Debug, Subcommand)]
pub enum AuthCommand {
    Enable(enable::EnableArgs),
    Disable(disable::DisableArgs),
    Status(status::StatusArgs),
    CanI(access::CanIArgs),
    WhoCan(access::WhoCanArgs),
    Export(export::ExportArgs),
    Apply(apply::ApplyArgs),
    Forget(forget::ForgetArgs),
}

impl AuthCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Enable(_) => printer.run(enable::enable(cx)).await,
            Self::Disable(args) => disable::disable(args, cx, printer).await,
            Self::Status(_) => printer.run(status::status(cx)).await,
            Self::CanI(args) => printer.run(access::can_i(args, cx)).await,
            Self::WhoCan(args) => printer.run(access::who_can(args, cx)).await,
            Self::Export(args) => Box::pin(export::run(args, cx, printer)).await,
            Self::Apply(args) => Box::pin(apply::run(args, cx, printer)).await,
            Self::Forget(_) => forget::run(cx, printer),
        }
    }
}

async fn connect(cx: &Context) -> Result<AuthClient> {
    cx.connection().auth().await
}

/// The details for a table on a terminal; `None` if the user may not read them, or if reading them
/// is slow.
async fn if_quick<T>(details: impl Future<Output = Result<T>>, cx: &Context) -> Option<T> {
    Deadline::after(cx.connector().side_timeout(DETAILS_TIMEOUT))
        .limit(Box::pin(details))
        .await?
        .ok()
}

/// Turns the "not found" error for a user or role into `None`.
fn if_found<T>(response: std::result::Result<T, etcd_client::Error>) -> Result<Option<T>> {
    match response.map_err(Error::from) {
        Err(error) if error.kind() == Kind::NotFound => Ok(None),
        response => response.map(Some),
    }
}

/// Fetches each user's roles. Skips users that were deleted after they were listed.
async fn with_roles(users: &[String], auth: &AuthClient) -> Result<Vec<(String, Vec<String>)>> {
    let requests = users.iter().map(async |user| {
        let found = if_found(auth.clone().user_get(user.as_str()).await)?;
        Ok::<_, Error>(found.map(|found| (user.clone(), found.0.roles)))
    });
    let found: Vec<_> = stream::iter(requests).buffered(CONCURRENT).try_collect().await?;
    Ok(found.into_iter().flatten().collect())
}

/// The users who have the role.
async fn holders(role: &str, auth: &mut AuthClient) -> Result<PbAuthUserListResponse> {
    let all = auth.user_list().await?.0;
    let users = with_roles(&all.users, auth)
        .await?
        .into_iter()
        .filter(|(_, roles)| roles.iter().any(|held| held == role))
        .map(|(user, _)| user)
        .collect();
    Ok(PbAuthUserListResponse { users, ..all })
}
