//! Measures whether a disk is fast enough for etcd's write-ahead log.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;
use std::time::{Duration, Instant};

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::process::TemporaryFolder;
use etcdtool_client::{Error, Result};

use crate::load::Measured;
use crate::thresholds::RECOMMENDED_WAL_FSYNC;

/// The size of a write in the fio command that is commonly used for etcd.
pub const WRITE_BYTES: usize = 2300;
const MAX_WRITES: usize = 10_000;
/// The minimum number of writes for a meaningful 99th percentile.
const MIN_WRITES: usize = 100;

pub struct DiskCheck {
    /// The latencies of the syncs.
    pub syncs: Measured,
    pub is_in_memory: bool,
}

impl DiskCheck {
    /// Appends to a preallocated file in `directory` and syncs after each write, for about `limit`
    /// at most.
    pub async fn run(directory: &Path, limit: Duration) -> Result<Self> {
        let cannot_write = format!("cannot write to {}", directory.display());
        let failed = |error: Error, why| error.local_cause(system_reason(&why));
        // Use a named file, because some file systems skip syncing a deleted file.
        let folder = TemporaryFolder::create(directory, "etcdtool-check-disk-")
            .map_err(|why| failed(Error::usage(&cannot_write), why))?;
        let unwritable = |why| failed(Error::failed(&cannot_write), why);
        let file = File::create_new(folder.path().join("log")).map_err(unwritable)?;
        let is_in_memory = is_in_memory(&file);
        let syncs = Measured::new()?;
        let measured = tokio::task::spawn_blocking(move || measure(file, limit, syncs)).await;
        let syncs = measured.map_err(io::Error::other).and_then(|syncs| syncs);
        Ok(Self { syncs: syncs.map_err(unwritable)?, is_in_memory })
    }

    pub(crate) fn is_fast(&self) -> bool {
        self.syncs.percentile(99.0) < RECOMMENDED_WAL_FSYNC
    }

    /// Whether the disk is fast enough. An in-memory file system never passes, because it says
    /// nothing about a disk.
    pub fn has_passed(&self) -> bool {
        self.is_fast() && !self.is_in_memory
    }
}

fn measure(mut file: File, limit: Duration, mut syncs: Measured) -> io::Result<Measured> {
    preallocate(&file, (MAX_WRITES * WRITE_BYTES) as u64)?;
    file.sync_all()?;
    let start = Instant::now();
    let mut entry = [0; WRITE_BYTES];
    for written in 0..MAX_WRITES {
        if written >= MIN_WRITES && start.elapsed() >= limit {
            break;
        }
        // Write random data, so that the file system cannot compress or deduplicate it.
        fastrand::fill(&mut entry);
        file.write_all(&entry)?;
        let before = Instant::now();
        file.sync_data()?;
        syncs.note(before.elapsed(), Ok(()));
    }
    syncs.took = start.elapsed();
    Ok(syncs)
}

/// Reserves the space as etcd does, so that a sync need not record a new size.
fn preallocate(file: &File, bytes: u64) -> io::Result<()> {
    #[cfg(target_os = "linux")]
    match rustix::fs::fallocate(file, rustix::fs::FallocateFlags::empty(), 0, bytes) {
        Err(rustix::io::Errno::OPNOTSUPP | rustix::io::Errno::INTR) => {}
        allocated => return Ok(allocated?),
    }
    file.set_len(bytes)
}

#[cfg(target_os = "linux")]
fn is_in_memory(file: &File) -> bool {
    const TMPFS: u32 = 0x0102_1994;
    const RAMFS: u32 = 0x8584_58f6;
    // The field's type depends on the platform, but the magic numbers are 32 bits wide.
    let kind = rustix::fs::fstatfs(file).map(|it| i128::from(it.f_type) as u32);
    matches!(kind, Ok(TMPFS | RAMFS))
}

#[cfg(not(target_os = "linux"))]
fn is_in_memory(_: &File) -> bool {
    false
}
