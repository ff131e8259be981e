//! Warns of settings that the target version of a downgrade does not have.

use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::cluster::Minor;
use etcdtool_cluster::upgrade::{incompatible_flags, local_members};
use etcdtool_cluster::{Survey, downgrade, naming};

use crate::settings::context::Context;

/// Checks the members that still have to be restarted. This only warns, because their settings can
/// be changed together with the binary.
pub(super) fn warn(survey: &Survey, target: Minor, cx: &Context) {
    let from = target.next();
    if from < downgrade::FIRST_VERSION {
        return;
    }

    let pending = survey.members.iter().filter(|it| downgrade::version(it) == Some(from));
    let pending: Vec<_> =
        pending.map(|it| (naming::short_name(&it.member), &it.member.client_ur_ls[..])).collect();
    let local = local_members(&pending, cx.connector());

    let mut unsearched = Vec::new();
    for (name, _) in pending {
        let Some(member) = local.iter().find(|it| it.name == name) else {
            unsearched.push(name);
            continue;
        };
        for finding in incompatible_flags(&member.settings, from, target) {
            cx.reporter().warn(&finding.sentence());
        }
    }

    if !unsearched.is_empty() {
        let names = unsearched.join(", ");
        cx.reporter().warn(&message!(
            "the flags of {names} were not checked, and etcd {target} will not start with a flag that is new in {from}: run `{}` on each machine just before you restart its member with {target}",
            Suggestion::on_cluster("downgrade status")
        ));
    }
}
