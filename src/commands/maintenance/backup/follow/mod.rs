//! `backup follow`: saves snapshots and all changes between them.
//!
//! Three loops run side by side, so that neither a snapshot nor a slow store delays the watch:
//! `recorder.rs` passes the events to the rules of `etcdtool_backups::changes::follow`, `outbox.rs`
//! stores the files, and `jobs.rs` saves snapshots and applies the retention.

mod jobs;
mod metrics;
mod outbox;
mod recorder;
mod session;

use std::cell::Cell;
use std::sync::Arc;
use std::time::Duration;

use clap::Args;
use etcdtool_backups::Address;
use etcdtool_backups::catalog::Location;
use etcdtool_backups::changes::ChangeFolder;
use etcdtool_backups::changes::follow::Event;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, counted, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::metrics_server::{self, Server};
use tokio::sync::Notify;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::time::{sleep, timeout};

use self::jobs::{Job, run_jobs};
use self::metrics::{Metrics, Work};
use self::outbox::Outbox;
use self::recorder::Recorder;
use super::prune::KeepOptions;
use super::{create, in_thread};
use crate::commands::maintenance::snapshot::save::EncodingOptions;
use crate::settings::context::Context;
use crate::settings::options::{location, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup follow /var/backups/etcd --keep-daily 7
  etcdtool backup follow s3://backups/etcd --keep-daily 7 --compress \\
    --encrypt-to \"$(age-keygen -y key.txt)\"
  etcdtool backup follow s3://backups/etcd --keep-weekly 8 --keep-changes 168h
  etcdtool backup follow /var/backups/etcd --metrics-addr :9379

It runs until it gets a signal, and waits indefinitely for an unreachable cluster or store.
'backup restore' and all commands with --at can use any second in the periods that 'backup status'
shows. The command saves a snapshot at startup, after a gap, and after users change. It also saves
one within 30 intervals if a file that it depends on is missing, or 'backup check' found it damaged.";

/// After a signal, how long to wait for the cluster to confirm the last changes.
const LAST_POSITION: Duration = Duration::from_secs(2);
/// After a signal, how long to wait for the last changes to be stored.
const LAST_WRITES: Duration = Duration::from_secs(10);
const FIRST_PAUSE: Duration = Duration::from_millis(250);
/// The longest backoff after the watch or the store fails.
const PAUSE: Duration = Duration::from_secs(4);

/// Continuously save snapshots and changes, to restore to any second
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct FollowArgs {
    /// Directory for the backups, s3://BUCKET/PATH or az://CONTAINER/PATH
    #[arg(value_name = "LOCATION", value_parser = location(), value_hint = clap::ValueHint::AnyPath)]
    location: Address,
    /// Save the changes every DURATION
    #[arg(long, value_name = "DURATION", default_value = "10s", value_parser = interval)]
    interval: Duration,
    /// Save a snapshot every DURATION
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = positive)]
    snapshot_interval: Duration,
    /// Serve Prometheus metrics and /livez here; without a host, on 127.0.0.1
    #[arg(long, value_name = "[HOST]:PORT")]
    metrics_addr: Option<metrics_server::Address>,
    #[command(flatten)]
    encoding: EncodingOptions,
    #[command(flatten)]
    keep: KeepOptions,
    /// Save without encryption even if the last backups are encrypted
    #[arg(long)]
    force: bool,
}

fn interval(text: &str) -> std::result::Result<Duration, String> {
    let allowed = Duration::from_millis(100)..=Duration::from_mins(1);
    let interval = positive(text)?;
    if !allowed.contains(&interval) {
        return Err("expected a duration from 100ms to 1m".to_owned());
    }
    Ok(interval)
}

/// The state that the three loops share.
struct Follower<'a> {
    args: &'a FollowArgs,
    cx: &'a Context,
    jobs: UnboundedSender<Job>,
    /// Whether a snapshot and a change file that refers to it have been stored.
    has_worked: Cell<bool>,
    /// Notifies the recorder that a signal has arrived.
    stop: Notify,
    metrics: Arc<Metrics>,
}

pub(super) async fn run(args: &FollowArgs, cx: &Context) -> Result<Outcome> {
    let encoding = args.encoding.encoding(cx.environment())?;
    let mut signals = Signals::for_command()?;
    let location = create::open(&args.location, cx)?;
    cx.storage().warn_if_expiring(&args.location);
    let server = match &args.metrics_addr {
        Some(address) => Some(Server::bind(address).await?),
        None => None,
    };

    let (jobs, waiting) = unbounded_channel();
    let (report, results) = unbounded_channel();
    let follower = Follower {
        args,
        cx,
        jobs,
        has_worked: Cell::new(false),
        stop: Notify::new(),
        metrics: Arc::new(Metrics::new()),
    };
    let outbox = Outbox::default();
    let mut recorder = Recorder::new(&follower, &outbox, encoding, results);

    let mut storing = Box::pin(outbox.store_all(&follower, location));
    let mut recording = Box::pin(recorder.run());
    let signal = tokio::select! {
        ended = &mut recording => return ended.map(|()| Outcome::DONE),
        error = Box::pin(run_jobs(&follower, waiting, report)) => return Err(error),
        never = follower.serve(server) => never,
        error = &mut storing => return Err(error),
        signal = signals.next() => signal,
    };

    // Let the recorder confirm a final position, because otherwise the last interval would count as
    // a gap.
    follower.stop.notify_one();
    if let Ok(Err(error)) = timeout(LAST_POSITION, recording).await {
        cx.reporter().warn_always(&error.to_string());
    }

    recorder.handle(Event::Stalled)?;
    tokio::select! {
        _ = timeout(LAST_WRITES, outbox.emptied()) => {}
        _ = storing => {}
        _ = signals.next() => {}
    }
    if outbox.waiting() > 0 {
        let files = counted(outbox.waiting(), "change file", "change files");
        cx.reporter().warn_always(&format!(
            "{files} could not be stored; the next run will read those changes again, unless they have been compacted by then"
        ));
    }
    Err(signal.into())
}

impl Follower<'_> {
    async fn serve(&self, server: Option<Server>) -> ! {
        let Some(server) = server else { std::future::pending().await };
        self.cx.reporter().status(&format!("serving metrics at {}", server.url()));
        let metrics = Arc::clone(&self.metrics);
        server.serve(move || metrics.text()).await
    }

    /// Opens the location with a new client, so that the credentials are read again.
    fn location(&self) -> Result<Location> {
        Location::new(&self.args.location, &self.cx.storage())
    }

    async fn in_folder<T: Send + 'static>(
        location: &Location,
        work: impl FnOnce(ChangeFolder) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        in_thread(location, |location| work(ChangeFolder::of(location))).await
    }

    fn request(&self, job: Job) {
        // Sending fails only after a signal, when no more jobs should start.
        let _ = self.jobs.send(job);
    }
}

/// The failures of one kind of work since its last success.
struct Failures<'a> {
    work: Work,
    pause: Duration,
    longest_pause: Duration,
    last_reason: Option<String>,
    follower: &'a Follower<'a>,
}

impl<'a> Failures<'a> {
    fn new(work: Work, longest_pause: Duration, follower: &'a Follower<'a>) -> Self {
        Self { work, pause: FIRST_PAUSE, longest_pause, last_reason: None, follower }
    }

    /// Logs a failure and backs off. Usage errors and refusals are fatal until the first backup is
    /// stored; after that they are retried, because the credentials may be about to be renewed.
    async fn pause_after(&mut self, error: Error) -> Result<()> {
        let is_lasting =
            matches!(error.kind(), Kind::Usage | Kind::Refused) || error.is(ServerError::Kine);
        if is_lasting && !self.follower.has_worked.get() {
            return Err(error);
        }
        self.add(&error);
        sleep(self.pause).await;
        self.pause = (self.pause * 2).min(self.longest_pause);
        Ok(())
    }

    /// Warns, unless the last failure had the same reason.
    fn add(&mut self, error: &Error) {
        self.follower.metrics.progress().add_failure(self.work);
        if self.last_reason.replace(error.reason()) != Some(error.reason()) {
            let warning = format!("{} failed and will be retried: {error}", self.work);
            let warning = match error.hint_message() {
                // Add the hint, because a retry alone does not fix refused credentials.
                Some(hint) if error.kind() == Kind::Refused => message!("{warning}; {}", hint),
                _ => warning.into(),
            };
            self.follower.cx.reporter().warn_always(&warning);
            if error.is_about_tls_or_login() {
                self.follower.cx.warn_of_foreign_variables();
            }
        }
    }

    fn end(&mut self) {
        self.pause = FIRST_PAUSE;
        if self.last_reason.take().is_some() {
            self.follower.cx.reporter().status(&format!("{} is working again", self.work));
        }
    }
}
