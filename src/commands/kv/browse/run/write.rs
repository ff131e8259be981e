//! Changing keys: prompts, confirmations, the editor and the writes.

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Message, message};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Connection, Error, Protection, Result};

use super::Browser;
use crate::commands::kv::browse::changes::{DiffText, diff_line};
use crate::commands::kv::browse::content::{Content, lines, number_of_keys};
use crate::commands::kv::browse::plan::{
    Description, Intent, Plan, Written, can_undo_deletion, quoted,
};
use crate::commands::kv::browse::prompt::{Confirmed, Prompt, Purpose};
use crate::commands::kv::browse::state::Outage;
use crate::commands::kv::del::output::DelOutput;
use crate::commands::kv::del::{delete_unchanged, delete_unchanged_prefix};
use crate::commands::kv::edit::{Attempt, Edit, Layout, SAME, WRITE_PROMPT};
use crate::commands::shared::screen::Screen;
use crate::settings::context::Context;

/// A change that is waiting for confirmation.
pub(super) enum Proposal {
    /// An edit and its new text.
    Edit(Box<Edit>, String),
    Plan(Plan),
}

/// The result of a write, or of the read before it.
pub(super) enum Step {
    /// An editor can be opened.
    Opened(Result<Box<Edit>>),
    Planned(Result<Plan>),
    Edited(Box<Edit>, Result<Attempt>),
    Deleted(Result<Deletion>),
    Written(Plan, Result<Written>),
}

pub(super) struct Deletion {
    range: KeyRange,
    deleted: DelOutput,
    /// Whether one request can restore the keys.
    can_undo: bool,
}

impl Browser<'_> {
    /// Acts on the user's answer to a prompt.
    pub(super) fn answer(&mut self, purpose: Purpose, mut typed: Vec<u8>) {
        let protected = self.cx.settings().connection.protected.as_ref();
        let protection = protected.and_then(|protected| protected.found());
        let text = String::from_utf8_lossy(&typed).into_owned();

        match purpose {
            Purpose::Filter { has_values } => self.filter(&text, has_values),
            // Nothing to do, because the search was already applied during typing.
            Purpose::Search => {}
            Purpose::NewKey | Purpose::Rename { .. } if typed.is_empty() => {}
            Purpose::NewKey => {
                self.state.prompt = Some(Prompt::new(Purpose::NewValue(typed), "Value: ", b""))
            }
            Purpose::NewValue(key) => self.plan(Intent::Create { key, value: typed }),
            Purpose::Rename { name, is_directory } => {
                let separator = &self.loads.reader.levels.separator;
                if is_directory && !typed.ends_with(separator) {
                    typed.extend(separator);
                }
                if typed != name {
                    self.plan(Intent::Rename { from: name, to: typed, is_directory });
                }
            }
            Purpose::Confirm(_) if !matches!(text.trim().to_lowercase().as_str(), "y" | "yes") => {
                let message = "not confirmed: nothing was changed";
                self.refuse(Error::new(Kind::ConditionNotMet, message));
            }
            Purpose::Confirm(write) => match protection.and_then(Protection::wanted_name) {
                Some(name) => {
                    let question = format!("The context '{name}' is protected. Type its name: ");
                    self.state.prompt = Some(Prompt::new(Purpose::Context(write), question, b""));
                }
                None => self.write(write),
            },
            Purpose::Context(write) => match protection.map_or(Ok(()), |it| it.accept(&text)) {
                Ok(()) => self.write(write),
                Err(error) => self.refuse(error),
            },
        }
    }

    /// Prompts for the name of a new key, prefilled with the selected directory.
    pub(super) fn ask_for_key(&mut self) {
        let directory = match self.state.tree.selected_row() {
            Some(row) if row.is_directory() => &row.name,
            Some(row) => row.name.get(..row.known).unwrap_or_default(),
            None => &self.loads.reader.levels.prefix,
        };
        self.state.prompt = Some(Prompt::new(Purpose::NewKey, "New key: ", directory));
    }

    pub(super) fn undo(&mut self) {
        match self.written.last() {
            Some(written) => self.plan(Intent::Undo(written.clone())),
            None => self.state.notice = "nothing to undo: h shows other clients' changes".into(),
        }
    }

    pub(super) fn plan(&mut self, intent: Intent) {
        let connection = self.cx.connection_after_prompt();
        self.start(async move { Step::Planned(Plan::new(intent, &connection).await) });
    }

    pub(super) fn start_edit(&mut self, key: Vec<u8>) {
        let connection = self.cx.connection_after_prompt();
        self.start(async move {
            Step::Opened(Edit::open(&key, Layout::Indented, &connection).await.map(Box::new))
        });
    }

    fn write(&mut self, write: Confirmed) {
        let cx = self.cx;
        let connection = cx.connection_after_prompt();
        match (write, self.proposal.take()) {
            (Confirmed::Delete { name, keys, revision }, _) => self.start_confirmed(async move {
                Step::Deleted(delete(name, keys, revision, &connection, cx).await)
            }),
            (Confirmed::Proposal, Some(Proposal::Edit(mut edit, value))) => {
                self.start_confirmed(async move {
                    let attempt = edit.write(&value, &connection).await;
                    Step::Edited(edit, attempt)
                })
            }
            (Confirmed::Proposal, Some(Proposal::Plan(plan))) => self.start_confirmed(async move {
                let written = plan.write(&connection).await;
                Step::Written(plan, written)
            }),
            (Confirmed::Proposal, None) => {}
        }
    }

    /// Cancels the proposed change and shows why. An edited text stays in its file.
    fn refuse(&mut self, error: Error) {
        let error = match self.proposal.take() {
            Some(Proposal::Edit(edit, _)) => edit.keep_text(error),
            _ => error,
        };
        self.report(&error);
    }

    pub(super) fn report(&mut self, error: &Error) {
        self.state.notice = match error.hint_message() {
            Some(hint) => message!("{}; {}", error.reason(), hint),
            None => error.reason().into(),
        };
    }

    /// Reports that a request for `action` has failed. `lasting_hint` is advice that still holds
    /// after an outage.
    pub(super) fn report_failure(
        &mut self,
        action: &str,
        error: &Error,
        lasting_hint: Option<&Message>,
    ) {
        self.report(error);
        let result = match error.kind() {
            Kind::Unreachable => "failed",
            Kind::OutcomeUnknown => "may or may not have been applied",
            _ => return,
        };
        let mut parts = vec![message!("the cluster was unavailable, so {action} {result}")];
        parts.extend(lasting_hint.cloned());
        self.state.outage =
            Some(Outage { during: self.state.notice.clone(), after: Message::join(parts, "; ") });
    }

    /// Runs the editor, and asks whether to write the new value.
    pub(super) async fn open_editor(
        &mut self,
        mut edit: Box<Edit>,
        screen: &mut Screen,
    ) -> Result<()> {
        match screen.lend(async |signals| edit.change(signals).await).await? {
            Ok(Some(value)) => self.propose_edit(edit, value, "", WRITE_PROMPT)?,
            Ok(None) => self.state.notice = SAME.into(),
            Err(error) if error.is_signal() => {
                let error =
                    Error::failed("nothing was written: the editor was interrupted by Ctrl-C");
                self.report(&edit.keep_text(error));
            }
            Err(error) => self.report(&edit.keep_text(error)),
        }
        Ok(())
    }

    /// Asks whether to write `value`. The pane shows `preface` above the change.
    fn propose_edit(
        &mut self,
        edit: Box<Edit>,
        value: String,
        preface: &str,
        question: &str,
    ) -> Result<()> {
        let text = preface.to_owned() + &DiffText::new().text(&edit.difference(&value))?;
        let summary = edit.mistake(&value).unwrap_or_else(|| "the change".to_owned());
        let content = Content::of_lines(summary, lines(&text, diff_line));
        self.state.propose(edit.key(), content, question);
        self.proposal = Some(Proposal::Edit(edit, value));
        Ok(())
    }

    pub(super) fn finish(&mut self, step: Step) -> Result<()> {
        self.state.is_outdated = true;
        self.last_failure = match &step {
            Step::Edited(_, Err(error))
            | Step::Deleted(Err(error))
            | Step::Written(_, Err(error)) => Some(error.clone()),
            _ => None,
        };

        match step {
            // Drop this change, because another prompt is open by now and its answer must not
            // confirm the change.
            Step::Opened(Ok(_)) | Step::Planned(Ok(_)) if self.state.prompt.is_some() => {}
            Step::Edited(edit, Ok(Attempt::Merged(_))) if self.state.prompt.is_some() => {
                // Open the merge in the editor, so that the answer to the other prompt does not
                // confirm it.
                self.opened = Some(edit);
            }
            Step::Opened(Ok(edit)) => {
                self.edited_files.push((edit.key().to_vec(), edit.path().to_owned()));
                self.opened = Some(edit);
            }
            Step::Edited(edit, Ok(Attempt::Conflict)) => self.opened = Some(edit),
            Step::Edited(edit, Ok(Attempt::Merged(value))) => {
                let question = "Another client has changed the value. Write the merged value?";
                let theirs = DiffText::new().text(&edit.other_difference())?;
                let preface = format!("the other client's change:\n{theirs}yours:\n");
                self.propose_edit(edit, value, &preface, question)?;
            }
            Step::Edited(mut edit, Ok(Attempt::Same)) => {
                edit.discard();
                self.state.notice = format!("{}; {SAME}", edit.other_change()).into();
            }
            Step::Planned(Ok(plan)) => {
                let content = plan.content(self.state.shows_secrets)?;
                self.state.propose(plan.first_key(), content, &plan.question);
                self.proposal = Some(Proposal::Plan(plan));
            }
            Step::Edited(edit, Ok(Attempt::Written(put))) => {
                let ranges = vec![KeyRange::single(edit.key())];
                self.record(Written {
                    ranges,
                    revision: put.header.revision,
                    description: Description::new("edited", "edit", &quoted(edit.key())),
                });
            }
            // Record no undo: without a deletion, the revision belongs to another client's write,
            // which `u` must not undo.
            Step::Deleted(Ok(Deletion { deleted, .. })) if deleted.deleted == 0 => {
                self.state.notice = "deleted 0 keys".into();
                self.state.go_to_tree();
            }
            Step::Deleted(Ok(Deletion { range, deleted, can_undo })) => {
                let mut object = quoted(range.key());
                if !range.is_single() {
                    let keys = number_of_keys(deleted.deleted.unsigned_abs());
                    object = format!("{keys} with the prefix {object}");
                }
                let description = Description::new("deleted", "deletion", &object);
                let done = description.done.clone();
                let written =
                    Written { ranges: vec![range], revision: deleted.header.revision, description };
                self.record(written);
                if !can_undo {
                    self.offer_undelete(&done);
                }
                self.state.go_to_tree();
            }
            Step::Written(plan, Ok(written)) => {
                if plan.is_undo {
                    self.written.pop();
                    self.state.notice = written.description.done.into();
                } else {
                    self.record(written);
                }
                self.state.go_to_tree();
                let ranges = &self.loads.reader.ranges;
                // Reveal the key only if it passes the filter, because its row would otherwise
                // count as a match.
                let filter = self.state.filter.as_ref();
                if let Some(kv) = plan.first_written()
                    && filter.is_none_or(|it| it.matches(&kv.key, &kv.value))
                    && ranges.iter().any(|it| it.contains(&kv.key))
                {
                    self.state.reveal(&kv.key, false);
                }
            }
            // The server can have lower limits than the default ones.
            Step::Written(plan, Err(error))
                if plan.is_undelete()
                    && error.server_error().is_some_and(ServerError::is_about_size) =>
            {
                self.offer_undelete("nothing was changed: the keys do not fit into one request");
            }
            Step::Edited(edit, Err(error)) => {
                // Keep the hint after an outage, because it names the file with the edited text.
                let error = edit.keep_text(error);
                self.report_failure("the edit", &error, error.hint_message());
            }
            Step::Opened(Err(error))
            | Step::Planned(Err(error))
            | Step::Deleted(Err(error))
            | Step::Written(_, Err(error)) => self.report_failure("the last change", &error, None),
        }
        Ok(())
    }

    /// Names the command that undoes the last write, which is a deletion.
    fn offer_undelete(&mut self, result: &str) {
        let Some(deletion) = self.written.last() else {
            return;
        };
        self.state.notice = message!("{result}; {}", deletion.undelete_hint());

        let command = deletion.undelete_command();
        if !self.undo_commands.contains(&command) {
            self.undo_commands.push(command);
        }
    }

    fn record(&mut self, written: Written) {
        self.state.notice = message!("{}; u undoes it", &written.description.done);
        self.written.push(written);
    }
}

/// Deletes a key, or a prefix with this number of `keys`, unless it has changed since `revision`.
async fn delete(
    name: Vec<u8>,
    keys: Option<i64>,
    revision: i64,
    connection: &Connection,
    cx: &Context,
) -> Result<Deletion> {
    let deleted = match keys {
        Some(keys) => delete_unchanged_prefix(connection, &name, keys, revision, cx).await?,
        None => delete_unchanged(connection, &name, revision).await?,
    };

    let range = if keys.is_some() { KeyRange::prefix(name) } else { KeyRange::single(name) };
    let can_undo = can_undo_deletion(connection, &range, &deleted).await;
    Ok(Deletion { range, deleted, can_undo })
}
