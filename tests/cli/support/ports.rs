//! Free ports. No two tests get the same one, also in test runs at the same time.

use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream, UdpSocket};
use std::ops::Range;
use std::os::fd::OwnedFd;
use std::sync::Mutex;

use tokio::net::TcpSocket;

/// Above the ports that a playground or `snapshot replay` picks, and below the kernel's ephemeral
/// ones. So no other program takes a port before its member listens, or while it restarts.
const PORTS: Range<u16> = 20_000..32_000;
/// A run reserves this number of ports at a time, and at most a third of all.
const BLOCK: u16 = 100;
const MAX_BLOCKS: usize = 40;

struct Reserved {
    /// The first port of each block, and a UDP socket at it: the mark for other runs, which ends
    /// with this process.
    blocks: Vec<(u16, UdpSocket)>,
    /// The ports of the last block that no test has got yet.
    unused: Range<u16>,
}

static RESERVED: Mutex<Reserved> = Mutex::new(Reserved { blocks: Vec::new(), unused: 0..0 });

impl Reserved {
    /// Goes on to a new block, or to the one that was used longest ago.
    fn next_block(&mut self) {
        let reserve = |port| Some((port, UdpSocket::bind(("127.0.0.1", port)).ok()?));
        let mut firsts = PORTS.step_by(BLOCK.into());
        let new = (self.blocks.len() < MAX_BLOCKS).then(|| firsts.find_map(reserve));
        let block = new.flatten().unwrap_or_else(|| {
            assert!(!self.blocks.is_empty(), "other test runs have all ports");
            self.blocks.remove(0)
        });
        self.unused = block.0..block.0 + BLOCK;
        self.blocks.push(block);
    }
}

/// Returns the first of `count` consecutive free ports.
pub(crate) fn free_ports(count: u16) -> u16 {
    let mut reserved = RESERVED.lock().unwrap();
    loop {
        if reserved.unused.len() < count.into() {
            reserved.next_block();
        }
        let base = reserved.unused.start;
        reserved.unused.start += count;
        if (base..base + count).all(is_free) {
            return base;
        }
    }
}

/// The socket does not listen: a child that another thread starts meanwhile has a copy of it until
/// its `exec`, and a copy that listens would keep the port from its member.
fn is_free(port: u16) -> bool {
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_reuseaddr(true).unwrap();
    socket.bind((Ipv4Addr::LOCALHOST, port).into()).is_ok()
}

/// Returns a loopback URL with a free port.
pub(crate) fn free_url() -> String {
    format!("http://127.0.0.1:{}", free_ports(1))
}

/// Frees the port of a listener at once. Dropping the listener is not enough: a child that another
/// test has just forked has a copy of the socket, which listens until the child's `exec`.
pub(crate) fn stop_listening(listener: TcpListener) {
    TcpStream::from(OwnedFd::from(listener)).shutdown(Shutdown::Both).unwrap();
}
