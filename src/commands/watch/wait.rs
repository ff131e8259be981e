//! `wait`: waits until a condition holds for a key, or for the number of keys with a prefix.

use std::ffi::OsString;
use std::io::{self, Write};
use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbResponseHeader;
use etcdtool_client::base::golang::duration;
use etcdtool_client::base::pattern::Pattern;
use etcdtool_client::base::{Outcome, counted, printable};
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::watch::{DELETE, Event, RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Deadline, Error, Result, refusal};
use etcdtool_keys::{ReadMode, Scan, ScanOptions};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::kv::shared::missing::mention_prefix;
use crate::output::entry::write_key_value;
use crate::output::key_value::{self, OwnedKeyValue, Values};
use crate::output::{Header, Output, Printer, Table, Text, go_duration, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool wait leader                             # until the key exists
  etcdtool wait maintenance --absent --timeout 5m
  etcdtool wait jobs/7 --value done && ./report
  leader=$(etcdtool wait leader --print-value-only)
  etcdtool wait config --grep '\"version\": *[3-9]'
  etcdtool wait services/ --prefix --count 3       # prints the number of keys

Every change is checked, so a value counts even if it is replaced immediately. If a member fails,
the command switches to another one; a value that is compacted during the outage can be missed.
After the timeout, the key is read once more. The exit code is 5 if the condition is not met, or 3
if the cluster does not respond.";

/// Keep retrying unreachable members; only `--timeout` ends the wait.
const RETRY_POLICY: RetryPolicy = RetryPolicy::Native { give_up_after: None };

/// The minimum timeout for each read, even if `--timeout` is shorter.
const MIN_READ_TIMEOUT: Duration = Duration::from_secs(1);

/// Wait until a key exists, is deleted, or has a value
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct WaitArgs {
    /// Key
    #[arg(add = Candidates::Keys)]
    key: OsString,
    /// Wait until the key exists (default)
    #[arg(long, group = "condition")]
    exists: bool,
    /// Wait until the key does not exist
    #[arg(long, group = "condition")]
    absent: bool,
    /// Wait until the key has the value VALUE
    #[arg(long, value_name = "VALUE", group = "condition")]
    value: Option<OsString>,
    /// Wait until the value matches REGEX
    #[arg(long = "grep", value_name = "REGEX", group = "condition", value_parser = Pattern::parse)]
    pattern: Option<Pattern>,
    /// Wait until a key with the prefix KEY exists; with --absent, until none does
    #[arg(long, conflicts_with_all = ["value", "pattern"])]
    prefix: bool,
    /// With --prefix, wait until at least N keys exist
    #[arg(long, value_name = "N", requires = "prefix", conflicts_with_all = ["absent", "value", "pattern"],
        value_parser = clap::value_parser!(u32).range(1..))]
    count: Option<u32>,
    /// Exit with code 5 after DURATION; 0s only checks the key [default: never]
    #[arg(long, value_name = "DURATION", value_parser = duration::parse_time)]
    timeout: Option<Duration>,
    /// Print only the value; for exact bytes, use --raw
    #[arg(long, conflicts_with_all = ["absent", "prefix"])]
    print_value_only: bool,
    /// Print only the value, byte for byte
    #[arg(long, conflicts_with_all = ["absent", "prefix"])]
    raw: bool,
}

impl WaitArgs {
    fn range(&self) -> KeyRange {
        if self.prefix {
            KeyRange::prefix(bytes_of(&self.key))
        } else {
            KeyRange::single(bytes_of(&self.key))
        }
    }

    fn is_met(&self, found: &WaitOutput) -> bool {
        if self.prefix && self.absent {
            return found.count == 0;
        }
        if self.prefix {
            return found.count >= i64::from(self.count.unwrap_or(1));
        }
        let value = found.kv.as_ref().map(|kv| kv.0.value.as_slice());
        match (value, &self.value, &self.pattern) {
            (None, ..) => self.absent,
            (Some(found), Some(value), _) => found == bytes_of(value),
            (Some(found), _, Some(pattern)) => pattern.matches(found),
            (Some(_), None, None) => !self.absent,
        }
    }

    fn timed_out(&self, limit: &Deadline, found: &WaitOutput) -> Error {
        let key = bytes_of(&self.key);
        let after = go_duration(limit.allowed());
        let keys = format!("has {}", counted(found.count, "key", "keys"));
        let state = match &found.kv {
            _ if self.prefix => keys.as_str(),
            None => "does not exist",
            Some(_) if self.absent => "exists",
            Some(_) => "has a different value",
        };
        let message = format!("timed out after {after}: '{}' {state}", printable(&key));
        Error::timed_out(message)
    }
}

pub async fn run(args: &WaitArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if !args.print_value_only && !args.raw {
        return Box::pin(printer.run(wait(args, cx))).await;
    }
    if !printer.requested_format().is_plain() {
        let message = "--print-value-only and --raw are for plain output: remove -o and -w";
        return Err(Error::usage(message));
    }
    if let Some(OwnedKeyValue(kv)) = wait(args, cx).await?.kv {
        if args.raw {
            printer.allow_controls();
            printer.chunk(&kv.value)?;
        } else {
            printer.keep_piped_bytes();
            printer.text(|out| write_key_value(out, &kv, true))?;
        }
    }
    Ok(Outcome::DONE)
}

async fn wait(args: &WaitArgs, cx: &Context) -> Result<WaitOutput> {
    let limit = args.timeout.map_or_else(Deadline::never, Deadline::in_real_time);
    // Limit each read: it needs some time even with a short --timeout, but without a quorum it
    // would never return.
    let read_timeout = match args.timeout {
        Some(timeout) if !timeout.is_zero() => {
            timeout.max(MIN_READ_TIMEOUT).min(cx.command_timeout())
        }
        _ => cx.command_timeout(),
    };
    let options = ScanOptions::new(read_timeout);

    let mut found = read(args, options, cx).await?;
    // With --absent, a forgotten --prefix ends the wait at once, so a script gets the note, too.
    if found.count == 0 && (args.absent || cx.reporter().is_human_readable()) {
        let source = cx.endless_connection().into();
        let request = GetRequest::of(args.range());
        limit.limit(Box::pin(mention_prefix(source, &request, cx))).await;
    }

    while !args.is_met(&found) {
        if limit.left().is_some_and(|left| left.is_zero()) {
            return Err(args.timed_out(&limit, &found));
        }
        match limit.limit(follow(args, &mut found, cx)).await {
            Some(followed) => followed?,
            // Read once more, because a silent watch could also mean that all members are down.
            None => {
                let timed_out = format!("timed out after {}", go_duration(limit.allowed()));
                let last = read(args, options, cx).await;
                found = last.map_err(|error| error.about(&timed_out))?;
            }
        }
    }
    Ok(found)
}

async fn read(args: &WaitArgs, options: ScanOptions, cx: &Context) -> Result<WaitOutput> {
    let request = GetRequest { count_only: args.prefix, ..GetRequest::of(args.range()) };
    let mode = if args.prefix { ReadMode::SingleCall } else { options.mode };
    let mut scan = Scan::start(cx.endless_connection(), request, options.with_mode(mode)).await?;
    let response = scan.gather().await?;
    Ok(WaitOutput {
        header: response.header.into(),
        count: response.count,
        is_prefix: args.prefix,
        kv: response.kvs.into_iter().next().map(OwnedKeyValue),
    })
}

/// Follows the key from the state in `found` on, until the condition holds or changes were
/// compacted before they arrived.
async fn follow(args: &WaitArgs, found: &mut WaitOutput, cx: &Context) -> Result<()> {
    let reporter = cx.reporter().clone();
    let mut watcher = Watcher::new(cx.endless_connection(), reporter, RETRY_POLICY);
    watcher.expect_cluster(&Position::from(&PbResponseHeader::from(found.header)));
    watcher.require_all_events();
    watcher.add(WatchRequest {
        range: args.range(),
        revision: found.header.revision + 1,
        prev_kv: false,
        progress_notify: false,
        only: None,
    });

    loop {
        let response = watcher.next().await?.response;
        if response.compact_revision > 0 {
            let options = ScanOptions {
                retry_policy: Some(RETRY_POLICY),
                ..ScanOptions::new(cx.command_timeout())
            };
            *found = read(args, options, cx).await?;
            return Ok(());
        }
        if response.canceled {
            let reason = &response.cancel_reason;
            return Err(refusal("waiting failed", watcher.endpoint(), reason));
        }

        // Apply all events of a revision before checking, because a transaction's changes are
        // atomic.
        let revision = |event: &Event| event.kv.as_ref().map(|kv| kv.mod_revision);
        for events in response.events.chunk_by(|one, other| revision(one) == revision(other)) {
            found.header = response.header.into();
            for event in events {
                found.apply(event);
            }
            if args.is_met(found) {
                return Ok(());
            }
        }
    }
}

/// The output of `wait`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct WaitOutput {
    /// Response header.
    pub header: Header,
    /// The key when the condition held; null if it did not exist, and with `--prefix`.
    pub kv: Option<OwnedKeyValue>,
    /// Number of keys when the condition held; 0 or 1 without `--prefix`.
    count: i64,
    #[serde(skip)]
    is_prefix: bool,
}

impl WaitOutput {
    fn apply(&mut self, event: &Event) {
        match &event.kv {
            Some(kv) if event.r#type != DELETE => {
                let is_created = kv.create_revision == kv.mod_revision;
                if is_created {
                    self.count += 1;
                }
                self.kv =
                    if self.is_prefix { None } else { Some(OwnedKeyValue(Pair::from(kv).into())) };
            }
            _ => {
                self.count -= 1;
                self.kv = None;
            }
        }
    }
}

impl Output for WaitOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.is_prefix {
            return writeln!(out, "{}", self.count);
        }
        match &self.kv {
            Some(kv) => write_key_value(out, &kv.0, false),
            None => Ok(()),
        }
    }

    fn table(&self) -> Table {
        if self.is_prefix {
            return table!("KEYS" => self.count);
        }
        key_value::table(self.kv.iter().map(|kv| &kv.0), Values::Cut, None)
    }
}
