//! A password, a token or a passphrase, whose file may be renewed while a command runs.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use secrecy::{ExposeSecret, SecretString};

use crate::base::prompt;

#[derive(Clone, Debug)]
pub struct Secret {
    first: SecretString,
    /// The file whose first line is the secret.
    file: Option<PathBuf>,
    /// The last value read, shared between clones.
    latest: Arc<Mutex<SecretString>>,
}

impl Secret {
    /// A secret that was read from this file.
    pub fn of_file(file: PathBuf, first: SecretString) -> Self {
        Self { file: Some(file), ..first.into() }
    }

    /// Rereads the file. Returns the last value read if the file is missing or empty.
    pub fn read(&self) -> SecretString {
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        // Reread only regular files, because a pipe can be read only once.
        let file = self.file.as_deref().filter(|file| file.is_file());
        let line = file.and_then(|file| prompt::first_line_of(file).ok());
        if let Some(line) = line.filter(|line| !line.expose_secret().is_empty()) {
            *latest = line;
        }
        latest.clone()
    }

    /// The file that the secret was read from.
    pub fn file(&self) -> Option<&Path> {
        self.file.as_deref()
    }

    /// Whether the secret in the file has changed since the start.
    pub(crate) fn is_renewed(&self) -> bool {
        self.read().expose_secret() != self.first.expose_secret()
    }
}

impl From<SecretString> for Secret {
    fn from(secret: SecretString) -> Self {
        Self { first: secret.clone(), file: None, latest: Arc::new(Mutex::new(secret)) }
    }
}
