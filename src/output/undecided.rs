//! Keys whose state cannot be determined from a write-ahead log.

use std::io;

use etcd_files::model::Candidate;
use schemars::JsonSchema;
use serde::Serialize;

use super::diff::{DiffDocument, DiffOutput};
use super::key_value::{Key, lease_id, text_or_base64};
use super::{Output, Table, Text, View};

/// A key whose state cannot be determined from the log.
#[derive(Debug, Serialize, JsonSchema)]
pub struct UndecidedKey {
    #[serde(flatten)]
    key: Key<'static>,
    /// The states that the key may have had, the most likely one first.
    candidates: Vec<CandidateView>,
}

/// A state that a key may have had. The value is text if it is UTF-8, else base64; both fields are
/// absent if it is unknown.
#[derive(Debug, Serialize, JsonSchema)]
struct CandidateView {
    /// Whether the key exists in this state.
    exists: bool,
    /// Index of the entry that produced this state; null if it is older than the log.
    index: Option<u64>,
    /// ID of the attached lease, in hex; null if there is none, or if it is unknown.
    lease: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value_base64: Option<String>,
}

impl UndecidedKey {
    pub fn new(key: &[u8], candidates: &[Candidate]) -> Self {
        let candidates = candidates.iter().map(|it| {
            let (value, value_base64) = it.value.as_deref().map_or((None, None), text_or_base64);
            CandidateView {
                exists: it.exists,
                index: Some(it.index).filter(|index| *index > 0),
                lease: it.lease.and_then(lease_id),
                value: value.map(str::to_owned),
                value_base64,
            }
        });
        Self { key: key.to_vec().into(), candidates: candidates.collect() }
    }
}

/// A change that a restore would make.
pub struct Preview<'a> {
    change: DiffOutput,
    candidates: Option<&'a [CandidateView]>,
}

#[derive(Serialize)]
struct PreviewDocument<'a> {
    #[serde(flatten)]
    change: DiffDocument<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    candidates: Option<&'a [CandidateView]>,
}

impl<'a> Preview<'a> {
    /// `undecided` must be sorted by key.
    pub fn new(change: DiffOutput, undecided: Option<&'a [UndecidedKey]>) -> Self {
        let undecided = undecided.unwrap_or_default();
        let position =
            undecided.binary_search_by_key(&change.difference.key(), |it| it.key.bytes());
        let found = position.ok().and_then(|position| undecided.get(position));
        Self { candidates: found.map(|it| &*it.candidates), change }
    }
}

impl View for Preview<'_> {
    fn view(&self) -> impl Serialize {
        PreviewDocument { change: DiffDocument::from(&self.change), candidates: self.candidates }
    }
}

impl Output for Preview<'_> {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.change.plain(out)
    }

    fn table(&self) -> Table {
        self.change.table()
    }
}
