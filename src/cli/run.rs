//! Runs a command line and returns its exit code.

use std::ffi::OsString;
use std::io::Write;
use std::time::Duration;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Outcome, Reporter, exit, output};
use etcdtool_client::{Error, Result};

use crate::cli;
use crate::cli::description::Target;
use crate::cli::hints::{for_failure, for_wrong_setting};
use crate::cli::hints::{look_up, other_members};
use crate::cli::parse::grammar::grammar_for;
use crate::cli::parse::placement::command_first;
use crate::cli::parse::{from_glob, help_word, lock_command};
use crate::cli::process::{Process, mode, show_text};
use crate::cli::{Cli, Command, Parsed, complete, snapshot_of_etcdctl};
use crate::commands::shared::line::dash_error;
use crate::etcdctl::{self, Failure};
use crate::etcdutl;
use crate::output::{Printer, Style, report, requested_color, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::{ColorChoice, GlobalOptions, OutputChoice};
use crate::settings::{Rank, Settings, table};

/// Runs the command line of the process and returns the exit code.
///
/// On Unix, this installs a SIGBUS handler for the whole process, so that a snapshot that shrinks
/// while it is read causes an error instead of a crash. The handler replaces an earlier one, stays
/// installed, and puts zeros over an unreadable page in any memory mapping.
pub fn run(process: Process) -> u8 {
    #[cfg(unix)]
    etcd_files::install_fault_handler();

    let called_as = mode(&process.words);
    if called_as == Mode::Etcdutl {
        return run_etcdutl(process);
    }
    if complete::is_requested(&process.words) {
        return complete::run(process, called_as);
    }
    if called_as == Mode::Etcdctl
        && let Some(words) = snapshot_of_etcdctl::find(&process.words)
    {
        return snapshot_of_etcdctl::run(&words, process);
    }

    let raw: Vec<String> =
        process.words.iter().map(|word| word.to_string_lossy().into_owned()).collect();
    let mut style = if called_as.is_native() {
        Style::guess(&raw, &process.environment)
    } else {
        Style::default()
    };
    let colorful = requested_color(&raw, &process.environment);
    style.color = colorful.unwrap_or(process.terminals.stderr) && called_as.is_native();

    let words = process.words.clone();
    let resembled = words.first().and_then(|it| Mode::resembled_by(it));
    let parsed = cli::parse(words, called_as, colorful.unwrap_or(process.terminals.stdout));
    let parsed = match check_words(parsed, &process.words, called_as) {
        Parsed::Text(_)
            if let Some(error) = lock_command::error_for_help(&process.words, called_as) =>
        {
            Parsed::Wrong(error)
        }
        Parsed::Run(mut cli) => {
            match lock_command::check(&cli.command, &process.words, called_as) {
                Ok(warning) => {
                    cli.warnings.extend(warning);
                    Parsed::Run(cli)
                }
                Err(error) => Parsed::Wrong(error),
            }
        }
        parsed => parsed,
    };
    match parsed {
        Parsed::Text(text) => {
            let reporter = Reporter::new(process.stderr, called_as.program(), false, 0);
            warn_of_name(resembled, style, &reporter);
            if let Some(warning) = lock_command::warning_for_help(&process.words, called_as) {
                reporter.structured(style.structured).warn_always(&warning);
            }
            show_text(process.stdout, &text)
        }
        Parsed::Wrong(error) => {
            let reporter = Reporter::new(process.stderr, called_as.program(), false, 0)
                .on_terminal(process.terminals.stderr);
            warn_of_name(resembled, style, &reporter);
            finish(Err(error), called_as, style, &reporter)
        }
        Parsed::Run(cli) => resolve_and_run(&cli, called_as, resembled, style, process),
    }
}

/// Warns that a name such as `etcdctl-3.7.3` does not select the drop-in.
fn warn_of_name(resembled: Option<Mode>, style: Style, reporter: &Reporter) {
    if let Some(name) = resembled.map(Mode::program) {
        reporter.clone().structured(style.structured).warn(&format!(
            "using etcdtool's output and exit codes: to behave like {name}, the program must be named exactly {name}"
        ));
    }
}

/// Turns a pasted dash, or a glob after `--from`, into a usage error. It replaces an error of the
/// parser, whose hint would build on the misread line. Under the name etcdctl, it is a warning.
fn check_words(parsed: Parsed, words: &[OsString], called_as: Mode) -> Parsed {
    let find = || {
        dash_error(words, || grammar_for(words, Mode::Native)).or_else(|| from_glob::error(words))
    };
    match parsed {
        Parsed::Run(_) | Parsed::Wrong(_) if called_as.is_native() => {
            find().map_or(parsed, Parsed::Wrong)
        }
        Parsed::Run(mut cli) if cli.behaviour.is_native() => {
            cli.warnings.extend(find().map(|error| error.message().to_owned()));
            Parsed::Run(cli)
        }
        _ => parsed,
    }
}

fn run_etcdutl(process: Process) -> u8 {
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

fn resolve_and_run(
    cli: &Cli,
    called_as: Mode,
    resembled: Option<Mode>,
    mut style: Style,
    mut process: Process,
) -> u8 {
    if cli.command.describe().is_local() {
        process.environment = process.environment.without_cluster();
    }

    process.stdout = output::timed(process.stdout);
    process.stderr = output::timed(process.stderr);

    let terminals = process.terminals;
    let warn_of_line = |style, reporter: &Reporter| {
        warn_of_name(resembled, style, reporter);

        // Warn even with --quiet, because that flag may itself have been meant for lock's COMMAND.
        for warning in &cli.warnings {
            reporter.clone().structured(style.structured).warn_always(warning);
        }
    };

    let mut settings = match settings(cli, called_as, &process.environment) {
        Ok(settings) if cli.command.describe().needs_cluster() => settings,
        Ok(settings) => settings.without_prompt(),
        Err(error) => {
            let reporter = Reporter::new(process.stderr, called_as.program(), false, 0)
                .with_connection_flags(cli.options.settings.connection_flags(false))
                .on_terminal(terminals.stderr);
            warn_of_line(style, &reporter);
            let error = match for_wrong_setting(cli, &error) {
                Some(hint) if called_as.is_native() => error.add_hint(hint),
                _ => error,
            };
            return finish(Err(error), called_as, style, &reporter);
        }
    };

    let shown = &settings.output;
    style.structured = wants_structure(shown.format);
    style.color = has_color(shown.color, terminals.stderr, called_as);
    // The drop-in is quiet by default, because etcdctl prints nothing but its output and errors.
    let is_quiet = shown.quiet || cli.behaviour.is_drop_in() && shown.verbose == 0;
    let reporter = Reporter::new(process.stderr, called_as.program(), is_quiet, shown.verbose)
        .with_connection_flags(settings.connection_flags())
        .on_terminal(terminals.stderr)
        .structured(style.structured);
    warn_of_line(style, &reporter);

    if let Err(error) =
        reach_cluster(&cli.command, called_as, &mut settings, &process.environment, &reporter)
    {
        return finish(Err(error), called_as, style, &reporter);
    }

    let stdout = if terminals.stdout && terminals.stderr {
        reporter.beside_bar(process.stdout)
    } else {
        process.stdout
    };
    let mut printer = printer(stdout, terminals.stdout, &cli.command, called_as, &settings)
        .for_work(cli.command.describe().work)
        .with_notes(reporter.clone(), style.color);
    if settings.output.force_tty && called_as.is_native() {
        printer.force_terminal(process.environment.columns());
    }

    let context = Context::new(
        settings,
        process.environment,
        reporter.clone(),
        terminals,
        process.stdin,
        process.prompts,
    )
    .with_yes(cli.yes);

    if let Some(abbreviation) = &cli.abbreviation
        && let Err(error) = abbreviation.confirm(&context)
    {
        return finish(Err(error), called_as, style, &reporter);
    }
    if cli.behaviour.is_drop_in() {
        return etcdctl::finish(run_as_etcdctl(cli, called_as, &context, &mut printer), &reporter);
    }
    let outcome = run_command(cli, called_as, &context, &mut printer);
    finish(outcome, called_as, style, &reporter)
}

fn run_command(
    cli: &Cli,
    called_as: Mode,
    context: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let ready = get_ready(cli, called_as, context);
    let lacks_login = ready.as_ref().is_err_and(|it| it.kind() != Kind::Unreachable);
    let outcome = ready.and_then(|()| {
        block_on(async {
            if cli.command.describe().prompts_before_change {
                context.endless_connection().require_one_cluster_without_login().await?;
            }
            match cli.command.run(context, printer).await {
                Err(error) if called_as.is_native() => {
                    Err(Box::pin(look_up::add_facts(error, &cli.command, context)).await)
                }
                outcome => outcome,
            }
        })
    });
    printer.conclude(outcome).map_err(|error| {
        let has_user = context.settings().connection.identity.is_some();
        let error = match &context.settings().ignored_variables {
            Some(note) if lacks_login || error.is_about_tls_or_login() => error.add_hint(note),
            _ => error,
        };
        other_members::add_hint(for_failure(cli, error, has_user), &cli.command, context)
    })
}

fn run_as_etcdctl(
    cli: &Cli,
    called_as: Mode,
    context: &Context,
    printer: &mut Printer,
) -> std::result::Result<Outcome, Failure> {
    get_ready(cli, called_as, context)?;
    printer.stop_at_closed_pipe();
    let outcome = block_on(super::etcdctl::run(&cli.command, context, printer))?;
    Ok(printer.conclude(Ok(outcome))?)
}

/// Gets the password, and waits for a server that is starting.
fn get_ready(cli: &Cli, called_as: Mode, context: &Context) -> Result<()> {
    if !(called_as.is_drop_in() && super::etcdctl::asks_first(&cli.command)) {
        context.identify()?;
    }
    wait_for_server(cli, context)
}

fn has_color(choice: ColorChoice, is_terminal: bool, called_as: Mode) -> bool {
    match choice {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => is_terminal && called_as.is_native(),
    }
}

fn printer(
    stdout: Box<dyn Write + Send>,
    is_terminal: bool,
    command: &Command,
    called_as: Mode,
    settings: &Settings,
) -> Printer {
    let shown = &settings.output;
    let color = has_color(shown.color, is_terminal, called_as);
    let printer = Printer::new(stdout, shown.format, shown.hex, color, is_terminal);
    if called_as.is_drop_in() {
        printer_of_etcdctl(printer, command, shown.format_rank)
    } else if shown.format_rank < Rank::Flag {
        printer.or(OutputChoice::Auto)
    } else {
        printer
    }
}

fn printer_of_etcdctl(printer: Printer, command: &Command, format_rank: Rank) -> Printer {
    let mut printer = printer.checking_late();
    printer.allow_controls();
    // etcdctl ignores the format of a completion script.
    if format_rank == Rank::Default || matches!(command, Command::Completion(_)) {
        printer.or(OutputChoice::Plain)
    } else {
        printer
    }
}

/// Prints the warnings about the connection's settings, finds the endpoints and opens the tunnel,
/// if the command can use a cluster.
fn reach_cluster(
    command: &Command,
    called_as: Mode,
    settings: &mut Settings,
    environment: &Environment,
    reporter: &Reporter,
) -> Result<()> {
    if command.describe().needs_cluster() {
        print_warnings(settings, reporter);
        if called_as.is_drop_in()
            && reporter.is_terminal()
            && let Some(name) = environment.name_of_tunnel()
        {
            reporter.warn_always(&format!(
                "{name} is ignored: under the name etcdctl, the program connects directly"
            ));
        }
        return discover(command, settings, reporter);
    }

    if !command.describe().is_local()
        && !matches!(command, Command::Config(_))
        && settings.connection.tunnel.is_some()
    {
        // Do not fail if the tunnel cannot be opened, because `version` and `member recover` work
        // without a server.
        let opened = block_on(settings.connection.open_tunnel(Duration::ZERO, reporter));
        if let (Err(error), Command::Member(_)) = (opened, command) {
            reporter
                .warn_always(&format!("cannot check whether the old members are running: {error}"));
        }
    }
    Ok(())
}

/// Finds the endpoints and opens the tunnel, before any deadline begins.
fn discover(command: &Command, settings: &mut Settings, reporter: &Reporter) -> Result<()> {
    let connection = &mut settings.connection;
    if connection.discovery.is_some() {
        block_on(connection.discover_in_dns(reporter))?;
    }
    if connection.tunnel.is_none() {
        return Ok(());
    }
    let timeout = match command {
        Command::Health(args) => args.wait_timeout().max(connection.wait_for_server),
        _ => connection.wait_for_server,
    };
    let opened = block_on(connection.open_tunnel(timeout, reporter));
    let is_closed = opened.as_ref().is_err_and(|it| it.kind() == Kind::Unreachable);
    match command {
        // Let `health` run and report the outage, because a monitor would otherwise keep showing
        // the last verdict.
        Command::Health(args) if is_closed && !args.is_probe() => Ok(()),
        // The certificates are on the tunnel's host, so no command can connect without the tunnel.
        _ if !connection.tls.settings().paths_on_host().is_empty() => opened,
        // These commands report a failed connection in their output, so let them run.
        Command::Ping(_) | Command::Health(_) | Command::Diagnose(_) => Ok(()),
        _ => opened,
    }
}

/// Waits for a server that is starting, if `--wait-for-server` is set or etcdctl would wait.
fn wait_for_server(cli: &Cli, context: &Context) -> Result<()> {
    let settings = &context.settings().connection;
    if cli.command.describe().needs_cluster() && !settings.wait_for_server.is_zero() {
        return match &cli.command {
            // A probe does not wait, because a member without a leader still counts as live.
            Command::Health(args) if args.is_probe() => Ok(()),
            Command::Health(_) | Command::Diagnose(_) => {
                // Ignore a failed wait, because these commands also report on a cluster that is
                // down.
                let _ = block_on(context.wait_for_server());
                Ok(())
            }
            _ => block_on(context.wait_for_server()),
        };
    }
    // etcdctl logs in within --dial-timeout, even if the command itself has no timeout.
    let has_timeout = settings.identity.is_some()
        || settings.has_explicit_timeout
        || !super::etcdctl::has_no_timeout(&cli.command);
    if settings.redials && !has_timeout {
        // Ignore an error here, because the command itself will report it.
        let _ = block_on(context.dial_without_end());
    }
    Ok(())
}

fn settings(cli: &Cli, called_as: Mode, environment: &Environment) -> Result<Settings> {
    if cli.command.describe().target == Target::Files
        && let Some(name) = cli.options.settings.of_connection()
    {
        let message = format!("--{name} has no effect: the command only reads files");
        return Err(Error::usage(message));
    }
    if called_as.is_native() {
        return native_settings(cli, environment);
    }
    if cli.command.describe().needs_cluster() {
        return Settings::resolve(&cli.options, environment, called_as);
    }
    // etcdctl validates most settings only when it connects. Until then, the only error is a flag
    // value of the wrong type, and any text is a valid endpoint.
    let nothing = Environment::new(called_as, []);
    let mut options = cli.options.clone();
    options.settings.remove(table::ENDPOINTS);
    Settings::resolve(&options, &nothing, called_as).or_else(|error| {
        match error.code_of_etcdctl() {
            exit::etcdctl::ERROR => Err(error),
            _ => Settings::resolve(&GlobalOptions::default(), &nothing, called_as),
        }
    })
}

fn native_settings(cli: &Cli, environment: &Environment) -> Result<Settings> {
    let description = cli.command.describe();
    let mut options = cli.options.clone();
    options.inherit(environment, |setting| description.inherits(setting))?;
    if !description.uses_context() {
        return Settings::without_context(&options, environment, Mode::Native);
    }

    let mut settings = Settings::resolve(&options, environment, Mode::Native)?;
    match (settings.check_cluster(), &cli.command) {
        (Ok(()), _) => {}
        // These commands help to find the mistake. `version` connects, so it must not log in.
        (Err(_), Command::Config(_) | Command::Version(_)) => settings.connection.identity = None,
        (Err(error), _) => return Err(error),
    }
    Ok(settings)
}

fn print_warnings(settings: &Settings, reporter: &Reporter) {
    for line in settings.debug_lines() {
        reporter.verbatim(&line);
    }
    for warning in &settings.warnings {
        reporter.warn(warning);
    }
    for (secret, flag) in &settings.visible_secrets {
        reporter.warn_of_visible(secret, flag);
    }
}

fn finish(outcome: Result<Outcome>, called_as: Mode, style: Style, reporter: &Reporter) -> u8 {
    if called_as.is_drop_in() {
        return etcdctl::finish(outcome, reporter);
    }
    match outcome {
        Ok(outcome) => outcome.code(),
        Err(error) if error.kind() == Kind::ClosedPipe => exit::OK,
        Err(error) => {
            report(&error, style, reporter);
            let code = error.signal_code().or(style.exit_code);
            code.unwrap_or(error.exit_code())
        }
    }
}
