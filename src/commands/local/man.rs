//! `man`: writes man pages.

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::{Args, Command};
use clap_mangen::Man;
use clap_mangen::roff::{Roff, bold, roman};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::{Error, Result};

use crate::output::Printer;

const EXAMPLES: &str = "\
Examples:
  etcdtool man ~/.local/share/man/man1
  man etcdtool-member-list";

/// Write a man page for each command
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ManArgs {
    /// Directory for the pages; created if it is missing
    dir: PathBuf,
}

/// Writes a man page for each command. `examples` returns the examples from a command's help.
pub fn run(
    args: &ManArgs,
    mut grammar: Command,
    examples: impl Fn(&Command) -> String,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.refuse_formats("a man page")?;
    // Build the grammar, so that clap fills in the display names and usage lines.
    grammar.build();
    let dir = &args.dir;
    let written = fs::create_dir_all(dir).and_then(|()| write_pages(&grammar, &examples, dir));
    written.map_err(|error| {
        let message = format!("cannot write man pages to {}", dir.display());
        Error::failed(message).local_cause(system_reason(&error))
    })?;
    Ok(Outcome::DONE)
}

fn write_pages(
    command: &Command,
    examples: &impl Fn(&Command) -> String,
    dir: &Path,
) -> io::Result<()> {
    for subcommand in command.get_subcommands().filter(|it| !it.is_hide_set()) {
        write_pages(subcommand, examples, dir)?;
    }
    let name = command.get_display_name().unwrap_or(command.get_name());
    fs::write(dir.join(format!("{name}.1")), page(command, &examples(command))?)
}

fn page(command: &Command, examples: &str) -> io::Result<Vec<u8>> {
    let is_root = command.get_name() == "etcdtool";
    // List the global options only on the program's own page. `endpoint --cluster` is global too,
    // but has no heading, so it stays.
    let own = command.clone().mut_args(|option| {
        if option.is_global_set() && option.get_help_heading().is_some() && !is_root {
            option.hide(true)
        } else {
            option
        }
    });
    let usage = command.clone().render_usage().to_string();
    let own = own.override_usage(usage.trim_start_matches("Usage: ").to_owned());
    let man = Man::new(own).source(concat!("etcdtool ", env!("CARGO_PKG_VERSION")));

    let mut page = Vec::new();
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    man.render_options_section(&mut page)?;
    if command.has_subcommands() {
        man.render_subcommands_section(&mut page)?;
    }
    example_section(examples).to_writer(&mut page)?;
    if !is_root {
        let mut others = Roff::new();
        others.control("SH", ["SEE ALSO"]);
        others.text([bold("etcdtool"), roman("(1) has the connection and output options")]);
        others.to_writer(&mut page)?;
    }
    Ok(page)
}

/// Builds the EXAMPLES section. Indented lines are commands, so they keep their line breaks.
fn example_section(examples: &str) -> Roff {
    let mut section = Roff::new();
    section.control("SH", ["EXAMPLES"]);
    let mut is_filled = true;
    for line in examples.lines().skip(1) {
        let command = line.strip_prefix("  ");
        // Switch the fill mode only when it changes, because each switch breaks the line.
        if is_filled != command.is_none() {
            is_filled = command.is_none();
            section.control(if is_filled { "fi" } else { "nf" }, []);
        }
        match command.unwrap_or(line) {
            "" => section.control("PP", []),
            text => section.text([roman(text)]),
        };
    }
    section.control("fi", []);
    section
}
