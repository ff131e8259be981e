//! `user add --if-absent` for a user that exists.

use std::time::Duration;

use etcd_client::proto::PbAuthUserGetResponse;
use etcd_client::{AuthClient, Permission, PermissionType};
use etcdtool_auth::scope::Scope;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Message, Suggestion, message, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use tokio::time::{Instant, sleep};

use crate::commands::auth::access::grants::{Coverage, Grants};
use crate::commands::auth::if_found;
use crate::settings::context::Context;

/// How long a parallel run gets to finish. etcd has no transactions for users, so that run creates
/// the roles, the user and its grants one after the other.
const TIME_TO_FINISH: Duration = Duration::from_secs(3);

/// The user that a command line asks for.
pub(super) struct Wanted<'a> {
    pub(super) name: &'a str,
    pub(super) roles: &'a [String],
    pub(super) permissions: &'a [Permission],
}

impl Wanted<'_> {
    /// Reads the user, and fails if a wanted role or permission is missing. `is_expected` means
    /// that a parallel run has begun to add the user, so this also waits for the user to appear.
    pub(super) async fn find(
        &self,
        is_expected: bool,
        cx: &Context,
    ) -> Result<Option<PbAuthUserGetResponse>> {
        let start = Instant::now();
        loop {
            let is_last = start.elapsed() >= TIME_TO_FINISH;
            let mut auth = cx.connection().with_command_timeout().auth().await?;
            match if_found(auth.user_get(self.name).await)? {
                None if is_last || !is_expected => return Ok(None),
                None => {}
                Some(user) => match self.missing_access(user.roles(), &auth).await? {
                    None => return Ok(Some(user.0)),
                    Some(missing) if is_last => {
                        let roles = self.roles_to_grant(user.roles(), &auth).await?;
                        return Err(self.exists_without(&missing, &roles));
                    }
                    Some(_) => {}
                },
            }
            sleep(TIME_TO_FINISH / 15).await;
        }
    }

    /// Describes the first wanted role or permission that the roles in `held` do not provide.
    async fn missing_access(&self, held: &[String], auth: &AuthClient) -> Result<Option<String>> {
        if let Some(role) = self.roles.iter().find(|role| !held.contains(role)) {
            return Ok(Some(format!("does not have the role '{role}'")));
        }
        if self.permissions.is_empty() {
            return Ok(None);
        }

        let grants = Grants::read(held.iter(), auth).await?;
        for permission in self.permissions {
            let key = permission.key();
            let end = permission.range_end();
            for (need, verb) in [(PermissionType::Read, "read"), (PermissionType::Write, "write")] {
                let is_wanted = [need, PermissionType::Readwrite]
                    .map(i32::from)
                    .contains(&permission.get_type());
                let (coverage, _) = grants.coverage(held, &[need], &KeyRange::between(key, end));
                if is_wanted && coverage != Coverage::All {
                    return Ok(Some(format!(
                        "may not {verb} {}",
                        Scope::of(key, end).describe(key, end)
                    )));
                }
            }
        }
        Ok(None)
    }

    /// The roles that would complete the user, as after an interrupted run. Empty if granting roles
    /// is not enough.
    async fn roles_to_grant(&self, held: &[String], auth: &AuthClient) -> Result<Vec<String>> {
        let mut missing = self.roles.to_vec();
        missing.retain(|role| !held.contains(role));
        if self.missing_access(&[held, &missing].concat(), auth).await?.is_none() {
            return Ok(missing);
        }

        // The permissions of a new user go into a role with its name.
        missing.push(self.name.to_owned());
        let is_enough = self.missing_access(&[held, &missing].concat(), auth).await?.is_none();
        Ok(if is_enough { missing } else { Vec::new() })
    }

    /// The roles are only suggested, because one that was revoked on purpose looks the same.
    fn exists_without(&self, missing: &str, roles_to_grant: &[String]) -> Error {
        let grant = || Suggestion::on_cluster("user grant-role");
        let hint = if roles_to_grant.is_empty() {
            message!(
                "nothing was changed; use `{}` or `{}` to change its access",
                grant(),
                Suggestion::on_cluster("role grant-permission")
            )
        } else {
            let lines = roles_to_grant
                .iter()
                .map(|role| message!("`{}`", grant().operand(self.name).operand(role)));
            message!(
                "nothing was changed; unless this access was revoked on purpose, grant it with {}",
                Message::join(lines, " and ")
            )
        };
        let message = format!("the user '{}' already exists, but {missing}", self.name);
        Error::new(Kind::ConditionNotMet, printable(message.as_bytes()))
            .with_reason(Reason::AlreadyExists)
            .hint(hint)
    }
}
