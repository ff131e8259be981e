//! Checks that a program can be run, without running it.

use std::borrow::Cow;
use std::env;
use std::ffi::{OsStr, OsString};
use std::fs::Metadata;
use std::io;
use std::path::{Path, PathBuf};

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
    match find(program) {
        Ok(_) => Ok(()),
        Err(reason) => {
            let program = program.display();
            Err(Error::usage(format!("cannot run {program}: {reason}")))
        }
    }
}

/// The program name to pass to the system. On Windows it is resolved here, because the system only
/// tries `.exe`.
pub(super) fn executable(program: &OsStr) -> Cow<'_, OsStr> {
    if cfg!(windows)
        && let Ok(path) = find(Path::new(program))
    {
        return path.into_os_string().into();
    }
    program.into()
}

fn find(program: &Path) -> Result<PathBuf, String> {
    let is_bare = is_bare_name(program);
    // For a path with a folder, search only the empty folder, which leaves the path unchanged.
    let folders = if is_bare { env::var_os("PATH").unwrap_or_default() } else { OsString::new() };
    let mut candidates =
        env::split_paths(&folders).flat_map(|folder| file_names(folder.join(program)));
    match candidates.find(|candidate| check_runnable(candidate).is_ok()) {
        Some(path) => Ok(path),
        None if is_bare => Err("no such program in PATH".to_owned()),
        None => check_runnable(program).map(|()| program.to_owned()),
    }
}

/// The files that a program's path can mean: on Windows, its extension may be missing.
fn file_names(path: PathBuf) -> Vec<PathBuf> {
    if cfg!(unix) {
        return vec![path];
    }
    let extensions = env::var("PATHEXT").unwrap_or_else(|_| ".COM;.EXE;.BAT;.CMD".to_owned());
    let extended = extensions.split(';').map(|extension| {
        let mut name = path.clone().into_os_string();
        name.push(extension);
        name.into()
    });
    let exact = path.extension().map(|_| path.clone());
    exact.into_iter().chain(extended).collect()
}

/// Whether the name has no folder, so that it is looked up in `PATH`.
pub(crate) fn is_bare_name(program: &Path) -> bool {
    program.components().count() == 1 && !program.is_absolute()
}

/// Checks that the path is an executable file. The error is the reason, without the program's name.
pub(crate) fn check_runnable(path: &Path) -> Result<(), String> {
    match path.metadata() {
        Ok(metadata) if !metadata.is_file() => Err("it is not a file".to_owned()),
        Ok(metadata) if !is_executable(&metadata) => Err("it is not executable".to_owned()),
        Ok(_) => Ok(()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            Err("there is no such file".to_owned())
        }
        Err(error) => Err(error.to_string()),
    }
}

#[cfg(unix)]
fn is_executable(metadata: &Metadata) -> bool {
    use std::os::unix::fs::PermissionsExt;
    metadata.permissions().mode() & 0o111 != 0
}

#[cfg(not(unix))]
fn is_executable(_: &Metadata) -> bool {
    true
}
