//! Writes and hashes a snapshot on a thread of its own, while the next bytes arrive.

use std::fs::File;
use std::io::{self, Write};
use std::thread::{self, JoinHandle};

use bytes::Bytes;
use etcdtool_client::base::files::Draft;
use etcdtool_client::{Error, Result};
use tokio::sync::mpsc;

use super::checksum::Checksum;

/// Bytes that are passed to the thread at once: etcd's chunks are small, and switching threads for
/// each is slow.
pub(super) const BATCH: usize = 512 << 10;
/// Batches that wait to be written.
const WAITING: usize = 2;
/// The file is synced after this many bytes, in the background, so that little is left to do at the
/// end.
const SYNC: u64 = 32 << 20;

pub(super) struct Writer<'a> {
    draft: &'a Draft,
    batch: Vec<Bytes>,
    size: usize,
    batches: mpsc::Sender<Vec<Bytes>>,
    thread: tokio::task::JoinHandle<io::Result<Checksum>>,
}

impl<'a> Writer<'a> {
    pub(super) fn start(draft: &'a Draft) -> Result<Self> {
        let (batches, waiting) = mpsc::channel(WAITING);
        let file = draft.handle()?;
        Ok(Self {
            draft,
            batch: Vec::new(),
            size: 0,
            batches,
            thread: tokio::task::spawn_blocking(move || write(file, waiting)),
        })
    }

    /// Queues a chunk. Returns false if the writer thread has failed; `finish` then returns its
    /// error.
    pub(super) async fn add(&mut self, chunk: Bytes) -> bool {
        self.size += chunk.len();
        self.batch.push(chunk);
        if self.size < BATCH {
            return true;
        }
        self.size = 0;
        self.batches.send(std::mem::take(&mut self.batch)).await.is_ok()
    }

    pub(super) async fn finish(self) -> Result<Checksum> {
        // Sending fails only if the thread has failed, and its error is returned below.
        let _ = self.batches.send(self.batch).await;
        drop(self.batches);
        match self.thread.await {
            Ok(written) => written.map_err(|error| self.draft.unwritten(&error)),
            Err(error) => {
                Err(Error::failed("writing the snapshot failed").local_cause(error.to_string()))
            }
        }
    }
}

fn write(mut file: File, mut batches: mpsc::Receiver<Vec<Bytes>>) -> io::Result<Checksum> {
    let mut checksum = Checksum::default();
    let mut synced = 0;
    let mut syncing = None;
    while let Some(batch) = batches.blocking_recv() {
        for chunk in batch {
            file.write_all(&chunk)?;
            checksum.add(&chunk);
        }
        if checksum.size() - synced >= SYNC {
            synced = checksum.size();
            wait(syncing.take())?;
            let file = file.try_clone()?;
            syncing = Some(thread::spawn(move || file.sync_data()));
        }
    }
    wait(syncing)?;
    Ok(checksum)
}

/// Waits for a background sync and returns its error, because a later sync would not report that
/// error again.
fn wait(syncing: Option<JoinHandle<io::Result<()>>>) -> io::Result<()> {
    let synced = syncing.map_or(Ok(Ok(())), JoinHandle::join);
    synced.unwrap_or_else(|_| Err(io::Error::other("the thread panicked")))
}
