//! Who runs the command, and whether a change locks that caller out.

use etcdtool_auth::ROOT;
use etcdtool_auth::plan::Caller;
use etcdtool_client::base::{Refusal, printable};
use etcdtool_client::{Identity, Result, auth};

use crate::settings::context::Context;

pub(super) fn caller(cx: &Context) -> Caller {
    let settings = cx.connector().settings();
    match settings.identity {
        Some(Identity::Token(_)) => Caller::Token,
        _ => auth::user_name(settings).map_or(Caller::Anonymous, Caller::User),
    }
}

/// Refuses to create root as the only administrator and without a password, unless the connection
/// shows that client certificates are in use. `remedy` says how to give root a password.
pub(super) fn require_root_certificate(remedy: &str, is_forced: bool, cx: &Context) -> Result<()> {
    if auth::presents_certificate(cx.connector().settings()) {
        cx.reporter().warn(
            "root can log in only with a client certificate for the name root, and only if etcd runs with --client-cert-auth",
        );
        return Ok(());
    }
    let danger = "root would have no password, and this connection has no client certificate, so 'auth enable' would lock everybody out";
    let remedy = format!("{remedy}, or connect with root's --cert and --key");
    Refusal::new(danger, remedy).unless_forced(is_forced, cx.reporter())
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
            "{name} will lose the root role, and {reason}: only another user with that role can give it back"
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
