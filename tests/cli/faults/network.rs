//! The network between the members of a cluster. A partition isolates a member from the others, but
//! not from clients.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use super::sockets;
use crate::support::Proxy;

/// Proxies before the peer ports of the members.
#[derive(Clone, Default)]
pub(super) struct Network(Arc<Mutex<Option<Isolated>>>);

/// The isolated member.
struct Isolated {
    index: usize,
    pid: i32,
    /// Whether a connection from this port belongs to the member.
    ports: BTreeMap<u16, bool>,
}

/// The member is isolated until this is dropped. Data in transit arrives then.
pub(super) struct Partition(Network);

impl Network {
    /// Starts a proxy before the peer URL of this member.
    pub(super) fn proxy(&self, index: usize, url: &str) -> String {
        let network = self.clone();
        let wait = Duration::from_millis(5);
        let gate = move |port| {
            while network.is_blocked(index, port) {
                thread::sleep(wait);
            }
        };
        Proxy::gated(url, gate).url()
    }

    pub(super) fn partition(&self, index: usize, pid: i32) -> Partition {
        *self.0.lock().unwrap() = Some(Isolated { index, pid, ports: BTreeMap::new() });
        Partition(self.clone())
    }

    /// Whether a connection from this port to this member is blocked.
    fn is_blocked(&self, index: usize, port: u16) -> bool {
        let mut isolated = self.0.lock().unwrap();
        let Some(Isolated { index: isolated_index, pid, ports }) = &mut *isolated else {
            return false;
        };
        index == *isolated_index
            || *ports.entry(port).or_insert_with(|| sockets::is_from(*pid, port))
    }
}

impl Drop for Partition {
    fn drop(&mut self) {
        *(self.0).0.lock().unwrap() = None;
    }
}
