//! The document that `auth export` writes and `auth apply` reads.

use std::collections::BTreeMap;
use std::io::{self, Write};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_auth::scope::Scope;
use etcdtool_auth::{Access, Definitions, Keys, PasswordSource, Permissions, User};
use etcdtool_client::base::{printable, yaml};
use schemars::JsonSchema;
use secrecy::{ExposeSecret, SecretString};
use serde::{Serialize, Serializer};

use crate::commands::auth::role::output::Permission;
use crate::output::{Output, Table, Text, table};

/// The output of `auth export`, which `auth apply` reads.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AuthExportOutput {
    /// The roles by name. Each has lists of keys for `read`, `write` and `readwrite`, unless they
    /// are empty.
    roles: BTreeMap<String, BTreeMap<&'static str, Vec<ExportedKeys>>>,
    /// The users by name.
    users: BTreeMap<String, ExportedUser>,
}

/// The keys of a permission: `prefix`, `key`, `from`, `from` and `to`, or `all`. The name of a
/// field ends with `_base64` if its key is not UTF-8.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(transparent)]
struct ExportedKeys {
    fields: BTreeMap<String, KeysValue>,
    #[serde(skip)]
    description: String,
}

/// A key, or `true` for `all`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(untagged)]
enum KeysValue {
    /// A key as text or in base64.
    Key(String),
    /// Always true.
    All(bool),
}

/// A user.
#[derive(Debug, Serialize, JsonSchema)]
struct ExportedUser {
    /// Names of the roles.
    roles: Vec<String>,
    /// True for a user without a password; only a backup shows that.
    #[serde(skip_serializing_if = "Option::is_none")]
    no_password: Option<bool>,
    /// The bcrypt hash; only in the file of --with-passwords.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "exposed")]
    #[schemars(with = "Option<String>")]
    password_hash: Option<SecretString>,
}

fn exposed<S: Serializer>(hash: &Option<SecretString>, serializer: S) -> Result<S::Ok, S::Error> {
    let hash: Option<&str> = hash.as_ref().map(ExposeSecret::expose_secret);
    hash.serialize(serializer)
}

impl ExportedKeys {
    fn new(Keys { key, end }: &Keys, access: Access) -> Self {
        let field = |name: &str, bytes: &[u8]| match str::from_utf8(bytes) {
            Ok(text) => (name.to_owned(), KeysValue::Key(text.to_owned())),
            Err(_) => (format!("{name}_base64"), KeysValue::Key(STANDARD.encode(bytes))),
        };
        let fields = match Scope::of(key, end) {
            Scope::All => [("all".to_owned(), KeysValue::All(true))].into(),
            Scope::Key => [field("key", key)].into(),
            Scope::Prefix => [field("prefix", key)].into(),
            Scope::FromKey => [field("from", key)].into(),
            Scope::Range => [field("from", key), field("to", end)].into(),
        };
        Self {
            fields,
            description: Permission::new(access.permission_type().into(), key, end).to_string(),
        }
    }
}

impl AuthExportOutput {
    pub(super) fn new(definitions: &Definitions, with_hashes: bool) -> Self {
        let role = |permissions: &Permissions| {
            let mut lists = BTreeMap::<_, Vec<_>>::new();
            for (keys, access) in permissions {
                let list = lists.entry(access.name()).or_default();
                list.push(ExportedKeys::new(keys, *access));
            }
            lists
        };
        let user = |user: &User| ExportedUser {
            roles: user.roles.iter().cloned().collect(),
            no_password: matches!(user.password, Some(PasswordSource::NoPassword)).then_some(true),
            password_hash: match &user.password {
                Some(PasswordSource::Hash(hash)) if with_hashes => Some(hash.clone()),
                _ => None,
            },
        };
        Self {
            roles: definitions.roles.iter().map(|(name, it)| (name.clone(), role(it))).collect(),
            users: definitions.users.iter().map(|(name, it)| (name.clone(), user(it))).collect(),
        }
    }

    pub(super) fn yaml(&self) -> io::Result<String> {
        yaml::of_json(&serde_json::to_value(self)?)
    }
}

impl Output for AuthExportOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.write_all(self.yaml()?.as_bytes())
    }

    fn table(&self) -> Table {
        let shown = |name: &String| printable(name.as_bytes()).into_owned();
        let roles = self.roles.iter().map(|(name, lists)| {
            let permissions = lists.values().flatten().map(|it| it.description.clone());
            ("role", name, permissions.collect::<Vec<_>>())
        });
        let users = self
            .users
            .iter()
            .map(|(name, it)| ("user", name, it.roles.iter().map(shown).collect()));
        table!(roles.chain(users), |(kind, name, granted)| {
            "KIND" => kind,
            "NAME" => shown(name),
            "GRANTED" => granted.join(", "),
        })
        .if_empty("no users and no roles")
    }
}
