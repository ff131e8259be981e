//! `top`: the state and the load of all members, once per interval.

mod chart_points;
mod charts;
mod collect;
mod columns;
mod draw;
mod elections;
mod members;
mod notes;
pub mod output;
mod prefixes;
mod screen;
mod state;
pub(super) mod writes;

use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Reporter};
use etcdtool_client::{Error, Result};

use self::collect::{Collector, Options};
use self::draw::Styles;
use self::output::TopOutput;
use self::screen::End;
use crate::commands::shared::screen::cluster_name;
use crate::output::{Printer, Show, reader_gone};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool top
  etcdtool top -i 10s --no-writes
  etcdtool top -o plain | tee load.txt        # a line per interval
  etcdtool top -c 1 -o jsonl | jq '.members[] | {name, wal_fsync_p99_seconds}'

Keys: `q` quits, `?` shows all keys and columns. The command does not scan keys. To count writes, it
watches all keys, so one member sends it everything that is written, values included; the watch
pauses after 16 MiB per interval. --no-writes turns it off.";

const MIN_INTERVAL: Duration = Duration::from_millis(100);

/// Show the state and load of all members, live
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TopArgs {
    /// Time between updates
    #[arg(short, long, value_name = "DURATION", default_value = "2s", value_parser = positive)]
    interval: Duration,
    /// Exit after N updates
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) count: Option<u32>,
    /// Do not count writes by key prefix
    #[arg(long)]
    no_writes: bool,
    /// Number of levels in the prefixes, 1 to 4: 2 for `jobs/queue/`
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = clap::value_parser!(u8).range(1..=4))]
    levels: u8,
}

pub async fn run(args: &TopArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.interval < MIN_INTERVAL {
        return Err(Error::usage("--interval is shorter than 100ms"));
    }
    let options = Options {
        interval: args.interval,
        counts_writes: !args.no_writes,
        levels: args.levels.into(),
    };
    let is_live = printer.is_terminal() && cx.has_keyboard();
    let is_live = is_live && printer.format() == Format::Ours(OutputChoice::Auto);
    let styles = Styles { has_colors: printer.is_colorful() };
    let show = printer.stream::<TopOutput>()?;
    let collector = Collector::start(cx).await?;
    // Silence the reporter, because the output itself shows connection problems from now on.
    cx.reporter().set_silent(true);
    let ended = if is_live {
        let cluster = cluster_name(cx);
        let flags = cx.connection_flags();
        match screen::run(collector, options, args.count, styles, &cluster, flags).await {
            Ok(End::Counted(text)) => printer.raw(text.as_bytes()).map(|()| Outcome::DONE),
            Ok(End::Quit(outcome)) => Ok(outcome),
            Err(error) => Err(error),
        }
    } else {
        print(collector, options, args.count, show, cx.reporter()).await
    };
    cx.reporter().set_silent(false);
    ended
}

/// Prints a document per interval until a signal, or until the reader is gone.
async fn print(
    mut collector: Collector<'_>,
    options: Options,
    mut count: Option<u32>,
    mut show: Show<'_, TopOutput>,
    reporter: &Reporter,
) -> Result<Outcome> {
    let mut signals = Signals::for_command()?;

    let print = async {
        // Discard the first document, because it has no rates.
        collector.next(options).await;
        let mut earlier = Vec::new();
        while count != Some(0) {
            let load = collector.next(options).await;
            let warnings = notes::warnings(&load);
            reporter.set_silent(false);
            for warning in warnings.iter().filter(|it| !earlier.contains(*it)) {
                reporter.warn(warning);
            }
            show.next(&load)?;
            reporter.set_silent(true);
            earlier = warnings;
            count = count.map(|left| left - 1);
        }
        Ok(Outcome::DONE)
    };

    let ended = tokio::select! {
        ended = signals.until_signal(print) => ended,
        () = reader_gone() => Err(Error::already_reported(Kind::ClosedPipe)),
    };
    show.end()?;
    ended
}
