//! Sockets to HTTP servers other than etcd, with the proxy and the TLS of this program.

use std::sync::Arc;
use std::time::Duration;

use http::Uri;
use hyper_util::client::legacy::connect::{Connected, Connection};
use tokio_rustls::TlsConnector;

use crate::base::deadline::Deadline;
use crate::base::error::Stage;
use crate::base::no_response_within;
use crate::dial::error::root_cause;
use crate::dial::socket;
use crate::dial::trace::Trace;
use crate::{Endpoint, Error, Proxy, Stream, Tls, tls};

#[derive(Debug)]
pub enum SocketError {
    /// The URL has no valid address.
    Address(Error),
    /// The file with the authorities cannot be used.
    Authorities(Error),
    Unreachable(Stage, String),
    /// The TLS handshake failed, and a retry would fail too.
    Refused(String),
    /// The connection broke or timed out during the TLS handshake.
    Lost(String),
}

impl Connection for Box<dyn Stream> {
    fn connected(&self) -> Connected {
        Connected::new()
    }
}

/// Connects to the server of a URL. `timeout` includes the TLS handshake.
pub async fn open_http_socket(
    url: &Uri,
    tls: &Tls,
    proxy: Option<&Proxy>,
    timeout: Duration,
) -> Result<Box<dyn Stream>, SocketError> {
    let is_tls = url.scheme_str() == Some("https");
    let port = url.port_u16().unwrap_or(if is_tls { 443 } else { 80 });
    let address = format!("{}:{port}", url.host().unwrap_or_default());
    let endpoint = Endpoint::parse(&address, is_tls).map_err(SocketError::Address)?;
    let limit = Deadline::after(timeout);
    let mut trace = Trace::default();
    let proxy = if is_tls { proxy } else { None };
    let socket = socket::connect(&endpoint, proxy, limit, &mut trace).await;
    let socket = socket.map_err(|error| SocketError::Unreachable(error.stage, error.message))?;
    if !is_tls {
        return Ok(socket);
    }
    let secured = limit.limit(Box::pin(secure(socket, &endpoint, tls))).await;
    secured.unwrap_or_else(|| Err(SocketError::Lost(no_response_within(timeout))))
}

async fn secure(
    socket: Box<dyn Stream>,
    endpoint: &Endpoint,
    tls: &Tls,
) -> Result<Box<dyn Stream>, SocketError> {
    let mut config = tls.config().map_err(SocketError::Authorities)?;
    Arc::make_mut(&mut config).alpn_protocols = vec![b"http/1.1".to_vec()];
    let invalid = || SocketError::Refused("this is not a valid name for a certificate".to_owned());
    let name = tls::server_name(endpoint.server_name()).ok_or_else(invalid)?;
    match TlsConnector::from(config).connect(name, socket).await {
        Ok(stream) => Ok(Box::new(stream)),
        Err(error) => Err(match tls::explain(&error, None) {
            Some(explained) => SocketError::Refused(explained.message),
            None => SocketError::Lost(root_cause(&error)),
        }),
    }
}
