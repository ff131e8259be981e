//! Says what the server has refused, from the request: etcd's own errors name nothing.
//!
//! Nothing here sends a request, because many commands expect a refusal and carry on.

use etcd_client::proto::{PbTxnOpRequest, PbTxnRequestOp};
use prost::Message;

use super::call_error::{CallError, Failure};
use crate::auth::permission::{as_operation, keys};
use crate::base::error::{Headline, ServerError};
use crate::base::{printable, readable_size};
use crate::kv::KeyRange;
use crate::lease::hex_id;
use crate::rpc::{FRAME_HEAD, Rpc};

// etcd-client keeps the types of most requests private, so these decode single fields of them.

/// The name of a user, role or election, or the peer URLs of a new member.
#[derive(Message)]
struct FirstField {
    #[prost(bytes = "vec", repeated, tag = "1")]
    texts: Vec<Vec<u8>>,
}

/// A role, an encoded permission, a version, or the new peer URLs of a member.
#[derive(Message)]
struct SecondField {
    #[prost(bytes = "vec", repeated, tag = "2")]
    texts: Vec<Vec<u8>>,
}

/// A revision, or the lease to be revoked.
#[derive(Message)]
struct FirstNumber {
    #[prost(int64, tag = "1")]
    number: i64,
}

/// The lease to be granted.
#[derive(Message)]
struct SecondNumber {
    #[prost(int64, tag = "2")]
    number: i64,
}

/// The keys in a permission, and in a request to revoke one.
#[derive(Message)]
struct PermissionKeys {
    #[prost(bytes = "vec", tag = "2")]
    key: Vec<u8>,
    #[prost(bytes = "vec", tag = "3")]
    range_end: Vec<u8>,
}

/// The headline for a refusal, if the request shows its subject. `body` is the framed request.
pub(super) fn of(error: &CallError, body: &[u8]) -> Option<Headline> {
    let refusal = error.server_error()?;
    let message = body.get(FRAME_HEAD..)?;
    // A denial has a headline of its own, and the message for a proxy's refusal says whether the
    // request was applied.
    if !matches!(error.failure, Failure::Status(_)) {
        return None;
    }

    let (service, call) = error.rpc.path.rsplit_once('/')?;
    match service {
        "/etcdserverpb.Auth" => of_auth(refusal, call, message),
        "/etcdserverpb.KV" if call != "Compact" => of_keys(refusal, error.rpc, message),
        _ => of_others(refusal, call, message).map(Headline::from),
    }
}

pub fn no_role(name: &str) -> Headline {
    missing("role", name)
}

pub fn existing_user(name: &str) -> String {
    format!("the user {} already exists", quoted(name))
}

pub fn no_key(key: &[u8]) -> String {
    format!("there is no key {}", quoted(key))
}

pub(crate) fn no_lease(id: i64) -> String {
    format!("there is no lease {}", hex_id(id))
}

fn missing(what: &str, name: &str) -> Headline {
    let headline = Headline::from(format!("there is no {what} {}", quoted(name)));
    Headline { missing_name: Some(name.to_owned()), ..headline }
}

fn of_auth(refusal: ServerError, call: &str, message: &[u8]) -> Option<Headline> {
    let name = decode::<FirstField>(message)?.texts.pop().unwrap_or_default();
    let name = String::from_utf8_lossy(&name);
    // Decode the second field only where it is needed, because it can be a password.
    let second = || decode::<SecondField>(message)?.texts.pop();
    let role_of_user = || String::from_utf8(second()?).ok();
    let shown = quoted(&*name);

    let text = match (refusal, call) {
        (ServerError::UserNotFound, _) => return Some(missing("user", &name)),
        (ServerError::RoleNotFound, "UserGrantRole") => return Some(no_role(&role_of_user()?)),
        (ServerError::RoleNotFound, _) => return Some(no_role(&name)),
        (ServerError::UserExists, _) => existing_user(&name),
        (ServerError::RoleExists, _) => format!("the role {shown} already exists"),
        (ServerError::RoleNotGranted, _) => {
            format!("the user {shown} does not have the role {}", quoted(role_of_user()?))
        }
        (ServerError::RootLacksRole, _) => "the user 'root' does not have the role 'root'".into(),
        (ServerError::PermissionNotGranted, _) => {
            let request = decode::<PermissionKeys>(message)?;
            let keys = keys(&request.key, &request.range_end);
            format!("the role {shown} has no permission with exactly this range: {keys}")
        }
        (ServerError::InvalidAuthChange, "UserDelete") => format!("cannot delete the user {shown}"),
        (ServerError::InvalidAuthChange, "RoleDelete") => format!("cannot delete the role {shown}"),
        (ServerError::InvalidAuthChange, "UserRevokeRole") => {
            format!("cannot revoke the role {} from the user {shown}", quoted(role_of_user()?))
        }
        (ServerError::InvalidAuthChange, "RoleGrantPermission") => {
            let permission = decode::<PermissionKeys>(&second()?)?;
            let keys = keys(&permission.key, &permission.range_end);
            format!("cannot give the role {shown} a permission for {keys}")
        }
        _ => return None,
    };
    Some(text.into())
}

/// etcd does not say which operation of a transaction it has refused, so this names a key, lease or
/// revision only if there is one candidate.
fn of_keys(refusal: ServerError, rpc: Rpc, message: &[u8]) -> Option<Headline> {
    let request = as_operation(rpc, message)?;
    let mut operations = Vec::new();
    add_operations(&request, &mut operations);
    let puts = operations.iter().filter_map(|operation| match operation {
        PbTxnOpRequest::RequestPut(put) => Some(put),
        _ => None,
    });

    let text = match refusal {
        ServerError::LeaseNotFound => {
            no_lease(only(puts.map(|put| put.lease).filter(|lease| *lease != 0))?)
        }
        ServerError::KeyNotFound => {
            let updates = puts.filter(|put| put.ignore_value || put.ignore_lease);
            no_key(only(updates.map(|put| &put.key))?)
        }
        ServerError::Compacted | ServerError::FutureRevision => {
            let revisions = operations.iter().filter_map(|operation| match operation {
                PbTxnOpRequest::RequestRange(range) if range.revision > 0 => Some(range.revision),
                _ => None,
            });
            of_revision(refusal, only(revisions)?)?
        }
        ServerError::TooLarge => {
            let size = readable_size(message.len() as u64);
            match only(puts.map(|put| &put.key)) {
                Some(key) => format!("the request for {} is too large ({size})", quoted(key)),
                None => format!("the request is too large ({size})"),
            }
        }
        ServerError::EmptyKey => "the request has an empty key".to_owned(),
        ServerError::DuplicateKey => {
            let Some(PbTxnOpRequest::RequestTxn(txn)) = &request.request else {
                return None;
            };
            let key = only(changed_twice(&txn.success).chain(changed_twice(&txn.failure)))?;
            format!("the transaction changes {} more than once", quoted(key))
        }
        _ => return None,
    };
    Some(text.into())
}

fn of_others(refusal: ServerError, call: &str, message: &[u8]) -> Option<String> {
    let number = || Some(decode::<FirstNumber>(message)?.number);
    Some(match (refusal, call) {
        (ServerError::Compacted, "Compact") => {
            let revision = number()?;
            format!("the history before revision {revision} has already been removed")
        }
        (_, "Compact" | "HashKV") => of_revision(refusal, number()?)?,
        (ServerError::LeaseNotFound, "LeaseRevoke") => no_lease(number()?),
        (ServerError::LeaseExists, "LeaseGrant") => {
            let id = decode::<SecondNumber>(message)?.number;
            format!("the lease {} already exists", hex_id(id))
        }
        (ServerError::NobodyElected, "Leader") => {
            let name = decode::<FirstField>(message)?.texts.pop()?;
            format!("the election {} has no leader", quoted(name))
        }
        (ServerError::MemberExists, "MemberAdd") => {
            taken_urls(&decode::<FirstField>(message)?.texts)
        }
        (ServerError::MemberExists, "MemberUpdate") => {
            taken_urls(&decode::<SecondField>(message)?.texts)
        }
        (ServerError::InvalidDowngrade, _) => {
            let version = decode::<SecondField>(message)?.texts.pop()?;
            format!("the cluster cannot be downgraded to version {}", quoted(version))
        }
        _ => return None,
    })
}

fn of_revision(refusal: ServerError, revision: i64) -> Option<String> {
    match refusal {
        ServerError::Compacted => Some(format!("revision {revision} has been compacted")),
        ServerError::FutureRevision => Some(format!("revision {revision} does not exist yet")),
        _ => None,
    }
}

fn taken_urls(urls: &[Vec<u8>]) -> String {
    let urls = urls.join(b" or ".as_slice());
    format!("another member already has the peer URL {}", printable(&urls))
}

/// Adds the operation, or the operations in both branches of a transaction.
fn add_operations<'a>(operation: &'a PbTxnRequestOp, all: &mut Vec<&'a PbTxnOpRequest>) {
    match &operation.request {
        Some(PbTxnOpRequest::RequestTxn(txn)) => {
            for nested in txn.success.iter().chain(&txn.failure) {
                add_operations(nested, all);
            }
        }
        other => all.extend(other),
    }
}

/// The keys that a branch of a transaction writes twice, or writes and deletes.
fn changed_twice(branch: &[PbTxnRequestOp]) -> impl Iterator<Item = &[u8]> {
    let operations = || branch.iter().filter_map(|operation| operation.request.as_ref());
    let changes = |operation: &PbTxnOpRequest, key: &[u8]| match operation {
        PbTxnOpRequest::RequestPut(put) => put.key == key,
        PbTxnOpRequest::RequestDeleteRange(delete) => {
            KeyRange::between(&*delete.key, &*delete.range_end).contains(key)
        }
        _ => false,
    };
    operations().filter_map(move |operation| match operation {
        PbTxnOpRequest::RequestPut(put) => {
            let count = operations().filter(|other| changes(other, &put.key)).count();
            (count > 1).then_some(put.key.as_slice())
        }
        _ => None,
    })
}

/// The candidate, if all are the same.
fn only<T: PartialEq>(mut candidates: impl Iterator<Item = T>) -> Option<T> {
    let first = candidates.next()?;
    candidates.all(|other| other == first).then_some(first)
}

fn decode<M: Message + Default>(message: &[u8]) -> Option<M> {
    M::decode(message).ok()
}

fn quoted(name: impl AsRef<[u8]>) -> String {
    format!("'{}'", printable(name.as_ref()))
}
