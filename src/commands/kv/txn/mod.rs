//! `txn`: runs several requests as one transaction, under conditions.

mod input;
pub mod output;
mod terminal;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, exit, printable};
use etcdtool_client::kv::{Operation, TxnRequest};
use etcdtool_client::{Error, Result};
use etcdtool_keys::txn::script::Line;
use etcdtool_keys::txn::{duplicate_key, exact_reads};

pub use self::input::check;
use self::input::{read_file, read_stdin};
use self::output::TxnOutput;
use super::del::DelArgs;
use super::del::danger::{Danger, Intent, find_danger};
use super::get::GetArgs;
use super::put::PutArgs;
use super::shared::fence::FenceOptions;
use super::shared::kubernetes::connect_to_put;
use crate::commands::shared::line;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::os_string;

const EXAMPLES: &str = r#"Examples:
  etcdtool txn <<'END'
  mod("lock") = "0"

  put lock mine

  get lock

  END
  etcdtool txn --file change.json     # exit code 5 if a compare failed

The first part has the conditions: ver, create, mod, val or lease of a key, then =, !=, < or >, and
a value. If all conditions hold, the requests in the second part run; otherwise, those in the third
part run. A blank line ends each part. The conditions are checked on current data, unless every
request is a get with --consistency s.

The same in JSON:
  {"compare": [{"key": "lock", "target": "mod_revision",
                "operator": "=", "value": 0}],
   "success": [{"put": {"key": "lock", "value": "mine"}}],
   "failure": [{"get": {"key": "lock"}}]}"#;

/// Run several requests as one conditional transaction
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TxnArgs {
    /// Prompt for each part while reading standard input
    #[arg(short, long)]
    pub(crate) interactive: bool,
    /// Read lines or JSON from PATH, or from stdin with -
    #[arg(long, value_name = "PATH", conflicts_with = "interactive")]
    file: Option<PathBuf>,
    /// Allow deleting every key in the store
    #[arg(long)]
    all: bool,
    /// Allow breaking a Kubernetes object
    #[arg(long)]
    force: bool,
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

    if lacks_all_flag(&request, args.all) {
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
        let message = "the requests in the third part can never run: there is no condition";
        return Err(Error::usage(message).hint("end each part with a blank line"));
    }
    if request.compares.is_empty() && request.success.is_empty() {
        let warning = "the transaction is empty";
        // A failed generator can leave only blank lines, so do not let --quiet hide the only sign.
        if args.file.is_some() {
            cx.reporter().warn_always(warning);
        } else {
            cx.reporter().warn(warning);
        }
    }

    let puts =
        request.success.iter().chain(&request.failure).filter_map(|operation| match operation {
            Operation::Put(put) => Some(put),
            _ => None,
        });
    let connection = connect_to_put(puts, args.force, cx).await?;
    let sent = exact_reads::widened(&request, printer.shows_fields());
    let mut response = args.fence.run_request(&connection, &sent).await?;
    exact_reads::narrow(&mut response, &request);

    let failed = !response.succeeded;
    TxnOutput { request, response }.print(printer)?;
    if failed {
        // The output already shows the failed comparison, so print no error. Under the name etcdctl
        // this counts as success, even with etcdtool's flags.
        return Err(Error::already_reported(Kind::ConditionNotMet).etcdctl_code(exit::OK));
    }
    Ok(Outcome::DONE)
}

fn lacks_all_flag(request: &TxnRequest, allows_all: bool) -> bool {
    let intent = Intent { has_bare_end: false, allows_all };
    request.success.iter().chain(&request.failure).any(|operation| match operation {
        Operation::Delete(delete) => find_danger(delete, intent) == Some(Danger::WholeStore),
        _ => false,
    })
}

impl Request {
    /// Parses the line. On failure, returns the line's words together with the error.
    pub(crate) fn parse(
        line: &Line,
        mode: Mode,
    ) -> std::result::Result<Self, (Vec<OsString>, clap::Error)> {
        let mut words = words_of(line);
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
            Self::Put(put) => put.flag_without_effect_in_txn(),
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

fn words_of(line: &Line) -> Vec<OsString> {
    line.words.iter().map(|word| os_string(word).unwrap_or_default()).collect()
}

fn invalid(message: &str) -> Error {
    Error::usage(message)
}
