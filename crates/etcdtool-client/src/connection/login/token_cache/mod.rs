//! Tokens that later commands reuse: one file per user and cluster, encrypted with a key from the
//! user's password.

mod folder;
mod seal;

use std::fmt;
use std::fs;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use secrecy::SecretString;
use sha2::{Digest, Sha256};

use crate::base::to_hex;

/// Maximum age of a cached token. etcd's simple tokens expire sooner when they are not used.
const MAX_AGE: Duration = Duration::from_hours(1);
const EXTENSION: &str = "token";
const MAX_FILE_SIZE: u64 = 1 << 16;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenCache {
    folder: PathBuf,
}

pub struct TokenFile {
    cache: TokenCache,
    path: PathBuf,
    password: SecretString,
}

#[derive(Debug)]
pub struct Unusable {
    reason: String,
    remedy: String,
}

impl fmt::Display for Unusable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}; {}", self.reason, self.remedy)
    }
}

impl Unusable {
    pub fn reason(&self) -> &str {
        &self.reason
    }

    pub fn remedy(&self) -> &str {
        &self.remedy
    }

    fn io(path: &Path, error: &io::Error) -> Self {
        Self {
            reason: format!("{}: {error}", path.display()),
            remedy: "set XDG_RUNTIME_DIR to use another directory".to_owned(),
        }
    }
}

impl TokenCache {
    pub fn new(folder: PathBuf) -> Self {
        Self { folder }
    }

    /// The cache file for `purpose`. Its token can only be decrypted with the password that it was
    /// written with.
    pub fn file(&self, purpose: &Purpose<'_>, password: SecretString) -> TokenFile {
        let path = self.folder.join(purpose.name()).with_extension(EXTENSION);
        TokenFile { cache: self.clone(), path, password }
    }

    /// Removes all tokens; returns their number.
    pub fn forget(&self) -> Result<usize, Unusable> {
        if !folder::is_there(&self.folder)? {
            return Ok(0);
        }
        self.forget_older_than(Duration::ZERO).map_err(|error| Unusable::io(&self.folder, &error))
    }

    fn forget_older_than(&self, age: Duration) -> io::Result<usize> {
        let mut forgotten = 0;
        for entry in fs::read_dir(&self.folder)? {
            let path = entry?.path();
            if path.extension().is_some_and(|it| it == EXTENSION) {
                match forget(&path, age) {
                    Ok(true) => forgotten += 1,
                    Ok(false) => {}
                    // Another process has already removed the file.
                    Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                    Err(error) => return Err(error),
                }
            }
        }
        Ok(forgotten)
    }
}

/// Removes the file if it is at least `age` old. Returns whether it was removed.
fn forget(path: &Path, age: Duration) -> io::Result<bool> {
    let written = fs::symlink_metadata(path)?.modified()?;
    // A time in the future is wrong, so the file is removed too.
    let is_young = written.elapsed().is_ok_and(|passed| passed < age);
    if !is_young {
        fs::remove_file(path)?;
    }
    Ok(!is_young)
}

impl TokenFile {
    /// Reads the token. `None` if it is missing, too old, or was written with a different password.
    /// Fails if other users can access the folder or the file.
    pub fn read(&self) -> Result<Option<SecretString>, Unusable> {
        if !folder::is_there(&self.cache.folder)? || !folder::is_own_file(&self.path)? {
            return Ok(None);
        }
        let mut bytes = Vec::new();
        let read = fs::File::open(&self.path)
            .and_then(|file| file.take(MAX_FILE_SIZE).read_to_end(&mut bytes));
        match read {
            Ok(_) => Ok(seal::open(&bytes, &self.context(), &self.password)
                .filter(|opened| is_fresh(opened.written))
                .map(|opened| opened.token)),
            // Another process has just replaced or removed it.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Unusable::io(&self.path, &error)),
        }
    }

    /// Replaces the token atomically, and removes old tokens.
    pub fn write(&self, token: &SecretString) -> Result<(), Unusable> {
        let folder = &self.cache.folder;
        folder::make(folder)?;
        let failed = |error: io::Error| Unusable::io(folder, &error);
        let sealed = seal::seal(token, SystemTime::now(), &self.context(), &self.password);
        let sealed = sealed.map_err(failed)?;
        // `tempfile` makes the file private to the current user, so no mode is set here.
        let mut file = tempfile::Builder::new()
            .suffix(&format!(".{EXTENSION}"))
            .tempfile_in(folder)
            .map_err(failed)?;
        file.write_all(&sealed).map_err(failed)?;
        file.persist(&self.path).map_err(|error| failed(error.error))?;
        self.cache.forget_older_than(MAX_AGE).map_err(failed)?;
        Ok(())
    }

    /// The file name, which is authenticated with the token so that a renamed file cannot be
    /// decrypted.
    fn context(&self) -> Vec<u8> {
        let name = self.path.file_name().unwrap_or_default();
        name.as_encoded_bytes().to_vec()
    }
}

pub struct Purpose<'a> {
    pub user: &'a str,
    /// The endpoints, in any order. They stand for the cluster, whose ID is unknown until it
    /// responds.
    pub endpoints: Vec<&'a str>,
    /// The TLS settings: a token from a server whose certificate was checked must not be sent to
    /// one whose certificate is not.
    pub tls: Vec<String>,
}

impl Purpose<'_> {
    /// The cache file's name: a hash, so that it reveals neither the user nor the endpoints.
    fn name(&self) -> String {
        let mut endpoints = self.endpoints.clone();
        endpoints.sort_unstable();
        let mut hash = Sha256::new();
        let mut part = |text: &str| {
            hash.update((text.len() as u64).to_be_bytes());
            hash.update(text);
        };
        part(self.user);
        part(&endpoints.len().to_string());
        endpoints.into_iter().for_each(&mut part);
        self.tls.iter().for_each(|text| part(text));
        to_hex(&hash.finalize())
    }
}

fn is_fresh(written: SystemTime) -> bool {
    written.elapsed().is_ok_and(|age| age < MAX_AGE)
}

#[cfg(test)]
mod tests;
