//! The output of `kube check`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use crate::base::counted;
use crate::base::error::Kind;
use crate::output::{Auto, Lines, Output, Table, Text, table};

/// The kind of a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Problem {
    /// The API server cannot decode the value.
    Unreadable,
    /// The object was deleted some time ago, and still exists.
    Terminating,
    /// The definition of custom resources no longer exists.
    NoDefinition,
    /// The owner of the object no longer exists.
    NoOwner,
}

/// An object with a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct ObjectProblem {
    /// Kind of the problem.
    pub problem: Problem,
    /// The object, as arguments for kubectl.
    pub object: String,
    /// Reason.
    pub reason: String,
    /// Command that solves the problem.
    pub command: String,
}

/// The output of `kube check`.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub struct KubeCheckOutput {
    /// Number of objects that were checked.
    pub objects: u64,
    /// Number of encrypted objects whose key is unknown. Their content is not checked.
    pub encrypted: u64,
    /// The problems.
    pub problems: Vec<ObjectProblem>,
}

impl Output for KubeCheckOutput {
    const AUTO: Auto = Auto::Plain;

    fn view(&self) -> &Self {
        self
    }

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for problem in &self.problems {
            writeln!(
                out,
                "{}: {}\n    {}",
                problem.object, problem.reason, problem.command
            )?;
        }
        let objects = counted(self.objects, "object", "objects");
        let problems = match self.problems.len() as u64 {
            0 => "no problems".to_owned(),
            problems => counted(problems, "problem", "problems"),
        };
        write!(out, "{objects}, {problems}")?;
        if self.encrypted > 0 {
            write!(
                out,
                "; not checked, because their key is unknown: {}",
                self.encrypted
            )?;
        }
        writeln!(out)
    }

    fn table(&self) -> Table {
        table!(&self.problems, |problem| {
            "OBJECT" => &problem.object,
            "REASON" => &problem.reason,
            "COMMAND" => &problem.command,
        })
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.problems)
    }

    fn failure(&self) -> Option<Kind> {
        (!self.problems.is_empty()).then_some(Kind::Unhealthy)
    }
}
