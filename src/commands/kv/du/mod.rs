//! `du`: sums up the size of directories.

pub mod growth;
pub mod output;

use std::path::PathBuf;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};

use super::shared::levels::LevelsOptions;
use super::shared::reading;
use super::shared::show::ShowRows;
use crate::base::Outcome;
use crate::base::error::Result;
use crate::client::request::GetRequest;
use crate::keys::keyspace::{Directories, Usage, compare};
use crate::keys::{KeySource, Scan, ScanOptions};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{SourceOptions, revision};

const EXAMPLES: &str = "\
Examples:
  etcdtool du
  etcdtool du /registry/ --depth 2
  etcdtool du --depth 0 --top 10   # the total, and the top keys
  etcdtool du --since monday.db    # what has grown since a backup
  etcdtool du -o jsonl |
    jq -r 'select(.kind == \"directory\") | [.bytes, .key] | @tsv' | sort -n

Each line has the number of keys, the bytes of keys and values, the revisions, and the directory.
A directory follows its subdirectories, and the total comes last. All keys and values are read.
The revisions are the sum of the versions of the current keys: how often they were written since
they were created. They show which keys are written often, not what the database file contains.";

/// Sum up the keys, bytes and revisions of each directory
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DuArgs {
    #[command(flatten)]
    levels: LevelsOptions,
    /// Show directories down to level N
    #[arg(long, value_name = "N", default_value_t = 1)]
    depth: usize,
    /// Show the N largest keys, and the N most frequently written ones
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    top: usize,
    /// Show the changes since a backup
    #[arg(long, value_name = "FILE", conflicts_with_all = ["since_rev", "top"], value_hint = clap::ValueHint::AnyPath,
        value_parser = OsStringValueParser::new().map(PathBuf::from))]
    since: Option<PathBuf>,
    /// Show the changes since REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "top")]
    since_rev: Option<i64>,
}

impl DuArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.levels.source
    }
}

pub async fn run(args: &DuArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.since.is_some() || args.since_rev.is_some() {
        return growth(args, cx, printer).await;
    }
    let mut usage = Usage::new(args.levels.levels()?, args.depth, args.top);
    let (source, request) = args.levels.open(true, cx).await?;
    let names = args.levels.names(&source, printer, cx).await;
    let mut show = ShowRows::new(names, printer)?;
    let progress = reading::progress("reading", [(&source, request.clone())], cx).await?;
    let options = ScanOptions::new(cx.command_timeout());
    let mut scan = Scan::start(source, request, options).await?;
    show.begin(*scan.header())?;
    while let Some(piece) = scan.next().await? {
        progress.advance(piece.len() as u64);
        for pair in piece.pairs() {
            for used in usage.add(&pair?) {
                show.row(used)?;
            }
        }
    }
    drop(progress);
    for used in usage.finish() {
        show.row(used)?;
    }
    show.end()?;
    Ok(Outcome::DONE)
}

/// Shows the changes since an earlier state.
async fn growth(args: &DuArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let levels = args.levels.levels()?;
    let (source, request) = args.levels.open(true, cx).await?;
    let names = args.levels.names(&source, printer, cx).await;
    let mut show = ShowRows::new(names, printer)?;
    let earlier = match &args.since {
        Some(file) if args.source().file() != Some(file) => {
            KeySource::new(Some(file), cx.endless_connection())
        }
        _ => source.clone(),
    };
    let earlier_request = GetRequest {
        revision: args.since_rev.unwrap_or(0),
        ..request.clone()
    };
    let ranges = [
        (&earlier, earlier_request.clone()),
        (&source, request.clone()),
    ];
    let progress = reading::progress("comparing", ranges, cx).await?;
    let (timeout, levels) = (cx.command_timeout(), (levels, args.depth));
    let mut old = Directories::start(earlier, earlier_request, timeout, levels.clone()).await?;
    let mut new = Directories::start(source, request, timeout, levels).await?;
    show.begin(*new.header())?;
    let advance = |keys| progress.advance(keys);
    compare(&mut old, &mut new, advance, |growth| show.row(growth)).await?;
    drop(progress);
    show.end()?;
    Ok(Outcome::DONE)
}
