//! Checkpoint files, for destinations that must have no other keys.

use std::path::{Path, PathBuf};

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::{Draft, Locked};
use etcdtool_client::{Error, Result};

use super::data::CheckpointData;

#[derive(Debug)]
pub struct CheckpointFile {
    path: PathBuf,
    /// Ensures that only one process writes the file; `None` in a preview.
    lock: Option<Locked>,
}

impl CheckpointFile {
    /// The file for a preview, which creates nothing and also works beside a running mirror.
    pub fn read_only(path: &Path) -> Self {
        Self { path: path.to_owned(), lock: None }
    }

    /// Locks the file, and checks that it can be used.
    pub fn open(path: &Path) -> Result<Self> {
        // Create a draft now, to fail early if the file cannot be written.
        Draft::beside(path)?;
        let locked = Locked::take(path).map_err(|not| match not.error {
            Some(error) => unusable(path, format!("{}: {error}", not.lock.display())),
            None => {
                let message = "another process is using this checkpoint";
                let cause = format!("{} is locked", not.lock.display());
                Error::new(Kind::ConditionNotMet, message)
                    .local_cause(cause)
                    .hint("each mirror needs its own checkpoint file")
            }
        })?;
        let file = Self { path: locked.path().to_owned(), lock: Some(locked) };
        file.read()?;
        Ok(file)
    }

    /// Returns none if the file does not exist.
    pub(super) fn read(&self) -> Result<Option<CheckpointData>> {
        // Check the type first, because opening a named pipe would block.
        if self.path.metadata().is_ok_and(|metadata| !metadata.is_file()) {
            return Err(self.unusable("it is not a regular file"));
        }
        if self.path.parent().is_some_and(|it| !it.is_empty() && !it.exists()) {
            return Err(self.unusable("its directory does not exist"));
        }
        let Some(bytes) = Locked::peek(&self.path).map_err(|error| self.unusable(error))? else {
            return Ok(None);
        };

        let data = CheckpointData::parse(&bytes).and_then(|data| match data.destination {
            Some(_) => Ok(data),
            None => Err("the destination is missing".to_owned()),
        });
        let not_checkpoint = |reason| self.unusable(format!("it is not a checkpoint: {reason}"));
        data.map(Some).map_err(not_checkpoint)
    }

    pub(super) fn save(&self, data: &CheckpointData) -> Result<()> {
        let Some(lock) = &self.lock else {
            return Err(self.unusable("it was opened read-only"));
        };

        // Pretty-print, so that a later parse error can point to a line.
        let mut text = serde_json::to_vec_pretty(data).map_err(anyhow::Error::from)?;
        text.push(b'\n');
        lock.save(&text).map_err(|error| {
            let path = self.path.display();
            Error::failed(format!("saving the checkpoint {path} failed")).because(&error).hint(
                "the last saved checkpoint is still valid: changes since then will be repeated",
            )
        })
    }

    pub(super) fn unusable(&self, reason: impl ToString) -> Error {
        unusable(&self.path, reason)
    }
}

fn unusable(path: &Path, reason: impl ToString) -> Error {
    Error::usage(format!("cannot use the checkpoint {}", path.display()))
        .cause(Stage::Settings, None, reason.to_string())
        .hint(
            "use another file; or, if this one is an old checkpoint, remove it to compare all keys",
        )
}
