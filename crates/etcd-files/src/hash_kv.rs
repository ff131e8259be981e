use crate::latest::{Finder, Latest};
use crate::{Backend, Error, Revision};

impl Backend<'_> {
    /// The hash of all keys and their history as of a revision, as the members of a cluster and
    /// `etcdutl hashkv` compute it.
    ///
    /// The hash also depends on the last compaction. `revision` should be between the compacted
    /// revision and the latest one.
    pub fn hash_kv(&self, revision: i64) -> Result<u32, Error> {
        let compacted = self.compact_revision()?;
        let kept = match compacted {
            0 => None,
            _ => Some(self.latest_at(revision)?).filter(|kept| !kept.is_empty()),
        };
        let mut hash = crc32c::crc32c(b"key");
        let entries = self.decode("key", |key, value| {
            let (revision, is_deletion) = Revision::decode(key)?;
            Some((revision.main, is_deletion, key, value))
        });
        for (index, entry) in (0..).zip(entries) {
            let (at, is_deletion, key, value) = entry?;
            if at > revision {
                break;
            }
            let is_old = at <= compacted;
            let is_removed = is_old && kept.as_ref().is_some_and(|kept| !kept.contains(index));
            // Skip deletions at the compacted revision, because only some etcd versions remove
            // them.
            let may_be_removed = is_deletion && at == compacted;
            if !is_removed && !may_be_removed {
                hash = crc32c::crc32c_append(hash, key);
                hash = crc32c::crc32c_append(hash, value);
            }
        }
        Ok(hash)
    }

    /// The records that a compaction at this revision would keep.
    pub(crate) fn latest_at(&self, revision: i64) -> Result<Latest, Error> {
        let mut finder = Finder::new();
        for record in self.records() {
            let record = record?;
            if record.revision.main > revision {
                break;
            }
            finder.add(record.key, record.is_deletion);
        }
        Ok(finder.finish()?)
    }
}
