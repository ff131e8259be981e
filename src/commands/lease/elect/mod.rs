//! `elect`: campaigns in an election, or shows its leader.

pub mod observe;

use std::ffi::OsString;

use clap::{Args, ValueHint};
use etcdtool_client::base::Outcome;
use etcdtool_client::concurrency::DEFAULT_TTL;
use etcdtool_client::{Error, Result};

use super::lock::claim::{Claim, ClaimKind, ClaimOptions};
use super::lock::subcommand::confirm_election;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of, ttl_seconds};

const EXAMPLES: &str = "\
Examples:
  etcdtool elect primary db-1:5432 --exec ./serve   # runs while db-1 leads
  etcdtool elect primary --leader   # exit code 4 if there is none
  etcdtool elect primary --listen -o jsonl
  etcdtool elect primary db-1:5433 --proclaim   # in ./serve: a new value

Put --exec last: everything after it is the command, which gets ETCD_LOCK_KEY and ETCD_LOCK_REV in
its environment. If the leadership is lost, the command is terminated and the exit code is 8.";

/// Campaign in an election, or show its leader
///
/// Once elected, it prints its key and proposal, and remains the leader until it receives a signal.
/// Other clients that use etcd's election recipe, such as etcdctl, compete in the same election.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ElectArgs {
    /// Name of the election
    #[arg(value_name = "NAME", add = Candidates::Locks)]
    pub(crate) name: OsString,
    /// Value that other clients can read, such as an address
    #[arg(value_name = "PROPOSAL")]
    pub(crate) proposal: Option<OsString>,
    /// Print each new leader without campaigning
    #[arg(short, long)]
    pub(crate) listen: bool,
    /// Show the current leader; exit with code 4 if there is none
    #[arg(long, conflicts_with_all = ["proposal", "listen"])]
    leader: bool,
    /// Change the proposal; only from a command run by --exec
    #[arg(long, requires = "proposal", conflicts_with_all = ["listen", "leader"])]
    proclaim: bool,
    /// Run COMMAND while leading, and exit with its code
    #[arg(
        long,
        value_name = "COMMAND",
        num_args = 1..,
        value_hint = ValueHint::AnyPath,
        allow_hyphen_values = true,
        conflicts_with_all = ["listen", "leader", "proclaim"]
    )]
    pub(crate) exec: Vec<OsString>,
    /// Lease TTL in seconds, or as a duration such as 5m [default: 60]
    #[arg(long, value_name = "TTL", value_parser = ttl_seconds, default_value_t = DEFAULT_TTL, hide_default_value = true)]
    pub(crate) ttl: i64,
    /// Don't ask for confirmation
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    options: ClaimOptions,
}

pub async fn run(args: &ElectArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let name = bytes_of(&args.name);
    git_bash::warn_if_converted(&name, cx);
    match &args.proposal {
        None if args.leader => observe::leader(&name, cx, printer).await,
        None if args.listen => observe::listen(&name, cx, printer).await,
        None => Err(Error::usage("PROPOSAL is missing")
            .hint("add a PROPOSAL to campaign, or --leader or --listen to show the leader")),
        Some(_) if args.listen => Err(Error::usage("PROPOSAL cannot be used with --listen")),
        Some(proposal) if args.proclaim => {
            observe::proclaim(&name, &bytes_of(proposal), cx, printer).await
        }
        Some(proposal) => {
            if args.exec.is_empty() {
                confirm_election(&name, args.yes, cx)?;
            }

            let claim = Claim {
                cx,
                kind: ClaimKind::Leadership,
                name,
                value: bytes_of(proposal),
                ttl: args.ttl,
                wait: args.options.wait,
                command: match args.exec.split_first() {
                    // Accept a leading `--`, as in `lock NAME -- COMMAND`.
                    Some((separator, command)) if separator == "--" => command,
                    _ => &args.exec,
                },
                revision: |place| place.create_revision,
            };
            claim.run(printer).await
        }
    }
}
