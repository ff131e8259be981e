//! Fits text into the width of a terminal.

use etcdtool_client::base::wrap::{fill, words};
use ratatui::style::Style;
use ratatui::text::{Line, Span};
use unicode_truncate::UnicodeTruncateStr;
use unicode_width::UnicodeWidthStr;

/// Breaks a line at the width. Styles and spaces stay.
pub(crate) fn wrap(line: &Line<'_>, width: usize) -> Vec<Line<'static>> {
    wrap_hanging(line, width, 0)
}

/// Like [`wrap`], but each line after the first one leaves room for an indentation, which the
/// caller adds.
pub(crate) fn wrap_hanging(line: &Line<'_>, width: usize, indent: usize) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    let mut spans = Vec::new();
    let mut used = 0;
    for span in &line.spans {
        let mut text = String::new();
        // Measure whole graphemes, because an emoji's width is not the sum of its characters'
        // widths.
        for grapheme in span.styled_graphemes(Style::new()) {
            let needed = grapheme.symbol.width();
            if used + needed > width && used > 0 {
                spans.push(Span::styled(std::mem::take(&mut text), span.style));
                lines.push(Line::from(std::mem::take(&mut spans)));
                used = indent;
            }
            used += needed;
            text.push_str(grapheme.symbol);
        }
        spans.push(Span::styled(text, span.style));
    }
    lines.push(Line::from(spans));
    lines
}

/// Wraps text between words. Commands and words that do not fit are broken too, because a view
/// would cut them off.
pub(crate) fn wrap_words(text: &str, width: usize) -> Vec<String> {
    fill(words(text), width, 0)
        .into_iter()
        .flat_map(|line| fill(line.split_inclusive(' '), width, 0))
        .flat_map(|line| wrap(&line.into(), width))
        .map(|line| line.to_string())
        .collect()
}

/// Shortens a text to the width by leaving out its middle.
pub(crate) fn without_middle(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let (start, _) = text.unicode_truncate(width.saturating_sub(width / 2 + 1));
    let (end, _) = text.unicode_truncate_start(width / 2);
    format!("{start}…{end}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_fits_into_the_width() {
        assert_eq!(wrap_words("a b cdefgh i", 4), ["a b", "cdef", "gh", "i"]);
        assert_eq!(wrap_words("❤️❤️abc", 4), ["❤️❤️", "abc"]);
        assert_eq!(without_middle("abcdefgh", 5), "ab…gh");
        assert_eq!(without_middle("界界界界", 5), "界…界");
        assert_eq!(without_middle("❤️❤️❤️❤️", 5), "❤️…❤️");
    }
}
