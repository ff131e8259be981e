//! A TCP proxy between a program and a member that delays, changes, holds back or loses data.

use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

/// What a proxy does with a piece of data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Forward,
    /// Forwards nothing in this direction from now on; the connection ends when the sender closes
    /// it.
    Hold,
    /// Closes the connections to both sides.
    Disconnect,
    /// For requests: forwards the data and closes the client's connection only, so that the member
    /// handles the request but its response is lost.
    LoseResponse,
}

/// Chooses the action for each piece of data in one direction of a connection. The piece is empty
/// when the sender closes it.
type Filter = Box<dyn FnMut(&mut [u8]) -> Action + Send>;

/// Runs until the test run ends.
pub(crate) struct Proxy {
    address: SocketAddr,
}

impl Proxy {
    /// `filters` returns the filters for requests and responses of a new connection from this
    /// client port.
    fn start(endpoint: &str, filters: impl Fn(u16) -> (Filter, Filter) + Send + 'static) -> Self {
        Self::to_each(0, &[endpoint], filters)
    }

    /// Connects each client to the next of these endpoints, whether its member runs or not.
    pub(crate) fn balancing(endpoints: &[impl AsRef<str>]) -> Self {
        Self::to_each(0, endpoints, |_| (forward_all(), forward_all()))
    }

    /// Forwards everything, and listens on this port.
    pub(crate) fn on_port(port: u16, endpoint: &str) -> Self {
        Self::to_each(port, &[endpoint], |_| (forward_all(), forward_all()))
    }

    /// Port 0 stands for any free port.
    fn to_each(
        port: u16,
        endpoints: &[impl AsRef<str>],
        filters: impl Fn(u16) -> (Filter, Filter) + Send + 'static,
    ) -> Self {
        let members =
            endpoints.iter().map(|it| it.as_ref().trim_start_matches("http://").to_owned());
        let members: Vec<_> = members.collect();
        let listener = TcpListener::bind(("127.0.0.1", port)).unwrap();
        let address = listener.local_addr().unwrap();
        thread::spawn(move || {
            for (client, member) in listener.incoming().flatten().zip(members.iter().cycle()) {
                // If the member refuses the connection, the client's is closed at once.
                let (Ok(port), Ok(member)) = (client.peer_addr(), TcpStream::connect(member))
                else {
                    continue;
                };
                let (requests, responses) = filters(port.port());
                let is_response_lost = Arc::new(AtomicBool::new(false));
                let is_lost = Arc::clone(&is_response_lost);
                let (from, to) = (member.try_clone().unwrap(), client.try_clone().unwrap());
                thread::spawn(move || forward(from, to, responses, &is_lost));
                thread::spawn(move || forward(client, member, requests, &is_response_lost));
            }
        });
        Self { address }
    }

    /// `filter` gets each piece of a response, and the number of bytes before it on the same
    /// connection.
    pub(crate) fn filtering(
        endpoint: &str,
        filter: impl Fn(&mut [u8], usize) -> Action + Clone + Send + 'static,
    ) -> Self {
        Self::start(endpoint, move |_| {
            let (filter, mut before) = (filter.clone(), 0);
            let responses = move |chunk: &mut [u8]| {
                let action = filter(chunk, before);
                before += chunk.len();
                action
            };
            (forward_all(), Box::new(responses))
        })
    }

    /// Pauses the responses of each connection after a megabyte, until the returned function is
    /// called.
    pub(crate) fn pausing(endpoint: &str) -> (Self, impl Fn() + use<>) {
        let resumed = Arc::new(OnceLock::new());
        let awaited = Arc::clone(&resumed);
        let proxy = Self::filtering(endpoint, move |_, before| {
            if before > 1_000_000 {
                awaited.wait();
            }
            Action::Forward
        });
        (proxy, move || *resumed.get_or_init(|| ()))
    }

    /// Delays each piece of a response.
    pub(crate) fn slow(endpoint: &str, delay: Duration) -> Self {
        Self::filtering(endpoint, move |_, _| {
            thread::sleep(delay);
            Action::Forward
        })
    }

    /// Calls `wait` with the client's port before data passes in either direction.
    pub(crate) fn gated(endpoint: &str, wait: impl Fn(u16) + Clone + Send + 'static) -> Self {
        Self::start(endpoint, move |port| {
            let filter = || -> Filter {
                let wait = wait.clone();
                Box::new(move |_| {
                    wait(port);
                    Action::Forward
                })
            };
            (filter(), filter())
        })
    }

    /// For a peer port: calls `wait` with the peer URL of the member that has opened the
    /// connection, before data passes in either direction.
    pub(crate) fn of_peer(endpoint: &str, wait: impl Fn(&str) + Clone + Send + 'static) -> Self {
        Self::start(endpoint, move |_| {
            let url = Arc::new(OnceLock::<String>::new());
            let filter = || -> Filter {
                let (wait, url) = (wait.clone(), Arc::clone(&url));
                Box::new(move |chunk| {
                    // A member can reuse the connection of a probe, which lacks the header.
                    if url.get().is_none() {
                        let head = String::from_utf8_lossy(chunk).to_lowercase();
                        if let Some(found) =
                            head.lines().find_map(|it| it.strip_prefix("x-peerurls: "))
                        {
                            url.get_or_init(|| found.to_owned());
                        }
                    }
                    wait(url.get().map_or("", String::as_str));
                    Action::Forward
                })
            };
            (filter(), filter())
        })
    }

    /// Calls `on_request` for the first request of each connection, before the member gets it.
    pub(crate) fn on_first_request(
        endpoint: &str,
        on_request: impl Fn() + Send + Sync + 'static,
    ) -> Self {
        let on_request = Arc::new(on_request);
        Self::start(endpoint, move |_| {
            let (on_request, mut requests) = (Arc::clone(&on_request), Requests::default());
            let filter = move |chunk: &mut [u8]| {
                if requests.first_begins_in(chunk) {
                    on_request();
                }
                Action::Forward
            };
            (Box::new(filter), forward_all())
        })
    }

    /// Calls `on_request` before the member gets a request that contains the text.
    pub(crate) fn before_request_with(
        endpoint: &str,
        text: &'static str,
        on_request: impl Fn() + Clone + Send + 'static,
    ) -> Self {
        Self::start(endpoint, move |_| {
            let on_request = on_request.clone();
            let filter = move |chunk: &mut [u8]| {
                if memchr::memmem::find(chunk, text.as_bytes()).is_some() {
                    on_request();
                }
                Action::Forward
            };
            (Box::new(filter), forward_all())
        })
    }

    /// Applies `action` once: when a connection has sent this number of complete requests.
    pub(crate) fn on_complete_request(endpoint: &str, number: usize, action: Action) -> Self {
        let is_first = Arc::new(AtomicBool::new(true));
        Self::start(endpoint, move |_| {
            let (is_first, mut requests) = (Arc::clone(&is_first), Requests::default());
            let filter = move |chunk: &mut [u8]| {
                if requests.complete_after(chunk) >= number
                    && is_first.swap(false, Ordering::SeqCst)
                {
                    action
                } else {
                    Action::Forward
                }
            };
            (Box::new(filter), forward_all())
        })
    }

    /// Loses the response to each request that contains the text, for example a key: HTTP/2 sends
    /// request bodies unchanged.
    pub(crate) fn losing_response_to(endpoint: &str, text: &str) -> Self {
        let text = text.as_bytes().to_vec();
        Self::start(endpoint, move |_| {
            let (text, mut sent) = (text.clone(), Vec::new());
            let filter = move |chunk: &mut [u8]| {
                sent.extend_from_slice(chunk);
                if sent.windows(text.len()).any(|part| part == text) {
                    Action::LoseResponse
                } else {
                    Action::Forward
                }
            };
            (Box::new(filter), forward_all())
        })
    }

    /// Replaces `old` in requests by `new`, which has the same length. Also returns the number of
    /// replacements so far.
    pub(crate) fn replacing(
        endpoint: &str,
        old: &'static [u8],
        new: &'static [u8],
    ) -> (Self, Arc<AtomicUsize>) {
        let count = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&count);
        let proxy = Self::start(endpoint, move |_| {
            let counter = Arc::clone(&counter);
            let filter = move |chunk: &mut [u8]| {
                while let Some(place) = chunk.windows(old.len()).position(|part| part == old) {
                    chunk[place..place + new.len()].copy_from_slice(new);
                    counter.fetch_add(1, Ordering::SeqCst);
                }
                Action::Forward
            };
            (Box::new(filter), forward_all())
        });
        (proxy, count)
    }

    /// Passes on a request that contains the text, but loses its response, and closes each
    /// connection from then on.
    pub(crate) fn failing_after(endpoint: &str, text: &'static str) -> Self {
        let has_failed = Arc::new(AtomicBool::new(false));
        Self::start(endpoint, move |_| {
            let has_failed = Arc::clone(&has_failed);
            let requests = move |chunk: &mut [u8]| {
                if has_failed.load(Ordering::SeqCst) {
                    return Action::Disconnect;
                }
                if memchr::memmem::find(chunk, text.as_bytes()).is_none() {
                    return Action::Forward;
                }
                has_failed.store(true, Ordering::SeqCst);
                Action::LoseResponse
            };
            (Box::new(requests), forward_all())
        })
    }

    /// The proxy's address as `HOST:PORT`.
    pub(crate) fn endpoint(&self) -> String {
        self.address.to_string()
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }
}

fn forward_all() -> Filter {
    Box::new(|_| Action::Forward)
}

/// Forwards one direction of a connection until one side closes it.
fn forward(
    mut from: TcpStream,
    mut to: TcpStream,
    mut filter: Filter,
    is_response_lost: &AtomicBool,
) {
    let (mut is_held, mut buffer) = (false, [0; 1 << 14]);
    loop {
        let length = from.read(&mut buffer).unwrap_or(0);
        let chunk = &mut buffer[..length];
        let action = if is_held { Action::Hold } else { filter(chunk) };
        match action {
            _ if length == 0 => break,
            Action::Hold => is_held = true,
            Action::Disconnect => break,
            Action::LoseResponse => {
                // Before the member gets the request: its response could be faster than the next
                // line.
                is_response_lost.store(true, Ordering::SeqCst);
                let _ = to.write_all(chunk);
                // After that, or the client could ask for the result before the member has the
                // request.
                let _ = from.shutdown(Shutdown::Both);
                // A closed connection would make the member cancel the request.
                return std::mem::forget(to);
            }
            Action::Forward if is_response_lost.load(Ordering::SeqCst) => {}
            Action::Forward => {
                if to.write_all(chunk).is_err() {
                    break;
                }
            }
        }
    }
    let _ = to.shutdown(Shutdown::Both);
    let _ = from.shutdown(Shutdown::Both);
}

/// The length of the preface that every HTTP/2 client sends first.
const PREFACE: usize = 24;
const FRAME_HEADER: usize = 9;
const DATA: u8 = 0;
const HEADERS: u8 = 1;
/// A flag of DATA and HEADERS frames: the request is complete.
const END_STREAM: u8 = 1;

/// Finds requests in the HTTP/2 frames that a client sends.
#[derive(Default)]
pub(crate) struct Requests {
    sent: Vec<u8>,
    has_begun: bool,
}

impl Requests {
    /// Whether the connection's first request begins in this piece.
    pub(crate) fn first_begins_in(&mut self, chunk: &[u8]) -> bool {
        if self.has_begun {
            return false;
        }
        self.sent.extend_from_slice(chunk);
        self.has_begun = self.count_frames(|kind, _| kind == HEADERS) > 0;
        self.has_begun
    }

    /// The number of complete requests after this piece.
    fn complete_after(&mut self, chunk: &[u8]) -> usize {
        self.sent.extend_from_slice(chunk);
        self.count_frames(|kind, flags| [DATA, HEADERS].contains(&kind) && flags & END_STREAM != 0)
    }

    fn count_frames(&self, is_wanted: impl Fn(u8, u8) -> bool) -> usize {
        let (mut place, mut count) = (PREFACE, 0);
        while let Some([a, b, c, kind, flags, ..]) = self.sent.get(place..place + FRAME_HEADER) {
            count += usize::from(is_wanted(*kind, *flags));
            place += FRAME_HEADER + u32::from_be_bytes([0, *a, *b, *c]) as usize;
        }
        count
    }
}
