//! Reads the settings and the data of the member that `member replace --data-dir` replaces.

use std::path::{Path, PathBuf};

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::wrong_level;
use etcdtool_cluster::member_files::{MemberFiles, State};

use super::super::set_aside::{exists, shown};
use super::ReplaceArgs;
use super::settings_file::{SettingsFile, WITHOUT_SETTINGS};
use crate::settings::context::Context;

/// The member's settings and files on this machine.
pub(super) struct Local<'a> {
    pub(super) data_dir: &'a Path,
    /// `None` if the write-ahead log is in the data directory.
    pub(super) wal_dir: Option<PathBuf>,
    pub(super) file: SettingsFile,
    /// `None` if the directories have no data.
    pub(super) files: Option<MemberFiles>,
}

pub(super) fn read_local<'a>(
    args: &ReplaceArgs,
    data_dir: &'a Path,
    cx: &Context,
) -> Result<Local<'a>> {
    let file = args.settings.as_deref().map(SettingsFile::read).transpose()?.unwrap_or_default();
    for warning in file.settings.force_warnings() {
        cx.reporter().warn_always(&warning);
    }

    let wal_dir = check_directories(data_dir, args.wal_dir.as_deref(), &file)?;
    let files = read_files(data_dir, wal_dir.as_deref())?;
    Ok(Local { data_dir, wal_dir, file, files })
}

/// Checks that the given directories match the settings, and returns the WAL directory if it is a
/// separate one.
fn check_directories(
    data_dir: &Path,
    wal_dir: Option<&Path>,
    file: &SettingsFile,
) -> Result<Option<PathBuf>> {
    // A manifest's paths are inside its container, so compare such a path only if it holds data
    // here and `data_dir` does not.
    let has_data = |path: &Path| exists(&path.join("member"));
    let is_local = |path: &Path| file.is_editable() || (has_data(path) && !has_data(data_dir));
    let configured = |flag| {
        file.settings.value(flag).map(Path::new).filter(|it| it.is_absolute() && is_local(it))
    };

    let real = |path: &Path| path.canonicalize().or_else(|_| std::path::absolute(path)).ok();
    for (flag, given) in [("data-dir", Some(data_dir)), ("wal-dir", wal_dir)] {
        if let Some(own) = configured(flag)
            && let Some(given) = given
            && real(own) != real(given)
        {
            let message =
                format!("--{flag} is {}, but the settings specify {}", shown(given), shown(own));
            return Err(Error::usage(message).hint(format!(
                "specify the directory that etcd uses; if etcd runs in a container that mounts the directory at a different path, {WITHOUT_SETTINGS}"
            )));
        }
    }

    match (wal_dir.or(configured("wal-dir")), file.settings.value("wal-dir")) {
        (None, Some(own)) => {
            Err(Error::usage(format!("the settings specify wal-dir {}", printable(own.as_bytes())))
                .hint("pass that directory's local path as --wal-dir"))
        }
        (wal_dir, _) => Ok(wal_dir.map(Path::to_owned)),
    }
}

/// Reads the member's files. Returns `None` if the directories are known to contain no data.
fn read_files(data_dir: &Path, wal_dir: Option<&Path>) -> Result<Option<MemberFiles>> {
    if let Some(error) = wrong_level(data_dir) {
        return Err(error);
    }
    let is_missing = |path: &Path| matches!(path.try_exists(), Ok(false));
    let wal_dir = wal_dir.filter(|it| !is_missing(it));
    let has_log = wal_dir.is_some_and(|directory| {
        directory.read_dir().map_or(true, |mut entries| entries.next().is_some())
    });
    // A missing data directory is fine if its parent exists, because etcd creates the last path
    // component.
    let has_parent =
        std::path::absolute(data_dir).is_ok_and(|it| it.parent().is_some_and(Path::is_dir));
    if is_missing(data_dir) && has_parent && !has_log {
        return Ok(None);
    }
    let files = MemberFiles::read(data_dir, wal_dir).map_err(|error| {
        error.hint(
            "check the path and its mount, and run the command as root or as the user that runs etcd",
        )
    })?;
    let is_empty = files.ids.is_none()
        && !matches!(files.state, State::Unreadable(_))
        && is_missing(&files.data_dir.join("member"));
    Ok((!is_empty).then_some(files))
}
