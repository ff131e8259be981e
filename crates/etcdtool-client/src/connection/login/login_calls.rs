//! The calls of a log-in.

use std::time::Duration;

use etcd_client::proto::{PbAuthenticateResponse, PbRangeResponse, PbResponseHeader};
use http::HeaderValue;
use prost::Message;
use secrecy::SecretString;
use tokio::time::{Instant, sleep};
use tonic::Code;

use crate::base::error::ServerError;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::deadline::Deadline;
use crate::connection::session::Session;
use crate::protocol::{HEALTH_KEY, RangeRequest};
use crate::rpc;

/// A response that takes longer than this is compared with another request.
pub(super) const PATIENCE: Duration = Duration::from_millis(500);

/// How long to wait for a response if a comparable request has taken `comparison`. A busy member is
/// slow for both requests.
pub(super) fn time_to_respond(comparison: Duration) -> Duration {
    PATIENCE + comparison * 4
}

/// Whether the member accepts the token, whatever its user may do. A member that lacks the token
/// waits for it, so the check fails if it takes much longer than the same read without a token.
pub(crate) async fn accepts_token(
    session: &Session,
    token: Option<HeaderValue>,
    deadline: Deadline,
) -> bool {
    let read = |token| {
        let request = RangeRequest::for_health_key(true);
        session.ask::<_, PbRangeResponse>(rpc::TRIAL, request, token, deadline)
    };
    let comparison = async {
        sleep(PATIENCE).await;
        let start = Instant::now();
        let _ = Box::pin(read(None)).await;
        sleep(time_to_respond(start.elapsed())).await;
    };
    let answer = tokio::select! {
        biased;
        answer = read(token) => answer,
        () = comparison => return false,
    };

    match answer {
        Ok(_) => true,
        // Another member than the wanted one has answered the read, so a login would not help.
        Err(error) if matches!(error.failure, Failure::WrongMember(_)) => true,
        Err(error) => has_code(&error, Code::PermissionDenied),
    }
}

fn has_code(error: &CallError, code: Code) -> bool {
    matches!(&error.failure, Failure::Status(status) if status.code() == code)
}

#[derive(Clone, PartialEq, Message)]
struct WatchRequest {
    /// A message with only the key.
    #[prost(message, optional, tag = "1")]
    create: Option<String>,
}

#[derive(Clone, PartialEq, Message)]
struct WatchResponse {
    #[prost(message, optional, tag = "1")]
    header: Option<PbResponseHeader>,
}

/// The member's ID and raft term, or zeros if the server does not report them. They come from a
/// watch, because its refusal has a header, so that no token is needed.
pub(super) async fn read_header(session: &Session) -> PbResponseHeader {
    let request = WatchRequest { create: Some(HEALTH_KEY.to_owned()) };
    let response: Option<WatchResponse> = session.first_message(rpc::HEADER, request).await;
    response.and_then(|response| response.header).unwrap_or_default()
}

/// `Debug` is skipped, because it would show the password.
#[derive(Clone, PartialEq, Message)]
#[prost(skip_debug)]
struct AuthenticateRequest {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(string, tag = "2")]
    password: String,
}

/// A token for the user; `None` if authentication is off in this cluster.
pub(crate) async fn authenticate(
    session: &Session,
    name: &str,
    password: &str,
    deadline: Deadline,
) -> std::result::Result<Option<SecretString>, CallError> {
    let request = AuthenticateRequest { name: name.to_owned(), password: password.to_owned() };
    match session.ask(rpc::AUTHENTICATE, request, None, deadline).await {
        Ok(PbAuthenticateResponse { token, .. }) => Ok(Some(token.into())),
        Err(error) if error.is(ServerError::AuthDisabled) => Ok(None),
        Err(error) => Err(*error),
    }
}
