//! Counts the recent elections, and the restarts that can explain them.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use etcdtool_cluster::Id;
use etcdtool_cluster::health::Member;
use tokio::time::Instant;

/// The maximum number of elections to count per interval.
const MAX_ELECTIONS: u64 = 100;
/// The period in which elections and restarts are counted.
const RECENT: Duration = Duration::from_mins(15);

#[derive(Default)]
pub(super) struct Elections {
    term: Option<u64>,
    times: VecDeque<Instant>,
    /// The Unix time at which each voter's process started, by member ID.
    starts: HashMap<Id, f64>,
    /// When each voter's last restart was detected, by member ID. A voter counts only once, so that
    /// a crash loop cannot explain all the elections that it causes.
    restarts: HashMap<Id, Instant>,
}

impl Elections {
    /// Adds an interval's elections and restarts, and drops the ones older than 15 minutes.
    pub(super) fn update(&mut self, members: &[Member], now: Instant) {
        let terms = members.iter().filter_map(|it| Some(it.status.as_ref().ok()?.raft_term));
        if let Some(term) = terms.max() {
            let last = self.term.replace(term).unwrap_or(term);
            let new = term.saturating_sub(last).min(MAX_ELECTIONS);
            self.times.extend((0..new).map(|_| now));
        }

        for voter in members.iter().filter(|it| !it.is_learner) {
            let Some(start) = voter.metrics.as_ref().ok().and_then(|it| it.started) else {
                continue;
            };
            let earlier = self.starts.insert(voter.id, start);
            if earlier.is_some_and(|earlier| start > earlier) {
                self.restarts.insert(voter.id, now);
            }
        }

        self.times.retain(|time| now.duration_since(*time) < RECENT);
        self.restarts.retain(|_, time| now.duration_since(*time) < RECENT);
    }

    pub(super) fn count(&self) -> usize {
        self.times.len()
    }

    pub(super) fn restarted_voters(&self) -> usize {
        self.restarts.len()
    }
}
