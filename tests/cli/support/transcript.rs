//! Command lines and their output for snapshots, without values that differ between runs.

use unicode_width::UnicodeWidthChar;

use super::cluster::Cluster;
use super::program::{Finished, tool};

/// The text of a snapshot.
#[derive(Default)]
pub(crate) struct Transcript(String);

impl Transcript {
    /// Runs the command line and records it. An empty argument is written as `''`.
    pub(crate) fn run(&mut self, server: &Cluster, line: &str) {
        self.record(line, &run(server, line));
    }

    /// Records a command line that has run.
    pub(crate) fn record(&mut self, line: &str, finished: &Finished) {
        self.record_text(line, &finished.snapshot());
    }

    /// Records a command line with this text as its output.
    pub(crate) fn record_text(&mut self, line: &str, snapshot: &str) {
        self.0 += &format!("$ etcdtool {line}\n{}\n", normalize(snapshot));
    }

    pub(crate) fn text(&self) -> &str {
        &self.0
    }
}

/// Runs a command line of our program.
pub(crate) fn run(server: &Cluster, line: &str) -> Finished {
    tool(server, words(line)).run()
}

/// The arguments of a command line; `''` is an empty one.
pub(crate) fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split_whitespace().map(|word| if word == "''" { "" } else { word })
}

/// Replaces IDs, ports, terms and times, which differ between runs.
pub(crate) fn normalize(text: &str) -> String {
    let text = with_wide_ids(text);
    let word = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '_';
    let mut result = String::new();
    let (mut rest, mut last) = (text.as_str(), "");
    while let Some(start) = rest.find(word) {
        let (before, from) = rest.split_at(start);
        let end = from.find(|c| !word(c)).unwrap_or(from.len());
        let (found, after) = from.split_at(end);
        result += before;
        result += match found {
            _ if before == ":" && last == "127.0.0.1" => "[port]",
            _ if last == "raft_term" => "[term]",
            _ if is_id(found) => "[id]",
            _ if is_time(found) => "[time]",
            _ => found,
        };
        (last, rest) = (found, after);
    }
    let lines: Vec<_> = (result + rest).split('\n').map(unquoted).collect();
    lines.join("\n")
}

/// The length of most IDs. IDs with leading zeros are shorter.
const DIGITS: usize = 16;

/// Widens table columns that are narrower only because their IDs are short.
fn with_wide_ids(text: &str) -> String {
    let mut lines: Vec<Vec<String>> = text.split('\n').map(columns).collect();
    let is_of_table = |line: &Vec<String>| {
        let first = line.first();
        first.is_some_and(|first| ["┌", "╞", "│", "└"].contains(&first.as_str()))
    };
    for table in lines.chunk_by_mut(|a, b| is_of_table(a) && is_of_table(b)) {
        if is_of_table(&table[0]) {
            widen_ids(table);
        }
    }
    let lines: Vec<String> = lines.into_iter().map(|line| line.concat()).collect();
    lines.join("\n")
}

/// The text in each column of a terminal. The second column of a wide character is empty.
fn columns(line: &str) -> Vec<String> {
    let mut columns: Vec<String> = Vec::new();
    for c in line.chars() {
        match (c.width().unwrap_or(0), columns.last_mut()) {
            (0, Some(last)) => last.push(c),
            (width, _) => {
                columns.push(c.to_string());
                columns.extend(std::iter::repeat_n(String::new(), width.saturating_sub(1)));
            }
        }
    }
    columns
}

fn widen_ids(table: &mut [Vec<String>]) {
    let separators = table[0].iter().enumerate();
    let separators = separators.filter(|(_, c)| ["┌", "┬", "┐"].contains(&c.as_str()));
    let separators: Vec<_> = separators.map(|(place, _)| place).collect();
    // From the right, so that the positions of the remaining columns stay valid.
    for column in separators.windows(2).rev() {
        let (start, end) = (column[0] + 1, column[1]);
        let cell = |line: &Vec<String>| line[start..end].concat();
        let ids = table.iter().map(cell).filter(|cell| is_id(cell.trim()));
        let longest = ids.map(|id| id.trim().len()).max();
        let Some(longest) = longest.filter(|longest| start + longest + 2 == end) else {
            continue;
        };
        for line in &mut *table {
            let cell = line[start..end].concat();
            if is_id(cell.trim()) {
                // Cells as wide as their column have no padding.
                line.splice(start..end, columns(&format!(" {} ", cell.trim())));
            } else {
                let filling = if line[0] == "│" { " " } else { &line[end - 1] };
                let filling = filling.to_owned();
                let missing = DIGITS.saturating_sub(longest);
                line.splice(end..end, std::iter::repeat_n(filling, missing));
            }
        }
    }
}

/// Removes the quotes around IDs: YAML quotes only IDs that look like numbers.
fn unquoted(line: &str) -> String {
    if line.trim_start().starts_with(['"', '{']) {
        line.to_owned()
    } else {
        line.replace("\"[id]\"", "[id]").replace("'[id]'", "[id]")
    }
}

fn is_id(word: &str) -> bool {
    word.len() >= 12 && word.chars().all(|c| c.is_ascii_hexdigit())
}

fn is_time(word: &str) -> bool {
    let number = word.trim_end_matches(['m', 'µ', 's']);
    let unit = &word[number.len()..];
    matches!(unit, "ms" | "µs" | "s") && number.parse::<f64>().is_ok()
}

#[test]
fn short_ids_are_normalized_like_long_ones() {
    let wide = "┌──────────────────┬──┐\n│ ID               ┆ A│\n╞══════════════════╪══╡\n\
                │ 123456789abcdef0 ┆ b│\n└──────────────────┴──┘\n";
    let short = "┌─────────────────┬──┐\n│ ID              ┆ A│\n╞═════════════════╪══╡\n\
                 │ 123456789abcdef ┆ b│\n└─────────────────┴──┘\n";
    assert_eq!(normalize(short), normalize(wide));
    assert!(normalize(wide).contains("│ [id] ┆ b│"));
}
