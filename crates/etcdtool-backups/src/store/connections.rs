//! HTTP/1.1 with the sockets, the proxy and the TLS of this program.

use std::error::Error as StdError;
use std::time::Duration;
use std::{fmt, io, iter};

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::no_response_within;
use etcdtool_client::{Error, Proxy, SocketError, Stream, Tls, open_http_socket};
use http::header::USER_AGENT;
use http::{HeaderValue, Response, StatusCode, Uri};
use hyper::body::Incoming;
use hyper_timeout::TimeoutConnector;
use hyper_util::client::legacy::Client;
use hyper_util::rt::{TokioExecutor, TokioIo};
use object_store::client::{HttpRequest, HttpRequestBody};
use tower::service_fn;
use tower::util::BoxCloneSyncService;

use super::dialect::Dialect;

const AGENT: &str = concat!("etcdtool/", env!("CARGO_PKG_VERSION"));

type Connector = BoxCloneSyncService<Uri, TokioIo<Box<dyn Stream>>, Failure>;

/// The failure of one attempt.
#[derive(Clone, Debug)]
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
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.error.fmt(f)
    }
}

impl StdError for Failure {}

#[derive(Debug)]
pub(super) struct Connections {
    pub(super) dialect: &'static Dialect,
    /// The timeout for connecting, and for inactivity afterwards. A timeout for whole requests
    /// would also abort large ones on slow links.
    timeout: Duration,
    client: Client<TimeoutConnector<Connector>, HttpRequestBody>,
}

/// The scheme and host of a URL, for error messages. The rest is left out because the query can
/// contain a token.
pub(super) fn origin(uri: &Uri) -> String {
    let host = uri.authority().map_or("", |it| it.as_str());
    format!("{}://{host}", uri.scheme_str().unwrap_or_default())
}

impl Connections {
    pub(super) fn new(
        dialect: &'static Dialect,
        tls: Tls,
        proxy: Option<Proxy>,
        timeout: Duration,
    ) -> Self {
        let connect = service_fn(move |uri: Uri| {
            let (tls, proxy) = (tls.clone(), proxy.clone());
            async move {
                let socket = open_http_socket(&uri, &tls, proxy.as_ref(), timeout).await;
                socket.map(TokioIo::new).map_err(|it| not_connected(dialect, &origin(&uri), it))
            }
        });
        let mut connector = TimeoutConnector::new(Connector::new(connect));
        connector.set_read_timeout(Some(timeout));
        connector.set_write_timeout(Some(timeout));
        // The store sends nothing while it receives a part, so a write must count as activity.
        connector.set_reset_reader_on_write(true);
        // Use vectored writes, because otherwise each connection copies a whole part into its
        // buffer.
        let client = Client::builder(TokioExecutor::new()).http1_writev(true).build(connector);
        Self { dialect, timeout, client }
    }

    pub(super) async fn send(
        &self,
        mut request: HttpRequest,
    ) -> Result<Response<Incoming>, Failure> {
        let origin = origin(request.uri());
        request.headers_mut().insert(USER_AGENT, HeaderValue::from_static(AGENT));
        self.client.request(request).await.map_err(|error| self.failure(&origin, &error))
    }

    /// Converts an error of the HTTP client, or of a response's body.
    pub(super) fn failure(&self, origin: &str, error: &(dyn StdError + 'static)) -> Failure {
        let cause = iter::successors(Some(error), |&it| it.source()).last().unwrap_or(error);
        if let Some(failure) = cause.downcast_ref::<Failure>() {
            return failure.clone();
        }
        let reason = match cause.downcast_ref().map(io::Error::kind) {
            Some(io::ErrorKind::TimedOut) => no_response_within(self.timeout),
            _ => cause.to_string(),
        };
        Failure::transient(unreachable(origin, Stage::Transport, reason))
    }
}

fn not_connected(dialect: &Dialect, origin: &str, error: SocketError) -> Failure {
    let address = dialect.address_hint;
    let prefix = dialect.prefix;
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

fn unreachable(origin: &str, stage: Stage, reason: String) -> Error {
    let error = Error::new(Kind::Unreachable, "the object store cannot be reached");
    error.cause(stage, Some(origin.to_owned()), reason)
}
