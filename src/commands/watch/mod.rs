//! `watch`: shows changes as they happen, or runs a command for each.

mod burst;
pub(crate) mod exec;
mod interactive;
mod line;
pub mod output;
pub(crate) mod range;
pub mod wait;
pub(crate) mod watches;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::golang::{duration, integer};
use etcdtool_client::base::{Outcome, process};
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{EventKind, RetryPolicy, WatchRequest};
use etcdtool_client::{Deadline, Error, Result};
use etcdtool_keys::watch::{CursorFile, Tracker};

use self::burst::Burst;
use self::output::WatchOutput;
use self::watches::{Watches, not_started};
use crate::commands::kv::shared::missing::mention_prefix_if_missing;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, FilterOptions, positive};

pub use self::exec::variables;

const EXAMPLES: &str = "\
Examples:
  etcdtool watch jobs/ --prefix                    # for jq, add -o jsonl
  etcdtool watch jobs/ --prefix --initial          # the current keys first
  etcdtool watch jobs/ --prefix --match 'jobs/*/state'
  etcdtool watch services/ --prefix --only delete  # also expired keys
  etcdtool watch jobs/ --prefix --timeout 30s      # then exits
  etcdtool watch jobs/ --prefix --timestamps -o jsonl >> events.log
  etcdtool watch config --rev 4711 -o jsonl        # from that revision on
  etcdtool watch config -- sh -c 'systemctl reload app || true'
  etcdtool watch config/ --prefix --debounce 1s -- systemctl reload app
  etcdtool watch jobs/ users/ --prefix -- jq -r .kv.key
  etcdtool watch -i                                # then: watch jobs/ --prefix
  etcdtool watch jobs/ --prefix --cursor at.json --resync -o jsonl

--cursor saves the position at most every 100 ms, or after each revision if there is a COMMAND. It
also saves it when exiting on --timeout, SIGINT, SIGTERM or SIGHUP. No event is lost, but after a
crash the most recent events are repeated, in whole revisions. `etcdtool help watching` describes
--resync.

COMMAND gets the event as a line of JSON on standard input, and ETCD_WATCH_REVISION,
ETCD_WATCH_EVENT_TYPE, ETCD_WATCH_KEY and ETCD_WATCH_VALUE in its environment; the last three are
quoted. A key or value that is too large for a variable is only on standard input. COMMAND runs for
one event at a time. With --debounce, it runs once per burst of events, and at the latest after ten
times DURATION or 8 MiB of events. Standard input then has all the events, and the variables
describe the last one. After a signal, a running COMMAND has 10 seconds to exit. With a COMMAND, the
events are printed only if -o or -w is given.

If COMMAND fails, the watch exits with COMMAND's exit code. To keep watching, run it in a shell that
ignores the failure: `-- sh -c 'COMMAND || true'`.

If a member fails, a running watch switches to another one without losing or repeating events, and
waits if none is reachable. If no member is reachable at the start, the watch fails.";

const GREP_OF_DELETIONS: &str = "--grep cannot select deletions, which have no value";

/// Show changes of keys as they happen
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct WatchArgs {
    #[command(flatten)]
    pub(crate) watch: OneWatchArgs,
    /// Begin with a synthetic put for each key that exists
    ///
    /// With --cursor, this applies only until FILE has a saved position. With --debounce, the
    /// existing keys count as one burst, and COMMAND runs even if there are none.
    #[arg(long, conflicts_with_all = ["rev", "interactive"])]
    initial: bool,
    /// Resume at the position saved in FILE, and keep FILE up to date
    #[arg(long, value_name = "FILE", conflicts_with = "interactive")]
    cursor: Option<PathBuf>,
    #[command(flatten)]
    filter: FilterOptions,
    /// Run COMMAND once for a burst of events, after DURATION without a new one
    #[arg(long, value_name = "DURATION", value_parser = positive, requires = "command", conflicts_with = "interactive")]
    debounce: Option<Duration>,
    /// After a compaction, report the gap and the changed keys, and continue
    #[arg(long, conflicts_with = "interactive")]
    resync: bool,
    /// Let --resync run COMMAND even if it cannot report the deleted keys
    ///
    /// Deletions are unknown if the previous run with this --cursor did not use --resync.
    #[arg(long, requires = "resync")]
    force: bool,
    /// Exit with code 1 after a compaction (default)
    #[arg(long, conflicts_with_all = ["interactive", "resync"])]
    exit_on_compaction: bool,
    /// Exit after DURATION: code 0, or 3 if no member is serving the watch
    ///
    /// Without --cursor, the exit code is 5 if events from before the start are still waiting.
    #[arg(long, value_name = "DURATION", value_parser = positive, conflicts_with = "interactive")]
    pub(crate) timeout: Option<Duration>,
    /// Exit with code 3 after DURATION without any reachable member [default: never]
    #[arg(long, value_name = "DURATION", value_parser = duration::parse_time)]
    give_up_after: Option<Duration>,
    /// Print Kubernetes objects as YAML, as on a terminal
    #[arg(long)]
    decode: bool,
    /// Show when each event was received, in RFC 3339 and UTC
    ///
    /// etcd does not store timestamps, so events replayed by --rev, --cursor or a reconnect get the
    /// time of the replay. In JSON, the field is `time`.
    #[arg(long)]
    timestamps: bool,
}

/// The arguments that a line of `watch -i` may have, too.
#[derive(Args, Clone, Debug)]
pub(crate) struct OneWatchArgs {
    /// Key [default: ETCDTOOL_WATCH_KEY]
    #[arg(add = Candidates::Keys)]
    pub(crate) key: Option<OsString>,
    /// End of the range, not included
    #[arg(add = Candidates::Keys)]
    range_end: Option<OsString>,
    /// More prefixes to watch, with --prefix
    #[arg(value_name = "PREFIX", hide = true, add = Candidates::Keys)]
    more: Vec<OsString>,
    /// Run COMMAND for each event
    ///
    /// With -i, it runs only for watches without their own COMMAND.
    #[arg(last = true, value_name = "COMMAND")]
    pub(crate) command: Vec<OsString>,
    /// Watch all keys with the prefix KEY; takes several KEYs
    ///
    /// Any further arguments are prefixes too.
    #[arg(long)]
    pub(crate) prefix: bool,
    /// Start at REVISION, which may be in the past
    #[arg(long, value_name = "REVISION", value_parser = integer::parse, default_value_t = 0, hide_default_value = true)]
    rev: i64,
    /// Show only events of this TYPE
    #[arg(long, value_name = "TYPE", ignore_case = true, conflicts_with = "interactive")]
    only: Option<EventKind>,
    /// Show the previous value
    #[arg(long)]
    prev_kv: bool,
    /// Request progress notifications
    #[arg(long)]
    progress_notify: bool,
    /// Read lines from standard input: 'watch KEY …' with these options, or 'progress'
    #[arg(short, long)]
    pub(crate) interactive: bool,
}

impl OneWatchArgs {
    /// A request for each range that is not part of another one.
    fn requests(&self, cx: &Context) -> Result<Vec<WatchRequest>> {
        let ranges = range::outermost(self.ranges(cx)?);
        Ok(ranges.into_iter().map(|range| self.request(range)).collect())
    }

    pub(crate) fn request(&self, range: KeyRange) -> WatchRequest {
        WatchRequest {
            range,
            revision: self.rev,
            prev_kv: self.prev_kv,
            progress_notify: self.progress_notify,
            only: self.only,
        }
    }
}

pub async fn run(args: &WatchArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let watch = &args.watch;
    let deadline = args.timeout.map_or_else(Deadline::never, Deadline::in_real_time);
    if args.decode {
        printer.decode_objects();
    }
    range::check_variables(cx)?;
    process::check_command(&watch.command)?;
    let retry_policy = RetryPolicy::Native { give_up_after: args.give_up_after };

    if args.timestamps && matches!(printer.requested_format(), Format::Etcdctl(_)) {
        return Err(Error::usage("--timestamps cannot be used with -w: use -o instead"));
    }

    let is_filtered = !args.filter.is_empty() || watch.only.is_some();
    if watch.interactive {
        let mut watches = Watches::new(cx, printer.stream::<WatchOutput>()?, retry_policy);
        watches.filter = args.filter.patterns();
        watches.is_filtered = is_filtered;
        watches.shows_times = args.timestamps;
        return interactive::run(watches, &watch.command, cx).await;
    }

    if is_filtered && args.resync {
        let message = "--resync needs all events in the range: remove --match, --grep and --only";
        return Err(Error::usage(message));
    }
    if watch.only == Some(EventKind::Delete) && args.filter.needs_values() {
        return Err(Error::usage(GREP_OF_DELETIONS).hint("use --match to select keys by name"));
    }
    if watch.only == Some(EventKind::Delete) && args.initial {
        return Err(Error::usage(
            "--initial only produces puts: remove either --initial or --only delete",
        ));
    }

    let mut requests = watch.requests(cx)?;
    let first = requests.first().map(|request| request.range.clone());
    if (args.resync || args.initial) && matches!(printer.requested_format(), Format::Etcdctl(_)) {
        let flag = if args.resync { "--resync" } else { "--initial" };
        return Err(Error::usage(format!(
            "etcdctl's formats (-w) cannot mark the synthetic events of {flag}: use -o"
        )));
    }

    let mut watches = Watches::new(cx, printer.stream::<WatchOutput>()?, retry_policy);
    watches.deadline = deadline;
    watches.reads_history = watch.rev > 0;
    watches.has_initial = args.initial;
    watches.is_forced = args.force;
    watches.filter = args.filter.patterns();
    watches.is_filtered = is_filtered;
    watches.shows_times = args.timestamps;
    watches.burst = args.debounce.map(Burst::new);
    if args.cursor.is_some() || args.resync {
        let tracked = start_trackers(args, std::mem::take(&mut requests), deadline, cx).await?;
        for (tracker, request) in tracked {
            watches.track(tracker);
            requests.push(request);
        }
    } else if args.initial
        && let Some(range) = &first
    {
        let connection = cx.endless_connection();
        let start = match deadline.limit(Box::pin(Position::ask_for(&connection, range))).await {
            Some(start) => start?,
            None => return Err(not_started(&deadline, &connection).await),
        };
        for request in &mut requests {
            request.revision = start.revision + 1;
        }
        watches.begin_with_keys(requests.len(), &start);
    }
    watches.add(requests, &watch.command);

    // Run the check for the --prefix note concurrently, so that it does not delay the start of the
    // watch.
    let note = async {
        if let Some(range) = &first {
            mention_prefix_if_missing(range, cx).await;
        }
        std::future::pending().await
    };
    tokio::select! {
        biased;
        ended = watches.run() => ended,
        never = Box::pin(note) => never,
    }
}

/// Starts a tracker for each request, for `--cursor` and `--resync`. Returns the pairs in the order
/// in which their watches should start.
async fn start_trackers(
    args: &WatchArgs,
    mut requests: Vec<WatchRequest>,
    deadline: Deadline,
    cx: &Context,
) -> Result<Vec<(Tracker, WatchRequest)>> {
    // Sort the prefixes, so that each gets the same cursor file regardless of the argument order.
    requests.sort_by(|one, other| one.range.key().cmp(other.range.key()));
    let ranges = args.watch.ranges(cx)?;

    // Open all cursor files first, so that a bad one fails before anything is sent.
    let mut cursors = Vec::new();
    for request in &requests {
        let cursor = match &args.cursor {
            Some(file) => {
                // Also count nested prefixes that have no watch of their own, because earlier
                // versions wrote cursor files for them.
                let before = ranges.iter().filter(|it| it.key() < request.range.key()).count();
                let path = cursor_path(file, before + 1);
                Some(CursorFile::open(&path, &request.range)?.for_events(request.only)?)
            }
            None => None,
        };
        cursors.push(cursor);
    }

    let mut tracked = Vec::new();
    for (cursor, mut request) in cursors.into_iter().zip(requests) {
        let connection = cx.endless_connection();
        let start =
            Box::pin(Tracker::start(cursor, args.resync, args.initial, &mut request, &connection));
        let Some(started) = deadline.limit(start).await else {
            return Err(not_started(&deadline, &connection).await);
        };
        tracked.push((started?, request));
    }

    // Begin with the prefix that is furthest behind, so that a short run does not always spend its
    // time on another one.
    tracked.sort_by_key(|(tracker, _)| tracker.next_revision());
    Ok(tracked)
}

/// The file with the position of a prefix: FILE, and for further prefixes FILE.2, FILE.3 and so on.
fn cursor_path(file: &Path, number: usize) -> PathBuf {
    let mut path = file.as_os_str().to_owned();
    if number > 1 {
        path.push(format!(".{number}"));
    }
    path.into()
}

/// Parses a line of `watch -i`.
pub fn check_line(line: &[u8], cx: &Context) -> Result<()> {
    line::read(line, cx).map(drop)
}
