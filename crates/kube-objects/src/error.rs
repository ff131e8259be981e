use std::fmt;

/// The reason why a value cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The value is not a Kubernetes object.
    NotAnObject,
    /// The value is encrypted: with this provider and key.
    Encrypted {
        /// `aescbc`, `aesgcm`, `secretbox` or `kms`.
        provider: String,
        /// The name of the key or of the KMS plugin.
        key: String,
    },
    /// The value cannot be decrypted.
    Decryption(String),
    /// The table of types lacks this kind.
    UnknownKind(String),
    /// The value is compressed with an algorithm that this library lacks.
    UnknownCompression(u8),
    /// The value is damaged.
    Damaged(&'static str),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotAnObject => write!(f, "the value is not a Kubernetes object"),
            Self::Encrypted { provider, key } => {
                write!(f, "the value is encrypted with the {provider} key {key}")
            }
            Self::Decryption(reason) => write!(f, "decryption failed: {reason}"),
            Self::UnknownKind(kind) => write!(f, "the type {kind} is unknown"),
            Self::UnknownCompression(algorithm) => {
                write!(f, "the compression algorithm {algorithm} is unknown")
            }
            Self::Damaged(reason) => write!(f, "the value is damaged: {reason}"),
        }
    }
}

impl std::error::Error for Error {}
