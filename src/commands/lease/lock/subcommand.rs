//! Catches lock and election names that were meant as a subcommand: `lock status deploy` would run
//! the program `deploy`.

use std::ffi::OsString;
use std::path::Path;

use etcdtool_client::Result;
use etcdtool_client::base::printable;

use crate::commands::shared::likely_mistake;
use crate::settings::context::Context;

#[rustfmt::skip]
const LIKE_SUBCOMMANDS: &[&str] = &[
    "list", "ls", "status", "show", "info", "get", "holder", "help", "acquire", "renew", "release", "unlock", "observe", "resign",
];

fn like_subcommand(name: &[u8]) -> Option<&'static str> {
    LIKE_SUBCOMMANDS.iter().copied().find(|word| word.as_bytes() == name)
}

/// Warns, and asks on a terminal, if the lock's name looks like a subcommand. Skipped if `command`
/// has arguments or is a file, because it then cannot be the intended lock name.
pub(super) fn confirm_lock(
    name: &[u8],
    command: &[OsString],
    yes: bool,
    cx: &Context,
) -> Result<()> {
    let Some(name) = like_subcommand(name) else {
        return Ok(());
    };
    let action = match command {
        [] => "hold it until Ctrl-C".to_owned(),
        [program] if Path::new(program).is_file() => return Ok(()),
        [program] => format!("run the program '{}'", printable(program.as_encoded_bytes())),
        _ => return Ok(()),
    };
    let warning = format!(
        "'{name}' is read as the name of a lock: lock has no subcommands; use --status, --renew or --release"
    );
    let prompt = format!("Take the lock '{name}' and {action}?");
    likely_mistake::confirm(&warning, &prompt, yes, cx)
}

pub(in crate::commands::lease) fn confirm_election(
    name: &[u8],
    yes: bool,
    cx: &Context,
) -> Result<()> {
    let Some(name) = like_subcommand(name) else {
        return Ok(());
    };
    let warning = format!(
        "'{name}' is read as the name of an election: elect has no subcommands; use --leader or --listen"
    );
    let prompt = format!("Campaign in the election '{name}'?");
    likely_mistake::confirm(&warning, &prompt, yes, cx)
}
