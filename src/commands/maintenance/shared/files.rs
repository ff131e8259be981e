//! Errors of the commands that change a stopped member's files.

use std::io::ErrorKind;
use std::path::Path;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::{Suggestion, message};

/// The error for a database that could not be changed, or whose change could not be synced.
pub(crate) fn change_failed(file: &Path, error: etcd_files::Error) -> Error {
    let name = file.display();
    if let Some(reason) = error.failed_sync() {
        return Error::failed(format!("{name} was changed, but the change may not have reached the disk"))
            .local_cause(system_reason(reason))
            .hint("check the disk before you start etcd: a power failure can undo the change, and lose later writes");
    }
    let error = match error {
        etcd_files::Error::Damage(damage) => {
            return Error::new(Kind::Unhealthy, format!("{name} is damaged; it was not changed"))
                .local_cause(damage.to_string())
                .hint("restore a snapshot, or remove the member and add it again");
        }
        etcd_files::Error::Io(error) => error,
    };
    match error.kind() {
        ErrorKind::WouldBlock => Error::failed(format!("{name} is in use")).hint(message!(
            "stop etcd first, or use `{}` without --data-dir",
            Suggestion::on_cluster("defrag")
        )),
        ErrorKind::NotFound => Error::usage(format!("{name} does not exist"))
            .hint("--data-dir is the directory that contains `member`"),
        _ => Error::failed(format!("{name} was not changed")).local_cause(system_reason(&error)),
    }
}
