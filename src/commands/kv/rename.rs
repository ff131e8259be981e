//! `rename`: moves keys to another prefix.

use std::ffi::OsString;

use clap::Args;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, Suggestion, Unit, counted, printable};
use etcdtool_client::{Error, Result};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::copy_rename::{
    CopyOptions, CopyRequest, CopyStats, LeasePolicy, RenamePreview, are_targets_unchanged,
    check_rename, preview_rename, rename_atomically, rename_one_by_one,
};
use tokio_util::sync::CancellationToken;

use super::copy::check_refused;
use super::copy::names::{NameOptions, select};
use super::copy::output::{CopyOutput, Relocation};
use super::copy::source::check_names;
use super::shared::stoppable::{report_interruption, run_until_signal};
use super::shared::{OVERWRITE_HINT, expiry, kubernetes};
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool rename jobs/ old-jobs/
  etcdtool rename jobs/ old-jobs/ --dry-run
  etcdtool rename jobs/ old-jobs/ --batched   # any number of keys
  etcdtool rename cfg/db cfg/store --exact    # one key

All keys are renamed in one transaction. If one of them changes meanwhile, nothing is renamed and
the exit code is 5. Values and leases are kept; revisions and versions start over. Keys created
under SRC_PREFIX while the command is running keep their names. With --batched, readers see some
keys under the old prefix and some under the new one; if it is interrupted, run it again to finish.
On a terminal, the command offers --batched if the keys do not fit into one transaction.";

const HINT: &str =
    "--batched uses several transactions; readers see both prefixes until it finishes";

/// Move keys to another prefix
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RenameArgs {
    /// Prefix of the keys to rename
    #[arg(value_name = "SRC_PREFIX", add = Candidates::Keys)]
    source: OsString,
    /// New prefix
    #[arg(value_name = "DST_PREFIX", add = Candidates::Keys)]
    destination: OsString,
    #[command(flatten)]
    names: NameOptions,
    /// Overwrite existing keys
    #[arg(long)]
    overwrite: bool,
    /// Rename the keys in several transactions instead of one
    #[arg(long)]
    batched: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

impl RenameArgs {
    /// This command without its two names, for a suggestion.
    fn without_names(&self) -> Suggestion {
        Suggestion::on_cluster("rename")
            .words(if self.overwrite { "--overwrite" } else { "" })
            .words(if self.batched { "--batched" } else { "" })
            .words(if self.guard.dry_run { "--dry-run" } else { "" })
    }

    fn request(&self, cx: &Context) -> Result<CopyRequest> {
        let rewrite = PrefixRewrite::new(bytes_of(&self.source), bytes_of(&self.destination));
        check_names(&rewrite, self.names.exact, true)?;
        let connection = cx.endless_connection();
        Ok(CopyRequest {
            source: connection.clone(),
            destination: connection,
            is_one_cluster: true,
            leased: LeasePolicy::Keep,
            rewrite,
            is_exact: self.names.exact,
            timeout: cx.command_timeout(),
        })
    }
}

pub async fn run(args: &RenameArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CopyOutput>()?;
    git_bash::warn_if_converted(&bytes_of(&args.destination), cx);

    let mut request = args.request(cx)?;
    let is_dry = args.guard.dry_run;
    let asks = !is_dry && cx.must_ask(args.guard);
    let total = select(&mut request, args.names, args.without_names(), cx).await?;

    let progress = cx.reporter().progress("reading", Some(total), Unit::Items);
    let preview = preview_rename(&request, &progress).await?;
    drop(progress);
    check_new_names(args, &preview)?;
    kubernetes::refuse(&preview.stats.broken_objects, args.names.force, cx)?;
    if is_dry {
        expiry::report(&preview.stats.lease_changes, cx);
    }

    let offers_batches = asks && !args.batched && is_too_large(args, &preview, &request).await;
    let is_harmless = preview.stats.all() <= 1 && preview.stats.broken_objects.count() == 0;
    let shows_prompt = offers_batches || asks && !is_harmless;
    if shows_prompt {
        ask(&preview, offers_batches, cx)?;
    }

    let mut answer = CopyOutput {
        what: Relocation::Rename,
        dry_run: is_dry,
        complete: true,
        revision: preview.revision,
        counts: preview.stats.clone(),
    };
    // After a prompt, keep the keys that another client has written at the new names meanwhile.
    let confirmed_at = shows_prompt.then_some(preview.revision);
    if !args.batched && !offers_batches {
        in_one_transaction(args, preview, shows_prompt, &request).await?;
    } else if !is_dry {
        request.destination.confirm("renaming").await?;
        let stop = CancellationToken::new();
        let work = async {
            let total = answer.counts.all();
            let renamed = one_by_one(args, &request, confirmed_at, total, &stop, cx).await?;
            (answer.revision, answer.counts) = renamed;
            answer.complete = !stop.is_cancelled();
            printer.print(&answer)?;
            if !answer.complete {
                report_interruption(answer.counts.done(), Some(total), "renamed", cx);
            }
            check_renamed(args, &answer.counts)
        };
        return run_until_signal(Box::pin(work), &stop, cx).await;
    }

    printer.print(&answer)?;
    Ok(Outcome::DONE)
}

async fn one_by_one(
    args: &RenameArgs,
    request: &CopyRequest,
    confirmed_at: Option<i64>,
    total: u64,
    stop: &CancellationToken,
    cx: &Context,
) -> Result<(i64, CopyStats)> {
    let progress = cx.reporter().progress("renaming", Some(total), Unit::Items);
    let options = CopyOptions {
        if_absent: !args.overwrite,
        confirmed_at,
        is_dry_run: false,
        stop,
        progress: &progress,
    };
    rename_one_by_one(request, options).await
}

fn check_renamed(args: &RenameArgs, counts: &CopyStats) -> Result<()> {
    check_refused(counts)?;
    if counts.unmet == 0 {
        return Ok(());
    }
    let error = changed(&format!("{} not renamed", counted(counts.unmet, "key was", "keys were")));
    if args.overwrite && counts.has_kept_later_write {
        return Err(error.hint(OVERWRITE_HINT));
    }
    Err(error)
}

fn check_new_names(args: &RenameArgs, preview: &RenamePreview) -> Result<()> {
    if args.overwrite {
        return Ok(());
    }
    let Some(first) = preview.first_existing.first() else {
        return Ok(());
    };
    let taken = preview.stats.changed + preview.stats.equal;
    let first = printable(first);
    let message = match taken {
        1 => format!("the new key '{first}' already exists"),
        _ => format!("{taken} of the new keys already exist; the first one is '{first}'"),
    };
    Err(Error::new(Kind::ConditionNotMet, message)
        .with_reason(Reason::AlreadyExists)
        .hint("use --overwrite to replace existing keys"))
}

/// Whether the keys are too many or too large for one transaction. Other errors are left for the
/// rename itself to report.
async fn is_too_large(args: &RenameArgs, preview: &RenamePreview, request: &CopyRequest) -> bool {
    let Some(copies) = &preview.copies else {
        return true;
    };
    let connection = request.destination.with_command_timeout();
    let checked = check_rename(&connection, copies, !args.overwrite).await;
    checked.is_err_and(|error| error.is_request_too_large())
}

fn ask(preview: &RenamePreview, offers_batches: bool, cx: &Context) -> Result<()> {
    let all = preview.stats.all();
    expiry::report(&preview.stats.lease_changes, cx);
    let some = preview.first_keys.iter().map(Vec::as_slice);
    cx.reporter().some_keys(some, usize::try_from(all).unwrap_or(usize::MAX));
    let keys = counted(all, "key", "keys");
    let overwriting = match preview.stats.changed {
        0 => String::new(),
        changed => format!(", overwriting {changed}"),
    };
    if !offers_batches {
        return cx.agree(&format!("Rename {keys}{overwriting}?"));
    }
    cx.reporter().line(&format!("The keys do not fit into one transaction.\n{HINT}."));
    cx.agree(&format!("Rename {keys} with --batched{overwriting}?"))
}

/// Renames the keys in one transaction. A dry run only asks the server to check that transaction.
async fn in_one_transaction(
    args: &RenameArgs,
    preview: RenamePreview,
    was_confirmed: bool,
    request: &CopyRequest,
) -> Result<()> {
    let copies = preview.copies.ok_or_else(|| {
        let keys = preview.stats.all();
        Error::failed(format!("{keys} keys are too many for one transaction")).hint(HINT)
    })?;
    if copies.is_empty() {
        return Ok(());
    }

    // With --overwrite, the transaction does not compare the new names, so that it holds twice as
    // many keys. Read them again, because another client may have written during the prompt.
    let checks_targets = !args.overwrite;
    if was_confirmed && !checks_targets && !are_targets_unchanged(request, &copies).await? {
        return Err(changed("nothing was renamed").hint(OVERWRITE_HINT));
    }

    let connection = request.destination.with_command_timeout();
    let renamed = if args.guard.dry_run {
        let checked = check_rename(&connection, &copies, checks_targets).await;
        checked.map(|()| true)
    } else {
        let renamed = rename_atomically(&connection, &copies, checks_targets).await;
        renamed.map(|answer| answer.succeeded)
    };
    match renamed {
        Ok(true) => Ok(()),
        Ok(false) => Err(changed("nothing was renamed")),
        Err(error) if error.is_request_too_large() => Err(Error::from(error).hint(HINT)),
        Err(error) => Err(error.into()),
    }
}

fn changed(result: &str) -> Error {
    let message =
        format!("{result}: a key has changed since it was read, or its new name is already taken");
    Error::new(Kind::ConditionNotMet, message).hint("run it again")
}
