//! `snapshot restore`: data directories for a new cluster from a snapshot.

mod backup;
pub(in crate::commands) mod bump;
mod options;
pub mod output;
pub(in crate::commands) mod quota;
mod write;

use std::path::absolute;

use clap::Args;
use etcd_files::{NewCluster, RestoreError};
use etcdtool_backups::catalog::Location;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::base::error::{Error, Kind, Result};
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_cluster::new_members;
use etcdtool_keys::data_dir::LogCheck;

use self::backup::{Backup, RUN_ONCE, notes};
use self::bump::{Bump, BumpKind};
use self::options::DEFAULT_NAME;
use self::output::{RestoredMember, SnapshotRestoreOutput};
use self::write::{Job, unwritten};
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

The output has the commands that start the members, as a shell script.

A restored snapshot starts a new cluster: restore all of its members from the
same snapshot. To replace one member of a running cluster, do not restore it,
but use `etcdtool member replace`.";

/// Make the data directories of a new cluster from a snapshot
///
/// FILE is a snapshot, also compressed by gzip, zstd, xz or zip; - is standard input. With --skip-hash-check it can also be
/// the `db` file or the data directory of a stopped member.
///
/// If the snapshot has objects of Kubernetes, its revision is raised, and marked as compacted: otherwise controllers would
/// continue with data from after the snapshot. Each later restore has a higher revision. --bump-revision 0 turns this off.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RestoreArgs {
    #[command(flatten)]
    file: FileArg,
    #[command(flatten)]
    options: RestoreOptions,
}

const NO_OLD_DATA: &str = "the directory had no data of a member: check that etcd has it as --data-dir or ETCD_DATA_DIR, because etcd starts an empty cluster in another one. If etcd runs with --wal-dir, repeat the command with it";
const NO_OLD_NAME: &str = "the old files do not show the name of the member, so it has the default one: --name and --initial-advertise-peer-urls set others";
const NOT_RAISED: &str = "note: the revision is not raised, so the watch of a client that has seen a later one misses writes without an error: restart all clients, or add --bump-revision 1000000000";

pub(super) async fn run(
    args: &RestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let address = &args.file.file;
    let restored = restore(
        &Snapshot::new(address, &cx.storage()),
        None,
        &args.options,
        cx,
        printer,
    )
    .await;
    restored.map_err(|error| {
        let location = || Location::new(address, &cx.storage());
        if error.kind() != Kind::Usage || !location().is_ok_and(|it| it.has_backups()) {
            return error;
        }
        error.hint(message!(
            "this location has backups: `{}` takes the newest good one",
            Suggestion::local("backup restore").arg(address)
        ))
    })
}

/// `built_by` has the arguments of the command that has built `source` from checked files, and builds it again on other machines.
pub(in crate::commands) async fn restore(
    source: &Snapshot,
    built_by: Option<&[String]>,
    args: &RestoreOptions,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<SnapshotRestoreOutput>()?;
    args.members()?;
    let (reporter, storage) = (cx.reporter(), cx.storage());
    let is_plan = args.members.is_some() && args.into.is_none();
    let (directory, in_place) = if is_plan {
        (None, None)
    } else {
        let (directory, in_place) = args.check_directories(reporter)?;
        (Some(directory), in_place)
    };
    let args = &args.with_defaults_of(in_place.as_ref().and_then(|it| it.member.as_ref()));
    let members = args.members()?;
    let file = source.path().to_owned();
    let skip_hash_check = args.skip_hash_check || built_by.is_some();
    let (mut backup, snapshot) = Backup::read(source, directory.as_deref(), skip_hash_check)?;
    let own = ["snapshot", "restore", &file.display().to_string()].map(str::to_owned);
    let arguments = built_by.unwrap_or(&own);
    LogCheck::warn_of_loss(&file, reporter);
    let bump = match args.bump_revision {
        Some(revisions) => Bump::of(revisions),
        None if !backup.is_kubernetes => Bump::NONE,
        // The other members are restored at another time.
        None if args.members.is_none() && members.len() > 1 => Bump::fixed(),
        None => Bump::rising(backup.summary.revision),
    };
    let token = args.token(backup.summary.hash, bump, reporter);
    let cluster = NewCluster::new(members, &token);
    let cluster = cluster.ok_or_else(|| Error::usage("a peer URL is listed twice"))?;
    if bump.kind == BumpKind::Rising && cluster.members().len() > 1 {
        reporter.warn_always(RUN_ONCE);
    }
    if bump.revisions == 0 {
        reporter.status(NOT_RAISED);
    }
    let revision = backup.summary.revision;
    let revision = revision.checked_add_unsigned(bump.revisions);
    let revision = revision.ok_or_else(|| explain(RestoreError::RevisionTooHigh, &file))?;
    let mut restored = Vec::new();
    for member in cluster.members() {
        if args.members.is_none() && member.name != args.name {
            continue;
        }
        let (mut data_dir, mut wal_dir) = (args.data_dir_of(&member.name)?, args.wal_dir.clone());
        if !is_plan {
            // The paths of a plan are those on other machines.
            for directory in [&mut data_dir].into_iter().chain(&mut wal_dir) {
                *directory = absolute(&*directory).map_err(|error| unwritten(directory, &error))?;
            }
        }
        let old = &backup.members;
        restored.push(RestoredMember {
            restore: is_plan.then(|| {
                args.restore_command(
                    (arguments, storage.identity_file()),
                    &cluster,
                    &token,
                    member,
                    bump,
                )
            }),
            start: new_members::start_command(
                member,
                cluster.members(),
                old,
                &data_dir,
                wal_dir.as_deref(),
            ),
            member: member.clone(),
            old: None,
            data_dir,
            wal_dir,
        });
    }
    // Only plain text on a terminal says this itself.
    if is_plan && printer.shows_fields() {
        reporter.status("note: not restored yet; `-o plain` prints the commands for each machine");
    } else if is_plan && !printer.is_for_people() {
        reporter.status("note: not restored yet; the output has the commands for each machine");
    }
    restored.sort_by(|a, b| a.member.name.cmp(&b.member.name));
    let is_file = built_by.is_none() && !source.address().is_object();
    let mut restored = SnapshotRestoreOutput {
        notes: notes(is_file, &backup, bump, &cluster, &restored)
            .iter()
            .chain(&quota::note(&backup.summary, &snapshot, built_by.is_some()))
            .map(|note| note.render(cx.connection_flags()))
            .collect(),
        revision,
        keys: backup.summary.latest.len(),
        cluster_id: cluster.id(),
        members: restored,
        file,
        token,
    };
    if !is_plan {
        let is_unnamed = args.in_place
            && args.name == DEFAULT_NAME
            && in_place.as_ref().is_some_and(|it| it.member.is_none());
        if let Some(in_place) = &in_place {
            let note = in_place.check_new(&cluster, &args.name)?;
            restored.notes.extend(note.map(str::to_owned));
            restored.notes.extend(in_place.doubt.clone());
            if let Some(old) = in_place
                .old_revision()
                .filter(|old| bump.revisions > 0 && *old > revision)
            {
                restored.notes.push(format!(
                    "the old data had reached revision {old}, so watches can still miss writes: restart all clients, or restore all members again with a --bump-revision above that"
                ));
            }
        }
        let job = Job {
            snapshot,
            early_copy: backup.early_copy.take(),
            reporter: reporter.clone(),
            members: restored.members.clone(),
            into: args.into.clone(),
            in_place,
            cluster,
            // The files count it from their last record.
            bump: match bump.revisions {
                0 => 0,
                revisions => revisions.saturating_add(backup.compacted_revisions),
            },
        };
        let old = cancellable(move |is_cancelled| job.run(is_cancelled)).await?;
        if args.in_place && old.is_none() {
            restored.notes.push(NO_OLD_DATA.to_owned());
        } else if is_unnamed {
            restored.notes.push(NO_OLD_NAME.to_owned());
        }
        let written = restored.members.first().filter(|_| old.is_none());
        restored
            .notes
            .extend(written.and_then(|it| owner_note(&it.data_dir)));
        if let Some(member) = restored.members.first_mut() {
            member.old = old;
        }
    }
    printer.print(&restored)?;
    Ok(Outcome::DONE)
}
