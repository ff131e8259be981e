//! The formats of keys and values.

use std::ffi::OsString;

use clap::ValueEnum;
use etcdtool_client::base::golang::is_printable;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::to_hex;
use etcdtool_client::{Error, Result};
use sha2::{Digest, Sha256};

use crate::settings::options::bytes_of;

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(in crate::etcdutl) enum ByteFormat {
    /// Text if all characters are printable, otherwise hex
    Auto,
    /// Text in quotes with escapes
    AsciiEncoded,
    /// Hexadecimal digits
    Hex,
    /// Unchanged bytes
    Bytes,
    /// Length and SHA-256 checksum
    Redacted,
}

impl ByteFormat {
    pub(super) fn encode(self, bytes: &[u8]) -> Vec<u8> {
        match self {
            Self::Auto => match str::from_utf8(bytes) {
                Ok(text) if text.chars().all(is_printable) => bytes.to_vec(),
                _ => to_hex(bytes).into(),
            },
            Self::AsciiEncoded => quote(bytes).into_bytes(),
            Self::Hex => to_hex(bytes).into(),
            Self::Bytes => bytes.to_vec(),
            Self::Redacted => {
                let start = format!("<redacted len:{} sha256:", bytes.len());
                [start.as_bytes(), to_hex(&Sha256::digest(bytes)).as_bytes(), b">"].concat()
            }
        }
    }
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(in crate::etcdutl) enum KeyFormat {
    /// The key itself
    AsciiEncoded,
    /// Hexadecimal digits
    Hex,
}

impl KeyFormat {
    pub(super) fn decode(self, key: &OsString) -> Result<Vec<u8>> {
        let text = bytes_of(key);
        let key = match self {
            Self::AsciiEncoded => Some(text),
            Self::Hex => base16ct::mixed::decode_vec(text).ok(),
        };
        match key {
            Some(key) if key.is_empty() => Err(Error::usage("KEY is empty")),
            Some(key) => Ok(key),
            None => Err(Error::usage("KEY is not hexadecimal")),
        }
    }
}
