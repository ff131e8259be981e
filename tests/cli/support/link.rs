//! A distant link on loopback: a TCP relay with a round trip and an optional rate.

use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// How much data may queue for a link with a rate, as in a router. The rest waits in the sender's
/// socket.
const QUEUE: Duration = Duration::from_millis(50);

/// Runs until the test run ends.
pub(crate) struct Link {
    address: SocketAddr,
    connections: Arc<AtomicUsize>,
}

impl Link {
    /// A new connection waits one more round trip, as for TCP's handshake, although the client's
    /// `connect` returns at once, as with `ssh -L`. All connections share the rate of each
    /// direction.
    pub(crate) fn new(endpoint: &str, round_trip: Duration, bytes_per_second: Option<u64>) -> Self {
        let target = endpoint.split_once("://").map_or(endpoint, |(_, rest)| rest).to_owned();
        let up = Direction::new(round_trip / 2, bytes_per_second);
        let down = Direction::new(round_trip / 2, bytes_per_second);
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let link = Self { address: listener.local_addr().unwrap(), connections: Arc::default() };

        let connections = Arc::clone(&link.connections);
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                connections.fetch_add(1, Ordering::SeqCst);
                let (target, up, down) = (target.clone(), up.clone(), down.clone());
                thread::spawn(move || {
                    thread::sleep(round_trip);
                    // If the member refuses the connection, the client's is closed.
                    if let Ok(member) = TcpStream::connect(target) {
                        down.forward(member.try_clone().unwrap(), client.try_clone().unwrap());
                        up.forward(client, member);
                    }
                });
            }
        });
        link
    }

    /// The near end of the link as `HOST:PORT`.
    pub(crate) fn address(&self) -> String {
        self.address.to_string()
    }

    /// The number of connections that clients have opened so far.
    pub(crate) fn connections(&self) -> usize {
        self.connections.load(Ordering::SeqCst)
    }
}

/// One direction of a link, shared by its connections.
#[derive(Clone)]
struct Direction {
    delay: Duration,
    bytes_per_second: Option<u64>,
    busy_until: Arc<Mutex<Instant>>,
}

impl Direction {
    fn new(delay: Duration, bytes_per_second: Option<u64>) -> Self {
        Self { delay, bytes_per_second, busy_until: Arc::new(Mutex::new(Instant::now())) }
    }

    /// Queues `length` bytes, and returns when the last of them will have been sent.
    fn reserve(&self, length: usize) -> Instant {
        let Some(rate) = self.bytes_per_second else {
            return Instant::now();
        };
        let sending = Duration::from_secs_f64(length as f64 / rate as f64);
        let mut busy_until = self.busy_until.lock().unwrap();
        *busy_until = Instant::now().max(*busy_until) + sending;
        *busy_until
    }

    /// Forwards data in the background until one side closes the connection.
    fn forward(self, mut from: TcpStream, mut to: TcpStream) {
        let _ = to.set_nodelay(true);
        let (sender, chunks) = mpsc::channel::<(Instant, Vec<u8>)>();

        thread::spawn(move || {
            // Small chunks make a limited rate smooth, and large ones an unlimited rate fast.
            let size = if self.bytes_per_second.is_some() { 1 << 14 } else { 1 << 16 };
            let mut buffer = vec![0; size];
            while let Ok(length @ 1..) = from.read(&mut buffer) {
                let sent = self.reserve(length);
                if sender.send((sent + self.delay, buffer[..length].to_vec())).is_err() {
                    return;
                }
                thread::sleep(sent.saturating_duration_since(Instant::now() + QUEUE));
            }
        });

        thread::spawn(move || {
            for (due, chunk) in chunks {
                thread::sleep(due.saturating_duration_since(Instant::now()));
                if to.write_all(&chunk).is_err() {
                    break;
                }
            }
            let _ = to.shutdown(Shutdown::Both);
        });
    }
}
