//! Lists that are too long to hold in memory: written item by item in every format.

use std::io::{self, Write};
use std::marker::PhantomData;

use etcdtool_client::Result;
use serde::Serialize;

use super::drawing::LongTable;
use super::failed_write::Written;
use super::printer::decided;
use super::{Auto, Lines, Printer, Table, Text, json, yaml};
use crate::settings::Format;
use crate::settings::options::{OutputChoice, WriteOut};

/// A list output whose items are not stored but written as they arrive. JSON and YAML still show it
/// as one document.
pub trait List: Serialize {
    /// The meaning of `-o auto`.
    const AUTO: Auto = Auto::Plain;
    /// The formats that etcdctl's `-w` has for this command; none if etcdctl has no such command.
    const WRITE_OUT: &'static [WriteOut] = &[];
    /// The name of the field with the items, which is empty in the list itself.
    const ITEMS: &'static str;
    type Item<'i>: Copy;

    /// An item of the document.
    fn view(&self, item: Self::Item<'_>) -> impl Serialize;

    /// Writes an item as plain text.
    fn plain(&self, item: Self::Item<'_>, out: &mut Text<'_>) -> io::Result<()>;

    /// A table of these items.
    fn table<'i>(&self, items: impl IntoIterator<Item = Self::Item<'i>>) -> Table;

    /// The line above the first item in plain text on a terminal.
    fn heading(&self) -> Option<String> {
        None
    }

    /// Writes a part in one of etcdctl's formats; nothing if etcdctl has no such list.
    fn write_out(
        &self,
        _format: WriteOut,
        _part: ListPart<Self::Item<'_>>,
        _out: &mut Text<'_>,
    ) -> io::Result<()> {
        Ok(())
    }
}

/// A part of a list in etcdctl's formats.
pub enum ListPart<T> {
    Begin,
    Item { item: T, is_first: bool },
    End { is_empty: bool },
}

/// Writes a list.
pub struct ShowList<'a, L> {
    output: &'a mut Printer,
    /// The resolved format; never `auto`.
    format: Format,
    items: usize,
    table: Option<LongTable>,
    list: PhantomData<L>,
}

impl Printer {
    /// Prepares to write a long list item by item. Fails if the command lacks the format.
    pub fn list<L: List>(&mut self) -> Result<ShowList<'_, L>> {
        self.check_write_out(L::WRITE_OUT)?;
        let format = match self.format {
            Format::Ours(choice) => {
                Format::Ours(decided(choice, L::AUTO, self.has_terminal_layout()))
            }
            format => format,
        };
        Ok(ShowList { output: self, format, items: 0, table: None, list: PhantomData })
    }
}

impl Printer {
    /// Like `list`, but forces a table. With `--hex` the format is left unchanged, because tables
    /// cannot show hex.
    pub fn table_list<L: List>(&mut self) -> Result<ShowList<'_, L>> {
        if !self.hex {
            self.format = Format::Ours(OutputChoice::Table);
        }
        self.list()
    }

    /// Like `list`, but forces plain text.
    pub fn plain_list<L: List>(&mut self) -> Result<ShowList<'_, L>> {
        self.format = Format::Ours(OutputChoice::Plain);
        self.list()
    }
}

impl<L: List> ShowList<'_, L> {
    /// Whether the items are written in one of etcdctl's formats.
    pub fn is_etcdctls(&self) -> bool {
        matches!(self.format, Format::Etcdctl(_))
    }

    /// Whether the items are written as JSON or YAML.
    pub fn is_structured(&self) -> bool {
        use OutputChoice::{Json, Jsonl, Yaml};
        matches!(self.format, Format::Ours(Json | Jsonl | Yaml))
    }

    /// Writes the text before the items.
    pub fn begin(&mut self, list: &L) -> Result<()> {
        let style = self.output.table_style();
        let out = &mut self.output.out;
        let written = match self.format {
            Format::Etcdctl(format) => {
                let text = &mut Text::new(out, self.output.hex);
                list.write_out(format, ListPart::Begin, text)
            }
            Format::Ours(OutputChoice::Json) => json::list_begin(out, list, L::ITEMS),
            Format::Ours(OutputChoice::Yaml) => yaml::list_begin(out, list, L::ITEMS),
            Format::Ours(OutputChoice::Table) => {
                self.table = Some(LongTable::new(list.table(None), style));
                Ok(())
            }
            Format::Ours(_) => Ok(()),
        };
        self.output.record(Written::Part, written)
    }

    /// Writes the next item into the buffer.
    pub fn item(&mut self, list: &L, item: L::Item<'_>) -> Result<()> {
        let written = self.write_item(list, item);
        self.output.record(Written::Part, written)
    }

    fn write_item(&mut self, list: &L, item: L::Item<'_>) -> io::Result<()> {
        let is_first = self.items == 0;
        self.items += 1;
        if let Some(table) = &mut self.table {
            return table.add(list.table([item]), &mut self.output.out);
        }

        let hex = self.output.hex;
        let is_terminal = self.output.has_terminal_layout();
        let audience = self.output.audience();
        let decodes = self.output.decodes();
        let color = self.output.color && is_terminal;
        let out = &mut self.output.out;

        match self.format {
            Format::Etcdctl(format) => {
                let part = ListPart::Item { item, is_first };
                list.write_out(format, part, &mut Text::new(out, hex))
            }
            Format::Ours(OutputChoice::Json) => json::list_item(out, &list.view(item), is_first),
            Format::Ours(OutputChoice::Yaml) => yaml::list_item(out, &list.view(item), is_first),
            Format::Ours(OutputChoice::Jsonl) => Lines(out).list_item(&list.view(item)),
            Format::Ours(_) => {
                let mut text =
                    Text::new(out, hex).in_color(color).decoding(decodes).read_by(audience);
                if is_first
                    && is_terminal
                    && let Some(heading) = list.heading()
                {
                    text.heading(&heading)?;
                }
                list.plain(item, &mut text)
            }
        }
    }

    /// Shows the items so far, even if a table would rather wait for more rows to choose its
    /// columns.
    pub fn flush(&mut self) -> Result<()> {
        let out = &mut self.output.out;
        let flushed = match &mut self.table {
            Some(table) => table.flush(out),
            None => out.flush(),
        };
        self.output.record(Written::Part, flushed)
    }

    /// Writes the text after the items, and flushes.
    pub fn end(self, list: &L) -> Result<()> {
        let is_empty = self.items == 0;
        if let Some(table) = self.table {
            let out = &mut self.output.out;
            let written = table.end(out).and_then(|()| out.flush());
            return self.output.record(Written::LastPart, written);
        }
        let out = &mut self.output.out;
        let written = match self.format {
            Format::Etcdctl(format) => {
                let text = &mut Text::new(out, self.output.hex);
                list.write_out(format, ListPart::End { is_empty }, text)
            }
            Format::Ours(OutputChoice::Json) => json::list_end(out, list, L::ITEMS, is_empty),
            Format::Ours(OutputChoice::Yaml) => yaml::list_end(out, list, L::ITEMS, is_empty),
            Format::Ours(_) => Ok(()),
        };
        let flushed = written.and_then(|()| out.flush());
        self.output.record(Written::LastPart, flushed)
    }
}
