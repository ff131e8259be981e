//! `browse`: shows keys on a terminal.

mod changes;
mod content;
mod counts;
mod draw;
mod filter;
mod input;
mod live;
mod loads;
mod marks;
mod pane;
mod plan;
mod previews;
mod prompt;
mod reader;
mod rows;
mod run;
mod search;
mod split;
mod state;
mod tree;

use clap::Args;
use etcdtool_client::base::{Outcome, Suggestion, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeySource;

use self::draw::{Heading, Status};
use self::reader::Reader;
use self::run::Browser;
use self::tree::common_directory;
use super::shared::levels::{Fetch, LevelsOptions};
use crate::commands::shared::screen::cluster_name;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, SourceOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool browse
  etcdtool browse /registry/configmaps/
  etcdtool browse --from backup.db         # needs no server

Press `q` to quit, or `?` for all shortcuts. Only the keys on the screen are loaded. They are kept
up to date by a watch on PREFIX, which receives every value that is written.";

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
        return Err(Error::usage("browse needs a terminal").hint(message!(
            "in scripts, use `{}`, `{}` or `{}`",
            Suggestion::on_cluster("ls"),
            Suggestion::on_cluster("tree"),
            Suggestion::on_cluster("get")
        )));
    }
    if printer.requested_format() != Format::Ours(OutputChoice::Auto) {
        return Err(Error::usage("browse has no output formats: remove -o and -w").hint(message!(
            "use `{}`, `{}` or `{}`",
            Suggestion::on_cluster("ls"),
            Suggestion::on_cluster("tree"),
            Suggestion::on_cluster("get")
        )));
    }

    let (source, request) = args.levels.open(Fetch::KeysAndValues, cx).await?;
    // Warn now, because the reporter is silent while the screen is open. The screen shows a file
    // that cannot be opened.
    if let KeySource::File(file) = &source
        && let Ok(transfer) = file.snapshot().transfer()
    {
        file.snapshot().warn(&transfer);
    }

    let mut levels = args.levels.levels()?;
    let first_directory = [&*levels.prefix, &levels.separator].concat();
    // Cut the prefix back to its last separator, so that rows show whole names even if the prefix
    // ends inside one.
    let length = common_directory(&levels, &levels.prefix, &levels.prefix, 0);
    levels.prefix.truncate(length);

    let reader = Reader {
        source,
        levels,
        ranges: vec![request.range.clone()],
        filter: None,
        request,
        timeout: cx.command_timeout(),
    };
    let heading = Heading {
        source: match reader.source.address() {
            Some(file) => printable(file.as_written().as_os_str().as_encoded_bytes()).into_owned(),
            None => cluster_name(cx),
        },
        status: Status::Loading,
        has_colors: printer.is_colorful(),
    };

    // Silence the reporter, because its messages would overwrite the screen.
    cx.reporter().set_silent(true);
    let mut browser = Box::new(Browser::new(heading, reader, first_directory, cx));
    let ended = Box::pin(browser.run()).await;
    cx.reporter().set_silent(false);
    Box::pin(browser.close(ended)).await
}
