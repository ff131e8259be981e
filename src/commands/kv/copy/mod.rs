//! `copy`: copies keys to another prefix or cluster.

pub(super) mod names;
pub mod output;
mod slash;
pub mod source;

use std::ffi::OsString;

use clap::{Args, ValueEnum};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, Suggestion, Unit, counted};
use etcdtool_client::watch;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::copy_rename::{CopyOptions, CopyRequest, CopyStats, LeasePolicy, copy};
use etcdtool_keys::kubernetes::has_objects;
use etcdtool_keys::write::expiry::{DENIED_LEASE_HINT, RENAMED_WITH_LEASE};
use tokio_util::sync::CancellationToken;

use self::names::{NameOptions, select};
use self::output::{CopyOutput, Relocation};
use self::source::check_names;
use super::mirror::{connect, is_same_cluster, require_one_destination};
use super::shared::stoppable::{report_interruption, run_until_signal};
use super::shared::{OVERWRITE_HINT, expiry, kubernetes};
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, DestinationOptions, GuardOptions, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool copy jobs/ old-jobs/
  etcdtool copy jobs/ jobs/ --to staging --dry-run   # a context or endpoints
  etcdtool copy jobs/ backup/jobs/ --if-absent
  etcdtool copy config config.bak --exact            # one key

All keys are read at one revision. Keys that already have the same value and lease at the
destination are skipped, so you can finish an interrupted copy by running it again. Other keys at
the destination are kept. Exit code 8 means that the outcome of the last writes is unknown; use
--dry-run to count the remaining keys. If other clients write keys during the confirmation prompt,
those keys are kept, and the exit code is 5.

Within a cluster without authentication, a copy shares the original's lease. Otherwise, keys with
a lease are left out, and the exit code is 5, unless you pass --skip-leased or --leases.";

/// The folder in which a Kubernetes API server stores its objects by default.
const REGISTRY: &[u8] = b"/registry/";

/// Copy keys to another prefix or cluster
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CopyArgs {
    /// Prefix of the keys to copy
    #[arg(value_name = "SRC_PREFIX", add = Candidates::Keys)]
    source: OsString,
    /// Prefix of the copies
    #[arg(value_name = "DST_PREFIX", add = Candidates::Keys)]
    destination: OsString,
    /// Destination: a context, or endpoints separated by commas [default: this cluster]
    #[arg(long, value_name = "CONTEXT|ENDPOINTS", add = Candidates::Contexts)]
    to: Option<String>,
    #[command(flatten)]
    names: NameOptions,
    /// Skip keys that already exist
    #[arg(long)]
    if_absent: bool,
    /// Skip source keys that have a lease
    #[arg(long, conflicts_with = "leases")]
    skip_leased: bool,
    /// What to do with leases
    #[arg(long, value_name = "WHAT", value_enum)]
    leases: Option<LeaseChoice>,
    #[command(flatten)]
    guard: GuardOptions,
    #[command(flatten)]
    destination_options: DestinationOptions,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum LeaseChoice {
    /// Share the lease; with authentication, its owner must be able to write the copy
    Keep,
    /// Write copies that never expire
    Drop,
}

impl CopyArgs {
    fn leased(&self) -> LeasePolicy {
        match self.leases {
            Some(LeaseChoice::Drop) => LeasePolicy::Drop,
            Some(LeaseChoice::Keep) => LeasePolicy::Keep,
            None if self.skip_leased => LeasePolicy::Skip,
            None => LeasePolicy::KeepIfHarmless,
        }
    }

    fn rewrite(&self) -> PrefixRewrite {
        PrefixRewrite::new(bytes_of(&self.source), bytes_of(&self.destination))
    }

    /// This command without its two names, for a suggestion.
    fn without_names(&self) -> Suggestion {
        let command = Suggestion::on_cluster("copy")
            .words(if self.if_absent { "--if-absent" } else { "" })
            .words(if self.skip_leased { "--skip-leased" } else { "" })
            .words(match self.leases {
                Some(LeaseChoice::Keep) => "--leases keep",
                Some(LeaseChoice::Drop) => "--leases drop",
                None => "",
            })
            .words(if self.guard.dry_run { "--dry-run" } else { "" });
        match &self.to {
            Some(to) => self.destination_options.add_to(command.words("--to").arg(to)),
            None => command,
        }
    }

    async fn request(&self, cx: &Context) -> Result<CopyRequest> {
        let rewrite = self.rewrite();
        let source = cx.endless_connection();
        let (destination, is_one_cluster) = match &self.to {
            Some(to) => {
                let settings = cx.settings();
                let flags = &self.destination_options;
                flags.warn_of_visible_password(cx.reporter());
                let settings =
                    settings.named_destination(to, flags, cx.environment(), cx.reporter())?;
                let destination = connect(settings, cx).await?;
                require_one_destination(&destination).await?;
                let is_one = is_same_cluster(&source, &destination, &rewrite).await?;
                (destination, is_one)
            }
            None => {
                if let Some(flag) = self.destination_options.first_given() {
                    let hint = "specify the destination with --to; without it, the copies are written to this cluster";
                    return Err(
                        Error::usage(format!("{flag} has no effect without --to")).hint(hint)
                    );
                }
                (source.clone(), true)
            }
        };

        check_names(&rewrite, self.names.exact, is_one_cluster)
            .map_err(|error| error.hint("--to points to the source cluster"))?;
        Ok(CopyRequest {
            source,
            destination,
            is_one_cluster,
            leased: self.leased(),
            rewrite,
            is_exact: self.names.exact,
            timeout: cx.command_timeout(),
        })
    }
}

pub async fn run(args: &CopyArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CopyOutput>()?;
    git_bash::warn_if_converted(&bytes_of(&args.destination), cx);
    check_names(&args.rewrite(), args.names.exact, args.to.is_none())?;

    let mut request = args.request(cx).await?;
    let is_dry = args.guard.dry_run;
    let total = select(&mut request, args.names, args.without_names(), cx).await?;

    let stop = CancellationToken::new();
    let may_prompt = !is_dry && cx.must_ask(args.guard) && !args.if_absent;
    let mut confirmed_at = None;
    if may_prompt {
        confirmed_at = ask(args, &request, total, &stop, cx).await?;
    } else {
        if !args.if_absent && may_have_objects(&request).await {
            count_first(args, &request, total, &stop, cx).await?;
        }
        if !is_dry {
            request.destination.confirm("copying").await?;
        }
    }

    let work = async {
        let pass = Pass { if_absent: args.if_absent, confirmed_at, is_dry_run: is_dry };
        let (revision, counts) = copy_or_count(&request, pass, total, &stop, cx).await?;
        // Only warn of objects that were not found in advance, because they are replaced already.
        kubernetes::refuse(&counts.broken_objects, true, cx)?;
        if is_dry {
            expiry::report(&counts.lease_changes, cx);
        }

        let is_complete = !stop.is_cancelled();
        let answer = CopyOutput {
            what: Relocation::Copy,
            dry_run: is_dry,
            complete: is_complete,
            revision,
            counts,
        };
        printer.print(&answer)?;
        if !is_complete {
            report_interruption(answer.counts.done(), Some(total), "copied", cx);
        }
        if let Err(error) = check_refused(&answer.counts) {
            let has_lease = answer.counts.has_denied_lease;
            return Err(if has_lease { error.hint(DENIED_LEASE_HINT) } else { error });
        }
        if confirmed_at.is_some() && answer.counts.unmet > 0 {
            return Err(written_meanwhile(answer.counts.unmet));
        }
        if is_complete && answer.counts.left_out > 0 && !args.skip_leased {
            return Err(left_out(answer.counts.left_out, request.is_one_cluster));
        }
        Ok(())
    };

    if is_dry {
        return work.await.map(|()| Outcome::DONE);
    }
    run_until_signal(Box::pin(work), &stop, cx).await
}

/// Whether the destination's folder holds Kubernetes objects. Only then is it worth reading all
/// keys twice.
async fn may_have_objects(request: &CopyRequest) -> bool {
    let to = request.rewrite.to();
    let folder = if REGISTRY.starts_with(to) { REGISTRY } else { to };
    // After a failure, compare the keys anyway, which reports the error if it lasts.
    folder.starts_with(b"/") && has_objects(&request.destination, folder).await.unwrap_or(true)
}

/// Compares the keys without writing, and refuses to replace Kubernetes objects with other data.
async fn count_first(
    args: &CopyArgs,
    request: &CopyRequest,
    total: u64,
    stop: &CancellationToken,
    cx: &Context,
) -> Result<CopyStats> {
    let counting = Pass { if_absent: false, confirmed_at: None, is_dry_run: true };
    let (_, counts) = copy_or_count(request, counting, total, stop, cx).await?;
    kubernetes::refuse(&counts.broken_objects, args.names.force, cx)?;
    Ok(counts)
}

/// Asks before overwriting more than one key, or replacing a Kubernetes object with other data.
/// After a y/N prompt, returns the destination's revision from before the count, so that later
/// writes are kept.
async fn ask(
    args: &CopyArgs,
    request: &CopyRequest,
    total: u64,
    stop: &CancellationToken,
    cx: &Context,
) -> Result<Option<i64>> {
    let range = request.destination_keys();
    let before = watch::now(&request.destination.with_command_timeout(), &range).await?;
    let counts = count_first(args, request, total, stop, cx).await?;

    let is_harmful = counts.changed > 1 || counts.broken_objects.count() > 0;
    if is_harmful {
        expiry::report(&counts.lease_changes, cx);
    }
    request.destination.confirm("copying").await?;
    if is_harmful {
        let keys = counted(counts.changed, "key", "keys");
        cx.agree(&format!("Overwrite {keys}?"))?;
    }
    Ok(is_harmful.then_some(before.revision))
}

fn left_out(keys: u64, is_one_cluster: bool) -> Error {
    let keys = counted(keys, "key", "keys");
    if is_one_cluster {
        let message = format!("left out {keys} {RENAMED_WITH_LEASE}");
        return Error::new(Kind::ConditionNotMet, message).hint(
            "add --skip-leased to accept this, --leases keep to share the lease anyway, or --leases drop to write copies that never expire",
        );
    }
    let message = format!("left out {keys} whose lease does not exist in the other cluster");
    Error::new(Kind::ConditionNotMet, message).with_reason(Reason::LeaseNotFound).hint(
        "add --skip-leased to accept this, or --leases drop to write copies that never expire",
    )
}

fn written_meanwhile(keys: u64) -> Error {
    let keys = counted(keys, "key", "keys");
    let message = format!("kept {keys} that another client wrote after the comparison began");
    Error::new(Kind::ConditionNotMet, message).hint(OVERWRITE_HINT)
}

/// The settings of one pass over the keys, as in [`CopyOptions`].
#[derive(Clone, Copy)]
struct Pass {
    if_absent: bool,
    confirmed_at: Option<i64>,
    is_dry_run: bool,
}

async fn copy_or_count(
    request: &CopyRequest,
    pass: Pass,
    total: u64,
    stop: &CancellationToken,
    cx: &Context,
) -> Result<(i64, CopyStats)> {
    let Pass { if_absent, confirmed_at, is_dry_run } = pass;
    let action = if is_dry_run { "comparing" } else { "copying" };
    let progress = cx.reporter().progress(action, Some(total), Unit::Items);
    let options = CopyOptions { if_absent, confirmed_at, is_dry_run, stop, progress: &progress };
    copy(request, options).await.map_err(|error| name_side(error, request))
}

/// Says whether the source or the destination has failed, if the copy goes to another cluster.
fn name_side(error: Error, request: &CopyRequest) -> Error {
    let has_failed = |side: &Connection| {
        let list = side.endpoint_list();
        let mut endpoints = error.causes().iter().filter_map(|it| it.endpoint.as_deref());
        endpoints.any(|endpoint| list.split(',').any(|it| it.trim() == endpoint))
    };
    match (has_failed(&request.source), has_failed(&request.destination)) {
        (true, false) => error.about("at the source"),
        (false, true) => error.about("at the destination"),
        _ => error,
    }
}

/// Fails if the cluster refused keys.
pub(super) fn check_refused(counts: &CopyStats) -> Result<()> {
    match &counts.refusal {
        None => Ok(()),
        Some(first) => {
            let refused = counted(counts.refused, "key was", "keys were");
            let message = format!("{refused} refused; any other keys were written");
            Err(Error::new(first.kind(), message).because(first))
        }
    }
}
