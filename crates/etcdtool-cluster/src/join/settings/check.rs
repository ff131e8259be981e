//! Checks that a settings file belongs to the member that is being replaced.

use std::collections::BTreeSet;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

use super::syntax::Occurrence;
use super::{NAME, PEER_URLS, Settings};

impl Settings {
    /// Fails if the settings cannot be used for the member with this name and these peer URLs.
    pub fn check_member(&self, name: &str, urls: &[String]) -> Result<()> {
        let refuse = |reason: String, hint: &str| {
            let message = format!("{}; nothing was changed", printable(reason.as_bytes()));
            Err(Error::new(Kind::ConditionNotMet, message).hint(hint))
        };
        let config_file =
            self.occurrences("config-file").into_iter().find(|occurrence| !occurrence.is_off());
        if let Some(Occurrence { value: file, .. }) = config_file {
            return refuse(
                format!("etcd reads only {file}, and ignores all other settings"),
                "pass that file to --settings",
            );
        }
        let distinct_peer_urls: BTreeSet<_> = self
            .occurrences(PEER_URLS)
            .into_iter()
            .filter(Occurrence::is_literal)
            .map(|occurrence| occurrence.value)
            .collect();
        if !self.is_editable() && distinct_peer_urls.len() > 1 {
            return refuse(
                "the file contains settings for several members".to_owned(),
                "leave out --settings and the start command: the command then prints the settings",
            );
        }
        let listed = self.members().find(|(_, url)| urls.iter().any(|given| given == url));
        let own_name = self.value(NAME).or(listed.map(|(name, _)| name));
        let own_urls = self.peer_urls();
        let (own, given) = match (own_name, own_urls) {
            (Some(own), _) if own != name => (own.to_owned(), name.to_owned()),
            (_, Some(own)) if BTreeSet::from_iter(&own) != BTreeSet::from_iter(urls) => {
                (own.join(","), urls.join(","))
            }
            (None, None) => {
                return refuse(
                    format!("the settings have neither the name nor the peer URLs of {name}"),
                    "specify the file that etcd reads; if this is the right file, leave out --settings and the start command: the command then prints the settings",
                );
            }
            _ => return Ok(()),
        };
        let hint = "run the command on the machine of that member, or correct its settings first";
        refuse(format!("the settings are for {own}, not for {given}"), hint)
    }
}
