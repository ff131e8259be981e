//! Makes a call: `attempts.rs` chooses the members, and this module sends the request to them.

pub(crate) mod attempts;
pub(crate) mod call_error;
pub(crate) mod classify;
mod connecting;
pub(crate) mod denied;
pub mod headline;
mod heavy_read;
pub(crate) mod retry;
pub(crate) mod slow_call;

use std::pin::Pin;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::task::Poll;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::{StreamExt, stream};
use http::request::Parts;
use http::{HeaderValue, Request, Response};
use http_body::{Body as _, Frame};
use http_body_util::{BodyExt, BodyStream, Full, StreamBody};
use tokio::time::Instant;
use tonic::Status;
use tonic::body::Body;
use tower::Service;

use self::attempts::{Attempts, Endpoints, Members, Rules};
use self::call_error::{CallError, Failure, Notes};
use self::heavy_read::HeavyRead;
use crate::Error;
use crate::base::deadline::Deadline;
use crate::base::error::ServerError;
use crate::base::no_response_within;
use crate::base::protection::Protection;
use crate::connection::Connection;
use crate::connection::member_state::MemberState;
use crate::connection::open_session::OpenSession;
use crate::connection::session::{self, REQUIRE_LEADER};
use crate::rpc::{self, Access, Rpc};

pub(crate) type Outcome = Result<Response<Body>, CallError>;

/// tonic's encoder allocates at least this for each request.
const ENCODER_BUFFER: usize = 8 * 1024;

/// The largest HTTP/2 frame of a request.
const FRAME: usize = 32 << 10;

impl Connection {
    pub(crate) fn service(
        &self,
    ) -> impl Service<Request<Body>, Response = Response<Body>, Error = CallError, Future: Send>
    {
        tower::service_fn(|request| self.send(request))
    }

    /// Sends a request. Returns a boxed future, because each crate that awaits an `async fn`
    /// compiles it again, with everything that it calls.
    pub(crate) fn send(&self, request: Request<Body>) -> BoxFuture<'_, Outcome> {
        Box::pin(async move {
            let rpc = rpc::of_request(&request);
            let confirmed = self.confirmed(rpc).await;
            let mut confirmed =
                confirmed.map_err(|error| CallError::local(rpc, Failure::Local(error)))?;
            confirmed.deadline = confirmed.deadline.renewed();
            Box::pin(confirmed.send_confirmed(request, rpc)).await
        })
    }

    /// Requests the confirmation of a protected context before a write. If the user was prompted,
    /// the deadline starts again, and a session that was idle meanwhile is replaced.
    async fn confirmed(&self, rpc: Rpc) -> Result<Self, Error> {
        let mut confirmed = self.clone();
        if rpc.changes() {
            self.confirm(rpc.doing).await?;
        }
        if let Some(protected) = &self.shared.settings.protected
            && let Some(answered) = protected.found().and_then(Protection::answered)
        {
            confirmed.deadline = self.deadline.restarted_at(answered);
            self.drop_sessions(answered);
        }
        Ok(confirmed)
    }

    async fn send_confirmed(&self, request: Request<Body>, rpc: Rpc) -> Outcome {
        let (head, body) = request.into_parts();
        if rpc.endless && !rpc.in_chunks {
            let requests = StreamRequests::new(body).await;
            let send = self.first_answer(rpc, head, Content::Stream(requests));
            return self.adapt_to_kine(rpc, &[], Box::pin(send)).await;
        }

        let body = body
            .collect()
            .await
            .map_err(|_| CallError::local(rpc, Failure::Local(session::too_large(rpc))))?;
        let mut body = body.to_bytes();
        if body.len() < ENCODER_BUFFER / 2 {
            // Copy a small request, so that the encoder's larger buffer is freed while the call
            // waits.
            body = Bytes::copy_from_slice(&body);
        }

        let mut head = head;
        if self.is_native() && retry::needs_leader(rpc, &body) {
            let value = HeaderValue::from_static("true");
            head.headers.insert(REQUIRE_LEADER, value);
        }

        let send = self.first_answer(rpc, head, Content::Whole(body.clone()));
        match self.adapt_to_kine(rpc, &body, Box::pin(send)).await {
            Err(error) if self.is_native() => {
                let mut error = self.explain_denial(error, &body).await;
                error.notes = Some(Box::new(Notes {
                    second_cluster: self.shared.settings.second_cluster(),
                    headline: headline::of(&error, &body),
                }));
                Err(error)
            }
            answer => answer,
        }
    }

    async fn first_answer(&self, rpc: Rpc, head: Parts, content: Content) -> Outcome {
        let is_stream = matches!(content, Content::Stream(_));
        let rules = Rules {
            rpc,
            interval: self.interval(),
            retries: self.retries(),
            deadline: self.deadline.or(self.command_timeout()),
            longest_pause: self.longest_pause,
            is_parallel: !is_stream && (rpc.access == Access::Read || rpc.is_repeatable),
            // Retry a repeatable write even while all members are down, so that a lock survives a
            // restart of its only member.
            waits_for_members: rpc.is_repeatable && self.shared.cluster.is_known(),
        };
        let heavy_read = match &content {
            Content::Whole(body) => HeavyRead::of(self, rpc, body),
            Content::Stream(_) => None,
        };
        let since = Instant::now();
        let deadline = OnceLock::new();
        let call = Call { connection: self, rpc, head, content, since, deadline, heavy_read };
        Attempts::new(&call, self.endpoints(), rules).run().await
    }

    /// Logs a failure that is followed by another attempt.
    fn log_retry(&self, doing: &str, error: &CallError, next: &str) {
        // Skip unreachable endpoints, because their errors were already logged while dialling.
        if error.is_unreachable() {
            return;
        }
        let at = error.endpoint().map(|endpoint| format!(" at {endpoint}")).unwrap_or_default();
        let reason = error.failure.reason();
        let line = format!("{doing}{at}: {reason}; {next}");
        if self.record_message(&line) {
            self.log(&line);
        }
    }
}

struct Call<'a> {
    connection: &'a Connection,
    rpc: Rpc,
    head: Parts,
    content: Content,
    since: Instant,
    /// Starts when the request is first sent, because connecting has its own time limits.
    deadline: OnceLock<Deadline>,
    heavy_read: Option<HeavyRead>,
}

enum Content {
    Whole(Bytes),
    Stream(StreamRequests),
}

impl Members for Call<'_> {
    type Session = OpenSession;
    type Answer = Response<Body>;

    async fn connect(&self, endpoints: &Endpoints) -> Result<(String, OpenSession), CallError> {
        let live = self.connection.live(self.rpc, endpoints).await;
        let live = live.inspect_err(|error| self.connection.warn_of(error))?;
        Ok((live.session.endpoint().to_owned(), live))
    }

    async fn ask(&self, mut live: OpenSession) -> Outcome {
        let connection = self.connection;
        let rpc = self.rpc;
        let mut log_ins = 0;
        let mut misses = 0;
        let is_for_member = live.session.is_for_member() && connection.retries() != Some(0);
        loop {
            let error = match self.exchange(&live).await {
                Err(error)
                    if is_for_member && retry::pause_for_member(rpc, &error, misses).await =>
                {
                    misses += 1;
                    continue;
                }
                Err(error) if connection.can_log_in_again(&error, log_ins) => error,
                Err(error) => {
                    connection.warn_of(&error);
                    return Err(connection.blame_token(error));
                }
                answer => return answer,
            };
            // The first retry is immediate, also with `--retries 0`.
            if log_ins > 0 {
                let is_allowed = connection.retries().is_none_or(|most| log_ins <= most);
                if !is_allowed || !retry::pause_for_users(log_ins, connection.deadline).await {
                    return Err(connection.blame_token(error));
                }
            }
            log_ins += 1;
            self.failed(&error, "trying again");
            live.token = Box::pin(connection.renew_token(rpc, &live)).await?;
        }
    }

    fn failed(&self, error: &CallError, next: &str) {
        // `wait_for_call` reports only calls that hang, so report here when a missing leader causes
        // repeated refusals.
        let is_slow = self.since.elapsed() > self.connection.dial_timeout() / 2;
        if is_slow && self.connection.is_native() && error.is(ServerError::NoLeader) {
            let reason = MemberState::NoLeader.description();
            self.connection.report_waiting(self.rpc, &reason);
        }
        self.connection.log_retry(self.rpc.doing, error, next);
    }

    fn is_working(&self) -> bool {
        self.heavy_read.as_ref().is_some_and(HeavyRead::is_running)
    }

    fn silent(&self, endpoint: &str) {
        let doing = self.rpc.doing;
        let reason = no_response_within(self.connection.interval());
        let line = format!("{doing} at {endpoint}: {reason}; also trying another endpoint");
        self.connection.log(&line);
    }
}

impl Call<'_> {
    async fn exchange(&self, live: &OpenSession) -> Outcome {
        let connection = self.connection;
        let rpc = self.rpc;
        if matches!(self.content, Content::Stream(_)) {
            return self.exchange_once(live).await;
        }
        let answer = self.exchange_once(live);
        let mut deadline = *self.deadline.get_or_init(|| connection.deadline.renewed());
        // A retry gets no new time, unless `Attempts` has allowed it late because of an election.
        if deadline.left() == Some(Duration::ZERO) {
            deadline = deadline.renewed();
        }
        let answer = connection.wait_for_call(rpc, &live.session, &live.token, deadline, answer);
        let probe = async {
            match &self.heavy_read {
                Some(read) => read.probe(live).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            biased;
            answer = answer => answer,
            never = probe => never,
        }
    }

    async fn exchange_once(&self, live: &OpenSession) -> Outcome {
        let rpc = self.rpc;
        // Set no limit here for a soft deadline, because `wait_for_call` enforces it.
        let deadline = if self.connection.deadline.is_soft() {
            Deadline::never()
        } else {
            self.connection.deadline
        };

        let send = || {
            let body = match &self.content {
                Content::Whole(body) => in_frames(body.clone()),
                Content::Stream(requests) => requests.body(),
            };
            let request = Request::from_parts(self.head.clone(), body);
            live.session.call(request, live.token.value.clone(), deadline)
        };

        if rpc.access == Access::Write || rpc.in_chunks {
            let begun = async { begin(send().await?).await };
            let begun = deadline.limit(begun).await;
            return begun.unwrap_or_else(|| Err(live.session.timeout(rpc, deadline, true)));
        }
        if rpc.endless {
            return begin(send().await?).await;
        }

        let read = || async { read_whole(send().await?).await };
        if rpc.is_forwarded && self.connection.retries() != Some(0) {
            retry::repeated(live, read).await
        } else {
            read().await
        }
    }
}

/// Splits a large request. Over TLS, etcd accepts frames of 1 MiB and confirms only complete ones,
/// so an upload over a narrow link would show no progress.
fn in_frames(mut request: Bytes) -> Body {
    if request.len() <= FRAME {
        return Body::new(Full::new(request));
    }

    let mut frames = Vec::new();
    while !request.is_empty() {
        let data = request.split_to(request.len().min(FRAME));
        frames.push(Ok::<_, Status>(Frame::data(data)));
    }
    Body::new(StreamBody::new(stream::iter(frames)))
}

/// Buffers the whole response, so that the call can be retried elsewhere if the response breaks
/// off.
async fn read_whole(answer: Response<Body>) -> Outcome {
    let (head, mut body) = answer.into_parts();
    let mut frames = Vec::new();
    while !body.is_end_stream() {
        let Some(frame) = body.frame().await else {
            break;
        };
        frames.push(Ok::<Frame<Bytes>, CallError>(frame.map_err(inner_error)?));
    }
    // Use an iterator, so that each frame is freed once it has been read.
    let body = Body::new(StreamBody::new(stream::iter(frames)));
    Ok(Response::from_parts(head, body))
}

/// Waits for the first frame of a response, because over TLS etcd sends a refusal only after the
/// headers.
async fn begin(answer: Response<Body>) -> Outcome {
    let (head, mut body) = answer.into_parts();
    let first = body.frame().await.transpose().map_err(inner_error)?;
    let frames = stream::iter(first.map(Ok)).chain(BodyStream::new(body));
    Ok(Response::from_parts(head, Body::new(StreamBody::new(frames))))
}

fn inner_error(status: Status) -> CallError {
    CallError::from_status(rpc::UNKNOWN, status)
}

/// The requests of a stream. The first one is kept, so that it can be sent to another member.
/// Clients send the second one only after a response.
struct StreamRequests {
    first: Option<Bytes>,
    /// The number of the latest attempt, and the requests after the first. Only the latest attempt
    /// may read them.
    rest: Arc<Mutex<(u32, Body)>>,
}

impl StreamRequests {
    async fn new(mut body: Body) -> Self {
        let first = body.frame().await;
        Self {
            first: first.and_then(|frame| frame.ok()?.into_data().ok()),
            rest: Arc::new(Mutex::new((0, body))),
        }
    }

    /// The requests for the next attempt.
    fn body(&self) -> Body {
        let rest = Arc::clone(&self.rest);
        let attempt = {
            let mut rest = rest.lock().unwrap_or_else(PoisonError::into_inner);
            rest.0 += 1;
            rest.0
        };
        let later = stream::poll_fn(move |cx| {
            let mut rest = rest.lock().unwrap_or_else(PoisonError::into_inner);
            if rest.0 == attempt { Pin::new(&mut rest.1).poll_frame(cx) } else { Poll::Ready(None) }
        });
        let first = self.first.clone().map(|first| Ok(Frame::data(first)));
        Body::new(StreamBody::new(stream::iter(first).chain(later)))
    }
}
