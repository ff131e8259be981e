//! Formats a count with the singular or plural of its noun.

use std::fmt::Display;

/// "1 key", "2 keys".
pub fn counted<N: Display + PartialEq + From<u8>>(count: N, one: &str, many: &str) -> String {
    let noun = if count == N::from(1) { one } else { many };
    format!("{count} {noun}")
}
