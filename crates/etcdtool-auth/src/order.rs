//! Orders the changes so that, at every step, a user keeps any access that it has both before and
//! after the run, and gains no access that it has neither before nor after. If these two rules
//! conflict, the first one wins and the plan gets a warning.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::change::Change;
use crate::{Definitions, keeping_role, pending_role};

pub(super) struct Order<'a> {
    current: &'a Definitions,
    /// The users that currently have each role.
    holders: BTreeMap<&'a str, Vec<&'a str>>,
    /// The roles that each user has after all changes.
    final_roles: BTreeMap<&'a str, &'a BTreeSet<String>>,
    /// How many unsorted changes have each effect, by the name of a role or user. Comparing the
    /// changes with each other instead would need quadratic time.
    unsorted: BTreeMap<Effect, BTreeMap<String, isize>>,
}

/// An effect that other changes may have to wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    RoleGainsAccess,
    RoleLosesAccess,
    /// A user leaves the role, and stays.
    RoleIsRevoked,
    RoleIsDeleted,
    /// A user that has the role is deleted.
    HolderIsDeleted,
    /// The user to which this pending role belongs is deleted.
    PendingUserIsDeleted,
    UserGainsRole,
}

pub(super) struct Sorted {
    pub(super) changes: Vec<Change>,
    /// Whether a grant had to come before a change that it waits for.
    pub(super) has_cycle: bool,
}

impl<'a> Order<'a> {
    pub(super) fn new(
        current: &'a Definitions,
        final_roles: BTreeMap<&'a str, &'a BTreeSet<String>>,
    ) -> Self {
        let mut holders: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, user) in &current.users {
            for role in &user.roles {
                holders.entry(role).or_default().push(name);
            }
        }
        Self { current, holders, final_roles, unsorted: BTreeMap::new() }
    }

    /// Sorts the changes so that each follows the ones it waits for. A cycle is broken at a grant,
    /// because a grant removes no access.
    pub(super) fn sort(mut self, changes: Vec<Change>) -> Sorted {
        for change in &changes {
            self.count(change, 1);
        }
        let mut rest = VecDeque::from(changes);
        let mut sorted = Vec::new();
        let mut delayed = 0;
        let mut has_cycle = false;
        while let Some(change) = rest.pop_front() {
            if self.must_wait(&change) {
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
            self.count(&change, -1);
            sorted.push(change);
        }
        Sorted { changes: sorted, has_cycle }
    }

    /// Adds `step` to the count of each effect of the change.
    fn count(&mut self, change: &Change, step: isize) {
        let mut add = |effect, name: &str| {
            *self.unsorted.entry(effect).or_default().entry(name.to_owned()).or_default() += step;
        };
        match change {
            Change::Grant { role, .. } => add(Effect::RoleGainsAccess, role),
            Change::Revoke { role, .. } => add(Effect::RoleLosesAccess, role),
            Change::GrantRole { user, .. } => add(Effect::UserGainsRole, user),
            Change::RevokeRole { role, .. } => add(Effect::RoleIsRevoked, role),
            Change::DeleteRole(role) => add(Effect::RoleIsDeleted, role),
            Change::DeleteUser(user) => {
                add(Effect::PendingUserIsDeleted, &pending_role(user));
                for role in self.current.users.get(user).into_iter().flat_map(|it| &it.roles) {
                    add(Effect::HolderIsDeleted, role);
                }
            }
            Change::AddRole(_) | Change::AddUser(..) | Change::SetPassword(..) => {}
        }
    }

    /// Whether `change` must come after an unsorted change. Every cycle in this relation includes a
    /// grant.
    fn must_wait(&self, change: &Change) -> bool {
        match change {
            // A user that leaves a role must not get its new permissions.
            Change::Grant { role, .. } => {
                self.is_unsorted(Effect::RoleIsRevoked, role)
                    || self.is_unsorted(Effect::HolderIsDeleted, role)
            }
            // A user that joins a role must not get its old permissions.
            Change::GrantRole { role, .. } => self.is_unsorted(Effect::RoleLosesAccess, role),
            // A user gets its new access before it loses the old one, because the two may overlap.
            Change::RevokeRole { user, .. } => self.will_gain_access(user),
            Change::Revoke { role, .. } => {
                // Grant before revoking. When the access to the same keys changes, as from read to
                // write, the grant sets readwrite and the revocation sets the final access, so the
                // opposite order would leave readwrite.
                self.is_unsorted(Effect::RoleGainsAccess, role)
                    // Delete a leftover temporary role first, because the revocation may need its
                    // name.
                    || self.is_unsorted(Effect::RoleIsDeleted, &keeping_role(role))
                    || self.holder_will_gain_access(role)
            }
            Change::DeleteRole(role) => {
                self.is_unsorted(Effect::RoleIsRevoked, role)
                    // Delete the user before its pending role. Otherwise an interruption could
                    // leave the user with a random password, and without the role that marks that
                    // password as random.
                    || self.is_unsorted(Effect::PendingUserIsDeleted, role)
                    || self.holder_will_gain_access(role)
            }
            Change::AddRole(_)
            | Change::AddUser(..)
            | Change::DeleteUser(_)
            | Change::SetPassword(..) => false,
        }
    }

    fn is_unsorted(&self, effect: Effect, name: &str) -> bool {
        self.unsorted.get(&effect).and_then(|counts| counts.get(name)).is_some_and(|it| *it > 0)
    }

    /// Whether an unsorted change gives access to a user that currently has `role`.
    fn holder_will_gain_access(&self, role: &str) -> bool {
        self.holders.get(role).into_iter().flatten().any(|user| self.will_gain_access(user))
    }

    /// Whether an unsorted change gives access to the user.
    fn will_gain_access(&self, user: &str) -> bool {
        let mut roles = self.final_roles.get(user).copied().into_iter().flatten();
        self.is_unsorted(Effect::UserGainsRole, user)
            || roles.any(|role| self.is_unsorted(Effect::RoleGainsAccess, role))
    }
}
