//! Access to backups that need more than a path: those in object stores, and encrypted ones.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use etcdtool_client::base::Reporter;
use etcdtool_client::base::files::Identities;
use etcdtool_client::base::prompt::exposure;
use etcdtool_client::{Error, Result};

use crate::Address;
use crate::store::{Bucket, StoreSettings, expiry_warning, settings_warning};

#[derive(Debug, Default)]
pub struct StorageSettings {
    /// The object store settings; `None` if only local files are read.
    stores: Option<StoreSettings>,
    identity_files: Vec<PathBuf>,
    /// The private keys, cached because an identity file may be a pipe.
    identities: OnceLock<Result<Option<Identities>>>,
    /// Set after the first warning, so that it is not repeated for every address that a command
    /// opens.
    checked_settings: OnceLock<()>,
}

impl StorageSettings {
    pub fn new(stores: StoreSettings, identity_files: Vec<PathBuf>) -> Self {
        Self { stores: Some(stores), identity_files, ..Self::default() }
    }
}

/// Everything that is needed to open a backup. Cheap to clone.
#[derive(Clone)]
pub struct Storage {
    settings: Arc<StorageSettings>,
    reporter: Reporter,
}

impl Storage {
    pub fn new(settings: &Arc<StorageSettings>, reporter: &Reporter) -> Self {
        Self { settings: Arc::clone(settings), reporter: reporter.clone() }
    }

    /// Storage for local files only, without object stores or decryption keys.
    pub fn files_only(reporter: &Reporter) -> Self {
        Self { settings: Arc::default(), reporter: reporter.clone() }
    }

    pub fn reporter(&self) -> &Reporter {
        &self.reporter
    }

    /// The object or prefix at an object store address; `None` for other addresses. Sends no
    /// request.
    pub fn bucket(&self, address: &Address) -> Result<Option<Bucket>> {
        let Address::Object(url) = address else {
            self.check_not_mistyped(address)?;
            return Ok(None);
        };
        let missing =
            || Error::usage(format!("{url}: this command does not support object stores"));
        let stores = self.settings.stores.as_ref().ok_or_else(missing)?;
        if self.settings.checked_settings.set(()).is_ok()
            && let Some(warning) = settings_warning(url, stores)
        {
            self.reporter.warn(&warning);
        }
        Bucket::new(url, stores).map(Some)
    }

    /// Fails if a local path looks like a mistyped object URL, because the backups would then stay
    /// on the machine whose loss they should survive. The path is not printed, since it may contain
    /// credentials.
    pub fn check_not_mistyped(&self, address: &Address) -> Result<()> {
        if let Some(url) = address.intended_url()
            && self.settings.stores.is_some()
        {
            return Err(Error::usage("the path looks like a mistyped object store URL")
                .hint(format!("use {url}, or start a local path with ./")));
        }
        Ok(())
    }

    /// Warns if the credentials for the address expire, for a long-running command.
    pub fn warn_if_expiring(&self, address: &Address) {
        if let (Address::Object(url), Some(stores)) = (address, &self.settings.stores)
            && let Some(warning) = expiry_warning(url, stores)
        {
            self.reporter.warn_always(&warning);
        }
    }

    /// Whether a file is known not to exist, as after the retention of another job.
    pub fn is_gone(&self, address: &Address) -> bool {
        match self.bucket(address) {
            Ok(Some(object)) => matches!(object.size(), Ok(None)),
            Ok(None) => matches!(address.as_written().try_exists(), Ok(false)),
            Err(_) => false,
        }
    }

    pub fn identity_files(&self) -> &[PathBuf] {
        &self.settings.identity_files
    }

    /// The private keys of each `--identity`.
    pub fn identities(&self) -> Result<Option<&Identities>> {
        let identities = &self.settings.identities;
        let read = identities.get_or_init(|| self.read_identities());
        read.as_ref().map(Option::as_ref).map_err(Clone::clone)
    }

    /// Reads the identity files. An unusable one is an error only if no other one is usable.
    fn read_identities(&self) -> Result<Option<Identities>> {
        let mut usable = Vec::new();
        let mut errors = Vec::new();
        for file in self.identity_files() {
            if let Some(warning) = exposure(file) {
                self.reporter.warn(&warning);
            }
            match Identities::read(file) {
                Ok(identities) => usable.push(identities),
                Err(error) => errors.push(error),
            }
        }
        let fatal = if usable.is_empty() { errors.pop() } else { None };
        for error in errors {
            self.reporter.warn(&error.summary());
        }
        match fatal {
            Some(error) => Err(error),
            None => Ok(usable.into_iter().reduce(Identities::merge)),
        }
    }
}
