//! Reads a log in blocks of whole lines, in constant memory.

use std::io::{self, BufRead, BufReader, Read};

use encoding_rs::{Encoding, UTF_8};
use etcdtool_client::base::files::{Compression, Decoded, peek};
use memchr::{memchr, memrchr};

/// The size of a block, and the length at which a line is cut off.
const BLOCK: usize = 256 << 10;
/// How many bytes to inspect when detecting compression and encoding.
const SAMPLE: usize = 16;

/// Decompresses and decodes the input, and passes its lines to `visit`, many at a time.
pub(super) fn read_blocks(input: impl Read + Send, visit: &mut dyn FnMut(&[u8])) -> io::Result<()> {
    let mut input = open(input)?;
    // Holds a partial line from the previous block.
    let mut line = Vec::new();
    let result = loop {
        let block = match input.fill_buf() {
            Ok([]) => break Ok(()),
            Ok(block) => block,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => break Err(error),
        };
        let mut rest = block;
        if let (Some(first), Some(last)) = (memchr(b'\n', block), memrchr(b'\n', block)) {
            let (lines, after) = block.split_at(last + 1);
            let (end, lines) = lines.split_at(first + 1);
            append(&mut line, end);
            visit(&line);
            line.clear();
            visit(lines);
            rest = after;
        }
        append(&mut line, rest);
        let length = block.len();
        input.consume(length);
    };
    visit(&line);
    result
}

fn append(line: &mut Vec<u8>, part: &[u8]) {
    line.extend_from_slice(part);
    line.truncate(BLOCK);
}

fn open<'r>(input: impl Read + Send + 'r) -> io::Result<Box<dyn BufRead + 'r>> {
    let (start, input) = peek(BufReader::with_capacity(BLOCK, input), SAMPLE)?;
    let input: Box<dyn BufRead + 'r> = match Compression::of(&start) {
        Some(compression) => {
            let decoder = compression.decoder(input, |_| true)?;
            Box::new(BufReader::with_capacity(BLOCK, decoder))
        }
        None => Box::new(input),
    };
    let (start, mut input) = peek(input, SAMPLE)?;
    let (encoding, bom_length) = Encoding::for_bom(&start).unwrap_or((UTF_8, 0));
    input.consume(bom_length);
    // PowerShell redirects output as UTF-16.
    Ok(if encoding == UTF_8 { Box::new(input) } else { Box::new(Decoded::new(input, encoding)) })
}
