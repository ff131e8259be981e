//! Whether a location's backups are expected to be encrypted.

use std::collections::BTreeMap;

use etcdtool_client::Result;
use etcdtool_client::base::Refusal;
use etcdtool_client::base::files::Form;

use super::{BackupName, Location};

impl Location {
    /// Refuses plain text if the cluster's newest snapshot here is encrypted. It passes if the one
    /// before that is plain, so that a single encrypted backup does not stop a plain job.
    pub fn refusal_of_plain_text(&self, cluster: u64) -> Result<Option<Refusal>> {
        let mut is_encrypted = BTreeMap::new();
        for file in self.files()?.into_keys() {
            if let Some(name) = BackupName::of_file(&file)
                && name.cluster == cluster
                && let Some(form) = Form::ALL.into_iter().find(|form| name.snapshot(*form) == file)
            {
                *is_encrypted.entry(name).or_default() |= form.is_encrypted;
            }
        }

        let newest = is_encrypted.pop_last();
        let previous = is_encrypted.pop_last();
        let (Some((name, true)), None | Some((_, true))) = (newest, previous) else {
            return Ok(None);
        };
        let remedy = "add --encrypt-to, or use another location";
        Ok(Some(Refusal::new(name.plain_text_warning(), remedy)))
    }
}

impl BackupName {
    /// The warning for a plain backup that follows this encrypted one.
    pub fn plain_text_warning(self) -> String {
        format!("{self} is encrypted, but the new backup is not")
    }
}
