//! The difference between a cluster and a file, as changes.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;

use super::change::{Change, Password};
use super::order::Order;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Reporter, printable};
use crate::client::Identity;
use crate::commands::auth::ROOT;
use crate::commands::auth::definitions::{
    Access, Definitions, Keys, TEMPORARY, keeping_role, pending_role,
};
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
    /// `passwords` has those to set, and lacks new users without a password. Those of existing users come last.
    pub(super) fn changes(&self, mut passwords: BTreeMap<String, Password>) -> Vec<Change> {
        let mut changes = Vec::new();
        self.grant_permissions(&mut changes);
        let mut needed = self.add_users(&mut passwords, &mut changes);
        self.grant_roles(&mut changes);
        self.revoke_roles(&mut changes);
        // Only a file with the role can restore the permission that an interrupted run has left in a temporary role.
        let roles = self.current.roles.keys();
        let others = roles.filter(|role| !self.prunes && !self.wanted.roles.contains_key(*role));
        needed.extend(others.map(|role| keeping_role(role)));
        let roles = self.current.roles.keys();
        let left = roles.filter(|role| role.starts_with(TEMPORARY) && !needed.contains(*role));
        changes.extend(left.cloned().map(Change::DeleteRole));
        self.revoke_permissions(&mut changes);
        if self.prunes {
            self.prune(&mut changes);
        }
        let order = Order {
            current: self.current,
            will_have: &|user, role| self.will_have(user, role),
        };
        let mut changes = order.sort(changes, self.reporter);
        // The command cannot continue after its own password has changed. With a token, any user with the role root may be
        // its user.
        let mut passwords = Vec::from_iter(passwords);
        passwords.sort_by_key(|(user, _)| {
            let is_own = self.own_user.as_ref() == Some(user);
            (is_own, self.current.has_role(user, ROOT))
        });
        let passwords = passwords.into_iter();
        changes.extend(passwords.map(|(user, password)| Change::SetPassword(user, password)));
        changes
    }

    fn will_have(&self, user: &str, role: &str) -> bool {
        match self.wanted.users.get(user) {
            Some(wanted) => wanted.roles.contains(role),
            None => !self.is_pruned(user) && self.current.has_role(user, role),
        }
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
            for role in roles.filter(|role| !self.current.has_role(user, role)) {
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
                } else {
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
            Change::DeleteUser(user) if self.current.has_role(user, ROOT) => Some(user),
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
