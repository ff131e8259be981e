//! `lock`: holds a lock while a command runs, or until a signal.

pub mod claim;
pub mod detached;
mod holder;
pub mod status;
pub(super) mod subcommand;

use std::ffi::OsString;

use clap::{Args, ValueHint};
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::{Kind, Reason};

use self::claim::{Claim, ClaimKind, ClaimOptions};
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of, ttl_seconds};

const EXAMPLES: &str = "\
Examples:
  etcdtool lock backup -- pg_dump -f backup.sql shop   # exits with its code
  etcdtool lock --wait 0 backup -- ./backup   # exit code 5 if it is held
  etcdtool lock backup   # holds it until Ctrl-C
  etcdtool lock backup --status   # the holder and the waiting clients
  token=$(etcdtool lock deploy --detach --ttl 10m)
  etcdtool lock --renew $token
  etcdtool lock --release $token

COMMAND gets ETCD_LOCK_KEY and ETCD_LOCK_REV in its environment. If it calls etcdtool, that call
inherits the connection settings. If the lock is lost, COMMAND is terminated and the exit code is 8:
another client may hold the lock by then. With --fence $ETCD_LOCK_KEY, `put`, `del` and `txn` write
only while the lock is held.

To hold a lock across several commands, use --detach, which prints a token and leaves the lock held
for its TTL. --renew and --release exit with code 4 if the lock is no longer held.";

/// The default TTL in seconds, the same as etcdctl's.
const TTL: i64 = 10;

/// Hold a lock while a command runs
///
/// Without a COMMAND, it prints the lock's key and holds the lock until it receives a signal. Other
/// clients that use etcd's lock recipe, such as etcdctl, compete for the same lock.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct LockArgs {
    /// Name of the lock, or its token for --renew and --release
    #[arg(value_name = "NAME", add = Candidates::Locks)]
    pub(crate) name: OsString,
    /// Run COMMAND while the lock is held; write -- before a command with flags
    #[arg(value_name = "COMMAND", value_hint = ValueHint::AnyPath)]
    pub(crate) command: Vec<OsString>,
    /// Lease TTL in seconds, or as a duration such as 5m [default: 10]
    #[arg(long, value_name = "TTL", value_parser = ttl_seconds, default_value_t = TTL, hide_default_value = true)]
    pub(crate) ttl: i64,
    #[command(flatten)]
    options: ClaimOptions,
    /// Exit with N, from 0 to 255, instead of 5 if --wait expires
    ///
    /// With 0 and --quiet, etcdtool prints nothing if the lock is held, so cron sends no mail. A
    /// key without a lease is still reported, because it blocks the lock forever.
    #[arg(long, value_name = "N", requires = "wait", conflicts_with_all = ["renew", "release", "status"])]
    conflict_exit_code: Option<u8>,
    /// Tell other clients who holds the lock [default: USER@HOST, pid N]
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["renew", "release", "status"])]
    holder: Option<String>,
    /// Print a token, and leave the lock held for --ttl, which is required
    #[arg(long, requires = "ttl", conflicts_with = "command")]
    detach: bool,
    /// Renew the TTL of a detached lock
    #[arg(long, conflicts_with_all = ["command", "ttl", "wait", "detach", "release"])]
    renew: bool,
    /// Release a detached lock, or break a stuck one
    ///
    /// To break a stuck lock, stop its holder, and pass the key that --status shows for it.
    /// See `etcdtool help leases` for the steps and the risks.
    #[arg(long, conflicts_with_all = ["command", "ttl", "wait", "detach"])]
    release: bool,
    /// Show the holder and the waiting clients; exit with code 4 if it is not held
    #[arg(long, alias = "list", conflicts_with_all = ["command", "ttl", "wait", "detach", "renew", "release"])]
    status: bool,
    /// Don't ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

pub async fn run(args: &LockArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let name = bytes_of(&args.name);
    git_bash::warn_if_converted(&name, cx);
    if args.status {
        return status::run(&name, cx, printer).await;
    }
    if args.renew {
        return printer.run(detached::renew(&name, cx)).await;
    }
    if args.release {
        return printer.run(detached::release(&name, cx)).await;
    }
    if !args.detach {
        subcommand::confirm_lock(&name, &args.command, args.yes, cx)?;
    }
    let claim = Claim {
        cx,
        kind: ClaimKind::Lock,
        name,
        value: holder::value(args.holder.as_deref(), args.detach),
        ttl: args.ttl,
        wait: args.options.wait,
        command: &args.command,
        revision: |place| place.revision,
    };
    let ended = if args.detach {
        detached::detach(&claim, printer).await
    } else {
        claim.run(printer).await
    };
    ended.map_err(|error| match error.reason_code() {
        // Another kind means that leaving the queue has failed, too, which a script must see.
        Some(Reason::LockHeld) if error.kind() == Kind::ConditionNotMet => {
            error.with_exit_code(args.conflict_exit_code)
        }
        _ => error,
    })
}
