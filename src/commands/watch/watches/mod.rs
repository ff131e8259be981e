//! Running watches: their state, and the step that waits for the next message or command.

mod commands;
mod cursors;
mod ended;
mod listing;
mod messages;
mod queue;
mod stop;
mod timeout;

use std::collections::VecDeque;
use std::ffi::OsString;
use std::future::ready;
use std::pin::Pin;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use tokio::sync::watch;
use tokio::time::{Interval, MissedTickBehavior, interval, sleep};

use self::commands::Finished;
use self::listing::Listing;
use self::queue::Queue;
pub(super) use self::timeout::not_started;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::{Signal, SpareSentinel};
use etcdtool_client::watch::{RetryPolicy, WatchNumber, WatchRequest, WatchResponse, Watcher};
use etcdtool_client::{Deadline, Error, Result};
use etcdtool_keys::KeyFilter;
use etcdtool_keys::watch::Tracker;

use super::burst::Burst;
use super::exec::FailedCommand;
use super::output::WatchOutput;
use crate::output::{Show, reader_gone};
use crate::settings::context::Context;

/// Minimum time between two saves of the cursor.
const SAVE_INTERVAL: Duration = Duration::from_millis(100);

pub(crate) struct Watches<'a> {
    cx: &'a Context,
    pub(crate) show: Show<'a, WatchOutput>,
    /// Whether messages were shown that are not flushed yet.
    is_buffered: bool,
    watcher: Watcher,
    /// The watches, indexed by `WatchNumber`.
    watches: Vec<Watch>,
    commands: FuturesUnordered<BoxFuture<'a, Result<Finished>>>,
    retry_policy: RetryPolicy,
    /// With `--cursor` or `--resync`, one for each watch.
    trackers: Vec<Tracker>,
    /// The events to show.
    pub(super) filter: KeyFilter,
    /// Whether this filter or the server leaves out events, which rules out `--resync`.
    pub(super) is_filtered: bool,
    /// Whether `--rev` asks for past events.
    pub(super) reads_history: bool,
    /// Whether `--initial` is given, which conflicts with the `--rev` that hints would suggest.
    pub(super) has_initial: bool,
    /// `--force`.
    pub(super) is_forced: bool,
    /// `--timestamps`.
    pub(super) shows_times: bool,
    /// With `--debounce`, the events that wait for the command. All watches use the first queue
    /// then.
    pub(super) burst: Option<Burst>,
    /// The end of `--timeout`.
    pub(super) deadline: Deadline,
    /// The revision of the oldest event that has arrived since this field was last cleared.
    oldest_received: Option<i64>,
    save_interval: Interval,
    /// The watches that wait for a list of their keys.
    listings: VecDeque<(WatchNumber, Listing)>,
    reader_gone: Pin<Box<dyn Future<Output = ()>>>,
    /// Passes the signal that ends the watch to the running commands.
    stopper: watch::Sender<Option<Signal>>,
    sentinel: SpareSentinel,
}

struct Watch {
    request: WatchRequest,
    /// The watch whose queue this watch uses, so that their commands run one at a time.
    queue: WatchNumber,
    command: Vec<OsString>,
    /// False if standard output is left to the command.
    prints_events: bool,
    is_command_running: bool,
    /// The revision of the first event that the running or failed command was started for.
    unhandled_revision: Option<i64>,
    waiting: Queue,
}

/// How the watches have ended, if the output's document can still be closed. Its error is a watch
/// that has ended or timed out, whereas any other error aborts the output.
pub(super) type OrderlyEnd = Result<Outcome>;

pub(crate) enum End {
    /// The server ended a watch.
    Watch(Canceled),
    Command(FailedCommand),
}

pub(crate) struct Canceled {
    pub(crate) error: Error,
    /// The reason as the server worded it.
    pub(crate) reason: String,
    pub(crate) response: WatchResponse,
}

impl<'a> Watches<'a> {
    pub(crate) fn new(
        cx: &'a Context,
        show: Show<'a, WatchOutput>,
        retry_policy: RetryPolicy,
    ) -> Self {
        let reporter = cx.reporter().clone();
        let mut save_interval = interval(SAVE_INTERVAL);
        save_interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        Self {
            cx,
            show,
            is_buffered: false,
            watcher: Watcher::new(cx.endless_connection(), reporter, retry_policy),
            watches: Vec::new(),
            commands: FuturesUnordered::new(),
            retry_policy,
            trackers: Vec::new(),
            filter: KeyFilter::default(),
            is_filtered: false,
            reads_history: false,
            has_initial: false,
            is_forced: false,
            shows_times: false,
            burst: None,
            deadline: Deadline::never(),
            oldest_received: None,
            save_interval,
            listings: VecDeque::new(),
            reader_gone: Box::pin(reader_gone()),
            stopper: watch::Sender::new(None),
            sentinel: SpareSentinel::default(),
        }
    }

    /// Adds a watch of several ranges.
    pub(crate) fn add(
        &mut self,
        requests: impl IntoIterator<Item = WatchRequest>,
        command: &[OsString],
    ) {
        let prints_events = command.is_empty() || !self.cx.settings().leaves_stdout_to_command();
        let queue = self.watches.len();
        for request in requests {
            self.watches.push(Watch {
                request: request.clone(),
                queue,
                command: command.to_vec(),
                prints_events,
                is_command_running: false,
                unhandled_revision: None,
                waiting: Queue::default(),
            });
            self.watcher.add(request);
        }
    }

    pub(crate) fn request_progress(&mut self) {
        self.watcher.request_progress();
    }

    /// Whether no watch and no command is left.
    pub(super) fn is_idle(&self) -> bool {
        self.watcher.is_idle() && self.commands.is_empty()
    }

    pub(crate) fn end(self) -> Result<()> {
        let is_left_to_command =
            self.has_command() && self.watches.iter().all(|watch| !watch.prints_events);
        if is_left_to_command { Ok(()) } else { self.show.end() }
    }

    fn flush(&mut self) -> Result<()> {
        if std::mem::take(&mut self.is_buffered) { self.show.flush() } else { Ok(()) }
    }

    /// Waits for the next message or command and handles it. Cancel-safe unless keys are listed.
    pub(crate) async fn step(&mut self) -> Result<Option<End>> {
        if self.commands.is_empty() && !self.listings.is_empty() {
            return Box::pin(self.list_keys()).await;
        }
        let time_left = self.burst.as_ref().and_then(Burst::time_left);
        if time_left.is_some_and(|left| left.is_zero()) {
            return self.end_burst().map(|()| None);
        }
        let needs_save = self.trackers.iter().any(Tracker::needs_save);
        let can_read = self.watches.iter().all(|watch| !watch.waiting.is_full());
        tokio::select! {
            biased;
            () = &mut self.reader_gone => Err(Error::already_reported(Kind::ClosedPipe)),
            _ = self.save_interval.tick(), if needs_save => self.save().map(|()| None),
            Some(finished) = self.commands.next() => self.command_finished(finished?),
            message = self.watcher.next(), if can_read => match message {
                Ok(message) => self.receive(message),
                Err(error) => self.fail(error).await,
            },
            () = sleep(time_left.unwrap_or_default()), if time_left.is_some() => Ok(None),
            // Flush only when nothing else is ready, so that a flood of events is written in large
            // chunks.
            () = ready(()), if self.is_buffered => self.flush().map(|()| None),
        }
    }

    /// Fails with the watcher's error, and says where to continue. Runs the command for the
    /// collected events first, because the hint skips them. If a command has not succeeded yet, the
    /// hint names its first event instead.
    async fn fail(&mut self, error: Error) -> Result<Option<End>> {
        // Name no revision to continue at if earlier events could not be printed.
        if self.flush().is_err() {
            return Err(error);
        }
        if self.has_burst() {
            self.end_burst()?;
            if let Some(finished) = self.commands.next().await {
                self.command_finished(finished?)?;
            }
        }

        let Some(next) = self.watcher.resumable_at() else {
            return Err(error);
        };
        let unhandled = self.watches.iter().filter_map(|watch| watch.unhandled_revision).min();
        let instead = if self.has_initial { " instead of --initial" } else { "" };
        if let Some(revision) = unhandled {
            return Err(error.add_hint(format!(
                "the command may not have handled revision {revision} and later ones: continue with --rev {revision}{instead}"
            )));
        }
        let hint = format!(
            "no event before revision {next} was missed: continue with --rev {next}{instead}"
        );
        Err(error.add_hint(hint))
    }
}
