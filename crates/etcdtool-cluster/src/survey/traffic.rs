//! Shows from two samples of a follower's metrics that none of its connected peers is frozen, or
//! cut off from the leader.
//!
//! A connection to a frozen peer stays active for 5 seconds, or forever from etcd 3.5.0 up to
//! 3.5.36, 3.6.17 and 3.7.4. But every running member sends link heartbeats to each peer at a fixed
//! rate. The metrics have only their sum over all peers. A follower sends nothing else to another
//! follower, so the bytes that it sends there are one peer's share.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::links::CONNECTED;
use crate::metrics::Sample;

/// The bytes from each peer. Link heartbeats name no sender, so they count as `From="0"`.
pub(super) const RECEIVED: &str = "etcd_network_peer_received_bytes_total";
const SENT: &str = "etcd_network_peer_sent_bytes_total";
/// The time between two link heartbeats: a third of etcd's read timeout of 5 seconds.
const HEARTBEAT_SECONDS: f64 = 5.0 / 3.0;

/// A member's connections, and its traffic since its start.
#[derive(Clone, Debug)]
pub(crate) struct Traffic {
    pub(crate) member: u64,
    leader: u64,
    /// The bytes sent to each connected peer, by member ID.
    sent: BTreeMap<u64, f64>,
    /// The bytes of the link heartbeats from all peers.
    received: f64,
    /// The bytes of raft messages from peers other than the leader. Such a peer sends them only to
    /// ask for votes, after it has lost its leader.
    campaigns: f64,
    /// Whether a peer may run an older version of etcd. Its heartbeats are then larger, and could
    /// make up for a frozen peer's missing heartbeats.
    pub(crate) has_older_peer: bool,
}

impl Traffic {
    /// Reads the sample of `member`. `listed` has the IDs of all members.
    pub(super) fn new(
        sample: &Sample,
        member: u64,
        leader: u64,
        listed: impl Iterator<Item = u64>,
    ) -> Self {
        let value = |name, key, id| sample.value_for_member(name, key, id);
        let peers: Vec<_> = listed.filter(|id| value(CONNECTED, "Remote", *id) > 0.0).collect();
        let followers = peers.iter().filter(|id| **id != leader);

        // The cluster's version is the lowest of its members.
        let lowest = minor_version(sample.current_label("etcd_cluster_version", "cluster_version"));
        let own = minor_version(sample.current_label("etcd_server_version", "server_version"));
        Self {
            member,
            leader,
            sent: peers.iter().map(|id| (*id, value(SENT, "To", *id))).collect(),
            received: value(RECEIVED, "From", 0),
            campaigns: followers.map(|id| value(RECEIVED, "From", *id)).sum(),
            has_older_peer: lowest.is_none() || lowest != own,
        }
    }

    pub(crate) fn is_connected_to(&self, id: u64) -> bool {
        self.sent.contains_key(&id)
    }

    /// The time until a second sample: 6 seconds with two peers, and longer with more. Each peer's
    /// count can be off by one heartbeat, and together these must stay within half a share.
    pub(crate) fn time_to_compare(&self) -> Duration {
        let heartbeats = (2 * self.sent.len()).saturating_sub(1);
        Duration::from_secs((heartbeats as f64 * HEARTBEAT_SECONDS) as u64 + 1)
    }

    /// Whether the same peers are still connected, all of them have kept sending heartbeats, and
    /// none has asked for votes.
    pub(crate) fn shows_all_peers_since(&self, earlier: &Self) -> bool {
        let is_comparable = self.member == earlier.member
            && self.leader == earlier.leader
            && self.sent.keys().eq(earlier.sent.keys())
            && !self.has_older_peer
            && !earlier.has_older_peer;
        if !is_comparable || self.campaigns > earlier.campaigns {
            return false;
        }

        let mut share = 0.0_f64;
        for ((id, sent), sent_earlier) in self.sent.iter().zip(earlier.sent.values()) {
            if *id != self.leader {
                share = share.max(sent - sent_earlier);
            }
        }
        let needed = share * (self.sent.len() as f64 - 0.5);
        share > 0.0 && self.received - earlier.received >= needed
    }
}

/// The first two numbers of a version, such as `("3", "6")`.
fn minor_version(version: Option<&str>) -> Option<(&str, &str)> {
    let mut numbers = version?.split('.');
    Some((numbers.next()?, numbers.next()?))
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;

    fn traffic(peers: u64, sent: u64, received: u64, cluster_version: &str) -> Traffic {
        let text = sample(peers, sent, received, cluster_version);
        Traffic::new(&Sample::new(text, Instant::now()), 1, 2, 1..10)
    }

    /// The metrics of member 1 after it has sent `sent` heartbeats to each peer, and has received
    /// `received` from all. Member 2 leads.
    fn sample(peers: u64, sent: u64, received: u64, cluster_version: &str) -> String {
        let mut lines = vec![
            "etcd_cluster_version{cluster_version=\"3.0\"} 0".to_owned(),
            format!("etcd_cluster_version{{cluster_version=\"{cluster_version}\"}} 1"),
            "etcd_server_version{server_version=\"3.7.3\"} 1".to_owned(),
            format!("{RECEIVED}{{From=\"0\"}} {}", received * 4),
            format!("{RECEIVED}{{From=\"2\"}} {}", sent * 1000),
        ];
        for id in 2..2 + peers {
            let bytes = if id == 2 { sent * 1000 } else { sent * 4 };
            lines.push(format!("{CONNECTED}{{Local=\"1\",Remote=\"{id}\"}} 1"));
            lines.push(format!("{SENT}{{To=\"{id}\"}} {bytes}"));
        }
        lines.join("\n")
    }

    #[test]
    fn peer_that_asks_for_votes_is_cut_off_from_the_leader() {
        let with_votes = |heartbeats: u64, votes: u64| {
            let text = sample(2, heartbeats, 2 * heartbeats, "3.7")
                + &format!("\n{RECEIVED}{{From=\"3\"}} {votes}");
            Traffic::new(&Sample::new(text, Instant::now()), 1, 2, 1..10)
        };
        assert!(with_votes(14, 438).shows_all_peers_since(&with_votes(10, 438)));
        assert!(!with_votes(14, 512).shows_all_peers_since(&with_votes(10, 438)));
    }

    #[test]
    fn one_frozen_peer_is_detected_however_the_heartbeats_fall_between_the_samples() {
        for peers in 2..=8 {
            let start = traffic(peers, 0, 0, "3.7");
            let fewest = (start.time_to_compare().as_secs_f64() / HEARTBEAT_SECONDS) as u64;
            // A slow survey makes the time longer.
            for count in fewest..fewest + 5 {
                let sound = traffic(peers, count + 1, peers * count, "3.7");
                assert!(sound.shows_all_peers_since(&start), "{peers} {count}");
                let frozen = traffic(peers, count, (peers - 1) * (count + 1), "3.7");
                assert!(!frozen.shows_all_peers_since(&start), "{peers} {count}");
            }
        }
        assert_eq!(traffic(2, 0, 0, "3.7").time_to_compare().as_secs(), 6);
    }

    #[test]
    fn samples_that_cannot_be_compared_show_nothing() {
        let start = traffic(2, 10, 20, "3.7");
        let sound = traffic(2, 14, 28, "3.7");
        assert!(sound.shows_all_peers_since(&start));
        for (case, later) in [
            ("mixed versions", traffic(2, 14, 28, "3.6")),
            ("another peer", traffic(3, 14, 32, "3.7")),
            ("a restart", traffic(2, 1, 2, "3.7")),
            ("no heartbeats", start.clone()),
            ("another leader", Traffic { leader: 3, ..sound.clone() }),
            ("another follower", Traffic { member: 4, ..sound.clone() }),
        ] {
            assert!(!later.shows_all_peers_since(&start), "{case}");
        }
    }
}
