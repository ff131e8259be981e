//! Finds values that the API server cannot decrypt or decode, and API server addresses that never
//! expire. A single unreadable value makes listing the whole resource fail.

use etcdtool_client::base::{Suggestion, message};
use kube_objects::{Envelope, Error as DecodeError, ObjectName, Unreadable};

use super::facts::{Fact, Facts};
use super::findings::{Findings, Problem};
use super::identity::is_stray;
use super::item::Item;
use crate::wording::{arguments, shown};

pub(super) const NAME_CONFIG: &str =
    "# pass the API server's EncryptionConfiguration with --encryption-config";

/// Resources whose keys are safe to remove: Kubernetes deletes nothing else as a result, unless the
/// object owns other objects. PVCs are not listed, because removing one can delete its volume.
const REMOVABLE: &[&str] = &["configmaps", "events", "leases", "secrets"];

pub(super) struct ValueCheck<'a> {
    /// Whether the API server's configuration is known.
    pub(super) has_config: bool,
    pub(super) is_backup: bool,
    pub(super) prefix: &'a str,
}

impl ValueCheck<'_> {
    pub(super) fn check(&self, item: &Item<'_>, facts: &Facts, findings: &mut Findings) {
        let is_served = item.resource.built_in.is_some()
            || item.is_record()
            || facts.definitions.contains_key(&item.resource.name);

        let (problem, (state, command)) = match (item.envelope, item.refusal, &item.content) {
            (_, None, Err(DecodeError::UnknownKind(kind))) => {
                let state = format!("not checked, because the type {kind} is unknown");
                let command = "# etcdtool supports the types of Kubernetes 1.30 to 1.38: upgrade it if the cluster is newer";
                (Problem::Unchecked, (state, command.to_owned()))
            }
            (_, None, Err(error @ DecodeError::UnknownCompression(_))) => {
                let command = "# a newer Kubernetes version wrote these keys: upgrade etcdtool";
                (Problem::Unchecked, (format!("not checked, because {error}"), command.to_owned()))
            }
            (Some(envelope), ..) => match self.encrypted(item, envelope, facts) {
                Some(finding) => finding,
                None => return,
            },
            (None, None, Ok(_)) => return,
            (
                None,
                Some(_),
                Ok(_) | Err(DecodeError::UnknownKind(_) | DecodeError::UnknownCompression(_)),
            ) => {
                let state = "not encrypted, which the configuration does not accept".to_owned();
                let advice = "add `identity: {}` as the last provider";
                (Problem::NoKey, (state, edit(advice, item)))
            }
            (None, _, Err(error)) if is_served => {
                return self.report_damage(item, error, facts, findings);
            }
            (None, _, Err(_)) => {
                let state =
                    "not checked, because the resource and the format are unknown".to_owned();
                let command = "# another program or a newer Kubernetes version wrote these keys";
                (Problem::Unchecked, (state, command.to_owned()))
            }
        };

        findings.add_to_group(problem, item, state, command);
    }

    /// The finding for an encrypted value. It never suggests removing the value, because the right
    /// key may still exist.
    fn encrypted(
        &self,
        item: &Item<'_>,
        envelope: Envelope<'_>,
        facts: &Facts,
    ) -> Option<(Problem, (String, String))> {
        let key = format!("{} key {}", envelope.provider, envelope.key);
        let unchecked = |reason: &str, command: &str| {
            let state = format!("with the {key} could not be checked, because {reason}");
            Some((Problem::Unchecked, (state, command.to_owned())))
        };

        let decrypts_others =
            facts.has(Fact::Decrypts { key: envelope.key, resource: &item.resource.name });
        let (reason, advice) = match (item.refusal, &item.content) {
            (None, Ok(_)) if self.has_config || self.is_backup => return None,
            // Report nothing, because only the KMS plugin can decrypt the value and no run could
            // check more. The summary counts these values.
            (None, _) if envelope.provider == "kms" => return None,
            (None, _) if !self.has_config => {
                return unchecked("the configuration is unknown", NAME_CONFIG);
            }
            (Some(Unreadable::NotListed), _) => (
                "but the configuration does not list the resource",
                format!("add an entry with the {key} and `identity: {{}}`"),
            ),
            (Some(Unreadable::NoKey), _) => (
                "which is not configured for this resource",
                format!("add the {key} after the current one"),
            ),
            // Do not blame the key, because it has decrypted the beginning of an object.
            (None, Err(error @ DecodeError::Damaged(_))) if !decrypts_others => {
                let state = format!("encrypted with the {key}, and {error}");
                let command = "# revert damaged values to a backup".to_owned();
                return Some((Problem::Unreadable, (state, command)));
            }
            _ if decrypts_others => (
                "which only decrypts other objects: either damaged, or encrypted with an earlier key of the same name",
                format!("revert damaged values to a backup, or add the earlier {key}"),
            ),
            _ => (
                "whose secret in the configuration does not decrypt any object",
                format!("check that the file belongs to this cluster, and add the original {key}"),
            ),
        };

        let state = format!("encrypted with the {key}, {reason}");
        Some((Problem::NoKey, (state, edit(&advice, item))))
    }

    /// Reports a damaged value. Every suggested command keeps a copy of it.
    pub(super) fn report_damage(
        &self,
        item: &Item<'_>,
        error: &DecodeError,
        facts: &Facts,
        findings: &mut Findings,
    ) {
        let key = format!("{}{}", self.prefix, item.key);
        let rename = Suggestion::on_cluster("rename --exact").arg(&key);
        let rename = rename.arg(format!("/damaged{key}"));
        // Take the name from the key, because the name in the value may be the damaged part.
        let name = ObjectName::of_key(item.key);
        let object = arguments(&name);
        let reason = error.to_string();

        let kind = item.resource.built_in.map_or("", |it| &it.singular);
        let is_removable =
            REMOVABLE.contains(&item.plural()) && !facts.has(Fact::Owner(kind, &name.name));
        if is_removable || item.is_record() || is_stray(item, facts) {
            return findings.add(Problem::Unreadable, &object, &reason, rename);
        }

        let file = shown(&format!("damaged{}.jsonl", item.key.replace('/', "_")));
        // Check first that the backup has the key, because `revert` would otherwise delete it.
        let exists = Suggestion::local("get").arg(&key);
        let exists = exists.words("--from BACKUP --keys-only --exit-code");
        let revert = Suggestion::on_cluster("revert").arg(&key);
        let revert = revert.words("--from BACKUP --undo").arg(file);
        let revert = message!("{} && {}", exists, revert);
        let fallback = message!(
            "# if no backup has the key, and you accept that Kubernetes may delete the object's dependents: {}",
            rename
        );
        findings.add_with_fallback(Problem::Unreadable, &object, &reason, &revert, &fallback);
    }

    /// Finds the address of an API server that has lost its lease, as by an export and import.
    /// Deleting the key is safe: a running API server writes it again.
    pub(super) fn check_expiry(&self, item: &Item<'_>, findings: &mut Findings) {
        if item.is_server_address() && !item.has_lease {
            let key = format!("{}{}", self.prefix, item.key);
            let reason = "the key has no lease and never expires: requests go to this API server even if it is gone";
            let command = Suggestion::on_cluster("del").arg(key);
            findings.add(Problem::NoLease, &arguments(&item.name), reason, command);
        }
    }
}

fn edit(advice: &str, item: &Item<'_>) -> String {
    let resource = &item.resource.name;
    format!("# {advice} for {resource} in the EncryptionConfiguration, and restart the API servers")
}
