//! Finds out whether a backup is still good, and records the result in its JSON file.

use etcd_files::Backend;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::error::Subject;
use etcdtool_client::base::{Reporter, time};
use etcdtool_client::{Error, Result};

use super::backup::{Backup, UNCONFIRMED};
use super::location::Location;
use crate::Storage;
use crate::snapshot::error::damaged;
use crate::snapshot::{Verify, summarize};

const WRONG_CHECKSUM: &str = "the checksum is wrong";

/// What a check has found.
#[derive(Debug)]
pub enum Verdict {
    /// All pages are intact.
    Good {
        has_corrupt_alarm: bool,
    },
    /// The file is unchanged, but its pages were not read.
    Unchanged,
    Damaged(String),
}

impl Backup {
    /// Verifies the whole snapshot. Checks its pages if they were never checked and are readable;
    /// otherwise checks only the checksum, which needs neither a key nor a temporary file.
    pub fn verify(&self, location: &Location, storage: &Storage) -> Result<Verdict> {
        if self.checked.is_none() {
            let snapshot = self.snapshot(location, storage);
            let read = |backend: &Backend<'_>| summarize(backend, storage.reporter());
            match snapshot.read(Verify::Checksum, read) {
                Ok(_) => {
                    return Ok(Verdict::Good { has_corrupt_alarm: snapshot.has_corrupt_alarm() });
                }
                Err(error) if error.kind() == Kind::Unhealthy => {
                    return Ok(Verdict::Damaged(error.reason()));
                }
                Err(error) => {
                    let message =
                        format!("cannot check the pages of {}: {}", self.name, error.message());
                    storage.reporter().warn(&message);
                }
            }
        }
        Ok(if location.is_intact(self)? {
            Verdict::Unchanged
        } else {
            Verdict::Damaged(WRONG_CHECKSUM.to_owned())
        })
    }

    /// Refines a decryption error. A damaged header looks like a wrong key, so this verifies the
    /// checksum to distinguish the two.
    pub fn explain(&self, error: Error, location: &Location) -> Error {
        if !error.is_about(Subject::DecryptionKey) || !self.has_record {
            return error;
        }
        match location.is_intact(self) {
            Ok(false) => {
                let address = location.address_of(&self.file());
                damaged(address.as_written(), WRONG_CHECKSUM).hint("use another backup")
            }
            Ok(true) => {
                // Shorten the keys, because a post-quantum key has 2,000 characters.
                let keys: Vec<_> = self
                    .recipients
                    .iter()
                    .map(|key| key.chars().take(62).collect::<String>())
                    .collect();
                let keys = match keys.as_slice() {
                    [] => "one of the --encrypt-to recipients".to_owned(),
                    keys => keys.join(" or "),
                };
                error.hint(format!(
                    "the file's checksum is correct; to read it, pass --identity with the private key for {keys}"
                ))
            }
            Err(_) => error,
        }
    }

    /// Updates this backup in memory with the verdict.
    pub fn apply(&mut self, verdict: &Verdict) {
        match verdict {
            Verdict::Good { has_corrupt_alarm } => {
                if *has_corrupt_alarm {
                    self.has_corrupt_alarm = Some(true);
                }
                let damage = self.damage.take();
                self.problem.take_if(|problem| Some(&*problem) == damage.as_ref());
                if self.is_unconfirmed {
                    self.problem.get_or_insert_with(|| UNCONFIRMED.to_owned());
                }
                self.checked = Some(time::now());
            }
            Verdict::Unchanged => {}
            Verdict::Damaged(damage) => (self.problem, self.remnant) = (Some(damage.clone()), None),
        }
    }

    /// Stores the verdict for later commands. A failed write, for example without write permission,
    /// only prints a message.
    pub fn record(&self, verdict: &Verdict, location: &Location, reporter: &Reporter) {
        let recorded = match verdict {
            Verdict::Good { has_corrupt_alarm } => location.update_record(self.name, |record| {
                record.damage = None;
                record.checked = Some(time::date_and_time(time::now()));
                if *has_corrupt_alarm {
                    record.corrupt_alarm = Some(true);
                }
            }),
            Verdict::Unchanged => Ok(()),
            Verdict::Damaged(damage) => {
                location.update_record(self.name, |record| record.damage = Some(damage.clone()))
            }
        };
        if let Err(error) = recorded {
            // Some stores remove the old object when a write fails, so check that the JSON file
            // still exists.
            let record = self.name.record();
            if self.has_record && location.files().is_ok_and(|files| !files.contains_key(&record)) {
                let warning =
                    format!("the store lost {record} during a failed write: save a new backup");
                reporter.warn_always(&warning);
            }
            let message = format!("cannot record the result, so retention ignores it: {error}");
            reporter.status(&message);
        }
    }
}
