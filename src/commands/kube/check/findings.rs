//! Collects the findings of the checks.

use std::collections::BTreeMap;

use super::item::Item;
use super::output::{KubeCheckOutput, ObjectProblem, Problem};
use crate::base::{counted, printable};
use crate::commands::kube::inspection::{Sample, word};

/// Further findings of a kind are only counted.
const MAX_FINDINGS: usize = 10_000;

pub(super) struct Findings {
    is_backup: bool,
    found: BTreeMap<Problem, Vec<ObjectProblem>>,
    /// Objects by their problem, resource and state, with the command.
    groups: BTreeMap<(Problem, String, String), (Sample, String)>,
    omitted: u64,
}

impl Findings {
    pub(super) fn new(is_backup: bool) -> Self {
        Self {
            is_backup,
            found: BTreeMap::new(),
            groups: BTreeMap::new(),
            omitted: 0,
        }
    }

    pub(super) fn add(&mut self, problem: Problem, object: &str, reason: &str, command: &str) {
        self.add_with_names(problem, object, reason, command, Vec::new());
    }

    /// Adds an object to the finding of all objects of its resource that have the same state.
    pub(super) fn add_to_group(
        &mut self,
        problem: Problem,
        item: &Item<'_>,
        state: String,
        command: String,
    ) {
        let group = (problem, item.resource.name.clone(), state);
        if self.groups.len() >= MAX_FINDINGS && !self.groups.contains_key(&group) {
            self.omitted += 1;
            return;
        }
        let new = (Sample::default(), command);
        self.groups.entry(group).or_insert(new).0.add(&item.name);
    }

    fn add_with_names(
        &mut self,
        problem: Problem,
        object: &str,
        reason: &str,
        command: &str,
        names: Vec<String>,
    ) {
        let found = self.found.entry(problem).or_default();
        if found.len() >= MAX_FINDINGS {
            self.omitted += 1;
            return;
        }
        // The commands change the running cluster, where the same object can be intact.
        let is_postponed = self.is_backup && !command.starts_with('#');
        let condition = is_postponed.then_some("# after a restore of this backup: ");
        // Both have text from objects, which must not begin a line of its own.
        let line = |text: &str| printable(text.as_bytes()).into_owned();
        found.push(ObjectProblem {
            problem,
            object: object.to_owned(),
            reason: line(reason),
            command: format!("{}{}", condition.unwrap_or_default(), line(command)),
            names,
        });
    }

    pub(super) fn into_output(mut self) -> KubeCheckOutput {
        for ((problem, resource, state), (sample, command)) in std::mem::take(&mut self.groups) {
            let objects = counted(sample.count, "object", "objects");
            let reason = match problem {
                // These concern all objects of the resource.
                Problem::NoDefinition => format!("{objects} {state}"),
                _ => format!("{objects} {state}: {}", sample.listed()),
            };
            self.add_with_names(problem, &word(&resource), &reason, &command, sample.names);
        }
        KubeCheckOutput {
            unchecked: self.found.remove(&Problem::Unchecked).unwrap_or_default(),
            problems: self.found.into_values().flatten().collect(),
            omitted: self.omitted,
            ..KubeCheckOutput::default()
        }
    }
}
