//! Turns a failed call into the user's error: kind, stage, cause and hint.

use tonic::{Code, Status};

use super::call_error::{CallError, Failure, Notes, TOO_LARGE, is_server_timeout, refuses_request};
use crate::Error;
use crate::base::error::{Kind, Reason, ServerError, Stage, Subject};
use crate::base::{Message, Suggestion, exit, message, no_response_within, printable};
use crate::connection::member_id::WrongMember;
use crate::connection::member_state::MemberState;
use crate::connection::refusals;
use crate::rpc::{self, Access, Rpc};

/// etcdctl's message for every timeout.
const OUT_OF_TIME: &str = "context deadline exceeded";

const UNREACHABLE: &str = "check --endpoints or ETCDTOOL_ENDPOINTS, and that etcd is running there";

const LOST: &str = "the member has gone down, or the network has closed the connection: try again, or add other members to --endpoints";

const IGNORED_CERTIFICATE: &str = "authentication is on, but etcd only takes the user from a client certificate's common name when it runs with --client-cert-auth: set that flag on every member, or pass --user";

const OUTDATED_TOKEN: &str =
    "users or roles have changed since the token was issued: get a new one, or use --user";

fn show_state_hint() -> Message {
    message!(
        "`{}` shows the state of the members",
        Suggestion::on_cluster("endpoint status --cluster")
    )
}

/// For etcd-client's unary calls, whose errors name their RPC. An error in a stream can lack the
/// RPC and would count as an unanswered write, so pass it to [`CallError::of`] instead.
impl From<etcd_client::Error> for Error {
    fn from(error: etcd_client::Error) -> Self {
        match error {
            etcd_client::Error::GRpcStatus(_) => CallError::of(rpc::UNKNOWN, error).into(),
            other => Self::failed("the call failed").local_cause(other.to_string()),
        }
    }
}

impl From<CallError> for Error {
    fn from(error: CallError) -> Self {
        let is_cut_off = is_cut_off(&error);
        let lacks_user = error.is(ServerError::NoUser);
        let CallError { rpc, endpoint, failure, notes } = error;
        let Notes { second_cluster, headline } = *notes.unwrap_or_default();
        let failed = format!("{} failed", rpc.doing);
        let error =
            match failure {
                Failure::Local(error) => error,
                // etcdctl logs in while creating its client, so a failed login gets its exit code
                // for a bad connection.
                Failure::LogIn(error) if !matches!(error.failure, Failure::Local(_)) => {
                    Self::from(*error).etcdctl_code(exit::etcdctl::BAD_CONNECTION)
                }
                Failure::LogIn(error) => Self::from(*error),
                Failure::Dial(failures) => {
                    let mut hints = failures.iter().filter_map(|failure| failure.hint.clone());
                    let error = Self::new(Kind::Unreachable, "no endpoint could be reached")
                        .etcdctl_message(OUT_OF_TIME)
                        .hint(hints.next().unwrap_or_else(|| UNREACHABLE.to_owned()));
                    let is_accepted = failures.iter().any(|failure| failure.is_accepted);
                    let error = if is_accepted { error } else { error.unconnected() };
                    failures.into_iter().fold(error, |error, dial| {
                        let error = error.cause(dial.stage, Some(dial.endpoint), dial.message);
                        error.with_dial_failure(dial.failure)
                    })
                }
                Failure::Deadline { sent, allowed, state } => {
                    let reason = no_response_within(allowed);
                    let (hint, stage, reason) = match state {
                        None => (show_state_hint(), Stage::Timeout, reason),
                        Some(state) => {
                            let reason = format!("{reason}: {}", state.description());
                            (state.hint(), state.stage(), reason)
                        }
                    };
                    unanswered(rpc.access_if(sent), failed, hint)
                        .etcdctl_message(OUT_OF_TIME)
                        .cause(stage, endpoint, reason)
                        .with_defragmenting(state == Some(MemberState::Defragmenting))
                }
                Failure::Denied(denied) if lacks_user => {
                    refused(rpc, failed, endpoint, &denied.status).hint(IGNORED_CERTIFICATE)
                }
                Failure::Denied(denied) => denied
                    .error(&failed, endpoint)
                    .with_server_error(refusals::identify(denied.status.message()))
                    .etcdctl_message(go_message(rpc, &denied.status)),
                Failure::OutdatedToken { status, .. } => Error::new(Kind::Refused, failed)
                    .with_server_error(ServerError::UsersChanged)
                    .with_reason(Reason::LoginFailed)
                    .cause(Stage::Authentication, endpoint, plain(status.message()))
                    .hint(OUTDATED_TOKEN),
                Failure::Unreadable(message) => unreadable(rpc.access, failed, endpoint, &message),
                Failure::Lost { sent, message } => unanswered(rpc.access_if(sent), failed, LOST)
                    .cause(Stage::Transport, endpoint, message),
                Failure::WrongCluster(wrong) => {
                    let hint = "make sure that all --endpoints belong to the same cluster";
                    let error = unanswered(rpc.access, failed, hint);
                    error.cause(Stage::Connect, endpoint, wrong.to_string())
                }
                Failure::WrongMember(wrong) => {
                    let error = unanswered(rpc.access, failed, WrongMember::HINT);
                    error.cause(Stage::Connect, endpoint, wrong.reason())
                }
                Failure::Http(status) => {
                    let error = match rpc.access {
                        _ if status.is_failure() => unanswered(rpc.access, failed, status.hint()),
                        Access::Read => Error::failed(failed).hint(status.hint()),
                        Access::Write => Error::failed(format!("{failed}: it was not applied"))
                            .hint(status.hint()),
                    };
                    error
                        .with_server_error(status.is_too_large().then_some(ServerError::TooLarge))
                        .cause(Stage::Transport, endpoint, status.to_string())
                }
                Failure::Status(status) => refused(rpc, failed, endpoint, &status),
            };
        let error = if rpc == rpc::AUTHENTICATE { of_login(error, is_cut_off) } else { error };
        let error = match headline {
            Some(headline) => error.with_headline(headline),
            None => error,
        };

        match (second_cluster, error.hint_message()) {
            (Some(cluster), Some(hint)) => {
                let hint = cluster.adapt_hint(hint);
                error.hint(hint)
            }
            _ => error,
        }
    }
}

/// Whether the member has no leader, or leads alone. A timeout does not show that, because a slow
/// disk causes one, too.
fn is_cut_off(error: &CallError) -> bool {
    match error.failure {
        Failure::Deadline { state, .. } => {
            matches!(state, Some(MemberState::NoLeader | MemberState::LeadsAlone))
        }
        _ => error.is(ServerError::NoLeader),
    }
}

/// Marks the error of a login. For a member that is cut off, it replaces the usual hints, because
/// their commands would fail at the same login.
fn of_login(error: Error, is_cut_off: bool) -> Error {
    let error = error.of_login();
    if !is_cut_off {
        return error;
    }
    error.with_subject(Subject::CutOffLogin).hint(message!(
        "logging in with a password needs a quorum, but this member is cut off or the quorum is lost: run `{}` with all members in --endpoints to see which are up; if etcd runs with --client-cert-auth, you can avoid the login by using root's certificate instead of --user; start the members that are down, or see `{}` if they are lost for good",
        Suggestion::on_cluster("endpoint status"),
        Suggestion::local("help lost-majority")
    ))
}

/// The error for a call that got no response. For a write, the outcome is unknown.
fn unanswered(access: Access, failed: String, hint: impl Into<Message>) -> Error {
    match access {
        Access::Read => Error::new(Kind::Unreachable, failed).hint(hint),
        Access::Write => {
            let message = format!("{failed}: it may or may not have been applied");
            let first = "the write may still be applied later; check the key or the state of the cluster before you try again";
            Error::new(Kind::OutcomeUnknown, message).hint(message!("{first}; {}", hint))
        }
    }
}

/// The error for a response that cannot be decoded. The server did respond, so a write was probably
/// applied.
fn unreadable(access: Access, failed: String, endpoint: Option<String>, message: &str) -> Error {
    let error = match access {
        Access::Read => Error::failed(failed),
        Access::Write => Error::new(
            Kind::OutcomeUnknown,
            format!("{failed}: it was probably applied, but the response cannot be read"),
        ),
    };
    if message.contains(TOO_LARGE) {
        return error
            .cause(Stage::Local, endpoint, printable(message.as_bytes()))
            .hint("increase --max-recv-bytes, or read less at once");
    }
    error.cause(Stage::Transport, endpoint, printable(message.as_bytes())).hint(
        "check that the endpoint is an etcd server, and that no proxy is changing its responses",
    )
}

fn known(failed: &str, endpoint: Option<&str>, message: &str, path: &str) -> Option<Error> {
    let (kind, stage, hint) = refusals::report_of(message, path)?;
    let endpoint = endpoint.map(str::to_owned);
    let error = Error::new(kind, failed).cause(stage, endpoint, plain(message));
    Some(match hint {
        None => error,
        Some(hint) => error.hint(hint),
    })
}

/// The error for a message inside a stream, which has no status code.
pub fn refusal(failed: &str, endpoint: Option<String>, message: &str) -> Error {
    let error = known(failed, endpoint.as_deref(), message, "").unwrap_or_else(|| {
        Error::failed(failed).cause(Stage::ServerRefusal, endpoint, plain(message))
    });
    error.with_server_error(refusals::identify(message))
}

fn refused(rpc: Rpc, failed: String, endpoint: Option<String>, status: &Status) -> Error {
    let message = status.message();
    let known = known(&failed, endpoint.as_deref(), message, rpc.path);
    let is_unknown = known.is_none();
    let error = match (known, status.code()) {
        (Some(error), _) => error,
        // The server timed out, but the cluster may still commit the request, so treat it as
        // unanswered.
        (None, code) if is_server_timeout(status) || rpc.endless && !refuses_request(code) => {
            unanswered(rpc.access, failed, show_state_hint()).cause(
                Stage::Quorum,
                endpoint,
                plain(message),
            )
        }
        (None, Code::Unimplemented) => unimplemented(rpc, failed, endpoint, message),
        (None, Code::Unauthenticated | Code::PermissionDenied) => {
            Error::new(Kind::Refused, failed).cause(Stage::Authentication, endpoint, plain(message))
        }
        _ => Error::failed(failed).cause(Stage::ServerRefusal, endpoint, plain(message)),
    };
    let error = error
        .with_server_error(refusals::identify(message))
        .etcdctl_message(go_message(rpc, status));
    // A stream also ends with errors that say nothing about the quorum.
    if is_unknown && !is_server_timeout(status) && error.kind() == Kind::Unreachable {
        return error.with_reason(Reason::Unreachable);
    }
    error
}

/// etcdctl's message. Errors that are not etcd's own, and all errors of a snapshot, contain gRPC's
/// code.
fn go_message(rpc: Rpc, status: &Status) -> String {
    let code = status.code();
    let message = status.message();
    let is_unknown = code == Code::Unknown && !message.starts_with("etcdserver: ");
    if is_unknown || rpc == rpc::SNAPSHOT {
        return format!("rpc error: code = {code:?} desc = {message}");
    }
    message.to_owned()
}

/// The error for gRPC's `Unimplemented`: the server does not support the call, or this form of it.
fn unimplemented(rpc: Rpc, failed: String, endpoint: Option<String>, message: &str) -> Error {
    let error = Error::failed(failed);
    let is_missing =
        ["unknown method", "unknown service"].iter().any(|text| message.starts_with(text));
    match rpc.since_minor {
        Some(minor) if is_missing => {
            let cause = format!("needs etcd 3.{minor}, but the server is older");
            error.cause(Stage::ServerRefusal, endpoint, cause)
        }
        None if is_missing => error
            .cause(
                Stage::ServerRefusal,
                endpoint,
                format!("this is not etcd 3.4 or later: {}", plain(message)),
            )
            .hint("the server speaks gRPC, but not the etcd API: check the port"),
        _ => error.cause(Stage::ServerRefusal, endpoint, plain(message)),
    }
}

/// The server's message without its prefixes, safe for a terminal.
fn plain(message: &str) -> String {
    let message = match message.strip_prefix("rpc error: code = ") {
        Some(rest) => rest.split_once(" desc = ").map_or(rest, |(_, desc)| desc),
        None => message,
    };
    let message = message.trim_prefix("etcdserver: ");
    let message = message.trim_prefix("mvcc: ");
    if message == OUT_OF_TIME {
        return "the cluster did not confirm the request in time".to_owned();
    }
    printable(message.as_bytes()).into_owned()
}
