//! A stand-in for the port forwarding of a kubelet. The API server passes the SPDY frames of
//! kubectl to it.

use std::collections::HashMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex};

use etcdtool_client::ring_provider;
use flate2::{Decompress, FlushDecompress};
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;

use crate::support::block_on;

const UPGRADE: &str = "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\
    X-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n";
/// The first words of control frames.
const SYN_STREAM: u32 = 0x8003_0001;
const SYN_REPLY: u32 = 0x8003_0002;
const RST_STREAM: u32 = 0x8003_0003;
const PING: u32 = 0x8003_0006;
const FIN: u8 = 1;

/// The port on loopback for each pod and port.
pub(super) type Ports = Arc<Mutex<HashMap<(String, u16), u16>>>;
type Frames = UnboundedSender<Vec<u8>>;

/// Returns the port of the kubelet.
pub(super) fn start(kubectl: &Path, ports: Ports) -> u16 {
    let dictionary = Arc::new(dictionary(kubectl));
    let own = rcgen::generate_simple_self_signed(["node".to_owned()]).unwrap();
    let key = PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into());
    let config = ServerConfig::builder_with_provider(ring_provider().into());
    let config = config.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config = config.with_single_cert(vec![own.cert.der().clone()], key);
    let tls = TlsAcceptor::from(Arc::new(config.unwrap()));
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        block_on(async {
            let listener = TcpListener::from_std(listener).unwrap();
            while let Ok((socket, _)) = listener.accept().await {
                let (ports, dictionary) = (Arc::clone(&ports), Arc::clone(&dictionary));
                tokio::spawn(serve(socket, tls.clone(), ports, dictionary));
            }
        });
    });
    port
}

/// SPDY compresses headers with a fixed dictionary, which each of its clients contains.
fn dictionary(kubectl: &Path) -> Vec<u8> {
    let program = std::fs::read(kubectl).unwrap();
    let start = memchr::memmem::find(&program, b"\0\0\0\x07options\0\0\0\x04head").unwrap();
    program[start..start + 1423].to_vec()
}

/// Serves one `kubectl port-forward`. For each socket, kubectl opens a stream for errors and then
/// one for data.
async fn serve(
    socket: TcpStream,
    tls: TlsAcceptor,
    ports: Ports,
    dictionary: Arc<Vec<u8>>,
) -> io::Result<()> {
    socket.set_nodelay(true)?;
    let (input, mut output) = tokio::io::split(tls.accept(socket).await?);
    let (mut input, mut request) = (BufReader::new(input), String::new());
    while input.read_line(&mut request).await? > 2 {}
    // POST /portForward/NAMESPACE/POD HTTP/1.1
    let pod = request.split([' ', '/']).nth(4).unwrap();
    let (frames, mut outbox) = unbounded_channel::<Vec<u8>>();
    let _ = frames.send(UPGRADE.into());
    tokio::spawn(async move {
        while let Some(frame) = outbox.recv().await {
            output.write_all(&frame).await?;
            output.flush().await?;
        }
        io::Result::Ok(())
    });
    let mut headers = Headers::new(&dictionary);
    let (mut errors, mut sockets) = (HashMap::new(), HashMap::<u32, OwnedWriteHalf>::new());
    loop {
        let (word, flags, body) = read_frame(&mut input).await?;
        match word {
            SYN_STREAM => {
                let stream = number(&body);
                let (fields, reply) = headers.exchange(&body[10..]);
                send(&frames, SYN_REPLY, 0, &[&body[..4], &reply].concat());
                if fields["streamtype"] == "error" {
                    errors.insert(fields["requestid"].clone(), stream);
                    continue;
                }
                let error = errors.remove(&fields["requestid"]).unwrap();
                let port = (pod.to_owned(), fields["port"].parse().unwrap());
                let port = ports.lock().unwrap().get(&port).copied().unwrap();
                match TcpStream::connect(("127.0.0.1", port)).await {
                    Ok(socket) => {
                        socket.set_nodelay(true)?;
                        let (responses, requests) = socket.into_split();
                        sockets.insert(stream, requests);
                        tokio::spawn(forward(responses, frames.clone(), stream, error));
                    }
                    Err(reason) => {
                        let message = format!("error forwarding port to pod {pod}: {reason}");
                        send(&frames, error, FIN, message.as_bytes());
                        send(&frames, stream, FIN, b"");
                    }
                }
            }
            RST_STREAM => drop(sockets.remove(&number(&body))),
            PING => send(&frames, PING, 0, &body),
            stream => {
                if let Some(socket) = sockets.get_mut(&stream)
                    && (socket.write_all(&body).await.is_err() || flags & FIN != 0)
                {
                    sockets.remove(&stream);
                }
            }
        }
    }
}

async fn forward(mut responses: OwnedReadHalf, frames: Frames, stream: u32, error: u32) {
    let mut buffer = vec![0; 32 << 10];
    while let Ok(length @ 1..) = responses.read(&mut buffer).await {
        send(&frames, stream, 0, &buffer[..length]);
    }
    send(&frames, stream, FIN, b"");
    send(&frames, error, FIN, b"");
}

async fn read_frame(input: &mut (impl AsyncRead + Unpin)) -> io::Result<(u32, u8, Vec<u8>)> {
    let (word, length) = (input.read_u32().await?, input.read_u32().await?);
    let mut body = vec![0; length as usize & 0xFF_FFFF];
    input.read_exact(&mut body).await?;
    Ok((word, (length >> 24) as u8, body))
}

/// `word` is the type of a control frame, or the stream of a data frame.
fn send(frames: &Frames, word: u32, flags: u8, body: &[u8]) {
    let length = u32::from(flags) << 24 | body.len() as u32;
    let _ = frames.send([&word.to_be_bytes(), &length.to_be_bytes(), body].concat());
}

fn number(bytes: &[u8]) -> u32 {
    u32::from_be_bytes(*bytes.first_chunk().unwrap())
}

/// The headers of each direction are one zlib stream.
struct Headers {
    inflater: Decompress,
    is_first: bool,
}

impl Headers {
    fn new(dictionary: &[u8]) -> Self {
        let mut headers = Self { inflater: Decompress::new(false), is_first: true };
        // The library takes no dictionary. Earlier data has the same effect.
        headers.inflate(&uncompressed(dictionary));
        headers
    }

    fn inflate(&mut self, block: &[u8]) -> Vec<u8> {
        let mut text = Vec::with_capacity(4096);
        self.inflater.decompress_vec(block, &mut text, FlushDecompress::Sync).unwrap();
        text
    }

    /// Returns the fields of a request, and a reply without any.
    fn exchange(&mut self, block: &[u8]) -> (HashMap<String, String>, Vec<u8>) {
        let (block, start): (_, &[u8]) = if std::mem::take(&mut self.is_first) {
            // zlib's header, and the ID of the dictionary.
            (&block[6..], b"\x78\x01")
        } else {
            (block, b"")
        };
        let text = self.inflate(block);
        let mut rest = &text[4..];
        let mut next = || {
            let string;
            (string, rest) = rest[4..].split_at(number(rest) as usize);
            String::from_utf8_lossy(string).into_owned()
        };
        let fields = (0..number(&text)).map(|_| (next(), next())).collect();
        (fields, [start, &uncompressed(&[0; 4]), &uncompressed(b"")].concat())
    }
}

/// A block of deflate.
fn uncompressed(data: &[u8]) -> Vec<u8> {
    let length = data.len() as u16;
    [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes(), data].concat()
}
