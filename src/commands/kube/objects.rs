//! Kubernetes objects, as YAML documents, JSON or a table.

use std::io::{self, Write};

use anyhow::Context as _;
use etcdtool_client::Result;
use etcdtool_client::base::yaml;
use etcdtool_client::base::{shell_word, time};
use kube_objects::{ObjectName, metadata_time};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

use super::options::FilterOptions;
use crate::output::{
    Auto, Cell, Lines, List, Output, Printer, ShowList, Table, Text, View, readable_size, table,
};
use crate::settings::Format;
use crate::settings::options::OutputChoice;

/// An object of `kube get` or `kube restore`.
#[derive(Clone, Copy, Debug)]
pub struct KubeObject<'a> {
    pub name: &'a ObjectName,
    /// Null for an object that cannot be decoded, which only a table or a list of names can show.
    pub json: &'a Value,
    pub size: usize,
    pub revision: i64,
}

/// A list of objects in the form of Kubernetes.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct KubeGetOutput {
    /// Always `v1`.
    api_version: &'static str,
    /// Always `List`.
    kind: &'static str,
    /// The objects, as the API server returns them.
    items: Vec<Value>,
    /// `-o name`: without namespaces, as kubectl prints it.
    #[serde(skip)]
    names_only: bool,
    /// Whether the table has the namespaces. Without `-A`, they only repeat the command line.
    #[serde(skip)]
    shows_namespaces: bool,
}

impl List for KubeGetOutput {
    const AUTO: Auto = Auto::Table;
    const ITEMS: &'static str = "items";
    type Item<'i> = KubeObject<'i>;

    fn view(&self, item: Self::Item<'_>) -> impl Serialize {
        item.json
    }

    /// Writes arguments that name the object, also for kubectl.
    fn plain(&self, item: KubeObject<'_>, out: &mut Text<'_>) -> io::Result<()> {
        let name = item.name.to_string();
        write!(out, "{}", shell_word(&name))?;
        if !self.names_only
            && let Some(namespace) = &item.name.namespace
        {
            write!(out, " -n {}", shell_word(namespace))?;
        }
        writeln!(out)
    }

    fn table<'i>(&self, items: impl IntoIterator<Item = KubeObject<'i>>) -> Table {
        let mut header = vec!["NAME", "AGE", "SIZE", "REVISION"];
        if self.shows_namespaces {
            header.insert(0, "NAMESPACE");
        }

        let now = time::now();
        let mut table = Table::new(&header);
        for item in items {
            let created = metadata_time(item.json, "creationTimestamp");
            let mut cells = vec![
                Cell::from(item.name),
                created.map_or_else(|| "".into(), |created| Cell::seconds((now - created).max(0))),
                readable_size(item.size as u64).into(),
                item.revision.into(),
            ];
            if self.shows_namespaces {
                cells.insert(0, item.name.namespace.as_deref().unwrap_or_default().into());
            }
            table.row(cells);
        }

        if self.shows_namespaces {
            table = table.optional("NAMESPACE");
        }
        table.if_empty("no objects").expendable(["REVISION", "SIZE", "AGE"])
    }
}

/// The only object of an output.
struct Single<'a>(&'a Value);

impl View for Single<'_> {
    fn view(&self) -> &Value {
        self.0
    }
}

impl Output for Single<'_> {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.write_all(yaml::of_json(self.0)?.as_bytes())
    }

    fn table(&self) -> Table {
        table!("" => yaml::of_json(self.0).unwrap_or_default())
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.line(self.0)
    }
}

/// Writes objects as they arrive.
pub struct ShowObjects<'a>(Form<'a>);

enum Form<'a> {
    /// YAML documents, written so that all parsers interpret them the same way.
    Documents {
        printer: &'a mut Printer,
        has_begun: bool,
    },
    Single(&'a mut Printer),
    List(Box<ShowList<'a, KubeGetOutput>>, KubeGetOutput),
}

impl<'a> ShowObjects<'a> {
    /// Prints one named object directly, not wrapped in a list.
    pub(super) fn single(printer: &'a mut Printer, filter: &FilterOptions) -> Result<Self> {
        match printer.format() {
            Format::Ours(OutputChoice::Json | OutputChoice::Jsonl) => {
                Ok(Self(Form::Single(printer)))
            }
            _ => Self::documents(printer, filter),
        }
    }

    /// Prints objects with their full content, as YAML by default.
    pub(super) fn documents(printer: &'a mut Printer, filter: &FilterOptions) -> Result<Self> {
        match printer.format() {
            Format::Ours(OutputChoice::Auto | OutputChoice::Plain) => {
                Ok(Self(Form::Documents { printer, has_begun: false }))
            }
            _ => Self::list(printer, filter),
        }
    }

    /// Prints a list of objects: by default a table on a terminal, and names in a pipe.
    pub(super) fn list(printer: &'a mut Printer, filter: &FilterOptions) -> Result<Self> {
        if printer.format() == Format::Ours(OutputChoice::Yaml) {
            return Ok(Self(Form::Documents { printer, has_begun: false }));
        }

        let output = KubeGetOutput {
            api_version: "v1",
            kind: "List",
            items: Vec::new(),
            names_only: printer.format() == Format::Ours(OutputChoice::Name),
            shows_namespaces: filter.has_all_namespaces() || printer.is_wide(),
        };
        let mut show = if output.names_only { printer.plain_list()? } else { printer.list()? };
        show.begin(&output)?;
        Ok(Self(Form::List(Box::new(show), output)))
    }

    /// Whether each object is written with its content.
    pub fn has_content(&self) -> bool {
        match &self.0 {
            Form::List(show, _) => show.is_structured(),
            _ => true,
        }
    }

    pub fn object(&mut self, object: KubeObject<'_>) -> Result<()> {
        match &mut self.0 {
            Form::Documents { printer, has_begun } => {
                let separator = if *has_begun { "---\n" } else { "" };
                *has_begun = true;
                let text = yaml::of_json(object.json).context("writing YAML failed")?;
                printer.chunk(format!("{separator}{text}").as_bytes())
            }
            Form::Single(printer) => printer.print(&Single(object.json)),
            Form::List(show, output) => show.item(output, object),
        }
    }

    pub fn end(self) -> Result<()> {
        match self.0 {
            Form::List(show, output) => show.end(&output),
            _ => Ok(()),
        }
    }
}
