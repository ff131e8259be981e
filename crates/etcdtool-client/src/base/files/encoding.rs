//! Compresses and encrypts a file while it is written.

use std::io::{self, Write};
use std::sync::mpsc::{Receiver, Sender, channel};

use age::stream::StreamWriter;
use anyhow::Context as _;

use super::Recipients;
use crate::base::error::Result;

/// A low level, because higher ones cannot keep up with a member that sends a snapshot or keys.
const ZSTD_LEVEL: i32 = 1;

/// How a file is stored: compressed by zstd, and then encrypted by age.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Form {
    pub is_compressed: bool,
    pub is_encrypted: bool,
}

impl Form {
    pub const PLAIN: Self = Self::new(false, false);
    pub const ALL: [Self; 4] =
        [Self::PLAIN, Self::new(true, false), Self::new(false, true), Self::new(true, true)];

    pub const fn new(is_compressed: bool, is_encrypted: bool) -> Self {
        Self { is_compressed, is_encrypted }
    }

    /// The file name suffix that the zstd and age programs would add.
    pub fn suffix(self) -> &'static str {
        match (self.is_compressed, self.is_encrypted) {
            (false, false) => "",
            (true, false) => ".zst",
            (false, true) => ".age",
            (true, true) => ".zst.age",
        }
    }
}

/// The settings for an [`Encoder`].
#[derive(Default)]
pub struct Encoding {
    pub is_compressed: bool,
    pub recipients: Recipients,
}

impl Encoding {
    pub fn form(&self) -> Form {
        Form::new(self.is_compressed, !self.recipients.is_empty())
    }
}

/// Takes a file's content in chunks, and returns the bytes to store.
pub struct Encoder {
    compressor: Option<zstd::Encoder<'static, Vec<u8>>>,
    encryptor: Option<(StreamWriter<Chunks>, Receiver<Vec<u8>>)>,
}

/// A zstd stream with a checksum, which collects its output.
pub fn compressor() -> io::Result<zstd::Encoder<'static, Vec<u8>>> {
    let mut compressor = zstd::Encoder::new(Vec::new(), ZSTD_LEVEL)?;
    compressor.include_checksum(true)?;
    Ok(compressor)
}

impl Encoder {
    pub fn new(encoding: &Encoding) -> Result<Self> {
        let compressor = encoding.is_compressed.then(compressor);
        let encryptor = encoding.recipients.encryptor()?.map(|encryptor| {
            let (sender, chunks) = channel();
            io::Result::Ok((encryptor.wrap_output(Chunks(sender))?, chunks))
        });
        Ok(Self {
            compressor: compressor.transpose().context("starting the compression failed")?,
            encryptor: encryptor.transpose().context("starting the encryption failed")?,
        })
    }

    pub fn add(&mut self, mut bytes: Vec<u8>) -> io::Result<Vec<u8>> {
        if let Some(compressor) = &mut self.compressor {
            compressor.write_all(&bytes)?;
            bytes = std::mem::take(compressor.get_mut());
        }
        if let Some((encryptor, chunks)) = &mut self.encryptor {
            encryptor.write_all(&bytes)?;
            bytes = joined(chunks);
        }
        Ok(bytes)
    }

    /// Returns the file's last bytes. Without them, zstd and age report the file as incomplete.
    pub fn finish(self) -> io::Result<Vec<u8>> {
        let compressed = self.compressor.map(zstd::Encoder::finish);
        let mut bytes = compressed.transpose()?.unwrap_or_default();
        if let Some((mut encryptor, chunks)) = self.encryptor {
            encryptor.write_all(&bytes)?;
            encryptor.finish()?;
            bytes = joined(&chunks);
        }
        Ok(bytes)
    }
}

/// Sends age's output to a channel, because age gives no access to its writer until it has
/// finished.
struct Chunks(Sender<Vec<u8>>);

impl Write for Chunks {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.send(bytes.to_vec()).map_err(io::Error::other)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn joined(chunks: &Receiver<Vec<u8>>) -> Vec<u8> {
    chunks.try_iter().collect::<Vec<_>>().concat()
}
