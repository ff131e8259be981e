//! Returns the fields of restored objects to their managers. kubectl becomes an owner of every
//! field that it writes, so a later server-side apply, as by Helm, could neither change nor remove
//! one. Restoring in that manager's name would be worse: its next run would delete all fields that
//! other programs have set.

use std::collections::BTreeSet;

use kube_objects::{ObjectName, Ownership};
use serde_json::{Value, json};

use crate::conflicts::{Conflicts, Planned};
use crate::kubectl::Verb;
use crate::wording::{arguments, word};

/// The start of the names of our own field managers.
const OUR_MANAGER: &str = "etcdtool";
/// The maximum length of a command in bytes. A Deployment of a large chart needs about 4,000.
const MAX_COMMAND: usize = 16_000;

/// The step that follows kubectl for an object that a server-side apply manages.
#[derive(Debug)]
pub struct Handover {
    pub name: ObjectName,
    /// The managers that have applied the object.
    pub managers: BTreeSet<String>,
    pub command: String,
    /// Whether the command returns the fields. Otherwise it leaves them without an owner, so that
    /// the manager's next run takes them without a conflict.
    pub is_complete: bool,
}

/// The steps for the objects that `verb` writes.
pub fn plan(objects: &[Planned], conflicts: &Conflicts, verb: Option<Verb>) -> Vec<Handover> {
    let Some(verb) = verb else {
        return Vec::new();
    };

    let mut steps = Vec::new();
    for object in objects {
        let Some(ownership) = intended(object, conflicts, verb) else {
            continue;
        };

        let name = object.manifest.name();
        let mut command = patch_command(&name, verb, &ownership.json());
        let is_complete = command.len() <= MAX_COMMAND;
        if !is_complete {
            command = patch_command(&name, verb, &no_owners(object.manifest.version()));
        }
        let managers = ownership.appliers().into_iter().map(str::to_owned).collect();
        steps.push(Handover { name, managers, command, is_complete });
    }
    steps
}

/// The ownership that an object should have after `verb`: each field belongs to the managers of the
/// version that its value comes from. `None` if nothing needs to change.
fn intended(object: &Planned, conflicts: &Conflicts, verb: Verb) -> Option<Ownership> {
    let earlier = applied_by_others(object.manifest.ownership());
    if !object.exists {
        return earlier;
    }

    let current = conflicts.ownerships.get(&object.key).and_then(applied_by_others);
    match (verb, earlier, current) {
        (Verb::Create, ..) => None,
        (Verb::Apply, earlier, current) => Some(current?.or(&earlier.unwrap_or_default())),
        (Verb::Overwrite, Some(earlier), Some(current)) => Some(earlier.or(&current)),
        (Verb::Overwrite | Verb::Replace, earlier, current) => earlier.or(current),
    }
}

/// The ownership without earlier restores; `None` if only they have applied the object.
fn applied_by_others(ownership: &Ownership) -> Option<Ownership> {
    let others = ownership.clone().without(OUR_MANAGER);
    (!others.appliers().is_empty()).then_some(others)
}

/// Managed fields in which only the name has an owner. With no entry at all, the API server would
/// give every field to the manager `before-first-apply`.
fn no_owners(version: &str) -> Value {
    json!([{
        "manager": "unowned", "operation": "Update", "apiVersion": version,
        "fieldsType": "FieldsV1", "fieldsV1": {"f:metadata": {"f:name": {}}},
    }])
}

/// The command that sets the managed fields, but only while `verb` owns some. Otherwise the manager
/// has recreated the object or the command has already run, and the current entries are newer.
fn patch_command(name: &ObjectName, verb: Verb, managed_fields: &Value) -> String {
    let writer = match verb {
        Verb::Create => "kubectl-create",
        Verb::Replace => "kubectl-replace",
        Verb::Apply | Verb::Overwrite => OUR_MANAGER,
    };
    let name = arguments(name);
    let managers =
        format!("kubectl get {name} -o 'jsonpath={{.metadata.managedFields[*].manager}}'");
    let patch = word(&json!({"metadata": {"managedFields": managed_fields}}).to_string());
    format!(
        "if {managers} | grep -q {writer}; then kubectl patch {name} --type merge -p {patch}; fi"
    )
}
