//! `edit`: changes a value in the user's editor.

mod editor;
mod folder;
mod merge;
mod step;

use std::ffi::OsString;
use std::io;

use clap::Args;

use super::put::output::PutOutput;
use crate::base::Outcome;
use crate::base::error::Result;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, OutputChoice, bytes_of};

pub(crate) use self::step::{Edit, QUESTION, SAME};

const EXAMPLES: &str = "\
Examples:
  etcdtool edit config
  EDITOR='code --wait' etcdtool edit config
  EDITOR='sed -i s/debug/info/' etcdtool edit config --yes

VISUAL or EDITOR is the editor, by default vi, and notepad on Windows. The key keeps its lease.
JSON in one line opens indented, except in scripts and with --yes, and is written back in one line.
If another client changes the value meanwhile, the editor opens again with both versions.";

/// Change a value in an editor
///
/// Shows the change and asks on a terminal before it writes the value.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct EditArgs {
    /// Key
    #[arg(add = Candidates::Keys)]
    key: OsString,
    /// Don't ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

impl EditArgs {
    fn asks(&self, cx: &Context) -> bool {
        cx.must_ask(GuardOptions {
            yes: self.yes,
            dry_run: false,
        })
    }
}

pub async fn run(args: &EditArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<PutOutput>()?;
    let mut edit = Edit::open(&bytes_of(&args.key), &cx.connection()).await?;
    // The editor of a script, such as sed, expects the stored text.
    if !args.asks(cx) {
        edit.keep_layout();
    }
    match write(args, &mut edit, cx, printer).await {
        Ok(Some(put)) => printer.print(&put).map(|()| Outcome::DONE),
        Ok(None) => {
            cx.reporter().status(SAME);
            Ok(Outcome::DONE)
        }
        Err(error) => Err(edit.keep_text(error)),
    }
}

/// Returns none if the text was not changed.
async fn write(
    args: &EditArgs,
    edit: &mut Edit,
    cx: &Context,
    printer: &Printer,
) -> Result<Option<PutOutput>> {
    loop {
        let Some(value) = edit.change().await? else {
            return Ok(None);
        };
        confirm(args, edit, &value, cx, printer)?;
        let connection = cx.connection_after_question();
        if let Some(put) = edit.write(&value, &connection).await? {
            return Ok(Some(put));
        }
        cx.reporter().status(&edit.conflict());
    }
}

/// Shows the change and asks on a terminal. Warns if the document has become invalid.
fn confirm(
    args: &EditArgs,
    edit: &Edit,
    value: &str,
    cx: &Context,
    printer: &Printer,
) -> Result<()> {
    let asks = args.asks(cx);
    if asks {
        let plain = Format::Ours(OutputChoice::Plain);
        let color = printer.is_colorful();
        let mut printer = Printer::new(Box::new(io::stderr()), plain, false, color, true);
        printer.print(&edit.difference(value))?;
    }
    if let Some(mistake) = edit.mistake(value) {
        cx.reporter().warn_always(&mistake);
    }
    if asks {
        cx.agree(QUESTION)?;
    }
    Ok(())
}
