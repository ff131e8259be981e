//! Looks up facts for the hint of an error that ends a command: a similar name, or the current
//! revision.

use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Suggestion, message, nearest, printable};
use etcdtool_client::{Connection, Deadline, Error, Result, kv};

use crate::cli::Command;
use crate::settings::context::Context;

/// The time limit of a look-up. It is short because it delays the error.
const TIMEOUT: Duration = Duration::from_secs(1);

pub(in crate::cli) async fn add_facts(error: Error, command: &Command, cx: &Context) -> Error {
    // The drop-in prints no hints.
    if cx.settings().mode.is_drop_in() {
        return error;
    }
    if error.kind() == Kind::NotFound
        && let Some(name) = error.missing_name().map(str::to_owned)
    {
        return with_similar_name(&name, error, cx).await;
    }

    let lacks_revision = error.is(ServerError::Compacted) || error.is(ServerError::FutureRevision);
    if lacks_revision
        && matches!(command, Command::Get(_) | Command::Compaction(_))
        && let Some(Ok(revision)) = quickly(cx, kv::applied_revision).await
    {
        return error.add_hint(format!("the current revision is {revision}"));
    }
    error
}

async fn with_similar_name(name: &str, error: Error, cx: &Context) -> Error {
    let is_user = error.is(ServerError::UserNotFound);
    let names = quickly(cx, async |connection| {
        let mut auth = connection.auth().await?;
        Ok(if is_user { auth.user_list().await?.0.users } else { auth.role_list().await?.0.roles })
    });

    let similar = match names.await {
        Some(Ok(names)) => nearest(name, names).filter(|similar| similar != name),
        _ => None,
    };
    match similar {
        Some(similar) => {
            error.add_hint(format!("did you mean '{}'?", printable(similar.as_bytes())))
        }
        None if error.hint_message().is_some() => error,
        None if is_user => {
            error.hint(message!("`{}` shows the users", Suggestion::on_cluster("user list")))
        }
        None => error.hint(message!("`{}` shows the roles", Suggestion::on_cluster("role list"))),
    }
}

/// Runs a look-up; `None` if it takes too long.
async fn quickly<T>(
    cx: &Context,
    look_up: impl AsyncFnOnce(&Connection) -> Result<T>,
) -> Option<Result<T>> {
    let connection = cx.connection().with_fixed_timeout(TIMEOUT);
    Deadline::after(TIMEOUT).limit(Box::pin(look_up(&connection))).await
}
