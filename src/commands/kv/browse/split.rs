//! Splits ranges of keys into parts.

use etcdtool_client::kv::KeyRange;

/// How many times `split` halves each part of a range.
const HALVINGS: usize = 4;

/// Splits a range where each prefix of `key` ends, from the longest prefix to the shortest.
pub(super) fn split_at_prefixes(range: &KeyRange, key: &[u8]) -> Vec<KeyRange> {
    let mut parts = Vec::new();
    let mut start = range.key().to_vec();
    for length in (1..=key.len()).rev() {
        let prefix = KeyRange::prefix(key.get(..length).unwrap_or_default());
        let end = prefix.end().unwrap_or_default();
        if end > start.as_slice() && range.contains(end) {
            parts.push(KeyRange::between(&*start, end));
            start = end.to_vec();
        }
    }
    parts.push(KeyRange::between(start, range.end().unwrap_or_default()));
    parts
}

/// Splits a range into parts that cover about equal shares of the key space.
pub(super) fn split(range: &KeyRange) -> Vec<KeyRange> {
    let mut ends = vec![range.key().to_vec(), range.end().unwrap_or_default().to_vec()];
    for _ in 0..HALVINGS {
        let mut halved = vec![range.key().to_vec()];
        for (low, high) in ends.iter().zip(ends.iter().skip(1)) {
            let middle = middle(low, high);
            if high == b"\0" || middle < *high {
                halved.push(middle);
            }
            halved.push(high.clone());
        }
        ends = halved;
    }
    ends.iter()
        .zip(ends.iter().skip(1))
        .map(|(low, high)| KeyRange::between(&**low, &**high))
        .collect()
}

/// A short key halfway between `low` and `high`, which are read as base-256 fractions. A `high` of
/// NUL means no upper bound.
fn middle(low: &[u8], high: &[u8]) -> Vec<u8> {
    let digit = |text: &[u8], index: usize| u16::from(text.get(index).copied().unwrap_or(0));
    let is_unbounded = high == b"\0";
    let mut middle = Vec::new();
    // Add both keys digit by digit, propagate the carries, then halve the sum.
    let mut sums = Vec::new();
    for index in 0..=low.len().max(high.len()) {
        let high = if is_unbounded { 0 } else { digit(high, index) };
        sums.push(digit(low, index) + high);
    }
    let mut carry = 0;
    for sum in sums.iter_mut().rev() {
        *sum += carry;
        carry = *sum >> 8;
        *sum &= 0xff;
    }
    let mut rest = carry + u16::from(is_unbounded);
    for sum in sums {
        let value = (rest << 8) + sum;
        middle.push(u8::try_from(value >> 1).unwrap_or(u8::MAX));
        rest = value & 1;
        // Stop as soon as the result is greater than `low`, to keep it short.
        if middle.as_slice() > low {
            break;
        }
    }
    middle
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_follow_each_other() {
        for (key, end) in [("a/", "a0"), ("\0", "\0"), ("a", "a\0")] {
            let parts = split(&KeyRange::between(key, end));
            assert_eq!(parts[0].key(), key.as_bytes());
            assert_eq!(parts.last().unwrap().end(), Some(end.as_bytes()));
            assert!(parts.is_sorted_by(|a, b| a.end() == Some(b.key()) && a.key() < b.key()));
        }
        let parts = split_at_prefixes(&KeyRange::prefix("a/"), b"a/k1\xff");
        let keys = parts.iter().map(KeyRange::key);
        assert_eq!(Vec::from_iter(keys), [&b"a/"[..], b"a/k2", b"a/l"]);
    }

    #[test]
    fn middle_is_short_and_between_both() {
        for (low, high, expected) in [
            (&b"a"[..], &b"c"[..], &b"b"[..]),
            (b"a", b"b", b"a\x80"),
            (b"\0", b"\0", b"\x80"),
            (b"\xff", b"\0", b"\xff\x80"),
            (b"key-0001", b"key.", b"key-\x98"),
        ] {
            let found = middle(low, high);
            assert_eq!(found, expected, "{low:?} {high:?}");
            assert!(found.as_slice() > low);
        }
    }
}
