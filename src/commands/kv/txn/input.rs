//! Reads a transaction from a file or from standard input.

use std::fs::File;
use std::path::Path;

use clap::CommandFactory;
use clap::error::ErrorKind;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{LARGE, SavedFile};
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{message, printable};
use etcdtool_client::kv::{KeyRange, Operation, TxnRequest};
use etcdtool_client::{Error, Result};
use etcdtool_keys::txn::script::{Line, Reader, Script, ScriptInput, ScriptSection};
use etcdtool_keys::txn::{SyntaxError, json};

use super::{Request, RequestLine, TxnArgs, invalid, words_of};
use crate::commands::kv::del::danger::Danger;
use crate::commands::kv::put::means_stdin;
use crate::commands::shared::line;
use crate::settings::context::Context;

pub(super) fn read_file(file: &Path, cx: &Context) -> Result<TxnRequest> {
    let limit = cx.request_limit();
    if means_stdin(file) {
        cx.announce_stdin("the transaction");
        let text = SavedFile::new("standard input", cx.read_stdin(limit)?).text()?;
        check_end(&text, "standard input")?;
        return parse_file(&text, cx);
    }

    let name = file.display().to_string();
    let text = SavedFile::read(&name, File::open(file), limit)?.text()?;
    check_end(&text, &name).or_else(|error| misread(error, cx))?;
    parse_file(&text, cx)
        .map_err(|error| error.cause(Stage::Settings, None, format!("in the file {name}")))
}

/// Fails for a text that was probably cut off. JSON needs no check: a cut breaks its syntax.
fn check_end(text: &str, name: &str) -> Result<()> {
    if is_json(text) || text.ends_with('\n') {
        return Ok(());
    }
    Err(invalid(&format!("{name} is empty, or ends in the middle of a line"))
        .hint("check the command that writes it, and end the last line with a line break"))
}

/// Fails for input that would not do what it was meant to do. Under the name etcdctl, only warns.
fn misread(error: Error, cx: &Context) -> Result<()> {
    if cx.settings().mode.is_native() {
        return Err(error);
    }
    cx.reporter().warn_always(&match error.hint_message() {
        Some(hint) => message!("{}; {}", error.message(), hint),
        None => message!("{}", error.message()),
    });
    Ok(())
}

fn is_json(text: &str) -> bool {
    text.trim_start().starts_with('{')
}

fn parse_file(text: &str, cx: &Context) -> Result<TxnRequest> {
    if is_json(text) {
        return json::parse(text).map_err(|error| syntax_error(&error));
    }

    let mut reader = Reader::new(ScriptInput::File);
    let mut has_surplus_line = false;
    for line in text.split_inclusive('\n') {
        has_surplus_line |= reader.step() == ScriptSection::Done && line.trim().is_empty();
        push(&mut reader, line.as_bytes())?;
    }
    let script = reader.finish().map_err(|error| syntax_error(&error))?;
    if has_surplus_line {
        check_surplus_line(&script, cx)?;
    }
    requests(&script, cx.request_limit(), &|error| misread(error, cx))
}

/// Reads the transaction from standard input. On a terminal or with `-i`, prompts for each part.
pub(super) fn read_stdin(args: &TxnArgs, cx: &Context) -> Result<TxnRequest> {
    let mut reader = Reader::new(ScriptInput::Stdin);
    let mut prompted = None;
    let typed = cx.is_interactive();
    let mut is_wrong = false;
    let mut input = cx.line_reader(cx.request_limit());

    while reader.step() != ScriptSection::Done {
        let section = reader.step();
        if prompted != Some(section)
            && (typed || args.interactive)
            && let Some(prompt) = section.prompt()
        {
            cx.reporter().line(prompt);
        }
        prompted = Some(section);

        let line = input.line()?;
        if !line.ends_with(b"\n") {
            break;
        }
        if is_wrong && line.trim_ascii().is_empty() {
            // Do not end the part after a rejected line, because that line may have been the
            // transaction's only condition.
            cx.reporter()
                .line("the last line was invalid: type it again, or press Ctrl-C to cancel");
            continue;
        }

        match push(&mut reader, &line) {
            // On a terminal, only report the error, because the line can be typed again.
            Err(error) if typed => {
                is_wrong = true;
                cx.reporter().line(error.message());
            }
            pushed => {
                is_wrong = false;
                pushed?;
            }
        }
    }

    let script = reader.finish().map_err(|error| {
        syntax_error(&error)
            .hint("end each of the three parts with a blank line, even if the part is empty")
    })?;
    // Look only at input that has already arrived, because the writer may keep the pipe open.
    if input.has_buffered_text() {
        let error = invalid("there is text after the third blank line, which ends the transaction");
        misread(error.hint("each blank line ends a part, so an extra one moves the following requests into the wrong part"), cx)?;
    } else if input.has_buffered_line() {
        check_surplus_line(&script, cx)?;
    }
    requests(&script, cx.request_limit(), &|error| misread(error, cx))
}

/// Fails if a fourth blank line shows that the requests were meant for the second part.
fn check_surplus_line(script: &Script, cx: &Context) -> Result<()> {
    if !script.success.is_empty() || script.failure.is_empty() {
        return Ok(());
    }
    let message = "there is an extra blank line, and all requests are in the third part, so they run if a condition fails";
    let hint = "remove a blank line before the requests; if they are meant for a failed condition, remove one after them";
    misread(invalid(message).hint(hint), cx)
}

fn push(reader: &mut Reader, line: &[u8]) -> Result<()> {
    let line = str::from_utf8(line).map_err(|_| {
        invalid("the transaction is not UTF-8").hint(r#"write other bytes as "\xff""#)
    })?;
    let section = reader.step();
    let Err(error) = reader.push(line) else {
        return Ok(());
    };

    // One word before a parenthesis shows that the line was meant as a condition.
    let is_condition =
        line.split_once('(').is_some_and(|(target, _)| !target.trim().contains([' ', ':']));
    let is_misplaced = match section {
        ScriptSection::Compares => !is_condition,
        ScriptSection::Success | ScriptSection::Failure => is_condition,
        ScriptSection::Done => true,
    };
    let error = syntax_error(&error);
    Err(if is_misplaced { error.hint(layout_hint(section)) } else { error })
}

/// The hint for a line that does not fit its part.
fn layout_hint(section: ScriptSection) -> String {
    let place = match section {
        ScriptSection::Compares => "in the first part",
        ScriptSection::Success => "in the second part",
        ScriptSection::Failure => "in the third part",
        ScriptSection::Done => "after the third part",
    };
    format!(
        "this line is {place}: write the conditions, the requests for success and the requests for failure without labels, and end each of these parts with one blank line, even if the part is empty"
    )
}

/// Parses the script's requests. `limit` is the maximum size of a file that a request names.
/// `on_misread` decides whether a request that is valid, but misread, is an error.
fn requests(
    script: &Script,
    limit: u64,
    on_misread: &dyn Fn(Error) -> Result<()>,
) -> Result<TxnRequest> {
    Ok(TxnRequest {
        compares: script.compares.clone(),
        success: operations(&script.success, ScriptSection::Success, limit, on_misread)?,
        failure: operations(&script.failure, ScriptSection::Failure, limit, on_misread)?,
    })
}

fn operations(
    lines: &[Line],
    section: ScriptSection,
    limit: u64,
    on_misread: &dyn Fn(Error) -> Result<()>,
) -> Result<Vec<Operation>> {
    let mut operations = Vec::new();
    for line in lines {
        if let Some(error) = line::dash_error(&words_of(line), RequestLine::command) {
            on_misread(error.about(&format!("line {}", line.number)))?;
        }

        let request = Request::parse(line, Mode::Native).map_err(|(_, error)| {
            let has_value = line::command(&error) == "put";
            let reason = line::reason(&error, has_value);
            let refusal = invalid(&format!("line {}: {reason}", line.number));
            match error.kind() {
                ErrorKind::InvalidSubcommand => refusal.hint(layout_hint(section)),
                _ => refusal,
            }
        })?;
        request.check(line)?;
        if let Request::Del(del) = &request
            && del.danger() == Some(Danger::RangeWithoutFlag)
        {
            on_misread(range_error(line.number, &del.request().range))?;
        }
        operations.push(request.operation(line, limit)?);
    }
    Ok(operations)
}

fn range_error(line: usize, range: &KeyRange) -> Error {
    let key = printable(range.key());
    let end = printable(range.end().unwrap_or_default());
    invalid(&format!("line {line}: del with two keys deletes every key from '{key}' up to '{end}'"))
        .hint("use one del for each key, or add --range")
}

/// Parses all requests.
pub fn check(script: &Script) -> Result<()> {
    requests(script, LARGE, &Err).map(drop)
}

fn syntax_error(error: &SyntaxError) -> Error {
    invalid(&error.to_string())
}
