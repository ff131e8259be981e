//! A gRPC proxy that delays the responses to some calls. Unlike a TCP proxy it answers other calls
//! and HTTP/2 pings of the same connection in the meantime.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use h2::server::SendResponse;
use h2::{RecvStream, client, server};
use http::Request;
use tokio::net::{TcpListener, TcpStream};

type Done = Result<(), Box<dyn std::error::Error + Send + Sync>>;

/// Runs until the test run ends.
pub(crate) struct SlowProxy {
    address: SocketAddr,
}

struct Target {
    /// They get the calls in turn.
    members: Vec<String>,
    calls: AtomicUsize,
    texts: Vec<String>,
    delay: Duration,
}

impl SlowProxy {
    /// Delays the response to each request that contains one of the texts, for example a key or
    /// the name of a method.
    pub(crate) fn delaying(endpoint: &str, texts: &[&str], delay: Duration) -> Self {
        Self::start(&[endpoint], texts, delay)
    }

    /// Passes each call to the next member, as nginx does with `grpc_pass`.
    pub(crate) fn balancing(endpoints: &[String]) -> Self {
        Self::start(endpoints, &[], Duration::ZERO)
    }

    fn start(endpoints: &[impl AsRef<str>], texts: &[&str], delay: Duration) -> Self {
        let members =
            endpoints.iter().map(|it| it.as_ref().trim_start_matches("http://").to_owned());
        let target = Arc::new(Target {
            members: members.collect(),
            calls: AtomicUsize::new(0),
            texts: texts.iter().map(|&text| text.to_owned()).collect(),
            delay,
        });
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::spawn(move || super::block_on(listen(listener, target)));
        Self { address }
    }

    /// The proxy's address as `HOST:PORT`.
    pub(crate) fn endpoint(&self) -> String {
        self.address.to_string()
    }
}

async fn listen(listener: std::net::TcpListener, target: Arc<Target>) {
    let listener = TcpListener::from_std(listener).unwrap();
    loop {
        let (client, _) = listener.accept().await.unwrap();
        let target = Arc::clone(&target);
        tokio::spawn(async move {
            let mut calls = server::handshake(client).await?;
            while let Some(call) = calls.accept().await {
                let (request, respond) = call?;
                tokio::spawn(forward(request, respond, Arc::clone(&target)));
            }
            Done::Ok(())
        });
    }
}

/// Forwards one call on a new connection to the member.
async fn forward(
    request: Request<RecvStream>,
    mut respond: SendResponse<Bytes>,
    target: Arc<Target>,
) -> Done {
    let (head, mut body) = request.into_parts();
    let mut message = Vec::new();
    while let Some(chunk) = body.data().await {
        message.extend_from_slice(&chunk?);
    }
    let next = target.calls.fetch_add(1, Ordering::SeqCst) % target.members.len();
    let (mut member, connection) =
        client::handshake(TcpStream::connect(&target.members[next]).await?).await?;
    tokio::spawn(connection);
    let text = format!("{} {}", head.uri.path(), String::from_utf8_lossy(&message));
    let is_slow = target.texts.iter().any(|slow| text.contains(slow));
    let (response, mut sending) = member.send_request(Request::from_parts(head, ()), false)?;
    sending.send_data(message.into(), true)?;
    let (head, mut body) = response.await?.into_parts();
    if is_slow {
        tokio::time::sleep(target.delay).await;
    }
    let ends = body.is_end_stream();
    let mut responding = respond.send_response(http::Response::from_parts(head, ()), ends)?;
    while let Some(chunk) = body.data().await {
        responding.send_data(chunk?, false)?;
    }
    if let Some(trailers) = body.trailers().await? {
        responding.send_trailers(trailers)?;
    }
    Ok(())
}
