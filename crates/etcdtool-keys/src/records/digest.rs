//! Computes the SHA-256 of a file's lines in a separate thread, because hashing takes as long as
//! reading or writing them.

use std::io;
use std::sync::mpsc::{self, SyncSender};
use std::thread::{self, JoinHandle};

use etcdtool_client::base::to_hex;
use ring::digest::{Context, SHA256};

/// The number of bytes that are passed to the thread at once.
const BLOCK: usize = 256 << 10;
/// The number of blocks that may wait.
const WAITING: usize = 2;

#[derive(Default)]
pub(super) struct Digest {
    block: Vec<u8>,
    /// Started only when the first block is full, so that small files need no thread.
    thread: Option<(SyncSender<Vec<u8>>, JoinHandle<Context>)>,
}

impl Digest {
    pub(super) fn add(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.block.extend_from_slice(bytes);
        if self.block.len() < BLOCK {
            return Ok(());
        }
        let (blocks, _) = match &mut self.thread {
            Some(thread) => thread,
            None => self.thread.insert(start()?),
        };
        let next = Vec::with_capacity(BLOCK + BLOCK / 8);
        let sent = blocks.send(std::mem::replace(&mut self.block, next));
        sent.map_err(io::Error::other)
    }

    /// The digest in hex.
    pub(super) fn finish(self) -> io::Result<String> {
        let mut context = match self.thread {
            Some((blocks, thread)) => {
                drop(blocks);
                let joined = thread.join();
                joined.map_err(|_| io::Error::other("the checksum thread has failed"))?
            }
            None => Context::new(&SHA256),
        };
        context.update(&self.block);
        Ok(to_hex(context.finish().as_ref()))
    }
}

fn start() -> io::Result<(SyncSender<Vec<u8>>, JoinHandle<Context>)> {
    let (sender, blocks) = mpsc::sync_channel::<Vec<u8>>(WAITING);
    let thread = thread::Builder::new().spawn(move || {
        let mut context = Context::new(&SHA256);
        blocks.iter().for_each(|block| context.update(&block));
        context
    })?;
    Ok((sender, thread))
}

#[cfg(test)]
mod tests {
    use ring::digest::digest;

    use super::*;

    #[test]
    fn digest_does_not_depend_on_block_boundaries() {
        for length in [0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 5 * BLOCK + 7] {
            let bytes: Vec<u8> = (0..length).map(|place| place as u8).collect();
            let mut computed = Digest::default();
            for part in bytes.chunks(1000) {
                computed.add(part).unwrap();
            }
            let whole = digest(&SHA256, &bytes);
            let whole: String = whole.as_ref().iter().map(|b| format!("{b:02x}")).collect();
            assert_eq!(computed.finish().unwrap(), whole, "{length}");
        }
    }
}
