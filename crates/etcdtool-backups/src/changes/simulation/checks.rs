//! What must always be true, judged by the record of the cluster.

use std::time::Duration;

use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use fastrand::Rng;

use super::cluster::Cluster;
use super::store::{Restored, Store, View};
use crate::changes::route::RouteTarget;

/// Times on the command line are whole seconds, so a restored state can come from any moment in
/// the preceding second.
const SECOND: i64 = 1000;
const MAX_LAG: i64 = 30;

/// How often each result has occurred: a rule that always refuses must not pass.
#[derive(Debug, Default)]
pub(super) struct Outcomes {
    exact: usize,
    inexact: usize,
    gaps: usize,
    damaged: usize,
    good_statuses: usize,
    pub removed_files: usize,
    /// Prunes that had to keep the last backup before a restore.
    pub protected: usize,
}

impl Outcomes {
    pub(super) fn sum(parts: &[Self]) -> Self {
        let sum = |count: fn(&Self) -> usize| parts.iter().map(count).sum();
        Self {
            exact: sum(|part| part.exact),
            inexact: sum(|part| part.inexact),
            gaps: sum(|part| part.gaps),
            damaged: sum(|part| part.damaged),
            good_statuses: sum(|part| part.good_statuses),
            removed_files: sum(|part| part.removed_files),
            protected: sum(|part| part.protected),
        }
    }

    pub(super) fn assert_varied(&self) {
        let rare = [self.inexact, self.gaps, self.damaged, self.removed_files, self.protected];
        assert!(rare.iter().all(|count| *count > 100), "{self:?}");
        assert!(self.exact > 5 * self.inexact && self.good_statuses > self.exact / 4, "{self:?}");
    }
}

pub(super) struct Checks<'a> {
    pub truth: &'a Cluster,
    pub store: &'a Store,
    /// The ID of the cluster in `view`.
    pub cluster: u64,
    pub view: View<'a>,
    /// Whether each file has its parent and at most one successor. Only then the names show each
    /// jump of the clock.
    pub is_one_chain: bool,
}

pub(super) fn at(second: i64) -> RouteTarget {
    RouteTarget { at: Some(second), ..RouteTarget::default() }
}

impl Checks<'_> {
    pub(super) fn run(&self, outcomes: &mut Outcomes, rng: &mut Rng) {
        let now = self.truth.clock.read() / 1000;
        let status =
            self.view.changes.status(now, Some(Duration::from_secs(MAX_LAG as u64))).unwrap();
        let latest = self.restore(RouteTarget::default());
        if let Ok(latest) = &latest {
            self.check_latest(latest);
        }
        if status.is_ok {
            outcomes.good_statuses += 1;
            self.check_good_status(&latest, now);
        }

        let near = rng.choice(&self.store.files).map_or(now, |file| file.name.until / 1000);
        let second = near + rng.i64(-20..=20);
        let is_claimed = status.periods.iter().any(|period| {
            let (from, to) = period.seconds();
            (from..=to).contains(&second)
        });
        let is_called_exact =
            !status.inexact.iter().any(|(from, to, _)| (from..=to).contains(&&second));
        match self.restore(at(second)) {
            Ok(restored) if restored.has_changes && !restored.is_inexact => {
                outcomes.exact += 1;
                self.check_exact(&restored, second * 1000);
            }
            Ok(restored) => {
                outcomes.inexact += usize::from(restored.is_inexact);
                // Readers ignore the files of a clock that was far ahead, and with them the cause
                // of a warning.
                let is_named =
                    restored.is_inexact && (!is_called_exact || self.truth.clock.was_far_ahead());
                assert!(!is_claimed || is_named, "status claims {second}: {restored:?}");
            }
            Err(error) if error.kind() == Kind::Unhealthy => outcomes.damaged += 1,
            Err(error) => {
                outcomes.gaps += 1;
                assert!(!is_claimed, "status claims {second}: {error}");
            }
        }

        if let Some(period) = rng.choice(&status.periods)
            && period.first_revision <= period.last_revision
        {
            let revision = rng.i64(period.first_revision..=period.last_revision);
            let target = RouteTarget { revision: Some(revision), ..RouteTarget::default() };
            self.check_revision(revision);
            match self.restore(target) {
                Ok(restored) => assert_eq!(restored.state.revision, revision),
                // A usage error offers the timelines that have this revision.
                Err(error) => {
                    assert_ne!(error.kind(), Kind::NotFound, "status claims revision {revision}")
                }
            }
        }
    }

    /// `--rev` with `--backups` finds a saved revision, and the file that a warning names for it
    /// leads there.
    fn check_revision(&self, revision: i64) {
        assert!(self.view.changes.has_revision(revision));
        if let Some(file) = self.view.changes.earlier_file_with(revision, None) {
            let revision = Some(revision);
            let file = Some(file.id);
            match self.restore(RouteTarget { revision, file, ..RouteTarget::default() }) {
                Ok(restored) => assert_eq!(Some(restored.state.revision), revision),
                Err(error) => assert_eq!(error.kind(), Kind::Unhealthy, "{error}"),
            }
        }
    }

    /// No warning excuses a state that the cluster never had.
    pub(super) fn restore(&self, target: RouteTarget) -> Result<Restored> {
        let restored = self.view.restore(target).inspect_err(|error| {
            let is_surprise = error.kind() == Kind::Unhealthy && !self.store.has_unknown_damage();
            assert!(!is_surprise, "{target:?} reads a file with known damage");
        })?;
        assert!(
            self.truth.had(restored.state, 0, i64::MAX),
            "{target:?} mixes timelines: {restored:?}"
        );
        Ok(restored)
    }

    /// The cluster had the state at a moment when the clock showed the time. If the files cover
    /// several such moments, the cluster had the state at each moment.
    fn check_exact(&self, restored: &Restored, time: i64) {
        let state = restored.state;
        let auth_marker = restored.auth_marker;
        // No follower notices a step of its clock that is below a second.
        let slack = if self.truth.clock.errors.len() > 1 { SECOND } else { 0 };
        let is_true = |moment: i64| {
            let seen = || {
                self.truth
                    .between(moment - SECOND - slack, moment + slack)
                    .chain(self.truth.waiting_at(moment))
            };
            seen().any(|seen| seen.state == state)
                && seen().any(|seen| {
                    auth_marker.is_none_or(|auth_marker| auth_marker == seen.auth_marker)
                })
        };
        let moments = self.truth.clock.moments(time);
        assert!(moments.into_iter().any(is_true), "{restored:?} is not the state at {time}");
        for file in
            self.store.files.iter().filter(|file| self.is_one_chain && time <= file.name.until)
        {
            if let Some((end, error)) = file.confirmed
                && let Some(parent) = self.store.file(file.name.parent)
                && let Some((start, _)) = parent.confirmed.filter(|_| parent.name.until <= time)
                && !self.truth.clock.errors.iter().any(|(jump, _)| (start..=end).contains(jump))
            {
                assert!(
                    is_true(time - error),
                    "{state:?} is not the state at {time} in {}",
                    file.name
                );
            }
        }
    }

    /// Without a warning, the state is not older than the newest file that has changes or can be
    /// restored.
    fn check_latest(&self, latest: &Restored) {
        let confirmed = self
            .store
            .files
            .iter()
            .filter_map(|file| Some((file.confirmed?.0, file.name)))
            .filter(|(_, file)| file.cluster == self.cluster);
        let Some((moment, file)) = confirmed.max_by_key(|(moment, _)| *moment) else {
            return;
        };
        if latest.warnings.is_empty() && !self.truth.had(latest.state, moment, i64::MAX) {
            let newer =
                self.view.restore(RouteTarget { file: Some(file.id), ..RouteTarget::default() });
            let has_changes = file.last > file.after && self.truth.clock.errors.len() == 1;
            assert!(newer.is_err() && !has_changes, "{latest:?} is older than {file}");
        }
    }

    /// A good status means that a restore has a recent state, or finds damage that no check has
    /// found.
    fn check_good_status(&self, latest: &Result<Restored>, now: i64) {
        let latest = match latest {
            Ok(latest) => latest,
            Err(error) => return assert_eq!(error.kind(), Kind::Unhealthy, "{error}"),
        };
        let oldest = [now - MAX_LAG - 1, now, now + MAX_LAG + 1]
            .into_iter()
            .flat_map(|second| self.truth.clock.moments(second * 1000))
            .min();
        let is_recent = self.truth.had(latest.state, oldest.unwrap() - SECOND, i64::MAX);
        assert!(
            is_recent || !latest.warnings.is_empty(),
            "the status is good, and the state is {latest:?}"
        );
    }
}
