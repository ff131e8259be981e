//! Hints that depend on the command line.

pub(super) mod look_up;
pub(super) mod other_members;
mod synonyms;
mod wrong_line;

pub(super) use self::wrong_line::for_wrong_line;
use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, ServerError, Subject};

use super::description::Target;
use super::{Cli, Command};
use crate::commands::auth::user::UserCommand;
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::settings::table::{OUTPUT, PASSWORD, PASSWORD_FILE, PASSWORD_STDIN, USER};

/// Adds a hint that depends on the failed command, usually a flag that avoids the failure.
/// `has_user` is whether any setting names a user who logs in.
pub(super) fn for_failure(cli: &Cli, error: Error, has_user: bool) -> Error {
    let command = &cli.command;
    if error.kind() == Kind::Usage
        && !has_user
        && let Some(hint) = for_new_password(cli)
    {
        return error.add_hint(hint);
    }
    let lacks_quorum = error.lacks_quorum() && !error.is(ServerError::TooManyRequests);
    match command {
        Command::Put(put) if put.lease != 0 && error.is(ServerError::LeaseNotFound) => {
            error.add_hint("--lease takes an ID, and --ttl a duration")
        }
        Command::Put(_) | Command::Txn(_) | Command::Apply(_) if error.is(ServerError::NoSpace) => {
            error.add_hint("the write may have been applied")
        }
        Command::Import(import) if import.atomic && error.is(ServerError::NoSpace) => {
            error.add_hint("the write may have been applied")
        }
        Command::Snapshot(SnapshotCommand::Save(_)) if error.login_lacks_quorum() => error
            .add_hint(
                "to keep the data without a login, copy the data directory of a stopped member",
            ),
        _ if error.login_lacks_quorum() => error,
        _ if lacks_quorum && command.describe().target == Target::QuorumRead => {
            error.add_hint("--consistency s needs no quorum, but can return old data")
        }
        _ => error,
    }
}

/// The hint for an error in the settings, if one of their flags was probably meant as another flag.
pub(super) fn for_wrong_setting(cli: &Cli, error: &Error) -> Option<&'static str> {
    if error.is_about(Subject::Credentials) {
        return for_new_password(cli);
    }
    for_output_file(cli).or_else(|| for_raw_value(cli))
}

/// The hint for `user add --password-file`: that flag gives the caller's own password, not the new
/// user's.
fn for_new_password(cli: &Cli) -> Option<&'static str> {
    let Command::User(UserCommand::Add(_) | UserCommand::Passwd(_)) = &cli.command else {
        return None;
    };
    let has = |setting| cli.options.settings.get(setting).is_some();
    let has_password = [PASSWORD, PASSWORD_FILE, PASSWORD_STDIN].into_iter().any(has);
    (has_password && !has(USER)).then_some(
        "the flags that begin with --password are for your own login; for the new password, use --new-password-file or --new-password-stdin",
    )
}

/// The hint for `-o value` and `-o raw`, with which other programs print only a value.
fn for_raw_value(cli: &Cli) -> Option<&'static str> {
    let format = cli.options.settings.get(OUTPUT)?;
    let means_value = matches!(format, "value" | "values" | "raw" | "val");
    (means_value && matches!(cli.command, Command::Get(_))).then_some(
        "--raw prints the value byte for byte, and --print-value-only prints one value per line",
    )
}

/// The hint for `-o FILE`, with which many programs write a file.
fn for_output_file(cli: &Cli) -> Option<&'static str> {
    let value = cli.options.settings.get(OUTPUT)?;
    // A value with `=` is not a file name but one of kubectl's template formats.
    let is_file = value.contains(['.', '/']) && !value.contains('=');
    is_file.then_some(match cli.command {
        Command::Export(_) => "-o selects a format; pass the file as an argument: 'export FILE'",
        _ => "-o selects a format; > FILE writes the output to a file",
    })
}

#[cfg(test)]
mod tests;
