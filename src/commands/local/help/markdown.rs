//! Turns the Markdown of our own pages into text for a terminal.

use std::mem::take;

use clap::builder::Styles;

use super::{table, topics};

/// The maximum line width, because longer lines are hard to read.
const MAX_WIDTH: usize = 100;

pub(super) fn render(page: &str, width: usize, color: bool) -> String {
    let styles = if color { Styles::styled() } else { Styles::plain() };
    let mut text = Text {
        width: width.min(MAX_WIDTH),
        styles,
        lines: Vec::new(),
        paragraph: String::new(),
        indent: (String::new(), 0),
        table: Vec::new(),
    };
    let mut is_code = false;
    for line in page.lines() {
        if line.trim_start().starts_with("```") {
            text.end_paragraph();
            is_code = !is_code;
        } else if is_code {
            text.lines.push(format!("  {line}"));
        } else {
            text.add(line);
        }
    }
    text.end_block();
    text.lines.join("\n").trim_end().to_owned() + "\n"
}

struct Text {
    width: usize,
    styles: Styles,
    lines: Vec<String>,
    /// The words that are not wrapped yet.
    paragraph: String,
    /// What precedes the first line of the paragraph, and the indentation of the others.
    indent: (String, usize),
    /// The rows that are not laid out yet, the heading first.
    table: Vec<Vec<String>>,
}

impl Text {
    /// Adds a line that is not in a block of code.
    fn add(&mut self, line: &str) {
        let content = line.trim_start();
        if content.starts_with('|') {
            return self.row(content);
        }
        let (first, rest) = content.split_once(' ').unwrap_or((content, ""));
        let is_number = |it: &str| it.parse::<u8>().is_ok();
        if content.is_empty() {
            self.end_block();
        } else if content.starts_with("<!--") || content.starts_with("![") {
            // Skip comments and images.
        } else if line.starts_with('#') {
            let style = self.styles.get_header();
            self.lines.push(format!("{style}{rest}{style:#}"));
        } else if first == "-" || first.strip_suffix('.').is_some_and(is_number) {
            let mark = line.strip_suffix(rest).unwrap_or_default();
            self.begin_paragraph(mark, mark.len(), rest);
        } else if self.paragraph.is_empty() {
            let indent = line.strip_suffix(content).unwrap_or_default();
            self.begin_paragraph(indent, indent.len(), content);
        } else {
            self.paragraph += " ";
            self.paragraph += content;
        }
    }

    fn row(&mut self, line: &str) {
        if !line.starts_with("|--") {
            // Hide escaped bars while splitting, because they belong to their cell.
            let line = line.replace("\\|", "\0");
            let cells =
                line.trim_matches('|').split('|').map(|it| inline(&it.trim().replace('\0', "|")));
            self.table.push(cells.collect());
        }
    }

    fn end_block(&mut self) {
        self.end_paragraph();
        let rows = take(&mut self.table);
        let style = self.styles.get_literal();
        self.lines.extend(table::lines(&rows, self.width, style));
        if self.lines.last().is_some_and(|line| !line.is_empty()) {
            self.lines.push(String::new());
        }
    }

    fn begin_paragraph(&mut self, first: &str, others: usize, words: &str) {
        self.end_paragraph();
        self.indent = (first.to_owned(), others);
        words.clone_into(&mut self.paragraph);
    }

    fn end_paragraph(&mut self) {
        let (first, others) = take(&mut self.indent);
        let words = inline(&take(&mut self.paragraph));
        if !words.is_empty() {
            let lines = table::hanging(&first, others, &words, self.width);
            self.lines.extend(lines);
        }
    }
}

/// Removes bold markup, and replaces links to manual pages with the command that shows them.
fn inline(text: &str) -> String {
    // Every second part is inline code, where stars are patterns and must stay.
    let text = text
        .split('`')
        .enumerate()
        .map(|(index, part)| match index % 2 {
            0 => part.replace("**", ""),
            _ => part.to_owned(),
        })
        .collect::<Vec<_>>()
        .join("`");
    let mut plain = String::new();
    let mut rest = text.as_str();
    while let Some((before, after)) = rest.split_once("](")
        && let Some((before, label)) = before.rsplit_once('[')
        && let Some((target, after)) = after.split_once(')')
    {
        plain += before;
        plain += &link(label, target);
        rest = after;
    }
    plain + rest
}

fn link(label: &str, target: &str) -> String {
    if let Some(heading) = target.strip_prefix('#').map(|it| it.replace('-', " "))
        && !label.eq_ignore_ascii_case(&heading)
    {
        return format!("{label} (see '{heading}')");
    }
    let file = target.split('#').next().unwrap_or_default();
    let topic = file.strip_suffix(".md");
    match topic.filter(|topic| topics::names().any(|name| name == *topic)) {
        Some(topic) => format!("{label} (`etcdtool help {topic}`)"),
        None if target.starts_with("http") => format!("{label} ({target})"),
        None => label.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn link_within_a_page_names_its_section() {
        assert_eq!(link("go on", "#one-member"), "go on (see 'one member')");
        assert_eq!(link("Errors", "#errors"), "Errors");
    }

    #[test]
    fn a_page_becomes_narrow_text() {
        let page = "\
# Title

**Bold** text on
two lines with `a/**`, see [locks](scripting.md#locks).

<!-- A comment -->

1. A step that needs more than one line of text
   ```sh
   etcdtool get [a](b) | cat
   ```

| flag | value | default |
|---|---|---|
| `--a` | `x \\| y` | |
";
        insta::assert_snapshot!(render(page, 40, false), @r"
        Title

        Bold text on two lines with `a/**`, see
        locks (`etcdtool help scripting`).

        1. A step that needs more than one line
           of text
             etcdtool get [a](b) | cat

          flag   value    default
          `--a`  `x | y`
        ");
    }
}
