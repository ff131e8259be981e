//! Finds the route to a time or a revision, or reports the gap that contains it.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::time::date_and_time;
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};

use super::{Route, RouteTarget};
use crate::catalog::{Backup, BackupName};
use crate::changes::{ChangeFile, Changes, Node, Period};

const NEWER_USERS: &str =
    "the users and roles come from that snapshot, and have changed since then";
/// A follower counts as stopped if the newest good snapshot is more than this many seconds newer
/// than its last file. A follower writes a file much sooner, even if it is killed right after its
/// snapshot.
const ABANDONED_AFTER: i64 = 600;

/// A file that can be restored, and the snapshot that it continues.
struct Restorable<'a> {
    index: usize,
    node: &'a Node,
    /// The file that names `snapshot`.
    base: &'a Node,
    snapshot: &'a Backup,
}

impl Changes {
    /// Finds the snapshot and the files that lead to `target`. Returns `None` if a snapshot alone
    /// is the best result. Fails if the target is in a gap.
    pub fn route(&self, target: RouteTarget) -> Result<Option<Route>> {
        if self.snapshots().any(|(_, backup)| Some(backup.name) == target.backup) {
            return Ok(None);
        }
        let end = match (target.file, target.revision, target.at) {
            (Some(id), _, _) => self.nodes.iter().position(|node| node.file.id == id),
            (None, Some(revision), _) => Some(self.file_with_revision(revision)?),
            (None, None, Some(at)) => self.file_with_time(at)?,
            (None, None, None) => self.newest_file(),
        };
        let route = end.and_then(|end| self.route_to(end, target));
        if route.is_none() && (end.is_some() || target.file.is_some()) {
            let message = "that state cannot be rebuilt from the saved snapshots and changes";
            return Err(self.gap(message.to_owned(), &[]));
        }
        Ok(route)
    }

    /// The route to file `end`, starting at the last snapshot that is not beyond the target.
    fn route_to(&self, end: usize, target: RouteTarget) -> Option<Route> {
        let time = target.at.map(|at| at.saturating_mul(1000));
        let end_time = self.node(end)?.file.until;
        if time.is_some_and(|time| time > end_time) {
            return None;
        }
        let jump = self.last_jump(end, target).map(|(index, _)| index);
        let max_revision = target.since.or(target.revision);
        // The snapshots that the route can start at, the newest first.
        let mut bases = self.back_from(Some(end)).filter_map(|(index, node)| {
            let snapshot = self.snapshot_of(node)?;
            // Times from before the clock was set back cannot be compared with the target's, so all
            // of those snapshots count as early enough.
            let is_before_jump = jump.is_some_and(|jump| index < jump);
            let fits_time = is_before_jump || time.is_none_or(|time| node.file.until <= time);
            let fits_revision = max_revision.is_none_or(|max| snapshot.revision <= Some(max));
            (fits_time && fits_revision).then_some(snapshot)
        });
        let base = bases.next()?;
        let mut route = self.route_from(base, end, target)?;
        if let Some(fallback_base) = bases.next() {
            route.detour = self.route_from(fallback_base, end, target).map(Box::new);
        }
        Some(route)
    }

    /// The last file, up to `end` and the target's time, just before which the clock was set back.
    fn last_jump(&self, end: usize, target: RouteTarget) -> Option<(usize, &Node)> {
        let time = target.at?.saturating_mul(1000);
        self.back_from(Some(end))
            .find(|(_, node)| node.file.until <= time && self.set_back_from(node).is_some())
    }

    /// A warning if the clock has shown the target's time twice.
    fn repeated_time(&self, end: usize, target: RouteTarget) -> Option<String> {
        let time = target.at?.saturating_mul(1000);
        // `jump` is the index of the first file after the clock was set back.
        let (jump, repeated) = self.nodes.iter().enumerate().rev().find_map(|(index, node)| {
            let repeated = node.file.until..=self.set_back_from(node)?;
            repeated.contains(&time).then_some((index, repeated))
        })?;
        let from = date_and_time(repeated.end() / 1000);
        let to = date_and_time(repeated.start() / 1000);
        let occurrence = if end < jump { "first" } else { "second" };
        let mut warning = format!(
            "the clock of `backup follow` was set back from {from} to {to}, so this time matches two states: using the {occurrence} one"
        );
        let other_span = self.spans().rfind(|(index, span)| {
            let is_across_jump = (*index < jump) != (end < jump);
            is_across_jump && (span.from..=span.to).contains(&time)
        });
        if let Some((index, _)) = other_span
            && let Some(other) = self.node(index)
        {
            warning += &format!("; --last-file {:016x} selects the other one", other.file.id);
        }
        Some(warning)
    }

    /// The route from the snapshot `base` to file `end`, without a fallback. Returns `None` if that
    /// file ends before the target's revision.
    pub(in crate::changes) fn route_from(
        &self,
        base: &Backup,
        end: usize,
        target: RouteTarget,
    ) -> Option<Route> {
        let end_file = self.node(end)?.file;
        if target.revision.is_some_and(|revision| revision > end_file.last) {
            return None;
        }

        // The files with revisions that the snapshot lacks.
        let mut files: Vec<_> = self
            .back_from(Some(end))
            .map(|(_, node)| node.file)
            .take_while(|file| Some(file.last) > base.revision)
            .filter(|file| file.last > file.after)
            .collect();
        files.reverse();

        let mut warnings = Vec::new();
        warnings.extend(self.repeated_time(end, target));
        if self.has_newer_users(base, end) {
            warnings.push(NEWER_USERS.to_owned());
        }

        let later = self
            .snapshots()
            .filter(|(second, snapshot)| {
                snapshot.name > base.name && target.at.is_some_and(|at| *second <= at)
            })
            .map(|(_, snapshot)| snapshot.clone())
            .collect();

        Some(Route {
            folder: self.folder.clone(),
            base: base.clone(),
            files,
            end: end_file,
            target,
            detour: None,
            later,
            last_before_clock_reset: self
                .last_jump(end, target)
                .map_or(0, |(_, node)| node.file.after),
            warnings,
        })
    }

    /// Whether the files up to `end` show newer users or roles than the snapshot `base` has.
    fn has_newer_users(&self, base: &Backup, end: usize) -> bool {
        let marked_files = || {
            self.back_from(Some(end))
                .map(|(_, node)| node.file)
                .filter(|file| file.auth_marker != 0)
        };
        let Some(own) = marked_files().find(|file| file.snapshot == Some(base.name)) else {
            return false;
        };
        marked_files().any(|file| file.auth_marker > own.auth_marker)
    }

    /// Finds the newest named snapshot in this or an earlier timeline, and the file with the
    /// highest revision that continues it. Name order is not enough, because a follower's last file
    /// has revisions from after its `until`.
    fn furthest(&self, timeline: u32) -> Option<Restorable<'_>> {
        let restorable = || {
            self.nodes.iter().enumerate().filter_map(|(index, node)| {
                let base = self.node(node.base?)?;
                let snapshot = self.snapshot_of(base)?;
                (snapshot.timeline <= timeline).then_some(Restorable {
                    index,
                    node,
                    base,
                    snapshot,
                })
            })
        };
        let newest = restorable().max_by_key(|candidate| candidate.snapshot.name)?;
        // After the clock was set back, times no longer order the files of two followers, so do not
        // filter by time.
        let is_set_back = newest.base.time > newest.base.file.until;
        restorable()
            .filter(|candidate| candidate.snapshot.timeline == newest.snapshot.timeline)
            .filter(|candidate| is_set_back || candidate.node.time >= newest.base.time)
            .max_by_key(|candidate| candidate.node.file.last)
    }

    /// The file with the latest state; `None` if a snapshot other than the file's own base is
    /// newer. A snapshot with the same revision counts as newer, because it can have newer users.
    fn newest_file(&self) -> Option<usize> {
        let (second, newest) = self.snapshots().next_back()?;
        let Restorable { index, node, snapshot, .. } = self.furthest(newest.timeline)?;
        let is_snapshot_newer =
            second * 1000 > node.time || newest.revision >= Some(node.file.last);
        (!is_snapshot_newer || newest.name == snapshot.name).then_some(index)
    }

    /// The last file of a snapshot's timeline; `None` if the snapshot has a higher revision than
    /// that file.
    pub fn last_file_after(&self, snapshot: BackupName) -> Option<ChangeFile> {
        let backup = self.backups.iter().find(|backup| backup.name == snapshot)?;
        let furthest = self.furthest(backup.timeline)?;
        let file = furthest.node.file;
        let is_after =
            furthest.snapshot.timeline == backup.timeline && Some(file.last) >= backup.revision;
        is_after.then_some(file)
    }

    /// Whether snapshots were saved long after the last file: the location is used without a
    /// follower.
    pub(crate) fn is_abandoned(&self) -> bool {
        match (self.nodes.last(), self.snapshots().next_back()) {
            (Some(node), Some((second, _))) => second > node.time / 1000 + ABANDONED_AFTER,
            _ => false,
        }
    }

    /// A warning if the latest state can lack saved changes.
    pub fn loss(&self) -> Option<String> {
        if !self.future.is_empty() {
            let message = "ignoring saved changes that are dated in the future: check the clock";
            return Some(message.to_owned());
        }
        if self.is_empty() && self.is_followed {
            let message = "`backup follow` has used this location, but changes/ has no files for this cluster";
            return Some(message.to_owned());
        }
        if self.is_abandoned() { None } else { self.problem() }
    }

    /// The index of the file that covers Unix second `at`. Returns `None` if a snapshot alone is
    /// the best result, and fails if the time is in a gap.
    fn file_with_time(&self, at: i64) -> Result<Option<usize>> {
        let time = at.saturating_mul(1000);
        let spans = self.spans().filter(|(_, span)| (span.from..=span.to).contains(&time));
        // If two followers cover the time, prefer the shorter span, because the other follower may
        // have had an outage.
        if let Some((index, _)) = spans.min_by_key(|(_, span)| span.to - span.from) {
            return Ok(Some(index));
        }

        let (Some(oldest), Some(newest)) = (self.nodes.first(), self.nodes.last()) else {
            return Ok(None);
        };
        let last_snapshot =
            self.snapshots().map(|(second, _)| second).rfind(|second| *second <= at);
        let is_snapshot_best =
            last_snapshot.is_some_and(|second| second == at || second * 1000 > newest.file.until);
        if time < oldest.file.until || is_snapshot_best {
            return Ok(None);
        }

        // If the store failed to return the last backup, report that error, because it is no proof
        // of a gap.
        let last = self.backups.iter().rfind(|backup| backup.name.is_until(Some(at)));
        if let Some(error) = last.and_then(|backup| backup.failure.clone()) {
            return Err(error);
        }

        let reason = if time > newest.file.until {
            "the saved changes end before that time"
        } else {
            "no changes were saved for that time"
        };
        let message = format!("{} is in a gap: {reason}", date_and_time(at));
        Err(self.gap(message, &self.nearest_time_flags(at)))
    }

    /// The `--at` flags for the closest times before and after `at` that can be restored.
    fn nearest_time_flags(&self, at: i64) -> Vec<String> {
        let mut seconds = Vec::new();
        for period in self.periods() {
            let (from, to) = period.seconds();
            if from <= to {
                seconds.extend([from, to]);
            }
        }
        seconds.extend(self.snapshots().map(|(second, _)| second));
        nearest(&seconds, at).map(|second| format!("--at {}", date_and_time(second))).collect()
    }

    /// The `--rev` flags for the closest revisions below and above `revision` that can be restored.
    fn nearest_revision_flags(&self, revision: i64) -> Vec<String> {
        let ends: Vec<_> = self
            .spans()
            .filter(|(_, span)| span.first_revision <= span.last_revision)
            .flat_map(|(_, span)| [span.first_revision, span.last_revision])
            .collect();
        nearest(&ends, revision).map(|end| format!("--rev {end}")).collect()
    }

    /// The index of the last file that leads to `revision`. Fails if there is none, or if the
    /// revision may exist in two timelines.
    fn file_with_revision(&self, revision: i64) -> Result<usize> {
        let found: Vec<_> = self
            .spans()
            .filter(|(_, span)| (span.first_revision..=span.last_revision).contains(&revision))
            .collect();
        let Some(&(index, last)) = found.last() else {
            let message = format!("revision {revision} is in a gap: no saved changes lead to it");
            return Err(self.gap(message, &self.nearest_revision_flags(revision)));
        };

        // Several files can contain the revision. If two have no common ancestor file and their
        // times do not overlap, the cluster may have been restored in between, so the user must
        // choose one.
        let root =
            |index| std::iter::successors(Some(index), |child| self.node(*child)?.parent).last();
        let conflict = found
            .iter()
            .find(|(other_index, other)| other.to < last.from && root(*other_index) != root(index));
        let Some(&(other_index, other)) = conflict else {
            return Ok(index);
        };

        let choice = |index: usize, span: Period| {
            let id = self.node(index).map_or(0, |node| node.file.id);
            let time = date_and_time(span.to / 1000);
            format!("use --last-file {id:016x} for the revision saved at {time}")
        };
        let hint = format!("{}; {}", choice(other_index, other), choice(index, last));
        let message = format!(
            "revision {revision} was saved at different times: the cluster may have been restored"
        );
        Err(Error::usage(message).hint(hint))
    }

    fn gap(&self, message: String, nearest_flags: &[String]) -> Error {
        let error = Error::new(Kind::NotFound, message);
        let status = Suggestion::local("backup status").operand(self.folder.backups().to_string());
        match nearest_flags {
            [] => error.hint(message!("run `{}` to see the periods that can be restored", status)),
            [flag] => error.hint(format!("the nearest state is {flag}")),
            flags => error.hint(format!("the nearest states are {}", flags.join(" and "))),
        }
    }
}

/// The closest value below `target` and the closest one above it, as far as they exist.
fn nearest(values: &[i64], target: i64) -> impl Iterator<Item = i64> {
    let below = values.iter().copied().filter(|value| *value < target).max();
    let above = values.iter().copied().filter(|value| *value > target).min();
    below.into_iter().chain(above)
}
