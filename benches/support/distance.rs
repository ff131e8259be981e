//! A TCP proxy that delays data, as a distant member does.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

/// Forwards data to `endpoint` and back, with half a `round_trip` of delay each way; returns the
/// address of the proxy.
pub(crate) fn distant(endpoint: &str, round_trip: Duration) -> String {
    let target = endpoint.trim_start_matches("http://").to_owned();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    thread::spawn(move || {
        for client in listener.incoming() {
            let (client, member) = (client.unwrap(), TcpStream::connect(&target).unwrap());
            for socket in [&client, &member] {
                socket.set_nodelay(true).unwrap();
            }
            let (receiver, responses) = (client.try_clone().unwrap(), member.try_clone().unwrap());
            forward(client, member, round_trip / 2);
            forward(responses, receiver, round_trip / 2);
        }
    });
    address
}

/// Forwards data with a delay until one side closes the connection.
fn forward(mut from: TcpStream, mut to: TcpStream, delay: Duration) {
    let (sender, chunks) = mpsc::channel::<(Instant, Vec<u8>)>();
    thread::spawn(move || {
        let mut buffer = vec![0; 1 << 16];
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            if sender.send((Instant::now() + delay, buffer[..length].to_vec())).is_err() {
                return;
            }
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
