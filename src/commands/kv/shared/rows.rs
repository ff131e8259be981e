//! The lists of `ls`, `tree` and `du`, which may be as long as the keyspace.

use std::io::{self, Write};

use etcdtool_client::base::printable;
use etcdtool_kubernetes::KeyNames;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Cell, Header, List, Table, Text};

/// A row of a list.
pub trait Row: Sized + 'static {
    /// Options of the plain text and the table.
    type Style: Copy + Default;

    /// The row in JSON and YAML.
    fn view(&self) -> impl Serialize;

    fn plain(&self, style: Self::Style, out: &mut Text<'_>) -> io::Result<()>;

    /// The names of the columns of the plain text, if it has several.
    fn heading(_style: Self::Style) -> Option<String> {
        None
    }

    fn table<'r>(style: Self::Style, rows: impl IntoIterator<Item = &'r Self>) -> Table;
}

/// A table of keys with these columns, and with one for the names of Kubernetes objects if there
/// are any.
pub(crate) fn table_of_keys(headings: &[&'static str], names: Option<KeyNames>) -> Table {
    let mut headings = headings.to_vec();
    if names.is_some() {
        headings.push("KUBERNETES");
    }
    Table::new(&headings).if_empty("no keys")
}

/// The last cell of a row of [`table_of_keys`].
pub(crate) fn name_cell(key: &[u8], names: Option<KeyNames>) -> Option<Cell> {
    let name = names?.arguments(key).unwrap_or_default();
    Some(Cell::unwrapped(printable(name.as_bytes())))
}

/// The column width for keys that are followed by an object name. Rows are streamed, so a longer
/// key just shifts its name.
const KEY_WIDTH: usize = 48;

/// Writes the name of a Kubernetes object after its key.
pub(crate) fn write_name(
    out: &mut Text<'_>,
    key: &[u8],
    names: Option<KeyNames>,
) -> io::Result<()> {
    let Some(name) = names.and_then(|names| names.arguments(key)) else {
        return Ok(());
    };
    let padding = KEY_WIDTH.saturating_sub(printable(key).chars().count());
    write!(out, "{:padding$}  {}", "", printable(name.as_bytes()))
}

/// A list without its rows, which are written as they arrive.
#[derive(Debug, Serialize)]
#[serde(bound = "")]
pub struct Rows<R: Row> {
    pub header: Header,
    entries: [(); 0],
    #[serde(skip)]
    style: R::Style,
}

impl<R: Row> Rows<R> {
    pub fn new(style: R::Style) -> Self {
        Self { header: Header::default(), entries: [], style }
    }
}

/// The output of a command that lists a keyspace.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "RowsDocument")]
pub struct RowsDocument<V> {
    /// Response header.
    header: Header,
    /// The rows, in their order.
    entries: Vec<V>,
}

impl<R: Row> List for Rows<R> {
    const ITEMS: &'static str = "entries";
    type Item<'i> = &'i R;

    fn view(&self, row: Self::Item<'_>) -> impl Serialize {
        row.view()
    }

    fn plain(&self, row: &R, out: &mut Text<'_>) -> io::Result<()> {
        row.plain(self.style, out)
    }

    fn heading(&self) -> Option<String> {
        R::heading(self.style)
    }

    fn table<'i>(&self, rows: impl IntoIterator<Item = &'i R>) -> Table {
        R::table(self.style, rows)
    }
}
