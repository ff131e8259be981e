//! Sends gRPC calls without etcd-client. Responses keep the received bytes where possible.
//!
//! Each caller has a comment on why it bypasses etcd-client. The connection's own probes (login,
//! `ping`, finding a member) do so because they need one particular session, or the [`CallError`]
//! itself.
//!
//! prost encodes a plain value like a message with that value in field 1, and `()` like an empty
//! message, so most requests need no type of their own.

use std::marker::PhantomData;

use bytes::Buf;
use futures_util::Stream;
use http::uri::PathAndQuery;
use http::{HeaderValue, Request, Response};
use prost::Message;
use tonic::body::Body;
use tonic::client::Grpc;
use tonic::codec::{Codec, DecodeBuf, Decoder};
use tonic::{Status, Streaming};
use tonic_prost::ProstCodec;
use tower::{Service, ServiceExt};

use crate::Result;
use crate::base::deadline::Deadline;
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::response_end::ENDED_EARLY;
use crate::connection::session::{self, Session};
use crate::rpc::{self, Rpc};

impl Connection {
    /// Makes a unary call.
    pub async fn call<Q, A>(&self, rpc: Rpc, request: Q) -> Result<A>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        Ok(self.try_call(rpc, request).await?)
    }

    /// Like `call`, with the error of the connection layer.
    pub(crate) async fn try_call<Q, A>(
        &self,
        rpc: Rpc,
        request: Q,
    ) -> std::result::Result<A, CallError>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        let answer = unary(self.service(), rpc, request).await;
        answer.map_err(|error| *error)
    }

    /// Opens a stream in both directions. It is open once the server has responded to the first
    /// request. `adapt` gets the bytes of the responses before they are decoded.
    pub(crate) async fn open_messages<Q, A>(
        &self,
        rpc: Rpc,
        requests: impl Stream<Item = Q> + Send + 'static,
        max_message_bytes: usize,
        adapt: impl FnOnce(Body) -> Body + Clone + Send,
    ) -> std::result::Result<Messages<A>, CallError>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        let service = self.service().map_response(|response| response.map(adapt));
        let mut grpc = Grpc::new(service).max_decoding_message_size(max_message_bytes);
        grpc.ready().await?;
        let path = PathAndQuery::from_static(rpc.path);
        let mut requests = tonic::Request::new(requests);
        requests.extensions_mut().insert(rpc);
        let answer = grpc.streaming(requests, path, ProstBytes::<Q, A>::default()).await;
        let answer = answer.map_err(|status| CallError::from_status(rpc, status))?;
        Ok(Messages { rpc, stream: answer.into_inner() })
    }
}

/// The responses of a stream. It keeps the RPC, which decides what an error means.
pub struct Messages<A> {
    rpc: Rpc,
    stream: Streaming<A>,
}

impl<A> Messages<A> {
    /// The next message; `None` if the server has ended the stream.
    pub async fn message(&mut self) -> std::result::Result<Option<A>, CallError> {
        self.stream.message().await.map_err(|status| CallError::from_status(self.rpc, status))
    }
}

impl Session {
    /// Makes a call on this session, without retries.
    pub(crate) async fn ask<Q, A>(
        &self,
        rpc: Rpc,
        request: Q,
        token: Option<HeaderValue>,
        deadline: Deadline,
    ) -> std::result::Result<A, Box<CallError>>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        unary(self.service(token, deadline), rpc, request).await
    }
}

async fn unary<S, Q, A>(service: S, rpc: Rpc, request: Q) -> std::result::Result<A, Box<CallError>>
where
    S: Service<Request<Body>, Response = Response<Body>, Error = CallError>,
    Q: Message + 'static,
    A: Message + Default + 'static,
{
    let mut grpc = Grpc::new(service).max_decoding_message_size(rpc.max_response());
    grpc.ready().await.map_err(Box::new)?;
    let path = PathAndQuery::from_static(rpc.path);
    let mut request = tonic::Request::new(request);
    request.extensions_mut().insert(rpc);
    let answer = grpc.unary(request, path, ProstBytes::default()).await;
    let answer = answer.map_err(|status| Box::new(CallError::from_status(rpc, status)))?;
    Ok(answer.into_inner())
}

/// tonic's message for a response that ends without a status. It arises only for a response without
/// gRPC's content type, because the session recognises the end of the others.
const WITHOUT_END: &str = "missing grpc-status trailer";

/// Like tonic's codec, but decodes a message from one buffer, so that its `Bytes` fields are not
/// copied.
struct ProstBytes<Q, A>(PhantomData<(Q, A)>);

impl<Q, A> Default for ProstBytes<Q, A> {
    fn default() -> Self {
        Self(PhantomData)
    }
}

impl<Q: Message + 'static, A: Message + Default + 'static> Codec for ProstBytes<Q, A> {
    type Encode = Q;
    type Decode = A;
    type Encoder = <ProstCodec<Q, A> as Codec>::Encoder;
    type Decoder = BytesDecoder<A>;

    fn encoder(&mut self) -> Self::Encoder {
        ProstCodec::<Q, A>::default().encoder()
    }

    fn decoder(&mut self) -> Self::Decoder {
        BytesDecoder(PhantomData)
    }
}

struct BytesDecoder<A>(PhantomData<A>);

impl<A: Message + Default> Decoder for BytesDecoder<A> {
    type Item = A;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> std::result::Result<Option<A>, Status> {
        let message = A::decode(buffer.copy_to_bytes(buffer.remaining()));
        let message = message.map_err(|error| Status::internal(error.to_string()))?;
        Ok(Some(message))
    }
}

impl CallError {
    /// The error of a call that etcd-client has made.
    pub fn of(rpc: Rpc, error: etcd_client::Error) -> Self {
        match error {
            etcd_client::Error::GRpcStatus(status) => Self::from_status(rpc, status),
            other => Self::local(rpc, Failure::Unreadable(other.to_string())),
        }
    }

    /// Extracts the session's error from the status, or converts an error that tonic itself raised
    /// about the response.
    pub(crate) fn from_status(rpc: Rpc, status: Status) -> Self {
        let inner = std::error::Error::source(&status).and_then(|source| source.downcast_ref());
        if let Some(error) = inner {
            return Self::clone(error);
        }
        let header = |name| status.metadata().get(name)?.to_str().ok();
        let failure = if status.message().contains(WITHOUT_END) {
            Failure::Lost { sent: true, message: ENDED_EARLY.to_owned() }
        } else {
            Failure::Unreadable(status.message().to_owned())
        };
        Self {
            rpc: header(session::CALL).map_or(rpc, rpc::of_path),
            endpoint: header(session::ENDPOINT).map(str::to_owned),
            failure,
            notes: None,
        }
    }
}
