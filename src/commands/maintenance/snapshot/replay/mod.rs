//! `snapshot replay`: rolls a backup forward with a member's write-ahead log.

pub(in crate::commands) mod etcd;
pub mod output;
mod proof;
mod search;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcd_files::{Backend, Checksum, MappedFile};
use etcdtool_backups::Address;
use etcdtool_backups::snapshot::error::in_use;
use etcdtool_backups::snapshot::{Snapshot, Verify, check_complete, summarize};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::{OutputTarget, is_stdout};
use etcdtool_client::base::process::Signals;
use etcdtool_client::cluster::Minor;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::playground::Spec;
use etcdtool_keys::past::wal::continuation::Position;
use etcdtool_keys::past::wal::proof::Proof;
use etcdtool_keys::past::wal::{LogPaths, WriteAheadLog};
use ring::digest::{SHA256, digest};

use self::etcd::{Etcd, Replayed, Replayer};
use self::output::SnapshotReplayOutput;
use super::check::boot::{START_TIMEOUT, check_version};
use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::{FilePath, Printer};
use crate::settings::context::Context;
use crate::settings::options::revision;

const EXAMPLES: &str = "\
Examples:
  etcdtool snapshot replay old.db new.db --wal /var/lib/etcd
  etcdtool history app/ --prefix --from /var/lib/etcd --wal   # deleted in 4711
  etcdtool snapshot replay old.db new.db --wal /var/lib/etcd --until-index 4710

etcd applies the entries to a copy in TMPDIR, without serving clients. To verify the result, a
second copy is replayed to the member's last entry and compared with the member's database; you get
a warning if that is not possible. Exit code 5 if the write-ahead log does not continue from OLD, 6
if either is damaged or the replay differs. For kubeadm and k3s, which have no etcd in PATH, see
`etcdtool help recovery`.";

/// Roll a snapshot forward with a member's write-ahead log
///
/// NEW is an ordinary snapshot, with the original revisions, users and leases. The member may be
/// running; its files are only read.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ReplayArgs {
    /// Snapshot to start from
    #[arg(value_name = "OLD", value_hint = clap::ValueHint::AnyPath)]
    backup: Address,
    /// Snapshot to write
    #[arg(value_name = "NEW", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    new: PathBuf,
    /// Data directory of a member, or the directory of its write-ahead log
    #[arg(long, value_name = "DATA_DIR", value_hint = clap::ValueHint::DirPath)]
    wal: PathBuf,
    /// Directory of the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    wal_dir: Option<PathBuf>,
    /// Stop after entry INDEX [default: the last committed one]
    #[arg(long, value_name = "INDEX")]
    until_index: Option<u64>,
    /// Stop after the entry that created REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "until_index")]
    until_rev: Option<i64>,
    /// etcd binary of the cluster's version, or its directory [default: etcd in PATH]
    #[arg(long, value_name = "PATH", default_value = "etcd", hide_default_value = true)]
    etcd: PathBuf,
    #[command(flatten)]
    overwrite: OverwriteOptions,
}

pub(super) async fn run(args: &ReplayArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.new == Path::new("-") || is_stdout(&args.new) {
        return Err(Error::usage(
            "standard output is used for the result: specify a file for the snapshot",
        ));
    }
    printer.check::<SnapshotReplayOutput>()?;
    args.overwrite.confirm([&args.new], Content::Snapshot, args.backup.file(), cx)?;

    let reporter = cx.reporter();
    let (backup, position) =
        open_backup(&Snapshot::new(&args.backup, &cx.storage()).without_log())?;
    check_end(args, &position)?;

    let spec = Spec::single(args.etcd.clone(), START_TIMEOUT);
    spec.check().map_err(|error| error.hint(where_to_get_etcd(position.version)))?;
    let version = check_version(&spec, position.version).await?;
    if let Some(original) = position.version.filter(|it| *it != version) {
        reporter.warn(&format!(
            "the snapshot is from etcd {original}, and etcd {version} may apply requests differently: use --etcd PATH to select another version"
        ));
    }

    let path = &args.wal;
    let wal_dir = args.wal_dir.as_deref();
    let log = WriteAheadLog::open(LogPaths { path, wal_dir }, Some(position.index), reporter)?;
    log.check_continues(&position)?;

    let replayer = Replayer { etcd: Etcd { spec, reporter }, log: &log };
    let mut signals = Signals::for_command()?;
    // On a signal, the work is dropped, which ends etcd and removes all files.
    let written = tokio::select! {
        biased;
        signal = signals.next() => return Err(signal.into()),
        written = replay(args, &replayer, &backup, &position) => written?,
    };
    printer.print(&written)?;
    Ok(Outcome::DONE)
}

fn where_to_get_etcd(version: Option<Minor>) -> String {
    let version = match version {
        Some(version) => format!("version {version}"),
        None => "the cluster's version".to_owned(),
    };
    format!(
        "use --etcd PATH to select an etcd binary of {version}. On a kubeadm node, as root: --etcd /proc/$(pgrep -xo etcd)/exe. \
         k3s does not include an etcd binary: unpack a release from https://github.com/etcd-io/etcd/releases"
    )
}

fn open_backup(snapshot: &Snapshot) -> Result<(Arc<MappedFile>, Position)> {
    let inspected = snapshot.inspect(Verify::Checksum, |backend: &Backend<'_>| {
        summarize(backend, snapshot.reporter())?;
        Ok(Position::of(backend)?)
    })?;
    if inspected.file.is_in_use() {
        return Err(in_use(snapshot.path()));
    }
    if inspected.content.is_ok() && inspected.checksum == Checksum::Missing {
        snapshot.reporter().warn_always(&format!(
            "{} has no checksum, so damage inside values cannot be detected",
            snapshot.address()
        ));
    }
    inspected.sound()
}

/// Fails if --until-rev or --until-index is earlier than the backup.
fn check_end(args: &ReplayArgs, backup: &Position) -> Result<()> {
    let revision = backup.revision;
    let index = backup.index;
    if args.until_rev.is_some_and(|it| it < revision)
        || args.until_index.is_some_and(|it| it < index)
    {
        let message = format!("the snapshot is already at revision {revision} and entry {index}");
        return Err(Error::new(Kind::ConditionNotMet, message).hint("use an earlier snapshot"));
    }
    Ok(())
}

async fn replay(
    args: &ReplayArgs,
    replayer: &Replayer<'_>,
    backup: &Arc<MappedFile>,
    position: &Position,
) -> Result<SnapshotReplayOutput> {
    let log = replayer.log;
    let mut target = args.overwrite.open(&args.new).await?;
    let result = match args.until_rev {
        Some(revision) if revision == position.revision => {
            replayer.run(backup, position.index).await?
        }
        Some(revision) => search::until_revision(replayer, backup, position, revision).await?,
        None => replayer.run(backup, log.end(args.until_index)?).await?,
    };

    check_complete(args.backup.as_written(), backup)?;
    let proof =
        proof::verify(replayer, &result, backup, position, args.until_rev.is_some()).await?;

    let size = write(&result, &mut target)?;
    check_complete(&args.new, &result.file)?;
    target.finish()?;
    if let Proof::Missing(reason) = &proof {
        let message = format!("could not verify that the result matches the original: {reason}");
        replayer.etcd.reporter.warn_always(&message);
    }

    Ok(SnapshotReplayOutput {
        file: FilePath(args.new.clone()),
        size,
        revision: result.revision,
        index: result.index,
        backup_revision: position.revision,
        backup_index: position.index,
        verified: !matches!(proof, Proof::Missing(_)),
        is_proven_later: proof == Proof::Later,
        warnings: replayer.etcd.reporter.warnings(),
    })
}

/// Writes the database with its checksum, and returns the number of bytes.
fn write(result: &Replayed, target: &mut OutputTarget) -> Result<u64> {
    let database = result.file.get(..result.size).unwrap_or_default();
    let checksum = digest(&SHA256, database);
    target.write(database)?;
    target.write(checksum.as_ref())?;
    Ok((database.len() + SHA256.output_len()) as u64)
}
