//! Runs a command line and returns its exit code.
//!
//! This file runs the program as `etcdtool`, and `drop_in.rs` runs it as `etcdctl` or `etcdutl`.
//! Both use the functions in `steps.rs`.

use std::ffi::OsString;

use etcdtool_client::Result;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, Reporter, exit};

use super::hints::for_wrong_setting;
use super::process::{Process, mode, show_text};
use super::{Cli, Parsed, complete, drop_in, steps};
use crate::output::{Printer, Style, report, requested_color, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::{ColorChoice, OutputChoice};
use crate::settings::{Rank, Settings};

/// Runs the command line of the process and returns the exit code.
///
/// On Unix, this installs a SIGBUS handler for the whole process, so that a snapshot that shrinks
/// while it is read causes an error instead of a crash. The handler replaces an earlier one, stays
/// installed, and puts zeros over an unreadable page in any memory mapping.
pub fn run(process: Process) -> u8 {
    #[cfg(unix)]
    etcd_files::install_fault_handler();

    match mode(&process.words) {
        Mode::Etcdutl => drop_in::run_etcdutl(process),
        called_as if complete::is_requested(&process.words) => complete::run(process, called_as),
        Mode::Etcdctl => drop_in::run_etcdctl(process),
        Mode::Native => run_etcdtool(process),
    }
}

fn run_etcdtool(mut process: Process) -> u8 {
    // Until the settings are known, the raw words decide how a message looks.
    let words = Vec::from_iter(process.words.iter().map(|it| it.to_string_lossy().into_owned()));
    let color = requested_color(&words, &process.environment);
    let mut style = Style::guess(&words, &process.environment);
    style.color = color.unwrap_or(process.terminals.stderr);
    let mut reporter = steps::reporter(&mut process, Mode::Native).structured(style.structured);

    let color = color.unwrap_or(process.terminals.stdout);
    let outcome = match steps::parse(&process.words, Mode::Native, color) {
        Parsed::Run(cli) => run_line(&cli, process, &mut style, &mut reporter),
        Parsed::Text(text) => {
            warn_of_name(&process.words, &reporter);
            steps::warn_of_help(&process.words, Mode::Native, &reporter);
            return show_text(process.stdout, &text);
        }
        Parsed::Wrong(error) => {
            warn_of_name(&process.words, &reporter);
            Err(error)
        }
    };

    match outcome {
        Ok(outcome) => outcome.code(),
        Err(error) if error.kind() == Kind::ClosedPipe => exit::OK,
        Err(error) => {
            report(&error, style, &reporter);
            error.signal_code().or(style.exit_code).unwrap_or(error.exit_code())
        }
    }
}

/// Resolves the settings, reaches the cluster and runs the command. `style` and `reporter` follow
/// the settings from then on, so that the caller reports an error as the user has asked.
fn run_line(
    cli: &Cli,
    mut process: Process,
    style: &mut Style,
    reporter: &mut Reporter,
) -> Result<Outcome> {
    let settings = steps::resolve_settings(cli, &mut process, reporter, settings_of);
    warn_of_name(&process.words, reporter);
    steps::warn_of_line(cli, reporter);
    let mut settings = settings.map_err(|error| match for_wrong_setting(cli, &error) {
        Some(hint) => error.add_hint(hint),
        None => error,
    })?;
    style.structured = wants_structure(settings.output.format);
    style.color = has_color(&settings, process.terminals.stderr);

    steps::reach_cluster(cli.command.describe(), &mut settings, reporter)?;

    let mut printer =
        printer(cli, &settings, &mut process, reporter).with_notes(reporter.clone(), style.color);
    let context = steps::context(cli, settings, process, reporter)?;
    match steps::run_command(cli, get_ready(cli, &context), &context, &mut printer) {
        // With `lock --conflict-exit-code 0`, a held lock is no failure, so `--quiet` hides it.
        Err(error) if error.exit_code() == exit::OK && context.settings().output.quiet => {
            Ok(Outcome::DONE)
        }
        outcome => outcome,
    }
}

/// Warns that a name such as `etcdctl-3.7.3` does not select the drop-in.
fn warn_of_name(words: &[OsString], reporter: &Reporter) {
    if let Some(resembled) = words.first().and_then(|name| Mode::resembled_by(name)) {
        let name = resembled.program();
        reporter.warn(&format!(
            "using etcdtool's output and exit codes: to behave like {name}, the program must be named exactly {name}"
        ));
    }
}

fn settings_of(cli: &Cli, environment: &Environment) -> Result<Settings> {
    let description = cli.command.describe();
    let mut options = cli.options.clone();
    options.inherit(environment, |setting| description.inherits(setting))?;
    if !description.uses_context() {
        return Settings::without_context(&options, environment, Mode::Native);
    }

    let mut settings = Settings::resolve(&options, environment, Mode::Native)?;
    match settings.check_cluster() {
        Ok(()) => {}
        // The command may still connect, so it must not log in.
        Err(_) if description.helps_with_settings => settings.connection.identity = None,
        Err(error) => return Err(error),
    }
    Ok(settings)
}

fn has_color(settings: &Settings, is_terminal: bool) -> bool {
    match settings.output.color {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => is_terminal,
    }
}

fn printer(cli: &Cli, settings: &Settings, process: &mut Process, reporter: &Reporter) -> Printer {
    let color = has_color(settings, process.terminals.stdout);
    let mut printer = steps::printer(cli, settings, color, process, reporter);
    if settings.output.format_rank < Rank::Flag {
        printer = printer.or(OutputChoice::Auto);
    }
    if settings.output.force_tty {
        printer.force_terminal(process.environment.columns());
    }
    printer
}

/// Gets the password, and waits for a server that is starting.
fn get_ready(cli: &Cli, context: &Context) -> Result<()> {
    context.identify()?;
    steps::wait_for_server(cli.command.describe(), context)
}
