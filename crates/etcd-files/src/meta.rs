//! The meta pages: the first two pages of a bbolt file. Each describes a transaction.

use crate::page_layout::{META, u32_at, u64_at};

/// The content of a meta page.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Meta {
    pub(crate) page_size: usize,
    /// The root page of the bucket list.
    pub(crate) root: u64,
    /// The page with the free list, or [`NO_FREELIST`].
    pub(crate) freelist: u64,
    pub(crate) page_count: u64,
    pub(crate) transaction: u64,
}

/// The possible page sizes. bbolt uses the page size of the system that created the file.
const PAGE_SIZES: [usize; 7] = [1 << 10, 2 << 10, 4 << 10, 8 << 10, 16 << 10, 32 << 10, 64 << 10];
const PAGE_HEADER: usize = 16;
const META_SIZE: usize = 64;
/// bbolt's magic number. It is at byte 16 of a database, in the byte order of its machine.
pub const MAGIC: u32 = 0xED0C_DAED;
const FORMAT_VERSION: u32 = 2;
/// The value of `freelist` when the database stores no free list.
pub(crate) const NO_FREELIST: u64 = u64::MAX;

impl Meta {
    fn parse(page: &[u8]) -> Option<Self> {
        let meta = page.get(PAGE_HEADER..PAGE_HEADER + META_SIZE)?;
        let (content, checksum) = meta.split_last_chunk::<8>()?;
        let is_valid = u32_at(meta, 0)? == MAGIC
            && u32_at(meta, 4)? == FORMAT_VERSION
            && fnv(content) == u64::from_ne_bytes(*checksum);
        let page_size = usize::try_from(u32_at(meta, 8)?).ok()?;
        (is_valid && PAGE_SIZES.contains(&page_size)).then_some(Self {
            page_size,
            root: u64_at(meta, 16)?,
            freelist: u64_at(meta, 32)?,
            page_count: u64_at(meta, 40)?,
            transaction: u64_at(meta, 48)?,
        })
    }

    /// Encodes the start of the meta page. It points to no free list, so bbolt finds the free pages
    /// itself.
    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut page = (self.transaction % 2).to_ne_bytes().to_vec();
        page.extend([META, 0, 0, 0].map(u16::to_ne_bytes).as_flattened());
        for number in [MAGIC, FORMAT_VERSION, self.page_size as u32, 0] {
            page.extend(number.to_ne_bytes());
        }
        for number in [self.root, 0, NO_FREELIST, self.page_count, self.transaction] {
            page.extend(number.to_ne_bytes());
        }
        let checksum = fnv(page.get(PAGE_HEADER..).unwrap_or_default());
        page.extend(checksum.to_ne_bytes());
        page
    }

    /// The first two pages of a new database.
    pub(crate) fn encode_new(page_size: usize, root: u64, page_count: u64) -> Vec<u8> {
        let pages = [0, 1].map(|transaction| {
            let meta = Self { page_size, root, freelist: NO_FREELIST, page_count, transaction };
            let mut page = meta.encode();
            page.resize(page_size, 0);
            page
        });
        pages.concat()
    }

    /// Whether a machine with the other byte order has written the file.
    pub(crate) fn has_other_byte_order(file: &[u8]) -> bool {
        u32_at(file, PAGE_HEADER) == Some(MAGIC.swap_bytes())
    }

    /// The later of the intact meta pages. bbolt writes only one at a time, so the other may be
    /// damaged.
    pub(crate) fn latest(file: &[u8]) -> Option<Self> {
        Self::both(file).into_iter().flatten().max_by_key(|meta| meta.transaction)
    }

    /// Parses both meta pages; `None` for a damaged one.
    pub(crate) fn both(file: &[u8]) -> [Option<Self>; 2] {
        let first = Self::parse(file);
        let second = PAGE_SIZES.iter().find_map(|&size| {
            let meta = Self::parse(file.get(size..)?)?;
            (meta.page_size == size).then_some(meta)
        });
        [first, second]
    }
}

/// Guesses the page size: the one at which the most pages start with their own page number.
pub(crate) fn likely_page_size(file: &[u8]) -> usize {
    let pages = |size: &usize| {
        (0..).zip(file.chunks(*size)).filter(|(id, page)| u64_at(page, 0) == Some(*id)).count()
    };
    PAGE_SIZES.into_iter().max_by_key(pages).unwrap_or(PAGE_SIZES[0])
}

/// The FNV-1a hash.
fn fnv(bytes: &[u8]) -> u64 {
    let add = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
    bytes.iter().fold(0xCBF2_9CE4_8422_2325, add)
}
