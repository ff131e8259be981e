//! `ls`: lists keys and directories.

use clap::Args;

use super::levels::LevelsOptions;
use super::show::ShowRows;
use crate::base::Outcome;
use crate::base::error::{Error, Result};
use crate::keys::keyspace::{Cursor, Entry, Levels, Listed, Store, list};
use crate::keys::{Scan, ScanOptions};
use crate::output::Printer;
use crate::output::keyspace::ListStyle;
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

etcd has no directories: here, a directory is a common prefix of keys that ends with the separator.
A key named jobs/ is listed in the directory jobs/. Large directories are not
read completely. Exit code 0 also if no key has the PREFIX.";

/// List the keys of one level
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct LsArgs {
    #[command(flatten)]
    levels: LevelsOptions,
    #[command(flatten)]
    filter: FilterOptions,
    /// List the keys of all levels, without directories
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
        let plain = [OutputChoice::Auto, OutputChoice::Plain].map(Format::Ours);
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
    // etcd 3.7 returns leases only with the values.
    let with_values = args.has_sizes() || printer.shows_fields();
    let (source, request) = args.levels.open(with_values, cx).await?;
    let names = if args.null {
        None
    } else {
        args.levels.names(&source, printer, cx).await
    };
    let style = ListStyle {
        long: args.long,
        null: args.null,
        names,
    };
    let show = ShowRows::new(style, printer)?;
    let timeout = cx.command_timeout();
    if args.recursive {
        let scan = Scan::start(source, request, ScanOptions::new(timeout)).await?;
        let scan = scan
            .filtered(&args.filter.patterns(), 0)
            .with_progress(cx.reporter());
        all(args, scan, show).await?;
    } else {
        let store = Store::open(source, request, timeout).await?;
        let store = store.filtered(&args.filter.patterns(), cx.reporter());
        one_level(args, &levels, store, show).await?;
    }
    Ok(Outcome::DONE)
}

async fn one_level(
    args: &LsArgs,
    levels: &Levels,
    store: Store,
    mut show: ShowRows<'_, Listed>,
) -> Result<()> {
    show.begin(*store.header())?;
    let mut cursor = Cursor::new(store);
    let show_row = |mut listed| {
        if let Listed::Key(entry) = &mut listed {
            entry.size = entry.size.filter(|_| args.has_sizes());
        }
        show.row(listed)
    };
    list(&mut cursor, levels, show_row).await?;
    show.end()
}

async fn all(args: &LsArgs, mut scan: Scan, mut show: ShowRows<'_, Listed>) -> Result<()> {
    show.begin(*scan.header())?;
    while let Some(piece) = scan.next().await? {
        for pair in piece.pairs() {
            show.row(Listed::Key(Entry::new(&pair?, args.has_sizes())))?;
        }
    }
    show.end()
}
