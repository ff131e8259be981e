//! Page outlines: what the tree check needs to remember about a page after its bytes are discarded.

use crate::backend::{COMPACTION_KEYS, KNOWN_BUCKETS, is_decodable};
use crate::database::tree::{OUT_OF_ORDER, Order, Root};
use crate::leaf::{EntryKind, Leaf};
use crate::{Alarm, Damage, Page, PageKind, Record, Revision};

/// How many bytes of a key to keep: one more than the longest encoded revision.
pub(crate) const PREFIX: usize = 19;

/// Larger values are decoded only as key records, because decoding the other formats takes many
/// times the value's size in memory.
const MAX_DECODED_VALUE: usize = 64 << 10;

/// The beginning of a key.
#[derive(Clone, Copy)]
pub(crate) struct Prefix {
    bytes: [u8; PREFIX],
    len: u8,
}

impl Prefix {
    pub(crate) fn of(key: &[u8]) -> Self {
        let mut bytes = [0; PREFIX];
        bytes.iter_mut().zip(key).for_each(|(to, from)| *to = *from);
        let len = key.len().min(PREFIX) as u8;
        Self { bytes, len }
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        self.bytes.get(..self.len.into()).unwrap_or_default()
    }

    /// Adds an entry's key to `order`, and returns whether it is in order. Only a truncated key may
    /// equal the next prefix.
    pub(crate) fn follows<'a>(&'a self, order: &mut Order<'a>) -> bool {
        match usize::from(self.len) {
            PREFIX => order.accepts_branch(self.bytes()),
            _ => order.accepts(self.bytes()),
        }
    }
}

/// A bucket's entry format, as an index into [`KNOWN_BUCKETS`]. All unknown buckets share the index
/// past the end.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Format(u8);

impl Format {
    fn of(name: &[u8]) -> Self {
        let earlier = KNOWN_BUCKETS.iter().take_while(|known| **known != name);
        Self(earlier.count() as u8)
    }

    fn name(self) -> &'static [u8] {
        let name = KNOWN_BUCKETS.get(usize::from(self.0));
        name.copied().unwrap_or_default()
    }
}

/// A callback that receives each record of a leaf.
pub(crate) type Observer<'a> = &'a mut dyn FnMut(&Record<'_>);

/// Limits the CPU time and memory spent on parsing pages. Bytes inside free pages and values can
/// look like page headers, so without a limit the same bytes could be parsed many times.
#[derive(Default)]
pub(crate) struct Budget {
    /// Bytes of entries that may still be decoded.
    pub(crate) bytes: u64,
    /// Keys of branches that may still be kept.
    pub(crate) branch_keys: u64,
}

fn spend(budget: &mut u64, cost: u64) -> bool {
    budget.checked_sub(cost).map(|left| *budget = left).is_some()
}

/// The outline of a page that may be in use.
pub(crate) enum Outline {
    Damaged(&'static str),
    /// A branch page. `keys` is empty if the budget ran out.
    Branch {
        children: Box<[u32]>,
        keys: Box<[Prefix]>,
    },
    Values(Values),
    Buckets(Box<Buckets>),
}

/// A leaf with keys and values, whose bucket is not known yet.
pub(crate) struct Values {
    /// The first and the last key; none if the leaf is empty.
    pub(crate) range: Option<[Prefix; 2]>,
    /// A bit for each [`Format`] that at least one entry violates.
    wrong_formats: u8,
    /// The latest compaction, if the bucket is `meta`.
    compaction: i64,
    /// Whether an entry is the alarm CORRUPT, if the bucket is `alarm`.
    has_corrupt_entry: bool,
}

/// A leaf of the bucket list. Its inline buckets have already been checked.
pub(crate) struct Buckets {
    pub(crate) range: Option<[Prefix; 2]>,
    /// The buckets that have pages of their own.
    pub(crate) roots: Vec<(Format, u32)>,
    /// The latest revision in the inline buckets.
    pub(crate) revision: i64,
    pub(crate) has_key_bucket: bool,
    /// Whether an inline bucket has the alarm CORRUPT.
    pub(crate) has_corrupt_alarm: bool,
}

impl Outline {
    /// Outlines a page. Returns `None` for a leaf of values that exceeds the budget.
    pub(crate) fn of(
        page: &Page<'_>,
        budget: &mut Budget,
        see: Observer<'_>,
    ) -> Result<Option<Self>, Damage> {
        if page.kind() == PageKind::Branch {
            return Self::of_branch(page, budget).map(Some);
        }
        if let Ok(leaf) = page.leaf(EntryKind::Bucket)
            && !page.is_empty()
        {
            return Ok(Some(Self::Buckets(Buckets::of(&leaf, budget, see)?.into())));
        }
        Ok(Values::of(&page.leaf(EntryKind::Value)?, budget, see)?.map(Self::Values))
    }

    /// Outlines a branch. A later page's header reads as an element with an empty key and ends the
    /// loop, so no element is read twice.
    fn of_branch(page: &Page<'_>, budget: &mut Budget) -> Result<Self, Damage> {
        page.last_child()?;
        let mut children = Vec::new();
        let mut keys = Vec::<Prefix>::new();
        for child in (0..).map_while(|index| page.child(index)) {
            let (key, child) = child?;
            let key = Prefix::of(key);
            let mut order = Order::default();
            if !keys.last().into_iter().chain([&key]).all(|key| key.follows(&mut order)) {
                return Err(Damage::of_page(page.id, OUT_OF_ORDER));
            }
            keys.push(key);
            children.push(page_number(child));
        }
        if !spend(&mut budget.branch_keys, keys.len() as u64) {
            keys.clear();
        }
        Ok(Self::Branch { children: children.as_slice().into(), keys: keys.as_slice().into() })
    }
}

/// Narrows a page number to 32 bits. Saturating is safe, because the stream check refuses databases
/// with that many pages.
fn page_number(id: u64) -> u32 {
    u32::try_from(id).unwrap_or(u32::MAX)
}

/// Takes the size of the entries from the budget. Returns false if the budget is too small.
fn spend_on(leaf: &Leaf<'_>, budget: &mut Budget) -> bool {
    let sizes = leaf.entries().map(|(key, value)| (key.len() + value.len()) as u64);
    spend(&mut budget.bytes, sizes.sum())
}

/// Checks the order of the keys, and returns the first and the last one.
fn key_range(leaf: &Leaf<'_>) -> Result<Option<[Prefix; 2]>, Damage> {
    let mut order = Order::default();
    let mut range = None;
    for (key, _) in leaf.entries() {
        if !order.accepts(key) {
            return Err(Damage::of_page(leaf.page(), OUT_OF_ORDER));
        }
        range = Some([range.map_or(key, |[first, _]: [_; 2]| first), key]);
    }
    Ok(range.map(|range| range.map(Prefix::of)))
}

impl Values {
    /// Outlines a leaf. Returns `None` if it exceeds the budget.
    fn of(leaf: &Leaf<'_>, budget: &mut Budget, see: Observer<'_>) -> Result<Option<Self>, Damage> {
        if !spend_on(leaf, budget) {
            return Ok(None);
        }
        let range = key_range(leaf)?;
        let mut wrong_formats = 0;
        for (index, name) in KNOWN_BUCKETS.into_iter().enumerate() {
            let has_format = leaf.entries().all(|(key, value)| match name {
                b"key" => Record::decode(key, value).inspect(&mut *see).is_some(),
                _ => value.len() > MAX_DECODED_VALUE || is_decodable(name, key, value),
            });
            wrong_formats |= u8::from(!has_format) << index;
        }
        let is_compaction = |key: &[u8]| COMPACTION_KEYS.iter().any(|name| name.as_bytes() == key);
        let compaction = leaf
            .entries()
            .filter(|(key, _)| is_compaction(key))
            .filter_map(|(_, value)| Revision::decode(value))
            .map(|(revision, _)| revision.main)
            .max()
            .unwrap_or(0);
        let mut alarms = leaf.entries().map_while(|(key, value)| Alarm::decode(key, value));
        let has_corrupt_entry = alarms.any(|alarm| alarm.is_corrupt());
        Ok(Some(Self { range, wrong_formats, compaction, has_corrupt_entry }))
    }

    /// A leaf of which only the last key has been read.
    pub(crate) fn of_last_key(key: &[u8]) -> Self {
        let range = Some([Prefix::of(key); 2]);
        Self { range, wrong_formats: 0, compaction: 0, has_corrupt_entry: false }
    }

    /// Whether the leaf has the alarm CORRUPT, as a part of a bucket with this format.
    pub(crate) fn has_corrupt_alarm(&self, format: Format) -> bool {
        self.has_corrupt_entry && format.name() == b"alarm"
    }

    /// Checks the leaf on `page` as a part of a bucket. Returns the latest revision that the leaf
    /// records, or 0.
    pub(crate) fn check(&self, page: u64, format: Format) -> Result<i64, Damage> {
        let revision = match (format.name(), &self.range) {
            _ if self.wrong_formats >> format.0 & 1 == 1 => None,
            (b"key", Some([_, last])) => Revision::decode(last.bytes()).map(|(last, _)| last.main),
            (b"meta", _) => Some(self.compaction),
            _ => Some(0),
        };
        revision.ok_or_else(|| {
            Damage::of_page(page, "an entry can't be decoded").in_bucket(format.name())
        })
    }
}

impl Buckets {
    fn of(leaf: &Leaf<'_>, budget: &mut Budget, see: Observer<'_>) -> Result<Self, Damage> {
        // Exceeding the budget counts as damage here, because real inline buckets always fit into a
        // single page's budget.
        let too_large = || Damage::of_page(leaf.page(), "a bucket can't be decoded");
        if !spend_on(leaf, budget) {
            return Err(too_large());
        }
        let mut buckets = Self {
            range: key_range(leaf)?,
            roots: Vec::new(),
            revision: 0,
            has_key_bucket: false,
            has_corrupt_alarm: false,
        };
        for (name, value) in leaf.entries() {
            buckets.has_key_bucket |= name == b"key";
            match Root::parse(leaf.page(), value)? {
                Root::Page(root) => buckets.roots.push((Format::of(name), page_number(root))),
                Root::Inline(page) => {
                    let values = Values::of(&page.leaf(EntryKind::Value)?, budget, see)?;
                    let values = values.ok_or_else(too_large)?;
                    let format = Format::of(name);
                    buckets.revision = buckets.revision.max(values.check(page.id, format)?);
                    buckets.has_corrupt_alarm |= values.has_corrupt_alarm(format);
                }
            }
        }
        buckets.roots.shrink_to_fit();
        Ok(buckets)
    }
}
