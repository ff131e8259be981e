//! Reads objects from a cluster or a file.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::Result;
use etcdtool_client::base::Reporter;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_keys::{KeySource, ReadMode, Scan, ScanOptions, count_keys, read_keys};
use kube_objects::{Envelope, ObjectName};

use crate::{KeyRing, ObjectRange, StoredObject};

/// The prefixes of Kubernetes and of `OpenShift`.
pub(super) const PREFIXES: &[&str] = &["/registry", "/kubernetes.io"];
/// An object that every cluster has, because the API server recreates it.
pub(super) const ALWAYS_THERE: &str = "/namespaces/default";
/// kine's health check key, which is not an object.
const KINE_HEALTH: &[u8] = b"/registry/health";

pub struct ObjectReader {
    source: KeySource,
    serializable: bool,
    /// The revision to read at; 0 for the current one.
    revision: i64,
    timeout: Duration,
    /// The API server's `--etcd-prefix`.
    prefix: String,
    /// Shows the progress of long reads.
    pub(super) reporter: Reporter,
    key_ring: KeyRing,
}

/// The JSON pointer to a whole object.
const WHOLE: &[&str] = &[""];

/// The fields by which an object is named and selected.
const IDENTITY: [&str; 3] = ["/metadata/name", "/metadata/namespace", "/metadata/labels"];

impl ObjectReader {
    /// Opens a reader, and detects the API server's prefix unless it is given. `wanted` is the key
    /// of the only object that will be read; it is probed first, because each new key costs a scan
    /// of the whole file.
    pub async fn open(
        source: KeySource,
        serializable: bool,
        timeout: Duration,
        prefix: Option<&str>,
        wanted: Option<&str>,
        key_ring: KeyRing,
    ) -> Result<Self> {
        let mut reader = Self {
            source,
            serializable,
            revision: 0,
            timeout,
            prefix: String::new(),
            reporter: Reporter::silent(),
            key_ring,
        };

        if let Some(prefix) = prefix {
            reader.prefix = format!("/{}", prefix.trim_matches('/'));
            return Ok(reader);
        }

        for key in wanted.into_iter().chain([ALWAYS_THERE]) {
            for prefix in PREFIXES {
                reader.prefix = (*prefix).to_owned();
                if reader.get(key).await?.is_some() {
                    return Ok(reader);
                }
            }
        }
        reader.prefix = PREFIXES.first().copied().unwrap_or_default().to_owned();
        Ok(reader)
    }

    /// Reads the objects as of a revision from now on.
    #[must_use]
    pub fn at(self, revision: i64) -> Self {
        Self { revision, ..self }
    }

    /// Like [`Self::at`], for a borrowed reader.
    pub(super) fn move_to(&mut self, revision: i64) {
        self.revision = revision;
    }

    /// Pins the reader to the cluster's current revision, so that all later reads see the same
    /// objects.
    pub async fn at_current_revision(self) -> Result<Self> {
        let KeySource::Cluster(_) = self.source else {
            return Ok(self);
        };
        let request = GetRequest {
            serializable: self.serializable,
            ..GetRequest::of(KeyRange::single(self.full_key(ALWAYS_THERE)))
        };
        let counted = count_keys(self.source.clone(), request, self.timeout).await?;
        Ok(self.at(counted.revision))
    }

    pub fn key_ring(&self) -> &KeyRing {
        &self.key_ring
    }

    #[must_use]
    pub fn with_progress(self, reporter: &Reporter) -> Self {
        let reporter = reporter.clone();
        Self { reporter, ..self }
    }

    pub fn revision(&self) -> i64 {
        self.revision
    }

    pub fn prefix(&self) -> &str {
        &self.prefix
    }

    /// Reads the object with this key below the prefix.
    pub async fn get(&self, key: &str) -> Result<Option<StoredObject>> {
        let mut found = None;
        self.scan(KeyRange::single(self.full_key(key)), |pair| {
            found = Some(self.object(&pair));
            Ok(())
        })
        .await?;
        Ok(found)
    }

    /// Calls `handle` for each of `keys` that exists in the cluster, with the key's index and the
    /// object.
    pub(crate) async fn each_of(
        &self,
        keys: &[String],
        mut handle: impl FnMut(usize, StoredObject),
    ) -> Result<()> {
        let KeySource::Cluster(connection) = &self.source else {
            return Ok(());
        };
        let keys: Vec<_> =
            keys.iter().map(|key| self.full_key(key).into_bytes()).enumerate().collect();
        read_keys(
            connection,
            ScanOptions::new(self.timeout),
            &keys,
            |(_, key)| key,
            |(index, _), current| {
                if let Some(pair) = current? {
                    handle(*index, self.object(&pair));
                }
                Ok(())
            },
        )
        .await
    }

    /// The number of keys in the range at a revision, ignoring the range's filter.
    pub(super) async fn count(&self, range: &ObjectRange, revision: i64) -> Result<u64> {
        let request = GetRequest { revision, ..GetRequest::of(self.key_range(range)) };
        Ok(count_keys(self.source.clone(), request, self.timeout).await?.keys)
    }

    /// Whether no key has the prefix.
    pub async fn is_empty(&self) -> Result<bool> {
        let is_cluster = self.get(ALWAYS_THERE).await?.is_some();
        Ok(!is_cluster && self.count(&ObjectRange::all(), self.revision).await? == 0)
    }

    /// Calls `handle` with each object of the range. Returns their number.
    pub async fn each(
        &self,
        range: &ObjectRange,
        handle: impl FnMut(StoredObject) -> Result<()>,
    ) -> Result<u64> {
        self.each_in_parts(range, WHOLE, handle).await
    }

    /// Like [`Self::each`], but only the name, the labels and the fields at these JSON pointers are
    /// certain to be decoded.
    pub async fn each_in_parts(
        &self,
        range: &ObjectRange,
        pointers: &[&str],
        mut handle: impl FnMut(StoredObject) -> Result<()>,
    ) -> Result<u64> {
        let mut objects = 0;
        self.scan(self.key_range(range), |pair| {
            if !range.may_contain(pair.key) {
                return Ok(());
            }
            let object = self.parts(&pair, pointers);
            if !range.contains(&object) {
                return Ok(());
            }
            objects += 1;
            handle(object)
        })
        .await?;
        Ok(objects)
    }

    /// Calls `handle` with each key below the prefix and its value, which is not decoded.
    pub async fn each_value(
        &self,
        range: &ObjectRange,
        mut handle: impl FnMut(&str, &Pair<'_>) -> Result<()>,
    ) -> Result<()> {
        self.scan(self.key_range(range), |pair| handle(&self.key_of(&pair), &pair)).await
    }

    /// The names of the objects whose keys begin with `start`, which is below the prefix. Values
    /// are not read.
    pub async fn names(&self, start: &str) -> Result<BTreeSet<String>> {
        let request = GetRequest {
            serializable: self.serializable,
            revision: self.revision,
            keys_only: true,
            ..GetRequest::of(KeyRange::prefix(self.full_key(start)))
        };
        let mut scan =
            Scan::start(self.source.clone(), request, ScanOptions::new(self.timeout)).await?;
        let mut names = BTreeSet::new();
        while let Some(chunk) = scan.next().await? {
            for pair in chunk.pairs() {
                let key = String::from_utf8_lossy(pair?.key).into_owned();
                names.extend(key.rsplit('/').next().map(str::to_owned));
            }
        }
        Ok(names)
    }

    pub fn source(&self) -> &KeySource {
        &self.source
    }

    /// The key in etcd of a key below the prefix.
    pub fn full_key(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }

    pub fn key_range(&self, range: &ObjectRange) -> KeyRange {
        let key = self.full_key(&range.key);
        if range.is_single { KeyRange::single(key) } else { KeyRange::prefix(key) }
    }

    /// The key below the prefix.
    pub(super) fn key_of<'a>(&self, pair: &Pair<'a>) -> Cow<'a, str> {
        let key = pair.key.strip_prefix(self.prefix.as_bytes());
        String::from_utf8_lossy(key.unwrap_or(pair.key))
    }

    pub(super) async fn scan(
        &self,
        range: KeyRange,
        mut handle: impl FnMut(Pair<'_>) -> Result<()>,
    ) -> Result<()> {
        let mode = if range.is_single() { ReadMode::SingleCall } else { ReadMode::Pages };
        let request = GetRequest {
            serializable: self.serializable,
            revision: self.revision,
            ..GetRequest::of(range)
        };
        let options = ScanOptions::new(self.timeout).with_mode(mode);
        let scan = Scan::start(self.source.clone(), request, options).await?;
        let mut scan = scan.always_with_progress(&self.reporter);
        while let Some(chunk) = scan.next().await? {
            for pair in chunk.pairs() {
                let pair = pair?;
                if pair.key != KINE_HEALTH {
                    handle(pair)?;
                }
            }
        }
        Ok(())
    }

    /// Decodes an object.
    pub fn object(&self, pair: &Pair<'_>) -> StoredObject {
        self.parts(pair, WHOLE)
    }

    /// Decodes the name and the labels of an object, and the fields at these JSON pointers. Other
    /// fields can be missing.
    pub(super) fn parts(&self, pair: &Pair<'_>, pointers: &[&str]) -> StoredObject {
        let pointers = [pointers, &IDENTITY].concat();
        let decode = |value: &[u8]| kube_objects::decode_parts(value, pair.mod_revision, &pointers);
        let decoded = match Envelope::of(pair.value) {
            Some(envelope) => {
                let value = self.key_ring.keys().decrypt(pair.key, envelope);
                value.and_then(|value| decode(&value))
            }
            None => decode(pair.value),
        };
        let (content, unknown_fields) = match decoded {
            Ok(object) => (Ok(object.json), object.unknown_fields),
            Err(error) => (Err(error), Vec::new()),
        };
        let key = self.key_of(pair);
        StoredObject {
            name: match content.as_ref().map(ObjectName::of) {
                // Fall back to the key, because the records of allocated ports and addresses have
                // no name.
                Ok(name) if !name.name.is_empty() => name,
                _ => ObjectName::of_key(&key),
            },
            key: key.into_owned(),
            revision: pair.mod_revision,
            size: pair.value.len(),
            writes: pair.version,
            content,
            unknown_fields,
        }
    }
}
