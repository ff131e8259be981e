//! Converts the users and roles that etcd stores.

use etcd_files::{Backend, Damage};

use crate::{
    Access, Definitions, Keys, PasswordSource, Permissions, ROOT, TEMPORARY, User, add_permission,
    keeping_role,
};

impl Definitions {
    pub fn of_backup(backend: &Backend<'_>) -> Result<Self, Damage> {
        let mut definitions = Self::default();
        for role in backend.roles() {
            let role = role?;
            let stored =
                role.permissions.into_iter().map(|grant| (grant.kind, grant.key, grant.range_end));
            let permissions = effective_permissions(&role.name, stored);
            definitions.roles.insert(role.name, permissions);
        }
        for user in backend.users() {
            let user = user?;
            let password = match user.password_hash {
                Some(hash) => PasswordSource::Hash(hash.expose().into()),
                None => PasswordSource::NoPassword,
            };
            let found =
                User { roles: user.roles.into_iter().collect(), password: Some(password), line: 0 };
            definitions.users.insert(user.name, found);
        }
        Ok(definitions)
    }

    /// Drops what a file cannot express: temporary roles, and users' references to roles that were
    /// deleted meanwhile.
    pub fn for_file(mut self) -> Self {
        // After an interrupted run, a role's temporary `keeping_role` may hold the only copy of one
        // of its permissions, so copy those permissions back before dropping the temporary roles.
        let names: Vec<_> = self.roles.keys().cloned().collect();
        for name in names {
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

/// The stored permissions that have an effect. Older servers also store some that match no key.
pub fn effective_permissions(
    role: &str,
    stored: impl Iterator<Item = (i32, Vec<u8>, Vec<u8>)>,
) -> Permissions {
    let mut permissions = Permissions::new();
    if role == ROOT {
        return permissions;
    }
    for (number, key, end) in stored {
        let keys = Keys { key, end };
        let access =
            Access::ALL.into_iter().find(|access| i32::from(access.permission_type()) == number);
        if let Some(access) = access
            && !keys.is_empty()
        {
            add_permission(&mut permissions, keys, access);
        }
    }
    permissions
}
