//! `edit`: changes a value in the user's editor, or with a filter.

mod editor;
mod file;
mod filter;
mod merge;
mod new_value;
mod step;

use std::ffi::OsString;
use std::path::Path;

use clap::Args;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, printable};
use etcdtool_client::{Error, Result};

use self::new_value::NewValueOptions;
use super::put::output::PutOutput;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, bytes_of};

pub(crate) use self::step::{Attempt, Edit, Layout, SAME, WRITE_PROMPT};

const EXAMPLES: &str = "\
Examples:
  etcdtool edit config
  EDITOR='code --wait' etcdtool edit config
  EDITOR='sed -i s/debug/info/' etcdtool edit config
  etcdtool edit config -- jq '.port = 81'
  etcdtool edit counter --default 0 -- jq '. + 1'
  id=$(etcdtool edit ids --default 0 --raw --yes -- jq '. + 1')

Set VISUAL or EDITOR to choose the editor; the default is vi, or notepad on Windows. The key keeps
its lease. Single-line JSON is indented for editing, except in scripts and with --yes, and is
written back on one line. If another client changes the value meanwhile, you are asked to confirm a
merge; the editor opens again if the changes conflict. A change that is not written is kept in a
private file, except with --dry-run.

FILTER gets the value on standard input and prints the new one. It runs again if another client
changes the key meanwhile. Nothing is written if FILTER fails or prints nothing. Output that breaks
JSON, TOML or multi-line YAML is written only with --force. Prefer FILTER to a script in EDITOR: if
another client changes the key, the script runs twice, and with --yes its change may apply twice.";

/// Change a value in an editor, or with a filter
///
/// Shows the change and, on a terminal, asks for confirmation before writing it.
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
    /// Write the output of FILTER even if it breaks a JSON, YAML or TOML document
    #[arg(long, requires = "filter")]
    force: bool,
    #[command(flatten)]
    new_value: NewValueOptions,
    #[command(flatten)]
    guard: GuardOptions,
}

impl EditArgs {
    fn asks(&self, cx: &Context) -> bool {
        cx.must_ask(self.guard)
    }

    /// The first given flag that works only with a filter.
    fn flag_for_filter(&self) -> Option<&'static str> {
        if self.force {
            Some("--force")
        } else if self.default.is_some() {
            Some("--default")
        } else {
            self.new_value.flag()
        }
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
    args.new_value.check_format(printer)?;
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
    if let Some(flag) = args.flag_for_filter() {
        return Err(Error::usage(format!("{flag} needs a filter after the key")));
    }

    // Do not indent JSON in a script or with --yes, because an editor such as sed expects the
    // stored text.
    let layout = if args.asks(cx) { Layout::Indented } else { Layout::Stored };
    let mut edit = Edit::open(&key, layout, &cx.connection()).await?;

    match write(args, &mut edit, cx, printer).await {
        Ok(()) => {
            edit.discard();
            Ok(Outcome::DONE)
        }
        // Such an error has no message, and --quiet would hide its hint.
        Err(error) if error.is_silent() => {
            let path = edit.path().to_owned();
            drop(edit);
            if cx.is_interactive() {
                cx.reporter().text("\n");
            }
            report_kept_file(&key, &path, cx);
            Err(error)
        }
        Err(error) => Err(edit.keep_text(error)),
    }
}

/// Names the file of an edit that has ended, if the file was kept.
pub(crate) fn report_kept_file(key: &[u8], path: &Path, cx: &Context) {
    if path.exists() {
        cx.reporter().warn_always(&format!(
            "the edit of '{}' was not completed; your text is in {}",
            printable(key),
            path.display()
        ));
    }
}

/// Edits, confirms and writes the value, repeating after each change by another client.
async fn write(
    args: &EditArgs,
    edit: &mut Edit,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    let mut signals = Signals::for_command()?;
    let mut changed = edit.change(&mut signals).await?;

    while let Some(value) = changed {
        let difference = edit.difference(&value);
        let confirming = confirm(args, &difference, edit.mistake(&value), cx, printer);
        if !signals.until_signal(confirming).await? {
            return Ok(());
        }

        let connection = cx.connection_after_prompt();
        let attempt = signals.until_signal(edit.write(&value, &connection)).await;
        if attempt.as_ref().is_err_and(Error::is_signal) {
            cx.reporter().warn_always("the value may or may not have been written");
        }

        let other_change = edit.other_change();
        changed = match attempt? {
            Attempt::Written(put) => return printer.print(&*put),
            // Even a clean merge can be wrong, so without a prompt it is confirmed in the editor.
            Attempt::Merged(merged) if !args.asks(cx) => {
                cx.reporter().status(&format!("{other_change}: check the merge in the editor"));
                confirm_merge(args, edit, merged, &mut signals, cx).await?
            }
            Attempt::Merged(merged) => {
                cx.reporter().line(&format!("{other_change}:"));
                printer.on_stderr().print(&edit.other_difference())?;
                cx.reporter().line("merged both changes; yours is now:");
                Some(merged)
            }
            Attempt::Same if args.asks(cx) => {
                cx.reporter().status(&other_change);
                None
            }
            // Run a script's editor again after an equal change, because two increments of a
            // counter would otherwise count once.
            Attempt::Same | Attempt::Conflict => {
                cx.reporter().status(&format!("{other_change}: opening the editor again"));
                edit.change(&mut signals).await?
            }
        };
    }

    cx.reporter().status(SAME);
    Ok(())
}

/// Lets the editor confirm a clean merge, and returns the value to write. Only with `--yes` may the
/// editor change the value again.
async fn confirm_merge(
    args: &EditArgs,
    edit: &mut Edit,
    merged: String,
    signals: &mut Signals,
    cx: &Context,
) -> Result<Option<String>> {
    edit.mark_unconfirmed(&merged)?;
    if !args.guard.yes {
        edit.require_confirmed(&merged, signals).await?;
        return Ok(Some(merged));
    }

    let changed = edit.change(signals).await?;
    if changed.as_ref() != Some(&merged) {
        cx.reporter().warn_always(
            "the editor changed the text again after the merge: if your editor is a script, its edit may be applied twice",
        );
    }
    Ok(changed)
}

/// Shows the change and asks on a terminal. Warns of a `mistake` in the document. Returns false
/// with --dry-run.
async fn confirm(
    args: &EditArgs,
    difference: &DiffOutput,
    mistake: Option<String>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<bool> {
    let asks = args.asks(cx) && !args.guard.dry_run;
    if args.guard.dry_run && !args.new_value.is_requested() {
        printer.print(difference)?;
    } else if asks {
        printer.on_stderr().print(difference)?;
    }
    if let Some(mistake) = mistake {
        cx.reporter().warn_always(&mistake);
    }
    if asks {
        cx.agree_cancellably(WRITE_PROMPT).await?;
    }
    Ok(!args.guard.dry_run)
}
