//! Merges two versions of a text, with conflict markers like git's.

use similar::{DiffTag, TextDiff};

const OURS: &str = "<<<<<<< your version\n";
const BETWEEN: &str = "=======\n";
const THEIRS: &str = ">>>>>>> ";

/// Merges both texts line by line, and puts the differing lines between conflict markers.
pub(super) fn merge(ours: &str, theirs: &str, revision: i64) -> String {
    let diff = TextDiff::from_lines(ours, theirs);
    let mut merged = String::new();
    for op in diff.ops() {
        let mut add = |lines: &[&str]| {
            for line in lines {
                merged += line;
            }
            if !merged.ends_with('\n') && !lines.is_empty() {
                merged.push('\n');
            }
        };
        let old = diff.old_slices().get(op.old_range()).unwrap_or_default();
        let new = diff.new_slices().get(op.new_range()).unwrap_or_default();
        if op.tag() == DiffTag::Equal {
            add(old);
            continue;
        }
        add(&[OURS]);
        add(old);
        add(&[BETWEEN]);
        add(new);
        add(&[&format!("{THEIRS}revision {revision}\n")]);
    }
    merged
}

/// Whether the text still has a conflict marker.
pub(super) fn has_markers(text: &str) -> bool {
    text.lines().any(|line| line.starts_with(THEIRS)) || text.contains(OURS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_different_lines_stand_between_markers() {
        let merged = merge("a\nb\nc", "a\nx\nc", 7);
        let expected = "a\n<<<<<<< your version\nb\n=======\nx\n>>>>>>> revision 7\nc\n";
        assert_eq!(merged, expected);
        assert!(has_markers(&merged) && !has_markers("a\n=======\n"));
    }
}
