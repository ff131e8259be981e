//! `backup create`: a snapshot that appears in the directory once it is complete and checked.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use etcd_files::{Backend, MappedFile};

use super::output::BackupCreateOutput;
use super::pipe::{Source, pipe};
use super::prune::{KeepOptions, removable, remove};
use crate::base::error::{Error, Kind, Result, Stage, system_reason};
use crate::base::files::Draft;
use crate::base::process::Signals;
use crate::base::{Outcome, shell_word};
use crate::client::Connection;
use crate::cluster::backups::{self, BackupName, BackupRecord, RECORD, SNAPSHOT};
use crate::cluster::snapshot;
use crate::commands::maintenance::snapshot::save::{choose, within_timeout};
use crate::keys::snapshot_file::{damage_of, summarize};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup create /var/backups/etcd
  etcdtool backup create /var/backups/etcd --keep-daily 7 --keep-weekly 4
  etcdtool backup create --pipe \\
    'age -R keys | aws s3 cp - s3://backups/$ETCD_BACKUP_NAME.db.age'

The snapshot comes from a healthy member, preferably a follower. It appears in DIR once it is
complete and checked, with a JSON file. Then the --keep options remove old backups of the same
cluster, without a question: 'backup prune --dry-run' shows their effect.

With --pipe, DIR gets only the JSON file, and can be omitted. If the snapshot is not complete, the
command and its children are killed, so that an upload is not completed.";

/// Save a checked snapshot under a name with its time and cluster
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CreateArgs {
    /// Directory for the backup
    #[arg(value_name = "DIR", required_unless_present = "pipe")]
    directory: Option<PathBuf>,
    /// Run COMMAND in a shell, with the snapshot as its standard input
    #[arg(long, value_name = "COMMAND", conflicts_with = "KeepOptions")]
    pipe: Option<String>,
    #[command(flatten)]
    keep: KeepOptions,
}

/// The extension of a file that reserves a name. `remove_abandoned` removes it after a crash.
const LOCK: &str = "json.lock.part";
/// Names differ by at least a second.
const PAUSE: Duration = Duration::from_millis(100);

pub(super) async fn run(args: &CreateArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupCreateOutput>()?;
    if args
        .pipe
        .as_deref()
        .is_some_and(|command| command.trim().is_empty())
    {
        return Err(Error::usage("--pipe: the command is empty"));
    }
    let mut signals = Signals::for_command()?;
    // On a signal, `create` is dropped, which removes unfinished files and ends the command.
    let created = tokio::select! {
        created = create(args, cx) => created?,
        signal = signals.next() => return Ok(Outcome::exit_code(signal.exit_code())),
    };
    printer.print(&created)?;
    Ok(Outcome::DONE)
}

async fn create(args: &CreateArgs, cx: &Context) -> Result<BackupCreateOutput> {
    let directory = args.directory.as_deref();
    if let Some(directory) = directory {
        let abandoned = backups::remove_abandoned(directory);
        let abandoned = abandoned.map_err(|error| {
            if directory.exists() {
                error
            } else {
                let directory = directory.to_string_lossy();
                let directory = shell_word(&directory);
                error.hint(if cfg!(windows) {
                    format!("`mkdir {directory}` creates it")
                } else {
                    format!("`mkdir -m 700 {directory}` creates it, readable only by its owner")
                })
            }
        });
        for name in abandoned? {
            cx.reporter()
                .status(&format!("removed {name}, which a killed process had left"));
        }
    }
    let (endpoint, status) = choose(cx).await?;
    if status.leader == 0 {
        return Err(Error::new(Kind::Unreachable, "no healthy member was found")
            .cause(
                Stage::Quorum,
                Some(endpoint.as_str().to_owned()),
                "it has no leader",
            )
            .hint("`etcdtool snapshot save` saves its data, which may be old"));
    }
    let source = Source { endpoint, status };
    let cluster = source.status.header.unwrap_or_default().cluster_id;
    let reserved = ReservedName::new(directory, cluster).await?;
    let name = reserved.name;
    let (snapshot, mut record) = match (&args.pipe, directory) {
        (Some(command), _) => (None, pipe(command, name, &source, cx).await?),
        (None, Some(directory)) => {
            let (draft, record) = save(&name.path(directory, SNAPSHOT), name, &source, cx).await?;
            (Some(draft), record)
        }
        (None, None) => return Err(Error::usage("the directory is missing")),
    };
    if let Some(directory) = directory {
        let previous = backups::newest(directory, cluster)?;
        record.history = previous.as_ref().map_or(0, |it| it.history);
        if let Some(previous) = previous.filter(|it| it.revision > Some(record.revision)) {
            record.history += 1;
            cx.reporter().warn_always(&format!(
                "the revision is {}, lower than in {}: was the cluster restored or started empty, or has another one the same ID? Earlier backups are kept as those of another cluster",
                record.revision, previous.name
            ));
        }
        let mut json = Draft::beside(&name.path(directory, RECORD))?;
        json.write(&record.to_json().map_err(anyhow::Error::from)?)?;
        snapshot.map_or(Ok(()), Draft::finish)?;
        json.finish()?;
    }
    let removed = match (directory, args.keep.policy()) {
        (Some(directory), policy) if !policy.is_empty() => {
            let mut backups = backups::list(directory)?;
            backups.retain(|it| it.name.cluster == cluster);
            let mut old = removable(&policy.apply(backups));
            // It is not the newest if the clock was set back.
            old.retain(|it| *it != name);
            remove(directory, &old).map_err(|error| error.about("the backup is complete"))?;
            old
        }
        _ => Vec::new(),
    };
    Ok(BackupCreateOutput::new(name, directory, record, &removed))
}

/// A name that no other process uses for a backup in the directory until this is dropped.
struct ReservedName {
    name: BackupName,
    lock: Option<PathBuf>,
}

impl ReservedName {
    async fn new(directory: Option<&Path>, cluster: u64) -> Result<Self> {
        loop {
            let name = BackupName::now(cluster);
            let Some(directory) = directory else {
                return Ok(Self { name, lock: None });
            };
            let lock = name.path(directory, LOCK);
            match File::create_new(&lock) {
                Ok(_) => {
                    let lock = Some(lock);
                    let reserved = Self { name, lock };
                    let exists = |extension| name.path(directory, extension).exists();
                    if ![SNAPSHOT, RECORD].into_iter().any(exists) {
                        return Ok(reserved);
                    }
                }
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                Err(error) => {
                    let message = format!("cannot write to the directory {}", directory.display());
                    let reason = system_reason(&error);
                    return Err(Error::usage(message).cause(Stage::Local, None, reason));
                }
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}

impl Drop for ReservedName {
    fn drop(&mut self) {
        if let Some(lock) = &self.lock {
            // `backup create` removes it a day later.
            let _ = fs::remove_file(lock);
        }
    }
}

/// Saves and checks a snapshot. The caller finishes the file.
async fn save(
    path: &Path,
    name: BackupName,
    source: &Source,
    cx: &Context,
) -> Result<(Draft, BackupRecord)> {
    let draft = Draft::beside(path)?;
    let save =
        async |connection: Connection| snapshot::save(&connection, cx.reporter(), &draft).await;
    let fetched = within_timeout(&source.endpoint, cx, save).await?;
    let (unfinished, reporter) = (draft.handle()?, cx.reporter().clone());
    // The checksum has been verified.
    let inspected = tokio::task::spawn_blocking(move || {
        let file = MappedFile::of(unfinished)?;
        let backend = Backend::parse(&file);
        let content = backend.map_err(etcd_files::Error::from);
        let content = content.and_then(|it| Ok((summarize(&it, &reporter)?, it.revision()?)));
        file.check_complete()?;
        damage_of(content)
    });
    let inspected = inspected.await.map_err(anyhow::Error::from)?;
    let content = inspected.map_err(anyhow::Error::from)?;
    let endpoint = source.endpoint.as_str();
    let (summary, revision) = content.map_err(|damage| {
        Error::new(
            Kind::Unhealthy,
            format!("the database of {endpoint} is damaged"),
        )
        .cause(Stage::Local, None, damage.to_string())
        .hint("back up another member with --endpoints")
    })?;
    let record = BackupRecord::new(
        name,
        endpoint,
        &source.status.version,
        revision,
        Some(summary.latest.len()),
        &fetched,
    );
    Ok((draft, record))
}
