//! Merges two changes of a text, with conflict markers like git's.

use similar::TextMerge;

const OURS: &str = "your version";

pub(super) struct Merged {
    pub(super) text: String,
    pub(super) has_conflicts: bool,
}

/// Merges two versions of `base` line by line. Changes of the same or adjacent lines stand
/// between conflict markers. `theirs` was written at `revision`.
pub(super) fn merge(base: &str, ours: &str, theirs: &str, revision: i64) -> Merged {
    // End the last line, because appending a line would otherwise count as changing it.
    let [base, ours, theirs] = [base, ours, theirs].map(|text| format!("{text}\n"));
    let mut merge = TextMerge::from_lines(&base, &ours, &theirs);
    merge.labels("", OURS, &format!("revision {revision}"));

    let mut text = merge.to_string();
    text.pop();
    Merged { text, has_conflicts: merge.is_conflicted() }
}

/// Adds a marker that the user must delete. A script's editor leaves it, so nothing is written.
pub(super) fn with_marker(merged: &str, revision: i64) -> String {
    format!(">>>>>>> merged with revision {revision}: delete this line to confirm\n{merged}")
}

/// Whether the text still has a conflict marker.
pub(super) fn has_markers(text: &str) -> bool {
    text.lines().any(|it| it.starts_with(">>>>>>> ") || it.strip_prefix("<<<<<<< ") == Some(OURS))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lines_that_both_have_changed_stand_between_markers() {
        let merged = merge("a\nb\nc\nd", "a\nB\nc\nd", "a\nx\nc\nD", 7);
        let expected = "a\n<<<<<<< your version\nB\n=======\nx\n>>>>>>> revision 7\nc\nD";
        assert_eq!(merged.text, expected);
        assert!(merged.has_conflicts && has_markers(expected) && !has_markers("a\n=======\n"));
    }

    #[test]
    fn separate_changes_keep_the_line_ends() {
        for (base, ours, theirs, expected) in [
            ("a\n-\nb", "A\n-\nb", "a\n-\nB", "A\n-\nB"),
            ("a\nb", "A\nb", "a\nb\nc", "A\nb\nc"),
            ("a\r\nb\r\n", "b\r\n", "a\r\nb\r\nc\r\n", "b\r\nc\r\n"),
            ("", "same", "same", "same"),
        ] {
            let merged = merge(base, ours, theirs, 7);
            assert_eq!((&*merged.text, merged.has_conflicts), (expected, false));
        }
    }
}
