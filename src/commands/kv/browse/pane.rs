//! The pane beside the tree: what it shows, and the lines that are visible.

use unicode_width::UnicodeWidthChar;

use super::content::Content;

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
    /// A new value that is not written yet.
    Edit(Vec<u8>),
}

impl Subject {
    pub(super) fn name(&self) -> &[u8] {
        match self {
            Self::Value { key, .. } | Self::History { key, .. } | Self::Edit(key) => key,
            Self::Directory(name) => name,
        }
    }
}

#[derive(Default)]
pub(super) struct Pane {
    pub(super) subject: Option<Subject>,
    pub(super) content: Content,
    /// The lines of the content, broken at the width of the pane.
    lines: Vec<String>,
    width: usize,
    height: usize,
    first: usize,
}

impl Pane {
    pub(super) fn show(&mut self, subject: Option<Subject>, content: Content) {
        if subject != self.subject {
            self.first = 0;
        }
        self.subject = subject;
        self.content = content;
        self.wrap();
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
            Some(Subject::Edit(_)) | None => false,
        }
    }

    pub(super) fn fit(&mut self, width: usize, height: usize) {
        self.height = height;
        if std::mem::replace(&mut self.width, width) != width {
            self.wrap();
        }
        self.scroll(0);
    }

    fn wrap(&mut self) {
        let lines = self.content.lines.iter();
        self.lines = lines.flat_map(|line| wrap(line, self.width)).collect();
        self.scroll(0);
    }

    /// Scrolls by this number of lines.
    pub(super) fn scroll(&mut self, lines: isize) {
        let last = self.lines.len().saturating_sub(self.height);
        self.first = self.first.saturating_add_signed(lines).min(last);
    }

    pub(super) fn visible(&self) -> impl Iterator<Item = &str> {
        let lines = self.lines.iter().skip(self.first).take(self.height);
        lines.map(String::as_str)
    }

    /// The visible part of the lines in percent, if there are more.
    pub(super) fn position(&self) -> Option<usize> {
        let last = self.lines.len().checked_sub(self.height)?;
        (last > 0).then(|| self.first * 100 / last)
    }
}

/// Breaks a line at the width.
pub(super) fn wrap(line: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    let mut used = 0;
    for c in line.chars() {
        let needed = c.width().unwrap_or(0);
        if used + needed > width && used > 0 {
            lines.push(String::new());
            used = 0;
        }
        used += needed;
        if let Some(last) = lines.last_mut() {
            last.push(c);
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn visible(pane: &Pane) -> String {
        Vec::from_iter(pane.visible()).join("|")
    }

    #[test]
    fn long_lines_are_broken_and_scrolled() {
        let mut pane = Pane::default();
        pane.fit(4, 2);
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
