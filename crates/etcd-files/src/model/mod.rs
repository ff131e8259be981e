//! Applies the requests of a log to keys, by etcd's rules.
//!
//! Each key has a list of [`Candidate`]s, and each condition is true, false or unknown. If the
//! model begins with a backup or a new cluster, each list has a single candidate, until a request
//! depends on permissions or on a compaction.
//!
//! Unknown revisions are narrowed with one assumption: a client that writes a key if `mod(key) = R`
//! has read R from that key. The first request that contradicts this turns the assumption off.

mod base;
mod candidate;
mod keys;
mod truth;
mod write;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

pub use self::base::Base;
pub use self::candidate::Candidate;
use self::candidate::{judge, merge};
pub use self::keys::{Keys, expected_revision};
use self::truth::Span;
pub use self::truth::Truth;
use crate::{Action, Alarm, Record, Request};

const NOSPACE: i32 = 1;
const CORRUPT: i32 = 2;
/// etcd refuses longer leases.
const MAX_TTL: i64 = 9_000_000_000;

/// The state of a cluster, as far as it is known.
#[derive(Clone, Debug)]
pub struct Model {
    keys: Keys,
    revision: Span,
    /// How many revisions the requests have created.
    made: Span,
    origin: Origin,
    /// Whether each lease exists.
    leases: HashMap<i64, Truth>,
    /// Leases that were revoked at least once, so no key from before the first request is still
    /// attached to them.
    ended: HashSet<i64>,
    ttls: HashMap<i64, i64>,
    alarms: Vec<(Alarm, Truth)>,
    auth: Auth,
    /// For each key, the highest revision that a request has expected, and how often that has
    /// risen.
    expected: HashMap<Vec<u8>, (i64, usize)>,
}

/// What the requests reveal about the state before the first one. A second pass uses it to decide
/// more conditions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    revision: Span,
    alarms: Vec<(Alarm, Truth)>,
    has_auth: bool,
    /// Whether to assume that a client compares a key only with a revision that it has read from
    /// that key.
    pub trusts_clients: bool,
}

impl Origin {
    /// An origin about which nothing is known.
    pub fn unknown(trusts_clients: bool) -> Self {
        Self { revision: Span::POSITIVE, alarms: Vec::new(), has_auth: false, trusts_clients }
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Auth {
    may_be_enabled: bool,
    /// Whether a request has enabled or disabled authentication.
    was_set: bool,
    /// Whether a request has probably disabled authentication.
    is_likely_disabled: bool,
    /// The highest auth revision seen in a request.
    revision: u64,
    /// The highest auth revision that a user or role change may have made obsolete.
    replaced: u64,
}

/// Whether a write was applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How certain it is that the write was applied.
    pub applied: Truth,
    /// The main reason why the write may not have been applied; `None` if it was applied.
    pub reason: Option<Reason>,
}

/// Why a write was not applied, or may not have been. Later variants take precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// A put of the request needs a lease.
    Lease,
    /// A condition must hold, or a key or a revision must exist.
    Condition,
    /// A condition must fail.
    Otherwise,
    /// The user needs a permission.
    Permission,
    /// The entry must be committed.
    Uncommitted,
    /// A CORRUPT or NOSPACE alarm that blocks the write is, or may be, active.
    Alarm,
}

impl Verdict {
    const APPLIED: Self = Self { applied: Truth::Yes, reason: None };

    /// Adds a precondition of the write, with the `reason` for its failure.
    fn requiring(self, holds: Truth, reason: Reason) -> Self {
        self.and(Self { applied: holds, reason: (holds != Truth::Yes).then_some(reason) })
    }

    /// The verdict of a write that needs both: the less likely one, or on a tie the one whose
    /// reason takes precedence.
    fn and(self, other: Self) -> Self {
        std::cmp::max_by_key(self, other, |it| (!it.applied, it.reason))
    }
}

/// A write that was requested.
#[derive(Clone, Copy, Debug)]
pub struct Write<'a> {
    /// The key, or the first one of a range.
    pub key: &'a [u8],
    /// The kind of the write.
    pub change: Change<'a>,
    /// The known keys that the write changes if it is applied.
    pub keys: &'a [Vec<u8>],
    /// Whether it was applied.
    pub verdict: Verdict,
    /// The revision that the write created, if known.
    pub revision: Option<i64>,
}

/// The kind of a write.
#[derive(Clone, Copy, Debug)]
pub enum Change<'a> {
    /// A put.
    Put {
        /// The new value; `None` keeps the current value.
        value: Option<&'a [u8]>,
        /// The lease ID; 0 for no lease, or if the put keeps an unknown lease.
        lease: i64,
    },
    /// A deletion.
    Delete {
        /// The key after the last one; empty for a single key.
        end: &'a [u8],
    },
    /// A deletion because the key's lease was revoked or expired.
    Revoke {
        /// ID of the lease.
        lease: i64,
    },
}

/// A callback that receives each write, and the state of the keys before its request.
pub type Report<'r> = dyn FnMut(&Write<'_>, &Keys) + 'r;

impl Model {
    /// Models a cluster whose keys are unknown. If there is an `outdated` backup of unknown age,
    /// its keys count as most likely.
    pub fn new(origin: Origin, outdated: Option<Arc<Base>>) -> Self {
        Self {
            ttls: outdated.as_ref().map(|it| it.ttls.clone()).unwrap_or_default(),
            keys: Keys::new(outdated, false, origin.revision.max),
            revision: origin.revision,
            made: Span::exactly(0),
            leases: HashMap::new(),
            ended: HashSet::new(),
            alarms: origin.alarms.clone(),
            auth: Auth { may_be_enabled: origin.has_auth, ..Auth::default() },
            expected: HashMap::new(),
            origin,
        }
    }

    /// A cluster before its first request.
    pub fn of_new_cluster(trusts_clients: bool) -> Self {
        Self {
            keys: Keys::new(None, true, 1),
            revision: Span::exactly(1),
            ..Self::new(Origin::unknown(trusts_clients), None)
        }
    }

    /// Continues with the state of a backup that was made after the last request.
    pub fn restart(&mut self, base: &Arc<Base>) {
        self.keys = Keys::new(Some(Arc::clone(base)), true, base.revision);
        self.revision = Span::exactly(base.revision);
        // etcd 3.4 records only the index of its last key write, so later requests are applied
        // again here, although the backup already has their leases and lacks the alarms that they
        // disarm.
        self.alarms.retain(|(_, is_active)| *is_active == Truth::Yes);
        self.alarms.extend(base.alarms.iter().map(|it| (*it, Truth::Yes)));
        self.leases = base.ttls.keys().map(|id| (*id, Truth::Yes)).collect();
        self.ttls.extend(&base.ttls);
        self.auth.may_be_enabled = base.has_auth;
    }

    /// Whether a backup matches the state after the last request. `Likely` requires a value that
    /// one of the requests wrote.
    pub fn matches(&self, base: &Base) -> Truth {
        let fits = |key: &[u8], stored: Option<Record<'_>>| {
            let candidates = self.keys.get(key);
            candidates.iter().any(|it| it.fits(stored.as_ref()))
        };
        // Skip the empty key, which a restore adds to bump the revision.
        let stored = || base.records_from(&[0]);
        if !self.may_have_revision(base.revision)
            || !self.keys.seen.keys().all(|key| fits(key, base.get(key)))
            || !stored().all(|it| fits(it.key, Some(it)))
        {
            Truth::No
        } else if stored().any(|it| self.has_written(&it)) {
            Truth::Likely
        } else {
            Truth::Unlikely
        }
    }

    /// Whether one of the requests could have written this record, with this value.
    pub fn has_written(&self, record: &Record<'_>) -> bool {
        self.keys
            .seen
            .get(record.key)
            .into_iter()
            .flatten()
            .any(|it| it.value.is_some() && it.fits(Some(record)))
    }

    /// Whether the cluster may be at this revision after the requests applied so far.
    pub fn may_have_revision(&self, revision: i64) -> bool {
        self.revision.contains(revision)
    }

    /// The highest revision that the cluster may have after the requests applied so far.
    pub fn max_revision(&self) -> i64 {
        self.revision.max
    }

    /// Narrows the origin's revision, given the revision of a member's database after the last
    /// request.
    pub fn learn_revision(&mut self, revision: i64) {
        let min = revision.saturating_sub(self.made.max);
        let max = revision.saturating_sub(self.made.min);
        match self.origin.revision.within(min, max) {
            Some(revision) => self.origin.revision = revision,
            None => self.origin.trusts_clients = false,
        }
    }

    /// Adds a database's alarms and authentication state to the origin. If the database `is_later`
    /// than the last request, its alarms may have been raised since then, so they count as
    /// unlikely.
    pub fn learn_settings(&mut self, alarms: &[Alarm], has_auth: bool, is_later: bool) {
        let is_older = if is_later { Truth::Unlikely } else { Truth::Likely };
        for alarm in alarms {
            self.expect_alarm(*alarm, is_older);
        }
        self.origin.has_auth |= has_auth && !self.auth.was_set;
    }

    /// Adds an active alarm to the origin if no request has raised it, because it may predate the
    /// requests.
    fn expect_alarm(&mut self, alarm: Alarm, is_older: Truth) {
        if !self.alarms.iter().any(|(known, _)| *known == alarm) {
            self.origin.alarms.push((alarm, is_older));
        }
    }

    /// What the applied requests have revealed about the cluster's state before the first request.
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    /// The keys after the last request.
    pub fn keys(&self) -> &Keys {
        &self.keys
    }

    /// The time to live of each known lease, also of those that have ended.
    pub fn ttls(&self) -> &HashMap<i64, i64> {
        &self.ttls
    }

    /// Applies the request of the entry with this index.
    pub fn apply(
        &mut self,
        index: u64,
        request: &Request<'_>,
        is_committed: bool,
        report: &mut Report<'_>,
    ) {
        let committed = if is_committed { Truth::Yes } else { Truth::Likely };
        // The checks that apply even to a request that needs no permission.
        let logged = Verdict::APPLIED
            .requiring(committed, Reason::Uncommitted)
            .requiring(!self.has_alarm(CORRUPT), Reason::Alarm);
        let permitted = self.is_permitted(request);
        let verdict = logged.requiring(permitted, Reason::Permission);

        match &request.action {
            Action::Write(operation) => self.write(index, operation, verdict, report),
            Action::RevokeLease(lease) => self.revoke(index, *lease, verdict, report),
            &Action::GrantLease { id, ttl } if ttl <= MAX_TTL => {
                let existed = self.has_lease(id);
                let granted = logged.applied.and(!self.has_alarm(NOSPACE));
                // etcd refuses to grant an existing lease, so that lease keeps its TTL.
                if existed != Truth::Yes {
                    self.ttls.insert(id, ttl);
                }
                self.leases.insert(id, existed.or(granted));
            }
            Action::RaiseAlarm(alarm) => self.set_alarm(*alarm, Truth::Yes),
            Action::DisarmAlarm(alarm) => {
                self.expect_alarm(*alarm, Truth::Likely);
                self.set_alarm(*alarm, Truth::No);
            }
            Action::SetAuth(is_enabled) => {
                self.auth.was_set = true;
                // A request to disable authentication may have been refused, which leaves it on.
                self.auth.may_be_enabled = *is_enabled || permitted != Truth::Yes;
                if permitted.is_likely() {
                    self.auth.is_likely_disabled = !is_enabled;
                }
            }
            Action::ChangeAuth if permitted.is_likely() => self.auth.replaced = self.auth.revision,
            _ => {}
        }
    }

    fn set_alarm(&mut self, alarm: Alarm, is_active: Truth) {
        self.alarms.retain(|(known, _)| *known != alarm);
        self.alarms.push((alarm, is_active));
    }

    fn has_alarm(&self, kind: i32) -> Truth {
        let alarms = self.alarms.iter().filter(|(alarm, _)| alarm.kind == kind);
        Truth::any(alarms.map(|(_, is_active)| *is_active))
    }

    fn has_lease(&self, id: i64) -> Truth {
        // Without a complete base, a lease that no request has granted can predate the log.
        let unknown = if self.keys.is_complete { Truth::No } else { Truth::Likely };
        self.leases.get(&id).copied().unwrap_or(unknown)
    }

    /// Whether the request passes etcd's permission check. Roles are not modelled, so only `root`
    /// is certain to pass.
    fn is_permitted(&mut self, request: &Request<'_>) -> Truth {
        let auth = &mut self.auth;
        let revision = request.auth_revision;
        // Such an auth revision suggests that authentication was enabled before the first request.
        if revision > 1 && !auth.was_set && !self.keys.is_complete {
            auth.may_be_enabled = true;
            self.origin.has_auth = true;
        }
        auth.revision = auth.revision.max(revision);
        if !auth.may_be_enabled {
            Truth::Yes
        } else if revision < auth.revision && !auth.is_likely_disabled {
            // etcd refuses requests without a user or with an outdated auth revision.
            Truth::Unlikely
        } else if request.user == b"root" && revision > auth.replaced {
            Truth::Yes
        } else {
            Truth::Likely
        }
    }

    /// The revision that a request makes, if it certainly makes one and that is known.
    fn next_revision(&self, changes: Truth) -> Option<i64> {
        if changes == Truth::Yes { self.revision.count(changes).exact() } else { None }
    }

    fn count_revision(&mut self, changes: Truth) {
        self.revision = self.revision.count(changes);
        self.made = self.made.count(changes);
    }

    /// Ends a lease, and deletes the keys that are attached to it.
    fn revoke(&mut self, index: u64, lease: i64, verdict: Verdict, report: &mut Report<'_>) {
        let applied = verdict.applied;
        if applied == Truth::No || lease == 0 {
            return;
        }

        // Whether keys from before the first request may be attached to the lease.
        let may_have_older = !self.keys.is_complete && !self.ended.contains(&lease);
        let mut has_keys = if may_have_older { Truth::Unlikely } else { Truth::No };
        let mut keys = self.keys.attached.remove(&Some(lease)).unwrap_or_default();
        let stored = self.keys.base.iter().flat_map(|base| base.keys_of(lease));
        keys.extend(stored.map(<[u8]>::to_vec));

        let mut outcomes = Vec::new();
        for key in keys {
            let old = self.keys.get(&key);
            let is_attached = judge(&old, |it| (it.lease == Some(lease)).into());
            if is_attached == Truth::No {
                continue;
            }

            let verdict = verdict.requiring(is_attached, Reason::Lease);
            let write = Write {
                key: &key,
                change: Change::Revoke { lease },
                keys: std::slice::from_ref(&key),
                verdict,
                revision: self.next_revision(verdict.applied),
            };
            report(&write, &self.keys);
            has_keys = has_keys.or(is_attached);

            let new = old.iter().flat_map(|old| {
                let is_deleted = applied.and((old.lease == Some(lease)).into());
                is_deleted
                    .cases()
                    .iter()
                    .map(|is_deleted| if *is_deleted { old.deleted(index) } else { old.clone() })
            });
            let new = merge(new);
            outcomes.push((key, new));
        }

        for (key, candidates) in outcomes {
            self.keys.set(&key, candidates);
        }
        if may_have_older {
            self.may_delete_keys_with_unknown_lease(index);
        }
        if applied == Truth::Yes && may_have_older {
            self.ended.insert(lease);
        }

        let remains = self.has_lease(lease).and(!applied);
        self.leases.insert(lease, remains);
        self.count_revision(has_keys.and(applied));
    }

    /// Adds "deleted" to the candidates of each key whose lease is unknown, because that may be the
    /// revoked lease.
    fn may_delete_keys_with_unknown_lease(&mut self, index: u64) {
        // Each of these keys may now be absent, so revoking another lease need not visit them
        // again.
        for key in self.keys.attached.remove(&None).unwrap_or_default() {
            if let Some(old) = self.keys.seen.get_mut(&key) {
                let deleted =
                    old.iter().filter(|it| it.lease.is_none()).map(|it| it.deleted(index));
                *old = merge(old.iter().cloned().chain(deleted));
            }
        }
    }
}
