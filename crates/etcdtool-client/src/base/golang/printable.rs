//! Go's classification of printable characters.

use unicode_properties::{GeneralCategoryGroup, UnicodeGeneralCategory};

/// Whether Go's `%q` prints `c` unescaped: letters, marks, numbers, punctuation, symbols and the
/// space. A Go with an older version of Unicode escapes the characters that were added since.
pub fn is_printable(c: char) -> bool {
    if c.is_ascii() {
        return matches!(c, ' '..='~');
    }
    !matches!(
        c.general_category_group(),
        GeneralCategoryGroup::Separator | GeneralCategoryGroup::Other
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_of_every_language_is_printable() {
        for text in ["नमस्ते", "สวัสดี", "Cafe\u{301}", "⚠\u{fe0f}", "日本語。", "½ €"]
        {
            assert!(text.chars().all(is_printable), "{text}");
        }
    }

    #[test]
    fn invisible_private_and_unassigned_characters_are_not_printable() {
        for c in "\0\x7f\u{85}\u{a0}\u{ad}\u{200b}\u{2028}\u{202e}\u{e000}\u{10ffff}".chars() {
            assert!(!is_printable(c), "{}", c.escape_unicode());
        }
    }
}
