//! Makes sure that a request for one member is answered by that member.
//!
//! An address does not identify a member: behind a load balancer each connection can reach a
//! different one, and a member that has lost its data can start a new cluster with its old member
//! ID. So an [`Endpoint`](crate::Endpoint) can name the member that must answer. The endpoint is
//! redialled until that member answers, and `session.rs` checks the header of each response.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use prost::encoding::{WireType, decode_key, decode_varint};
use tokio::time::timeout;

use crate::base::member_id::MemberId;
use crate::rpc::FRAME_HEAD;

/// How long to wait for an attempt before starting the next round, because it may have reached a
/// frozen member.
const SLOW: Duration = Duration::from_millis(500);

impl MemberId {
    /// Reads the IDs from the first bytes of a response, where they are the first fields of the
    /// header. The header is nested `depth` messages deep. The member ID can be 0.
    pub(crate) fn in_response(frame: &[u8], depth: usize) -> Option<Self> {
        let mut rest = frame.get(FRAME_HEAD..)?;
        let mut field = |number: u32, kind: WireType| {
            let is_next = decode_key(&mut rest).ok()? == (number, kind);
            is_next.then(|| decode_varint(&mut rest).ok())?
        };
        for _ in 0..depth {
            field(1, WireType::LengthDelimited)?;
        }
        let cluster = field(1, WireType::Varint).filter(|id| *id != 0)?;
        let member = field(2, WireType::Varint).unwrap_or(0);
        Some(Self { cluster, member })
    }
}

/// A response from another member than the one that the request was for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrongMember {
    pub(crate) wanted: MemberId,
    pub(crate) found: MemberId,
}

impl WrongMember {
    pub(crate) const HINT: &str = "add the member's own address to --endpoints, or map its advertised one with --endpoint-map";

    /// Whether the wrong member is in the right cluster, so that a load balancer may have picked
    /// it.
    pub(crate) fn is_of_same_cluster(self) -> bool {
        self.wanted.cluster == self.found.cluster
    }

    pub fn reason(self) -> String {
        if self.is_of_same_cluster() {
            let wanted = self.wanted.member;
            format!(
                "member {wanted:x} cannot be reached from here: another member responded instead"
            )
        } else {
            let cluster = self.found.cluster;
            format!("a member of another cluster ({cluster:x}) responded")
        }
    }
}

/// A group of attempts that start together.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Round {
    First,
    /// The first attempt hangs, or has reached a wrong member.
    Retry,
    /// A wrong member has responded, so find out whether the address leads to any other.
    FindBalancer,
    /// The address leads to several members.
    SearchBalancer,
}

impl Round {
    /// The groups grow so that concurrent searches do not keep alternating at a round-robin
    /// balancer. With seven members picked at random, one search in 19,000 misses its member.
    fn attempts(self) -> usize {
        match self {
            Self::First => 1,
            Self::Retry => 3,
            Self::FindBalancer => 12,
            Self::SearchBalancer => 48,
        }
    }

    /// Whether the results so far call for this round. An attempt that hangs may have reached one
    /// more member.
    fn is_useful(self, wrong_members: usize, has_hanging_attempt: bool) -> bool {
        match self {
            Self::First => true,
            Self::Retry => wrong_members > 0 || has_hanging_attempt,
            Self::FindBalancer => wrong_members > 0,
            Self::SearchBalancer => wrong_members + usize::from(has_hanging_attempt) > 1,
        }
    }
}

/// Repeats `attempt` while the wrong members answer, or once if it hangs. `other` returns the wrong
/// member's ID for an error. Gives up early if the same member always answers, because then there
/// is no load balancer.
pub(crate) async fn search<T, E, F: Future<Output = Result<T, E>>>(
    attempt: impl Fn() -> F,
    other: impl Fn(&E) -> Option<u64>,
) -> Result<T, E> {
    let mut running = FuturesUnordered::new();
    let mut others = BTreeSet::new();
    let mut rounds =
        [Round::First, Round::Retry, Round::FindBalancer, Round::SearchBalancer].into_iter();
    let mut failure = None;

    loop {
        let next = rounds.next().filter(|round| round.is_useful(others.len(), !running.is_empty()));
        if let Some(round) = next {
            running.extend(
                (0..round.attempts()).map(|_| attempt().map(move |result| (round, result))),
            );
        } else if running.is_empty()
            && let Some(error) = failure.take()
        {
            return Err(error);
        }

        while let Ok(Some((round, result))) = timeout(SLOW, running.next()).await {
            let error = match result {
                Ok(found) => return Ok(found),
                Err(error) => error,
            };
            let member = other(&error);
            // The first attempt failed, and no attempt has reached a wrong member. Give up without
            // waiting for the later attempts, which have already had time to succeed.
            if round == Round::First && member.is_none() && others.is_empty() {
                return Err(error);
            }
            // Prefer a wrong member's answer as the error, because it explains more than a plain
            // failure.
            if member.is_some() || others.is_empty() {
                failure = Some(error);
            }
            others.extend(member);
        }
    }
}

#[cfg(test)]
mod tests {
    use etcd_client::proto::PbResponseHeader;
    use std::cell::Cell;

    use etcd_client::proto::PbPutResponse;
    use prost::Message;

    use super::*;

    #[test]
    fn ids_are_found_in_a_response() {
        let response = |header| {
            let message = PbPutResponse { header, prev_kv: None };
            [vec![0; FRAME_HEAD], message.encode_to_vec()].concat()
        };
        let header =
            PbResponseHeader { cluster_id: u64::MAX - 1, member_id: 7, ..Default::default() };
        let bytes = response(Some(header));
        let expected = MemberId::new(u64::MAX - 1, 7);
        assert_eq!(MemberId::in_response(&bytes, 1), expected);
        assert_eq!(MemberId::in_response(&bytes, 2), None);
        for bytes in [response(None), vec![1; 80], vec![0; 80]] {
            assert_eq!(MemberId::in_response(&bytes, 1), None, "{bytes:?}");
        }
    }

    const WANTED: u64 = 1;
    const DOWN: u64 = 100;
    const FROZEN: u64 = 101;

    /// Searches at a balancer that takes these members in turn. Returns the result and the number
    /// of attempts.
    async fn search_among(members: &[u64]) -> (Result<(), u64>, usize) {
        let count = Cell::new(0);
        let attempt = || {
            let member = members[count.replace(count.get() + 1) % members.len()];
            async move {
                if member == FROZEN {
                    tokio::time::sleep(Duration::from_secs(2)).await;
                }
                if member == WANTED { Ok(()) } else { Err(member) }
            }
        };
        let result = search(attempt, |member| (*member < DOWN).then_some(*member)).await;
        (result, count.get())
    }

    #[tokio::test(start_paused = true)]
    async fn attempts_are_repeated_only_while_a_balancer_is_likely() {
        for (members, expected) in [
            (&[WANTED][..], (Ok(()), 1)),
            (&[DOWN], (Err(DOWN), 1)),
            (&[FROZEN], (Err(FROZEN), 4)),
            (&[2], (Err(2), 16)),
            (&[2, 3, WANTED], (Ok(()), 4)),
            (&[FROZEN, 2, WANTED], (Ok(()), 4)),
            (&[2, 3, 4, 5, WANTED], (Ok(()), 16)),
            (&[2, FROZEN], (Err(2), 64)),
        ] {
            assert_eq!(search_among(members).await, expected, "{members:?}");
        }
    }
}
