//! Saves one backup: chooses its name and timeline, and stores the snapshot and its JSON file.

use std::time::Duration;

use anyhow::Context as _;
use etcd_files::{Alarm, Backend, MappedFile};
use etcdtool_backups::catalog::{BackupName, BackupRecord, Catalog, LastWrites, Location, Samples};
use etcdtool_backups::changes::Changes;
use etcdtool_backups::save::{self, Destination};
use etcdtool_backups::snapshot::{damage_of, summarize};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::{Draft, Encoding, Form, OutputTarget};
use etcdtool_client::base::{Reporter, Suggestion, message};
use etcdtool_client::cluster::Position;
use etcdtool_client::{Connection, Error, Result, kv, maintenance};

use super::{CreateArgs, open};
use crate::commands::maintenance::backup::in_thread;
use crate::commands::maintenance::backup::pipe::pipe;
use crate::commands::maintenance::backup::reserved_name::ReservedName;
use crate::commands::maintenance::snapshot::save::{Source, mention_kubernetes, within_timeout};
use crate::settings::context::Context;

/// How many times to retry a backup when another machine has uploaded one with the same name.
const MAX_CONFLICTS: usize = 10;

/// A stored backup.
pub(in crate::commands::maintenance::backup) struct Saved {
    pub name: BackupName,
    pub record: BackupRecord,
    /// Set if its data may be old or wrong.
    pub failure: Option<Kind>,
}

pub(in crate::commands::maintenance::backup) async fn save_backup(
    args: &CreateArgs,
    cx: &Context,
) -> Result<(Option<Location>, Saved)> {
    let encoding = match args.pipe {
        Some(_) => Encoding::default(),
        None => args.encoding.encoding(cx.environment())?,
    };
    let location = args.location.as_ref().map(|it| open(it, cx)).transpose()?;
    let mut conflicts = 0;
    let saved = loop {
        let source = Box::pin(choose_source(cx)).await?;
        if let Some(location) = &location
            && args.pipe.is_none()
            && !encoding.form().is_encrypted
        {
            let cluster = source.status.header.unwrap_or_default().cluster_id;
            if let Some(refusal) =
                in_thread(location, move |it| it.refusal_of_plain_text(cluster)).await?
            {
                refusal.unless_forced(args.force, cx.reporter())?;
            }
        }
        match Box::pin(back_up(args, source, location.as_ref(), &encoding, cx)).await {
            Err(error) if error.kind() == Kind::ConditionNotMet && conflicts < MAX_CONFLICTS => {
                conflicts += 1;
                // Wait before retrying: the store may not list the other backup yet, and then the
                // name changes only with the next second.
                tokio::time::sleep(Duration::from_millis(250)).await;
            }
            made => break made?,
        }
    };
    Ok((location, saved))
}

/// Chooses the member to take the snapshot from. Fails unless it has a leader.
async fn choose_source(cx: &Context) -> Result<Source> {
    let source = Source::choose(cx).await?;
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
    Ok(source)
}

/// Stores the snapshot, and then its JSON file.
async fn back_up(
    args: &CreateArgs,
    mut source: Source,
    location: Option<&Location>,
    encoding: &Encoding,
    cx: &Context,
) -> Result<Saved> {
    let cluster = source.status.header.unwrap_or_default().cluster_id;
    let reserved = ReservedName::new(location, cluster).await?;
    let name = reserved.name;
    if name > BackupName::now(cluster) {
        cx.reporter().warn_always(&format!(
            "the last backup is dated in the future, so this one is dated {}: check the clocks",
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

    if record.corrupt_alarm == Some(true) {
        source.warn_of_alarm_in_snapshot(cx);
    }
    source.warn_of_doubts(cx);
    if let Some(position) = &position {
        record.set_position(position);
        // The snapshot can still be stale, because a proxy may send each request to a different
        // member.
        if record.revision < position.revision {
            cx.reporter().warn_always(&format!(
                "the snapshot is missing confirmed writes: it is at revision {}, but the cluster was at {}; connect directly to the members",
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
        cx.reporter().warn_always_once(&previous.name.plain_text_warning());
    }

    if let Some(location) = location {
        let snapshot = match args.pipe {
            Some(_) => format!("{name} from --pipe"),
            None => location.address_of(&name.snapshot(encoding.form())).to_string(),
        };
        let state = format!("{snapshot} was stored, but its JSON file may be missing");
        let mut warning = LeftoverWarning { state: Some(state), location, reporter: cx.reporter() };
        let record = record.clone();
        in_thread(location, move |it| it.write_record(name, &record)).await?;
        warning.state = None;
    }

    // Print the reminder only for a location's first backup. Without a location, print it only for
    // a person, because a scheduled job would repeat it in every run.
    if previous.is_none() && (location.is_some() || cx.reporter().is_human_readable()) {
        mention_kubernetes(&source.endpoint, cx).await;
    }
    let failure = if record.unconfirmed { Some(Kind::Unhealthy) } else { source.failure() };
    Ok(Saved { name, record, failure })
}

/// Names the snapshot of a backup that is not confirmed. It warns when it is dropped, so that
/// neither a signal nor a retry can skip the warning.
struct LeftoverWarning<'a> {
    /// The snapshot's name and its known state; `None` cancels the warning.
    state: Option<String>,
    location: &'a Location,
    reporter: &'a Reporter,
}

impl Drop for LeftoverWarning<'_> {
    fn drop(&mut self) {
        if let Some(state) = &self.state {
            let list = Suggestion::local("backup list").operand(self.location.to_string());
            self.reporter.warn_always(&message!(
                "the snapshot {state}; `{}` shows whether the backup is complete",
                list
            ));
        }
    }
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

    let address = location.address_of(&file);
    let state = format!("{address} may have been stored, without its JSON file");
    let mut warning = LeftoverWarning { state: Some(state), location, reporter: cx.reporter() };
    let finished = destination.finish().await;
    let is_settled = match (&finished, address.file()) {
        (Ok(()), _) => true,
        // The file already has its name if only the sync of the directory has failed.
        (Err(_), Some(path)) => !path.exists(),
        (Err(error), None) => {
            matches!(error.kind(), Kind::Refused | Kind::ConditionNotMet | Kind::Usage)
        }
    };
    if is_settled {
        warning.state = None;
    }
    finished.map(|()| record)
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
            let has_corrupt_alarm = backend.alarms()?.iter().any(Alarm::is_corrupt);
            Ok((summary, backend.revision()?, has_corrupt_alarm, filled))
        });
        file.check_complete()?;
        damage_of(content)
    });
    let (summary, revision, has_corrupt_alarm, filled) = inspected
        .await
        .map_err(anyhow::Error::from)?
        .context("reading the new snapshot failed")?
        .map_err(|damage| save::damaged_database(&source.endpoint, &damage))?;
    *samples = filled;

    let mut record = source.record(name, &fetched, revision, has_corrupt_alarm);
    record.keys = Some(summary.latest.len());
    Ok(record)
}
