//! `config`: the contexts of the config file.

pub mod delete;
pub mod explain;
pub mod get_contexts;
pub mod import_env;
pub mod import_kube;
mod mistakes;
pub mod output;
pub mod set;
pub mod use_context;
pub mod view;

use std::path::PathBuf;

use clap::Subcommand;
use etcdtool_client::base::{Outcome, Suggestion, joined_with_and, message};
use etcdtool_client::{Error, Result};

use crate::output::Printer;
use crate::settings::config::ConfigFile;
use crate::settings::context::Context;
use crate::settings::table;

/// Manage contexts: named clusters in a config file
#[derive(Clone, Debug, Subcommand)]
pub enum ConfigCommand {
    #[command(aliases = ["list", "ls"])]
    GetContexts(get_contexts::GetContextsArgs),
    // The aliases are kubectl's names for these commands.
    #[command(alias = "use-context")]
    Use(use_context::UseArgs),
    Set(set::SetArgs),
    View(view::ViewArgs),
    #[command(alias = "delete-context")]
    Delete(delete::DeleteArgs),
    Explain(explain::ExplainArgs),
    ImportEnv(import_env::ImportEnvArgs),
    ImportKube(import_kube::ImportKubeArgs),
}

impl ConfigCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::GetContexts(args) => get_contexts::run(args, cx, printer),
            Self::Use(args) => use_context::run(args, cx, printer),
            Self::Set(args) => set::run(args, cx, printer).await,
            Self::View(args) => view::run(args, cx, printer),
            Self::Delete(args) => delete::run(args, cx, printer),
            Self::Explain(args) => explain::run(args, cx, printer),
            Self::ImportEnv(args) => import_env::run(args, cx, printer),
            Self::ImportKube(args) => import_kube::run(args, cx, printer).await,
        }
    }
}

/// The path of the config file, whether it exists or not.
fn file(cx: &Context) -> Result<PathBuf> {
    cx.settings().contexts.file.clone().ok_or_else(|| {
        Error::usage("the config file cannot be found: HOME is not set")
            .hint("set HOME, or specify the file with --config")
    })
}

/// The config file; an empty one if it doesn't exist.
fn read(cx: &Context) -> Result<ConfigFile> {
    let path = file(cx)?;
    Ok(ConfigFile::read(&path)?.unwrap_or_else(|| ConfigFile::empty(&path)))
}

/// The error for connection flags on the line, which would not become part of the context `name`.
fn unstored_flags(name: &str, cx: &Context) -> Option<Error> {
    let mut given = cx.settings().given_for_connection();
    // An alias can add `--context` to each command.
    let chosen = cx.settings().explanation(table::CONTEXT).and_then(|it| it.value.as_deref());
    if chosen == Some(name) {
        given.retain(|it| *it != table::CONTEXT);
    }
    if given.is_empty() {
        return None;
    }

    let flags: Vec<_> = given.iter().map(|it| format!("--{}", it.name)).collect();
    let flags = joined_with_and(&flags);
    let error =
        Error::usage(format!("flags are not stored, so {flags} would not be saved in the context"));
    given.retain(|it| it.sources.config_file);
    if given.is_empty() {
        return Some(error.hint(format!("remove {flags}")));
    }
    let mut set = Suggestion::on_config("config set").arg(name);
    for key in given {
        set = set.arg(format!("{}=VALUE", key.name));
    }
    Some(error.hint(message!("write settings as KEY=VALUE, for example `{}`", set)))
}

/// Warns if a variable keeps commands from using the `current` context.
fn warn_of_overriding_variable(current: &str, cx: &Context) {
    for setting in table::CLUSTER {
        let Some(found) = cx.environment().for_other_commands(setting.variable()) else {
            continue;
        };
        if setting != table::CONTEXT || found.value != current {
            return cx.reporter().warn(&format!(
                "{} takes precedence over the current context: unset it, or specify the context with --context",
                found.name
            ));
        }
    }
}
