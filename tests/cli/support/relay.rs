//! A relay between a program and a member that understands HTTP/2 frames. It can deliver a request
//! late, end a response in the middle of a message, and send GOAWAY.

use std::collections::HashSet;
use std::io::{ErrorKind, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use super::process::wait_for;

/// The length of the preface that every HTTP/2 client sends first.
const PREFACE: usize = 24;
const DATA: u8 = 0;
const HEADERS: u8 = 1;
const GOAWAY: u8 = 7;
const END_STREAM: u8 = 1;

/// Runs until the test run ends.
pub(crate) struct Relay {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    connections: Vec<Connection>,
    /// The next request with this text is held back.
    to_hold: Option<String>,
    /// Whether the client's connection stays open while its request is held back.
    keeps_client: bool,
    /// The held request, and the number of its connection.
    held: Option<(usize, Frame)>,
    /// Responses with this text are cut, this many more times.
    to_cut: Option<(String, usize)>,
}

struct Connection {
    client: TcpStream,
    member: TcpStream,
    /// The streams whose response has begun, and those whose response has ended.
    begun: HashSet<u32>,
    ended: HashSet<u32>,
    is_holding: bool,
    /// Whether the client has closed the connection with a reset; none while it is open.
    is_reset: Option<bool>,
}

struct Frame {
    kind: u8,
    flags: u8,
    stream: u32,
    payload: Vec<u8>,
}

impl Frame {
    fn read(from: &mut TcpStream) -> std::io::Result<Self> {
        let mut head = [0; 9];
        from.read_exact(&mut head)?;
        let [high, middle, low, kind, flags, stream @ ..] = head;
        let mut payload = vec![0; u32::from_be_bytes([0, high, middle, low]) as usize];
        from.read_exact(&mut payload)?;
        Ok(Self { kind, flags, stream: u32::from_be_bytes(stream), payload })
    }

    /// Ignores errors, because the thread that reads the socket notices its end.
    fn write(&self, mut to: &TcpStream) {
        let length = (self.payload.len() as u32).to_be_bytes();
        let stream = self.stream.to_be_bytes();
        let _ = to
            .write_all(&[&length[1..], &[self.kind, self.flags], &stream, &self.payload].concat());
    }

    fn has(&self, text: &str) -> bool {
        self.kind == DATA && memchr::memmem::find(&self.payload, text.as_bytes()).is_some()
    }
}

impl Relay {
    pub(crate) fn new(endpoint: &str) -> Self {
        let target = endpoint.trim_start_matches("http://").to_owned();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let relay = Self { address: listener.local_addr().unwrap(), state: Arc::default() };

        let state = Arc::clone(&relay.state);
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                // If the member refuses the connection, the client's is closed at once.
                if let Ok(member) = TcpStream::connect(&target) {
                    serve(client, member, &state);
                }
            }
        });
        relay
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Holds back the next request that contains the text, and closes the client's connection.
    pub(crate) fn hold(&self, text: &str) {
        self.state.lock().unwrap().to_hold = Some(text.to_owned());
    }

    /// Like [`Relay::hold`], but leaves it to the client to close the connection.
    pub(crate) fn hold_silently(&self, text: &str) {
        self.state.lock().unwrap().keeps_client = true;
        self.hold(text);
    }

    pub(crate) fn is_holding(&self) -> bool {
        self.state.lock().unwrap().held.is_some()
    }

    /// Delivers the request after [`Relay::hold_silently`], and passes its response on.
    pub(crate) fn resume(&self) {
        let mut state = self.state.lock().unwrap();
        let (number, frame) = state.held.take().expect("no request is held");
        state.connections[number].is_holding = false;
        frame.write(&state.connections[number].member);
    }

    /// Delivers the held request, and waits until the member has answered it.
    pub(crate) fn deliver(&self) {
        let (number, frame) = self.state.lock().unwrap().held.take().expect("no request is held");
        frame.write(&self.state.lock().unwrap().connections[number].member);
        wait_for("the response to the late request", || {
            self.state.lock().unwrap().connections[number].ended.contains(&frame.stream)
        });
    }

    /// Waits until the clients have closed all connections, and returns the number of resets.
    pub(crate) fn resets(&self) -> usize {
        let ends =
            || Vec::from_iter(self.state.lock().unwrap().connections.iter().map(|it| it.is_reset));
        wait_for("the end of all connections", || ends().iter().all(Option::is_some));
        ends().into_iter().filter(|is_reset| *is_reset == Some(true)).count()
    }

    /// Ends the next `times` responses that contain the text in the middle, without trailers.
    pub(crate) fn cut(&self, text: &str, times: usize) {
        self.state.lock().unwrap().to_cut = Some((text.to_owned(), times));
    }

    /// How many of those cuts have not happened yet.
    pub(crate) fn cuts_left(&self) -> usize {
        self.state.lock().unwrap().to_cut.as_ref().map_or(0, |(_, left)| *left)
    }

    /// Ends each open response after the start of another message, as HAProxy can when it loses the
    /// member. Returns the number of those responses.
    pub(crate) fn cut_streams(&self) -> usize {
        let mut count = 0;
        for connection in &mut self.state.lock().unwrap().connections {
            let open = &connection.begun - &connection.ended;
            for stream in open.into_iter().filter(|_| connection.is_reset.is_none()) {
                let payload = vec![0, 0, 0, 0, 9, 1];
                Frame { kind: DATA, flags: END_STREAM, stream, payload }.write(&connection.client);
                connection.ended.insert(stream);
                count += 1;
            }
        }
        count
    }

    /// Refuses new requests on the open connections and goes on serving their streams, as nginx
    /// does at a reload.
    pub(crate) fn go_away(&self) {
        for connection in &self.state.lock().unwrap().connections {
            let payload = [i32::MAX.to_be_bytes(), [0; 4]].concat();
            Frame { kind: GOAWAY, flags: 0, stream: 0, payload }.write(&connection.client);
        }
    }
}

fn serve(client: TcpStream, member: TcpStream, state: &Arc<Mutex<State>>) {
    for socket in [&client, &member] {
        let _ = socket.set_nodelay(true);
    }
    let connection = Connection {
        client: client.try_clone().unwrap(),
        member: member.try_clone().unwrap(),
        begun: HashSet::new(),
        ended: HashSet::new(),
        is_holding: false,
        is_reset: None,
    };
    let mut locked = state.lock().unwrap();
    let number = locked.connections.len();
    locked.connections.push(connection);

    let (of_requests, of_responses) = (Arc::clone(state), Arc::clone(state));
    thread::spawn(move || {
        let error = forward_requests(client, number, &of_requests).unwrap_err();
        let connection = &mut of_requests.lock().unwrap().connections[number];
        connection.is_reset = Some(error.kind() == ErrorKind::ConnectionReset);
        // A closed connection would make the member cancel the held request.
        if !connection.is_holding {
            let _ = connection.member.shutdown(Shutdown::Both);
        }
    });
    thread::spawn(move || {
        let _ = forward_responses(member, number, &of_responses);
        let _ = of_responses.lock().unwrap().connections[number].client.shutdown(Shutdown::Both);
    });
}

fn forward_requests(
    mut client: TcpStream,
    number: usize,
    state: &Mutex<State>,
) -> std::io::Result<()> {
    let mut member = state.lock().unwrap().connections[number].member.try_clone()?;
    let mut preface = [0; PREFACE];
    client.read_exact(&mut preface)?;
    member.write_all(&preface)?;

    loop {
        let frame = Frame::read(&mut client)?;
        let mut state = state.lock().unwrap();
        if state.to_hold.take_if(|text| frame.has(text)).is_some() {
            state.connections[number].is_holding = true;
            state.held = Some((number, frame));
            if !state.keeps_client {
                client.shutdown(Shutdown::Both)?;
            }
        } else if !state.connections[number].is_holding {
            drop(state);
            frame.write(&member);
        }
    }
}

fn forward_responses(
    mut member: TcpStream,
    number: usize,
    state: &Mutex<State>,
) -> std::io::Result<()> {
    loop {
        let mut frame = Frame::read(&mut member)?;
        let state = &mut *state.lock().unwrap();
        let connection = &mut state.connections[number];
        // Headers must pass even for a stream that was cut, because later ones are compressed with
        // their help.
        if frame.kind == DATA && connection.ended.contains(&frame.stream) {
            continue;
        }
        if let Some((text, left @ 1..)) = &mut state.to_cut
            && frame.has(text)
        {
            *left -= 1;
            frame.payload.truncate(frame.payload.len() / 2);
            frame.flags = END_STREAM;
        }

        if [DATA, HEADERS].contains(&frame.kind) {
            connection.begun.insert(frame.stream);
            if frame.flags & END_STREAM != 0 {
                connection.ended.insert(frame.stream);
            }
        }
        if !connection.is_holding {
            frame.write(&connection.client);
        }
    }
}
