//! Sets of revisions. Each revision is one transaction, so such a set identifies the writes of a
//! command.

use std::fmt;
use std::str::FromStr;

/// The maximum number of spans. More would not fit into a command-line argument.
const MAX_SPANS: usize = 5000;

/// A set of revisions, written as `12-14,17`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Revisions {
    /// The first and the last revision of each span, in ascending order and with gaps between the
    /// spans.
    spans: Vec<(i64, i64)>,
}

impl Revisions {
    /// Adds a revision, unless the set is full.
    pub fn add(&mut self, revision: i64) {
        if !self.contains(revision) {
            self.add_span(revision, revision);
        }
    }

    fn add_span(&mut self, first: i64, last: i64) {
        if self.is_full() {
            return;
        }
        let start = self.spans.partition_point(|span| span.1 < first - 1);
        let end = self.spans.partition_point(|span| span.0 - 1 <= last);
        let joined = self
            .spans
            .drain(start..end)
            .fold((first, last), |all, it| (all.0.min(it.0), all.1.max(it.1)));
        self.spans.insert(start, joined);
    }

    /// Whether the set has reached its size limit, so that added revisions may have been dropped.
    pub fn is_full(&self) -> bool {
        self.spans.len() >= MAX_SPANS
    }

    pub fn contains(&self, revision: i64) -> bool {
        let index = self.spans.partition_point(|span| span.1 < revision);
        self.spans.get(index).is_some_and(|span| span.0 <= revision)
    }

    /// The lowest revision; 0 if the set is empty.
    pub fn first(&self) -> i64 {
        self.spans.first().map_or(0, |span| span.0)
    }

    /// The highest revision; 0 if the set is empty.
    pub fn last(&self) -> i64 {
        self.spans.last().map_or(0, |span| span.1)
    }
}

impl fmt::Display for Revisions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (first, last)) in self.spans.iter().enumerate() {
            let separator = if index == 0 { "" } else { "," };
            write!(f, "{separator}{first}")?;
            if first < last {
                write!(f, "-{last}")?;
            }
        }
        Ok(())
    }
}

impl FromStr for Revisions {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut revisions = Self::default();
        for span in text.split(',') {
            let (first, last) = span.split_once('-').unwrap_or((span, span));
            match (first.parse(), last.parse()) {
                (Ok(first @ 1..), Ok(last)) if first <= last => revisions.add_span(first, last),
                _ => return Err("expected revisions of 1 or higher, such as 12-14,17"),
            }
        }
        if revisions.is_full() {
            return Err("the list is too long");
        }
        Ok(revisions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adjacent_revisions_are_joined_in_any_order() {
        let mut revisions = Revisions::default();
        for revision in [17, 14, 12, 13, 13, 9] {
            revisions.add(revision);
        }
        assert_eq!(revisions.to_string(), "9,12-14,17");
        assert_eq!("17,13-14,9,12-13".parse(), Ok(revisions.clone()));
        let members: Vec<_> = (0..20).filter(|it| revisions.contains(*it)).collect();
        assert_eq!(members, [9, 12, 13, 14, 17]);
        for wrong in ["", "0", "-1", "3-", "4-3", "1,,2", "1-2-3", "x"] {
            assert!(wrong.parse::<Revisions>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn full_set_stays_full() {
        let mut revisions = Revisions::default();
        (1..10_000).for_each(|number| revisions.add(2 * number));
        revisions.add(3);
        assert!(revisions.is_full() && revisions.spans.len() == MAX_SPANS);
    }
}
