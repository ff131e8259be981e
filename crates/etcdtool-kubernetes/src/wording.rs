//! Objects as they are named in findings and in suggested commands.

use etcdtool_client::base::{Suggestion, printable, shell_word, some_of};
use kube_objects::ObjectName;

/// The kubectl arguments that create objects without changing the last-applied annotation.
/// `create`, `replace` and the default field manager write the whole object into that annotation,
/// so the next `kubectl apply` would delete every field that is not in its file.
pub const APPLY: &str = "apply --server-side --field-manager etcdtool";

/// How many object names to keep per finding.
const MAX_NAMES: usize = 100;
/// The maximum number of names in a line of text.
const MAX_LISTED: usize = 10;

/// An object as arguments for kubectl.
pub fn arguments(object: &ObjectName) -> String {
    let name = word(&object.to_string());
    match &object.namespace {
        Some(namespace) => format!("{name} -n {}", word(namespace)),
        None => name,
    }
}

/// Appends an object to a command of `kube`.
pub fn naming(command: Suggestion, object: &ObjectName) -> Suggestion {
    let command = command.arg(shown(&object.to_string()));
    match &object.namespace {
        Some(namespace) => command.words("-n").arg(shown(namespace)),
        None => command,
    }
}

/// The command that sets the reclaim policy of a volume.
pub(crate) fn policy_command(volume: &str, policy: &str) -> String {
    let patch = serde_json::json!({"spec": {"persistentVolumeReclaimPolicy": policy}});
    format!("kubectl patch pv {} -p {}", word(volume), word(&patch.to_string()))
}

/// A command that runs only after these volumes have got the reclaim policy Retain.
pub(crate) fn after_retain<'a>(
    volumes: impl IntoIterator<Item = &'a str>,
    command: &str,
) -> String {
    let first = volumes.into_iter().map(|it| policy_command(it, "Retain") + " && ");
    first.collect::<String>() + command
}

/// The command that frees a volume from the deleted claim with this UID. It fails once a new claim
/// is bound, which would otherwise lose the volume.
pub(crate) fn free_command(volume: &str, claim_uid: &str) -> String {
    let path = "/spec/claimRef/uid";
    let patch = serde_json::json!([{"op": "test", "path": path, "value": claim_uid}, {"op": "remove", "path": path}]);
    let volume = word(volume);
    let patch = word(&patch.to_string());
    format!("kubectl patch pv {volume} --type json -p {patch}")
}

/// Like `policy_command`, but fails unless the volume is bound: Delete would destroy the disk of a
/// volume without a claim.
pub fn policy_command_if_bound(volume: &str, policy: &str) -> String {
    let patch = serde_json::json!([
        {"op": "test", "path": "/status/phase", "value": "Bound"},
        {"op": "replace", "path": "/spec/persistentVolumeReclaimPolicy", "value": policy},
    ]);
    let volume = word(volume);
    let patch = word(&patch.to_string());
    format!("kubectl patch pv {volume} --type json -p {patch}")
}

/// A name as an unquoted command argument. Control characters are escaped, because a line break
/// could look like another command.
pub fn shown(name: &str) -> String {
    printable(name.as_bytes()).into_owned()
}

/// A name as a quoted word of a command.
pub fn word(name: &str) -> String {
    shell_word(&shown(name)).into_owned()
}

/// The command that writes all objects of these kinds again, with the current key and in the
/// current version. An empty patch changes no field, whereas `kubectl replace` rewrites an
/// annotation: see [`APPLY`].
pub fn rewrite_command(kinds: &str) -> String {
    let kinds = word(kinds);
    format!("kubectl get {kinds} -A -o json | kubectl patch --type merge -p '{{}}' -f -")
}

/// A count of objects, with the names of the first ones.
#[derive(Clone, Debug, Default)]
pub struct Sample {
    pub count: u64,
    /// `NAMESPACE/NAME` or `NAME`.
    pub names: Vec<String>,
}

impl Sample {
    pub fn add(&mut self, object: &ObjectName) {
        self.count += 1;
        if self.names.len() < MAX_NAMES {
            self.names.push(match &object.namespace {
                Some(namespace) => format!("{namespace}/{}", object.name),
                None => object.name.clone(),
            });
        }
    }

    pub fn listed(&self) -> String {
        some_of(self.names.iter().take(MAX_LISTED), self.count as usize)
    }
}
