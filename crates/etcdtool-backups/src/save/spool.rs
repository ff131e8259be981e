//! Lets a member send its snapshot at its own speed to a slower receiver.
//!
//! An open snapshot blocks a defragmentation of the member, which in turn blocks all requests. So
//! bytes that the receiver has not read yet are buffered in a temporary file, encrypted with a key
//! that only this process has.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::sync::{Arc, Mutex, PoisonError};

use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::{Error, Result};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

/// The number of chunks that wait in memory. Each has about half a MiB.
const IN_MEMORY: usize = 16;

/// Buffers the chunks of a snapshot in memory, and then in a temporary file.
pub struct Spool {
    queue: mpsc::UnboundedSender<Waiting>,
    memory: Arc<Semaphore>,
    /// None until the memory is full for the first time.
    file: Option<Arc<SpoolFile>>,
    has_room: bool,
    reporter: Reporter,
}

enum Waiting {
    InMemory(Vec<u8>, OwnedSemaphorePermit),
    /// The position and the length.
    InFile(Arc<SpoolFile>, u64, usize),
}

/// Runs `fetch`, and passes its chunks to `write` in their order. The failure of either one ends
/// both.
pub async fn spooled<T>(
    reporter: &Reporter,
    fetch: impl AsyncFnOnce(&mut Spool) -> Result<T>,
    mut write: impl AsyncFnMut(&[u8]) -> Result<()>,
) -> Result<T> {
    let (queue, mut waiting) = mpsc::unbounded_channel();
    let mut spool = Spool {
        queue,
        memory: Arc::new(Semaphore::new(IN_MEMORY)),
        file: None,
        has_room: true,
        reporter: reporter.clone(),
    };

    // The end of `fetch` drops the spool, which ends the queue.
    let fetching = Box::pin(async move { fetch(&mut spool).await });
    let writing = Box::pin(async {
        while let Some(chunk) = waiting.recv().await {
            match chunk {
                Waiting::InMemory(bytes, _permit) => write(&bytes).await?,
                Waiting::InFile(file, position, length) => {
                    write(&file.read(position, length).map_err(unreadable)?).await?;
                }
            }
            // Yield, because a receiver that never blocks would otherwise starve `fetch` and keep
            // the member waiting.
            tokio::task::yield_now().await;
        }
        Ok(())
    });

    Ok(tokio::try_join!(fetching, writing)?.0)
}

impl Spool {
    /// Queues a chunk. Waits only if both the memory and the temporary file are full.
    pub async fn add(&mut self, bytes: &[u8]) -> Result<()> {
        let is_full = self.memory.available_permits() == 0;
        let mut in_file = None;
        if is_full && self.has_room {
            match self.put_in_file(bytes) {
                Ok(chunk) => in_file = Some(chunk),
                Err(error) => self.give_up_file(&error),
            }
        }
        let chunk = match in_file {
            Some(chunk) => chunk,
            None => {
                let permit = Arc::clone(&self.memory).acquire_owned().await;
                Waiting::InMemory(bytes.to_vec(), permit.map_err(anyhow::Error::from)?)
            }
        };
        // Sending fails only if the receiver has failed, and `spooled` returns that error.
        let _ = self.queue.send(chunk);
        Ok(())
    }

    fn put_in_file(&mut self, bytes: &[u8]) -> io::Result<Waiting> {
        let file = match &self.file {
            Some(file) => file,
            None => self.file.insert(Arc::new(SpoolFile::new()?)),
        };
        let (position, length) = file.append(bytes)?;
        Ok(Waiting::InFile(Arc::clone(file), position, length))
    }

    fn give_up_file(&mut self, error: &io::Error) {
        // The file is freed as soon as its chunks have been taken.
        self.has_room = false;
        self.file = None;
        self.reporter.warn(&format!(
            "cannot buffer the snapshot in {}: {}; the member can now send only as fast as the receiver reads, and defragmenting during the transfer would block the member; set TMPDIR to use another directory",
            std::env::temp_dir().display(),
            system_reason(error)
        ));
    }
}

/// A file without a name, which vanishes with the process.
struct SpoolFile {
    file: Mutex<File>,
    key: LessSafeKey,
}

impl SpoolFile {
    fn new() -> io::Result<Self> {
        let mut key = [0; 32];
        getrandom::fill(&mut key)?;
        let key = UnboundKey::new(&CHACHA20_POLY1305, &key).map_err(|_| changed())?;
        Ok(Self { file: Mutex::new(tempfile::tempfile()?), key: LessSafeKey::new(key) })
    }

    fn append(&self, bytes: &[u8]) -> io::Result<(u64, usize)> {
        let mut file = self.file.lock().unwrap_or_else(PoisonError::into_inner);
        check_room(&file)?;
        let position = file.seek(SeekFrom::End(0))?;
        let mut sealed = bytes.to_vec();
        let result = self.key.seal_in_place_append_tag(nonce(position), Aad::empty(), &mut sealed);
        result.map_err(|_| changed())?;
        file.write_all(&sealed)?;
        Ok((position, sealed.len()))
    }

    fn read(&self, position: u64, length: usize) -> io::Result<Vec<u8>> {
        let mut file = self.file.lock().unwrap_or_else(PoisonError::into_inner);
        let mut bytes = vec![0; length];
        file.seek(SeekFrom::Start(position))?;
        file.read_exact(&mut bytes)?;
        let opened = self.key.open_in_place(nonce(position), Aad::empty(), &mut bytes);
        let length = opened.map_err(|_| changed())?.len();
        bytes.truncate(length);
        Ok(bytes)
    }
}

/// Derives a nonce from a chunk's file position, which is unique.
fn nonce(position: u64) -> Nonce {
    let mut nonce = [0; NONCE_LEN];
    nonce.iter_mut().zip(position.to_le_bytes()).for_each(|(to, from)| *to = from);
    Nonce::assume_unique_for_key(nonce)
}

/// Fails if the free space is below a tenth of the file system or 1 GiB, whichever is less, because
/// the member's data may be on the same disk.
#[cfg(unix)]
pub fn check_room(file: &File) -> io::Result<()> {
    let disk = rustix::fs::fstatvfs(file)?;
    let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
    if bytes(disk.f_bavail) < (bytes(disk.f_blocks) / 10).min(1 << 30) {
        return Err(io::Error::other("it is nearly full"));
    }
    Ok(())
}

#[cfg(not(unix))]
pub fn check_room(_: &File) -> io::Result<()> {
    Ok(())
}

fn changed() -> io::Error {
    io::Error::other("its content was changed")
}

fn unreadable(error: io::Error) -> Error {
    Error::failed("reading a temporary file failed").local_cause(system_reason(&error))
}
