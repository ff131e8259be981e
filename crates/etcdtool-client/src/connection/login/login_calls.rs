//! The calls of a log-in.

use etcd_client::proto::{PbAuthenticateResponse, PbRangeResponse};
use http::HeaderValue;
use prost::Message;
use secrecy::SecretString;
use tonic::Code;

use crate::base::error::ServerError;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::deadline::Deadline;
use crate::connection::session::Session;
use crate::protocol::RangeRequest;
use crate::rpc;

/// Whether the member accepts the token, whatever its user may do.
pub(crate) async fn accepts_token(
    session: &Session,
    token: Option<HeaderValue>,
    deadline: Deadline,
) -> bool {
    let request = RangeRequest::for_health_key(true);
    let answer = session.ask::<_, PbRangeResponse>(rpc::TRIAL, request, token, deadline);
    match answer.await {
        Ok(_) => true,
        Err(error) => has_code(&error, Code::PermissionDenied),
    }
}

fn has_code(error: &CallError, code: Code) -> bool {
    matches!(&error.failure, Failure::Status(status) if status.code() == code)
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
