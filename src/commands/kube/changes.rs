//! Changed fields of objects: the output of `kube diff` and `kube log`.

use std::fmt;
use std::io::{self, Write};

use etcdtool_client::base::some_of;
use kube_objects::{FieldChange, Manager, ObjectName};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;
use unicode_width::UnicodeWidthStr;

use super::excerpts;
use super::screen::Screen;
use crate::output::{Cell, List, Output, Table, Text, Tone, table};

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
    /// The field with both values, in plain text.
    fn line(&self) -> String {
        let [old, new] = excerpts::plain([self.old.as_ref(), self.new.as_ref()]);
        format!("{}: {old} -> {new}", self.field)
    }

    fn lines(&self, screen: Option<&Screen>) -> Vec<String> {
        match screen {
            Some(screen) => screen.field(&self.field, [self.old.as_ref(), self.new.as_ref()]),
            None => vec![self.line()],
        }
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
    /// The fields as text.
    #[serde(skip)]
    lines: Vec<String>,
}

impl KubeDiffOutput {
    pub fn new(change: ObjectChange, name: ObjectName, fields: Vec<FieldChange>) -> Self {
        Self {
            change,
            object: name.into(),
            fields: fields.into_iter().map(ChangedField::from).collect(),
            lines: Vec::new(),
        }
    }

    /// Adds the text of the fields, for a terminal if there is a `screen`.
    pub(super) fn fitted(self, screen: Option<&Screen>) -> Self {
        let lines = self.fields.iter().flat_map(|field| field.lines(screen)).collect();
        Self { lines, ..self }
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
        self.lines.iter().try_for_each(|line| writeln!(out, "    {line}"))
    }

    fn table(&self) -> Table {
        table!(
            "CHANGE" => format!("{:?}", self.change),
            "OBJECT" => self.object.to_string(),
            "FIELDS" => self.lines.join("\n"),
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

    fn lines(&self, screen: Option<&Screen>) -> Vec<String> {
        let mut lines = match (self.summary(screen), screen) {
            (Some(summary), Some(screen)) => screen.wrapped(&summary),
            (summary, _) => Vec::from_iter(summary),
        };
        if self.change != Logged::Set {
            lines.extend(self.fields.iter().flat_map(|field| field.lines(screen)));
        }

        if self.undecided && screen.is_some() {
            lines.insert(0, "(undecided)".to_owned());
        } else if self.undecided {
            lines.iter_mut().for_each(|line| line.insert_str(0, "(undecided) "));
        }
        lines
    }

    /// The text before the changed values.
    fn summary(&self, screen: Option<&Screen>) -> Option<String> {
        match self.change {
            Logged::Set if self.fields.is_empty() && self.manager.is_none() => {
                Some("written".to_owned())
            }
            Logged::Set => {
                let limit =
                    if screen.is_some_and(Screen::is_wide) { usize::MAX } else { MAX_FIELDS };
                let names = self.fields.iter().take(limit).map(|it| &it.field);
                Some(format!("set {}", some_of(names, self.fields.len())))
            }
            Logged::Changed => None,
            Logged::Recreated => Some("recreated".to_owned()),
            Logged::Deleted => Some("deleted".to_owned()),
        }
    }
}

/// What the command line of `kube log` selects, and the output need not repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    Object,
    Namespace,
    Cluster,
}

/// The output of `kube log`: the changes of one or more objects, the oldest first.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeLogOutput {
    /// The changes, the oldest first.
    changes: Vec<LoggedChange>,
    #[serde(skip)]
    scope: Scope,
    /// Whether the changes are from a log.
    #[serde(skip)]
    has_indexes: bool,
    #[serde(skip)]
    pub(super) screen: Option<Screen>,
}

impl KubeLogOutput {
    pub(super) fn new(scope: Scope, has_indexes: bool, screen: Option<Screen>) -> Self {
        Self { changes: Vec::new(), scope, has_indexes, screen }
    }

    /// Whether the output is fitted into a terminal.
    fn is_compact(&self) -> bool {
        self.screen.as_ref().is_some_and(|screen| !screen.is_wide())
    }

    fn name(&self, object: &ObjectNames) -> String {
        if self.is_compact() && self.scope == Scope::Namespace {
            return format!("{}/{}", object.kind, object.name);
        }
        object.to_string()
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
        let mut headline = format!("{time:20}  {manager}");
        if self.scope != Scope::Object {
            headline += &format!("  {}", self.name(&item.object));
        }

        let lines = item.lines(self.screen.as_ref());
        let fits = |line: &str| headline.width() + 2 + line.width() <= out.columns();
        if self.screen.is_none() || matches!(lines.as_slice(), [line] if fits(line)) {
            return lines.iter().try_for_each(|line| writeln!(out, "{headline}  {line}"));
        }
        writeln!(out, "{headline}")?;
        lines.iter().try_for_each(|line| writeln!(out, "    {line}"))
    }

    fn table<'i>(&self, items: impl IntoIterator<Item = &'i LoggedChange>) -> Table {
        let has_objects = self.scope != Scope::Object || !self.is_compact();
        let mut header = vec!["TIME", "MANAGER"];
        if has_objects {
            header.push("OBJECT");
        }
        header.extend([if self.has_indexes { "INDEX" } else { "REVISION" }, "CHANGE"]);

        let mut table = Table::new(&header);
        for item in items {
            let mut cells = vec![
                Cell::from(item.time.as_deref().unwrap_or_default()),
                Cell::unwrapped(item.manager.as_deref().unwrap_or_default()).essential(true),
            ];
            if has_objects {
                cells.push(Cell::unwrapped(self.name(&item.object)));
            }
            let number =
                if self.has_indexes { item.index.map(u64::cast_signed) } else { item.revision };
            cells.push(number.map(|it| it.to_string()).unwrap_or_default().into());
            // Like a command, a change keeps its lines, and moves below a row that is too wide.
            cells.push(Cell::command(item.lines(self.screen.as_ref()).join("\n")));
            table.row(cells);
        }
        table.if_empty("no changes").expendable(["CHANGE", "MANAGER", "TIME"])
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
