//! Whether the leader hands over before it is defragmented. A handover can drop writes in flight
//! and restarts every TTL, so it is worth that only if a lease could expire.

use std::time::Duration;

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::lease::{list_leases, time_to_live};
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connection, Connector};
use futures_util::future::join_all;

use super::{DefragTarget, id};
use crate::alarms::alarms;

/// A leader that renews no leases for longer than this can let short ones expire.
const LONG_DEFRAGMENTATION: Duration = Duration::from_secs(1);
/// About the number of bytes that etcd copies in a second.
const BYTES_PER_SECOND: u32 = 100_000_000;
/// A lease is at risk if its TTL is at most this many pauses, because the pause is an estimate and
/// its client may renew it late.
const PAUSES_AT_RISK: u32 = 10;
/// More leases are not looked up one by one.
const MAX_LEASES: usize = 1000;

impl DefragTarget {
    /// Whether the member, which has this status now, should give up the leadership. `slowest` is
    /// the longest request of the earlier members in this run, if any was timed.
    pub async fn should_hand_over(
        &self,
        status: &PbStatusResponse,
        slowest: Option<Duration>,
        connector: &Connector,
    ) -> bool {
        let Some(pause) = long_pause(status, slowest) else {
            return false;
        };
        let leader = connector.connection_to([self.endpoint.clone()], connector.fresh_deadline());
        may_have_lease_within(pause.saturating_mul(PAUSES_AT_RISK), &leader).await
    }
}

/// How long the member is expected to renew no lease, if it is a leader that would be away for long
/// and may hand over.
fn long_pause(status: &PbStatusResponse, slowest: Option<Duration>) -> Option<Duration> {
    // The successor could be the damaged member, whose data a lagging member would then copy.
    let is_corrupt = alarms(&status.errors).iter().any(|alarm| alarm.kind == AlarmKind::Corrupt);
    if status.leader != id(status) || is_corrupt {
        return None;
    }
    let by_size = Duration::from_secs(status.db_size_in_use.unsigned_abs()) / BYTES_PER_SECOND;
    let pause = slowest.unwrap_or(by_size);
    (pause > LONG_DEFRAGMENTATION).then_some(pause)
}

/// False only if the granted TTL of every lease is known to be longer than `ttl`.
async fn may_have_lease_within(ttl: Duration, leader: &Connection) -> bool {
    let Ok(listed) = list_leases(leader).await else {
        return true;
    };
    if listed.leases.len() > MAX_LEASES {
        return true;
    }
    let lookups = listed.leases.iter().map(|lease| time_to_live(leader, lease.id, false));
    join_all(lookups).await.into_iter().any(|found| match found {
        // A negative time means that the lease has ended since it was listed.
        Ok(lease) => lease.ttl >= 0 && Duration::from_secs(lease.granted_ttl.unsigned_abs()) <= ttl,
        Err(_) => true,
    })
}

#[cfg(test)]
mod tests {
    use etcd_client::proto::PbResponseHeader;

    use super::*;

    #[test]
    fn leader_hands_over_only_if_it_would_be_away_for_long() {
        let leader = |megabytes: i64| PbStatusResponse {
            header: Some(PbResponseHeader { member_id: 7, ..PbResponseHeader::default() }),
            leader: 7,
            db_size: 2_000_000_000,
            db_size_in_use: megabytes * 1_000_000,
            ..PbStatusResponse::default()
        };
        for (megabytes, slowest_ms, expected) in
            [(100, None, false), (101, None, true), (900, Some(1000), false), (1, Some(1001), true)]
        {
            let slowest = slowest_ms.map(Duration::from_millis);
            assert_eq!(long_pause(&leader(megabytes), slowest).is_some(), expected, "{megabytes}");
        }

        assert!(long_pause(&PbStatusResponse { leader: 8, ..leader(900) }, None).is_none());
        assert_eq!(long_pause(&leader(250), None), Some(Duration::from_millis(2500)));
        for (alarm, expected) in [("CORRUPT", false), ("NOSPACE", true)] {
            let errors = vec![format!("memberID:8 alarm:{alarm}")];
            let status = PbStatusResponse { errors, ..leader(900) };
            assert_eq!(long_pause(&status, None).is_some(), expected, "{alarm}");
        }
    }
}
