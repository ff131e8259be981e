//! Gives a new backup a name after those of the earlier ones.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::PathBuf;
use std::time::Duration;

use etcdtool_backups::catalog::{BackupName, Location};
use etcdtool_client::base::error::{Error, Result, system_reason};

use super::in_thread;

/// Names differ by at least a second.
const PAUSE: Duration = Duration::from_millis(100);

/// A name after all others of its cluster: retention and the search for restores rely on that order, also if clocks differ.
/// In a directory, no other process uses it until this is dropped. A bucket has no such lock, which would need the permission
/// to delete: there the second upload with a name is refused.
pub(super) struct ReservedName {
    pub(super) name: BackupName,
    lock: Option<PathBuf>,
}

impl ReservedName {
    pub(super) async fn new(location: Option<&Location>, cluster: u64) -> Result<Self> {
        let Some(location) = location else {
            let name = BackupName::now(cluster);
            return Ok(Self { name, lock: None });
        };
        let mut name = BackupName::now(cluster);
        loop {
            if let Some(reserved) = Self::lock(location, name)? {
                match in_thread(location, move |it| it.last_name(cluster)).await? {
                    Some(last) if last >= name => name = last,
                    _ => return Ok(reserved),
                }
            }
            // Only a name that is ahead of this clock is a reason to take a time that has not come.
            if name > BackupName::now(cluster) {
                name = name.next();
            } else {
                tokio::time::sleep(PAUSE).await;
                name = BackupName::now(cluster);
            }
        }
    }

    /// None if another process has the name.
    fn lock(location: &Location, name: BackupName) -> Result<Option<Self>> {
        let Location::Directory(directory) = location else {
            return Ok(Some(Self { name, lock: None }));
        };
        // `remove_abandoned` removes it after a crash.
        let lock = directory.join(format!("{}.lock.part", name.record()));
        match File::create_new(&lock) {
            Ok(_) => {
                let lock = Some(lock);
                Ok(Some(Self { name, lock }))
            }
            Err(error) if error.kind() == ErrorKind::AlreadyExists => Ok(None),
            Err(error) => {
                let message = format!("cannot write to the directory {}", directory.display());
                Err(Error::usage(message).local_cause(system_reason(&error)))
            }
        }
    }
}

impl Drop for ReservedName {
    fn drop(&mut self) {
        if let Some(lock) = &self.lock {
            // `backup create` removes it a day later.
            let _ = fs::remove_file(lock);
        }
    }
}
