//! The output of `snapshot check`.

use std::borrow::Cow;
use std::io;
use std::path::PathBuf;

use etcd_files::{Checksum, Summary};
use etcdtool_backups::snapshot::Inspected;
use etcdtool_backups::snapshot::log_check::{LogCheck, LogVerdict};
use etcdtool_client::base::error::Kind;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::snapshot::status::output::{ChecksumView, shown, writer};
use crate::output::{Cell, Output, Table, Text, View, table};

#[derive(Debug)]
pub struct SnapshotCheckOutput {
    pub file: PathBuf,
    pub inspected: Inspected<Summary>,
    /// The check of the write-ahead log; set only for a data directory whose database is undamaged.
    pub log: Option<LogCheck>,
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

/// The output of `snapshot check`.
#[derive(Serialize, JsonSchema)]
pub struct SnapshotCheckDocument<'a> {
    /// The file.
    file: Cow<'a, str>,
    /// Whether everything was checked, and no damage was found.
    ok: bool,
    /// Whether the checksum at the end of the file is correct. Without one, damage inside of values
    /// is not detected.
    checksum: ChecksumView,
    /// Whether a running etcd has locked the file.
    in_use: bool,
    /// The first damage in the structure; null if there is none.
    damage: Option<DamageView<'a>>,
    /// Why the data directory could not be fully checked; null if it could.
    unknown: Option<&'a str>,
    /// Number of entries of the log that the database lacks; null if no log was read.
    missing_entries: Option<u64>,
    /// The result of `--boot`; null without it, and unless `ok` is true.
    boot: Option<&'a Booted>,
}

/// The location of the damage.
#[derive(Serialize, JsonSchema)]
struct DamageView<'a> {
    /// Number of the page; null if the damage is not in a single page.
    page: Option<u64>,
    /// Name of the bucket, if it is known.
    bucket: Option<&'a str>,
    /// Description of the damage, including its location.
    message: String,
}

impl SnapshotCheckOutput {
    fn damage(&self) -> Option<DamageView<'_>> {
        match (&self.inspected.content, self.log_verdict()) {
            (Err(damage), _) => Some(DamageView {
                page: damage.page,
                bucket: damage.bucket.as_deref(),
                message: damage.to_string(),
            }),
            (_, Some(LogVerdict::Damaged(reason))) => {
                Some(DamageView { page: None, bucket: None, message: reason.clone() })
            }
            _ => self.foreign_bytes().or_else(|| self.hidden_checksum()),
        }
    }

    fn hidden_checksum(&self) -> Option<DamageView<'_>> {
        let problem = self.inspected.transfer.hidden_checksum?;
        Some(DamageView { page: None, bucket: None, message: format!("it {problem}") })
    }

    /// Foreign bytes count as damage, because etcd's own tools cannot restore such a file.
    fn foreign_bytes(&self) -> Option<DamageView<'_>> {
        let foreign = self.inspected.transfer.foreign_bytes()?;
        let rest = match self.inspected.checksum {
            Checksum::Correct => "the rest is intact, and etcdtool can restore it",
            Checksum::Wrong => "the checksum of the rest is wrong",
            Checksum::Missing => "the rest has no checksum",
        };
        Some(DamageView { page: None, bucket: None, message: format!("it has {foreign}; {rest}") })
    }

    fn log_verdict(&self) -> Option<&LogVerdict> {
        self.log.as_ref().map(|log| &log.verdict)
    }

    /// The reason why there is no verdict.
    pub fn unknown(&self) -> Option<&str> {
        match self.log_verdict()? {
            LogVerdict::Unknown(reason) => Some(reason),
            _ => None,
        }
    }

    /// The error kind that sets the exit code; `None` if everything was checked and is undamaged.
    pub fn failure(&self) -> Option<Kind> {
        if !self.inspected.is_sound() || self.damage().is_some() {
            Some(Kind::Unhealthy)
        } else {
            self.unknown().map(|_| Kind::Failed)
        }
    }

    /// The parts that were checked, if no damage was found.
    pub(super) fn parts(&self) -> String {
        let mut parts = Vec::new();
        if self.inspected.checksum == Checksum::Correct {
            parts.push("the checksum");
        }
        parts.push("all pages, the order of the keys, the encoding of each entry");
        if self.log.is_some() {
            parts.push("the write-ahead log");
        }
        parts.join(", ")
    }

    /// The result in a few words.
    pub fn verdict(&self) -> String {
        let mut verdict = self.verdict_without_boot() + writer(self.inspected.file.is_in_use());
        if let Some(lack) = self.log.as_ref().and_then(LogCheck::lack) {
            verdict = match self.failure() {
                Some(_) => format!("{verdict}; {lack}"),
                None => format!(
                    "{verdict}; {lack}; etcd catches up from the log, but a restore does not"
                ),
            };
        }
        match &self.boot {
            Some(Booted { version, keys }) => {
                format!(
                    "{verdict}; etcd {version} started on a copy and returned all keys ({keys})"
                )
            }
            None => verdict,
        }
    }

    fn verdict_without_boot(&self) -> String {
        if let Some(reason) = self.unknown() {
            return format!("unknown: {reason}");
        }
        match (self.damage(), self.inspected.checksum) {
            (Some(damage), _) => format!("damaged: {}", damage.message),
            (None, Checksum::Wrong) => "damaged: the checksum is wrong".to_owned(),
            (None, Checksum::Correct) => "no damage".to_owned(),
            (None, Checksum::Missing) => "no damage found, but there is no checksum".to_owned(),
        }
    }
}

impl View for SnapshotCheckOutput {
    fn view(&self) -> SnapshotCheckDocument<'_> {
        SnapshotCheckDocument {
            file: self.file.to_string_lossy(),
            ok: self.failure().is_none(),
            checksum: self.inspected.checksum.into(),
            in_use: self.inspected.file.is_in_use(),
            damage: self.damage(),
            unknown: self.unknown(),
            missing_entries: self.log.as_ref().and_then(|log| log.missing_entries),
            boot: self.boot.as_ref(),
        }
    }
}

impl Output for SnapshotCheckOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.sentence(&format!("{}: {}", shown(&self.file), self.verdict()))
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => shown(&self.file),
            "CHECKSUM" => ChecksumView::from(self.inspected.checksum).cell(),
            "RESULT" => Cell::verdict(self.verdict(), self.failure().is_none()),
        )
    }
}
