//! Tracks which copies have which counterpart, and decides when to renew and to revoke one.

use std::collections::HashMap;
use std::time::Duration;

use tokio::time::Instant;

#[derive(Debug, Default)]
pub(super) struct Table {
    leases: HashMap<i64, Entry>,
    /// The counterpart of each copy that has one.
    copies: HashMap<Vec<u8>, i64>,
}

#[derive(Debug)]
struct Entry {
    copies: usize,
    /// The granted TTL in seconds; 0 if it is unknown.
    ttl: i64,
    /// Whether a response has shown that the lease exists.
    is_confirmed: bool,
    /// The earliest time at which the lease can expire.
    expires: Instant,
    /// When to renew it.
    due: Instant,
    last_used: Instant,
}

impl Entry {
    fn is_unused(&self, grace: Duration, now: Instant) -> bool {
        self.copies == 0 && now.duration_since(self.last_used) >= grace
    }
}

impl Table {
    pub(super) fn is_empty(&self) -> bool {
        self.leases.is_empty()
    }

    /// Records a use of the lease. A new entry is due at once, because its lease can be about to
    /// expire.
    fn touch(&mut self, id: i64, now: Instant) -> &mut Entry {
        let new = Entry {
            copies: 0,
            ttl: 0,
            is_confirmed: false,
            expires: now,
            due: now,
            last_used: now,
        };
        let entry = self.leases.entry(id).or_insert(new);
        entry.last_used = now;
        entry
    }

    /// Records a use of the lease, and returns whether it is known to exist.
    pub(super) fn note_use(&mut self, id: i64, now: Instant) -> bool {
        self.touch(id, now).is_confirmed
    }

    /// Records that the copy has this counterpart; with 0, that it has none or is deleted.
    pub(super) fn set_copy(&mut self, key: &[u8], id: i64, now: Instant) {
        if let Some(old) = self.copies.remove(key) {
            self.touch(old, now).copies -= 1;
        }
        if id != 0 {
            self.touch(id, now).copies += 1;
            self.copies.insert(key.to_vec(), id);
        }
    }

    pub(super) fn has_copies(&self, id: i64) -> bool {
        self.leases.get(&id).is_some_and(|entry| entry.copies > 0)
    }

    pub(super) fn ttl(&self, id: i64) -> i64 {
        self.leases.get(&id).map_or(0, |entry| entry.ttl)
    }

    /// Records that the lease exists, with an unknown remaining time.
    pub(super) fn confirm(&mut self, id: i64, now: Instant) {
        self.touch(id, now).is_confirmed = true;
    }

    /// Records a grant or a renewal that was sent at `sent`.
    pub(super) fn renewed(&mut self, id: i64, ttl: i64, sent: Instant) {
        if let Some(entry) = self.leases.get_mut(&id) {
            // Limit the time, because a server's number could overflow an `Instant`.
            let time = Duration::from_secs(ttl.unsigned_abs().min(u32::MAX.into()));
            entry.ttl = ttl;
            entry.is_confirmed = true;
            entry.expires = sent + time;
            entry.due = sent + time / 3;
        }
    }

    pub(super) fn renew_at(&mut self, id: i64, due: Instant) {
        if let Some(entry) = self.leases.get_mut(&id) {
            entry.due = due;
        }
    }

    /// Has each lease granted again before its next use.
    pub(super) fn doubt_all(&mut self) {
        for entry in self.leases.values_mut() {
            entry.is_confirmed = false;
        }
    }

    /// Forgets leases that have expired, and their copies.
    pub(super) fn remove_expired(&mut self, ids: &[i64]) {
        for id in ids {
            self.leases.remove(id);
        }
        self.copies.retain(|_, id| self.leases.contains_key(id));
    }

    /// The leases that have copies, each with the time of its next renewal.
    pub(super) fn used(&self) -> impl Iterator<Item = (i64, Instant)> {
        let used = self.leases.iter().filter(|(_, entry)| entry.copies > 0);
        used.map(|(id, entry)| (*id, entry.due))
    }

    /// At most `limit` leases to renew now. The earliest come first, so that none starves if more
    /// are due.
    pub(super) fn due(&self, now: Instant, limit: usize) -> Vec<i64> {
        let mut due: Vec<_> = self.used().filter(|(_, due)| *due <= now).collect();
        due.sort_unstable_by_key(|(_, due)| *due);
        due.into_iter().take(limit).map(|(id, _)| id).collect()
    }

    /// The leases that have had no copy for the time `grace`.
    pub(super) fn unused(&self, grace: Duration, now: Instant) -> Vec<i64> {
        let unused = self.leases.iter().filter(|(_, entry)| entry.is_unused(grace, now));
        unused.map(|(id, _)| *id).collect()
    }

    /// Forgets the lease if it is still unused, and returns whether it was.
    pub(super) fn remove_unused(&mut self, id: i64, grace: Duration, now: Instant) -> bool {
        let is_unused = self.leases.get(&id).is_some_and(|entry| entry.is_unused(grace, now));
        is_unused && self.leases.remove(&id).is_some()
    }

    /// The number of copies with a lease, and when the first can expire.
    pub(super) fn expiry(&self) -> Option<(usize, Instant)> {
        let used = self.leases.values().filter(|entry| entry.copies > 0);
        Some((self.copies.len(), used.map(|entry| entry.expires).min()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[test]
    fn lease_is_unused_once_its_last_copy_has_been_gone_for_a_while() {
        let (mut table, start) = (Table::default(), Instant::now());
        for key in [b"a", b"a", b"b"] {
            table.set_copy(key, 1, start);
        }
        table.set_copy(b"a", 0, start);
        assert!(table.unused(SECOND, start + SECOND).is_empty());
        table.set_copy(b"b", 2, start);
        assert!(table.unused(SECOND, start).is_empty());
        assert_eq!(table.unused(SECOND, start + SECOND), [1]);

        table.note_use(1, start + SECOND);
        assert!(!table.remove_unused(1, SECOND, start + SECOND));
        assert!(table.remove_unused(1, SECOND, start + 2 * SECOND));
    }

    #[test]
    fn earliest_leases_are_renewed_first() {
        let (mut table, start) = (Table::default(), Instant::now());
        for id in 1..=100_u8 {
            table.set_copy(&[id], id.into(), start + SECOND * id.into());
        }
        assert_eq!(table.due(start + 90 * SECOND, 5), [1, 2, 3, 4, 5]);
        assert_eq!(table.due(start + 2 * SECOND, 5), [1, 2]);
    }

    #[test]
    fn lease_is_due_at_once_and_then_after_a_third_of_its_ttl() {
        let (mut table, start) = (Table::default(), Instant::now());
        table.set_copy(b"a", 1, start);
        assert_eq!(table.used().collect::<Vec<_>>(), [(1, start)]);
        table.renewed(1, 60, start);
        assert_eq!(table.used().collect::<Vec<_>>(), [(1, start + 20 * SECOND)]);
        assert_eq!(table.expiry(), Some((1, start + 60 * SECOND)));

        table.remove_expired(&[1]);
        table.set_copy(b"a", 0, start);
        assert!(table.is_empty() && table.expiry().is_none());
    }
}
