//! The HTTP proxy for endpoints, set by `HTTPS_PROXY` and `NO_PROXY` as for all gRPC clients.

use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;

use bytes::Bytes;
use http::header::{HOST, HeaderValue, PROXY_AUTHORIZATION};
use http::{Request, Uri};
use http_body_util::Empty;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;

use super::stream::Stream;
use crate::base::error::Stage;
use crate::dial::error::{DialError, root_cause};
use crate::http1;

const DEFAULT_PORT: u16 = 80;

const NO_PROXY: &str = "check HTTPS_PROXY, or set NO_PROXY=HOST to connect without the proxy";
const CREDENTIALS: &str = "set HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT";

/// The proxy, and the endpoints that are reached without it: those on this machine and in
/// `NO_PROXY`.
#[derive(Clone)]
pub struct Proxy {
    matcher: Arc<Matcher>,
    /// The proxy's address; `None` if the variable is invalid.
    address: Option<String>,
}

pub(crate) struct Route(Intercept);

impl Proxy {
    /// `proxy` may begin with `http://`; `except` lists names, domains, addresses and networks.
    pub fn new(proxy: &str, except: &str) -> Self {
        let address = address_of(proxy);
        // Use a placeholder for an invalid proxy, so that it causes an error only for endpoints
        // that would use it.
        let proxy = match address {
            Some(_) => proxy,
            None => "http://unreadable.invalid",
        };
        let except: Vec<_> = except.split(',').map(domain).collect();
        let matcher = Matcher::builder().https(proxy).no(except.join(","));
        Self { matcher: Arc::new(matcher.build()), address }
    }

    /// The address without user and password; `None` if the proxy is invalid.
    pub fn address(&self) -> Option<&str> {
        self.address.as_deref()
    }

    /// The proxy for this host; `None` for a direct connection.
    pub(crate) fn route(&self, host: &str, port: u16) -> Result<Option<Route>, DialError> {
        let is_loopback = host.parse().is_ok_and(|address: IpAddr| address.is_loopback());
        if is_loopback || host.eq_ignore_ascii_case("localhost") {
            return Ok(None);
        }
        let target = format!("https://{}", authority(host, port)).parse().ok();
        let found = target.and_then(|target| self.matcher.intercept(&target));
        if found.is_some() && self.address.is_none() {
            let message = "HTTPS_PROXY is not the address of a supported proxy";
            return Err(DialError::new(Stage::Settings, message).hint(
                "set HTTPS_PROXY=http://HOST:PORT, or NO_PROXY=HOST to connect without a proxy",
            ));
        }
        Ok(found.map(Route))
    }
}

fn address_of(proxy: &str) -> Option<String> {
    let target = Uri::from_static("https://etcd.invalid");
    let route = Matcher::builder().https(proxy).build().intercept(&target)?;
    (route.uri().scheme_str() == Some("http")).then(|| Route(route).to_string())
}

fn authority(host: &str, port: u16) -> String {
    if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

/// Normalizes a `NO_PROXY` entry: as in Go, `*.example.org` means `.example.org`.
fn domain(name: &str) -> &str {
    let name = name.trim();
    let below = name.strip_prefix('*');
    below.filter(|it| it.starts_with('.')).unwrap_or(name)
}

/// Prints no fields, because the matcher may contain a password.
impl fmt::Debug for Proxy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Proxy").finish_non_exhaustive()
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (host, port) = self.address();
        f.write_str(&authority(host, port))
    }
}

impl Route {
    pub(crate) fn address(&self) -> (&str, u16) {
        let uri = self.0.uri();
        let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
        (host, uri.port_u16().unwrap_or(DEFAULT_PORT))
    }

    /// Opens a tunnel to `host` through the proxy at the other end of `stream`.
    pub(crate) async fn tunnel(
        &self,
        stream: TcpStream,
        host: &str,
        port: u16,
    ) -> Result<impl Stream + 'static, DialError> {
        let broken = |error: hyper::Error| self.refused(&root_cause(&error), NO_PROXY);
        let request = self.request(host, port).ok_or_else(|| {
            DialError::new(Stage::Settings, "the host name is invalid in a request to a proxy")
        })?;
        let mut sender = http1::connect(Box::new(stream)).await.map_err(broken)?;
        let answer = sender.send_request(request).await.map_err(broken)?;
        match answer.status() {
            status if status.is_success() => {
                let tunnel = hyper::upgrade::on(answer).await.map_err(broken)?;
                Ok(TokioIo::new(tunnel))
            }
            http::StatusCode::PROXY_AUTHENTICATION_REQUIRED => {
                Err(self.refused("it requires a user and a password", CREDENTIALS))
            }
            status => Err(self.refused(&format!("it responds with {status}"), NO_PROXY)),
        }
    }

    fn request(&self, host: &str, port: u16) -> Option<Request<Empty<Bytes>>> {
        let target = authority(host, port);
        let request = Request::connect(&target).header(HOST, HeaderValue::from_str(&target).ok()?);
        let request = match self.0.basic_auth() {
            Some(proof) => request.header(PROXY_AUTHORIZATION, proof),
            None => request,
        };
        request.body(Empty::new()).ok()
    }

    fn refused(&self, reason: &str, hint: &str) -> DialError {
        let message = format!("the proxy at {self} refuses the connection: {reason}");
        DialError::new(Stage::Connect, message).hint(hint)
    }

    pub(crate) fn unreachable(&self, mut error: DialError) -> DialError {
        error.message = format!("the proxy at {self}: {}", error.message);
        error.hint(NO_PROXY)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn arbitrary_text_does_not_panic(texts: [Vec<char>; 3]) {
            let [proxy, except, host] = texts.map(String::from_iter);
            let proxy = Proxy::new(&proxy, &except);
            let _ = proxy.address();
            if let Ok(Some(route)) = proxy.route(&host, 2379) {
                let _ = (route.to_string(), route.request(&host, 2379));
            }
        }
    }

    fn route(proxy: &str, except: &str, host: &str) -> Option<String> {
        let route = Proxy::new(proxy, except).route(host, 2379);
        route.ok().flatten().map(|route| route.to_string())
    }

    #[test]
    fn loopback_and_no_proxy_are_reached_directly() {
        let all = |host| route("http://proxy:3128", "", host);
        for host in ["etcd.example", "10.0.0.1", "2001:db8::1"] {
            assert_eq!(all(host).as_deref(), Some("proxy:3128"), "{host}");
        }
        for host in ["localhost", "127.0.0.1", "127.9.9.9", "::1"] {
            assert_eq!(all(host), None, "{host}");
        }
        let some = |host| route("proxy:3128", "example.org, 10.0.0.0/8,2001:db8::1", host);
        for host in ["example.org", "a.example.org", "10.1.2.3", "2001:db8::1"] {
            assert_eq!(some(host), None, "{host}");
        }
        for host in ["notexample.org", "11.0.0.1", "2001:db8::2"] {
            assert!(some(host).is_some(), "{host}");
        }
        for all in ["*", " *", "*.example"] {
            assert_eq!(route("proxy", all, "etcd.example"), None, "{all}");
            assert_eq!(Proxy::new("proxy", all).address(), Some("proxy:80"));
        }
        assert_eq!(route("http://[::2]", "", "a").as_deref(), Some("[::2]:80"));
    }

    #[test]
    fn the_password_is_sent_but_not_shown() {
        let proxy = Proxy::new("http://user:secret%21@proxy:3128", "");
        let route = proxy.route("::2", 2379).ok().flatten().unwrap();
        assert!(!format!("{proxy:?} {route}").contains("secret"));
        let request = route.request("::2", 2379).unwrap();
        assert_eq!(request.uri(), "[::2]:2379");
        // user:secret!
        assert_eq!(request.headers()[PROXY_AUTHORIZATION], "Basic dXNlcjpzZWNyZXQh");
        assert!(!format!("{request:?}").contains("dXNlcjpzZWNyZXQh"));
    }
}
