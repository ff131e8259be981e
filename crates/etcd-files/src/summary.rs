use crate::backend::is_decodable;
use crate::latest::Finder;
use crate::leaf::Leaf;
use crate::{Backend, Bucket, Damage, Error, Latest, Record};

/// Statistics of a database whose pages and entries have all been checked.
#[derive(Clone, Debug)]
pub struct Summary {
    /// CRC-32C of all entries, as `etcdutl snapshot status` prints it.
    pub hash: u32,
    /// The latest revision.
    pub revision: i64,
    /// Number of changes of keys since the last compaction.
    pub records: u64,
    /// The present keys.
    pub latest: Latest,
    /// Whether there is a record with an empty key, which a restore adds to bump the revision.
    /// `latest` excludes that record.
    pub has_empty_key: bool,
    /// Size in bytes of the pages in use. Defragmentation frees the others.
    pub size_in_use: u64,
}

impl Summary {
    /// Reads the whole database once. Returns the first damage, if there is any.
    ///
    /// Damage inside of a value is detected only by [`Checksum::verify`](crate::Checksum::verify).
    pub fn read(backend: &Backend<'_>) -> Result<Self, Error> {
        Self::read_with(backend, &|_| (), &mut |_| ())
    }

    /// Like [`read`](Self::read), but also calls `on_page` with the size of each page, and
    /// `on_record` with each change of a key.
    // Not generic, so that it is compiled with this crate's optimisation level.
    pub fn read_with(
        backend: &Backend<'_>,
        on_page: &dyn Fn(u64),
        on_record: &mut dyn FnMut(&Record<'_>),
    ) -> Result<Self, Error> {
        let database = backend.database();
        let (buckets, mut used) = database.buckets_and_pages()?;
        let mut reader = Reader {
            hash: 0,
            revision: 0,
            records: 0,
            has_empty_key: false,
            finder: Finder::new(),
        };

        for bucket in buckets {
            reader.hash = crc32c::crc32c_append(reader.hash, bucket.name());
            let mut leaves = bucket.leaves(used);
            for leaf in &mut leaves {
                let leaf = leaf?;
                reader.read(&bucket, &leaf, on_record)?;
                on_page(leaf.size());
            }
            used = leaves.into_used();
        }

        // Add the two meta pages.
        let pages_in_use = used.len() + 2;
        database.check_free_pages(used)?;
        Ok(Self {
            hash: reader.hash,
            revision: reader.revision,
            records: reader.records,
            latest: reader.finder.finish()?,
            has_empty_key: reader.has_empty_key,
            size_in_use: pages_in_use * database.page_size(),
        })
    }
}

struct Reader {
    hash: u32,
    revision: i64,
    records: u64,
    has_empty_key: bool,
    finder: Finder,
}

impl Reader {
    fn read(
        &mut self,
        bucket: &Bucket<'_>,
        leaf: &Leaf<'_>,
        on_record: &mut dyn FnMut(&Record<'_>),
    ) -> Result<(), Damage> {
        // Hash the whole leaf in one call if possible, because that is faster than two calls per
        // entry.
        match leaf.content() {
            Some(content) => self.add(content),
            None => leaf.entries().for_each(|(key, value)| {
                self.add(key);
                self.add(value);
            }),
        }

        let is_key = bucket.name() == b"key";
        for (key, value) in leaf.entries() {
            let is_valid = if is_key {
                let record = Record::decode(key, value);
                record.iter().for_each(|record| self.count(record));
                record.iter().for_each(&mut *on_record);
                record.is_some()
            } else {
                is_decodable(bucket.name(), key, value)
            };
            if !is_valid {
                return Err(bucket.undecodable(leaf.page(), key));
            }
        }
        Ok(())
    }

    fn add(&mut self, bytes: &[u8]) {
        self.hash = crc32c::crc32c_append(self.hash, bytes);
    }

    fn count(&mut self, record: &Record<'_>) {
        self.revision = record.revision.main;
        self.records += 1;
        // Clients can't read an empty key, so treat it like a deleted key.
        self.has_empty_key |= record.key.is_empty();
        let is_hidden = record.is_deletion || record.key.is_empty();
        self.finder.add(record.key, is_hidden);
    }
}
