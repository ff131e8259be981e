//! The event loop: key presses and responses change the state, which is then drawn.

mod close;
mod filter;
mod write;

use std::path::PathBuf;
use std::pin::Pin;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::auth;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use tokio::time::{Instant, sleep, sleep_until};

use self::filter::Replaced;
use self::write::{Proposal, Step};
use super::content::Content;
use super::counts::Counts;
use super::draw::{Heading, Status, draw};
use super::filter::Filter;
use super::input::Action;
use super::live::Ended;
use super::loads::{Loads, Message};
use super::plan::{Intent, Written};
use super::previews::Previews;
use super::reader::Reader;
use super::state::{Focus, State};
use crate::commands::kv::edit::Edit;
use crate::commands::shared::screen::{Input, Screen};
use crate::output::readable_size;
use crate::settings::context::Context;

/// How often to redraw without input, so that a lost connection shows up.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The maximum size of copied text in base64, because terminals ignore longer escape sequences.
const MAX_COPIED: usize = 74_000;

type Write<'c> = Pin<Box<dyn Future<Output = Step> + 'c>>;

pub(super) struct Browser<'c> {
    cx: &'c Context,
    heading: Heading,
    state: State,
    loads: Loads,
    proposal: Option<Proposal>,
    /// The running write, or the read that prepares it.
    write: Option<Write<'c>>,
    /// Whether `write` is a change that the user has confirmed.
    is_writing: bool,
    /// The error of a write, until the next key press. A user who quits may not have seen it.
    last_failure: Option<Error>,
    /// The key and the file of each edit.
    edited_files: Vec<(Vec<u8>, PathBuf)>,
    /// The writes that can be undone, the newest one last.
    written: Vec<Written>,
    /// The `undelete` commands for deletions that are too large to undo with `u`.
    undo_commands: Vec<Suggestion>,
    /// An edit for which the event loop has to open the editor.
    opened: Option<Box<Edit>>,
    /// The last filter, whose matches `n` and `N` find.
    search: Option<Filter>,
    /// The directory from the PREFIX argument, to open when the first page arrives; `None` after
    /// that.
    first_directory: Option<Vec<u8>>,
    /// The state of the watch; `None` until it has started.
    watch: Option<Status>,
    /// When to apply the text that is being typed in the filter prompt.
    draft_due: Option<Instant>,
    replaced: Option<Replaced>,
}

impl<'c> Browser<'c> {
    pub(super) fn new(
        heading: Heading,
        reader: Reader,
        first_directory: Vec<u8>,
        cx: &'c Context,
    ) -> Self {
        Self {
            cx,
            heading,
            state: State::new(
                reader.tree(),
                reader.live_cluster().is_none(),
                cx.connection_flags().clone(),
            ),
            proposal: None,
            write: None,
            is_writing: false,
            last_failure: None,
            edited_files: Vec::new(),
            written: Vec::new(),
            undo_commands: Vec::new(),
            opened: None,
            loads: Loads::new(reader),
            search: None,
            first_directory: Some(first_directory),
            watch: None,
            draft_due: None,
            replaced: None,
        }
    }

    pub(super) async fn run(&mut self) -> Result<Outcome> {
        // Look up the context's protection now, because the view shows its own prompt for the
        // context name before a write.
        self.cx.endless_connection().protection().await;
        let mut screen = Screen::open()?;
        loop {
            if let Some(edit) = self.opened.take() {
                self.open_editor(edit, &mut screen).await?;
            }

            self.state.marks.expire();
            self.state.fit(screen.size()?);
            self.loads.request(&mut self.state);
            self.heading.status = self.status();
            screen.use_mouse(self.state.focus != Focus::FullPane);
            screen.draw(|frame| draw(frame, &self.state, &self.heading))?;

            tokio::select! {
                input = screen.next() => match input? {
                    Input::Key(key) => match self.state.press(key) {
                        Action::Quit => return Ok(Outcome::DONE),
                        action => {
                            self.last_failure = None;
                            self.act(action, &mut screen)?;
                        }
                    },
                    Input::Paste(text) => {
                        let action = self.state.paste(&text);
                        self.act(action, &mut screen)?;
                    }
                    Input::Mouse(mouse) => self.state.point(mouse),
                    Input::Stop => screen.stop().await?,
                    Input::Draw => {}
                    Input::End(outcome) => return Ok(outcome),
                },
                () = sleep(CHECK_INTERVAL), if !self.state.is_read_only => {}
                () = sleep_until(self.draft_due.unwrap_or_else(Instant::now)), if self.draft_due.is_some() => {
                    self.apply_draft();
                }
                step = finished(&mut self.write) => {
                    self.write = None;
                    self.is_writing = false;
                    self.finish(step)?;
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

    fn status(&self) -> Status {
        match (self.loads.reader.live_cluster(), self.watch) {
            _ if self.is_writing => Status::Writing,
            (Some(cluster), Some(_)) if !cluster.is_open() => Status::Disconnected,
            (Some(_), Some(status)) if status != Status::Live => status,
            _ if self.loads.is_loading() => Status::Loading,
            (Some(_), status) => status.unwrap_or(Status::Loading),
            (None, _) => Status::ReadOnly,
        }
    }

    fn act(&mut self, action: Action, screen: &mut Screen) -> Result<()> {
        match action {
            Action::Draw | Action::Quit => {}
            Action::Reload => self.reload(),
            Action::DraftFilter => self.delay_draft(),
            Action::DiscardFilter => self.discard_draft(),
            Action::Unfilter => self.filter("", false),
            Action::Answer(purpose, typed) => self.answer(purpose, typed),
            Action::Edit(key) => self.start_edit(key),
            Action::Add => self.ask_for_key(),
            Action::Revert(earlier) => self.plan(Intent::Revert(earlier)),
            Action::Undo => self.undo(),
            Action::Find { is_backward } => self.find(is_backward),
            Action::Copy(text) => {
                let size = readable_size(text.len() as u64);
                let encoded = STANDARD.encode(text);
                self.state.notice = if encoded.len() > MAX_COPIED {
                    message!("too large for the clipboard: {size}")
                } else {
                    screen.send(&format!("\x1b]52;c;{encoded}\x07"))?;
                    // The terminal sends no reply, so it may have ignored the text.
                    message!("sent {size} to the terminal's clipboard")
                };
            }
        }
        Ok(())
    }

    /// Starts a write, unless another one is still running.
    fn start(&mut self, write: impl Future<Output = Step> + 'c) {
        if self.write.is_none() {
            self.write = Some(Box::pin(write));
        } else {
            self.state.notice = "not started: the last change is still in progress".into();
        }
    }

    /// Like [`Browser::start`], for a confirmed change, which quitting waits for.
    fn start_confirmed(&mut self, write: impl Future<Output = Step> + 'c) {
        self.is_writing |= self.write.is_none();
        self.start(write);
    }

    fn find(&mut self, is_backward: bool) {
        let (Some(filter), Some(row)) = (&self.search, self.state.tree.selected_row()) else {
            self.state.notice = "press / to enter the text to find".into();
            return;
        };
        self.state.notice = message!("searching '{}' (Esc stops)", &filter.text);
        self.loads.search(filter.clone(), row.name.clone(), is_backward);
    }

    /// Handles a failure of the first request. If permission was denied, falls back to the keys
    /// that the user may read.
    fn explain(&mut self, error: Error) -> Result<()> {
        let settings = &self.cx.settings().connection;
        match auth::user_name(settings) {
            Some(user) if error.kind() == Kind::Refused && !self.state.is_limited => {
                let connection = self.cx.endless_connection();
                self.loads.find_permitted(connection, user, error);
                Ok(())
            }
            _ => Err(error),
        }
    }

    /// Loads everything again; the selected row stays selected.
    fn reload(&mut self) {
        let selected = self.selection();
        self.restart();
        if let Some((name, is_directory)) = selected {
            self.state.reveal(&name, is_directory);
        }
    }

    /// The name of the selected row, and whether the row is a prefix.
    fn selection(&self) -> Option<(Vec<u8>, bool)> {
        let row = self.state.tree.selected_row().filter(|row| !row.is_gap())?;
        Some((row.name.clone(), row.is_directory()))
    }

    /// Forgets everything that was loaded.
    fn restart(&mut self) {
        self.loads.reset();
        self.watch = None;
        self.state.tree = self.loads.reader.tree();
        self.state.filter.clone_from(&self.loads.reader.filter);
        self.state.previews = Previews::default();
        self.state.counts = Counts::default();
        self.state.has_unread_keys = false;
        self.state.is_outdated = true;
    }

    fn receive(&mut self, message: Message) -> Result<()> {
        match message {
            Message::Page(Ok(page)) => {
                if self.watch.is_none() {
                    self.loads.watch(page.revision);
                    // A reload can read the selected value before this page. Read it again, because
                    // the watch does not report a change between those two reads.
                    self.state.is_outdated = true;
                    self.state.previews.outdate_all();
                }
                // Keep the problem on screen if the watch has ended, because a successful read does
                // not restart it.
                if *self.watch.get_or_insert(Status::Live) == Status::Live {
                    self.state.problem = None;
                    self.state.end_outage();
                }
                self.state.fill(page);
                if let Some(name) = self.first_directory.take() {
                    self.state.follow(|tree| tree.enter(&name));
                }
            }
            Message::Page(Err(error)) if self.first_directory.is_some() => self.explain(error)?,
            Message::Permitted(error, ranges) => {
                if ranges.is_empty() {
                    return Err(error);
                }
                self.state.is_limited = true;
                self.loads.reader.ranges = ranges;
                self.restart();
                self.state.notice = "showing only the keys that you may read".into();
            }
            Message::Page(Err(error)) => self.state.problem = Some(error.reason()),
            // Ignore outdated content, because the pane may be showing a change to confirm by now.
            Message::Content(subject, _) if self.state.subject().as_ref() != Some(&subject) => {}
            Message::Content(subject, content) => match content {
                Ok(Some(content)) => self.state.pane.show(Some(subject), content),
                Ok(None) => self.state.tree.forget(subject.name()),
                Err(error) => {
                    let content = Content::of_text("error".to_owned(), &error.reason());
                    self.state.pane.show(Some(subject), content);
                    self.state.is_outdated |= error.kind() == Kind::Unreachable;
                }
            },
            Message::Previews(previews) => {
                for (key, text) in previews {
                    self.state.previews.set(&key, text);
                }
            }
            Message::Counts(counts) => {
                for (prefix, counted) in counts {
                    self.state.counts.set(prefix, counted);
                }
            }
            Message::Lease(id, left) => {
                if id == self.state.pane.content.lease {
                    self.state.pane.time_to_live = left;
                }
            }
            Message::Changes(changes) => {
                self.state.end_outage();
                for change in changes {
                    self.state.apply(change);
                }
            }
            Message::Unwatched(Ended::Outdated) => self.reload(),
            Message::Unwatched(Ended::Lost(reason)) => {
                self.watch = Some(Status::Disconnected);
                self.state.problem = Some(reason);
                self.loads.reconnect();
            }
            Message::Unwatched(Ended::Refused(reason)) => {
                self.watch = Some(Status::Unwatched);
                self.state.problem = Some(format!("the watch has stopped (r to reload): {reason}"));
            }
            Message::Counted(directory, keys) => {
                if keys == 0 {
                    self.state.tree.forget(&directory);
                }
            }
            Message::Found(found) => match found {
                Ok(Some(key)) => {
                    self.state.notice = "".into();
                    self.state.reveal(&key, false);
                }
                Ok(None) => self.state.notice = "no match".into(),
                Err(error) => self.report_failure("the search", &error, None),
            },
        }
        Ok(())
    }
}

/// Waits for the running write to finish; never returns if there is none.
async fn finished(write: &mut Option<Write<'_>>) -> Step {
    match write {
        Some(write) => write.await,
        None => std::future::pending().await,
    }
}
