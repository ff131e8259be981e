//! Warnings about a context that `config set` has stored, but that will not work as intended.

use std::path::{self, Path};

use etcdtool_client::base::{Message, Suggestion, message, printable};
use etcdtool_client::path_on_host;

use crate::settings::config::{ConfigFile, NamedContext, in_home};
use crate::settings::table::{self, Kind, Setting};

/// The warning for a protected context that protects no cluster by its address.
pub(super) fn unprotected(context: &NamedContext) -> Option<Message> {
    let has_address = table::ADDRESS.iter().any(|it| context.get(it).is_some());
    if !context.is_protected() || has_address {
        return None;
    }
    let set = Suggestion::on_config("config set").arg(&context.name).words("endpoints=LIST");
    Some(message!(
        "the context {} has no endpoints, discovery-srv or via, so it does not protect a cluster whose address comes from a flag or a variable: add the address with `{}`",
        context.name.clone(),
        set
    ))
}

/// The warning for a relative path that names no file beside the config file, where commands look
/// for it.
pub(super) fn missing_file(
    setting: &Setting,
    context: &NamedContext,
    file: &ConfigFile,
) -> Option<Message> {
    let (text, arguments) = context.get(setting)?.items.split_first()?;
    let is_path = match setting.kind {
        Kind::Path => true,
        // A program without a directory is looked up in PATH.
        Kind::Command => text.contains(path::is_separator),
        _ => false,
    };
    let path = Path::new(text);
    let is_relative = path.is_relative() && in_home(text).is_none() && path_on_host(path).is_none();
    let directory = file.path.with_file_name("");
    if !is_path || !is_relative || directory.join(path).exists() {
        return None;
    }

    let warning = format!(
        "{}: there is no file {} in {}, where relative paths are looked up",
        setting.name,
        printable(setting.redacted(text).as_bytes()),
        path::absolute(&file.path).ok()?.with_file_name("").display()
    );
    if !path.exists() {
        return Some(warning.into());
    }

    let absolute = path::absolute(path).ok()?.display().to_string();
    // The arguments of a program are not repeated, because they may be secret.
    let is_one_word = arguments.is_empty() && !absolute.contains(char::is_whitespace);
    if matches!(setting.kind, Kind::Command) && !is_one_word {
        return Some(format!("{warning}; the working directory has it as {absolute}").into());
    }
    let set = Suggestion::on_config("config set").arg(&context.name);
    let set = set.arg(format!("{}={absolute}", setting.name));
    Some(message!("{warning}; for the file in the working directory, run `{}`", set))
}
