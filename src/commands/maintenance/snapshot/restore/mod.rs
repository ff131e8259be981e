//! `snapshot restore`: data directories for a new cluster from a snapshot.

mod backup;
pub(in crate::commands) mod bump;
pub mod output;
pub(in crate::commands) mod quota;
mod write;

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf, absolute};

use clap::Args;
use etcd_files::{Member, NewCluster, RestoreError};
use etcdtool_backups::catalog::Location;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::base::error::{Error, Kind, Result};
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::{Outcome, Reporter, Suggestion, message, shell_bytes};
use etcdtool_cluster::in_place::InPlace;
use etcdtool_cluster::new_members;
use etcdtool_keys::data_dir::LogCheck;

use self::backup::{Backup, RUN_ONCE, notes};
use self::bump::{Bump, BumpKind};
use self::output::{RestoredMember, SnapshotRestoreOutput};
use self::write::{Job, unwritten};
use super::file::FileArg;
use crate::output::Printer;
use crate::settings::context::Context;

pub use self::backup::owner_note;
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

/// The new cluster, and where its data is written.
#[derive(Args, Clone, Debug)]
pub struct RestoreOptions {
    /// Data directory to create [default: NAME.etcd]
    #[arg(long, value_name = "DIR", conflicts_with = "into")]
    data_dir: Option<PathBuf>,
    /// Directory for the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", conflicts_with = "into")]
    wal_dir: Option<PathBuf>,
    /// Replace the data in --data-dir, and keep the old data in member.old
    ///
    /// etcd must be stopped. The new files get the old owner. A single member keeps its name and its peer URLs, unless flags
    /// name others. After an interruption, etcd has its old data or refuses to start: repeat the command.
    #[arg(long, requires = "data_dir", conflicts_with = "into")]
    in_place: bool,
    /// Name of the member
    #[arg(long, value_name = "NAME", default_value = DEFAULT_NAME)]
    name: String,
    /// All members of the new cluster, as NAME=URL,… [default: only this one]
    #[arg(long, value_name = "MEMBERS")]
    initial_cluster: Option<String>,
    /// Text that makes the new cluster's ID unique [default: from the snapshot]
    #[arg(long, value_name = "TOKEN")]
    initial_cluster_token: Option<String>,
    /// Peer URLs of the member [default: those in --initial-cluster]
    #[arg(long, value_name = "URLS", value_delimiter = ',')]
    initial_advertise_peer_urls: Vec<String>,
    /// Show how to restore all these members, as NAME=URL,…
    #[arg(long, value_name = "MEMBERS", conflicts_with_all = ["name", "initial_cluster", "initial_advertise_peer_urls"])]
    members: Option<String>,
    /// Write the data directory of each of the --members below DIR
    #[arg(long, value_name = "DIR", requires = "members")]
    into: Option<PathBuf>,
    /// Accept a file with a wrong checksum or without one
    #[arg(long)]
    skip_hash_check: bool,
    /// Raise the revision by N and mark it as compacted
    ///
    /// By default, only a snapshot with objects of Kubernetes is raised: to 10,000 for each second since 2020. It is raised by
    /// 1,000,000,000 instead if it is above that number, or if --initial-cluster has several members.
    #[arg(long, value_name = "N")]
    bump_revision: Option<u64>,
    /// Accepted as in etcdutl: a raised revision is always marked
    #[arg(long, requires = "bump_revision")]
    mark_compacted: bool,
}

const DEFAULT_NAME: &str = "default";
const DEFAULT_URL: &str = "http://localhost:2380";
const NO_OLD_DATA: &str = "the directory had no data of a member: check that etcd has it as --data-dir or ETCD_DATA_DIR, because etcd starts an empty cluster in another one. If etcd runs with --wal-dir, repeat the command with it";
const NO_OLD_NAME: &str = "the old files do not show the name of the member, so it has the default one: --name and --initial-advertise-peer-urls set others";
const NOT_RAISED: &str = "note: the revision is not raised, so the watch of a client that has seen a later one misses writes without an error: restart all clients, or add --bump-revision 1000000000";
const TOKEN_START: &str = "restored-";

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

/// The same command on each machine would make separate clusters, and on one machine a second cluster beside the old one.
fn one_of_several(members: &[Member]) -> Error {
    let urls = members.iter().filter(|it| !it.name.is_empty());
    let urls = urls.flat_map(|it| it.peer_urls.iter().map(|url| format!("{}={url}", it.name)));
    let mut urls = Vec::from_iter(urls);
    urls.sort();
    let message = format!(
        "the old cluster has {} members; nothing was changed",
        members.len()
    );
    Error::usage(message).hint(message!(
        "stop them all, and add --members {} for the commands of each; with --name and --initial-cluster, the new cluster can have other members. If only this member is lost, use `{}`",
        shell_bytes(urls.join(",").as_bytes()),
        Suggestion::on_cluster("member replace")
    ))
}

impl RestoreOptions {
    /// Finds mistakes in the flags before a source is built, which can take a while.
    pub(in crate::commands) fn check_early(
        &self,
        reporter: &Reporter,
        printer: &mut Printer,
    ) -> Result<()> {
        printer.check::<SnapshotRestoreOutput>()?;
        self.members()?;
        if self.members.is_none() || self.into.is_some() {
            self.check_directories(reporter)?;
        }
        Ok(())
    }

    /// The options with the name and the peer URLs of the replaced member, unless they name another one.
    fn with_defaults_of(&self, old: Option<&Member>) -> Self {
        let mut options = self.clone();
        if let Some(old) = old
            && self.initial_cluster.is_none()
            && [DEFAULT_NAME, &old.name].contains(&self.name.as_str())
            && !old.name.is_empty()
        {
            options.name.clone_from(&old.name);
            if self.initial_advertise_peer_urls.is_empty() {
                options
                    .initial_advertise_peer_urls
                    .clone_from(&old.peer_urls);
            }
        }
        options
    }

    /// The text on which the ID of the new cluster depends. `hash` is that of the backup.
    fn token(&self, hash: u32, bump: Bump, reporter: &Reporter) -> String {
        // The same on each machine, and another one than that of the old cluster.
        let own = format!("{TOKEN_START}{hash:08x}");
        let Some(token) = &self.initial_cluster_token else {
            // Members with different revisions must not form one cluster.
            return match (&self.members, bump.kind) {
                (Some(_), BumpKind::Rising) => format!("{own}-{:08x}", bump.revisions),
                _ => own,
            };
        };
        match suffix_of_plan(token) {
            // Members from different backups would form one cluster with different data.
            Some(suffix) if !token.starts_with(&own) => {
                reporter.warn_always("this command was written for another backup: the member can join only members that are restored from this one");
                format!("{own}{suffix}")
            }
            _ => token.clone(),
        }
    }

    /// Names and peer URLs of all members of the new cluster.
    fn members(&self) -> Result<Vec<(String, Vec<String>)>> {
        if let Some(list) = &self.members {
            return new_members::parse("--members", list);
        }
        if self.name.is_empty() {
            return Err(Error::usage("--name is empty"));
        }
        let own = self.initial_advertise_peer_urls.iter();
        let own: Vec<_> = own.map(|url| format!("{}={url}", self.name)).collect();
        let own = if own.is_empty() {
            None
        } else {
            Some(new_members::parse(
                "--initial-advertise-peer-urls",
                &own.join(","),
            )?)
        };
        let Some(list) = &self.initial_cluster else {
            let default = || vec![(self.name.clone(), vec![DEFAULT_URL.to_owned()])];
            return Ok(own.unwrap_or_else(default));
        };
        let members = new_members::parse("--initial-cluster", list)?;
        let Some((_, urls)) = members.iter().find(|(name, _)| *name == self.name) else {
            let message = format!("--initial-cluster does not contain --name '{}'", self.name);
            return Err(Error::usage(message));
        };
        if own
            .iter()
            .flatten()
            .all(|(_, own)| BTreeSet::from_iter(own) == BTreeSet::from_iter(urls))
        {
            Ok(members)
        } else {
            Err(Error::usage(
                "--initial-advertise-peer-urls differs from the URLs in --initial-cluster",
            ))
        }
    }

    /// Refuses existing data before the backup is read, which can take a while. Returns the directory for the new data.
    fn check_directories(&self, reporter: &Reporter) -> Result<(PathBuf, Option<InPlace>)> {
        let data_dir = match &self.into {
            Some(into) => into.clone(),
            None => self.data_dir_of(&self.name)?,
        };
        if self.in_place {
            let in_place = InPlace::open(&data_dir, self.wal_dir.as_deref(), reporter)?;
            if in_place.members.len() > 1 && self.initial_cluster.is_none() {
                return Err(one_of_several(&in_place.members));
            }
            return Ok((data_dir, Some(in_place)));
        }
        check_empty(&data_dir)?;
        self.wal_dir.as_deref().map_or(Ok(()), check_empty)?;
        Ok((data_dir, None))
    }

    fn data_dir_of(&self, name: &str) -> Result<PathBuf> {
        Ok(match (&self.into, &self.data_dir) {
            (Some(_), _) if Path::new(name).file_name() != Some(OsStr::new(name)) => {
                let message = format!("'{name}' can't be the name of a directory");
                return Err(Error::usage(message));
            }
            (Some(into), _) => into.join(name),
            (None, Some(data_dir)) => data_dir.clone(),
            (None, None) => format!("{name}.etcd").into(),
        })
    }

    /// The command that restores the member on its own machine.
    fn restore_command(
        &self,
        (arguments, identity): (&[String], Option<&Path>),
        cluster: &NewCluster,
        token: &str,
        member: &Member,
        bump: Bump,
    ) -> Vec<String> {
        let bump = self
            .bump_revision
            .or(Some(bump.revisions))
            .filter(|bump| self.bump_revision.is_some() || *bump > 0);
        let urls = cluster.members().iter().flat_map(|member| {
            let urls = member.peer_urls.iter();
            urls.map(|url| format!("{}={url}", member.name))
        });
        let urls = urls.collect::<Vec<_>>().join(",");
        let path = |path: &Path| path.display().to_string();
        let flags = [
            ("identity", identity.map(|it| shown_name(it).into_owned())),
            ("name", Some(member.name.clone())),
            ("data-dir", self.data_dir.as_deref().map(path)),
            ("wal-dir", self.wal_dir.as_deref().map(path)),
            ("initial-cluster", Some(urls)),
            ("initial-cluster-token", Some(token.to_owned())),
            ("bump-revision", bump.map(|bump| bump.to_string())),
        ];
        let mut command = vec!["etcdtool".to_owned()];
        command.extend_from_slice(arguments);
        for (name, value) in flags {
            command.extend(
                value
                    .into_iter()
                    .flat_map(|value| [format!("--{name}"), value]),
            );
        }
        command.extend(self.in_place.then(|| "--in-place".to_owned()));
        command.extend(self.skip_hash_check.then(|| "--skip-hash-check".to_owned()));
        command
    }
}

/// The part after the backup's hash, if `--members` has made the token.
fn suffix_of_plan(token: &str) -> Option<&str> {
    let (hash, suffix) = token.strip_prefix(TOKEN_START)?.split_at_checked(8)?;
    let is_hex = |text: &str| text.len() >= 8 && text.bytes().all(|it| it.is_ascii_hexdigit());
    let is_suffix = suffix.is_empty() || suffix.strip_prefix('-').is_some_and(is_hex);
    (is_hex(hash) && is_suffix).then_some(suffix)
}
