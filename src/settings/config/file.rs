//! Locates the config file, checks its permissions and reads it.

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf, is_separator};

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{SavedFile, shown_name};
use etcdtool_client::base::printable;
use etcdtool_client::base::{Message, Suggestion, message, nearest};
use etcdtool_client::{Error, Result};

use super::parse::{Config, Mistake, NamedContext, parse};

/// The maximum size of the config file, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// A config file that has been read.
#[derive(Clone, Debug)]
pub struct ConfigFile {
    pub path: PathBuf,
    /// Empty if there is no file.
    pub text: String,
    pub config: Config,
}

pub(super) const OTHER_FILE: &str = "choose another file with --config or ETCDTOOL_CONFIG";

impl ConfigFile {
    /// Reads the file; none if it doesn't exist.
    pub fn read(path: &Path) -> Result<Option<Self>> {
        let Some(text) = text_of(path)? else {
            return Ok(None);
        };
        let config = parse(&text).map_err(|mistake| mistaken(path, &mistake))?;
        let path = path.to_owned();
        Ok(Some(Self { path, text, config }))
    }

    /// A placeholder for a file that does not exist.
    pub fn empty(path: &Path) -> Self {
        Self { path: path.to_owned(), text: String::new(), config: Config::default() }
    }

    /// The context of that name.
    pub fn context(&self, name: &str) -> Result<&NamedContext> {
        let contexts = &self.config.contexts;
        if let Some(found) = contexts.iter().find(|context| context.name == name) {
            return Ok(found);
        }
        let names: Vec<_> = contexts.iter().map(|it| it.name.as_str()).collect();
        let file = self.path.display();
        let all = names.join(", ");
        let error =
            Error::usage(format!("there is no context '{}' in {file}", printable(name.as_bytes())));
        Err(match nearest(name, names.iter().copied()) {
            Some(near) => error.hint(format!("did you mean {near}? the contexts are {all}")),
            None if is_null_device(&self.path) => error.hint(OTHER_FILE),
            None if names.is_empty() => {
                error.hint(message!("there are none yet: {}", set_context(name)))
            }
            None => error.hint(format!("the contexts are {all}")),
        })
    }
}

/// Suggests the command that creates a context. Uses `dev` instead of a name that would need shell
/// quoting.
pub fn set_context(name: &str) -> Message {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let is_usable =
        name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(is_plain);
    let name = if is_usable { name } else { "dev" };
    message!(
        "`{}` creates one",
        Suggestion::on_config("config set").arg(name).words("endpoints=127.0.0.1:2379")
    )
}

pub(super) fn mistaken(path: &Path, mistake: &Mistake) -> Error {
    let Mistake { line, reason, hint } = mistake;
    let error = Error::usage(format!("{}:{line}: {reason}", path.display()));
    match hint {
        Some(hint) => error.hint(hint.clone()),
        None => error,
    }
}

/// The text of the file; none if it doesn't exist.
pub(super) fn text_of(path: &Path) -> Result<Option<String>> {
    let shown = shown_name(path);
    let unreadable = |reason: &str| {
        let message = format!("cannot read the config file {shown}");
        Error::usage(message).cause(Stage::Settings, None, reason)
    };
    if is_null_device(path) {
        return Ok(Some(String::new()));
    }
    let file = match File::open(path) {
        Ok(file) => file,
        Err(error) => match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::NotADirectory => return Ok(None),
            io::ErrorKind::PermissionDenied => {
                let hint = if cfg!(windows) {
                    "choose another file with --config".to_owned()
                } else if is_out_of_reach(path) {
                    "you cannot access its directory: check that HOME and the directories under it belong to you, or choose another file with --config".to_owned()
                } else {
                    format!("run `chmod u+r {shown}`, or choose another file with --config")
                };
                return Err(unreadable("permission denied").hint(hint));
            }
            _ => return Err(unreadable(&error.to_string())),
        },
    };
    check_owner(path, &file)?;
    let saved = SavedFile::read(&shown, Ok(file), MAX_SIZE);
    let saved = saved.map_err(|error| unreadable(&error.reason()))?;
    saved.text().map(Some)
}

/// Whether the path leads to `/dev/null`, which scripts name in order to use no config file.
pub(super) fn is_null_device(path: &Path) -> bool {
    // Look at the type first, because resolving each file's path would slow down every command.
    path.metadata().is_ok_and(|found| !found.is_file())
        && path.canonicalize().is_ok_and(|path| path == Path::new("/dev/null"))
}

/// The rest of a path in the config file that begins with `~/`.
pub fn in_home(path: &str) -> Option<&str> {
    path.strip_prefix('~')?.strip_prefix(is_separator)
}

/// Whether this user cannot enter a directory on the way to the file, so that it is unknown whether
/// the file exists.
pub fn is_out_of_reach(path: &Path) -> bool {
    let found = path.metadata();
    found.is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied)
}

/// Whether this user owns the directory, and can enter it.
#[cfg(unix)]
pub fn is_own_home(home: &Path) -> bool {
    use std::os::unix::fs::MetadataExt;
    // Looking up `.` needs the permission to enter the directory.
    home.join(".").metadata().is_ok_and(|it| it.uid() == rustix::process::geteuid().as_raw())
}

#[cfg(not(unix))]
pub fn is_own_home(_: &Path) -> bool {
    false
}

/// Refuses a file that other users can change, because they could redirect this user's password to
/// their own server. ssh applies the same rules to its config file.
#[cfg(unix)]
fn check_owner(path: &Path, file: &File) -> Result<()> {
    use std::os::unix::fs::{FileTypeExt, MetadataExt};
    let shown = shown_name(path);
    let refused = |reason: &str| {
        let message = format!("the config file {shown} is not used");
        Error::usage(message).cause(Stage::Settings, None, reason)
    };
    let metadata = file.metadata().map_err(|error| refused(&error.to_string()))?;
    if metadata.is_dir() {
        return Err(refused("it is a directory"));
    }
    // The advice below would change a device that the whole system uses.
    if metadata.file_type().is_char_device() && metadata.mode() & 0o022 != 0 {
        return Err(refused("it is a device"));
    }
    let user = rustix::process::geteuid().as_raw();
    if metadata.uid() != user && metadata.uid() != 0 {
        let reason =
            "it belongs to another user, who could redirect your password to another server";
        return Err(refused(reason).hint(format!(
            "check that HOME is your own home directory (for example, use `sudo -H`), or choose another file with --config; if the file should be yours, run `chown {user} {shown}`"
        )));
    }
    if metadata.mode() & 0o022 != 0 {
        let reason =
            "other users can change it, and could redirect your password to another server";
        return Err(refused(reason).hint(format!("run `chmod go-w {shown}`")));
    }
    Ok(())
}

#[cfg(not(unix))]
fn check_owner(_: &Path, _: &File) -> Result<()> {
    Ok(())
}

/// The default path of the config file. `None` without a home folder.
pub fn default_file(environment: &Environment) -> Option<PathBuf> {
    let folder = environment.config_folder()?;
    Some(folder.join("etcdtool").join("config.toml"))
}
