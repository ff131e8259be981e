//! Parses the config file, and reports each mistake with its line.

use std::fmt;
use std::ops::Range;

use etcdtool_client::base::golang::{boolean, list};
use etcdtool_client::base::nearest;
use etcdtool_client::base::printable;
use toml_edit::{Array, Document, InlineTable, Item, TableLike, Value as TomlValue};

use super::{CONTEXTS, CURRENT_CONTEXT};
use crate::settings::table::{self, Kind, Setting, setting_named, settings};
use crate::settings::values::size;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Config {
    /// `current-context` with its line.
    pub current: Option<(String, usize)>,
    /// In the order of the file.
    pub contexts: Vec<NamedContext>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NamedContext {
    pub name: String,
    pub line: usize,
    /// In the order of the file.
    pub settings: Vec<Entry>,
}

/// A key of a context with its value, which has been checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub key: &'static str,
    /// The items of a list, `FROM=TO` for each pair of a map, or the only value.
    pub items: Vec<String>,
    pub line: usize,
}

/// A mistake in a config file. Never includes a value, because that could be a misplaced secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The line number, starting at 1.
    pub line: usize,
    pub reason: String,
    pub hint: Option<String>,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.reason)
    }
}

impl NamedContext {
    pub fn get(&self, key: &Setting) -> Option<&Entry> {
        self.settings.iter().find(|entry| entry.key == key.name)
    }

    pub fn text(&self, key: &Setting) -> Option<String> {
        self.get(key).map(Entry::text)
    }

    /// Whether each write must be confirmed by typing the context's name.
    pub fn is_protected(&self) -> bool {
        self.text(table::PROTECTED).as_deref() == Some("true")
    }
}

impl Entry {
    /// The value as the flag of that name takes it.
    pub fn text(&self) -> String {
        let is_command = self.key.ends_with("-command");
        self.items.join(if is_command { " " } else { "," })
    }

    /// The value as TOML.
    pub fn toml(&self) -> String {
        setting_named(self.key)
            .map(|setting| to_toml(setting, &self.items).to_string())
            .unwrap_or_default()
    }
}

/// Reads the text of a config file.
///
/// # Errors
/// The first mistake.
pub fn parse(text: &str) -> Result<Config, Mistake> {
    let line_ends: Vec<_> = text.match_indices('\n').collect();
    let line_at = |span: Option<Range<usize>>| {
        let start = span.map_or(0, |span| span.start);
        line_ends.partition_point(|(end, _)| *end < start) + 1
    };
    let line_of =
        |table: &dyn TableLike, name: &str| line_at(table.key(name).and_then(|key| key.span()));

    let document = Document::parse(text).map_err(|error| {
        let reason = error.message().trim_end().replace('\n', "; ");
        mistake(line_at(error.span()), reason)
    })?;

    let mut config = Config::default();
    let root = document.as_table();
    for (name, item) in root.iter() {
        let line = line_of(root, name);
        match name {
            CURRENT_CONTEXT => match item.as_str().filter(|name| !name.is_empty()) {
                Some(current) => config.current = Some((current.to_owned(), line)),
                None => {
                    return Err(mistake(
                        line,
                        format!("{name}: expected the name of a context in quotes"),
                    ));
                }
            },
            CONTEXTS => {
                let expected = format!("{name}: expected tables such as [{CONTEXTS}.NAME]");
                let contexts =
                    item.as_table_like().ok_or_else(|| mistake(line, expected.clone()))?;
                for (name, item) in contexts.iter() {
                    let line = line_of(contexts, name);
                    check_name(name).map_err(|reason| mistake(line, reason))?;
                    let table =
                        item.as_table_like().ok_or_else(|| mistake(line, expected.clone()))?;
                    let settings = table
                        .iter()
                        .map(|(name, item)| entry(name, item, line_of(table, name)))
                        .collect::<Result<Vec<_>, _>>()?;
                    check_together(&settings)?;
                    let name = name.to_owned();
                    config.contexts.push(NamedContext { name, line, settings });
                }
            }
            _ => {
                let reason =
                    format!("there is no key '{}' outside of contexts", printable(name.as_bytes()));
                let hint = match nearest(name, [CURRENT_CONTEXT, CONTEXTS]) {
                    Some(near) => format!("did you mean {near}?"),
                    None => format!("the keys are {CURRENT_CONTEXT} and [{CONTEXTS}.NAME]"),
                };
                return Err(Mistake { line, reason, hint: Some(hint) });
            }
        }
    }
    Ok(config)
}

fn mistake(line: usize, reason: impl Into<String>) -> Mistake {
    Mistake { line, reason: reason.into(), hint: None }
}

/// Settings that are not allowed in a context, each with a hint on what to use instead.
const INSTEAD: &[(&Setting, &str)] = &[
    (
        table::PASSWORD,
        "passwords cannot be stored in the config file: set password-file or password-command, or type the password when prompted",
    ),
    (
        table::KEY_PASSPHRASE,
        "passphrases cannot be stored in the config file: set key-passphrase-file or key-passphrase-command",
    ),
    (table::AUTH_JWT_TOKEN, "tokens cannot be stored in the config file: set auth-jwt-token-file"),
    (table::PASSWORD_STDIN, "pass --password-stdin on the command line"),
];

/// Looks up a context key by name. The error holds a reason and a hint.
pub fn key(name: &str) -> Result<&'static Setting, (String, String)> {
    let keys = || settings().filter(|setting| setting.sources.config_file);
    if let Some(key) = keys().find(|key| key.name == name) {
        return Ok(key);
    }
    if let Some((_, instead)) = INSTEAD.iter().find(|(known, _)| known.name == name) {
        return Err((format!("'{name}' cannot be set in a context"), (*instead).to_owned()));
    }
    // Normalize first, because environment variables and Go programs use underscores or capitals.
    let spelled = name.replace('_', "-").to_lowercase();
    let hint = match nearest(&spelled, keys().map(|key| key.name)) {
        Some(near) => format!("did you mean {near}?"),
        None => {
            let names: Vec<_> = keys().map(|key| key.name).collect();
            format!("the keys are {}", names.join(", "))
        }
    };
    Err((format!("there is no key '{}'", printable(name.as_bytes())), hint))
}

fn entry(name: &str, item: &Item, line: usize) -> Result<Entry, Mistake> {
    let setting = key(name).map_err(|(reason, hint)| Mistake { line, reason, hint: Some(hint) })?;
    let items = from_toml(setting, item)
        .ok_or_else(|| format!("expected {}", in_toml(setting.kind)))
        .and_then(|items| check(setting, items))
        .map_err(|reason| mistake(line, format!("{name}: {reason}")))?;
    Ok(Entry { key: setting.name, items, line })
}

/// Describes the expected TOML syntax, for error messages.
fn in_toml(kind: Kind) -> &'static str {
    match kind {
        Kind::Switch => "true or false, without quotes",
        Kind::Bytes | Kind::Count => "a number, without quotes",
        Kind::Endpoints => r#"endpoints, for example ["a:2379", "b:2379"]"#,
        Kind::Command => {
            r#"a program and its arguments, for example ["pass", "show", "etcd"]; they are not run through a shell"#
        }
        Kind::EndpointMap => {
            r#"a table of addresses, for example { "10.0.0.1:2379" = "127.0.0.1:12379" }"#
        }
        _ => "a quoted string",
    }
}

fn from_toml(setting: &Setting, item: &Item) -> Option<Vec<String>> {
    let strings = |array: &Array| {
        array.iter().map(|item| Some(item.as_str()?.to_owned())).collect::<Option<Vec<_>>>()
    };
    match setting.kind {
        Kind::Switch => Some(vec![item.as_bool()?.to_string()]),
        Kind::Bytes | Kind::Count => Some(vec![item.as_integer()?.to_string()]),
        Kind::Endpoints if item.is_str() => Some(split(item.as_str()?)),
        Kind::Endpoints | Kind::Command => strings(item.as_array()?),
        Kind::EndpointMap => {
            let pairs = item.as_table_like()?.iter().map(|(from, to)| {
                let to = to.as_str()?;
                // Refuse `,` and `=`, because the flag syntax uses them as separators.
                let is_plain = !from.contains([',', '=']) && !to.contains([',', '=']);
                is_plain.then(|| format!("{from}={to}"))
            });
            pairs.collect()
        }
        _ => Some(vec![item.as_str()?.to_owned()]),
    }
}

fn split(list: &str) -> Vec<String> {
    list::items(list)
        .into_iter()
        .map(|item| item.trim().to_owned())
        .filter(|item| !item.is_empty())
        .collect()
}

fn check(setting: &Setting, items: Vec<String>) -> Result<Vec<String>, String> {
    let is_list = matches!(setting.kind, Kind::Endpoints | Kind::Command);
    if is_list && items.first().is_none_or(String::is_empty) {
        return Err(format!("expected {}", in_toml(setting.kind)));
    }
    // Skip the check for commands, because a program's argument may be empty.
    if !matches!(setting.kind, Kind::Command) {
        items.iter().try_for_each(|item| setting.check_in_file(item))?;
    }
    Ok(items)
}

/// Converts a value from flag syntax to TOML.
///
/// # Errors
/// The reason, if the config file cannot have that value.
pub(super) fn text_to_toml(setting: &Setting, text: &str) -> Result<TomlValue, String> {
    let items = match setting.kind {
        Kind::Endpoints | Kind::EndpointMap => split(text),
        Kind::Command if text.starts_with('[') => {
            let value = text.parse::<TomlValue>().ok();
            let value = value.and_then(|value| from_toml(setting, &Item::Value(value)));
            value.ok_or_else(|| format!("expected {}", in_toml(setting.kind)))?
        }
        Kind::Command => text.split_whitespace().map(str::to_owned).collect(),
        _ => vec![text.to_owned()],
    };
    Ok(to_toml(setting, &check(setting, items)?))
}

fn to_toml(setting: &Setting, items: &[String]) -> TomlValue {
    let first = items.first().map_or("", String::as_str);
    match setting.kind {
        Kind::Switch => (boolean::parse(first) == Some(true)).into(),
        Kind::Bytes | Kind::Count => size(first, false).unwrap_or_default().into(),
        Kind::Endpoints | Kind::Command => TomlValue::Array(items.iter().collect()),
        Kind::EndpointMap => {
            let pairs = items
                .iter()
                .filter_map(|pair| pair.split_once('='))
                .map(|(from, to)| (from, TomlValue::from(to)));
            TomlValue::InlineTable(pairs.collect::<InlineTable>())
        }
        _ => first.into(),
    }
}

/// Keys that exclude each other, and keys that need another one.
const EXCLUSIVE: &[(&Setting, &Setting)] = &[
    (table::ENDPOINTS, table::DISCOVERY_SRV),
    (table::PASSWORD_FILE, table::PASSWORD_COMMAND),
    (table::KEY_PASSPHRASE_FILE, table::KEY_PASSPHRASE_COMMAND),
    (table::USER, table::AUTH_JWT_TOKEN_FILE),
    (table::OUTPUT, table::WRITE_OUT),
];
const NEEDS: &[(&Setting, &Setting)] = &[
    (table::PASSWORD_FILE, table::USER),
    (table::PASSWORD_COMMAND, table::USER),
    (table::PASSWORD_COMMAND_TIMEOUT, table::PASSWORD_COMMAND),
    (table::CERT, table::KEY),
    (table::KEY, table::CERT),
    (table::KEY_PASSPHRASE_COMMAND_TIMEOUT, table::KEY_PASSPHRASE_COMMAND),
    (table::DISCOVERY_SRV_NAME, table::DISCOVERY_SRV),
];

fn check_together(entries: &[Entry]) -> Result<(), Mistake> {
    let get = |key: &Setting| entries.iter().find(|entry| entry.key == key.name);
    for (one, other) in EXCLUSIVE {
        if let (Some(a), Some(b)) = (get(one), get(other)) {
            let reason = format!(
                "{} and {} cannot be used in the same context: choose one",
                one.name, other.name
            );
            return Err(mistake(a.line.max(b.line), reason));
        }
    }
    for (one, other) in NEEDS {
        if let (Some(entry), None) = (get(one), get(other)) {
            let reason =
                format!("{} has no effect without {} in the same context", one.name, other.name);
            return Err(mistake(entry.line, reason));
        }
    }
    Ok(())
}

/// Checks that `name` is a valid context name.
pub fn check_name(name: &str) -> std::result::Result<(), String> {
    if name.is_empty() {
        return Err("a context needs a name".to_owned());
    }
    if name.trim() != name || name.chars().any(char::is_control) {
        let name = printable(name.as_bytes());
        return Err(format!(
            "'{name}' is not a valid name for a context: remove control characters and spaces around it"
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests;
