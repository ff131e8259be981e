//! The output of `snapshot check`.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::PathBuf;

use etcd_files::{Checksum, Damage, Summary};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::snapshot::status::output::{ChecksumView, shown, writer};
use crate::keys::snapshot_file::Inspected;
use crate::output::{Cell, Output, Table, Text, table};

#[derive(Debug)]
pub struct SnapshotCheckOutput {
    pub file: PathBuf,
    pub inspected: Inspected<Summary>,
    pub boot: Option<Booted>,
}

/// An etcd that was started on a copy of a backup.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Booted {
    /// Version of etcd.
    pub version: String,
    /// Number of keys that it returned, which are all keys of the backup.
    pub keys: u64,
}

/// The answer of `snapshot check`.
#[derive(Serialize, JsonSchema)]
pub struct SnapshotCheckDocument<'a> {
    /// The file.
    file: Cow<'a, str>,
    /// Whether no damage was found.
    sound: bool,
    /// Whether the checksum at the end of the file is correct. Without one, damage inside of values is not detected.
    checksum: ChecksumView,
    /// Whether a running etcd has locked the file.
    in_use: bool,
    /// The first damage in the structure; null if there is none.
    damage: Option<DamageView<'a>>,
    /// The result of `--boot`; null without it, and for a damaged file.
    boot: Option<&'a Booted>,
}

/// A damaged place.
#[derive(Serialize, JsonSchema)]
struct DamageView<'a> {
    /// Number of the page; null if the damage is not in a single page.
    page: Option<u64>,
    /// Name of the bucket, if it is known.
    bucket: Option<&'a str>,
    /// What is wrong, with the place.
    message: String,
}

impl SnapshotCheckOutput {
    fn damage(&self) -> Option<&Damage> {
        self.inspected.content.as_ref().err()
    }

    /// The result in a few words.
    pub fn verdict(&self) -> String {
        let verdict = self.verdict_without_boot() + writer(self.inspected.file.is_in_use());
        match &self.boot {
            Some(Booted { version, keys }) => {
                format!(
                    "{verdict}; etcd {version} has started on a copy and returned all {keys} keys"
                )
            }
            None => verdict,
        }
    }

    fn verdict_without_boot(&self) -> String {
        match (self.damage(), self.inspected.checksum) {
            (Some(damage), _) => format!("damaged: {damage}"),
            (None, Checksum::Wrong) => "damaged: the checksum is wrong".to_owned(),
            (None, Checksum::Correct) => "no damage".to_owned(),
            (None, Checksum::Missing) => "no damage found, but there is no checksum".to_owned(),
        }
    }
}

impl Output for SnapshotCheckOutput {
    fn view(&self) -> SnapshotCheckDocument<'_> {
        SnapshotCheckDocument {
            file: self.file.to_string_lossy(),
            sound: self.inspected.is_sound(),
            checksum: self.inspected.checksum.into(),
            in_use: self.inspected.file.is_in_use(),
            damage: self.damage().map(|damage| DamageView {
                page: damage.page,
                bucket: damage.bucket.as_deref(),
                message: damage.to_string(),
            }),
            boot: self.boot.as_ref(),
        }
    }

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}: {}", shown(&self.file), self.verdict())
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => shown(&self.file),
            "CHECKSUM" => ChecksumView::from(self.inspected.checksum).cell(),
            "RESULT" => Cell::verdict(self.verdict(), self.inspected.is_sound()),
        )
    }
}
