//! The content of a checkpoint.

use etcdtool_client::base::golang::quote::{quote, unquote};
use etcdtool_client::cluster::{Position, Witness};
use serde::{Deserialize, Serialize};

use crate::PrefixRewrite;
use crate::mirror::leases::LeaseState;

const FORMAT: &str = "etcdtool-mirror";
const FORMAT_VERSION: u32 = 1;
/// A `source_term` value that records that the source was restored. Version 1.0.0 does not know
/// this marker, but still detects the restore, because the real term is always lower.
const RESTORED: u64 = u64::MAX;

#[derive(Clone, Debug, Deserialize, PartialEq, Eq, Serialize)]
pub(in crate::mirror) struct CheckpointData {
    format: String,
    format_version: u32,
    source_cluster: String,
    prefix: String,
    dest_prefix: String,
    /// The last source revision fully applied at the destination; 0 before the first copy.
    pub(in crate::mirror) revision: i64,
    /// How many changes of the next revision are already written.
    pub(in crate::mirror) within: usize,
    /// The source's raft term, which shows whether the source was restored; 0 if unknown.
    #[serde(default)]
    source_term: u64,
    /// A lower bound on the source's raft index minus its revision. This detects even a restore
    /// that raised the revision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) source_surplus: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(in crate::mirror) last_writes: Option<Witness>,
    /// The number of keys that only the destination had after the last accepted comparison.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(in crate::mirror) extra: Option<u64>,
    /// Whether a compaction has hidden changes of the source since `extra` was counted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(in crate::mirror) has_gap: bool,
    #[serde(default)]
    pub(in crate::mirror) leases: LeaseState,
    /// A random ID of the process that wrote this checkpoint. Together with `number`, it makes
    /// every checkpoint unique.
    run: String,
    pub(super) number: u64,
    /// Set if the checkpoint is in a file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) destination: Option<DestinationState>,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Eq, Serialize)]
pub(super) struct DestinationState {
    pub(super) cluster: String,
    pub(super) revision: i64,
    /// `term` and `surplus` detect a restore, like `source_term` and `source_surplus` do for the
    /// source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    term: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    surplus: Option<i64>,
}

impl DestinationState {
    pub(super) fn new(position: &Position) -> Self {
        Self {
            cluster: format!("{:x}", position.cluster),
            revision: position.revision,
            term: position.term,
            surplus: position.min_surplus,
        }
    }

    pub(super) fn position(&self) -> Position {
        Position {
            revision: self.revision,
            term: self.term,
            min_surplus: self.surplus,
            ..Position::default()
        }
    }
}

/// Whether a value is a checkpoint of any version. `format` is always the first field.
pub(crate) fn is_checkpoint(value: &[u8]) -> bool {
    let rest = value.strip_prefix(br#"{"format":""#);
    let rest = rest.and_then(|rest| rest.strip_prefix(FORMAT.as_bytes()));
    rest.is_some_and(|rest| rest.starts_with(b"\""))
}

impl CheckpointData {
    pub(super) fn new(source_cluster: u64, rewrite: &PrefixRewrite) -> Self {
        Self {
            format: FORMAT.to_owned(),
            format_version: FORMAT_VERSION,
            source_cluster: format!("{source_cluster:x}"),
            prefix: quote(rewrite.from()),
            dest_prefix: quote(rewrite.to()),
            revision: 0,
            within: 0,
            source_term: 0,
            source_surplus: None,
            last_writes: None,
            extra: None,
            has_gap: false,
            leases: LeaseState::default(),
            run: format!("{:016x}", fastrand::u64(..)),
            number: 0,
            destination: None,
        }
    }

    pub(super) fn parse(bytes: &[u8]) -> Result<Self, String> {
        let data: Self = serde_json::from_slice(bytes).map_err(|error| error.to_string())?;
        if data.format != FORMAT || data.format_version != FORMAT_VERSION || data.revision < 0 {
            return Err("its format is not supported by this version".to_owned());
        }
        Ok(data)
    }

    /// Whether both belong to the same mirror.
    pub(super) fn has_same_mirror(&self, other: &Self) -> bool {
        self.source_cluster == other.source_cluster
            && self.prefix == other.prefix
            && self.dest_prefix == other.dest_prefix
    }

    /// Whether this mirror writes keys of another source to the other mirror's destination prefix.
    pub(super) fn has_other_source(&self, other: &Self) -> bool {
        self.source_cluster != other.source_cluster
            && is_within(&self.dest_prefix, &other.dest_prefix)
    }

    /// Whether both mirrors have the same source cluster, and both their source and their
    /// destination prefixes overlap.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let overlap = |one: &str, other: &str| is_within(one, other) || is_within(other, one);
        self.source_cluster == other.source_cluster
            && overlap(&self.prefix, &other.prefix)
            && overlap(&self.dest_prefix, &other.dest_prefix)
    }

    /// A description of the mirror for messages.
    pub(super) fn mirror(&self) -> String {
        format!(
            "{} of cluster {}, mirrored to {}",
            self.prefix, self.source_cluster, self.dest_prefix
        )
    }

    pub(super) fn resume_from(&mut self, other: &Self) {
        self.revision = other.revision;
        self.within = other.within;
        self.source_term = other.source_term;
        self.source_surplus = other.source_surplus;
        self.last_writes.clone_from(&other.last_writes);
        self.extra = other.extra;
        self.has_gap = other.has_gap;
        self.leases = other.leases;
    }

    /// The position that the source must have reached, unless it was restored.
    pub(in crate::mirror) fn source(&self) -> Position {
        Position {
            revision: self.revision,
            term: Some(self.source_term),
            min_surplus: self.source_surplus,
            ..Position::default()
        }
    }

    /// Whether the source was restored since the checkpoint, given its current position `now`.
    pub(in crate::mirror) fn is_source_restored(&self, now: &Position) -> bool {
        self.source_term == RESTORED || now.has_left(&self.source())
    }

    pub(super) fn mark_source_restored(&mut self) {
        self.source_term = RESTORED;
        self.source_surplus = None;
    }

    pub(super) fn set_source(&mut self, source: &Position) {
        self.source_term = source.term.unwrap_or(0);
        self.source_surplus = source.min_surplus;
    }
}

/// Whether `prefix` starts with `other`. Both are in quoted form.
fn is_within(prefix: &str, other: &str) -> bool {
    matches!((unquote(prefix), unquote(other)), (Ok((prefix, _)), Ok((other, _))) if prefix.starts_with(&other))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checkpoints_are_recognized_by_their_first_field() {
        let data = CheckpointData::new(1, &PrefixRewrite::new("a", "b"));
        assert!(is_checkpoint(&serde_json::to_vec(&data).unwrap()));
        let others: [&[u8]; 3] = [b"", br#"{"format":"etcdtool-mirrored"}"#, b"{\"a\":1}"];
        assert!(!others.into_iter().any(is_checkpoint));
    }

    #[test]
    fn recorded_restore_does_not_depend_on_the_term_of_the_source() {
        let mut data = CheckpointData::new(1, &PrefixRewrite::new("a", "b"));
        assert!(!data.is_source_restored(&Position::default()));
        data.mark_source_restored();
        assert!(data.is_source_restored(&Position::default()));
    }

    #[test]
    fn other_sources_are_found_by_the_destination_prefix() {
        let data = |cluster, to: &[u8]| CheckpointData::new(cluster, &PrefixRewrite::new("", to));
        let differ = |one, other| data(1, one).has_other_source(&data(2, other));
        assert!(differ(b"a/", b"a/") && differ(b"a/", b"") && differ("é".as_bytes(), b"\xc3"));
        assert!(!differ(b"", b"a/") && !differ(b"ab", b"aa") && !differ(b"a\"", b"a/"));
        assert!(!data(1, b"a/").has_other_source(&data(1, b"a/")));
    }
}
