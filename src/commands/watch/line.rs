//! A line of `watch -i`.

use std::ffi::OsString;

use clap::Parser;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{env, process};
use etcdtool_client::watch::WatchRequest;
use etcdtool_client::{Error, Result};
use etcdtool_keys::txn::words;

use super::OneWatchArgs;
use crate::commands::shared::line;
use crate::settings::context::Context;
use crate::settings::options::os_string;

pub(super) enum Line {
    /// A new watch of these ranges, and the command to run for each event.
    Watch(Vec<WatchRequest>, Vec<OsString>),
    /// Request progress notifications for all watches.
    Progress,
}

/// The words after `watch`.
#[derive(Debug, Parser)]
#[command(name = "watch", no_binary_name = true, disable_help_flag = true)]
struct WatchLine {
    #[command(flatten)]
    args: OneWatchArgs,
}

pub(super) fn read(line: &[u8], cx: &Context) -> Result<Line> {
    let line = line.trim_suffix(b"\n");
    let text = str::from_utf8(line).map_err(|_| {
        Error::usage("the line is not UTF-8").hint(r#"write other bytes as "\xff""#)
    })?;
    let words = words::split(text).map_err(|error| Error::usage(error.to_string()))?;
    let [command, words @ ..] = words.as_slice() else {
        return Err(invalid("watch and progress supported"));
    };
    match command.as_slice() {
        b"progress" => Ok(Line::Progress),
        b"watch" if words.is_empty() && cx.environment().get(env::WATCH_KEY).is_none() => {
            Err(invalid("command type or key is not provided"))
        }
        b"watch" => read_watch(words, cx),
        _ => Err(invalid("only support watch")),
    }
}

fn read_watch(words: &[Vec<u8>], cx: &Context) -> Result<Line> {
    let mut words = words.iter().map(|word| os_string(word)).collect::<Result<Vec<_>>>()?;
    let separator = words.iter().position(|word| word == "--");
    if separator.is_some_and(|index| index + 1 == words.len()) {
        return Err(line::nothing_after_separator());
    }
    let parsed = line::read_line::<WatchLine>(&mut words, Mode::Native);
    let args = parsed
        .map_err(|error| {
            let reason = line::reason(&error, false);
            Error::usage("invalid watch").cause(Stage::Settings, None, reason)
        })?
        .args;
    process::check_command(&args.command)?;
    let requests = args.requests(cx);
    let requests = requests.map_err(|error| invalid(error.message()))?;
    Ok(Line::Watch(requests, args.command))
}

fn invalid(reason: &str) -> Error {
    Error::usage(format!("invalid line: {reason}"))
}
