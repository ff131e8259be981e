//! What a prune must leave, judged by the record of the cluster.

use super::checks::{Checks, Outcomes, at};
use super::cluster::{Origin, State};
use crate::catalog::{PrunePlan, RetentionPolicy};
use crate::changes::route::RouteTarget;

pub(super) struct Restorable {
    latest: Option<State>,
    /// Seconds with an exact state.
    seconds: Vec<i64>,
}

impl Checks<'_> {
    /// Only the last backup before a restore has the writes that the restore has dropped. It must
    /// stay if the restore has raised the revision, or if the next job has seen it, and ran before
    /// any further write.
    pub(super) fn check_last_backups(&self, plan: &PrunePlan, outcomes: &mut Outcomes) {
        let made = self.store.made.iter().filter(|(name, _)| name.cluster == self.cluster);
        for ((name, (last, last_job)), (_, (next, next_job))) in made.clone().zip(made.skip(1)) {
            let first = self.truth.record.iter().find(|seen| seen.era == next.era).unwrap();
            let is_certain = match self.truth.eras[next.era] {
                Origin::RaisedRestore => true,
                Origin::Empty | Origin::Restore => {
                    last_job.end <= next_job.start
                        && next.state == first.state
                        && next.state.revision < last.state.revision
                }
                Origin::WayBack => self.truth.eras[last.era] == Origin::RaisedRestore,
            };
            if next.era == last.era + 1 && is_certain {
                outcomes.protected += 1;
                let is_removed = plan.removed().any(|backup| backup.name == *name);
                assert!(!is_removed, "{name} is the last backup before a restore");
            }
        }
    }

    pub(super) fn before_prune(&self, plan: &PrunePlan, policy: &RetentionPolicy) -> Restorable {
        let state = |target| self.view.restore(target).ok().map(|restored| restored.state);
        let kept =
            plan.backups.iter().filter(|kept| kept.reasons.iter().any(|reason| reason == "last"));
        let newest = kept.clone().map(|kept| kept.backup.timeline).max();
        let kept = kept.filter(|kept| Some(kept.backup.timeline) == newest);
        let kept = Vec::from_iter(kept.map(|kept| Some(kept.backup.name)));
        // Within the limit for changes, or else from the first file that names a snapshot of the
        // policy in the last timeline on.
        let names = self.store.files.iter().map(|file| file.name);
        let named =
            names.clone().filter(|file| kept.contains(&file.snapshot)).map(|file| file.until);
        // The files of a second follower can begin some seconds later.
        let first = if self.is_one_chain { named.min() } else { named.max() };
        let newest = names.clone().map(|file| file.until).max().unwrap_or(0);
        let limit = policy.changes.map(|limit| newest - limit.as_millis() as i64);
        let has_true_times = self.truth.clock.errors.len() == 1;
        let start = limit.or(first);
        let start = start.filter(|_| has_true_times).unwrap_or(i64::MAX);
        let seconds = names.map(|file| file.until / 1000).filter(|second| second * 1000 >= start);
        let exact = |second| {
            let restored = self.view.restore(at(second)).ok()?;
            (restored.has_changes && !restored.is_inexact).then_some(second)
        };
        Restorable {
            latest: state(RouteTarget::default()),
            seconds: seconds.step_by(3).filter_map(exact).collect(),
        }
    }

    pub(super) fn after_prune(&self, before: &Restorable) {
        if let Some(state) = before.latest {
            let latest = self
                .restore(RouteTarget::default())
                .expect("the prune has removed the latest state");
            let since = self.truth.record.iter().find(|seen| seen.state == state).unwrap().time;
            let mut offered = vec![latest.state];
            // A backup from a clock that was far ahead can count as the newest one, so accept an
            // older state if a warning leads to the later one.
            if self.truth.clock.was_far_ahead() {
                offered.extend(self.states_named_in(&latest.warnings));
            }
            assert!(
                offered.into_iter().any(|offered| self.truth.had(offered, since + 1, i64::MAX)),
                "the prune has lost {state:?}: {latest:?}"
            );
        }
        for second in &before.seconds {
            let restored = self.restore(at(*second));
            let is_kept = restored.as_ref().is_ok_and(|restored| restored.has_changes);
            assert!(is_kept, "the prune has lost {second}: {restored:?}");
        }
    }

    /// The states that the `--last-file` flags in these warnings restore.
    fn states_named_in(&self, warnings: &[String]) -> Vec<State> {
        let mut states = Vec::new();
        for file in &self.store.files {
            let flag = format!("--last-file {:016x}", file.name.id);
            let target = RouteTarget { file: Some(file.name.id), ..RouteTarget::default() };
            if warnings.iter().any(|warning| warning.contains(&flag))
                && let Ok(restored) = self.restore(target)
            {
                states.push(restored.state);
            }
        }
        states
    }
}
