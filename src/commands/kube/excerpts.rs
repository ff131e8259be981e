//! The old and the new value of a field as short texts, which differ if the values differ.

use std::ops::Range;
use std::time::{Duration, Instant};

use serde_json::Value;
use similar::{Algorithm, DiffOp, DiffTag, capture_diff_slices_deadline, group_diff_ops};

/// In plain text, values with more characters than this are cut.
const MAX_PLAIN: usize = 80;
/// The number of equal words on each side of a difference.
const CONTEXT_WORDS: usize = 4;
/// After this time, the rest of two values counts as one difference.
const DIFF_TIMEOUT: Duration = Duration::from_millis(200);

/// The old and the new value. `None` means that the field is absent.
pub(super) type Values<'a> = [Option<&'a Value>; 2];

/// Both values without any cut, each on one line.
pub(super) fn whole(values: Values<'_>) -> [String; 2] {
    let texts = values.map(|value| match value {
        Some(Value::String(text)) if text.trim() != text => as_json(value),
        _ => unquoted(value),
    });
    distinct(texts, values)
}

/// The start of both values for plain text, or else the first part in which they differ.
pub(super) fn plain(values: Values<'_>) -> [String; 2] {
    let texts = match values {
        [Some(Value::String(old)), Some(Value::String(new))] => {
            differing_lines(old, new).map(|lines| unquoted(Some(&lines.into())))
        }
        _ => values.map(unquoted),
    };
    let texts = distinct(texts, values);

    let starts = texts.each_ref().map(|text| cut(text, 0, MAX_PLAIN, "..."));
    if are_equal(&starts) { first_difference(&texts, MAX_PLAIN, "...") } else { starts }
}

/// Each difference between two texts with the words around it, in at most `width` characters.
pub(super) fn differences(texts: &[String; 2], width: usize) -> Vec<[String; 2]> {
    if fit(texts, width) || are_equal(texts) {
        return vec![texts.clone()];
    }

    let [old, new] = texts.each_ref().map(|text| words(text));
    let deadline = Some(Instant::now() + DIFF_TIMEOUT);
    let operations = capture_diff_slices_deadline(Algorithm::Myers, &old, &new, deadline);

    let mut found = Vec::new();
    for group in group_diff_ops(operations, CONTEXT_WORDS) {
        let together = parts(&old, &new, &group);
        if fit(&together, width) {
            found.push(together);
            continue;
        }

        // Show nearby differences one by one, because a cut would hide the later ones.
        for (index, _) in group.iter().enumerate().filter(|(_, it)| it.tag() != DiffTag::Equal) {
            let with_context = group.get(index.saturating_sub(1)..group.len().min(index + 2));
            let single = parts(&old, &new, with_context.unwrap_or_default());
            if fit(&single, width) {
                found.push(single);
            } else {
                found.push(first_difference(&single, width.saturating_sub(2), "…"));
            }
        }
    }
    found
}

/// The old and the new words that consecutive operations cover.
fn parts(old: &[&str], new: &[&str], operations: &[DiffOp]) -> [String; 2] {
    let (Some(first), Some(last)) = (operations.first(), operations.last()) else {
        return Default::default();
    };
    [
        part(old, first.old_range().start..last.old_range().end),
        part(new, first.new_range().start..last.new_range().end),
    ]
}

fn are_equal<T: PartialEq>([old, new]: &[T; 2]) -> bool {
    old == new
}

fn fit(texts: &[String; 2], width: usize) -> bool {
    texts.iter().all(|text| text.chars().count() <= width)
}

fn as_json(value: Option<&Value>) -> String {
    value.map_or_else(|| "(none)".to_owned(), Value::to_string)
}

fn unquoted(value: Option<&Value>) -> String {
    match value {
        Some(Value::String(text)) if !text.is_empty() && !text.contains(char::is_control) => {
            text.clone()
        }
        _ => as_json(value),
    }
}

/// Falls back to JSON if different values have the same text, such as `80` and `"80"`.
fn distinct(texts: [String; 2], values: Values<'_>) -> [String; 2] {
    if are_equal(&texts) && !are_equal(&values) { values.map(as_json) } else { texts }
}

fn differing_lines(old: &str, new: &str) -> [String; 2] {
    let mut old: Vec<_> = old.split('\n').collect();
    let mut new: Vec<_> = new.split('\n').collect();
    let is_equal = |(old, new): &(&&str, &&str)| old == new;

    let ends = old.iter().rev().zip(new.iter().rev()).take_while(is_equal).count();
    // Keep at least one line, so that a removed line is not shown as an empty string.
    let ends = ends.min(old.len() - 1).min(new.len() - 1);
    old.truncate(old.len() - ends);
    new.truncate(new.len() - ends);

    let starts = old.iter().zip(&new).take_while(is_equal).count();
    let starts = starts.min(old.len() - 1).min(new.len() - 1);
    [old.split_off(starts).join("\n"), new.split_off(starts).join("\n")]
}

/// Splits a text before each word that follows a space or a punctuation mark. An escape such as
/// `\n` stays in one piece.
fn words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut follows_mark = false;
    let mut is_escaped = false;
    for (index, character) in text.char_indices() {
        let is_letter = character.is_alphanumeric() && !is_escaped;
        if is_letter && follows_mark {
            words.extend(text.get(start..index));
            start = index;
        }
        follows_mark = !is_letter;
        is_escaped = character == '\\' && !is_escaped;
    }
    words.extend(text.get(start..));
    words
}

/// The words in `range`, with an ellipsis for those before and after it.
fn part(words: &[&str], range: Range<usize>) -> String {
    let before = if range.start > 0 { "…" } else { "" };
    let after = if range.end < words.len() { "…" } else { "" };
    format!("{before}{}{after}", words.get(range).unwrap_or_default().concat())
}

/// At most `length` characters of each text, from shortly before their first difference.
fn first_difference(texts: &[String; 2], length: usize, ellipsis: &str) -> [String; 2] {
    let [old, new] = texts;
    let equal = old.chars().zip(new.chars()).take_while(|(old, new)| old == new).count();
    let start = equal.saturating_sub(length / 3);
    texts.each_ref().map(|text| cut(text, start, length, ellipsis))
}

fn cut(text: &str, start: usize, length: usize, ellipsis: &str) -> String {
    let mut characters = text.chars().skip(start);
    let kept: String = characters.by_ref().take(length).collect();
    let before = if start > 0 { ellipsis } else { "" };
    let after = if characters.next().is_some() { ellipsis } else { "" };
    format!("{before}{kept}{after}")
}
