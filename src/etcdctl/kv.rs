//! `get`, `put` and `del`: one request each.

use std::time::Duration;

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::{Outcome, exit};
use etcdtool_keys::{ReadMode, Scan, ScanOptions};

use super::{Failure, Result};
use crate::commands::kv::del::{self, DelArgs};
use crate::commands::kv::get::output::GetOutput;
use crate::commands::kv::get::{self, GetArgs};
use crate::commands::kv::put::output::PutOutput;
use crate::commands::kv::put::{self, PutArgs};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{KeyRangeOptions, bytes_of};

/// The delay before a range is deleted without `--range`.
const RANGE_DELAY: Duration = Duration::from_secs(2);

pub async fn get(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result {
    args.check_format(printer.format())?;
    check_bounds(args)?;
    let request = args.request()?;
    printer.check::<GetOutput>()?;
    let mode = if args.stream { ReadMode::Stream } else { ReadMode::SingleCall };
    let options = ScanOptions::new(cx.command_timeout()).with_mode(mode);
    let mut scan = Scan::start(cx.endless_connection(), request.clone(), options).await?;
    get::print(args, &request, &mut scan, printer).await?;
    Ok(Outcome::DONE)
}

pub(super) fn check_bounds(args: &GetArgs) -> Result<()> {
    let bounds = [
        ("getMinCreateRev", args.min_create_rev, "getMaxCreateRev", args.max_create_rev),
        ("getMinModRev", args.min_mod_rev, "getMaxModRev", args.max_mod_rev),
    ];
    for (lower, min, upper, max) in bounds {
        let min = min.unwrap_or(0);
        let max = max.unwrap_or(0);
        if max > 0 && min > max {
            let message = format!("{lower}(={min}) > {upper}(={max})");
            return Err(Failure::new(message).with_code(exit::etcdctl::BAD_FEATURE));
        }
    }
    Ok(())
}

pub async fn put(args: &PutArgs, cx: &Context) -> Result<PutOutput> {
    let is_piped = lacks_value(args);
    let value = if is_piped { cx.read_stdin(cx.request_limit())? } else { Vec::new() };
    if is_piped && value.is_empty() {
        return Err(no_value());
    }
    let request = args.request(cx.request_limit(), || Ok(value))?;
    Ok(put::put(&cx.connection(), &request).await?)
}

pub(super) fn lacks_value(args: &PutArgs) -> bool {
    args.value.is_none() && !args.ignore_value
}

pub(super) fn no_value() -> Failure {
    Failure::usage("put command needs 1 argument and input from stdin or 2 arguments")
}

pub async fn del(args: &DelArgs, cx: &Context, printer: &mut Printer) -> Result {
    wait_before_range(args, cx).await;
    let delete = async {
        let deleted = del::delete(&cx.connection(), &args.request()).await;
        Ok::<_, Failure>(deleted?)
    };
    printer.run(delete).await
}

/// Warns about a range without `--range`, and waits so that the user can interrupt.
pub(super) async fn wait_before_range(args: &DelArgs, cx: &Context) {
    if args.range {
        return;
    }
    let Some(KeyRangeOptions { key, range_end: Some(end), .. }) = &args.keys else {
        return;
    };
    let key = quote(&bytes_of(key));
    let end = quote(&bytes_of(end));
    cx.reporter().line(&format!(
        "Warning: Keys between {key} and {end} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay."
    ));
    tokio::time::sleep(RANGE_DELAY).await;
}
