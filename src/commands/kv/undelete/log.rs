//! `undelete --wal`: the values of deleted keys in the write-ahead log of a member.

use std::sync::Arc;

use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::maintenance;
use etcdtool_keys::Notice;
use etcdtool_keys::past::When;
use etcdtool_keys::past::deletion::Deletion;
use etcdtool_keys::past::restoration::Restoration;
use etcdtool_keys::past::undelete::log::{
    LOG, LogState, check_is_last, plan, refusal_warning, undecided_error,
};
use etcdtool_keys::past::undelete::{accept, recreated};
use etcdtool_keys::past::wal::{Doubts, LoggedHistory, WriteAheadLog};

use super::UndeleteArgs;
use crate::commands::kv::revert::restore::restore;
use crate::commands::kv::shared::notices::report_notices;
use crate::output::Printer;
use crate::output::undecided::UndecidedKey;
use crate::settings::context::Context;

/// Restores deleted keys from the log. `index` is the entry of the chosen state, or else the last
/// entry to search for a deletion.
pub(super) async fn run(
    args: &UndeleteArgs,
    log: &Arc<LoggedHistory>,
    mut index: u64,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let options = &args.options;
    let mut deletion = None;
    let mut last_incomplete = 0;
    if !args.wal.has_end(&options.when) {
        let (found, incomplete) = find_deletion(args, log, index, cx).await?;
        index = found.revisions.0.cast_unsigned().saturating_sub(1);
        deletion = Some(found);
        last_incomplete = incomplete;
    }

    let state = options.open(&When::entry(log, index), &cx.access(), cx).await?;
    let no_doubts = Doubts::default();
    let facts = LogState {
        index,
        changes: args.changes(&state, cx).await?,
        doubts: state.doubts.as_ref().unwrap_or(&no_doubts),
        deletion: deletion.as_ref(),
        last_incomplete,
        extent: log.log().describe(),
    };
    let (plan, undecided) = plan(&args.selection(), facts, !args.force)?;
    report_notices(&plan.notices, cx);

    let mut restoration = Restoration {
        // Suggest no command, because `revert` cannot read a write-ahead log.
        risk: recreated::describe(&plan.recreated.keys).map(Notice::Risk),
        recreated: Some(plan.recreated.keys),
        ..options.plan(plan.writes, &plan.leased, &state, cx).await?
    };
    if !args.force && !args.wal.certain {
        restoration.incomplete = undecided_error(undecided.len()).or(restoration.incomplete);
    }
    let undecided = undecided
        .into_iter()
        .map(|(key, undecided)| UndecidedKey::new(key, &undecided.candidates))
        .collect();
    // Free the log's state now, because the writes need memory too.
    drop((state, deletion));
    restore(options, restoration, Some(undecided), cx, printer).await
}

/// The last deletion up to entry `end`, and [`LogState::last_incomplete`].
async fn find_deletion(
    args: &UndeleteArgs,
    log: &Arc<LoggedHistory>,
    end: u64,
    cx: &Context,
) -> Result<(Deletion, u64)> {
    let range = args.options.range();
    let (found, last_incomplete, doubtful) = log.last_deletion(&range, end)?;
    let (deletion, notice) = accept(found, &range, &LOG)?;
    report_notices([&notice], cx);
    report_notices(&refusal_warning(&deletion, &doubtful), cx);
    // A copied log or a stopped member's log is soon out of date, so check that this deletion is
    // still the last one.
    if has_later_entries(log.log(), cx).await? {
        let state = args.options.open(&When::entry(log, end), &cx.access(), cx).await?;
        let writes = args.changes(&state, cx).await?.writes;
        let doubts = state.doubts.unwrap_or_default();
        report_notices(&check_is_last(&deletion, end, &writes, &doubts)?, cx);
    }
    Ok((deletion, last_incomplete))
}

/// Whether the log belongs to the current cluster, and that cluster has entries beyond the end of
/// the log. If the cluster refuses a check, that part is assumed to be true.
async fn has_later_entries(log: &WriteAheadLog, cx: &Context) -> Result<bool> {
    let connection = cx.endless_connection().with_command_timeout();
    // Ignore a failure, because some etcd versions allow the status call only for root.
    let status = maintenance::status(&connection).await;
    if status.is_ok_and(|status| status.raft_index <= log.content().last_index) {
        return Ok(false);
    }
    match cluster::list_members(&connection, Listing::Local).await {
        Ok(list) => Ok(list.members.iter().any(|member| member.id == log.content().member)),
        Err(error) if error.kind() == Kind::Unreachable => Err(error),
        Err(_) => Ok(true),
    }
}
