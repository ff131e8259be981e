//! An HTTP server on loopback that answers requests itself, or passes them on to a store.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

pub(super) enum Reply {
    With(u16, String),
    /// The response of the server at this URL, cut off after a number of bytes.
    From(String, u64),
    Disconnect,
    /// Nothing, until the client closes the connection.
    Silence,
}

impl Reply {
    /// An error of S3.
    pub(super) fn error(status: u16, code: &str) -> Self {
        let body = format!(
            "<Error><Code>{code}</Code><Message>No.</Message><Request>secret</Request></Error>"
        );
        Self::With(status, body)
    }
}

/// Runs until the test run ends.
pub(super) struct HttpMock {
    pub(super) url: String,
    heads: Arc<Mutex<Vec<String>>>,
}

impl HttpMock {
    /// `reply` gets the first line and the headers of each request.
    pub(super) fn start(reply: impl Fn(&str) -> Reply + Send + Sync + 'static) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let heads = Arc::<Mutex<Vec<String>>>::default();
        let seen = Arc::clone(&heads);
        let reply = Arc::new(move |head: &str| {
            seen.lock().unwrap().push(head.to_owned());
            reply(head)
        });
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let reply = Arc::clone(&reply);
                thread::spawn(move || serve(&client, &*reply));
            }
        });
        Self { url, heads }
    }

    /// Whether a request had all these texts in its head.
    pub(super) fn has_seen(&self, texts: &[&str]) -> bool {
        let heads = self.heads.lock().unwrap();
        heads
            .iter()
            .any(|head| texts.iter().all(|it| head.contains(it)))
    }
}

/// Handles one request.
fn serve(mut client: &TcpStream, reply: &dyn Fn(&str) -> Reply) -> io::Result<()> {
    let (mut input, mut head) = (BufReader::new(client), String::new());
    while input.read_line(&mut head)? > "\r\n".len() {}
    let head = head.trim_end();
    let length = head
        .lines()
        .find_map(|it| it.strip_prefix("content-length: "));
    let mut body = vec![0; length.map_or(0, |it| it.parse().unwrap())];
    input.read_exact(&mut body)?;
    match reply(head) {
        Reply::With(status, body) => {
            let headers = format!("content-length: {}\r\nconnection: close", body.len());
            write!(client, "HTTP/1.1 {status} Mock\r\n{headers}\r\n\r\n{body}")
        }
        Reply::From(url, limit) => {
            let mut server = TcpStream::connect(url.trim_start_matches("http://"))?;
            write!(server, "{head}\r\nconnection: close\r\n\r\n")?;
            server.write_all(&body)?;
            io::copy(&mut server.take(limit), &mut client).map(drop)
        }
        Reply::Disconnect => Ok(()),
        Reply::Silence => io::copy(&mut input, &mut io::sink()).map(drop),
    }
}
