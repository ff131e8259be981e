//! Reads transactions in etcdctl's line syntax and in JSON.

use std::collections::BTreeSet;
use std::fmt;

use etcdtool_client::kv::{DeleteRequest, Operation, TxnRequest};
use etcdtool_client::lease::lease_id as parse_lease;

pub mod compare;
pub mod exact_reads;
pub mod json;
mod parser;
pub mod script;
pub mod words;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxError {
    /// The line number, starting at 1; `None` if the input was a single line.
    pub line: Option<usize>,
    /// The column in characters, from 1.
    pub column: usize,
    /// Never contains a value, which may be secret.
    pub message: String,
}

impl SyntaxError {
    /// Adjusts an error's position from the trimmed line to the original `line`, which has this
    /// line `number`.
    fn within(self, line: &str, number: usize) -> Self {
        let line = line.trim_end();
        let indent = line.chars().count() - line.trim_start().chars().count();
        Self { line: Some(number), column: self.column + indent, ..self }
    }
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}, ")?;
        }
        write!(f, "column {}: {}", self.column, self.message)
    }
}

impl std::error::Error for SyntaxError {}

fn parse_decimal(text: &str) -> Result<i64, String> {
    text.parse().map_err(|_| "expected a number".to_owned())
}

/// Finds a key that one branch puts twice, or both puts and deletes. etcd refuses such a
/// transaction without naming the key.
pub fn duplicate_key(txn: &TxnRequest) -> Option<&[u8]> {
    [&txn.success, &txn.failure].into_iter().find_map(|branch| {
        let mut written = BTreeSet::new();
        for operation in branch {
            if let Operation::Put(put) = operation
                && !written.insert(put.key.as_slice())
            {
                return Some(put.key.as_slice());
            }
        }
        branch.iter().find_map(|operation| match operation {
            Operation::Delete(DeleteRequest { range, .. }) => {
                let next = written.range(range.key()..).next().copied();
                next.filter(|key| range.contains(key))
            }
            _ => None,
        })
    })
}

#[cfg(test)]
mod tests {
    use etcdtool_client::kv::{KeyRange, PutRequest};

    use super::*;

    fn txn(puts: impl Iterator<Item = u32>, deletes: impl Iterator<Item = u32>) -> TxnRequest {
        let name = |number| format!("{number:06}");
        let puts = puts.map(|number| {
            Operation::Put(PutRequest { key: name(number).into(), ..PutRequest::default() })
        });
        let deletes = deletes.map(|number| {
            Operation::Delete(DeleteRequest {
                range: KeyRange::prefix(name(number)),
                prev_kv: false,
            })
        });
        TxnRequest { success: puts.chain(deletes).collect(), ..TxnRequest::default() }
    }

    /// Comparing each request with each other one would take minutes.
    #[test]
    fn duplicates_are_found_among_many_requests() {
        let distinct = txn(0..100_000, 100_000..200_000);
        assert_eq!(duplicate_key(&distinct), None);
        let overlapping = txn(0..100_000, 99_999..200_000);
        assert_eq!(duplicate_key(&overlapping), Some(&b"099999"[..]));
    }
}
