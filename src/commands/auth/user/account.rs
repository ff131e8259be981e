//! The roles and permissions of a new user.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;

use clap::Args;
use etcd_client::proto::{PbAuthRoleGetResponse, PbAuthUserGetResponse};
use etcd_client::{AuthClient, Permission, PermissionType};
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::{Suggestion, message, printable, shell_word};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result, headline};

use super::output::{UserDetailOutput, UserGetOutput};
use crate::commands::auth::role::output::RoleGetOutput;
use crate::commands::auth::role::permission::PermissionOptions;
use crate::commands::auth::{ROOT, holders, if_found};
use crate::output::DoneOutput;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of};

#[derive(Args, Clone, Debug)]
pub(super) struct AccessOptions {
    /// Allow reading the keys with PREFIX; can be repeated
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    read: Vec<OsString>,
    /// Allow writing the keys with PREFIX; can be repeated
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    write: Vec<OsString>,
    /// Allow reading and writing the keys with PREFIX; can be repeated
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    readwrite: Vec<OsString>,
    /// Grant the existing role ROLE; can be repeated
    #[arg(long, value_name = "ROLE", add = Candidates::Roles)]
    pub(super) role: Vec<String>,
}

impl AccessOptions {
    pub(super) fn is_empty(&self) -> bool {
        let prefixes = [&self.read, &self.write, &self.readwrite];
        self.role.is_empty() && prefixes.iter().all(|given| given.is_empty())
    }

    /// Builds one merged permission per prefix, because etcd would replace an earlier permission
    /// for the same keys.
    pub(super) fn permissions(&self, user: &str, cx: &Context) -> Result<Vec<Permission>> {
        let mut types = BTreeMap::new();
        for (prefixes, wanted) in [
            (&self.read, PermissionType::Read),
            (&self.write, PermissionType::Write),
            (&self.readwrite, PermissionType::Readwrite),
        ] {
            for prefix in prefixes {
                let known = types.entry(bytes_of(prefix)).or_insert(wanted);
                if *known != wanted {
                    *known = PermissionType::Readwrite;
                }
            }
        }

        // Reject an empty prefix, so that an unset variable in a script cannot grant access to all
        // keys.
        if types.keys().any(Vec::is_empty) {
            return Err(Error::usage("the prefix is empty").hint(message!(
                "for all keys, use `{}` with '' --prefix --all",
                Suggestion::on_cluster("role grant-permission")
            )));
        }
        if user == ROOT && !types.is_empty() {
            let error = Error::usage("the root role always has all permissions");
            return Err(error.hint("use --role root, or another name for the user"));
        }

        let prefixes: BTreeSet<_> =
            self.read.iter().chain(&self.write).chain(&self.readwrite).collect();
        for prefix in prefixes {
            // A warning is enough, because on a terminal the preview asks for confirmation anyway.
            if let Some(warning) = PermissionOptions::of_prefix(prefix).likely_mistake() {
                cx.reporter().warn(&warning);
            }
        }

        let permissions = types.into_iter().map(|(prefix, wanted)| {
            let range = KeyRange::prefix(prefix);
            Permission::new(wanted, range.key()).with_range_end(range.end().unwrap_or_default())
        });
        Ok(permissions.collect())
    }
}

/// A user that does not exist yet, with its roles.
pub(super) struct Account {
    user: String,
    /// The permissions for the user's own role, which is named after the user.
    permissions: Vec<Permission>,
    /// All roles of the user, as they will be.
    roles: BTreeMap<String, PbAuthRoleGetResponse>,
    /// The roles to create.
    missing: BTreeSet<String>,
}

impl Account {
    /// Checks that the user can be added with exactly this access. Changes nothing.
    pub(super) async fn plan(
        user: &str,
        permissions: Vec<Permission>,
        roles: &[String],
        auth: &mut AuthClient,
    ) -> Result<Self> {
        if if_found(auth.user_get(user).await)?.is_some() {
            let error =
                etcdtool_client::refusal("cannot add the user", None, "user name already exists");
            return Err(error.with_headline(headline::existing_user(user)).hint(message!(
                "use `{}` or `{}` to change its access",
                Suggestion::on_cluster("user grant-role"),
                Suggestion::on_cluster("role grant-permission")
            )));
        }

        let mut account = Self {
            user: user.to_owned(),
            permissions,
            roles: BTreeMap::new(),
            missing: BTreeSet::new(),
        };
        if account.has_own_role() {
            account.plan_own_role(auth).await?;
        }
        for role in roles {
            if !account.roles.contains_key(role) {
                account.plan_role(role, auth).await?;
            }
        }
        Ok(account)
    }

    pub(super) fn has_own_role(&self) -> bool {
        !self.permissions.is_empty()
    }

    /// Plans the role named after the user. Reuses a role left by an earlier run, unless that would
    /// give anyone unrequested access.
    async fn plan_own_role(&mut self, auth: &mut AuthClient) -> Result<()> {
        let role = self.user.as_str();
        let wanted = PbAuthRoleGetResponse {
            header: None,
            perm: self.permissions.iter().cloned().map(Into::into).collect(),
        };
        if let Some(found) = if_found(auth.role_get(role).await)? {
            if !found.0.perm.iter().all(|it| wanted.perm.contains(it)) {
                return Err(taken(role, "it has other permissions"));
            }
            if !holders(role, auth).await?.users.is_empty() {
                return Err(taken(role, "other users have it"));
            }
        } else {
            self.missing.insert(role.to_owned());
        }
        self.roles.insert(role.to_owned(), wanted);
        Ok(())
    }

    async fn plan_role(&mut self, role: &str, auth: &mut AuthClient) -> Result<()> {
        let found = if_found(auth.role_get(role).await)?;
        if found.is_none() {
            // Only the role root is created on demand, because any other role would be useless
            // without permissions.
            if role != ROOT {
                let message = format!("no such role: {}", printable(role.as_bytes()));
                let error = Error::new(Kind::NotFound, message)
                    .with_server_error(ServerError::RoleNotFound);
                return Err(error.with_headline(headline::no_role(role)).hint(message!(
                    "`{}` shows the roles; --read, --write and --readwrite create one for the user",
                    Suggestion::on_cluster("role list")
                )));
            }
            self.missing.insert(role.to_owned());
        }
        let found = found.map(|found| found.0).unwrap_or_default();
        self.roles.insert(role.to_owned(), found);
        Ok(())
    }

    fn role_outputs(&self) -> Vec<RoleGetOutput> {
        self.roles.iter().map(|(name, role)| RoleGetOutput::new(name, role.clone())).collect()
    }

    /// The user as `user get --detail` will show it.
    pub(super) fn preview(&self) -> UserDetailOutput {
        let user =
            PbAuthUserGetResponse { header: None, roles: self.roles.keys().cloned().collect() };
        UserDetailOutput::new(UserGetOutput::new(&self.user, user), self.role_outputs())
    }

    pub(super) fn confirm(&self, cx: &Context) -> Result<()> {
        let roles = self.role_outputs();
        for (role, permission) in roles.iter().flat_map(RoleGetOutput::permissions) {
            let new = if self.missing.contains(role) { "new " } else { "" };
            cx.reporter().line(&format!("  {new}role {role}: {permission}"));
        }
        let user = printable(self.user.as_bytes());
        cx.agree(&format!("Add the user {user} with these permissions?"))
    }

    pub(super) async fn create_roles(&self, auth: &mut AuthClient) -> Result<()> {
        for role in &self.missing {
            match auth.role_add(role.as_str()).await.map_err(Error::from) {
                // A parallel run may have added the role root for another user.
                Err(error) if role == ROOT && error.is(ServerError::RoleExists) => {}
                added => _ = added?,
            }
        }
        for permission in &self.permissions {
            auth.role_grant_permission(self.user.as_str(), permission.clone()).await?;
        }
        Ok(())
    }

    /// Grants the roles to the user, which exists by now.
    pub(super) async fn grant_roles(&self, auth: &mut AuthClient) -> Result<DoneOutput> {
        let user = self.user.as_str();
        let mut header = None;
        let roles: Vec<_> = self.roles.keys().map(String::as_str).collect();
        for role in &roles {
            let granted = auth.user_grant_role(user, *role).await.map_err(|error| {
                Error::from(error).hint(message!(
                    "the user was created: grant its roles ({}) with `{}`",
                    roles.join(", "),
                    Suggestion::on_cluster("user grant-role")
                ))
            });
            header = granted?.0.header;
        }
        let noun = if roles.len() == 1 { "role" } else { "roles" };
        let roles = format!("{noun} {}", roles.join(", "));
        let done = DoneOutput::new(header, format!("User {user} created with the {roles}"));
        Ok(done.on_terminal(format!("added user {user} with {roles}")))
    }
}

/// The error if the role named after the user is already used for something else.
fn taken(role: &str, reason: &str) -> Error {
    let get = Suggestion::on_cluster("role get").operand(role);
    let role = printable(role.as_bytes());
    let message = format!("the role {role} already exists, and {reason}");
    let role = shell_word(&role);
    Error::new(Kind::ConditionNotMet, message)
        .with_reason(Reason::AlreadyExists)
        .hint(message!("`{}` shows it; to grant it as it is, use only --role {role}", get))
}
