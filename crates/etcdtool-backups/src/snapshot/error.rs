//! Errors of snapshots and databases.

use std::io;
use std::path::{Path, PathBuf};

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::{Suggestion, message, shell_word};

pub fn cannot_read(path: &Path, error: &io::Error) -> Error {
    let message = format!("cannot read {}", path.display());
    let error = Error::usage(message).local_cause(system_reason(error));
    match newest_snapshot(path) {
        Some(file) => {
            let file = file.to_string_lossy();
            error.hint(format!("the newest snapshot in that directory is {}", shell_word(&file)))
        }
        None => error,
    }
}

/// Suggests the last `.db` file by name when a directory has no member `database`, because it may
/// be a backup directory.
fn newest_snapshot(database: &Path) -> Option<PathBuf> {
    let directory = database.ancestors().nth(3)?;
    if !database.ends_with("member/snap/db") || database.exists() {
        return None;
    }
    let files = directory.read_dir().ok()?.flatten().map(|it| it.path());
    let is_snapshot = |file: &PathBuf| file.extension().is_some_and(|it| it == "db");
    files.filter(is_snapshot).max()
}

/// The error for a database that can't be copied, because etcd changes it meanwhile.
pub fn in_use(path: &Path) -> Error {
    Error::failed(format!("etcd is running on {}", path.display())).hint(message!(
        "make a copy with `{}`, and use that",
        Suggestion::on_cluster("snapshot save")
    ))
}

pub fn damaged(path: &Path, reason: &str) -> Error {
    let message = format!("{} is damaged", path.display());
    let file = path.to_string_lossy();
    Error::new(Kind::Unhealthy, message).local_cause(reason).hint(message!(
        "`{}` saves the keys that can still be read",
        Suggestion::local("snapshot salvage").arg(file).words("keys.jsonl")
    ))
}
