//! `check` as in etcdctl: the load keeps waiting for an unresponsive cluster, and a failed cleanup
//! does not fail the check.

use etcdtool_client::Error;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::process::Signal;
use etcdtool_client::base::{Outcome, exit};
use etcdtool_cluster::load::{Keys, Load};

use super::{Failure, Result};
use crate::commands::maintenance::check::Shrinking;
use crate::commands::maintenance::check::datascale::{
    CheckDatascaleOutput, DatascaleArgs, KEY_SIZE, MEMORY, VALUE_SIZE, memory,
};
use crate::commands::maintenance::check::perf::{CheckPerfOutput, PerfArgs};
use crate::output::Printer;
use crate::settings::context::Context;

pub async fn perf(args: &PerfArgs, cx: &Context, printer: &mut Printer) -> Result {
    printer.check::<CheckPerfOutput>()?;
    let plan = args.plan();
    let keys = args.keys();
    check_unused(&keys, &args.prefix, cx).await?;
    let mut load = Load::connect(cx.connector(), plan.clients).await?.without_limit();
    let ended = args.load.run(&mut load, plan, &keys, async {}, Shrinking::Unchecked, cx).await?;
    let (measured, cleaned, signal, ()) = ended;
    // Ctrl-C shows what was measured so far.
    if let Some(signal) = signal.filter(|signal| *signal != Signal::Interrupt) {
        return Ok(Outcome::exit_code(signal.exit_code()));
    }
    let output = args.performance(measured, cleaned);
    printer.print(&output)?;
    verdict(output.performance.passed())
}

pub async fn datascale(args: &DatascaleArgs, cx: &Context, printer: &mut Printer) -> Result {
    printer.check::<CheckDatascaleOutput<'_>>()?;
    let plan = args.plan();
    let keys = args.keys();
    check_unused(&keys, &args.prefix, cx).await?;
    let endpoint = cx.settings().connection.endpoints.first();
    let endpoint = endpoint.ok_or_else(|| Failure::usage("there is no endpoint"))?;
    let mut load = Load::connect(cx.connector(), plan.clients).await?.without_limit();
    let member = cx.connector().endless_connection_to(endpoint.clone());
    let before = memory(&member).await;
    let before = before.map_err(|error| unread(error, "before", printer))?;
    let count = args.keys_written();
    let bytes = KEY_SIZE + VALUE_SIZE;
    let clients = plan.clients;
    printer.raw(format!("Start data scale check for work load [{count} key-value pairs, {bytes} bytes per key-value, {clients} concurrent clients].\n").as_bytes())?;
    let after = Box::pin(memory(&member));
    let ended = Box::pin(args.load.run(&mut load, plan, &keys, after, Shrinking::Unchecked, cx));
    let (measured, cleaned, signal, after) = ended.await?;
    if let Some(signal) = signal {
        return Ok(Outcome::exit_code(signal.exit_code()));
    }
    let after = after.map_err(|error| unread(error, "after", printer))?;
    let scale = args.scale(endpoint.as_str(), [before, after], measured, cleaned);
    printer.print(&scale)?;
    verdict(scale.passed())
}

/// Prints etcdctl's message for an unreadable memory metric on stdout, and returns the failure.
fn unread(error: Error, when: &str, printer: &mut Printer) -> Failure {
    let message = format!("FAIL: Could not read {MEMORY} {when} the put operations.\n");
    let printed = printer.raw(message.as_bytes());
    printed.err().unwrap_or(error).into()
}

async fn check_unused(keys: &Keys, prefix: &str, cx: &Context) -> Result<()> {
    if keys.are_unused(cx.connector()).await? {
        return Ok(());
    }
    let quoted = quote(prefix.as_bytes());
    let message =
        format!("prefix {quoted} has keys. Delete with 'etcdctl del --prefix {prefix}' first");
    Err(Failure::new(message).with_code(exit::etcdctl::INVALID_INPUT))
}

fn verdict(has_passed: bool) -> Result {
    if has_passed { Ok(Outcome::DONE) } else { Err(Failure::already_reported()) }
}
