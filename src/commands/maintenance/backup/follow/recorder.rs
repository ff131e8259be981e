//! Watches the cluster for a [`FollowState`], and performs its actions.

use std::time::Duration;

use etcdtool_backups::catalog::Location;
use etcdtool_backups::changes::follow::{
    Action, Event, FollowOptions, FollowState, Now, PROBE_INTERVAL, TimedPosition, WatchedRevision,
};
use etcdtool_backups::changes::{ChangeListing, Changes};
use etcdtool_client::auth::auth_status;
use etcdtool_client::base::files::Encoding;
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::{HEALTH_KEY, KeyRange, missing_in_kine};
use etcdtool_client::lease::{list_leases, time_to_live};
use etcdtool_client::{Connection, Error, Result, watch};
use futures_util::{StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use tokio::sync::mpsc::{Receiver, Sender, UnboundedReceiver, channel};
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};

use super::jobs::Job;
use super::metrics::Work;
use super::outbox::Outbox;
use super::session::{Received, Session, may_lack_deletions};
use super::{FIRST_PAUSE, Failures, Follower, PAUSE};
use crate::commands::maintenance::backup::in_thread;

/// How often to look up the TTLs of new leases. The interval is short, because a lease may soon be
/// revoked.
const LEASE_LOOKUPS: Duration = Duration::from_millis(100);
const CONCURRENT_LOOKUPS: usize = 64;
/// Above this many leases, listing them in every interval puts too much load on a member. Until the
/// next snapshot, only leases that are attached to keys are then saved.
const MAX_LISTED_LEASES: usize = 10_000;
/// The store is checked after this number of intervals.
const CHECK_INTERVALS: u32 = 30;

pub(super) struct Recorder<'a> {
    follower: &'a Follower<'a>,
    outbox: &'a Outbox,
    /// The results of jobs.
    results: UnboundedReceiver<Event>,
    state: FollowState,
    has_many_leases: bool,
    /// Whether the final position has been requested after a signal.
    has_last_position: bool,
    is_encrypted: bool,
    /// Whether saving plain text was refused, which no retry can change.
    is_refused: bool,
    started: Instant,
}

impl<'a> Recorder<'a> {
    pub(super) fn new(
        follower: &'a Follower<'a>,
        outbox: &'a Outbox,
        encoding: Encoding,
        results: UnboundedReceiver<Event>,
    ) -> Self {
        let is_encrypted = encoding.form().is_encrypted;
        let options = FollowOptions {
            snapshot_interval: follower.args.snapshot_interval,
            check_interval: follower.args.interval * CHECK_INTERVALS,
            encoding,
        };
        Self {
            follower,
            outbox,
            results,
            has_many_leases: false,
            has_last_position: false,
            is_encrypted,
            is_refused: false,
            state: FollowState::new(options),
            started: Instant::now(),
        }
    }

    /// Follows the cluster, reconnecting as needed. Returns on an error that retrying cannot fix,
    /// or after a signal, once all earlier changes are confirmed.
    pub(super) async fn run(&mut self) -> Result<()> {
        let mut failures = Failures::new(Work::Watch, PAUSE, self.follower);
        loop {
            let ended = self.follow(&mut failures).await;
            self.handle(Event::Stalled)?;
            match ended {
                _ if self.has_last_position => return Ok(()),
                Ok(()) => sleep(FIRST_PAUSE).await,
                Err(error) if self.is_refused => return Err(error),
                Err(error) => failures.pause_after(error).await?,
            }
            // Wait for room before starting the next watch, because an unread watch puts load on
            // its member.
            if self.outbox.is_full() {
                self.follower.cx.reporter().warn_always(
                    "there is no room for more changes: the watch is paused until the queued ones are stored",
                );
                self.outbox.emptied().await;
            }
        }
    }

    /// Passes an event to the state machine and performs the resulting actions. Returns whether a
    /// file is waiting for lease lookups.
    pub(super) fn handle(&mut self, event: Event) -> Result<bool> {
        let now = read_clocks(self.started);
        let mut needs_leases = false;
        let is_broken = matches!(event, Event::Broken { .. });
        for action in self.state.handle(event, now)? {
            match action {
                Action::Store(file, bytes) => self.outbox.add(file, bytes),
                Action::SaveSnapshot { period } => self.follower.request(Job::Snapshot(period)),
                Action::CheckChain { file, .. } if self.outbox.has(&file) => {}
                Action::CheckChain { period, file } => {
                    self.follower.request(Job::Check(period, file))
                }
                Action::LookUpLeases => needs_leases = true,
                Action::Warn(message) => self.follower.cx.reporter().warn_always(&message),
            }
        }
        let mut progress = self.follower.metrics.progress();
        progress.received_revision = self.state.revision();
        progress.waiting_files = self.outbox.waiting();
        if is_broken && !self.state.has_snapshot() {
            progress.begin_gap();
        }
        Ok(needs_leases)
    }

    async fn handle_with(&mut self, event: Event, cluster: &Connection) -> Result<()> {
        if self.handle(event)? {
            self.look_up_leases(cluster).await?;
        }
        Ok(())
    }

    async fn look_up_leases(&mut self, cluster: &Connection) -> Result<()> {
        let lookups = stream::iter(self.state.unknown_leases()).map(async |lease| {
            let found = time_to_live(&cluster.with_command_timeout(), lease, false).await;
            found.map(|found| (lease, found.granted_ttl))
        });
        let ttls = lookups.buffer_unordered(CONCURRENT_LOOKUPS).try_collect().await?;
        self.handle(Event::LookedUp(ttls)).map(drop)
    }

    /// Passes the current lease list to the state machine, unless there are too many leases. A
    /// failed listing is ignored, because the next list shows the same changes.
    async fn list_leases(&mut self, cluster: &Connection) -> Result<()> {
        if !self.has_many_leases
            && let Ok(list) = list_leases(&cluster.with_command_timeout()).await
        {
            self.has_many_leases = list.leases.len() > MAX_LISTED_LEASES;
            if !self.has_many_leases {
                let leases = list.leases.iter().map(|lease| lease.id).collect();
                self.handle_with(Event::ListedLeases(leases), cluster).await?;
            }
        }
        Ok(())
    }

    /// Runs one session.
    async fn follow(&mut self, failures: &mut Failures<'_>) -> Result<()> {
        let cx = self.follower.cx;
        // Forget the cluster ID, because a restore changes it.
        cx.connector().forget_cluster();
        let cluster = cx.endless_connection();
        let Some(session) = Box::pin(self.begin(&cluster)).await? else {
            return Ok(());
        };
        failures.end();
        let started = self.started;
        // Probe only if the interval is long, because short intervals already confirm the time
        // often enough.
        let needs_probes = self.follower.args.interval > PROBE_INTERVAL;
        let (sender, probes) = channel(1);
        // Poll the probe concurrently: while it is connecting, all other requests wait for it, so
        // it must keep running.
        tokio::select! {
            never = Box::pin(probe(&cluster, started, sender)), if needs_probes => never,
            ended = Box::pin(self.record(session, &cluster, probes)) => ended,
        }
    }

    async fn record(
        &mut self,
        mut session: Session,
        cluster: &Connection,
        mut probes: Receiver<Event>,
    ) -> Result<()> {
        let mut ticks = interval(self.follower.args.interval);
        let mut lookups = interval(LEASE_LOOKUPS);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        lookups.set_missed_tick_behavior(MissedTickBehavior::Delay);

        let mut is_stopping = false;
        while !self.outbox.is_full()
            && !session.has_reconnected()
            && (!self.has_last_position || self.state.is_waiting())
        {
            let has_unknown_leases = self.state.unknown_leases().next().is_some();
            tokio::select! {
                received = session.next() => match received? {
                    Received::Revisions(revisions) => if !self.receive(revisions, cluster).await? {
                        break;
                    },
                    Received::Compacted | Received::Reconnected => break,
                },
                _ = lookups.tick(), if has_unknown_leases => self.look_up_leases(cluster).await?,
                Some(probed) = probes.recv() => self.handle_with(probed, cluster).await?,
                Some(result) = self.results.recv() => {
                    self.has_many_leases = false;
                    self.handle(result)?;
                    ticks.reset_immediately();
                }
                () = self.follower.stop.notified(), if !self.state.is_waiting() => {
                    is_stopping = true;
                    ticks.reset_immediately();
                }
                // Handle a buffered first message before any tick, because the first file needs its
                // fingerprint.
                _ = ticks.tick(), if !session.has_message() => if self.state.is_waiting() {
                    self.handle(Event::Stalled)?;
                } else {
                    let asked = ask(cluster).await?;
                    self.list_leases(cluster).await?;
                    let users = auth_marker(cluster).await;
                    if session.has_reconnected() || !self.state.is_followed_by(&asked.position) {
                        break;
                    }
                    self.has_last_position = is_stopping;
                    self.handle_with(Event::Asked(asked, users), cluster).await?;
                },
            }
        }
        Ok(())
    }

    /// Starts a session and the next file. Returns `None` if the connection was lost in the
    /// meantime.
    async fn begin(&mut self, cluster: &Connection) -> Result<Option<Session>> {
        let reporter = self.follower.cx.reporter();
        let mut asked = ask(cluster).await?;
        if cluster.is_kine().await {
            return Err(missing_in_kine("saving a snapshot", None));
        }
        refuse_namespace(cluster, self.follower.cx.command_timeout()).await?;
        if self.state.needs_listing(asked.position.cluster) {
            let location = self.follower.location()?;
            self.check_encryption(&location, asked.position.cluster).await?;
            let listing =
                Follower::in_folder(&location, |folder| ChangeListing::read(folder, true));
            let changes = Changes::new(&listing.await?, &[], asked.position.cluster);
            let abandoned = changes.abandoned_positions();
            self.handle(Event::Listed(changes.last_file(), abandoned))?;
            // Ask again, because another follower may have saved changes beyond the first position.
            asked = ask(cluster).await?;
        }
        let Some((session, start)) =
            Session::start(cluster, &self.state, &asked.position, reporter).await?
        else {
            return Ok(None);
        };
        self.handle(Event::Started(asked, start))?;
        reporter.status(&format!("following after revision {}", self.state.revision()));
        Ok(Some(session))
    }

    async fn check_encryption(&mut self, location: &Location, cluster: u64) -> Result<()> {
        if self.is_encrypted {
            return Ok(());
        }
        let refusal = in_thread(location, move |it| it.refusal_of_plain_text(cluster)).await?;
        let Some(refusal) = refusal else {
            return Ok(());
        };
        let checked = refusal.unless_forced(self.follower.args.force, self.follower.cx.reporter());
        self.is_refused = checked.is_err();
        checked
    }

    /// Passes watched revisions to the state machine. Returns false if a compaction has overtaken
    /// the watch.
    async fn receive(
        &mut self,
        revisions: Vec<WatchedRevision>,
        cluster: &Connection,
    ) -> Result<bool> {
        for revision in revisions {
            let is_new = revision.number > self.state.revision();
            if is_new && may_lack_deletions(&revision, cluster).await? {
                return Ok(false);
            }
            self.handle_with(Event::Received(revision), cluster).await?;
        }
        Ok(true)
    }
}

fn read_clocks(started: Instant) -> Now {
    Now { time: Timestamp::now().as_millisecond(), uptime: started.elapsed() }
}

async fn ask(cluster: &Connection) -> Result<TimedPosition> {
    let time = Timestamp::now().as_millisecond();
    let position = Position::ask(cluster).await?;
    Ok(TimedPosition { time, position })
}

/// Sends an [`Event::Probed`] every `PROBE_INTERVAL`. Errors are ignored, because they only make
/// the recorded times less exact.
async fn probe(cluster: &Connection, started: Instant, probes: Sender<Event>) -> ! {
    loop {
        sleep(PROBE_INTERVAL).await;
        let sent = read_clocks(started);
        let key = KeyRange::single(HEALTH_KEY);
        if let Ok(now) = watch::now(&cluster.with_command_timeout(), &key).await {
            // Sending cannot fail, because the receiver outlives this loop.
            let _ = probes.send(Event::Probed(now.revision, sent)).await;
        }
    }
}

/// Refuses a gRPC proxy with `--namespace`, because it strips the namespace from the keys in events
/// but not in snapshots.
async fn refuse_namespace(cluster: &Connection, timeout: Duration) -> Result<()> {
    let cluster = cluster.with_command_timeout();
    if !cluster.is_proxy(timeout).await || !cluster.has_namespace().await? {
        return Ok(());
    }
    let message = "changes cannot be followed through etcd's gRPC proxy with --namespace";
    Err(Error::usage(message).hint("connect directly to the members"))
}

/// The value for `ChangeFile::auth_marker`: a number that changes with the users and roles. `None`
/// if the call fails, as on etcd 3.4.
async fn auth_marker(cluster: &Connection) -> Option<u64> {
    let status = auth_status(&cluster.with_command_timeout()).await.ok()?;
    // Include the enabled flag, because enabling authentication does not raise the auth revision.
    Some(status.auth_revision << 1 | u64::from(status.enabled))
}
