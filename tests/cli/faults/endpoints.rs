//! Broken endpoints on loopback.

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::time::Duration;

use rustix::process::Signal;
use tokio::net::{TcpListener, TcpSocket};
use tokio::runtime::Runtime;

use crate::support::signal;

/// A port that refuses connections. The socket is bound, so that no other process can use the port.
pub(crate) struct Refusing(TcpSocket);

impl Refusing {
    pub(crate) fn new() -> Self {
        Self(bound())
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.0.local_addr().unwrap())
    }
}

/// An endpoint that drops packets, like a firewall: a listener with a full queue that never
/// accepts.
pub(crate) struct BlackHole {
    address: SocketAddr,
    _listener: TcpListener,
    _queue: Vec<TcpStream>,
    _runtime: Runtime,
}

/// Connecting to a queue with free places takes less on loopback.
const QUEUED_WITHIN: Duration = Duration::from_millis(300);

impl BlackHole {
    pub(crate) fn new() -> Self {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_io().build().unwrap();
        let context = runtime.enter();
        // The standard library has no parameter for the length of the queue.
        let listener = bound().listen(0).unwrap();
        drop(context);
        let address = listener.local_addr().unwrap();
        let queue = std::iter::from_fn(|| TcpStream::connect_timeout(&address, QUEUED_WITHIN).ok());
        Self { _queue: queue.collect(), address, _listener: listener, _runtime: runtime }
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }
}

fn bound() -> TcpSocket {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
    socket
}

/// A member that is stopped until this is dropped. The kernel still accepts connections.
pub(crate) struct Frozen(i32);

impl Frozen {
    pub(crate) fn member(pid: i32) -> Self {
        signal(pid, Signal::STOP);
        Self(pid)
    }
}

impl Drop for Frozen {
    fn drop(&mut self) {
        signal(self.0, Signal::CONT);
    }
}
