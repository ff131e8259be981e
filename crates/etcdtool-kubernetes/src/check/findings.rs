//! Collects the findings of the checks.

use std::collections::BTreeMap;

use etcdtool_client::base::{ConnectionFlags, Message, counted, printable};
use kube_objects::ObjectName;
use schemars::JsonSchema;
use serde::Serialize;

use super::item::Item;
use crate::wording::{Sample, word};

/// How many findings of each kind to keep; further ones are only counted.
const MAX_FINDINGS: usize = 10_000;
/// How many objects to suggest `kube undelete` for.
const MAX_CANCELLABLE: usize = 10;

/// The kind of a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Problem {
    /// The API server cannot decode the value, or the object in it belongs at another key.
    Unreadable,
    /// The API server's configuration cannot decrypt the values, or does not accept plain ones.
    NoKey,
    /// Custom resources are stored in a version that their definition does not list.
    NoVersion,
    /// The service of a webhook or of an aggregated API has no endpoints.
    NoEndpoints,
    /// The address of an API server has no lease, so that it never expires.
    NoLease,
    /// The object is too large to delete, because the write that starts its deletion would exceed
    /// the size limit.
    TooLarge,
    /// The object was deleted some time ago, and still exists.
    Terminating,
    /// The definition of custom resources no longer exists.
    NoDefinition,
    /// The namespace of the objects no longer exists.
    NoNamespace,
    /// The owner of the object no longer exists, so the garbage collector will delete it. This is
    /// only a warning.
    NoOwner,
    /// Custom resources are stored in a version other than their definition's storage version.
    OldVersion,
    /// It is unknown whether the API server can read the objects.
    Unchecked,
}

/// An object with a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct ObjectProblem {
    /// Kind of the problem.
    pub problem: Problem,
    /// The object or the resource, as arguments for kubectl.
    pub object: String,
    /// Reason.
    pub reason: String,
    /// Command that solves the problem or shows more; a comment with `#` if it needs a decision or
    /// an edit.
    pub command: String,
    /// Comment with the command to use if no backup has the object; null if `command` needs no
    /// backup of a damaged value.
    pub fallback: Option<String>,
    /// For a resource, the first 100 objects with the problem, as `NAMESPACE/NAME` or `NAME`.
    pub names: Vec<String>,
}

/// The result of a check.
#[derive(Default)]
pub struct Report {
    pub objects: u64,
    /// Number of encrypted objects whose key is unknown.
    pub encrypted: u64,
    /// Whether any value is encrypted.
    pub has_encrypted: bool,
    pub problems: Vec<ObjectProblem>,
    /// How many problems were left out because of `MAX_FINDINGS`.
    pub omitted: u64,
    pub unchecked: Vec<ObjectProblem>,
    /// Findings that are only warnings, because an intended deletion causes them too.
    pub warnings: Vec<ObjectProblem>,
    /// Number of objects of each resource that Kubernetes has removed.
    pub leftovers: BTreeMap<String, u64>,
    /// The first objects with a stuck deletion that `kube undelete` can cancel.
    pub cancellable: Vec<ObjectName>,
    /// Follow-up advice that is not a problem, such as removing an unused version from a CRD's
    /// `storedVersions`.
    pub notes: Vec<String>,
}

pub(super) struct Findings {
    is_backup: bool,
    flags: ConnectionFlags,
    found: BTreeMap<Problem, Vec<ObjectProblem>>,
    /// Objects grouped by problem, resource and state. Each group has its suggested command.
    groups: BTreeMap<(Problem, String, String), (Sample, Message)>,
    omitted: u64,
    cancellable: Vec<ObjectName>,
}

impl Findings {
    pub(super) fn new(is_backup: bool, flags: ConnectionFlags) -> Self {
        Self {
            is_backup,
            flags,
            found: BTreeMap::new(),
            groups: BTreeMap::new(),
            omitted: 0,
            cancellable: Vec::new(),
        }
    }

    pub(super) fn add_cancellable(&mut self, object: &ObjectName) {
        if !self.is_backup && self.cancellable.len() < MAX_CANCELLABLE {
            self.cancellable.push(object.clone());
        }
    }

    pub(super) fn add(
        &mut self,
        problem: Problem,
        object: &str,
        reason: &str,
        command: impl Into<Message>,
    ) {
        self.push(problem, object, reason, &command.into());
    }

    pub(super) fn add_with_fallback(
        &mut self,
        problem: Problem,
        object: &str,
        reason: &str,
        command: &Message,
        fallback: &Message,
    ) {
        let fallback = fallback.render(&self.flags);
        if let Some(finding) = self.push(problem, object, reason, command) {
            finding.fallback = Some(line(&fallback));
        }
    }

    /// Adds an object to the finding of all objects of its resource that have the same state.
    pub(super) fn add_to_group(
        &mut self,
        problem: Problem,
        item: &Item<'_>,
        state: String,
        command: impl Into<Message>,
    ) {
        let group = (problem, item.resource.name.clone(), state);
        if self.groups.len() >= MAX_FINDINGS && !self.groups.contains_key(&group) {
            self.omitted += 1;
            return;
        }
        let new = (Sample::default(), command.into());
        self.groups.entry(group).or_insert(new).0.add(&item.name);
    }

    /// Adds a finding and returns it. Above the limit, only counts it and returns `None`.
    fn push(
        &mut self,
        problem: Problem,
        object: &str,
        reason: &str,
        command: &Message,
    ) -> Option<&mut ObjectProblem> {
        let found = self.found.entry(problem).or_default();
        if found.len() >= MAX_FINDINGS {
            self.omitted += u64::from(problem != Problem::NoOwner);
            return None;
        }
        let command = command.render(&self.flags);
        // For a backup, comment the command out, because it would change the running cluster, where
        // the object may be intact.
        let is_postponed = self.is_backup && !command.starts_with('#');
        let condition = is_postponed.then_some("# after a restore of this backup: ");
        found.push(ObjectProblem {
            problem,
            object: object.to_owned(),
            reason: line(reason),
            command: format!("{}{}", condition.unwrap_or_default(), line(&command)),
            fallback: None,
            names: Vec::new(),
        });
        found.last_mut()
    }

    pub(super) fn into_report(mut self) -> Report {
        for ((problem, resource, state), (sample, command)) in std::mem::take(&mut self.groups) {
            let objects = counted(sample.count, "object", "objects");
            let reason = match problem {
                // List no names, because all objects of the resource are affected.
                Problem::NoDefinition => format!("{objects} {state}"),
                _ => format!("{objects} {state}: {}", sample.listed()),
            };
            if let Some(finding) = self.push(problem, &word(&resource), &reason, &command) {
                finding.names = sample.names;
            }
        }
        Report {
            unchecked: self.found.remove(&Problem::Unchecked).unwrap_or_default(),
            warnings: self.found.remove(&Problem::NoOwner).unwrap_or_default(),
            problems: self.found.into_values().flatten().collect(),
            omitted: self.omitted,
            cancellable: self.cancellable,
            ..Report::default()
        }
    }
}

/// Escapes control characters, so that text from an object cannot start a new output line.
fn line(text: &str) -> String {
    printable(text.as_bytes()).into_owned()
}
