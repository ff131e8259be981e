//! Which failed calls are sent again. A write is sent again only if it was
//! certainly not applied. docs/scripting.md describes this for users.

use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use prost::Message;
use tokio::time::{sleep, timeout};
use tonic::Code;

use super::call_error::{CallError, Failure};
use crate::base::deadline::Deadline;
use crate::base::error::ServerError;
use crate::connection::open_session::OpenSession;
use crate::protocol::RangeRequest;
use crate::rpc::{self, Access, Rpc};

/// Retry limit and pause for calls that were refused because users or roles changed; the same as in
/// Go's client. Each change takes milliseconds, but many can come in a row.
const MAX_FOR_USERS: u32 = 100;
const PAUSE_FOR_USERS: Duration = Duration::from_millis(25);

/// A small read that is forwarded to the leader is first resent after this time without a response.
const LOST_AFTER: Duration = Duration::from_millis(500);

const MAX_MISSES: u32 = 64;
const MAX_PAUSE_FOR_MEMBER_MS: u64 = 8;

/// Errors that guarantee that nothing was applied: the member is starting, is overloaded, or has no
/// leader. `LeaderChanged` is among them because only reads wait for a leader, so only reads get
/// that error.
const NOT_APPLIED: [ServerError; 5] = [
    ServerError::NotCapable,
    ServerError::NoLeader,
    ServerError::LeaderChanged,
    ServerError::TooManyRequests,
    ServerError::ProposalDropped,
];

/// Where a call may be sent again after a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Retry {
    /// The failure is the result, or the call may have been applied.
    Never,
    /// At other endpoints only.
    Elsewhere,
    Anywhere,
}

pub(crate) fn after(rpc: Rpc, error: &CallError) -> Retry {
    let is_harmless = rpc.access == Access::Read || rpc.is_repeatable;
    match &error.failure {
        Failure::LogIn(error) => after(rpc::AUTHENTICATE, error),
        Failure::Dial(_) | Failure::Lost { sent: false, .. } => Retry::Anywhere,
        Failure::Lost { .. } if is_harmless => Retry::Anywhere,
        Failure::Http(status) if is_harmless && status.is_failure() => Retry::Anywhere,
        Failure::WrongCluster(_) | Failure::Deadline { .. } if is_harmless => Retry::Elsewhere,
        Failure::Status(status) => {
            if error.is(ServerError::Learner) {
                Retry::Elsewhere
            } else if NOT_APPLIED.into_iter().any(|it| error.is(it))
                || is_harmless && status.code() == Code::Unavailable
                || rpc == rpc::AUTHENTICATE && error.is(ServerError::UsersChanged)
            {
                Retry::Anywhere
            } else {
                Retry::Never
            }
        }
        _ => Retry::Never,
    }
}

/// Whether to resend on the same connection a request that reached the wrong member and had no
/// effect. That helps if a load balancer picks a member per request. Sleeps for a random time
/// first, because otherwise concurrent requests could keep hitting the same wrong members at a
/// round-robin balancer.
pub(crate) async fn pause_for_member(rpc: Rpc, error: &CallError, misses: u32) -> bool {
    let has_missed = match &error.failure {
        Failure::WrongMember(wrong) => rpc.access == Access::Read && wrong.is_of_same_cluster(),
        _ => error.is(ServerError::NotLeader),
    };
    if !has_missed || misses >= MAX_MISSES {
        return false;
    }
    sleep(Duration::from_millis(fastrand::u64(..MAX_PAUSE_FOR_MEMBER_MS))).await;
    true
}

/// Whether the call needs a leader: a write, or a linearizable read. `body` is the framed request.
pub(crate) fn needs_leader(rpc: Rpc, body: &[u8]) -> bool {
    if rpc.access == Access::Write {
        return rpc != rpc::DEFRAGMENT;
    }
    match range_request(rpc, body) {
        Some(range) => !range.serializable,
        None => rpc == rpc::AUTHENTICATE || rpc == rpc::TXN_WITHOUT_WRITES,
    }
}

/// Decodes the framed request, if the call reads keys outside a transaction.
pub(crate) fn range_request(rpc: Rpc, body: &[u8]) -> Option<RangeRequest> {
    if ![rpc::RANGE.path, rpc::RANGE_STREAM.path].contains(&rpc.path) {
        return None;
    }
    RangeRequest::decode(body.get(rpc::FRAME_HEAD..).unwrap_or_default()).ok()
}

/// Waits before retrying a call that was refused because users changed. Returns false if retries or
/// time have run out.
pub(crate) async fn pause_for_users(retries: u32, deadline: Deadline) -> bool {
    let pause = tokio::time::sleep(PAUSE_FOR_USERS);
    retries < MAX_FOR_USERS && deadline.limit(pause).await.is_some()
}

/// Resends a small request until one copy is answered. A request that a member forwards to the
/// leader is lost if the leader fails.
///
/// Each copy can add an entry to the raft log, so the interval doubles. A copy also waits for a
/// linearizable read, which returns as soon as the member has a working leader. Otherwise it would
/// be lost as well, and the next one would come long after the election.
pub(crate) async fn repeated<T, F: Future<Output = T>>(
    live: &OpenSession,
    request: impl Fn() -> F,
) -> T {
    let mut running = FuturesUnordered::new();
    let mut interval = LOST_AFTER;
    loop {
        running.push(request());
        let next_copy = async {
            sleep(interval).await;
            // Repeat the read, because a balancer can pass it to a frozen member, too.
            let read = || live.session.read_health_key(live.token.value.clone(), false);
            while timeout(interval.saturating_mul(2), read()).await.is_err() {}
        };
        tokio::select! {
            biased;
            Some(answer) = running.next() => return answer,
            () = next_copy => interval = interval.saturating_mul(2),
        }
    }
}

#[cfg(test)]
mod tests {
    use tonic::Status;

    use super::Retry::{Anywhere, Elsewhere, Never};
    use super::*;

    #[test]
    fn a_write_is_repeated_only_if_it_was_certainly_not_applied() {
        let lost = |sent| Failure::Lost { sent, message: String::new() };
        let status = |message| Failure::Status(Status::unavailable(message));
        for (failure, read, write) in [
            (lost(true), Anywhere, Never),
            (lost(false), Anywhere, Anywhere),
            (status("etcdserver: leader changed"), Anywhere, Anywhere),
            (status("etcdserver: no leader"), Anywhere, Anywhere),
            (status("etcdserver: too many requests"), Anywhere, Anywhere),
            (status("etcdserver: not capable"), Anywhere, Anywhere),
            (status("rpc not supported for learner"), Elsewhere, Elsewhere),
            (status("etcdserver: request timed out"), Anywhere, Never),
            (Failure::Status(Status::unknown("no leader")), Never, Never),
        ] {
            let error = CallError::local(rpc::TXN, failure);
            assert_eq!(after(rpc::MEMBER_LIST, &error), read, "{error}");
            assert_eq!(after(rpc::TXN, &error), write, "{error}");
            assert_eq!(after(rpc::TXN.repeatable(), &error), read, "{error}");
        }
        let log_in = CallError::local(rpc::AUTHENTICATE, lost(true));
        let log_in = CallError::local(rpc::TXN, Failure::LogIn(Box::new(log_in)));
        assert_eq!(after(rpc::TXN, &log_in), Anywhere);
    }

    #[test]
    fn serializable_reads_need_no_leader() {
        let range = |serializable| {
            let message = RangeRequest::for_health_key(serializable);
            [vec![0; rpc::FRAME_HEAD], message.encode_to_vec()].concat()
        };
        assert!(needs_leader(rpc::RANGE, &range(false)));
        assert!(!needs_leader(rpc::RANGE, &range(true)));
        assert!(needs_leader(rpc::TXN, &range(true)));
        assert!(!needs_leader(rpc::DEFRAGMENT, &[]));
        assert!(!needs_leader(rpc::STATUS, &[]));
    }
}
