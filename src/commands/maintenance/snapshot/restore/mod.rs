//! `snapshot restore`: data directories for a new cluster from a snapshot.

mod backup;
pub(in crate::commands) mod bump;
mod options;
pub mod output;
pub(in crate::commands) mod quota;
mod target;
mod write;

use clap::Args;
use etcdtool_backups::catalog::Location;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, is_shell_pipe, message};
use etcdtool_cluster::in_place::unfinished_restore_note;

use self::backup::{Backup, notes};
use self::options::{DEFAULT_NAME, reusable_name};
use self::output::{OldDataView, SnapshotRestoreOutput};
use self::target::Target;
use self::write::Job;
use super::file::FileArg;
use crate::output::Printer;
use crate::settings::context::Context;

pub use self::backup::owner_note;
pub use self::options::RestoreOptions;
pub use self::write::{cancellable, check_empty, explain};

const EXAMPLES: &str = "\
Examples:
  # A cluster of one member
  etcdtool snapshot restore backup.db --data-dir /var/lib/etcd
  # Replace the data of a stopped member, and keep the old data
  etcdtool snapshot restore backup.db --data-dir /var/lib/etcd --in-place
  # Show what to run on each machine of a cluster
  etcdtool snapshot restore backup.db --data-dir /var/lib/etcd \\
    --members m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380
  # Write new/m1 and new/m2 here
  etcdtool snapshot restore backup.db --into new \\
    --members m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380

The output is a shell script with the commands that start the members.

A restored snapshot starts a new cluster: restore all of its members from the
same snapshot. To replace one member of a running cluster, use
`etcdtool member replace` instead.";

/// Create a new cluster's data directories from a snapshot
///
/// FILE is a snapshot, which can be compressed with gzip, zstd, xz or zip; - is standard input.
/// With --skip-hash-check it can also be the `db` file or the data directory of a stopped member.
/// Exit code 5 if that member's write-ahead log has newer writes; `member recover` keeps them.
///
/// The revision is raised and marked as compacted, because clients would otherwise miss writes and
/// keep using data from after the snapshot. --bump-revision 0 turns this off.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RestoreArgs {
    #[command(flatten)]
    file: FileArg,
    #[command(flatten)]
    options: RestoreOptions,
}

const NO_OLD_DATA: &str = "the directory did not contain any member data: check that etcd's --data-dir or ETCD_DATA_DIR points to it, or etcd will start an empty cluster in another directory. If etcd runs with --wal-dir, repeat the command with that flag";
const NO_OLD_NAME: &str = "the member's name was not found in the old files, so the default is used: set the name and peer URLs with --name and --initial-advertise-peer-urls";

pub(super) async fn run(
    args: &RestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let address = &args.file.file;
    let restored =
        restore(&Snapshot::new(address, &cx.storage()), None, &args.options, cx, printer).await;
    restored.map_err(|error| {
        let location = || Location::new(address, &cx.storage());
        if error.kind() != Kind::Usage || !location().is_ok_and(|it| it.has_backups()) {
            return error;
        }
        error.hint(message!(
            "this location has backups: `{}` restores the newest good one",
            Suggestion::local("backup restore").arg(address)
        ))
    })
}

/// Restores `source`. If a command has built `source` from checked files, `built_by` holds that
/// command's arguments, so that other machines can rebuild it.
pub(in crate::commands) async fn restore(
    source: &Snapshot,
    built_by: Option<&[String]>,
    args: &RestoreOptions,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<SnapshotRestoreOutput>()?;
    args.members()?;
    let reporter = cx.reporter();

    let (directory, in_place) = if args.is_plan() {
        (None, None)
    } else {
        let (directory, in_place) = args.check_directories(reporter)?;
        let targets = [directory.as_path()].into_iter().chain(args.wal_dir.as_deref());
        if let Some(note) = unfinished_restore_note(targets) {
            reporter.status(&note);
        }
        (Some(directory), in_place)
    };
    let args = &args.with_defaults_of(in_place.as_ref().and_then(|it| it.member.as_ref()));
    let members = args.members()?;

    // With --force, reading the database prints the warning, so do not print it twice.
    if !args.force
        && let Some(refusal) = source.missing_writes().and_then(|it| it.refusal.clone())
    {
        refusal.unless_forced(false, reporter)?;
    }

    let file = source.path().to_owned();
    let skip_hash_check = args.skip_hash_check || built_by.is_some();
    let (mut backup, snapshot) = Backup::read(source, directory.as_deref(), skip_hash_check)?;
    let target = Target::new(args, members, &backup, &file, reporter)?;

    let own = ["snapshot", "restore", &reusable_name(&file, "FILE")].map(str::to_owned);
    let storage = cx.storage();
    let arguments = built_by.unwrap_or(&own);
    let members = target.members(args, &backup.members, arguments, storage.identity_files())?;

    // Report that nothing is restored yet, because only the plain output includes that, and the
    // user does not see it if it is redirected.
    if args.is_plan() && printer.shows_fields() {
        reporter.status("note: not restored yet; `-o plain` prints the commands for each machine");
    } else if args.is_plan() && !printer.audience().is_person() {
        reporter
            .status("note: not restored yet; the output contains the commands for each machine");
    }
    for path in storage.identity_files().iter().chain([&file]) {
        if args.is_plan() && is_shell_pipe(path.as_os_str().as_encoded_bytes()) {
            reporter.status(&format!(
                "note: {} is a pipe, so the commands contain a placeholder instead: replace it with a file or a new pipe",
                path.display()
            ));
        }
    }

    let is_file = built_by.is_none() && !source.address().is_object();
    let mut restored = SnapshotRestoreOutput {
        notes: notes(is_file, &backup, target.bump, &target.cluster, &members)
            .iter()
            .chain(&quota::note(&backup.summary, &snapshot, built_by.is_some()))
            .map(|note| note.render(cx.connection_flags()))
            .collect(),
        revision: target.revision,
        keys: backup.summary.latest.len(),
        cluster_id: target.cluster.id(),
        members,
        file,
        token: target.token.clone(),
    };

    if !args.is_plan() {
        if let Some(in_place) = &in_place {
            restored.notes.extend(target.check_old_data(in_place, args, reporter)?);
        }
        let job = Job {
            snapshot,
            early_copy: backup.early_copy.take(),
            reporter: reporter.clone(),
            members: restored.members.clone(),
            into: args.into.clone(),
            in_place,
            cluster: target.cluster,
            // `etcd_files` adds the bump to the last record's revision, so include the later
            // revisions that have no record.
            bump: match target.bump.revisions {
                0 => 0,
                revisions => revisions.saturating_add(backup.compacted_revisions),
            },
        };
        write_directories(job, args, &mut restored).await?;
    }

    let printed = printer.print(&restored);
    for old in restored.members.iter().flat_map(|it| &it.old) {
        OldDataView::of(old).warn_if_unprinted(printer, reporter);
    }
    printed?;
    Ok(Outcome::DONE)
}

/// Runs the job, and adds to the output where the old data is, and what to check before starting
/// etcd.
async fn write_directories(
    job: Job,
    args: &RestoreOptions,
    restored: &mut SnapshotRestoreOutput,
) -> Result<()> {
    let is_unnamed =
        args.name == DEFAULT_NAME && job.in_place.as_ref().is_some_and(|it| it.member.is_none());
    let old = cancellable(move |is_cancelled| job.run(is_cancelled)).await?;
    if args.in_place && old.is_none() {
        restored.notes.push(NO_OLD_DATA.to_owned());
    } else if is_unnamed {
        restored.notes.push(NO_OLD_NAME.to_owned());
    }
    if let Some(member) = restored.members.first_mut() {
        if old.is_none() {
            restored.notes.extend(owner_note(&member.data_dir));
        }
        member.old = old;
    }
    Ok(())
}
