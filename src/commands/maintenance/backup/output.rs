//! The output of `backup`.

use std::io::{self, Write};

use etcdtool_backups::catalog::{Backup, BackupName, BackupRecord, Kept, Location};
use etcdtool_client::base::time;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Auto, Cell, FilePath, Id, Lines, Output, Table, Text, readable_size, table};

/// The output of `backup list`. With jsonl each backup is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct BackupListOutput {
    /// The backups, the oldest first.
    backups: Vec<ListedBackup>,
}

/// A backup.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct ListedBackup {
    /// Name of the files, without an extension.
    name: String,
    /// Cluster ID in hex.
    cluster_id: Id,
    /// Time of the backup, in UTC.
    time: String,
    /// Revision of the snapshot; null if it cannot be read.
    revision: Option<i64>,
    /// Size of the snapshot's file in bytes; null if it is missing.
    size: Option<u64>,
    /// Version of etcd; only the minor version if the JSON file is missing.
    etcd_version: Option<String>,
    /// Whether `--pipe` passed the snapshot to a command, so that it is not in the directory.
    piped: bool,
    /// Whether `--compress` has compressed the snapshot.
    compressed: bool,
    /// Whether `--encrypt-to` has encrypted the snapshot.
    encrypted: bool,
    /// Why the backup does not count as good; null if it is good.
    error: Option<String>,
    /// Time of the last check of all pages, in UTC; null if a build before 1.0.0 verified only the
    /// checksum.
    checked: Option<String>,
    /// The public keys that the snapshot is encrypted for; empty if a build before 1.0.0 made it.
    recipients: Vec<String>,
    #[serde(skip)]
    age_seconds: i64,
}

impl From<Vec<Backup>> for BackupListOutput {
    fn from(backups: Vec<Backup>) -> Self {
        Self { backups: backups.into_iter().map(ListedBackup::from).collect() }
    }
}

impl From<Backup> for ListedBackup {
    fn from(backup: Backup) -> Self {
        Self {
            name: backup.name.to_string(),
            cluster_id: Id(backup.name.cluster),
            time: backup.name.timestamp(),
            revision: backup.revision,
            size: backup.size,
            etcd_version: backup.etcd_version,
            piped: backup.is_piped,
            compressed: backup.form.is_compressed,
            encrypted: backup.form.is_encrypted,
            error: backup.problem,
            checked: backup.checked.map(time::date_and_time),
            recipients: backup.recipients,
            age_seconds: (time::now() - backup.name.time.as_second()).max(0),
        }
    }
}

impl ListedBackup {
    fn revision(&self) -> String {
        self.revision.map(|it| it.to_string()).unwrap_or_default()
    }

    fn size(&self) -> String {
        self.size.map(readable_size).unwrap_or_default()
    }

    fn notes(&self) -> String {
        if self.piped {
            return "piped to a command".to_owned();
        }
        let mut notes = Vec::new();
        if self.compressed {
            notes.push("compressed");
        }
        if self.encrypted {
            notes.push("encrypted");
        }
        notes.extend(self.error.as_deref());
        notes.join(", ")
    }
}

impl Output for BackupListOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.backups.iter().try_for_each(|it| {
            let revision = it.revision();
            let size = it.size();
            let notes = it.notes();
            let line = format!("{}, {revision}, {size}, {notes}", it.name);
            writeln!(out, "{}", line.trim_end_matches([',', ' ']))
        })
    }

    fn table(&self) -> Table {
        let table = table!(&self.backups, |it| {
            "NAME" => &it.name,
            "AGE" => Cell::seconds(it.age_seconds),
            "REVISION" => it.revision(),
            "SIZE" => it.size(),
            "ETCD" => it.etcd_version.as_deref().unwrap_or_default(),
            "NOTES" => Cell::verdict(it.notes(), it.error.is_none()),
        })
        .if_empty("no backups");
        table.expendable(["ETCD", "SIZE", "REVISION"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.backups)
    }
}

/// The output of `backup check`. With jsonl each backup is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct BackupCheckOutput {
    /// Whether the exit code is 0.
    pub(super) ok: bool,
    #[serde(flatten)]
    pub(super) list: BackupListOutput,
}

impl Output for BackupCheckOutput {
    const AUTO: Auto = BackupListOutput::AUTO;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.list.plain(out)
    }

    fn table(&self) -> Table {
        self.list.table()
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        self.list.lines(out)
    }
}

/// The output of `backup create`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct BackupCreateOutput {
    /// Name of the files, without an extension.
    name: String,
    /// Path or URL of the snapshot; null with `--pipe`.
    file: Option<FilePath>,
    /// The content of the JSON file.
    backup: BackupRecord,
    /// Names of the old backups that were removed.
    removed: Vec<String>,
}

impl BackupCreateOutput {
    pub fn new(
        name: BackupName,
        location: Option<&Location>,
        record: BackupRecord,
        removed: &[BackupName],
    ) -> Self {
        let file = match location {
            Some(location) if !record.piped => {
                let address = location.address_of(&name.snapshot(record.form()));
                Some(FilePath(address.as_written().into()))
            }
            _ => None,
        };
        Self {
            name: name.to_string(),
            file,
            backup: record,
            removed: removed.iter().map(ToString::to_string).collect(),
        }
    }
}

impl Output for BackupCreateOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let saved = match &self.file {
            Some(file) => format!("saved {file}"),
            None => format!("piped {}", self.name),
        };
        let revision = self.backup.revision;
        let size = readable_size(self.backup.file_size());
        writeln!(out, "{saved}: revision {revision}, {size}")?;
        self.removed.iter().try_for_each(|name| writeln!(out, "removed {name}"))
    }

    fn table(&self) -> Table {
        let table = table!(
            "NAME" => &self.name,
            "REVISION" => self.backup.revision,
            "SIZE" => readable_size(self.backup.file_size()),
            "ETCD" => &self.backup.etcd_version,
            "REMOVED" => self.removed.join("\n"),
        );
        table.expendable(["ETCD", "SIZE", "REVISION"])
    }
}

/// The output of `backup prune`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct BackupPruneOutput {
    /// Whether nothing was removed because of `--dry-run`.
    dry_run: bool,
    /// All backups, the oldest first.
    backups: Vec<PrunedBackup>,
    /// Number of change files from `backup follow` that are removed.
    removed_changes: usize,
}

/// A backup that is kept or removed.
#[derive(Debug, Serialize, JsonSchema)]
struct PrunedBackup {
    /// Name of the files, without an extension.
    name: String,
    /// Whether the backup is kept.
    keep: bool,
    /// The reasons to keep it.
    reasons: Vec<String>,
}

impl BackupPruneOutput {
    pub fn new(dry_run: bool, backups: Vec<Kept>, removed_changes: usize) -> Self {
        let backups = backups.into_iter().map(|it| PrunedBackup {
            name: it.backup.name.to_string(),
            keep: !it.reasons.is_empty(),
            reasons: it.reasons,
        });
        Self { dry_run, removed_changes, backups: backups.collect() }
    }
}

impl Output for BackupPruneOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.backups.iter().try_for_each(|it| {
            if it.keep {
                writeln!(out, "keep   {}: {}", it.name, it.reasons.join(", "))
            } else {
                writeln!(out, "remove {}", it.name)
            }
        })
    }

    fn table(&self) -> Table {
        table!(&self.backups, |it| {
            "NAME" => &it.name,
            "ACTION" => if it.keep { "keep" } else { "remove" },
            "REASONS" => Cell::from(it.reasons.join(", ")).with_durations(),
        })
        .if_empty("no backups")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.backups)
    }
}
