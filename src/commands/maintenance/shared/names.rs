//! The members in the rows of a table.

use std::collections::HashSet;

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;

/// A word or two for the row of a member whose request has failed. The error itself follows the
/// table.
pub(crate) fn failure(error: &Error) -> &'static str {
    match error.kind() {
        _ if error.is_untried() => "not checked",
        Kind::Unreachable => "no response",
        Kind::Refused => "refused",
        _ => "failed",
    }
}

/// The columns that a narrow terminal may hide. ENDPOINT is kept unless every row has a unique
/// member name.
pub(crate) fn expendable<'a>(
    columns: &[&'static str],
    names: impl IntoIterator<Item = Option<&'a str>>,
) -> Vec<&'static str> {
    let mut seen = HashSet::new();
    let are_distinct = names.into_iter().all(|name| name.is_some_and(|name| seen.insert(name)));
    columns.iter().copied().filter(|column| are_distinct || *column != "ENDPOINT").collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoints_stay_unless_names_are_distinct() {
        let columns = ["TERM", "ENDPOINT"];
        assert_eq!(expendable(&columns, [Some("a"), Some("b")]), columns);
        for names in [[Some("a"), Some("a")], [Some("a"), None]] {
            assert_eq!(expendable(&columns, names), ["TERM"]);
        }
    }
}
