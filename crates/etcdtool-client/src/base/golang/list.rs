//! Lists as Go's flags accept them: comma-separated values, which may be in double quotes.

use std::net::Ipv6Addr;

/// The items. An unclosed quote, or one inside an item, is an ordinary character.
pub fn items(list: &str) -> Vec<String> {
    let mut items = Vec::new();
    let mut rest = Some(without_brackets(list).unwrap_or(list));
    while let Some(text) = rest {
        let (item, after) = quoted(text).unwrap_or_else(|| plain(text));
        items.push(item);
        rest = after;
    }
    items
}

/// Strips the brackets from `[a,b]`, which is how Go prints a list. `None` if there are none, or
/// they enclose an IPv6 address.
fn without_brackets(list: &str) -> Option<&str> {
    let inner = list.trim().strip_prefix('[')?.strip_suffix(']')?;
    let first = inner.split([']', '%']).next()?;
    first.parse::<Ipv6Addr>().is_err().then_some(inner)
}

fn plain(text: &str) -> (String, Option<&str>) {
    match text.split_once(',') {
        Some((item, after)) => (item.to_owned(), Some(after)),
        None => (text.to_owned(), None),
    }
}

/// An item that is completely in quotes; two quotes inside stand for one.
fn quoted(text: &str) -> Option<(String, Option<&str>)> {
    let mut rest = text.strip_prefix('"')?;
    let mut item = String::new();
    loop {
        let (before, after) = rest.split_once('"')?;
        item.push_str(before);
        if after.is_empty() {
            return Some((item, None));
        }
        if let Some(next) = after.strip_prefix(',') {
            return Some((item, Some(next)));
        }
        rest = after.strip_prefix('"')?;
        item.push('"');
    }
}

#[cfg(test)]
mod tests {
    use super::items;

    #[test]
    fn brackets_around_the_list_are_removed() {
        assert_eq!(items("[a:1,http://b:1]"), ["a:1", "http://b:1"]);
        assert_eq!(items("[[::1]:1,[::2]]"), ["[::1]:1", "[::2]"]);
        assert_eq!(items("[::1]:1,[::2]"), ["[::1]:1", "[::2]"]);
        assert_eq!(items("[fe80::1%eth0]"), ["[fe80::1%eth0]"]);
    }

    #[test]
    fn quotes_are_removed_only_around_an_item() {
        for (list, expected) in [
            ("", &[""][..]),
            ("a", &["a"]),
            ("a,b,", &["a", "b", ""]),
            (r#""a","b""#, &["a", "b"]),
            (r#""a,b",c"#, &["a,b", "c"]),
            (r#""a ""b""""#, &[r#"a "b""#]),
            (r#""a"#, &[r#""a"#]),
            (r#""a"b,c"#, &[r#""a"b"#, "c"]),
            (r#"a"b""#, &[r#"a"b""#]),
        ] {
            assert_eq!(items(list), expected, "{list}");
        }
    }
}
