//! Changed fields of objects: the output of `kube diff` and `kube log`.

use std::fmt;
use std::io::{self, Write};

use kube_objects::{FieldChange, Manager, ObjectName};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

use crate::output::{List, Output, Table, Text, Tone, table};

/// Values with more characters than this are truncated.
const MAX_SHOWN: usize = 80;
/// The number of fields that a line of `kube log` names.
const MAX_FIELDS: usize = 4;

/// A field that differs.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ChangedField {
    /// Path of the field, for example `spec.template.spec.containers[web].image`.
    field: String,
    /// Old value; null if the field is new. The data and annotations of secrets are hidden. A
    /// reordered list has the names of its items.
    old: Option<Value>,
    /// New value; null if the field was removed.
    new: Option<Value>,
}

impl From<FieldChange> for ChangedField {
    fn from(FieldChange { field, old, new }: FieldChange) -> Self {
        Self { field, old, new }
    }
}

impl ChangedField {
    /// The field with both values. Of long texts, only the lines that differ are shown.
    fn line(&self) -> String {
        let (old, new) = match (&self.old, &self.new) {
            (Some(Value::String(old)), Some(Value::String(new))) => {
                let (old, new) = differing_lines(old, new);
                (Some(Value::from(old)), Some(Value::from(new)))
            }
            (old, new) => (old.clone(), new.clone()),
        };
        format!("{}: {} -> {}", self.field, shown(old.as_ref()), shown(new.as_ref()))
    }
}

fn differing_lines(old: &str, new: &str) -> (String, String) {
    let mut old: Vec<_> = old.split('\n').collect();
    let mut new: Vec<_> = new.split('\n').collect();
    let is_equal = |(old, new): &(&&str, &&str)| old == new;
    let ends = old.iter().rev().zip(new.iter().rev()).take_while(is_equal).count();
    // Keep at least one line, so that a removed line is not shown as an empty string.
    let ends = ends.min(old.len() - 1).min(new.len() - 1);
    old.truncate(old.len() - ends);
    new.truncate(new.len() - ends);
    let starts = old.iter().zip(&new).take_while(is_equal).count();
    let starts = starts.min(old.len() - 1).min(new.len() - 1);
    (old.split_off(starts).join("\n"), new.split_off(starts).join("\n"))
}

fn shown(value: Option<&Value>) -> String {
    let text = match value {
        None => return "(none)".to_owned(),
        Some(Value::String(text)) if !text.is_empty() && !text.contains(char::is_control) => {
            text.clone()
        }
        Some(value) => value.to_string(),
    };
    match text.char_indices().nth(MAX_SHOWN) {
        Some((end, _)) => format!("{}...", text.get(..end).unwrap_or_default()),
        None => text,
    }
}

/// How an object differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ObjectChange {
    /// Only the new source has the object.
    Added,
    /// Only the old source has the object.
    Removed,
    /// Fields differ.
    Changed,
}

/// The names of an object.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct ObjectNames {
    /// Kind in lower case with its group, for example `deployment.apps`.
    kind: String,
    /// Namespace; null for cluster-scoped objects.
    namespace: Option<String>,
    /// Name.
    name: String,
}

impl From<ObjectName> for ObjectNames {
    fn from(name: ObjectName) -> Self {
        Self { kind: name.kind, namespace: name.namespace, name: name.name }
    }
}

/// Formats the names as kubectl arguments: `configmap/colors -n shop`.
impl fmt::Display for ObjectNames {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind, self.name)?;
        let namespace = self.namespace.as_ref();
        namespace.map_or(Ok(()), |namespace| write!(f, " -n {namespace}"))
    }
}

/// An object that differs. `kube diff` writes a list of these, in the order of the keys.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeDiffOutput {
    /// Kind of the difference.
    pub change: ObjectChange,
    #[serde(flatten)]
    object: ObjectNames,
    /// The fields that differ; empty unless `change` is `changed`.
    fields: Vec<ChangedField>,
}

impl KubeDiffOutput {
    pub fn new(change: ObjectChange, name: ObjectName, fields: Vec<FieldChange>) -> Self {
        Self {
            change,
            object: name.into(),
            fields: fields.into_iter().map(ChangedField::from).collect(),
        }
    }

    fn lines(&self) -> Vec<String> {
        self.fields.iter().map(ChangedField::line).collect()
    }
}

impl Output for KubeDiffOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let (sign, tone) = match self.change {
            ObjectChange::Added => ('+', Tone::Good),
            ObjectChange::Removed => ('-', Tone::Bad),
            ObjectChange::Changed => ('~', Tone::Plain),
        };
        out.in_tone(tone, |out| write!(out, "{sign} {}", self.object))?;
        out.write_all(b"\n")?;
        self.lines().iter().try_for_each(|line| writeln!(out, "    {line}"))
    }

    fn table(&self) -> Table {
        table!(
            "CHANGE" => format!("{:?}", self.change),
            "OBJECT" => self.object.to_string(),
            "FIELDS" => self.lines().join("\n"),
        )
    }
}

/// A version of an object, and the program that wrote it.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LoggedChange {
    #[serde(flatten)]
    pub object: ObjectNames,
    /// Kind of the change.
    pub change: Logged,
    /// Time of the write, as in `metadata.managedFields` or when `backup follow` received it; null
    /// if it is unknown.
    pub time: Option<String>,
    /// Program that wrote the object; null if it is unknown.
    pub manager: Option<String>,
    /// Revision of the write; null for writes before the oldest known version.
    pub revision: Option<i64>,
    /// With `--wal`, the index of the write's entry in the log. Its revision is then null if the
    /// log does not determine it.
    pub index: Option<u64>,
    /// With `--wal`, whether etcd may have refused the write.
    pub undecided: bool,
    /// The fields. Those that were `set` have no values here.
    pub fields: Vec<ChangedField>,
}

/// The kind of a change in the history of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Logged {
    /// The program has set these fields before the oldest known version or in it.
    Set,
    /// The fields have changed.
    Changed,
    /// An object with the same name has replaced the deleted one.
    Recreated,
    /// The object was deleted.
    Deleted,
}

impl LoggedChange {
    pub fn deletion(object: ObjectNames, revision: Option<i64>) -> Self {
        Self {
            object,
            change: Logged::Deleted,
            time: None,
            manager: None,
            revision,
            index: None,
            undecided: false,
            fields: Vec::new(),
        }
    }

    /// A row with the fields that a field manager wrote last.
    pub fn set(object: ObjectNames, manager: Manager) -> Self {
        let fields =
            manager.fields.into_iter().map(|field| ChangedField { field, old: None, new: None });
        Self {
            object,
            change: Logged::Set,
            time: manager.time,
            manager: Some(manager.name),
            revision: None,
            index: None,
            undecided: false,
            fields: fields.collect(),
        }
    }

    /// The rows for an object's oldest known version. If that version is a WAL write, `entry` is
    /// its index and there is at least one row.
    pub fn first(object: &ObjectNames, managers: Vec<Manager>, entry: Option<i64>) -> Vec<Self> {
        let set = |manager| Self { revision: entry, ..Self::set(object.clone(), manager) };
        let mut changes: Vec<_> = managers.into_iter().map(set).collect();
        if changes.is_empty() && entry.is_some() {
            changes.push(Self { change: Logged::Set, ..Self::deletion(object.clone(), entry) });
        }
        changes
    }

    fn lines(&self) -> Vec<String> {
        let prefix = if self.undecided { "(undecided) " } else { "" };
        self.descriptions().into_iter().map(|line| format!("{prefix}{line}")).collect()
    }

    fn descriptions(&self) -> Vec<String> {
        let mut lines = match self.change {
            Logged::Set if self.fields.is_empty() && self.manager.is_none() => {
                vec!["written".to_owned()]
            }
            Logged::Set => {
                let names = self.fields.iter().map(|field| field.field.as_str());
                let mut text =
                    format!("set {}", names.take(MAX_FIELDS).collect::<Vec<_>>().join(", "));
                if let more @ 1.. = self.fields.len().saturating_sub(MAX_FIELDS) {
                    text += &format!(" and {more} more");
                }
                return vec![text];
            }
            Logged::Changed => Vec::new(),
            Logged::Recreated => vec!["created again".to_owned()],
            Logged::Deleted => vec!["deleted".to_owned()],
        };
        lines.extend(self.fields.iter().map(ChangedField::line));
        lines
    }
}

/// The output of `kube log`: the changes of one or more objects, the oldest first.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeLogOutput {
    /// The changes, the oldest first.
    changes: Vec<LoggedChange>,
    /// Whether the lines name the object.
    #[serde(skip)]
    has_objects: bool,
    /// Whether the changes are from a log.
    #[serde(skip)]
    has_indexes: bool,
}

impl KubeLogOutput {
    pub fn new(has_objects: bool, has_indexes: bool) -> Self {
        Self { changes: Vec::new(), has_objects, has_indexes }
    }
}

impl List for KubeLogOutput {
    const ITEMS: &'static str = "changes";
    type Item<'i> = &'i LoggedChange;

    fn view(&self, item: Self::Item<'_>) -> impl Serialize {
        item
    }

    fn plain(&self, item: &LoggedChange, out: &mut Text<'_>) -> io::Result<()> {
        let time = item.time.as_deref().unwrap_or("-");
        let manager = item.manager.as_deref().unwrap_or("-");
        let object = if self.has_objects { format!("{}  ", item.object) } else { String::new() };
        item.lines()
            .into_iter()
            .try_for_each(|line| writeln!(out, "{time:20}  {manager}  {object}{line}"))
    }

    fn table<'i>(&self, items: impl IntoIterator<Item = &'i LoggedChange>) -> Table {
        if self.has_indexes {
            return table!(items, |item| {
                "TIME" => item.time.as_deref().unwrap_or_default(),
                "MANAGER" => item.manager.as_deref().unwrap_or_default(),
                "OBJECT" => item.object.to_string(),
                "INDEX" => item.index.map(|index| index.to_string()).unwrap_or_default(),
                "CHANGE" => item.lines().join("\n"),
            })
            .if_empty("no changes");
        }
        let table = table!(items, |item| {
            "TIME" => item.time.as_deref().unwrap_or_default(),
            "MANAGER" => item.manager.as_deref().unwrap_or_default(),
            "OBJECT" => item.object.to_string(),
            "REVISION" => item.revision.map(|revision| revision.to_string()).unwrap_or_default(),
            "CHANGE" => item.lines().join("\n"),
        })
        .if_empty("no changes");
        table.expendable(["REVISION"])
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn values_are_shown_in_one_short_line() {
        let line = |old: Value, new: Value| {
            let change = ChangedField {
                field: "a".to_owned(),
                old: Some(old).filter(|it| !it.is_null()),
                new: Some(new).filter(|it| !it.is_null()),
            };
            change.line()
        };
        assert_eq!(line(json!("blue"), json!("green")), "a: blue -> green");
        assert_eq!(line(json!(null), json!({"b": 1})), r#"a: (none) -> {"b":1}"#);
        assert_eq!(line(json!("x\ny: 1\nz\n"), json!("x\ny: 2\nz\n")), "a: y: 1 -> y: 2");
        assert_eq!(line(json!("x\ny"), json!("x")), r#"a: "x\ny" -> x"#);
        assert!(line(json!("x".repeat(900)), json!("")).ends_with("xxx... -> \"\""));
    }
}
