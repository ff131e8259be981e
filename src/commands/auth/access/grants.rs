//! Evaluates permissions as etcd does, by combining the permissions of all of a user's roles.

use std::collections::{BTreeMap, BTreeSet};

use etcd_client::{AuthClient, PermissionType};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::commands::auth::{CONCURRENT, ROOT, if_found};

/// How much of a key range a user can access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::commands::auth) enum Coverage {
    Nothing,
    Part,
    All,
}

/// The permissions of each role, with their types as numbers.
pub(in crate::commands::auth) struct Grants(BTreeMap<String, Vec<(i32, KeyRange)>>);

impl Grants {
    pub(in crate::commands::auth) async fn read(
        roles: impl Iterator<Item = &String>,
        auth: &AuthClient,
    ) -> Result<Self> {
        let distinct: BTreeSet<_> = roles.collect();
        let requests = distinct.into_iter().map(async |role| {
            Ok::<_, Error>((role.clone(), permissions(role, auth.clone()).await?))
        });
        let roles = stream::iter(requests).buffered(CONCURRENT);
        Ok(Self(roles.try_collect().await?))
    }

    /// The access of a user with these roles, and the roles that contribute to it.
    pub(in crate::commands::auth) fn coverage(
        &self,
        roles: &[String],
        needs: &[PermissionType],
        wanted: &KeyRange,
    ) -> (Coverage, Vec<String>) {
        let mut least = Coverage::All;
        let mut granting = BTreeSet::new();
        for need in needs {
            let types = [*need, PermissionType::Readwrite].map(i32::from);
            let mut ranges = Vec::new();
            for role in roles {
                for (granted, range) in self.0.get(role).into_iter().flatten() {
                    if types.contains(granted) && range.common(wanted).is_some() {
                        ranges.push(range);
                        granting.insert(role.clone());
                    }
                }
            }
            least = least.min(coverage(&ranges, wanted));
        }
        (least, granting.into_iter().collect())
    }
}

async fn permissions(role: &str, mut auth: AuthClient) -> Result<Vec<(i32, KeyRange)>> {
    // Do not look up the role root, because a user can have it even if it was never created.
    if role == ROOT {
        return Ok(vec![(PermissionType::Readwrite.into(), KeyRange::prefix(""))]);
    }
    let found = if_found(auth.role_get(role).await)?;
    let granted = found
        .into_iter()
        .flat_map(|role| role.0.perm)
        .map(|it| (it.perm_type, KeyRange::between(it.key, it.range_end)));
    // Older servers store permissions that match no key.
    let has_keys = |range: &KeyRange| !range.key().is_empty() && range.contains(range.key());
    Ok(granted.filter(|(_, range)| has_keys(range)).collect())
}

/// How much of `wanted` the ranges cover together. Each range must overlap `wanted`.
fn coverage(ranges: &[&KeyRange], wanted: &KeyRange) -> Coverage {
    let mut rest = wanted.clone();
    while let Some(range) = ranges.iter().find(|range| range.contains(rest.key())) {
        let next = match range.end() {
            Some(end) if !range.is_single() => end.to_vec(),
            _ => [range.key(), b"\0"].concat(),
        };
        if range.includes(&rest) || rest.end() == Some(next.as_slice()) {
            return Coverage::All;
        }
        rest = KeyRange::between(next, rest.end().unwrap_or_default());
    }
    if ranges.is_empty() { Coverage::Nothing } else { Coverage::Part }
}
