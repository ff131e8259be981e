//! Reads the users and roles of a cluster.

use etcd_client::AuthClient;
use etcdtool_auth::{Definitions, Permissions, User, effective_permissions};
use etcdtool_client::{Error, Result};
use futures_util::{StreamExt, TryStreamExt, stream};

use super::{CONCURRENT, if_found, with_roles};

pub(super) async fn read_definitions(auth: &mut AuthClient) -> Result<Definitions> {
    let users = with_roles(&auth.user_list().await?.0.users, auth).await?;
    let users = users.into_iter().map(|(name, roles)| {
        let roles = roles.into_iter().collect();
        let unknown = User::default();
        (name, User { roles, ..unknown })
    });
    let names = auth.role_list().await?.0.roles;
    let auth = &*auth;
    let requests = names.iter().map(async |name| {
        let permissions = read_permissions(name, &mut auth.clone()).await?;
        Ok::<_, Error>(permissions.map(|permissions| (name.clone(), permissions)))
    });
    let roles = stream::iter(requests).buffered(CONCURRENT);
    let roles: Vec<_> = roles.try_collect().await?;
    Ok(Definitions { roles: roles.into_iter().flatten().collect(), users: users.collect() })
}

/// Reads a role's effective permissions. Returns `None` if the role does not exist.
pub(super) async fn read_permissions(
    role: &str,
    auth: &mut AuthClient,
) -> Result<Option<Permissions>> {
    Ok(if_found(auth.role_get(role).await)?.map(|found| {
        let stored =
            found.0.perm.into_iter().map(|grant| (grant.perm_type, grant.key, grant.range_end));
        effective_permissions(role, stored)
    }))
}
