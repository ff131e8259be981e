//! The state at a time or a revision: a snapshot with the changes that follow it.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::time::date_and_time;
use etcdtool_client::base::{Suggestion, counted, message};
use etcdtool_client::{Error, Result};

use super::content::ReceivedRevision;
use super::{ChangeFile, ChangeFolder, Changes, Node, Period};
use crate::catalog::{Backup, BackupName};

const NEWER_USERS: &str = "the users and roles are those of that snapshot, and have changed since";
/// A follower counts as stopped if the newest good snapshot is more than this many seconds newer
/// than its last file. A follower writes a file much sooner, even if it is killed right after its
/// snapshot.
const ABANDONED_AFTER: i64 = 600;

/// The state that is asked for; the latest one by default.
#[derive(Clone, Copy, Debug, Default)]
pub struct RouteTarget {
    /// The state at the start of this Unix second.
    pub at: Option<i64>,
    /// The backup whose name was given as `at`. If it is good, it is restored without changes.
    pub backup: Option<BackupName>,
    pub revision: Option<i64>,
    /// The database must have all changes after this revision, with their previous values.
    pub since: Option<i64>,
    /// The ID of the last file, which selects among timelines and followers.
    pub file: Option<u64>,
}

/// A snapshot, and the files that lead from there to a target.
pub struct Route {
    pub(super) folder: ChangeFolder,
    pub base: Backup,
    pub(super) files: Vec<ChangeFile>,
    pub end: ChangeFile,
    target: RouteTarget,
    /// The last revision before the clock was set back. Times up to this revision cannot be
    /// compared with the target's time.
    untimed: i64,
    /// A fallback route from the snapshot before `base`, used if `base` is damaged or has been
    /// removed.
    pub(super) detour: Option<Box<Route>>,
    /// The snapshots after `base` up to the target's time. During a follower outage, one of them
    /// may be closer to the target than the changes.
    later: Vec<Backup>,
    /// The ways in which the state can differ from the cluster's.
    pub(super) warnings: Vec<String>,
}

/// The target's time is in an outage of the follower, whose revisions have no exact times.
pub(super) struct Outage {
    pub(super) warning: String,
    /// A route to a snapshot taken during the outage, if there is one. It gets closer to the target
    /// time than the change files.
    pub(super) nearer: Option<Route>,
}

impl Changes {
    /// Finds the snapshot and the files that lead to `target`. Returns `None` if a snapshot alone
    /// is the best result. Fails if the target is in a gap.
    pub fn route(&self, target: RouteTarget) -> Result<Option<Route>> {
        if self.snapshots().any(|(_, it)| Some(it.name) == target.backup) {
            return Ok(None);
        }
        let end = match (target.file, target.revision, target.at) {
            (Some(id), _, _) => self.nodes.iter().position(|it| it.file.id == id),
            (None, Some(revision), _) => Some(self.file_with_revision(revision)?),
            (None, None, Some(at)) => self.file_with_time(at)?,
            (None, None, None) => self.newest_file(),
        };
        match end.and_then(|end| self.route_to(end, target)) {
            None if end.is_some() || target.file.is_some() => {
                let message = "no snapshot and changes lead to that state";
                Err(self.gap(message.to_owned(), std::iter::empty()))
            }
            route => Ok(route),
        }
    }

    /// The route to file `end`, starting at the last snapshot that is not beyond the target.
    fn route_to(&self, end: usize, target: RouteTarget) -> Option<Route> {
        let time = target.at.map(|at| at.saturating_mul(1000));
        if time > Some(self.node(end)?.file.until) {
            return None;
        }
        let jump = self.last_jump(end, target).map(|(index, _)| index);
        let bases = self.back_from(Some(end)).filter_map(|(index, node)| {
            let is_early = Some(index) < jump || time.is_none_or(|time| node.file.until <= time);
            let is_before = |it: &&Backup| {
                target.since.or(target.revision).is_none_or(|limit| it.revision <= Some(limit))
            };
            self.snapshot_of(node).filter(|it| is_early && is_before(it))
        });
        let mut routes = bases.map(|base| self.route_from(base, end, target));
        let mut route = routes.next()??;
        route.detour = routes.next().flatten().map(Box::new);
        Some(route)
    }

    /// The last file, up to `end` and the target's time, just before which the clock was set back.
    fn last_jump(&self, end: usize, target: RouteTarget) -> Option<(usize, &Node)> {
        let time = target.at?.saturating_mul(1000);
        let mut nodes = self.back_from(Some(end));
        nodes.find(|(_, node)| node.file.until <= time && self.set_back_from(node).is_some())
    }

    /// A warning if the clock has shown the target's time twice.
    fn repeated_time(&self, end: usize, target: RouteTarget) -> Option<String> {
        let time = target.at?.saturating_mul(1000);
        let (jump, from, to) = self.nodes.iter().enumerate().rev().find_map(|(index, node)| {
            let before = self.set_back_from(node)?;
            (node.file.until..=before).contains(&time).then_some((index, before, node.file.until))
        })?;
        let [from, to] = [from, to].map(|time| date_and_time(time / 1000));
        let occurrence = if end < jump { "first" } else { "second" };
        let mut warning = format!(
            "the clock of `backup follow` was set back from {from} to {to}, so this time can mean two states: this is the {occurrence} one"
        );
        let mut spans = self.spans();
        let other = spans.rfind(|(index, span)| {
            (*index < jump) != (end < jump) && (span.from..=span.to).contains(&time)
        });
        if let Some(other) = other.and_then(|(index, _)| self.node(index)) {
            warning += &format!("; --last-file {:016x} gives the other one", other.file.id);
        }
        Some(warning)
    }

    pub(super) fn route_from(
        &self,
        base: &Backup,
        end: usize,
        target: RouteTarget,
    ) -> Option<Route> {
        let mut files: Vec<_> = self
            .back_from(Some(end))
            .map(|(_, node)| node.file)
            .take_while(|it| Some(it.last) > base.revision)
            .filter(|it| it.last > it.after)
            .collect();
        files.reverse();
        let named = || {
            self.back_from(Some(end)).map(|(_, node)| node.file).filter(|it| it.auth_marker != 0)
        };
        let own = named().find(|it| it.snapshot == Some(base.name));
        let has_newer_users =
            own.is_some_and(|own| named().any(|it| it.auth_marker > own.auth_marker));
        let mut warnings = Vec::from_iter(self.repeated_time(end, target));
        warnings.extend(has_newer_users.then(|| NEWER_USERS.to_owned()));
        let untimed = self.last_jump(end, target).map_or(0, |(_, node)| node.file.after);
        let end = self.node(end)?.file;
        let later = self.snapshots();
        let later = later.filter(|(second, it)| it.name > base.name && Some(*second) <= target.at);
        (target.revision <= Some(end.last)).then(|| Route {
            folder: self.folder.clone(),
            base: base.clone(),
            files,
            end,
            target,
            detour: None,
            later: later.map(|(_, it)| it.clone()).collect(),
            untimed,
            warnings,
        })
    }

    /// Finds the newest named snapshot in this or an earlier timeline, and the file with the
    /// highest revision that continues it. Name order is not enough, because a follower's last file
    /// has revisions from after its `until`.
    fn furthest(&self, timeline: u32) -> Option<(usize, &Node, &Backup)> {
        let restorable = || {
            self.nodes.iter().enumerate().filter_map(|(index, node)| {
                let base = self.node(node.base?)?;
                let snapshot = self.snapshot_of(base).filter(|it| it.timeline <= timeline)?;
                Some((base, (index, node, snapshot)))
            })
        };
        let (since, (_, _, newest)) =
            restorable().max_by_key(|(_, (_, _, snapshot))| snapshot.name)?;
        let files = restorable().map(|(_, file)| file);
        // After the clock was set back, times no longer order the files of two followers, so do not
        // filter by time.
        let is_set_back = since.time > since.file.until;
        let files = files.filter(|(_, node, snapshot)| {
            snapshot.timeline == newest.timeline && (node.time >= since.time || is_set_back)
        });
        files.max_by_key(|(_, node, _)| node.file.last)
    }

    /// The file with the latest state; `None` if a snapshot other than the file's own base is
    /// newer. A snapshot with the same revision counts as newer, because it can have newer users.
    fn newest_file(&self) -> Option<usize> {
        let (second, snapshot) = self.snapshots().next_back()?;
        let (index, node, base) = self.furthest(snapshot.timeline)?;
        let is_newer = second * 1000 > node.time || snapshot.revision >= Some(node.file.last);
        (!is_newer || snapshot.name == base.name).then_some(index)
    }

    /// The last file of a snapshot's timeline; `None` if the snapshot has a higher revision than
    /// that file.
    pub fn last_file_after(&self, snapshot: BackupName) -> Option<ChangeFile> {
        let snapshot = self.backups.iter().find(|it| it.name == snapshot)?;
        let (_, node, base) = self.furthest(snapshot.timeline)?;
        let is_after =
            base.timeline == snapshot.timeline && Some(node.file.last) >= snapshot.revision;
        is_after.then_some(node.file)
    }

    /// Whether snapshots were saved long after the last file: the location is used without a
    /// follower.
    pub(crate) fn is_abandoned(&self) -> bool {
        let times = self.nodes.last().zip(self.snapshots().next_back());
        times.is_some_and(|(node, (second, _))| second > node.time / 1000 + ABANDONED_AFTER)
    }

    /// A warning if the latest state can lack saved changes.
    pub fn loss(&self) -> Option<String> {
        if !self.future.is_empty() {
            let message = "ignoring saved changes whose time is in the future: check the clock";
            return Some(message.to_owned());
        }
        if self.is_empty() && self.is_followed {
            let message =
                "`backup follow` has used this location, but changes/ has no file of this cluster";
            return Some(message.to_owned());
        }
        self.problem().filter(|_| !self.is_abandoned())
    }

    fn file_with_time(&self, at: i64) -> Result<Option<usize>> {
        let time = at.saturating_mul(1000);
        let spans = self.spans().filter(|(_, it)| (it.from..=it.to).contains(&time));
        // If two followers cover the time, prefer the shorter span, because the other follower may
        // have had an outage.
        if let Some((index, _)) = spans.min_by_key(|(_, it)| it.to - it.from) {
            return Ok(Some(index));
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
        // If the store failed to return the last backup, report that error, because it is no proof
        // of a gap.
        let last = self.backups.iter().rfind(|it| it.name.is_until(Some(at)));
        if let Some(error) = last.and_then(|it| it.failure.clone()) {
            return Err(error);
        }
        let periods = self.periods();
        let periods = periods.iter().map(Period::seconds).filter(|(from, to)| from <= to);
        let times: Vec<_> = periods
            .flat_map(<[i64; 2]>::from)
            .chain(self.snapshots().map(|(second, _)| second))
            .collect();
        let before = times.iter().filter(|it| **it < at).max();
        let after = times.iter().filter(|it| **it > at).min();
        let flags =
            before.into_iter().chain(after).map(|it| format!("--at {}", date_and_time(*it)));
        let reason = if time > newest.file.until {
            "the saved changes end before that time"
        } else {
            "the changes of that time are not saved"
        };
        let message = format!("{} is in a gap: {reason}", date_and_time(at));
        Err(self.gap(message, flags))
    }

    fn file_with_revision(&self, revision: i64) -> Result<usize> {
        let has_it = |it: &Period| (it.first_revision..=it.last_revision).contains(&revision);
        let found = Vec::from_iter(self.spans().filter(|(_, it)| has_it(it)));
        let Some(&(index, last)) = found.last() else {
            let ends: Vec<_> = self
                .spans()
                .filter(|(_, it)| it.first_revision <= it.last_revision)
                .flat_map(|(_, it)| [it.first_revision, it.last_revision])
                .collect();
            let before = ends.iter().filter(|it| **it < revision).max();
            let after = ends.iter().filter(|it| **it > revision).min();
            let flags = before.into_iter().chain(after).map(|it| format!("--rev {it}"));
            let message = format!("revision {revision} is in a gap: no saved changes lead to it");
            return Err(self.gap(message, flags));
        };
        // Several files can contain the revision. If two have no common ancestor file and their
        // times do not overlap, the cluster may have been restored in between, so the user must
        // choose one.
        let root = |index| std::iter::successors(Some(index), |it| self.node(*it)?.parent).last();
        let is_other = |(at, it): &&(usize, Period)| it.to < last.from && root(*at) != root(index);
        let Some(other) = found.iter().find(is_other) else {
            return Ok(index);
        };
        let choices = [other, &(index, last)].map(|(index, span)| {
            let id = self.node(*index).map_or(0, |it| it.file.id);
            format!(
                "use --last-file {id:016x} for the revision saved at {}",
                date_and_time(span.to / 1000)
            )
        });
        let message = format!(
            "revision {revision} was saved at different times: the cluster may have been restored"
        );
        Err(Error::usage(message).hint(choices.join("; ")))
    }

    fn gap(&self, message: String, nearest: impl Iterator<Item = String>) -> Error {
        let error = Error::new(Kind::NotFound, message);
        let status = Suggestion::local("backup status").operand(self.folder.backups().to_string());
        match Vec::from_iter(nearest).as_slice() {
            [] => error.hint(message!("run `{}` to see the periods that can be restored", status)),
            [flag] => error.hint(format!("the nearest state is {flag}")),
            flags => error.hint(format!("the nearest states are {}", flags.join(" and "))),
        }
    }
}

/// Whether a snapshot contains the late revision, and was started in a second that lies entirely
/// within the outage.
fn is_in_outage(snapshot: &Backup, late: &ReceivedRevision) -> bool {
    let start = snapshot.name.time.as_millisecond();
    snapshot.revision >= Some(late.revision) && late.late_since < start && start + 1000 <= late.time
}

impl Route {
    /// The follower outage that contains the target's time, if any. `next` is the first revision
    /// beyond the target.
    pub(super) fn outage(&self, next: &ReceivedRevision) -> Option<Outage> {
        let at = self.target.at?;
        if !(1..at.saturating_mul(1000)).contains(&next.late_since) {
            return None;
        }
        let snapshot = self.later.iter().rfind(|later| is_in_outage(later, next));
        let since = next.late_since / 1000;
        // The second up to which the state is complete.
        let known = snapshot.map_or(since, |snapshot| snapshot.name.time.as_second());
        let [from, to, at, known] = [since, next.time / 1000, at, known].map(date_and_time);
        Some(Outage {
            warning: format!(
                "the times of the changes in the outage from {from} to {to} are upper bounds: this state can lack changes from {known} to {at}"
            ),
            nearer: snapshot.map(|snapshot| Self {
                folder: self.folder.clone(),
                base: snapshot.clone(),
                files: Vec::new(),
                detour: None,
                later: Vec::new(),
                warnings: Vec::new(),
                ..*self
            }),
        })
    }

    /// A status line for the state, which has this revision.
    pub(super) fn describe(&self, revision: i64) -> String {
        let time = self.target.at.unwrap_or(self.end.until / 1000);
        let time = match self.target.revision {
            Some(_) => String::new(),
            None => format!(" of {}", date_and_time(time)),
        };
        let added = revision - self.base.revision.unwrap_or(revision);
        format!(
            "state{time} (revision {revision}): the snapshot of {} and {} after it",
            self.base.name.timestamp(),
            counted(added, "revision", "revisions")
        )
    }

    /// Adds a hint to a damaged file's error: how to restore `revision`, the last one before that
    /// file.
    pub(super) fn name_last_state(&self, error: Error, revision: i64) -> Error {
        if error.kind() != Kind::Unhealthy {
            return error;
        }
        let intact = self.files.iter().rfind(|it| it.last <= revision);
        let time = intact.map_or(self.base.name.time.as_second(), |it| it.until / 1000);
        error.hint(format!(
            "use --at {} to select a state before this file, or --rev {revision} for the latest state before it",
            date_and_time(time)
        ))
    }

    /// The IDs of the files that [`Route::build`] reads for a revision.
    pub(super) fn files_up_to_target(&self) -> impl Iterator<Item = u64> {
        self.files.iter().filter(|it| Some(it.after) < self.target.revision).map(|it| it.id)
    }

    pub(super) fn is_beyond(&self, received: &ReceivedRevision) -> bool {
        let RouteTarget { at, revision, .. } = self.target;
        revision.is_some_and(|it| received.revision > it)
            || received.revision > self.untimed
                && at.is_some_and(|it| received.time >= it.saturating_mul(1000))
    }
}
