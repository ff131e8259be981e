//! The search for a text in the lines of the pane.

use std::ops::Range;

use etcdtool_client::base::{grouped, printable};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::Span;

use super::content::Content;
use super::filter::Filter;

/// The search ends after this number of matches.
const MAX_MATCHES: usize = 10_000;

pub(super) const MATCH: Style = Style::new().fg(Color::Cyan).add_modifier(Modifier::UNDERLINED);
const CURRENT: Style = Style::new().fg(Color::Cyan).add_modifier(Modifier::REVERSED);

pub(super) struct Search {
    text: Filter,
    /// Each match as its line index and its byte range in that line.
    matches: Vec<(usize, Range<usize>)>,
    current: usize,
    /// The offset of the first match in the stored value. Formatting or shortening can hide that
    /// match in the lines.
    stored_at: Option<usize>,
}

impl Search {
    pub(super) fn new(text: Filter, content: &Content) -> Self {
        let mut search = Self { text, matches: Vec::new(), current: 0, stored_at: None };
        search.update(content);
        search
    }

    /// Searches again after the content has changed.
    pub(super) fn update(&mut self, content: &Content) {
        self.stored_at = self.text.find_in(&content.stored).next().map(|it| it.start);
        self.matches.clear();
        for (number, line) in content.lines.iter().enumerate() {
            let line = line.to_string();
            let found = self.text.find_in(line.as_bytes()).map(|bytes| (number, bytes));
            let room = MAX_MATCHES - self.matches.len();
            self.matches.extend(found.take(room));
        }
        self.current = self.current.min(self.matches.len().saturating_sub(1));
    }

    /// Selects the next or the previous match, wrapping around at the ends.
    pub(super) fn step(&mut self, is_backward: bool) {
        let count = self.matches.len().max(1);
        self.current = (self.current + if is_backward { count - 1 } else { 1 }) % count;
    }

    /// The line and the first byte of the selected match.
    pub(super) fn position(&self) -> Option<(usize, usize)> {
        let (line, bytes) = self.matches.get(self.current)?;
        Some((*line, bytes.start))
    }

    /// Describes the search result for the heading. `is_whole` is whether the lines show the whole
    /// value.
    pub(super) fn summary(&self, is_whole: bool) -> String {
        let text = printable(self.text.text.as_bytes());
        let count = self.matches.len();
        let scope = if is_whole { "" } else { " in the formatted text" };
        if count == 0 {
            return match self.stored_at {
                Some(byte) => format!("'{text}': at byte {byte} of the stored value, not{scope}"),
                None => format!("'{text}': no match{scope}"),
            };
        }
        let more = if count == MAX_MATCHES { "+" } else { "" };
        let current = grouped(self.current as u64 + 1);
        let total = grouped(count as u64);
        format!("'{text}': match {current} of {total}{more}{scope}")
    }

    /// The matches in a line, with their styles.
    pub(super) fn matches_in(&self, line: usize) -> impl Iterator<Item = (Range<usize>, Style)> {
        let first = self.matches.partition_point(|it| it.0 < line);
        self.matches.iter().enumerate().skip(first).take_while(move |(_, it)| it.0 == line).map(
            |(number, (_, bytes))| {
                let is_current = number == self.current;
                (bytes.clone(), if is_current { CURRENT } else { MATCH })
            },
        )
    }
}

/// Applies styles to the sorted byte `ranges` of a line. `spans` begin at byte `start` of that
/// line.
pub(super) fn highlighted(
    spans: &[Span<'_>],
    mut start: usize,
    ranges: impl Iterator<Item = (Range<usize>, Style)>,
) -> Vec<Span<'static>> {
    let mut ranges = ranges.peekable();
    let mut parts: Vec<Span<'static>> = Vec::new();
    for span in spans {
        for c in span.content.chars() {
            while ranges.next_if(|(bytes, _)| bytes.end <= start).is_some() {}
            let added = ranges.peek().filter(|(bytes, _)| bytes.contains(&start));
            let style = added.map_or(span.style, |(_, style)| span.style.patch(*style));
            match parts.last_mut() {
                Some(last) if last.style == style => last.content.to_mut().push(c),
                _ => parts.push(Span::styled(c.to_string(), style)),
            }
            start += c.len_utf8();
        }
    }
    parts
}
