//! Warns of the harm that the kubectl command of `kube restore` would do itself.

use std::collections::BTreeMap;

use etcdtool_client::Result;

use crate::ObjectReader;
use crate::conflicts::{Conflicts, Planned, arguments};
use crate::kubectl::{KubectlPlan, Verb};
use crate::undelete::Outlook;
use crate::wording::policy_command;

impl Conflicts {
    /// Adds the warnings and commands for the state after the restore. `earlier_volumes` maps the
    /// key of each earlier claim to its volume's name.
    pub async fn add_consequences(
        &mut self,
        cluster: &ObjectReader,
        objects: &mut [Planned],
        earlier_volumes: &BTreeMap<String, String>,
    ) -> Result<()> {
        let verb = KubectlPlan::new(objects, self).verb;
        let outlook = Box::pin(Outlook::read(cluster, objects, verb, earlier_volumes)).await?;
        self.retain_volumes(&outlook.dangers, objects);
        self.warnings.extend(outlook.new_disks);
        self.cancellable.extend(outlook.ending_claims);
        self.warn_of_restarts(verb);
        Ok(())
    }

    /// Prepends commands that set the reclaim policy to Retain on each volume whose disk the
    /// restore could destroy.
    fn retain_volumes(&mut self, dangers: &BTreeMap<String, String>, objects: &mut [Planned]) {
        let mut commands = Vec::new();
        for (name, reason) in dangers {
            let key = format!("/persistentvolumes/{name}");
            // Otherwise the manifest would undo the Retain.
            if let Some(restored) = objects.iter_mut().find(|it| it.key == key) {
                restored.manifest.retain_volume();
            }
            let command = policy_command(name, "Retain");
            if !self.commands.contains(&command) {
                self.warnings.push(format!(
                    "after this restore, the disk of the PV {name} will be in danger: {reason}; set Retain first"
                ));
                commands.push(command);
            }
        }
        self.commands.splice(..0, commands);
    }

    /// Warns about each `kubectl rollout restart` that the suggested command would undo. The
    /// earlier template selects the earlier ReplicaSet, which creates no pods if a terminating
    /// namespace has refused them.
    fn warn_of_restarts(&mut self, verb: Option<Verb>) {
        for (name, has_earlier_restart) in &self.restarted {
            // An apply keeps a field that the manifest lacks, so it undoes a restart only with an
            // earlier one.
            if verb == Some(Verb::Replace) || verb == Some(Verb::Overwrite) && *has_earlier_restart
            {
                let name = arguments(name);
                self.warnings.push(format!(
                    "the next command undoes the last restart of {name}. If that restart brought its pods back after a cancelled deletion, repeat it afterwards: kubectl rollout restart {name}"
                ));
            }
        }
    }
}
