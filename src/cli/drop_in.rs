//! Runs a command line under the name `etcdctl` or `etcdutl`.

use etcdtool_client::Result;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Outcome, Reporter, exit};

use super::etcdctl::{self as commands, asks_first, has_no_timeout};
use super::parse::help_word;
use super::parse::placement::command_first;
use super::process::{Process, show_text};
use super::{Cli, Parsed, snapshot_of_etcdctl, steps};
use crate::output::{Printer, requested_color};
use crate::settings::context::Context;
use crate::settings::options::{ColorChoice, GlobalOptions, OutputChoice};
use crate::settings::{Rank, Settings, table};
use crate::{etcdctl, etcdutl};

pub(super) fn run_etcdutl(process: Process) -> u8 {
    let reporter = Reporter::new(process.stderr, Mode::Etcdutl.program(), false, 0);
    let words = command_first(&etcdutl::grammar(), &process.words, Mode::Etcdutl);
    let outcome = match etcdutl::parse(&words) {
        Ok(line) => line.run(process.stdout, &reporter),
        Err(error) if !error.use_stderr() => {
            match help_word::unknown_flag(etcdutl::grammar, &words, Mode::Etcdutl) {
                Some(error) => Err(error),
                None => return show_text(process.stdout, &error.to_string()),
            }
        }
        Err(error) => Err(etcdutl::wrong_line(&error, &words)),
    };
    etcdctl::finish(outcome, &reporter)
}

pub(super) fn run_etcdctl(mut process: Process) -> u8 {
    if let Some(words) = snapshot_of_etcdctl::find(&process.words) {
        return snapshot_of_etcdctl::run(&words, process);
    }

    let mut reporter = steps::reporter(&mut process, Mode::Etcdctl);
    let words = Vec::from_iter(process.words.iter().map(|it| it.to_string_lossy().into_owned()));
    let color = requested_color(&words, &process.environment).unwrap_or(process.terminals.stdout);
    let outcome = match steps::parse(&process.words, Mode::Etcdctl, color) {
        Parsed::Run(cli) => run_line(&cli, process, &mut reporter),
        Parsed::Text(text) => {
            steps::warn_of_help(&process.words, Mode::Etcdctl, &reporter);
            return show_text(process.stdout, &text);
        }
        Parsed::Wrong(error) => Err(error.into()),
    };
    etcdctl::finish(outcome, &reporter)
}

/// Resolves the settings, reaches the cluster and runs the command.
fn run_line(cli: &Cli, mut process: Process, reporter: &mut Reporter) -> etcdctl::Result<Outcome> {
    let settings = steps::resolve_settings(cli, &mut process, reporter, settings_of);
    steps::warn_of_line(cli, reporter);
    let mut settings = settings?;

    let description = cli.command.describe();
    if description.needs_cluster()
        && reporter.is_terminal()
        && let Some(name) = process.environment.name_of_tunnel()
    {
        let warning =
            format!("{name} is ignored: under the name etcdctl, the program connects directly");
        reporter.warn_always(&warning);
    }
    steps::reach_cluster(description, &mut settings, reporter)?;

    let mut printer = printer(cli, &settings, &mut process, reporter);
    let context = steps::context(cli, settings, process, reporter)?;
    let ready = get_ready(cli, &context);
    // A flag that only etcdtool has selects our own command.
    if cli.behaviour.is_native() {
        return Ok(steps::run_command(cli, ready, &context, &mut printer)?);
    }
    ready?;
    printer.stop_at_closed_pipe();
    let outcome = block_on(commands::run(&cli.command, &context, &mut printer))?;
    Ok(printer.conclude(Ok(outcome))?)
}

fn settings_of(cli: &Cli, environment: &Environment) -> Result<Settings> {
    if cli.command.describe().needs_cluster() {
        return Settings::resolve(&cli.options, environment, Mode::Etcdctl);
    }
    // etcdctl validates most settings only when it connects. Until then, the only error is a flag
    // value of the wrong type, and any text is a valid endpoint.
    let nothing = Environment::new(Mode::Etcdctl, []);
    let mut options = cli.options.clone();
    options.settings.remove(table::ENDPOINTS);
    Settings::resolve(&options, &nothing, Mode::Etcdctl).or_else(|error| {
        match error.code_of_etcdctl() {
            exit::etcdctl::ERROR => Err(error),
            _ => Settings::resolve(&GlobalOptions::default(), &nothing, Mode::Etcdctl),
        }
    })
}

fn printer(cli: &Cli, settings: &Settings, process: &mut Process, reporter: &Reporter) -> Printer {
    let color = settings.output.color == ColorChoice::Always;
    let printer = steps::printer(cli, settings, color, process, reporter);
    let mut printer = printer.with_notes(reporter.clone(), color).checking_late();
    printer.allow_controls();
    if settings.output.format_rank == Rank::Default || cli.command.describe().prints_script {
        printer.or(OutputChoice::Plain)
    } else {
        printer
    }
}

/// Gets the password, and waits for a server as long as etcdctl would.
fn get_ready(cli: &Cli, context: &Context) -> Result<()> {
    if !asks_first(&cli.command) {
        context.identify()?;
    }
    let description = cli.command.describe();
    let settings = &context.settings().connection;
    if description.needs_cluster() && !settings.wait_for_server.is_zero() {
        return steps::wait_for_server(description, context);
    }

    // etcdctl logs in within --dial-timeout, even if the command itself has no timeout.
    if has_no_timeout(&cli.command) && settings.identity.is_none() && !settings.has_explicit_timeout
    {
        // Ignore an error here, because the command itself will report it.
        let _ = block_on(context.dial_without_end());
    }
    Ok(())
}
