//! Decides whether kubectl creates, applies or overwrites the objects of `kube restore`.

use kube_objects::ObjectName;

use crate::conflicts::{Conflicts, Planned, new_definitions};

/// The kubectl command for a manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// Leaves existing objects unchanged.
    Create,
    /// A server-side apply: existing objects get only the fields that they lack.
    Apply,
    /// A server-side apply with `--force-conflicts`: overwrites fields, and keeps those that were
    /// added.
    Overwrite,
    /// Overwrites whole objects.
    Replace,
}

#[derive(Debug)]
pub struct KubectlPlan {
    /// The command to suggest; `None` if all objects exist and one of them cannot be reverted to
    /// its earlier state.
    pub verb: Option<Verb>,
    /// The objects that the cluster has.
    pub existing: Vec<ObjectName>,
    pub all_exist: bool,
    /// The definitions that must be established before kubectl can create their resources.
    pub new_definitions: Vec<String>,
    /// The objects that `verb` refuses.
    pub refused: Vec<Refused>,
    /// Whether the cluster's CRDs may have dropped fields that the manifest still has.
    pub has_unchecked_fields: bool,
}

/// An object that a server-side apply refuses, unlike `create` and `replace`.
#[derive(Debug)]
pub struct Refused {
    pub name: ObjectName,
    /// The list item that occurs twice in the object.
    pub duplicate: String,
    /// Whether it has the last-applied annotation, which `create` or `replace` would rewrite.
    pub is_applied: bool,
    pub exists: bool,
}

impl KubectlPlan {
    pub fn new(objects: &[Planned], conflicts: &Conflicts) -> Self {
        let all_exist = objects.iter().all(|object| object.exists);
        let new_definitions = new_definitions(objects);
        let verb = if all_exist {
            verb_for_existing(objects, conflicts)
        } else if !conflicts.volumes.is_empty() {
            // Force the apply, because the manifests that free volumes change fields of another
            // manager.
            Some(Verb::Overwrite)
        } else if conflicts.has_new_account
            || !new_definitions.is_empty()
            || objects.iter().any(needs_apply)
        {
            Some(Verb::Apply)
        } else {
            Some(Verb::Create)
        };

        let refused = match verb {
            Some(Verb::Apply | Verb::Overwrite) => refused_by_apply(objects),
            _ => Vec::new(),
        };

        let has_custom_resources = objects.iter().any(|object| object.definition().is_some());
        let existing = objects.iter().filter(|object| object.exists);
        Self {
            verb,
            existing: existing.map(|object| object.manifest.name()).collect(),
            all_exist,
            new_definitions,
            refused,
            has_unchecked_fields: conflicts.is_unknown && has_custom_resources,
        }
    }

    /// Whether `kubectl create` must follow, for the missing objects that `verb` refuses.
    pub fn needs_create_afterwards(&self) -> bool {
        self.refused.iter().any(|object| !object.exists)
    }
}

/// The objects that a server-side apply refuses, because one of their lists has a duplicate item.
fn refused_by_apply(objects: &[Planned]) -> Vec<Refused> {
    let mut refused = Vec::new();
    for object in objects {
        if let Some(duplicate) = object.manifest.duplicate() {
            refused.push(Refused {
                name: object.manifest.name(),
                duplicate,
                is_applied: is_applied(object),
                exists: object.exists,
            });
        }
    }
    refused
}

fn verb_for_existing(objects: &[Planned], conflicts: &Conflicts) -> Option<Verb> {
    if conflicts.is_immutable {
        None
    } else if conflicts.needs_merge || objects.iter().any(is_applied) {
        Some(Verb::Overwrite)
    } else {
        Some(Verb::Replace)
    }
}

/// Whether the object is missing and must be created with `kubectl apply` instead of
/// `kubectl create`.
fn needs_apply(object: &Planned) -> bool {
    // The cluster creates this account immediately, so `kubectl create` would find that it already
    // exists.
    let is_default_account =
        object.key.starts_with("/serviceaccounts/") && object.key.ends_with("/default");
    !object.exists && (is_default_account || is_applied(object))
}

/// Whether the object has the annotation of `kubectl apply`, which only
/// [`APPLY`](crate::wording::APPLY) keeps.
fn is_applied(object: &Planned) -> bool {
    let annotation = "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";
    object.manifest.json().pointer(annotation).is_some()
}

#[cfg(test)]
mod tests;
