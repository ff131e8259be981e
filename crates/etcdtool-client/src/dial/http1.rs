//! HTTP/1.1, for metrics, readiness checks and proxies.

use bytes::Bytes;
use http_body_util::Empty;
use hyper::client::conn::http1::{self, SendRequest};
use hyper_util::rt::TokioIo;

use crate::dial::stream::Stream;

/// Starts a connection for requests without a body. It ends with the sender and the last response.
pub async fn connect(stream: Box<dyn Stream>) -> hyper::Result<SendRequest<Empty<Bytes>>> {
    let (sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
    tokio::spawn(connection.with_upgrades());
    Ok(sender)
}
