//! `del`: deletes keys, after checks and prompts that prevent accidents.

mod batched;
pub(super) mod danger;
mod each;
mod list;
pub mod output;

use std::ffi::OsString;

use clap::Args;
use etcd_client::proto::{PbDeleteResponse, PbRangeResponse, PbTxnOpResponse, PbTxnResponse};
use etcd_client::{CompareOp, TxnOp};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{MAX_LISTED_KEYS, Outcome, counted};
use etcdtool_client::kv::{Compare, CompareTarget, DeleteRequest, GetRequest, KeyRange};
use etcdtool_client::rpc::{self, Rpc};
use etcdtool_client::{CallError, Connection, Error, Result};
use etcdtool_keys::{Scan, ScanOptions};

use self::danger::{Danger, Intent, find_danger};
use self::output::DelOutput;
use super::get::output::{GetOutput, GetStyle};
use super::get::show_list;
use super::shared::condition::{self, ConditionOptions, Conditional, run_if};
use super::shared::fence::FenceOptions;
use super::shared::missing;
use crate::commands::shared::git_bash;
use crate::commands::shared::lost_response;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, FilterOptions, GuardOptions, KeyRangeOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool del greeting
  etcdtool del jobs/ --prefix --dry-run    # show the keys, delete nothing
  etcdtool del --each jobs/1 jobs/7        # these keys, all or none
  cat keys.txt | etcdtool del --each -     # one key per line
  etcdtool del jobs/ --prefix --yes        # without confirmation
  etcdtool del jobs/ --prefix --batched    # many keys, on a busy cluster
  etcdtool del jobs/ --prefix --match 'jobs/*/tmp' --grep '^done'
  etcdtool del a f --range                 # a up to, not including, f
  etcdtool del leader --if-value $HOSTNAME # exit code 5 if another host leads

A deletion is one atomic request, which blocks all other writes to the cluster. With --batched,
--match or --grep, del reads the keys, deletes them in small transactions, and prints an undo
command. Keys that other clients create or change meanwhile are kept. If a key was changed, the exit
code is 5.";

/// Up to this many keys, a confirmed deletion checks that no key has changed since the prompt.
/// Above it, only the key count is compared, because comparing revisions makes the members read all
/// values.
const MAX_COMPARED: i64 = 1000;

/// An atomic deletion of more keys can hold up the cluster's other writes for a second or longer.
const LARGE_DELETION: usize = 100_000;
const BLOCKS_WRITES: &str = "all writes to the cluster will wait for this deletion; etcdtool del --batched uses small transactions";

/// Delete a key or a range of keys
///
/// Asks for confirmation on a terminal before deleting more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DelArgs {
    #[command(flatten)]
    pub(crate) keys: Option<KeyRangeOptions>,
    /// Delete these keys at once; - reads them from stdin
    ///
    /// With a lone -, each line of standard input is a key. Empty lines are skipped, and names are
    /// never trimmed. About 4,000 keys fit into one transaction; for more, add --batched.
    #[arg(long, value_name = "KEY", num_args = 1.., add = Candidates::Keys,
        conflicts_with_all = ["key", "range_end", "prefix", "from_key", "range", "all", "glob", "grep", "if_value", "if_mod_rev"])]
    each: Vec<OsString>,
    /// With --each -, read keys that end with a NUL byte, not a newline
    #[arg(short = '0', long)]
    null: bool,
    /// Show the deleted keys and values
    #[arg(long)]
    prev_kv: bool,
    /// Accept RANGE_END: without this flag, a second key is an error
    #[arg(long)]
    pub(crate) range: bool,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    conditions: ConditionOptions,
    #[command(flatten)]
    guard: GuardOptions,
    /// Allow deleting every key in the store
    #[arg(long)]
    all: bool,
    /// Delete the keys in many small transactions instead of one
    #[arg(long)]
    batched: bool,
}

impl DelArgs {
    /// The request for a key or a range. With `--each`, it selects no key.
    pub fn request(&self) -> DeleteRequest {
        let range = self.keys.as_ref().map(KeyRangeOptions::range).unwrap_or_default();
        DeleteRequest { range, prev_kv: self.prev_kv }
    }

    pub fn is_for_one_key(&self) -> bool {
        self.each.is_empty() && self.request().range.is_single()
    }

    /// Whether the keys are read first, and then deleted in several transactions.
    fn is_batched(&self) -> bool {
        self.batched || !self.filter.is_empty()
    }

    /// Why this deletion probably removes more than was meant.
    pub(super) fn danger(&self) -> Option<Danger> {
        let has_end = self.keys.as_ref().is_some_and(|keys| keys.range_end.is_some());
        let intent = Intent {
            has_bare_end: has_end && !self.range,
            allows_all: self.all || !self.filter.accepts_all(),
        };
        find_danger(&self.request(), intent)
    }

    /// The first given flag that has no effect inside a transaction. The patterns have no `..`, so
    /// that a new flag does not compile until it is either listed here or used by `request`.
    pub fn flag_without_effect_in_txn(&self) -> Option<&'static str> {
        let Self {
            keys,
            each,
            null,
            prev_kv: _,
            range: _,
            filter,
            conditions,
            guard,
            all,
            batched,
        } = self;
        let (Some(KeyRangeOptions { key: _, range_end: _, prefix: _, from_key: _ }) | None) = keys;
        let ConditionOptions { if_mod_rev, if_value, fence } = conditions;
        let GuardOptions { yes, dry_run } = guard;

        let flags = [
            (!each.is_empty(), "--each"),
            (*null, "--null"),
            (*dry_run, "--dry-run"),
            (*yes, "--yes"),
            (*all, "--all"),
            (*batched, "--batched"),
            (!filter.is_empty(), "--match and --grep"),
            (if_mod_rev.is_some(), "--if-mod-rev"),
            (if_value.is_some(), "--if-value"),
            (fence.is_given(), "--fence"),
        ];
        flags.into_iter().find_map(|(given, flag)| given.then_some(flag))
    }

    /// Rejects probable mistakes. A dry run only warns about a missing `--all`, so that it can show
    /// the effect.
    fn check(&self, request: &DeleteRequest, cx: &Context) -> Result<()> {
        let is_conditional = !self.conditions.compares(request.range.key()).is_empty();
        if self.batched && (is_conditional || self.prev_kv || self.conditions.fence.is_given()) {
            let message =
                "--batched cannot be combined with --prev-kv, --if-value, --if-mod-rev or --fence";
            return Err(Error::usage(message));
        }
        if self.null && self.each != ["-"] {
            return Err(Error::usage(
                "-0 needs --each -, which reads the keys from standard input",
            ));
        }
        if is_conditional && !request.range.is_single() {
            let message = "--if-value and --if-mod-rev work only on a single key";
            return Err(Error::usage(message));
        }

        let is_filtered = !self.filter.is_empty();
        self.filter.check_range(&request.range)?;
        self.conditions.fence.check()?;
        if self.conditions.fence.is_given() && is_filtered {
            return Err(Error::usage("--fence does not support --match and --grep"));
        }
        if is_filtered && (is_conditional || self.prev_kv) {
            let message =
                "--match and --grep cannot be combined with --prev-kv, --if-value or --if-mod-rev";
            return Err(Error::usage(message));
        }

        let danger = self.danger();
        if danger == Some(Danger::RangeWithoutFlag) {
            return Err(Error::usage("two keys specify a range, which needs --range").hint(
                "to remove two keys, put --each before them; to remove all keys in between, add --range",
            ));
        }
        if danger == Some(Danger::WholeStore) {
            let message = "deleting every key in the store needs --all";
            if !self.guard.dry_run {
                return Err(Error::usage(message));
            }
            cx.reporter().warn(message);
        }
        if self.filter.has_empty_grep() && !self.all {
            return Err(Error::usage("--grep matches every value; a shell variable may be unset")
                .hint("to delete the keys regardless of their values, remove --grep"));
        }
        if is_filtered && self.filter.accepts_all() && !self.all {
            if !self.filter.is_any_key() {
                return Err(Error::usage(
                    "the filter matches every key; a shell variable may be unset",
                )
                .hint("to delete all keys in the range, remove the filter"));
            }
            cx.reporter().warn("the filter matches every key");
        }
        Ok(())
    }
}

pub async fn run(args: &DelArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let request = args.request();
    args.check(&request, cx)?;
    if !args.each.is_empty() {
        let keys = list::read(&args.each, args.null, cx)?;
        return Box::pin(each::run(args, &keys, cx, printer)).await;
    }

    git_bash::warn_if_converted(request.range.key(), cx);
    if args.guard.dry_run {
        return dry_run(args, &request, cx, printer).await;
    }

    printer.check::<DelOutput>()?;
    if args.is_batched() {
        return batched::run(args, cx, printer).await;
    }

    let mut connection = cx.connection();
    let fence = &args.conditions.fence;
    if cx.must_ask(args.guard) && !request.range.is_single() {
        let confirmed = ask(&connection, &request, cx).await?;
        connection = cx.connection_after_prompt();
        if let Some(confirmed) = confirmed {
            if confirmed.count <= MAX_COMPARED {
                return printer
                    .run(delete_confirmed(&connection, &request, &confirmed, fence))
                    .await;
            }
            if count(&connection, &request.range).await?.count != confirmed.count {
                return Err(changed_since_prompt());
            }
        }
    }

    let conditions = args.conditions.compares(request.range.key());
    if !conditions.is_empty() || fence.is_given() {
        let deleted = delete_if(&connection, &request, &conditions, fence).await?;
        print(args, &deleted, cx, printer)?;
        return Ok(Outcome::DONE);
    }

    let deleted = if request.range.is_single() || request.prev_kv {
        delete(&connection, &request).await?
    } else {
        delete_range(&connection, &request, cx).await?
    };
    print(args, &deleted, cx, printer)?;
    // The note costs another request, so scripts do not wait for it.
    if deleted.deleted == 0 && cx.reporter().is_human_readable() {
        let read = GetRequest::of(request.range);
        missing::mention_prefix(connection.into(), &read, cx).await;
    }
    Ok(Outcome::DONE)
}

fn print(args: &DelArgs, deleted: &DelOutput, cx: &Context, printer: &mut Printer) -> Result<()> {
    printer.print(deleted)?;
    if deleted.deleted == 0 {
        warn_of_dash(args, cx);
    }
    Ok(())
}

/// Warns after no key was found if the key is `-`, which was probably meant as standard input.
fn warn_of_dash(args: &DelArgs, cx: &Context) {
    if args.request().range == KeyRange::single("-") {
        cx.reporter().warn(
            "there is no key '-'; to read keys from standard input, use etcdtool del --each -",
        );
    }
}

pub(crate) async fn delete(connection: &Connection, request: &DeleteRequest) -> Result<DelOutput> {
    let mut kv = connection.kv().await?;
    let options = Some(request.options());
    let response = kv.delete(request.range.key(), options).await?.0;
    Ok(response.into())
}

/// Deletes a range. For a large deletion, etcd times out after some seconds but keeps deleting, so
/// after a lost response a read checks whether any key is left.
async fn delete_range(
    connection: &Connection,
    request: &DeleteRequest,
    cx: &Context,
) -> Result<DelOutput> {
    let mut kv = connection.kv().await?;
    let key = request.range.key();
    let before = revision_before(connection, key).await?;
    let sent = kv.delete(key, Some(request.options())).await;
    let answer = sent.map(|response| response.0).map_err(Error::from);

    let find_applied = async |reading: &Connection| {
        let count_at = async |revision| {
            let counting =
                GetRequest { revision, count_only: true, ..GetRequest::of(request.range.clone()) };
            let found = reading.kv().await?.get(key, Some(counting.options())).await?;
            Ok::<_, Error>(found.0)
        };
        let now = count_at(0).await?;
        let Some(before) = before else {
            return Ok(None);
        };
        if now.count > 0 {
            return Ok(None);
        }
        // An already empty range proves nothing, because the request may still be pending and
        // delete keys later.
        let deleted = count_at(before).await?.count;
        Ok((deleted > 0).then_some(PbDeleteResponse {
            header: now.header,
            deleted,
            prev_kvs: Vec::new(),
        }))
    };

    let response = lost_response::recover(cx, connection, answer, find_applied).await?;
    Ok(response.into())
}

/// The current revision, to count the deleted keys if the response is lost. Most errors are
/// ignored, because the user may not be allowed to read.
async fn revision_before(connection: &Connection, key: &[u8]) -> Result<Option<i64>> {
    let error = match connection.kv().await?.get(key, None).await {
        Ok(found) => return Ok(found.header().map(|header| header.revision())),
        Err(error) => CallError::of(rpc::RANGE, error),
    };
    if !error.blocks_all_calls() {
        return Ok(None);
    }

    // The RPC stays a read, because the deletion has not been sent.
    let rpc = Rpc { doing: "deleting keys", ..rpc::RANGE };
    Err(CallError { rpc, ..error }.into())
}

/// Deletes a key, unless it has changed since this revision.
pub(crate) async fn delete_unchanged(
    connection: &Connection,
    key: &[u8],
    revision: i64,
) -> Result<DelOutput> {
    let request = DeleteRequest { range: KeyRange::single(key), prev_kv: false };
    let unchanged = condition::equal(key, CompareTarget::ModRevision(revision));
    delete_if(connection, &request, &[unchanged], &FenceOptions::default()).await
}

/// Deletes the `keys` keys that had this prefix at `revision`, unless they have changed since.
pub(crate) async fn delete_unchanged_prefix(
    connection: &Connection,
    prefix: &[u8],
    keys: i64,
    revision: i64,
    cx: &Context,
) -> Result<DelOutput> {
    let request = DeleteRequest { range: KeyRange::prefix(prefix), prev_kv: false };
    if keys <= MAX_COMPARED {
        let confirmed = Confirmed { count: keys, revision };
        delete_confirmed(connection, &request, &confirmed, &FenceOptions::default()).await
    } else if count(connection, &request.range).await?.count == keys {
        delete_range(connection, &request, cx).await
    } else {
        Err(changed_since_prompt())
    }
}

async fn delete_if(
    connection: &Connection,
    request: &DeleteRequest,
    conditions: &[Compare],
    fence: &FenceOptions,
) -> Result<DelOutput> {
    let key = request.range.key();
    let operation = TxnOp::delete(key, Some(request.options()));
    let Conditional { header, result } =
        run_if(connection, fence, key, conditions, operation).await?;
    match result {
        Ok(Some(PbTxnOpResponse::ResponseDeleteRange(deleted))) => {
            Ok(PbDeleteResponse { header, ..deleted }.into())
        }
        Ok(_) => Ok(PbDeleteResponse::default().into()),
        Err(present) => Err(condition::not_met(key, present.as_ref(), "deleted")),
    }
}

/// The state of the range when the user was asked.
struct Confirmed {
    count: i64,
    revision: i64,
}

/// Deletes the range, unless one of its keys was written since the prompt.
async fn delete_confirmed(
    connection: &Connection,
    request: &DeleteRequest,
    confirmed: &Confirmed,
    fence: &FenceOptions,
) -> Result<DelOutput> {
    let range = request.range.for_reading();
    let key = range.key();
    let end = range.end().unwrap_or_default();
    let next = confirmed.revision + 1;
    let unchanged = etcd_client::Compare::mod_revision(key, CompareOp::Less, next).with_range(end);
    let delete = TxnOp::delete(key, Some(request.options()));
    let PbTxnResponse { header, responses, .. } =
        fence.run(connection, vec![unchanged], vec![delete], Vec::new()).await?;
    match responses.into_iter().next().and_then(|it| it.response) {
        Some(PbTxnOpResponse::ResponseDeleteRange(deleted)) => {
            Ok(PbDeleteResponse { header, ..deleted }.into())
        }
        _ => Err(changed_since_prompt()),
    }
}

fn changed_since_prompt() -> Error {
    let message =
        "nothing was deleted: some of the keys were written after the confirmation prompt";
    Error::new(Kind::ConditionNotMet, message)
        .with_reason(Reason::Conflict)
        .hint("run the same command again")
}

async fn count(connection: &Connection, range: &KeyRange) -> Result<PbRangeResponse> {
    let request = GetRequest { count_only: true, ..GetRequest::of(range.clone()) };
    let mut kv = connection.kv().await?;
    Ok(kv.get(range.key(), Some(request.options())).await?.0)
}

async fn dry_run(
    args: &DelArgs,
    request: &DeleteRequest,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<GetOutput>()?;
    args.conditions.check(request.range.key(), "deleted", cx).await?;
    let request = GetRequest {
        // Fetch the values if leases are shown, because etcd 3.7 returns leases only together with
        // them.
        keys_only: !args.filter.needs_values() && !printer.shows_fields(),
        ..GetRequest::of(request.range.clone())
    };
    let options = ScanOptions::new(cx.command_timeout());
    let scan = Scan::start(cx.endless_connection(), request, options).await?;
    let mut scan = scan.filtered(&args.filter.patterns(), 0).with_progress(cx.reporter());
    let style = GetStyle { keys_only: true, ..GetStyle::default() };
    show_list(style, &mut scan, printer.list()?).await?;
    report_preview(scan.keys(), cx);
    if scan.keys() == 0 {
        missing::mention_double_star(&args.filter, cx);
        warn_of_dash(args, cx);
    }
    if !args.is_batched() && scan.keys() > LARGE_DELETION {
        cx.reporter().warn(BLOCKS_WRITES);
    }
    Ok(Outcome::DONE)
}

fn report_preview(keys: usize, cx: &Context) {
    cx.reporter().status(&format!("{} would be deleted", counted(keys, "key", "keys")));
}

/// Lists the first of `total` keys, and asks whether to delete all of them.
fn confirm<'a>(keys: impl Iterator<Item = &'a [u8]>, total: usize, cx: &Context) -> Result<()> {
    cx.reporter().some_keys(keys, total);
    cx.agree(&format!("Delete {}?", counted(total, "key", "keys")))
}

/// Asks for confirmation, and returns the confirmed state. Returns `None` without asking if there
/// is at most one key.
async fn ask(
    connection: &Connection,
    request: &DeleteRequest,
    cx: &Context,
) -> Result<Option<Confirmed>> {
    let first = GetRequest {
        limit: MAX_LISTED_KEYS as i64,
        keys_only: true,
        ..GetRequest::of(request.range.clone())
    };
    let mut kv = connection.kv().await?;
    let found = kv.get(request.range.key(), Some(first.options())).await?.0;
    if found.count <= 1 {
        return Ok(None);
    }
    let shown = found.kvs.iter().map(|kv| kv.key.as_slice());
    let all = usize::try_from(found.count).unwrap_or(usize::MAX);
    cx.reporter().some_keys(shown, all);
    if all > LARGE_DELETION {
        cx.reporter().warn_always(BLOCKS_WRITES);
    }
    cx.agree(&format!("Delete {}?", counted(found.count, "key", "keys")))?;
    Ok(Some(Confirmed {
        count: found.count,
        revision: found.header.map_or(0, |header| header.revision),
    }))
}
