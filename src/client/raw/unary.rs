//! Unary calls that pass through tonic as bytes. tonic's code would otherwise be compiled once for each RPC.
//!
//! `tools/tonic-prost-build` adds this file to the generated code of etcd-client, so it may use only tonic and prost.

use prost::Message;
use prost::bytes::{Buf, BufMut, Bytes};
use tonic::body::Body;
use tonic::client::{Grpc, GrpcService};
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::codegen::http::uri::PathAndQuery;
use tonic::codegen::{Body as HttpBody, StdError};
use tonic::{Request, Response, Status};

/// Like [`Grpc::unary`]. `Bytes` fields of the response are not copied.
pub(crate) fn call<S, Q: Message, A: Message + Default>(
    grpc: &mut Grpc<S>,
    request: Request<Q>,
    path: PathAndQuery,
) -> impl std::future::Future<Output = Result<Response<A>, Status>> + use<'_, S, Q, A>
where
    S: GrpcService<Body, ResponseBody: HttpBody<Error: Into<StdError>> + Send + 'static>,
{
    let request = request.map(|message| message.encode_to_vec());
    let response = Box::pin(grpc.unary(request, path, BytesCodec));
    async { decode(response.await?) }
}

fn decode<A: Message + Default>(mut response: Response<Bytes>) -> Result<Response<A>, Status> {
    match A::decode(std::mem::take(response.get_mut())) {
        Ok(message) => Ok(response.map(|_| message)),
        Err(error) => Err(undecodable(&error, &response)),
    }
}

/// The error has the headers of the response, as those of tonic have.
fn undecodable(error: &prost::DecodeError, response: &Response<Bytes>) -> Status {
    let headers = response.metadata().clone();
    Status::with_metadata(tonic::Code::Internal, error.to_string(), headers)
}

struct BytesCodec;

impl Codec for BytesCodec {
    type Encode = Vec<u8>;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for BytesCodec {
    type Item = Vec<u8>;
    type Error = Status;

    fn encode(&mut self, message: Vec<u8>, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        buffer.put_slice(&message);
        Ok(())
    }
}

impl Decoder for BytesCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(buffer.copy_to_bytes(buffer.remaining())))
    }
}
