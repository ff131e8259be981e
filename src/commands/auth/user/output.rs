//! The output of `user get` and `user list`.

use std::io::{self, Write};

use etcd_client::proto::{PbAuthUserGetResponse, PbAuthUserListResponse};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::auth::role::output::{Permission, RoleGetOutput, permission_table};
use crate::output::{Auto, Header, Lines, Output, Table, Text, View, etcdctl, table};
use crate::settings::options::WriteOut;

/// The output of `user get`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct UserGetOutput {
    /// Response header.
    header: Header,
    /// User name.
    user: String,
    /// Names of the user's roles.
    pub roles: Vec<String>,
    /// The permissions of the roles, with `--detail`; else null.
    permissions: Option<Vec<RolePermission>>,
}

/// A permission of a role.
#[derive(Debug, Serialize, JsonSchema)]
struct RolePermission {
    /// Role name.
    role: String,
    #[serde(flatten)]
    permission: Permission,
}

/// The output of `user get --detail`.
#[derive(Debug)]
pub struct UserDetailOutput {
    user: UserGetOutput,
    roles: Vec<RoleGetOutput>,
}

impl UserGetOutput {
    pub fn new(user: &str, response: PbAuthUserGetResponse) -> Self {
        Self {
            header: response.header.into(),
            user: user.to_owned(),
            roles: response.roles,
            permissions: None,
        }
    }
}

impl UserDetailOutput {
    pub fn new(mut user: UserGetOutput, roles: Vec<RoleGetOutput>) -> Self {
        let permissions =
            roles.iter().flat_map(RoleGetOutput::permissions).map(|(role, permission)| {
                RolePermission { role: role.to_owned(), permission: permission.clone() }
            });
        user.permissions = Some(permissions.collect());
        Self { user, roles }
    }
}

impl Output for UserGetOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        write!(out, "User: {}\nRoles:", self.user)?;
        for role in &self.roles {
            write!(out, " {role}")?;
        }
        writeln!(out)
    }

    fn table(&self) -> Table {
        table!("USER" => &self.user, "ROLES" => self.roles.join("\n"))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            _ => {
                let response = PbAuthUserGetResponse {
                    header: Some(self.header.into()),
                    roles: self.roles.clone(),
                };
                etcdctl::response(format, out, &response)
            }
        }
    }
}

impl View for UserDetailOutput {
    fn view(&self) -> &UserGetOutput {
        &self.user
    }
}

impl Output for UserDetailOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.write_out(WriteOut::Simple, out)
    }

    fn table(&self) -> Table {
        permission_table(&self.roles)
    }

    /// The first line is the same in every format.
    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "User: {}", self.user.user)?;
        self.roles.iter().try_for_each(|role| {
            writeln!(out)?;
            role.write_out(format, out)
        })
    }
}

/// The output of `user list`. With jsonl each name is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct UserListOutput {
    /// Response header.
    header: Header,
    /// User names.
    pub(super) users: Vec<String>,
    /// The users with their roles, with `--detail`; else null.
    pub(super) details: Option<Vec<UserRoles>>,
}

/// A user and its roles.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct UserRoles {
    /// User name.
    pub(super) user: String,
    /// Names of the user's roles.
    pub(super) roles: Vec<String>,
}

impl From<PbAuthUserListResponse> for UserListOutput {
    fn from(response: PbAuthUserListResponse) -> Self {
        Self { header: response.header.into(), users: response.users, details: None }
    }
}

impl Output for UserListOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.users.iter().try_for_each(|user| writeln!(out, "{user}"))
    }

    fn table(&self) -> Table {
        match &self.details {
            Some(users) => {
                table!(users, |it| { "USER" => &it.user, "ROLES" => it.roles.join(", ") })
                    .if_empty("no users")
            }
            None => table!(&self.users, |user| { "USER" => user }).if_empty("no users"),
        }
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.users)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            _ => {
                let response = PbAuthUserListResponse {
                    header: Some(self.header.into()),
                    users: self.users.clone(),
                };
                etcdctl::response(format, out, &response)
            }
        }
    }
}
