//! A gRPC proxy that lets a function decide what happens to each call. Of a watch, it forwards only
//! the first request. It does not support other calls with a stream of requests.

use std::net::SocketAddr;
use std::time::Duration;

use bytes::Bytes;
use h2::server::SendResponse;
use h2::{RecvStream, client, server};
use http::Request;
use http::request::Parts;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;

pub(crate) type Done<T = ()> = Result<T, Box<dyn std::error::Error + Send + Sync>>;

/// A complete request that waits for its response.
pub(crate) struct Call {
    head: Parts,
    message: Vec<u8>,
    respond: SendResponse<Bytes>,
}

impl Call {
    async fn read(request: Request<RecvStream>, respond: SendResponse<Bytes>) -> Done<Self> {
        let (head, mut body) = request.into_parts();
        let mut message = Vec::new();
        while let Some(chunk) = body.data().await {
            message.extend_from_slice(&chunk?);
            if head.uri.path().ends_with("/Watch") {
                break;
            }
        }
        Ok(Self { head, message, respond })
    }

    /// The method and the request, for a search for keys.
    pub(crate) fn text(&self) -> String {
        format!("{} {}", self.head.uri.path(), String::from_utf8_lossy(&self.message))
    }

    /// Sends the request through `socket`, and passes the response to the client after `delay`.
    pub(crate) async fn forward(
        mut self,
        socket: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
        delay: Duration,
    ) -> Done {
        let (mut server, connection) = client::handshake(socket).await?;
        tokio::spawn(connection);
        let (response, mut sending) =
            server.send_request(Request::from_parts(self.head, ()), false)?;
        sending.send_data(self.message.into(), true)?;

        let (head, mut body) = response.await?.into_parts();
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }

        let head = http::Response::from_parts(head, ());
        let mut responding = self.respond.send_response(head, body.is_end_stream())?;
        while let Some(chunk) = body.data().await {
            responding.send_data(chunk?, false)?;
        }
        if let Some(trailers) = body.trailers().await? {
            responding.send_trailers(trailers)?;
        }
        Ok(())
    }

    /// Responds with a gRPC status.
    pub(crate) fn refuse(mut self, code: u32, message: &str) -> Done {
        let head = http::Response::builder()
            .header("content-type", "application/grpc")
            .header("grpc-status", code)
            .header("grpc-message", message);
        self.respond.send_response(head.body(())?, true)?;
        Ok(())
    }
}

/// Starts a proxy that runs until the test run ends.
pub(crate) fn start<F: Future<Output = Done> + Send>(
    handle: impl Fn(Call) -> F + Clone + Send + 'static,
) -> SocketAddr {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || super::block_on(listen(listener, handle)));
    address
}

async fn listen<F: Future<Output = Done> + Send>(
    listener: std::net::TcpListener,
    handle: impl Fn(Call) -> F + Clone + Send + 'static,
) {
    let listener = TcpListener::from_std(listener).unwrap();
    loop {
        let (client, _) = listener.accept().await.unwrap();
        let handle = handle.clone();
        tokio::spawn(async move {
            let mut calls = server::handshake(client).await?;
            while let Some(call) = calls.accept().await {
                let (request, respond) = call?;
                let handle = handle.clone();
                tokio::spawn(async move {
                    let call = Call::read(request, respond).await?;
                    handle(call).await
                });
            }
            Done::Ok(())
        });
    }
}
