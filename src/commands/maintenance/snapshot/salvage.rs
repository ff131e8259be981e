//! `snapshot salvage`: the keys of a damaged backup.

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcd_files::{Checksum, Loss};
use etcdtool_backups::Address;
use etcdtool_client::base::files::is_stdout;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};
use etcdtool_keys::{KeyFile, KeyFilter};
use schemars::JsonSchema;
use serde::Serialize;

use super::status::output::ChecksumView;
use crate::commands::kv::export::output::ExportOutput;
use crate::commands::kv::export::{self, Work};
use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::{FilePath, Output, Printer, Table, Text, table};
use crate::settings::context::Context;

/// Save a damaged snapshot's readable keys to a file
///
/// FILE is a snapshot, the `db` file of a member, or a member's data directory. KEYS is written in
/// the format that `export` uses.
///
/// If a key's newest change is lost, the key gets an older value, or reappears even though it was
/// deleted. A wrong checksum means that values may be damaged, but does not show which ones. A
/// member's database has no checksum.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool snapshot salvage backup.db keys.jsonl
  etcdtool import --if-absent keys.jsonl        # only keys that are missing

Exit code 6 if no key can be read.")]
pub struct SalvageArgs {
    /// Damaged file
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    damaged: Address,
    /// File to write; .zst compresses it with zstd
    #[arg(value_name = "KEYS", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    keys: PathBuf,
    #[command(flatten)]
    overwrite: OverwriteOptions,
}

pub(super) async fn run(
    args: &SalvageArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.keys == Path::new("-") || is_stdout(&args.keys) {
        return Err(Error::usage(
            "standard output is used for the result: specify a file for the keys",
        ));
    }
    export::check_name(&args.keys)?;
    args.overwrite.confirm([&args.keys], Content::Export, args.damaged.file(), cx)?;
    printer.check::<SnapshotSalvageOutput>()?;

    let (file, mut loss) = KeyFile::salvage(&args.damaged, &cx.storage())?;
    let log = file.snapshot().missing_writes();
    // If the database may lack log entries, the loss is unknown, because an entry can contain any
    // number of changes.
    if log.is_some_and(|log| !log.is_complete()) {
        loss.changes = None;
    }
    let missing_entries = log.and_then(|log| log.entries);

    let checksum = Checksum::verify(&file.snapshot().file()?);
    let is_hidden = file.snapshot().transfer()?.hidden_checksum.is_some();
    if checksum == Checksum::Missing && !is_hidden {
        cx.reporter().status(&format!(
            "note: {} has no checksum, so damage inside values cannot be detected",
            args.damaged
        ));
    } else if checksum == Checksum::Wrong {
        cx.reporter().warn_always(&format!(
            "the checksum of {} is wrong, so the saved keys and values may be damaged",
            args.damaged
        ));
    }
    if checksum == Checksum::Wrong || is_hidden {
        // The damage can be in any change, so a count of 0 proves nothing.
        loss.changes = loss.changes.filter(|changes| *changes > 0);
    }

    let work = Work {
        source: file.into(),
        request: GetRequest::of(KeyRange::prefix("")),
        filter: KeyFilter::default(),
        part: None,
        tree: None,
    };
    // From here on there is an incomplete file, which a signal must not leave behind.
    let written = work.write(&args.keys, args.overwrite, cx);
    let written = Signals::for_command()?.until_signal(written).await?;
    printer.print(&SnapshotSalvageOutput::new(written, &loss, missing_entries, checksum))?;
    Ok(Outcome::DONE)
}

/// The output of `snapshot salvage`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SnapshotSalvageOutput {
    /// The file with the keys.
    file: FilePath,
    /// Number of keys in it.
    keys: u64,
    /// The latest revision that was found.
    revision: i64,
    /// Number of pages and entries of the backup that cannot be read.
    damaged: u64,
    /// Lower bound for the number of changes lost since the last compaction; null if unknown.
    lost_changes: Option<u64>,
    /// Number of entries of the log that the database lacks; null without a readable log.
    missing_entries: Option<u64>,
    /// Whether the checksum of the damaged file is correct. Unless it is, the saved keys and values
    /// can be damaged.
    checksum: ChecksumView,
    #[serde(skip)]
    written: ExportOutput,
}

impl SnapshotSalvageOutput {
    pub fn new(
        written: ExportOutput,
        loss: &Loss,
        missing_entries: Option<u64>,
        checksum: Checksum,
    ) -> Self {
        Self {
            file: written.file.clone(),
            keys: written.keys,
            revision: written.revision,
            damaged: loss.damaged,
            lost_changes: loss.changes,
            missing_entries,
            checksum: checksum.into(),
            written,
        }
    }
}

impl Output for SnapshotSalvageOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.written.plain(out)?;
        let damaged = counted(self.damaged, "page or entry", "pages or entries");
        let changes = match self.lost_changes {
            Some(0) => "0 changes".to_owned(),
            Some(changes) => format!("at least {}", counted(changes, "change", "changes")),
            None => "an unknown number of changes".to_owned(),
        };
        out.sentence(&format!("lost: {damaged}, and {changes} since the last compaction"))?;
        if self.damaged > 0 {
            out.sentence("some keys may have older values, and deleted keys may have reappeared")?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => &self.file,
            "KEYS" => self.keys,
            "REVISION" => self.revision,
            "DAMAGED" => self.damaged,
            "LOST CHANGES" => self.lost_changes.map_or("unknown".to_owned(), |it| it.to_string()),
        )
    }
}
