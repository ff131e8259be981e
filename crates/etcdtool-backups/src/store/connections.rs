//! HTTP/1.1 with the sockets, the proxy and the TLS of this program.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::{Proxy, SocketError, Tls, open_http_socket, root_cause};
use http::header::{HOST, USER_AGENT};
use http::{HeaderValue, Response, StatusCode, Uri};
use hyper::body::Incoming;
use hyper::client::conn::http1::{self, SendRequest};
use hyper_util::rt::TokioIo;
use object_store::client::{HttpRequest, HttpRequestBody};

use super::dialect::Dialect;

const AGENT: &str = concat!("etcdtool/", env!("CARGO_PKG_VERSION"));

type Sender = SendRequest<HttpRequestBody>;

/// The failure of one attempt.
pub(super) struct Failure {
    pub(super) error: Error,
    /// Whether to retry. All our requests are safe to repeat: at worst, an empty upload is left
    /// behind.
    pub(super) is_transient: bool,
    /// The HTTP status; `None` if there was no response.
    pub(super) status: Option<StatusCode>,
}

impl Failure {
    pub(super) fn permanent(error: Error) -> Self {
        Self { error, is_transient: false, status: None }
    }

    fn transient(error: Error) -> Self {
        Self { is_transient: true, ..Self::permanent(error) }
    }

    /// A broken connection.
    pub(super) fn lost(origin: &str, error: &dyn std::error::Error) -> Self {
        Self::transient(unreachable(origin, Stage::Transport, root_cause(error)))
    }
}

#[derive(Debug)]
pub(super) struct Connections {
    pub(super) dialect: &'static Dialect,
    pub(super) tls: Tls,
    pub(super) proxy: Option<Proxy>,
    /// The timeout for connecting, and for inactivity afterwards.
    pub(super) timeout: Duration,
    /// The open connections with their origins.
    pub(super) pool: Mutex<Vec<(String, Sender)>>,
}

/// The scheme and host of a URL, for error messages. The rest is left out because the query can
/// contain a token.
pub(super) fn origin(uri: &Uri) -> String {
    let host = uri.authority().map_or("", |it| it.as_str());
    format!("{}://{host}", uri.scheme_str().unwrap_or_default())
}

impl Connections {
    pub(super) async fn send(
        &self,
        mut request: HttpRequest,
    ) -> Result<Response<Incoming>, Failure> {
        let uri = request.uri().clone();
        let origin = origin(&uri);
        let headers = request.headers_mut();
        if let Some(Ok(host)) = uri.authority().map(|it| HeaderValue::from_str(it.as_str())) {
            headers.entry(HOST).or_insert(host);
        }
        headers.insert(USER_AGENT, HeaderValue::from_static(AGENT));
        *request.uri_mut() = uri.path_and_query().cloned().map(Uri::from).unwrap_or_default();

        let mut sender = match self.idle(&origin) {
            Some(sender) => sender,
            None => Box::pin(self.dial(&uri, &origin)).await?,
        };
        let response = sender.send_request(request).await;
        let response = response.map_err(|error| Failure::lost(&origin, &error))?;
        self.pool().push((origin, sender));
        Ok(response)
    }

    /// A connection whose last response has been read.
    fn idle(&self, origin: &str) -> Option<Sender> {
        let mut pool = self.pool();
        pool.retain(|(_, sender)| !sender.is_closed());
        let is_idle = |(own, sender): &(String, Sender)| own == origin && sender.is_ready();
        let index = pool.iter().position(is_idle)?;
        Some(pool.swap_remove(index).1)
    }

    fn pool(&self) -> MutexGuard<'_, Vec<(String, Sender)>> {
        self.pool.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn dial(&self, uri: &Uri, origin: &str) -> Result<Sender, Failure> {
        let socket = open_http_socket(uri, &self.tls, self.proxy.as_ref(), self.timeout).await;
        let socket = socket.map_err(|error| self.not_connected(origin, error))?;
        let mut builder = http1::Builder::new();
        // Use vectored writes, because otherwise each connection copies a whole part into its
        // buffer.
        builder.writev(true);
        let handshake = builder.handshake(TokioIo::new(socket)).await;
        let (sender, connection) = handshake.map_err(|error| Failure::lost(origin, &error))?;
        tokio::spawn(connection);
        Ok(sender)
    }

    fn not_connected(&self, origin: &str, error: SocketError) -> Failure {
        let address = self.dialect.address_hint;
        let prefix = self.dialect.prefix;
        let trust =
            format!("{address}; set {prefix}CA_BUNDLE to a file with the CA certificates to trust");
        match error {
            SocketError::Address(error) => Failure::permanent(error),
            SocketError::Authorities(error) => Failure::permanent(error.hint(trust)),
            SocketError::Unreachable(stage, reason) => {
                let hint = format!("{address}, and HTTPS_PROXY if it is set");
                Failure::transient(unreachable(origin, stage, reason).hint(hint))
            }
            SocketError::Refused(reason) => {
                Failure::permanent(unreachable(origin, Stage::Tls, reason).hint(trust))
            }
            SocketError::Lost(reason) => {
                Failure::transient(unreachable(origin, Stage::Transport, reason))
            }
        }
    }
}

fn unreachable(origin: &str, stage: Stage, reason: String) -> Error {
    let error = Error::new(Kind::Unreachable, "the object store cannot be reached");
    error.cause(stage, Some(origin.to_owned()), reason)
}
