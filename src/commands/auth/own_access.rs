//! Who runs the command, and whether a change takes the root role from that caller.

use etcdtool_auth::ROOT;
use etcdtool_auth::plan::Caller;
use etcdtool_client::base::printable;
use etcdtool_client::{Identity, Result, auth};

use crate::settings::context::Context;

pub(super) fn caller(cx: &Context) -> Caller {
    let settings = cx.connector().settings();
    match settings.identity {
        Some(Identity::Token(_)) => Caller::Token,
        _ => auth::user_name(settings).map_or(Caller::Anonymous, Caller::User),
    }
}

/// Warns before `user` is deleted or loses the root role, if the caller may be that administrator.
pub(super) async fn warn_of_lockout(user: &str, cx: &Context) {
    // etcd itself protects the user root.
    if user == ROOT {
        return;
    }

    cx.connector().settings().tls.load_certificate();
    let Some(reason) = caller(cx).lockout_reason(user) else {
        return;
    };

    let name = printable(user.as_bytes());
    match is_administrator(user, cx).await {
        Ok(true) => cx.reporter().warn_always(&format!(
            "{name} loses the root role, and {reason}: only another user with that role can give it back"
        )),
        Ok(false) => {}
        Err(error) => {
            cx.reporter().warn_of_failed_check(&format!("{name} loses the root role"), &error);
        }
    }
}

async fn is_administrator(user: &str, cx: &Context) -> Result<bool> {
    let connection = cx.connection();
    let roles = connection.auth().await?.user_get(user).await?.0.roles;
    Ok(roles.iter().any(|role| role == ROOT) && auth::has_authentication(&connection).await?)
}
