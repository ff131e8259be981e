//! The output of `copy` and `rename`.

use std::io;

use etcdtool_client::base::counted;
use etcdtool_keys::copy_rename::CopyStats;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Output, Table, Text, table};

/// The output of `copy` and `rename`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct CopyOutput {
    #[serde(skip)]
    pub what: Relocation,
    /// Whether this was a dry run, which writes nothing.
    pub dry_run: bool,
    /// Whether the command ran to its end, without being interrupted by a signal.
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

impl CopyOutput {
    /// The human-readable result.
    fn sentence(&self) -> String {
        let counts = &self.counts;
        // `rename` also writes keys that are equal at the destination, while `copy` skips them.
        let (done, planned, written, equal) = match self.what {
            Relocation::Copy => ("copied", "would copy", 0, counts.equal),
            Relocation::Rename => ("renamed", "would rename", counts.equal, 0),
        };
        let verb = if self.dry_run { planned } else { done };
        let keys = counted(counts.new + counts.changed + written, "key", "keys");
        let mut sentence = format!("{verb} {keys}");
        if counts.changed > 0 {
            sentence += &format!(", overwriting {}", counts.changed);
        }
        for (count, state) in [
            (equal, "already equal"),
            (counts.unmet, "left unchanged"),
            (counts.left_out, "with a lease left out"),
            (counts.refused, "refused"),
        ] {
            if count > 0 {
                sentence += &format!("; {count} {state}");
            }
        }
        sentence
    }
}

impl Output for CopyOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.sentence(&self.sentence())
    }

    fn table(&self) -> Table {
        table!(
            "NEW" => self.counts.new,
            "CHANGED" => self.counts.changed,
            "EQUAL" => self.counts.equal,
            "LEFT" => self.counts.unmet + self.counts.left_out,
            "REFUSED" => self.counts.refused,
        )
    }
}
