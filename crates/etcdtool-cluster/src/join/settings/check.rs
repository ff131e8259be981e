//! Checks that a settings file belongs to the member that is being replaced.

use std::collections::BTreeSet;

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

use super::{NAME, PEER_URLS, Settings};

impl Settings {
    /// Fails if the settings cannot be used for the member with this name and these peer URLs.
    pub fn check_member(&self, name: &str, urls: &[String]) -> Result<()> {
        self.check_no_config_file()?;
        self.check_single_member()?;
        self.check_identity(name, urls)
    }

    /// Fails if the settings name a configuration file, because etcd then ignores them.
    fn check_no_config_file(&self) -> Result<()> {
        if let Some(file) = self.found.named("config-file").find(|setting| !setting.is_off()) {
            let reason = format!("etcd reads only {}, and ignores all other settings", file.text());
            return Err(refusal(&reason).hint("pass that file to --settings"));
        }
        Ok(())
    }

    /// Fails if the file describes several members, as a Compose file can. An environment file
    /// cannot, because only its last assignment counts.
    fn check_single_member(&self) -> Result<()> {
        let peer_urls = self.effective_occurrences(PEER_URLS);
        let literal = peer_urls.iter().filter(|setting| setting.is_literal());
        if BTreeSet::from_iter(literal.map(|setting| setting.text())).len() > 1 {
            return Err(refusal("the file contains settings for several members").hint(
                "omit --settings and the start command to have the settings printed instead",
            ));
        }
        Ok(())
    }

    /// Fails if the settings have another name or other peer URLs, or have neither a name nor peer
    /// URLs. Without a name of their own, they use the name that --initial-cluster has for `urls`.
    fn check_identity(&self, name: &str, urls: &[String]) -> Result<()> {
        let listed = self.members().find(|(_, url)| urls.iter().any(|given| given == url));
        let own_name = self.value(NAME).or(listed.map(|(name, _)| name));
        match (own_name, self.peer_urls()) {
            (Some(own_name), _) if own_name != name => Err(other_member(own_name, name)),
            (_, Some(own_urls)) if BTreeSet::from_iter(&own_urls) != BTreeSet::from_iter(urls) => {
                Err(other_member(&own_urls.join(","), &urls.join(",")))
            }
            (None, None) => {
                let reason =
                    format!("the settings contain neither the name nor the peer URLs of {name}");
                Err(refusal(&reason).hint(
                    "specify the file that etcd reads; if this is the right file, omit --settings and the start command to have the settings printed instead",
                ))
            }
            _ => Ok(()),
        }
    }
}

/// Builds the error for settings that have the name or the peer URLs `own` instead of `given`.
fn other_member(own: &str, given: &str) -> Error {
    refusal(&format!("the settings are for {own}, not for {given}"))
        .hint("run the command on that member's machine, or correct its settings first")
}

fn refusal(reason: &str) -> Error {
    let message = format!("{}; nothing was changed", printable(reason.as_bytes()));
    Error::blocked(message)
}
