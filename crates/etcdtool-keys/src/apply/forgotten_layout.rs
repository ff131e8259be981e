//! Detects a missing `--documents`, which would store a whole file beside or instead of its keys.

use std::collections::{BTreeMap, HashMap};

use etcdtool_client::base::{Refusal, printable};

use super::{Desired, Source};
use crate::records::Layout;

#[derive(Default)]
pub(super) struct ForgottenLayout<'a> {
    /// The raw files that could be documents, by their path without the extension. Empty if the
    /// user has chosen a layout.
    files: HashMap<&'a [u8], Vec<&'a [u8]>>,
    /// For each of those files, the first key in the cluster that it may have given as a document.
    keys: BTreeMap<&'a [u8], Vec<u8>>,
}

impl<'a> ForgottenLayout<'a> {
    pub(super) fn new(desired: &Desired<'a>) -> Self {
        let mut check = Self::default();
        if desired.inputs.is_layout_chosen {
            return check;
        }
        for file in desired.inputs.sources.iter().flat_map(Source::raw_files) {
            if let Some((stem, _)) = Layout::Expand.document(&file.key)
                && desired.merged.values.contains_key(file.key.as_slice())
            {
                check.files.entry(stem).or_default().push(&file.key);
            }
        }
        check
    }

    /// Takes the name of a key without a lease that the cluster has, and the sources do not.
    pub(super) fn add_other_key(&mut self, name: &[u8], desired: &Desired<'_>) {
        let ends = memchr::memchr_iter(b'/', name).chain([name.len()]);
        for stem in ends.map(|end| name.split_at(end).0) {
            for file in self.files.get(stem).into_iter().flatten() {
                if !self.keys.contains_key(file) && desired.speaks_for(name) {
                    self.keys.insert(file, name.to_vec());
                }
            }
        }
    }

    /// `is_added` tells whether the plan adds the key with a name.
    pub(super) fn refusal(
        &self,
        prefix: &[u8],
        is_added: impl Fn(&[u8]) -> bool,
    ) -> Option<Refusal> {
        let (file, name) = self.keys.iter().find(|(file, _)| is_added(file))?;
        // A tree that is already stored whole shows that this repository is deployed raw.
        let mut files = self.files.values().flatten();
        if files.any(|file| Layout::Json.document(file).is_some() && !is_added(file)) {
            return None;
        }

        let shown = |name: &[u8]| printable(&[prefix, name].concat()).into_owned();
        Some(Refusal::new(
            format!(
                "the plan stores a whole file as '{}', but the key '{}' suggests that it was deployed as a document",
                shown(file),
                shown(name)
            ),
            "add --documents with the mode of your earlier deploys (expand, json or merge), or with raw to store whole files; check the plan with --dry-run",
        ))
    }
}
