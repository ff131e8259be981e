//! `watch` as in etcdctl: reports the end of a watch on stderr, and derives the range from the
//! arguments in the same way.

use std::ffi::OsString;

use clap::Parser;
use etcdtool_client::base::golang::ended;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, env, exit};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{RetryPolicy, WatchRequest};
use etcdtool_keys::txn::words;

use super::{Failure, Result};
use crate::commands::shared::line;
use crate::commands::watch::exec::FailedCommand;
use crate::commands::watch::output::WatchOutput;
use crate::commands::watch::range::{self, range_of};
use crate::commands::watch::watches::{Canceled, End, Watches};
use crate::commands::watch::{OneWatchArgs, WatchArgs};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{WriteOut, bytes_of, os_string};

pub async fn run(args: &WatchArgs, cx: &Context, printer: &mut Printer) -> Result {
    let watch = &args.watch;
    range::check_variables(cx)?;
    if watch.interactive {
        let show = printer.stream::<WatchOutput>()?;
        return run_lines(Watches::new(cx, show, RetryPolicy::Etcdctl), cx).await;
    }
    let request = watch.request(range(watch, ArgumentSource::CommandLine, cx)?);
    let show = printer.stream::<WatchOutput>()?;
    let mut watches = Watches::new(cx, show, RetryPolicy::Etcdctl);
    watches.add([request], &watch.command);
    loop {
        let Some(end) = watches.step().await? else {
            continue;
        };
        report(&end, &mut watches, cx)?;
        watches.end()?;
        return Err(match end {
            End::Watch(_) => Failure::new("watch is canceled by the server")
                .with_code(exit::etcdctl::INTERRUPTED),
            End::Command(_) => Failure::already_reported(),
        });
    }
}

/// Prints why a watch or a command ended.
fn report(end: &End, watches: &mut Watches<'_>, cx: &Context) -> Result<()> {
    match end {
        End::Watch(Canceled { reason, response, .. }) => {
            cx.reporter().line(&format!("watch was canceled ({reason})"));
            if !watches.show.is_etcdctls(WriteOut::Simple) {
                watches.show.next(&WatchOutput::seen(response.clone()))?;
            }
        }
        End::Command(FailedCommand { command, status }) => {
            let words: Vec<_> = command.iter().map(|word| quote(&bytes_of(word))).collect();
            let command = words.join(" ");
            let status = ended::status(*status);
            cx.reporter().line(&format!("command [{command}] error ({status})"));
        }
    }
    Ok(())
}

/// `watch -i`: starts a watch for each line on standard input. A watch runs only the command given
/// on its own line.
async fn run_lines(mut watches: Watches<'_>, cx: &Context) -> Result {
    let mut lines = cx.lines();
    loop {
        tokio::select! {
            biased;
            line = lines.recv() => match line {
                Some(line) => match read(&line?, cx) {
                    Ok(Line::Watch(request, command)) => watches.add([request], &command),
                    Ok(Line::Progress) => watches.request_progress(),
                    Err(Mistake::Ignored(message)) => cx.reporter().line(&message),
                    Err(Mistake::Fatal(failure)) => return Err(failure),
                },
                None => return Err(invalid("error reading watch request line: EOF")),
            },
            end = watches.step() => match end? {
                None => {}
                Some(end) => {
                    report(&end, &mut watches, cx)?;
                    if matches!(end, End::Command(_)) {
                        watches.end()?;
                        return Ok(Outcome::exit_code(exit::FAILED));
                    }
                }
            },
        }
    }
}

enum Line {
    /// A new watch, and the command to run for each event.
    Watch(WatchRequest, Vec<OsString>),
    /// Request progress notifications for all watches.
    Progress,
}

enum Mistake {
    /// An error that is printed before the next line is read.
    Ignored(String),
    Fatal(Failure),
}

impl From<Failure> for Mistake {
    fn from(failure: Failure) -> Self {
        Self::Fatal(failure)
    }
}

/// The words after `watch`.
#[derive(Debug, Parser)]
#[command(name = "watch", no_binary_name = true, disable_help_flag = true)]
struct WatchLine {
    #[command(flatten)]
    args: OneWatchArgs,
}

/// Parses a line of `watch -i`.
pub fn check_line(line: &[u8], cx: &Context) -> std::result::Result<(), String> {
    match read(line, cx) {
        Ok(_) => Ok(()),
        Err(Mistake::Ignored(message)) => Err(message),
        Err(Mistake::Fatal(failure)) => Err(failure.message().to_owned()),
    }
}

fn read(line: &[u8], cx: &Context) -> std::result::Result<Line, Mistake> {
    let line = line.trim_suffix(b"\n");
    let text = str::from_utf8(line).map_err(|_| invalid("the line is not UTF-8"))?;
    let words = words::split(text).map_err(|_| invalid("invalid syntax"))?;
    let ignored =
        |colon, reason: &str| Mistake::Ignored(format!("Invalid command{colon} {text} ({reason})"));
    let [command, words @ ..] = words.as_slice() else {
        return Err(ignored(":", "watch and progress supported"));
    };
    let has_variable = cx.environment().get(env::WATCH_KEY).is_some();
    match command.as_slice() {
        b"progress" => return Ok(Line::Progress),
        b"watch" if words.is_empty() && !has_variable => {
            return Err(ignored("", "command type or key is not provided"));
        }
        b"watch" => {}
        _ => return Err(ignored("", "only support watch")),
    }
    let words = words.iter().map(|word| os_string(word).unwrap_or_default());
    let args = parse(words.collect())?;
    match range(&args, ArgumentSource::InteractiveLine, cx) {
        Ok(range) => Ok(Line::Watch(args.request(range), args.command)),
        // etcdctl checks the argument count first unless there is a command, and that error is
        // fatal.
        Err(failure) if args.command.is_empty() && args.key.is_some() == has_variable => {
            Err(failure.into())
        }
        Err(failure) => Err(ignored("", failure.message())),
    }
}

fn parse(mut words: Vec<OsString>) -> Result<OneWatchArgs> {
    if let Some(separator) = words.iter().position(|word| word == "--")
        && separator + 1 == words.len()
    {
        return Err(line::nothing_after_separator().into());
    }
    let parsed = line::read_line::<WatchLine>(&mut words, Mode::Etcdctl);
    let line = parsed.map_err(|error| {
        let message = line::etcdctl_message(&error, &words);
        Failure::usage(message.unwrap_or_else(|| line::reason(&error, false)))
    })?;
    Ok(line.args)
}

/// Where the arguments of a watch come from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ArgumentSource {
    CommandLine,
    /// A line of `watch -i`.
    InteractiveLine,
}

/// The range, from the arguments and the environment.
///
/// etcdctl finds the start of the command by searching for its first word from the end of the line.
/// So if that word occurs again in the command, the words before it also count as range arguments.
/// With more than two, the first one is the key.
fn range(args: &OneWatchArgs, source: ArgumentSource, cx: &Context) -> Result<KeyRange> {
    let variables = range::variables(cx);
    let command = &args.command;
    let may_be_both = source == ArgumentSource::InteractiveLine && !command.is_empty();
    if args.key.is_some() && !variables.is_empty() && !may_be_both {
        let message = "bad number of arguments (found conflicting environment key)";
        return Err(Failure::usage(message));
    }
    let first = command.first();
    let start = first.and_then(|first| command.iter().rposition(|word| word == first));
    let of_command = command.iter().take(start.unwrap_or_default());
    let words = variables.iter().chain(args.words()).chain(of_command);
    Ok(range_of(&words.cloned().collect::<Vec<_>>(), args.prefix)?)
}

fn invalid(message: &str) -> Failure {
    Failure::new(message).with_code(exit::etcdctl::INVALID_INPUT)
}
