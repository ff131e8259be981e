//! `watch -i`: starts watches by lines on standard input, all on one stream.

use std::ffi::OsString;

use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::process::{Signal, Signals};
use etcdtool_client::watch::EventKind;

use super::GREP_OF_DELETIONS;
use super::line::{self, Line};
use super::watches::{End, OrderlyEnd, Watches};
use crate::commands::next_signal;
use crate::settings::context::Context;

const PROMPT: &str = "watch KEY [RANGE_END] [--prefix] [--rev N] [--prev-kv] [-- COMMAND], or progress; Ctrl-D ends:";

/// Runs the interactive watch. `command` applies to watches without their own. Watches keep running
/// after piped input ends.
pub(super) async fn run(
    mut watches: Watches<'_>,
    command: &[OsString],
    cx: &Context,
) -> Result<Outcome> {
    let ended = run_lines(&mut watches, command, cx).await;
    watches.stop_commands(Signal::Terminate).await;
    let outcome = ended?;
    watches.end()?;
    outcome
}

/// Handles lines and events.
async fn run_lines(
    watches: &mut Watches<'_>,
    command: &[OsString],
    cx: &Context,
) -> Result<OrderlyEnd> {
    let is_terminal = cx.is_interactive();
    if is_terminal {
        cx.reporter().line(PROMPT);
    }

    let mut lines = cx.lines();
    let mut is_open = true;
    let mut last_error = None;
    let mut signals = None;
    let mut _watchdog = None;

    while is_open || !watches.is_idle() {
        if signals.is_none() && watches.has_command() {
            signals = Some(Signals::for_command()?);
            _watchdog = Some(watches.start_watchdog());
        }
        tokio::select! {
            biased;
            signal = next_signal(&mut signals) => {
                watches.stop_commands(signal).await;
                return Ok(Ok(Outcome::exit_code(signal.exit_code())));
            }
            line = lines.recv(), if is_open => match line {
                Some(line) => run_line(&line?, watches, command, cx)?,
                None if is_terminal => break,
                None => is_open = false,
            },
            ended = watches.step() => match ended? {
                None => {}
                Some(End::Command(failed)) => return Ok(Ok(failed.outcome(cx))),
                // Only report the error for now, because the other watches continue.
                Some(End::Watch(canceled)) => {
                    cx.reporter().line(&canceled.error.to_string());
                    last_error = Some(canceled.error);
                }
            },
        }
    }
    Ok(last_error.map_or(Ok(Outcome::DONE), Err))
}

fn run_line(
    line: &[u8],
    watches: &mut Watches<'_>,
    command: &[OsString],
    cx: &Context,
) -> Result<()> {
    match line::read(line, cx) {
        Ok(Line::Watch(requests, own)) => {
            let wants_deletions = requests.iter().any(|it| it.only == Some(EventKind::Delete));
            if wants_deletions && watches.filter.value.is_some() {
                cx.reporter().warn_always(GREP_OF_DELETIONS);
            }
            watches.add(requests, if own.is_empty() { command } else { &own });
        }
        Ok(Line::Progress) => watches.request_progress(),
        // On a terminal, only report the error, because the line can be typed again.
        Err(error) if cx.is_interactive() => cx.reporter().line(&error.to_string()),
        Err(error) => return Err(error),
    }
    Ok(())
}
