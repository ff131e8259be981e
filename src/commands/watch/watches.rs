//! Running watches: shows their events and runs their commands.

use std::collections::VecDeque;
use std::ffi::OsString;
use std::future::ready;
use std::pin::Pin;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use tokio::time::{Interval, MissedTickBehavior, interval};

use super::exec::{self, FailedCommand};
use super::output::WatchOutput;
use super::resync::{Missing, Resync};
use super::tracker::Tracker;
use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result, ServerError, Stage};
use crate::base::process::Signals;
use crate::client::request::WatchRequest;
use crate::client::watcher::{Message, RetryPolicy, WatchNumber, Watcher};
use crate::client::{Pair, WatchResponse, denied_keys, identify, refusal};
use crate::commands::next_signal;
use crate::keys::KeyFilter;
use crate::output::{Show, reader_gone};
use crate::settings::context::Context;

/// Maximum number of messages that wait for a command before reading stops.
const MAX_WAITING: usize = 16;
/// Minimum time between two saves of the cursor.
const SAVE_INTERVAL: Duration = Duration::from_millis(100);

pub(crate) struct Watches<'a> {
    cx: &'a Context,
    pub(crate) show: Show<'a, WatchOutput>,
    /// Whether messages were shown that are not flushed yet.
    is_buffered: bool,
    watcher: Watcher,
    /// By number.
    watches: Vec<Watch>,
    commands: FuturesUnordered<BoxFuture<'a, Result<Finished>>>,
    retry_policy: RetryPolicy,
    /// With `--cursor` or `--resync`, one for each watch.
    trackers: Vec<Tracker>,
    /// The events to show.
    pub(super) filter: KeyFilter,
    save_interval: Interval,
    /// The watches that need a resync.
    missing: VecDeque<(WatchNumber, Missing)>,
    reader_gone: Pin<Box<dyn Future<Output = ()>>>,
}

struct Watch {
    request: WatchRequest,
    /// The watch whose queue it uses, so that its commands run one at a time.
    queue: WatchNumber,
    command: Vec<OsString>,
    is_command_running: bool,
    waiting: VecDeque<Message>,
}

/// The command has run for each event of a message.
struct Finished {
    watch: WatchNumber,
    queue: WatchNumber,
    response: WatchResponse,
    next_revision: i64,
    failed: Option<FailedCommand>,
}

pub(crate) enum End {
    /// The server ended a watch.
    Watch(Canceled),
    Command(FailedCommand),
}

pub(crate) struct Canceled {
    pub(crate) error: Error,
    /// The server's words.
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
            save_interval,
            missing: VecDeque::new(),
            reader_gone: Box::pin(reader_gone()),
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
                waiting: VecDeque::new(),
            });
            self.watcher.add(request);
        }
    }

    /// Tracks the position of the next watch. Either all watches are tracked, or none.
    pub(super) fn track(&mut self, tracker: Tracker) {
        self.watcher.expect_cluster(&tracker.start);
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

    /// Runs until a watch or a command ends. Signals end it too, if there is a cursor to save or a document to end.
    pub(super) async fn run(mut self) -> Result<Outcome> {
        let needs_end = self.is_tracked() || self.show.needs_end();
        let signals = needs_end.then(Signals::for_command);
        let mut signals = signals.transpose()?;
        let ended = loop {
            tokio::select! {
                signal = next_signal(&mut signals) => {
                    break Ok(Outcome::exit_code(signal.exit_code()));
                }
                step = self.step() => match step {
                    Ok(None) => {}
                    Ok(Some(End::Command(failed))) => break Ok(failed.outcome(self.cx)),
                    Ok(Some(End::Watch(canceled))) => {
                        self.save()?;
                        self.end()?;
                        return Err(canceled.error);
                    }
                    Err(error) => break Err(error),
                },
            }
        };
        let saved = self.save();
        let outcome = ended?;
        saved?;
        self.end()?;
        Ok(outcome)
    }

    fn is_tracked(&self) -> bool {
        !self.trackers.is_empty()
    }

    /// Ends the output.
    pub(crate) fn end(self) -> Result<()> {
        self.show.end()
    }

    fn flush(&mut self) -> Result<()> {
        if std::mem::take(&mut self.is_buffered) {
            self.show.flush()
        } else {
            Ok(())
        }
    }

    /// Saves the cursors, never before the events up to them are written.
    fn save(&mut self) -> Result<()> {
        self.flush()?;
        self.trackers.iter_mut().try_for_each(Tracker::save)
    }

    /// Waits for the next message or command and handles it. Cancel-safe without a tracker.
    pub(crate) async fn step(&mut self) -> Result<Option<End>> {
        if self.commands.is_empty()
            && let Some((number, missing)) = self.missing.pop_front()
        {
            return self.resync(number, missing).await;
        }
        let needs_save = self.trackers.iter().any(Tracker::needs_save);
        let mut watches = self.watches.iter();
        let can_read = watches.all(|watch| watch.waiting.len() < MAX_WAITING);
        tokio::select! {
            biased;
            () = &mut self.reader_gone => Err(Error::already_reported(Kind::ClosedPipe)),
            _ = self.save_interval.tick(), if needs_save => self.save().map(|()| None),
            Some(finished) = self.commands.next() => self.command_finished(finished?),
            message = self.watcher.next(), if can_read => match message {
                Ok(message) => self.receive(message),
                Err(error) => self.flush().and(Err(error)),
            },
            // Nothing else is ready: a flood of events is written in large pieces.
            () = ready(()), if self.is_buffered => self.flush().map(|()| None),
        }
    }

    fn receive(&mut self, message: Message) -> Result<Option<End>> {
        let queue = self.watches.get(message.watch).map(|watch| watch.queue);
        let Some(number) = queue else {
            return Ok(None);
        };
        let is_tracked = self.is_tracked();
        let Some(watch) = self.watches.get_mut(number) else {
            return Ok(None);
        };
        // The cursor moves on after the commands of each revision.
        if is_tracked && !watch.command.is_empty() {
            watch.waiting.extend(message.by_revision());
        } else {
            watch.waiting.push_back(message);
        }
        self.show_waiting(number)
    }

    /// Shows the waiting messages of a watch, up to the next run of its command or a resync, which runs commands, too.
    fn show_waiting(&mut self, number: WatchNumber) -> Result<Option<End>> {
        while self.missing.is_empty()
            && let Some(watch) = self.watches.get_mut(number)
            && !watch.is_command_running
            && let Some(mut message) = watch.waiting.pop_front()
        {
            if message.response.canceled {
                return self.watch_ended(message);
            }
            let events = &mut message.response.events;
            let is_notification = events.is_empty();
            events.retain(|it| {
                let mut kv = it.kv.iter();
                kv.all(|kv| self.filter.accepts(&Pair::from(kv)))
            });
            let (source, next_revision) = (message.watch, message.next_after);
            let watched = WatchOutput::seen(message.response);
            let is_progress = watched.response.events.is_empty();
            let tracker = self.trackers.get_mut(source);
            let is_shown = if is_notification {
                tracker.as_ref().is_none_or(|it| it.shows_progress)
            } else {
                !is_progress
            };
            if is_shown {
                self.show.add(&watched)?;
                self.is_buffered = true;
            }
            if watch.command.is_empty() || is_progress {
                if let Some(tracker) = tracker {
                    tracker.advance(&watched.response, next_revision);
                }
                continue;
            }
            watch.is_command_running = true;
            let command = watch.command.clone();
            // etcdctl's commands have no input.
            let has_input = self.retry_policy != RetryPolicy::Etcdctl;
            // The output of the command comes after the event.
            self.flush()?;
            let reporter = self.cx.reporter();
            self.commands.push(Box::pin(async move {
                let failed = exec::run_for_each(&command, &watched, has_input, reporter).await?;
                Ok(Finished {
                    watch: source,
                    queue: number,
                    response: watched.response,
                    next_revision,
                    failed,
                })
            }));
        }
        Ok(None)
    }

    fn command_finished(&mut self, finished: Finished) -> Result<Option<End>> {
        if let Some(failed) = finished.failed {
            return Ok(Some(End::Command(failed)));
        }
        if let Some(tracker) = self.trackers.get_mut(finished.watch) {
            tracker.advance(&finished.response, finished.next_revision);
            self.save()?;
        }
        if let Some(watch) = self.watches.get_mut(finished.queue) {
            watch.is_command_running = false;
        }
        self.show_waiting(finished.queue)
    }

    /// Reports what changed in the missing revisions, and restarts the watch.
    async fn resync(&mut self, number: WatchNumber, missing: Missing) -> Result<Option<End>> {
        self.save()?;
        let (tracker, watch) = (self.trackers.get_mut(number), self.watches.get(number));
        let (Some(tracker), Some(watch)) = (tracker, watch) else {
            return Ok(None);
        };
        let resync = Resync {
            cx: self.cx,
            show: &mut self.show,
            command: &watch.command,
            retry_policy: self.retry_policy,
            missing,
        };
        if let Some(failed) = resync.run(tracker).await? {
            return Ok(Some(End::Command(failed)));
        }
        let request = WatchRequest {
            revision: tracker.next_revision(),
            ..watch.request.clone()
        };
        let queue = watch.queue;
        self.watcher.add_again(number, request);
        // Messages of other watches may have waited.
        self.show_waiting(queue)
    }

    fn watch_ended(&mut self, message: Message) -> Result<Option<End>> {
        let (next, oldest) = (message.next_revision, message.response.compact_revision);
        if oldest > 0 && self.trackers.get(message.watch).is_some_and(|it| it.resync) {
            let missing = Missing { from: next, oldest };
            self.missing.push_back((message.watch, missing));
            return Ok(None);
        }
        self.flush()?;
        let reason = match message.failure.as_deref() {
            Some(failure) => failure,
            None if oldest > 0 => "etcdserver: mvcc: required revision has been compacted",
            None => message.response.cancel_reason.as_str(),
        };
        let error = if oldest > 0 {
            self.compacted(next, oldest)
        } else {
            self.refused(message.watch, reason)
        };
        let reason = reason.to_owned();
        Ok(Some(End::Watch(Canceled {
            error,
            reason,
            response: message.response,
        })))
    }

    fn compacted(&self, next: i64, oldest: i64) -> Error {
        let cause = if oldest == next {
            format!("the deletions of revision {next} were compacted")
        } else {
            format!("revision {next} was compacted, the oldest one is {oldest}")
        };
        let restart = if self.is_tracked() {
            // --rev has no effect on an existing file, and old members lack a part of the oldest revision.
            let first = if oldest == next { oldest + 1 } else { oldest };
            format!("start with another cursor file and --rev {first}")
        } else {
            format!("start with --rev {oldest}")
        };
        Error::failed("the watch ended")
            .cause(Stage::ServerRefusal, self.watcher.endpoint(), cause)
            .hint(format!(
                "--resync lists the keys, reports the changes, and continues; or {restart}"
            ))
    }

    fn refused(&self, number: WatchNumber, reason: &str) -> Error {
        let (ended, endpoint) = ("the watch ended", self.watcher.endpoint());
        match self.watches.get(number) {
            Some(watch) if identify(reason) == Some(ServerError::PermissionDenied) => {
                let settings = &self.cx.settings().connection;
                denied_keys(ended, endpoint, settings, &watch.request.range)
            }
            _ => refusal(ended, endpoint, reason),
        }
    }
}
