//! The filter, which applies while its text is typed.

use std::time::Duration;

use tokio::time::Instant;

use super::Browser;
use crate::commands::kv::browse::filter::Filter;
use crate::commands::kv::browse::prompt::Purpose;
use crate::commands::kv::browse::tree::Kind;

/// How long typing must pause before the draft filter applies, so that not every letter starts a
/// search.
const TYPING_PAUSE: Duration = Duration::from_millis(200);

/// The view from before the draft filter, which is restored if the draft is discarded.
pub(super) struct Replaced {
    filter: Option<Filter>,
    selection: Option<(Vec<u8>, bool)>,
    /// The open prefixes, parents before their children.
    open: Vec<Vec<u8>>,
}

impl Browser<'_> {
    pub(super) fn delay_draft(&mut self) {
        let purpose = self.state.prompt.as_ref().map(|it| &it.purpose);
        // Searching values downloads them, so wait longer for typing to stop.
        let reads_values = matches!(purpose, Some(Purpose::Filter { has_values: true }));
        let pause = TYPING_PAUSE * if reads_values { 3 } else { 1 };
        self.draft_due = Some(Instant::now() + pause);
    }

    /// Filters the first keys by the text in the prompt, and cancels the search for the previous
    /// text.
    pub(super) fn apply_draft(&mut self) {
        self.draft_due = None;
        let Some(prompt) = &self.state.prompt else {
            return;
        };
        let Purpose::Filter { has_values } = prompt.purpose else {
            return;
        };
        let text = prompt.text();
        if text.is_empty() {
            return self.discard_draft();
        }
        if self.is_draft(&text, has_values) {
            return;
        }

        // Ignore an invalid filter for now, because Enter reports the error.
        let Ok(mut draft) = Filter::new(&text, has_values) else {
            return;
        };
        draft.is_draft = true;

        let filter = self.loads.reader.filter.replace(draft);
        let selection = self.selection();
        let open = self
            .state
            .tree
            .rows()
            .iter()
            .filter(|row| row.kind == Kind::Directory { is_open: true })
            .map(|row| row.name.clone())
            .collect();
        self.replaced.get_or_insert(Replaced { filter, selection, open });

        self.state.go_to_tree();
        self.restart();
    }

    fn is_draft(&self, text: &str, has_values: bool) -> bool {
        let shown = self.state.filter.as_ref();
        shown.is_some_and(|it| it.is_draft && it.text == text && it.has_values == has_values)
    }

    /// Restores the view from before the filter prompt was opened.
    pub(super) fn discard_draft(&mut self) {
        if let Some(Replaced { filter, selection, open }) = self.replaced.take() {
            self.loads.reader.filter = filter;
            self.restart();
            for name in open {
                self.state.reveal(&name, true);
                self.state.tree.open();
            }
            if let Some((name, is_directory)) = selection {
                self.state.reveal(&name, is_directory);
            }
        }
    }

    /// Shows only the keys with this text; all keys if it is empty.
    pub(super) fn filter(&mut self, text: &str, has_values: bool) {
        self.loads.stop_search();
        let filter = match Filter::new(text, has_values) {
            Ok(filter) if !text.is_empty() => filter,
            Ok(_) => {
                self.discard_draft();
                if self.loads.reader.filter.take().is_some() {
                    self.reload();
                }
                return;
            }
            Err(error) => {
                self.discard_draft();
                return self.report(&error);
            }
        };
        let is_shown = self.is_draft(text, has_values) && self.state.has_all_matches();
        self.replaced = None;
        self.search = Some(filter.clone());
        self.loads.reader.filter = Some(filter.clone());
        self.state.filter = Some(filter);
        self.state.go_to_tree();
        if !is_shown {
            self.restart();
        }
    }
}
