//! Checks that a program can be run, without running it.

use std::borrow::Cow;
use std::ffi::{OsStr, OsString};
use std::io;
use std::path::Path;

use crate::base::error::Error;

/// The words of a variable such as `EDITOR`. A line that cannot be split is the name of the
/// program.
pub fn split_command(line: &OsStr) -> Vec<OsString> {
    let words = line.to_str().and_then(|line| {
        if cfg!(windows) {
            // Double the backslashes, because on Windows they separate directories and do not
            // escape.
            shlex::split(&line.replace('\\', r"\\"))
        } else {
            shlex::split(line)
        }
    });
    match words {
        Some(words) => words.into_iter().map(OsString::from).collect(),
        None => vec![line.to_owned()],
    }
}

/// Fails with a usage error if the program does not exist. Call it before anything is sent.
pub fn check_command(command: &[OsString]) -> crate::base::error::Result<()> {
    let Some(program) = command.first().map(Path::new) else {
        return Ok(());
    };
    if can_run(program) {
        return Ok(());
    }
    let reason = match program.metadata() {
        _ if is_bare_name(program) => "no such program in PATH".to_owned(),
        Ok(metadata) if metadata.is_file() => "it is not executable".to_owned(),
        Ok(_) => "it is not a file".to_owned(),
        Err(error) if error.kind() == io::ErrorKind::NotFound => "there is no such file".to_owned(),
        Err(error) => error.to_string(),
    };
    Err(Error::usage(format!("cannot run {}: {reason}", program.display())))
}

fn can_run(program: &Path) -> bool {
    // `which` makes a path absolute, which fails below a folder that the user cannot enter.
    #[cfg(unix)]
    if !is_bare_name(program) {
        return program.is_file()
            && rustix::fs::access(program, rustix::fs::Access::EXEC_OK).is_ok();
    }
    which::which(program).is_ok()
}

/// The program name to pass to the system. On Windows it is resolved here, because the system only
/// tries `.exe`.
pub(super) fn executable(program: &OsStr) -> Cow<'_, OsStr> {
    if cfg!(windows)
        && let Ok(path) = which::which(program)
    {
        return path.into_os_string().into();
    }
    program.into()
}

/// Whether the name has no folder, so that it is looked up in `PATH`.
pub(crate) fn is_bare_name(program: &Path) -> bool {
    program.components().count() == 1 && !program.is_absolute()
}
