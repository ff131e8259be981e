//! The command line: its grammar, its help, and the life of a command from arguments to exit code.
//!
//! Start reading at `run.rs`. `parse/` reads and repairs a line, `help/` writes the help, and
//! `hints/` says what to do about an error.

mod command;
mod complete;
mod description;
mod drop_in;
mod etcdctl;
mod groups;
mod help;
mod hints;
mod parse;
pub mod process;
mod row;
pub mod run;
pub mod schema;
mod snapshot_of_etcdctl;
mod steps;

use etcdtool_client::base::mode::Mode;

use crate::settings::options::GlobalOptions;

pub use command::Command;
pub use help::help_of;
pub use parse::{Parsed, parse};

/// A parsed command line.
#[derive(Debug)]
pub struct Cli {
    pub options: GlobalOptions,
    pub command: Command,
    /// Whether the command runs natively or imitates etcdctl. This can differ from the name that
    /// the program was called by: `etcdctl` runs natively with a flag that only etcdtool has.
    pub behaviour: Mode,
    /// A warning for each word of the line that may be misread.
    pub warnings: Vec<String>,
    abbreviation: Option<parse::abbreviation::Abbreviation>,
    /// Whether the line has `--yes`.
    yes: bool,
}

/// The grammar of etcdtool with all commands.
pub fn command() -> clap::Command {
    parse::grammar::whole(Mode::Native)
}
