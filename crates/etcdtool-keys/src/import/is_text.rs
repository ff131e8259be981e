//! Tells a text that can be imported from a snapshot, which may be damaged.

use std::fs::File;
use std::io::{BufReader, Read};
use std::path::Path;

use etcdtool_backups::snapshot::kind::{can_be_database, is_container};
use etcdtool_backups::snapshot::open::Content;

use super::pipe::Pipe;
use crate::records::{is_snapshot_name, is_text_name, open_text};

/// How many bytes to inspect when detecting plain UTF-8 text.
const SAMPLE: usize = 512;
/// How many bytes to search for a zero byte. It covers several pages of a database, because the
/// first ones may be overwritten.
const LONG_SAMPLE: u64 = 1 << 17;

/// Whether the file contains text in any encoding, possibly compressed. False for a file named like
/// a snapshot, where text usually means a failed download. An empty file is judged by its name.
pub fn is_text_file(path: &Path) -> bool {
    // Check only regular files, because reading a pipe would consume its first bytes.
    if !path.is_file() || is_snapshot_name(path) {
        return false;
    }
    let start = File::open(path).ok().and_then(start_of_text);
    start.is_some_and(|start| {
        is_text(&start, is_text_name(path), || Content::of_file(path).unwrap_or(Content::Snapshot))
    })
}

/// Like [`is_text_file`], for the start of a pipe.
pub fn is_text_pipe(pipe: &Pipe) -> bool {
    let start = start_of_text(pipe.start());
    start.is_some_and(|start| is_text(&start, false, || Content::of(pipe.start())))
}

/// `start` is decompressed and decoded. `content` inspects the original bytes.
fn is_text(start: &[u8], has_text_name: bool, content: impl FnOnce() -> Content) -> bool {
    if start.is_empty() {
        return has_text_name;
    }

    let sample = start.get(..SAMPLE).unwrap_or(start);
    if !can_be_database(sample) {
        return true;
    }
    if is_container(sample) || content() != Content::Other {
        return false;
    }

    // This is either a damaged database, or text with control characters or in a legacy encoding.
    // Each page of a database has zero bytes, which are rare in text.
    has_text_name || !start.contains(&0)
}

/// The first bytes of the file, decompressed and decoded.
fn start_of_text(file: impl Read + Send) -> Option<Vec<u8>> {
    let text = open_text(BufReader::new(file), None).ok()?;
    let mut start = Vec::new();
    // Keep the bytes before an error, which the reader of the file reports later.
    let read = text.take(LONG_SAMPLE).read_to_end(&mut start);
    (read.is_ok() || !start.is_empty()).then_some(start)
}
