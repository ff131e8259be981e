//! Connects restored claims with their volumes. A volume keeps the UID of the deleted claim, and refuses a new claim until that
//! is removed.

use kube_objects::Manifest;
use serde_json::{Value, json};

use super::ObjectReader;
use crate::base::error::Result;
use crate::base::shell_word;

/// The state of the volume of a claim.
pub(super) enum Volume {
    /// It accepts the claim.
    Free,
    Reserved(Reserved),
    Missing,
    /// It belongs to another claim.
    Taken,
    Unreadable,
}

/// A volume that is reserved for the deleted claim.
pub(super) struct Reserved(Value);

impl Volume {
    pub(super) async fn read(cluster: &ObjectReader, name: &str, claim: &Manifest) -> Result<Self> {
        let Some(volume) = cluster.get(&format!("/persistentvolumes/{name}")).await? else {
            return Ok(Self::Missing);
        };
        let Ok(volume) = volume.content else {
            return Ok(Self::Unreadable);
        };
        let Some(owner) = volume.pointer("/spec/claimRef") else {
            return Ok(Self::Free);
        };
        let claim = claim.name();
        let field = |name| owner.get(name).and_then(Value::as_str);
        let is_owner =
            field("name") == Some(&claim.name) && field("namespace") == claim.namespace.as_deref();
        Ok(match field("uid") {
            _ if !is_owner => Self::Taken,
            Some(_) => Self::Reserved(Reserved(volume)),
            None => Self::Free,
        })
    }
}

impl Reserved {
    fn text(&self, path: &str) -> &str {
        self.0
            .pointer(path)
            .and_then(Value::as_str)
            .unwrap_or_default()
    }

    fn patch(&self, flags: &str, patch: &Value) -> String {
        let (name, patch) = (shell_word(self.text("/metadata/name")), patch.to_string());
        format!("kubectl patch pv {name} {flags} {}", shell_word(&patch))
    }

    /// The command that frees it. It fails once the new claim is bound, which would otherwise lose the volume.
    pub(super) fn free_command(&self) -> String {
        let path = "/spec/claimRef/uid";
        let patch = json!([{"op": "test", "path": path, "value": self.text(path)}, {"op": "remove", "path": path}]);
        self.patch("--type json -p", &patch)
    }

    /// The manifest that frees it; none if it is still bound, and will therefore change.
    pub(super) fn free_manifest(&self) -> Option<Manifest> {
        (self.text("/status/phase") == "Released").then(|| Manifest::freeing(&self.0))
    }

    /// The command that keeps its data, if the cluster would delete it together with the claim.
    pub(super) fn retain_command(&self) -> Option<String> {
        let patch = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
        (self.text("/spec/persistentVolumeReclaimPolicy") == "Delete")
            .then(|| self.patch("-p", &patch))
    }
}
