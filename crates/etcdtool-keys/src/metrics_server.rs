//! Serves metrics in Prometheus's text format, and a liveness probe.

use std::net::SocketAddr;
use std::str::FromStr;
use std::time::Duration;

use bytes::Bytes;
use etcdtool_client::base::error::Stage;
use etcdtool_client::{Error, Result};
use http::header::CONTENT_TYPE;
use http::{Method, Request, Response, StatusCode};
use http_body_util::Full;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

const PATH: &str = "/metrics";
/// The liveness probe, which succeeds as long as the command's loop runs. An etcd outage does not
/// fail it, because restarting the command would not help. Nor does an outage of the backup store,
/// because a restart would lose the changes that wait to be uploaded.
const LIVENESS: &str = "/livez";
const FORMAT: &str = "text/plain; version=0.0.4; charset=utf-8";
const MAX_CONNECTIONS: usize = 16;
/// The maximum size of a request's header, in bytes.
const MAX_HEADER: usize = 16 << 10;
/// The maximum duration of a connection.
const MAX_DURATION: Duration = Duration::from_secs(5);
/// How long to wait after a failed `accept`.
const ACCEPT_DELAY: Duration = Duration::from_millis(100);

/// `HOST:PORT`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address(String);

impl FromStr for Address {
    type Err = String;

    /// The default host is 127.0.0.1.
    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let (host, port) = text.rsplit_once(':').unwrap_or(("", text));
        if port.parse::<u16>().is_err() {
            return Err(format!("'{port}' is not a port: expected HOST:PORT"));
        }
        if host.contains(':') && !(host.starts_with('[') && host.ends_with(']')) {
            return Err("an IPv6 address needs brackets: [::1]:PORT".to_owned());
        }
        let host = if host.is_empty() { "127.0.0.1" } else { host };
        Ok(Self(format!("{host}:{port}")))
    }
}

#[derive(Debug)]
pub struct Server {
    listener: TcpListener,
    address: SocketAddr,
}

impl Server {
    pub async fn bind(Address(address): &Address) -> Result<Self> {
        let listener = TcpListener::bind(address).await;
        let bound = listener.and_then(|listener| Ok((listener.local_addr()?, listener)));
        let (address, listener) = bound.map_err(|error| {
            let message = format!("cannot serve metrics at {address}");
            Error::usage(message).cause(Stage::Settings, None, error.to_string())
        })?;
        Ok(Self { listener, address })
    }

    pub fn url(&self) -> String {
        format!("http://{}{PATH}", self.address)
    }

    /// Answers each request with the current metrics in Prometheus's text format, version 0.0.4.
    pub async fn serve(self, metrics: impl Fn() -> String + Clone + Send + Sync + 'static) -> ! {
        let mut connections = JoinSet::new();
        loop {
            while connections.len() >= MAX_CONNECTIONS {
                connections.join_next().await;
            }
            tokio::select! {
                accepted = self.listener.accept() => match accepted {
                    Ok((stream, _)) => {
                        connections.spawn(timeout(MAX_DURATION, answer(stream, metrics.clone())));
                    }
                    Err(_) => sleep(ACCEPT_DELAY).await,
                },
                Some(_) = connections.join_next() => {}
            }
        }
    }
}

async fn answer(stream: TcpStream, metrics: impl Fn() -> String) {
    let service = service_fn(async |request: Request<Incoming>| {
        let (status, body) = match (request.method(), request.uri().path()) {
            (&Method::GET, PATH) => (StatusCode::OK, metrics()),
            (&Method::GET, LIVENESS) => (StatusCode::OK, "ok\n".to_owned()),
            _ => (StatusCode::NOT_FOUND, format!("only GET {PATH} and {LIVENESS} are served\n")),
        };
        Response::builder()
            .status(status)
            .header(CONTENT_TYPE, FORMAT)
            .body(Full::new(Bytes::from(body)))
    });
    let served = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(MAX_DURATION)
        .keep_alive(false)
        .max_buf_size(MAX_HEADER)
        .serve_connection(TokioIo::new(stream), service);
    // Ignore errors, because a client may disconnect at any time.
    let _ = served.await;
}

#[cfg(test)]
mod tests {
    use super::Address;

    #[test]
    fn address_without_a_host_is_local() {
        let parse = |text: &str| text.parse().map(|Address(address)| address);
        assert_eq!(parse("9100").unwrap(), "127.0.0.1:9100");
        assert_eq!(parse(":9100").unwrap(), "127.0.0.1:9100");
        assert_eq!(parse("[::1]:9100").unwrap(), "[::1]:9100");
        for invalid in ["", "host", "host:", "host:70000", "::1:9100"] {
            assert!(parse(invalid).is_err(), "{invalid}");
        }
    }
}
