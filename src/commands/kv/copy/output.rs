//! The output of `copy` and `rename`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use crate::keys::copy_rename::CopyStats;
use crate::output::{Output, Table, Text, table};

/// The output of `copy` and `rename`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct CopyOutput {
    #[serde(skip)]
    pub what: Relocation,
    /// Whether this was a dry run, which writes nothing.
    pub dry_run: bool,
    /// Whether no signal has ended it early.
    pub complete: bool,
    /// Revision of the source: the keys are as of this revision.
    pub revision: i64,
    #[serde(flatten)]
    pub counts: CopyStats,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relocation {
    Copy,
    Rename,
}

impl Output for CopyOutput {
    fn view(&self) -> &Self {
        self
    }

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let done = match (self.what, self.dry_run) {
            (Relocation::Copy, false) => "copied",
            (Relocation::Copy, true) => "would be copied",
            (Relocation::Rename, false) => "renamed",
            (Relocation::Rename, true) => "would be renamed",
        };
        let counts = &self.counts;
        let (new, changed, equal) = (counts.new, counts.changed, counts.equal);
        write!(out, "{done}: {new} new, {changed} changed, {equal} equal")?;
        if counts.unmet > 0 {
            write!(out, ", {} left as they were", counts.unmet)?;
        }
        if counts.refused > 0 {
            write!(out, ", {} refused", counts.refused)?;
        }
        writeln!(out)
    }

    fn table(&self) -> Table {
        table!(
            "NEW" => self.counts.new,
            "CHANGED" => self.counts.changed,
            "EQUAL" => self.counts.equal,
            "LEFT" => self.counts.unmet,
            "REFUSED" => self.counts.refused,
        )
    }
}
