//! `tree`: keys drawn as a tree.

use std::io::{self, Write};

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, printable};
use etcdtool_keys::keyspace::{Cursor, Store, TreeLine, draw};
use etcdtool_kubernetes::KeyNames;
use schemars::JsonSchema;
use serde::Serialize;

use super::shared::levels::{Fetch, LevelsOptions};
use super::shared::rows::Row;
use super::shared::show::ShowRows;
use crate::output::key_value::Key;
use crate::output::{Cell, Printer, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::SourceOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool tree
  etcdtool tree /registry/ --depth 2
  etcdtool tree app. --separator . -o jsonl

Prefixes end with the separator and show how many keys they contain. A key that is equal to its
prefix is shown as \"\".

The server counts large prefixes, with one call for each. --depth avoids that for prefixes
that are not shown.";

/// Show keys as a tree
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TreeArgs {
    #[command(flatten)]
    levels: LevelsOptions,
    /// Show N levels, and only the number of keys below them [default: all]
    #[arg(long, value_name = "N")]
    depth: Option<usize>,
}

impl TreeArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.levels.source
    }
}

pub async fn run(args: &TreeArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let levels = args.levels.levels()?;
    let (source, request) = args.levels.open(Fetch::KeysOnly, cx).await?;
    let names = args.levels.names(&source, printer, cx).await;
    let mut show = ShowRows::new(names, printer)?;
    let store = Store::open(source, request, cx.command_timeout()).await?;
    show.begin(*store.header())?;
    let mut cursor = Cursor::new(store);
    draw(&mut cursor, &levels, args.depth, |node| show.row(node.clone())).await?;
    show.end()?;
    Ok(Outcome::DONE)
}

/// A node of the tree.
#[derive(Serialize, JsonSchema)]
pub struct TreeDocument<'a> {
    /// Depth in the tree; 0 for the root.
    depth: usize,
    /// Kind of the node.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Number of keys in the node.
    keys: u64,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// A key.
    Key,
    /// The common prefix of several keys, up to and including the separator. The root is the PREFIX
    /// argument.
    Directory,
}

/// The lines that connect the node to its parents, and the part of its name that its parent does
/// not show.
fn label(node: &TreeLine) -> String {
    let own = printable(node.name.get(node.known..).unwrap_or_default());
    let Some((has_next, parents)) = node.followed.split_last() else {
        return if own.is_empty() { ".".to_owned() } else { own.into_owned() };
    };
    let parents = parents.iter().map(|has_next| if *has_next { "│   " } else { "    " });
    let branch = if *has_next { "├── " } else { "└── " };
    let own = if own.is_empty() { "\"\"" } else { &own };
    parents.chain([branch, own]).collect()
}

impl Row for TreeLine {
    type Style = Option<KeyNames>;

    fn view(&self) -> TreeDocument<'_> {
        TreeDocument {
            depth: self.followed.len(),
            kind: if self.is_directory { Kind::Directory } else { Kind::Key },
            key: (&self.name).into(),
            keys: self.keys,
        }
    }

    fn plain(&self, names: Option<KeyNames>, out: &mut Text<'_>) -> io::Result<()> {
        if !self.is_directory {
            return writeln!(out, "{}", label(self));
        }
        write!(out, "{} ({})", label(self), self.keys)?;
        if let Some(kind) = names.and_then(|names| names.kind(&self.name)) {
            write!(out, " {}", printable(kind.as_bytes()))?;
        }
        writeln!(out)
    }

    fn table<'r>(_: Self::Style, rows: impl IntoIterator<Item = &'r Self>) -> Table {
        table!(rows, |node| { "TREE" => Cell::unwrapped(label(node)), "KEYS" => node.keys })
            .if_empty("no keys")
    }
}
