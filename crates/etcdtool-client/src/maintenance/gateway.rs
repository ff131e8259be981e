//! `ping --gateway`: reads a key through etcd's JSON gateway, as clients that use HTTP do.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE, HOST};
use http::{HeaderValue, Request, StatusCode};
use http_body_util::{BodyExt, Full, Limited};
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use crate::base::error::{ServerError, Stage};
use crate::base::{no_response_within, printable};
use crate::connection::{Connection, refusals};
use crate::dial::error::root_cause;
use crate::kv::HEALTH_KEY;
use crate::{Error, Identity, Result};

const MAX_RESPONSE: usize = 4 << 20;
const MAX_MESSAGE: usize = 400;

const OFF: &str = "set `enable-grpc-gateway: true` in the member's config file, where older versions have it off by default, or start etcd with --enable-grpc-gateway";
const COMMON_NAME: &str = "with --client-cert-auth and authentication, the gateway refuses a certificate with a common name: give HTTP clients a certificate without one, and a user with a password";
const NO_USER: &str = "the gateway ignores the common name of a certificate: give HTTP clients a user with a password, and test it with --user";
const OWN_CERTIFICATE: &str = "the gateway connects to its member with the server certificate (--cert-file), so that certificate needs the clientAuth extended key usage, a CA in --trusted-ca-file, and a name in --client-cert-allowed-hostname if that is set";
const NO_HTTP: &str = "if the member has --listen-client-http-urls, the gateway is at those addresses: use one of them in --endpoints. A proxy in front of it must forward HTTP/1.1";

impl Connection {
    /// Logs in and reads at the first endpoint. Returns a description of the success.
    pub(crate) async fn test_gateway(&self) -> Result<String> {
        let limit = self.deadline_of_step();
        let late = || Err(failed(Stage::Timeout, no_response_within(limit.allowed())));
        limit.limit(self.read_at_gateway()).await.unwrap_or_else(late)
    }

    async fn read_at_gateway(&self) -> Result<String> {
        let token = match &self.shared.settings.identity {
            None => None,
            Some(Identity::Token(token)) => Some(token.read()),
            Some(Identity::User { name, password }) => {
                let password = password.known().map(|known| known.read()).unwrap_or_default();
                let body = json!({"name": name, "password": password.expose_secret()});
                match self.post("/v3/auth/authenticate", &body, None).await {
                    Err(error) if error.is(ServerError::AuthDisabled) => None,
                    response => {
                        response?.get("token").and_then(Value::as_str).map(SecretString::from)
                    }
                }
            }
        };
        let key = STANDARD.encode(HEALTH_KEY);
        let body = json!({"key": key, "serializable": true, "count_only": true});
        match self.post("/v3/kv/range", &body, token.as_ref()).await {
            Ok(_) => Ok("POST /v3/kv/range over HTTP/1.1".to_owned()),
            Err(error) if error.is(ServerError::PermissionDenied) && token.is_some() => Ok(
                format!("the user may not read the key '{HEALTH_KEY}', but the gateway responded"),
            ),
            Err(error) => Err(error),
        }
    }

    async fn post(&self, path: &str, body: &Value, token: Option<&SecretString>) -> Result<Value> {
        let endpoint = self.first_endpoint()?;
        let mut dialer = self.dialer()?;
        if let Some(tls) = dialer.tls.as_mut() {
            Arc::make_mut(tls).alpn_protocols = vec![b"http/1.1".to_vec()];
        }

        let origin = endpoint.origin()?;
        let mut request = Request::post(path)
            .header(HOST, origin.authority().map_or("", |host| host.as_str()))
            .header(ACCEPT, "*/*")
            .header(CONTENT_TYPE, "application/json");
        if let Some(mut token) =
            token.and_then(|token| HeaderValue::from_str(token.expose_secret()).ok())
        {
            token.set_sensitive(true);
            request = request.header(AUTHORIZATION, token);
        }
        let request = request.body(Full::new(Bytes::from(body.to_string())));
        let request = request.map_err(|error| Error::failed(error.to_string()))?;

        let socket = dialer.connect(endpoint).await;
        let socket = socket.map_err(|error| failed(error.stage, error.message).hint(NO_HTTP))?;
        let lost = |error: &dyn std::error::Error| {
            failed(Stage::Transport, format!("no response to HTTP/1.1: {}", root_cause(error)))
                .hint(NO_HTTP)
        };
        let (mut sender, connection) =
            http1::handshake(TokioIo::new(socket)).await.map_err(|error| lost(&error))?;
        tokio::spawn(connection);

        let response = sender.send_request(request).await.map_err(|error| lost(&error))?;
        let status = response.status();
        let body = Limited::new(response.into_body(), MAX_RESPONSE).collect().await;
        judge(status, &body.map_err(|error| lost(error.as_ref()))?.to_bytes())
    }
}

/// Returns the JSON of a successful response, or an error with the cause and the setting to change.
fn judge(status: StatusCode, body: &[u8]) -> Result<Value> {
    let document: Value = serde_json::from_slice(body).unwrap_or_default();
    if status == StatusCode::OK {
        if document.get("header").is_none() {
            return Err(failed(
                Stage::ServerRefusal,
                "the response is not from etcd's gateway".to_owned(),
            )
            .hint(NO_HTTP));
        }
        return Ok(document);
    }

    let text = document.get("message").and_then(Value::as_str).map_or(body, str::as_bytes);
    let text = printable(text.get(..MAX_MESSAGE).unwrap_or(text).trim_ascii());
    let refusal = refusals::identify(&text);
    let (cause, hint) = match status {
        StatusCode::NOT_FOUND => ("the gateway is off", Some(OFF)),
        _ if text.contains("CommonName") => {
            ("the client certificate has a common name", Some(COMMON_NAME))
        }
        _ if matches!(refusal, Some(ServerError::NoUser | ServerError::PermissionDenied)) => {
            ("the gateway needs a user", Some(NO_USER))
        }
        StatusCode::SERVICE_UNAVAILABLE if refusal.is_none() && !text.starts_with("etcdserver") => {
            ("the gateway cannot connect to its own member", Some(OWN_CERTIFICATE))
        }
        _ => ("the gateway refused the request", None),
    };

    let error = failed(Stage::ServerRefusal, format!("{cause} (HTTP {}: {text})", status.as_u16()));
    let error = error.with_server_error(refusal);
    match hint {
        Some(hint) => Err(error.hint(hint)),
        None => Err(error),
    }
}

fn failed(stage: Stage, reason: String) -> Error {
    Error::failed("the gateway failed").cause(stage, None, reason)
}
