//! Finds the keys that differ between two sources, in constant memory. Each source is read as of
//! one revision.

use std::sync::Arc;
use std::time::Duration;

use etcd_client::proto::{PbKeyValue, PbResponseHeader};
use etcdtool_client::Result;
use etcdtool_client::base::Progress;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::sync::mpsc;

use crate::PrefixUse;
use crate::mirror::is_checkpoint;
use crate::records::{Directory, check_file_name};
use crate::{FileKeys, KeySource, PrefixRewrite, ReadMode, Scan, ScanOptions, SortedKeys};

/// The keys of one source.
#[derive(Clone)]
pub struct DiffSource {
    pub keys: KeySource,
    pub prefix: Vec<u8>,
    /// The revision to read; 0 for the latest.
    pub revision: i64,
}

/// One of the two sets of keys that are compared.
pub enum DiffSide {
    Stored(DiffSource),
    /// A file in one of the `import` formats. All its keys have the prefix.
    File {
        keys: FileKeys,
        prefix: Vec<u8>,
    },
    /// The files of a directory whose paths have the prefix.
    Directory {
        directory: Directory,
        prefix: Vec<u8>,
    },
}

impl DiffSide {
    fn prefix(&self) -> &[u8] {
        match self {
            Self::Stored(DiffSource { prefix, .. })
            | Self::File { prefix, .. }
            | Self::Directory { prefix, .. } => prefix,
        }
    }

    /// How the keys of a file or a directory relate to its prefix.
    pub fn prefix_use(&self) -> PrefixUse {
        let mut found = PrefixUse::default();
        match self {
            Self::Stored(_) => {}
            Self::File { keys, .. } => found = keys.prefix_use,
            Self::Directory { directory, prefix } => {
                for record in &directory.records {
                    found.add(&record.key, prefix);
                }
            }
        }
        found
    }

    pub fn is_directory(&self) -> bool {
        matches!(self, Self::Directory { .. })
    }

    /// The cluster or snapshot source. `None` for a file, which has no revisions to choose from.
    pub fn stored(&mut self) -> Option<&mut DiffSource> {
        match self {
            Self::Stored(source) => Some(source),
            Self::File { .. } | Self::Directory { .. } => None,
        }
    }
}

#[derive(Clone, Debug)]
pub struct DiffOptions {
    /// Whether the sources are members of one cluster: each is asked for its own data, and metadata
    /// must be equal, too.
    pub are_members: bool,
    /// Prefixes of keys to ignore, under their name in either source.
    pub excluded: Arc<[Vec<u8>]>,
    /// The timeout for each part of a response.
    pub timeout: Duration,
}

/// A key that is in only one source, or whose value differs. `key` prefers the key's name in the
/// new source.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyDifference {
    pub old: Option<PbKeyValue>,
    pub new: Option<PbKeyValue>,
}

impl KeyDifference {
    pub fn key(&self) -> &[u8] {
        let kv = self.new.as_ref().or(self.old.as_ref());
        kv.map_or(&[], |kv| &kv.key)
    }
}

/// The numbers of keys by difference.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct DiffStats {
    /// Number of keys that only the new source has.
    pub added: u64,
    /// Number of keys that only the old source has.
    pub removed: u64,
    /// Number of keys with different values.
    pub changed: u64,
    /// Number of equal keys.
    pub equal: u64,
}

impl DiffStats {
    pub fn different(&self) -> u64 {
        self.added + self.removed + self.changed
    }
}

pub struct KeyDiff {
    old: SortedKeys,
    new: SortedKeys,
    /// Maps a key back to its prefix in the old source.
    old_names: PrefixRewrite,
    are_members: bool,
    skips_leased: bool,
    stats: DiffStats,
    progress: Option<Progress>,
}

impl DiffSource {
    pub fn request(&self, serializable: bool) -> GetRequest {
        GetRequest {
            revision: self.revision,
            serializable,
            ..GetRequest::of(KeyRange::prefix(self.prefix.clone()))
        }
    }

    /// The header of a member's response, without waiting for a majority.
    async fn header(&self, timeout: Duration) -> Result<PbResponseHeader> {
        let request = GetRequest { limit: 1, keys_only: true, ..self.request(true) };
        let options = ScanOptions::new(timeout).with_mode(ReadMode::SingleCall);
        let scan = Scan::start(self.keys.clone(), request, options).await?;
        Ok(*scan.header())
    }
}

/// Returns whether both sources are different members of one cluster. If they are and no revision
/// was requested, selects a revision that both have. Each source must have a single endpoint, and
/// both must request the same revision.
pub async fn align_members(
    old: &mut DiffSource,
    new: &mut DiffSource,
    timeout: Duration,
) -> Result<bool> {
    let (one, other) = tokio::try_join!(old.header(timeout), new.header(timeout))?;
    // Require different member IDs too, because separate clusters that were started with the same
    // flags have the same IDs.
    if one.cluster_id != other.cluster_id || one.member_id == other.member_id {
        return Ok(false);
    }
    if old.revision == 0 {
        let common = one.revision.min(other.revision);
        old.revision = common;
        new.revision = common;
    }
    Ok(true)
}

/// Whether both sources are the same keys of one cluster behind one tunnel.
pub async fn is_same_behind_tunnel(
    old: &DiffSource,
    new: &DiffSource,
    timeout: Duration,
) -> Result<bool> {
    let (KeySource::Cluster(one), KeySource::Cluster(other)) = (&old.keys, &new.keys) else {
        return Ok(false);
    };
    if one.via().is_none() || one.via() != other.via() || old.prefix != new.prefix {
        return Ok(false);
    }
    let (one, other) = tokio::try_join!(old.header(timeout), new.header(timeout))?;
    Ok(one.cluster_id == other.cluster_id)
}

/// The directory's keys with this prefix.
fn file_keys(directory: Directory, prefix: &[u8]) -> FileKeys {
    let records = directory.records.into_iter().filter(|record| record.key.starts_with(prefix));
    let keys = records.map(|record| Pair::from(&record).into()).collect();
    let (sender, parts) = mpsc::channel(1);
    // This cannot fail, because the channel is new and has room for one part.
    let _ = sender.try_send(Ok(keys));
    FileKeys { revision: 0, parts, prefix_use: PrefixUse::default() }
}

impl KeyDiff {
    pub async fn start(old: &DiffSource, new: &DiffSource, options: &DiffOptions) -> Result<Self> {
        let old = DiffSide::Stored(old.clone());
        let new = DiffSide::Stored(new.clone());
        Self::between(old, new, options).await
    }

    pub async fn between(old: DiffSide, new: DiffSide, options: &DiffOptions) -> Result<Self> {
        let new_prefix = new.prefix().to_vec();
        // Hide a mirror's checkpoint by default, because it is not part of the mirrored data.
        let shows_checkpoints = options.are_members || new_prefix.starts_with(b"__etcdtool");

        let directory = [&old, &new].into_iter().find(|side| side.is_directory());
        // If the directory's prefix ends inside a name, the rest of a key continues that name.
        let name_start = directory.map(|side| match side.prefix() {
            [] | [.., b'/'] => &b""[..],
            _ => b"x",
        });
        let old_prefix = old.prefix().to_vec();
        let read = async |side: DiffSide| {
            // A directory says nothing about the keys that no file can stand for, so ignore them.
            let to_file_name = name_start
                .filter(|_| !side.is_directory())
                .map(|start| PrefixRewrite::new(side.prefix(), start));
            let rewrite = PrefixRewrite::new(side.prefix(), new_prefix.clone());
            let to_old_name = PrefixRewrite::new(side.prefix(), old_prefix.clone());
            let (excluded, old_prefix) = (Arc::clone(&options.excluded), old_prefix.clone());
            let convert = move |pair: Pair<'_>| {
                let key = rewrite.apply(pair.key);
                // A prefix that all old names have means the new ones, as in a comparison of a
                // folder with its parent.
                let has = |prefix: &Vec<u8>| {
                    key.starts_with(prefix)
                        || !old_prefix.starts_with(prefix)
                            && to_old_name.apply(pair.key).starts_with(prefix)
                };
                let is_excluded = excluded.iter().any(has)
                    || !shows_checkpoints && is_checkpoint(pair.value)
                    || to_file_name
                        .as_ref()
                        .is_some_and(|rewrite| check_file_name(&rewrite.apply(pair.key)).is_err());
                (!is_excluded).then(|| PbKeyValue { key, ..pair.into() })
            };
            let convert = Box::new(convert);
            match side {
                DiffSide::Stored(source) => {
                    let request = source.request(options.are_members);
                    SortedKeys::start(source.keys, request, options.timeout, convert).await
                }
                DiffSide::File { keys, .. } => Ok(SortedKeys::of_file(keys, convert)),
                DiffSide::Directory { directory, prefix } => {
                    Ok(SortedKeys::of_file(file_keys(directory, &prefix), convert))
                }
            }
        };

        let old_names = PrefixRewrite::new(new_prefix.clone(), old.prefix());
        let (old, new) = tokio::try_join!(read(old), read(new))?;
        Ok(Self {
            old,
            new,
            old_names,
            are_members: options.are_members,
            skips_leased: false,
            stats: DiffStats::default(),
            progress: None,
        })
    }

    /// Reports the number of keys read from both sources to `progress`.
    #[must_use]
    pub fn with_progress(self, progress: Progress) -> Self {
        Self { progress: Some(progress), ..self }
    }

    /// Sets whether to ignore keys that have a lease in either source.
    #[must_use]
    pub fn skipping_leased(self, skips_leased: bool) -> Self {
        Self { skips_leased, ..self }
    }

    /// Returns the next difference, or `None` after the last one.
    pub async fn next(&mut self) -> Result<Option<KeyDifference>> {
        self.next_with(|_| {}).await
    }

    /// Like [`KeyDiff::next`], and passes each equal key before that difference to `on_equal`.
    pub async fn next_with(
        &mut self,
        mut on_equal: impl FnMut(&[u8]),
    ) -> Result<Option<KeyDifference>> {
        loop {
            self.old.peek().await?;
            self.new.peek().await?;
            let (mut old, new) = self.old.take_first(&mut self.new);
            if let Some(progress) = &self.progress {
                progress.advance(old.iter().chain(&new).count() as u64);
            }
            if self.skips_leased && old.iter().chain(&new).any(|kv| kv.lease != 0) {
                continue;
            }
            match (&mut old, &new) {
                (None, None) => return Ok(None),
                (None, Some(_)) => self.stats.added += 1,
                (Some(old), None) => {
                    old.key = self.old_names.apply(&old.key);
                    self.stats.removed += 1;
                }
                (Some(one), Some(other)) if self.are_equal(one, other) => {
                    self.stats.equal += 1;
                    on_equal(&other.key);
                    continue;
                }
                (Some(_), Some(_)) => self.stats.changed += 1,
            }
            return Ok(Some(KeyDifference { old, new }));
        }
    }

    fn are_equal(&self, old: &PbKeyValue, new: &PbKeyValue) -> bool {
        if self.are_members { old == new } else { old.value == new.value }
    }

    /// The numbers of keys so far.
    pub fn stats(&self) -> DiffStats {
        self.stats
    }

    /// The revisions of both sources.
    pub fn revisions(&self) -> (i64, i64) {
        (self.old.revision(), self.new.revision())
    }
}
