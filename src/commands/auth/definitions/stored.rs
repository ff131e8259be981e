//! Reads the users and roles that a cluster or a backup stores.

use etcd_client::AuthClient;
use etcd_files::{Backend, Damage};
use futures_util::{StreamExt, TryStreamExt, stream};

use super::{
    Access, Definitions, Keys, PasswordSource, Permissions, TEMPORARY, User, add_permission,
    keeping_role,
};
use crate::base::error::{Error, Result};
use crate::commands::auth::{CONCURRENT, ROOT, if_found, with_roles};

impl Definitions {
    pub(in crate::commands::auth) async fn of_cluster(auth: &mut AuthClient) -> Result<Self> {
        let users = with_roles(&auth.user_list().await?.0.users, auth).await?;
        let users = users.into_iter().map(|(name, roles)| {
            let roles = roles.into_iter().collect();
            let unknown = User::default();
            (name, User { roles, ..unknown })
        });
        let (names, auth) = (auth.role_list().await?.0.roles, &*auth);
        let requests = names.iter().map(async |name| {
            let permissions = read_permissions(name, &mut auth.clone()).await?;
            Ok::<_, Error>(permissions.map(|permissions| (name.clone(), permissions)))
        });
        let roles = stream::iter(requests).buffered(CONCURRENT);
        let roles: Vec<_> = roles.try_collect().await?;
        Ok(Self {
            roles: roles.into_iter().flatten().collect(),
            users: users.collect(),
        })
    }

    pub(in crate::commands::auth) fn of_backup(
        backend: &Backend<'_>,
    ) -> std::result::Result<Self, Damage> {
        let mut definitions = Self::default();
        for role in backend.roles() {
            let role = role?;
            let stored = role.permissions.into_iter();
            let stored = stored.map(|it| (it.kind, it.key, it.range_end));
            let permissions = effective(&role.name, stored);
            definitions.roles.insert(role.name, permissions);
        }
        for user in backend.users() {
            let user = user?;
            let password = match user.password_hash {
                Some(hash) => PasswordSource::Hash(hash.expose().into()),
                None => PasswordSource::NoPassword,
            };
            let found = User {
                roles: user.roles.into_iter().collect(),
                password: Some(password),
                line: 0,
            };
            definitions.users.insert(user.name, found);
        }
        Ok(definitions)
    }

    /// Drops what a file cannot have: temporary roles, and roles of users that were deleted meanwhile.
    pub(in crate::commands::auth) fn for_file(mut self) -> Self {
        // After an interrupted run, a permission of a role may be only in its temporary role.
        for name in Vec::from_iter(self.roles.keys().cloned()) {
            let kept = self.roles.get(&keeping_role(&name)).cloned();
            let permissions = self.roles.entry(name).or_default();
            for (keys, access) in kept.unwrap_or_default() {
                add_permission(permissions, keys, access);
            }
        }
        self.roles.retain(|name, _| !name.starts_with(TEMPORARY));
        for user in self.users.values_mut() {
            let exists = |role: &String| role == ROOT || self.roles.contains_key(role);
            user.roles.retain(exists);
        }
        self
    }
}

/// Returns none if the role does not exist.
pub(in crate::commands::auth) async fn read_permissions(
    role: &str,
    auth: &mut AuthClient,
) -> Result<Option<Permissions>> {
    Ok(if_found(auth.role_get(role).await)?.map(|found| {
        let stored = found.0.perm.into_iter();
        effective(role, stored.map(|it| (it.perm_type, it.key, it.range_end)))
    }))
}

/// The stored permissions that have an effect. Older servers also store some that match no key.
fn effective(role: &str, stored: impl Iterator<Item = (i32, Vec<u8>, Vec<u8>)>) -> Permissions {
    let mut permissions = Permissions::new();
    for (number, key, end) in stored.filter(|_| role != ROOT) {
        let keys = Keys { key, end };
        let mut known = Access::ALL.into_iter();
        let access = known.find(|it| i32::from(it.permission_type()) == number);
        if let Some(access) = access.filter(|_| !keys.is_empty()) {
            add_permission(&mut permissions, keys, access);
        }
    }
    permissions
}
