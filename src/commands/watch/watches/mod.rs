//! Running watches: shows their events and runs their commands.

mod ended;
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

use self::queue::Queue;
pub(super) use self::timeout::not_established;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::Signal;
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{
    Message, RetryPolicy, WatchNumber, WatchRequest, WatchResponse, Watcher,
};
use etcdtool_client::{Deadline, Error, Result};
use etcdtool_keys::KeyFilter;
use etcdtool_keys::watch::{Missing, Tracker};

use super::burst::{Burst, Shown};
use super::exec::{self, Delivery, FailedCommand};
use super::output::WatchOutput;
use crate::output::{Show, reader_gone};
use crate::settings::context::Context;

/// Minimum time between two saves of the cursor.
const SAVE_INTERVAL: Duration = Duration::from_millis(100);
/// The minimum time that `--timeout` leaves after a resync, so that the watch restarts and the next
/// prefix gets its turn.
const AFTER_RESYNC: Duration = Duration::from_secs(1);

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
    /// With `--debounce`, the events that wait for the command. All watches use the first queue
    /// then.
    pub(super) burst: Option<Burst>,
    /// The end of `--timeout`.
    pub(super) deadline: Deadline,
    /// The revision of the oldest event that has arrived since this field was last cleared.
    oldest_received: Option<i64>,
    save_interval: Interval,
    /// The watches that need a resync.
    missing: VecDeque<(WatchNumber, Missing)>,
    reader_gone: Pin<Box<dyn Future<Output = ()>>>,
    /// Passes the signal that ends the watch to the running commands.
    stopper: watch::Sender<Option<Signal>>,
}

struct Watch {
    request: WatchRequest,
    /// The watch whose queue this watch uses, so that their commands run one at a time.
    queue: WatchNumber,
    command: Vec<OsString>,
    is_command_running: bool,
    waiting: Queue,
}

/// The command has run for the events of these messages.
struct Finished {
    queue: WatchNumber,
    messages: Vec<Shown>,
    failed: Option<FailedCommand>,
}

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
            burst: None,
            deadline: Deadline::never(),
            oldest_received: None,
            save_interval,
            missing: VecDeque::new(),
            reader_gone: Box::pin(reader_gone()),
            stopper: watch::Sender::new(None),
        }
    }

    /// Adds a watch of several ranges.
    pub(crate) fn add(
        &mut self,
        requests: impl IntoIterator<Item = WatchRequest>,
        command: &[OsString],
    ) {
        let queue = self.watches.len();
        for request in requests {
            self.watches.push(Watch {
                request: request.clone(),
                queue,
                command: command.to_vec(),
                is_command_running: false,
                waiting: Queue::default(),
            });
            self.watcher.add(request);
        }
    }

    /// Tracks the position of the next watch. Either all watches are tracked, or none.
    pub(super) fn track(&mut self, tracker: Tracker) {
        self.watcher.expect_cluster(&tracker.start);
        self.watcher.expect_write(tracker.last_writes());
        self.watcher.require_all_events();
        if tracker.is_restored {
            let missing = Missing { from: 1, oldest: 0 };
            self.missing.push_back((self.trackers.len(), missing));
        }
        self.trackers.push(tracker);
    }

    pub(crate) fn request_progress(&mut self) {
        self.watcher.request_progress();
    }

    /// Whether no watch and no command is left.
    pub(super) fn is_idle(&self) -> bool {
        self.watcher.is_idle() && self.commands.is_empty()
    }

    /// Runs the watches until they end or time out. The inner error is a watch that has ended,
    /// after which the caller still closes the output's document. The outer error aborts the
    /// output.
    async fn run_to_end(&mut self) -> Result<Result<Outcome>> {
        match self.run_until(self.deadline).await? {
            Some(end) => Ok(self.outcome(end)),
            None => Box::pin(self.end_at_timeout()).await,
        }
    }

    /// Handles messages until a watch or a command ends. Returns none if the deadline comes first.
    async fn run_until(&mut self, mut deadline: Deadline) -> Result<Option<End>> {
        let mut extensions_left = self.watches.len();
        loop {
            // Ignore the deadline during a resync, because an interruption would kill its command
            // and the next run would repeat the resync.
            let is_resync = self.commands.is_empty() && !self.missing.is_empty();
            let step = tokio::select! {
                // Check the deadline first, because during a flood of events the next step is
                // always ready.
                biased;
                () = deadline.over(), if !is_resync => return Ok(None),
                step = self.step() => step?,
            };
            if step.is_some() {
                return Ok(step);
            }
            let is_late = || deadline.left().is_some_and(|left| left < AFTER_RESYNC);
            if is_resync && is_late() && extensions_left > 0 {
                extensions_left -= 1;
                deadline = Deadline::after(AFTER_RESYNC);
            }
        }
    }

    fn outcome(&self, end: End) -> Result<Outcome> {
        match end {
            End::Command(failed) => Ok(failed.outcome(self.cx)),
            End::Watch(canceled) => Err(canceled.error),
        }
    }

    fn is_tracked(&self) -> bool {
        !self.trackers.is_empty()
    }

    pub(crate) fn end(self) -> Result<()> {
        self.show.end()
    }

    fn flush(&mut self) -> Result<()> {
        if std::mem::take(&mut self.is_buffered) { self.show.flush() } else { Ok(()) }
    }

    /// Saves the cursors. Flushes the output first, so that a cursor is never ahead of the printed
    /// events.
    fn save(&mut self) -> Result<()> {
        self.flush()?;
        for tracker in &mut self.trackers {
            tracker.note_timeline(&self.watcher);
            tracker.save()?;
        }
        Ok(())
    }

    /// Waits for the next message or command and handles it. Cancel-safe without a tracker.
    pub(crate) async fn step(&mut self) -> Result<Option<End>> {
        if self.commands.is_empty()
            && let Some((number, missing)) = self.missing.pop_front()
        {
            return self.resync(number, missing).await;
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

    /// Fails with the watcher's error. Runs the command for the collected events first, because the
    /// error suggests resuming after them.
    async fn fail(&mut self, error: Error) -> Result<Option<End>> {
        self.flush()?;
        if self.has_burst() {
            self.end_burst()?;
            if let Some(finished) = self.commands.next().await {
                self.command_finished(finished?)?;
            }
        }
        Err(error)
    }

    fn receive(&mut self, message: Message) -> Result<Option<End>> {
        let Some(number) = self.watches.get(message.watch).map(|watch| watch.queue) else {
            return Ok(None);
        };
        if let Some(event) = message.response.events.first()
            && let Some(kv) = &event.kv
            && self.oldest_received.is_none_or(|oldest| kv.mod_revision < oldest)
        {
            self.oldest_received = Some(kv.mod_revision);
        }
        let ends_between_revisions = self.is_tracked() || self.deadline.end().is_some();
        let Some(watch) = self.watches.get_mut(number) else {
            return Ok(None);
        };
        // Split the message by revision, so that the cursor can advance and --timeout can stop
        // after each revision's commands.
        if ends_between_revisions && !watch.command.is_empty() {
            watch.waiting.add(message.by_revision());
        } else {
            watch.waiting.add([message]);
        }
        self.show_waiting(number)
    }

    /// Shows a watch's waiting messages. Stops when its command starts or a resync is due, because
    /// a resync runs commands too.
    fn show_waiting(&mut self, number: WatchNumber) -> Result<Option<End>> {
        while self.missing.is_empty()
            && self.stopper.borrow().is_none()
            && let Some(watch) = self.watches.get_mut(number)
            && !watch.is_command_running
            && let Some(mut message) = watch.waiting.take_next()
        {
            if message.response.canceled {
                // Run the command for the collected events before handling the end of the watch.
                if self.burst.as_ref().is_some_and(|burst| !burst.is_empty()) {
                    watch.waiting.put_back(message);
                    return self.end_burst().map(|()| None);
                }
                return self.watch_ended(message);
            }
            let events = &mut message.response.events;
            let is_notification = events.is_empty();
            events.retain(|event| {
                event.kv.as_ref().is_none_or(|kv| self.filter.accepts(&Pair::from(kv)))
            });
            let has_events = !events.is_empty();
            let shown = Shown {
                watch: message.watch,
                next_revision: message.next_after,
                output: WatchOutput::seen(message.response),
            };
            let is_printed = if is_notification {
                self.trackers.get(shown.watch).is_none_or(|it| it.shows_progress)
            } else {
                has_events
            };
            if is_printed {
                self.show.add(&shown.output)?;
                self.is_buffered = true;
            }
            if let Some(burst) = &mut self.burst
                && (has_events || !burst.is_empty())
            {
                burst.add(shown);
            } else if has_events && !watch.command.is_empty() {
                self.start_command(number, vec![shown])?;
            } else {
                self.advance(&shown);
            }
        }
        Ok(None)
    }

    /// Records that a message is delivered.
    fn advance(&mut self, shown: &Shown) {
        if let Some(tracker) = self.trackers.get_mut(shown.watch) {
            tracker.advance(&shown.output.response, shown.next_revision);
        }
    }

    fn has_burst(&self) -> bool {
        self.burst.as_ref().is_some_and(|burst| !burst.is_empty())
    }

    fn end_burst(&mut self) -> Result<()> {
        let messages = self.burst.as_mut().map(Burst::take);
        self.start_command(0, messages.unwrap_or_default())
    }

    fn delivery(&self) -> Delivery {
        match self.burst {
            Some(_) => Delivery::Together,
            None if self.retry_policy == RetryPolicy::Etcdctl => Delivery::VariablesOnly,
            None => Delivery::EachEvent,
        }
    }

    fn start_command(&mut self, queue: WatchNumber, messages: Vec<Shown>) -> Result<()> {
        // Flush first, so that the command's output appears after the events.
        self.flush()?;
        let delivery = self.delivery();
        let reporter = self.cx.reporter();
        let Some(watch) = self.watches.get_mut(queue) else {
            return Ok(());
        };
        watch.is_command_running = true;
        let command = watch.command.clone();
        let stop = self.stopper.subscribe();
        self.commands.push(Box::pin(async move {
            let outputs: Vec<_> = messages.iter().map(|shown| &shown.output).collect();
            let failed = exec::run(&command, &outputs, delivery, stop, reporter).await?;
            Ok(Finished { queue, messages, failed })
        }));
        Ok(())
    }

    fn command_finished(&mut self, finished: Finished) -> Result<Option<End>> {
        if let Some(failed) = finished.failed {
            return Ok(Some(End::Command(failed)));
        }
        for shown in &finished.messages {
            self.advance(shown);
        }
        if self.is_tracked() {
            self.save()?;
        }
        if let Some(watch) = self.watches.get_mut(finished.queue) {
            watch.is_command_running = false;
        }
        self.show_waiting(finished.queue)
    }
}
