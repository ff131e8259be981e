//! Reads the names of the files of changes, from which the other files of this folder decide.

use super::folder::{ChangeFolder, FOLDER, SIGN};
use super::{ChangeListing, Changes};
use crate::backups::catalog::Catalog;
use crate::base::error::Result;
use crate::base::time;

impl ChangeListing {
    /// Nothing is requested from a location that was never followed.
    pub fn of(catalog: &Catalog) -> Result<Self> {
        // A lifecycle rule removes the sign first, since that is the oldest object.
        let names = [SIGN, FOLDER, &format!("{FOLDER}/")];
        let is_followed = names.iter().any(|name| catalog.has_file(name));
        Self::read(ChangeFolder::of(catalog.location()), is_followed)
    }

    pub fn read(folder: ChangeFolder, is_followed: bool) -> Result<Self> {
        let files = is_followed.then(|| folder.list()).transpose()?;
        Ok(Self {
            folder,
            is_followed,
            files: files.unwrap_or_default(),
            time: time::now(),
        })
    }
}

impl Changes {
    pub fn read(catalog: &Catalog, cluster: u64) -> Result<Self> {
        Ok(Self::new(
            &ChangeListing::of(catalog)?,
            catalog.backups(),
            cluster,
        ))
    }
}
