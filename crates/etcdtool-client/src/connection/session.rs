//! One HTTP/2 connection to one member. It sends calls and turns every failure, also one in the
//! middle of a response, into a [`CallError`] with the call, the endpoint, and whether the call may
//! have been processed.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use http::uri::{PathAndQuery, Uri};
use http::{HeaderMap, HeaderValue, Request, Response, header};
use http_body::{Body, Frame};
use hyper::body::Incoming;
use hyper::client::conn::http2::SendRequest;
use tokio::sync::OnceCell;
use tokio::time::Instant;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tonic::Status;
use tonic::body::Body as TonicBody;
use tower::Service;

use crate::Error;
use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::base::error::{Reason, Stage};
use crate::base::member_id::MemberId;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::call_log::CallLog;
use crate::connection::cluster_id::ExpectedCluster;
use crate::connection::http_status::HttpStatus;
use crate::connection::member_id::WrongMember;
use crate::connection::response_end::ResponseEnd;
use crate::connection::round_trip::RoundTrip;
use crate::dial::endpoint::Endpoint;
use crate::dial::error::root_cause;
use crate::dial::reset::UnansweredWrites;
use crate::dial::transfer::Transfer;
use crate::rpc::{self, Access, Rpc};

/// Headers that this module adds to a response: its RPC and its endpoint.
pub(crate) const CALL: &str = "etcdtool-call";
pub(crate) const ENDPOINT: &str = "etcdtool-endpoint";
/// The header that makes a member without a leader refuse the call instead of letting it hang.
pub(crate) const REQUIRE_LEADER: &str = "hasleader";
const USER_AGENT: &str = concat!("etcdtool/", env!("CARGO_PKG_VERSION"));
const TOKEN: &str = "token";
const GRPC_TIMEOUT: &str = "grpc-timeout";
/// The `grpc-timeout` header allows at most eight digits.
const LONGEST_GRPC_TIMEOUT_MS: u128 = 99_999_999;
/// Added to the server's timeout, so that the client times out first and reports it.
const GRACE: Duration = Duration::from_secs(1);

#[derive(Clone)]
pub(crate) struct Session {
    endpoint: String,
    origin: Uri,
    sender: SendRequest<TonicBody>,
    cluster: Arc<ExpectedCluster>,
    /// The member that must answer.
    member: Option<MemberId>,
    is_checked: Arc<AtomicBool>,
    round_trip: Arc<RoundTrip>,
    /// Logs each call, with `--debug`.
    logger: Option<Arc<Reporter>>,
    pub(crate) transfer: Transfer,
    pub(crate) unanswered_writes: UnansweredWrites,
    /// The server's certificate chain.
    pub(crate) certificates: Arc<[CertificateDer<'static>]>,
    pub(crate) kine: Arc<KineTraits>,
}

/// The results of the probes in `kv/kine/traits.rs`. They belong to a session, because the next one
/// can reach another version of kine.
#[derive(Default)]
pub(crate) struct KineTraits {
    pub(crate) lists_only_directories: OnceCell<bool>,
    pub(crate) compares_bytes: OnceCell<bool>,
    pub(crate) starts_by_bytes: OnceCell<bool>,
    pub(crate) ignores_slashes: OnceCell<bool>,
}

impl Session {
    pub(crate) fn new(
        endpoint: &Endpoint,
        origin: Uri,
        sender: SendRequest<TonicBody>,
        cluster: Arc<ExpectedCluster>,
        round_trip: Arc<RoundTrip>,
        transfer: Transfer,
    ) -> Self {
        Self {
            endpoint: endpoint.as_str().to_owned(),
            member: endpoint.member(),
            origin,
            sender,
            cluster,
            is_checked: Arc::default(),
            round_trip,
            logger: None,
            transfer,
            unanswered_writes: UnansweredWrites::default(),
            certificates: Arc::default(),
            kine: Arc::default(),
        }
    }

    pub(crate) fn logging_to(self, logger: Option<Reporter>) -> Self {
        Self { logger: logger.map(Arc::new), ..self }
    }

    /// Whether the member belongs to the expected cluster, or none is expected yet.
    pub(crate) fn is_checked(&self) -> bool {
        !self.cluster.is_known() || self.is_checked.load(Ordering::Relaxed)
    }

    pub(crate) fn is_for_member(&self) -> bool {
        self.member.is_some()
    }

    pub(crate) fn set_checked(&self) {
        self.is_checked.store(true, Ordering::Relaxed);
    }

    /// The endpoint as the user wrote it.
    pub(crate) fn endpoint(&self) -> &str {
        &self.endpoint
    }

    pub(crate) fn is_open(&self) -> bool {
        !self.sender.is_closed()
    }

    pub(crate) async fn call(
        &self,
        mut request: Request<TonicBody>,
        token: Option<HeaderValue>,
        deadline: Deadline,
    ) -> Result<Response<TonicBody>, CallError> {
        let rpc = rpc::of_request(&request);
        let unlimited = |is_unlimited| {
            if is_unlimited { Deadline::never() } else { deadline }
        };
        let deadline = unlimited(rpc.endless);
        if deadline.left().is_some_and(|left| left.is_zero()) {
            return Err(self.timeout(rpc, deadline, false));
        }

        // A streamed response has no overall deadline, because its reader times out each wait
        // itself.
        let whole = unlimited(rpc.endless || rpc.in_chunks);
        self.set_origin(&mut request);
        let headers = request.headers_mut();
        add_headers(headers, token, whole);
        if rpc.needs_leader {
            headers.insert(REQUIRE_LEADER, HeaderValue::from_static("true"));
        }

        let mut log = self.start_log(rpc);
        let is_counted = rpc.access == Access::Write && !rpc.may_arrive_late;
        if is_counted {
            self.unanswered_writes.add();
        }
        let response = self.send(request, rpc, deadline).await;
        // A write that is lost, late or cancelled stays counted until the connection is closed.
        if is_counted && !response.as_ref().is_err_and(CallError::is_unanswered) {
            self.unanswered_writes.remove();
        }

        match response.and_then(|response| self.accept(response, rpc)) {
            Ok(response) => Ok(self.watch(response, rpc, whole, log)),
            Err(error) => {
                if let Some(log) = &mut log {
                    log.failed(&error.failure);
                }
                Err(error)
            }
        }
    }

    /// Boxed, so that calls without `--debug` stay small.
    fn start_log(&self, rpc: Rpc) -> Option<Box<CallLog>> {
        let logger = self.logger.as_deref()?;
        Some(Box::new(CallLog::start(logger.clone(), rpc, &self.endpoint)))
    }

    /// Sends the request, and waits for the headers of the response.
    async fn send(
        &self,
        request: Request<TonicBody>,
        rpc: Rpc,
        deadline: Deadline,
    ) -> Result<Response<Incoming>, CallError> {
        let mut sender = self.sender.clone();
        let start = Instant::now();
        let Some(sent) = deadline.limit(sender.try_send_request(request)).await else {
            return Err(self.timeout(rpc, deadline, true));
        };
        let response = sent.map_err(|mut error| {
            let is_unsent = error.take_message().is_some();
            self.lost(rpc, error.error(), is_unsent)
        })?;
        self.round_trip.record_call(start.elapsed());
        Ok(response)
    }

    fn lost(&self, rpc: Rpc, error: &hyper::Error, is_unsent: bool) -> CallError {
        let message = root_cause(error);
        // The client resets a call only if the encoder found its request too large.
        if message.starts_with("stream error sent by user") {
            return self.error(rpc, Failure::Local(too_large(rpc)));
        }
        let sent = !is_unsent && !is_unprocessed(error);
        self.error(rpc, Failure::Lost { sent, message })
    }

    pub(crate) fn service(
        &self,
        token: Option<HeaderValue>,
        deadline: Deadline,
    ) -> impl Service<Request<TonicBody>, Response = Response<TonicBody>, Error = CallError, Future: Send>
    {
        tower::service_fn(move |request| self.call(request, token.clone(), deadline))
    }

    /// Adds the scheme and the authority, because tonic sets only the path and HTTP/2 needs the
    /// full URI.
    fn set_origin(&self, request: &mut Request<TonicBody>) {
        let path = request.uri().path_and_query().cloned();
        let mut parts = self.origin.clone().into_parts();
        parts.path_and_query = path.or_else(|| Some(PathAndQuery::from_static("/")));
        if let Ok(uri) = Uri::from_parts(parts) {
            *request.uri_mut() = uri;
        }
    }

    /// Fails if the headers of the response report an error.
    fn accept(
        &self,
        response: Response<Incoming>,
        rpc: Rpc,
    ) -> Result<Response<Incoming>, CallError> {
        if let Some(status) = error_status(response.headers()) {
            return Err(self.error(rpc, Failure::Status(status)));
        }
        if let Some(status) = HttpStatus::of(&response) {
            return Err(self.error(rpc, Failure::Http(status)));
        }
        Ok(response)
    }

    fn watch(
        &self,
        mut response: Response<Incoming>,
        rpc: Rpc,
        deadline: Deadline,
        log: Option<Box<CallLog>>,
    ) -> Response<TonicBody> {
        // Put the call and the endpoint into the headers, because tonic's own errors carry only the
        // response headers.
        let headers = response.headers_mut();
        headers.insert(CALL, HeaderValue::from_static(rpc.path));
        if let Ok(endpoint) = HeaderValue::from_str(&self.endpoint) {
            headers.insert(ENDPOINT, endpoint);
        }

        let end = ResponseEnd::new(response.headers());
        response.map(|body| {
            TonicBody::new(Answer {
                body,
                is_first: true,
                end,
                rpc,
                session: self.clone(),
                time_up: None,
                deadline,
                log,
            })
        })
    }

    /// Fails unless a response is from the expected member and cluster.
    fn check(&self, found: MemberId) -> Result<(), Failure> {
        if let Some(wanted) = self.member.filter(|wanted| *wanted != found) {
            return Err(Failure::WrongMember(WrongMember { wanted, found }));
        }
        let checked = self.cluster.check(&self.endpoint, found.cluster);
        checked.map_err(Failure::WrongCluster)?;
        self.set_checked();
        Ok(())
    }

    fn error(&self, rpc: Rpc, failure: Failure) -> CallError {
        CallError { endpoint: Some(self.endpoint.clone()), ..CallError::local(rpc, failure) }
    }

    pub(crate) fn timeout(&self, rpc: Rpc, deadline: Deadline, sent: bool) -> CallError {
        let failure = Failure::Deadline { sent, allowed: deadline.allowed(), state: None };
        self.error(rpc, failure)
    }
}

/// Whether the server reports that it did not process the call. A server that is shutting down
/// refuses the stream, or sends a GOAWAY that excludes it.
fn is_unprocessed(error: &hyper::Error) -> bool {
    let source = std::error::Error::source(error);
    let source = source.and_then(|source| source.downcast_ref::<h2::Error>());
    source.is_some_and(|error| {
        error.reason() == Some(h2::Reason::REFUSED_STREAM)
            || error.is_go_away() && error.is_remote()
    })
}

pub(crate) fn too_large(rpc: Rpc) -> Error {
    let reason = "the request is larger than --max-request-bytes";
    let error = Error::failed(format!("{} failed", rpc.doing)).with_reason(Reason::TooLarge);
    error.cause(Stage::Settings, None, reason).hint(
        "nothing was sent; increase --max-request-bytes, or remove it to use the server's limit",
    )
}

fn add_headers(headers: &mut HeaderMap, token: Option<HeaderValue>, deadline: Deadline) {
    headers.insert(header::USER_AGENT, HeaderValue::from_static(USER_AGENT));
    if let Some(token) = token {
        headers.insert(TOKEN, token);
    }
    if let Some(left) = deadline.left() {
        let milliseconds = (left + GRACE).as_millis().clamp(1, LONGEST_GRPC_TIMEOUT_MS);
        if let Ok(value) = HeaderValue::from_str(&format!("{milliseconds}m")) {
            headers.insert(GRPC_TIMEOUT, value);
        }
    }
}

fn error_status(headers: &HeaderMap) -> Option<Status> {
    Status::from_header_map(headers).filter(|status| status.code() != tonic::Code::Ok)
}

struct Answer {
    body: Incoming,
    is_first: bool,
    end: ResponseEnd,
    rpc: Rpc,
    session: Session,
    /// Starts when the body first has to wait.
    time_up: Option<Pin<Box<dyn Future<Output = ()> + Send>>>,
    deadline: Deadline,
    log: Option<Box<CallLog>>,
}

impl Answer {
    fn check(&mut self, frame: Frame<Bytes>) -> Result<Frame<Bytes>, CallError> {
        let session = &self.session;
        if let Some(status) = frame.trailers_ref().and_then(error_status) {
            return Err(session.error(self.rpc, Failure::Status(status)));
        }
        let Some(bytes) = frame.data_ref() else {
            self.finish(frame.trailers_ref())?;
            return Ok(frame);
        };

        self.end.read(bytes);
        if std::mem::take(&mut self.is_first) {
            let depth = if self.rpc.path == rpc::RANGE_STREAM.path { 2 } else { 1 };
            if let Some(found) = MemberId::in_response(bytes, depth) {
                let checked = session.check(found);
                checked.map_err(|failure| session.error(self.rpc, failure))?;
            }
        }
        Ok(frame)
    }

    fn finish(&mut self, trailers: Option<&HeaderMap>) -> Result<(), CallError> {
        self.end.finish(trailers).map_err(|failure| self.session.error(self.rpc, failure))
    }
}

impl Body for Answer {
    type Data = Bytes;
    type Error = CallError;

    fn poll_frame(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, CallError>>> {
        let this = self.get_mut();
        let result = match Pin::new(&mut this.body).poll_frame(cx) {
            Poll::Ready(None) => match this.finish(None) {
                Ok(()) => return Poll::Ready(None),
                Err(error) => Err(error),
            },
            Poll::Ready(Some(Ok(frame))) => this.check(frame),
            Poll::Ready(Some(Err(error))) => {
                let sent = true;
                let message = root_cause(&error);
                Err(this.session.error(this.rpc, Failure::Lost { sent, message }))
            }
            Poll::Pending => {
                let deadline = this.deadline;
                let over = async move { deadline.over().await };
                let time_up = this.time_up.get_or_insert_with(|| Box::pin(over));
                if time_up.as_mut().poll(cx).is_pending() {
                    return Poll::Pending;
                }
                this.time_up = None;
                Err(this.session.timeout(this.rpc, this.deadline, true))
            }
        };
        if let Some(log) = &mut this.log {
            match &result {
                Ok(_) => log.responded(),
                Err(error) => log.failed(&error.failure),
            }
        }
        Poll::Ready(Some(result))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream() && !self.end.expects_status()
    }
}
