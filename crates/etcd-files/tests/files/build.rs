//! Writes bbolt databases.

use ring::digest::{SHA256, digest};

pub(crate) type Entries = Vec<(Vec<u8>, Vec<u8>)>;

/// bbolt's smallest page, so that small databases have trees with several levels.
pub(crate) const PAGE: usize = 1024;

const BRANCH: u16 = 1;
pub(crate) const LEAF: u16 = 2;
const FREELIST: u16 = 0x10;

#[derive(Default)]
pub(crate) struct Builder {
    /// From page 2.
    pages: Vec<u8>,
    /// Entries of each leaf, and children of each branch.
    pub(crate) fanout: usize,
    /// Numbers for a list of free pages.
    pub(crate) free: Option<Vec<u64>>,
}

impl Builder {
    pub(crate) fn with_fanout(fanout: usize) -> Self {
        Self { fanout, ..Self::default() }
    }

    /// The file without a checksum at the end.
    pub(crate) fn build(mut self, buckets: &[(&str, Entries)]) -> Vec<u8> {
        let mut roots = Vec::new();
        for (name, entries) in buckets {
            let inline = page(0, LEAF, 0, entries);
            let value = if inline.len() <= PAGE / 4 {
                [&[0; 16], &inline[..]].concat()
            } else {
                [self.tree(entries, 0).to_ne_bytes(), [0; 8]].concat()
            };
            roots.push((name.as_bytes().to_vec(), value));
        }
        let root = self.tree(&roots, 1);
        let freelist = self.free.take().map(|free| {
            let mut page = page(0, FREELIST, 0, &[]);
            page[10..12].copy_from_slice(&(free.len() as u16).to_ne_bytes());
            page.extend(free.iter().flat_map(|id| id.to_ne_bytes()));
            self.add(page)
        });
        let count = 2 + self.pages.len() / PAGE;
        let meta = |id: u64| {
            let mut page = page(id, 4, 0, &[]);
            for number in [0xED0C_DAED_u32, 2, PAGE as u32, 0] {
                page.extend(number.to_ne_bytes());
            }
            let transaction = 7 + id;
            let freelist = freelist.unwrap_or(u64::MAX);
            for number in [root, 0, freelist, count as u64, transaction] {
                page.extend(number.to_ne_bytes());
            }
            page.resize(PAGE, 0);
            sign(&mut page);
            page
        };
        [meta(0), meta(1), self.pages].concat()
    }

    /// Adds a page that is not in use, such as an older copy of another one.
    pub(crate) fn add_unused_leaf(&mut self, entries: &[(Vec<u8>, Vec<u8>)]) {
        self.add(page(0, LEAF, 0, entries));
    }

    /// Adds free pages with any content. `content` receives the number of the first one.
    pub(crate) fn add_free_pages(&mut self, content: impl FnOnce(u64) -> Vec<u8>) {
        let first = (2 + self.pages.len() / PAGE) as u64;
        self.pages.extend(content(first));
        self.pages.resize(self.pages.len().next_multiple_of(PAGE), 0);
        if let Some(free) = &mut self.free {
            free.extend(first..(2 + self.pages.len() / PAGE) as u64);
        }
    }

    fn tree(&mut self, entries: &[(Vec<u8>, Vec<u8>)], kind: u32) -> u64 {
        let mut level: Vec<_> = entries
            .chunks(self.fanout)
            .map(|part| (part[0].0.clone(), self.add(page(0, LEAF, kind, part))))
            .collect();
        while level.len() > 1 {
            // bbolt has no branch with a single child.
            let size = match level.len() % self.fanout {
                1 => self.fanout + 1,
                _ => self.fanout,
            };
            let parts = level.chunks(size);
            let parts = parts.map(|part| (part[0].0.clone(), self.add(branch(part))));
            level = parts.collect();
        }
        match level.first() {
            Some((_, root)) => *root,
            None => self.add(page(0, LEAF, kind, &[])),
        }
    }

    /// Adds a page with its number and length.
    fn add(&mut self, mut page: Vec<u8>) -> u64 {
        let id = (2 + self.pages.len() / PAGE) as u64;
        let span = page.len().div_ceil(PAGE);
        page.resize(span * PAGE, 0);
        page[..8].copy_from_slice(&id.to_ne_bytes());
        page[12..16].copy_from_slice(&(span as u32 - 1).to_ne_bytes());
        self.pages.extend(page);
        id
    }
}

fn header(id: u64, kind: u16, count: usize) -> Vec<u8> {
    let numbers = [kind, count as u16, 0, 0].map(u16::to_ne_bytes);
    [&id.to_ne_bytes()[..], numbers.as_flattened()].concat()
}

pub(crate) fn page(id: u64, page_kind: u16, kind: u32, entries: &[(Vec<u8>, Vec<u8>)]) -> Vec<u8> {
    let mut page = header(id, page_kind, entries.len());
    let mut position = entries.len() * 16;
    for (key, value) in entries {
        let numbers = [kind, position as u32, key.len() as u32, value.len() as u32];
        page.extend(numbers.iter().flat_map(|number| number.to_ne_bytes()));
        position = position + key.len() + value.len() - 16;
    }
    page.extend(entries.iter().flat_map(|(key, value)| [key, value]).flatten());
    page
}

pub(crate) fn branch(children: &[(Vec<u8>, u64)]) -> Vec<u8> {
    let mut page = header(0, BRANCH, children.len());
    let mut position = children.len() * 16;
    for (key, child) in children {
        page.extend((position as u32).to_ne_bytes());
        page.extend((key.len() as u32).to_ne_bytes());
        page.extend(child.to_ne_bytes());
        position = position + key.len() - 16;
    }
    page.extend(children.iter().flat_map(|(key, _)| key));
    page
}

/// Writes the checksum of a page that describes a transaction.
pub(crate) fn sign(meta: &mut [u8]) {
    let hash = meta[16..72].iter().fold(0xCBF2_9CE4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3)
    });
    meta[72..80].copy_from_slice(&hash.to_ne_bytes());
}

/// Appends the checksum of a snapshot.
pub(crate) fn snapshot(mut file: Vec<u8>) -> Vec<u8> {
    let checksum = digest(&SHA256, &file);
    file.extend(checksum.as_ref());
    file
}

/// A change of a key in the format of etcd; without a value, a deletion.
pub(crate) fn record(main: i64, key: &[u8], value: Option<&[u8]>) -> (Vec<u8>, Vec<u8>) {
    let mut revision = [&main.to_be_bytes()[..], b"_", &[0; 8]].concat();
    if value.is_none() {
        revision.push(b't');
    }
    let mut message = Vec::new();
    let mut field = |number: u8, bytes: &[u8]| {
        message.push(number << 3 | 2);
        message.extend([(bytes.len() & 0x7F) as u8 | 0x80, (bytes.len() >> 7) as u8]);
        message.extend(bytes);
    };
    field(1, key);
    if let Some(value) = value {
        field(5, value);
    }
    (revision, message)
}
