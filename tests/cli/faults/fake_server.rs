//! An HTTP/2 server that never responds to requests.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};

use crate::support::Requests;

/// Sends its HTTP/2 settings, like a load balancer without a backend. After the first request of a
/// connection it sends some frames and closes the connection, or stays silent.
pub(super) struct FakeServer(SocketAddr);

/// An empty SETTINGS frame.
const SETTINGS: [u8; 9] = [0, 0, 0, 4, 0, 0, 0, 0, 0];
/// RST_STREAM of the first request, with REFUSED_STREAM.
pub(super) const REFUSED: &[u8] = &[0, 0, 4, 3, 0, 0, 0, 0, 1, 0, 0, 0, 7];
/// GOAWAY: the first request was not processed.
pub(super) const GOAWAY_BEFORE: &[u8] = &[0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0];
/// GOAWAY: the first request may have been processed.
pub(super) const GOAWAY_AFTER: &[u8] = &[0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0];

impl FakeServer {
    pub(super) fn silent() -> Self {
        Self::sending(&[])
    }

    /// Sends these frames after the first request.
    pub(super) fn sending(frames: &'static [u8]) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                std::thread::spawn(move || serve(client, frames));
            }
        });
        Self(address)
    }

    pub(super) fn url(&self) -> String {
        format!("http://{}", self.0)
    }
}

fn serve(mut client: TcpStream, frames: &[u8]) {
    let mut requests = Requests::default();
    let mut buffer = [0; 4096];
    // A client that only checks the endpoint closes the connection at once.
    let _ = client.write_all(&SETTINGS);
    while let Ok(count @ 1..) = client.read(&mut buffer) {
        if requests.first_begins_in(&buffer[..count]) && !frames.is_empty() {
            let _ = client.write_all(frames);
            return;
        }
    }
}
