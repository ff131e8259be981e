//! `backup create`: a snapshot that appears in the directory or the bucket once it is complete and
//! checked.

use std::fs::DirBuilder;
use std::io::ErrorKind;
use std::time::Duration;

use clap::Args;
use etcd_files::{Backend, MappedFile};
use etcdtool_backups::Address;
use etcdtool_backups::catalog::{BackupName, BackupRecord, Catalog, LastWrites, Location, Samples};
use etcdtool_backups::changes::{ChangeListing, Changes};
use etcdtool_backups::save::{self, Destination};
use etcdtool_backups::snapshot::{damage_of, summarize};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::{Draft, Encoding, Form, OutputTarget};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Reporter, Suggestion, message, shell_word};
use etcdtool_client::cluster::Position;
use etcdtool_client::{Connection, Error, Result, kv, maintenance};

use super::in_thread;
use super::output::BackupCreateOutput;
use super::pipe::pipe;
use super::prune::{KeepOptions, remove};
use super::reserved_name::ReservedName;
use crate::commands::maintenance::snapshot::save::{
    EncodingOptions, Source, mention_kubernetes, within_timeout,
};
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
if the member's database is damaged.

With --pipe, LOCATION gets only the JSON file, and can be omitted. If the snapshot is not complete,
the command and its children are killed, so that an upload is not completed.

On a terminal, the command offers to create a missing directory, and --yes accepts that. Elsewhere,
a missing directory is an error, because the cause may be an unmounted disk.

A Kubernetes restore also needs the cluster's CA, its service account key and
its EncryptionConfiguration. A backup has none of them: save them separately.";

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

    /// Whether to fail and retry rather than save a snapshot that may be missing confirmed writes.
    #[arg(skip)]
    must_be_current: bool,
}

/// How many times to retry a backup when another machine has uploaded one with the same name.
const MAX_CONFLICTS: usize = 10;

pub(super) async fn run(args: &CreateArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupCreateOutput>()?;
    if args.pipe.as_deref().is_some_and(|command| command.trim().is_empty()) {
        return Err(Error::usage("--pipe: the command is empty"));
    }
    if let Some(address) = &args.location {
        offer_directory(address, cx)?;
    }
    // On a signal, `create` is dropped, which removes unfinished files and ends the command.
    let created = Signals::for_command()?.until_signal(create(args, cx)).await?;
    printer.print(&created)?;
    Ok(Outcome::DONE)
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
    let mut builder = DirBuilder::new();
    // Restrict access to the owner, because a backup contains all keys and secrets.
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(path).map_err(|error| {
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
            must_be_current: true,
        }
    }
}

async fn create(args: &CreateArgs, cx: &Context) -> Result<BackupCreateOutput> {
    let (location, name, record) = save_backup(args, cx).await?;
    let removed = match &location {
        Some(location) if args.keep.policy().is_empty() => {
            warn_if_unlisted(location, name, cx).await;
            Ok(Vec::new())
        }
        Some(location) => retain(args, location, name, cx).await,
        None => Ok(Vec::new()),
    };
    let removed = removed.map_err(|error| error.about("the backup is complete"))?;
    Ok(BackupCreateOutput::new(name, location.as_ref(), record, &removed))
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

pub(super) async fn save_backup(
    args: &CreateArgs,
    cx: &Context,
) -> Result<(Option<Location>, BackupName, BackupRecord)> {
    let encoding = match args.pipe {
        Some(_) => Encoding::default(),
        None => args.encoding.encoding(cx.environment())?,
    };
    let location = args.location.as_ref().map(|it| open(it, cx)).transpose()?;
    let mut conflicts = 0;
    let (name, record) = loop {
        match Box::pin(back_up(args, location.as_ref(), &encoding, cx)).await {
            Err(error) if error.kind() == Kind::ConditionNotMet && conflicts < MAX_CONFLICTS => {
                conflicts += 1;
                // Wait before retrying: the store may not list the other backup yet, and then the
                // name changes only with the next second.
                tokio::time::sleep(Duration::from_millis(250)).await;
            }
            made => break made?,
        }
    };
    Ok((location, name, record))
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

/// Opens the backup location, and removes the files that killed processes have left there.
pub(super) fn open(address: &Address, cx: &Context) -> Result<Location> {
    let path = address.as_written();
    let location = Location::new(address, &cx.storage())?;
    let abandoned = location.remove_abandoned().map_err(|error| {
        if path.exists() || address.intended_url().is_some() {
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

/// Stores the snapshot, and then its JSON file.
async fn back_up(
    args: &CreateArgs,
    location: Option<&Location>,
    encoding: &Encoding,
    cx: &Context,
) -> Result<(BackupName, BackupRecord)> {
    let mut source = Source::choose(cx).await?;
    if source.status.leader == 0 {
        let connection = cx.endless_connection().with_command_timeout();
        if maintenance::status(&connection).await.is_ok() && connection.is_kine().await {
            return Err(kv::missing_in_kine("saving a snapshot", None));
        }
        return Err(Error::new(Kind::Unreachable, "no healthy member was found")
            .cause(Stage::Quorum, Some(source.endpoint.as_str().to_owned()), "it has no leader")
            .hint(message!(
                "`{}` saves its data, which may be old",
                Suggestion::on_cluster("snapshot save")
            )));
    }

    let cluster = source.status.header.unwrap_or_default().cluster_id;
    let reserved = ReservedName::new(location, cluster).await?;
    let name = reserved.name;
    if name > BackupName::now(cluster) {
        cx.reporter().warn_always(&format!(
            "the last backup has a time in the future, so this one gets the time {}: check the clocks",
            name.timestamp()
        ));
    }

    // Read the catalog before taking the snapshot, because a backup that another machine makes
    // meanwhile can have a higher revision.
    let recent = match location {
        Some(location) => Some(in_thread(location, move |it| Catalog::recent(it, cluster)).await?),
        None => None,
    };
    // Warn only if there is no retention policy, because pruning later reads all backups and
    // reports their problems.
    if args.keep.policy().is_empty()
        && let Some(problems) = recent.as_ref().and_then(Catalog::problems)
    {
        cx.reporter().warn_always(&problems);
    }

    let previous = recent.as_ref().and_then(Catalog::newest);
    let (changes, position) = locate_in_timeline(args, recent.as_ref(), &mut source, cx).await?;
    let now = position.unwrap_or(Position {
        revision: source.status.header.unwrap_or_default().revision,
        ..Position::default()
    });
    let next_timeline = |writes: Option<&LastWrites>| {
        Some(recent.as_ref()?.next_timeline(changes.as_ref(), &now, writes))
    };
    let timeline = next_timeline(None).map_or(0, |it| it.number);

    let earlier = recent.as_ref().and_then(Catalog::last_writes);
    let is_plain = !encoding.form().is_encrypted && args.pipe.is_none();
    let mut samples = Samples {
        own: LastWrites::up_to(now.revision, is_plain),
        earlier: earlier.map(|(_, writes)| writes.emptied()),
    };
    let mut record = match (&args.pipe, location) {
        (Some(command), _) => pipe(command, name, &source, &mut samples, cx).await?,
        (None, Some(location)) => {
            store(location, name, timeline, &source, encoding, &mut samples, cx).await?
        }
        (None, None) => return Err(Error::usage("the directory is missing")),
    };

    if let Some(next) = next_timeline(samples.earlier.as_ref()) {
        record.timeline = next.number;
        record.predecessor = next.predecessor;
        if let Some(warning) = &next.warning {
            cx.reporter().warn_always(warning);
        }
    }
    record.last_writes = Some(samples.own);

    source.warn_if_old(cx);
    if let Some(position) = &position {
        record.set_position(position);
        // The snapshot can still be stale, because a proxy may send each request to a different
        // member.
        if record.revision < position.revision {
            cx.reporter().warn_always(&format!(
                "the snapshot is missing confirmed writes: it has revision {}, and the cluster had {}; connect to the members",
                record.revision, position.revision
            ));
        }
    }

    // `recent` has only the previous backup, unless a newer one has a problem.
    record.compared = recent
        .iter()
        .flat_map(Catalog::backups)
        .all(|backup| backup.problem.is_none() || (!backup.has_record && backup.failure.is_none()));
    if is_plain
        && let Some(previous) = previous
        && previous.form.is_encrypted
    {
        let warning = format!("this backup is not encrypted, unlike {}", previous.name);
        cx.reporter().warn_always(&warning);
    }

    if let Some(location) = location {
        let record = record.clone();
        in_thread(location, move |it| it.write_record(name, &record)).await?;
    }

    // Print the reminder only for a location's first backup. Without a location, print it only for
    // a person, because a scheduled job would repeat it in every run.
    if previous.is_none() && (location.is_some() || cx.reporter().is_human_readable()) {
        mention_kubernetes(&source.endpoint, cx).await;
    }
    Ok((name, record))
}

/// Waits for the member to catch up. Returns the saved changes and the cluster's position, or
/// neither if no position was confirmed.
async fn locate_in_timeline(
    args: &CreateArgs,
    recent: Option<&Catalog>,
    source: &mut Source,
    cx: &Context,
) -> Result<(Option<Changes>, Option<Position>)> {
    let header = source.status.header.unwrap_or_default();
    let changes = match recent.filter(|it| !it.backups().is_empty()).cloned() {
        // Ignore a listing error, because it must not prevent the next backup.
        Some(catalog) => in_thread(&catalog.location().clone(), move |_| {
            Changes::read(&catalog, header.cluster_id)
        })
        .await
        .ok(),
        None => None,
    };

    match source.catch_up(cx).await {
        Ok(position) => Ok((changes, Some(position))),
        Err(error) if args.must_be_current => Err(error),
        Err(error) => {
            // A learner never answers the read, so its lower revision has to count as a restore.
            if !source.status.is_learner
                && let Some(last) = recent.and_then(Catalog::last_known)
                && Some(header.revision) < last.revision
            {
                let problem = format!("{} has older data than {}", source.endpoint, last.name);
                return Err(error.about(&problem));
            }
            Ok((None, None))
        }
    }
}

async fn store(
    location: &Location,
    name: BackupName,
    timeline: u32,
    source: &Source,
    encoding: &Encoding,
    samples: &mut Samples,
    cx: &Context,
) -> Result<BackupRecord> {
    let form = encoding.form();
    let revision = source.status.header.unwrap_or_default().revision;
    let file = name.snapshot(form);
    let mut destination = location.create(&file, timeline, revision).await?;
    let record = match (&mut destination, form) {
        (Destination::Local(OutputTarget::File(draft)), Form::PLAIN) => {
            save(draft, name, source, samples, cx).await?
        }
        (destination, _) => {
            let write = async |bytes: &[u8]| destination.write(bytes).await;
            source.send(name, encoding, samples, cx, write).await?
        }
    };
    destination.finish().await?;
    Ok(record)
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

/// Saves and checks a snapshot, and fills the samples. The caller finishes the file.
async fn save(
    draft: &Draft,
    name: BackupName,
    source: &Source,
    samples: &mut Samples,
    cx: &Context,
) -> Result<BackupRecord> {
    let save = async |connection: Connection| save::save(&connection, cx.reporter(), draft).await;
    let fetched = within_timeout(&source.endpoint, cx, save).await?;

    let unfinished = draft.handle()?;
    let reporter = cx.reporter().clone();
    let mut filled = samples.clone();
    // `save` has verified the checksum, so only the content is left to check.
    let inspected = tokio::task::spawn_blocking(move || {
        let file = MappedFile::of(unfinished)?;
        let content = Backend::parse(&file).map_err(etcd_files::Error::from).and_then(|backend| {
            let summary = summarize(&backend, &reporter)?;
            for record in backend.records() {
                filled.add(&record?);
            }
            Ok((summary, backend.revision()?, filled))
        });
        file.check_complete()?;
        damage_of(content)
    });
    let (summary, revision, filled) = inspected
        .await
        .map_err(anyhow::Error::from)?
        .map_err(anyhow::Error::from)?
        .map_err(|damage| save::damaged_database(&source.endpoint, &damage))?;
    *samples = filled;

    let mut record = source.record(name, &fetched, revision);
    record.keys = Some(summary.latest.len());
    Ok(record)
}
