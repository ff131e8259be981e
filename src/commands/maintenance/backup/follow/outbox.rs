//! The queue of change files that are waiting to be stored. Any encryption is already done, so they
//! can spill to a temporary file.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::time::Duration;

use etcdtool_backups::catalog::Location;
use etcdtool_backups::changes::ChangeFile;
use etcdtool_backups::save::check_room;
use etcdtool_client::{Error, Result};
use tokio::sync::Notify;
use tokio::time::sleep;

use super::jobs::Job;
use super::metrics::Work;
use super::{Failures, Follower, PAUSE};

const IN_MEMORY: usize = 8 << 20;
const IN_FILE: u64 = 1 << 30;
/// The maximum queue length, which bounds the memory for file names. At the default interval, it
/// lasts more than two days.
const MAX_FILES: usize = 20_000;
const POLL: Duration = Duration::from_millis(20);

#[derive(Default)]
pub(super) struct Outbox {
    queue: RefCell<Queue>,
    added: Notify,
}

#[derive(Default)]
struct Queue {
    files: VecDeque<(ChangeFile, Content)>,
    in_memory: usize,
    /// An anonymous temporary file for spilled entries. It is dropped when the queue becomes empty.
    overflow: Option<File>,
    /// Whether the queue has reached `MAX_FILES`, or a file could not be spilled and exceeds the
    /// memory limit.
    is_full: bool,
}

enum Content {
    Memory(Vec<u8>),
    /// The offset and length in the overflow file.
    Overflow(u64, usize),
}

impl Outbox {
    pub(super) fn add(&self, file: ChangeFile, bytes: Vec<u8>) {
        let queue = &mut *self.queue.borrow_mut();
        let fits = queue.files.is_empty() || queue.in_memory + bytes.len() <= IN_MEMORY;
        let content = if !fits && let Ok(position) = queue.put_in_file(&bytes) {
            Content::Overflow(position, bytes.len())
        } else {
            queue.is_full |= !fits;
            queue.in_memory += bytes.len();
            Content::Memory(bytes)
        };
        queue.files.push_back((file, content));
        queue.is_full |= queue.files.len() >= MAX_FILES;
        self.added.notify_one();
    }

    /// Whether the queue has hit a limit. Once full, it stays full until it has drained completely.
    pub(super) fn is_full(&self) -> bool {
        self.queue.borrow().is_full
    }

    /// The number of queued files.
    pub(super) fn waiting(&self) -> usize {
        self.queue.borrow().files.len()
    }

    pub(super) fn has(&self, file: &ChangeFile) -> bool {
        let queue = self.queue.borrow();
        queue.files.iter().any(|(waiting, _)| waiting == file)
    }

    pub(super) async fn emptied(&self) {
        while self.waiting() > 0 {
            sleep(POLL).await;
        }
    }

    /// Stores the files in order, so that each file's parent is stored first. Returns only on an
    /// error that retrying cannot fix.
    pub(super) async fn store_all(&self, follower: &Follower<'_>, mut location: Location) -> Error {
        let mut failures = Failures::new(Work::Changes, PAUSE, follower);
        let mut is_prepared = false;
        loop {
            let first = self.queue.borrow_mut().first();
            let (file, bytes) = match first {
                Ok(Some(first)) => first,
                Ok(None) => {
                    self.added.notified().await;
                    continue;
                }
                Err(error) => {
                    return anyhow::Error::from(error)
                        .context("reading a temporary file failed")
                        .into();
                }
            };

            let stored: Result<()> = Follower::in_folder(&location, move |folder| {
                if !is_prepared {
                    folder.create()?;
                }
                folder.write(&file, bytes)
            })
            .await;
            is_prepared = stored.is_ok();
            if let Err(error) = stored {
                if let Err(error) = failures.pause_after(error).await {
                    return error;
                }
                location = follower.location().unwrap_or(location);
                continue;
            }

            failures.end();
            self.queue.borrow_mut().remove_first();
            follower.metrics.progress().add_stored(file);
            follower.metrics.progress().waiting_files = self.waiting();
            if let Some(snapshot) = file.snapshot {
                follower.has_worked.set(true);
                follower.request(Job::Retention(snapshot));
            }
        }
    }
}

impl Queue {
    fn put_in_file(&mut self, bytes: &[u8]) -> io::Result<u64> {
        let file = match &mut self.overflow {
            Some(file) => file,
            None => self.overflow.insert(tempfile::tempfile()?),
        };
        check_room(file)?;
        let position = file.seek(SeekFrom::End(0))?;
        if position > IN_FILE {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        file.write_all(bytes).map(|()| position)
    }

    fn first(&mut self) -> io::Result<Option<(ChangeFile, Vec<u8>)>> {
        Ok(match (self.files.front(), &mut self.overflow) {
            (Some((file, Content::Memory(bytes))), _) => Some((*file, bytes.clone())),
            (Some((file, Content::Overflow(position, length))), Some(overflow)) => {
                let mut bytes = vec![0; *length];
                overflow.seek(SeekFrom::Start(*position))?;
                overflow.read_exact(&mut bytes)?;
                Some((*file, bytes))
            }
            _ => None,
        })
    }

    fn remove_first(&mut self) {
        if let Some((_, Content::Memory(bytes))) = self.files.pop_front() {
            self.in_memory -= bytes.len();
        }
        if self.files.is_empty() {
            *self = Self::default();
        }
    }
}
