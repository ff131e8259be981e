//! `import`: keys from files into a cluster.

mod atomic;
mod checks;
mod cluster;
mod compare;
mod confirm;
mod dry_run;
mod options;
pub mod output;
mod parts;
mod prepare;
mod prune;
mod report;
mod source;
mod undo;
mod write;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};
use etcdtool_keys::undo::file::UndoFile;
use tokio_util::sync::CancellationToken;

use self::compare::{compare, needs_preview};
use self::confirm::confirm;
use self::options::LeaseChoice;
use self::prepare::prepare;
use self::source::ImportSource;
use super::shared::file_options::FileOptions;
use super::shared::import_output::ImportOutput;
use super::shared::stoppable::run_until_signal;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, Ttl};

const EXAMPLES: &str = "\
Examples:
  etcdtool import jobs.jsonl.zst
  etcdtool import settings.yaml --dry-run   # show what would change
  etcdtool import app.yaml --prefix app/ --prune   # and delete other keys
  etcdtool import app.yaml --prefix app/ --prune --max-deletes 5 --atomic
  etcdtool import jobs.jsonl --skip-equal --undo before.jsonl
  etcdtool import before.jsonl              # undo that import
  etcdtool import jobs.*-of-*.jsonl.zst     # files from export --jobs
  etcdtool import backup.db --prefix app/ --if-absent   # from a snapshot
  etcdtool import dump.txt --format lines --encoding windows-1252
  etcdtool import settings.csv --columns key=Name,value=Setting
  etcdtool export --prefix jobs/ |
    etcdtool import - --strip-prefix jobs/ --add-prefix copy/

Files, and pipes of up to 64 MiB, are checked before anything is sent: an incomplete export needs
--partial, and lines that cannot be read need --keep-going. Lines that the cluster refuses are
reported with their number, and the others are written. Exit code 5 means conflicts or leased keys,
and 1 other failures. To finish an interrupted import, run it again.";

/// Write keys from a file to the cluster
///
/// Reads files written by `export`, snapshots and many other formats. Existing keys are overwritten
/// by default; on a terminal, it asks for confirmation before overwriting more than one.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ImportArgs {
    /// Files to read; - for standard input
    ///
    /// They can be compressed with gzip, zstd, xz or zip.
    #[arg(value_name = "FILE", required = true, value_parser = OsStringValueParser::new().map(PathBuf::from))]
    files: Vec<PathBuf>,
    #[command(flatten)]
    reading: FileOptions,
    /// Write only keys that don't exist
    ///
    /// If several files have the same key or list, the first one wins.
    #[arg(long, conflicts_with_all = ["if_unchanged", "skip_equal"])]
    if_absent: bool,
    /// Write only keys that have not changed since they were exported
    ///
    /// Other keys are conflicts. Only for files exported from the same cluster.
    #[arg(long, conflicts_with_all = ["strip_prefix", "add_prefix", "skip_equal"])]
    if_unchanged: bool,
    /// Skip keys that already have the same value and lease
    ///
    /// If a key appears several times in the files, only its last value is written, as with
    /// --prune. A pipe of over 64 MiB, or with --keep-going, is not checked for duplicates.
    #[arg(long)]
    skip_equal: bool,
    /// Delete keys under --prefix that are not in the files
    ///
    /// Piped input must be an export or a single JSON list or tree, of at most 64 MiB.
    #[arg(long, conflicts_with_all = ["if_absent", "if_unchanged", "keep_going", "partial"])]
    prune: bool,
    /// Write nothing if --prune would delete more than N keys
    ///
    /// The exit code is then 5.
    #[arg(long, value_name = "N", requires = "prune")]
    max_deletes: Option<usize>,
    /// Write all changes and deletions in one transaction, or nothing
    ///
    /// Unchanged keys are left alone. The exit code is 5 if another client changes one of the other
    /// keys meanwhile, or if a key would be skipped because of a lease. By default, servers accept
    /// 128 changes (--max-txn-ops) and 1.5 MiB (--max-request-bytes).
    #[arg(long, conflicts_with_all = ["keep_going", "partial", "max_rate"])]
    pub(crate) atomic: bool,
    /// Skip keys that have a lease, in the cluster or in the file
    #[arg(long, conflicts_with_all = ["leases", "lease_ttl"])]
    skip_leased: bool,
    /// Import only keys with this prefix
    #[arg(long, value_name = "PREFIX", default_value = "", hide_default_value = true)]
    prefix: OsString,
    /// Strip PREFIX from each key
    #[arg(long, value_name = "PREFIX", default_value = "", hide_default_value = true)]
    strip_prefix: OsString,
    /// Add PREFIX to each key
    #[arg(long, value_name = "PREFIX", default_value = "", hide_default_value = true)]
    add_prefix: OsString,
    /// What to do with leases [default: keep those that are alive in the cluster]
    ///
    /// By default, a key is skipped if its lease is not in the cluster, or if the key is renamed
    /// while authentication is on. Only an export or a snapshot removes the lease of an existing
    /// key.
    ///
    /// With `drop`, keys get no lease. With `keep`, they get the lease with the same ID, which
    /// --lease-ttl creates if it is missing. With `new`, each lease in the file is replaced by a
    /// new one with --lease-ttl. Leases are not renewed.
    #[arg(long, value_name = "WHAT", value_enum)]
    leases: Option<LeaseChoice>,
    /// TTL of new leases
    #[arg(long, value_name = "TTL")]
    lease_ttl: Option<Ttl>,
    /// Save the previous state of the keys to FILE
    ///
    /// Importing FILE undoes the import.
    #[arg(long, value_name = "FILE", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    undo: Option<PathBuf>,
    /// Write at most N keys per second
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    max_rate: Option<u32>,
    /// Number of concurrent transactions
    #[arg(long, value_name = "N", default_value_t = 8, value_parser = clap::value_parser!(u8).range(1..=64))]
    in_flight: u8,
    /// Skip lines that cannot be read
    #[arg(long)]
    keep_going: bool,
    /// Import the complete lines of an incomplete file, or some parts of an export
    #[arg(long)]
    partial: bool,
    /// Prune even if the files or prefixes look wrong; replace Kubernetes objects
    ///
    /// Without it, --prune refuses to delete keys that the files were probably not meant to
    /// include, such as keys outside an export's prefix or filter. --force also imports a list that
    /// has become shorter, even though its old items remain.
    #[arg(long)]
    force: bool,
    /// With --dry-run, show the changed values; may reveal secrets
    #[arg(long, requires = "dry_run")]
    values: bool,
    /// With --dry-run, exit with code 5 if a key would change
    #[arg(long, requires = "dry_run")]
    exit_code: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

pub async fn run(args: &ImportArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let stop = CancellationToken::new();
    let mut options = args.options(&stop)?;
    git_bash::warn_if_converted(args.add_prefix.as_encoded_bytes(), cx);
    let mut sources = ImportSource::all(args, cx)?;
    let undoing =
        sources.iter().find(|source| !source.is_stdin() && UndoFile::is_undo_file(source.path()));
    if let Some(source) = undoing {
        let name = source.name();
        if let Some(flag) = args.flag_without_effect_on_undo() {
            let message = format!("{flag} has no effect: {name} is an undo file");
            return Err(Error::usage(message).hint(
                "use only --dry-run, --exit-code, --yes, --max-rate and --in-flight with it",
            ));
        }
        if sources.len() > 1 {
            let message = format!("{name} is an undo file: import it separately");
            return Err(Error::usage(message));
        }
        return undo::run(args, source.path(), cx, printer, &stop).await;
    }

    printer.check::<ImportOutput>()?;
    let prepared = prepare(args, &mut options, &mut sources, cx, &stop).await?;
    if args.guard.dry_run {
        let mut preview = compare(args, &options, &sources, &prepared, cx, &stop).await?;
        dry_run::show(args, &options, &prepared, &mut preview.keys, cx, printer)?;
        let atomic = checks::run(args, &sources, &prepared, Some(&mut preview), cx).await?;
        return dry_run::verdict(args, &preview.keys, atomic.as_ref(), &sources, cx);
    }

    let mut preview = None;
    if needs_preview(args, &options, &sources, &prepared, cx).await {
        preview = Some(compare(args, &options, &sources, &prepared, cx, &stop).await?);
    }
    let atomic = checks::run(args, &sources, &prepared, preview.as_mut(), cx).await?;
    let keys = preview.as_ref().map(|preview| &preview.keys);
    options.confirmed_at = confirm(args, &options, &sources, keys, &prepared.stale, cx).await?;
    cx.endless_connection().confirm("importing").await?;
    let work = async {
        match atomic {
            Some(atomic) => Box::pin(atomic.commit(args, &options, cx, printer)).await?,
            None => {
                Box::pin(write::write(args, options, &sources, prepared, cx, printer, stop.clone()))
                    .await?
            }
        }
        sources.iter().try_for_each(ImportSource::check_complete)
    };
    run_until_signal(Box::pin(work), &stop, cx).await
}
