//! The memory map. This file and `fault.rs` have this crate's only unsafe code.

use std::fs::{File, TryLockError};
use std::io::{self, Read, Seek};
use std::ops::Deref;
use std::path::Path;
use std::time::SystemTime;

use memmap2::Mmap;

use crate::Database;
use crate::meta::Meta;

/// A memory-mapped file.
///
/// It holds the same shared lock as etcd's own tools, so etcd can't start on the file. If another
/// program truncates the file, reading the missing part raises SIGBUS on Unix. After
/// `install_fault_handler`, that part reads as zeros instead, so call
/// [`check_complete`](Self::check_complete) after reading.
#[derive(Debug)]
pub struct MappedFile {
    map: Mmap,
    /// How many bytes of the map are visible.
    len: usize,
    file: File,
    is_in_use: bool,
}

impl MappedFile {
    /// Opens a regular file for reading.
    pub fn open(path: impl AsRef<Path>) -> io::Result<Self> {
        Self::of(File::open(path)?)
    }

    /// Maps an open file. Fails with `InvalidData` if it is a database from a machine with another
    /// byte order.
    pub fn of(file: File) -> io::Result<Self> {
        // Ignore other lock errors: on a file system without locks, there is no way to detect a
        // running etcd.
        let is_in_use = matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock));
        Self::map(file, is_in_use)?.in_native_order()
    }

    /// Opens a file that is going to be changed. etcd can't start on it meanwhile. Fails with
    /// `WouldBlock` if another process uses it.
    pub(crate) fn open_exclusively(path: &Path) -> io::Result<Self> {
        let file = File::options().read(true).write(true).open(path)?;
        file.try_lock()?;
        Self::map(file, false)?.in_native_order()
    }

    fn in_native_order(self) -> io::Result<Self> {
        if Meta::has_other_byte_order(&self) {
            Err(io::Error::new(
                io::ErrorKind::InvalidData,
                "it was written on a machine with a different byte order",
            ))
        } else {
            Ok(self)
        }
    }

    /// Maps a file that needs no lock, such as a temporary one.
    pub(crate) fn of_temporary(file: File) -> io::Result<Self> {
        Self::map(file, false)
    }

    #[allow(
        unsafe_code,
        reason = "a file can be mapped only with the promise that nothing changes it"
    )]
    fn map(file: File, is_in_use: bool) -> io::Result<Self> {
        if !file.metadata()?.is_file() {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "not a regular file"));
        }
        // SAFETY: Programs that respect the lock do not write to the file. A running etcd holds a
        // lock of its own; it never shortens the file, and writes to pages of the latest
        // transaction only after the next one. `has_changed` detects that.
        let map = unsafe { Mmap::map(&file) }?;
        #[cfg(unix)]
        map.advise(memmap2::Advice::Sequential)?;
        #[cfg(unix)]
        crate::fault::forget_fault(map.as_ptr_range());
        Ok(Self { len: map.len(), map, file, is_in_use })
    }

    /// Hides the bytes from `len` on. The file does not change.
    pub fn truncate(&mut self, len: usize) {
        self.len = self.len.min(len);
    }

    pub(crate) fn file(&self) -> &File {
        &self.file
    }

    /// Returns the file, which is still locked.
    pub(crate) fn into_file(self) -> File {
        self.file
    }

    /// When the file last changed. On Unix this is the ctime, which a copy that preserves
    /// timestamps cannot set back.
    pub fn changed_at(&self) -> io::Result<SystemTime> {
        let metadata = self.file.metadata()?;
        cfg_select! {
            unix => {
                use std::os::unix::fs::MetadataExt;
                use std::time::Duration;
                let seconds = Duration::from_secs(metadata.ctime().unsigned_abs());
                let time = seconds + Duration::from_nanos(metadata.ctime_nsec().unsigned_abs());
                let time = SystemTime::UNIX_EPOCH.checked_add(time);
                time.ok_or_else(|| io::ErrorKind::InvalidData.into())
            }
            _ => metadata.modified(),
        }
    }

    /// Whether another process, such as a running etcd, has locked the file to write to it.
    pub fn is_in_use(&self) -> bool {
        self.is_in_use
    }

    /// Fails if part of the file was missing or unreadable when it was accessed. In that case,
    /// discard everything read from it.
    pub fn check_complete(&self) -> io::Result<()> {
        if self.file.metadata()?.len() < self.map.len() as u64 {
            return Err(io::Error::other("it became shorter while it was being read"));
        }
        #[cfg(unix)]
        if crate::fault::has_fault(self.map.as_ptr_range()) {
            return Err(io::Error::other("part of it can't be read"));
        }
        Ok(())
    }

    /// Whether the file's latest transaction is no longer `transaction`.
    ///
    /// If so, etcd may have overwritten pages of the earlier transaction, so data read from them is
    /// unreliable.
    pub fn has_changed(&self, transaction: u64) -> io::Result<bool> {
        let mut file = &self.file;
        file.rewind()?;
        let mut head = Vec::new();
        file.take(Database::HEAD).read_to_end(&mut head)?;
        Ok(Database::transaction_of(&head) != Some(transaction))
    }
}

impl Deref for MappedFile {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        self.map.get(..self.len).unwrap_or_default()
    }
}
