//! `del --each`: deletes a list of keys. The list must be in byte order, without duplicates.

use etcd_client::proto::{PbKeyValue, PbResponseHeader};
use etcdtool_client::base::error::{Reason, ServerError};
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::kv::{Batch, read_from_majority};
use etcdtool_client::{CallError, Connection, Error, Result};
use etcdtool_keys::{ScanOptions, read_keys};

use super::output::DelOutput;
use super::{DelArgs, batched, changed_since_prompt, confirm, report_preview};
use crate::commands::kv::get::output::{GetOutput, GetStyle};
use crate::commands::kv::shared::fence::FenceOptions;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &DelArgs,
    keys: &[Vec<u8>],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.guard.dry_run {
        return dry_run(args, keys, cx, printer).await;
    }

    printer.check::<DelOutput>()?;
    let fence = &args.conditions.fence;
    let mut connection = cx.endless_connection();
    if args.batched || keys.is_empty() {
        let header = current_header(fence, &connection).await?;
        let mut selected = Vec::new();
        for kv in read_existing(keys, &connection, cx).await? {
            selected.push(batched::unchanged(&kv.key, kv.mod_revision));
        }
        return batched::confirm_and_delete(args, selected, header, connection, cx, printer).await;
    }

    if keys.len() > 1 && cx.must_ask(args.guard) {
        check_size(args, keys, &connection).await?;
        connection = ask(keys, fence, connection, cx).await?;
    }
    printer.run(delete(args, keys, &connection)).await
}

async fn delete(args: &DelArgs, keys: &[Vec<u8>], connection: &Connection) -> Result<DelOutput> {
    let batch = batch(args, keys)?;
    match connection.with_command_timeout().delete_atomically(&batch).await {
        Ok(Some(deleted)) => Ok(deleted.into()),
        // The lock is the transaction's only condition.
        Ok(None) => Err(args.conditions.fence.no_longer_held()),
        Err(error) if error.is_request_too_large() => Err(too_large(keys, error)),
        Err(error) => Err(error.into()),
    }
}

fn batch(args: &DelArgs, keys: &[Vec<u8>]) -> Result<Batch> {
    let lock = args.conditions.fence.condition()?;
    Ok(Batch::deleting(lock.as_slice(), keys, args.prev_kv))
}

/// Fails if the keys do not fit into one transaction. Other errors are left for the deletion itself
/// to report, so that a preview needs only the permission to read.
async fn check_size(args: &DelArgs, keys: &[Vec<u8>], connection: &Connection) -> Result<()> {
    let Some(first) = keys.first() else {
        return Ok(());
    };
    let connection = connection.with_command_timeout().expecting_denials();
    match connection.check_atomically(&batch(args, keys)?, first).await {
        Err(error) if error.is_request_too_large() => Err(too_large(keys, error)),
        _ => Ok(()),
    }
}

fn too_large(keys: &[Vec<u8>], error: CallError) -> Error {
    let keys = counted(keys.len(), "key does", "keys do");
    Error::failed(format!("nothing was deleted: {keys} not fit into one transaction"))
        .because(&error.into())
        .with_reason(Reason::TooLarge)
        .hint("add --batched to delete the keys in several transactions")
}

/// Asks for confirmation if more than one key exists, and fails if a key is written meanwhile.
/// Returns the connection to use afterwards.
async fn ask(
    keys: &[Vec<u8>],
    fence: &FenceOptions,
    connection: Connection,
    cx: &Context,
) -> Result<Connection> {
    let asked_at = current_header(fence, &connection).await?.revision;
    let existing = match read_existing(keys, &connection.expecting_denials(), cx).await {
        // The permission to write is enough, so ask about the whole list.
        Err(error) if error.is(ServerError::PermissionDenied) => {
            confirm(keys.iter().map(Vec::as_slice), keys.len(), cx)?;
            return Ok(cx.connection_after_prompt());
        }
        existing => existing?,
    };
    if existing.len() <= 1 {
        return Ok(connection);
    }
    confirm(existing.iter().map(|kv| kv.key.as_slice()), existing.len(), cx)?;

    // Read the keys again, because a transaction can have far fewer conditions than deletions.
    let connection = cx.connection_after_prompt();
    let current = read_existing(keys, &connection, cx).await?;
    if current.iter().any(|kv| kv.mod_revision > asked_at) {
        return Err(changed_since_prompt());
    }
    Ok(connection)
}

async fn dry_run(
    args: &DelArgs,
    keys: &[Vec<u8>],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<GetOutput>()?;
    let connection = cx.endless_connection();
    let header = current_header(&args.conditions.fence, &connection).await?;
    if !args.batched {
        check_size(args, keys, &connection).await?;
    }
    let existing = read_existing(keys, &connection, cx).await?;

    let listed = GetOutput {
        header: Some(header).into(),
        count: i64::try_from(existing.len()).unwrap_or(i64::MAX),
        style: GetStyle { keys_only: true, ..GetStyle::default() },
        ..GetOutput::default()
    };
    let mut show = printer.list()?;
    show.begin(&listed)?;
    for kv in &existing {
        show.item(&listed, kv.into())?;
    }
    show.end(&listed)?;
    report_preview(existing.len(), cx);
    Ok(Outcome::DONE)
}

/// Returns an up-to-date response header. Fails without a quorum, or if the lock is not held.
async fn current_header(fence: &FenceOptions, connection: &Connection) -> Result<PbResponseHeader> {
    let connection = connection.with_command_timeout();
    read_from_majority(&connection).await?;
    let response = fence.run(&connection, Vec::new(), Vec::new(), Vec::new()).await?;
    Ok(response.header.unwrap_or_default())
}

/// Returns the keys that exist, without their values.
async fn read_existing(
    keys: &[Vec<u8>],
    connection: &Connection,
    cx: &Context,
) -> Result<Vec<PbKeyValue>> {
    let mut existing = Vec::new();
    let options = ScanOptions::new(cx.command_timeout());
    read_keys(connection, options, keys, Vec::as_slice, |_, current| {
        if let Some(pair) = current? {
            existing.push(PbKeyValue { value: Vec::new(), ..pair.into() });
        }
        Ok(())
    })
    .await?;
    Ok(existing)
}
