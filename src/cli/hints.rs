//! Hints for wrong command lines.

mod synonyms;
mod wrong_line;

pub(super) use self::wrong_line::for_wrong_line;

#[cfg(test)]
mod tests;
