//! etcd's users and roles in memory, after `server/auth/store.go`. It uses nothing of this crate,
//! so that `tests/cli/auth/file/simulated.rs` can include it and compare it with a server.

use std::collections::{BTreeMap, BTreeSet};

pub(super) const READ: u32 = 1;
pub(super) const WRITE: u32 = 2;

/// The error is a part of the server's message.
pub(super) type Response = Result<(), &'static str>;

const NO_USER: &str = "user name not found";
const NO_ROLE: &str = "role name not found";

#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    pub is_enabled: bool,
    /// The permissions of a role are sorted by their start key, and can have duplicates.
    pub roles: BTreeMap<String, Vec<Permission>>,
    pub users: BTreeMap<String, User>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Permission {
    pub key: Vec<u8>,
    pub end: Vec<u8>,
    /// [`READ`], [`WRITE`] or both.
    pub access: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct User {
    pub roles: BTreeSet<String>,
    pub password: Option<String>,
}

impl Permission {
    fn contains(&self, key: &[u8]) -> bool {
        match *self.end {
            [] => key == self.key,
            [0] => key >= &*self.key,
            _ => key >= &*self.key && key < &*self.end,
        }
    }
}

impl Store {
    pub(super) fn is_admin(&self, user: &str) -> bool {
        let user = self.users.get(user);
        user.is_some_and(|user| user.roles.contains("root"))
    }

    /// Precedes every change.
    pub(super) fn authorize(&self, caller: &str) -> Response {
        if self.is_enabled && !self.is_admin(caller) {
            return Err("permission denied");
        }
        Ok(())
    }

    /// The access of the user while authentication is on: two bits for each of the keys, the first
    /// key in the lowest ones.
    pub(super) fn access(&self, user: &str, keys: &[&[u8]]) -> u32 {
        if self.is_admin(user) {
            return (1 << (2 * keys.len())) - 1;
        }
        let mut bits = 0;
        for role in self.users.get(user).into_iter().flat_map(|user| &user.roles) {
            for permission in &self.roles[role] {
                for (place, key) in keys.iter().enumerate() {
                    if permission.contains(key) {
                        bits |= permission.access << (2 * place);
                    }
                }
            }
        }
        bits
    }

    pub(super) fn add_role(&mut self, role: &str) -> Response {
        if self.roles.contains_key(role) {
            return Err("role name already exists");
        }
        self.roles.insert(role.to_owned(), Vec::new());
        Ok(())
    }

    pub(super) fn delete_role(&mut self, role: &str) -> Response {
        self.protect_root(role == "root")?;
        self.roles.remove(role).ok_or(NO_ROLE)?;
        for user in self.users.values_mut() {
            user.roles.remove(role);
        }
        Ok(())
    }

    /// Replaces the first permission with the same start key if it also has the same end, and
    /// otherwise adds one.
    pub(super) fn grant(&mut self, role: &str, new: Permission) -> Response {
        let permissions = self.roles.get_mut(role).ok_or(NO_ROLE)?;
        match permissions.iter_mut().find(|old| old.key == new.key) {
            Some(first) if first.end == new.end => *first = new,
            _ => permissions.push(new),
        }
        // Go's sort is stable only for short lists. The simulation also shuffles.
        permissions.sort_by(|a, b| a.key.cmp(&b.key));
        Ok(())
    }

    /// Also removes the duplicates.
    pub(super) fn revoke(&mut self, role: &str, key: &[u8], end: &[u8]) -> Response {
        let permissions = self.roles.get_mut(role).ok_or(NO_ROLE)?;
        let count = permissions.len();
        permissions.retain(|old| old.key != key || old.end != end);
        if permissions.len() == count {
            return Err("permission is not granted to the role");
        }
        Ok(())
    }

    pub(super) fn add_user(&mut self, user: &str, password: Option<&str>) -> Response {
        if self.users.contains_key(user) {
            return Err("user name already exists");
        }
        self.users.entry(user.to_owned()).or_default().password = password.map(str::to_owned);
        Ok(())
    }

    pub(super) fn delete_user(&mut self, user: &str) -> Response {
        self.protect_root(user == "root")?;
        self.users.remove(user).map(drop).ok_or(NO_USER)
    }

    /// Succeeds without an effect for a user that was added without a password.
    pub(super) fn set_password(&mut self, user: &str, new: &str) -> Response {
        if let Some(password) = &mut self.users.get_mut(user).ok_or(NO_USER)?.password {
            new.clone_into(password);
        }
        Ok(())
    }

    pub(super) fn grant_role(&mut self, user: &str, role: &str) -> Response {
        let user = self.users.get_mut(user).ok_or(NO_USER)?;
        if role != "root" && !self.roles.contains_key(role) {
            return Err(NO_ROLE);
        }
        user.roles.insert(role.to_owned());
        Ok(())
    }

    pub(super) fn revoke_role(&mut self, user: &str, role: &str) -> Response {
        self.protect_root(user == "root" && role == "root")?;
        if !self.users.get_mut(user).ok_or(NO_USER)?.roles.remove(role) {
            return Err("role is not granted to the user");
        }
        Ok(())
    }

    fn protect_root(&self, is_root: bool) -> Response {
        if self.is_enabled && is_root {
            return Err("invalid auth management");
        }
        Ok(())
    }
}
