//! Formats lists for messages.

use std::fmt::Display;

/// "a, b and c".
pub fn joined_with_and(items: &[impl AsRef<str>]) -> String {
    let items: Vec<_> = items.iter().map(AsRef::as_ref).collect();
    match items.as_slice() {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => items.concat(),
    }
}

/// "a, b and 3 more": the `shown` items, and how many of the `total` are left out.
pub fn some_of(shown: impl IntoIterator<Item: Display>, total: usize) -> String {
    let shown: Vec<_> = shown.into_iter().map(|item| item.to_string()).collect();
    match total.saturating_sub(shown.len()) {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_item_follows_an_and() {
        let names = ["a", "b", "c"];
        let lists = [0, 1, 2, 3].map(|length| joined_with_and(&names[..length]));
        assert_eq!(lists, ["", "a", "a and b", "a, b and c"]);
    }

    #[test]
    fn items_that_are_left_out_are_counted() {
        assert_eq!(some_of(["a", "b"], 2), "a, b");
        assert_eq!(some_of(["a", "b"], 5), "a, b and 3 more");
    }
}
