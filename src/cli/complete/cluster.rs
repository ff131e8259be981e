//! Asks the cluster for the names of its objects.

use std::collections::BTreeSet;

use clap_complete::engine::CompletionCandidate;
use etcd_client::GetResponse;
use etcd_client::proto::PbMember;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::lease::{hex_id, list_leases};
use etcdtool_client::{Connection, Result, auth};
use etcdtool_keys::keyspace::Levels;

use crate::commands::kv::shared::readable::permitted_ranges;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

/// The maximum number of keys in a response.
const PAGE: i64 = 1_000;
/// With more names than this, the shell gets only some of them.
const MAX_NAMES: usize = 1_000;
/// How many keys to read when searching for lock names.
const MAX_LOCK_KEYS: i64 = 10_000;
/// The minimum length of a lease ID in a lock key. Server-chosen IDs are rarely shorter, while
/// other keys may end in a short number.
const MIN_LEASE_DIGITS: usize = 12;

/// Fetches the names of the `wanted` objects. For keys, returns only the next path level after the
/// typed text.
pub(super) async fn names(
    cx: &Context,
    wanted: Candidates,
    typed: &str,
) -> Result<Vec<CompletionCandidate>> {
    let connection = cx.connection();
    Ok(match wanted {
        Candidates::Contexts | Candidates::Namespaces | Candidates::Objects => Vec::new(),
        Candidates::Keys | Candidates::Locks => {
            let names = readable_names(cx, &connection, wanted, typed).await?;
            distinct(names.iter().map(Vec::as_slice))
        }
        Candidates::Leases => {
            let leases = list_leases(&connection).await?.leases;
            leases.iter().map(|it| lease(it.id, typed)).collect()
        }
        Candidates::Members => {
            // Use a serializable read, so that completion also works without a leader.
            let members = list_members(&connection, Listing::Local).await?.members;
            let has_name = |it: &PbMember| !it.name.is_empty() && it.name.starts_with(typed);
            // etcdctl takes only IDs.
            let by_name = cx.settings().mode.is_native() && members.iter().any(has_name);
            members.iter().map(|it| member(it, by_name)).collect()
        }
        Candidates::Users => {
            let users = connection.auth().await?.user_list().await?;
            users.users().iter().map(CompletionCandidate::new).collect()
        }
        Candidates::Roles => {
            let roles = connection.auth().await?.role_list().await?;
            roles.roles().iter().map(CompletionCandidate::new).collect()
        }
    })
}

/// The ID as `lease list` shows it, or without its leading zeros if the user has left them out.
fn lease(id: i64, typed: &str) -> CompletionCandidate {
    let shown = hex_id(id);
    CompletionCandidate::new(if shown.starts_with(typed) { shown } else { format!("{id:x}") })
}

fn member(member: &PbMember, by_name: bool) -> CompletionCandidate {
    let id = format!("{:x}", member.id);
    let role = if member.is_learner { " (learner)" } else { "" };
    let (value, help) = if by_name { (member.name.clone(), id) } else { (id, member.name.clone()) };
    CompletionCandidate::new(value).help(Some((help + role).into()))
}

/// The keys or the locks that begin with the typed text. If the user may not read all of them,
/// searches the ranges that the user's roles permit.
async fn readable_names(
    cx: &Context,
    connection: &Connection,
    wanted: Candidates,
    typed: &str,
) -> Result<Vec<Vec<u8>>> {
    let whole = KeyRange::prefix(typed);
    let found = names_in(connection, wanted, typed, whole.clone()).await;
    let is_denied = found.as_ref().is_err_and(|error| error.is(ServerError::PermissionDenied));
    let user = match auth::user_name(&cx.settings().connection) {
        Some(user) if is_denied => user,
        _ => return found,
    };

    let levels = levels_below(typed);
    let permitted = permitted_ranges(&user, connection).await?.unwrap_or_default();
    let mut names = Vec::new();
    for range in permitted.iter().filter_map(|it| it.common(&whole)) {
        match levels.below(range.key(), typed.len()) {
            // All keys of the range have this level, so offer it without a request, even if it is
            // still empty.
            Some(level) if KeyRange::prefix(level).includes(&range) => names.push(level.to_vec()),
            _ => names.extend(names_in(connection, wanted, typed, range).await?),
        }
    }
    Ok(names)
}

async fn names_in(
    connection: &Connection,
    wanted: Candidates,
    typed: &str,
    range: KeyRange,
) -> Result<Vec<Vec<u8>>> {
    if wanted != Candidates::Locks {
        return next_level(connection, typed, range).await;
    }
    let found = keys(connection, &range, MAX_LOCK_KEYS).await?;
    // Offer nothing if the list is truncated, because an unread lock name may share the prefix.
    if found.more() {
        return Ok(Vec::new());
    }
    Ok(found.kvs().iter().filter_map(|kv| lock(kv.key())).map(<[u8]>::to_vec).collect())
}

fn levels_below(typed: &str) -> Levels {
    Levels { prefix: typed.into(), separator: b"/".into() }
}

/// Returns the range's keys and directories one level below the typed text, in key order. Skips
/// over the contents of each directory.
async fn next_level(connection: &Connection, typed: &str, range: KeyRange) -> Result<Vec<Vec<u8>>> {
    let levels = levels_below(typed);
    let mut rest = range;
    let mut names: Vec<Vec<u8>> = Vec::new();
    loop {
        let page = keys(connection, &rest, PAGE).await?;
        for kv in page.kvs() {
            let name = levels.below(kv.key(), typed.len()).unwrap_or(kv.key());
            if names.last().is_none_or(|last| last != name) {
                names.push(name.to_vec());
            }
        }

        let (Some(first), Some(last)) = (names.first(), names.last()) else {
            return Ok(names);
        };
        let known = if names.len() > MAX_NAMES {
            // There are too many names to show, but the shell still inserts their common prefix. So
            // skip ahead to the names that do not share that prefix.
            common_prefix(first, last)
        } else {
            last
        };
        if !page.more() || known == typed.as_bytes() {
            return Ok(names);
        }

        let next = if known == last && !last.ends_with(b"/") {
            [last, &b"\0"[..]].concat()
        } else {
            KeyRange::prefix(known).end().unwrap_or_default().to_vec()
        };
        if !rest.contains(&next) {
            return Ok(names);
        }
        rest = KeyRange::between(next, rest.end().unwrap_or_default());
    }
}

fn common_prefix<'k>(one: &[u8], other: &'k [u8]) -> &'k [u8] {
    let length = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    other.get(..length).unwrap_or_default()
}

/// The first keys of a range, from any member.
async fn keys(connection: &Connection, range: &KeyRange, limit: i64) -> Result<GetResponse> {
    let request =
        GetRequest { limit, keys_only: true, serializable: true, ..GetRequest::of(range.clone()) };
    let mut kv = connection.with_command_timeout().kv().await?;
    Ok(kv.get(range.key(), Some(request.options())).await?)
}

/// Extracts the lock or election name from a key `NAME/LEASE`, which each holder and each waiting
/// client has.
fn lock(key: &[u8]) -> Option<&[u8]> {
    let slash = key.iter().rposition(|byte| *byte == b'/')?;
    let name = key.get(..slash)?;
    let lease = key.get(slash + 1..)?;
    let is_lease = lease.len() >= MIN_LEASE_DIGITS && lease.iter().all(u8::is_ascii_hexdigit);
    is_lease.then_some(name)
}

/// Sorted names without duplicates. Names that are not text are left out: shells cannot show them.
fn distinct<'k>(names: impl Iterator<Item = &'k [u8]>) -> Vec<CompletionCandidate> {
    let names: BTreeSet<_> = names.filter_map(|name| str::from_utf8(name).ok()).collect();
    names.into_iter().map(CompletionCandidate::new).collect()
}
