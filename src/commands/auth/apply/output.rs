//! The output of `auth apply`: the difference.

use std::fmt;
use std::io::{self, Write};

use etcdtool_auth::change::Change;
use etcdtool_auth::{Access, Keys};
use etcdtool_client::base::printable;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::auth::role::output::Permission;
use crate::output::{Lines, Output, Table, Text, Tone, table};

/// The output of `auth apply`. With jsonl each change is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AuthApplyOutput {
    /// Whether changes were made: false for a dry run, and if nothing differs.
    pub(super) applied: bool,
    /// The changes, in the order in which they are made.
    pub(super) changes: Vec<AuthChange>,
}

/// A change of a user or a role.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct AuthChange {
    /// `add_role`, `delete_role`, `grant_permission`, `revoke_permission`, `add_user`,
    /// `delete_user`, `set_password`, `grant_role` or `revoke_role`.
    action: &'static str,
    /// User name; null for a change of a role.
    user: Option<String>,
    /// Role name; null if no role is involved.
    role: Option<String>,
    /// The access that the role gains or loses; null for other actions.
    permission: Option<Permission>,
    #[serde(skip)]
    sign: char,
}

impl AuthApplyOutput {
    pub(super) fn new(changes: &[Change]) -> Self {
        Self { applied: false, changes: changes.iter().map(AuthChange::new).collect() }
    }
}

impl AuthChange {
    fn new(change: &Change) -> Self {
        let (sign, action, user, role) = match change {
            Change::AddRole(role) => ('+', "add_role", None, Some(role)),
            Change::DeleteRole(role) => ('-', "delete_role", None, Some(role)),
            Change::Grant { role, .. } => ('+', "grant_permission", None, Some(role)),
            Change::Revoke { role, .. } => ('-', "revoke_permission", None, Some(role)),
            Change::AddUser(user, _) => ('+', "add_user", Some(user), None),
            Change::DeleteUser(user) => ('-', "delete_user", Some(user), None),
            Change::SetPassword(user, _) => ('~', "set_password", Some(user), None),
            Change::GrantRole { user, role } => ('+', "grant_role", Some(user), Some(role)),
            Change::RevokeRole { user, role } => ('-', "revoke_role", Some(user), Some(role)),
        };
        let permission = match change {
            Change::Grant { keys, access, .. } | Change::Revoke { keys, access, .. } => {
                Some(permission(keys, *access))
            }
            _ => None,
        };
        Self { action, user: user.cloned(), role: role.cloned(), permission, sign }
    }
}

fn permission(keys: &Keys, access: Access) -> Permission {
    Permission::new(access.permission_type().into(), &keys.key, &keys.end)
}

fn shown(name: Option<&String>) -> Option<String> {
    name.map(|name| printable(name.as_bytes()).into_owned())
}

impl fmt::Display for AuthChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            shown(self.user.as_ref()).map(|user| format!("user {user}")),
            shown(self.role.as_ref()).map(|role| format!("role {role}")),
            self.permission.as_ref().map(ToString::to_string),
            (self.sign == '~').then(|| "password".to_owned()),
        ];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        write!(f, "{} {}", self.sign, parts.join(": "))
    }
}

impl Output for AuthApplyOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for change in &self.changes {
            let tone = match change.sign {
                '+' => Tone::Good,
                '-' => Tone::Bad,
                _ => Tone::Plain,
            };
            out.in_tone(tone, |out| write!(out, "{change}"))?;
            writeln!(out)?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.changes, |change| {
            "CHANGE" => change.action.replace('_', " "),
            "USER" => shown(change.user.as_ref()).unwrap_or_default(),
            "ROLE" => shown(change.role.as_ref()).unwrap_or_default(),
            "PERMISSION" => change.permission.as_ref().map(ToString::to_string).unwrap_or_default(),
        })
        .if_empty("no changes")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.changes)
    }
}
