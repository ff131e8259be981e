//! Finds the last deletion in a range, also one that took several transactions.
//!
//! etcd does not record which transactions belong to one command, but its history has the keys of each one in their order.
//! The deletion of a range has them in ascending order. So `del` with a filter marks its work: the first transaction is full and
//! ascending, and all others are descending.

use std::collections::HashSet;

use super::History;
use crate::base::Progress;
use crate::base::error::Result;
use crate::client::request::KeyRange;
use crate::client::{Connection, DELETE, OPERATIONS, watcher};

/// The number of recent revisions that are searched first, and its growth. The member reads each of them.
const FIRST_WINDOW: i64 = 900;
const WINDOW_GROWTH: i64 = 16;
/// The maximum number of revisions between two transactions of one command.
const MAX_GAP: i64 = 100;

/// Arranges ascending keys for a deletion that [`last_deletion`] recognizes. The first group must be deleted before the second.
pub fn in_order_of_deletion<T>(keys: &mut [T]) -> [&[T]; 2] {
    let (first, rest) = keys.split_at_mut(keys.len().min(OPERATIONS));
    rest.chunks_mut(OPERATIONS).for_each(<[T]>::reverse);
    [first, rest]
}

/// The keys of a range that one revision has deleted, in the order of its transaction.
struct Deleted {
    revision: i64,
    keys: Vec<Vec<u8>>,
    /// Whether one of them had no lease. Most others have expired.
    is_deliberate: bool,
}

impl Deleted {
    fn is_continuation(&self) -> bool {
        self.keys.len() > 1 && self.keys.is_sorted_by(|one, next| one > next)
    }

    /// Whether it is as large as a transaction can be. `rename` has two operations for each key.
    fn is_full(&self) -> bool {
        [OPERATIONS, OPERATIONS / 2].contains(&self.keys.len())
    }

    /// Whether this revision and the next deletion are the beginning of a marked one.
    fn begins(&self, next: &Self) -> bool {
        self.keys.len() == OPERATIONS && !self.is_continuation() && next.is_continuation()
    }

    /// Whether the command that has made this revision may have made the last of the earlier ones, too. Marks are lost in a part
    /// of the range or between the deletions of other clients, and other commands have none.
    fn may_continue(&self, earlier: &[Self]) -> bool {
        let mut near = earlier.iter().rev();
        let is_near = |it: &&Self| self.revision - it.revision <= MAX_GAP;
        let Some(previous) = near.clone().next().filter(is_near) else {
            return false;
        };
        if self.keys.len().max(previous.keys.len()) > OPERATIONS {
            false
        } else if self.is_continuation() {
            previous.keys.len() > 1 || self.is_full() || near.any(|it| is_near(&it) && it.is_full())
        } else if previous.is_continuation() {
            self.keys.len() == 1
        } else {
            self.is_full() || previous.is_full()
        }
    }
}

pub enum LastDeletion {
    None,
    /// The last revision that has deleted keys, all of which had a lease.
    OnlyWithLease(i64),
    /// The revisions from `earliest` to `last` may be the work of one command, or of several.
    Unclear {
        earliest: i64,
        last: i64,
    },
    Found(Deletion),
}

pub struct Deletion {
    /// Its first and its last revision.
    pub revisions: (i64, i64),
    pub keys: HashSet<Vec<u8>>,
    /// The first and the last revision of the deletions before it that directly follow each other, if they are recent.
    pub previous: Option<(i64, i64)>,
}

/// Finds the last deletion in the range. In a range of several keys, deletions of keys with a lease do not count.
pub async fn last_deletion(
    cluster: &Connection,
    range: &KeyRange,
    progress: &Progress,
) -> Result<LastDeletion> {
    let now = watcher::now(&cluster.with_command_timeout(), range)
        .await?
        .revision;
    let mut window = FIRST_WINDOW;
    loop {
        let start = now - window;
        let mut history = History::uncompacted(cluster.clone(), range.clone(), start).await?;
        let deletions = read_deletions(&mut history, range, progress).await?;
        let is_compacted = history.compact_revision() > 0;
        let (found, depends_on) = find(deletions, is_compacted);
        if start <= 1 || is_compacted || depends_on >= start {
            return Ok(found);
        }
        window = window.saturating_mul(WINDOW_GROWTH);
    }
}

async fn read_deletions(
    history: &mut History,
    range: &KeyRange,
    progress: &Progress,
) -> Result<Vec<Deleted>> {
    let mut deletions: Vec<Deleted> = Vec::new();
    while let Some(events) = history.next().await? {
        progress.advance(events.len() as u64);
        for event in events {
            let Some(kv) = event.kv.filter(|_| event.r#type == DELETE) else {
                continue;
            };
            let is_deliberate = range.is_single() || event.prev_kv.is_none_or(|it| it.lease == 0);
            match deletions.last_mut() {
                Some(last) if last.revision == kv.mod_revision => {
                    last.keys.push(kv.key.to_vec());
                    last.is_deliberate |= is_deliberate;
                }
                _ => deletions.push(Deleted {
                    revision: kv.mod_revision,
                    keys: vec![kv.key.to_vec()],
                    is_deliberate,
                }),
            }
        }
    }
    // The keys of a deletion at the compacted revision are gone.
    deletions.retain(|it| it.revision > history.compact_revision());
    Ok(deletions)
}

/// Also returns the earliest revision that could change the result.
fn find(mut deletions: Vec<Deleted>, is_compacted: bool) -> (LastDeletion, i64) {
    let last_with_lease = deletions.last().map(|it| it.revision);
    while deletions.pop_if(|it| !it.is_deliberate).is_some() {}
    deletions.retain(|it| it.is_deliberate || it.is_full());
    let Some(mut first) = deletions.pop() else {
        let found = last_with_lease.map_or(LastDeletion::None, LastDeletion::OnlyWithLease);
        return (found, 0);
    };
    let (last, mut keys) = (first.revision, HashSet::new());
    let (mut is_marked, mut has_beginning) = (true, false);
    while !has_beginning {
        let is_possible = first.may_continue(&deletions);
        let Some(previous) = deletions.pop_if(|it| is_possible || it.begins(&first)) else {
            break;
        };
        is_marked &= first.is_continuation();
        has_beginning = previous.begins(&first);
        keys.extend(std::mem::replace(&mut first, previous).keys);
    }
    let earliest = first.revision;
    let may_be_cut = is_compacted && first.is_continuation() && first.is_full();
    let found = if is_marked && has_beginning || earliest == last && !may_be_cut {
        keys.extend(first.keys);
        let mut earlier = deletions.chunk_by(|one, next| one.revision + 1 == next.revision);
        let previous = earlier.next_back();
        LastDeletion::Found(Deletion {
            revisions: (earliest, last),
            keys,
            previous: previous.and_then(|it| Some((it.first()?.revision, it.last()?.revision))),
        })
    } else {
        LastDeletion::Unclear { earliest, last }
    };
    (found, earliest - MAX_GAP)
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::*;

    /// The transactions of `del` with a filter.
    fn marked(keys: Range<u32>) -> Vec<Vec<u32>> {
        let mut keys = Vec::from_iter(keys);
        let groups = in_order_of_deletion(&mut keys).into_iter();
        let transactions = groups.flat_map(|group| group.chunks(OPERATIONS));
        transactions.map(<[u32]>::to_vec).collect()
    }

    fn range(keys: Range<u32>) -> Vec<Vec<u32>> {
        vec![keys.collect()]
    }

    /// The first revision and the number of keys, which is none if that is unclear. The revisions count from 10.
    fn found(commands: &[Vec<Vec<u32>>]) -> (i64, Option<usize>) {
        let deletions = commands.concat().into_iter().zip(10..);
        let deletions = deletions.map(|(keys, revision)| Deleted {
            revision,
            keys: keys.iter().map(|key| key.to_be_bytes().to_vec()).collect(),
            is_deliberate: true,
        });
        match find(deletions.collect(), false).0 {
            LastDeletion::Found(it) => (it.revisions.0, Some(it.keys.len())),
            LastDeletion::Unclear { earliest, .. } => (earliest, None),
            _ => panic!("no deletion"),
        }
    }

    #[test]
    fn marked_deletions_are_found_whole() {
        assert_eq!(found(&[range(0..128), marked(200..1200)]), (11, Some(1000)));
        assert_eq!(found(&[marked(0..256), marked(300..556)]), (12, Some(256)));
    }

    #[test]
    fn separate_commands_are_not_joined() {
        assert_eq!(found(&[range(0..1), range(1..2)]), (11, Some(1)));
        assert_eq!(found(&[range(0..30), range(30..32)]), (11, Some(2)));
        assert_eq!(found(&[marked(0..300), range(300..305)]), (13, Some(5)));
        assert_eq!(found(&[range(0..128), range(128..900)]), (11, Some(772)));
        assert_eq!(found(&[range(0..1), vec![vec![5, 4]]]), (11, Some(2)));
    }

    #[test]
    fn deletions_without_all_marks_are_unclear() {
        let unmarked = [
            range(0..1000),
            range(0..128),
            range(128..256),
            range(256..300),
        ];
        assert_eq!(found(&unmarked), (11, None));
        assert_eq!(found(&[range(0..500), marked(0..257)]), (11, None));
        let mut interrupted = marked(0..300);
        interrupted.insert(2, vec![999]);
        assert_eq!(found(&[range(0..5), interrupted]), (11, None));
        let mut seen_in_part = marked(0..300);
        seen_in_part.truncate(2);
        seen_in_part
            .iter_mut()
            .for_each(|keys| keys.retain(|key| (125..131).contains(key)));
        assert_eq!(found(&[seen_in_part]), (10, None));
    }
}
