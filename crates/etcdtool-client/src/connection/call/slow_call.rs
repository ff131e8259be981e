//! Finds out why a member does not respond to a call, while the call still waits.
//!
//! The client sends three probes to the member:
//! - a status request, which needs no other member;
//! - a member list request, which does not need the store;
//! - a small read, which needs a quorum.
//!
//! The result is printed at once and becomes part of the error. etcdctl does nothing like it.

use std::pin::pin;
use std::time::Duration;

use etcd_client::proto::{PbMemberListResponse, PbRangeResponse, PbStatusResponse};
use futures_util::future::join;
use http::HeaderValue;
use tokio::time::Instant;

use super::call_error::{CallError, Failure, is_server_timeout};
use crate::base::deadline::Deadline;
use crate::base::error::ServerError;
use crate::connection::Connection;
use crate::connection::login::Token;
use crate::connection::member_state::MemberState;
use crate::connection::session::Session;
use crate::protocol::RangeRequest;
use crate::protocol::{MemberListRequest, is_of_proxy};
use crate::rpc::{self, Rpc};

/// Interval between two probes of the member's state during one call.
const INTERVAL: Duration = Duration::from_secs(1);

/// A server confirms an upload in steps, so messages count as moving for this long after a step.
const LONGEST_GAP: Duration = Duration::from_secs(4);

/// A call waits at most this many times its soft timeout, because a busy member may be working on
/// other requests.
const TIMEOUT_FACTOR: u32 = 10;
/// Replaces `TIMEOUT_FACTOR` for calls that scan the whole database. This gives an hour by default.
const LONG_TIMEOUT_FACTOR: u32 = 720;

/// Probes the state of the session's member; `None` if the session ends.
pub(crate) async fn ask(
    connection: &Connection,
    session: &Session,
    token: Option<HeaderValue>,
    within: Duration,
) -> Option<MemberState> {
    let deadline = Deadline::after(within);
    let ask_metrics = deadline.limit(connection.metrics_of(session.endpoint()));
    let ((state, member), metrics) =
        join(ask_requests(session, token, deadline), ask_metrics).await;

    // Behind a balancer, the metrics can come from another member, so compare the IDs. There is no
    // ID if the requests were refused or late, as they can be during a defragmentation.
    let is_defragmenting = metrics.flatten().is_some_and(|metrics| {
        metrics.shows_defragmentation() && (member.is_none() || member == metrics.member())
    });
    match state? {
        MemberState::NoLeader => Some(MemberState::NoLeader),
        _ if is_defragmenting => Some(MemberState::Defragmenting),
        state => Some(state),
    }
}

/// The member's state as the three probes show it, and its ID if a response has it.
async fn ask_requests(
    session: &Session,
    token: Option<HeaderValue>,
    deadline: Deadline,
) -> (Option<MemberState>, Option<u64>) {
    let ask_status =
        session.ask::<_, PbStatusResponse>(rpc::STATUS_WITH_LEADER, (), token.clone(), deadline);
    // Also request the member's local member list, which needs neither a quorum nor the store.
    let ask_members = session.ask::<_, PbMemberListResponse>(
        rpc::MEMBER_LIST,
        MemberListRequest::default(),
        token.clone(),
        deadline,
    );
    let (status, members) = join(ask_status, ask_members).await;

    let header = match (&status, &members) {
        (Ok(status), _) => status.header,
        (_, Ok(members)) => members.header,
        _ => None,
    };
    let state = find_state(session, token, deadline, status, members).await;
    (state, header.map(|header| header.member_id))
}

/// Derives the state from the first two probes, and sends the small read if they leave it open.
async fn find_state(
    session: &Session,
    token: Option<HeaderValue>,
    deadline: Deadline,
    status: Result<PbStatusResponse, Box<CallError>>,
    members: Result<PbMemberListResponse, Box<CallError>>,
) -> Option<MemberState> {
    let is_late = |error: &CallError| matches!(error.failure, Failure::Deadline { .. });
    let is_proxy = members.as_ref().is_ok_and(is_of_proxy);
    let state = match status {
        Ok(status) => MemberState::of(&status),
        Err(error) => match error.failure {
            Failure::Status(_) if error.is(ServerError::NoLeader) => MemberState::NoLeader,
            _ if is_proxy && !error.refuses_request() => return Some(MemberState::ProxyAlone),
            Failure::Deadline { .. } if members.as_ref().is_err_and(|it| is_late(it)) => {
                return Some(MemberState::Silent);
            }
            // Only the status timed out, so the member is alive. Its store may be locked, as during
            // a large deletion.
            Failure::Deadline { .. } => return Some(MemberState::Busy),
            // The member checks for a leader before it checks the user, so any other refusal means
            // that it has one.
            Failure::Status(_) => MemberState::Undecided { behind: 0, applied: 0 },
            _ => return None,
        },
    };
    if matches!(state, MemberState::NoLeader | MemberState::Busy) {
        return Some(state);
    }

    let request = RangeRequest::for_health_key(false);
    let read = session.ask::<_, PbRangeResponse>(rpc::RANGE, request, token, deadline);
    // A refusal, such as a missing permission, also proves a quorum, because it comes only after
    // the cluster has agreed.
    let agrees = match read.await {
        Ok(_) => true,
        Err(error) => {
            matches!(&error.failure, Failure::Status(status) if !is_server_timeout(status))
        }
    };

    let is_alone = members.is_ok_and(|known| {
        let voters = known.members.iter().filter(|member| !member.is_learner);
        voters.count() == 1 && !is_proxy
    });
    Some(if agrees || is_alone { MemberState::Busy } else { state })
}

/// Waits until the session's messages have not moved for the time that `limit` allows, or until
/// `latest`. Returns the deadline that has ended.
async fn run_out(mut limit: Deadline, latest: Deadline, session: &Session) -> Deadline {
    loop {
        tokio::select! {
            biased;
            () = latest.over() => return latest,
            () = limit.over() => {}
        }
        if let Some(moved) = session.transfer.last_progress() {
            limit = limit.restarted_at(moved);
        }
        if limit.left() == Some(Duration::ZERO) {
            return limit;
        }
    }
}

impl Connection {
    /// Waits for a call, and keeps probing the member's state if the call is slow. While the member
    /// makes progress or large messages keep moving, a soft deadline is multiplied by
    /// `TIMEOUT_FACTOR`, or by `LONG_TIMEOUT_FACTOR` for a long call. Drop-in mode only waits.
    pub(crate) async fn wait_for_call<T>(
        &self,
        rpc: Rpc,
        session: &Session,
        token: &Token,
        deadline: Deadline,
        call: impl Future<Output = Result<T, CallError>>,
    ) -> Result<T, CallError> {
        if !self.is_native() {
            return call.await;
        }

        let mut call = pin!(call);
        let mut pause = self.slow_call_threshold();
        let slow_since = Instant::now() + pause;
        let mut found = None::<MemberState>;
        let times = if rpc.is_long { LONG_TIMEOUT_FACTOR } else { TIMEOUT_FACTOR };
        let latest = Deadline::after(deadline.allowed().saturating_mul(times));
        let mut limit = deadline;

        loop {
            let request = async {
                Deadline::after(pause).over().await;
                // A distant member gets more time, but its result must come before the timeout.
                let within = self.side_timeout(pause).min(deadline.allowed() / 2).max(pause);
                // Boxed to keep the future small, because most calls finish before this probe.
                let state = Box::pin(ask(self, session, token.value.clone(), within)).await;

                // On a narrow link, the probes wait behind large messages, and so prove nothing.
                let is_moving = session
                    .transfer
                    .last_progress()
                    .is_some_and(|time| time > slow_since && time.elapsed() < LONGEST_GAP);
                if is_moving && state != Some(MemberState::Busy) { None } else { state }
            };
            tokio::select! {
                biased;
                answer = &mut call => return answer.map_err(|error| error.with_state(found)),
                limit = run_out(limit, latest, session), if deadline.is_soft() => {
                    return Err(session.timeout(rpc, limit, true).with_state(found));
                }
                state = request => if let Some(state) = state {
                    let state = state.after(found);
                    limit = if state.is_progress(found, rpc.access) { latest } else { deadline };
                    found = Some(state);
                    self.report_waiting(rpc, &state.description());
                }
            }
            pause = INTERVAL;
        }
    }

    /// Prints why a call takes long, each reason once.
    pub(crate) fn report_waiting(&self, rpc: Rpc, reason: &str) {
        if self.record_message(reason) {
            // A few calls are named by a noun, such as "the transaction".
            let verb = if rpc.doing.starts_with("the ") { "waiting for " } else { "" };
            let line = format!("still {verb}{}: {reason}", rpc.doing);
            self.shared.reporter.status(&line);
        }
    }

    /// How long to wait for a response before probing the member. Leaves enough time to notice that
    /// the member is silent.
    pub(crate) fn slow_call_threshold(&self) -> Duration {
        let third = self.deadline.left().map_or(Duration::MAX, |left| left / 3);
        (self.dial_timeout() / 2).min(third)
    }
}
