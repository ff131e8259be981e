//! Why a call failed, for the connection layer; `classify.rs` turns it into the user's error.

use std::fmt;
use std::time::Duration;

use tonic::{Code, Status};

use crate::Error;
use crate::base::error::{Headline, ServerError};
use crate::base::{no_response_within, printable};
use crate::connection::call::denied::Denied;
use crate::connection::cluster_id::WrongCluster;
use crate::connection::http_status::HttpStatus;
use crate::connection::member_id::WrongMember;
use crate::connection::member_state::MemberState;
use crate::connection::refusals;
use crate::connection::second_cluster::SecondCluster;
use crate::dial::error::DialError;
use crate::rpc::{self, Rpc};

/// tonic's message for a response beyond the size limit.
pub(crate) const TOO_LARGE: &str = "decoded message length too large";

#[derive(Clone, Debug)]
pub enum Failure {
    Dial(Vec<DialError>),
    /// The client itself has stopped the call, for example for unusable settings, an oversized
    /// request or a restored cluster.
    Local(Error),
    /// A preliminary call failed: the login, or the check of the member's or the cluster's ID.
    LogIn(Box<CallError>),
    /// The connection broke. `sent` is false only if the server certainly did not process the call.
    Lost {
        sent: bool,
        message: String,
    },
    /// The call timed out. `sent` is false only if it was certainly not sent.
    Deadline {
        sent: bool,
        allowed: Duration,
        /// The member's state, if it was probed while the call waited.
        state: Option<MemberState>,
    },
    /// The response is too large, or not etcd's.
    Unreadable(String),
    WrongCluster(WrongCluster),
    WrongMember(WrongMember),
    Http(HttpStatus),
    Status(Status),
    Denied(Box<Denied>),
    /// Users or roles have changed since the JWT in the settings was signed, so no retry can help.
    OutdatedToken {
        status: Status,
        /// Whether another program could put a new token into its file.
        has_file: bool,
    },
}

#[derive(Clone, Debug)]
pub struct CallError {
    pub rpc: Rpc,
    /// The endpoint as the user wrote it; `None` if no endpoint was reached.
    pub endpoint: Option<String>,
    pub failure: Failure,
    /// Boxed, because the result of every call has room for this error.
    pub notes: Option<Box<Notes>>,
}

/// What the user's error should say beyond the failure itself.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    /// Set if the call went to a command's second cluster.
    pub(crate) second_cluster: Option<SecondCluster>,
    /// Set if the request shows what the server has refused.
    pub(crate) headline: Option<Headline>,
}

impl CallError {
    /// An error that occurred before any endpoint was reached.
    pub(crate) fn local(rpc: Rpc, failure: Failure) -> Self {
        Self { rpc, endpoint: None, failure, notes: None }
    }

    pub fn server_error(&self) -> Option<ServerError> {
        match &self.failure {
            Failure::Status(status) | Failure::OutdatedToken { status, .. } => {
                refusals::identify(status.message())
            }
            Failure::Denied(denied) => refusals::identify(denied.status.message()),
            Failure::Local(error) => error.server_error(),
            Failure::Http(status) if status.is_too_large() => Some(ServerError::TooLarge),
            _ => None,
        }
    }

    /// Whether the server refused the call for this reason.
    pub fn is(&self, error: ServerError) -> bool {
        self.server_error() == Some(error)
    }

    /// Whether the server refused a transaction because of its size.
    pub fn is_request_too_large(&self) -> bool {
        self.server_error().is_some_and(ServerError::is_about_size)
    }

    pub fn is_response_too_large(&self) -> bool {
        matches!(&self.failure, Failure::Unreadable(message) if message.contains(TOO_LARGE))
    }

    /// Whether the server refused the request itself, as every member would. Other refusals are
    /// about the state of the member.
    pub(crate) fn refuses_request(&self) -> bool {
        match &self.failure {
            Failure::Status(status) => refuses_request(status.code()),
            Failure::Denied(_) | Failure::OutdatedToken { .. } => true,
            Failure::Http(status) => !status.is_failure(),
            _ => false,
        }
    }

    /// Whether a member answered with an error, or with a response that cannot be read.
    pub fn is_refusal(&self) -> bool {
        matches!(&self.failure, Failure::Status(_) | Failure::Unreadable(_))
            || self.refuses_request()
            || self.is(ServerError::Kine)
    }

    /// Whether the call can succeed once the token file has been renewed.
    pub(crate) fn awaits_new_token(&self) -> bool {
        matches!(self.failure, Failure::OutdatedToken { has_file: true, .. })
    }

    /// Whether the request may have been sent, and its response is missing.
    pub(crate) fn is_unanswered(&self) -> bool {
        matches!(
            self.failure,
            Failure::Lost { sent: true, .. } | Failure::Deadline { sent: true, .. }
        )
    }

    /// Whether no member has accepted the connection or the login, or the member has no leader. The
    /// command's next call would wait for the same failure again.
    pub fn blocks_all_calls(&self) -> bool {
        self.is(ServerError::NoLeader)
            || matches!(
                self.failure,
                Failure::Dial(_)
                    | Failure::LogIn(_)
                    | Failure::Deadline { state: Some(MemberState::NoLeader), .. }
            )
    }

    /// The endpoint that failed, also if it failed in the log-in.
    pub(crate) fn endpoint(&self) -> Option<&str> {
        match &self.failure {
            Failure::LogIn(error) => error.endpoint(),
            _ => self.endpoint.as_deref(),
        }
    }

    /// Whether the call or its login was refused because the member has a new leader.
    pub(crate) fn is_leader_change(&self) -> bool {
        match &self.failure {
            Failure::LogIn(error) => error.is_leader_change(),
            _ => self.is(ServerError::LeaderChanged),
        }
    }

    pub(crate) fn is_unreachable(&self) -> bool {
        match &self.failure {
            Failure::LogIn(error) => error.is_unreachable(),
            failure => matches!(failure, Failure::Dial(_)),
        }
    }

    pub(crate) fn wrong_cluster(&self) -> Option<&WrongCluster> {
        match &self.failure {
            Failure::LogIn(error) => error.wrong_cluster(),
            Failure::WrongCluster(wrong) => Some(wrong),
            _ => None,
        }
    }

    pub(crate) fn with_state(mut self, found: Option<MemberState>) -> Self {
        if let Failure::Deadline { state, .. } = &mut self.failure {
            *state = found;
        }
        self
    }
}

/// Whether every member would refuse a request that was refused with this code.
pub(crate) fn refuses_request(code: Code) -> bool {
    matches!(
        code,
        Code::InvalidArgument
            | Code::NotFound
            | Code::AlreadyExists
            | Code::PermissionDenied
            | Code::Unauthenticated
            | Code::OutOfRange
            | Code::ResourceExhausted
            | Code::Unimplemented
    )
}

/// Whether the server gave up waiting for the cluster.
pub(crate) fn is_server_timeout(status: &Status) -> bool {
    matches!(status.code(), Code::DeadlineExceeded | Code::Cancelled | Code::Unavailable)
}

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} failed: {}", self.rpc.doing, self.failure.reason())
    }
}

impl Failure {
    /// Wraps the error of a preliminary call, such as the login, as a failure of the actual call.
    pub(crate) fn before_call(error: CallError) -> Self {
        match error.failure {
            failure @ Self::WrongMember(_) => failure,
            _ => Self::LogIn(Box::new(error)),
        }
    }

    pub(crate) fn reason(&self) -> String {
        match self {
            Self::Status(status) | Self::OutdatedToken { status, .. } => {
                printable(status.message().as_bytes()).into_owned()
            }
            Self::Denied(denied) => printable(denied.status.message().as_bytes()).into_owned(),
            Self::Lost { message, .. } | Self::Unreadable(message) => message.clone(),
            Self::Dial(_) => "no endpoint could be reached".to_owned(),
            Self::Deadline { allowed, .. } => no_response_within(*allowed),
            Self::LogIn(error) if error.rpc == rpc::AUTHENTICATE => error.to_string(),
            Self::LogIn(error) => error.failure.reason(),
            Self::WrongCluster(wrong) => wrong.to_string(),
            Self::WrongMember(wrong) => wrong.reason(),
            Self::Http(status) => status.to_string(),
            Self::Local(error) => error.message().to_owned(),
        }
    }
}

// `source` is not implemented, because tonic would then return a status from the chain instead of
// this error.
impl std::error::Error for CallError {}
