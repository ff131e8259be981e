//! `ls`: lists keys and directories.

use std::io::{self, Write};

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::lease;
use etcdtool_client::{Error, Result};
use etcdtool_keys::keyspace::{Cursor, KeyInfo, Levels, Listed, Store, list};
use etcdtool_keys::{Scan, ScanOptions};
use etcdtool_kubernetes::KeyNames;
use schemars::JsonSchema;
use serde::Serialize;

use super::shared::levels::{Fetch, LevelsOptions};
use super::shared::missing;
use super::shared::rows::{Row, name_cell, table_of_keys, write_name};
use super::shared::show::ShowRows;
use crate::output::key_value::Key;
use crate::output::{Cell, Printer, Table, Text, readable_size};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{FilterOptions, OutputChoice, SourceOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool ls                          # the first level of all keys
  etcdtool ls jobs/ -l
  etcdtool ls jobs/ -r -0 | xargs -0 -n 1 etcdtool get
  etcdtool ls app. --separator .
  etcdtool ls -r --match '**/tls.*'
  etcdtool ls jobs/ --at '2 hours ago' --backups /var/backups/etcd

Keys that share a prefix up to the next separator are shown as one line with that prefix.
A key named jobs/ is listed under the prefix jobs/. Large prefixes are not
read completely. Exits with code 0 even if there are no keys under PREFIX.";

/// List keys, one level at a time
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct LsArgs {
    #[command(flatten)]
    levels: LevelsOptions,
    #[command(flatten)]
    filter: FilterOptions,
    /// List all keys under the prefix, instead of one level
    #[arg(short, long)]
    recursive: bool,
    /// Show the last revision, version, lease and value size of each key
    #[arg(short, long)]
    long: bool,
    /// End every line with a NUL byte instead of a newline
    #[arg(short = '0', long)]
    null: bool,
}

impl LsArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.levels.source
    }

    fn has_sizes(&self) -> bool {
        self.long || self.filter.needs_values()
    }

    fn check_format(&self, printer: &mut Printer) -> Result<()> {
        let plain = [Format::Ours(OutputChoice::Auto), Format::Ours(OutputChoice::Plain)];
        if self.null && !plain.contains(&printer.requested_format()) {
            return Err(Error::usage("--null is for plain output: remove -o and -w"));
        }
        Ok(())
    }
}

pub async fn run(args: &LsArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    args.check_format(printer)?;
    if args.null {
        printer.allow_controls();
    }

    let levels = args.levels.levels()?;
    // Fetch the values if leases are shown, because etcd 3.7 returns leases only together with
    // them.
    let needs_values = args.has_sizes() || printer.shows_fields();
    let fetch = if needs_values { Fetch::KeysAndValues } else { Fetch::KeysOnly };
    let (source, request) = args.levels.open(fetch, cx).await?;

    let names = if args.null { None } else { args.levels.names(&source, printer, cx).await };
    let style = ListStyle { long: args.long, null: args.null, names };
    let is_table = printer.audience().is_person_with(&[OutputChoice::Table])
        || (args.long && printer.audience().is_person_with(&[OutputChoice::Auto]));
    let has_sizes = args.has_sizes() || is_table;
    let show =
        if is_table { ShowRows::as_table(style, printer)? } else { ShowRows::new(style, printer)? };

    let timeout = cx.command_timeout();
    let is_empty = if args.recursive {
        let scan = Scan::start(source, request, ScanOptions::new(timeout)).await?;
        let scan = scan.filtered(&args.filter.patterns(), 0).with_progress(cx.reporter());
        all(has_sizes, scan, show).await?
    } else {
        let store = Store::open(source, request, timeout).await?;
        let store = store.filtered(&args.filter.patterns(), cx.reporter());
        one_level(has_sizes, &levels, store, show).await?
    };
    if is_empty {
        missing::mention_double_star(&args.filter, cx);
    }
    Ok(Outcome::DONE)
}

/// Shows the keys and prefixes of one level. Returns whether there were none.
async fn one_level(
    has_sizes: bool,
    levels: &Levels,
    store: Store,
    mut show: ShowRows<'_, Listed>,
) -> Result<bool> {
    show.begin(*store.header())?;
    let mut cursor = Cursor::new(store);
    let mut is_empty = true;
    let show_row = |mut listed| {
        is_empty = false;
        if !has_sizes && let Listed::Key(entry) = &mut listed {
            entry.size = None;
        }
        show.row(listed)
    };
    list(&mut cursor, levels, show_row).await?;
    show.end().map(|()| is_empty)
}

/// Shows the keys of all levels. Returns whether there were none.
async fn all(has_sizes: bool, mut scan: Scan, mut show: ShowRows<'_, Listed>) -> Result<bool> {
    show.begin(*scan.header())?;
    while let Some(chunk) = scan.next().await? {
        for pair in chunk.pairs() {
            show.row(Listed::Key(KeyInfo::new(&pair?, has_sizes)))?;
        }
    }
    show.end().map(|()| scan.keys() == 0)
}

#[derive(Clone, Copy, Debug, Default)]
pub struct ListStyle {
    /// `-l`: the key's metadata before the key.
    pub long: bool,
    /// `-0`: a NUL instead of a line break.
    pub null: bool,
    /// The names of Kubernetes objects, for a terminal.
    pub names: Option<KeyNames>,
}

/// A key or a directory.
#[derive(Serialize, JsonSchema)]
pub struct LsDocument<'a> {
    /// Kind of the entry.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Revision of the key's last write; null for a directory.
    mod_revision: Option<i64>,
    /// Number of writes since the key was created; null for a directory.
    version: Option<i64>,
    /// ID of the attached lease, in hex.
    lease: Option<String>,
    /// Size of the value, in bytes; with `-l` or `--grep` only.
    size: Option<u64>,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// A key.
    Key,
    /// The common prefix of several keys, up to and including the separator.
    Directory,
}

fn name_of(row: &Listed) -> &Vec<u8> {
    match row {
        Listed::Key(entry) => &entry.key,
        Listed::Directory(name) => name,
    }
}

/// Revision, version, lease and size, as far as they are known.
fn details_of(row: &Listed) -> [Option<String>; 4] {
    let view = row.view();
    [
        view.mod_revision.map(|revision| revision.to_string()),
        view.version.map(|version| version.to_string()),
        view.lease,
        view.size.map(|size| size.to_string()),
    ]
}

impl Row for Listed {
    type Style = ListStyle;

    fn view(&self) -> LsDocument<'_> {
        let (kind, entry) = match self {
            Self::Key(entry) => (Kind::Key, Some(entry)),
            Self::Directory(_) => (Kind::Directory, None),
        };
        let lease = entry.map(|entry| entry.lease).filter(|lease| *lease != 0);
        LsDocument {
            kind,
            key: name_of(self).into(),
            mod_revision: entry.map(|entry| entry.mod_revision),
            version: entry.map(|entry| entry.version),
            lease: lease.map(lease::hex_id),
            size: entry.and_then(|entry| entry.size),
        }
    }

    fn plain(&self, style: ListStyle, out: &mut Text<'_>) -> io::Result<()> {
        if style.long {
            let details = details_of(self);
            let [revision, version, lease, size] =
                details.each_ref().map(|it| it.as_deref().unwrap_or("-"));
            write!(out, "{revision:>10} {version:>7} {lease:>16} {size:>10} ")?;
        }
        out.key(name_of(self))?;
        write_name(out, name_of(self), style.names)?;
        out.write_all(if style.null { b"\0" } else { b"\n" })
    }

    fn heading(style: ListStyle) -> Option<String> {
        if !style.long || style.null {
            return None;
        }
        Some(format!("{:>10} {:>7} {:>16} {:>10} KEY", "MODIFIED", "VERSION", "LEASE", "SIZE"))
    }

    fn table<'r>(style: ListStyle, rows: impl IntoIterator<Item = &'r Self>) -> Table {
        let mut table = table_of_keys(&["KEY", "REV", "VERSION", "LEASE", "SIZE"], style.names);
        for row in rows {
            let [revision, version, lease, _] = details_of(row);
            let size = row.view().size.map(readable_size);
            let cells = [
                Cell::key(name_of(row)),
                Cell::from(revision.unwrap_or_default()),
                Cell::from(version.unwrap_or_default()),
                Cell::from(lease.unwrap_or_default()),
                Cell::from(size.unwrap_or_default()),
            ];
            table.row(cells.into_iter().chain(name_cell(name_of(row), style.names)));
        }
        let names = style.names.map(|_| "KUBERNETES");
        table.expendable(names.into_iter().chain(["VERSION", "LEASE", "REV"]))
    }
}
