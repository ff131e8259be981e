//! Support for kine, which serves part of etcd's API from an SQL database for k3s and k0s.
//!
//! kine silently gives wrong answers to some reads and writes. This module emulates them with
//! requests that kine supports, so commands need no special cases. The check for kine runs after a
//! response without a cluster ID, after an unsupported call, and before a write that kine
//! may get wrong. So etcd rarely gets an extra call.

mod bounds;
mod listing;
mod page;
mod put;
mod range;
mod traits;
mod txn;

use bytes::Bytes;
use etcd_client::proto::PbMemberListResponse;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use http::{HeaderMap, HeaderValue, Response};
use http_body::Frame;
use http_body_util::StreamBody;
use prost::Message;
use tonic::Code;
use tonic::body::Body;

use crate::Error;
use crate::base::error::{ServerError, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::protocol::MemberListRequest;
use crate::rpc::{self, Rpc};

type Result<T> = std::result::Result<T, CallError>;

/// Whether the member list comes from kine, which lists one member named `kine` with ID 0 (kine's
/// pkg/server/cluster.go, `MemberList`).
pub fn is_of_kine(list: &PbMemberListResponse) -> bool {
    matches!(&list.members[..], [member] if member.id == 0 && member.name == "kine")
        && list.header.is_some()
}

/// The error for something that only etcd can do.
pub fn missing_in_kine(doing: &str, endpoint: Option<String>) -> Error {
    let reason = "the server is kine, which does not support this etcd feature";
    Error::failed(format!("{doing} failed"))
        .cause(Stage::ServerRefusal, endpoint, reason)
        .with_server_error(ServerError::Kine)
        .hint("kine supports reads, `export`, `history`, `watch`, `kube`, `health`, and `put` with no condition but --if-mod-rev")
}

impl Connection {
    /// Whether the server can be kine, judged without a request: no response has had a cluster ID.
    /// False in the drop-in.
    pub fn may_be_kine(&self) -> bool {
        self.is_native() && !self.shared.cluster.is_known()
    }

    /// Whether the connected server is kine. False before the first call, and in the drop-in.
    pub async fn is_kine(&self) -> bool {
        self.ask_if_kine().await.unwrap_or(false)
    }

    /// Like [`Self::is_kine`], but connects first, and fails if the server does not respond.
    async fn connects_to_kine(&self, rpc: Rpc) -> Result<bool> {
        self.live_with_retries(rpc).await?;
        self.ask_if_kine().await
    }

    async fn ask_if_kine(&self) -> Result<bool> {
        let live = match self.current() {
            Some(live) if self.may_be_kine() => live,
            _ => return Ok(self.is_known_as_kine()),
        };
        let ask = async || {
            let request = MemberListRequest::default();
            let token = live.token.value.clone();
            let listed =
                live.session.ask(rpc::MEMBER_LIST, request, token, self.deadline_of_step());
            match Box::pin(listed).await {
                Err(error) if !error.is_refusal() => Err(*error),
                listed => Ok(listed.is_ok_and(|list| is_of_kine(&list))),
            }
        };
        self.shared.is_kine.get_or_try_init(ask).await.copied()
    }

    fn is_known_as_kine(&self) -> bool {
        self.shared.is_kine.get() == Some(&true)
    }

    /// Returns the result of `send`, or emulates etcd's result if the server is kine. `body` is the
    /// framed request.
    pub(crate) async fn adapt_to_kine(
        &self,
        rpc: Rpc,
        body: &[u8],
        send: impl Future<Output = Result<Response<Body>>>,
    ) -> Result<Response<Body>> {
        // Check before sending, because kine confirms a compaction without doing it (kine's
        // pkg/logstructured/sqllog/sql.go, `Compact`).
        if rpc == rpc::COMPACT && self.is_native() {
            self.live_with_retries(rpc).await?;
            if self.is_kine().await {
                return Err(self.missing(rpc));
            }
        }

        let message = body.get(rpc::FRAME_HEAD..).unwrap_or_default();
        let is_read = [rpc::RANGE.path, rpc::RANGE_STREAM.path].contains(&rpc.path)
            || rpc == rpc::READING_TXN;
        let is_adapted = is_read || rpc.path == rpc::PUT.path;
        let mut was_applied = false;
        if !(is_adapted && self.is_known_as_kine()) {
            let sent = if rpc.path == rpc::TXN.path && self.may_be_kine() {
                Box::pin(self.send_txn(rpc, message, send)).await
            } else {
                send.await
            };
            was_applied = sent.is_ok();
            let may_need_emulation = match &sent {
                Ok(_) => is_adapted,
                Err(error) if is_read && error.is(ServerError::FutureRevision) => true,
                // kine's database can refuse the bounds of a range that the emulation can read.
                Err(error) => {
                    error.is(ServerError::Unsupported) || (is_read && is_database_error(error))
                }
            };
            if !may_need_emulation || !self.is_kine().await {
                return sent;
            }
        }

        match Box::pin(self.answer_for_kine(rpc, message, was_applied)).await {
            Err(error) if error.is(ServerError::Unsupported) => Err(self.missing(rpc)),
            answer => answer,
        }
    }

    async fn answer_for_kine(
        &self,
        rpc: Rpc,
        request: &[u8],
        was_applied: bool,
    ) -> Result<Response<Body>> {
        if rpc.path == rpc::RANGE_STREAM.path {
            let messages = self.stream_of_kine(decode(rpc, request)?).await?;
            return Ok(streamed_response_of(messages.map_ok(|it| framed(&it.encode_to_vec()))));
        }

        let message = if rpc.path == rpc::RANGE.path {
            self.range_of_kine(decode(rpc, request)?).await?.encode_to_vec()
        } else if rpc == rpc::READING_TXN {
            self.ranges_of_kine(decode(rpc, request)?).await?.encode_to_vec()
        } else if rpc == rpc::PUT {
            self.put_to_kine(decode(rpc, request)?, was_applied).await?.encode_to_vec()
        } else {
            return Err(self.missing(rpc));
        };
        Ok(response_of(&message))
    }

    fn missing(&self, rpc: Rpc) -> CallError {
        CallError::local(rpc, Failure::Local(missing_in_kine(rpc.doing, self.endpoint())))
    }

    /// Sends a call directly, without adapting it to kine.
    async fn ask_kine<Q, A>(&self, rpc: Rpc, request: Q) -> Result<A>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        let live = self.live(rpc, &self.endpoints()).await?;
        let answer = live.session.ask(rpc, request, None, self.deadline_of_step());
        answer.await.map_err(|error| *error)
    }
}

/// Whether the error can come from kine's database. kine passes those on without a code.
fn is_database_error(error: &CallError) -> bool {
    matches!(&error.failure, Failure::Status(status) if status.code() == Code::Unknown)
        && error.server_error().is_none()
}

fn decode<M: Message + Default>(rpc: Rpc, message: &[u8]) -> Result<M> {
    M::decode(message)
        .map_err(|error| CallError::local(rpc, Failure::Unreadable(error.to_string())))
}

fn framed(message: &[u8]) -> Bytes {
    let length = u32::try_from(message.len()).unwrap_or(u32::MAX);
    Bytes::from([&[0], &length.to_be_bytes()[..], message].concat())
}

fn response_of(message: &[u8]) -> Response<Body> {
    streamed_response_of(stream::iter([Ok(framed(message))]))
}

fn streamed_response_of(
    messages: impl Stream<Item = Result<Bytes>> + Send + 'static,
) -> Response<Body> {
    let mut trailers = HeaderMap::new();
    trailers.insert("grpc-status", HeaderValue::from_static("0"));
    let frames = messages.map_ok(Frame::data).chain(stream::iter([Ok(Frame::trailers(trailers))]));
    Response::new(Body::new(StreamBody::new(frames)))
}
