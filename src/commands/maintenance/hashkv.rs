//! `hashkv`: the hash of the keys in a file.

use std::io::{self, Write};

use clap::Args;
use etcd_files::Backend;
use etcdtool_backups::Storage;
use etcdtool_backups::snapshot::{FileHash, Snapshot, Verify};
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use schemars::JsonSchema;
use serde::Serialize;

use super::snapshot::file::FileArg;
use crate::output::etcdctl::{self, fields};
use crate::output::{FilePath, Output, Printer, Table, Text, table};
use crate::settings::options::{WriteOut, revision};

const EXAMPLES: &str = "\
Examples:
  etcdtool hashkv backup.db
  etcdtool hashkv /var/lib/etcd --rev 1234

`endpoint hashkv` shows the same hash for a member with the same keys and history, if both have the
same revision and the same last compaction.";

/// Hash the keys and their history in a snapshot, without a server
///
/// FILE is a snapshot, the `db` file of a member, or a member's data directory.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct HashkvArgs {
    #[command(flatten)]
    file: FileArg,
    /// Hash up to this revision [default: the latest]
    #[arg(
        long,
        value_name = "REVISION",
        default_value = "0",
        value_parser = revision,
        hide_default_value = true
    )]
    rev: i64,
}

impl HashkvArgs {
    pub fn run(&self, storage: &Storage, printer: &mut Printer) -> Result<Outcome> {
        hash(&Snapshot::new(&self.file.file, storage), self.rev, printer)
    }
}

/// Shows the hash at a revision; 0 is the latest one.
pub fn hash(snapshot: &Snapshot, revision: i64, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<HashkvOutput>()?;
    let read = |backend: &Backend<'_>| FileHash::read(backend, revision);
    let found = snapshot.read(Verify::PagesRead, read)?;
    let hash = found.hash()?;
    printer.print(&HashkvOutput {
        file: FilePath(snapshot.path().to_owned()),
        hash,
        hash_revision: found.at,
        revision: found.revision,
        compact_revision: (found.compact_revision > 0).then_some(found.compact_revision),
    })?;
    Ok(Outcome::DONE)
}

/// The output of `hashkv`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct HashkvOutput {
    /// The file.
    pub file: FilePath,
    /// The hash, which `endpoint hashkv` shows, too.
    pub hash: u32,
    /// Revision of the hash: later changes are not part of it.
    pub hash_revision: i64,
    /// Latest revision in the file.
    pub revision: i64,
    /// Revision of the last compaction, which the hash depends on; null if there was none.
    pub compact_revision: Option<i64>,
}

/// The JSON of etcdutl.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct EtcdutlHash {
    hash: u32,
    hash_revision: i64,
    compact_revision: i64,
}

impl Output for HashkvOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { file, hash, hash_revision, .. } = self;
        writeln!(out, "{file}, {hash}, {hash_revision}")
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => &self.file,
            "HASH" => self.hash,
            "AT REVISION" => self.hash_revision,
            "COMPACTED AT" => self.compact_revision.map_or_else(String::new, |at| at.to_string()),
        )
    }

    /// Writes the formats of `etcdutl hashkv`.
    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let compact_revision = self.compact_revision.unwrap_or(-1);
        match format {
            WriteOut::Fields => {
                fields::bare(out, "Hash", self.hash)?;
                fields::bare(out, "Hash revision", self.hash_revision)?;
                fields::bare(out, "Compact revision", compact_revision)
            }
            WriteOut::Json => {
                let hash = EtcdutlHash {
                    hash: self.hash,
                    hash_revision: self.hash_revision,
                    compact_revision,
                };
                serde_json::to_writer(&mut *out, &hash)?;
                writeln!(out)
            }
            _ => {
                let row = [self.hash.into(), self.hash_revision, compact_revision];
                let row = row.iter().map(ToString::to_string).collect();
                let titles = ["hash", "hash revision", "compact revision"];
                etcdctl::table::write(format, out, &titles, vec![row])
            }
        }
    }
}
