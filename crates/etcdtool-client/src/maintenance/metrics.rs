//! Reads a member's metrics, statistics and readiness: HTTP/1.1 on the port for clients.

use std::io::Read;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use bytes::Bytes;
use flate2::bufread::GzDecoder;
use futures_util::future::BoxFuture;
use http::header::{ACCEPT_ENCODING, DATE, HOST};
use http::{HeaderValue, Method, Request, StatusCode, Uri};
use http_body_util::{BodyExt, Empty, LengthLimitError, Limited};

use crate::base::error::{Kind, Stage};
use crate::base::member_id::MemberId;
use crate::connection::Connection;
use crate::connection::member_id::{WrongMember, search};
use crate::dial::endpoint::Endpoint;
use crate::dial::error::root_cause;
use crate::http1;
use crate::{Error, Result};

const METRICS: &str = "/metrics";
/// Responds with 503 and the alarm's name while any member has the alarm CORRUPT.
const CORRUPTION_CHECK: &str = "/readyz/data_corruption";
/// Maximum size of the metrics in bytes. Even a large cluster's metrics are below 1 MiB.
const MAX_SIZE: usize = 32 << 20;
const TOO_LARGE: &str = "they are larger than 32 MiB";

/// From this round trip on, the metrics are compressed. Their 200 kB would otherwise delay the
/// timed requests of `health` on a narrow link, while a near member would only spend CPU time.
const DISTANT: Duration = Duration::from_millis(10);
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// The line in the metrics of a member that defragments its database.
const DEFRAGMENTS: &str = "etcd_disk_defrag_inflight 1";

#[derive(Clone, Debug)]
pub struct MetricsResponse {
    /// In Prometheus's text format.
    pub text: String,
    /// The server's clock minus this machine's, in seconds: the lowest and the highest possible
    /// value.
    pub clock_difference: Option<[f64; 2]>,
}

impl MetricsResponse {
    /// The member's ID; `None` if the metrics do not come from an etcd member.
    pub fn member(&self) -> Option<u64> {
        let line = self.text.lines().find(|it| it.starts_with("etcd_server_id{"))?;
        u64::from_str_radix(line.split('"').nth(1)?, 16).ok()
    }

    pub(crate) fn shows_defragmentation(&self) -> bool {
        self.text.lines().any(|line| line == DEFRAGMENTS)
    }
}

/// A failed attempt to read the metrics of a particular member.
struct FailedAttempt {
    error: Error,
    /// The ID of the member that responded instead, if any.
    wrong_member: Option<u64>,
}

impl Connection {
    /// Returns if the member at the first endpoint reports that it is defragmenting, and otherwise
    /// waits forever. A defragmenting member answers neither reads nor status requests.
    pub async fn defragmentation(&self) {
        if self.metrics().await.is_ok_and(|metrics| metrics.shows_defragmentation()) {
            return;
        }
        std::future::pending().await
    }

    /// Whether the member at the first endpoint reports a defragmentation within this time.
    pub async fn reports_defragmentation(&self, within: Duration) -> bool {
        let metrics = self.deadline.capped(within).limit(self.metrics()).await;
        matches!(metrics, Some(Ok(metrics)) if metrics.shows_defragmentation())
    }

    /// The metrics at the endpoint with this name; `None` if they cannot be read.
    pub(crate) async fn metrics_of(&self, name: &str) -> Option<MetricsResponse> {
        let endpoint = self.shared.endpoints.iter().find(|endpoint| endpoint.as_str() == name)?;
        self.metrics_at(endpoint).await.ok()
    }

    /// `/metrics` of the first endpoint.
    pub async fn metrics(&self) -> Result<MetricsResponse> {
        self.metrics_at(self.first_endpoint()?).await
    }

    /// The ID of the member at the first endpoint, in hex, if it answers a request of the v2 API.
    /// This request bypasses raft, so unlike `/health`, it cannot crash members that run etcd 3.6.
    pub async fn v2_api_member(&self) -> Option<String> {
        let endpoint = self.first_endpoint().ok()?;
        let response = self.http_get(endpoint, "/v2/stats/self", StatusCode::OK).await.ok()?;
        let statistics: serde_json::Value = serde_json::from_str(&response.text).ok()?;
        Some(statistics.get("id")?.as_str()?.to_owned())
    }

    /// Whether the member at the first endpoint reports the alarm CORRUPT within this time. It
    /// needs no login. `false` proves nothing, because older versions and proxies lack the check.
    pub async fn reports_corruption(&self, within: Duration) -> bool {
        let Ok(endpoint) = self.first_endpoint() else {
            return false;
        };
        let check = self.http_get(endpoint, CORRUPTION_CHECK, StatusCode::SERVICE_UNAVAILABLE);
        let response = self.deadline.capped(within).limit(check).await;
        // Require the alarm's name, because proxies respond with 503, too.
        matches!(response, Some(Ok(response)) if response.text.contains("CORRUPT"))
    }

    /// Reads the metrics of the endpoint's required member, or of any member if it requires none.
    async fn metrics_at(&self, endpoint: &Endpoint) -> Result<MetricsResponse> {
        let Some(wanted) = endpoint.member() else {
            return self.request_metrics(endpoint).await;
        };

        // A load balancer can pick any member, so retry until the required one responds.
        let attempt = || self.try_member_metrics(endpoint, wanted);
        let found = Box::pin(search(attempt, |failed| failed.wrong_member)).await;
        found.map_err(|failed| failed.error)
    }

    /// Reads the metrics at the endpoint, and fails if they name another member than `wanted`.
    async fn try_member_metrics(
        &self,
        endpoint: &Endpoint,
        wanted: MemberId,
    ) -> std::result::Result<MetricsResponse, FailedAttempt> {
        let response = self.metrics_with_retries(endpoint).await;
        let metrics = response.map_err(|error| FailedAttempt { error, wrong_member: None })?;

        if let Some(member) = metrics.member()
            && member != wanted.member
        {
            let found = MemberId { member, ..wanted };
            let error = unread(endpoint, Stage::Connect, WrongMember { wanted, found }.reason());
            return Err(FailedAttempt { error, wrong_member: Some(member) });
        }
        Ok(metrics)
    }

    /// Requests the metrics again as long as the server closes the connection, up to the number of
    /// attempts that the endpoint's history allows.
    async fn metrics_with_retries(&self, endpoint: &Endpoint) -> Result<MetricsResponse> {
        let history = &self.shared.settings.metrics_history;
        let mut attempts = 0;
        loop {
            let response = self.request_metrics(endpoint).await;
            if !response.as_ref().is_err_and(is_closed) {
                return response;
            }

            attempts += 1;
            if attempts >= history.attempts(endpoint) {
                history.record_closed(endpoint);
                return response;
            }
        }
    }

    async fn request_metrics(&self, endpoint: &Endpoint) -> Result<MetricsResponse> {
        let response = self.http_get(endpoint, METRICS, StatusCode::OK).await?;
        self.shared.settings.metrics_history.record_served(endpoint);
        Ok(response)
    }

    /// Boxes [`Self::send_http_get`], so that dialling is compiled only in this crate.
    fn http_get<'a>(
        &'a self,
        endpoint: &'a Endpoint,
        path: &'a str,
        expected: StatusCode,
    ) -> BoxFuture<'a, Result<MetricsResponse>> {
        Box::pin(self.send_http_get(endpoint, path, expected))
    }

    /// Fails unless the response has the `expected` status.
    async fn send_http_get(
        &self,
        endpoint: &Endpoint,
        path: &str,
        expected: StatusCode,
    ) -> Result<MetricsResponse> {
        let unread = |stage, reason| unread(endpoint, stage, reason);
        let mut dialer = self.dialer()?;
        if let Some(tls) = dialer.tls.as_mut() {
            Arc::make_mut(tls).alpn_protocols = vec![b"http/1.1".to_vec()];
        }
        let socket = dialer.connect(endpoint).await.map_err(|error| {
            let stage = if error.is_closed() { Stage::Transport } else { error.stage };
            unread(stage, error.message)
        })?;
        let mut sender = http1::connect(socket)
            .await
            .map_err(|error| unread(Stage::Connect, root_cause(&error)))?;

        let mut request = request(endpoint, path)?;
        if self.shared.settings.round_trip.get() >= DISTANT {
            request.headers_mut().insert(ACCEPT_ENCODING, HeaderValue::from_static("gzip"));
        }
        let read = async {
            let sent = SystemTime::now();
            let answer = sender.send_request(request).await?;
            let date = answer.headers().get(DATE);
            let date = date.and_then(|date| httpdate::parse_http_date(date.to_str().ok()?).ok());
            let clock_difference = date.map(|date| difference(date, sent, SystemTime::now()));
            let status = answer.status();
            let body = Limited::new(answer.into_body(), MAX_SIZE).collect().await;
            Ok::<_, hyper::Error>((status, body, clock_difference))
        };

        match self.deadline_of_step().limit(read).await {
            None => Err(unread(Stage::Timeout, "no response in time".to_owned())),
            Some(Err(error)) => Err(unread(Stage::Transport, root_cause(&error))),
            Some(Ok((status, ..))) if status != expected => {
                Err(unread(Stage::ServerRefusal, status.to_string()))
            }
            Some(Ok((_, Err(error), _))) => Err(if error.is::<LengthLimitError>() {
                unread(Stage::ServerRefusal, TOO_LARGE.to_owned())
            } else {
                unread(Stage::Transport, root_cause(error.as_ref()))
            }),
            Some(Ok((_, Ok(body), clock_difference))) => {
                let text = text_of(&body.to_bytes());
                let text = text.map_err(|reason| unread(Stage::ServerRefusal, reason))?;
                Ok(MetricsResponse { text, clock_difference })
            }
        }
    }
}

/// The text in a response's body, which the server may have compressed.
fn text_of(body: &[u8]) -> std::result::Result<String, String> {
    if !body.starts_with(&GZIP_MAGIC) {
        return Ok(String::from_utf8_lossy(body).into_owned());
    }

    let mut text = Vec::new();
    let mut decoder = GzDecoder::new(body).take(MAX_SIZE as u64 + 1);
    decoder.read_to_end(&mut text).map_err(|error| error.to_string())?;
    if text.len() > MAX_SIZE {
        return Err(TOO_LARGE.to_owned());
    }
    Ok(String::from_utf8_lossy_owned(text))
}

fn is_closed(error: &Error) -> bool {
    error.causes().iter().any(|it| it.stage == Stage::Transport)
}

fn unread(endpoint: &Endpoint, stage: Stage, reason: String) -> Error {
    let error = Error::new(Kind::Unreachable, "reading the member's metrics failed");
    error.cause(stage, Some(endpoint.as_str().to_owned()), reason)
}

/// Bounds of the clock difference. The server sets `date`, in whole seconds, sometime between
/// `sent` and `received`.
fn difference(date: SystemTime, sent: SystemTime, received: SystemTime) -> [f64; 2] {
    let seconds = |time: SystemTime| {
        let since = time.duration_since(UNIX_EPOCH);
        since.unwrap_or(Duration::ZERO).as_secs_f64()
    };
    [seconds(date) - seconds(received), seconds(date) + 1.0 - seconds(sent)]
}

fn request(endpoint: &Endpoint, path: &str) -> Result<Request<Empty<Bytes>>> {
    let origin: Uri = endpoint.origin()?;
    let host = origin.authority().map_or("", |host| host.as_str());
    Request::builder()
        .method(Method::GET)
        .uri(path)
        .header(HOST, host)
        .body(Empty::new())
        .map_err(|error| Error::failed(error.to_string()))
}
