//! `watch -i`: starts watches by lines on standard input, all on one stream.

use std::ffi::OsString;

use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Result;

use super::line::{self, Line};
use super::watches::{End, Watches};
use crate::settings::context::Context;

const PROMPT: &str = "watch KEY [RANGE_END] [--prefix] [--rev N] [--prev-kv] [-- COMMAND], or progress; Ctrl-D ends:";

/// Runs the interactive watch. `command` applies to watches without their own. Watches keep running after piped input ends.
pub(super) async fn run(
    mut watches: Watches<'_>,
    command: &[OsString],
    cx: &Context,
) -> Result<Outcome> {
    let is_terminal = cx.is_interactive();
    if is_terminal {
        cx.reporter().line(PROMPT);
    }
    let mut lines = cx.lines();
    let (mut is_open, mut last_error) = (true, None);
    while is_open || !watches.is_idle() {
        tokio::select! {
            biased;
            line = lines.recv(), if is_open => match line {
                Some(line) => run_line(&line?, &mut watches, command, cx)?,
                None if is_terminal => break,
                None => is_open = false,
            },
            ended = watches.step() => match ended? {
                None => {}
                Some(End::Command(failed)) => {
                    watches.end()?;
                    return Ok(failed.outcome(cx));
                }
                // Only report the error for now, because the other watches continue.
                Some(End::Watch(canceled)) => {
                    cx.reporter().line(&canceled.error.to_string());
                    last_error = Some(canceled.error);
                }
            },
        }
    }
    watches.end()?;
    last_error.map_or(Ok(Outcome::DONE), Err)
}

fn run_line(
    line: &[u8],
    watches: &mut Watches<'_>,
    command: &[OsString],
    cx: &Context,
) -> Result<()> {
    match line::read(line, cx) {
        Ok(Line::Watch(requests, own)) if !own.is_empty() => watches.add(requests, &own),
        Ok(Line::Watch(requests, _)) => watches.add(requests, command),
        Ok(Line::Progress) => watches.request_progress(),
        // On a terminal, only report the error, because the line can be typed again.
        Err(error) if cx.is_interactive() => cx.reporter().line(&error.to_string()),
        Err(error) => return Err(error),
    }
    Ok(())
}
