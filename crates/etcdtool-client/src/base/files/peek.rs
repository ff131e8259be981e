//! Looks at the first bytes of an input.

use std::io::{self, BufRead, Chain, Cursor, ErrorKind, Read};

/// A reader that replays the peeked bytes, and then continues with the rest of the input.
pub type Peeked<R> = Chain<Cursor<Vec<u8>>, R>;

/// Returns the first bytes, up to `length`, and the whole input.
pub fn peek<R: BufRead>(input: R, length: usize) -> io::Result<(Vec<u8>, Peeked<R>)> {
    peek_until(input, length, |_| false)
}

/// Like [`peek`], but stops as soon as `is_enough` returns true. Truncated compressed data is not
/// an error here; the reader of the input gets that error later.
pub fn peek_until<R: BufRead>(
    mut input: R,
    length: usize,
    is_enough: impl Fn(&[u8]) -> bool,
) -> io::Result<(Vec<u8>, Peeked<R>)> {
    let mut start = Vec::new();
    while start.len() < length && !is_enough(&start) {
        let part = match input.fill_buf() {
            Ok([]) => break,
            Ok(part) => part.get(..length - start.len()).unwrap_or(part),
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => break,
            Err(error) => return Err(error),
        };
        start.extend_from_slice(part);
        let read = part.len();
        input.consume(read);
    }
    Ok((start.clone(), Cursor::new(start).chain(input)))
}
