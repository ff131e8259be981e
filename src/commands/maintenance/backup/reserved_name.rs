//! Reserves a name for a new backup that sorts after all earlier names.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::PathBuf;
use std::time::Duration;

use etcdtool_backups::catalog::{BackupName, Location};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::{Error, Result};

use super::in_thread;

/// The pause before trying again if a name is taken. Names have a resolution of one second.
const PAUSE: Duration = Duration::from_millis(100);

/// A backup name that sorts after all others of its cluster, even if clocks differ. Retention and
/// restore detection rely on that order. In a directory, a lock file reserves the name until this
/// is dropped. A bucket has no lock, because that would need permission to delete; instead it
/// refuses a second upload with the same name.
pub(super) struct ReservedName {
    pub(super) name: BackupName,
    lock: Option<PathBuf>,
}

impl ReservedName {
    /// Tries names until it has locked one that sorts after the cluster's last backup. Without a
    /// location, it uses the current time.
    pub(super) async fn new(location: Option<&Location>, cluster: u64) -> Result<Self> {
        let Some(location) = location else {
            let name = BackupName::now(cluster);
            return Ok(Self { name, lock: None });
        };
        let mut name = BackupName::now(cluster);
        loop {
            if let Some(reserved) = Self::lock(location, name)? {
                let Some(last) = in_thread(location, move |it| it.last_name(cluster)).await? else {
                    return Ok(reserved);
                };
                if name > last {
                    return Ok(reserved);
                }
                // The name is not the newest, so release it and continue after the last backup.
                name = last;
            }
            // Use a future time only if an existing name is already ahead of this clock; otherwise
            // wait for the next second.
            if name > BackupName::now(cluster) {
                name = name.next();
            } else {
                tokio::time::sleep(PAUSE).await;
                name = BackupName::now(cluster);
            }
        }
    }

    /// Tries to lock a name. Returns `None` if another process holds it.
    fn lock(location: &Location, name: BackupName) -> Result<Option<Self>> {
        let Location::Directory(directory) = location else {
            return Ok(Some(Self { name, lock: None }));
        };
        // After a crash, `remove_abandoned` cleans up this file.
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
            // Ignore an error, because `backup create` removes a leftover lock file a day later.
            let _ = fs::remove_file(lock);
        }
    }
}
