//! `auth can-i` and `auth who-can`: evaluate the permissions without attempting the access.

pub(super) mod grants;
pub mod output;

use clap::{Args, ValueEnum};
use etcd_client::PermissionType;
use etcdtool_client::auth;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use self::grants::{Coverage, Grants};
use self::output::{CanIOutput, UserAccess, WhoCanOutput};
use super::role::permission::PermissionOptions;
use super::{connect, with_roles};
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const CAN_I_EXAMPLES: &str = "\
Examples:
  etcdtool auth can-i write shop/cart
  etcdtool auth can-i write shop/cart --as shop
  etcdtool auth can-i read shop/ --prefix --as shop

Prints yes, or no with exit code 5. For a range, yes means all of its keys. While authentication is
off, the answer is always yes.";

/// Check whether a user may read or write a key
#[derive(Args, Clone, Debug)]
#[command(after_help = CAN_I_EXAMPLES)]
pub struct CanIArgs {
    #[command(flatten)]
    question: Question,
    /// Check USER instead of the user who logs in; needs the root role
    #[arg(long = "as", value_name = "USER", add = Candidates::Users)]
    as_user: Option<String>,
}

const WHO_CAN_EXAMPLES: &str = "\
Examples:
  etcdtool auth who-can write shop/cart
  etcdtool auth who-can read shop/ --prefix
  etcdtool auth who-can read shop/ --prefix -o jsonl | jq 'select(.all_keys)'

Needs the root role. For a range, the list also has the users with access to only some of its keys.
In JSON, their all_keys is false, and -o json lists them in partial_users instead of users.";

/// List the users who may read or write a key
#[derive(Args, Clone, Debug)]
#[command(after_help = WHO_CAN_EXAMPLES)]
pub struct WhoCanArgs {
    #[command(flatten)]
    question: Question,
}

#[derive(Args, Clone, Debug)]
struct Question {
    /// Type of access
    #[arg(value_name = "TYPE", ignore_case = true)]
    access: Access,
    #[command(flatten)]
    keys: PermissionOptions,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Access {
    #[value(aliases = ["get", "watch"])]
    Read,
    #[value(aliases = ["put", "del", "delete"])]
    Write,
    Readwrite,
}

impl Question {
    fn needs(&self) -> &'static [PermissionType] {
        match self.access {
            Access::Read => &[PermissionType::Read],
            Access::Write => &[PermissionType::Write],
            Access::Readwrite => &[PermissionType::Read, PermissionType::Write],
        }
    }

    fn range(&self, cx: &Context) -> Result<KeyRange> {
        let (key, end) = self.keys.range("'' --from-key")?;
        let range = KeyRange::between(key, end);
        if self.keys.key.is_empty() && range.is_single() {
            return Err(Error::usage("the key is empty").hint("for all keys, use '' --prefix"));
        }
        if !range.contains(range.key()) {
            return Err(Error::usage("the range is empty: RANGE_END must come after KEY"));
        }
        if let Some(warning) = self.keys.likely_mistake() {
            cx.reporter().warn(&warning);
        }
        Ok(range)
    }
}

pub(super) async fn can_i(args: &CanIArgs, cx: &Context) -> Result<CanIOutput> {
    let range = args.question.range(cx)?;
    let auth_enabled = auth::has_authentication(&cx.silent_connection()).await?;
    // Ignore the configured user name while authentication is off, because that user need not
    // exist.
    let user = match &args.as_user {
        Some(user) => Some(user.clone()),
        None if auth_enabled => auth::user_name(&cx.settings().connection),
        None => None,
    };

    let mut is_granted = false;
    let mut roles = Vec::new();
    if let Some(user) = &user {
        let mut auth = connect(cx).await?;
        let held = auth.user_get(user.as_str()).await?.0.roles;
        let grants = Grants::read(held.iter(), &auth).await?;
        let (coverage, granting) = grants.coverage(&held, args.question.needs(), &range);
        is_granted = coverage == Coverage::All;
        roles = granting;
    } else if auth_enabled {
        let error = Error::usage("no user to check");
        return Err(error.hint("log in with --user, or specify the user with --as"));
    }

    if !auth_enabled {
        let later = match &user {
            Some(user) if is_granted => format!("; once it is on, {user} will still be allowed"),
            Some(user) => format!("; once it is on, {user} will not be allowed"),
            None => String::new(),
        };
        cx.reporter().warn(&format!("{AUTH_IS_OFF}{later}"));
    }
    Ok(CanIOutput { allowed: is_granted || !auth_enabled, auth_enabled, user, roles })
}

const AUTH_IS_OFF: &str = "authentication is off, so every client may do this";

pub(super) async fn who_can(args: &WhoCanArgs, cx: &Context) -> Result<WhoCanOutput> {
    let range = args.question.range(cx)?;
    let mut auth = connect(cx).await?;
    let names = auth.user_list().await?.0.users;
    let users = with_roles(&names, &auth).await?;
    let grants = Grants::read(users.iter().flat_map(|(_, roles)| roles), &auth).await?;
    let mut found = WhoCanOutput {
        auth_enabled: auth::has_authentication(&cx.silent_connection()).await?,
        users: Vec::new(),
        partial_users: Vec::new(),
    };
    for (user, held) in users {
        match grants.coverage(&held, args.question.needs(), &range) {
            (Coverage::All, roles) => found.users.push(UserAccess { user, roles, all_keys: true }),
            (Coverage::Part, roles) => {
                found.partial_users.push(UserAccess { user, roles, all_keys: false })
            }
            (Coverage::Nothing, _) => {}
        }
    }
    if !found.auth_enabled {
        let warning = format!("{AUTH_IS_OFF}; the list applies once it is on");
        cx.reporter().warn(&warning);
    }
    if !found.partial_users.is_empty() {
        let users: Vec<_> = found.partial_users.iter().map(|it| it.user.as_str()).collect();
        let warning = format!("users with access to only some of these keys: {}", users.join(", "));
        cx.reporter().warn(&warning);
    }
    Ok(found)
}
