//! The network between the members of a cluster. A partition isolates a member from the others, but
//! not from clients.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};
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
    /// Whether a connection with this local and remote port belongs to the member.
    ownership: BTreeMap<(u16, u16), bool>,
}

/// The member is isolated until this is dropped. Data in transit arrives then.
pub(super) struct Partition(Network);

impl Network {
    /// Starts a proxy before the peer URL of this member.
    pub(super) fn proxy(&self, index: usize, url: &str) -> String {
        let network = self.clone();
        let own_port = Arc::new(OnceLock::new());
        let remote = Arc::clone(&own_port);
        let gate = move |local| {
            while network.is_blocked(index, (local, *remote.wait())) {
                thread::sleep(Duration::from_millis(5));
            }
        };

        let url = Proxy::gated(url, gate).url();
        own_port.set(url.rsplit(':').next().unwrap().parse().unwrap()).unwrap();
        url
    }

    pub(super) fn partition(&self, index: usize, pid: i32) -> Partition {
        let ownership = sockets::ownership(pid);
        *self.0.lock().unwrap() = Some(Isolated { index, pid, ownership });
        Partition(self.clone())
    }

    /// Whether a connection to this member is blocked, given its local and its remote port.
    fn is_blocked(&self, index: usize, ports: (u16, u16)) -> bool {
        let (pid, known) = match &*self.0.lock().unwrap() {
            None => return false,
            Some(isolated) if isolated.index == index => return true,
            Some(isolated) => (isolated.pid, isolated.ownership.get(&ports).copied()),
        };
        if let Some(is_owned) = known {
            return is_owned;
        }

        // Read /proc without the lock, because stalling all links can cost the leader its quorum.
        let Some(is_owned) = sockets::ownership(pid).remove(&ports) else {
            return false;
        };
        if let Some(isolated) = &mut *self.0.lock().unwrap()
            && isolated.pid == pid
        {
            isolated.ownership.insert(ports, is_owned);
        }
        is_owned
    }
}

impl Drop for Partition {
    fn drop(&mut self) {
        *(self.0).0.lock().unwrap() = None;
    }
}
