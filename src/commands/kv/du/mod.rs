//! `du`: sums up the size of directories.

pub mod growth;
pub mod output;
mod ranking;

use std::path::Path;

use clap::builder::Resettable;
use clap::{Arg, ArgGroup, Args};
use etcdtool_backups::Address;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};
use etcdtool_keys::keyspace::{Directories, Levels, Usage, compare};
use etcdtool_keys::past::When;
use etcdtool_keys::{KeySource, Purpose, Scan, ScanOptions};
use etcdtool_kubernetes::KeyNames;

use self::ranking::{MAX_DEPTH, Ranked, Ranking};
use super::shared::levels::{Fetch, LevelsOptions};
use super::shared::reading;
use super::shared::show::ShowRows;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, SourceOptions, revision};

const EXAMPLES: &str = "\
Examples:
  etcdtool du
  etcdtool du /registry/ --depth 2
  etcdtool du --depth 0 --top 10   # the total, and the top keys
  etcdtool du --since monday.db    # what has grown since a snapshot
  etcdtool du --since 2d --backups /var/backups/etcd
  etcdtool du -o jsonl |
    jq -r 'select(.kind == \"directory\") | [.bytes, .key] | @tsv' | sort -n

Each line has the number of keys, the bytes of keys and values, the revisions, and the prefix.
A terminal shows a table: the 100 largest prefixes, or those that have grown most, and a row for
all other keys. In other output, each prefix is listed after the prefixes under it. The total comes
last. All keys and values are read.
The revisions are the sum of the versions of the current keys: how often they were written since
they were created. They show which keys are written often, not what the database file contains.";

/// Sum up the keys, bytes and revisions of each prefix
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES, mut_arg("backups", also_for_since))]
#[command(group(ArgGroup::new("times").args(["at", "since", "rev", "since_rev"]).multiple(true)))]
pub struct DuArgs {
    #[command(flatten)]
    levels: LevelsOptions,
    /// Show prefixes down to level N [default: 1, or more on a terminal]
    #[arg(long, value_name = "N")]
    depth: Option<usize>,
    /// Show the N largest keys, and the N most frequently written ones
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    top: usize,
    /// Show the changes since a snapshot, or since TIME (needs --backups)
    #[arg(long, value_name = "TIME|FILE", conflicts_with_all = ["since_rev", "top"], value_hint = clap::ValueHint::AnyPath)]
    since: Option<Address>,
    /// Show the changes since REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "top")]
    since_rev: Option<i64>,
}

fn also_for_since(backups: Arg) -> Arg {
    let backups = backups.requires(Resettable::Reset).requires("times");
    backups.help("Directory or bucket with backups, for a time or a revision")
}

impl DuArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.levels.source
    }

    /// How many levels to sum up, and on a terminal the ranking that sorts the rows.
    fn layout<R: Ranked>(&self, levels: &Levels, printer: &Printer) -> (usize, Option<Ranking<R>>) {
        if !printer.audience().is_person_with(&[OutputChoice::Auto]) {
            return (self.depth.unwrap_or(1), None);
        }
        let ranking = Ranking::new(self.depth.is_none().then(|| levels.clone()));
        (self.depth.unwrap_or(MAX_DEPTH), Some(ranking))
    }

    /// Opens the earlier state to compare `current` with, and returns it with its revision.
    async fn open_earlier(
        &self,
        current: &KeySource,
        range: &KeyRange,
        cx: &Context,
    ) -> Result<(KeySource, i64)> {
        let Some(when) = self.earlier_source()? else {
            return Ok((current.clone(), self.since_rev.unwrap_or(0)));
        };
        let state = when.open(range, Purpose::Show, &cx.access()).await?;
        Ok((state.keys, state.revision))
    }

    /// Where to read the earlier state; `None` to read it from the current source.
    fn earlier_source(&self) -> Result<Option<When>> {
        if let Some(since) = &self.since {
            if self.source().file() == Some(since) {
                return Ok(None);
            }
            return self.since(since).map(Some);
        }

        // Look the revision up in the backups, because with --rev the current source can be a file
        // that does not have it.
        let options = &self.source().when;
        let is_source_fixed = options.from.is_some() || options.time.at.is_some();
        if let Some(revision) = self.since_rev
            && !is_source_fixed
            && options.time.backups().is_some()
        {
            return Ok(Some(options.time.revision(revision)));
        }
        Ok(None)
    }

    /// Interprets the value of `--since`: as a time if it parses as one and no such file exists,
    /// and otherwise as a file.
    fn since(&self, since: &Address) -> Result<When> {
        let text = since.to_string();
        let file = When::snapshot(since.clone());
        if since.file().is_none_or(Path::exists) {
            return Ok(file);
        }
        let no_file = || Error::usage(format!("--since: there is no file {text}"));
        match (self.source().when.time.backups(), TypedTime::parse(&text)) {
            (Some(backups), Ok(at)) => Ok(When::Time { at, backups }),
            (Some(_), Err(expected)) => Err(no_file().hint(expected)),
            (None, Ok(_)) => Err(no_file().hint(
                "a time needs --backups DIR, because etcd stores no timestamps; for a revision, use --since-rev",
            )),
            (None, Err(_)) => Ok(file),
        }
    }
}

pub async fn run(args: &DuArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.since.is_some() || args.since_rev.is_some() {
        return growth(args, cx, printer).await;
    }
    let levels = args.levels.levels()?;
    let (depth, mut ranking) = args.layout(&levels, printer);
    let mut usage = Usage::new(levels, depth, args.top);
    let (source, request) = args.levels.open(Fetch::KeysAndValues, cx).await?;
    let names = args.levels.names(&source, printer, cx).await;
    let mut show = ShowRows::new((), printer)?;
    let progress = reading::progress("reading", [(&source, request.clone())], cx).await?;
    let options = ScanOptions::new(cx.command_timeout());
    let mut scan = Scan::start(source, request, options).await?;
    show.begin(*scan.header())?;
    while let Some(chunk) = scan.next().await? {
        progress.advance(chunk.len() as u64);
        for pair in chunk.pairs() {
            for used in usage.add(&pair?) {
                add_row(used, &mut ranking, &mut show)?;
            }
        }
    }
    drop(progress);
    for used in usage.finish() {
        add_row(used, &mut ranking, &mut show)?;
    }
    show.end()?;
    end(ranking, names, cx, printer)
}

/// Shows the changes since an earlier state.
async fn growth(args: &DuArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let levels = args.levels.levels()?;
    let (source, request) = args.levels.open(Fetch::KeysAndValues, cx).await?;
    let names = args.levels.names(&source, printer, cx).await;
    let (depth, mut ranking) = args.layout(&levels, printer);
    let mut show = ShowRows::new((), printer)?;
    let (earlier, revision) = args.open_earlier(&source, &request.range, cx).await?;
    let earlier_request = GetRequest { revision, ..request.clone() };
    let ranges = [(&earlier, earlier_request.clone()), (&source, request.clone())];
    let progress = reading::progress("comparing", ranges, cx).await?;
    let timeout = cx.command_timeout();
    let levels = (levels, depth);
    let mut old = Directories::start(earlier, earlier_request, timeout, levels.clone()).await?;
    let mut new = Directories::start(source, request, timeout, levels).await?;
    show.begin(*new.header())?;
    let advance = |keys| progress.advance(keys);
    let add = |growth| add_row(growth, &mut ranking, &mut show);
    compare(&mut old, &mut new, advance, add).await?;
    drop(progress);
    show.end()?;
    end(ranking, names, cx, printer)
}

fn add_row<R: Ranked>(
    row: R,
    ranking: &mut Option<Ranking<R>>,
    show: &mut ShowRows<'_, R>,
) -> Result<()> {
    match ranking {
        Some(ranking) => ranking.row(row),
        None => show.row(row)?,
    }
    Ok(())
}

fn end<R: Ranked>(
    ranking: Option<Ranking<R>>,
    names: Option<KeyNames>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if let Some(mut ranking) = ranking {
        printer.text(|out| ranking.write(names, out))?;
        ranking.report_omitted(cx.reporter());
    }
    Ok(Outcome::DONE)
}
