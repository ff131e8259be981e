//! Adds the missing permission and the user to the error of a denied call: the server reports only
//! that permission is denied.

use etcd_client::proto::{PbAuthUserGetResponse, PbTxnOpRequest, PbTxnRequest, PbTxnRequestOp};
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};
use tonic::Status;

use crate::base::deadline::Deadline;
use crate::base::error::{Reason, ServerError};
use crate::base::{printable, some_of};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::call::denied::{Account, Denied, DeniedUser, Needs};
use crate::kv::KeyRange;
use crate::rpc::{self, Access, FRAME_HEAD, Rpc};
use crate::{ConnectionSettings, Error};

/// Maximum number of permissions that an error lists.
const MAX_LISTED: usize = 4;

impl Connection {
    /// Adds the permission and the user to a denial. If etcd does not know the caller, that error
    /// becomes a denial, too. `body` is the framed request.
    pub(crate) async fn explain_denial(&self, error: CallError, body: &[u8]) -> CallError {
        let Failure::Status(status) = &error.failure else {
            return error;
        };
        let settings = &self.shared.settings;
        let is_ignored_certificate = error.is(ServerError::NoUser)
            && settings.identity.is_none()
            && settings.tls.has_certificate();

        let user = if is_ignored_certificate {
            None
        } else if error.is(ServerError::UserNotFound) {
            match self.is_caller_unknown(error.rpc).await {
                Ok(true) => {}
                Ok(false) => return error,
                Err(failure) => {
                    let failure = Error::from(*failure)
                        .about("cannot tell whether the user or the caller is unknown");
                    return CallError { failure: Failure::Local(failure), ..error };
                }
            }
            DeniedUser::of(settings).map(DeniedUser::missing)
        } else if !error.is(ServerError::PermissionDenied) {
            return error;
        } else if self.expects_denials {
            DeniedUser::of(settings)
        } else {
            self.denied_user().await
        };
        let denied = Denied {
            status: status.clone(),
            needs: needs(error.rpc, body.get(FRAME_HEAD..).unwrap_or_default()),
            user,
            is_destination: settings.is_destination,
        };
        CallError { failure: Failure::Denied(Box::new(denied)), ..error }
    }

    /// Whether "user name not found" means the caller, whose certificate or token names no user.
    /// etcd has the same words for the user in the request.
    async fn is_caller_unknown(&self, refused: Rpc) -> Result<bool, Box<CallError>> {
        if !refused.names_user() {
            return Ok(true);
        }
        // A login with a password proves that the caller exists. Without any credentials, a proxy
        // can still present a certificate, but reads skip the check, because `user add` expects
        // them to be refused.
        if self.has_user() || refused.access == Access::Read && !self.has_identity() {
            return Ok(false);
        }

        let Some(live) = self.current() else {
            let message = "the connection was closed".to_owned();
            return Err(Box::new(CallError::local(
                rpc::USER_LIST,
                Failure::Lost { sent: false, message },
            )));
        };
        let deadline = Deadline::after(self.command_timeout());
        match Box::pin(live.session.ask(rpc::USER_LIST, (), live.token.value, deadline)).await {
            Ok(()) => Ok(false),
            Err(error) if error.is(ServerError::PermissionDenied) => Ok(false),
            Err(error) if error.is(ServerError::UserNotFound) => Ok(true),
            Err(error) => Err(error),
        }
    }

    /// The connection's user, with its roles if the member returns them quickly.
    async fn denied_user(&self) -> Option<DeniedUser> {
        let mut user = DeniedUser::of(&self.shared.settings)?;
        if let Some(live) = self.current() {
            let deadline = Deadline::after(self.slow_call_threshold());
            let name = user.name.clone();
            let token = live.token.value;
            let account = live.session.ask(rpc::USER_GET, name, token, deadline);
            user.account = match Box::pin(account).await {
                Ok(PbAuthUserGetResponse { roles, .. }) => Account::Roles(roles),
                Err(error) if error.is(ServerError::UserNotFound) => Account::Missing,
                Err(_) => Account::Unknown,
            };
        }
        Some(user)
    }
}

const LEADER_REQUESTS: [&str; 2] =
    ["/v3electionpb.Election/Leader", "/v3electionpb.Election/Observe"];

/// A request for the leader of an election, whose candidates have keys below its name.
#[derive(Clone, PartialEq, Message)]
struct LeaderRequest {
    #[prost(bytes = "vec", tag = "1")]
    name: Vec<u8>,
}

/// Decodes a request that reads or changes keys as an operation of a transaction, so that callers
/// can treat all of them alike.
pub(crate) fn as_operation(rpc: Rpc, message: &[u8]) -> Option<PbTxnRequestOp> {
    let field = match rpc.path.strip_prefix("/etcdserverpb.KV/")? {
        "Range" | "RangeStream" => 1,
        "Put" => 2,
        "DeleteRange" => 3,
        "Txn" => 4,
        _ => return None,
    };
    let mut bytes = Vec::new();
    encode_key(field, WireType::LengthDelimited, &mut bytes);
    encode_varint(message.len() as u64, &mut bytes);
    bytes.extend_from_slice(message);
    PbTxnRequestOp::decode(bytes.as_slice()).ok()
}

fn needs(rpc: Rpc, message: &[u8]) -> Needs {
    if rpc == rpc::LEASE_LEASES {
        return Needs::Keys("read the keys of all leases".to_owned());
    }
    if rpc == rpc::LEASE_TIME_TO_LIVE {
        return Needs::Keys("read all keys attached to the lease".to_owned());
    }
    if rpc.path.starts_with("/etcdserverpb.Lease/") {
        return Needs::Keys("write all keys attached to the lease".to_owned());
    }
    if LEADER_REQUESTS.contains(&rpc.path) {
        let election = LeaderRequest::decode(message).unwrap_or_default();
        return to_read(&KeyRange::prefix([&*election.name, b"/"].concat()));
    }
    let Some(operation) = as_operation(rpc, message) else {
        return Needs::RootRole(rpc.doing);
    };

    let mut needs = Vec::new();
    add_operation(&operation, &mut needs);
    needs.dedup();
    Needs::Keys(match needs.as_slice() {
        [need] => need.clone(),
        all => format!("do all of this: {}", some_of(all.iter().take(MAX_LISTED), all.len())),
    })
}

fn add_operation(operation: &PbTxnRequestOp, needs: &mut Vec<String>) {
    match &operation.request {
        Some(PbTxnOpRequest::RequestRange(range)) => {
            needs.push(format!("read {}", keys(&range.key, &range.range_end)));
        }
        Some(PbTxnOpRequest::RequestPut(put)) if put.lease != 0 => {
            let key = keys(&put.key, b"");
            needs.push(format!("attach {key} to its lease (that needs write permission for this key and for every other key of the lease)"));
            if put.prev_kv {
                needs.push(format!("read {key}"));
            }
        }
        Some(PbTxnOpRequest::RequestPut(put)) => {
            add_write(keys(&put.key, b""), put.prev_kv, needs);
        }
        Some(PbTxnOpRequest::RequestDeleteRange(delete)) => {
            let keys = keys(&delete.key, &delete.range_end);
            add_write(keys, delete.prev_kv, needs);
        }
        Some(PbTxnOpRequest::RequestTxn(txn)) => {
            let PbTxnRequest { compare, success, failure } = txn;
            for condition in compare {
                needs.push(format!("read {}", keys(&condition.key, &condition.range_end)));
            }
            // etcd checks the permissions of both branches, so list both.
            for operation in success.iter().chain(failure) {
                add_operation(operation, needs);
            }
        }
        None => {}
    }
}

fn add_write(keys: String, reads_too: bool, needs: &mut Vec<String>) {
    needs.push(format!("write {keys}"));
    if reads_too {
        needs.push(format!("read {keys}"));
    }
}

pub(crate) fn to_read(range: &KeyRange) -> Needs {
    Needs::Keys(format!("read {}", keys(range.key(), range.end().unwrap_or_default())))
}

pub(crate) fn keys(key: &[u8], end: &[u8]) -> String {
    let range = KeyRange::between(key, end);
    let from = printable(key);
    let to = printable(end);
    if range.is_single() {
        format!("'{from}'")
    } else if range.is_whole_keyspace() {
        "all keys".to_owned()
    } else if range == KeyRange::prefix(key) {
        format!("the keys with the prefix '{from}'")
    } else if range == KeyRange::from_key(key) {
        format!("the keys from '{from}' on")
    } else {
        format!("the keys from '{from}' up to '{to}'")
    }
}

/// The error for a stream that was refused for a missing permission to read its keys.
pub fn denied_keys(
    failed: &str,
    endpoint: Option<String>,
    settings: &ConnectionSettings,
    keys: &KeyRange,
) -> Error {
    let denied = Denied {
        status: Status::permission_denied(""),
        needs: to_read(keys),
        user: DeniedUser::of(settings),
        is_destination: settings.is_destination,
    };
    denied.error(failed, endpoint).with_reason(Reason::PermissionDenied)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn leader_of_an_election_needs_only_its_keys() {
        let name = b"jobs".to_vec();
        let request = LeaderRequest { name }.encode_to_vec();
        for path in LEADER_REQUESTS {
            let needed = needs(rpc::of_path(path), &request);
            assert_eq!(needed.to_string(), "read the keys with the prefix 'jobs/'");
        }
    }

    #[test]
    fn keys_are_described() {
        for (range, text) in [
            (KeyRange::single("a"), "read 'a'"),
            (KeyRange::prefix(""), "read all keys"),
            (KeyRange::prefix("a/"), "read the keys with the prefix 'a/'"),
            (KeyRange::from_key("a"), "read the keys from 'a' on"),
            (KeyRange::between("a", "c"), "read the keys from 'a' up to 'c'"),
        ] {
            assert_eq!(to_read(&range).to_string(), text);
        }
    }
}
