//! `txn`: runs several requests as one transaction, under conditions.

pub mod output;
mod terminal;

use std::ffi::OsString;
use std::fs::File;
use std::path::{Path, PathBuf};

use clap::error::ErrorKind;
use clap::{Args, Parser, Subcommand};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::{LARGE, SavedFile};
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, exit, printable};
use etcdtool_client::kv::{Operation, TxnRequest};
use etcdtool_client::{Error, Result};
use etcdtool_keys::txn::script::{Line, Reader, Script, ScriptInput, ScriptSection};
use etcdtool_keys::txn::{SyntaxError, duplicate_key, exact_reads, json};

use self::output::TxnOutput;
use super::del::DelArgs;
use super::get::GetArgs;
use super::put::{PutArgs, means_stdin};
use super::shared::fence::FenceOptions;
use super::shared::kubernetes::connect_to_put;
use crate::commands::shared::line;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, os_string};

const EXAMPLES: &str = r#"Examples:
  etcdtool txn <<'END'
  mod("lock") = "0"

  put lock mine

  get lock

  END
  etcdtool txn --file change.json     # exit code 5 if a compare failed

The first part has the conditions: ver, create, mod, val or lease of a key, then =, !=, < or >, and
a value. If all conditions hold, the requests of the second part are executed, otherwise those of
the third. A blank line ends each part. The conditions are checked on current data, unless every
request is a get with --consistency s.

The same in JSON:
  {"compare": [{"key": "lock", "target": "mod_revision",
                "operator": "=", "value": 0}],
   "success": [{"put": {"key": "lock", "value": "mine"}}],
   "failure": [{"get": {"key": "lock"}}]}"#;

/// Run several requests as one transaction, under conditions
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TxnArgs {
    /// Prompt for each part while reading standard input
    #[arg(short, long)]
    pub(crate) interactive: bool,
    /// Read the transaction from PATH, as lines or JSON; - is standard input
    #[arg(long, value_name = "PATH", conflicts_with = "interactive")]
    file: Option<PathBuf>,
    /// Allow deleting every key in the store
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    fence: FenceOptions,
}

/// A request, with the options of the command of that name.
#[derive(Debug, Parser)]
#[command(
    no_binary_name = true,
    disable_help_flag = true,
    disable_help_subcommand = true,
    infer_subcommands = true
)]
struct RequestLine {
    #[command(subcommand)]
    request: Request,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Request {
    Put(PutArgs),
    Get(Box<GetArgs>),
    Del(DelArgs),
}

pub async fn run(args: &TxnArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<TxnOutput>()?;
    args.fence.check()?;
    let request = match &args.file {
        Some(file) => read_file(file, cx)?,
        None => read_stdin(args, cx)?,
    };

    if !args.all && deletes_everything(&request) {
        return Err(Error::usage("a request deletes every key in the store: this needs --all"));
    }
    if let Some(key) = duplicate_key(&request) {
        let key = printable(key);
        return Err(Error::failed(format!(
            "the transaction writes the key '{key}' more than once"
        ))
        .hint("a branch cannot put the same key twice, or both put and delete it"));
    }
    if request.compares.is_empty() && !request.failure.is_empty() {
        let message = "the requests of the third part can never run: there is no condition";
        return Err(Error::usage(message).hint("end each part with a blank line"));
    }
    if request.compares.is_empty() && request.success.is_empty() {
        cx.reporter().warn("the transaction is empty");
    }

    let puts =
        request.success.iter().chain(&request.failure).filter_map(|operation| match operation {
            Operation::Put(put) => Some(put),
            _ => None,
        });
    let connection = connect_to_put(puts, cx).await?;
    let sent = exact_reads::widened(&request, printer.shows_fields());
    let mut response = args.fence.run_request(&connection, &sent).await?;
    exact_reads::narrow(&mut response, &request);

    let failed = !response.succeeded;
    if printer.audience().is_person_with(&[OutputChoice::Table])
        || (printer.audience().is_person_with(&[OutputChoice::Auto]) && !printer.is_hex())
    {
        terminal::show(&request, &response, printer)?;
    } else {
        printer.print(&TxnOutput { response })?;
    }
    if failed {
        // The output already shows the failed comparison, so print no error. Under the name etcdctl
        // this counts as success, even with etcdtool's flags.
        return Err(Error::already_reported(Kind::ConditionNotMet).etcdctl_code(exit::OK));
    }
    Ok(Outcome::DONE)
}

fn deletes_everything(request: &TxnRequest) -> bool {
    request.success.iter().chain(&request.failure).any(|operation| match operation {
        Operation::Delete(delete) => delete.range.is_whole_keyspace(),
        _ => false,
    })
}

fn read_file(file: &Path, cx: &Context) -> Result<TxnRequest> {
    let limit = cx.request_limit();
    if means_stdin(file) {
        cx.announce_stdin("the transaction");
        return parse_file(&SavedFile::new("standard input", cx.read_stdin(limit)?).text()?, limit);
    }

    let name = file.display().to_string();
    let text = SavedFile::read(&name, File::open(file), limit)?.text()?;
    parse_file(&text, limit)
        .map_err(|error| error.cause(Stage::Settings, None, format!("in the file {name}")))
}

fn parse_file(text: &str, limit: u64) -> Result<TxnRequest> {
    if text.trim_start().starts_with('{') {
        return json::parse(text).map_err(|error| syntax_error(&error));
    }

    let mut reader = Reader::new(ScriptInput::File);
    for line in text.split_inclusive('\n') {
        push(&mut reader, line.as_bytes())?;
    }
    requests(&reader.finish().map_err(|error| syntax_error(&error))?, limit)
}

/// Reads the transaction from standard input. On a terminal or with `-i`, prompts for each part.
fn read_stdin(args: &TxnArgs, cx: &Context) -> Result<TxnRequest> {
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
    if input.has_buffered_text() {
        cx.reporter().warn_always(
            "the text after the third blank line is ignored: each blank line ends a part, so an extra one moves the following requests into the wrong part",
        );
    }
    requests(&script, cx.request_limit())
}

fn push(reader: &mut Reader, line: &[u8]) -> Result<()> {
    let line = str::from_utf8(line).map_err(|_| {
        invalid("the transaction is not UTF-8").hint(r#"write other bytes as "\xff""#)
    })?;
    let section = reader.step();
    let Err(error) = reader.push(line) else {
        return Ok(());
    };

    // A quoted key in parentheses shows that the line was meant as a condition.
    let is_misplaced = match section {
        ScriptSection::Compares => !line.contains("(\""),
        ScriptSection::Success | ScriptSection::Failure => line.contains("(\""),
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
fn requests(script: &Script, limit: u64) -> Result<TxnRequest> {
    Ok(TxnRequest {
        compares: script.compares.clone(),
        success: operations(&script.success, ScriptSection::Success, limit)?,
        failure: operations(&script.failure, ScriptSection::Failure, limit)?,
    })
}

fn operations(lines: &[Line], section: ScriptSection, limit: u64) -> Result<Vec<Operation>> {
    let mut operations = Vec::new();
    for line in lines {
        let request = Request::parse(line, Mode::Native).map_err(|(_, error)| {
            let refusal = invalid(&format!("line {}: {}", line.number, line::reason(&error)));
            match error.kind() {
                ErrorKind::InvalidSubcommand => refusal.hint(layout_hint(section)),
                _ => refusal,
            }
        })?;
        request.check(line)?;
        operations.push(request.operation(line, limit)?);
    }
    Ok(operations)
}

/// Parses all requests.
pub fn check(script: &Script) -> Result<()> {
    requests(script, LARGE).map(drop)
}

impl Request {
    /// Parses the line. On failure, returns the line's words together with the error.
    pub(crate) fn parse(
        line: &Line,
        mode: Mode,
    ) -> std::result::Result<Self, (Vec<OsString>, clap::Error)> {
        let mut words: Vec<_> =
            line.words.iter().map(|word| os_string(word).unwrap_or_default()).collect();
        match line::read_line::<RequestLine>(&mut words, mode) {
            Ok(parsed) => Ok(parsed.request),
            Err(error) => Err((words, error)),
        }
    }

    /// Rejects options that have no effect inside a transaction; `del --dry-run`, for example,
    /// would really delete.
    pub(crate) fn check(&self, line: &Line) -> Result<()> {
        let flag = match self {
            Self::Put(put) if !put.conditions().is_empty() => {
                return Err(invalid(&format!(
                    "line {}: conditions belong in the first part",
                    line.number
                )));
            }
            Self::Put(put) if put.conditions.fence.is_given() => Some("--fence"),
            Self::Put(put) if put.dry_run => Some("--dry-run"),
            Self::Put(put) => put.ttl.is_some().then_some("--ttl"),
            Self::Get(get) => get.flag_without_effect_in_txn(),
            Self::Del(del) => del.flag_without_effect_in_txn(),
        };
        if let Some(flag) = flag {
            let number = line.number;
            let message = format!("line {number}: {flag} has no effect inside a transaction");
            return Err(invalid(&message));
        }
        Ok(())
    }

    pub(crate) fn operation(&self, line: &Line, limit: u64) -> Result<Operation> {
        Ok(match self {
            // Require an explicit value, because standard input carries the transaction itself.
            Self::Put(put) => Operation::Put(put.request(limit, || {
                let message = format!("line {}: put has no value", line.number);
                Err(Error::usage(message))
            })?),
            Self::Get(get) => Operation::Get(get.request()?),
            Self::Del(del) => Operation::Delete(del.request()),
        })
    }
}

fn syntax_error(error: &SyntaxError) -> Error {
    invalid(&error.to_string())
}

fn invalid(message: &str) -> Error {
    Error::usage(message)
}
