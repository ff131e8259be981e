//! `browse`: shows keys on a terminal.

mod changes;
mod content;
mod draw;
mod live;
mod loads;
mod pane;
mod prompt;
mod reader;
mod run;
mod search;
mod state;
mod tree;
mod write;

use clap::Args;

use self::draw::Heading;
use self::reader::Reader;
use self::run::Browser;
use super::shared::levels::LevelsOptions;
use crate::base::error::{Error, Result};
use crate::base::{Outcome, printable};
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, SourceOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool browse
  etcdtool browse /registry/configmaps/
  etcdtool browse --from backup.db         # needs no server

Keys: `q` quits, `?` shows all keys. Only the keys on the screen are loaded. A watch of the PREFIX
updates them, and receives each written value.";

/// Browse keys and values on the terminal
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct BrowseArgs {
    #[command(flatten)]
    levels: LevelsOptions,
}

impl BrowseArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.levels.source
    }
}

pub async fn run(args: &BrowseArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if !printer.is_terminal() || !cx.has_keyboard() {
        return Err(Error::usage("browse needs a terminal")
            .hint("in scripts, use `etcdtool ls`, `etcdtool tree` or `etcdtool get`"));
    }
    if printer.requested_format() != Format::Ours(OutputChoice::Auto) {
        return Err(
            Error::usage("browse has no output formats: remove -o and -w")
                .hint("use `etcdtool ls`, `etcdtool tree` or `etcdtool get`"),
        );
    }
    let (source, request) = args.levels.open(true, cx).await?;
    let reader = Reader {
        source,
        levels: args.levels.levels()?,
        ranges: vec![request.range.clone()],
        request,
        timeout: cx.command_timeout(),
    };
    let settings = cx.settings();
    let source = match (args.source().file(), &settings.contexts.chosen) {
        (Some(file), _) => file.display().to_string(),
        (None, Some(context)) => format!("{context}: {}", cx.connection().endpoint_list()),
        (None, None) => cx.connection().endpoint_list(),
    };
    let heading = Heading {
        source: printable(source.as_bytes()).into_owned(),
        is_read_only: false,
        is_live: None,
        is_loading: true,
        has_colors: printer.is_colorful(),
    };
    // Messages would overwrite the screen.
    cx.reporter().set_silent(true);
    let ended = Browser::new(heading, reader, cx).run().await;
    cx.reporter().set_silent(false);
    ended
}
