//! Support for kine, which serves part of etcd's API from an SQL database for k3s and k0s.
//!
//! kine silently gives wrong answers to some reads and writes. This module emulates them with
//! requests that kine supports, so commands need no special cases. The check for kine runs only
//! after a response without a cluster ID, or after an unsupported call, so etcd gets no extra call.

mod put;
mod range;

use bytes::Bytes;
use etcd_client::proto::{PbMemberListResponse, PbTxnRequest};
use futures_util::stream;
use http::{HeaderMap, HeaderValue, Response};
use http_body::Frame;
use http_body_util::StreamBody;
use prost::Message;
use tonic::body::Body;

use crate::Error;
use crate::base::error::{ServerError, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::protocol::MemberListRequest;
use crate::rpc::{self, Rpc};

type Result<T> = std::result::Result<T, CallError>;

/// Whether the member list comes from kine, which lists one member named `kine` with ID 0.
pub fn is_of_kine(list: &PbMemberListResponse) -> bool {
    matches!(&list.members[..], [member] if member.id == 0 && member.name == "kine")
        && list.header.is_some()
}

/// The error for something that only etcd can do.
pub fn missing_in_kine(doing: &str, endpoint: Option<String>) -> Error {
    let reason = "the server is kine, which lacks this feature of etcd";
    Error::failed(format!("{doing} failed"))
        .cause(Stage::ServerRefusal, endpoint, reason)
        .with_server_error(ServerError::Kine)
        .hint("kine supports reads, `export`, `history`, `watch`, `kube`, `health`, and `put` with no condition but --if-mod-rev")
}

impl Connection {
    /// Whether the connected server is kine. False before the first call, and in the drop-in.
    pub async fn is_kine(&self) -> bool {
        let may_be_kine = self.is_native() && !self.shared.cluster.is_known();
        let live = match self.current() {
            Some(live) if may_be_kine => live,
            _ => return self.is_known_as_kine(),
        };
        let ask = async || {
            let request = MemberListRequest::default();
            let token = live.token.value.clone();
            let listed =
                live.session.ask(rpc::MEMBER_LIST, request, token, self.deadline_of_step());
            match Box::pin(listed).await {
                Err(error) if !error.is_refusal() => Err(error),
                listed => Ok(listed.is_ok_and(|list| is_of_kine(&list))),
            }
        };
        self.shared.is_kine.get_or_try_init(ask).await.is_ok_and(|it| *it)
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
        // Check before sending, because kine confirms a compaction without doing it.
        if rpc == rpc::COMPACT && self.is_native() {
            self.live(rpc, &self.endpoints()).await?;
            if self.is_kine().await {
                return Err(self.missing(rpc));
            }
        }

        let is_adapted = [rpc::RANGE.path, rpc::RANGE_STREAM.path, rpc::PUT.path]
            .contains(&rpc.path)
            || rpc == rpc::READING_TXN;
        let mut was_applied = false;
        if !(is_adapted && self.is_known_as_kine()) {
            let sent = send.await;
            was_applied = sent.is_ok();
            let is_refused = sent.as_ref().is_err_and(|it| it.is(ServerError::Unsupported));
            let may_need_emulation = is_refused || (is_adapted && was_applied);
            if !may_need_emulation || !self.is_kine().await {
                return sent;
            }
        }

        let message = body.get(rpc::FRAME_HEAD..).unwrap_or_default();
        match Box::pin(self.answer_for_kine(rpc, message, was_applied)).await {
            Err(error) if error.is(ServerError::Unsupported) => Err(self.missing(rpc)),
            answer => Ok(response_of(&answer?)),
        }
    }

    async fn answer_for_kine(
        &self,
        rpc: Rpc,
        request: &[u8],
        was_applied: bool,
    ) -> Result<Vec<u8>> {
        let malformed = |error: prost::DecodeError| {
            CallError::local(rpc, Failure::Unreadable(error.to_string()))
        };
        Ok(if rpc.path == rpc::RANGE.path {
            let request = Message::decode(request).map_err(malformed)?;
            self.range_of_kine(request).await?.encode_to_vec()
        } else if rpc == rpc::READING_TXN {
            let request = PbTxnRequest::decode(request).map_err(malformed)?;
            self.ranges_of_kine(request).await?.encode_to_vec()
        } else if rpc == rpc::PUT {
            let request = Message::decode(request).map_err(malformed)?;
            self.put_to_kine(request, was_applied).await?.encode_to_vec()
        } else {
            return Err(self.missing(rpc));
        })
    }

    fn missing(&self, rpc: Rpc) -> CallError {
        CallError::local(rpc, Failure::Settings(missing_in_kine(rpc.doing, self.endpoint())))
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

fn response_of(message: &[u8]) -> Response<Body> {
    let length = u32::try_from(message.len()).unwrap_or(u32::MAX);
    let framed = Bytes::from([&[0], &length.to_be_bytes()[..], message].concat());
    let mut trailers = HeaderMap::new();
    trailers.insert("grpc-status", HeaderValue::from_static("0"));
    let frames = [Frame::data(framed), Frame::trailers(trailers)];
    Response::new(Body::new(StreamBody::new(stream::iter(frames.map(Ok::<_, CallError>)))))
}
