//! The connection flags of suggested commands.

use etcdtool_client::base::{ConnectionFlags, FlagRole};

use super::table::{self, ADDRESS};
use super::{Origin, Settings};

impl Settings {
    /// The flags with which a suggested command reaches the same cluster.
    ///
    /// Environment variables are turned into flags if the command could otherwise reach a different
    /// cluster. When a context is in use, the variables may have been set for this one command
    /// only. And `etcdctl` ignores contexts and variables that a suggested `etcdtool` command would
    /// use.
    pub fn connection_flags(&self) -> ConnectionFlags {
        let mut given = self.given.settings.clone();
        let is_drop_in = self.mode.is_drop_in();
        // If flags give the address, do not turn every variable into a flag. `ETCDTOOL_CONTEXT`
        // would become `--context`, which would send the context's credentials to that address.
        let names_cluster = ADDRESS.iter().any(|setting| given.get(setting).is_some());
        let repeats_all = !names_cluster && (is_drop_in || self.contexts.chosen.is_some());
        // With a tunnel, repeat the whole address, because part of it alone would lead to another
        // cluster.
        let repeats_address = names_cluster && self.connection.tunnel.is_some();
        if repeats_all || repeats_address {
            for explained in &self.explained {
                let Some(setting) = table::setting_named(explained.setting) else { continue };
                if !repeats_all && !ADDRESS.contains(&setting) {
                    continue;
                }
                let is_variable = matches!(explained.origin, Origin::Variable(_));
                let is_repeated = if setting == table::ENDPOINTS {
                    // Leave out the endpoints if they could override the discovery domain.
                    self.connection.discovery.is_none() && (is_variable || is_drop_in)
                } else {
                    is_variable
                };
                if is_repeated && let Some(value) = &explained.value {
                    given.set(setting, value);
                }
            }
        }

        let mut flags = given.connection_flags(self.connection.identity.is_some());
        // Take only the name, because the flag's value can contain a password.
        if self.given.settings.get(table::USER).is_some()
            && let Some(name) = self.connection.user()
        {
            flags.push(FlagRole::User, table::USER.name, name);
        }
        flags
    }
}
