//! The steps of a run that are the same under every name, in the order in which they are taken.

use std::ffi::OsString;
use std::io::{self, Write};
use std::mem;
use std::time::Duration;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Outcome, Reporter, output};
use etcdtool_client::{Error, Result};

use super::description::{Description, IfUnreachable, Target};
use super::hints::{for_failure, look_up, other_members};
use super::parse::grammar::grammar_for;
use super::parse::{from_glob, lock_command};
use super::process::Process;
use super::{Cli, Parsed};
use crate::commands::shared::line::dash_error;
use crate::output::{Printer, wants_structure};
use crate::settings::Settings;
use crate::settings::context::Context;

/// The reporter for the whole run. It takes over the process's stderr.
pub(super) fn reporter(process: &mut Process, called_as: Mode) -> Reporter {
    let stderr = take(&mut process.stderr);
    Reporter::new(stderr, called_as.program(), false, 0).on_terminal(process.terminals.stderr)
}

/// Takes an output stream from the process. Request timers pause while a write to it blocks.
fn take(stream: &mut Box<dyn Write + Send>) -> Box<dyn Write + Send> {
    output::timed(mem::replace(stream, Box::new(io::sink())))
}

/// Parses the line, and checks it for words that the user has probably meant differently.
pub(super) fn parse(words: &[OsString], called_as: Mode, color: bool) -> Parsed {
    match check_words(super::parse(words.to_vec(), called_as, color), words, called_as) {
        Parsed::Text(_) if let Some(error) = lock_command::error_for_help(words, called_as) => {
            Parsed::Wrong(error)
        }
        Parsed::Run(mut cli) => match lock_command::check(&cli.command, words, called_as) {
            Ok(warning) => {
                cli.warnings.extend(warning);
                Parsed::Run(cli)
            }
            Err(error) => Parsed::Wrong(error),
        },
        parsed => parsed,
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

/// Warns if the help is shown for a `--help` that may have been meant for the command of `lock`.
pub(super) fn warn_of_help(words: &[OsString], called_as: Mode, reporter: &Reporter) {
    if let Some(warning) = lock_command::warning_for_help(words, called_as) {
        reporter.warn_always(&warning);
    }
}

/// Resolves the settings with `resolve`, and makes the reporter follow them.
pub(super) fn resolve_settings(
    cli: &Cli,
    process: &mut Process,
    reporter: &mut Reporter,
    resolve: fn(&Cli, &Environment) -> Result<Settings>,
) -> Result<Settings> {
    let description = cli.command.describe();
    if description.is_local() {
        process.environment = process.environment.clone().without_cluster();
    }
    *reporter =
        reporter.clone().with_connection_flags(cli.options.settings.connection_flags(false));
    if description.target == Target::Files
        && let Some(name) = cli.options.settings.of_connection()
    {
        return Err(Error::usage(format!("--{name} has no effect: the command only reads files")));
    }

    let mut settings = resolve(cli, &process.environment)?;
    if !description.needs_cluster() {
        settings = settings.without_prompt();
    }

    let shown = &settings.output;
    // The drop-in is quiet by default, because etcdctl prints nothing but its output and errors.
    let is_quiet = shown.quiet || cli.behaviour.is_drop_in() && shown.verbose == 0;
    *reporter = reporter
        .clone()
        .with_verbosity(is_quiet, shown.verbose)
        .with_connection_flags(settings.connection_flags())
        .structured(wants_structure(shown.format));
    Ok(settings)
}

/// Warns even with `--quiet`, because that flag may itself have been meant for the command of
/// `lock`.
pub(super) fn warn_of_line(cli: &Cli, reporter: &Reporter) {
    for warning in &cli.warnings {
        reporter.warn_always(warning);
    }
}

/// Prints the warnings about the connection's settings, finds the endpoints and opens the tunnel,
/// if the command can use a cluster. No deadline has begun yet.
pub(super) fn reach_cluster(
    description: Description,
    settings: &mut Settings,
    reporter: &Reporter,
) -> Result<()> {
    if !description.needs_cluster() {
        if description.may_connect && settings.connection.tunnel.is_some() {
            // Do not fail if the tunnel cannot be opened, because the command works without it.
            let opened = block_on(settings.connection.open_tunnel(Duration::ZERO, reporter));
            if let (Err(error), Some(warning)) = (opened, description.warning_without_tunnel) {
                reporter.warn_always(&format!("{warning}: {error}"));
            }
        }
        return Ok(());
    }

    print_warnings(settings, reporter);
    let connection = &mut settings.connection;
    if connection.discovery.is_some() {
        block_on(connection.discover_in_dns(reporter))?;
    }
    if connection.tunnel.is_none() {
        return Ok(());
    }

    let timeout = description.own_wait.max(connection.wait_for_server);
    let Err(error) = block_on(connection.open_tunnel(timeout, reporter)) else {
        return Ok(());
    };
    let lacks_certificates = !connection.tls.settings().paths_on_host().is_empty();
    match description.if_unreachable {
        IfUnreachable::GivesVerdict if error.kind() == Kind::Unreachable => Ok(()),
        IfUnreachable::Fails => Err(error),
        // The certificates are on the tunnel's host, so the command could not even try to connect.
        _ if lacks_certificates => Err(error),
        _ => Ok(()),
    }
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

/// The printer of the command's output. It takes over the process's stdout.
pub(super) fn printer(
    cli: &Cli,
    settings: &Settings,
    color: bool,
    process: &mut Process,
    reporter: &Reporter,
) -> Printer {
    let terminals = process.terminals;
    let mut stdout = take(&mut process.stdout);
    if terminals.stdout && terminals.stderr {
        stdout = reporter.beside_bar(stdout);
    }
    let shown = &settings.output;
    Printer::new(stdout, shown.format, shown.hex, color, terminals.stdout)
        .for_work(cli.command.describe().work)
}

/// The context that the command gets. If the command's name was abbreviated, the user may have to
/// confirm it first.
pub(super) fn context(
    cli: &Cli,
    settings: Settings,
    process: Process,
    reporter: &Reporter,
) -> Result<Context> {
    let Process { environment, terminals, stdin, prompts, .. } = process;
    let context = Context::new(settings, environment, reporter.clone(), terminals, stdin, prompts)
        .with_yes(cli.yes);
    if let Some(abbreviation) = &cli.abbreviation {
        abbreviation.confirm(&context)?;
    }
    Ok(context)
}

/// Waits for a server that is starting, if `--wait-for-server` is set.
pub(super) fn wait_for_server(description: Description, context: &Context) -> Result<()> {
    if !description.needs_cluster() || context.settings().connection.wait_for_server.is_zero() {
        return Ok(());
    }
    match description.if_unreachable {
        IfUnreachable::Fails | IfUnreachable::ReportsConnection => {
            block_on(context.wait_for_server())
        }
        IfUnreachable::ReportsOutage | IfUnreachable::GivesVerdict => {
            let _ = block_on(context.wait_for_server());
            Ok(())
        }
        IfUnreachable::AnswersProbe => Ok(()),
    }
}

/// Runs our own implementation of the command, unless getting `ready` has failed, and adds hints to
/// its error.
pub(super) fn run_command(
    cli: &Cli,
    ready: Result<()>,
    context: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let lacks_login = ready.as_ref().is_err_and(|it| it.kind() != Kind::Unreachable);
    let outcome = ready.and_then(|()| {
        block_on(async {
            if cli.command.describe().prompts_before_change {
                context.endless_connection().require_one_cluster_without_login().await?;
            }
            match cli.command.run(context, printer).await {
                Err(error) => Err(Box::pin(look_up::add_facts(error, &cli.command, context)).await),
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
