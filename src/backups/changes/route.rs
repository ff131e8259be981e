//! The state at a time or a revision: a snapshot with the changes that follow it.

use std::collections::HashMap;
use std::ops::ControlFlow;

use etcd_files::{Backend, Extension, MappedFile, Record, Revision};

use super::content::ReceivedRevision;
use super::{ChangeFile, ChangeFolder, Changes, Period};
use crate::backups::Storage;
use crate::backups::catalog::Backup;
use crate::backups::snapshot::error::damaged;
use crate::backups::snapshot::{Snapshot, Verify, check_complete};
use crate::base::counted;
use crate::base::error::{Error, Kind, Result, Stage, system_reason};
use crate::base::time::date_and_time;
use crate::client::DELETE;

/// In seconds, for a lease that had ended before the follower asked for its time to live.
const UNKNOWN_TTL: i64 = 60;

/// The state that is asked for; the latest one by default.
#[derive(Clone, Copy, Debug, Default)]
pub struct Target {
    /// The state at the start of this Unix second.
    pub at: Option<i64>,
    pub revision: Option<i64>,
    /// The ID of the last file, which selects among histories and followers.
    pub file: Option<u64>,
}

/// A snapshot, and the files that lead from there to a target.
pub struct Route {
    folder: ChangeFolder,
    pub base: Backup,
    files: Vec<ChangeFile>,
    pub end: ChangeFile,
    target: Target,
}

impl Changes {
    /// None if the changes are not needed: a snapshot alone is the best answer. Fails for a target in a gap.
    pub fn route(&self, target: Target) -> Result<Option<Route>> {
        let end = match (target.file, target.revision, target.at) {
            (Some(id), _, _) => self.nodes.iter().position(|it| it.file.id == id),
            (None, Some(revision), _) => Some(self.file_with_revision(revision)?),
            (None, None, Some(at)) => self.file_with_time(at)?,
            (None, None, None) => self.newest_file(),
        };
        match end.and_then(|end| self.route_to(end, target)) {
            None if end.is_some() || target.file.is_some() => {
                let message = "no snapshot and changes lead to that state";
                Err(Error::new(Kind::NotFound, message).hint(STATUS_HINT))
            }
            route => Ok(route),
        }
    }

    /// Begins with the last snapshot that is not beyond the target.
    fn route_to(&self, end: usize, target: Target) -> Option<Route> {
        let base = self.back_from(Some(end)).find_map(|(_, node)| {
            let is_early = target
                .at
                .is_none_or(|at| node.file.until <= at.saturating_mul(1000));
            let is_before =
                |it: &&Backup| target.revision.is_none() || it.revision <= target.revision;
            self.snapshot_of(node)
                .filter(|it| is_early && is_before(it))
        })?;
        self.route_from(base, end, target)
    }

    pub(super) fn route_from(&self, base: &Backup, end: usize, target: Target) -> Option<Route> {
        let files = self.back_from(Some(end)).map(|(_, node)| node.file);
        let files = files.take_while(|it| Some(it.last) > base.revision);
        let mut files = Vec::from_iter(files.filter(|it| it.last > it.after));
        files.reverse();
        let end = self.node(end)?.file;
        (target.revision <= Some(end.last)).then(|| Route {
            folder: self.folder.clone(),
            base: base.clone(),
            files,
            end,
            target,
        })
    }

    /// The good snapshots with their Unix seconds.
    fn snapshots(&self) -> impl DoubleEndedIterator<Item = (i64, &Backup)> {
        let good = self.backups.iter().filter(|it| it.problem.is_none());
        good.map(|it| (it.name.time.as_second(), it))
    }

    /// None if a snapshot is newer.
    fn newest_file(&self) -> Option<usize> {
        let (place, span) = self.spans().next_back()?;
        let (second, snapshot) = self.snapshots().next_back()?;
        // The name of a snapshot has only whole seconds.
        let is_newer = second * 1000 > span.to
            || second == span.to / 1000 && snapshot.revision > Some(span.last_revision);
        (!is_newer).then_some(place)
    }

    fn file_with_time(&self, at: i64) -> Result<Option<usize>> {
        let time = at.saturating_mul(1000);
        let spans = self
            .spans()
            .filter(|(_, it)| (it.from..=it.to).contains(&time));
        // Of two followers, one may have had an outage.
        if let Some((place, _)) = spans.min_by_key(|(_, it)| it.to - it.from) {
            return Ok(Some(place));
        }
        let (Some(oldest), Some(newest)) = (self.nodes.first(), self.nodes.last()) else {
            return Ok(None);
        };
        let snapshot = self.snapshots().rfind(|(second, _)| *second <= at);
        let is_outside =
            |(second, _): (i64, &Backup)| second == at || second * 1000 > newest.file.until;
        if time < oldest.file.until || snapshot.is_some_and(is_outside) {
            return Ok(None);
        }
        let periods = self.periods();
        let periods = periods
            .iter()
            .map(Period::seconds)
            .filter(|(from, to)| from <= to);
        let ends = periods.flat_map(<[i64; 2]>::from);
        let times = Vec::from_iter(ends.chain(self.snapshots().map(|(second, _)| second)));
        let before = times.iter().filter(|it| **it < at).max();
        let after = times.iter().filter(|it| **it > at).min();
        let flags = before.into_iter().chain(after);
        let flags = flags.map(|it| format!("--at {}", date_and_time(*it)));
        let message = format!(
            "{} is in a gap: the changes of that time are not saved",
            date_and_time(at)
        );
        Err(gap(message, flags))
    }

    fn file_with_revision(&self, revision: i64) -> Result<usize> {
        let has_it = |it: &Period| (it.first_revision..=it.last_revision).contains(&revision);
        let found = Vec::from_iter(self.spans().filter(|(_, it)| has_it(it)));
        let Some(&(place, last)) = found.last() else {
            let ends = self
                .spans()
                .filter(|(_, it)| it.first_revision <= it.last_revision);
            let ends =
                Vec::from_iter(ends.flat_map(|(_, it)| [it.first_revision, it.last_revision]));
            let before = ends.iter().filter(|it| **it < revision).max();
            let after = ends.iter().filter(|it| **it > revision).min();
            let flags = before
                .into_iter()
                .chain(after)
                .map(|it| format!("--rev {it}"));
            let message = format!("revision {revision} is in a gap: no saved changes lead to it");
            return Err(gap(message, flags));
        };
        // Followers of one history have a common file, or receive a revision at the same time.
        let root = |place| std::iter::successors(Some(place), |it| self.node(*it)?.parent).last();
        let is_other = |(at, it): &&(usize, Period)| it.to < last.from && root(*at) != root(place);
        let Some(other) = found.iter().find(is_other) else {
            return Ok(place);
        };
        let choices = [other, &(place, last)].map(|(place, span)| {
            let id = self.node(*place).map_or(0, |it| it.file.id);
            format!(
                "--last-file {id:016x} selects that of {}",
                date_and_time(span.to / 1000)
            )
        });
        let message = format!(
            "revision {revision} was saved at different times: the cluster may have been restored"
        );
        Err(Error::usage(message).hint(choices.join("; ")))
    }
}

const STATUS_HINT: &str = "`etcdtool backup status` shows the periods that can be restored";

fn gap(message: String, nearest: impl Iterator<Item = String>) -> Error {
    let error = Error::new(Kind::NotFound, message);
    match Vec::from_iter(nearest).as_slice() {
        [] => error.hint(STATUS_HINT),
        [flag] => error.hint(format!("the nearest state is {flag}")),
        flags => error.hint(format!("the nearest states are {}", flags.join(" and "))),
    }
}

impl Route {
    /// Builds the database in a temporary file, and reports which state it has. Above `max_size` bytes it is compacted.
    pub fn open(&self, max_size: u64, storage: &Storage) -> Result<Snapshot> {
        let reporter = storage.reporter();
        let (mut file, revision, next) = self.build(storage)?;
        let time = match (self.target.at, self.target.revision) {
            (_, Some(_)) => String::new(),
            (at, None) => format!(" of {}", date_and_time(at.unwrap_or(self.end.until / 1000))),
        };
        let added = counted(
            revision - self.base.revision.unwrap_or(revision),
            "revision",
            "revisions",
        );
        reporter.status(&format!(
            "state{time} (revision {revision}): the snapshot of {} and {added} after it",
            self.base.name.timestamp()
        ));
        if let Some((next, at)) = next.zip(self.target.at)
            && (1..at.saturating_mul(1000)).contains(&next.late_since)
        {
            reporter.warn_always(&format!(
                "the changes from revision {} on were received late, after an outage from {} to {}: their times are upper bounds, so this state can lack some that were made before {}",
                next.revision,
                date_and_time(next.late_since / 1000),
                date_and_time(next.time / 1000),
                date_and_time(at),
            ));
        }
        if file.len() as u64 > max_size {
            reporter.status(&format!("compacting the history before revision {revision}, so that the database fits into etcd's quota"));
            let backend = Backend::parse(&file).map_err(|it| self.failed(it.into()))?;
            file = backend.compacted().map_err(|it| self.failed(it))?;
        }
        let base = self.folder.backups().address_of(&self.base.file());
        let name = format!("{base} with changes");
        Ok(Snapshot::of_file(name.as_ref(), file, reporter))
    }

    /// The database, its revision, and the next revision if the files have that.
    pub(super) fn build(
        &self,
        storage: &Storage,
    ) -> Result<(MappedFile, i64, Option<ReceivedRevision>)> {
        let location = self.folder.backups();
        let snapshot = self.base.snapshot(location, storage);
        let checked = snapshot.inspect(Verify::Checksum, |_: &Backend<'_>| Ok(()));
        let checked = checked.and_then(|it| it.sound());
        let (file, ()) = checked.map_err(|error| self.base.explain(error, location))?;
        let base = Backend::parse(&file).map_err(|it| self.failed(it.into()))?;
        let mut extension = Extension::new(&base).map_err(|it| self.failed(it))?;
        if Some(extension.revision()) != self.base.revision {
            return Err(damaged(
                snapshot.path(),
                "its revision differs from its JSON file",
            ));
        }
        let (mut ttls, mut next) = (HashMap::new(), None);
        self.folder.read_each(&self.files, storage, |content| {
            ttls.extend(content.ttls);
            for revision in content.revisions {
                if revision.revision <= extension.revision() {
                    continue;
                }
                if self.is_beyond(&revision) {
                    next = Some(revision);
                    return Ok(ControlFlow::Break(()));
                }
                append(&revision, &mut extension).map_err(|it| self.failed(it.into()))?;
            }
            Ok(ControlFlow::Continue(()))
        })?;
        let revision = extension.revision();
        let ttl = |lease| ttls.get(&lease).copied().unwrap_or(UNKNOWN_TTL);
        let built = extension.finish(&base, ttl).map_err(|it| self.failed(it))?;
        check_complete(snapshot.path(), &file)?;
        Ok((built, revision, next))
    }

    /// The IDs of the files that [`Route::build`] reads for a revision.
    pub(super) fn files_up_to_target(&self) -> impl Iterator<Item = u64> {
        let files = self.files.iter();
        files
            .filter(|it| Some(it.after) < self.target.revision)
            .map(|it| it.id)
    }

    fn is_beyond(&self, received: &ReceivedRevision) -> bool {
        let Target { at, revision, .. } = self.target;
        revision.is_some_and(|it| received.revision > it)
            || at.is_some_and(|it| received.time >= it.saturating_mul(1000))
    }

    pub(super) fn failed(&self, error: etcd_files::Error) -> Error {
        match error {
            etcd_files::Error::Damage(damage) => {
                let snapshot = self.folder.backups().address_of(&self.base.file());
                damaged(snapshot.as_written(), &damage.to_string())
            }
            etcd_files::Error::Io(error) => {
                let folder = std::env::temp_dir();
                Error::failed(format!(
                    "cannot apply the changes in a temporary file in {}",
                    folder.display()
                ))
                .cause(Stage::Local, None, system_reason(&error))
                .hint("the variable TMPDIR names another folder")
            }
        }
    }
}

fn append(revision: &ReceivedRevision, extension: &mut Extension) -> std::io::Result<()> {
    // A watch of all keys has the events of a revision in the order of the database.
    for (sub, event) in (0..).zip(&revision.events) {
        let Some(kv) = &event.kv else { continue };
        extension.add(&Record {
            revision: Revision {
                main: revision.revision,
                sub,
            },
            is_deletion: event.r#type == DELETE,
            key: &kv.key,
            value: &kv.value,
            create_revision: kv.create_revision,
            version: kv.version,
            lease: kv.lease,
        })?;
    }
    Ok(())
}
