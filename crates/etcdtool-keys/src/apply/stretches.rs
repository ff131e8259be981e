//! Chooses the ranges in which nothing may have been written between a plan and its transaction.
//!
//! One condition on the whole prefix would fail all the time beside a busy service, and one for
//! each key would exceed the servers' limit. So there is one for each *stretch*: a run of keys that
//! the plan writes, deletes or has found equal, without a key of another program between them.

use etcdtool_client::kv::KeyRange;

#[derive(Clone, Debug)]
struct Stretch {
    first: Vec<u8>,
    last: Vec<u8>,
    has_change: bool,
    /// The newest write in it.
    written: i64,
    /// The newest write between the previous stretch and this one.
    written_before: i64,
}

/// Collects the keys of a plan, in ascending order.
#[derive(Clone, Debug, Default)]
pub(super) struct Stretches {
    all: Vec<Stretch>,
    /// The newest write of the keys that have stayed since the last stretch, if there are any.
    cut: Option<i64>,
}

impl Stretches {
    /// Adds a key of the plan. `written` is its modification revision, or 0 if it is new.
    pub(super) fn add(&mut self, key: &[u8], written: i64, is_change: bool) {
        match (self.cut.take(), self.all.last_mut()) {
            (None, Some(stretch)) => {
                key.clone_into(&mut stretch.last);
                stretch.has_change |= is_change;
                stretch.written = stretch.written.max(written);
            }
            (cut, _) => self.all.push(Stretch {
                first: key.to_vec(),
                last: key.to_vec(),
                has_change: is_change,
                written,
                written_before: cut.unwrap_or(0),
            }),
        }
    }

    /// Ends the stretch at a key that stays, with this modification revision.
    pub(super) fn cut(&mut self, written: i64) {
        self.cut = self.cut.max(Some(written));
    }

    /// Ends the stretch at an excluded prefix. That is joined last, because it is probably busy.
    pub(super) fn cut_at_excluded(&mut self) {
        self.cut(i64::MAX);
    }

    /// At most `limit` ranges, which have every change.
    pub(super) fn ranges(&self, limit: usize) -> Vec<KeyRange> {
        let mut kept = Vec::new();
        let mut written_before = 0;
        for stretch in &self.all {
            written_before = stretch.written_before.max(written_before);
            if stretch.has_change || self.all.len() <= limit {
                kept.push((stretch, std::mem::take(&mut written_before)));
            } else {
                written_before = stretch.written.max(written_before);
            }
        }

        // Keep the gaps open that were written last, because they are likely to be written again.
        let mut starts: Vec<usize> = (1..kept.len()).collect();
        starts
            .sort_by_key(|index| kept.get(*index).map(|(_, written)| std::cmp::Reverse(*written)));
        starts.truncate(limit.saturating_sub(1));
        starts.extend([0, kept.len()]);
        starts.sort_unstable();

        let mut ranges = Vec::new();
        for [start, end] in starts.array_windows() {
            let joined = kept.get(*start..*end).unwrap_or_default();
            if let (Some((first, _)), Some((last, _))) = (joined.first(), joined.last()) {
                ranges.push(KeyRange::between(
                    first.first.as_slice(),
                    [&last.last[..], b"\0"].concat(),
                ));
            }
        }
        ranges
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stretches_are_dropped_and_then_joined_across_the_oldest_writes() {
        let mut stretches = Stretches::default();
        stretches.add(b"a", 0, true);
        stretches.cut(9);
        stretches.add(b"c", 1, true);
        stretches.add(b"d", 1, false);
        stretches.cut(2);
        stretches.add(b"f", 3, false);
        stretches.cut(2);
        stretches.add(b"h", 1, true);
        stretches.cut_at_excluded();
        stretches.add(b"j", 1, true);
        for (limit, expected) in
            [(5, "aa cd ff hh jj"), (4, "aa cd hh jj"), (3, "aa ch jj"), (2, "ah jj"), (1, "aj")]
        {
            let ranges = stretches.ranges(limit);
            let ends = ranges
                .iter()
                .map(|it| String::from_utf8(vec![it.key()[0], it.end().unwrap()[0]]).unwrap());
            assert_eq!(Vec::from_iter(ends).join(" "), expected);
        }
    }
}
