//! Checks that etcd will let this user finish a replacement, before the first change to a file.

use etcd_client::proto::PbMember;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Endpoint, Error, Result};
use etcdtool_cluster::comparison;

use super::super::change::ChangeOptions;
use crate::settings::context::Context;

const DENIED: &str = "only a user with the root role may replace a member";

/// Fails if `voters` will deny the remaining changes of the membership. A dry run only warns. `new`
/// is the new member, if the cluster already lists it.
pub(super) async fn check(
    new: Option<&PbMember>,
    voters: &[Endpoint],
    options: ChangeOptions,
    cx: &Context,
) -> Result<()> {
    // A voter needs no promotion, so the remaining steps need no permission.
    if new.is_some_and(|new| !new.is_learner) {
        return Ok(());
    }

    let connection = cx.connector().connection_to(voters.to_vec(), cx.connector().fresh_deadline());
    let Some(denial) = comparison::find_root_denial(&connection).await else {
        return Ok(());
    };

    if options.is_dry_run() {
        cx.reporter().warn_always(&format!("the command would fail: {DENIED}"));
        return Ok(());
    }
    let error = Error::new(Kind::Refused, format!("{DENIED}; nothing was changed"));
    Err(error.because(&denial).hint("run the same command again as a user with that role"))
}
