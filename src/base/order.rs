//! Stable sorting with the same machine code for all types. Each use of the standard library's adds 4 kB to the program.

use std::cmp::Ordering;
use std::mem;

/// For lists whose speed does not matter.
pub trait Order<T> {
    /// Like [`slice::sort_by`].
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_key`].
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let compare = |one: usize, other: usize| {
            let items = self.get(one).zip(self.get(other));
            items.map_or(Ordering::Equal, |(one, other)| compare(one, other))
        };
        let sources = sorted_indexes(self.len(), &compare);
        permute(sources, &mut |one, other| self.swap(one, other));
    }
}

/// The items in ascending order, each only once.
pub fn sorted_set<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.order_by(T::cmp);
    items.dedup();
    items
}

fn sorted_indexes(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<_> = (0..len).collect();
    indexes.sort_by(|one, other| compare(*one, *other));
    indexes
}

/// Moves the item at `sources[index]` to `index`, one cycle after the other.
fn permute(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut index = start;
        while let Some(source) = sources.get_mut(index).map(|it| mem::replace(it, index))
            && source != start
        {
            swap(index, source);
            index = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_is_that_of_the_stable_sort() {
        let mut random = fastrand::Rng::with_seed(1);
        for len in 0..200 {
            let mut items: Vec<_> = (0..len).map(|index| (random.u8(..20), index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            items.order_by_key(|(key, _)| *key);
            assert_eq!(items, expected);
        }
    }
}
