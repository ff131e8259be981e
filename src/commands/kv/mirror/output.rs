//! The output of `make-mirror` and `mirror`.

use std::io::{self, Write};

use etcdtool_keys::mirror::{Differences, SharedStats};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Output, Table, Text, etcdctl, table};
use crate::settings::options::WriteOut;

/// The progress of `make-mirror` and `mirror`.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MirroredView")]
pub struct MirrorOutput {
    /// Number of keys written at the destination since the start.
    pub puts: u64,
    /// Number of keys deleted at the destination since the start.
    pub deletes: u64,
    /// Last revision of the source that is complete at the destination; 0 during the first copy.
    pub revision: i64,
    /// Number of keys that only the destination had after the last comparison of all keys; null if
    /// there was none.
    pub extra: Option<u64>,
    #[serde(skip)]
    mirroring: Mirroring,
}

/// The command whose progress is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mirroring {
    /// `mirror`, with a checkpoint.
    Continuous,
    /// `make-mirror`.
    Simple,
}

impl MirrorOutput {
    pub(crate) fn written(stats: &SharedStats, mirroring: Mirroring) -> Self {
        let stats = stats.get();
        Self {
            puts: stats.puts,
            deletes: stats.deletes,
            revision: stats.revision,
            extra: stats.extra,
            mirroring,
        }
    }
}

impl Output for MirrorOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { puts, deletes, revision, mirroring, .. } = self;
        // `make-mirror` prints only the number of changes, as in etcdctl.
        if *mirroring == Mirroring::Simple {
            return writeln!(out, "{}", puts + deletes);
        }
        write!(out, "mirrored: {puts} written, {deletes} deleted")?;
        match revision {
            0 => writeln!(out, ", first copy incomplete"),
            revision => writeln!(out, ", up to revision {revision}"),
        }
    }

    fn write_out(&self, _format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}", self.puts + self.deletes)
    }

    fn table(&self) -> Table {
        table!("PUTS" => self.puts, "DELETES" => self.deletes, "REVISION" => self.revision)
    }
}

/// The output of `mirror --dry-run`.
impl Output for Differences {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { new, changed, equal, extra, .. } = self;
        writeln!(
            out,
            "{new} new, {changed} changed, {equal} equal, {extra} at the destination only"
        )
    }

    fn table(&self) -> Table {
        table!(
            "REVISION" => self.revision,
            "NEW" => self.new,
            "CHANGED" => self.changed,
            "EQUAL" => self.equal,
            "EXTRA" => self.extra,
        )
    }
}
