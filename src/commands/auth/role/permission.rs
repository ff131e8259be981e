//! `role grant-permission` and `role revoke-permission`.

use std::ffi::OsString;

use clap::Args;
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate};
use etcd_client::{AuthClient, Permission, PermissionType, RoleRevokePermissionOptions};
use etcdtool_auth::change::Reduction;
use etcdtool_auth::scope::{Scope, wide_prefix_warning};
use etcdtool_auth::{Access, Keys};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Suggestion, message, printable, shell_bytes};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::output::key_range;
use crate::commands::auth::ROOT;
use crate::commands::auth::definitions::read_permissions;
use crate::commands::auth::send::{clean_up_leftover, finish_reduction};
use crate::commands::shared::{git_bash, likely_mistake};
use crate::output::DoneOutput;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of};

/// Stands in for the empty key, which can't be stored. As a range end, it means that the range is
/// unbounded.
const NUL: &[u8] = b"\0";

/// Grant a role read or write access to a key or a range of keys
///
/// Asks for confirmation on a terminal if the keys look like a mistake, such as a wildcard, which
/// etcd does not support.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role grant-permission readers read greeting
  etcdtool role grant-permission readers read app/ --prefix
  etcdtool role grant-permission writers readwrite a f   # from a up to f
  etcdtool role grant-permission ops read '' --prefix --all   # every key")]
pub struct GrantPermissionArgs {
    /// Name of the role
    #[arg(value_name = "ROLE", add = Candidates::Roles)]
    role: String,
    /// Type of access: read, write or readwrite
    #[arg(value_name = "TYPE", add = ArgValueCandidates::new(permission_types))]
    permission: String,
    #[command(flatten)]
    pub(crate) keys: PermissionOptions,
    /// Allow granting access to every key in the store
    #[arg(long)]
    all: bool,
    /// Don't ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

/// Revoke a permission from a role
///
/// The key or range must match the one that was granted: you cannot revoke part of a range.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool role revoke-permission readers greeting
  etcdtool role revoke-permission readers app/ --prefix")]
pub struct RevokePermissionArgs {
    /// Name of the role
    #[arg(value_name = "ROLE", add = Candidates::Roles)]
    role: String,
    #[command(flatten)]
    pub(crate) keys: PermissionOptions,
}

fn permission_types() -> Vec<CompletionCandidate> {
    ["read", "write", "readwrite"].map(CompletionCandidate::new).into()
}

impl GrantPermissionArgs {
    pub(crate) fn permission_type(&self) -> Result<PermissionType> {
        let name = &self.permission;
        PermissionType::from_str_name(&name.to_uppercase()).ok_or_else(|| {
            Error::usage(format!("invalid permission type: {name}"))
                .hint("use read, write or readwrite")
        })
    }
}

/// How much a grant or a revocation does beyond its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Care {
    /// Requires `--all` to grant every key, and removes old access that etcd or an interrupted
    /// grant has left.
    Checked,
    AsEtcdctl,
}

pub(crate) async fn grant(
    args: &GrantPermissionArgs,
    care: Care,
    cx: &Context,
) -> Result<DoneOutput> {
    let permission_type = args.permission_type()?;
    let access = match permission_type {
        PermissionType::Read => Access::Read,
        PermissionType::Write => Access::Write,
        PermissionType::Readwrite => Access::Readwrite,
    };
    let role = args.role.as_str();
    // etcd ignores the root role's permissions, so there is nothing to check.
    let is_checked = care == Care::Checked && role != ROOT;
    let (key, end) = args.keys.range("'' --from-key --all")?;
    let scope = Scope::of(&key, &end);
    if matches!(scope, Scope::All) && !args.all && is_checked {
        return Err(Error::usage("granting access to every key in the store needs --all").hint(
            "check whether the key comes from an unset variable; if you mean every key, add --all",
        ));
    }
    let described = scope.describe(&key, &end);
    git_bash::warn_if_converted(&key, cx);
    let keys = Keys { key: key.clone(), end: end.clone() };
    warn_of_root(role, cx);
    if let Some(warning) = args.keys.likely_mistake() {
        likely_mistake::confirm(&warning, "Grant this permission?", args.yes, cx)?;
    }

    let connection = cx.connection();
    let mut auth = connection.auth().await?;
    if cx.reporter().shows_status()
        && role != ROOT
        && let Some(remark) = compare(&mut auth, role, &keys, access).await
    {
        cx.reporter().status(&remark);
    }
    let permission = Permission::new(permission_type, key).with_range_end(end);
    let response = auth.role_grant_permission(role, permission).await?;
    if access != Access::Readwrite && is_checked {
        let reduction = Reduction { role, keys: &keys, access };
        let finished =
            Box::pin(finish_reduction(&reduction, &connection.with_command_timeout())).await;
        finished.map_err(|error| unfinished(role, &error))?;
    }
    if is_checked {
        Box::pin(clean_up_leftover(role, &keys, &connection.with_command_timeout())).await?;
    }

    let done = DoneOutput::new(response.0.header, format!("Role {role} updated"));
    Ok(done.on_terminal(format!("granted {} on {described} to role {role}", access.name())))
}

/// Describes the effect on the role's permission for the same keys, if it has one.
async fn compare(auth: &mut AuthClient, role: &str, keys: &Keys, new: Access) -> Option<String> {
    let old = *read_permissions(role, auth).await.ok()??.get(keys)?;
    Some(if old == new {
        format!("the role {role} already has this permission")
    } else {
        format!("this replaces the {} permission of the role {role} for the same keys", old.name())
    })
}

/// The error for a failure after the grant itself has succeeded.
fn unfinished(role: &str, error: &Error) -> Error {
    let message = format!(
        "the permission was granted, but the role {role} may still have its earlier access to these keys"
    );
    Error::failed(message).because(error).hint("run the same command again")
}

pub(crate) async fn revoke(
    args: &RevokePermissionArgs,
    care: Care,
    cx: &Context,
) -> Result<DoneOutput> {
    let (key, end) = args.keys.range("'' --from-key")?;
    let written_key = bytes_of(&args.keys.key);
    let described = Scope::of(&key, &end).describe(&key, &end);
    let named = if end.is_empty() {
        [b"key ", &*written_key].concat()
    } else {
        [b"range ", &*key_range(&written_key, &end)].concat()
    };
    let role = args.role.as_str();
    let suffix = format!(" is revoked from role {role}");
    let message = [b"Permission of ", &*named, suffix.as_bytes()].concat();
    warn_of_root(role, cx);
    let keys = Keys { key: key.clone(), end: end.clone() };
    let options = RoleRevokePermissionOptions::new().with_range_end(end);
    let connection = cx.connection();
    let mut auth = connection.auth().await?;
    let revoked = auth.role_revoke_permission(role, key, Some(options)).await.map_err(Error::from);

    // After an interrupted grant, only the temporary role may have the permission.
    let is_gone = revoked.as_ref().err().is_none_or(|error| error.kind() == Kind::NotFound);
    if is_gone && role != ROOT && care == Care::Checked {
        Box::pin(clean_up_leftover(role, &keys, &connection.with_command_timeout())).await?;
    }
    match revoked {
        Ok(response) => {
            let done = DoneOutput::new(response.0.header, message);
            Ok(done.on_terminal(format!("revoked the permission on {described} from role {role}")))
        }
        Err(error) if error.kind() == Kind::NotFound => {
            match revocations(&mut auth, role, &written_key, &KeyRange::between(keys.key, keys.end))
                .await
            {
                Some(hint) => Err(error.hint(hint)),
                None => Err(error),
            }
        }
        Err(error) => Err(error),
    }
}

/// How many permissions a hint lists.
const MAX_SUGGESTED: usize = 5;

/// Suggests a revoke command for each permission that overlaps the `wanted` range, starts at the
/// key `written`, or that `role get` displays as `written`.
async fn revocations(
    auth: &mut AuthClient,
    role: &str,
    written: &[u8],
    wanted: &KeyRange,
) -> Option<Message> {
    let granted = auth.role_get(role).await.ok()?.permissions();
    let mut commands = Vec::new();
    for permission in &granted {
        let key = permission.key();
        let end = permission.range_end();
        let scope = Scope::of(key, end);
        let is_shown = scope.describe(key, end).as_bytes() == written;
        let is_meant = is_shown || key == written || Some(key) == written.strip_suffix(b"*");
        if !is_meant && KeyRange::between(key, end).common(wanted).is_none() {
            continue;
        }
        let command = Suggestion::on_cluster("role revoke-permission").operand(role);
        let command = match scope {
            Scope::Key => command.operand(key),
            Scope::Prefix => command.operand(key).words("--prefix"),
            Scope::FromKey => command.operand(key).words("--from-key"),
            Scope::All => command.operand("").words("--prefix"),
            Scope::Range => command.operand(key).operand(end),
        };
        commands.push(message!("`{}` revokes {}", command, scope.describe(key, end)));
    }
    if commands.len() > MAX_SUGGESTED {
        commands.truncate(MAX_SUGGESTED);
        let all = Suggestion::on_cluster("role get").operand(role);
        commands.push(message!("`{}` shows the others", all));
    }
    (!commands.is_empty()).then(|| Message::join(commands, "; "))
}

fn warn_of_root(role: &str, cx: &Context) {
    if role == ROOT {
        let message = "the root role always has all permissions: this changes nothing";
        cx.reporter().status(message);
    }
}

/// A key or a range of keys.
#[derive(Args, Clone, Debug)]
pub(crate) struct PermissionOptions {
    /// Key, or first key of the range
    #[arg(add = Candidates::Keys)]
    pub(crate) key: OsString,
    /// End of the range, not included
    #[arg(add = Candidates::Keys)]
    pub(crate) range_end: Option<OsString>,
    /// All keys with the prefix KEY
    #[arg(long)]
    pub(crate) prefix: bool,
    /// All keys from KEY on, in byte order
    #[arg(long)]
    pub(crate) from_key: bool,
}

impl PermissionOptions {
    /// The key and the end of the range for etcd; an empty end stands for the key alone.
    /// `all_keys` has the command's arguments for every key, for a hint.
    pub(in crate::commands::auth) fn range(&self, all_keys: &str) -> Result<(Vec<u8>, Vec<u8>)> {
        let key = bytes_of(&self.key);
        let end = self.range_end.as_ref().map(bytes_of);
        match end {
            Some(_) if self.prefix => Err(Error::usage("RANGE_END cannot be used with --prefix")),
            Some(_) if self.from_key => {
                Err(Error::usage("RANGE_END cannot be used with --from-key"))
            }
            Some(_) if key.is_empty() => {
                Err(Error::usage("a range cannot begin with the empty key").hint(format!(
                    "for all keys, use {all_keys}; for all keys before RANGE_END, start at '\\x00'"
                )))
            }
            _ if key.is_empty() => self.of_empty(),
            Some(end) => Ok((key, end)),
            None => self.of_one(key),
        }
    }

    pub(in crate::commands::auth) fn of_prefix(prefix: &OsString) -> Self {
        Self { key: prefix.clone(), range_end: None, prefix: true, from_key: false }
    }

    /// Returns a warning if the range is valid but probably covers fewer or more keys than
    /// intended.
    pub(in crate::commands::auth) fn likely_mistake(&self) -> Option<String> {
        let key = bytes_of(&self.key);
        let end = self.range_end.as_ref().map(bytes_of).unwrap_or_default();
        let is_single = !self.prefix && !self.from_key && end.is_empty();
        let shown = printable(&key);
        if key.ends_with(b"*") && (is_single || self.prefix) {
            let length = key.iter().rposition(|it| *it != b'*').map_or(0, |it| it + 1);
            let start = shell_bytes(key.get(..length).unwrap_or_default());
            let part = if self.prefix { "prefix" } else { "key" };
            if length == 0 {
                return Some(format!(
                    "the * in '{shown}' is part of the {part}, not a wildcard: for all keys, use role grant-permission with '' --prefix --all"
                ));
            }
            let flag = if self.prefix { "" } else { " --prefix" };
            return Some(format!(
                "the * in '{shown}' is part of the {part}, not a wildcard: for all keys with this prefix, use {start}{flag}"
            ));
        }
        if let Some(word) = [&key, &end].into_iter().find(|it| it.contains(&b'*')) {
            let word = printable(word);
            let part = if self.prefix { "prefix" } else { "key" };
            return Some(format!("the * in '{word}' is part of the {part}, not a wildcard"));
        }
        if is_single && key.ends_with(b"/") {
            return Some(format!(
                "this applies only to the key '{shown}' itself: for the keys under it, use {} --prefix",
                shell_bytes(&key)
            ));
        }
        if self.prefix { wide_prefix_warning(&key) } else { None }
    }

    fn of_empty(&self) -> Result<(Vec<u8>, Vec<u8>)> {
        let (key, end) = self.of_one(NUL.to_vec())?;
        let whole = self.prefix || self.from_key;
        Ok((key, if whole { NUL.to_vec() } else { end }))
    }

    fn of_one(&self, key: Vec<u8>) -> Result<(Vec<u8>, Vec<u8>)> {
        let range = match (self.prefix, self.from_key) {
            (true, true) => {
                return Err(Error::usage("--prefix cannot be used with --from-key"));
            }
            (true, false) => KeyRange::prefix(key),
            (false, true) => KeyRange::from_key(key),
            (false, false) => KeyRange::single(key),
        };
        Ok((range.key().to_vec(), range.end().unwrap_or_default().to_vec()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn range(words: &str) -> Option<(Vec<u8>, Vec<u8>)> {
        let has = |flag| words.split(' ').any(|word| word == flag);
        let mut keys = words.split(' ').filter(|word| !word.starts_with("--"));
        let mut key = || keys.next().map(|key| OsString::from(key.trim_matches('\'')));
        let options = PermissionOptions {
            key: key().unwrap(),
            range_end: key(),
            prefix: has("--prefix"),
            from_key: has("--from-key"),
        };
        options.range("").ok()
    }

    #[test]
    fn ranges_are_those_of_etcdctl() {
        let of = |words, key: &[u8], end: &[u8]| {
            let expected = Some((key.to_vec(), end.to_vec()));
            assert_eq!(range(words), expected, "{words}");
        };
        of("k", b"k", b"");
        of("k ''", b"k", b"");
        of("a b", b"a", b"b");
        of("p/ --prefix", b"p/", b"p0");
        of("k --from-key", b"k", b"\0");
        of("''", b"\0", b"");
        of("'' --prefix", b"\0", b"\0");
        of("'' --from-key", b"\0", b"\0");
    }

    #[test]
    fn contradictions_are_refused() {
        for words in
            ["k --prefix --from-key", "'' --prefix --from-key", "a b --prefix", "a b --from-key"]
        {
            assert_eq!(range(words), None, "{words}");
        }
        assert_eq!(range("'' z"), None);
    }
}
