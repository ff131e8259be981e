//! Encryption in the format of age.

use std::fmt;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::path::{Path, PathBuf};

use age::armor::ArmoredReader;
use age::{DecryptError, Decryptor, Encryptor, IdentityFile, pq, x25519};

use super::SavedFile;
use crate::base::error::{Error, Result, Stage};

/// The first bytes of an encrypted file, in the binary format and in the `age --armor` format.
const STARTS: [&[u8]; 2] = [b"age-encryption.org/", b"-----BEGIN AGE"];

/// Whether a file with these first bytes is encrypted by age.
pub fn is_encrypted(start: &[u8]) -> bool {
    STARTS.iter().any(|it| start.starts_with(it))
}

/// The public keys for which a file is encrypted.
#[derive(Default)]
pub struct Recipients {
    keys: Vec<Box<dyn age::Recipient>>,
    texts: Vec<String>,
}

impl Recipients {
    /// Parses public keys. Each value can hold several. Errors never quote the input, because it
    /// may be a private key.
    pub fn parse(values: &[String]) -> Result<Self> {
        let mut texts = Vec::new();
        for value in values {
            let words = words_without_comments(value);
            // Refuse a value without a key, because the backup would otherwise be stored
            // unencrypted.
            if words.is_empty() {
                return Err(no_public_key("it is empty"));
            }
            texts.extend(words);
        }
        let keys = texts.iter().map(|text| recipient(text)).collect::<Result<_>>()?;
        let recipients = Self { keys, texts };
        // Build an encryptor now to fail early, because some key types cannot be combined.
        recipients.encryptor()?;
        Ok(recipients)
    }

    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// The public keys as the user has written them.
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Creates the encryptor for one file; `None` without recipients.
    pub(super) fn encryptor(&self) -> Result<Option<Encryptor>> {
        if self.is_empty() {
            return Ok(None);
        }
        let encryptor = Encryptor::with_recipients(self.keys.iter().map(AsRef::as_ref));
        encryptor.map(Some).map_err(|_| {
            Error::usage("--encrypt-to: post-quantum keys cannot be combined with others")
        })
    }
}

// age deprecates X25519 keys in favour of post-quantum ones, but `age-keygen` still generates them.
#[allow(deprecated)]
fn recipient(text: &str) -> Result<Box<dyn age::Recipient>> {
    if let Ok(key) = text.parse::<pq::Recipient>() {
        return Ok(Box::new(key));
    }
    let reason = match text.parse::<x25519::Recipient>() {
        Ok(key) if !is_low_order(text) => return Ok(Box::new(key)),
        Ok(_) => "it cannot have a matching private key",
        Err(_) if text.contains("AGE-SECRET-KEY") => "it is a private key",
        Err(_) if text.contains(",age1") => "separate several keys with spaces instead of commas",
        Err(_) if text.starts_with("age1") => "it is mistyped, incomplete, or needs a plugin",
        Err(_) => "it does not begin with age1",
    };
    Err(no_public_key(reason))
}

fn no_public_key(reason: &str) -> Error {
    Error::usage("--encrypt-to needs a public key in age format")
        .cause(Stage::Settings, None, reason)
        .hint("run `age-keygen -y key.txt` to print a key file's public key")
}

/// Splits text at whitespace, and skips the lines that begin with `#`, as age does in a file of
/// recipients.
fn words_without_comments(text: &str) -> Vec<String> {
    let lines = text.lines().filter(|it| !it.trim_start().starts_with('#'));
    lines.flat_map(str::split_whitespace).map(str::to_owned).collect()
}

/// Whether every shared secret with the key is zero, as with a placeholder of zeros. age panics on
/// such a key.
fn is_low_order(key: &str) -> bool {
    let point = bech32::decode(key).ok().and_then(|(_, bytes)| bytes.try_into().ok());
    point.is_none_or(|point| x25519_dalek::x25519([1; 32], point) == [0; 32])
}

/// The private keys in one or more files.
pub struct Identities {
    files: Vec<PathBuf>,
    keys: Vec<Box<dyn age::Identity + Send + Sync>>,
}

impl Identities {
    pub fn read(file: &Path) -> Result<Self> {
        let unusable = |reason: &str| {
            Error::usage(format!("cannot use the key file {}", file.display()))
                .cause(Stage::Settings, None, reason)
                .hint("--identity needs a file written by `age-keygen`")
        };
        let saved = SavedFile::open(file)?;
        if is_encrypted(saved.bytes()) {
            return Err(unusable("the key file itself is encrypted")
                .hint("decrypt it into a pipe: --identity <(age -d key.age)"));
        }
        let text = saved.text().map_err(|_| unusable("it is not text"))?;
        // Trim each line, because a key copied from a YAML block is indented.
        let text = text.lines().map(str::trim).collect::<Vec<_>>().join("\n");
        let keys = IdentityFile::from_buffer(text.as_bytes());
        let keys = keys.map_err(|error| unusable(&error.to_string()))?;
        let keys = keys.into_identities();
        let keys = keys.map_err(|error| unusable(&error.to_string()))?;
        if keys.is_empty() {
            return Err(unusable("it does not contain a private key"));
        }
        let files = vec![file.to_owned()];
        Ok(Self { files, keys })
    }

    /// Adds the keys of `other`.
    #[must_use]
    pub fn merge(mut self, other: Self) -> Self {
        self.files.extend(other.files);
        self.keys.extend(other.keys);
        self
    }

    /// The names of the files, for a message.
    pub fn file_names(&self) -> String {
        let names: Vec<_> = self.files.iter().map(|it| it.to_string_lossy()).collect();
        names.join(" or ")
    }

    /// Decrypts the input from its beginning. None if it is encrypted for other keys.
    pub fn decrypt<R: BufRead>(&self, input: R) -> io::Result<Option<impl Read + use<R>>> {
        let keys = self.keys.iter().map(|key| &**key as &dyn age::Identity);
        let file = Decryptor::new_buffered(ArmoredReader::new(input));
        match file.and_then(|file| file.decrypt(keys)) {
            Ok(content) => Ok(Some(Decrypted(content))),
            // An unknown format may be a newer version, so do not report it as damage.
            Err(DecryptError::NoMatchingKeys | DecryptError::UnknownFormat) => Ok(None),
            Err(DecryptError::Io(error)) => Err(Undecryptable::unless_system(error)),
            Err(_) => Err(io::Error::new(ErrorKind::InvalidData, Undecryptable)),
        }
    }
}

/// Shows only the file names, so that the private keys are never printed.
impl fmt::Debug for Identities {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Identities").field(&self.files).finish()
    }
}

struct Decrypted<R>(age::stream::StreamReader<ArmoredReader<BufReader<R>>>);

impl<R: Read> Read for Decrypted<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer).map_err(Undecryptable::unless_system)
    }
}

/// Marks an I/O error as a decryption failure, so that it can be recognized after passing through a
/// decompressor.
#[derive(Debug)]
pub struct Undecryptable;

impl Undecryptable {
    pub fn is_reason_of(error: &io::Error) -> bool {
        error.get_ref().is_some_and(|reason| reason.is::<Self>())
    }

    fn unless_system(error: io::Error) -> io::Error {
        match error.raw_os_error() {
            Some(_) => error,
            None => io::Error::new(ErrorKind::InvalidData, Self),
        }
    }
}

impl fmt::Display for Undecryptable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the encrypted file is incomplete, or was changed")
    }
}

impl std::error::Error for Undecryptable {}

#[cfg(test)]
mod tests {
    use bech32::{Bech32, Hrp};

    use super::*;

    #[test]
    fn indented_identity_is_read() {
        let name = Hrp::parse("age-secret-key-").unwrap();
        let key = bech32::encode_upper::<Bech32>(name, &[7; 32]).unwrap();
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), format!("  # created\r\n  {key}\r\n")).unwrap();
        assert!(Identities::read(file.path()).is_ok());
    }
}
