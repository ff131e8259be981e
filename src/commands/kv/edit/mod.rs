//! `edit`: changes a value in the user's editor, or with a filter.

mod editor;
mod filter;
mod merge;
mod step;

use std::ffi::OsString;
use std::io;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};

use super::put::output::PutOutput;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, OutputChoice, bytes_of};

pub(crate) use self::step::{Edit, SAME, WRITE_PROMPT};

const EXAMPLES: &str = "\
Examples:
  etcdtool edit config
  EDITOR='code --wait' etcdtool edit config
  EDITOR='sed -i s/debug/info/' etcdtool edit config
  etcdtool edit config -- jq '.port = 81'
  etcdtool edit counter --default 0 -- jq '. + 1'

VISUAL or EDITOR is the editor, by default vi, and notepad on Windows. The key keeps its lease.
JSON in one line opens indented, except in scripts and with --yes, and is written back in one line.
If another client changes the value meanwhile, the editor opens again with both versions.

FILTER gets the value on standard input and prints the new one. It runs again if another client
changes the key meanwhile. Nothing is written if FILTER fails or prints nothing, and without --yes
if it breaks a JSON document.";

/// Change a value in an editor, or with a filter
///
/// Shows the change and asks on a terminal before it writes the value.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES, override_usage = "etcdtool edit [OPTIONS] <KEY> [-- <FILTER>...]")]
pub struct EditArgs {
    /// Key
    #[arg(required_unless_present = "filter", add = Candidates::Keys)]
    key: Option<OsString>,
    /// Pass the value through this command instead of an editor
    #[arg(last = true, value_name = "FILTER")]
    filter: Vec<OsString>,
    /// Pass VALUE to FILTER if the key does not exist, and create the key
    #[arg(long, value_name = "VALUE", requires = "filter", allow_negative_numbers = true)]
    default: Option<OsString>,
    #[command(flatten)]
    guard: GuardOptions,
}

impl EditArgs {
    fn asks(&self, cx: &Context) -> bool {
        cx.must_ask(self.guard)
    }

    /// Splits the arguments into the key and the filter. A key that looks like a flag comes after
    /// `--` too.
    fn key_and_filter(&self) -> Result<(Vec<u8>, &[OsString])> {
        match (&self.key, self.filter.as_slice()) {
            (Some(key), filter) => Ok((bytes_of(key), filter)),
            (None, [key]) => Ok((bytes_of(key), &[])),
            (None, [key, separator, filter @ ..]) if separator == "--" => {
                Ok((bytes_of(key), filter))
            }
            (None, _) => Err(Error::usage("the key is missing").hint("specify the key before --")),
        }
    }
}

pub async fn run(args: &EditArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.guard.dry_run {
        printer.check::<DiffOutput>()?;
    } else {
        printer.check::<PutOutput>()?;
    }
    let (key, filter) = args.key_and_filter()?;
    git_bash::warn_if_converted(&key, cx);
    if !filter.is_empty() {
        return filter::run(args, &key, filter, cx, printer).await;
    }
    if args.default.is_some() {
        return Err(Error::usage("--default needs a filter after the key"));
    }
    let mut edit = Edit::open(&key, &cx.connection()).await?;
    // Do not indent JSON in a script or with --yes, because an editor such as sed expects the
    // stored text.
    if !args.asks(cx) {
        edit.keep_layout();
    }
    match write(args, &mut edit, cx, printer).await {
        Ok(Some(put)) => printer.print(&put).map(|()| Outcome::DONE),
        Ok(None) => Ok(Outcome::DONE),
        Err(error) => Err(edit.keep_text(error)),
    }
}

/// Edits, confirms and writes the value, repeating after each conflict. Returns `None` if nothing
/// was written.
async fn write(
    args: &EditArgs,
    edit: &mut Edit,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Option<PutOutput>> {
    loop {
        let Some(value) = edit.change().await? else {
            cx.reporter().status(SAME);
            return Ok(None);
        };
        if !confirm(args, &edit.difference(&value), edit.mistake(&value), cx, printer)? {
            return Ok(None);
        }
        let connection = cx.connection_after_prompt();
        if let Some(put) = edit.write(&value, &connection).await? {
            return Ok(Some(put));
        }
        cx.reporter().status(&edit.conflict());
    }
}

/// Shows the change and asks on a terminal. Warns of a `mistake` in the document. Returns false
/// with --dry-run.
fn confirm(
    args: &EditArgs,
    difference: &DiffOutput,
    mistake: Option<String>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<bool> {
    let asks = args.asks(cx) && !args.guard.dry_run;
    if args.guard.dry_run {
        printer.print(difference)?;
    } else if asks {
        let plain = Format::Ours(OutputChoice::Plain);
        let color = printer.is_colorful();
        let mut printer = Printer::new(Box::new(io::stderr()), plain, false, color, true);
        printer.print(difference)?;
    }
    if let Some(mistake) = mistake {
        cx.reporter().warn_always(&mistake);
    }
    if asks {
        cx.agree(WRITE_PROMPT)?;
    }
    Ok(!args.guard.dry_run)
}
