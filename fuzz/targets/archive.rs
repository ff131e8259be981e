//! A compressed file, or an archive with several files.

use std::io::{self, Read};

use etcdtool_client::base::files::Compression;

pub(super) fn run(bytes: &[u8]) {
    let is_wanted = |start: &[u8]| !start.starts_with(b"{");
    if let Some(Ok(decoder)) = Compression::of(bytes).map(|it| it.decoder(bytes, is_wanted)) {
        let _ = io::copy(&mut decoder.take(1 << 20), &mut io::sink());
    }
}
