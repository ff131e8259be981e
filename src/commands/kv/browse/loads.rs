//! The requests that run beside the event loop: at most one of each kind, so that a slow cluster delays no key.

use std::time::Duration;

use tokio::sync::mpsc;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::sleep;

use super::changes::history;
use super::content::Content;
use super::live::{Ended, Live};
use super::pane::Subject;
use super::reader::Reader;
use super::search::Search;
use super::state::State;
use super::tree::{Change, Found, Page};
use crate::base::error::{Error, Result};
use crate::client::Connection;
use crate::client::request::KeyRange;
use crate::commands::kv::del::output::DelOutput;
use crate::commands::kv::edit::Edit;
use crate::commands::kv::put::output::PutOutput;
use crate::commands::kv::shared::readable::permitted_ranges;
use crate::keys::KeySource;

const RETRY_DELAY: Duration = Duration::from_secs(1);
/// The server counts the keys of a directory, which is not needed while the user passes by.
const PREVIEW_DELAY: Duration = Duration::from_millis(80);

/// The result of a request.
pub(super) enum Message {
    Page(Result<Page>),
    /// None if the key or the directory does not exist any more.
    Content(Subject, Result<Option<Content>>),
    Changes(Vec<Change>),
    Unwatched(Ended),
    /// The number of keys in a directory that can be empty.
    Counted(Vec<u8>, i64),
    Found(Result<Option<Found>>),
    /// The keys that the user may read, after the error of a request for others.
    Permitted(Error, Vec<KeyRange>),
    /// An editor can be opened.
    Opened(Result<Edit>),
    /// None if another client has changed the value.
    Edited(Edit, Result<Option<PutOutput>>),
    Deleted(Result<DelOutput>),
}

pub(super) struct Loads {
    reader: Reader,
    sender: mpsc::UnboundedSender<Message>,
    messages: mpsc::UnboundedReceiver<Message>,
    page: Option<Task>,
    has_failed: bool,
    content: Option<(Subject, Task)>,
    check: Option<Task>,
    search: Option<Task>,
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
            check: None,
            search: None,
            live: None,
        }
    }

    pub(super) fn reader(&self) -> &Reader {
        &self.reader
    }

    pub(super) fn is_loading(&self) -> bool {
        self.page.is_some() || self.content.is_some()
    }

    /// Whether changes arrive, or the watch waits for a server; `None` without a watch.
    pub(super) fn is_live(&self) -> Option<bool> {
        match &self.reader.source {
            KeySource::Cluster(connection) if self.live.is_some() => Some(connection.is_open()),
            _ => None,
        }
    }

    fn start(&self, work: impl Future<Output = Message> + Send + 'static) -> Task {
        let sender = self.sender.clone();
        Task(tokio::spawn(async move {
            // Without a receiver the program is about to end.
            let _ = sender.send(work.await);
        }))
    }

    /// Requests what the screen lacks.
    pub(super) fn request(&mut self, state: &mut State) {
        if self.page.is_none()
            && let Some(wanted) = state.wanted()
        {
            state.tree.expect_page();
            let (reader, delays) = (self.reader.clone(), self.has_failed);
            self.page = Some(self.start(async move {
                if delays {
                    sleep(RETRY_DELAY).await;
                }
                Message::Page(reader.page(wanted).await)
            }));
        }
        self.request_content(state);
        if self.check.is_none()
            && let Some(directory) = state.tree.take_doubtful()
        {
            let reader = self.reader.clone();
            self.check = Some(self.start(async move {
                sleep(RETRY_DELAY).await;
                let found = reader.preview(&directory).await;
                // After an error, the directory stays.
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
        let is_requested = self.content.as_ref().is_some_and(|(it, _)| *it == subject);
        let is_shown = state.pane.subject.as_ref() == Some(&subject) && !state.is_outdated;
        if is_shown {
            self.content = None;
        } else if !is_requested {
            state.is_outdated = false;
            let (reader, wanted) = (self.reader.clone(), subject.clone());
            let task = self.start(async move {
                let content = content(&reader, &wanted).await;
                Message::Content(wanted, content)
            });
            self.content = Some((subject, task));
        }
    }

    /// Watches all keys from the revision after this one on.
    pub(super) fn watch(&mut self, revision: i64) {
        let KeySource::Cluster(connection) = &self.reader.source else {
            return;
        };
        if self.reader.request.revision != 0 {
            return;
        }
        let mut live = Live::new(connection.clone(), &self.reader.ranges, revision + 1);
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

    /// Finds the keys that the user may read, after this error.
    pub(super) fn find_permitted(&mut self, connection: Connection, user: String, error: Error) {
        let within = self.reader.request.range.clone();
        self.page = Some(self.start(async move {
            let found = permitted_ranges(&user, &connection.with_command_timeout()).await;
            let ranges = found.ok().flatten().unwrap_or_default();
            let ranges = ranges.iter().filter_map(|it| it.common(&within));
            Message::Permitted(error, ranges.collect())
        }));
    }

    /// Reads only these keys from now on.
    pub(super) fn limit(&mut self, ranges: Vec<KeyRange>) {
        self.reader.ranges = ranges;
    }

    /// Searches the next row after this one.
    pub(super) fn search(&mut self, search: Search, after: Found) {
        let reader = self.reader.clone();
        self.search =
            Some(self.start(async move { Message::Found(search.next(&reader, &after).await) }));
    }

    pub(super) fn stop_search(&mut self) {
        self.search = None;
    }

    /// Forgets all requests.
    pub(super) fn reset(&mut self) {
        *self = Self::new(self.reader.clone());
    }

    /// Cancelling the call loses no message.
    pub(super) async fn next(&mut self) -> Message {
        // This has a sender, too, so the channel never ends.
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
                self.page = None;
            }
            Message::Content(..) => self.content = None,
            Message::Counted(..) => self.check = None,
            Message::Found(_) => self.search = None,
            Message::Unwatched(_) => self.live = None,
            Message::Permitted(..) => self.page = None,
            Message::Changes(_)
            | Message::Opened(_)
            | Message::Edited(..)
            | Message::Deleted(_) => {}
        }
    }
}

async fn content(reader: &Reader, subject: &Subject) -> Result<Option<Content>> {
    match subject {
        Subject::Value { key, shows_secrets } => {
            let Some(kv) = reader.value(key).await? else {
                return Ok(None);
            };
            let shows_secrets = *shows_secrets;
            // Large values take a while.
            let content = spawn_blocking(move || Content::of_value(&kv, shows_secrets));
            Ok(Some(content.await.unwrap_or_default()))
        }
        Subject::History { key, shows_secrets } => {
            history(reader, key, *shows_secrets).await.map(Some)
        }
        Subject::Edit(_) => Ok(Some(Content::default())),
        Subject::Directory(name) => {
            sleep(PREVIEW_DELAY).await;
            let found = reader.preview(name).await?;
            Ok((found.count > 0).then(|| Content::of_directory(name, &found)))
        }
    }
}
