//! Makes files of the events of a watch, and decides when a snapshot is due.

use std::time::Duration;

use jiff::Timestamp;
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};

use super::leases::Leases;
use super::outbox::Outbox;
use super::session::{Received, Revision, Session, Start};
use super::{FIRST_PAUSE, Failures, Follower, Job, PAUSE, Saved};
use crate::backups::changes::{Batch, ChangeFile, EncodedEvents, Position, ReceivedRevision};
use crate::base::error::{Error, Result};
use crate::base::files::Encoding;
use crate::base::time::date_and_time;
use crate::client::{Connection, auth_status};

/// The size of the events from which on a file is stored before its time.
const MAX_BATCH: usize = 4 << 20;
/// A quiet cluster gets a file after this number of intervals.
const QUIET_INTERVALS: u32 = 6;
/// A lease is looked up soon, since it may be revoked.
const LEASE_LOOKUPS: Duration = Duration::from_millis(100);
/// In milliseconds. The watch is behind if its last confirmation is older than two intervals plus this time.
const LATE: i64 = 2000;

pub(super) struct Recorder<'a> {
    follower: &'a Follower<'a>,
    outbox: &'a Outbox,
    encoding: Encoding,
    /// The last file, which may still be in the outbox.
    tip: Option<ChangeFile>,
    /// The mark of `tip` with values, if this process has received its last revision.
    digest: Option<u32>,
    /// The next file so far. Its `until` is the time of the last confirmation.
    next: ChangeFile,
    batch: Batch,
    /// The events of the last revision, until a file has their mark.
    unmarked: Option<EncodedEvents>,
    leases: Leases,
    /// The last time of receipt. A clock can go back.
    time: i64,
    snapshots: Snapshots,
}

struct Snapshots {
    saved: UnboundedReceiver<Saved>,
    /// The number of gaps so far. A snapshot continues only the files of the period in which it was requested.
    period: u64,
    /// The revision after which this period has all changes.
    start: i64,
    /// The time of the last request; none if a snapshot is due.
    requested: Option<Instant>,
    is_running: bool,
    /// A snapshot that no file names yet.
    complete: Option<Saved>,
    /// The [`ChangeFile::users`] of the cluster, and those before the last request.
    users: u64,
    requested_users: u64,
}

impl<'a> Recorder<'a> {
    pub(super) fn new(
        follower: &'a Follower<'a>,
        outbox: &'a Outbox,
        encoding: Encoding,
        saved: UnboundedReceiver<Saved>,
    ) -> Self {
        Self {
            follower,
            outbox,
            encoding,
            tip: None,
            digest: None,
            next: ChangeFile::default(),
            batch: Batch::default(),
            unmarked: None,
            leases: Leases::default(),
            time: 0,
            snapshots: Snapshots {
                saved,
                period: 0,
                start: 0,
                requested: None,
                is_running: false,
                complete: None,
                users: 0,
                requested_users: 0,
            },
        }
    }

    /// Ends only with an error that a retry cannot help.
    pub(super) async fn run(&mut self) -> Error {
        let mut failures = Failures::new("following the cluster", PAUSE, self.follower);
        loop {
            let ended = self.follow(&mut failures).await;
            if let Err(error) = self.save_rest() {
                return error;
            }
            match ended {
                Ok(()) => sleep(FIRST_PAUSE).await,
                Err(error) => {
                    if let Err(error) = failures.pause_after(error).await {
                        return error;
                    }
                }
            }
            // A watch that is not read is work for its member.
            if self.outbox.is_full() {
                self.warn(
                    "there is no room for more changes: the watch pauses until they are stored",
                );
                self.outbox.emptied().await;
            }
        }
    }

    pub(super) fn save_rest(&mut self) -> Result<()> {
        if self.batch.size() > 0 {
            self.seal()
        } else {
            Ok(())
        }
    }

    fn warn(&self, message: &str) {
        self.follower.cx.reporter().warn_always(message);
    }

    /// Runs one session.
    async fn follow(&mut self, failures: &mut Failures<'_>) -> Result<()> {
        let cx = self.follower.cx;
        // A restore gives the cluster another ID.
        cx.connector().forget_cluster();
        let cluster = cx.endless_connection();
        let Some((mut session, known)) = Box::pin(self.begin(&cluster)).await? else {
            return Ok(());
        };
        failures.end();
        let (mut ticks, mut lookups) = (
            interval(self.follower.args.interval),
            interval(LEASE_LOOKUPS),
        );
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        lookups.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // A position that the watch has to reach, and a snapshot that was complete before it was asked for.
        let mut awaited: Option<(Position, Option<Saved>)> = None;
        while !self.outbox.is_full() {
            tokio::select! {
                received = session.next() => match received? {
                    Received::Revisions(revisions) => if !self.receive(revisions, known, &cluster).await? {
                        return Ok(());
                    },
                    Received::Compacted | Received::Reconnected => return Ok(()),
                },
                _ = lookups.tick(), if self.leases.has_unknown() => self.leases.look_up(&cluster).await?,
                Some(saved) = self.snapshots.saved.recv() => {
                    (self.snapshots.is_running, self.snapshots.complete) = (false, Some(saved));
                    ticks.reset_immediately();
                }
                // The first file needs the mark from the first message.
                _ = ticks.tick(), if !session.has_message() => if awaited.is_some() {
                    self.save_rest()?;
                } else {
                    let snapshot = self.snapshots.complete;
                    let position = Position::ask(&cluster).await?;
                    if !position.can_follow(&self.next) {
                        return Ok(());
                    }
                    self.snapshots.request_if_due(&cluster, self.follower).await;
                    awaited = Some((position, snapshot));
                },
            }
            if session.has_reconnected() {
                break;
            }
            if let Some((position, snapshot)) =
                awaited.take_if(|(it, _)| it.revision <= self.next.last)
            {
                self.leases.look_up(&cluster).await?;
                self.confirm(&position, snapshot)?;
            }
        }
        Ok(())
    }

    /// Starts a session and the next file. Also returns the last revision that was made before.
    async fn begin(&mut self, cluster: &Connection) -> Result<Option<(Session, i64)>> {
        let reporter = self.follower.cx.reporter();
        self.unmarked = None;
        let mut position = Position::ask(cluster).await?;
        if self.tip.is_none_or(|it| it.cluster != position.cluster) {
            let (id, location) = (position.cluster, self.follower.location()?);
            let (files, _) = Follower::in_folder(&location, move |it| it.list(id)).await?;
            (self.tip, self.digest) = (files.last().copied(), None);
            self.start_period(self.tip.map_or(0, |it| it.last));
            // Another follower may have been further than the first position.
            position = Position::ask(cluster).await?;
        }
        let started =
            Session::start(cluster, self.tip.as_ref(), self.digest, &position, reporter).await?;
        let Some((session, start)) = started else {
            return Ok(None);
        };
        let (tip, revision) = (self.tip.unwrap_or_default(), position.revision);
        if start == Start::Continued {
            self.next = successor(&tip);
            reporter.status(&format!("following after revision {}", tip.last));
            return Ok(Some((session, revision)));
        }
        // Without missing revisions, a parent would mean that the history is verified.
        let is_compacted = start == Start::Compacted && revision > tip.last;
        if self.tip.is_some() {
            let reason = if is_compacted {
                "the changes since then were compacted"
            } else {
                "the cluster does not have the same revision, as after a restore"
            };
            let time = date_and_time(tip.until / 1000);
            self.warn(&format!(
                "there is a gap after {time} (revision {}): {reason}; a new snapshot follows",
                tip.last
            ));
        }
        self.start_period(revision);
        self.next = ChangeFile {
            until: position.time,
            cluster: position.cluster,
            after: revision,
            last: revision,
            parent: if is_compacted { tip.id } else { 0 },
            surplus: position.surplus,
            ..ChangeFile::default()
        };
        reporter.status(&format!("following after revision {revision}"));
        Ok(Some((session, revision)))
    }

    fn start_period(&mut self, revision: i64) {
        self.leases = Leases::default();
        self.snapshots.period += 1;
        (self.snapshots.start, self.snapshots.requested) = (revision, None);
    }

    /// The revisions up to `known` were made before the session. Returns false if a compaction has overtaken the watch.
    async fn receive(
        &mut self,
        revisions: Vec<Revision>,
        known: i64,
        cluster: &Connection,
    ) -> Result<bool> {
        self.time = self.time.max(Timestamp::now().as_millisecond());
        let is_behind = self.time - self.next.until > self.intervals(2) + LATE;
        let timeout = self.follower.cx.command_timeout();
        for revision in revisions {
            let (number, last) = (revision.number, self.next.last);
            // A session begins with the last revision of the file before.
            if number != last {
                if number - 1 != last {
                    return Err(Error::failed(format!(
                        "the member has sent revision {number} after {last}"
                    )));
                }
                if revision.may_lack_deletions(cluster, timeout).await? {
                    return Ok(false);
                }
                let is_late = is_behind || number <= known;
                let head = ReceivedRevision {
                    revision: number,
                    time: self.time,
                    late_since: if is_late { self.next.until } else { 0 },
                    events: Vec::new(),
                };
                revision.leases.iter().for_each(|it| self.leases.add(*it));
                self.batch.add(&head, &revision.events);
                self.next.last = number;
            }
            self.unmarked = Some(revision.events);
            if self.batch.size() >= MAX_BATCH {
                self.leases.look_up(cluster).await?;
                self.seal()?;
            }
        }
        Ok(true)
    }

    /// In milliseconds.
    fn intervals(&self, count: u32) -> i64 {
        (self.follower.args.interval * count).as_millis() as i64
    }

    /// The watch has delivered all revisions that were made before the position, so the cluster had this history then.
    fn confirm(&mut self, position: &Position, snapshot: Option<Saved>) -> Result<()> {
        self.next.until = self.next.until.max(position.time);
        self.next.surplus = self.next.surplus.max(position.surplus);
        if let Some(saved) = snapshot {
            let snapshots = &mut self.snapshots;
            snapshots.complete = None;
            if saved.period == snapshots.period
                && saved.name.cluster == self.next.cluster
                && (snapshots.start..=position.revision).contains(&saved.revision)
            {
                (self.next.snapshot, self.next.users) =
                    (Some(saved.name), snapshots.requested_users);
            } else {
                snapshots.requested = None;
            }
        }
        let is_news = self.tip.is_none_or(|tip| {
            (tip.id, tip.last) != (self.next.parent, self.next.last)
                || self.next.until - tip.until >= self.intervals(QUIET_INTERVALS)
        });
        if is_news || self.unmarked.is_some() || self.next.snapshot.is_some() {
            self.seal()
        } else {
            Ok(())
        }
    }

    fn seal(&mut self) -> Result<()> {
        let mut file = self.next;
        if let Some(events) = self.unmarked.take() {
            file.mark = events.mark(self.encoding.form().is_encrypted);
            self.digest = Some(events.mark(false));
        }
        // Readers rely on the order of the names.
        file.until = file.until.max(self.tip.map_or(0, |tip| tip.until + 1));
        // Readers skip files without revisions.
        let ttls = (file.last > file.after).then(|| self.leases.take());
        let batch = std::mem::take(&mut self.batch);
        let bytes = batch.seal(&mut file, ttls.unwrap_or_default(), &self.encoding)?;
        self.outbox.add(file, bytes);
        (self.tip, self.next) = (Some(file), successor(&file));
        Ok(())
    }
}

/// The next file, so far without revisions.
fn successor(file: &ChangeFile) -> ChangeFile {
    ChangeFile {
        after: file.last,
        parent: file.id,
        snapshot: None,
        users: 0,
        ..*file
    }
}

impl Snapshots {
    async fn request_if_due(&mut self, cluster: &Connection, follower: &Follower<'_>) {
        // Events lack users and roles. etcd 3.4 does not have this call.
        if let Ok(status) = auth_status(&cluster.with_command_timeout()).await {
            // Enabling does not raise the revision.
            let users = status.auth_revision << 1 | u64::from(status.enabled);
            if std::mem::replace(&mut self.users, users) != users {
                self.requested = None;
            }
        }
        let is_due = self
            .requested
            .is_none_or(|it| it.elapsed() >= follower.args.snapshot_interval);
        if is_due && !self.is_running && self.complete.is_none() {
            (self.requested, self.is_running) = (Some(Instant::now()), true);
            self.requested_users = self.users;
            follower.request(Job::Snapshot(self.period));
        }
    }
}
