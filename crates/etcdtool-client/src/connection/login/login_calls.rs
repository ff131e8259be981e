//! The calls of a log-in.

use std::time::Duration;

use etcd_client::proto::{PbAuthenticateResponse, PbRangeResponse, PbTxnResponse};
use http::HeaderValue;
use prost::Message;
use secrecy::SecretString;
use tokio::time::{Instant, sleep};
use tonic::Code;

use crate::base::deadline::Deadline;
use crate::base::error::ServerError;
use crate::base::printable;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::session::Session;
use crate::protocol::RangeRequest;
use crate::rpc;

/// How long to wait for a response before sending a probe, or acting on one.
pub(super) const PATIENCE: Duration = Duration::from_millis(500);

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
        // A busy member is slow for both reads.
        sleep(PATIENCE + start.elapsed() * 4).await;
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

/// The member's raft term; `None` if the call fails. It has no time limit.
///
/// An empty transaction needs neither a token nor a leader, and a healthy member does not log it
/// (etcd's server/etcdserver/v3_server.go, `Txn`). etcd does not promise that, so a test checks it.
/// A defragmenting member logs each probe as a slow request, which we accept.
pub(super) async fn read_term(session: Session) -> Option<u64> {
    let response = session.ask::<_, PbTxnResponse>(rpc::TERM, (), None, Deadline::never()).await;
    Some(response.ok()?.header?.raft_term)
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
        Err(mut error) => {
            if error.is(ServerError::WrongPassword) || error.is(ServerError::NoPassword) {
                let text = format!("cannot log in as '{}'", printable(name.as_bytes()));
                error.notes.get_or_insert_default().headline = Some(text.into());
            }
            Err(*error)
        }
    }
}
