//! Warnings about a context that `config set` has stored, but that will not work as intended.

use std::path::{self, Path};

use etcdtool_client::base::{Message, Suggestion, joined_with_and, message, printable};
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

/// The warning for relative paths that name no file beside the config file, where commands look for
/// them.
pub(super) fn missing_files(
    settings: &[&Setting],
    context: &NamedContext,
    file: &ConfigFile,
) -> Option<Message> {
    let directory = path::absolute(&file.path).ok()?.with_file_name("");
    let mut missing = Vec::new();
    let mut remarks = String::new();
    let mut corrections = Vec::new();
    for setting in settings {
        let items = context.get(setting).and_then(|value| value.items.split_first());
        let Some((text, arguments)) = items else { continue };
        if !is_relative_path(setting, text) || directory.join(text).exists() {
            continue;
        }
        missing.push(printable(setting.redacted(text).as_bytes()).into_owned());
        if !Path::new(text).exists() {
            continue;
        }

        let absolute = path::absolute(text).ok()?.display().to_string();
        // The arguments of a program are not repeated, because they may be secret.
        let is_one_word = arguments.is_empty() && !absolute.contains(char::is_whitespace);
        if matches!(setting.kind, Kind::Command) && !is_one_word {
            remarks += &format!("; the working directory has {absolute}");
        } else {
            corrections.push(format!("{}={absolute}", setting.name));
        }
    }
    if missing.is_empty() {
        return None;
    }

    let warning = format!(
        "relative paths are looked up in {}, which does not contain {}{remarks}",
        directory.display(),
        joined_with_and(&missing)
    );
    if corrections.is_empty() {
        return Some(warning.into());
    }
    let mut set = Suggestion::on_config("config set").arg(&context.name);
    for correction in corrections {
        set = set.arg(correction);
    }
    Some(message!("{warning}; to use the files in the working directory, run `{}`", set))
}

fn is_relative_path(setting: &Setting, text: &str) -> bool {
    let is_path = match setting.kind {
        Kind::Path => true,
        // A program without a directory is looked up in PATH.
        Kind::Command => text.contains(path::is_separator),
        _ => false,
    };
    let path = Path::new(text);
    is_path && path.is_relative() && in_home(text).is_none() && path_on_host(path).is_none()
}
