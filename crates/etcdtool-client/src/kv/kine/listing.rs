//! Lists keys without relying on kine's order. MySQL sorts without regard to case, and PostgreSQL
//! can sort by language. So all keys of a directory are listed first, and values are read later,
//! by their position in that list.

use std::collections::{HashMap, HashSet};

use etcd_client::proto::PbKeyValue;

use super::Result;
use super::page::{Counted, PAGE, missing_keys};
use crate::connection::Connection;
use crate::kv::KeyRange;

const PAGE_WITHOUT_VALUES: usize = 10_000;
/// A list that lacks keys is read again, because MySQL and PostgreSQL can commit a write after one
/// with a later revision (kine's pkg/logstructured/sqllog/sql.go, `poll`). That changes a revision
/// that has already been counted.
const MAX_ATTEMPTS: usize = 3;

/// A key, at first without its value.
pub(super) struct Entry {
    /// The index in kine's order.
    position: usize,
    /// The preceding key in kine's order, or the start of the range. A page for this key starts
    /// there, because early releases of kine 0.14 leave out the key at which a page starts
    /// (0.14.3's pkg/drivers/generic/generic.go, `Open`).
    start: Vec<u8>,
    pub(super) kv: PbKeyValue,
}

impl Connection {
    /// Lists the counted keys in kine's order. Fails if any are missing.
    pub(super) async fn list_all(&self, counted: &Counted) -> Result<Vec<Entry>> {
        let mut attempts = 0;
        loop {
            let entries = self.list_once(counted).await?;
            if entries.len() >= counted.keys {
                return Ok(entries);
            }

            let expected = self.count_again(counted, entries.len()).await?;
            if entries.len() >= expected {
                return Ok(entries);
            }

            attempts += 1;
            if attempts == MAX_ATTEMPTS {
                return Err(missing_keys(expected, entries.len(), self.endpoint()));
            }
        }
    }

    /// Reads the first `size` counted keys in kine's order with one request. Returns `None` if any
    /// are missing.
    pub(super) async fn list_first(
        &self,
        counted: &Counted,
        size: usize,
        keys_only: bool,
    ) -> Result<Option<Vec<Entry>>> {
        let Counted { range, revision, keys, .. } = counted;
        let kvs = self.page(range, range.key(), *revision, size, keys_only).await?.kvs;
        if kvs.len() != size.min(*keys) {
            return Ok(None);
        }

        let entry = |(position, kv)| Entry { position, start: range.key().to_vec(), kv };
        Ok(Some(kvs.into_iter().enumerate().map(entry).collect()))
    }

    async fn list_once(&self, counted: &Counted) -> Result<Vec<Entry>> {
        let Counted { range, revision, .. } = counted;
        let mut entries: Vec<Entry> = Vec::new();
        // Tell keys apart by their revision, which is the ID of their row, because kine lists two
        // rows under the name `compact_rev_key` (kine's pkg/server/kv.go, `toKV`).
        let mut seen = HashSet::new();
        let mut start = range.key().to_vec();

        loop {
            let page = self.page(range, &start, *revision, PAGE_WITHOUT_VALUES, true).await?;
            let before = entries.len();
            for kv in page.kvs {
                if seen.insert(kv.mod_revision) {
                    let kv = PbKeyValue { value: Vec::new(), ..kv };
                    let start = entries.last().map_or(range.key(), |last| &last.kv.key).to_vec();
                    entries.push(Entry { position: entries.len(), start, kv });
                }
            }

            // Continue at the last key itself, because only the database can tell its successor.
            match entries.last() {
                Some(last) if page.more && entries.len() > before => start.clone_from(&last.kv.key),
                _ => return Ok(entries),
            }
        }
    }

    /// Counts at the explicit revision, and avoids two miscounts of kine before 0.16.3 (kine 0.14's
    /// pkg/logstructured/logstructured.go, `Count`).
    async fn count_again(&self, counted: &Counted, listed: usize) -> Result<usize> {
        let mut range = counted.range.clone();
        if self.lists_only_directories().await? {
            // For a directory that was empty at the revision, kine returns the current count.
            if listed == 0 {
                return Ok(0);
            }
            // kine takes the directory from the range's end. Escape `_` there, because it would
            // match any character in a count, unlike in a list.
            let parts: Vec<_> = range.end().unwrap_or_default().split(|it| *it == b'_').collect();
            range = KeyRange::between(range.key(), parts.join(&b"^_"[..]));
        }
        Ok(self.count_in_kine(range, counted.revision).await?.keys)
    }

    /// Reads the values of entries that [`Self::list_all`] has returned for `counted`.
    pub(super) async fn read_values(&self, counted: &Counted, entries: &mut [Entry]) -> Result<()> {
        let total = entries.len();
        let mut unread: Vec<_> = entries.iter_mut().collect();
        unread.sort_by_key(|entry| entry.position);

        while let Some(first) = unread.first() {
            let distances = unread.iter().map(|entry| entry.position - first.position);
            let farthest = distances.take_while(|distance| *distance < PAGE).last().unwrap_or(0);
            // Leave room for the keys before the first one: all of them from the start of the
            // range, otherwise the preceding key, which is two rows if it is `compact_rev_key`.
            let preceding = if first.start == counted.range.key() { first.position } else { 2 };
            let size = preceding + farthest + 1;
            let page = self.page(&counted.range, &first.start, counted.revision, size, false);
            let kvs = page.await?.kvs.into_iter();
            let mut values: HashMap<_, _> = kvs.map(|kv| (kv.mod_revision, kv.value)).collect();

            let before = unread.len();
            unread.retain_mut(|entry| {
                let Some(value) = values.remove(&entry.kv.mod_revision) else {
                    return true;
                };
                entry.kv.value = value;
                false
            });
            if unread.len() == before {
                return Err(missing_keys(total, total - before, self.endpoint()));
            }
        }
        Ok(())
    }
}
