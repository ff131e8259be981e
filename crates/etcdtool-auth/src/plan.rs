//! The difference between a cluster and a file, as changes.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

use crate::change::{Change, Password};
use crate::order::{Order, Sorted};
use crate::scope::likely_mistake;
use crate::{
    Access, Definitions, Keys, PasswordSource, ROOT, TEMPORARY, keeping_role, pending_role,
};

#[derive(Debug, Default)]
pub struct Options {
    /// Whether the users and roles that the file lacks are deleted.
    pub prunes: bool,
    pub caller: Caller,
    /// The passwords to set, by user. A new user without an entry gets no password.
    pub passwords: BTreeMap<String, Password>,
}

/// The user that runs the command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Caller {
    #[default]
    Anonymous,
    User(String),
    /// Logged in with a token. etcdtool does not decode the token, so the caller may be any user
    /// with the root role.
    Token,
}

impl Caller {
    /// Why the caller may lock itself out if `user` loses the root role; `None` if it cannot.
    pub fn lockout_reason(&self, user: &str) -> Option<&'static str> {
        match self {
            Self::User(name) if name == user => Some("this command is running as that user"),
            Self::Token => Some("this command's token may belong to that user"),
            Self::User(_) | Self::Anonymous => None,
        }
    }
}

#[derive(Debug)]
pub struct AuthPlan {
    /// In the order in which they must be made.
    pub changes: Vec<Change>,
    pub warnings: Vec<Warning>,
    /// Whether root is created without a password, and no other administrator could log in instead.
    pub needs_root_certificate: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Warning {
    /// A new permission probably has fewer or more keys than was meant.
    LikelyMistake {
        role: String,
        reason: String,
    },
    RootKeepsRole,
    /// In every order of the changes, some user may temporarily get access that it has neither
    /// before nor afterwards.
    MixedPermissions,
}

impl fmt::Display for Warning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::LikelyMistake { role, reason } => {
                write!(f, "role {}: {reason}", printable(role.as_bytes()))
            }
            Self::RootKeepsRole => f.write_str("the root user keeps the root role, although the file does not grant it"),
            Self::MixedPermissions => f.write_str(
                "until all changes are made, a user that joins or leaves a role may have both its old and its new permissions",
            ),
        }
    }
}

/// Returns the changes that make `current` match `wanted`. Fails if they may revoke the caller's
/// root role.
pub fn plan(current: &Definitions, wanted: &Definitions, options: Options) -> Result<AuthPlan> {
    let planner = Planner { current, wanted, prunes: options.prunes, caller: options.caller };
    let plan = planner.plan(options.passwords);
    planner.check_own_access(&plan.changes)?;
    Ok(plan)
}

struct Planner<'a> {
    current: &'a Definitions,
    wanted: &'a Definitions,
    prunes: bool,
    caller: Caller,
}

impl Planner<'_> {
    /// Lists the grants before the revocations, sorts them with [`Order`], and appends the
    /// remaining password changes.
    fn plan(&self, mut passwords: BTreeMap<String, Password>) -> AuthPlan {
        let needs_root_certificate = self.wanted.users.contains_key(ROOT)
            && !self.current.users.contains_key(ROOT)
            && !passwords.contains_key(ROOT)
            && !self.has_other_administrator();

        let mut changes = Vec::new();
        let mut warnings = Vec::new();
        self.grant_permissions(&mut changes, &mut warnings);
        let pending_roles = self.add_users(&mut passwords, &mut changes);
        self.grant_roles(&mut changes);
        self.revoke_roles(&mut changes, &mut warnings);
        self.delete_temporary_roles(pending_roles, &mut changes);
        self.revoke_permissions(&mut changes);
        if self.prunes {
            self.prune(&mut changes);
        }
        let Sorted { mut changes, has_cycle } =
            Order::new(self.current, self.final_roles()).sort(changes);
        if has_cycle {
            warnings.push(Warning::MixedPermissions);
        }
        self.set_passwords(passwords, &mut changes);
        AuthPlan { changes, warnings, needs_root_certificate }
    }

    /// Whether a user other than root keeps the root role, or gets it and may have a password. etcd
    /// does not show whether an existing user has one.
    fn has_other_administrator(&self) -> bool {
        let users = self.final_roles().into_iter();
        users.filter(|(user, roles)| *user != ROOT && roles.contains(ROOT)).any(|(user, _)| {
            let source = self.wanted.users.get(user).and_then(|it| it.password.as_ref());
            self.current.has_role(user, ROOT) || !matches!(source, Some(PasswordSource::NoPassword))
        })
    }

    /// Deletes the temporary roles that an interrupted run has left, except `pending_roles` and
    /// those that may hold the only copy of a permission.
    fn delete_temporary_roles(&self, pending_roles: BTreeSet<String>, changes: &mut Vec<Change>) {
        let mut skipped = pending_roles;
        // If a role is not in the file and is not pruned, keep its temporary role. After an
        // interrupted run, the temporary role may hold the only copy of a permission, and this file
        // cannot grant that permission again.
        for role in self.current.roles.keys() {
            if !self.prunes && !self.wanted.roles.contains_key(role) {
                skipped.insert(keeping_role(role));
            }
        }
        for role in self.current.roles.keys() {
            if role.starts_with(TEMPORARY) && !skipped.contains(role) {
                changes.push(Change::DeleteRole(role.clone()));
            }
        }
    }

    /// Changes the caller's password last, because the command cannot continue after that. A token
    /// may belong to any user with the root role, so those users come after the others.
    fn set_passwords(&self, passwords: BTreeMap<String, Password>, changes: &mut Vec<Change>) {
        let mut passwords: Vec<_> = passwords.into_iter().collect();
        passwords
            .sort_by_key(|(user, _)| (self.is_caller(user), self.current.has_role(user, ROOT)));
        for (user, password) in passwords {
            changes.push(Change::SetPassword(user, password));
        }
    }

    fn is_caller(&self, user: &str) -> bool {
        matches!(&self.caller, Caller::User(name) if name == user)
    }

    /// The roles that each user has after all changes.
    fn final_roles(&self) -> BTreeMap<&str, &BTreeSet<String>> {
        let kept = self.current.users.iter().filter(|(name, _)| !self.is_pruned(name));
        let mut roles = BTreeMap::new();
        // The file comes last, so that it replaces the current roles of its users.
        for (name, user) in kept.chain(&self.wanted.users) {
            roles.insert(name.as_str(), &user.roles);
        }
        roles
    }

    /// Adds the new roles, and grants each role the access that it has in the file but not yet in
    /// the cluster.
    fn grant_permissions(&self, changes: &mut Vec<Change>, warnings: &mut Vec<Warning>) {
        for (role, permissions) in &self.wanted.roles {
            if !self.current.roles.contains_key(role) {
                changes.push(Change::AddRole(role.clone()));
            }
            for (keys, wanted) in permissions {
                let current = access_in(self.current, role, keys);
                let Some(access) = wanted.without(current) else {
                    continue;
                };
                if current.is_none()
                    && let Some(reason) = likely_mistake(keys)
                {
                    warnings.push(Warning::LikelyMistake { role: role.clone(), reason });
                }
                changes.push(Change::Grant {
                    role: role.clone(),
                    keys: keys.clone(),
                    access,
                    result: access.with(current),
                });
            }
        }
    }

    /// Adds new users, and sets the real password of users that an interrupted run left with a
    /// random one. Removes the passwords that it uses from `passwords`.
    ///
    /// A [`pending_role`] marks a user's password as random. Returns the pending roles that the
    /// cleanup of temporary roles must skip: the roles of new users, which are handled here, and
    /// the roles of remaining users whose password is not set here.
    fn add_users(
        &self,
        passwords: &mut BTreeMap<String, Password>,
        changes: &mut Vec<Change>,
    ) -> BTreeSet<String> {
        let mut pending: BTreeSet<_> = self
            .current
            .users
            .keys()
            .filter(|user| !self.is_pruned(user))
            .map(|user| pending_role(user))
            .collect();

        for user in self.wanted.users.keys() {
            let role = pending_role(user);
            if !self.current.users.contains_key(user) {
                let password = passwords.remove(user);
                // Delete a leftover pending role before adding the user. Otherwise, if this run is
                // interrupted, the next run would take the user's password for a random one. With a
                // hash, `AddUser` deletes that role itself.
                let has_hash = matches!(password, Some(Password::Hash(_)));
                if !has_hash && self.current.roles.contains_key(&role) {
                    changes.push(Change::DeleteRole(role.clone()));
                }
                pending.insert(role);
                changes.push(Change::AddUser(user.clone(), password));
            } else if self.current.roles.contains_key(&role)
                && let Some(password) = passwords.remove(user)
            {
                changes.push(Change::SetPassword(user.clone(), password));
                pending.remove(&role);
            }
        }
        pending
    }

    /// Gives the users their new roles. The file may use the root role without defining it, so that
    /// role is added before its first use.
    fn grant_roles(&self, changes: &mut Vec<Change>) {
        let mut root_role_exists =
            self.current.roles.contains_key(ROOT) || self.wanted.roles.contains_key(ROOT);
        for (user, wanted) in &self.wanted.users {
            for role in wanted.roles.iter().filter(|role| !self.current.has_role(user, role)) {
                if role == ROOT && !root_role_exists {
                    changes.push(Change::AddRole(role.clone()));
                    root_role_exists = true;
                }
                changes.push(Change::GrantRole { user: user.clone(), role: role.clone() });
            }
        }
    }

    fn revoke_roles(&self, changes: &mut Vec<Change>, warnings: &mut Vec<Warning>) {
        for (user, wanted) in &self.wanted.users {
            let Some(current) = self.current.users.get(user) else {
                continue;
            };
            for role in current.roles.difference(&wanted.roles) {
                if user == ROOT && role == ROOT {
                    warnings.push(Warning::RootKeepsRole);
                } else {
                    changes.push(Change::RevokeRole { user: user.clone(), role: role.clone() });
                }
            }
        }
    }

    /// Revokes the access that the file's roles have in the cluster but not in the file.
    fn revoke_permissions(&self, changes: &mut Vec<Change>) {
        for role in self.wanted.roles.keys() {
            for (keys, current) in self.current.roles.get(role).into_iter().flatten() {
                let result = access_in(self.wanted, role, keys);
                if let Some(access) = current.without(result) {
                    changes.push(Change::Revoke {
                        role: role.clone(),
                        keys: keys.clone(),
                        access,
                        result,
                    });
                }
            }
        }
    }

    fn is_pruned(&self, user: &str) -> bool {
        self.prunes && user != ROOT && !self.wanted.users.contains_key(user)
    }

    fn prune(&self, changes: &mut Vec<Change>) {
        let users = self.current.users.keys().filter(|user| self.is_pruned(user));
        changes.extend(users.cloned().map(Change::DeleteUser));
        let roles = self.current.roles.keys().filter(|role| {
            *role != ROOT && !role.starts_with(TEMPORARY) && !self.wanted.roles.contains_key(*role)
        });
        changes.extend(roles.cloned().map(Change::DeleteRole));
    }

    /// Fails if a change may revoke the caller's root role.
    fn check_own_access(&self, changes: &[Change]) -> Result<()> {
        let mut demoted = changes.iter().filter_map(|change| match change {
            Change::DeleteUser(user) if self.current.has_role(user, ROOT) => Some(user),
            Change::RevokeRole { user, role } if role == ROOT => Some(user),
            _ => None,
        });
        let Some((user, reason)) =
            demoted.find_map(|user| Some((user, self.caller.lockout_reason(user)?)))
        else {
            return Ok(());
        };
        let user = printable(user.as_bytes());
        let message = format!("the file revokes the root role from {user}, and {reason}");
        Err(Error::blocked(message).hint(
            "nothing was changed: give the user the root role in the file, or use --user root",
        ))
    }
}

fn access_in(definitions: &Definitions, role: &str, keys: &Keys) -> Option<Access> {
    definitions.roles.get(role)?.get(keys).copied()
}

#[cfg(test)]
mod tests;
