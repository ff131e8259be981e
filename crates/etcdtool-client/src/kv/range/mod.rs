//! Range responses that are read while they arrive: any size in constant memory.

mod chunk;
mod decoder;
mod pair;

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use http::{HeaderValue, Method, Uri, Version, header};
use http_body_util::{BodyExt, Full};
use prost::Message;
use tonic::body::Body;
use tower::Service;

pub use self::chunk::Chunk;
use self::decoder::Decoder;
pub use self::decoder::RangeSummary;
pub use self::pair::Pair;
use crate::Error;
use crate::base::deadline::Deadline;
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure, TOO_LARGE};
use crate::connection::session::ENDPOINT;
use crate::connection::wire::Malformed;
use crate::kv::GetRequest;
use crate::protocol::RangeRequest;
use crate::rpc::{self, Rpc};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DecodeFailure {
    Malformed,
    TooLarge(usize),
}

impl From<Malformed> for DecodeFailure {
    fn from(_: Malformed) -> Self {
        Self::Malformed
    }
}

impl From<Malformed> for Error {
    fn from(_: Malformed) -> Self {
        let message = "the response contains a malformed key".to_owned();
        CallError::local(rpc::RANGE, Failure::Unreadable(message)).into()
    }
}

const MALFORMED: &str = "the response is not a valid etcd response";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RangeCall {
    /// `Range`: the server builds the whole response before it sends any of it.
    Whole,
    /// `RangeStream`, since etcd 3.7: the server sends pieces, and the summary last.
    Streamed,
}

impl RangeCall {
    fn rpc(self) -> Rpc {
        match self {
            Self::Whole => rpc::RANGE,
            Self::Streamed => rpc::RANGE_STREAM,
        }
    }
}

pub struct RangeAnswer {
    rpc: Rpc,
    endpoint: Option<String>,
    timeout: Duration,
    body: Body,
    decoder: Decoder,
    chunks: VecDeque<Chunk>,
}

impl Connection {
    /// Reads a range. The connection's deadline applies to the start of the response. After that,
    /// the read fails if no data arrives for `timeout`.
    pub async fn range(
        &self,
        request: &GetRequest,
        call: RangeCall,
        timeout: Duration,
    ) -> Result<RangeAnswer, CallError> {
        let rpc = call.rpc();
        let answer = self.service().call(framed(rpc, request)).await?;
        let header = answer.headers().get(ENDPOINT);
        let endpoint = header.and_then(|endpoint| endpoint.to_str().ok());
        Ok(RangeAnswer {
            rpc,
            endpoint: endpoint.map(str::to_owned),
            timeout,
            body: answer.into_body(),
            decoder: Decoder::new(call == RangeCall::Streamed, self.max_recv_bytes()),
            chunks: VecDeque::new(),
        })
    }
}

impl RangeAnswer {
    /// The next keys; `None` after the last ones. After an error, the keys before it are still
    /// valid.
    pub async fn next(&mut self) -> Result<Option<Chunk>, CallError> {
        loop {
            if let Some(chunk) = self.chunks.pop_front() {
                return Ok(Some(chunk));
            }
            let arrived = Deadline::after(self.timeout).limit(self.body.frame()).await;
            let arrived = arrived.ok_or_else(|| self.late())?;
            let Some(frame) = arrived else {
                let is_whole = self.decoder.is_between_messages();
                return if is_whole && self.summary().header.is_some() {
                    Ok(None)
                } else {
                    Err(self.unreadable(MALFORMED.to_owned()))
                };
            };
            let frame = frame.map_err(|status| CallError::from_status(self.rpc, status))?;
            if let Ok(data) = frame.into_data() {
                let taken = self.decoder.take(data, &mut self.chunks);
                taken.map_err(|trouble| {
                    self.unreadable(match trouble {
                        DecodeFailure::Malformed => MALFORMED.to_owned(),
                        DecodeFailure::TooLarge(length) => {
                            format!("{TOO_LARGE}: {length} bytes")
                        }
                    })
                })?;
            }
        }
    }

    pub fn summary(&self) -> &RangeSummary {
        self.decoder.summary()
    }

    fn unreadable(&self, message: String) -> CallError {
        self.error(Failure::Unreadable(message))
    }

    fn late(&self) -> CallError {
        let failure = Failure::Deadline { sent: true, allowed: self.timeout, state: None };
        self.error(failure)
    }

    fn error(&self, failure: Failure) -> CallError {
        CallError { endpoint: self.endpoint.clone(), ..CallError::local(self.rpc, failure) }
    }
}

fn framed(rpc: Rpc, request: &GetRequest) -> http::Request<Body> {
    let message = RangeRequest::from(request).encode_to_vec();
    let length = u32::try_from(message.len()).unwrap_or(u32::MAX);
    let body = [&[0], &length.to_be_bytes()[..], &message].concat();
    let mut framed = http::Request::new(Body::new(Full::new(Bytes::from(body))));
    *framed.method_mut() = Method::POST;
    *framed.version_mut() = Version::HTTP_2;
    *framed.uri_mut() = Uri::from_static(rpc.path);
    let headers = framed.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/grpc"));
    headers.insert(header::TE, HeaderValue::from_static("trailers"));
    // Stream the response instead of buffering it.
    framed.extensions_mut().insert(rpc.in_chunks());
    framed
}
