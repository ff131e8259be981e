//! Warns if the cluster has no quorum while a member defragments, because that member serves
//! nothing meanwhile.

use std::time::Duration;

use etcdtool_client::{Deadline, cluster};
use etcdtool_cluster::defragmentation::DefragTarget;
use etcdtool_cluster::quorum::majority;
use etcdtool_cluster::{Survey, naming};

use crate::settings::context::Context;

/// The timeout for each step of the check. It is short, because the check must not delay the
/// defragmentation.
const STEP_TIMEOUT: Duration = Duration::from_millis(500);

/// A member counts as down only if another member confirms that. One that merely cannot be reached
/// from here does not.
pub(super) async fn warn_if_blocked(targets: &[DefragTarget], cx: &Context) {
    let Some(first) = targets.first() else {
        return;
    };
    let deadline = Deadline::after(STEP_TIMEOUT * 2);
    let connection = cx.connector().connection_to([first.endpoint.clone()], deadline);
    // Silence messages about slow members, because the user has not asked about them.
    cx.reporter().set_silent(cx.settings().output.verbose == 0);
    let survey = match cluster::list_members(&connection, false).await {
        Ok(listed) => {
            let lister = connection.endpoint();
            Some(Survey::brief(listed, lister.as_deref(), cx.connector(), STEP_TIMEOUT).await)
        }
        Err(_) => None,
    };
    cx.reporter().set_silent(false);
    let Some(survey) = survey else {
        return;
    };
    let voters: Vec<_> = survey.members.iter().filter(|it| !it.member.is_learner).collect();
    let down: Vec<_> = voters
        .iter()
        .filter(|it| it.is_confirmed_down)
        .map(|it| naming::short_name(&it.member))
        .collect();
    // With a single member, it is obvious that the cluster serves nothing meanwhile.
    if voters.len() < 2 || voters.len() - down.len() > majority(voters.len()) {
        return;
    }
    let reason = match down.as_slice() {
        [] => "it has only two voters".to_owned(),
        [name] => format!("{name} is down"),
        names => format!("{} are down", names.join(", ")),
    };
    let member = match targets {
        [only] => only.label(),
        _ => "a member",
    };
    cx.reporter()
        .warn(&format!("the cluster has no quorum while {member} defragments, because {reason}"));
}
