//! The output of `role get` and `role list`.

use std::fmt;
use std::io::{self, Write};

use etcd_client::PermissionType;
use etcd_client::proto::{PbAuthRoleGetResponse, PbAuthRoleListResponse};
use etcdtool_auth::ROOT;
use etcdtool_auth::scope::Scope;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::kv::KeyRange;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::etcdctl::{self, fields};
use crate::output::key_value::text_or_base64;
use crate::output::{Auto, Cell, Header, Lines, Output, Table, Text, table};
use crate::settings::options::WriteOut;

const NO_PERMISSIONS: &str = "no permissions";

/// The output of `role get`. With jsonl each permission is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RoleGetOutput {
    /// Response header.
    header: Header,
    /// Role name.
    role: String,
    /// The permissions of the role. The root role has all permissions, which etcd does not list.
    permissions: Vec<Permission>,
    #[serde(skip)]
    response: PbAuthRoleGetResponse,
}

/// A permission of a role. Keys are text if they are UTF-8, else base64.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub(crate) struct Permission {
    /// `read`, `write` or `readwrite`.
    r#type: &'static str,
    /// Meaning of `key` and `range_end`.
    scope: Scope,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key_base64: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    range_end: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    range_end_base64: Option<String>,
    /// The keys in words.
    #[serde(skip)]
    keys: String,
}

impl Permission {
    pub(in crate::commands::auth) fn new(perm_type: i32, key: &[u8], end: &[u8]) -> Self {
        let (text, base64) = text_or_base64(key);
        let (end_text, end_base64) = text_or_base64(end);
        let scope = Scope::of(key, end);
        Self {
            r#type: match PermissionType::try_from(perm_type) {
                Ok(PermissionType::Read) => "read",
                Ok(PermissionType::Write) => "write",
                Ok(PermissionType::Readwrite) => "readwrite",
                Err(_) => "unknown",
            },
            scope,
            key: text.map(str::to_owned),
            key_base64: base64,
            range_end: end_text.map(str::to_owned),
            range_end_base64: end_base64,
            keys: scope.describe(key, end),
        }
    }
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.r#type, self.keys)
    }
}

impl RoleGetOutput {
    pub fn new(role: &str, response: PbAuthRoleGetResponse) -> Self {
        // etcd gives the role root access to all keys, whatever is stored for it.
        let permissions = if role == ROOT {
            vec![Permission::new(PermissionType::Readwrite.into(), b"", b"\0")]
        } else {
            response
                .perm
                .iter()
                .map(|perm| Permission::new(perm.perm_type, &perm.key, &perm.range_end))
                .collect()
        };
        Self { header: response.header.into(), role: role.to_owned(), permissions, response }
    }

    pub(super) fn name(&self) -> &str {
        &self.role
    }

    /// The permissions with the name of the role.
    pub(crate) fn permissions(&self) -> impl Iterator<Item = (&str, &Permission)> {
        self.permissions.iter().map(|permission| (self.role.as_str(), permission))
    }
}

/// A table of the roles' permissions.
pub(crate) fn permission_table<'a>(roles: impl IntoIterator<Item = &'a RoleGetOutput>) -> Table {
    let mut table = Table::new(&["ROLE", "MAY", "KEYS"]).if_empty("no roles");
    for role in roles {
        if role.permissions.is_empty() {
            table.row([&role.role, "", NO_PERMISSIONS].map(Cell::from));
        }
        for permission in &role.permissions {
            let keys = Cell::unwrapped(&permission.keys);
            table.row([Cell::from(&role.role), permission.r#type.into(), keys]);
        }
    }
    table
}

impl Output for RoleGetOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "Role {}", self.role)?;
        for (title, wanted) in
            [("KV Read:", PermissionType::Read), ("KV Write:", PermissionType::Write)]
        {
            writeln!(out, "{title}")?;
            if self.role == ROOT && self.response.perm.is_empty() {
                writeln!(out, "\t[, <open ended>")?;
            }
            for perm in &self.response.perm {
                if [wanted, PermissionType::Readwrite].map(i32::from).contains(&perm.perm_type) {
                    write_keys(out, &perm.key, &perm.range_end)?;
                }
            }
        }
        Ok(())
    }

    fn table(&self) -> Table {
        permission_table([self])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.permissions)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => {
                fields::header(out, self.response.header)?;
                for perm in &self.response.perm {
                    let name = match PermissionType::try_from(perm.perm_type) {
                        Ok(known) => known.as_str_name().to_owned(),
                        Err(_) => perm.perm_type.to_string(),
                    };
                    // etcdctl writes two spaces here.
                    writeln!(out, "\"PermType\" :  {name}")?;
                    fields::quoted(out, "Key", &perm.key)?;
                    fields::quoted(out, "RangeEnd", &perm.range_end)?;
                }
                Ok(())
            }
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}

/// Writes the key or the range of a permission.
fn write_keys(out: &mut Text<'_>, key: &[u8], end: &[u8]) -> io::Result<()> {
    out.write_all(b"\t")?;
    if end.is_empty() {
        out.write_all(key)?
    } else {
        out.write_all(&key_range(key, end))?
    }
    if !key.is_empty() && KeyRange::prefix(key).end() == Some(end) {
        out.write_all(&[b" (prefix ", key, b")"].concat())?;
    }
    out.write_all(b"\n")
}

/// `[key, end)` or `[key, <open ended>`, as etcdctl writes a range.
pub(crate) fn key_range(key: &[u8], end: &[u8]) -> Vec<u8> {
    match end {
        b"\0" => [b"[", key, b", <open ended>"].concat(),
        end => [b"[", key, b", ", end, b")"].concat(),
    }
}

/// The output of `role list`. With jsonl each name is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RoleListOutput {
    /// Response header.
    header: Header,
    /// Role names.
    pub(super) roles: Vec<String>,
    /// The roles with their users and permissions, with `--detail`; else null. It also has root
    /// if a user has that role although it was never added.
    pub(super) details: Option<Vec<RoleDetails>>,
}

/// A role with the users who have it.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct RoleDetails {
    /// Role name.
    role: String,
    /// Names of the users who have the role.
    users: Vec<String>,
    /// The permissions of the role.
    permissions: Vec<Permission>,
}

impl RoleDetails {
    pub(super) fn new(role: RoleGetOutput, users: Vec<String>) -> Self {
        Self { role: role.role, users, permissions: role.permissions }
    }

    fn permissions(&self) -> String {
        let lines: Vec<String> = self.permissions.iter().map(Permission::to_string).collect();
        if lines.is_empty() { NO_PERMISSIONS.to_owned() } else { lines.join("\n") }
    }
}

impl From<PbAuthRoleListResponse> for RoleListOutput {
    fn from(response: PbAuthRoleListResponse) -> Self {
        Self { header: response.header.into(), roles: response.roles, details: None }
    }
}

impl Output for RoleListOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.roles.iter().try_for_each(|role| writeln!(out, "{role}"))
    }

    fn table(&self) -> Table {
        let table = match &self.details {
            Some(roles) => table!(roles, |details| {
                "ROLE" => &details.role,
                "USERS" => details.users.join(", "),
                "PERMISSIONS" => Cell::unwrapped(details.permissions()),
            }),
            None => table!(&self.roles, |role| { "ROLE" => role }),
        };
        table.if_empty("no roles")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.roles)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => {
                fields::header(out, self.header)?;
                out.write_all(b"\"Roles\" :")?;
                for role in &self.roles {
                    write!(out, " {}", quote(role.as_bytes()))?;
                }
                writeln!(out)
            }
            _ => {
                let response = PbAuthRoleListResponse {
                    header: Some(self.header.into()),
                    roles: self.roles.clone(),
                };
                etcdctl::response(format, out, &response)
            }
        }
    }
}
