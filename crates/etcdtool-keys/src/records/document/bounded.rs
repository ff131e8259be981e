//! Limits the size of a value and the depth of a document, so that endless input cannot exhaust the
//! memory of a parser.

use std::io::{self, BufReader, ErrorKind, Read};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use super::{Document, Event};
use crate::records::lines::{MAX_LINE, too_long};
use crate::records::{Input, RecordError};

const MAX_DEPTH: usize = 1_000;

pub(super) struct Bounded<'r> {
    document: Box<dyn Document + 'r>,
    /// The number of bytes that the parser has read since its last event.
    pending: Arc<AtomicUsize>,
    depth: usize,
}

impl<'r> Bounded<'r> {
    pub(super) fn new(
        input: Input<'r>,
        parser: impl FnOnce(Input<'r>) -> Box<dyn Document + 'r>,
    ) -> Self {
        let pending = Arc::default();
        let input = BufReader::new(Counted { input, pending: Arc::clone(&pending) });
        Self { document: parser(Box::new(input)), pending, depth: 0 }
    }
}

impl Document for Bounded<'_> {
    fn next(&mut self) -> Result<Option<(Event, u64)>, RecordError> {
        self.pending.store(0, Relaxed);
        let next = self.document.next()?;
        match next {
            Some((Event::Map | Event::List, line)) if self.depth == MAX_DEPTH => {
                let reason = format!("maps and lists are nested more than {MAX_DEPTH} deep");
                return Err(RecordError::file(line, reason));
            }
            Some((Event::Map | Event::List, _)) => self.depth += 1,
            Some((Event::End, _)) => self.depth = self.depth.saturating_sub(1),
            _ => {}
        }
        Ok(next)
    }
}

struct Counted<'r> {
    input: Input<'r>,
    pending: Arc<AtomicUsize>,
}

impl Read for Counted<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        if self.pending.fetch_add(read, Relaxed) + read > MAX_LINE {
            return Err(io::Error::new(ErrorKind::FileTooLarge, too_long("a value")));
        }
        Ok(read)
    }
}
