//! `snapshot check`: reads a backup completely.

pub mod boot;
pub mod output;

use std::path::{Path, PathBuf};

use clap::Args;

use self::boot::boot;
use self::output::SnapshotCheckOutput;
use super::file::{FileArg, outcome, read};
use crate::base::Outcome;
use crate::base::error::Result;
use crate::keys::snapshot_error::in_use;
use crate::keys::snapshot_file::summarize;
use crate::output::Printer;
use crate::settings::context::Context;

/// Check a backup for damage, without a server
///
/// Verifies the checksum, every page, the order of the keys, and that every entry can be decoded. FILE is a snapshot,
/// the `db` file of a member, or a member's data directory. These have no checksum: damage inside of values is then not
/// detected. FILE can be compressed by gzip, zstd, xz or zip; - is standard input.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool snapshot check backup.db
  etcdtool snapshot check backup.db.gz
  curl --fail https://example.com/backup.db.zst | etcdtool snapshot check -
  etcdtool snapshot check backup.db --boot

With --boot, etcd runs on a restored copy in a temporary directory until all
keys have been read from it. Other users of the machine can't read them.

Exit code 6 if the file is damaged, or if etcd can't use it.")]
pub struct CheckArgs {
    #[command(flatten)]
    file: FileArg,
    #[command(flatten)]
    boot: BootOptions,
}

#[derive(Args, Clone, Debug)]
pub struct BootOptions {
    /// Start etcd on a copy, and read all keys from it
    #[arg(long)]
    boot: bool,
    /// Path of the etcd program for --boot [default: the one in PATH]
    #[arg(
        long,
        value_name = "PATH",
        requires = "boot",
        default_value = "etcd",
        hide_default_value = true
    )]
    etcd: PathBuf,
}

impl BootOptions {
    pub fn is_given(&self) -> bool {
        self.boot
    }
}

pub(super) async fn check(
    args: &CheckArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<SnapshotCheckOutput>()?;
    match check_file(&args.file.file, &args.boot, cx).await? {
        Ok(checked) => {
            let shown = printer.print(&checked);
            outcome(shown, checked.inspected.is_sound())
        }
        Err(interrupted) => Ok(interrupted),
    }
}

/// Checks a file. After a signal, returns its exit code instead.
pub(in crate::commands) async fn check_file(
    file: &Path,
    options: &BootOptions,
    cx: &Context,
) -> Result<std::result::Result<SnapshotCheckOutput, Outcome>> {
    let reporter = cx.reporter();
    let (file, inspected) = read(file, reporter, |backend| summarize(backend, reporter))?;
    if options.boot && inspected.file.is_in_use() {
        return Err(in_use(&file));
    }
    let boot = match &inspected.content {
        Ok(summary) if options.boot && inspected.is_sound() => {
            match boot(&file, &inspected.file, summary, &options.etcd, cx).await? {
                Ok(booted) => Some(booted),
                Err(interrupted) => return Ok(Err(interrupted)),
            }
        }
        _ => None,
    };
    Ok(Ok(SnapshotCheckOutput {
        file,
        inspected,
        boot,
    }))
}
