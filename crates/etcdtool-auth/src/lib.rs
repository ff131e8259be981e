//! Users and roles as a file: what `auth export` writes, and how `auth apply` brings a cluster to
//! that state.
//!
//! Start reading at [`Definitions`]: the users and roles of a cluster, of a backup, or of an
//! [`AuthFile`]. [`plan`] compares two of them, and returns the [`change`]s that turn one into the
//! other. etcd has no transaction for users and roles, so `order.rs` orders the changes such that
//! no user loses access that the file keeps, and a second run completes an interrupted one.
//!
//! A *temporary role* has the prefix `__etcdtool/apply/`, and exists only while `auth apply` or
//! `role grant-permission` runs, or after it was interrupted. `simulation/` checks these rules
//! against a model of etcd's store of users.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub mod change;
mod file;
mod order;
pub mod passwords;
pub mod plan;
pub mod scope;
#[cfg(test)]
mod simulation;
mod stored;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use etcd_client::PermissionType;
use secrecy::SecretString;

pub use self::file::{AuthFile, check_file};
pub use self::stored::effective_permissions;

/// etcd requires a user and a role of this name. The role has all permissions, whatever is granted
/// to it.
pub const ROOT: &str = "root";

/// Prefix of the roles that a command needs only while it runs.
const TEMPORARY: &str = "__etcdtool/apply/";

/// The empty role that exists while a new user still has a random password. Without this role, a
/// second run would keep that password like any existing one.
fn pending_role(user: &str) -> String {
    format!("{TEMPORARY}password/{user}")
}

/// Names the temporary role that lets the users of `role` keep their access while a permission is
/// revoked and granted again.
pub fn keeping_role(role: &str) -> String {
    format!("{TEMPORARY}permission/{role}")
}

#[derive(Debug, Default)]
pub struct Definitions {
    /// The permissions by role name. The root role has none here, because etcd ignores them.
    pub roles: BTreeMap<String, Permissions>,
    pub users: BTreeMap<String, User>,
}

impl Definitions {
    fn has_role(&self, user: &str, role: &str) -> bool {
        let user = self.users.get(user);
        user.is_some_and(|user| user.roles.contains(role))
    }
}

pub type Permissions = BTreeMap<Keys, Access>;

#[derive(Debug, Default)]
pub struct User {
    pub roles: BTreeSet<String>,
    /// Where the password comes from; `None` if unknown.
    pub password: Option<PasswordSource>,
    /// The line in the file, if there is one.
    pub line: u64,
}

#[derive(Debug)]
pub enum PasswordSource {
    File(PathBuf),
    Variable(String),
    Hash(SecretString),
    NoPassword,
}

/// The keys of a permission, in the notation of etcd's API.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Keys {
    pub key: Vec<u8>,
    /// The range end; empty for a single key.
    pub end: Vec<u8>,
}

impl Keys {
    fn is_empty(&self) -> bool {
        let has_upper_bound = !matches!(*self.end, [] | [0]);
        self.key.is_empty() || has_upper_bound && self.end <= self.key
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Read,
    Write,
    Readwrite,
}

impl Access {
    pub const ALL: [Self; 3] = [Self::Read, Self::Write, Self::Readwrite];

    /// The field of a role in the file.
    pub fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::Readwrite => "readwrite",
        }
    }

    pub fn permission_type(self) -> PermissionType {
        match self {
            Self::Read => PermissionType::Read,
            Self::Write => PermissionType::Write,
            Self::Readwrite => PermissionType::Readwrite,
        }
    }

    /// The union of both.
    fn with(self, other: Option<Self>) -> Self {
        match other {
            Some(other) if other != self => Self::Readwrite,
            _ => self,
        }
    }

    /// The part of this access that `other` does not include, if any.
    fn without(self, other: Option<Self>) -> Option<Self> {
        match (self, other) {
            (Self::Readwrite, Some(Self::Read)) => Some(Self::Write),
            (Self::Readwrite, Some(Self::Write)) => Some(Self::Read),
            (_, Some(other)) if other == self || other == Self::Readwrite => None,
            _ => Some(self),
        }
    }
}

/// Adds a permission, merging it with an existing one for the same keys.
fn add_permission(permissions: &mut Permissions, keys: Keys, access: Access) {
    let access = access.with(permissions.get(&keys).copied());
    permissions.insert(keys, access);
}
