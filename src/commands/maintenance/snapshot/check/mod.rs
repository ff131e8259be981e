//! `snapshot check`: reads a backup completely.

pub mod boot;
pub mod output;

use std::path::{Path, PathBuf};

use clap::Args;
use etcd_files::{Backend, Checksum, member_dir};
use etcdtool_backups::snapshot::error::in_use;
use etcdtool_backups::snapshot::log_check::LogCheck;
use etcdtool_backups::snapshot::{Snapshot, Verify, summarize};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};

use self::boot::boot;
use self::output::SnapshotCheckOutput;
use super::file::FileArg;
use crate::commands::shared;
use crate::output::Printer;
use crate::settings::context::Context;

/// Check a snapshot for damage, without a server
///
/// Verifies the checksum, every page, the order of the keys, and that every entry can be decoded.
/// FILE is a snapshot, the `db` file of a member, or a member's data directory. The last two have
/// no checksum, so damage inside their values cannot be detected. FILE can be compressed with gzip,
/// zstd, xz or zip; - is standard input.
///
/// In a data directory, it also verifies the write-ahead log, and compares it with the `.snap`
/// files and the database.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool snapshot check backup.db
  etcdtool snapshot check backup.db.gz
  curl --fail https://example.com/backup.db.zst | etcdtool snapshot check -
  etcdtool snapshot check backup.db --boot
  etcdtool snapshot check /var/lib/etcd

With --boot, etcd runs on a restored copy in a temporary directory until all
keys have been read from it. Other users of the machine can't read them.

Exit code 6 if the file is damaged, or if etcd can't use it; 1 if the result
is unknown, for example if a data directory has no write-ahead log.")]
pub struct CheckArgs {
    #[command(flatten)]
    file: FileArg,
    /// Directory of the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    wal_dir: Option<PathBuf>,
    #[command(flatten)]
    boot: BootOptions,
}

#[derive(Args, Clone, Debug)]
pub struct BootOptions {
    /// Start etcd on a copy, and read all keys from it
    #[arg(long)]
    boot: bool,
    /// etcd binary for --boot, or its directory [default: etcd in PATH]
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
    let file = args.file.file.as_written();
    let wal_dir = args.wal_dir.as_deref();
    if wal_dir.is_some() && !file.is_dir() {
        let message =
            format!("--wal-dir needs a data directory, but {} is not one", file.display());
        return Err(Error::usage(message));
    }
    let snapshot = Snapshot::new(&args.file.file, &cx.storage());
    let data_dir = args.file.file.file().filter(|it| it.is_dir());
    let checked = check_file(&snapshot, data_dir, wal_dir, &args.boot, cx).await?;
    printer.print(&checked)?;
    if checked.failure().is_none() {
        shared::checked::report(&checked.parts(), cx, printer);
    }
    if checked.unknown().is_some() && wal_dir.is_none() && !member_dir(file).join("wal").exists() {
        let hint = "hint: specify the write-ahead log with --wal-dir, or check only the `db` file";
        cx.reporter().status(hint);
    }
    Outcome::unless(checked.failure())
}

/// Checks a snapshot, or the database in a data directory together with its log.
pub(in crate::commands) async fn check_file(
    snapshot: &Snapshot,
    data_dir: Option<&Path>,
    wal_dir: Option<&Path>,
    options: &BootOptions,
    cx: &Context,
) -> Result<SnapshotCheckOutput> {
    let read = |backend: &Backend<'_>| summarize(backend, cx.reporter());
    let mut inspected = snapshot.inspect_silently(Verify::Checksum, read)?;
    snapshot.warn_of_corrupt_alarm();
    let file = inspected.path.clone();
    if options.boot && inspected.file.is_in_use() {
        return Err(in_use(&file));
    }

    let mut log = None;
    if let Some(path) = data_dir {
        log = inspected.is_sound().then(|| LogCheck::run(path, wal_dir));
    } else if let (Ok(_), Err(damage)) =
        (&inspected.content, Checksum::check_length(&inspected.file))
    {
        inspected.content = Err(damage);
    }

    let mut checked = SnapshotCheckOutput { file, inspected, log, boot: None };
    if let Ok(summary) = &checked.inspected.content
        && options.boot
        && checked.failure().is_none()
    {
        let file = &checked.inspected.file;
        checked.boot = Some(boot(&checked.file, file, summary, &options.etcd, cx).await?);
    }
    Ok(checked)
}
