//! Edits and deletions: questions, confirmations and the editor.

use super::changes::DiffText;
use super::content::Content;
use super::loads::Message;
use super::prompt::{Prompt, Purpose};
use super::run::Browser;
use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result};
use crate::client::Protection;
use crate::client::request::{DeleteRequest, KeyRange};
use crate::commands::kv::del::{delete_range, delete_unchanged};
use crate::commands::kv::edit::{Edit, SAME};
use crate::commands::kv::put::output::PutOutput;
use crate::commands::shared::screen::Screen;

impl Browser<'_> {
    /// Goes on after a question about a write.
    pub(super) fn answer(&mut self, purpose: Purpose, typed: &str) {
        let protected = self.cx.settings().connection.protected.as_ref();
        let protection = protected.and_then(|protected| protected.found());
        self.state.is_in_pane = false;
        let purpose = match purpose {
            Purpose::Context(next) => {
                let accepted = protection.map_or(Ok(()), |it| it.accept(typed));
                if let Err(error) = accepted {
                    return self.refuse(error);
                }
                *next
            }
            purpose => {
                if !matches!(typed.trim().to_lowercase().as_str(), "y" | "yes") {
                    let message = "not confirmed: nothing was changed";
                    return self.refuse(Error::new(Kind::ConditionNotMet, message));
                }
                if let Some(name) = protection.and_then(Protection::wanted_name) {
                    let question = format!("The context '{name}' is protected. Type its name: ");
                    let purpose = Purpose::Context(Box::new(purpose));
                    self.state.prompt = Some(Prompt::new(purpose, question));
                    return;
                }
                purpose
            }
        };
        self.write(purpose);
    }

    fn write(&mut self, purpose: Purpose) {
        let cx = self.cx;
        let connection = cx.connection_after_question();
        match purpose {
            Purpose::Delete {
                name,
                is_directory,
                revision,
            } => self.start(async move {
                Message::Deleted(if is_directory {
                    let range = KeyRange::prefix(name);
                    let prev_kv = false;
                    delete_range(&connection, &DeleteRequest { range, prev_kv }, cx).await
                } else {
                    delete_unchanged(&connection, &name, revision).await
                })
            }),
            Purpose::Write => {
                if let Some((mut edit, value)) = self.edit.take() {
                    self.start(async move {
                        let written = edit.write(&value, &connection).await;
                        Message::Edited(edit, written)
                    });
                }
            }
            Purpose::Search | Purpose::Context(_) => {}
        }
    }

    /// Shows the reason, and keeps an edited text.
    fn refuse(&mut self, error: Error) {
        let error = match self.edit.take() {
            Some((edit, _)) => edit.keep_text(error),
            None => error,
        };
        self.report(&error);
    }

    pub(super) fn report(&mut self, error: &Error) {
        let hint = error.hint_text().map(|hint| format!("; {hint}"));
        self.state.notice = error.reason() + &hint.unwrap_or_default();
    }

    pub(super) fn start_edit(&mut self, key: Vec<u8>) {
        let connection = self.cx.connection_after_question();
        self.start(async move { Message::Opened(Edit::open(&key, &connection).await) });
    }

    /// Runs the editor, and asks whether to write the new value. Returns an outcome if a signal ends the program.
    pub(super) async fn open_editor(
        &mut self,
        mut edit: Edit,
        screen: &mut Screen,
    ) -> Result<Option<Outcome>> {
        let changed = match screen.lend(edit.change()).await? {
            Ok(changed) => changed,
            Err(outcome) => return Ok(Some(outcome)),
        };
        match changed {
            Ok(Some(value)) => {
                let difference = edit.difference(&value);
                let text = DiffText::new().lines(&difference)?;
                let summary = edit.mistake(&value);
                let summary = summary.unwrap_or_else(|| "the change".to_owned());
                let content = Content {
                    is_diff: true,
                    ..Content::of_text(summary, &text)
                };
                self.state.propose(edit.key(), content);
                self.edit = Some((edit, value));
            }
            Ok(None) => SAME.clone_into(&mut self.state.notice),
            Err(error) => self.report(&edit.keep_text(error)),
        }
        Ok(None)
    }

    pub(super) fn finish_edit(&mut self, edit: Edit, written: Result<Option<PutOutput>>) {
        match written {
            Ok(Some(_)) => "written".clone_into(&mut self.state.notice),
            // The editor has both versions.
            Ok(None) => self.opened = Some(edit),
            Err(error) => self.report(&edit.keep_text(error)),
        }
        self.state.is_outdated = true;
    }
}
