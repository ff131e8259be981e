/// A set of page numbers.
#[derive(Clone, Debug)]
pub struct PageSet {
    bits: Vec<u64>,
    len: u64,
}

impl PageSet {
    /// An empty set for pages below `count`, which must not exceed the pages of the file.
    pub(crate) fn new(count: u64) -> Self {
        let words = usize::try_from(count.div_ceil(64)).unwrap_or(0);
        Self { bits: vec![0; words], len: 0 }
    }

    /// Adds `span` pages. Returns false if one of them is already in the set, or is not below the
    /// limit.
    pub(crate) fn insert(&mut self, first: u64, span: u64) -> bool {
        (first..first.saturating_add(span)).all(|page| {
            let word = usize::try_from(page / 64).ok();
            let Some(word) = word.and_then(|word| self.bits.get_mut(word)) else {
                return false;
            };
            let bit = 1 << (page % 64);
            let is_new = *word & bit == 0;
            *word |= bit;
            self.len += u64::from(is_new);
            is_new
        })
    }

    /// Whether the page is in the set.
    pub fn contains(&self, page: u64) -> bool {
        let word = usize::try_from(page / 64).ok();
        let word = word.and_then(|word| self.bits.get(word));
        word.is_some_and(|word| word >> (page % 64) & 1 == 1)
    }

    pub(crate) fn len(&self) -> u64 {
        self.len
    }
}
