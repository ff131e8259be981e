//! Settings in YAML or JSON: etcd's config file, manifests, Compose files, and the config files of
//! kubeadm, k3s and others.

use etcdtool_client::base::yaml;
use serde_json::{Map, Value};

use super::{EtcdSettings, Form};

/// The maximum depth of embedded documents, such as a config file in a ConfigMap. Deeper text is
/// read as plain words.
const MAX_DEPTH: usize = 3;
/// The keys whose names and values become flags: `extraArgs` for kubeadm, Talos and k0s, and
/// `extra_args` for RKE.
const EXTRA_FLAGS: [&str; 2] = ["extraArgs", "extra_args"];
/// The keys with which k3s and RKE2 pass arguments to etcd.
const PASSED: [&str; 2] = ["etcd-arg", "etcd-arg+"];

/// Whether a text with this first line is YAML or JSON. The keys of all these formats begin in
/// lower case.
pub(super) fn begins_with(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let key = word.strip_suffix(':').map(|it| it.trim_matches(['"', '\'']));
    let is_list = |rest: &str| rest.trim().is_empty() || rest.trim().starts_with(['{', '"']);
    matches!(word, "---" | "%YAML" | "-")
        || word.starts_with('{')
        || line.strip_prefix('[').is_some_and(is_list)
        || key.is_some_and(|key| key.starts_with(char::is_lowercase) && !key.contains('='))
}

/// The position of a value within a document.
#[derive(Clone, Copy)]
struct Position {
    /// The number of documents around this one.
    depth: usize,
    /// Whether the value is at the top level, where etcd reads its config keys.
    is_top: bool,
    /// Whether the value is nested under the key `etcd`. This matters because other components also
    /// have `extraArgs`.
    is_of_etcd: bool,
}

impl EtcdSettings {
    pub(super) fn add_documents(&mut self, text: &str, depth: usize) -> Result<(), String> {
        if depth > MAX_DEPTH {
            return Err("it is nested too deeply".to_owned());
        }
        let position = Position { depth, is_top: true, is_of_etcd: false };
        for document in yaml::documents(text, usize::MAX)? {
            self.add_value(&document, position);
        }
        Ok(())
    }

    fn add_value(&mut self, value: &Value, position: Position) {
        let below = Position { is_top: false, ..position };
        match value {
            Value::Object(map) => self.add_map(map, position),
            Value::Array(list) => {
                // Scan the items together, because a flag's value can be the next item.
                let (lines, others): (Vec<_>, Vec<_>) = list.iter().partition(|it| is_line(it));
                self.add_script(&lines.into_iter().map(text_of).collect::<Vec<_>>().join("\n"));
                for item in others {
                    self.add_value(item, below);
                }
            }
            // Ignore an unknown format, because a string can hold any text.
            Value::String(text) if !is_line(value) => drop(self.add_text(text, position.depth + 1)),
            _ => self.add_script(&text_of(value)),
        }
    }

    fn add_map(&mut self, map: &Map<String, Value>, position: Position) {
        if let Some((name, value)) = named_value(map) {
            self.add_variable(name, &value);
            if map.contains_key("value") {
                self.add_if_distinct(name, &value);
            }
        }
        for (key, value) in map {
            if PASSED.contains(&key.as_str()) {
                for item in items(value).iter().map(text_of) {
                    for argument in item.split([',', ' ']) {
                        self.add_passed(argument);
                    }
                }
            } else if EXTRA_FLAGS.contains(&key.as_str())
                && (position.is_top || position.is_of_etcd)
            {
                self.add_extra_flags(value);
            } else {
                if key == "configMapRef"
                    && let Some(name) = value.get("name")
                {
                    self.include(&format!("the ConfigMap {}", text_of(name)));
                }
                if key == "env_file" {
                    for file in items(value) {
                        self.include(&text_of(file));
                    }
                }
                self.add_key(key, &text_of(value), position.is_top);
                let below = Position {
                    is_top: false,
                    is_of_etcd: position.is_of_etcd || key == "etcd",
                    ..position
                };
                self.add_value(value, below);
            }
        }
    }

    /// Adds a map of flags, or a list of names with values, or of whole flags.
    fn add_extra_flags(&mut self, flags: &Value) {
        let list = items(flags);
        let words: Vec<_> = list.iter().filter_map(Value::as_str).collect();
        self.add_script(&words.join("\n"));
        for map in list.iter().filter_map(Value::as_object) {
            let pairs = match named_value(map) {
                Some(pair) if flags.is_array() => vec![pair],
                _ => map.iter().map(|(key, it)| (key.as_str(), text_of(it))).collect(),
            };
            for (written, value) in pairs {
                self.add(written, written.trim_start_matches('-'), &value, Form::Flag);
            }
        }
    }
}

/// The pair in a map with `name` and `value`, as in the `env` of a container.
fn named_value(map: &Map<String, Value>) -> Option<(&str, String)> {
    let value = map.get("value").map(text_of).unwrap_or_default();
    Some((map.get("name")?.as_str()?, value))
}

/// The items of a list, or else the value itself.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

fn is_line(value: &Value) -> bool {
    !value.is_object() && !value.is_array() && !value.as_str().is_some_and(|it| it.contains('\n'))
}

/// The text of a scalar; empty for a map or a list.
fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
        _ => String::new(),
    }
}
