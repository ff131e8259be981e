//! The connections that a member has opened to its peers, as its own metrics report them.
//!
//! A member that does not listen at its peer URL keeps working over the connections that it opens
//! itself. Two such members cannot talk to each other, which shows only when a third one fails.

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::base::error::Stage;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint};
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use crate::Id;
use crate::metrics::{Sample, label};

/// This metric can only show that a connection is closed, because it stays 1 for a frozen member:
/// for up to 5 seconds, or indefinitely from etcd 3.5.0 up to 3.5.36, 3.6.17 and 3.7.4.
pub(crate) const CONNECTED: &str = "etcd_network_active_peers";

/// Longer than the pause between a member's attempts to connect to a peer.
const PAUSE: Duration = Duration::from_millis(200);
/// How long peers get to connect to a member that has just started.
const TIME_TO_CONNECT: Duration = Duration::from_secs(3);
const METRICS_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Links {
    /// The hex IDs of the peers that were connected in any sample.
    pub(crate) connected: BTreeSet<String>,
    /// Whether there were two samples, so that a missing link has lasted.
    pub(crate) has_two_samples: bool,
}

impl Links {
    /// `None` if a sample reports no link at all, because an absent link then proves nothing.
    pub(crate) fn new(first: Option<&Sample>, last: &Sample) -> Option<Self> {
        let mut connected = BTreeSet::new();
        for sample in first.into_iter().chain([last]) {
            sample.value(CONNECTED)?;
            for (labels, value) in sample.series(CONNECTED) {
                let peer = label(labels, "Remote")?;
                if value > 0.0 {
                    connected.insert(peer.to_owned());
                }
            }
        }
        Some(Self { connected, has_two_samples: first.is_some() })
    }

    /// Whether the member has opened a connection to `peer`.
    pub(crate) fn reaches(&self, peer: Id) -> bool {
        self.connected.contains(&peer.to_string())
    }
}

/// Whether two members can talk to each other, given whether each has a connection to the other.
/// One direction is enough. `None` means unknown.
pub(crate) fn are_linked(there: Option<bool>, back: Option<bool>) -> Option<bool> {
    match (there, back) {
        (Some(true), _) | (_, Some(true)) => Some(true),
        (Some(false), Some(false)) => Some(false),
        _ => None,
    }
}

/// Whether the members at `peers` keep reporting that none of them can connect to the member `id`.
/// False without their metrics, with a warning if those have timed out.
pub async fn is_closed_to_peers(id: u64, peers: &[Endpoint], connector: &Connector) -> bool {
    let id = format!("{id:x}");
    let limit = Deadline::after(TIME_TO_CONNECT);
    let mut was_connected = false;
    loop {
        let take = async |connection: Connection| Sample::take(&connection).await;
        let samples =
            connector.ask_each_within(Deadline::after(METRICS_TIMEOUT), peers, take).await;
        let reports: Vec<_> = samples
            .iter()
            .filter_map(|(_, sample)| Links::new(None, sample.as_ref().ok()?))
            .collect();
        if reports.is_empty() {
            // Warn only of a timeout, because other errors usually mean that the address serves no
            // metrics.
            let errors = samples.iter().filter_map(|(_, sample)| sample.as_ref().err());
            if errors.flat_map(|error| error.causes()).any(|cause| cause.stage == Stage::Timeout) {
                connector.reporter().warn_always_once(
                    "could not check whether the other members can connect to the learner: reading their metrics timed out",
                );
            }
            return false;
        }

        // Wait for a second report, because an incoming connection briefly sets the metric, too.
        let is_connected = reports.iter().any(|links| links.connected.contains(&id));
        if is_connected && was_connected {
            return false;
        }
        if !is_connected && limit.left() == Some(Duration::ZERO) {
            return true;
        }
        was_connected = is_connected;
        sleep(PAUSE).await;
    }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;

    fn sample(links: &[(&str, u8)]) -> Sample {
        let lines = links
            .iter()
            .map(|(id, value)| format!("{CONNECTED}{{Local=\"1\",Remote=\"{id}\"}} {value}\n"));
        Sample::new(lines.collect(), Instant::now())
    }

    #[test]
    fn link_is_missing_only_if_both_samples_show_that() {
        let first = sample(&[("a", 1), ("b", 0), ("c", 0)]);
        let last = sample(&[("a", 0), ("b", 1), ("c", 0)]);
        assert_eq!(Vec::from_iter(Links::new(Some(&first), &last).unwrap().connected), ["a", "b"]);
        assert!(Links::new(Some(&sample(&[])), &last).is_none());
    }
}
