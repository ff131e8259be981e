//! `lock --status`: the holder of a lock and the clients that wait for it.

use std::io::{self, Write};

use etcd_client::proto::PbKeyValue;
use etcd_client::{SortOrder, SortTarget};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, printable};
use etcdtool_client::kv::{GetRequest, KeyRange, Sort};
use etcdtool_client::{Connection, Error, Result, lease};
use etcdtool_keys::{ReadMode, Scan, ScanOptions};
use futures_util::{StreamExt, TryStreamExt, stream};
use schemars::JsonSchema;
use serde::Serialize;

use super::holder;
use crate::output::key_value::OwnedKeyValue;
use crate::output::{Auto, Cell, Header, Lines, Output, Printer, Table, Text, table};
use crate::settings::context::Context;

/// The maximum number of keys to show, because the lock's name may also be the prefix of other
/// data.
const MAX_SHOWN: i64 = 1000;
/// Number of concurrent requests for leases.
const CONCURRENT: usize = 64;

pub(super) async fn run(name: &[u8], cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<LockStatusOutput>()?;
    let output = status(name, cx).await?;
    printer.print(&output)?;
    // Scripts read the plain lines, so those have no place for the holder.
    if printer.is_plain::<LockStatusOutput>()
        && let Some(holder) = output.queue.first().and_then(|it| it.holder.as_ref())
    {
        cx.reporter().status(&format!("held by {holder}"));
    }
    Ok(Outcome::DONE)
}

async fn status(name: &[u8], cx: &Context) -> Result<LockStatusOutput> {
    let connection = cx.endless_connection();
    connection.require_one_cluster().await?;
    // Read every key below the name, because waiting clients treat all of them as part of the
    // queue.
    let request = GetRequest {
        limit: MAX_SHOWN,
        sort: Sort { target: SortTarget::Create, order: SortOrder::Ascend },
        ..GetRequest::of(KeyRange::prefix([name, b"/"].concat()))
    };
    let options = ScanOptions::new(cx.command_timeout()).with_mode(ReadMode::SingleCall);
    let mut scan = Scan::start(connection.clone(), request, options).await?;
    let found = scan.gather().await?;
    if found.kvs.is_empty() {
        let message = format!("the lock '{}' is not held", printable(name));
        return Err(Error::new(Kind::NotFound, message).with_reason(Reason::LockNotHeld));
    }
    if found.more {
        let warning = format!("only the first {MAX_SHOWN} of {} keys are shown", found.count);
        cx.reporter().warn(&warning);
    }
    let requests =
        found.kvs.into_iter().enumerate().map(|(index, kv)| contender(index == 0, kv, &connection));
    let queue = stream::iter(requests).buffered(CONCURRENT);
    Ok(LockStatusOutput { header: found.header.into(), queue: queue.try_collect().await? })
}

async fn contender(is_holder: bool, kv: PbKeyValue, connection: &Connection) -> Result<Contender> {
    let mut ttl = None;
    if kv.lease != 0 {
        let lease =
            lease::time_to_live(&connection.with_command_timeout(), kv.lease, false).await?;
        // Clamp to 0, because a lease that has just expired reports a negative TTL.
        ttl = Some(lease.ttl.max(0));
    }
    Ok(Contender { is_holder, holder: holder::of(&kv.value), ttl, kv: OwnedKeyValue(kv) })
}

/// The output of `lock --status`. With jsonl each client is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LockStatusOutput {
    /// Response header.
    header: Header,
    /// The holder, then the waiting clients in their order; at most 1000.
    queue: Vec<Contender>,
}

/// A client that holds a lock or waits for it.
#[derive(Debug, Serialize, JsonSchema)]
struct Contender {
    /// Whether it holds the lock.
    is_holder: bool,
    /// Who it is, as `USER@HOST, pid N` or the text of `--holder`; null for other programs.
    holder: Option<String>,
    /// Remaining time of its lease in seconds; null for a key without a lease, which never expires.
    ttl: Option<i64>,
    /// Its key. In an election, the value is the proposal.
    kv: OwnedKeyValue,
}

impl Contender {
    fn state(&self) -> &'static str {
        if self.is_holder { "holder" } else { "waiting" }
    }

    fn ttl(&self) -> String {
        match self.ttl {
            Some(ttl) => format!("{ttl}s"),
            None => "none".to_owned(),
        }
    }
}

impl Output for LockStatusOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for contender in &self.queue {
            write!(out, "{} {} ", contender.state(), contender.ttl())?;
            out.key(&contender.kv.0.key)?;
            writeln!(out)?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.queue, |contender| {
            "STATE" => contender.state(),
            "KEY" => Cell::key(&contender.kv.0.key),
            "TTL" => match contender.ttl {
                Some(seconds) => Cell::seconds(seconds),
                None => contender.ttl().into(),
            },
            "SINCE REVISION" => contender.kv.0.create_revision,
            "CLIENT" => contender.holder.as_deref().unwrap_or_default(),
        })
        .if_empty("the lock is free")
        .expendable(["SINCE REVISION"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.queue)
    }
}
