//! Keeps a slow reader of our output from looking like a slow server.
//!
//! A write to a full pipe blocks the command's thread. It has to, because a cursor or a token
//! counts as printed once its write has returned. So `clock.rs` measures the blocked time, which
//! request timers do not count, and `standby.rs` keeps the connections running meanwhile.

mod clock;
mod standby;

use std::io::{self, Write};

pub(crate) use self::clock::blocked_time;
pub use self::clock::is_stalled;
pub(super) use self::standby::Standby;

/// Runs a blocking write of this many bytes of output.
pub fn while_writing<T>(bytes: usize, write: impl FnOnce() -> T) -> T {
    standby::expect_write(bytes);
    let _blocked = clock::Blocked::begin();
    write()
}

/// Passes each write to this stream through [`while_writing`].
pub fn timed(stream: Box<dyn Write + Send>) -> Box<dyn Write + Send> {
    Box::new(Timed(stream))
}

struct Timed(Box<dyn Write + Send>);

impl Write for Timed {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        while_writing(bytes.len(), || self.0.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        while_writing(0, || self.0.flush())
    }
}
