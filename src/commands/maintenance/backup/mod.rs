//! `backup`: checked snapshots in a directory or a bucket, with retention and monitoring.

mod check;
mod create;
mod follow;
mod list;
mod named_cluster;
pub mod output;
mod pipe;
mod prune;
mod reserved_name;
mod restore;
mod sender;
pub mod status;

use clap::{Args, Subcommand};
use etcdtool_backups::Address;
use etcdtool_backups::catalog::{BackupName, Catalog, Location};
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, Suggestion, counted, joined_with_and, message, printable};

use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{cluster_id, location};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup create /var/backups/etcd --keep-daily 7
  etcdtool backup check /var/backups/etcd
  etcdtool backup restore /var/backups/etcd --data-dir /var/lib/etcd --in-place
  etcdtool backup restore /var/backups/etcd --data-dir new --at '2 hours ago'
  etcdtool backup follow s3://backups/etcd --keep-daily 7";

/// Save, list, check, restore and prune scheduled backups
#[derive(Clone, Debug, Subcommand)]
#[command(after_help = EXAMPLES)]
pub enum BackupCommand {
    Create(create::CreateArgs),
    Follow(follow::FollowArgs),
    List(list::ListArgs),
    #[command(alias = "verify")]
    Check(check::CheckArgs),
    Status(status::StatusArgs),
    Prune(prune::PruneArgs),
    Restore(Box<restore::RestoreArgs>),
}

/// A directory or a bucket, and which of its backups to use.
#[derive(Args, Clone, Debug)]
pub struct SelectionArgs {
    /// Directory with the backups, s3://BUCKET/PATH or az://CONTAINER/PATH
    #[arg(value_name = "LOCATION", value_parser = location(), value_hint = clap::ValueHint::AnyPath)]
    location: Address,
    /// Use only backups of this cluster (ID in hex)
    ///
    /// Without it, `prune` and `status` use the ID of the cluster given by --context,
    /// ETCDTOOL_CONTEXT or --endpoints. `restore` only checks that ID, because a restore can change
    /// it.
    #[arg(long = "cluster-id", value_name = "ID", value_parser = cluster_id)]
    cluster: Option<u64>,
    /// Whether a cluster was named by `--context` or its like, and has been asked for its ID.
    #[arg(skip)]
    is_of_named_cluster: bool,
}

impl SelectionArgs {
    /// Reads the selected backups. If the location has none, notes list snapshots of other
    /// programs, and backups further down.
    fn catalog(&self, cx: &Context) -> Result<Catalog> {
        let catalog = self.all_until(None, cx)?;
        let mut clusters = catalog.backups().iter().map(|backup| backup.name.cluster);
        if let Some(first) = clusters.next()
            && clusters.any(|cluster| cluster != first)
        {
            self.warn_of_cluster_flags(cx);
        }
        Ok(catalog.of_cluster(self.cluster))
    }

    /// Warns that flags such as `--context` select no backups, unless `--cluster-id` does.
    fn warn_of_cluster_flags(&self, cx: &Context) {
        let flags = cx.settings().cluster_flags();
        if self.cluster.is_some() || self.is_of_named_cluster || flags.is_empty() {
            return;
        }
        let flags: Vec<_> = flags.iter().map(|name| format!("--{name}")).collect();
        cx.reporter().warn_always_once(&format!(
            "{} cannot be used to select backups, so the backups of all clusters are used: to select a cluster, pass --cluster-id",
            joined_with_and(&flags)
        ));
    }

    /// The snapshot, if the location ends with the name of one backup of the selected cluster.
    fn named_snapshot(&self, cx: &Context) -> Option<Snapshot> {
        let (directory, file) = self.location.split()?;
        let name = BackupName::of_argument(file)?;
        let is_one = self.cluster.is_none_or(|id| id == name.cluster)
            && !Location::new(&self.location, &cx.storage()).ok()?.has_backups();
        if !is_one {
            return None;
        }
        let location = Location::new(&directory, &cx.storage()).ok()?;
        let Ok(Some(backup)) = Catalog::backup_of(&location, file) else {
            return Some(Snapshot::new(&self.location, &cx.storage()));
        };
        if let Some(problem) = &backup.problem {
            cx.reporter().warn_always(&format!("{name} has a problem: {problem}"));
        }
        Some(backup.snapshot(&location, &cx.storage()))
    }

    /// Reads the catalog of all clusters, giving priority to the selected cluster's backups up to
    /// `time`.
    fn all_until(&self, time: Option<i64>, cx: &Context) -> Result<Catalog> {
        let is_needed = |name: BackupName| {
            name.is_until(time) && self.cluster.is_none_or(|id| id == name.cluster)
        };
        let catalog =
            Catalog::read_first(&Location::new(&self.location, &cx.storage())?, is_needed)?;
        if catalog.backups().is_empty() {
            mention_foreign(&catalog, cx);
            mention_locations_below(&catalog, cx);
        }
        self.warn_of_other_clusters(&catalog, cx);
        Ok(catalog)
    }
}

/// The maximum number of foreign snapshots or other locations to list in a note.
const MAX_NAMED: usize = 5;

fn mention_locations_below(catalog: &Catalog, cx: &Context) {
    let mut names = Vec::new();
    for location in catalog.locations_below() {
        names.push(printable(location.to_string().as_bytes()).into_owned());
    }
    if names.is_empty() {
        return;
    }
    if names.len() > MAX_NAMED {
        names.truncate(MAX_NAMED);
        names.push("…".to_owned());
    }
    cx.reporter().status(&format!(
        "note: there are backups one level further down; to use them, specify {}",
        names.join(" or ")
    ));
}

fn mention_foreign(catalog: &Catalog, cx: &Context) {
    if catalog.unopened() > 0 {
        let files = counted(catalog.unopened(), "file", "files");
        let note =
            format!("note: too many unrelated files; skipping {files} in the search for snapshots");
        cx.reporter().status(&note);
    }
    let foreign = catalog.foreign_snapshots();
    if foreign.is_empty() {
        return;
    }
    let count = counted(foreign.len(), "snapshot", "snapshots");
    let mut named: Vec<_> =
        foreign.iter().take(MAX_NAMED).map(|file| printable(file.as_bytes())).collect();
    if foreign.len() > MAX_NAMED {
        named.push("…".into());
    }
    cx.reporter().status(&message!(
        "note: ignoring {count} without a JSON file: {}; `{}` and `{}` can read such files",
        named.join(", "),
        Suggestion::local("snapshot restore"),
        Suggestion::local("snapshot check")
    ));
}

/// Runs blocking work on a location in another thread, so that a signal can interrupt the wait for
/// an object store.
async fn in_thread<T: Send + 'static>(
    location: &Location,
    work: impl FnOnce(&Location) -> Result<T> + Send + 'static,
) -> Result<T> {
    let location = location.clone();
    let done = tokio::task::spawn_blocking(move || work(&location)).await;
    done.map_err(anyhow::Error::from)?
}

impl BackupCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Create(args) => create::run(args, cx, printer).await,
            Self::Follow(args) => Box::pin(follow::run(args, cx)).await,
            Self::List(args) => list::run(args, cx, printer),
            Self::Check(args) => check::run(args, cx, printer).await,
            Self::Status(args) => status::run(args, cx, printer).await,
            Self::Prune(args) => prune::run(args, cx, printer).await,
            Self::Restore(args) => restore::run(args, cx, printer).await,
        }
    }
}
