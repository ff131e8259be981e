//! Background requests of the event loop, at most one of each kind. They keep a slow cluster from
//! delaying key presses.

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Connection, Error, Result, lease};
use futures_util::{StreamExt, stream};
use tokio::sync::mpsc;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::sleep;

use super::changes::history;
use super::content::{Content, preview};
use super::counts::Counted;
use super::filter::Filter;
use super::live::{Change, Ended, Live, wait_for_cluster};
use super::pane::Subject;
use super::reader::Reader;
use super::state::State;
use super::tree::Page;
use crate::commands::kv::shared::readable::permitted_ranges;

const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Delay before loading previews and counts, so that the server does no work for rows that the user
/// only scrolls past.
const PREVIEW_DELAY: Duration = Duration::from_millis(80);
/// The number of values that are read at the same time for their previews.
const CONCURRENT_READS: usize = 8;

/// The result of a request.
pub(super) enum Message {
    Page(Result<Page>),
    /// The content for the pane; `None` if the key or the directory no longer exists.
    Content(Subject, Result<Option<Content>>),
    Changes(Vec<Change>),
    Unwatched(Ended),
    /// The key count of a directory that may have become empty.
    Counted(Vec<u8>, i64),
    /// Prefixes with their key counts; `None` where counting failed.
    Counts(Vec<(Vec<u8>, Option<Counted>)>),
    Found(Result<Option<Vec<u8>>>),
    /// Keys with the previews of their values.
    Previews(Vec<(Vec<u8>, String)>),
    /// A lease and its remaining time, if that is known.
    Lease(i64, Option<Duration>),
    /// The error of the refused first request, and the ranges that the user is allowed to read.
    Permitted(Error, Vec<KeyRange>),
}

pub(super) struct Loads {
    pub(super) reader: Reader,
    sender: mpsc::UnboundedSender<Message>,
    messages: mpsc::UnboundedReceiver<Message>,
    page: Option<Task>,
    /// Whether the last page or content request failed. The next one is then delayed.
    has_failed: bool,
    content: Option<(Subject, Task)>,
    previews: Option<Task>,
    counts: Option<Task>,
    /// Whether a page has been loaded. Counting waits for that, because the watch that updates the
    /// counts starts only then.
    has_page: bool,
    lease: Option<(i64, Task)>,
    check: Option<Task>,
    search: Option<Task>,
    /// The watch, or the task that waits for the cluster after the connection was lost.
    live: Option<Task>,
}

/// A task that ends when it is dropped.
struct Task(JoinHandle<()>);

impl Drop for Task {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl Loads {
    pub(super) fn new(reader: Reader) -> Self {
        let (sender, messages) = mpsc::unbounded_channel();
        Self {
            reader,
            sender,
            messages,
            page: None,
            has_failed: false,
            content: None,
            previews: None,
            counts: None,
            has_page: false,
            lease: None,
            check: None,
            search: None,
            live: None,
        }
    }

    pub(super) fn is_loading(&self) -> bool {
        self.page.is_some() || self.content.is_some()
    }

    fn start(&self, work: impl Future<Output = Message> + Send + 'static) -> Task {
        let sender = self.sender.clone();
        Task(tokio::spawn(async move {
            // Ignore a send error, because the receiver is gone only when the result is no longer
            // needed.
            let _ = sender.send(work.await);
        }))
    }

    /// Starts requests for the data that the screen still needs.
    pub(super) fn request(&mut self, state: &mut State) {
        // While a filter is still being typed, load only one page.
        let is_draft = self.reader.filter.as_ref().is_some_and(|it| it.is_draft);
        if self.page.is_none()
            && !(is_draft && self.has_page)
            && let Some(wanted) = state.wanted()
        {
            state.tree.expect_page();
            let reader = self.reader.clone();
            let delays = self.has_failed;
            self.page = Some(self.start(async move {
                if delays {
                    sleep(RETRY_DELAY).await;
                }
                Message::Page(reader.page(wanted).await)
            }));
        }

        self.request_content(state);
        self.request_previews(state);
        self.request_counts(state);
        self.request_lease(state.pane.content.lease);

        if self.check.is_none()
            && let Some(directory) = state.tree.take_doubtful()
        {
            let reader = self.reader.clone();
            self.check = Some(self.start(async move {
                sleep(RETRY_DELAY).await;
                let found = reader.preview(&directory).await;
                // After an error, assume one key, so that the directory stays in the tree.
                Message::Counted(directory, found.map_or(1, |found| found.count))
            }));
        }
    }

    fn request_content(&mut self, state: &mut State) {
        let Some(subject) = state.subject() else {
            self.content = None;
            state.pane.show(None, Content::default());
            return;
        };
        // Cancel only a request for another row: a request for the selected row may refresh the
        // shown value.
        state.is_outdated |= self.content.take_if(|(it, _)| *it != subject).is_some();
        let is_shown = state.pane.subject.as_ref() == Some(&subject) && !state.is_outdated;
        if !is_shown && self.content.is_none() && !matches!(subject, Subject::Proposal(_)) {
            state.is_outdated = false;
            let reader = self.reader.clone();
            let wanted = subject.clone();
            let delays = self.has_failed;
            let task = self.start(async move {
                if delays {
                    sleep(RETRY_DELAY).await;
                }
                let content = content(&reader, &wanted).await;
                Message::Content(wanted, content)
            });
            self.content = Some((subject, task));
        }
    }

    fn request_previews(&mut self, state: &mut State) {
        if self.previews.is_some() {
            return;
        }
        let reader = self.reader.clone();
        let keys = state.take_missing_previews();
        if keys.is_empty() {
            return;
        }
        let reads = stream::iter(keys).map(move |key| {
            let reader = reader.clone();
            async move {
                // Ignore errors here, because the pane shows them when the key is selected.
                let kv = reader.value(&key).await.ok().flatten();
                (key, kv.as_ref().map(preview).unwrap_or_default())
            }
        });
        self.previews = Some(self.start(async move {
            sleep(PREVIEW_DELAY).await;
            Message::Previews(reads.buffered(CONCURRENT_READS).collect().await)
        }));
    }

    /// Counts the visible prefixes one at a time, because the server visits every key to count it.
    fn request_counts(&mut self, state: &mut State) {
        if self.counts.is_some() || !self.has_page {
            return;
        }
        let reader = self.reader.clone();
        let prefixes = state.take_missing_counts();
        if prefixes.is_empty() {
            return;
        }
        self.counts = Some(self.start(async move {
            sleep(PREVIEW_DELAY).await;
            let mut counts = Vec::new();
            for prefix in prefixes {
                let counted = reader.count(&prefix).await.ok();
                counts.push((prefix, counted));
            }
            Message::Counts(counts)
        }));
    }

    /// Polls the lease's remaining time, because its owner may renew it.
    fn request_lease(&mut self, id: i64) {
        self.lease.take_if(|(requested, _)| *requested != id);
        if id == 0 || self.lease.is_some() {
            return;
        }
        let Some(connection) = self.reader.live_cluster().cloned() else {
            return;
        };
        let sender = self.sender.clone();
        let task = tokio::spawn(async move {
            loop {
                let lease =
                    lease::time_to_live(&connection.with_command_timeout(), id, false).await;
                let seconds = lease.ok().and_then(|lease| u64::try_from(lease.ttl).ok());
                let _ = sender.send(Message::Lease(id, seconds.map(Duration::from_secs)));
                sleep(RETRY_DELAY).await;
            }
        });
        self.lease = Some((id, Task(task)));
    }

    /// Waits until the cluster can be used again.
    pub(super) fn reconnect(&mut self) {
        let (Some(connection), Some(range)) =
            (self.reader.live_cluster(), self.reader.ranges.first())
        else {
            return;
        };
        let connection = connection.clone();
        let range = range.clone();
        self.live = Some(self.start(async move {
            wait_for_cluster(&connection, &range).await;
            Message::Unwatched(Ended::Outdated)
        }));
    }

    /// Starts watching the shown keys for changes after `revision`.
    pub(super) fn watch(&mut self, revision: i64) {
        let Some(connection) = self.reader.live_cluster() else {
            return;
        };
        let mut live = Live::new(connection.clone(), &self.reader, revision + 1);
        let sender = self.sender.clone();
        self.live = Some(Task(tokio::spawn(async move {
            loop {
                let (message, is_over) = match live.next().await {
                    Ok(changes) => (Message::Changes(changes), false),
                    Err(ended) => (Message::Unwatched(ended), true),
                };
                if sender.send(message).is_err() || is_over {
                    return;
                }
            }
        })));
    }

    /// Looks up the ranges that the user may read, after a read was refused with `error`.
    pub(super) fn find_permitted(&mut self, connection: Connection, user: String, error: Error) {
        let within = self.reader.request.range.clone();
        self.page = Some(self.start(async move {
            let found = permitted_ranges(&user, &connection.with_command_timeout()).await;
            let ranges = found.ok().flatten().unwrap_or_default();
            let readable = ranges.iter().filter_map(|it| it.common(&within)).collect();
            Message::Permitted(error, readable)
        }));
    }

    /// Starts a search for the next or the previous match, from the row `name`.
    pub(super) fn search(&mut self, filter: Filter, name: Vec<u8>, is_backward: bool) {
        let reader = self.reader.clone();
        self.search = Some(self.start(async move {
            Message::Found(reader.next_match(&filter, &name, is_backward).await)
        }));
    }

    pub(super) fn stop_search(&mut self) {
        self.search = None;
    }

    /// Cancels all requests and drops their pending results.
    pub(super) fn reset(&mut self) {
        *self = Self::new(self.reader.clone());
    }

    /// Waits for the next message. Cancel-safe.
    pub(super) async fn next(&mut self) -> Message {
        // `self` holds a sender too, so the channel never closes.
        let Some(message) = self.messages.recv().await else {
            return std::future::pending().await;
        };
        self.finish(&message);
        message
    }

    /// The next message, if there is one already.
    pub(super) fn ready(&mut self) -> Option<Message> {
        let message = self.messages.try_recv().ok()?;
        self.finish(&message);
        Some(message)
    }

    fn finish(&mut self, message: &Message) {
        match message {
            Message::Page(page) => {
                self.has_failed = page.is_err();
                self.has_page |= page.is_ok();
                self.page = None;
            }
            Message::Content(_, content) => {
                self.has_failed = content.as_ref().is_err_and(|it| it.kind() == Kind::Unreachable);
                self.content = None;
            }
            Message::Previews(_) => self.previews = None,
            Message::Counts(_) => self.counts = None,
            Message::Counted(..) => self.check = None,
            Message::Found(_) => self.search = None,
            Message::Unwatched(_) => self.live = None,
            Message::Permitted(..) => self.page = None,
            Message::Changes(_) | Message::Lease(..) => {}
        }
    }
}

async fn content(reader: &Reader, subject: &Subject) -> Result<Option<Content>> {
    match subject {
        Subject::Value { key, shows_secrets } => {
            let Some(kv) = reader.value(key).await? else {
                return Ok(None);
            };
            // Check the filter again, because a reload keeps the selected row even if its value no
            // longer matches.
            if let Some(filter) = &reader.filter
                && !filter.matches(&kv.key, &kv.value)
            {
                return Ok(None);
            }
            let shows_secrets = *shows_secrets;
            // Format on a blocking thread, because large values take a while.
            let content = spawn_blocking(move || Content::of_value(&kv, shows_secrets));
            Ok(Some(content.await.unwrap_or_default()))
        }
        Subject::History { key, shows_secrets } => {
            history(reader, key, *shows_secrets).await.map(Some)
        }
        Subject::Proposal(_) => Ok(Some(Content::default())),
        Subject::Directory(name) => {
            sleep(PREVIEW_DELAY).await;
            let found = reader.preview(name).await?;
            Ok((found.count > 0).then(|| Content::of_directory(name, &found)))
        }
    }
}
