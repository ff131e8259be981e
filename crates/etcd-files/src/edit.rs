use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Seek, SeekFrom, Write};

use crate::leaf::EntryKind;
use crate::page_content::PageContent;
use crate::{Damage, Database};

type Entries = BTreeMap<Vec<u8>, Vec<u8>>;

/// Changes to a database, written as one transaction.
///
/// New pages are appended and old pages stay untouched, so the file is always valid, with either
/// all changes or none. Changes to the same bucket do not add up: only the last one takes effect.
#[derive(Debug)]
pub struct Edit<'a> {
    database: Database<'a>,
    /// The new pages to append.
    pages: Vec<u8>,
    /// The list of buckets.
    buckets: Entries,
}

impl<'a> Edit<'a> {
    /// Starts without changes.
    pub fn new(database: &Database<'a>) -> Result<Self, Damage> {
        let buckets = database
            .buckets()?
            .into_iter()
            .map(|bucket| (bucket.name().to_vec(), bucket.value().to_vec()));
        Ok(Self { database: *database, pages: Vec::new(), buckets: buckets.collect() })
    }

    /// Replaces the entries of a small bucket, and creates it if it does not exist. `change` gets
    /// the old entries.
    pub fn update(
        &mut self,
        bucket: &str,
        change: impl FnOnce(&mut Entries),
    ) -> Result<(), Damage> {
        let mut entries = Entries::new();
        if let Some(bucket) = self.database.bucket(bucket)? {
            for entry in bucket.entries() {
                let (key, value) = entry?;
                entries.insert(key.to_vec(), value.to_vec());
            }
        }
        change(&mut entries);
        let root = self.add_leaf(EntryKind::Value, as_slices(&entries))?;
        self.set_root(bucket, root);
        Ok(())
    }

    /// Appends an entry after the last one in a bucket. Works for buckets of any size.
    pub fn append(&mut self, bucket: &str, key: &[u8], value: &[u8]) -> Result<(), Damage> {
        let Some(old) = self.database.bucket(bucket)? else {
            return Err(Damage::of_file("a bucket is missing").in_bucket(bucket.as_bytes()));
        };
        let (branches, leaf) = old.last_leaf()?;
        if leaf.entries().any(|(last, _)| last >= key) {
            return Err(Damage::of_page(leaf.page(), "the keys are not in order"));
        }
        let entries: Vec<_> = leaf.entries().chain([(key, value)]).collect();
        let mut root = self.add_leaf(EntryKind::Value, entries.into_iter())?;
        for branch in branches.iter().rev() {
            root = self.add(&branch.with_last_child(root));
        }
        self.set_root(bucket, root);
        Ok(())
    }

    /// Writes the changes to the file that contains the database, or to a copy of it.
    pub fn write(self, file: &File) -> io::Result<()> {
        self.commit(file)?;
        file.sync_all()
    }

    /// Like [`write`](Self::write), without the final sync. A failure leaves the old content.
    pub(crate) fn commit(mut self, mut file: &File) -> io::Result<()> {
        let buckets = std::mem::take(&mut self.buckets);
        let root = self.add_leaf(EntryKind::Bucket, as_slices(&buckets));
        let root = root.map_err(io::Error::other)?;
        file.seek(SeekFrom::Start(self.database.size()))?;
        file.write_all(&self.pages)?;
        file.sync_data()?;
        let new_pages = self.pages.len() as u64 / self.database.page_size();
        let (position, meta) = self.database.next_transaction(root, new_pages);
        file.seek(SeekFrom::Start(position))?;
        file.write_all(&meta)
    }

    fn set_root(&mut self, bucket: &str, root: u64) {
        let value = [root.to_ne_bytes(), [0; 8]].concat();
        self.buckets.insert(bucket.as_bytes().to_vec(), value);
    }

    fn add_leaf<'b>(
        &mut self,
        kind: EntryKind,
        entries: impl Iterator<Item = (&'b [u8], &'b [u8])> + Clone,
    ) -> Result<u64, Damage> {
        let leaf = PageContent::leaf(kind, entries);
        let leaf = leaf.ok_or_else(|| Damage::of_file("a page has too many entries"))?;
        Ok(self.add(&leaf))
    }

    /// Adds a page, and returns its number.
    fn add(&mut self, page: &PageContent) -> u64 {
        let size = self.database.page_size();
        let id = (self.database.size() + self.pages.len() as u64) / size;
        page.write(id, size as usize, &mut self.pages);
        id
    }
}

fn as_slices(entries: &Entries) -> impl Iterator<Item = (&[u8], &[u8])> + Clone {
    entries.iter().map(|(key, value)| (&key[..], &value[..]))
}
