//! The steps of a rolling upgrade.

use etcdtool_client::base::time::date;
use etcdtool_client::base::{Message, Suggestion};

use super::gates::{Upgrade, members};
use crate::health::Observation;

#[derive(Clone, Debug)]
pub struct RollingUpgradeStep {
    pub action: String,
    /// The member on whose machine the command runs; `None` for a command of this program.
    pub member: Option<String>,
    pub command: Message,
}

impl RollingUpgradeStep {
    fn new(action: impl Into<String>, command: impl Into<Message>) -> Self {
        Self { action: action.into(), member: None, command: command.into() }
    }
}

/// The steps that are left: followers first, so that the leader changes only once.
pub fn steps(seen: &Observation, upgrade: Upgrade) -> Vec<RollingUpgradeStep> {
    let to = upgrade.to;
    let target = upgrade.target();
    let release = match upgrade.patch {
        Some(_) => format!("etcd {target} or later"),
        None => format!("the newest etcd {to}"),
    };
    let mut left: Vec<_> = members(seen).filter(|(_, status)| upgrade.is_pending(status)).collect();
    left.sort_by_key(|(member, status)| status.leader == Some(member.id));

    let mut steps = Vec::new();
    if left.len() == members(seen).count() {
        // Put the date in the name, so that a run on another day does not replace the file.
        let file = format!("before-{to}-{}.db", date(seen.taken));
        let command = Suggestion::on_cluster("snapshot save").arg(file);
        steps.push(RollingUpgradeStep::new("save a backup", command));
    }

    for (member, _) in &left {
        let name = member.shown_name();
        let action = format!("on the machine of {name}, install {release} and restart the member");
        steps.push(RollingUpgradeStep {
            member: Some(name.clone()),
            ..RollingUpgradeStep::new(action, "systemctl restart etcd")
        });
        let action = format!("repeat this until it exits with code 0 and no longer lists {name}");
        steps.push(RollingUpgradeStep::new(
            action,
            Suggestion::on_cluster("upgrade check --to").arg(&target),
        ));
    }

    if !left.is_empty() {
        steps.push(RollingUpgradeStep::new("check the cluster", Suggestion::on_cluster("health")));
    }
    steps
}
