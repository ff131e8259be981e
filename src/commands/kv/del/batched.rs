//! `del` with a filter or with `--batched`: selects the keys, and deletes them in many
//! transactions, unless they have changed since.

use etcd_client::proto::{PbDeleteResponse, PbResponseHeader};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, Progress, Unit, counted};
use etcdtool_client::kv::{Compare, CompareTarget, GetRequest, Write};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::past::deletion::arrange_for_deletion;
use etcdtool_keys::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use etcdtool_keys::{Revisions, Scan, ScanOptions, WriteChecksum, read_keys};
use tokio_util::sync::CancellationToken;

use super::output::DelOutput;
use super::{DelArgs, confirm, warn_of_dash};
use crate::commands::kv::shared::stoppable::{report_interruption, run_until_signal};
use crate::commands::kv::shared::undo::{self, Scope};
use crate::commands::kv::shared::{condition, missing};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(args: &DelArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let request = GetRequest {
        keys_only: !args.filter.needs_values(),
        ..GetRequest::of(args.request().range)
    };
    let connection = cx.endless_connection();
    let options = ScanOptions::new(cx.command_timeout());
    let scan = Scan::start(connection.clone(), request, options).await?;
    let mut scan = scan.filtered(&args.filter.patterns(), 0).with_progress(cx.reporter());
    let mut selected = Vec::new();
    while let Some(chunk) = scan.next().await? {
        for pair in chunk.pairs() {
            let pair = pair?;
            selected.push(unchanged(pair.key, pair.mod_revision));
        }
    }
    if selected.is_empty() {
        missing::mention_double_star(&args.filter, cx);
        warn_of_dash(args, cx);
    }
    confirm_and_delete(args, selected, *scan.header(), connection, cx, printer).await
}

/// The condition that selects a key for deletion, unless it changes first.
pub(super) fn unchanged(key: &[u8], mod_revision: i64) -> Compare {
    condition::equal(key, CompareTarget::ModRevision(mod_revision))
}

/// Deletes the keys of the conditions in `selected`, which must be in ascending order.
pub(super) async fn confirm_and_delete(
    args: &DelArgs,
    selected: Vec<Compare>,
    header: PbResponseHeader,
    connection: Connection,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if !selected.is_empty() && cx.must_ask(args.guard) {
        let keys = selected.iter().map(|unchanged| unchanged.key.as_slice());
        confirm(keys, selected.len(), cx)?;
    }
    // Handle signals, so that the undo command is printed even after an interruption.
    let stop = CancellationToken::new();
    let work = delete(selected, header, connection, cx, printer, stop.clone());
    run_until_signal(Box::pin(work), &stop, cx).await
}

async fn delete(
    mut selected: Vec<Compare>,
    mut header: PbResponseHeader,
    connection: Connection,
    cx: &Context,
    printer: &mut Printer,
    stop: CancellationToken,
) -> Result<()> {
    let scope = undo_scope(&selected);
    arrange_for_deletion(&mut selected);

    let progress = cx.reporter().progress("deleting", Some(selected.len() as u64), Unit::Items);
    let options = BulkOptions { stop: stop.clone(), ..BulkOptions::default() };
    let mut writer = BulkWriter::new(connection.clone(), options);
    let written = send_deletions(&selected, &mut writer, &stop, &progress).await;
    let written = written.and(writer.finish().await);
    drop(progress);

    let mut deleted = 0;
    let mut unmet = Vec::new();
    let mut refused = Ok(());
    let mut revisions = Revisions::default();
    let mut checksum = WriteChecksum::default();
    for (index, result) in writer.results() {
        match result {
            WriteResult::Written(revision) => {
                deleted += 1;
                revisions.add(revision);
                // The condition held, so the key existed and its deletion belongs in the checksum.
                if let Some(unchanged) = selected.get(index) {
                    checksum.add(revision, &unchanged.key, None);
                }
                header.revision = header.revision.max(revision);
            }
            WriteResult::Unmet { .. } => unmet.extend(selected.get(index)),
            WriteResult::Refused(error) => refused = refused.and(Err(*error)),
        }
    }

    let undo_command =
        undo::report(&revisions, checksum, writer.has_unknown_revisions(), &scope, cx);
    let is_stopped = stop.is_cancelled();
    match refused.and(written) {
        // After a signal the writer stops waiting for the cluster, so report the interruption
        // instead of this error.
        Err(error) if is_stopped && error.kind() == Kind::Unreachable => {}
        written => written.map_err(|error| error.after_deleting(deleted))?,
    }

    if is_stopped {
        report_interruption(deleted, Some(selected.len() as u64), "deleted", cx);
        return Ok(());
    }
    // A key that has expired meanwhile is gone, as requested. Without an answer, all count as left.
    let changed = count_existing(&unmet, &connection, cx).await.unwrap_or(unmet.len());
    if changed > 0 {
        let keys = counted(changed, "key was", "keys were");
        let cause = if changed == 1 {
            "another client has changed it"
        } else {
            "other clients have changed them"
        };
        let message = format!("deleted: {deleted}; {keys} not deleted, because {cause}");
        return Err(Error::new(Kind::ConditionNotMet, message).with_reason(Reason::Conflict));
    }

    let mut output = DelOutput::from(PbDeleteResponse {
        header: Some(header),
        deleted: i64::try_from(deleted).unwrap_or(i64::MAX),
        prev_kvs: Vec::new(),
    });
    output.undo_command = undo_command;
    printer.print(&output)
}

/// Passes the deletions to the writer, so that no transaction after the first has a single key.
/// One key has no order, so `undelete` could not recognize it as a part of this deletion.
async fn send_deletions(
    selected: &[Compare],
    writer: &mut BulkWriter<usize>,
    stop: &CancellationToken,
    progress: &Progress,
) -> Result<()> {
    // `arrange_for_deletion` needs the first transaction to finish before the others are sent,
    // which the writer ensures.
    for (index, unchanged) in selected.iter().enumerate() {
        let deletion = Write::Delete { key: &unchanged.key };
        if let Some(last_two @ [_, last]) = selected.get(index..) {
            let writes = &[deletion, Write::Delete { key: &last.key }];
            writer.make_room(Entry { conditions: last_two, writes }).await?;
        }
        let entry = Entry { conditions: std::slice::from_ref(unchanged), writes: &[deletion] };
        writer.write(entry, index).await?;
        if stop.is_cancelled() {
            writer.discard_unsent();
            break;
        }
        progress.advance(1);
    }
    Ok(())
}

/// Counts the keys of these conditions that still exist.
async fn count_existing(
    unmet: &[&Compare],
    connection: &Connection,
    cx: &Context,
) -> Result<usize> {
    let mut existing = 0;
    let options = ScanOptions::new(cx.command_timeout());
    read_keys(
        connection,
        options,
        unmet,
        |it| &it.key,
        |_, current| {
            existing += usize::from(current?.is_some());
            Ok(())
        },
    )
    .await?;
    Ok(existing)
}

/// The scope of the undo command: the only selected key, or the keys' longest common prefix.
/// `selected` must be in ascending order.
fn undo_scope(selected: &[Compare]) -> Scope {
    match selected {
        [] => Scope::Key(Vec::new()),
        [only] => Scope::Key(only.key.clone()),
        [first, .., last] => {
            let common = first.key.iter().zip(&last.key).take_while(|(one, other)| one == other);
            Scope::Prefix(common.map(|(byte, _)| *byte).collect())
        }
    }
}
