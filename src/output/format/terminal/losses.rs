//! What a table on a terminal does not show, and the sentence that says so.

use std::collections::BTreeSet;

use etcdtool_client::base::{counted, joined_with_and};

use super::MoreRows;

/// The sentence names at most this many columns, and counts them otherwise.
const MAX_NAMED: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Losses {
    /// The indexes of the hidden columns that have content.
    pub(super) hidden_columns: BTreeSet<usize>,
    pub(super) cut_values: usize,
    pub(super) is_announced: bool,
}

impl Losses {
    /// `None` if everything is shown.
    pub(super) fn sentence(&self, header: &[&str], more: MoreRows) -> Option<String> {
        let mut parts = Vec::new();
        if self.cut_values > 0 && more == MoreRows::Possible {
            parts.push("long values are cut".to_owned());
        } else if self.cut_values > 0 {
            parts.push(counted(self.cut_values, "value is cut", "values are cut"));
        }
        let names: Vec<&str> =
            self.hidden_columns.iter().filter_map(|it| header.get(*it).copied()).collect();
        match names.as_slice() {
            [] => {}
            [name] => parts.push(format!("{name} is hidden")),
            _ if names.len() <= MAX_NAMED => {
                parts.push(format!("{} are hidden", joined_with_and(&names)));
            }
            _ => parts.push(format!("{} columns are hidden", names.len())),
        }
        if parts.is_empty() {
            return None;
        }
        Some(format!("{} (-o wide shows all)", parts.join("; ")))
    }
}
