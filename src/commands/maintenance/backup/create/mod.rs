//! `backup create`: a snapshot that appears in the directory or the bucket once it is complete and
//! checked.

mod save;

use std::io::ErrorKind;

use clap::Args;
use etcdtool_backups::Address;
use etcdtool_backups::catalog::{BackupName, Catalog, Location};
use etcdtool_backups::changes::ChangeListing;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::create_private_folder;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Reporter, shell_word};
use etcdtool_client::{Error, Result};

use self::save::Saved;
pub(super) use self::save::save_backup;
use super::in_thread;
use super::output::BackupCreateOutput;
use super::prune::{KeepOptions, remove};
use crate::commands::maintenance::snapshot::save::EncodingOptions;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::location;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup create /var/backups/etcd
  etcdtool backup create /var/backups/etcd --keep-daily 7 --keep-weekly 4
  etcdtool backup create s3://backups/etcd --keep-daily 7 --compress \\
    --encrypt-to \"$(age-keygen -y key.txt)\"
  etcdtool backup create --pipe 'restic backup --stdin'

The snapshot comes from a healthy member, preferably a follower. It appears in LOCATION once it is
complete and checked, with a JSON file. Then the --keep options remove old backups of the same
cluster, without a confirmation prompt: 'backup prune --dry-run' shows their effect. Exit code 6
if the member's database is damaged, or if the backup was saved but may be old or wrong, as with
'snapshot save'.

With --pipe, LOCATION gets only the JSON file, and can be omitted. If the snapshot is incomplete,
the command and its children are killed, so that they cannot finish an upload.

On a terminal, the command offers to create a missing directory, and --yes accepts that. Elsewhere,
a missing directory is an error, because the cause may be an unmounted disk.

A Kubernetes restore also needs the cluster's CA, its service account key and
its EncryptionConfiguration. They are not in the backup: save them separately.";

/// Save a backup: a checked snapshot, named by its time and cluster
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CreateArgs {
    /// Directory for the backup, s3://BUCKET/PATH or az://CONTAINER/PATH
    #[arg(value_name = "LOCATION", required_unless_present = "pipe", value_parser = location(), value_hint = clap::ValueHint::AnyPath)]
    location: Option<Address>,
    /// Run COMMAND in a shell, with the snapshot as its standard input
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["KeepOptions", "EncodingOptions"])]
    pipe: Option<String>,
    #[command(flatten)]
    encoding: EncodingOptions,
    #[command(flatten)]
    keep: KeepOptions,
    /// Save without encryption even if the last backups are encrypted
    #[arg(long)]
    force: bool,

    /// Whether to fail and retry rather than save a snapshot that may be missing confirmed writes.
    #[arg(skip)]
    must_be_current: bool,
}

pub(super) async fn run(args: &CreateArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupCreateOutput>()?;
    if args.pipe.as_deref().is_some_and(|command| command.trim().is_empty()) {
        return Err(Error::usage("--pipe: the command is empty"));
    }
    if let Some(address) = &args.location {
        offer_directory(address, cx)?;
    }
    // On a signal, `create` is dropped, which removes unfinished files and ends the command.
    let (created, failure) = Signals::for_command()?.until_signal(create(args, cx)).await?;
    printer.print(&created)?;
    Outcome::unless(failure)
}

/// Offers to create a missing directory, but only interactively, because in a script the cause is
/// often an unmounted disk.
fn offer_directory(address: &Address, cx: &Context) -> Result<()> {
    let Some(path) = address.file() else {
        return Ok(());
    };
    if !cx.is_interactive() {
        return Ok(());
    }
    let is_missing = path.symlink_metadata().is_err_and(|it| it.kind() == ErrorKind::NotFound);
    let is_url = address.intended_url().is_some() || path.to_string_lossy().contains("://");
    let prompt = format!("The directory {} does not exist. Create it?", path.display());
    if !is_missing || is_url || !cx.offer(&prompt) {
        return Ok(());
    }
    // Restrict access to the owner, because a backup contains all keys and secrets.
    create_private_folder(path).map_err(|error| {
        let message = format!("cannot create {}", path.display());
        Error::usage(message).local_cause(error.to_string())
    })
}

impl CreateArgs {
    /// The arguments for the snapshots of `backup follow`. These must be current, because the
    /// change files record which users a snapshot has.
    pub(super) fn new(location: &Address, encoding: &EncodingOptions, keep: &KeepOptions) -> Self {
        Self {
            location: Some(location.clone()),
            pipe: None,
            encoding: encoding.clone(),
            keep: keep.clone(),
            // The follower checks the encryption itself, before it stores its first changes.
            force: true,
            must_be_current: true,
        }
    }
}

async fn create(args: &CreateArgs, cx: &Context) -> Result<(BackupCreateOutput, Option<Kind>)> {
    let (location, Saved { name, record, failure }) = save_backup(args, cx).await?;
    let removed = match &location {
        Some(location) if args.keep.policy().is_empty() => {
            warn_if_unlisted(location, name, cx).await;
            Ok(Vec::new())
        }
        Some(location) => retain(args, location, name, cx).await,
        None => Ok(Vec::new()),
    };
    let removed = removed.map_err(|error| error.about("the backup is complete"))?;
    Ok((BackupCreateOutput::new(name, location.as_ref(), record, &removed), failure))
}

/// Warns if the store's listing lacks the new backup, as happens on MinIO when the location is also
/// an object's name. With a retention policy, pruning fails instead.
async fn warn_if_unlisted(location: &Location, name: BackupName, cx: &Context) {
    let last = in_thread(location, move |it| it.last_name(name.cluster)).await;
    if last.is_ok_and(|last| last < Some(name)) {
        cx.reporter().warn_always(&format!(
            "the store does not list {name}, so a restore cannot find it: check whether {location} is also the name of an object"
        ));
    }
}

/// Applies the --keep options after a new backup, and returns the names of the removed backups.
pub(super) async fn retain(
    args: &CreateArgs,
    location: &Location,
    new: BackupName,
    cx: &Context,
) -> Result<Vec<BackupName>> {
    let keep = args.keep.clone();
    let reporter = cx.reporter().clone();
    if keep.policy().is_empty() {
        return Ok(Vec::new());
    }
    in_thread(location, move |it| remove_old(it, new, &keep, &reporter)).await
}

/// Applies the retention policy to the `new` backup's cluster. Returns the names of the removed
/// backups.
fn remove_old(
    location: &Location,
    new: BackupName,
    keep: &KeepOptions,
    reporter: &Reporter,
) -> Result<Vec<BackupName>> {
    let catalog = Catalog::read(location)?.of_cluster(Some(new.cluster));
    let listing = ChangeListing::of(&catalog);
    let plan = listing.and_then(|listing| keep.policy().prune_after(new, &catalog, &listing));
    let problems = match &plan {
        Ok(plan) => plan.problems(&catalog),
        Err(_) => catalog.problems(),
    };
    if let Some(problems) = problems {
        reporter.warn_always(&problems);
    }
    let plan = plan?;
    if let Some(warning) = plan.warning(location) {
        reporter.warn_always(&warning);
    }
    remove(&plan, location)?;
    Ok(plan.removed().map(|backup| backup.name).collect())
}

/// Opens the backup location, and removes the files that killed processes have left there.
pub(super) fn open(address: &Address, cx: &Context) -> Result<Location> {
    let path = address.as_written();
    let location = Location::new(address, &cx.storage())?;
    let abandoned = location.remove_abandoned().map_err(|error| {
        if path.exists() {
            return error;
        }
        let directory = path.to_string_lossy();
        let directory = shell_word(&directory);
        error.hint(if cfg!(windows) {
            format!("`mkdir {directory}` creates it")
        } else {
            format!("`mkdir -m 700 {directory}` creates it, readable only by its owner")
        })
    });
    for name in abandoned? {
        let message = format!("removed {name}, which was left behind by a killed process");
        cx.reporter().status(&message);
    }
    Ok(location)
}
