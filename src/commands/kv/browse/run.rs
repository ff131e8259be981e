//! The event loop: keys and responses change the state, which is then drawn.

use std::pin::Pin;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tokio::time::sleep;

use super::content::Content;
use super::draw::{Heading, draw};
use super::live::Ended;
use super::loads::{Loads, Message};
use super::prompt::Purpose;
use super::reader::Reader;
use super::search::Search;
use super::state::{Action, State};
use super::tree::{Found, Tree};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, counted};
use crate::client;
use crate::commands::kv::edit::Edit;
use crate::commands::shared::screen::{Input, Screen};
use crate::keys::KeySource;
use crate::output::readable_size;
use crate::settings::context::Context;

/// Shows after this time that the server is gone.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Terminals ignore longer sequences.
const MAX_COPIED: usize = 74_000;

type Write<'c> = Pin<Box<dyn Future<Output = Message> + 'c>>;

pub(super) struct Browser<'c> {
    pub(super) cx: &'c Context,
    heading: Heading,
    pub(super) state: State,
    pub(super) loads: Loads,
    /// The value that is being edited, and its new text.
    pub(super) edit: Option<(Edit, String)>,
    /// The write that runs, or the read before an edit.
    write: Option<Write<'c>>,
    /// An editor to open.
    pub(super) opened: Option<Edit>,
    search: Option<Search>,
    has_loaded: bool,
    /// Whether the last page could not be loaded.
    has_failed: bool,
    /// Whether the watch was started since the last reload.
    is_watched: bool,
    /// Whether only the keys that the user may read are shown.
    is_limited: bool,
}

impl<'c> Browser<'c> {
    pub(super) fn new(heading: Heading, reader: Reader, cx: &'c Context) -> Self {
        let tree = Tree::new(reader.levels.clone(), &reader.ranges);
        let is_file = matches!(reader.source, KeySource::File(_));
        Self {
            cx,
            heading,
            state: State::new(tree, is_file || reader.request.revision != 0),
            edit: None,
            write: None,
            opened: None,
            loads: Loads::new(reader),
            search: None,
            has_loaded: false,
            has_failed: false,
            is_watched: false,
            is_limited: false,
        }
    }

    pub(super) async fn run(mut self) -> Result<Outcome> {
        // The view asks for the name of a protected context by itself, so it must be found before the first write.
        self.cx.endless_connection().protection().await;
        let mut screen = Screen::open()?;
        loop {
            if let Some(edit) = self.opened.take()
                && let Some(outcome) = self.open_editor(edit, &mut screen).await?
            {
                return Ok(outcome);
            }
            self.state.fit(screen.size()?);
            let is_live = self.loads.is_live();
            if (self.heading.is_live, is_live) == (Some(false), Some(true)) {
                // The value can be the error of the lost connection.
                self.state.is_outdated = true;
            }
            self.heading.is_live = is_live;
            self.loads.request(&mut self.state);
            self.heading.is_read_only = self.state.is_read_only;
            self.heading.is_loading = self.loads.is_loading();
            screen.draw(|frame| draw(frame, &self.state, &self.heading))?;
            tokio::select! {
                input = screen.next() => match input? {
                    Input::Key(key) => {
                        let action = self.state.press(key);
                        if action == Action::Quit {
                            return Ok(Outcome::DONE);
                        }
                        self.act(action, &mut screen)?;
                    }
                    Input::Stop => screen.stop().await?,
                    Input::Draw => {}
                    Input::End(outcome) => return Ok(outcome),
                },
                () = sleep(CHECK_INTERVAL), if self.heading.is_live.is_some() => {}
                message = finished(&mut self.write) => {
                    self.write = None;
                    self.receive(message)?;
                }
                message = self.loads.next() => {
                    self.receive(message)?;
                    while let Some(message) = self.loads.ready() {
                        self.receive(message)?;
                    }
                }
            }
        }
    }

    fn act(&mut self, action: Action, screen: &mut Screen) -> Result<()> {
        match action {
            Action::Draw | Action::Quit => {}
            Action::Reload => self.reload(),
            Action::Cancel => self.loads.stop_search(),
            Action::Answer(Purpose::Search, text) => {
                if !text.is_empty() {
                    self.search = Some(Search::new(&text)?);
                    self.find_next();
                }
            }
            Action::Answer(purpose, typed) => self.answer(purpose, &typed),
            Action::Edit(key) => self.start_edit(key),
            Action::FindNext => self.find_next(),
            Action::Copy(text) => {
                let size = readable_size(text.len() as u64);
                let encoded = STANDARD.encode(text);
                self.state.notice = if encoded.len() > MAX_COPIED {
                    format!("{size} are too much for the clipboard")
                } else {
                    screen.send(&format!("\x1b]52;c;{encoded}\x07"))?;
                    format!("copied {size}")
                };
            }
        }
        Ok(())
    }

    /// Starts a write, unless one runs.
    pub(super) fn start(&mut self, write: impl Future<Output = Message> + 'c) {
        if self.write.is_none() {
            self.write = Some(Box::pin(write));
        } else {
            "still writing".clone_into(&mut self.state.notice);
        }
    }

    fn find_next(&mut self) {
        let (Some(search), Some(row)) = (&self.search, self.state.tree.selected_row()) else {
            return;
        };
        self.state.notice = format!("searching {} (Esc stops)", search.text());
        let after = Found {
            name: row.name.clone(),
            is_directory: row.is_directory(),
        };
        self.loads.search(search.clone(), after);
    }

    /// The first request has failed. A user with few permissions sees the keys that they allow.
    fn explain(&mut self, error: Error) -> Result<()> {
        let settings = &self.cx.settings().connection;
        match client::user_name(settings) {
            Some(user) if error.kind() == Kind::Refused && !self.is_limited => {
                let connection = self.cx.endless_connection();
                self.loads.find_permitted(connection, user, error);
                Ok(())
            }
            _ => Err(error),
        }
    }

    /// Loads everything again; the selected row stays selected.
    fn reload(&mut self) {
        let selected = self.state.tree.selected_row();
        let selected = selected.filter(|row| !row.is_gap());
        let selected = selected.map(|row| (row.name.clone(), row.is_directory()));
        self.loads.reset();
        self.is_watched = false;
        let reader = self.loads.reader();
        self.state.tree = Tree::new(reader.levels.clone(), &reader.ranges);
        self.state.is_outdated = true;
        if let Some((name, is_directory)) = selected {
            self.state.reveal(&name, is_directory);
        }
    }

    fn receive(&mut self, message: Message) -> Result<()> {
        match message {
            Message::Page(Ok(page)) => {
                self.has_loaded = true;
                if std::mem::take(&mut self.has_failed) {
                    self.state.notice.clear();
                }
                if !std::mem::replace(&mut self.is_watched, true) {
                    self.loads.watch(page.revision);
                }
                self.state.fill(page);
            }
            Message::Page(Err(error)) if !self.has_loaded => self.explain(error)?,
            Message::Permitted(error, ranges) => {
                if ranges.is_empty() {
                    return Err(error);
                }
                self.is_limited = true;
                self.loads.limit(ranges);
                self.reload();
                "only the keys that you may read".clone_into(&mut self.state.notice);
            }
            Message::Page(Err(error)) => {
                self.has_failed = true;
                self.state.notice = error.reason();
            }
            Message::Content(subject, content) => match content {
                Ok(Some(content)) => self.state.pane.show(Some(subject), content),
                Ok(None) => self.state.tree.forget(subject.name()),
                Err(error) => {
                    let content = Content::of_text("error".to_owned(), &error.reason());
                    self.state.pane.show(Some(subject), content);
                }
            },
            Message::Changes(changes) => {
                for change in changes {
                    self.state.apply(change);
                }
            }
            Message::Unwatched(Ended::Outdated) => self.reload(),
            Message::Unwatched(Ended::Refused) => {}
            Message::Counted(directory, keys) => {
                if keys == 0 {
                    self.state.tree.forget(&directory);
                }
            }
            Message::Opened(edit) => match edit {
                Ok(edit) => self.opened = Some(edit),
                Err(error) => self.report(&error),
            },
            Message::Edited(edit, written) => self.finish_edit(edit, written),
            Message::Deleted(deleted) => match deleted {
                Ok(deleted) => {
                    let keys = counted(deleted.deleted, "key", "keys");
                    self.state.notice = format!("deleted {keys}");
                }
                Err(error) => self.report(&error),
            },
            Message::Found(found) => match found {
                Ok(Some(found)) => {
                    self.state.notice.clear();
                    self.state.reveal(&found.name, found.is_directory);
                }
                Ok(None) => "not found".clone_into(&mut self.state.notice),
                Err(error) => self.state.notice = error.reason(),
            },
        }
        Ok(())
    }
}

/// Waits forever without a write.
async fn finished(write: &mut Option<Write<'_>>) -> Message {
    match write {
        Some(write) => write.await,
        None => std::future::pending().await,
    }
}
