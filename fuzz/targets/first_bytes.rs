//! The first bytes of a server, after a byte for how many of them are read at once.

use std::assert_matches;

use futures_util::FutureExt;
use tokio::io::AsyncReadExt;

pub(super) fn run(bytes: &[u8]) {
    let (&room, bytes) = bytes.split_first().unwrap_or((&0, b""));
    let (mut stream, mut first) = etcdtool_client::FirstByte::new(bytes);
    let mut buffer = vec![0; usize::from(room) + 1];
    assert_matches!(stream.read(&mut buffer).now_or_never(), Some(Ok(_)));
    assert!(first.try_recv().is_ok_and(|first| first.is_ok() != bytes.is_empty()));
}
