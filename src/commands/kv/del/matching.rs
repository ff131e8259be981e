//! `del` with a filter: deletes the keys that it selects, unless they have changed since.

use etcd_client::proto::PbDeleteResponse;

use super::DelArgs;
use super::output::DelOutput;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Unit, counted, shell_bytes};
use crate::client::Write;
use crate::client::request::{Compare, CompareOperator, CompareTarget, GetRequest};
use crate::keys::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use crate::keys::deletion::arrange_for_deletion;
use crate::keys::{Scan, ScanOptions};
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

pub(super) async fn run(args: &DelArgs, cx: &Context) -> Result<DelOutput> {
    let request = GetRequest {
        keys_only: !args.filter.needs_values(),
        ..GetRequest::of(args.request().range)
    };
    let connection = cx.endless_connection();
    let options = ScanOptions::new(cx.command_timeout());
    let scan = Scan::start(connection.clone(), request, options).await?;
    let mut scan = scan
        .filtered(&args.filter.patterns(), 0)
        .with_progress(cx.reporter());
    let mut selected = Vec::new();
    while let Some(piece) = scan.next().await? {
        for pair in piece.pairs() {
            let pair = pair?;
            selected.push(Compare {
                key: pair.key.to_vec(),
                operator: CompareOperator::Equal,
                target: CompareTarget::ModRevision(pair.mod_revision),
            });
        }
    }
    if cx.must_ask(args.guard) && !selected.is_empty() {
        let keys = selected.iter().map(|unchanged| unchanged.key.as_slice());
        cx.reporter().some_keys(keys, selected.len());
        cx.agree(&format!(
            "Delete {}?",
            counted(selected.len(), "key", "keys")
        ))?;
    }
    let mut header = *scan.header();
    if !selected.is_empty() {
        // Before the first write, which a signal may follow.
        let undo = undo_command(args, &selected, header.revision, cx);
        cx.reporter().labelled("undo", &undo);
    }
    arrange_for_deletion(&mut selected);
    let progress = cx
        .reporter()
        .progress("deleting", Some(selected.len() as u64), Unit::Items);
    let mut writer = BulkWriter::new(connection, BulkOptions::default());
    let mut written = Ok(());
    // The writer sends its first transaction alone.
    for unchanged in &selected {
        let entry = Entry {
            conditions: std::slice::from_ref(unchanged),
            writes: &[Write::Delete {
                key: &unchanged.key,
            }],
        };
        written = writer.write(entry, ()).await;
        if written.is_err() {
            break;
        }
        progress.advance(1);
    }
    let written = written.and(writer.finish().await);
    drop(progress);
    let (mut deleted, mut changed, mut refused) = (0, 0_usize, Ok(()));
    for ((), result) in writer.results() {
        match result {
            WriteResult::Written(revision) => {
                deleted += 1;
                header.revision = header.revision.max(revision);
            }
            WriteResult::Unmet { .. } => changed += 1,
            WriteResult::Refused(error) => refused = refused.and(Err(*error)),
        }
    }
    refused
        .and(written)
        .map_err(|error| error.after_writing(deleted))?;
    if changed > 0 {
        let keys = counted(changed, "key was", "keys were");
        let message = format!(
            "deleted: {deleted}; {keys} not deleted, because other clients have changed them"
        );
        return Err(Error::new(Kind::ConditionNotMet, message));
    }
    Ok(DelOutput::from(PbDeleteResponse {
        header: Some(header),
        deleted: i64::try_from(deleted).unwrap_or(i64::MAX),
        prev_kvs: Vec::new(),
    }))
}

/// The command that restores the selected keys, which are in ascending order.
fn undo_command(args: &DelArgs, selected: &[Compare], revision: i64, cx: &Context) -> String {
    let (first, last) = match (selected.first(), selected.last()) {
        (Some(first), Some(last)) => (&first.key, &last.key),
        _ => return String::new(),
    };
    let prefix = if args.keys.prefix {
        bytes_of(&args.keys.key)
    } else {
        let common = first
            .iter()
            .zip(last)
            .take_while(|(one, other)| one == other);
        common.map(|(byte, _)| *byte).collect()
    };
    let flag = if args.keys.prefix || first != last {
        "--prefix "
    } else {
        ""
    };
    let separator = if prefix.starts_with(b"-") { "-- " } else { "" };
    let (connection, filter) = (cx.settings().cluster_flags(), args.filter.repeated());
    let prefix = shell_bytes(&prefix);
    format!("etcdtool {connection}undelete --rev {revision} {filter}{flag}{separator}{prefix}")
}
