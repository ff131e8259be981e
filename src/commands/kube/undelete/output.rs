//! The output of `kube undelete`.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{ConnectionFlags, printable};
use etcdtool_kubernetes::undelete::{KubeUndeletePlan, State};
use etcdtool_kubernetes::wording::arguments;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Cell, Lines, Output, Table, Text, table};

/// The output of `kube undelete`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeUndeleteOutput {
    /// Whether no object has an error.
    ok: bool,
    /// Whether this was a dry run, which changes nothing.
    dry_run: bool,
    /// File with the old values; null if there was nothing to write, and in a dry run.
    saved_to: Option<String>,
    /// The selected objects, and those that belong to them.
    objects: Vec<UndeletedObject>,
}

/// The result for an object.
#[derive(Debug, Serialize, JsonSchema)]
struct UndeletedObject {
    /// The object, as arguments for kubectl.
    object: String,
    /// State of the object.
    state: State,
    /// Reclaim policy of a volume that Retain replaces; null if the policy is unchanged.
    replaced_policy: Option<String>,
    /// Owners that are gone, and whose references are removed.
    dropped_owners: Vec<String>,
    /// Command that brings a gone object back; null for others.
    restore: Option<String>,
    /// Why the object is not safe; null if there is no failure.
    error: Option<String>,
}

impl KubeUndeleteOutput {
    pub(super) fn new(
        plan: &KubeUndeletePlan,
        dry_run: bool,
        saved_to: Option<&Path>,
        flags: &ConnectionFlags,
    ) -> Self {
        let objects = plan.entries.values().map(|entry| UndeletedObject {
            object: arguments(&entry.name),
            state: entry.state,
            replaced_policy: entry.replaced_policy.clone(),
            dropped_owners: entry.dropped_owners.iter().map(arguments).collect(),
            restore: entry.restore.as_ref().map(|it| it.render(flags)),
            error: entry.error.clone(),
        });
        Self {
            ok: plan.entries.values().all(|it| it.error.is_none()),
            dry_run,
            saved_to: saved_to.map(|it| it.to_string_lossy().into_owned()),
            objects: objects.collect(),
        }
    }

    fn result(&self, object: &UndeletedObject) -> String {
        let mut result = match (object.state, &object.error) {
            (State::Planned, Some(error)) => {
                format!("the deletion would be cancelled, but {error}")
            }
            (State::Cancelled, Some(error)) => format!("the deletion is cancelled, but {error}"),
            (_, Some(error)) => format!("not kept: {error}"),
            (State::Planned, _) => "the deletion would be cancelled".to_owned(),
            (State::Cancelled, _) => "the deletion is cancelled".to_owned(),
            (State::NotDeleted, _) => "it is not being deleted".to_owned(),
            (State::Terminating, _) => "it is still being deleted".to_owned(),
            (State::Gone, _) => "it is gone".to_owned(),
            (State::Unknown, _) => "it cannot be decoded".to_owned(),
        };
        let is_written = matches!(object.state, State::Planned | State::Cancelled);
        let verb = if self.dry_run { "would be" } else { "is" };
        if is_written {
            for owner in &object.dropped_owners {
                result += &format!("; the reference to its deleted owner {owner} {verb} removed");
            }
        }
        // After a successful run, leave the policy out here, because stderr reports it with advice
        // on setting it back.
        if object.replaced_policy.is_some() && (self.dry_run || !self.ok) {
            result += &format!("; its reclaim policy {verb} set to Retain");
        }
        printable(result.as_bytes()).into_owned()
    }
}

impl Output for KubeUndeleteOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for object in &self.objects {
            writeln!(out, "{}: {}", object.object, self.result(object))?;
        }
        let commands: BTreeSet<_> =
            self.objects.iter().filter_map(|it| it.restore.as_ref()).collect();
        for command in commands {
            writeln!(out, "to restore deleted objects: {command}")?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.objects, |object| {
            "OBJECT" => Cell::unwrapped(&object.object),
            "RESULT" => Cell::from(self.result(object)).essential(true),
            "RESTORE" => Cell::command(object.restore.clone().unwrap_or_default()),
        })
        .optional("RESTORE")
        .expendable(["RESTORE", "RESULT"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.objects)
    }

    fn failure(&self) -> Option<Kind> {
        let is_gone = |it: &UndeletedObject| it.state == State::Gone;
        let kind = if self.saved_to.is_none() && self.objects.iter().all(is_gone) {
            Kind::NotFound
        } else {
            Kind::ConditionNotMet
        };
        (!self.ok).then_some(kind)
    }
}
