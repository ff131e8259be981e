//! Parses the file of `auth apply`. Errors never quote a value other than a role name, because it
//! may be a misplaced password.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::{nearest, printable, yaml};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::records::{Content, Field, Node};

use crate::{
    Access, Definitions, Keys, PasswordSource, Permissions, ROOT, TEMPORARY, User, add_permission,
};

/// The error message starts with the line number.
type Result<T> = std::result::Result<T, String>;

const USER_FIELDS: [&str; 5] =
    ["roles", "password_file", "password_env", "password_hash", "no_password"];
const KEYS_FIELDS: [&str; 9] = [
    "prefix",
    "key",
    "from",
    "to",
    "all",
    "prefix_base64",
    "key_base64",
    "from_base64",
    "to_base64",
];

pub struct AuthFile {
    pub definitions: Definitions,
    /// `roles` or `users`, if the file lacks it or has nothing after its name.
    pub missing_section: Option<&'static str>,
}

/// Checks the content of a file, for the fuzz target.
pub fn check_file(text: &str) -> Result<()> {
    AuthFile::parse(text).map(drop)
}

impl AuthFile {
    pub fn parse(text: &str) -> Result<Self> {
        let root = Node::parse(text).map_err(|error| error.to_string())?;
        let sections = fields(&root, "the file", &["roles", "users"])?;
        let section = |name: &str| {
            let found = sections.iter().find(|(field, _)| *field == name);
            found.map(|(_, node)| *node).filter(|node| !node.is_null())
        };
        let roles = section("roles");
        let users = section("users");
        let missing_section = match (roles, users) {
            (None, None) => return Err(at(&root, "the file has neither roles nor users")),
            (None, _) => Some("roles"),
            (_, None) => Some("users"),
            _ => None,
        };
        let mut definitions = Definitions::default();
        for (name, node) in named(roles, "roles")? {
            definitions.roles.insert(name.to_owned(), role(name, node)?);
        }
        for (name, node) in named(users, "users")? {
            let user = user(node, &definitions)?;
            definitions.users.insert(name.to_owned(), user);
        }
        Ok(Self { definitions, missing_section })
    }
}

fn role(name: &str, node: &Node) -> Result<Permissions> {
    if name.starts_with(TEMPORARY) {
        let reason = format!("names that begin with {TEMPORARY} are reserved");
        return Err(at(node, &reason));
    }
    let mut permissions = Permissions::new();
    for (field, list) in fields(node, "a role", &Access::ALL.map(Access::name))? {
        for access in Access::ALL.into_iter().filter(|access| access.name() == field) {
            for item in items(list, field)? {
                add_permission(&mut permissions, keys(item)?, access);
            }
        }
    }
    if name == ROOT && !permissions.is_empty() {
        let reason = "the root role always has all permissions: remove the listed permissions, or use another name";
        return Err(at(node, reason));
    }
    Ok(permissions)
}

fn keys(node: &Node) -> Result<Keys> {
    const FORMS: &str = "a permission must be {prefix: TEXT}, {key: TEXT}, {from: TEXT}, {from: TEXT, to: TEXT} or {all: true}";
    if !matches!(node.content, Content::Map(_)) {
        return Err(at(node, FORMS));
    }
    let mut parts = Vec::new();
    for (field, value) in fields(node, "a permission", &KEYS_FIELDS)? {
        parts.push(match field.strip_suffix("_base64") {
            Some(name) => {
                let decoded = STANDARD.decode(bytes(value, field)?);
                (name, decoded.map_err(|_| at(value, "invalid base64"))?)
            }
            None => (field, bytes(value, field)?.to_vec()),
        });
    }
    parts.sort();
    let range = match parts.as_slice() {
        [("all", value)] if yaml::boolean(value) == Some(true) => KeyRange::prefix(""),
        [("prefix", prefix)] => KeyRange::prefix(prefix.clone()),
        [("key", key)] => KeyRange::single(key.clone()),
        [("from", key)] => KeyRange::from_key(key.clone()),
        [("from", key), ("to", end)] if key < end => KeyRange::between(key.clone(), end.clone()),
        [("from", _), ("to", _)] => return Err(at(node, "'to' must be after 'from'")),
        _ => return Err(at(node, FORMS)),
    };
    Ok(Keys { key: range.key().to_vec(), end: range.end().unwrap_or_default().to_vec() })
}

fn user(node: &Node, file: &Definitions) -> Result<User> {
    let mut user = User { line: node.line, ..User::default() };
    for (field, value) in fields(node, "a user", &USER_FIELDS)? {
        if field == "roles" {
            for item in items(value, field)? {
                user.roles.insert(known_role(item, file)?);
            }
            continue;
        }
        let source = match (field, text(value, field)?) {
            ("password_file", path) => PasswordSource::File(path.into()),
            ("password_env", name) => PasswordSource::Variable(name.to_owned()),
            ("password_hash", hash) if is_bcrypt(hash) => PasswordSource::Hash(hash.into()),
            ("password_hash", _) => return Err(at(value, "password_hash is not a bcrypt hash")),
            (_, text) => match yaml::boolean(text.as_bytes()) {
                Some(true) => PasswordSource::NoPassword,
                Some(false) => continue,
                None => return Err(at(value, "no_password must be true or false")),
            },
        };
        if user.password.replace(source).is_some() {
            return Err(at(value, "the user has more than one password source"));
        }
    }
    Ok(user)
}

fn known_role(node: &Node, file: &Definitions) -> Result<String> {
    let name = text(node, "the name of a role")?;
    if name == ROOT || file.roles.contains_key(name) {
        return Ok(name.to_owned());
    }
    let advice = match nearest(name, file.roles.keys()) {
        Some(meant) => format!("did you mean '{}'?", printable(meant.as_bytes())),
        None => "define it under 'roles' with all its permissions: an existing role loses any permission that is not in the file".to_owned(),
    };
    let name = printable(name.as_bytes());
    Err(at(node, &format!("unknown role '{name}': {advice}")))
}

/// Whether the text is a bcrypt hash such as `$2a$10$` plus 53 characters. etcd would store any
/// text, and logging in would then fail.
fn is_bcrypt(hash: &str) -> bool {
    let is_digit = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'/');
    let parts: Vec<_> = hash.split('$').collect();
    match parts.as_slice() {
        ["", "2" | "2a" | "2b" | "2x" | "2y", cost, digits] => {
            let has_cost = cost.len() == 2 && matches!(cost.parse::<u8>(), Ok(4..=31));
            has_cost && digits.len() == 53 && digits.bytes().all(is_digit)
        }
        _ => false,
    }
}

fn at(node: &Node, reason: &str) -> String {
    format!("line {}: {reason}", node.line)
}

fn entries<'a>(node: &'a Node, what: &str) -> Result<&'a [Field]> {
    match &node.content {
        Content::Null => Ok(&[]),
        Content::Map(fields) => Ok(fields),
        _ => Err(at(node, &format!("{what} must be a map: NAME: VALUE"))),
    }
}

/// The users or the roles with their names.
fn named<'a>(section: Option<&'a Node>, what: &str) -> Result<Vec<(&'a str, &'a Node)>> {
    let Some(section) = section else {
        return Ok(Vec::new());
    };
    entries(section, what)?
        .iter()
        .map(|Field { name, value }| match str::from_utf8(name) {
            Ok("") => Err(at(value, "the name is empty")),
            Ok(name) => Ok((name, value)),
            Err(_) => Err(at(value, "the name is not UTF-8 text")),
        })
        .collect()
}

/// The fields of a map, which must be among the known ones.
fn fields<'a>(
    node: &'a Node,
    what: &str,
    known: &[&'static str],
) -> Result<Vec<(&'static str, &'a Node)>> {
    let mut found = Vec::new();
    for Field { name, value } in entries(node, what)? {
        let Some(field) = known.iter().find(|field| field.as_bytes() == name) else {
            // Cut the name at a separator, because without a space after the colon it includes the
            // value, which may be a password.
            let name = String::from_utf8_lossy(name);
            let name = name.split([':', '=', ' ', '$']).next().unwrap_or_default();
            let name = printable(name.as_bytes());
            let known = known.join(", ");
            let reason = format!("unknown field '{name}': {what} has the fields {known}");
            return Err(at(value, &reason));
        };
        found.push((*field, value));
    }
    Ok(found)
}

fn items<'a>(node: &'a Node, what: &str) -> Result<&'a [Node]> {
    match &node.content {
        Content::Null => Ok(&[]),
        Content::List(items) => Ok(items),
        _ => Err(at(node, &format!("{what} must be a list"))),
    }
}

/// The bytes of a scalar. An empty value is rejected, so that an unset template variable cannot
/// grant access to all keys.
fn bytes<'a>(node: &'a Node, what: &str) -> Result<&'a [u8]> {
    match &node.content {
        Content::Text(bytes) if !bytes.is_empty() => Ok(bytes),
        Content::List(_) | Content::Map(_) => {
            Err(at(node, &format!("{what} must be a single value")))
        }
        _ if what == "prefix" => Err(at(node, "prefix is empty: for all keys, write 'all: true'")),
        _ => Err(at(node, &format!("{what} is empty"))),
    }
}

fn text<'a>(node: &'a Node, what: &str) -> Result<&'a str> {
    str::from_utf8(bytes(node, what)?).map_err(|_| at(node, &format!("{what} is not UTF-8 text")))
}

#[cfg(test)]
mod tests;
