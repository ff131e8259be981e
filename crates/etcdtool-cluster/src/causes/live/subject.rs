//! The member that a rule is applied to, and the parts that several causes have in common.

use std::ops::Deref;

use etcdtool_client::base::Suggestion;

use crate::causes::{Cause, RemedyAction};
use crate::health::{Compared, Member, ProblemKind, readable};

/// Bytes per second that count as traffic. Heartbeats and the timed reads exceed this; keep-alives
/// alone do not.
const MIN_TRAFFIC: f64 = 100.0;

pub(super) struct Subject<'a> {
    /// The ID of the rule.
    id: &'static str,
    compared: Compared<'a>,
    /// Unix time of the measurement.
    pub(super) taken: i64,
}

impl<'a> Deref for Subject<'a> {
    type Target = Compared<'a>;

    fn deref(&self) -> &Compared<'a> {
        &self.compared
    }
}

impl<'a> Subject<'a> {
    pub(super) fn new(id: &'static str, compared: Compared<'a>, taken: i64) -> Self {
        Self { id, compared, taken }
    }

    pub(super) fn name(&self) -> String {
        self.member.shown_name()
    }

    /// Creates a cause for this member, with the summary `before NAME after`.
    pub(super) fn cause(&self, before: &str, after: &str) -> Cause {
        let name = self.name();
        let role = if !self.leads() || self.members.len() == 1 {
            ""
        } else if after.is_empty() {
            ", the leader"
        } else {
            ", the leader,"
        };
        let summary = format!("{before} {name}{role} {after}");
        Cause::new(self.id, Some(&name), summary.trim())
    }

    /// The other voters.
    pub(super) fn others(&self) -> impl Iterator<Item = &Member> + Clone {
        self.members.iter().filter(|it| it.id != self.member.id && !it.is_learner)
    }

    /// The leader, unless it is this member.
    pub(super) fn other_leader(&self) -> Option<&Member> {
        if self.leads() { None } else { self.leader }
    }

    /// Adds the effect on clients, if it was measured.
    pub(super) fn with_effect(&self, cause: Cause) -> Cause {
        let latency = self.member.latency;
        let effect = match (latency.write, latency.read) {
            (Some(write), _) => format!("writes take {}", readable(write)),
            (_, Some(read)) => format!("reads through {} take {}", self.name(), readable(read)),
            _ => return cause,
        };
        cause.evidence(effect)
    }

    /// Adds a step that routes clients or leadership away from this member, if a healthier member
    /// exists.
    pub(super) fn with_bypass(&self, cause: Cause) -> Cause {
        let fit = self.others().filter(|&member| {
            let other = Compared { member, ..self.compared };
            !is_stalled(member) && other.cpu_shortage().is_none() && other.slow_syncs().is_none()
        });
        let read = |member: &Member| member.latency.read.unwrap_or(f64::INFINITY);
        match fit.min_by(|one, other| read(one).total_cmp(&read(other))) {
            Some(fastest) if self.leads() => cause.now(move_leader(fastest)),
            Some(_) => {
                let step = format!(
                    "send clients to the other members: {} only slows down its own clients",
                    self.name()
                );
                cause.now(RemedyAction::advice(step))
            }
            None => cause,
        }
    }
}

pub(super) fn move_leader(to: &Member) -> RemedyAction {
    RemedyAction::Tool(Suggestion::on_cluster("move-leader").arg(to.shown_name()))
}

/// Whether the member does not respond, has no leader, or does not serve reads. Learners never
/// serve them.
pub(super) fn is_stalled(member: &Member) -> bool {
    let read = member.read_seconds.as_ref();
    let fails = read.is_err_and(|it| it.kind != ProblemKind::Refused) || member.latency.has_stalled;
    let has_no_leader = member.status.as_ref().is_ok_and(|it| it.leader.is_none());
    !member.is_up() || has_no_leader || (fails && !member.is_learner)
}

/// Whether `to` has received messages from `from` during the sample; `None` without its metrics.
pub(super) fn receives(to: &Member, from: &Member) -> Option<bool> {
    let rate = to.work()?.received_rates.get(&from.id.to_string());
    Some(rate.is_some_and(|it| *it >= MIN_TRAFFIC))
}

/// Whether the member has sent messages to any other one; `None` without its metrics.
pub(super) fn sends(member: &Member) -> Option<bool> {
    Some(member.work()?.sent_rates.values().any(|it| *it >= MIN_TRAFFIC))
}
