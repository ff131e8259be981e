//! The pane beside the tree: what it shows, and the lines that are visible.

use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use ratatui::text::Line;

use super::content::Content;
use crate::client::lease::hex_id;
use crate::commands::shared::wrap::{wrap, wrap_words};
use crate::output::go_duration;

/// The number of keys in a directory that are counted again after each change.
const MAX_COUNTED: i64 = 1_000;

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

#[derive(Default)]
pub(super) struct Pane {
    pub(super) subject: Option<Subject>,
    pub(super) content: Content,
    /// The remaining time of the key's lease, if it is known.
    pub(super) time_to_live: Option<Duration>,
    /// The lines of the content, broken at the width of the pane, each with the number of its original.
    lines: Vec<(usize, Line<'static>)>,
    /// The index of the selected version in a history.
    version: usize,
    width: usize,
    height: usize,
    first: usize,
}

impl Pane {
    pub(super) fn show(&mut self, subject: Option<Subject>, content: Content) {
        if subject == self.subject {
            // New versions come first, and must not move the selection to another one.
            let revision = self.version().map(|kv| kv.mod_revision);
            let mut versions = content.versions.iter();
            self.version = versions
                .position(|(_, kv)| Some(kv.mod_revision) == revision)
                .unwrap_or(0);
        } else {
            (self.first, self.version) = (0, 0);
        }
        if content.lease != self.content.lease {
            self.time_to_live = None;
        }
        self.subject = subject;
        self.content = content;
        self.wrap();
    }

    /// The lines above the content.
    pub(super) fn heading(&self) -> Vec<String> {
        let mut lines = wrap_words(&self.content.summary, self.width);
        if self.content.lease != 0 {
            let left = self
                .time_to_live
                .map(|left| format!(", expires in {}", go_duration(left)));
            let lease = format!(
                "lease {}{}",
                hex_id(self.content.lease),
                left.unwrap_or_default()
            );
            lines.extend(wrap_words(&lease, self.width));
        }
        lines
    }

    /// The selected version of a history.
    pub(super) fn version(&self) -> Option<&PbKeyValue> {
        self.content.versions.get(self.version).map(|(_, kv)| kv)
    }

    /// Selects an older version, or a newer one for a negative number, and scrolls to it.
    pub(super) fn step(&mut self, versions: isize) {
        let last = self.content.versions.len().saturating_sub(1);
        self.version = self.version.saturating_add_signed(versions).min(last);
        let start = |version: usize| {
            let line = self
                .content
                .versions
                .get(version)
                .map_or(usize::MAX, |it| it.0);
            self.lines.partition_point(|(original, _)| *original < line)
        };
        let (start, end) = (start(self.version), start(self.version + 1));
        self.first = self.first.max(end.saturating_sub(self.height)).min(start);
    }

    /// Whether a change of this key changes the content. Large directories are not read again, since the server counts their
    /// keys.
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
        if std::mem::replace(&mut self.width, width) != width {
            self.wrap();
        }
        self.height = height.saturating_sub(self.heading().len());
        self.scroll(0);
    }

    fn wrap(&mut self) {
        self.lines.clear();
        for (number, line) in self.content.lines.iter().enumerate() {
            let parts = wrap(line, self.width).into_iter();
            self.lines.extend(parts.map(|part| (number, part)));
        }
        self.scroll(0);
    }

    /// Scrolls by this number of lines.
    pub(super) fn scroll(&mut self, lines: isize) {
        let last = self.lines.len().saturating_sub(self.height);
        self.first = self.first.saturating_add_signed(lines).min(last);
    }

    /// The lines on the screen, and whether each one names the selected version.
    pub(super) fn visible(&self) -> impl Iterator<Item = (&Line<'static>, bool)> {
        let selected = self.content.versions.get(self.version).map(|it| it.0);
        let lines = self.lines.iter().skip(self.first).take(self.height);
        lines.map(move |(original, line)| (line, Some(*original) == selected))
    }

    /// The visible part of the lines in percent, if there are more.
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
        assert_eq!(
            (visible(&pane).as_str(), pane.position()),
            ("界|", Some(75))
        );
        pane.scroll(isize::MAX);
        assert_eq!(visible(&pane), "|z");
        pane.fit(10, 9);
        assert_eq!(visible(&pane), "abcdef|界界界||z");
        assert_eq!(pane.position(), None);
    }
}
