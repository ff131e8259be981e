//! The HTTP proxy for endpoints, set by `HTTPS_PROXY` and `NO_PROXY` as for all gRPC clients.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use http::Request;
use http::header::{HOST, HeaderValue, PROXY_AUTHORIZATION};
use http_body_util::Empty;
use hyper_util::rt::TokioIo;
use percent_encoding::percent_decode_str;
use url::{Position, Url};

use super::no_proxy::is_exempt;
use super::stream::Stream;
use crate::base::error::{DialFailure, Stage};
use crate::dial::error::{DialError, root_cause};
use crate::http1;

const DEFAULT_PORT: u16 = 80;

const NO_PROXY: &str = "check HTTPS_PROXY, or set NO_PROXY=HOST to connect without the proxy";
const CREDENTIALS: &str = "set HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT";

/// The proxy, and the endpoints that are reached without it: those on this machine and in
/// `NO_PROXY`.
#[derive(Clone, Debug)]
pub struct Proxy {
    /// `None` if the variable is invalid, which is an error only for endpoints that need the proxy.
    route: Option<Route>,
    except: String,
}

#[derive(Clone, Debug)]
pub(crate) struct Route {
    host: String,
    port: u16,
    /// Marked as sensitive, so that `Debug` hides it.
    credentials: Option<HeaderValue>,
}

impl Proxy {
    /// `proxy` may begin with `http://`; `except` lists names, domains, addresses and networks.
    pub fn new(proxy: &str, except: &str) -> Self {
        Self { route: Route::parse(proxy), except: except.to_owned() }
    }

    /// The address without user and password; `None` if the proxy is invalid.
    pub fn address(&self) -> Option<String> {
        self.route.as_ref().map(Route::to_string)
    }

    /// The proxy for this host; `None` for a direct connection.
    pub(crate) fn route(&self, host: &str, port: u16) -> Result<Option<&Route>, DialError> {
        if is_exempt(&self.except, host, port) {
            return Ok(None);
        }

        if self.route.is_none() {
            let message = "HTTPS_PROXY is not the address of a supported proxy";
            return Err(DialError::new(Stage::Settings, DialFailure::Other, message).hint(
                "set HTTPS_PROXY=http://HOST:PORT, or NO_PROXY=HOST to connect without a proxy; percent-encode special characters in a user or password",
            ));
        }
        Ok(self.route.as_ref())
    }
}

fn authority(host: &str, port: u16) -> String {
    if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

/// The `Proxy-Authorization` header for the URL's user and password, if it has any.
fn credentials(url: &Url) -> Option<HeaderValue> {
    if url.username().is_empty() && url.password().is_none() {
        return None;
    }

    let pair = format!("{}:{}", url.username(), url.password().unwrap_or_default());
    let pair: Vec<u8> = percent_decode_str(&pair).collect();
    let mut header = HeaderValue::try_from(format!("Basic {}", STANDARD.encode(pair))).ok()?;
    header.set_sensitive(true);
    Some(header)
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&authority(&self.host, self.port))
    }
}

impl Route {
    /// Parses a URL, or `HOST[:PORT]`.
    fn parse(proxy: &str) -> Option<Self> {
        let scheme = if proxy.contains("://") { "" } else { "http://" };
        let url = Url::parse(&format!("{scheme}{proxy}")).ok()?;

        // After an unescaped `/` in a password, a part of the password would pass for the address.
        if url.scheme() != "http" || url[Position::BeforePath..].contains('@') {
            return None;
        }

        Some(Self {
            host: url.host_str()?.trim_matches(['[', ']']).to_owned(),
            port: url.port().unwrap_or(DEFAULT_PORT),
            credentials: credentials(&url),
        })
    }

    pub(crate) fn address(&self) -> (&str, u16) {
        (&self.host, self.port)
    }

    /// Opens a tunnel to `host` through the proxy at the other end of `stream`.
    pub(crate) async fn tunnel(
        &self,
        stream: impl Stream + 'static,
        host: &str,
        port: u16,
    ) -> Result<impl Stream + 'static, DialError> {
        let broken = |error: hyper::Error| self.refused(&root_cause(&error), NO_PROXY);
        let request = self.request(host, port).ok_or_else(|| {
            let message = "the host name is not valid in a proxy request";
            DialError::new(Stage::Settings, DialFailure::Other, message)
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
            status => Err(self.refused(&format!("it responded with {status}"), NO_PROXY)),
        }
    }

    fn request(&self, host: &str, port: u16) -> Option<Request<Empty<Bytes>>> {
        let target = authority(host, port);
        let request = Request::connect(&target).header(HOST, HeaderValue::from_str(&target).ok()?);
        let request = match &self.credentials {
            Some(proof) => request.header(PROXY_AUTHORIZATION, proof),
            None => request,
        };
        request.body(Empty::new()).ok()
    }

    fn refused(&self, reason: &str, hint: &str) -> DialError {
        let message = format!("the proxy at {self} refused the connection: {reason}");
        DialError::of_intermediary(message).hint(hint)
    }

    pub(crate) fn unreachable(&self, mut error: DialError) -> DialError {
        error.message = format!("the proxy at {self}: {}", error.message);
        error.failure = DialFailure::Intermediary;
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

    #[test]
    fn proxy_is_a_url_or_a_host() {
        for (proxy, address) in [
            ("http://proxy:3128/", Some("proxy:3128")),
            ("HTTP://proxy", Some("proxy:80")),
            ("proxy:3128", Some("proxy:3128")),
            ("user:secret@proxy", Some("proxy:80")),
            ("http://[::2]", Some("[::2]:80")),
            ("https://proxy", None),
            ("socks5://proxy", None),
            ("http://user:123/456@proxy", None),
        ] {
            assert_eq!(Proxy::new(proxy, "").address().as_deref(), address, "{proxy}");
        }
    }

    #[test]
    fn credentials_end_at_the_last_at_sign() {
        for (written, sent) in [
            ("ops:p@ss", "ops:p@ss"),
            ("ops@corp:a:b", "ops@corp:a:b"),
            ("corp%5Cops:%2f+", "corp\\ops:/+"),
            ("ops", "ops:"),
        ] {
            let route = Route::parse(&format!("http://{written}@proxy")).unwrap();
            assert_eq!(route.credentials.unwrap(), format!("Basic {}", STANDARD.encode(sent)));
        }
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
        assert!(!format!("{proxy:?} {request:?}").contains("dXNlcjpzZWNyZXQh"));
    }
}
