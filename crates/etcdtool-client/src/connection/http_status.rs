//! A response with an HTTP status other than 200. etcd sends none to a gRPC call: it is from a
//! proxy, or from another server.

use std::fmt;

use http::header::SERVER;
use http::{Response, StatusCode};

use crate::base::printable;

#[derive(Clone, Debug)]
pub struct HttpStatus {
    code: StatusCode,
    /// The name that the server gives itself, such as `nginx/1.26.3`.
    server: Option<String>,
}

impl HttpStatus {
    pub(crate) fn of<B>(response: &Response<B>) -> Option<Self> {
        let server = response.headers().get(SERVER);
        (response.status() != StatusCode::OK).then(|| Self {
            code: response.status(),
            server: server.map(|name| printable(name.as_bytes()).into_owned()),
        })
    }

    /// Whether this is a 5xx status, so the proxy may have forwarded the request. With any other
    /// status it refused the request.
    pub(crate) fn is_failure(&self) -> bool {
        self.code.is_server_error()
    }

    pub(crate) fn is_too_large(&self) -> bool {
        self.code == StatusCode::PAYLOAD_TOO_LARGE
    }

    pub(crate) fn hint(&self) -> &'static str {
        if self.is_failure() {
            "the proxy got no response from etcd: check the members and the proxy's log"
        } else if self.is_too_large() {
            "increase the proxy's request size limit (client_max_body_size in nginx)"
        } else {
            "check the address; a proxy must forward all gRPC calls to etcd (grpc_pass in nginx)"
        }
    }
}

impl fmt::Display for HttpStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let server = self.server.as_deref().unwrap_or("a proxy or a web server");
        let code = self.code;
        write!(f, "this is not etcd: {server} responded with HTTP status {code}")
    }
}
