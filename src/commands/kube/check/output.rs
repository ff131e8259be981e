//! The output of `kube check`.

use std::io::{self, Write};

use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use etcdtool_kubernetes::check::ObjectProblem;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Auto, Cell, Lines, Output, Table, Text, table};

/// The output of `kube check`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeCheckOutput {
    /// Whether there is no problem, and all objects were checked or `--allow-unchecked` is given.
    pub ok: bool,
    /// Number of objects.
    pub objects: u64,
    /// Number of encrypted objects whose key is unknown. Their content is not checked.
    pub encrypted: u64,
    /// The problems, at most 10,000 of each kind.
    pub problems: Vec<ObjectProblem>,
    /// Number of further problems.
    pub omitted: u64,
    /// The parts that could not be checked.
    pub unchecked: Vec<ObjectProblem>,
    /// The objects whose owner is gone, at most 10,000. They do not count as problems.
    pub warnings: Vec<ObjectProblem>,
}

impl KubeCheckOutput {
    fn findings(&self) -> impl Iterator<Item = &ObjectProblem> {
        self.problems.iter().chain(&self.unchecked)
    }
}

impl Output for KubeCheckOutput {
    const AUTO: Auto = Auto::Plain;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for problem in self.findings() {
            out.sentence(&format!("{}: {}", problem.object, problem.reason))?;
            writeln!(out, "    {}", problem.command)?;
            if let Some(fallback) = &problem.fallback {
                writeln!(out, "    {fallback}")?;
            }
        }
        let objects = counted(self.objects, "object", "objects");
        let count = self.problems.len() as u64 + self.omitted;
        let problems = counted(count, "problem", "problems");
        match (count, self.unchecked.is_empty()) {
            (_, true) if self.encrypted > 0 => {
                let problems = if count == 0 { "no problems" } else { &problems };
                let unchecked = "not checked, because their key is unknown";
                out.sentence(&format!("{objects}, {problems}; {unchecked}: {}", self.encrypted))
            }
            (0, true) => out.sentence(&format!("{objects}, no problems")),
            (0, false) => {
                out.sentence(&format!("{objects}, result unknown: the check is incomplete"))
            }
            (_, true) => out.sentence(&format!("{objects}, {problems}")),
            (_, false) => out.sentence(&format!("{objects}, {problems}; the check is incomplete")),
        }
    }

    fn table(&self) -> Table {
        table!(self.findings(), |problem| {
            "OBJECT" => Cell::unwrapped(&problem.object),
            "REASON" => Cell::from(&problem.reason).essential(true),
            "COMMAND" => match &problem.fallback {
                Some(fallback) => Cell::command(format!("{} {fallback}", problem.command)),
                None => Cell::command(&problem.command),
            },
        })
        .if_empty("no findings")
        .expendable(["COMMAND", "REASON"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.problems)?;
        out.all(&self.unchecked)
    }

    fn failure(&self) -> Option<Kind> {
        (!self.ok).then_some(Kind::Unhealthy)
    }
}
