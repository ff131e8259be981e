//! `kube log`: shows what has changed in objects, and who has changed it.

mod overview;
mod saved;

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;
use etcdtool_backups::Address;
use etcdtool_backups::changes::Receipt;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::base::{Outcome, counted, time};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeySource;
use etcdtool_keys::past::wal::Entries;
use etcdtool_kubernetes::history::{self, History};
use etcdtool_kubernetes::{ObjectReader, Selected, wal};
use kube_objects::{Object, ObjectName, author, changes, managers, unknown_changes};
use serde_json::Value;

use self::overview::overview;
use self::saved::Saved;
use super::changes::{KubeLogOutput, Logged, LoggedChange, ObjectNames, Scope};
use super::empty;
use super::options::{FilterOptions, ReaderOptions};
use super::problems::Problems;
use super::screen::Screen;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, FromOptions, LogOptions, TimelineOptions, location};

const EXAMPLES: &str = "\
Examples:
  etcdtool kube log cm/settings -n shop
  etcdtool kube log deploy/web -n shop --backups /var/backups/etcd
  etcdtool kube log cm/settings -A --from backup.db
  etcdtool kube log -n shop --from /var/lib/etcd --wal -o table   # compacted
  etcdtool kube log -n shop --since 1d --backups s3://backups/etcd
  etcdtool kube log -A --since 1h            # who changed what?

etcd keeps old versions until a compaction, which API servers request every 5 minutes. Backups
have older versions. Programs that wrote the object earlier are shown with the fields that they set.

For several objects, an earlier write is shown only if the same program has not written again since.
If 'backup follow' recorded the changes, --backups shows every write and the time of each deletion.
--backups works even if the cluster is down, and --since limits which files are read.
Objects that the cluster creates itself are skipped unless you specify their kind.";

/// Show what has changed in Kubernetes objects, when, and by which program
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("backups", |it| it.conflicts_with("LogOptions")))]
#[command(mut_arg("consistency", |it| it.conflicts_with("LogOptions")))]
pub struct KubeLogArgs {
    /// KIND/NAME, or kinds and names [default: all objects in the namespace]
    #[arg(value_name = "OBJECT", add = Candidates::Objects)]
    objects: Vec<String>,
    #[command(flatten)]
    filter: FilterOptions,
    /// Show only changes since TIME, such as 1h or '2027-01-31 12:00' in UTC
    #[arg(long, value_name = "TIME", value_parser = TypedTime::parse)]
    since: Option<TypedTime>,
    /// Also read older versions from the backups in DIR
    #[arg(long, value_name = "DIR", conflicts_with = "from", value_parser = location(), value_hint = clap::ValueHint::DirPath)]
    backups: Option<Address>,
    #[command(flatten)]
    timeline: TimelineOptions,
    /// Include status changes
    #[arg(long)]
    status: bool,
    #[command(flatten)]
    source: FromOptions,
    #[command(flatten)]
    log: LogOptions,
    #[command(flatten)]
    reader: ReaderOptions,
}

pub(super) async fn run(
    args: &KubeLogArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let screen = Screen::of(printer);
    let mut show = printer.list::<KubeLogOutput>()?;
    let selection = args.filter.selection(&args.objects)?;
    if let Some(warning) = args.since.as_ref().and_then(|it| it.warning.as_ref()) {
        cx.reporter().warn(warning);
    }

    let saved = match args.timeline.of(args.backups.as_ref()) {
        Some(backups) => Some(Saved::find(&backups, args.since(), cx).await?),
        None => None,
    };
    let saved = saved.as_ref();

    let (reader, selected, entries) = match args.log.open(args.source.file(), &cx.storage())? {
        Some(log) => {
            let (source, entries) =
                log.changes(&KeyRange::prefix("/"), log.log().end_with_tail()?)?;
            cx.reporter().status(&log.log().describe());
            let options = args.reader.or_prefix(wal::prefix(&log)?, cx);
            let reader = options.open(source, false, cx).await?;
            let selected = options.resolve_in_log(&selection, &reader, cx).await?;
            (reader, selected, Some(entries))
        }
        None => {
            let source = match saved {
                Some(saved) => saved.latest(cx)?,
                None => match args.source.file() {
                    Some(address) => {
                        cx.access().file_or_newest_backup(address, args.timeline.cluster_id)
                    }
                    None => cx.endless_connection().into(),
                },
            };
            let reader = args.open(source, cx).await?;
            let selected = selection.resolve(&reader).await;
            let selected = selected.map_err(|error| match saved {
                Some(_) if error.kind() == Kind::NotFound => {
                    error.hint("omit the kind to see objects whose CRD was deleted")
                }
                _ => error,
            })?;
            (reader, selected, None)
        }
    };

    // With -A, a name can be in several namespaces.
    let single = selected.first().filter(|it| selection.is_single() && it.range.is_single);
    let scope = match single {
        Some(_) => Scope::Object,
        None if args.filter.has_all_namespaces() => Scope::Cluster,
        None => Scope::Namespace,
    };
    let mut problems = Problems::new(cx.reporter());
    let mut logged = match single {
        Some(object) => args.versions(&reader, object, saved, cx).await?,
        None => overview(args, &reader, &selected, saved, &mut problems, cx).await?,
    };

    if let Some(since) = args.since() {
        let start = time::date_and_time(since);
        let had_changes = !logged.is_empty();
        // Deletions have no timestamp and must not be missed, so keep them unless the backups show
        // that they are older.
        let after = saved.map_or(0, |it| it.chosen.after);
        logged.retain(|change| match &change.time {
            Some(time) => *time >= start,
            None if change.revision.is_some_and(|it| it <= after) => false,
            None => change.change != Logged::Set || change.revision.is_some(),
        });
        if had_changes && logged.is_empty() {
            cx.reporter().status(&format!("no changes since {start}"));
        } else if !logged.is_empty() {
            cx.reporter().status(&format!("changes since {start}"));
        }
    }

    if let Some(entries) = &entries {
        add_indexes(&mut logged, entries, args.log.has_base(), cx);
    }

    let log = KubeLogOutput::new(scope, entries.is_some(), screen);
    show.begin(&log)?;
    for change in &logged {
        show.item(&log, change)?;
    }
    show.end(&log)?;
    if let Some(screen) = &log.screen {
        screen.note_cuts("-o wide", printer)?;
    }
    problems.end()?;
    Ok(Outcome::DONE)
}

/// Converts changes read from a WAL, whose `revision` holds an entry index: moves it to `index`,
/// and looks up the real revision.
fn add_indexes(logged: &mut [LoggedChange], entries: &Entries, has_base: bool, cx: &Context) {
    let mut undecided = BTreeSet::new();
    logged.sort_by_key(|change| change.revision);
    for change in logged {
        change.index = change.revision.map(i64::cast_unsigned);
        change.revision = change.index.and_then(|it| entries.revisions.get(&it).copied());
        let doubtful = change.index.filter(|it| entries.undecided.contains(it));
        change.undecided = doubtful.is_some();
        undecided.extend(doubtful);
    }
    if let Some(first) = undecided.first() {
        let changes = counted(undecided.len(), "change", "changes");
        let remedy =
            if has_base { "" } else { ": pass a snapshot with --base FILE to resolve more cases" };
        cx.reporter().warn_always(&format!(
            "etcd may have refused {changes}, the first in entry {first}{remedy}"
        ));
    }
}

/// Dates changes by when `backup follow` received them. An object records no time for its deletion,
/// or for writes that leave the managed fields unchanged.
#[derive(Default)]
struct Times {
    /// The revisions whose times are upper bounds.
    late: BTreeSet<i64>,
}

impl Times {
    fn add(&mut self, change: &mut LoggedChange, receipt: Option<Receipt>) {
        let Some(receipt) = receipt.filter(|it| !it.is_late || change.time.is_none()) else {
            return;
        };
        change.time = Some(receipt.timestamp());
        if receipt.is_late
            && let Some(revision) = change.revision
        {
            self.late.insert(revision);
        }
    }

    fn warn_of_late(&self, cx: &Context) {
        if let Some((first, last)) = self.late.first().zip(self.late.last()) {
            cx.reporter().warn(&format!(
                "{} received after an outage may have happened earlier than shown (revisions {first} to {last})",
                counted(self.late.len(), "change", "changes")
            ));
        }
    }
}

fn not_found(named: &str, selected: &[Selected]) -> Error {
    let message = format!("there is no {named}, and no earlier version of it");
    let error = empty::not_found(message, selected);
    error.add_hint("use --backups to read earlier versions")
}

impl KubeLogArgs {
    pub fn source(&self) -> &FromOptions {
        &self.source
    }

    fn since(&self) -> Option<i64> {
        self.since.as_ref().map(|it| it.seconds)
    }

    /// With `--wal`, returns `revision` as a WAL entry index. Returns `None` for objects from the
    /// base snapshot, which have index 1.
    fn entry(&self, revision: i64) -> Option<i64> {
        (self.log.wal && revision > 1).then_some(revision)
    }

    async fn open(&self, source: KeySource, cx: &Context) -> Result<ObjectReader> {
        self.reader.open(source, self.source.is_serializable(), cx).await
    }

    /// The changes of one object, the oldest first.
    async fn versions(
        &self,
        reader: &ObjectReader,
        object: &Selected,
        saved: Option<&Saved>,
        cx: &Context,
    ) -> Result<Vec<LoggedChange>> {
        let key = &object.range.key;
        let mut versions = History::new();
        let mut receipts = BTreeMap::new();

        // If nothing is found after the start, read the older files too, to tell an object deleted
        // long ago from a wrong name.
        for is_whole in [false, true] {
            let base = if is_whole { None } else { saved.and_then(|it| it.chosen.base()) };
            if let Some(saved) = saved {
                let lineage = saved.chosen.lineage.after(base.map_or(0, |it| it.revision));
                let events = lineage.read(&reader.key_range(&object.range), &cx.storage())?;
                history::add_events(&mut versions, &events.events, reader)?;
                receipts = events.receipts;
                for file in saved.snapshots(is_whole, events.has_damage) {
                    let source = cx.access().file(file);
                    match async { self.open(source, cx).await?.get(key).await }.await {
                        Ok(Some(object)) => history::add(&mut versions, object)?,
                        Ok(None) => {}
                        Err(_) if cx.storage().is_gone(file) => {
                            cx.reporter()
                                .warn(&format!("skipping {file}: it was removed in the meantime"));
                        }
                        Err(error) => return Err(error),
                    }
                }
            }
            history::read(reader, key, &mut versions).await?;
            if !versions.is_empty() || base.is_none() {
                break;
            }
        }

        // After a gap, the last readable state is older than the last changes, so drop the deletion
        // inferred from that state.
        if let Some(Saved { chosen, .. }) = saved.filter(|it| !it.chosen.is_live)
            && let Some((last, _)) = versions.range(..history::UNKNOWN_REVISION).next_back()
            && chosen.own_times().all(|it| it.revision < *last)
        {
            versions.remove(&history::UNKNOWN_REVISION);
        }

        if versions.is_empty() {
            let named = object.named.as_deref().unwrap_or("such object");
            let error = not_found(named, std::slice::from_ref(object));
            return Err(empty::explain(error, reader).await);
        }

        let last = versions.values().rev().flatten().next();
        let name = match last {
            Some(version) => ObjectName::of(&version.json),
            None => ObjectName::of_key(key),
        };
        let mut logged = self.logged(&name.into(), &versions);

        let mut times = Times::default();
        for change in &mut logged {
            let receipt = change.revision.and_then(|it| receipts.get(&it)).copied();
            times.add(change, receipt);
        }
        times.warn_of_late(cx);
        Ok(logged)
    }

    fn logged(&self, object: &ObjectNames, versions: &History) -> Vec<LoggedChange> {
        let mut logged = Vec::new();
        let mut previous: Option<&Object> = None;
        let mut is_deleted = false;
        for (&revision, version) in versions {
            let Some(new) = version else {
                is_deleted = true;
                let known = Some(revision).filter(|it| *it != history::UNKNOWN_REVISION);
                logged.push(LoggedChange::deletion(object.clone(), known));
                continue;
            };
            match previous.replace(new) {
                None => {
                    let entry = self.entry(revision);
                    logged.extend(LoggedChange::first(object, managers(&new.json), entry));
                }
                Some(old) => {
                    let is_deleted = std::mem::take(&mut is_deleted);
                    logged.extend(self.change(object, [old, new], revision, is_deleted));
                }
            }
        }
        logged
    }

    /// The difference between two versions, or `None` if only hidden fields differ.
    fn change(
        &self,
        object: &ObjectNames,
        [old, new]: [&Object; 2],
        revision: i64,
        was_deleted: bool,
    ) -> Option<LoggedChange> {
        let uid = |object: &Value| object.pointer("/metadata/uid").cloned();
        let is_same = !was_deleted && uid(&old.json) == uid(&new.json);
        let mut fields = changes(&old.json, &new.json, self.status);
        fields.extend(unknown_changes(&old.unknown_fields, &new.unknown_fields, self.status));
        if is_same && fields.is_empty() {
            return None;
        }
        let author = author(&old.json, &new.json, &fields);
        let (time, manager) = author.map(|it| (it.time, it.name)).unzip();
        Some(LoggedChange {
            object: object.clone(),
            change: if is_same { Logged::Changed } else { Logged::Recreated },
            time: time.flatten(),
            manager,
            revision: Some(revision),
            index: None,
            undecided: false,
            fields: fields.into_iter().map(Into::into).collect(),
        })
    }
}
