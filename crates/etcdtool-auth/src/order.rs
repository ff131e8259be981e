//! Orders the changes so that, at every step, a user keeps any access that it has both before and
//! after the run, and gains no access that it has neither before nor after. If these two rules
//! conflict, the first one wins and the plan gets a warning.

use std::collections::{BTreeMap, VecDeque};

use crate::change::Change;
use crate::{Definitions, keeping_role, pending_role};

pub(super) struct Order<'a> {
    current: &'a Definitions,
    /// The users that currently have each role. Without this index, comparing two changes would
    /// search all users, and the sort would need cubic time.
    holders: BTreeMap<&'a str, Vec<&'a str>>,
    /// Whether a user has a role after all changes.
    will_have: &'a dyn Fn(&str, &str) -> bool,
}

pub(super) struct Sorted {
    pub(super) changes: Vec<Change>,
    /// Whether a grant had to come before a change that it waits for.
    pub(super) has_cycle: bool,
}

impl<'a> Order<'a> {
    pub(super) fn new(current: &'a Definitions, will_have: &'a dyn Fn(&str, &str) -> bool) -> Self {
        let mut holders: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, user) in &current.users {
            for role in &user.roles {
                holders.entry(role).or_default().push(name);
            }
        }
        Self { current, holders, will_have }
    }

    /// Sorts the changes so that each follows the ones it waits for. A cycle is broken at a grant,
    /// because a grant removes no access.
    pub(super) fn sort(&self, changes: Vec<Change>) -> Sorted {
        let mut rest = VecDeque::from(changes);
        let mut sorted = Vec::new();
        let mut delayed = 0;
        let mut has_cycle = false;
        while let Some(change) = rest.pop_front() {
            if rest.iter().any(|other| self.waits_for(&change, other)) {
                let is_grant = matches!(change, Change::Grant { .. } | Change::GrantRole { .. });
                // Each remaining change was delayed since the last progress, so there is a cycle.
                let is_stuck = delayed > rest.len();
                let breaks_cycle = is_stuck && is_grant;
                if !breaks_cycle {
                    delayed += 1;
                    rest.push_back(change);
                    continue;
                }
                has_cycle = true;
            }
            delayed = 0;
            sorted.push(change);
        }
        Sorted { changes: sorted, has_cycle }
    }

    /// Whether `change` must come after `other`. Every cycle in this relation includes a grant.
    fn waits_for(&self, change: &Change, other: &Change) -> bool {
        use Change::{DeleteRole, DeleteUser, Grant, GrantRole, Revoke, RevokeRole};
        match (change, other) {
            // A user that leaves a role must not get its new permissions, and one that joins it
            // must not get its old ones.
            (Grant { role, .. } | DeleteRole(role), RevokeRole { role: other_role, .. })
            | (GrantRole { role, .. }, Revoke { role: other_role, .. }) => role == other_role,
            (Grant { role, .. }, DeleteUser(user)) => self.current.has_role(user, role),
            // Grant before revoking. When the access to the same keys changes, as from read to
            // write, the grant sets readwrite and the revocation sets the final access, so the
            // opposite order would leave readwrite.
            (Revoke { role, .. }, Grant { role: other_role, .. }) if role == other_role => true,
            // Delete a leftover temporary role first, because the revocation may need its name.
            (Revoke { role, .. }, DeleteRole(leftover)) => *leftover == keeping_role(role),
            // Delete the user before its pending role. Otherwise an interruption could leave the
            // user with a random password, and without the role that marks that password as random.
            (DeleteRole(role), DeleteUser(user)) => *role == pending_role(user),
            // A user gets its new access before it loses the old one, because the two may overlap.
            (RevokeRole { user, .. }, _) => self.gives_access(other, user),
            (Revoke { role, .. } | DeleteRole(role), Grant { .. } | GrantRole { .. }) => {
                self.gives_access_to_holder(other, role)
            }
            _ => false,
        }
    }

    /// Whether `change` gives access to a user that currently has `role`.
    fn gives_access_to_holder(&self, change: &Change, role: &str) -> bool {
        let Some(holders) = self.holders.get(role) else {
            return false;
        };
        holders.iter().any(|user| self.gives_access(change, user))
    }

    fn gives_access(&self, change: &Change, user: &str) -> bool {
        match change {
            Change::Grant { role, .. } => (self.will_have)(user, role),
            Change::GrantRole { user: granted, .. } => granted == user,
            _ => false,
        }
    }
}
