//! The difference between a cluster and a file, as changes in a safe order.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;

use super::change::{Change, Password, pending_role};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Reporter, printable};
use crate::client::Identity;
use crate::commands::auth::ROOT;
use crate::commands::auth::definitions::{Access, Definitions, Keys, TEMPORARY};
use crate::commands::auth::role::output::Scope;
use crate::commands::auth::role::permission::PermissionOptions;

pub(super) struct Plan<'a> {
    pub(super) current: &'a Definitions,
    pub(super) wanted: &'a Definitions,
    pub(super) prunes: bool,
    /// None without a log-in, and with a token.
    pub(super) own_user: Option<String>,
    pub(super) reporter: &'a Reporter,
}

impl Plan<'_> {
    /// All grants come before all revocations, so that an interruption takes no access that the file keeps. `passwords` has
    /// those to set, and lacks new users without a password.
    pub(super) fn changes(&self, mut passwords: BTreeMap<String, Password>) -> Vec<Change> {
        let mut changes = Vec::new();
        self.grant_permissions(&mut changes);
        let pending = self.add_users(&mut passwords, &mut changes);
        self.grant_roles(&mut changes);
        // The grants above have restored the access that a temporary role of an interrupted run has kept.
        let roles = self.current.roles.keys();
        let left = roles.filter(|role| role.starts_with(TEMPORARY) && !pending.contains(*role));
        changes.extend(left.cloned().map(Change::DeleteRole));
        self.revoke_roles(&mut changes);
        self.revoke_permissions(&mut changes);
        if self.prunes {
            self.prune(&mut changes);
        }
        // The command cannot log in again after its own password has changed.
        let own = self.own_user.as_ref();
        let own = own.and_then(|user| passwords.remove_entry(user));
        let passwords = passwords.into_iter().chain(own);
        changes.extend(passwords.map(|(user, password)| Change::SetPassword(user, password)));
        changes
    }

    fn grant_permissions(&self, changes: &mut Vec<Change>) {
        for (role, permissions) in &self.wanted.roles {
            if !self.current.roles.contains_key(role) {
                changes.push(Change::AddRole(role.clone()));
            }
            for (keys, wanted) in permissions {
                let current = access_in(self.current, role, keys);
                let Some(access) = wanted.without(current) else {
                    continue;
                };
                if let Some(warning) = likely_mistake(keys).filter(|_| current.is_none()) {
                    let role = printable(role.as_bytes());
                    self.reporter.warn(&format!("role {role}: {warning}"));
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

    /// Also completes the users of an interrupted run. Returns the roles of [`pending_role`] that the plan must not delete.
    fn add_users(
        &self,
        passwords: &mut BTreeMap<String, Password>,
        changes: &mut Vec<Change>,
    ) -> BTreeSet<String> {
        let existing = self.current.users.keys();
        let stays = |user: &&String| !self.is_pruned(user);
        let mut pending = BTreeSet::from_iter(existing.filter(stays).map(|it| pending_role(it)));
        for user in self.wanted.users.keys() {
            let role = pending_role(user);
            if !self.current.users.contains_key(user) {
                let password = passwords.remove(user);
                if matches!(password, Some(Password::Hash(_))) {
                    // The change itself deletes the role.
                    pending.insert(role);
                }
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

    fn grant_roles(&self, changes: &mut Vec<Change>) {
        let all = [self.current, self.wanted];
        let mut lacks_root = all.iter().all(|it| !it.roles.contains_key(ROOT));
        for (user, wanted) in &self.wanted.users {
            let roles = wanted.roles.iter();
            for role in roles.filter(|role| !has_role(self.current, user, role)) {
                if role == ROOT && std::mem::take(&mut lacks_root) {
                    changes.push(Change::AddRole(role.clone()));
                }
                let (user, role) = (user.clone(), role.clone());
                changes.push(Change::GrantRole { user, role });
            }
        }
    }

    fn revoke_roles(&self, changes: &mut Vec<Change>) {
        for (user, wanted) in &self.wanted.users {
            let current = self.current.users.get(user).into_iter();
            for role in current.flat_map(|it| it.roles.difference(&wanted.roles)) {
                if user == ROOT && role == ROOT {
                    self.reporter
                        .warn("the user root keeps the role root, which the file does not give it");
                } else if !role.starts_with(TEMPORARY) {
                    let (user, role) = (user.clone(), role.clone());
                    changes.push(Change::RevokeRole { user, role });
                }
            }
        }
    }

    fn revoke_permissions(&self, changes: &mut Vec<Change>) {
        for role in self.wanted.roles.keys() {
            for (keys, current) in self.current.roles.get(role).into_iter().flatten() {
                let result = access_in(self.wanted, role, keys);
                changes.extend(current.without(result).map(|access| Change::Revoke {
                    role: role.clone(),
                    keys: keys.clone(),
                    access,
                    result,
                }));
            }
        }
    }

    fn is_pruned(&self, user: &str) -> bool {
        self.prunes && user != ROOT && !self.wanted.users.contains_key(user)
    }

    fn prune(&self, changes: &mut Vec<Change>) {
        let users = self.current.users.keys().filter(|it| self.is_pruned(it));
        changes.extend(users.cloned().map(Change::DeleteUser));
        let roles = self.current.roles.keys().filter(|role| {
            *role != ROOT && !role.starts_with(TEMPORARY) && !self.wanted.roles.contains_key(*role)
        });
        changes.extend(roles.cloned().map(Change::DeleteRole));
    }

    /// Fails if a change may take the role root from the user of this command.
    pub(super) fn check_own_access(
        &self,
        changes: &[Change],
        identity: Option<&Identity>,
    ) -> Result<()> {
        let has_token = matches!(identity, Some(Identity::Token(_)));
        let mut demoted = changes.iter().filter_map(|change| match change {
            Change::DeleteUser(user) if has_role(self.current, user, ROOT) => Some(user),
            Change::RevokeRole { user, role } if role == ROOT => Some(user),
            _ => None,
        });
        let Some(user) = demoted.find(|user| has_token || self.own_user.as_ref() == Some(*user))
        else {
            return Ok(());
        };
        let reason = if has_token {
            "the token of this command may belong to that user"
        } else {
            "this command runs as that user"
        };
        let user = printable(user.as_bytes());
        let message = format!("the file takes the role root from {user}, and {reason}");
        Err(Error::new(Kind::ConditionNotMet, message).hint(
            "nothing was changed: give the user the role root in the file, or use --user root",
        ))
    }
}

fn access_in(definitions: &Definitions, role: &str, keys: &Keys) -> Option<Access> {
    definitions.roles.get(role)?.get(keys).copied()
}

fn has_role(definitions: &Definitions, user: &str, role: &str) -> bool {
    let user = definitions.users.get(user);
    user.is_some_and(|user| user.roles.contains(role))
}

/// The warning for keys that are probably fewer or more than was meant.
fn likely_mistake(Keys { key, end }: &Keys) -> Option<String> {
    let shown = printable(key);
    match Scope::of(key, end) {
        _ if key.contains(&b'*') => Some(format!("the * in '{shown}' is not a wildcard")),
        Scope::Key if key.ends_with(b"/") => Some(format!(
            "'{shown}' is only one key: for the keys below it, write 'prefix' instead of 'key'"
        )),
        Scope::Prefix => {
            let prefix = OsString::from(str::from_utf8(key).ok()?);
            PermissionOptions::of_prefix(&prefix).likely_mistake()
        }
        _ => None,
    }
}
