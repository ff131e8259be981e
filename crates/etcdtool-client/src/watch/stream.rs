//! The stream of the Watch service. Events keep the received bytes.

use bytes::Bytes;
use etcd_client::proto::PbResponseHeader;
use futures_util::stream;
use http_body_util::BodyExt;
use prost::Message;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tonic::body::Body;

use super::splitter::Splitter;
use crate::connection::Connection;
use crate::connection::call::call_error::CallError;
use crate::connection::grpc::Messages;
use crate::kv::KeyValue;
use crate::rpc;
use crate::watch::{EventKind, WatchRequest};

#[derive(Clone, PartialEq, Message)]
pub struct WatchResponse {
    /// The header's revision is the store's current revision.
    #[prost(message, optional, tag = "1")]
    pub header: Option<PbResponseHeader>,
    #[prost(int64, tag = "2")]
    pub watch_id: i64,
    #[prost(bool, tag = "3")]
    pub created: bool,
    #[prost(bool, tag = "4")]
    pub canceled: bool,
    /// The oldest remaining revision, if the watch was refused for an earlier one.
    #[prost(int64, tag = "5")]
    pub compact_revision: i64,
    #[prost(string, tag = "6")]
    pub cancel_reason: String,
    /// Whether the message continues in the next response.
    #[prost(bool, tag = "7")]
    pub fragment: bool,
    #[prost(message, repeated, tag = "11")]
    pub events: Vec<Event>,
}

#[derive(Clone, PartialEq, Message)]
pub struct Event {
    /// [`PUT`] or [`DELETE`].
    #[prost(int32, tag = "1")]
    pub r#type: i32,
    #[prost(message, optional, tag = "2")]
    pub kv: Option<KeyValue>,
    /// The key before the event, if requested and not compacted.
    #[prost(message, optional, tag = "3")]
    pub prev_kv: Option<KeyValue>,
}

pub const PUT: i32 = 0;
pub const DELETE: i32 = 1;

#[derive(Clone, PartialEq, Message)]
struct StreamRequest {
    #[prost(message, optional, tag = "1")]
    create: Option<CreateRequest>,
    /// A message with only the ID of the watch.
    #[prost(message, optional, tag = "2")]
    cancel: Option<i64>,
    #[prost(message, optional, tag = "3")]
    progress: Option<()>,
}

#[derive(Clone, PartialEq, Message)]
struct CreateRequest {
    #[prost(bytes = "bytes", tag = "1")]
    key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    range_end: Bytes,
    #[prost(int64, tag = "3")]
    start_revision: i64,
    #[prost(bool, tag = "4")]
    progress_notify: bool,
    /// The types of events to leave out.
    #[prost(int32, repeated, tag = "5")]
    filters: Vec<i32>,
    #[prost(bool, tag = "6")]
    prev_kv: bool,
}

impl WatchRequest {
    /// The type of the events that are left out. etcd's filters have the same numbers.
    pub(crate) fn excluded_type(&self) -> Option<i32> {
        self.only.map(|only| match only {
            EventKind::Put => DELETE,
            EventKind::Delete => PUT,
        })
    }
}

impl StreamRequest {
    fn create(request: &WatchRequest) -> Self {
        let bytes = Bytes::copy_from_slice;
        let create = CreateRequest {
            key: bytes(request.range.key()),
            range_end: bytes(request.range.end().unwrap_or_default()),
            start_revision: request.revision,
            progress_notify: request.progress_notify,
            filters: request.excluded_type().into_iter().collect(),
            prev_kv: request.prev_kv,
        };
        Self { create: Some(create), ..Self::default() }
    }
}

pub struct WatchStream {
    requests: UnboundedSender<StreamRequest>,
    answers: Messages<WatchResponse>,
}

impl Connection {
    /// Opens a stream with its first watch. If `fragment_bytes` is set, a message above that size
    /// or above the configured receive limit arrives in fragments.
    pub async fn watch(
        &self,
        request: &WatchRequest,
        fragment_bytes: Option<usize>,
    ) -> Result<WatchStream, CallError> {
        let (requests, mut waiting) = unbounded_channel();
        // This cannot fail, because the receiver is still in scope.
        let _ = requests.send(StreamRequest::create(request));
        let sent = stream::poll_fn(move |cx| waiting.poll_recv(cx));
        let max_bytes = self.max_recv_bytes();
        let split = move |body: Body| {
            let Some(bytes) = fragment_bytes else {
                return body;
            };
            let mut splitter = Splitter::new(bytes.min(max_bytes));
            Body::new(body.map_frame(move |frame| frame.map_data(|data| splitter.push(&data))))
        };
        let answers = self.open_messages(rpc::WATCH, sent, max_bytes, split).await?;
        Ok(WatchStream { requests, answers })
    }
}

impl WatchStream {
    /// Requests another watch. If the stream has ended, [`WatchStream::next`] returns that.
    pub fn add(&self, request: &WatchRequest) {
        let _ = self.requests.send(StreamRequest::create(request));
    }

    pub(crate) fn ask_progress(&self) {
        let _ =
            self.requests.send(StreamRequest { progress: Some(()), ..StreamRequest::default() });
    }

    pub fn cancel(&self, id: i64) {
        let _ = self.requests.send(StreamRequest { cancel: Some(id), ..StreamRequest::default() });
    }

    /// The next message; `None` if the server has ended the stream.
    pub async fn next(&mut self) -> Result<Option<WatchResponse>, CallError> {
        self.answers.message().await
    }
}
