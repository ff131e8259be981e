//! `config import-env`: a context from the environment variables.

use clap::Args;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};

use super::output::ConfigChangeOutput;
use super::{file, unstored_flags};
use crate::output::{FilePath, Printer};
use crate::settings::config::{self, ConfigFile, edit};
use crate::settings::context::Context;
use crate::settings::table::{self, Kind, Setting, settings};

const EXAMPLES: &str = "\
Examples:
  etcdtool config import-env staging && etcdtool config use staging

Passwords and tokens are not stored. To supply them, set password-file, password-command or
auth-jwt-token-file.";

/// Create a context from the ETCDTOOL_* and ETCDCTL_* variables
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ImportEnvArgs {
    /// Name of the new context
    #[arg(default_value = "env")]
    name: String,
}

pub fn run(args: &ImportEnvArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    config::check_name(&args.name).map_err(Error::usage)?;
    if let Some(unstored) = unstored_flags(&args.name, cx)
        && let Some(hint) = unstored.hint_message()
    {
        cx.reporter().warn_always(&message!("{}: {}", unstored.message(), hint));
    }
    let found = found(cx)?;
    if found.is_empty() {
        return Err(Error::usage("there are no environment variables to import")
            .hint("set ETCDTOOL_ENDPOINTS, for example"));
    }
    let path = file(cx)?;
    let name = args.name.as_str();
    edit(&path, |before, editor| {
        refuse_existing(before, name)?;
        found.iter().try_for_each(|(setting, value)| editor.set(name, setting, value))
    })?;
    let has_password = |user: String| user.contains(':');
    if value(cx, table::PASSWORD).is_some() || value(cx, table::USER).is_some_and(has_password) {
        cx.reporter().status("the password is not stored: etcdtool prompts for it, unless password-file or password-command is set");
    }
    if value(cx, table::AUTH_JWT_TOKEN).is_some() {
        cx.reporter()
            .status("the token is not stored: save it to a file, and set auth-jwt-token-file");
    }
    let keys: Vec<_> = found.iter().map(|(setting, _)| setting.name).collect();
    printer.print(&ConfigChangeOutput {
        file: FilePath(path),
        context: Some(name.to_owned()),
        message: format!("the context {name} is created, with {}", keys.join(", ")),
    })?;
    Ok(Outcome::DONE)
}

/// Fails if the config file already has this context.
pub(super) fn refuse_existing(file: &ConfigFile, name: &str) -> Result<()> {
    if file.context(name).is_err() {
        return Ok(());
    }
    let error = Error::usage(format!("the context {name} already exists"));
    Err(error.hint(message!(
        "choose another name, or delete it first: `{}`",
        Suggestion::on_config("config delete").arg(name)
    )))
}

fn value(cx: &Context, setting: &Setting) -> Option<String> {
    Some(cx.environment().get(setting.variable())?.value)
}

/// The settings to import from the environment. If two exclude each other, keeps the one that takes
/// precedence.
fn found(cx: &Context) -> Result<Vec<(&'static Setting, String)>> {
    let has = |setting| value(cx, setting).is_some();
    let outranked = [
        (table::ENDPOINTS, has(table::DISCOVERY_SRV)),
        (table::USER, has(table::AUTH_JWT_TOKEN_FILE)),
        (table::PASSWORD_FILE, has(table::AUTH_JWT_TOKEN_FILE) || !has(table::USER)),
        (table::WRITE_OUT, has(table::OUTPUT)),
    ];

    let mut found = Vec::new();
    let keys = settings().filter(|it| it.sources.config_file && it.sources.flag);
    for setting in keys.filter(|setting| !outranked.contains(&(setting, true))) {
        let Some(value) = value(cx, setting) else {
            continue;
        };
        let value = match setting.kind {
            _ if setting == table::USER => value.split(':').next().unwrap_or_default().to_owned(),
            // Make paths absolute, because the config file is also used from other directories.
            Kind::Path => {
                let path = std::path::absolute(&value).map_err(|error| {
                    let message = format!("cannot find the directory of {value}");
                    Error::failed(message).local_cause(error.to_string())
                })?;
                path.display().to_string()
            }
            _ => value,
        };
        found.push((setting, value));
    }
    Ok(found)
}
