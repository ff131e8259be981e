//! `compaction`: drops the history before a revision.

use std::io::{self, Write};
use std::num::{IntErrorKind, ParseIntError};

use clap::Args;
use etcd_client::{CompactionOptions, GetOptions};
use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::{Outcome, exit};
use etcdtool_client::kv::CompactRequest;
use etcdtool_client::{Connection, Error, Result};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::shared::lost_response;
use crate::output::{Output, Printer, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, WriteOut};

const EXAMPLES: &str = "\
Examples:
  etcdtool compaction 4711
  etcdtool compaction --latest --physical
  etcdtool compaction --keep 1000        # keep the last 1000 revisions";

/// Drop the history before a revision
///
/// Current keys and values are kept. Asks for confirmation on a terminal. With --latest or --keep,
/// exits with code 0 even if there is nothing to compact.
#[derive(Args, Clone, Debug)]
#[command(visible_alias = "compact", after_help = EXAMPLES)]
pub struct CompactionArgs {
    /// Oldest revision that stays readable
    #[arg(required_unless_present_any = ["latest", "keep"], conflicts_with_all = ["latest", "keep"], allow_negative_numbers = true)]
    revision: Option<String>,
    /// Drop all history before the current revision
    #[arg(long, conflicts_with = "keep")]
    latest: bool,
    /// Keep the last N revisions and drop older ones
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(i64).range(0..))]
    keep: Option<i64>,
    /// Wait until the old revisions are deleted from the backend
    #[arg(long)]
    physical: bool,
    /// Don't ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

pub async fn run(args: &CompactionArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CompactionOutput>()?;
    let given = args.revision.as_deref().map(parse).transpose()?;
    let mut connection = cx.connection();
    let revision = match given {
        Some(revision) => revision,
        None => revision_to_keep(&connection, args.keep.unwrap_or(0)).await?,
    };
    let guard = GuardOptions { yes: args.yes, dry_run: false };
    if cx.must_ask(guard) && has_history_before(revision, &connection).await? {
        cx.agree(&format!("Drop the history before revision {revision}?"))?;
        connection = cx.connection_after_prompt();
    }
    let request = CompactRequest { revision, physical: args.physical };
    // With --latest or --keep, an earlier run may already have compacted this revision, so that is
    // not a failure.
    let is_relative = given.is_none();
    let compacted = if is_relative && revision <= 1 {
        false
    } else {
        match compact(request, cx, &connection).await {
            Ok(()) => true,
            Err(error) if is_relative && error.is(ServerError::Compacted) => false,
            Err(error) => return Err(error),
        }
    };
    printer.print(&CompactionOutput { revision, compacted })?;
    Ok(Outcome::DONE)
}

fn parse(text: &str) -> Result<i64> {
    text.parse().map_err(|error: ParseIntError| {
        let why = match error.kind() {
            IntErrorKind::PosOverflow | IntErrorKind::NegOverflow => "value out of range",
            _ => "invalid syntax",
        };
        Error::usage(format!("'{text}' is not a revision"))
            .etcdctl_message(format!("strconv.ParseInt: parsing \"{text}\": {why}"))
            .etcdctl_code(exit::etcdctl::ERROR)
    })
}

/// The oldest revision to keep, so that the last `keep` ones before the current one stay readable;
/// at least 1.
pub(in crate::commands) async fn revision_to_keep(
    connection: &Connection,
    keep: i64,
) -> Result<i64> {
    // Read any key, because every response header has the current revision.
    let answer = connection.kv().await?.get("\0", None).await?;
    let current = answer.header().map_or(0, |header| header.revision());
    Ok(current.saturating_sub(keep).max(1))
}

/// Whether compacting at `revision` would drop anything.
pub(in crate::commands) async fn has_history_before(
    revision: i64,
    connection: &Connection,
) -> Result<bool> {
    if revision <= 1 {
        return Ok(false);
    }
    let options = GetOptions::new().with_revision(revision - 1);
    let mut kv = connection.kv().await?;
    match kv.get("\0", Some(options)).await.map_err(Error::from) {
        Err(error) if error.is(ServerError::Compacted) => Ok(false),
        // Reading needs a permission that compacting does not, so assume that there is history.
        Err(error) if error.is_denial() => Ok(true),
        read => read.map(|_| true),
    }
}

pub(in crate::commands) async fn compact(
    request: CompactRequest,
    cx: &Context,
    connection: &Connection,
) -> Result<()> {
    let mut options = CompactionOptions::new();
    if request.physical {
        options = options.with_physical();
    }
    let mut kv = connection.kv().await?;
    let answer = kv.compact(request.revision, Some(options)).await;
    let find_applied = async |reading: &Connection| {
        // With --physical the outcome stays unknown, because a read cannot show whether the backend
        // has finished.
        let is_applied =
            !request.physical && !has_history_before(request.revision, reading).await?;
        Ok(is_applied.then_some(()))
    };
    let answer = answer.map(drop).map_err(Error::from);
    lost_response::recover(cx, connection, answer, find_applied).await
}

/// The output of `compaction`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct CompactionOutput {
    /// Revision of the compaction: older history is gone.
    pub revision: i64,
    /// Whether this command compacted the history; false if there was nothing to compact.
    pub compacted: bool,
}

impl Output for CompactionOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.compacted {
            writeln!(out, "compacted revision {}", self.revision)
        } else {
            writeln!(out, "nothing to compact")
        }
    }

    /// etcdctl's sentence names the revision as if it were gone, but it is the oldest one kept.
    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        if !self.compacted {
            return self.plain(out);
        }
        writeln!(out, "removed the history before revision {}", self.revision)
    }

    fn table(&self) -> Table {
        if self.compacted {
            table!("COMPACTED REVISION" => self.revision)
        } else {
            table!("COMPACTED REVISION" => "none")
        }
    }
}
