//! Tracks the other members that a log mentions, and the connection to each.

use super::entry::{Entry, seconds};
use super::{LogEvent, LogOutput, Side};

pub(super) const MAX_PEERS: usize = 64;

impl LogOutput {
    pub(super) fn add_peer(&mut self, event: LogEvent, entry: &Entry<'_>) -> Option<()> {
        let id = entry.peer()?;
        if event == LogEvent::PeerUnlisted {
            self.transfers.remove(&Some(id.clone()));
            self.peers.remove(&id);
            return Some(());
        }

        if self.peers.len() >= MAX_PEERS && !self.peers.contains_key(&id) {
            return None;
        }
        let peer = self.peers.entry(id).or_default();

        match event {
            LogEvent::PeerListed => {
                let in_text =
                    || Some(entry.between("[", "]")?.split(' ').map(str::to_owned).collect());
                peer.urls = entry.field_ending("peer-urls").or_else(in_text)?;
            }
            LogEvent::PeerActive => {
                peer.is_active = true;
                peer.events.clear();
                peer.last_dial = None;
            }
            LogEvent::PeerInactive => {
                peer.is_active &= !entry.message.contains("became inactive");
                if entry.message.contains("dial tcp") {
                    peer.last_dial.get_or_insert_default().add(entry.time, 0.0, &entry.message);
                }
            }
            _ => {
                let drift = seconds(entry, "clock-drift", ("too high [", " "));
                let tally = peer.events.entry(event).or_default();
                tally.add(entry.time, drift, &entry.message);
                self.incidents.add_event(event, entry.time, 0.0, &entry.message);
            }
        }
        Some(())
    }

    /// Drops the warnings that a working connection to a peer disproves.
    pub(super) fn forget_peer_faults(&mut self) {
        self.refusals.retain(|it, _| it.side == Side::Client);
        self.events.remove(&LogEvent::Unresolved);
    }
}
