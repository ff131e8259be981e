//! An HTTP server on loopback that answers requests itself, or relays them to a store.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

pub(crate) enum Reply {
    With(u16, String),
    /// Status 200 without a body, and with these headers.
    Headers(&'static [&'static str]),
    Disconnect,
    /// Nothing, until the client closes the connection.
    Silence,
    /// The response of the store.
    Forward,
    /// That response, cut off after a number of bytes. With 0, the store has done the work and only
    /// the response is lost.
    Cut(u64),
    /// That response, with a changed text as its body.
    Edit(fn(&str) -> String),
    /// The response of the store to the request with one changed bit in its body.
    Damage,
}

impl Reply {
    /// An error of S3 or Azure.
    pub(crate) fn error(status: u16, code: &str) -> Self {
        let body = format!(
            "<Error><Code>{code}</Code><Message>No.</Message><Request>secret</Request></Error>"
        );
        Self::With(status, body)
    }
}

/// What a request to S3 or Azure does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StoreCall {
    List,
    Head,
    Get,
    Put,
    Remove,
    Start,
    Part,
    Complete,
    Abort,
}

impl StoreCall {
    pub(crate) fn of(head: &str) -> Self {
        let line = head.lines().next().unwrap_or_default();
        let has = |texts: &[&str]| texts.iter().any(|it| line.contains(it));
        match line.split(' ').next().unwrap_or_default() {
            "HEAD" => Self::Head,
            "GET" if has(&["list-type=", "comp=list"]) => Self::List,
            "GET" => Self::Get,
            "DELETE" if has(&["uploadId="]) => Self::Abort,
            "DELETE" => Self::Remove,
            _ if has(&["partNumber=", "blockid="]) => Self::Part,
            _ if has(&["uploadId=", "comp=blocklist"]) => Self::Complete,
            "POST" => Self::Start,
            _ => Self::Put,
        }
    }
}

/// Runs until the test run ends.
pub(crate) struct HttpMock {
    pub(crate) url: String,
    heads: Arc<Mutex<Vec<String>>>,
}

impl HttpMock {
    /// `reply` gets the first line and the headers of each request.
    pub(crate) fn start(reply: impl Fn(&str) -> Reply + Send + Sync + 'static) -> Self {
        Self::before(None, reply)
    }

    /// The same in front of a store, which has this host and port.
    pub(super) fn before(
        store: Option<String>,
        reply: impl Fn(&str) -> Reply + Send + Sync + 'static,
    ) -> Self {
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
                let (reply, store) = (Arc::clone(&reply), store.clone());
                thread::spawn(move || serve(&client, store.as_deref(), &*reply));
            }
        });
        Self { url, heads }
    }

    /// The number of requests that had all these texts in their heads.
    pub(crate) fn count(&self, texts: &[&str]) -> usize {
        let heads = self.heads.lock().unwrap();
        let has_all = |head: &&String| texts.iter().all(|it| head.contains(it));
        heads.iter().filter(has_all).count()
    }

    pub(crate) fn has_seen(&self, texts: &[&str]) -> bool {
        self.count(texts) > 0
    }
}

/// Handles one request.
fn serve(
    mut client: &TcpStream,
    store: Option<&str>,
    reply: &dyn Fn(&str) -> Reply,
) -> io::Result<()> {
    let (mut input, mut head) = (BufReader::new(client), String::new());
    while input.read_line(&mut head)? > "\r\n".len() {}
    let head = head.trim_end();
    let length = head.lines().find_map(|it| it.strip_prefix("content-length: "));
    let mut body = vec![0; length.map_or(0, |it| it.parse().unwrap())];
    input.read_exact(&mut body)?;
    let reply = reply(head);
    if matches!(reply, Reply::Damage) {
        let middle = body.len() / 2;
        body[middle] ^= 1;
    }
    let forward = || -> io::Result<TcpStream> {
        let mut server = TcpStream::connect(store.expect("a store behind the mock"))?;
        // With this version, the response has no chunks, and ends with the connection.
        let head = head.replacen(" HTTP/1.1", " HTTP/1.0", 1);
        write!(server, "{head}\r\n\r\n")?;
        server.write_all(&body)?;
        Ok(server)
    };
    let (status, text) = match reply {
        Reply::With(status, text) => (status, text),
        Reply::Edit(edit) => {
            let response = io::read_to_string(forward()?)?;
            let status = response.split(' ').nth(1).unwrap().parse().unwrap();
            (status, edit(response.split_once("\r\n\r\n").unwrap().1))
        }
        Reply::Forward | Reply::Damage => return io::copy(&mut forward()?, &mut client).map(drop),
        Reply::Cut(limit) => {
            let server = forward()?;
            server.peek(&mut [0])?;
            return io::copy(&mut server.take(limit), &mut client).map(drop);
        }
        Reply::Headers(headers) => {
            let headers =
                format!("content-length: 0\r\nconnection: close\r\n{}", headers.join("\r\n"));
            return write!(client, "HTTP/1.1 200 Mock\r\n{headers}\r\n\r\n");
        }
        Reply::Disconnect => return Ok(()),
        Reply::Silence => return io::copy(&mut input, &mut io::sink()).map(drop),
    };
    let headers = format!("content-length: {}\r\nconnection: close", text.len());
    write!(client, "HTTP/1.1 {status} Mock\r\n{headers}\r\n\r\n{text}")
}
