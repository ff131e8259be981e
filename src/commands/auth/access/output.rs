//! The output of `auth can-i` and `auth who-can`.

use std::io::{self, Write};

use etcdtool_client::base::error::Kind;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Auto, Cell, Lines, Output, Table, Text, table};

/// The output of `auth can-i`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct CanIOutput {
    /// Whether the server allows it now, for all keys of the range.
    pub(super) allowed: bool,
    /// Whether authentication is enabled. If not, everything is allowed.
    pub(super) auth_enabled: bool,
    /// User name; null without authentication and without `--as`.
    pub(super) user: Option<String>,
    /// The user's roles with such a permission for at least one of the keys.
    pub(super) roles: Vec<String>,
}

impl CanIOutput {
    fn answer(&self) -> &'static str {
        if self.allowed { "yes" } else { "no" }
    }
}

impl Output for CanIOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}", self.answer())
    }

    fn table(&self) -> Table {
        table!(
            "USER" => self.user.as_deref().unwrap_or_default(),
            "ALLOWED" => Cell::verdict(self.answer(), self.allowed),
            "ROLES" => self.roles.join(", "),
        )
    }

    fn failure(&self) -> Option<Kind> {
        (!self.allowed).then_some(Kind::ConditionNotMet)
    }
}

/// The output of `auth who-can`. With jsonl each user of both lists is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct WhoCanOutput {
    /// Whether authentication is enabled. If not, every client has access.
    pub(super) auth_enabled: bool,
    /// The users with access to the key, or to all keys of the range.
    pub(super) users: Vec<UserAccess>,
    /// The users with access to only a part of the range.
    pub(super) partial_users: Vec<UserAccess>,
}

/// A user with access.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct UserAccess {
    /// User name.
    pub(super) user: String,
    /// The roles that grant the access.
    pub(super) roles: Vec<String>,
    /// Whether the user has access to all keys of the range, and not only to some.
    pub(super) all_keys: bool,
}

impl WhoCanOutput {
    fn all_users(&self) -> impl Iterator<Item = &UserAccess> {
        self.users.iter().chain(&self.partial_users)
    }
}

impl Output for WhoCanOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.all_users().try_for_each(|it| writeln!(out, "{}", it.user))
    }

    fn table(&self) -> Table {
        if self.partial_users.is_empty() {
            return table!(&self.users, |it| { "USER" => &it.user, "GRANTED BY" => it.roles.join(", ") })
                .if_empty("no user has this access");
        }
        table!(self.all_users(), |it| {
            "USER" => &it.user,
            "KEYS" => if it.all_keys { "all" } else { "some" },
            "GRANTED BY" => it.roles.join(", "),
        })
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(self.all_users())
    }
}
