//! Cuts m1 off from its peers, without a firewall. TLS hides the sender of a request from a proxy,
//! so the proxies look up the process that has opened a connection.

use std::collections::HashMap;
use std::fs;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread::sleep;
use std::time::Duration;

use crate::support::Proxy;

/// The proxies in front of the peer ports.
#[derive(Clone, Default)]
pub(super) struct PeerNetwork(Arc<Mutex<Option<Arc<Cut>>>>);

struct Cut {
    m1_pid: i32,
    proxy_ports: Vec<u16>,
    /// For the two ports of each connection so far, whether m1 has opened it.
    known: Mutex<HashMap<(u16, u16), bool>>,
}

/// The partition ends when this is dropped.
pub(super) struct Partition(PeerNetwork);

impl PeerNetwork {
    /// Starts a proxy for the member at `place`, and returns the proxy's URL.
    pub(super) fn proxy(&self, place: usize, listen_url: &str) -> String {
        let (scheme, address) = listen_url.split_once("://").unwrap();
        let network = self.clone();
        let proxy = Proxy::gated(address, move |port| {
            while network.is_blocked(port, place) {
                sleep(Duration::from_millis(200));
            }
        });
        format!("{scheme}://{}", proxy.endpoint())
    }

    pub(super) fn cut_off(&self, m1_pid: i32, proxy_urls: &[String]) -> Partition {
        let port = |url: &String| url.rsplit(':').next().unwrap().parse().unwrap();
        let proxy_ports = proxy_urls.iter().map(port).collect();
        *self.0.lock().unwrap() =
            Some(Arc::new(Cut { m1_pid, proxy_ports, known: Mutex::default() }));
        Partition(self.clone())
    }

    fn is_blocked(&self, client_port: u16, to_place: usize) -> bool {
        let Some(cut) = self.0.lock().unwrap().clone() else {
            return false;
        };
        to_place == 0 || cut.is_from_m1((client_port, cut.proxy_ports[to_place]))
    }
}

impl Cut {
    /// Holds no lock during the lookup, which searches all sockets of the machine. m1 keeps
    /// reconnecting, so its lookups could otherwise stall the connections between its peers.
    fn is_from_m1(&self, ports: (u16, u16)) -> bool {
        if let Some(&is_from_m1) = self.known.lock().unwrap().get(&ports) {
            return is_from_m1;
        }
        let is_from_m1 = has_socket(self.m1_pid, ports);
        *self.known.lock().unwrap().entry(ports).or_insert(is_from_m1)
    }
}

impl Drop for Partition {
    fn drop(&mut self) {
        *self.0.0.lock().unwrap() = None;
    }
}

/// Whether the process has the socket from the first port to the second.
fn has_socket(pid: i32, ports: (u16, u16)) -> bool {
    // The kernel can skip a line while other sockets close, so read again if the socket is missing.
    let Some(socket) = (0..3).find_map(|_| find_socket(ports)) else {
        return false;
    };
    let descriptors = fs::read_dir(format!("/proc/{pid}/fd")).into_iter().flatten().flatten();
    descriptors.flat_map(|it| fs::read_link(it.path())).any(|target| target == socket)
}

/// The socket between these ports, as a link in `/proc/PID/fd` names it.
fn find_socket((from, to): (u16, u16)) -> Option<PathBuf> {
    let (from, to) = (format!(":{from:04X}"), format!(":{to:04X}"));
    for line in fs::read_to_string("/proc/net/tcp").unwrap().lines() {
        // Tests leave thousands of closed sockets in the list, and splitting their lines is slow.
        if !line.contains(&from) {
            continue;
        }
        let columns = Vec::from_iter(line.split_whitespace());
        let (local, remote, inode) = (columns[1], columns[2], columns[9]);
        if local.ends_with(&from) && remote.ends_with(&to) {
            return Some(format!("socket:[{inode}]").into());
        }
    }
    None
}
