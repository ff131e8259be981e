//! The rules of `backup follow`: which files it stores, what is a gap, and when a snapshot is due.
//!
//! The command makes the requests and reads the clocks. It passes each result to
//! [`FollowState::handle`], and performs the actions that this returns.

mod leases;
mod snapshots;
mod start;
mod timing;

use std::collections::BTreeSet;
use std::time::Duration;

use self::leases::Leases;
pub use self::snapshots::SavedSnapshot;
use self::snapshots::Snapshots;
pub use self::start::{Start, WatchedRevision};
pub use self::timing::PROBE_INTERVAL;
use etcdtool_client::base::files::{Encoding, Form};
use etcdtool_client::base::time::date_and_time;
use etcdtool_client::cluster::Position;
use etcdtool_client::{Error, Result};

use self::timing::Timing;
use super::content::{Batch, EncodedEvents, ReceivedRevision, SavedLeases};
use super::name::{ChangeFile, RECEIVED_LATE, UNCONFIRMED};

/// A file is stored early once its events reach this many bytes.
const MAX_BATCH: usize = 4 << 20;
/// The largest backward clock step, in milliseconds, that is tolerated: files keep the last time
/// until the clock catches up.
const MAX_CLOCK_STEP: i64 = 1000;

pub struct FollowOptions {
    pub snapshot_interval: Duration,
    /// The time between two [`Action::CheckChain`].
    pub check_interval: Duration,
    pub encoding: Encoding,
}

/// A moment on the wall clock and on the monotonic clock.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    /// Unix milliseconds. This clock can jump.
    pub time: i64,
    pub uptime: Duration,
}

/// A position, and when the request for it was sent.
#[derive(Clone, Copy, Debug)]
pub struct TimedPosition {
    /// Unix milliseconds. All revisions after the position were written after this time.
    pub time: i64,
    pub position: Position,
}

pub enum Event {
    /// The store was listed, as [`FollowState::needs_listing`] demands: the results of
    /// `Changes::last_file` and `Changes::abandoned_positions`.
    Listed(Option<(ChangeFile, i64)>, Vec<Position>),
    /// A watch was started after this position.
    Started(TimedPosition, Start),
    Received(WatchedRevision),
    /// The periodic check has run: a position that [`FollowState::is_followed_by`] accepts, and the
    /// [`ChangeFile::auth_marker`] if it is known.
    Asked(TimedPosition, Option<u64>),
    /// The revision of a linearizable read, and when the read was sent. Probes run every
    /// [`PROBE_INTERVAL`], but only if `--interval` is longer than that.
    Probed(i64, Now),
    /// All leases of the cluster.
    ListedLeases(BTreeSet<i64>),
    /// Leases with their times to live in seconds; 0 or less for one that has ended.
    LookedUp(Vec<(i64, i64)>),
    Saved(SavedSnapshot),
    /// The store has lost a file or the snapshot that the files of this period need.
    Broken {
        period: u64,
    },
    /// The watch has ended or is lagging, so no position will be confirmed soon.
    Stalled,
}

#[derive(Debug)]
pub enum Action {
    /// Store this file. Files must be stored in the order of these actions.
    Store(ChangeFile, Vec<u8>),
    /// Save a snapshot, and report it as an [`Event::Saved`] with this period.
    SaveSnapshot {
        period: u64,
    },
    /// Check that this file can be restored. If it is stored but cannot be, report an
    /// [`Event::Broken`] with this period.
    CheckChain {
        period: u64,
        file: ChangeFile,
    },
    /// Look up the [`FollowState::unknown_leases`] and report an [`Event::LookedUp`], because the
    /// next file waits for them.
    LookUpLeases,
    Warn(String),
}

/// A position that the watch has to reach.
#[derive(Clone, Copy)]
struct Awaited {
    asked: TimedPosition,
    /// The time of the answer. All revisions up to the position were made before then.
    answered: i64,
    /// A snapshot that was complete before the position was requested.
    snapshot: Option<SavedSnapshot>,
}

pub struct FollowState {
    options: FollowOptions,
    /// The last file, which may not be stored yet.
    tip: Option<ChangeFile>,
    /// The last position of each earlier timeline. A rollback can bring one of them back.
    abandoned: Vec<Position>,
    /// The fingerprint of `tip` including values, if this process has received the last revision of
    /// `tip`.
    digest: Option<u32>,
    /// The next file so far. Its `until` is the time of the last confirmation.
    next: ChangeFile,
    batch: Batch,
    /// The last revision's events, kept until a change file records their fingerprint.
    events_to_fingerprint: Option<EncodedEvents>,
    last_revision_before_watch: i64,
    awaited: Option<Awaited>,
    /// The highest time in a file or in `batch` since the clock was last set back.
    time: i64,
    /// The time by which readers sort `tip`.
    order: i64,
    /// Whether the clock was set back since the last confirmation, so that the age of that
    /// confirmation is unknown.
    was_set_back: bool,
    /// Whether `batch` has a revision that was received late.
    has_late: bool,
    timing: Timing,
    leases: Leases,
    snapshots: Snapshots,
    actions: Vec<Action>,
}

impl FollowState {
    pub fn new(options: FollowOptions) -> Self {
        Self {
            options,
            tip: None,
            abandoned: Vec::new(),
            digest: None,
            next: ChangeFile::default(),
            batch: Batch::default(),
            events_to_fingerprint: None,
            last_revision_before_watch: 0,
            awaited: None,
            time: 0,
            order: 0,
            was_set_back: false,
            has_late: false,
            timing: Timing::default(),
            leases: Leases::default(),
            snapshots: Snapshots::default(),
            actions: Vec::new(),
        }
    }

    /// The last revision that was received.
    pub fn revision(&self) -> i64 {
        self.next.last
    }

    /// Whether the watch has yet to reach the last requested position. Until it has, no new
    /// position is needed.
    pub fn is_waiting(&self) -> bool {
        self.awaited.is_some()
    }

    /// Whether the cluster at `position` still has the watch's timeline. If not, the watch must be
    /// restarted.
    pub fn is_followed_by(&self, position: &Position) -> bool {
        !position.has_left(&self.next.position())
    }

    /// Whether a file since the last gap names a snapshot.
    pub fn has_snapshot(&self) -> bool {
        self.snapshots.named_period().is_some()
    }

    pub fn unknown_leases(&self) -> impl Iterator<Item = i64> {
        self.leases.unknown()
    }

    /// Updates the state with an event, and returns the actions to perform. After an error, the
    /// watch must be restarted.
    pub fn handle(&mut self, event: Event, now: Now) -> Result<Vec<Action>> {
        match event {
            Event::Listed(last, abandoned) => {
                self.abandoned = abandoned;
                self.tip = last.map(|(file, _)| file);
                self.digest = None;
                self.awaited = None;
                let (tip, order) = last.unwrap_or_default();
                self.time = tip.until;
                self.order = order;
                self.begin_period(tip.last);
            }
            Event::Started(asked, start) => {
                self.start(&asked, start);
                self.check_clock(now)?;
            }
            Event::Received(revision) => {
                self.check_clock(now)?;
                self.receive(revision, now)?;
            }
            Event::Asked(asked, auth_marker) => {
                self.check_clock(now)?;
                self.await_position(asked, auth_marker, now);
            }
            Event::Broken { period } if self.snapshots.named_period() == Some(period) => {
                self.snapshots.begin_period(self.next.last);
                let warning = "the saved changes cannot be restored: their snapshot or a change file is missing or damaged; a new snapshot will be saved";
                self.actions.push(Action::Warn(warning.to_owned()));
            }
            Event::Probed(revision, sent) => {
                self.check_clock(now)?;
                self.timing.add(revision, sent, self.next.last);
            }
            Event::ListedLeases(leases) => self.leases.list(leases),
            Event::LookedUp(ttls) => self.leases.found(ttls),
            Event::Saved(snapshot) => self.snapshots.finish(snapshot),
            Event::Stalled if self.batch.size() > 0 => self.seal()?,
            Event::Stalled | Event::Broken { .. } => {}
        }

        self.seal_if_due()?;
        Ok(std::mem::take(&mut self.actions))
    }

    /// Waits for the watch to reach a position, and requests a snapshot or a check if one is due.
    fn await_position(&mut self, asked: TimedPosition, auth_marker: Option<u64>, now: Now) {
        self.awaited =
            Some(Awaited { asked, answered: now.time, snapshot: self.snapshots.complete() });
        let interval = self.options.snapshot_interval;
        if let Some(period) = self.snapshots.request_if_due(auth_marker, now.uptime, interval) {
            self.actions.push(Action::SaveSnapshot { period });
        }
        if let Some(period) = self.snapshots.check_if_due(now.uptime, self.options.check_interval)
            && let Some(file) = self.tip
        {
            self.actions.push(Action::CheckChain { period, file });
        }
    }

    /// Prepares the next file for a new watch. Unless the watch continues the last file, there is a
    /// gap, and a new period begins.
    fn start(&mut self, TimedPosition { time, position }: &TimedPosition, start: Start) {
        self.events_to_fingerprint = None;
        self.awaited = None;
        self.timing = Timing::default();
        let revision = position.revision;
        self.last_revision_before_watch = revision;

        let tip = self.tip.unwrap_or_default();
        if start == Start::Continued {
            self.next = successor(&tip);
            self.snapshots.resume(tip.last);
            return;
        }

        let may_be_rolled_back = self.may_be_rolled_back(&tip, position);
        // Link to the last file only across missing revisions, because readers take a link without
        // a gap as a verified timeline.
        let is_linked = start != Start::Unrelated && revision > tip.last && !may_be_rolled_back;

        if self.tip.is_some() {
            if start == Start::Unrelated || may_be_rolled_back {
                self.abandoned.push(tip.position());
            }
            let reason = match start {
                Start::Compacted | Start::Unmarked if may_be_rolled_back => {
                    "that revision cannot be verified, and the cluster may have been rolled back to its data from before a restore"
                }
                Start::Compacted if is_linked => "the changes since then were compacted",
                Start::Compacted => "that revision was compacted, and cannot be verified",
                Start::Unmarked => "that revision had no events, and cannot be verified",
                _ => {
                    "the cluster's history does not match at that revision, as happens after a restore"
                }
            };
            let time = date_and_time(tip.until / 1000);
            self.actions.push(Action::Warn(format!(
                "there is a gap after {time} (revision {}): {reason}; a new snapshot will be saved",
                tip.last
            )));
        }

        if !is_linked {
            // Without a parent link, readers order timelines by time alone, so the new one must not
            // start before the old one's end.
            self.time = self.time.max(self.order);
        }
        self.begin_period(revision);
        self.next = ChangeFile {
            until: *time,
            cluster: position.cluster,
            after: revision,
            last: revision,
            parent: if is_linked { tip.id } else { 0 },
            surplus: position.min_surplus.unwrap_or(i64::MIN),
            ..ChangeFile::default()
        };
    }

    fn begin_period(&mut self, revision: i64) {
        self.leases = Leases::default();
        self.snapshots.begin_period(revision);
    }

    /// If the clock was set back, writes a file with its highest time and one with its new time.
    /// Readers then know which times have occurred twice.
    fn check_clock(&mut self, now: Now) -> Result<()> {
        let highest = self.time.max(self.next.until);
        if now.time + MAX_CLOCK_STEP >= highest {
            return Ok(());
        }
        self.next.until = highest;
        self.seal()?;
        self.write(ChangeFile { until: now.time, ..self.next })?;
        self.time = now.time;
        self.was_set_back = true;
        self.awaited = None;
        self.timing = Timing::default();
        // Request a new snapshot, because this is a gap for earlier releases and for readers that
        // ignore the first file as dated in the future.
        self.snapshots.begin_period(self.next.last);
        let shown = date_and_time(now.time / 1000);
        let saved = date_and_time(highest / 1000);
        self.actions.push(Action::Warn(format!(
            "the clock shows {shown}, but changes have already been saved up to {saved}: --at is unreliable between these times; check the clock"
        )));
        Ok(())
    }

    /// Adds a revision to the next file, with bounds for the time at which it was written.
    fn receive(&mut self, revision: WatchedRevision, now: Now) -> Result<()> {
        let number = revision.number;
        let last = self.next.last;
        // A watch starts by repeating the previous file's last revision, so do not store that one
        // again.
        if number == last {
            self.events_to_fingerprint = Some(revision.events);
            return Ok(());
        }
        if number - 1 != last {
            let message = format!("the member sent revision {number} after {last}");
            return Err(Error::failed(message));
        }

        // A revision up to the awaited position already existed when that position was returned, so
        // that time is a closer upper bound.
        let written_before = match self.awaited {
            Some(awaited) if number <= awaited.asked.position.revision => awaited.answered,
            _ => now.time,
        };
        self.time = self.time.max(written_before);
        let written_after = self.timing.made_since(number, now).max(self.next.until);
        let is_late = timing::is_late(written_after, self.time)
            || self.was_set_back
            || number <= self.last_revision_before_watch;
        self.has_late |= is_late;

        let head = ReceivedRevision {
            revision: number,
            time: self.time,
            late_since: if is_late { written_after } else { 0 },
            events: Vec::new(),
        };
        self.leases.add(revision.leases);
        self.batch.add(&head, &revision.events);
        self.next.last = number;
        self.events_to_fingerprint = Some(revision.events);
        Ok(())
    }

    /// Writes the next file if the watch has reached the awaited position or the batch is full. The
    /// TTLs of its leases are looked up first.
    fn seal_if_due(&mut self) -> Result<()> {
        let reached =
            self.awaited.filter(|awaited| awaited.asked.position.revision <= self.next.last);
        if reached.is_none() && self.batch.size() < MAX_BATCH {
            return Ok(());
        }
        if self.unknown_leases().next().is_some() {
            self.actions.push(Action::LookUpLeases);
            return Ok(());
        }
        match reached {
            Some(awaited) => self.confirm(&awaited.asked, awaited.snapshot),
            None => self.seal(),
        }
    }

    /// Records that the watch has delivered all revisions up to the position, which confirms the
    /// timeline at that time.
    fn confirm(
        &mut self,
        TimedPosition { time, position }: &TimedPosition,
        snapshot: Option<SavedSnapshot>,
    ) -> Result<()> {
        self.awaited = None;
        self.was_set_back = false;
        self.next.until = self.next.until.max(*time);
        self.next.surplus = self.next.surplus.max(position.min_surplus.unwrap_or(i64::MIN));
        self.next.auth_marker = self.snapshots.auth_marker();
        if let Some(saved) = snapshot
            && let Some(auth_marker) = self.snapshots.accept(&saved, position)
        {
            // A file that names a snapshot carries the snapshot's auth marker. If the cluster's
            // marker differs, write it in a separate file first, because it would otherwise be
            // hidden.
            if auth_marker != self.next.auth_marker {
                self.seal()?;
            }
            self.next.snapshot = Some(saved.name);
            self.next.auth_marker = auth_marker;
        }
        // Write a file even without revisions, because only a file shows readers that nothing has
        // changed.
        self.seal()
    }

    /// Writes the next file with a time after its parent's. Late revisions get a file of their own.
    fn seal(&mut self) -> Result<()> {
        let mut file = self.next;
        let tip = self.tip.unwrap_or_default();
        let mut parent_until = tip.until;
        let has_late = std::mem::take(&mut self.has_late);
        let continues_tip = file.parent == tip.id && file.after == tip.last;

        if has_late && continues_tip {
            // Readers detect late revisions by this exact distance to the parent's time, so a
            // confirmed time and a snapshot must go into a second file without revisions.
            parent_until += RECEIVED_LATE;
            self.write(ChangeFile {
                until: parent_until,
                snapshot: None,
                auth_marker: self.snapshots.auth_marker(),
                ..file
            })?;
            let needs_second_file = file.until > parent_until || file.snapshot.is_some();
            if !needs_second_file {
                return Ok(());
            }
            // `write` has made `self.next` the successor of the late file.
            file = ChangeFile {
                until: file.until,
                snapshot: file.snapshot,
                auth_marker: file.auth_marker,
                ..self.next
            };
        }

        // Distances up to `RECEIVED_LATE` are status markers, so a time that close to the parent's
        // is stored as unconfirmed.
        if file.until <= parent_until + RECEIVED_LATE {
            file.until = parent_until + UNCONFIRMED;
        }
        self.write(file)
    }

    /// Puts the batch into `file`, requests that it is stored, and makes it the `tip`.
    fn write(&mut self, mut file: ChangeFile) -> Result<()> {
        let encoding = &self.options.encoding;
        if let Some(events) = self.events_to_fingerprint.take() {
            file.fingerprint = events.fingerprint(encoding.form());
            self.digest = Some(events.fingerprint(Form::PLAIN));
        }
        // Attach lease data only to files with revisions, because readers skip the other files.
        let leases =
            if file.last > file.after { self.leases.take() } else { SavedLeases::default() };
        let batch = std::mem::take(&mut self.batch);
        let bytes = batch.seal(&mut file, leases, encoding)?;
        self.actions.push(Action::Store(file, bytes));
        self.time = self.time.max(file.until);
        self.order = file.until.max(self.order + 1);
        self.tip = Some(file);
        self.next = successor(&file);
        Ok(())
    }
}

/// The next file, so far without revisions.
fn successor(file: &ChangeFile) -> ChangeFile {
    ChangeFile {
        after: file.last,
        parent: file.id,
        snapshot: None,
        auth_marker: if file.snapshot.is_some() { 0 } else { file.auth_marker },
        is_damaged: false,
        ..*file
    }
}

#[cfg(test)]
mod tests;
