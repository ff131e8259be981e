//! `mirror`: keeps a copy of keys in another cluster, across restarts.

pub(crate) mod destination;
mod handshakes;
pub mod output;
pub(crate) mod progress;

use std::ffi::OsString;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Args, ValueEnum};
use etcdtool_client::base::golang::duration;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result, is_transient};
use etcdtool_keys::metrics_server::{Address, Server};
use etcdtool_keys::mirror::{
    CHECKPOINT_PREFIX, CheckpointFile, CheckpointLocation, ContinuousMirror, Differences,
    LeaseHandling, MirrorOptions, SharedStats,
};
use etcdtool_keys::{PrefixRewrite, retry_unreachable};

use self::handshakes::FailedHandshakes;
use self::output::{MirrorOutput, Mirroring};
use self::progress::show_until_end;
use super::shared::expiry;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, DestinationOptions, GuardOptions, Ttl, bytes_of};

pub(super) use self::destination::{
    connect, connect_with, is_same_cluster, require_one_destination,
};

const EXAMPLES: &str = "\
Examples:
  etcdtool mirror http://backup:2379   # all keys, continuously
  etcdtool mirror --prefix app/ --dest-prefix copy/ b1:2379,b2:2379
  etcdtool mirror --prefix app/ --prune --dry-run backup:2379   # count them
  etcdtool mirror --prefix app/ --prune --once backup:2379   # copy, then exit
  etcdtool mirror --metrics-addr :9090 backup:2379   # with Prometheus metrics

It writes the keys that differ, then follows the source. The checkpoint is written at the
destination, in the same transactions as the keys, so a restarted mirror resumes without repeating
changes. It waits indefinitely for an unreachable cluster. The copy of a key with a lease expires
within one TTL after the mirror has stopped. Stop the mirror when you fail over.";

/// The default of `--lease-ttl`, in seconds. It lets the copies outlast a restart of the mirror.
const DEFAULT_LEASE_TTL: i64 = 60;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum LeaseChoice {
    /// Each lease gets a counterpart at the destination, which the mirror renews
    Keep,
    /// The copies have no lease, and never expire after the mirror has stopped
    Drop,
}

/// Keep a copy of keys in another cluster, across restarts
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct MirrorArgs {
    /// Destination cluster: a context, or endpoints separated by commas
    #[arg(add = Candidates::Contexts)]
    destination: String,
    /// Mirror only keys with PREFIX [default: all keys]
    #[arg(
        long,
        value_name = "PREFIX",
        default_value = "",
        hide_default_value = true,
        add = Candidates::Keys
    )]
    prefix: OsString,
    /// Prefix at the destination, instead of --prefix
    #[arg(long, value_name = "PREFIX")]
    dest_prefix: Option<OsString>,
    /// Exit once the destination has the source's state as of the start
    ///
    /// Exit code 3 if TLS fails for 20 seconds. In a cron job, add --give-up-after.
    #[arg(long)]
    pub(crate) once: bool,
    /// Delete keys found only at the destination; compares all keys on each start
    #[arg(long)]
    prune: bool,
    /// Go ahead even if the direction, the source or a prefix looks wrong
    #[arg(long)]
    force: bool,
    /// What to do with the keys' leases
    #[arg(long, value_name = "WHAT", value_enum, default_value = "keep")]
    leases: LeaseChoice,
    /// Minimum TTL of the leases at the destination [default: 60s]
    ///
    /// In a cron job, it must be longer than the time between two runs.
    #[arg(long, value_name = "TTL")]
    lease_ttl: Option<Ttl>,
    /// Maximum number of changes per transaction [default: the destination's limit]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    max_changes: Option<u32>,
    /// Checkpoint key at the destination [default: one under __etcdtool/mirror/]
    ///
    /// It must not be under the mirrored prefix.
    #[arg(long, value_name = "KEY")]
    checkpoint_key: Option<OsString>,
    /// Local file for the checkpoint, instead of a key at the destination
    #[arg(long, value_name = "FILE", conflicts_with = "checkpoint_key", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    checkpoint_file: Option<PathBuf>,
    /// Exit after DURATION without any reachable member [default: never]
    #[arg(long, value_name = "DURATION", value_parser = duration::parse_time)]
    give_up_after: Option<Duration>,
    /// Serve Prometheus metrics at this address; without a host, on 127.0.0.1
    #[arg(long, value_name = "[HOST]:PORT", conflicts_with = "dry_run")]
    metrics_addr: Option<Address>,
    #[command(flatten)]
    guard: GuardOptions,
    #[command(flatten)]
    destination_options: DestinationOptions,
}

impl MirrorArgs {
    fn lease_handling(&self) -> Result<LeaseHandling> {
        match (self.leases, &self.lease_ttl) {
            (LeaseChoice::Keep, None) => Ok(LeaseHandling::Keep { min_ttl: DEFAULT_LEASE_TTL }),
            (LeaseChoice::Keep, Some(ttl)) => Ok(LeaseHandling::Keep { min_ttl: ttl.seconds()? }),
            (LeaseChoice::Drop, None) => Ok(LeaseHandling::Drop),
            (LeaseChoice::Drop, Some(_)) => {
                Err(Error::usage("--lease-ttl has no effect with --leases drop")
                    .hint("remove one of the two flags"))
            }
        }
    }

    fn plan(&self) -> Result<MirrorOptions> {
        let leases = self.lease_handling()?;
        let prefix = bytes_of(&self.prefix);
        let to = self.dest_prefix.as_ref().map(bytes_of).unwrap_or_else(|| prefix.clone());
        let checkpoint_key = self.checkpoint_key.as_ref().map(bytes_of);
        let checkpoint = match (&checkpoint_key, &self.checkpoint_file) {
            (Some(key), _) => CheckpointLocation::Key(key.clone()),
            (None, Some(file)) if self.guard.dry_run => {
                CheckpointLocation::File(Arc::new(CheckpointFile::read_only(file)))
            }
            (None, Some(file)) => CheckpointLocation::File(Arc::new(CheckpointFile::open(file)?)),
            (None, None) => CheckpointLocation::DefaultKey,
        };
        let is_mirrored = |key: &[u8]| key.starts_with(&to) && !key.starts_with(CHECKPOINT_PREFIX);
        if let Some(key) = &checkpoint_key
            && (key.is_empty() || is_mirrored(key))
        {
            return Err(Error::usage("the checkpoint key is one of the mirrored keys")
                .hint("use a --checkpoint-key outside the prefix at the destination"));
        }

        let retry_policy = if self.guard.dry_run {
            RetryPolicy::NEVER
        } else {
            RetryPolicy::Native { give_up_after: self.give_up_after }
        };
        Ok(MirrorOptions {
            rewrite: PrefixRewrite::new(prefix, to),
            prune: self.prune,
            force: self.force,
            once: self.once,
            leases,
            checkpoint,
            max_changes: self.max_changes.map(|most| most as usize),
            retry_policy,
        })
    }
}

pub async fn run(args: &MirrorArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let flags = &args.destination_options;
    let environment = cx.environment();
    flags.warn_of_visible_password(cx.reporter());
    let settings =
        cx.settings().named_destination(&args.destination, flags, environment, cx.reporter())?;

    let counts = Arc::new(SharedStats::default());
    let plan = args.plan()?;
    git_bash::warn_if_converted(plan.rewrite.to(), cx);
    let metrics = match &args.metrics_addr {
        Some(address) => Some(Server::bind(address).await?),
        None => None,
    };

    let destination = connect(settings, cx).await?;
    let source = cx.endless_connection();
    check(&source, &destination, &plan, args, cx).await?;

    let mirror = ContinuousMirror {
        source,
        destination: destination.clone(),
        options: plan,
        stats: Arc::clone(&counts),
        reporter: cx.reporter().clone(),
    };

    if args.guard.dry_run {
        printer.check::<Differences>()?;
        match mirror.wrong_direction().await {
            Ok(Some(refusal)) => refusal.unless_forced(args.force, cx.reporter())?,
            Ok(None) => {}
            // Only warn, because a run would wait for the cluster instead of failing.
            Err(error) => {
                let check = "a mirror is running in the opposite direction";
                cx.reporter().warn_of_failed_check(check, &error);
            }
        }
        let differences = mirror.preview().await?;
        expiry::report(&differences.lease_changes, cx);
        printer.print(&differences)?;
        if differences.extra > 0 {
            // A running mirror repeats each deletion of the source, even of a key that it has never
            // copied.
            let bound = if args.once || args.prune { "" } else { "at least " };
            let deleted = counted(differences.removed, "key", "keys");
            let extra = counted(differences.extra, "key exists", "keys exist");
            cx.reporter()
                .status(&format!("would delete {bound}{deleted}; {extra} only at the destination"));
        }
        mirror.refuse_missed_deletions(&differences)?;
        return Ok(Outcome::DONE);
    }

    let show = printer.stream::<MirrorOutput>()?;
    if let Some(refusal) = mirror.wrong_direction().await? {
        refusal.unless_forced(args.force, cx.reporter())?;
    }
    destination.confirm("mirroring").await?;
    if cx.must_ask(args.guard) {
        ask(&mirror, cx).await?;
    }

    cx.reporter().status(&format!("mirroring to {}", args.destination));
    let mut differences = Differences::default();
    let work = Box::pin(async {
        tokio::select! {
            ended = mirror.run() => ended.map(|found| differences = found),
            error = handshakes::lasting_error(&mirror, args.give_up_after), if args.once => Err(error),
        }
    });
    let shown = show_until_end(work, &counts, show, Mirroring::Continuous, cx);

    let outcome = match metrics {
        None => shown.await?,
        Some(metrics) => {
            cx.reporter().status(&format!("metrics are at {}", metrics.url()));
            let counts = Arc::clone(&counts);
            tokio::select! {
                outcome = shown => outcome?,
                never = metrics.serve(move || counts.metrics()) => never,
            }
        }
    };
    mirror.refuse_missed_deletions(&differences)?;
    Ok(outcome)
}

/// Asks before the first start overwrites more than one key, and before --prune deletes keys.
async fn ask(mirror: &ContinuousMirror, cx: &Context) -> Result<()> {
    let prune = mirror.options.prune;
    let is_first_start = !mirror.is_started().await?;
    if !prune && !is_first_start {
        return Ok(());
    }

    mirror.record_restored_source().await?;
    let Differences { changed, extra, lease_changes, .. } = mirror.preview().await?;
    let overwrites = is_first_start && changed > 1;
    let deletes = prune && extra > 0;
    if overwrites || deletes {
        expiry::report(&lease_changes, cx);
    }
    if overwrites {
        cx.agree(&format!("Overwrite {changed} keys at the destination?"))?;
    }
    if deletes {
        let keys = counted(extra, "key", "keys");
        cx.agree(&format!("Delete {keys} found only at the destination?"))?;
    }
    Ok(())
}

/// Waits for both clusters, and checks that the mirror would not read its own copies. An untrusted
/// certificate is an error only here, because later it is probably just being renewed.
async fn check(
    source: &Connection,
    destination: &Connection,
    plan: &MirrorOptions,
    args: &MirrorArgs,
    cx: &Context,
) -> Result<()> {
    let is_dry_run = args.guard.dry_run;
    let mut is_reported = false;
    let mut handshakes = FailedHandshakes::new(args.give_up_after);
    let checked = retry_unreachable(source, plan.retry_policy, async || {
        let source = source.with_command_timeout();
        let destination = destination.with_command_timeout();
        destination::require_one_destination(&destination).await?;
        match is_same_cluster(&source, &destination, &plan.rewrite).await {
            Err(error) if args.once && handshakes.is_lasting(Some(&error)) => Ok(Err(error)),
            Err(error) if is_transient(&error) => {
                if !is_dry_run && !is_reported {
                    is_reported = true;
                    let message = error.summary();
                    cx.reporter()
                        .status(&format!("waiting until both clusters respond: {message}"));
                }
                Err(error)
            }
            checked => Ok(checked),
        }
    });
    let is_one_cluster = checked.await??;

    if is_one_cluster && plan.rewrite.overlaps() {
        return Err(destination::loop_error());
    }
    Ok(())
}
