//! Hints for wrong command lines, and the connection flags for the commands in a hint, which stand in backquotes.

mod synonyms;
mod wrong_line;

use crate::base::Message;
use crate::base::error::Error;
use crate::settings::options::GlobalOptions;

pub(super) use self::wrong_line::for_wrong_line;

/// Commands that need no cluster, or name their own.
const WITHOUT_CLUSTER: &[&str] = &["--endpoints", "help", "playground"];
const PROGRAM: &str = "`etcdtool ";
/// A command that names the endpoints itself.
const WITH_ENDPOINTS: &str = "diff ";

/// The error, with the connection flags of the failed command in each command of its hint. Variables and the config file
/// apply without being repeated.
pub fn with_connection(error: Error, options: &GlobalOptions) -> Error {
    let hint = error.hint_message().filter(|hint| !hint.has_command());
    let hint = hint.map(Message::without_flags);
    let Some(hint) = hint.filter(|hint| hint.contains(PROGRAM)) else {
        return error;
    };
    let mut parts = hint.split(PROGRAM);
    let mut completed = parts.next().unwrap_or_default().to_owned();
    for command in parts {
        completed += PROGRAM;
        if command.starts_with("config ") {
            completed += &options.settings.repeated(&["config"]);
        } else if !WITHOUT_CLUSTER.iter().any(|word| command.starts_with(word)) {
            let mut given = options.settings.clone();
            if command.starts_with(WITH_ENDPOINTS) {
                given.remove("endpoints");
            }
            completed += &given.of_cluster();
        }
        completed += command;
    }
    error.hint(completed)
}

#[cfg(test)]
mod tests;
