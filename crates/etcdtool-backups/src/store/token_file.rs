//! Reads an identity token from a file whose path is in an environment variable. Errors show the
//! variable's name but not its value, because the user may have set it to the token itself.

use std::fs::File;
use std::path::PathBuf;

use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{SMALL, SavedFile};
use etcdtool_client::{Error, Result};

use super::settings::StoreSettings;

/// The token size limit of Amazon's token service. It is checked here because `object_store` panics
/// if the URL gets too long.
const MAX_SIZE: usize = 20_000;

pub(super) struct TokenFile {
    variable: &'static str,
    path: PathBuf,
}

impl TokenFile {
    /// Checks the file that the variable names.
    pub(super) fn new(settings: &StoreSettings, variable: &'static str) -> Result<Self> {
        let path = PathBuf::from(settings.get(variable).unwrap_or_default());
        // Do not test-read a pipe, because it can be read only once.
        let is_pipe = path.metadata().is_ok_and(|it| !it.is_file() && !it.is_dir());
        let file = Self { variable, path };
        if !is_pipe {
            file.read()?;
        }
        Ok(file)
    }

    /// The current token. Kubernetes replaces the file from time to time.
    pub(super) fn read(&self) -> Result<String> {
        let invalid = |reason: &str| {
            Error::usage(format!("cannot read the token file in {}", self.variable))
                .cause(Stage::Settings, None, reason)
                .hint("set the variable to the path of a file that contains only the token")
        };
        let saved = SavedFile::read("its content", File::open(&self.path), SMALL);
        let text =
            saved.and_then(|saved| saved.text()).map_err(|error| invalid(&error.reason()))?;
        let token = text.trim();
        if text.len() > MAX_SIZE || token.contains(char::is_control) {
            return Err(invalid("the file is too large, or is not one line of text"));
        }
        Ok(token.to_owned())
    }
}
