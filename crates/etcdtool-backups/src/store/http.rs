//! Sends the requests of `object_store`, checks each response, and retries. Every failure is
//! returned as our own [`Error`].

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use http::header::{CONTENT_RANGE, IF_NONE_MATCH};
use http::{Extensions, HeaderValue, Method, StatusCode};
use http_body_util::{BodyExt, Limited};
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse,
    HttpResponseBody, HttpService,
};
use object_store::{ClientOptions, RetryConfig};
use serde_json::Value;

use super::connections::{Connections, Failure, origin};
use super::error::{ErrorResponse, unusable};
use super::retry::{LONG, Retries, SHORT};
use super::xml;

/// The limit for responses other than objects.
const MAX_RESPONSE: usize = 64 << 20;

/// What a request is for. The caller passes the first three variants as a request extension.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Listing,
    Download,
    /// The rest of a download.
    Resumption,
    Write,
    /// The last request of an upload to S3.
    Completion,
    /// Any other request for an object.
    Object,
    /// A request to a service other than the store.
    Credentials,
}

impl Purpose {
    fn is_write(self) -> bool {
        matches!(self, Self::Write | Self::Completion)
    }
}

impl From<Purpose> for Extensions {
    fn from(purpose: Purpose) -> Self {
        let mut extensions = Self::new();
        extensions.insert(purpose);
        extensions
    }
}

/// Turns off the retries of `object_store`, because they consider neither progress nor the error
/// code in a response.
pub(super) fn no_retries() -> RetryConfig {
    RetryConfig { max_retries: 0, ..RetryConfig::default() }
}

#[derive(Clone, Debug)]
pub(super) struct Http {
    pub(super) connections: Arc<Connections>,
    /// The URL below which the objects are.
    pub(super) address: String,
    pub(super) max_attempts: Option<u64>,
    /// Whether writes get `If-None-Match`, unsigned. `object_store` has no such option for uploads
    /// in parts.
    pub(super) adds_condition: bool,
}

impl HttpConnector for Http {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Http {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        if self.adds_condition {
            let mut conditional = request.clone();
            let any = HeaderValue::from_static("*");
            conditional.headers_mut().insert(IF_NONE_MATCH, any);
            match self.send(&conditional).await {
                // Some stores do not support conditional writes, so retry without the condition.
                Err(Failure {
                    status: Some(StatusCode::BAD_REQUEST | StatusCode::NOT_IMPLEMENTED),
                    is_transient: false,
                    ..
                }) => {}
                response => return response.map_err(Into::into),
            }
        }
        self.send(&request).await.map_err(Into::into)
    }
}

impl From<Failure> for HttpError {
    fn from(failure: Failure) -> Self {
        Self::new(HttpErrorKind::Unknown, failure.error)
    }
}

impl Http {
    pub(super) fn retries(&self, time: Duration) -> Retries {
        Retries::new(self.max_attempts, time)
    }

    async fn send(&self, request: &HttpRequest) -> Result<HttpResponse, Failure> {
        let is_of_upload = request.uri().query().is_some_and(|it| it.contains("uploadId="));
        let purpose = match request.extensions().get() {
            Some(purpose) => *purpose,
            None if !request.uri().to_string().starts_with(&self.address) => Purpose::Credentials,
            None if is_of_upload && request.method() == Method::POST => Purpose::Completion,
            None if [Method::PUT, Method::POST].contains(request.method()) => Purpose::Write,
            None => Purpose::Object,
        };
        let is_transfer = purpose.is_write() || purpose == Purpose::Resumption;
        let mut retries = self.retries(if is_transfer { LONG } else { SHORT });
        let mut conflict = None;
        loop {
            let failure = match self.attempt(request.clone(), purpose).await {
                Err(failure) if failure.is_transient => failure,
                // The store may discard an upload after a conflict, so report the earlier conflict
                // instead of the 404.
                Err(failure) if failure.status == Some(StatusCode::NOT_FOUND) => {
                    return Err(conflict.map_or(failure, Failure::permanent));
                }
                response => return response,
            };
            if conflict.is_none() && failure.error.kind() == Kind::ConditionNotMet {
                conflict = Some(failure.error.clone());
                retries.shorten(SHORT);
            }
            tokio::time::sleep(retries.next_delay().ok_or(failure)?).await;
        }
    }

    async fn attempt(
        &self,
        request: HttpRequest,
        purpose: Purpose,
    ) -> Result<HttpResponse, Failure> {
        let origin = origin(request.uri());
        let (mut head, body) = self.connections.send(request).await?.into_parts();
        if head.status.is_success() && matches!(purpose, Purpose::Download | Purpose::Resumption) {
            // `rclone serve s3` sends a range with status 200, so correct the status.
            if head.headers.contains_key(CONTENT_RANGE) {
                head.status = StatusCode::PARTIAL_CONTENT;
            }
            let connections = Arc::clone(&self.connections);
            let body = body.map_err(move |error| connections.failure(&origin, &error).into());
            return Ok(HttpResponse::from_parts(head, HttpResponseBody::new(body)));
        }

        let body = Limited::new(body, MAX_RESPONSE).collect().await;
        let body = body.map_err(|error| self.connections.failure(&origin, &*error))?;
        let body = body.to_bytes();
        let text = String::from_utf8_lossy(&body);
        // Check the body too, because S3 sends a success status for a completion before it has the
        // result.
        if !head.status.is_success() || xml::root(&text) == "Error" {
            let is_listing = purpose == Purpose::Listing;
            let refusal = ErrorResponse::new(&head, &text, purpose.is_write(), is_listing);
            return Err(self.refused(&refusal, purpose, origin));
        }

        let dialect = self.connections.dialect;
        let body = match purpose {
            Purpose::Listing => {
                if let Some(problem) = (dialect.page_problem)(&text) {
                    let error = unusable(problem).hint(dialect.address_hint);
                    return Err(Failure::permanent(error));
                }
                dialect.without_foreign_entries(&text).into()
            }
            Purpose::Credentials if !is_usable_token(&text) => {
                let reason = format!("{origin} sent invalid credentials");
                return Err(Failure::permanent(unusable(&reason)));
            }
            _ => body.into(),
        };
        Ok(HttpResponse::from_parts(head, body))
    }

    fn refused(&self, refusal: &ErrorResponse, purpose: Purpose, origin: String) -> Failure {
        let advice = (self.connections.dialect.advice)(refusal);
        let is_transient = advice.is_none() && refusal.is_transient();
        // After this conflict Amazon requires a new upload, but other stores accept a retry, so it
        // stays transient.
        let is_conflict =
            purpose == Purpose::Completion && refusal.code == "ConditionalRequestConflict";
        let advice = advice
            .or(is_conflict.then_some((Kind::ConditionNotMet, "run the command again".into())));

        let kind = match (&advice, refusal.status.as_u16()) {
            (Some((kind, _)), _) => *kind,
            (None, 401 | 403) => Kind::Refused,
            (None, 404) => Kind::NotFound,
            (None, 412) => Kind::ConditionNotMet,
            (None, _) => Kind::Failed,
        };
        // Callers take `NotFound` as proof that an object is missing, so do not return it for other
        // requests.
        let kind = match (kind, purpose) {
            (
                Kind::NotFound,
                Purpose::Listing | Purpose::Write | Purpose::Completion | Purpose::Credentials,
            ) => Kind::Failed,
            _ => kind,
        };

        let service = (purpose == Purpose::Credentials).then_some(origin);
        let error = Error::new(kind, "the object store refused a request");
        let error = error.cause(Stage::ServerRefusal, service, refusal.reason());
        Failure {
            error: match advice {
                Some((_, hint)) => error.hint(hint),
                None => error,
            },
            is_transient,
            status: Some(refusal.status),
        }
    }
}

/// Whether a token response is safe to pass to `object_store`, which panics on a token that is no
/// valid header value and on an expiry beyond the clock's range.
fn is_usable_token(response: &str) -> bool {
    let json: Value = serde_json::from_str(response).unwrap_or_default();
    json.as_object().into_iter().flatten().all(|(name, value)| {
        let digits = value.to_string().matches(char::is_numeric).count();
        let is_too_late = ["expires_in", "expires_on"].contains(&name.as_str()) && digits > 11;
        let text = value.as_str().unwrap_or_default();
        !is_too_late && !text.contains(char::is_control)
    })
}
