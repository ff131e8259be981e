//! The pane beside the tree: what it shows, and the lines that are visible.

use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::lease::hex_id;
use ratatui::text::Line;

use super::content::{Content, MAX_COUNTED};
use super::filter::Filter;
use super::search::{Search, highlighted};
use crate::commands::shared::wrap::{wrap_hanging, wrap_words};
use crate::output::human_duration;

/// Extra indentation for the continuation lines of an indented line, in columns.
const HANGING: usize = 2;

/// What the pane is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Value {
        key: Vec<u8>,
        shows_secrets: bool,
    },
    Directory(Vec<u8>),
    History {
        key: Vec<u8>,
        shows_secrets: bool,
    },
    /// A change that is not written yet.
    Proposal(Vec<u8>),
}

impl Subject {
    pub(super) fn name(&self) -> &[u8] {
        match self {
            Self::Value { key, .. } | Self::History { key, .. } | Self::Proposal(key) => key,
            Self::Directory(name) => name,
        }
    }
}

/// One screen line of a wrapped content line.
struct Part {
    /// The index of the content line, and the byte offset at which this part starts in it.
    original: usize,
    start: usize,
    indent: usize,
    line: Line<'static>,
}

#[derive(Default)]
pub(super) struct Pane {
    pub(super) subject: Option<Subject>,
    pub(super) content: Content,
    /// The remaining time of the key's lease, if it is known.
    pub(super) time_to_live: Option<Duration>,
    lines: Vec<Part>,
    search: Option<Search>,
    /// The index of the selected version in a history.
    version: usize,
    width: usize,
    height: usize,
    first: usize,
}

impl Pane {
    pub(super) fn show(&mut self, subject: Option<Subject>, content: Content) {
        if subject == self.subject {
            // New versions are inserted at the top, so find the selected version again by its
            // revision.
            let revision = self.version().map(|kv| kv.mod_revision);
            self.version = content
                .versions
                .iter()
                .position(|(_, kv)| Some(kv.mod_revision) == revision)
                .unwrap_or(0);
        } else {
            self.first = 0;
            self.version = 0;
        }
        if content.lease != self.content.lease {
            self.time_to_live = None;
        }
        self.subject = subject;
        self.content = content;
        if let Some(search) = &mut self.search {
            search.update(&self.content);
        }
        self.wrap();
    }

    /// The lines above the content.
    pub(super) fn heading(&self) -> Vec<String> {
        let mut lines = wrap_words(&self.content.summary, self.width);
        if self.content.lease != 0 {
            let left = self.time_to_live.map(|left| {
                format!(", expires in {}", human_duration(left.as_secs().cast_signed()))
            });
            let lease = format!("lease {}{}", hex_id(self.content.lease), left.unwrap_or_default());
            lines.extend(wrap_words(&lease, self.width));
        }
        if let Some(search) = &self.search {
            let summary = search.summary(self.content.is_whole);
            lines.extend(wrap_words(&summary, self.width));
        }
        lines
    }

    /// Highlights `text` in the lines, and scrolls to the first match. An empty text ends the
    /// search.
    pub(super) fn search(&mut self, text: &str) {
        self.search = match Filter::new(text, true) {
            Ok(filter) if !text.is_empty() => Some(Search::new(filter, &self.content)),
            _ => None,
        };
        self.select_match();
    }

    pub(super) fn has_search(&self) -> bool {
        self.search.is_some()
    }

    pub(super) fn next_match(&mut self, is_backward: bool) {
        if let Some(search) = &mut self.search {
            search.step(is_backward);
        }
        self.select_match();
    }

    /// Scrolls to the current match. In a history it also selects that version, so that Enter
    /// reverts to what is on screen.
    fn select_match(&mut self) {
        self.version = self.version_of_match().unwrap_or(self.version);
        self.show_match();
    }

    fn version_of_match(&self) -> Option<usize> {
        let (line, _) = self.search.as_ref()?.position()?;
        let begun = self.content.versions.partition_point(|it| it.0 <= line);
        Some(begun.saturating_sub(1))
    }

    fn show_match(&mut self) {
        let Some(position) = self.search.as_ref().and_then(Search::position) else {
            return;
        };
        let is_reached = |part: &Part| (part.original, part.start) <= position;
        let line = self.lines.partition_point(is_reached).saturating_sub(1);
        if line < self.first || line >= self.first + self.height {
            self.first = line.saturating_sub(self.height.saturating_sub(1) / 2);
        }
    }

    /// The selected version of a history.
    pub(super) fn version(&self) -> Option<&PbKeyValue> {
        self.content.versions.get(self.version).map(|(_, kv)| kv)
    }

    /// Selects an older version, or a newer one for a negative number, and scrolls to it.
    pub(super) fn step(&mut self, versions: isize) {
        let last = self.content.versions.len().saturating_sub(1);
        self.version = self.version.saturating_add_signed(versions).min(last);
        let first_line_of = |version: usize| {
            let line = self.content.versions.get(version).map_or(usize::MAX, |it| it.0);
            self.lines.partition_point(|part| part.original < line)
        };
        let start = first_line_of(self.version);
        let end = first_line_of(self.version + 1);
        self.first = self.first.max(end.saturating_sub(self.height)).min(start);
    }

    /// Whether a change of `key` requires a reload. Large directories are not reloaded, because the
    /// server would recount them.
    pub(super) fn is_changed_by(&self, key: &[u8]) -> bool {
        match &self.subject {
            Some(Subject::Value { key: shown, .. } | Subject::History { key: shown, .. }) => {
                shown == key
            }
            Some(Subject::Directory(name)) => {
                key.starts_with(name) && self.content.keys < MAX_COUNTED
            }
            Some(Subject::Proposal(_)) | None => false,
        }
    }

    pub(super) fn fit(&mut self, width: usize, height: usize) {
        let size = (self.width, self.height);
        if self.width != width {
            self.width = width;
            self.wrap();
        }
        self.height = height.saturating_sub(self.heading().len());
        if size != (self.width, self.height) {
            match self.version_of_match() {
                Some(version) if version != self.version => self.step(0),
                _ => self.show_match(),
            }
        }
        self.scroll(0);
    }

    fn wrap(&mut self) {
        self.lines.clear();
        for (number, line) in self.content.lines.iter().enumerate() {
            let text = line.spans.iter().flat_map(|span| span.content.bytes());
            let indent = match text.take_while(|byte| *byte == b' ').count() {
                0 => 0,
                spaces => (spaces + HANGING).min(self.width / 2),
            };
            let mut start = 0;
            for line in wrap_hanging(line, self.width, indent) {
                let length: usize = line.spans.iter().map(|span| span.content.len()).sum();
                self.lines.push(Part {
                    original: number,
                    start,
                    indent: if start == 0 { 0 } else { indent },
                    line,
                });
                start += length;
            }
        }
        self.scroll(0);
    }

    /// Scrolls by this number of lines.
    pub(super) fn scroll(&mut self, lines: isize) {
        let last = self.lines.len().saturating_sub(self.height);
        self.first = self.first.saturating_add_signed(lines).min(last);
    }

    /// The visible lines, each with a flag for whether it is the heading of the selected version.
    pub(super) fn visible(&self) -> impl Iterator<Item = (Line<'static>, bool)> {
        let selected = self.content.versions.get(self.version).map(|it| it.0);
        self.lines.iter().skip(self.first).take(self.height).map(move |part| {
            let matches = self.search.iter().flat_map(|search| search.matches_in(part.original));
            let mut line = Line::from(" ".repeat(part.indent));
            line.extend(highlighted(&part.line.spans, part.start, matches));
            (line, Some(part.original) == selected)
        })
    }

    /// The scroll position in percent; `None` if all lines fit.
    pub(super) fn position(&self) -> Option<usize> {
        let last = self.lines.len().checked_sub(self.height)?;
        (last > 0).then(|| self.first * 100 / last)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn visible(pane: &Pane) -> String {
        Vec::from_iter(pane.visible().map(|(line, _)| line.to_string())).join("|")
    }

    #[test]
    fn long_lines_are_broken_and_scrolled() {
        let mut pane = Pane::default();
        // The summary takes one line.
        pane.fit(4, 3);
        pane.show(None, Content::of_text(String::new(), "abcdef\n界界界\n\nz"));
        assert_eq!(visible(&pane), "abcd|ef");
        pane.scroll(3);
        assert_eq!((visible(&pane).as_str(), pane.position()), ("界|", Some(75)));
        pane.scroll(isize::MAX);
        assert_eq!(visible(&pane), "|z");
        pane.fit(10, 9);
        assert_eq!(visible(&pane), "abcdef|界界界||z");
        assert_eq!(pane.position(), None);
    }

    #[test]
    fn match_stays_visible_at_another_size() {
        let filler = format!("{}\n", "x".repeat(60)).repeat(30);
        let mut pane = Pane::default();
        pane.fit(20, 9);
        pane.show(None, Content::of_text(String::new(), &format!("{filler}needle\n{filler}")));
        pane.search("needle");
        for (width, height) in [(20, 9), (80, 9), (80, 3)] {
            pane.fit(width, height);
            assert!(visible(&pane).contains("needle"), "{width}x{height}");
        }
    }

    #[test]
    fn search_selects_the_version_of_its_match() {
        let mut history = Content::of_text(String::new(), "3\nnew\n2\nold\n1\nolder");
        for (line, mod_revision) in [(0, 3), (2, 2), (4, 1)] {
            history.versions.push((line, PbKeyValue { mod_revision, ..PbKeyValue::default() }));
        }
        let mut pane = Pane::default();
        pane.fit(80, 9);
        pane.show(None, history);
        pane.search("old");
        assert_eq!(pane.version().unwrap().mod_revision, 2);
        pane.next_match(false);
        assert_eq!(pane.version().unwrap().mod_revision, 1);
        // Another size must not bring back a match that the user has left.
        pane.step(-2);
        pane.fit(70, 4);
        assert!(visible(&pane).starts_with("3|new"), "{}", visible(&pane));
    }
}
