//! `get --readable`: the keys that the user may read.

use etcd_client::{Permission, PermissionType};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::printable;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Error, Result, auth};

use crate::settings::context::Context;

/// The role that may read everything.
const ROOT: &str = "root";

/// The request for each readable part of the range, in the order of the keys.
pub(crate) async fn readable(request: &GetRequest, cx: &Context) -> Result<Vec<GetRequest>> {
    let connection = cx.connection();
    if may_read(request, &connection).await? {
        return Ok(vec![request.clone()]);
    }
    let Some(user) = auth::user_name(&cx.settings().connection) else {
        let error =
            Error::usage("--readable needs the user name, which cannot be read from a token");
        return Err(error.hint("log in with --user"));
    };
    let Some(parts) = permitted_ranges(&user, &connection).await? else {
        return Ok(vec![request.clone()]);
    };
    let requests: Vec<_> = parts
        .iter()
        .filter_map(|part| part.common(&request.range))
        .map(|range| GetRequest { range, ..request.clone() })
        .collect();
    if requests.is_empty() {
        let user = printable(user.as_bytes());
        let message = format!("the user '{user}' may not read any of these keys");
        return Err(Error::new(Kind::Refused, message).with_reason(Reason::PermissionDenied));
    }
    Ok(requests)
}

/// The keys that the user's roles may read, as sorted ranges that neither overlap nor touch. `None`
/// for the root role.
pub(crate) async fn permitted_ranges(
    user: &str,
    connection: &Connection,
) -> Result<Option<Vec<KeyRange>>> {
    let mut auth = connection.auth().await?;
    let mut ranges = Vec::new();
    for role in auth.user_get(user).await?.roles() {
        if role == ROOT {
            return Ok(None);
        }
        let permissions = auth.role_get(role.as_str()).await?.permissions();
        ranges.extend(permissions.iter().filter_map(range));
    }
    Ok(Some(united(ranges)))
}

/// Whether the user may read the whole range, which is always the case without authentication.
async fn may_read(request: &GetRequest, connection: &Connection) -> Result<bool> {
    let first = GetRequest {
        limit: 1,
        keys_only: true,
        serializable: request.serializable,
        ..GetRequest::of(request.range.clone())
    };
    let mut kv = connection.kv().await?;
    match kv.get(first.range.key(), Some(first.options())).await {
        Ok(_) => Ok(true),
        Err(error) => match Error::from(error) {
            error if error.is_denial() => Ok(false),
            error => Err(error),
        },
    }
}

fn range(permission: &Permission) -> Option<KeyRange> {
    let is_readable = permission.get_type() != PermissionType::Write as i32;
    let key = permission.key();
    let end = permission.range_end();
    is_readable.then(|| match end {
        [] => KeyRange::between(key, [key, b"\0"].concat()),
        end => KeyRange::between(key, end),
    })
}

/// Sorts the ranges, and joins those that overlap or touch.
fn united(mut ranges: Vec<KeyRange>) -> Vec<KeyRange> {
    ranges.sort_by(|one, other| one.key().cmp(other.key()));
    let mut united: Vec<KeyRange> = Vec::new();
    for range in ranges {
        match united.last_mut() {
            Some(last) if last.includes(&range) => {}
            Some(last) if range.includes(last) => *last = range,
            Some(last) if last.contains(range.key()) || last.end() == Some(range.key()) => {
                *last = KeyRange::between(last.key(), range.end().unwrap_or_default());
            }
            _ => united.push(range),
        }
    }
    united
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_key_is_in_one_range() {
        let range = |text: &str| match text.split_once('-') {
            None => KeyRange::between(text, format!("{text}\0")),
            Some((key, "")) => KeyRange::from_key(key),
            Some((key, end)) => KeyRange::between(key, end),
        };
        for (ranges, expected) in [
            ("b a", "a b"),
            ("a-c b", "a-c"),
            ("b-d a-c", "a-d"),
            ("a a-c", "a-c"),
            ("a-c c-e", "a-e"),
            ("b- a-c d-e", "a-"),
            ("a a", "a"),
        ] {
            let ranges = ranges.split(' ').map(range).collect();
            let expected: Vec<_> = expected.split(' ').map(range).collect();
            assert_eq!(united(ranges), expected, "{expected:?}");
        }
    }
}
